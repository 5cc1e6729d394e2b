// Returns the entries that are on the wrong side of the line, and the notes that cover an entry or reach beyond the table.

const faults = [];
const boxOf = (element) => element.getBoundingClientRect();
const notes = [...document.querySelectorAll('.log-notes :is(text, circle)')];
for (const entry of document.querySelectorAll('.log tbody .entry')) {
    // The cell is measured, because a new entry may still be sliding in.
    const { left, top, bottom } = boxOf(entry.parentElement), right = left + entry.offsetWidth;
    const name = entry.parentElement.dataset.entry;
    const bands = [...entry.closest('tr').querySelectorAll('.saved rect')].map(boxOf);
    const isInside = (x) => bands.some((band) => band.left < x && x < band.right);
    if ([left + 1, right - 1].some((x) => isInside(x) === entry.matches('.stored'))) faults.push(`the line is wrong at ${name}`);
    const covers = (box) => box.left < right && box.right > left && box.top < bottom - 3 && box.bottom > top + 3;
    if (notes.map(boxOf).some(covers)) faults.push(`a note covers ${name}`);
}
for (const note of notes) {
    if (boxOf(note).right > boxOf(note.closest('table')).right + 1) faults.push(`"${note.textContent}" is cut off`);
}
return faults;
