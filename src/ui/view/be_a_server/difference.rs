//! Finds the values on a case's cards that decide it. Twins come from different runs, and so differ in much else.

use crate::decide::{Decision, Topic};
use crate::raft::{Index, Message, Term};
use crate::ui::state::features::be_a_server::state::Replayed;

/// The parts of the cards to mark.
#[derive(Debug, Default, PartialEq)]
pub(super) struct Deciding {
    /// The terms of the server and of the message.
    pub terms: bool,
    /// The server's vote, its counted votes or its matchIndex, and the request that a reply answers.
    pub state: bool,
    pub fields: &'static [&'static str],
    /// The entries of the server's log, and those of the message.
    pub own: Vec<Index>,
    pub sent: Vec<Index>,
}

impl Deciding {
    pub fn of(topic: Topic, entry: Index, decision: &Decision) -> Deciding {
        let none = Deciding::default();
        let own = &decision.before;
        let (named, end) = find_span(&decision.message);
        let in_both =
            |indexes: Vec<Index>| Deciding { own: indexes.clone(), sent: indexes, ..Deciding::default() };
        let last_entries = |fields: &'static [&'static str]| Deciding {
            fields,
            own: vec![Index(own.log.len() as u64)],
            sent: vec![named],
            ..Deciding::default()
        };
        match topic {
            Topic::CandidateTerm
            | Topic::VoteTerm
            | Topic::NewerTerm
            | Topic::LeaderTerm
            | Topic::TimerLeader
            | Topic::DiskTerm => Deciding { terms: true, ..none },
            Topic::FreeVote => Deciding { terms: true, state: true, ..none },
            Topic::TimerVote | Topic::DiskVote => Deciding { terms: true, state: true, ..last_entries(&[]) },
            Topic::LastTerm => last_entries(&["lastLogTerm"]),
            Topic::LogLength => last_entries(&["lastLogIndex"]),
            Topic::RepeatedVote | Topic::VoteMajority => Deciding { state: true, ..none },
            Topic::PreviousTerm => Deciding { fields: &["prevLogTerm"], ..in_both(vec![named]) },
            Topic::PreviousMissing => Deciding { fields: &["prevLogIndex"], ..in_both(vec![named]) },
            Topic::Conflict | Topic::Tail | Topic::DiskEntries => {
                let carried = (named.0 + 1..=end.0).map(Index);
                let is_changed = |index: &Index| own.term_at(*index) != decision.after.term_at(*index);
                let counts = |index: &Index| topic == Topic::DiskEntries || own.term_at(*index).is_some();
                let compared: Vec<Index> = carried.filter(counts).collect();
                match compared.iter().copied().find(is_changed) {
                    Some(first) => in_both(vec![first]),
                    None if compared.is_empty() => in_both(vec![named]),
                    None => in_both(compared),
                }
            }
            Topic::OwnTerm => Deciding { terms: true, own: vec![find_majority_index(decision)], ..none },
            Topic::CheckedPrefix => Deciding { own: vec![entry], sent: vec![end], ..none },
            Topic::ReplyRefused => Deciding { fields: &["success"], ..none },
            Topic::ReplyReach => Deciding { state: true, own: vec![entry], ..none },
            Topic::CopyMajority | Topic::ReplyRepeated | Topic::ReplyLate => Deciding { state: true, ..none },
        }
    }

    /// Removes a twin's marks from a log or a message whose deciding entries are the same as in the asked case.
    pub fn unmark_equal_entries(&mut self, twin: &Replayed, asked: &Replayed) {
        let [own, sent] = list_compared_entries(twin);
        let [asked_own, asked_sent] = list_compared_entries(asked);
        if own == asked_own {
            self.own.clear();
        }
        if sent == asked_sent {
            self.sent.clear();
        }
    }
}

/// Returns the deciding entries of the log and of the message. An index or a term is `None` if the check ignores it.
fn list_compared_entries(
    Replayed { case, decision, .. }: &Replayed,
) -> [Vec<(Option<Index>, Option<Term>)>; 2] {
    let Deciding { own, sent, .. } = Deciding::of(case.topic, case.entry, decision);
    let has_term = !matches!(case.topic, Topic::LogLength | Topic::ReplyReach);
    let compare = |index: Index, term: Option<Term>| {
        ((case.topic != Topic::LastTerm).then_some(index), term.filter(|_| has_term))
    };
    [
        own.into_iter().map(|index| compare(index, decision.before.term_at(index))).collect(),
        sent.into_iter().map(|index| compare(index, find_sent_term(&decision.message, index))).collect(),
    ]
}

/// Returns the term that a request gives for an index that it names or carries.
fn find_sent_term(message: &Message, index: Index) -> Option<Term> {
    if let Message::RequestVote(request) = message {
        return Some(request.last_log_term);
    }
    let Message::AppendEntries(request) = message else { return None };
    match index.0.checked_sub(request.prev_log_index.0 + 1) {
        Some(position) => Some(request.entries.get(position as usize)?.term),
        None => Some(request.prev_log_term),
    }
}

/// Returns the index that a request names, and that of its last entry. Both are zero for a reply.
fn find_span(message: &Message) -> (Index, Index) {
    match message {
        Message::RequestVote(it) => (it.last_log_index, it.last_log_index),
        Message::AppendEntries(it) => {
            (it.prev_log_index, Index(it.prev_log_index.0 + it.entries.len() as u64))
        }
        _ => (Index(0), Index(0)),
    }
}

/// Returns the last entry that the leader knows to be on a majority afterwards.
fn find_majority_index(Decision { after, .. }: &Decision) -> Index {
    let mut indexes = (1..=after.log.len() as u64).map(Index);
    indexes.rfind(|index| after.count_copies(*index) * 2 > after.servers).unwrap_or(Index(0))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture::{show_case, show_each_kind_of_case};
    use crate::raft::observation::Check;

    #[test]
    fn twins_that_differ_only_in_their_entries_keep_a_mark() {
        for number in [101, 657, 687] {
            let twin = show_case(number + 1);
            let mut deciding = Deciding::of(twin.case.topic, twin.case.entry, &twin.decision);
            deciding.unmark_equal_entries(&twin, &show_case(number));
            assert!(!deciding.own.is_empty() || !deciding.sent.is_empty(), "case {number}");
        }
    }

    #[test]
    fn the_marked_entry_is_the_one_that_the_core_checked() {
        for shown in show_each_kind_of_case() {
            let check = match shown.case.topic {
                Topic::PreviousTerm | Topic::PreviousMissing => Check::PreviousMatches,
                Topic::Conflict | Topic::Tail if !shown.right_answer() => Check::NoConflict,
                Topic::OwnTerm => Check::EntryIsOfOwnTerm,
                _ => continue,
            };
            let made = shown.decision.checks.iter().rfind(|made| made.check == check).unwrap();
            let deciding = Deciding::of(shown.case.topic, shown.case.entry, &shown.decision);
            assert_eq!(deciding.own, [Index(made.values[0])], "case {}", shown.case.number);
        }
    }
}
