// Returns the texts on the page that are cut off, or crossed by another text, a link or the line of a split. Also returns
// messages that cover each other, and removed servers without a word.

// Moving messages pass over lines, and the link that skips ahead is off the screen.
const SKIPPED = '.skip, select, .message, .lost, .hits, .reels, noscript';
// These lie on an opaque shape, under which the lines end.
const ON_A_SHAPE = '.disc-name, .term, .on-badge, .client *, .notice *, .plated *';
const LINES = '.call-line, .link .line, .wall';

const texts = [];
const walker = document.createTreeWalker(document.querySelector('.app'), NodeFilter.SHOW_TEXT);
while (walker.nextNode()) {
    const element = walker.currentNode.parentElement, text = walker.currentNode.data.trim();
    const isSeen = element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
    if (!text || !isSeen || element.closest(SKIPPED)) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
        // Letters don't fill their line.
        const box = { left: left + 1, right: right - 1, top: top + height / 5, bottom: bottom - height / 5 };
        if (box.left < box.right) texts.push({ node: walker.currentNode, element, text, box });
    }
}

const faults = [];
for (const it of texts) {
    if (it.element.closest('.guide-text, .not-normal, .place, .pace, .brief-data')) it.box = null; // these scroll, or end in an ellipsis because a press shows the rest
    const sheet = it.element.closest('.sheet tbody')?.closest('.sheet'); // further lines are reached by scrolling
    if (it.box && sheet && it.box.bottom > sheet.getBoundingClientRect().bottom) it.box = null;
    const output = it.element.closest('.output')?.getBoundingClientRect(); // and so are earlier commands
    if (it.box && output && it.box.top < output.top) it.box = null;
    const isBelowTitle = it.element.matches('.log thead th:first-child *') && document.querySelector('.log header')?.offsetHeight === 0;
    if (isBelowTitle) it.box = null;
    for (let outer = it.element; it.box && outer; outer = outer.parentElement) {
        const style = getComputedStyle(outer), edge = outer.getBoundingClientRect(), box = it.box;
        if (style.clipPath !== 'none') it.box = null; // only for screen readers
        if (!it.box || style.overflow === 'visible' || style.display === 'inline') continue;
        // What people typed may end in an ellipsis, because a press or a tooltip shows all of it.
        if (style.textOverflow === 'ellipsis' && outer.closest('.replies, .sheet')) box.right = Math.min(box.right, edge.right);
        if (box.left < edge.left || box.right > edge.right || box.top < edge.top || box.bottom > edge.bottom) {
            if (box.left < box.right) faults.push(`"${it.text}" is cut off by .${outer.className.baseVal ?? outer.className}`);
            it.box = null;
        }
    }
}

const whole = texts.filter(it => it.box && it.box.left < it.box.right);
const touch = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
whole.forEach((one, nth) => whole.slice(nth + 1).forEach(other => {
    if (one.node !== other.node && touch(one.box, other.box)) faults.push(`"${one.text}" is crossed by "${other.text}"`);
}));

const exposed = whole.filter(it => it.element.closest('.ring') && !it.element.matches(ON_A_SHAPE));
for (const line of document.querySelectorAll(LINES)) {
    if (!line.checkVisibility() || getComputedStyle(line).display === 'none') continue;
    const points = [], length = line.getTotalLength(), matrix = line.getScreenCTM();
    for (let along = 0; along < length; along += 4) points.push(line.getPointAtLength(along).matrixTransform(matrix));
    for (const { text, box } of exposed) {
        const crosses = points.some(({ x, y }) => touch(box, { left: x, right: x, top: y, bottom: y }));
        if (crosses) faults.push(`"${text}" is crossed by .${line.closest('[class]').className.baseVal}`);
    }
}
const messages = [...document.querySelectorAll('.message:not(.quiet) .form')].filter(it => it.checkVisibility({ opacityProperty: true }));
for (const one of messages) {
    const { left, right, top, bottom } = one.getBoundingClientRect();
    const inner = { left: left + 7, right: right - 7, top: top + 7, bottom: bottom - 7 };
    const other = messages.find(it => it !== one && touch(inner, it.getBoundingClientRect()));
    if (other) faults.push(`the message "${one.textContent}" is covered by "${other.textContent}"`);
}

const removed = document.querySelectorAll('.hit[data-member=false]').length;
const translated = key => globalThis.language?.phrases.match(new RegExp(`^${key} = (.*)`, 'm'))?.[1];
const words = ['leaving', 'removed', 'didn’t join', translated('log.leaving'), translated('log.removed')];
const worded = whole.filter(it => words.includes(it.text) && it.element.closest('.server-labels')).length;
if (worded !== removed) faults.push(`${worded} of ${removed} removed servers say so`);
return [...new Set(faults)];
