//! What a label claims, and the words for each claim.
//!
//! A label's words are made from its claim alone. So `audit` checks the claim, and a label can be reworded freely.

use std::sync::Arc;

use super::figure::{Cuts, TOP_ROW, Tone};
use super::style::Style;
use crate::check::{Finding, Invariant};
use crate::facts::Freshness;
use crate::raft::note::{Denial, Refusal, SteppedDown};
use crate::raft::{Index, ServerId, Term};
use crate::sim::event::Outcome;
use crate::sim::statement::{ClientId, Party, Statement};
use crate::store::Command;
use crate::store::shown::{self, abridge_to};
use crate::story::commands::{name_answer, name_request};
use crate::story::tallies::{Ballot, Delivery};
use crate::words::language::{Phrase, phrase, scenario_text};

/// The longest command, answer or statement, in characters.
const MAX_LETTERS: usize = 28;
/// The number of characters of a statement. Names of rules are long, and are shown whole or not at all.
const MAX_STATEMENT_LETTERS: usize = 34;
/// The longest explanation of a guarantee, in characters.
const MAX_GUARANTEE_LETTERS: usize = 46;

/// What a label says about one event.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Claim {
    Run(RunClaim),
    Machine(ServerId, MachineClaim),
    Leadership(ServerId, LeadershipClaim),
    Log(ServerId, LogClaim),
}

/// A claim on the top row, which belongs to no server.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum RunClaim {
    /// A guarantee, with what was found to be wrong.
    Broken(Invariant, Finding),
    Executed(Arc<Statement>),
    /// No link is cut any more, not even a client's.
    Healed,
    Cut(Cuts),
    Invoked {
        client: ClientId,
        command: Command,
        /// Whether it is a read that its server answers without asking the others.
        is_local: bool,
    },
    Closed {
        client: ClientId,
        asked: ServerId,
        outcome: Outcome,
        freshness: Freshness,
    },
    StopsWaiting(ClientId),
}

/// A claim about a server's process or links.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum MachineClaim {
    Crashes,
    /// It stops after it was removed from the cluster.
    SwitchedOff,
    Restarts,
    Paused,
    Resumes,
    /// It hears no server outside its side of a split. `with` is empty if it is alone there.
    CutOff {
        with: Vec<ServerId>,
    },
    CannotHear(Vec<ServerId>),
}

/// A claim about how a server gains, uses or loses leadership. `is_pre` is true in a pre-vote.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum LeadershipClaim {
    AsksForVotes {
        is_pre: bool,
    },
    GrantsVote {
        candidate: ServerId,
        is_pre: bool,
    },
    DeniesVote {
        candidate: ServerId,
        is_pre: bool,
        why: Denial,
    },
    DeniesVoteAsLeader {
        candidate: ServerId,
    },
    LacksVotes {
        votes: usize,
        needed: usize,
    },
    Elected,
    StepsDown(SteppedDown),
    HandsOver,
    GivesUpHandover,
    SendsHeartbeats,
    /// It sends heartbeats because of a client's request, as it must for a read.
    ConfirmsLeadership,
    /// It refuses a client's request. `leader` is `None` if it names no server to ask instead.
    Redirects {
        leader: Option<ServerId>,
    },
}

/// A claim about a server's log. `name` is what is written on the entry, such as `x = 1`.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum LogClaim {
    Appends {
        index: Index,
        term: Term,
        name: String,
    },
    /// `name` is `None` if the entry isn't a command that has worked.
    Commits {
        index: Index,
        name: Option<String>,
    },
    /// Like `Commits`, for a request that is also committed at an earlier index.
    CommitsRepeat {
        index: Index,
        name: String,
    },
    /// The entry isn't committed, because it is from an earlier term.
    CannotCommit {
        index: Index,
        term: Term,
    },
    Stores {
        from: Index,
        to: Index,
    },
    Overwrites {
        index: Index,
        name: String,
    },
    Deletes {
        from: Index,
        to: Index,
    },
    /// It refuses an AppendEntries whose prevLogIndex is `prev`.
    Refuses {
        prev: Index,
        why: Refusal,
    },
    BacksUp {
        follower: ServerId,
        next_index: Index,
    },
    Compacts(Index),
    SendsSnapshot,
    InstallsSnapshot(Index),
}

/// The tone of a label and its lines of text.
type Wording = (Tone, Vec<String>);

fn one_line(tone: Tone, words: impl ToString) -> Wording {
    (tone, vec![words.to_string()])
}

fn name_broadcast(style: Style, paper: &str, everyday: Phrase) -> Wording {
    one_line(Tone::Boxed, if style.has_paper_words { paper } else { everyday.text() })
}

/// Lists servers, as in `S1, S3`.
pub(super) fn list_servers(ids: &[ServerId]) -> String {
    abridge_to(&ids.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", "), MAX_LETTERS)
}

