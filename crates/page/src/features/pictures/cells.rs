//! Each server's entries as that server sees them, for the inspector and the legend.
//!
//! An entry counts as committed by its own server's commitIndex. A crashed server has lost that, so the running
//! servers' is used.

use crate::raft::log::{Entry, Log, Payload};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;

pub use crate::facts::{Status, highest_index, log_of as log};

/// The default minimum number of columns.
const MIN_COLUMNS: u64 = 8;
/// Logs up to this length are drawn in full. Of longer ones only the visible part is drawn.
const MAX_SHORT_LOG: u64 = 24;

/// The table.
#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    /// The columns that are drawn.
    pub columns: Columns,
    /// The last index that holds an entry.
    pub end: Index,
    /// A row for each server.
    pub rows: Vec<Row>,
}

/// The range of indexes that is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Columns {
    /// The first index.
    pub first: Index,
    /// The last one.
    pub last: Index,
    /// The number of undrawn columns before the first and after the last.
    pub hidden: (u64, u64),
    /// The index after the last entry, but at least 2.
    pub needed: Index,
}

/// Which columns of long logs are in sight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VisibleColumns {
    /// The number of columns scrolled out at the left, or `None` to show the end.
    pub from: Option<u64>,
    /// The number of columns to draw.
    pub columns: u64,
    /// How wide each is, in CSS pixels.
    pub width: u64,
}

impl VisibleColumns {
    /// Returns a view of the last `columns` columns.
    pub fn end(columns: u64) -> VisibleColumns {
        VisibleColumns { from: None, columns, width: 61 }
    }
}

/// One server's log.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The server that holds the log.
    pub server: ServerId,
    /// Its last compacted index, if that is not before all columns.
    pub compacted: Option<Index>,
    /// The cells after the compacted part.
    pub cells: Vec<Cell>,
}

/// One cell.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// Its index.
    pub index: Index,
    /// The entry, or `None` if the log is shorter.
    pub entry: Option<Stored>,
    /// Whether this index is the leader's nextIndex for the server.
    pub next: bool,
    /// Whether this index is the leader's matchIndex for the server.
    pub matched: bool,
}

/// An entry in a cell.
#[derive(Clone, Debug, PartialEq)]
pub struct Stored {
    /// Its term.
    pub term: Term,
    /// The entry's payload.
    pub payload: Payload,
    /// Whether it is committed or applied.
    pub status: Status,
    /// Whether it or an earlier entry differs from the leader's.
    pub conflict: bool,
    /// It is in memory only; its write is under way.
    pub unsynced: bool,
}

/// Returns whether the logs are too long to draw in full.
pub fn are_logs_long(cluster: &Cluster) -> bool {
    highest_index(cluster).0 > MAX_SHORT_LOG
}

impl Table {
    /// Returns the visible part of long logs, or all of short ones.
    pub fn seen(cluster: &Cluster, sight: VisibleColumns) -> Table {
        let end = highest_index(cluster).0;
        let compacted =
            cluster.machines.values().map(|machine| log(machine).prefix.index.0).min().unwrap_or(0);
        let all = (end + 1 - compacted).max(MIN_COLUMNS);
        let drawn = if all <= MAX_SHORT_LOG { all } else { sight.columns.min(all) };
        let before = sight.from.unwrap_or(all).min(all - drawn);
        let first = compacted + before + 1;
        let hidden = (before, all - drawn - before);
        let (last, needed) = (Index(first + drawn - 1), Index(end + 1).max(Index(2)));
        let columns = Columns { first: Index(first), last, hidden, needed };
        let view = CellContext::new(cluster, columns);
        let rows = cluster.machines.iter().map(|(id, machine)| view.row(*id, machine)).collect();
        Table { columns, end: Index(end), rows }
    }
}

impl Cell {
    /// Returns the cell of a server at an index.
    pub fn of(cluster: &Cluster, server: ServerId, index: Index) -> Option<Cell> {
        let alone = Columns { first: index, last: index, hidden: (0, 0), needed: index };
        CellContext::new(cluster, alone).row(server, cluster.machines.get(&server)?).cells.pop()
    }
}

impl Columns {
    /// Returns the indexes that are drawn.
    pub fn indexes(&self) -> impl Iterator<Item = Index> + use<> {
        (self.first.0..=self.last.0).map(Index)
    }
}

/// The cluster-wide facts that a cell's state depends on.
struct CellContext<'a> {
    leader: Option<&'a Machine>,
    leader_id: Option<ServerId>,
    /// The highest commitIndex of any running server, and its log.
    highest_commit: Option<(Index, &'a Log)>,
    columns: Columns,
}

