// Opens a step of a lesson, or a scenario if there is no title, and plays it with a clicker. Answers with the number of
// pictures that it looked at, and with what the back row can't read in their logs and on their servers.
const [place, title, done] = arguments;
const MAX_FRAMES = 10, MAX_PRESSES = 20;
const has = selector => !!document.querySelector(selector);
const readName = () => document.querySelector('.place')?.textContent.replace(/\d+ \/ \d+/, '');
const nextFrame = () => new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));

const found = new Set();
let looks = 0;
// The table is fitted some frames after it has changed.
async function look() {
    document.querySelector('.log')?.getAnimations({ subtree: true }).forEach(sliding => sliding.finish());
    for (let frame = 0; frame < MAX_FRAMES && findFaults().length > 0; frame++) await nextFrame();
    findFaults().forEach(fault => found.add(fault));
    looks++;
}

async function pressAndLook() {
    const read = () => `${document.querySelector('.place b')?.textContent} ${has('.paused')}`, before = read();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', code: 'PageDown', bubbles: true, cancelable: true }));
    await nextFrame();
    // A busy page may be drawn some frames late, and one press too many would open the next scenario.
    for (let frame = 0; !title && frame < MAX_FRAMES && read() === before; frame++) await nextFrame();
    await look();
}

async function pressWhile(goesOn) {
    for (let press = 0; press < MAX_PRESSES && goesOn(); press++) await pressAndLook();
}

async function visit() {
    // A scenario plays on between two drawings, so a press may arrive at its end and open the next one.
    const before = readName(), isOpenAlready = location.hash === place;
    location.hash = place;
    const isOpen = () => title ? document.querySelector('.lesson-text h2')?.textContent === title && !has('.loading')
        : has('.tells-notes') && (isOpenAlready || readName() !== before);
    do await nextFrame(); while (!isOpen());
    await look();
    const hasMoreNotes = () => new Set(document.querySelector('.place b').textContent.match(/\d+/g)).size > 1;
    const name = readName();
    if (!title) return pressWhile(() => readName() === name && hasMoreNotes());
    await pressWhile(() => has('[data-playing]'));
    await pressWhile(() => document.querySelector('.onward').textContent === 'Read on');
    if (has('.exercise')) await pressAndLook();
    await pressWhile(() => has('[data-playing]'));
}

visit().catch(error => found.add(String(error))).then(() => done([looks, [...found]]));