impl Claim {
    pub fn row(&self) -> Party {
        match self {
            Claim::Run(
                RunClaim::Invoked { client, .. }
                | RunClaim::Closed { client, .. }
                | RunClaim::StopsWaiting(client),
            ) => (*client).into(),
            Claim::Run(_) => TOP_ROW,
            Claim::Machine(id, _) | Claim::Leadership(id, _) | Claim::Log(id, _) => (*id).into(),
        }
    }

    /// Returns whether the claim reports a vote, a count of votes, a commit or an old value.
    pub fn is_verdict(&self) -> bool {
        use LeadershipClaim::{DeniesVote, DeniesVoteAsLeader, GrantsVote, LacksVotes};
        matches!(
            self,
            Claim::Leadership(
                _,
                GrantsVote { .. } | DeniesVote { .. } | DeniesVoteAsLeader { .. } | LacksVotes { .. }
            ) | Claim::Log(
                _,
                LogClaim::Commits { .. } | LogClaim::CommitsRepeat { .. } | LogClaim::CannotCommit { .. }
            ) | Claim::Run(RunClaim::Closed { freshness: Freshness::Old | Freshness::MaybeOld, .. })
        )
    }

    /// Puts the claim into words. There are no lines for a script's note that doesn't fit on a label.
    pub fn describe(&self, style: Style) -> Wording {
        match self {
            Claim::Run(claim) => claim.describe(),
            Claim::Machine(_, claim) => claim.describe(),
            Claim::Leadership(id, claim) => claim.describe(*id, style),
            Claim::Log(_, claim) => claim.describe(style),
        }
    }
}

impl RunClaim {
    fn describe(&self) -> Wording {
        match self {
            Self::Broken(invariant, finding) => {
                let name = phrase!("diagram.broken", what = invariant.name());
                // These guarantees have several parts, and the label has room only for the one that was broken.
                let has_parts = matches!(invariant, Invariant::Monotonic | Invariant::WellFormed);
                let words = if has_parts { finding.to_string() } else { invariant.text().into() };
                (Tone::Alarm, vec![name.to_string(), abridge_to(&words, MAX_GUARANTEE_LETTERS)])
            }
            Self::Executed(statement) if let Statement::Note(text) = &**statement => {
                (Tone::Boxed, Vec::from_iter(shorten_note(scenario_text(text))))
            }
            Self::Executed(statement) => {
                one_line(Tone::Plain, abridge_to(&statement.to_string(), MAX_STATEMENT_LETTERS))
            }
            Self::Healed => one_line(Tone::Strong, phrase!("diagram.healed")),
            Self::Cut(cuts) => one_line(Tone::Strong, cuts.describe()),
            Self::Invoked { client, command, is_local } => {
                let mode = if *is_local {
                    phrase!("diagram.local", client = *client).to_string()
                } else {
                    client.to_string()
                };
                one_line(
                    Tone::Strong,
                    format!("{mode}: {}", name_request(command, MAX_LETTERS - "c1: ".len())),
                )
            }
            Self::StopsWaiting(client) => {
                one_line(Tone::Plain, format!("{client}: {}", phrase!("call.timed_out")))
            }
            Self::Closed { client, asked, outcome, freshness } => {
                let result = match outcome {
                    Outcome::Answered(response) => shown::response(response),
                    Outcome::NotLeader => phrase!("tag.no_leader", s = *asked).to_string(),
                    Outcome::Busy => phrase!("tag.busy").to_string(),
                    Outcome::Unknown => phrase!("diagram.unknown").to_string(),
                };
                let answer = format!("{client}: {}", name_answer(&result, MAX_LETTERS - "c1: ".len()));
                match freshness {
                    Freshness::Current => one_line(Tone::Plain, answer),
                    Freshness::MaybeOld => {
                        one_line(Tone::Strong, phrase!("diagram.maybe_old", answer = answer))
                    }
                    Freshness::Old => one_line(Tone::Alarm, phrase!("diagram.old", answer = answer)),
                }
            }
        }
    }
}

/// Cuts a note that is too long down to its leading tag, such as `(a)`. Returns `None` if such a note has no tag.
fn shorten_note(text: &str) -> Option<String> {
    let tag = text.split_inclusive(')').next().filter(|_| text.starts_with('('));
    let words = [Some(text), tag].into_iter().flatten().find(|it| it.chars().count() <= MAX_LETTERS)?;
    (!words.is_empty()).then(|| shown::whole(words.as_bytes()))
}

impl MachineClaim {
    fn describe(&self) -> Wording {
        let (tone, words) = match self {
            Self::Crashes => (Tone::Strong, phrase!("diagram.crashes")),
            Self::SwitchedOff => (Tone::Strong, phrase!("diagram.switched_off")),
            Self::Restarts => (Tone::Strong, phrase!("diagram.restarts")),
            Self::Paused => (Tone::Strong, phrase!("log.paused")),
            Self::Resumes => (Tone::Strong, phrase!("diagram.resumes")),
            Self::CutOff { with } if with.is_empty() => (Tone::Lasting, phrase!("diagram.alone")),
            Self::CutOff { with } => (Tone::Lasting, phrase!("diagram.apart", servers = list_servers(with))),
            Self::CannotHear(ids) => (Tone::Lasting, phrase!("label.deaf", servers = list_servers(ids))),
        };
        one_line(tone, words)
    }
}

