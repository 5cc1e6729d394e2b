// Returns the entries that are on the wrong side of the outline, the labels that aren't at the column of their entry,
// and the words that reach beyond the table.

const faults = [];
for (const entry of document.querySelectorAll('.log tbody .entry')) {
    const outline = entry.closest('tbody').querySelector('[data-committed-to]');
    // The cell is measured, because a new entry may still be sliding in.
    const { left, top, bottom } = entry.parentElement.getBoundingClientRect();
    const corners = [new DOMPoint(left + 1, top + 2), new DOMPoint(left + entry.offsetWidth - 1, bottom - 2)];
    const isInside = (corner) => !!outline?.isPointInFill(corner.matrixTransform(outline.getScreenCTM().inverse()));
    if (corners.some((corner) => isInside(corner) === entry.matches('.stored'))) faults.push(`the outline is wrong at ${entry.parentElement.dataset.entry}`);
}
for (const text of document.querySelectorAll('.log .under text')) {
    const box = text.getBoundingClientRect(), lastRow = text.closest('tr').previousElementSibling;
    if (text.matches('.saved')) {
        const group = text.closest('tbody'), label = text.previousElementSibling.getBoundingClientRect();
        const index = group.querySelector('[data-committed-to]').dataset.committedTo;
        const { left, right } = group.querySelector(`[data-entry$=':${index}']`).getBoundingClientRect();
        const isAtEdge = label.left <= lastRow.getBoundingClientRect().left;
        if (label.right < left || label.right > right && !isAtEdge) faults.push(`"${text.textContent}" is not at its column`);
    }
    if (box.right > lastRow.getBoundingClientRect().right + 1) faults.push(`"${text.textContent}" is cut off`);
}
return faults;
