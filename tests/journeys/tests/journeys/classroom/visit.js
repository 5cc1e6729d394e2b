// Opens a step of a lesson, or a scenario if there is no title, and plays it with a clicker. Answers with the number of
// pictures that it looked at, and with what the back row can't read in their logs and on their servers.
const [place, title, done] = arguments;
const MAX_WHOLE_LOG = 12, MIN_TERM_SIZE = 18, MAX_FRAMES = 10, MAX_PRESSES = 20;
const has = selector => !!document.querySelector(selector);
const all = selector => [...document.querySelectorAll(selector)].filter(it => it.checkVisibility());
const nextFrame = () => new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));

function findFaults() {
    const faults = [];
    for (const term of all('.log .entry-term, .server .term')) {
        const size = parseFloat(getComputedStyle(term).fontSize);
        if (size < MIN_TERM_SIZE) faults.push(`"${term.textContent}" has ${size} pixels`);
    }
    if (all('.server .term').length !== all('.cluster .server').length) faults.push('a server has no term');

    const entries = [...document.querySelectorAll('[data-entry]')];
    const indexOf = entry => Number(entry.dataset.entry.split(':')[1]);
    if (entries.length > 0 && entries.every(entry => indexOf(entry) <= MAX_WHOLE_LOG)) {
        const room = document.querySelector('.log-rows').getBoundingClientRect();
        for (const entry of entries) {
            const { left, right, top, bottom, width } = entry.firstElementChild.getBoundingClientRect();
            const isInside = left >= room.left && right <= room.right && top >= room.top && bottom <= Math.min(room.bottom, innerHeight);
            if (!isInside || width === 0) faults.push(`${entry.dataset.entry} is out of sight`);
            const differs = other => indexOf(other) === indexOf(entry) && other.dataset.term !== entry.dataset.term;
            if (entry.dataset.fold && entries.some(differs)) faults.push(`${entry.dataset.entry} is folded`);
        }
        if (all('.log header .link-button, .log .part').length > 0) faults.push('entries are hidden');
    }
    return faults;
}

const found = new Set();
let looks = 0;
// The table is fitted some frames after it has changed.
async function look() {
    for (let frame = 0; frame < MAX_FRAMES && findFaults().length > 0; frame++) await nextFrame();
    findFaults().forEach(fault => found.add(fault));
    looks++;
}

async function pressAndLook() {
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', code: 'PageDown', bubbles: true, cancelable: true }));
    await nextFrame();
    await look();
}

async function pressWhile(goesOn) {
    for (let press = 0; press < MAX_PRESSES && goesOn(); press++) await pressAndLook();
}

async function visit() {
    const before = document.querySelector('.narration')?.textContent;
    location.hash = place;
    const isOpen = () => title ? document.querySelector('.lesson-text h2')?.textContent === title && !has('.loading')
        : has('.narrates') && document.querySelector('.narration').textContent !== before;
    do await nextFrame(); while (!isOpen());
    await look();
    const hasMoreNotes = () => new Set(document.querySelector('.narration small').textContent.match(/\d+/g)).size > 1;
    if (!title) return pressWhile(hasMoreNotes);
    await pressWhile(() => has('.shown .btn'));
    if (has('.quiz, .has-task')) await pressAndLook();
    await pressWhile(() => has('.shown .btn'));
}

visit().then(() => done([looks, [...found]]));