impl LeadershipClaim {
    fn describe(self, id: ServerId, style: Style) -> Wording {
        let plain = |words: Phrase| one_line(Tone::Plain, words);
        let ballot = |candidate, is_pre, denial| {
            plain(
                Ballot {
                    is_superseded: false,
                    voter: id,
                    candidate,
                    is_pre,
                    denial,
                    delivery: Delivery::Arrived,
                    is_link_reused: false,
                }
                .describe(),
            )
        };
        match self {
            Self::AsksForVotes { is_pre: false } => {
                name_broadcast(style, "RequestVote", phrase!("pill.vote"))
            }
            Self::AsksForVotes { is_pre: true } => name_broadcast(style, "PreVote", phrase!("pill.prevote")),
            Self::GrantsVote { candidate, is_pre } => ballot(candidate, is_pre, None),
            Self::DeniesVote { why: Denial::AlreadyVoted(_), .. } => plain(phrase!("tally.no.voted.short")),
            Self::DeniesVote { candidate, is_pre, why } => ballot(candidate, is_pre, Some(why)),
            Self::DeniesVoteAsLeader { candidate } => plain(phrase!("tally.no.leads", s = candidate)),
            Self::LacksVotes { votes, needed } => plain(phrase!("label.votes", n = votes, needed = needed)),
            Self::Elected => one_line(Tone::Crown, phrase!("tally.elected")),
            Self::StepsDown(why) => {
                let reason = match why {
                    SteppedDown::HigherTerm => Some(phrase!("diagram.newer_term")),
                    SteppedDown::Removed => Some(phrase!("diagram.removed")),
                    SteppedDown::NoQuorum => Some(phrase!("diagram.no_quorum")),
                    SteppedDown::LeaderHeard => None,
                };
                let mut lines = vec![phrase!("diagram.steps_down").to_string()];
                if let Some(reason) = reason
                    && !style.is_outline()
                {
                    lines.push(reason.to_string());
                }
                (Tone::Strong, lines)
            }
            Self::HandsOver => name_broadcast(style, "TimeoutNow", phrase!("pill.take_over")),
            Self::GivesUpHandover => one_line(Tone::Strong, phrase!("diagram.gives_up")),
            Self::SendsHeartbeats => plain(phrase!("legend.heartbeat")),
            Self::ConfirmsLeadership => one_line(Tone::Boxed, phrase!("diagram.confirms")),
            Self::Redirects { leader: Some(leader) } => plain(phrase!("diagram.redirects", s = leader)),
            Self::Redirects { leader: None } => plain(phrase!("diagram.no.leader")),
        }
    }
}

impl LogClaim {
    fn describe(&self, style: Style) -> Wording {
        let plain = |words: Phrase| one_line(Tone::Plain, words);
        let strong = |words: Phrase| one_line(Tone::Strong, words);
        match self.clone() {
            Self::Appends { term, name, .. } if style.has_paper_words => {
                (Tone::Entry(term), vec![name, "AppendEntries".into()])
            }
            Self::Appends { term, name, .. } => one_line(Tone::Entry(term), name),
            Self::Commits { name: Some(name), .. } => strong(phrase!("tally.saved", what = name)),
            Self::Commits { index, name: None } => {
                plain(phrase!("tally.saved", what = phrase!("tally.entry", index = index).to_string()))
            }
            Self::CommitsRepeat { name, .. } => strong(phrase!("diagram.repeat", what = name)),
            Self::CannotCommit { index, term } => {
                let reason = phrase!("diagram.from_term", index = index, term = term);
                (Tone::Strong, vec![phrase!("log.unsaved").to_string(), reason.to_string()])
            }
            Self::Stores { from, to } => plain(phrase!("diagram.gets", from = from, to = to)),
            Self::Overwrites { name, .. } => strong(phrase!("diagram.overwritten", what = name)),
            Self::Deletes { from, to } if from == to => strong(phrase!("diagram.deletes", index = from)),
            Self::Deletes { from, to } => strong(phrase!("diagram.deletes.several", from = from, to = to)),
            Self::Refuses { prev, why } => plain(match why {
                Refusal::StaleTerm => phrase!("tally.no.term.short"),
                Refusal::Missing { .. } => phrase!("diagram.no.missing", index = prev),
                Refusal::Conflict { .. } => phrase!("diagram.no.differs", index = prev),
            }),
            Self::BacksUp { follower, next_index } if style.has_paper_words => {
                one_line(Tone::Plain, format!("nextIndex[{follower}] = {next_index}"))
            }
            Self::BacksUp { follower, next_index } => {
                plain(phrase!("diagram.retries", s = follower, index = next_index))
            }
            Self::Compacts(index) => plain(phrase!("diagram.snapshot", index = index)),
            Self::SendsSnapshot => name_broadcast(style, "InstallSnapshot", phrase!("pill.snapshot")),
            Self::InstallsSnapshot(index) => plain(phrase!("diagram.gets_snapshot", index = index)),
        }
    }
}
