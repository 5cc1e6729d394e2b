//! A log after reading: its servers, its calls in the author's own numbers, and what happened in which order.

use std::ops::Range;

use super::entries::Entries;
use super::names::Matching;

pub type Index = i64;
pub type Term = i64;
/// An index into [`Log::servers`].
pub type ServerId = usize;
/// An index into [`Log::calls`].
pub(crate) type CallId = usize;
/// An index into [`Log::steps`].
pub type StepId = usize;

/// Terms and indexes beyond this, in either direction, are not read. Both then fit into one number.
pub(super) const MAX_NUMBER: i64 = 1 << 29;

#[derive(Debug, Default)]
pub struct Log {
    pub text: String,
    /// The name in the `run` line; empty if there is none.
    pub name: String,
    pub servers: Vec<String>,
    pub calls: Vec<Call>,
    pub steps: Vec<Step>,
    pub(super) applies: Vec<Apply>,
    /// Whether the `run` line says that applies are recorded; `None` if it says neither.
    pub(super) records_applies: Option<bool>,
    /// How the test ended; `None` if the log doesn't say.
    pub outcome: Option<Outcome>,
    /// The time of the latest line of any kind, in microseconds.
    pub last_at: u64,
    pub(super) entries: Entries,
    /// The number of lines that were read, with other output.
    pub lines: usize,
    /// How the author's names were understood.
    pub matchings: Vec<Matching>,
    /// Whether any candidate sends a RequestVote to itself.
    pub has_self_votes: bool,
    /// Why the rest of the file wasn't read; `None` if all was.
    pub stop: Option<String>,
    /// Why messages may be missing or misread anywhere; `None` if there is no reason to think so.
    pub doubt: Option<&'static str>,
    /// Whether each process wrote its own lines. Then the order of the steps is only one that the messages allow, and
    /// their times can't be compared.
    pub is_merged: bool,
    /// Where each of the joined files begins in the text, and its name.
    pub(super) files: Vec<(usize, String)>,
    pub(super) causes: super::processes::Causes,
}

/// One line of the log.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    /// Its number in the file, from 1.
    pub line: usize,
    /// Where its JSON begins in [`Log::text`].
    pub offset: usize,
    /// Its time in microseconds since the first line. It never decreases.
    pub at: u64,
    pub event: Event,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    Start(ServerId),
    Crash(ServerId),
    Link {
        from: ServerId,
        to: ServerId,
        is_up: bool,
    },
    Send(CallId),
    Receive(CallId),
    Reply(CallId),
    Return(CallId),
    Lost(CallId),
    /// The server, and an index into `Log::applies`.
    Apply(ServerId, usize),
    End,
}

/// What a server hands to its state machine.
#[derive(Clone, Copy, Debug)]
pub(super) struct Apply {
    pub index: Index,
    /// The command's hash; `None` if the line has no command.
    pub command: Option<u64>,
    pub is_snapshot: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed,
    Failed,
    Panic,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rpc {
    Vote,
    Append,
    Snapshot,
    /// A pre-vote, or another request that promises nothing and changes no log.
    Harmless,
    /// A request that wasn't understood, and may do anything.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    Yes,
    No,
    /// There is no reply, or it wasn't understood.
    Unknown,
}

/// The place of an entry. The order is that of §5.4.1: the later one is more up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub term: Term,
    pub index: Index,
}

/// A request and its reply. A field that wasn't understood is `None`.
#[derive(Clone, Debug)]
pub struct Call {
    pub rpc: Rpc,
    pub from: ServerId,
    pub to: ServerId,
    /// Whether a crashed server's thread sent it.
    pub is_ghost: bool,
    /// Whether it is a heartbeat of its own kind, which need not compare logs.
    pub is_heartbeat: bool,
    pub term: Term,
    /// The candidate's last entry, the entry before the new ones, or the snapshot's last one.
    pub position: Option<Position>,
    /// The pieces of `Log::entries` that it carries.
    pub entries: Option<Range<usize>>,
    pub commit: Option<Index>,
    pub answer: Answer,
    /// The answer, also if it is in a field whose name doesn't say so. Only hints rely on it.
    pub likely_answer: Answer,
    pub reply_term: Option<Term>,
    /// An index in the reply that may say how far the follower's log matches.
    pub reply_index: Option<Index>,
    pub sent: StepId,
    pub received: Option<StepId>,
    pub replied: Option<StepId>,
    /// Its `return` or `lost`.
    pub ended: Option<StepId>,
}

impl Log {
    /// Returns a server's name for use in a sentence: a bare number gets the word "server".
    pub(crate) fn server_name(&self, id: ServerId) -> String {
        let name = &self.servers[id];
        if name.starts_with(char::is_alphabetic) { name.clone() } else { format!("server {name}") }
    }

    /// Makes a sentence of a text that may begin with a [`Log::server_name`]. A name from the log keeps its spelling.
    pub(super) fn finish_sentence(text: &str) -> String {
        text.strip_prefix("server ").map_or_else(|| format!("{text}."), |rest| format!("Server {rest}."))
    }

    /// Returns the time of a step in microseconds.
    pub(super) fn at(&self, step: StepId) -> u64 {
        self.steps[step].at
    }

    /// Returns the call that a step is about.
    pub fn call_at(&self, step: StepId) -> Option<&Call> {
        match self.steps[step].event {
            Event::Send(id) | Event::Receive(id) | Event::Reply(id) | Event::Return(id) | Event::Lost(id) => {
                Some(&self.calls[id])
            }
            Event::Start(_) | Event::Crash(_) | Event::Link { .. } | Event::Apply(..) | Event::End => None,
        }
    }

    /// Returns the number of entries in a call; zero if they weren't understood.
    pub fn entry_count(&self, call: &Call) -> i64 {
        call.entries.clone().map_or(0, |pieces| self.entries.count(pieces))
    }

    /// Returns each server's cluster, as the id of one of its members. A test of a sharded store has several, which
    /// exchange no messages of Raft.
    pub(super) fn clusters(&self) -> Vec<ServerId> {
        let mut clusters: Vec<ServerId> = (0..self.servers.len()).collect();
        for call in &self.calls {
            let (kept, merged) = (clusters[call.from], clusters[call.to]);
            if kept != merged {
                clusters.iter_mut().filter(|cluster| **cluster == merged).for_each(|cluster| *cluster = kept);
            }
        }
        match self.calls.first().map(|call| clusters[call.from]) {
            // With one cluster, a server that nobody talks to is a member too.
            Some(one) if self.calls.iter().all(|call| clusters[call.from] == one) => {
                vec![one; clusters.len()]
            }
            Some(_) => clusters,
            None => vec![0; clusters.len()],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_word_before_a_number_gets_a_capital() {
        let log = Log { servers: ["1", "n1", "web server 1"].map(String::from).into(), ..Log::default() };
        let sentences = [0, 1, 2].map(|id| Log::finish_sentence(&format!("{} voted", log.server_name(id))));
        assert_eq!(sentences, ["Server 1 voted.", "n1 voted.", "web server 1 voted."]);
    }
}
