//! Recognises copies of commands, so that each is applied once and in order (D 6.3).
//!
//! The dissertation's clients register through the log. Here a session needs no registration, because a random
//! number in the node's storage and a number that grows at each start identify it. A later start replaces the earlier
//! one.

use serde::{Deserialize, Serialize};

use super::limits::NodeId;

/// The maximum number of sessions of one node. It gets another when it loses its storage, and packets of the earlier
/// one may still be under way.
const MAX_SESSIONS_PER_NODE: usize = 8;

/// The number of a start from which a node draws another storage number, so that records can still hold it.
const MAX_START: u64 = 1 << 51;

/// One start of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Session {
    /// Drawn at a start without records. Unlike the disk number, it stays when the node changes its cluster: it may
    /// come back to one that has its commands.
    pub storage: u64,
    /// Grows at each start with that storage; zero before the first.
    pub start: u64,
}

impl Session {
    /// Returns the session of the next start. It grows by a part of the 48 `random` bits, so that two starts from copies
    /// of one state differ.
    pub(super) fn next(self, random: u64) -> Session {
        match self.start {
            1..MAX_START => Session { start: self.start + 1 + (random >> 16), ..self },
            _ => Session { storage: random, start: 1 },
        }
    }
}

/// The last applied command of each session. It is replicated: every node has the same at the same index.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Sessions {
    /// Sorted by node, and then from the oldest storage to the newest.
    rows: Vec<Row>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Row {
    node: NodeId,
    session: Session,
    applied: u64,
}

impl Sessions {
    /// Counts a command if it is the next of its session, and returns whether it is. A copy isn't, and neither is a
    /// command after a gap or of an earlier start.
    pub fn advance(&mut self, node: &str, session: Session, number: u64) -> bool {
        // There are few rows, and comparing their numbers is quicker than searching by name.
        match self.rows.iter_mut().find(|row| row.session.storage == session.storage && *row.node == *node) {
            Some(row) if row.session == session && number == row.applied + 1 => row.applied = number,
            Some(row) if row.session.start < session.start && number == 1 => {
                (row.session, row.applied) = (session, 1);
            }
            None if number == 1 => {
                let (begin, rows) = self.rows_of(node);
                let count = rows.len();
                self.rows.insert(begin + count, Row { node: node.into(), session, applied: 1 });
                if count == MAX_SESSIONS_PER_NODE {
                    self.rows.remove(begin);
                }
            }
            _ => return false,
        }
        true
    }

    /// Returns the number of a session's last applied command; zero if there is none.
    pub fn applied(&self, node: &str, session: Session) -> u64 {
        self.rows_of(node).1.iter().find(|row| row.session == session).map_or(0, |row| row.applied)
    }

    /// Whether a later start has replaced a session, so that none of its commands will be applied.
    pub fn is_replaced(&self, node: &str, session: Session) -> bool {
        let is_later =
            |row: &Row| row.session.storage == session.storage && row.session.start > session.start;
        self.rows_of(node).1.iter().any(is_later)
    }

    /// Returns a node's rows, and where they begin.
    fn rows_of(&self, node: &str) -> (usize, &[Row]) {
        let begin = self.rows.partition_point(|row| *row.node < *node);
        let count = self.rows[begin..].iter().take_while(|row| *row.node == *node).count();
        (begin, &self.rows[begin..begin + count])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn copies_gaps_and_earlier_starts_are_skipped() {
        let mut sessions = Sessions::default();
        let commands = [(1, 2), (1, 1), (1, 1), (1, 3), (1, 2), (2, 2), (2, 1), (1, 3), (1, 1), (2, 2)];
        let applied =
            commands.map(|(start, number)| sessions.advance("a", Session { storage: 7, start }, number));
        assert_eq!(applied, [false, true, false, false, true, false, true, false, false, true]);
    }

    #[test]
    fn a_late_copy_from_a_lost_disk_changes_nothing() {
        let mut sessions = Sessions::default();
        let (old, new) = (Session { storage: 7, start: 5 }, Session { storage: 3, start: 1 });
        assert!(sessions.advance("a", old, 1) && sessions.advance("a", new, 1));
        assert!(!sessions.advance("a", old, 1) && !sessions.advance("a", new, 1));
    }

    #[test]
    fn restarts_and_lost_disks_take_bounded_memory() {
        let mut sessions = Sessions::default();
        for n in 1..100 {
            assert!(sessions.advance("restarts", Session { storage: 1, start: n }, 1));
            assert!(sessions.advance("loses", Session { storage: n, start: 1 }, 1));
        }
        assert_eq!(sessions.rows.len(), 1 + MAX_SESSIONS_PER_NODE);
        assert_eq!(sessions.applied("loses", Session { storage: 99, start: 1 }), 1);
    }
}
