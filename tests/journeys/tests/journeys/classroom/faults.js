// Defines `findFaults`, which returns what the back row can't read in the logs and on the servers.
const MAX_WHOLE_LOG = 12, MIN_TERM_SIZE = 18;
const all = selector => [...document.querySelectorAll(selector)].filter(it => it.checkVisibility({ opacityProperty: true }));
const touch = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

// Digits fill neither the width nor the height of their box.
function inkOf(term) {
    const { left, right, top, bottom, height } = term.getBoundingClientRect();
    return { left: left + 1, right: right - 1, top: top + height / 7, bottom: bottom - height / 7 };
}

function findFaults() {
    const faults = [];
    // The History has smaller type, so that all its rows and labels fit.
    for (const term of all('.log .entry-term, .ring .term').filter(it => !it.closest('.history'))) {
        const size = parseFloat(getComputedStyle(term).fontSize);
        if (size < MIN_TERM_SIZE) faults.push(`"${term.textContent}" has ${size} pixels`);
    }
    if (all('.cluster .term').length !== all('.cluster .server').length) faults.push('a server has no term');

    for (const term of all('.log .entry-term')) {
        const mark = all('.log td > i').find(it => touch(it.getBoundingClientRect(), inkOf(term)));
        if (mark) faults.push(`.${mark.className} covers ${term.closest('td').dataset.entry}`);
    }

    const entries = [...document.querySelectorAll('[data-entry]')].filter(it => !it.closest('.is-slide:not(.shows-logs) .logs'));
    const indexOf = entry => Number(entry.dataset.entry.split(':')[1]);
    if (entries.length > 0 && entries.every(entry => indexOf(entry) <= MAX_WHOLE_LOG)) {
        const room = document.querySelector('.log-rows, .history').getBoundingClientRect();
        const covers = all('.tool, .press-menu').map(it => it.getBoundingClientRect());
        for (const entry of entries) {
            const box = (entry.firstElementChild ?? entry).getBoundingClientRect(), { left, right, top, bottom, width } = box;
            const isInside = left >= room.left && right <= room.right && top >= room.top && bottom <= Math.min(room.bottom, innerHeight);
            if (!isInside || width === 0 || covers.some(it => touch(it, box))) faults.push(`${entry.dataset.entry} is out of sight`);
        }
        const first = Math.min(...entries.map(indexOf));
        if (first > 1 && all('.history').length > 0) faults.push(`the History's logs begin at entry ${first}`);
        if (all('.log [data-fold]').length > 0) faults.push('some entries have no box');
    }
    return faults;
}
