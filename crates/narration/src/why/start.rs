//! Finds what makes a start that was set up with `given` impossible in Raft.

use crate::raft::quorum::majority;
use crate::raft::{Index, ServerId, Term};
use crate::sim::statement::Given;
use crate::words::language::{Phrase, phrase};

/// The terms in a server's first log.
struct Terms {
    server: ServerId,
    commit: Index,
    /// The last index and the term of the snapshot, and then of each run of equal entries.
    runs: Vec<(Index, Term)>,
}

impl Terms {
    fn new(server: ServerId, given: Option<&Given>) -> Terms {
        let mut last = given.and_then(|given| given.snapshot).unwrap_or_default();
        let commit = given.and_then(|given| given.commit).unwrap_or(last.0);
        let mut runs = vec![last];
        for entries in given.iter().flat_map(|given| &given.log) {
            last = (Index(last.0.0 + entries.times as u64), entries.term);
            runs.push(last);
        }
        Terms { server, commit, runs }
    }

    /// Returns `None` after the end of the log, and before the end of the snapshot.
    fn at(&self, index: Index) -> Option<Term> {
        let run = self.runs.get(self.runs.partition_point(|(last, _)| *last < index))?;
        (index >= self.runs[0].0).then_some(run.1)
    }

    /// Returns what voters compare (§5.4.1).
    fn freshness(&self) -> Option<(Term, Index)> {
        self.runs.last().map(|(index, term)| (*term, *index))
    }
}

/// Describes a contradiction between two servers; `None` if it finds none, which doesn't prove the start possible.
pub(super) fn find_flaw(servers: u16, given: &[Given]) -> Option<Phrase> {
    let terms = |id| Terms::new(id, given.iter().find(|given| given.server == id));
    let logs: Vec<Terms> = (1..=servers).map(ServerId).map(terms).collect();
    let mut pairs = logs.iter().flat_map(|one| logs.iter().map(move |other| (one, other)));
    pairs.find_map(|(one, other)| wins_without(one, other, &logs))
}

/// Every server that can be elected has every committed entry (§5.4.3).
fn wins_without(one: &Terms, other: &Terms, logs: &[Terms]) -> Option<Phrase> {
    let lacks = one.commit >= other.runs[0].0 && other.at(one.commit) != one.at(one.commit);
    let votes = logs.iter().filter(|voter| voter.freshness() <= other.freshness()).count();
    (lacks && votes >= majority(logs.len()))
        .then(|| phrase!("start.lacks", s = one.server, index = one.commit, other = other.server))
}
