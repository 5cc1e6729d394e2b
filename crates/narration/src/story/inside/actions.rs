//! What followed from a check, such as "delete 3 to 6". Every action comes from a follow-up that the core has recorded.

use crate::raft::note::Note;
use crate::raft::observation::Followup;
use crate::raft::{Index, Micros, ServerId, Term};
use crate::words::language::{Phrase, phrase};
use crate::words::span;

/// One thing that a server did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    AdoptTerm(Term),
    StepDown,
    AskForTrialVotes,
    /// It became a candidate in a new term.
    Stand {
        term: Term,
        after_trial: bool,
    },
    Lead,
    Vote(ServerId),
    VoteForSelf(ServerId),
    ClearVote,
    /// It said yes without casting a new vote: in a trial vote, or to the candidate that has its vote already.
    Grant,
    Delete {
        from: Index,
        to: Index,
    },
    /// `terms` has one term for each new entry.
    Append {
        from: Index,
        terms: Vec<Term>,
    },
    Replace {
        index: Index,
        term: Term,
    },
    Snapshot {
        index: Index,
        term: Term,
        keeps_log: bool,
    },
    /// `is_limited` is set if the leader has committed more, but its message ends at `index`.
    Commit {
        index: Index,
        is_limited: bool,
    },
    /// The leader has committed more, but its message ends at an entry that is committed already.
    CommitNothing {
        end: Index,
    },
    SetMatchIndex {
        follower: ServerId,
        index: Index,
    },
    SetNextIndex {
        follower: ServerId,
        index: Index,
    },
    AnswerRead(Index),
    RestartTimer(Micros),
    KeepTimer,
}

impl Action {
    /// Returns the action that a follow-up of this server reports; `None` for a note that only explains something.
    pub(super) fn of(followup: &Followup, server: ServerId) -> Option<Action> {
        Some(match *followup {
            Followup::Noted(ref note) => return Action::of_note(note),
            Followup::Voted(Some(id)) if id == server => Action::VoteForSelf(id),
            Followup::Voted(Some(id)) => Action::Vote(id),
            Followup::Voted(None) => Action::ClearVote,
            Followup::Stored(from, term) => Action::Append { from, terms: vec![term] },
            Followup::Replaced(index, term) => Action::Replace { index, term },
            Followup::PutSnapshot { index, term, keeps_log } => Action::Snapshot { index, term, keeps_log },
            Followup::ServedRead(index) => Action::AnswerRead(index),
            Followup::RestartedTimer(timeout) => Action::RestartTimer(timeout),
        })
    }

    fn of_note(note: &Note) -> Option<Action> {
        Some(match *note {
            Note::TermAdopted { term, .. } => Action::AdoptTerm(term),
            Note::SteppedDown { .. } => Action::StepDown,
            Note::PreVoteStarted { .. } => Action::AskForTrialVotes,
            Note::ElectionStarted { term, .. } => Action::Stand { term, after_trial: false },
            Note::Elected { .. } => Action::Lead,
            Note::VoteGranted { .. } => Action::Grant,
            Note::Deleted { from, to } => Action::Delete { from, to },
            Note::Appended { index, term } => Action::Append { from: index, terms: vec![term] },
            Note::Committed { index, .. } => Action::Commit { index, is_limited: false },
            Note::Matched { follower, index } => Action::SetMatchIndex { follower, index },
            Note::BackedUp { follower, to, .. } => Action::SetNextIndex { follower, index: to },
            // `tests/it/observation.rs` finds a note that is missing here, if it reports a change.
            _ => return None,
        })
    }

    /// Returns whether the action changes role, term, vote, log or commit index.
    pub(super) fn changes_memory(&self) -> bool {
        !matches!(
            self,
            Action::Grant
                | Action::CommitNothing { .. }
                | Action::SetMatchIndex { .. }
                | Action::SetNextIndex { .. }
                | Action::AnswerRead(_)
                | Action::RestartTimer(_)
                | Action::KeepTimer
        )
    }

    /// Returns the first entry that the action deletes or replaces, if any.
    pub(super) fn first_deleted(&self) -> Option<Index> {
        if let Action::Delete { from: index, .. } | Action::Replace { index, .. } = self {
            Some(*index)
        } else {
            None
        }
    }

