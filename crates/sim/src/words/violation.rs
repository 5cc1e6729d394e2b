//! Names the invariants, and says how one was broken.

use std::fmt;

use super::language::{Phrase, Slot, phrase, verbatim};
use crate::check::{Finding, Invariant, Violation};

impl Invariant {
    /// Returns the name in the current language. The English is that of Figure 3.
    pub fn name(self) -> &'static str {
        self.name_and_description().0.text()
    }

    /// Returns a description in the current language.
    pub fn text(self) -> &'static str {
        self.name_and_description().1.text()
    }

    fn name_and_description(self) -> (Phrase, Phrase) {
        match self {
            Self::ElectionSafety => (phrase!("message.election_safety"), phrase!("message.each_term")),
            Self::LeaderAppendOnly => (phrase!("message.leader_append"), phrase!("message.leader_never")),
            Self::LogMatching => (phrase!("message.log_matching"), phrase!("message.if_two")),
            Self::LeaderCompleteness => {
                (phrase!("message.leader_completeness"), phrase!("message.every_committed"))
            }
            Self::StateMachineSafety => (phrase!("message.state_machine"), phrase!("message.no_two")),
            Self::CommittedStays => (phrase!("message.committed_stays"), phrase!("message.entry_committed")),
            Self::Monotonic => (phrase!("message.monotonic"), phrase!("message.running_servers")),
            Self::WellFormed => (phrase!("message.well_formed"), phrase!("message.terms_log")),
            Self::Linearizability => (phrase!("message.linearizability"), phrase!("message.clients_get")),
            Self::TrueRefusals => (phrase!("message.true_refusals"), phrase!("message.write_never")),
            Self::TrueMatches => (phrase!("message.true_matches"), phrase!("message.when_leader")),
            Self::LoneLease => (phrase!("message.lone_lease"), phrase!("message.no_leader")),
            Self::SharedMajorities => {
                (phrase!("message.shared_majorities"), phrase!("message.every_majority"))
            }
        }
    }
}

impl Finding {
    /// Returns a sentence without its full stop.
    pub fn phrase(&self) -> Phrase {
        match *self {
            Self::TwoLeaders { first, second, term } => {
                phrase!("message.both_became", a = first, b = second, t = term)
            }
            Self::LeaderLostEntry { leader, term, index, entry_term } => {
                phrase!("message.leads_term", s = leader, t = term, i = index, e = entry_term)
            }
            Self::NoMajority { server, index, term } => {
                phrase!("message.committed_entry", s = server, i = index, t = term)
            }
            Self::DiskLostEntry { server, index, term, by, commit_term } => {
                phrase!("message.s_disk", s = server, i = index, t = term, b = by, c = commit_term)
            }
            Self::OverwroteEntry { server, index, term, by, commit_term } => {
                phrase!("message.s_overwrote", s = server, i = index, t = term, b = by, c = commit_term)
            }
            Self::DeletedEntry { server, index, term, by, commit_term } => {
                phrase!("message.s_deleted", s = server, i = index, t = term, b = by, c = commit_term)
            }
            Self::AppliedOtherTerm { first, second, index, first_term, second_term } => phrase!(
                "message.applied_terms",
                a = first,
                b = second,
                i = index,
                t = first_term,
                e = second_term
            ),
            Self::AppliedOtherEntry { first, second, index, term } => {
                phrase!("message.applied_different", a = first, b = second, i = index, t = term)
            }
            Self::ResultsDiffer { first, second, index } => {
                phrase!("message.applied_results", a = first, b = second, i = index)
            }
            Self::TermsFall { server, index, term } => {
                phrase!("message.terms_fall", s = server, i = index, t = term)
            }
            Self::FalseMatch { leader, follower, index } => {
                phrase!("message.believes", s = leader, a = follower, b = follower, i = index)
            }
            Self::StaleLease { server, term, elected, later_term } => {
                phrase!("message.holds_lease", s = server, t = term, b = elected, e = later_term)
            }
            Self::MajoritiesApart { server, index } => {
                phrase!("message.majorities_apart", s = server, i = index)
            }
            Self::AppliedRefused { client, sequence, server, index } => {
                phrase!("message.not_executed", c = client, n = sequence, s = server, i = index)
            }
            Self::ForgotTerm { server, term, sent_term } => {
                phrase!("message.restarted_term", s = server, t = term, e = sent_term)
            }
            Self::ForgotVote { server, term, vote } => {
                phrase!("message.restarted_vote", s = server, t = term, b = vote)
            }
            Self::TermWentBack { server, old, new } => {
                phrase!("message.went_back", s = server, t = old, e = new)
            }
            Self::CommitWentBack { server, old, new } => {
                phrase!("message.commit_went_back", s = server, i = old, j = new)
            }
            Self::AppliedWentBack { server, old, new } => {
                phrase!("finding.applied_went_back", s = server, i = old, j = new)
            }
            Self::SnapshotBeyondApplied { server, index, limit } => {
                phrase!("finding.snapshot_beyond", s = server, i = index, j = limit)
            }
            Self::AppliedBeyondCommit { server, index, limit } => {
                phrase!("message.applied_beyond", s = server, i = index, j = limit)
            }
            Self::CommitBeyondLog { server, index, limit } => {
                phrase!("message.committed_beyond", s = server, i = index, j = limit)
            }
            Self::OldConfiguration { server, index } => {
                phrase!("finding.old_configuration", s = server, i = index)
            }
            Self::SentLaterTerm { server, own_term, to, kind, term } => {
                phrase!("finding.sent_later_term", s = server, t = own_term, b = to, kind = kind, e = term)
            }
            Self::LeaderLacksEntry { leader, term, index, entry_term, by, commit_term } => match entry_term {
                Some(e) => phrase!(
                    "message.leads_term_without",
                    s = leader,
                    t = term,
                    i = index,
                    e = e,
                    b = by,
                    c = commit_term
                ),
                None => {
                    phrase!("message.lacks_entry", s = leader, t = term, i = index, b = by, c = commit_term)
                }
            },
            Self::StatesDiffer { first, second, index } => match first == second {
                true => phrase!("message.states_changed", s = first, i = index),
                false => phrase!("message.states_differ", a = first, b = second, i = index),
            },
            Self::LogsDiffer { first, second, index, term, is_same_before } => {
                let what = match is_same_before {
                    true => phrase!("message.differ_in"),
                    false => phrase!("message.differ_before", i = index.previous()),
                };
                match first == second {
                    true => phrase!("message.log_had", s = first, i = index, t = term, what = what),
                    false => {
                        phrase!("message.logs_share", a = first, b = second, i = index, t = term, what = what)
                    }
                }
            }
            Self::VotedTwice { server, term, first, second } => {
                phrase!(
                    "message.voted_twice",
                    s = server,
                    t = term,
                    a = first,
                    b = second.map_or(Slot::from(phrase!("list.nobody")), Slot::from)
                )
            }
            Self::NotLinearizable(ref calls) => phrase!("message.no_single", calls = calls),
            Self::WrongRevision(ref english) => verbatim(english),
        }
    }
}

impl Violation {
    /// Returns the finding in English, for scripts and files.
    pub fn text(&self) -> String {
        self.finding.phrase().in_english()
    }
}

/// Prints the finding in the current language.
impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}

impl fmt::Display for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.invariant, self.finding)
    }
}
