// Returns the words under the logs that are under an entry of which they are false, or reach beyond the table.

const faults = [];
for (const text of document.querySelectorAll('.log .under text')) {
    const box = text.getBoundingClientRect(), group = text.closest('tbody');
    const saysSaved = text.textContent.includes(group.querySelector('.saved').textContent) && !/not /.test(text.textContent);
    for (const entry of group.querySelectorAll(saysSaved ? '.entry.stored' : '.entry:not(.stored)')) {
        const { left, right } = entry.getBoundingClientRect();
        if (left < box.right && box.left < right) faults.push(`"${text.textContent}" is under ${entry.parentElement.dataset.entry}`);
    }
    if (box.right > group.getBoundingClientRect().right + 1) faults.push(`"${text.textContent}" is cut off`);
}
return faults;
