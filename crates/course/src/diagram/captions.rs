//! The words of a diagram.

use super::Style;
use super::figure::{Caption, Cuts, Reign, Tone};
use super::step::is_load;
use crate::raft::log::{Entry, Payload};
use crate::raft::note::{CommittedBy, Denial, Note, Refusal};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Outcome, Trigger};
use crate::sim::machine::Machine;
use crate::sim::statement::{ClientId, Party, Statement};
use crate::store::text::{cut, escaped};
use crate::story::log::{Label, entry_label};
use crate::story::saved::log_of;
use crate::story::tallies::{Ballot, Delivery};
use crate::words::language::{Phrase, phrase};

/// The longest command, answer or statement, in characters.
const MAX_LETTERS: usize = 28;
/// The number of cut links that are named.
const MAX_NAMED_LINKS: usize = 3;
/// The row of what belongs to no server.
const TOP_ROW: Party = Party::Client(ClientId(0));

/// Finds the words for one event.
pub(super) struct Writer<'a> {
    pub event: &'a Event,
    /// The state after the event.
    pub cluster: &'a Cluster,
    pub style: Style,
    /// Returns whether a server had a row before the event.
    pub is_known: &'a dyn Fn(ServerId) -> bool,
}

fn caption(row: impl Into<Party>, tone: Tone, words: impl ToString) -> Caption {
    Caption { row: row.into(), lines: vec![words.to_string()], tone, is_needed: true }
}

impl Caption {
    fn needed_if(self, is_needed: bool) -> Caption {
        Caption { is_needed, ..self }
    }

    fn above(mut self, words: impl ToString) -> Caption {
        self.lines.push(words.to_string());
        self
    }
}

