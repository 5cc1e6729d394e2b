// Returns the servers that have no whole log row of their own in sight.
const faults = [];
for (const { dataset } of document.querySelectorAll('.hit[data-member=true]')) {
    const row = document.querySelector(`.log [data-of=${dataset.server}]`)?.closest('tr');
    if (!row) {
        faults.push(`${dataset.server} shares a row`);
        continue;
    }
    const { left, top, bottom } = row.getBoundingClientRect();
    const isSeenAt = y => row.contains(document.elementFromPoint(left + 6, y));
    if (!isSeenAt(top + 2) || !isSeenAt(bottom - 2)) faults.push(`${dataset.server} is out of sight`);
}
return faults;