impl<'a> CellContext<'a> {
    fn new(cluster: &'a Cluster, columns: Columns) -> CellContext<'a> {
        let leader_id = cluster.leader();
        let running = cluster.machines.values().filter_map(|machine| machine.host.as_ref());
        let known =
            running.map(|host| (host.server.commit_index, &host.server.log)).max_by_key(|(index, _)| *index);
        let leader = leader_id.and_then(|id| cluster.machines.get(&id));
        CellContext { leader, leader_id, highest_commit: known, columns }
    }

    fn row(&self, server: ServerId, machine: &Machine) -> Row {
        let log = log(machine);
        let compacted = Some(log.prefix.index).filter(|index| *index >= self.columns.first);
        let start = compacted.map_or(self.columns.first, Index::next);
        let conflict = self.first_conflict(log);
        let marks = self.next_and_match_index(server);
        let cells = self.columns.indexes().filter(|index| *index >= start).map(|index| {
            let entry = log.get(index).map(|entry| Stored {
                term: entry.term,
                payload: entry.payload.clone(),
                status: self.status(machine, index, entry),
                conflict: conflict.is_some_and(|from| index >= from),
                unsynced: machine.disk.durable.log.get(index) != Some(entry),
            });
            let (next, matched) =
                marks.map_or((false, false), |(next, matched)| (index == next, index == matched));
            Cell { index, entry, next, matched }
        });
        Row { server, compacted, cells: cells.collect() }
    }

    /// Returns the leader's nextIndex and matchIndex for a server.
    fn next_and_match_index(&self, server: ServerId) -> Option<(Index, Index)> {
        if self.leader_id == Some(server) {
            return None;
        }
        match &self.leader?.host.as_ref()?.server.role {
            Role::Leader(leader) => leader.progress.get(&server).map(|p| (p.next_index, p.match_index)),
            _ => None,
        }
    }

    fn status(&self, machine: &Machine, index: Index, entry: &Entry) -> Status {
        match &machine.host {
            // Not lastApplied, because the host may still be waiting for the disk before it applies an entry.
            Some(host) if index.0 <= host.store.applied() => Status::Applied,
            Some(host) if index <= host.server.commit_index => Status::Committed,
            Some(_) => Status::Stored,
            None if self.is_known_committed(index, entry) => Status::Committed,
            None => Status::Stored,
        }
    }

    fn is_known_committed(&self, index: Index, entry: &Entry) -> bool {
        self.highest_commit
            .is_some_and(|(commit, log)| index <= commit && log.term(index) == Some(entry.term))
    }

    /// Returns the first visible index at which the leader has another entry.
    fn first_conflict(&self, log: &Log) -> Option<Index> {
        let leaders = crate::features::pictures::cells::log(self.leader?);
        let differs = |index: &Index| match (leaders.get(*index), log.get(*index)) {
            (Some(own), Some(entry)) => own.term != entry.term,
            _ => false,
        };
        self.columns.indexes().find(differs)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;

    fn table(lines: &str) -> Table {
        Table::seen(&cluster(lines), VisibleColumns::end(100))
    }

    /// Asserts one server's row. Cells print as `a`pplied, `c`ommitted or `s`tored, with `!` for a conflict, `^` for
    /// nextIndex and `=` for matchIndex.
    fn check(lines: &str, server: u16, expected: &str) {
        let row = &table(lines).rows[usize::from(server) - 1];
        let cells: Vec<String> = row.cells.iter().take(5).map(format_cell).collect();
        assert_eq!(cells.join(" "), expected, "S{server} after {lines}");
    }

    fn format_cell(cell: &Cell) -> String {
        let state = match &cell.entry {
            None => ".".into(),
            Some(entry) => format!("{}{}", if entry.conflict { "!" } else { "" }, &entry.status.name()[..1]),
        };
        format!("{state}{}{}", if cell.next { "^" } else { "" }, if cell.matched { "=" } else { "" })
    }

    const CONFLICT: &str = "
        given S1 log=1,1,2
        given S2 log=1,1
        given S3 log=1,1,1,1
        set timers=off fsync=0ms
        timeout S1
        settle S1 S2
    ";

    #[test]
    fn entries_on_a_majority_are_committed_and_applied() {
        check(CONFLICT, 1, "a a a a .");
        check(CONFLICT, 2, "s s s s= .^");
    }

    #[test]
    fn a_committed_entry_is_not_applied_until_it_is_on_disk() {
        let news = "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\nsettle\nset fsync=20ms\nSET y 2";
        check(
            &format!("{news}\ndeliver c1 -> S1\nsync S1\ndeliver S1 -> S2 AppendEntries"),
            2,
            "a c= s^ . .",
        );
    }

    #[test]
    fn entries_conflict_from_the_first_difference_to_the_leader() {
        check(CONFLICT, 3, "s s !s !s^ .");
    }

    #[test]
    fn a_crashed_servers_commits_are_taken_from_the_others() {
        check(&format!("{CONFLICT}\nbeat S1\nsettle S1 S2\nkill S2"), 2, "c c c c= .^");
    }

    #[test]
    fn a_compacted_part_is_one_cell() {
        let table = table(&format!("{CONFLICT}\nsnapshot S1"));
        assert_eq!((table.columns.first, table.columns.last), (Index(1), Index(8)));
        let row = &table.rows[0];
        assert_eq!((row.compacted, row.cells[0].index), (Some(Index(4)), Index(5)));
    }

    #[test]
    fn only_the_visible_part_of_long_logs_is_drawn() {
        let drawn = |entries: u64, from: Option<u64>| {
            let lines = format!("given S1 log=1*{entries}\ngiven S2 log=1*{entries}\ntimeout S3");
            let table = Table::seen(&cluster(&lines), VisibleColumns { from, ..VisibleColumns::end(20) });
            let Columns { first, last, hidden, .. } = table.columns;
            assert!(table.rows.iter().all(|row| row.cells.len() as u64 == last.0 + 1 - first.0));
            (first.0, last.0, hidden)
        };
        assert_eq!(drawn(22, None), (1, 23, (0, 0)));
        assert_eq!(drawn(300, None), (282, 301, (281, 0)));
        assert_eq!(drawn(300, Some(100)), (101, 120, (100, 181)));
        // The scroll position is past the end, as after the log was truncated.
        assert_eq!(drawn(300, Some(5_000)), (282, 301, (281, 0)));
    }

    #[test]
    fn one_cell_is_described_however_long_the_log_is() {
        let cluster = cluster("given S1 log=1*300\ngiven S2 log=1*300\ntimeout S1\nsettle");
        let cell = Cell::of(&cluster, ServerId(1), Index(5)).unwrap();
        assert_eq!(cell.entry.unwrap().status, Status::Applied);
        assert_eq!(Cell::of(&cluster, ServerId(9), Index(5)), None);
    }
}