impl Writer<'_> {
    /// Returns the captions of the event. Of the servers' notes, only `notes` are described.
    pub fn captions(&self, notes: &[(ServerId, &Note)]) -> Vec<Caption> {
        let statement = match &self.event.trigger {
            Trigger::Act(statement) => describe_statement(statement),
            _ => None,
        };
        let details = self.event.news.iter().filter_map(|detail| self.describe_detail(detail));
        let notes = notes.iter().filter_map(|(id, note)| {
            self.describe_election(*id, note).or_else(|| self.describe_log(*id, note))
        });
        statement
            .into_iter()
            .chain(details)
            .chain(notes)
            .filter(|it| it.is_needed || !self.style.is_outline)
            .collect()
    }

    fn describe_detail(&self, detail: &EventDetail) -> Option<Caption> {
        let (row, words) = match detail {
            EventDetail::Crashed { server, .. } => (*server, phrase!("diagram.crashes")),
            EventDetail::Started { server } if (self.is_known)(*server) => {
                (*server, phrase!("diagram.restarts"))
            }
            EventDetail::Stalled { server, paused: true } => (*server, phrase!("log.paused")),
            EventDetail::Stalled { server, paused: false } => (*server, phrase!("diagram.resumes")),
            EventDetail::Invoked { client, command, .. } if !is_load(self.cluster, *client) => {
                return Some(caption(
                    *client,
                    Tone::Strong,
                    cut(&format!("{client}: {command}"), MAX_LETTERS),
                ));
            }
            EventDetail::Closed { client, asked, outcome, .. } if !is_load(self.cluster, *client) => {
                let result = match outcome {
                    Outcome::Answered(response) => response.to_string(),
                    Outcome::NotLeader => phrase!("tag.no_leader", s = *asked).to_string(),
                    Outcome::Busy => phrase!("tag.busy").to_string(),
                    Outcome::Unknown => phrase!("tag.gave_up").to_string(),
                };
                return Some(caption(*client, Tone::Plain, cut(&format!("{client}: {result}"), MAX_LETTERS)));
            }
            _ => return None,
        };
        Some(caption(row, Tone::Strong, words))
    }

    fn describe_election(&self, id: ServerId, note: &Note) -> Option<Caption> {
        let name = |paper: &str, everyday: Phrase| {
            if self.style.has_paper_words { paper.into() } else { everyday.to_string() }
        };
        let answer = |candidate, is_pre, denial| Ballot {
            voter: id,
            candidate,
            is_pre,
            denial,
            delivery: Delivery::Arrived,
        };
        let is_candidate = |it: &&Machine| {
            it.host.as_ref().is_some_and(|host| matches!(host.server.role, Role::Candidate { .. }))
        };
        let is_contested =
            || !self.style.is_outline && self.cluster.machines.values().filter(is_candidate).count() > 1;
        Some(match *note {
            Note::ElectionStarted { .. } => {
                caption(id, Tone::Boxed, name("RequestVote", phrase!("pill.vote")))
            }
            Note::PreVoteStarted { .. } => caption(id, Tone::Boxed, name("PreVote", phrase!("pill.prevote"))),
            Note::TransferOrdered { .. } => {
                caption(id, Tone::Boxed, name("TimeoutNow", phrase!("pill.take_over")))
            }
            Note::SnapshotNeeded { .. } => {
                caption(id, Tone::Boxed, name("InstallSnapshot", phrase!("pill.snapshot")))
            }
            Note::VoteGranted { to, pre, .. } => {
                caption(id, Tone::Plain, answer(to, pre, None).describe()).needed_if(is_contested())
            }
            Note::VoteDenied { why: Denial::AlreadyVoted(_), .. } => {
                caption(id, Tone::Plain, phrase!("tally.no.voted.short")).needed_if(false)
            }
            Note::VoteDenied { to, pre, why, .. } => {
                caption(id, Tone::Plain, answer(to, pre, Some(why)).describe())
            }
            Note::VoteCounted { from, votes, needed, pre: false }
                if from != id && votes < needed && is_contested() =>
            {
                caption(id, Tone::Plain, phrase!("label.votes", n = votes, needed = needed))
            }
            Note::Elected { .. } => caption(id, Tone::Strong, phrase!("tally.elected")),
            Note::SteppedDown { was: "leader", .. } => {
                caption(id, Tone::Strong, phrase!("diagram.steps_down"))
            }
            _ => return None,
        })
    }

    fn describe_log(&self, id: ServerId, note: &Note) -> Option<Caption> {
        let log = log_of(&self.cluster.machines[&id]);
        let words_of = |index: Index| match entry_label(self.cluster, log, index, self.style.has_paper_words)
        {
            Label::Words(words) => Some(words),
            Label::Blank | Label::Crown => None,
        };
        let entry = |index: Index| phrase!("tally.entry", index = index).to_string();
        let is_detailed = !self.style.is_outline;
        Some(match *note {
            Note::Appended { index, term } if self.style.has_paper_words => {
                caption(id, Tone::Entry(term), words_of(index)?).above("AppendEntries")
            }
            Note::Appended { index, term } => caption(id, Tone::Entry(term), words_of(index)?),
            Note::Committed { index, by: CommittedBy::Majority } => {
                let is_command = |entry: &Entry| matches!(entry.payload, Payload::Command(_));
                let words = words_of(index).filter(|_| log.get(index).is_some_and(is_command));
                let tone = if words.is_some() { Tone::Strong } else { Tone::Plain };
                let what = words.unwrap_or_else(|| entry(index));
                caption(id, tone, phrase!("tally.saved", what = what)).needed_if(tone == Tone::Strong)
            }
            Note::CommitHeldBack { index, term, .. } => caption(id, Tone::Strong, phrase!("log.unsaved"))
                .above(phrase!("diagram.from_term", index = index, term = term)),
            Note::Deleted { from, to } if from == to => {
                caption(id, Tone::Strong, phrase!("diagram.deletes", index = from))
            }
            Note::Deleted { from, to } => {
                caption(id, Tone::Strong, phrase!("diagram.deletes.several", from = from, to = to))
            }
            Note::Refused { prev, why, .. } => {
                let words = match why {
                    Refusal::StaleTerm => phrase!("tally.no.term.short"),
                    Refusal::Missing { .. } => phrase!("diagram.no.missing", index = prev),
                    Refusal::Conflict { .. } => phrase!("diagram.no.differs", index = prev),
                };
                caption(id, Tone::Plain, words).needed_if(is_detailed)
            }
            Note::BackedUp { follower, to, .. } if self.style.has_paper_words => {
                caption(id, Tone::Plain, format!("nextIndex[{follower}] = {to}")).needed_if(is_detailed)
            }
            Note::BackedUp { follower, to, .. } => {
                caption(id, Tone::Plain, phrase!("diagram.retries", s = follower, index = to))
                    .needed_if(is_detailed)
            }
            Note::Compacted { index } | Note::SnapshotInstalled { index, .. } => {
                caption(id, Tone::Plain, phrase!("diagram.snapshot", index = index))
            }
            _ => return None,
        })
    }
}