    pub fn describe(&self) -> Phrase {
        match *self {
            Action::AdoptTerm(term) => phrase!("inside.do.adopt", term = term),
            Action::StepDown => phrase!("inside.do.step_down"),
            Action::AskForTrialVotes => phrase!("inside.do.trial"),
            Action::Stand { term, after_trial: false } => phrase!("inside.do.stand", term = term),
            Action::Stand { term, after_trial: true } => phrase!("inside.do.stand.real", term = term),
            Action::Lead => phrase!("inside.then.win"),
            Action::Vote(id) => phrase!("inside.do.vote", s = id),
            Action::VoteForSelf(_) => phrase!("inside.do.vote.self"),
            Action::ClearVote => phrase!("inside.do.vote.clear"),
            Action::Grant => phrase!("inside.then.grant"),
            Action::Delete { from, to } if from == to => phrase!("inside.do.delete.one", index = from),
            Action::Delete { from, to } => phrase!("inside.do.delete", from = from, to = to),
            Action::Append { from, ref terms } if terms.len() == 1 => {
                phrase!("inside.do.append.one", index = from)
            }
            Action::Append { from, ref terms } => {
                phrase!("inside.do.append", from = from, to = from.0 + terms.len() as u64 - 1)
            }
            Action::Replace { index, .. } => phrase!("inside.do.replace", index = index),
            Action::Snapshot { index, keeps_log: true, .. } => phrase!("inside.do.snapshot", index = index),
            Action::Snapshot { index, keeps_log: false, .. } => {
                phrase!("inside.do.snapshot.only", index = index)
            }
            Action::Commit { index, is_limited: false } => phrase!("inside.do.commit", index = index),
            Action::Commit { index, is_limited: true } => phrase!("inside.do.commit.limited", index = index),
            Action::CommitNothing { end } => phrase!("inside.do.commit.nothing", index = end),
            Action::SetMatchIndex { follower, index } => {
                phrase!("inside.do.match", s = follower, index = index)
            }
            Action::SetNextIndex { follower, index } => {
                phrase!("inside.do.next", s = follower, index = index)
            }
            Action::AnswerRead(index) => phrase!("inside.do.read", index = index),
            Action::RestartTimer(timeout) => phrase!("inside.do.timer", time = describe_span(timeout.0)),
            Action::KeepTimer => phrase!("inside.do.timer.kept"),
        }
    }
}

/// Describes microseconds, in whole milliseconds if there is at least one.
pub(super) fn describe_span(micros: u64) -> String {
    span(Micros(if micros < 1_000 { micros } else { (micros + 500) / 1_000 * 1_000 }))
}

/// Describes actions as one list; `None` if there are none.
pub fn join(parts: impl IntoIterator<Item = Phrase>) -> Option<Phrase> {
    parts.into_iter().reduce(|before, next| phrase!("inside.do.both", before = before, next = next))
}

/// Adds an action to a list, and merges it with an earlier action that it continues or supersedes.
pub(super) fn add(actions: &mut Vec<Action>, action: Action) {
    match &action {
        Action::Append { terms: more, .. } => {
            let changes_log = |it: &&mut Action| {
                matches!(
                    it,
                    Action::Append { .. }
                        | Action::Delete { .. }
                        | Action::Replace { .. }
                        | Action::Snapshot { .. }
                )
            };
            if let Some(Action::Append { terms, .. }) = actions.iter_mut().rfind(changes_log) {
                return terms.extend(more);
            }
        }
        Action::Commit { .. } => actions.retain(|it| !matches!(it, Action::Commit { .. })),
        Action::RestartTimer(_) => actions.retain(|it| !matches!(it, Action::RestartTimer(_))),
        Action::Grant if actions.iter().any(|it| matches!(it, Action::Vote(_) | Action::Grant)) => return,
        // The core changes the vote before it reports the new term, but the term is the reason.
        Action::AdoptTerm(_) | Action::Stand { .. } => {
            let is_part = |it: &Action| {
                matches!(it, Action::ClearVote | Action::VoteForSelf(_) | Action::RestartTimer(_))
            };
            let position = actions.iter().rposition(|it| !is_part(it)).map_or(0, |last| last + 1);
            return actions.insert(position, action);
        }
        _ if actions.last() == Some(&action) => return,
        _ => {}
    }
    actions.push(action);
}