/// Returns the caption of a statement that has no mark of its own. Of a long note, only a beginning such as `(a)` is kept.
fn describe_statement(statement: &Statement) -> Option<Caption> {
    use Statement::*;
    match statement {
        Note(text) => {
            let mark = text.split_inclusive(')').next().filter(|_| text.starts_with('('));
            let words = [Some(text.as_str()), mark]
                .into_iter()
                .flatten()
                .find(|it| it.chars().count() <= MAX_LETTERS)?;
            Some(caption(TOP_ROW, Tone::Boxed, escaped(words.as_bytes())))
        }
        Set(_)
        | Break(_)
        | Mend(_)
        | Wipe(_)
        | Clock(..)
        | Disk(..)
        | DiskFault(..)
        | ClockJump { .. }
        | Link(..)
        | Transfer { .. }
        | Add { .. }
        | Promote { .. }
        | Demote { .. }
        | Remove { .. }
        | Reconfigure { .. }
        | Hold(_)
        | Release(_)
        | Delay(..)
        | Duplicate(_)
        | Send(_)
        | Load { .. } => Some(caption(TOP_ROW, Tone::Plain, cut(&statement.to_string(), MAX_LETTERS))),
        Kill(_)
        | Start(_)
        | Pause(_)
        | Resume(_)
        | Partition(_)
        | Cut(_)
        | Heal(_)
        | Timeout(_)
        | Beat(_)
        | Sync(_)
        | Snapshot(_)
        | Drop(_)
        | Deliver(_)
        | Ask { .. }
        | Settle(_)
        | Real(_) => None,
    }
}

impl Cuts {
    /// Names the sides and the cut links, such as `split: S1 S2 | S3 S4 S5`.
    pub fn describe(&self) -> String {
        let names = |side: &Vec<ServerId>| side.iter().map(ServerId::to_string).collect::<Vec<_>>().join(" ");
        let sides = self.sides.iter().map(names).collect::<Vec<_>>().join(" | ");
        let link = |&(from, to): &(ServerId, ServerId)| match self.links.contains(&(to, from)) {
            true => (from < to).then(|| phrase!("diagram.cut", one = from, other = to).to_string()),
            false => Some(format!("{to} {}", phrase!("label.deaf", servers = from.to_string()))),
        };
        let mut links: Vec<String> = self.links.iter().filter_map(link).collect();
        if links.len() > MAX_NAMED_LINKS {
            links.splice(MAX_NAMED_LINKS.., ["…".into()]);
        }
        let split = (!sides.is_empty()).then(|| phrase!("diagram.split", sides = sides).to_string());
        split.into_iter().chain(links).collect::<Vec<_>>().join(", ")
    }
}

impl Reign {
    /// Returns the words on a term's ribbon, in versions from long to short.
    pub fn describe(&self) -> [String; 4] {
        let term = phrase!("label.term", term = self.term).to_string();
        let led = match self.leader {
            Some(leader) => format!("{term} · {}", phrase!("diagram.leads", s = leader)),
            None => format!("{term} · {}", phrase!("diagram.no_leader")),
        };
        let busy = match self.routine_answers {
            0 => led.clone(),
            n => format!("{led} · {}", phrase!("diagram.answers", n = n)),
        };
        [busy, led, term, self.term.to_string()]
    }
}
