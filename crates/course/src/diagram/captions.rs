//! The words of a diagram.

use std::collections::BTreeMap;

use super::figure::{ArrowKind, Caption, Cuts, Figure, Mark, Reign, TOP_ROW, Tone};
use super::step::Step;
use super::style::{Level, Style};
use crate::check::invariants::Violation;
use crate::raft::log::{Entry, Log, Payload};
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Denial, Note, Refusal, SteppedDown};
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Outcome, Trigger};
use crate::sim::packet::{Answer, Body, Packet};
use crate::sim::statement::{Party, Statement};
use crate::store::text::{cut, escaped};
use crate::story::is_removed;
use crate::story::log::{Label, entry_label};
use crate::story::saved::log_of;
use crate::story::tallies::{Ballot, Delivery};
use crate::words::language::{Phrase, phrase, scenario_text, translate};

/// The longest command, answer or statement, in characters.
const MAX_LETTERS: usize = 28;
/// The longest explanation of a guarantee, in characters.
const MAX_GUARANTEE_LETTERS: usize = 46;
/// If the rows are fewer pixels apart than this, optional captions are left out, because they would cover the lines.
const MIN_ROOMY_DISTANCE: i32 = 34;
/// The maximum number of cut links that a description lists. Further links become `…`.
const MAX_NAMED_LINKS: usize = 3;

/// Finds the words for one event.
pub(super) struct Writer<'a> {
    pub event: &'a Event,
    /// The state after the event.
    pub cluster: &'a Cluster,
    pub style: Style,
    /// The logs before the event, as far as they are known.
    pub old_logs: &'a BTreeMap<ServerId, Log>,
    /// Returns whether a server had a row before the event.
    pub is_known: &'a dyn Fn(ServerId) -> bool,
}

fn caption(row: impl Into<Party>, tone: Tone, words: impl ToString) -> Caption {
    Caption::new(row.into(), tone, words.to_string())
}

impl Caption {
    /// Returns a caption that is always shown (`is_needed` is true).
    pub fn new(row: Party, tone: Tone, words: String) -> Caption {
        Caption { row, lines: vec![words], tone, is_needed: true, is_verdict: false }
    }

    /// Returns the caption with `is_needed` set. A caption that isn't needed may be left out when room is short.
    pub fn needed_if(self, is_needed: bool) -> Caption {
        Caption { is_needed, ..self }
    }

    fn verdict(self) -> Caption {
        Caption { is_verdict: true, ..self }
    }

    fn above(mut self, words: impl ToString) -> Caption {
        self.lines.push(words.to_string());
        self
    }
}

impl Writer<'_> {
    /// Returns the captions of the event. `step` must be complete except for its captions. Of the notes that the
    /// servers made in the event, only those in `notes` are described.
    pub fn captions(
        &self,
        step: &Step,
        notes: &[(ServerId, Note)],
        violation: Option<&Violation>,
    ) -> Vec<Caption> {
        if self.style.level == Level::Terms {
            return Vec::new();
        }
        let broken = violation.map(|Violation { invariant, .. }| {
            let name = phrase!("diagram.broken", what = translate(invariant.name()));
            caption(TOP_ROW, Tone::Alarm, name)
                .above(cut(&translate(invariant.text()), MAX_GUARANTEE_LETTERS))
        });
        let statement = match &self.event.trigger {
            Trigger::Act(statement) => describe_statement(statement),
            _ => None,
        };
        let details = self.event.news.iter().filter_map(|detail| self.describe_detail(detail, step));
        let notes = notes.iter().filter_map(|(id, note)| {
            self.describe_election(*id, note).or_else(|| self.describe_log(*id, note))
        });
        let mut captions: Vec<Caption> = broken.into_iter().collect();
        captions.extend(statement.into_iter().chain(details).chain(notes));
        // At the outline levels, cut links get no captions, because the bar under the rows names them. If time runs
        // down, there is no such bar, so the captions stay.
        let cuts = step.cuts.iter().filter(|_| !self.style.is_outline() || self.style.is_upright());
        captions.extend(cuts.flat_map(|cuts| self.describe_cuts(cuts)));
        captions.extend(self.describe_heartbeats(step));
        let has_room = !self.style.is_outline()
            && (self.style.is_upright() || self.style.row_distance >= MIN_ROOMY_DISTANCE);
        captions.retain(|it| it.is_needed || has_room);
        if self.style.level == Level::Sketch {
            captions.retain_mut(|it| self.keep_in_sketch(it, step));
        }
        captions
    }

    /// Shortens a caption for `Level::Sketch`, and returns whether to keep it. A caption is dropped if the marks on the
    /// row say enough without it.
    fn keep_in_sketch(&self, caption: &mut Caption, step: &Step) -> bool {
        let has_mark = |mark: Mark| step.marks.contains(&(caption.row, mark));
        match caption.tone {
            Tone::Crown if !self.style.is_upright() => caption.lines = vec![String::new()],
            Tone::Entry(_) | Tone::Alarm | Tone::Crown => caption.lines.truncate(1),
            Tone::Boxed if has_mark(Mark::Note) => {}
            Tone::Strong if caption.is_verdict || has_mark(Mark::Overwritten) => {}
            Tone::Boxed | Tone::Strong | Tone::Plain | Tone::Lasting => return false,
        }
        true
    }

    /// Returns the captions for a change of the cut links. Each server that is cut off gets a caption on its own row
    /// that names the other servers on its side. This shows who is on one side even if their rows aren't neighbours.
    fn describe_cuts(&self, cuts: &Cuts) -> Vec<Caption> {
        if *cuts == Cuts::default() {
            // `Cuts` has only links between servers, so a client may still be cut off.
            let is_whole = !self.cluster.network.any_cut();
            return Vec::from_iter(
                is_whole.then(|| caption(TOP_ROW, Tone::Strong, phrase!("diagram.healed"))),
            );
        }
        if self.style.is_upright() {
            return vec![caption(TOP_ROW, Tone::Strong, cuts.describe())];
        }
        let names = |ids: &[ServerId]| {
            cut(&ids.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", "), MAX_LETTERS)
        };
        let on_side = |side: &Vec<ServerId>, id: ServerId| {
            let others: Vec<ServerId> = side.iter().copied().filter(|other| *other != id).collect();
            let words = match others[..] {
                [] => phrase!("diagram.alone"),
                _ => phrase!("diagram.apart", servers = names(&others)),
            };
            caption(id, Tone::Lasting, words)
        };
        let deaf = self.cluster.machines.keys().filter_map(|id| {
            let unheard: Vec<ServerId> =
                cuts.links.iter().filter(|(_, to)| to == id).map(|(from, _)| *from).collect();
            (!unheard.is_empty())
                .then(|| caption(*id, Tone::Lasting, phrase!("label.deaf", servers = names(&unheard))))
        });
        cuts.smaller_sides().flat_map(|side| side.iter().map(|id| on_side(side, *id))).chain(deaf).collect()
    }

    /// Returns the caption for heartbeats that this step sends and that get arrows; `None` if there are none. If a
    /// client's request caused the heartbeats, the caption says that the leader is confirming its leadership, as it
    /// must for a read.
    fn describe_heartbeats(&self, step: &Step) -> Option<Caption> {
        let (post, _) =
            step.sent.iter().find(|(post, is_notable)| *is_notable && post.kind == ArrowKind::Beat)?;
        Some(match step.ended.iter().any(|end| matches!(end.post.from, Party::Client(_))) {
            true => caption(post.from, Tone::Boxed, phrase!("diagram.confirms")),
            false => caption(post.from, Tone::Plain, phrase!("legend.heartbeat")).needed_if(false),
        })
    }

    fn describe_detail(&self, detail: &EventDetail, step: &Step) -> Option<Caption> {
        let (row, words) = match detail {
            EventDetail::Crashed { server, .. } if is_removed(self.cluster, *server) => {
                (*server, phrase!("diagram.switched_off"))
            }
            EventDetail::Crashed { server, .. } => (*server, phrase!("diagram.crashes")),
            EventDetail::Started { server } if (self.is_known)(*server) => {
                (*server, phrase!("diagram.restarts"))
            }
            EventDetail::Stalled { server, paused: true } => (*server, phrase!("log.paused")),
            EventDetail::Stalled { server, paused: false } => (*server, phrase!("diagram.resumes")),
            EventDetail::Sent(packet)
                if step.sent.iter().any(|(post, is_notable)| post.id == packet.id && *is_notable) =>
            {
                let Body::Reply(reply) = &packet.body else { return None };
                let words = match reply.answer {
                    Answer::NotLeader(Some(leader)) => phrase!("diagram.redirects", s = leader),
                    Answer::NotLeader(None) => phrase!("diagram.no.leader"),
                    Answer::Done(_) | Answer::LeadershipLost(_) | Answer::Busy => return None,
                };
                return Some(caption(packet.from, Tone::Plain, words).needed_if(false));
            }
            EventDetail::Invoked { client, command, .. } if step.calls.contains(&(*client, true)) => {
                return Some(caption(
                    *client,
                    Tone::Strong,
                    cut(&format!("{client}: {command}"), MAX_LETTERS),
                ));
            }
            EventDetail::Closed { client, asked, outcome, .. } if step.calls.contains(&(*client, false)) => {
                let result = match outcome {
                    Outcome::Answered(response) => response.to_string(),
                    Outcome::NotLeader => phrase!("tag.no_leader", s = *asked).to_string(),
                    Outcome::Busy => phrase!("tag.busy").to_string(),
                    Outcome::Unknown => phrase!("diagram.unknown").to_string(),
                };
                let words = cut(&format!("{client}: {result}"), MAX_LETTERS);
                return Some(caption(*client, Tone::Plain, words).needed_if(!self.style.is_outline()));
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
        let leads = || {
            let host = self.cluster.machines[&id].host.as_ref();
            host.is_some_and(|host| matches!(host.server.role, Role::Leader(_)))
        };
        let is_contested = || {
            let servers = || self.cluster.machines.values().filter_map(|it| Some(&it.host.as_ref()?.server));
            let term = servers().find(|server| server.id == id).map(|server| server.current_term);
            let stands = |it: &&Server| matches!(it.role, Role::Candidate { .. } | Role::Leader(_));
            !self.style.is_outline()
                && servers().filter(stands).filter(|it| Some(it.current_term) == term).count() > 1
        };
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
                caption(id, Tone::Plain, answer(to, pre, None).describe()).needed_if(is_contested()).verdict()
            }
            Note::VoteDenied { why: Denial::AlreadyVoted(_), .. } => {
                caption(id, Tone::Plain, phrase!("tally.no.voted.short")).needed_if(false).verdict()
            }
            Note::VoteDenied { to, why: Denial::LeaderNear, .. } if leads() => {
                caption(id, Tone::Plain, phrase!("tally.no.leads", s = to)).verdict()
            }
            Note::VoteDenied { to, pre, why, .. } => {
                caption(id, Tone::Plain, answer(to, pre, Some(why)).describe()).verdict()
            }
            Note::VoteCounted { from, votes, needed, pre: false }
                if from != id && votes < needed && is_contested() =>
            {
                caption(id, Tone::Plain, phrase!("label.votes", n = votes, needed = needed)).verdict()
            }
            Note::Elected { .. } => caption(id, Tone::Crown, phrase!("tally.elected")),
            Note::SteppedDown { was: "leader", why: SteppedDown::HigherTerm } if !self.style.is_outline() => {
                caption(id, Tone::Strong, phrase!("diagram.steps_down")).above(phrase!("diagram.newer_term"))
            }
            Note::SteppedDown { was: "leader", why: SteppedDown::Removed } if !self.style.is_outline() => {
                caption(id, Tone::Strong, phrase!("diagram.steps_down")).above(phrase!("diagram.removed"))
            }
            Note::SteppedDown { was: "leader", why: SteppedDown::NoQuorum } if !self.style.is_outline() => {
                caption(id, Tone::Strong, phrase!("diagram.steps_down")).above(phrase!("diagram.no_quorum"))
            }
            Note::SteppedDown { was: "leader", .. } => {
                caption(id, Tone::Strong, phrase!("diagram.steps_down"))
            }
            _ => return None,
        })
    }

    /// Returns the command of an entry that a server had before the event; `None` if it had none, or if that isn't known.
    fn name_old_entry(&self, id: ServerId, index: Index) -> Option<String> {
        match entry_label(self.cluster, self.old_logs.get(&id)?, index, self.style.has_paper_words) {
            Label::Words(words) => Some(words),
            Label::Blank | Label::Crown => None,
        }
    }

    fn describe_log(&self, id: ServerId, note: &Note) -> Option<Caption> {
        let log = log_of(&self.cluster.machines[&id]);
        let words_of = |index: Index| match entry_label(self.cluster, log, index, self.style.has_paper_words)
        {
            Label::Words(words) => Some(words),
            Label::Blank | Label::Crown => None,
        };
        let entry = |index: Index| phrase!("tally.entry", index = index).to_string();
        let is_detailed = !self.style.is_outline();
        Some(match *note {
            // A leader that resumes after a pause can append an entry and lose it again within one event.
            Note::Appended { index, term } if log.term(index) != Some(term) => return None,
            Note::Appended { index, term } if self.style.has_paper_words => {
                caption(id, Tone::Entry(term), words_of(index)?).above("AppendEntries")
            }
            Note::Appended { index, term } => caption(id, Tone::Entry(term), words_of(index)?),
            Note::Committed { index, by: CommittedBy::Majority } => {
                let is_command = |entry: &Entry| matches!(entry.payload, Payload::Command(_));
                let words = words_of(index).filter(|_| log.get(index).is_some_and(is_command));
                let tone = if words.is_some() { Tone::Strong } else { Tone::Plain };
                let what = words.unwrap_or_else(|| entry(index));
                caption(id, tone, phrase!("tally.saved", what = what))
                    .needed_if(tone == Tone::Strong)
                    .verdict()
            }
            // Say "not committed" only if that is true of the whole cluster: an earlier leader may have committed the
            // entry without this leader knowing it.
            Note::CommitHeldBack { index, term, why: Rule::CommitOwnTerm }
                if index > self.cluster.committed().last_index() =>
            {
                caption(id, Tone::Strong, phrase!("log.unsaved"))
                    .above(phrase!("diagram.from_term", index = index, term = term))
                    .verdict()
            }
            Note::Accepted { last, stored: stored @ 2.., .. } => {
                let from = Index(last.0 + 1 - stored as u64);
                caption(id, Tone::Plain, phrase!("diagram.gets", from = from, to = last))
                    .needed_if(is_detailed)
            }
            Note::Deleted { from, to }
                if from == to
                    && let Some(what) = self.name_old_entry(id, from) =>
            {
                caption(id, Tone::Strong, phrase!("diagram.overwritten", what = what))
            }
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
            Note::Compacted { index } => caption(id, Tone::Plain, phrase!("diagram.snapshot", index = index)),
            Note::SnapshotInstalled { index, .. } => {
                caption(id, Tone::Plain, phrase!("diagram.gets_snapshot", index = index))
            }
            _ => return None,
        })
    }
}

/// Returns the caption of a script's statement, or `None` for a statement like `kill`, whose effect is drawn anyway. A
/// note that is too long is cut down to its leading tag, such as `(a)`, and gets no caption if it has no tag.
fn describe_statement(statement: &Statement) -> Option<Caption> {
    use Statement::*;
    match statement {
        Note(text) => {
            let text = scenario_text(text);
            let mark = text.split_inclusive(')').next().filter(|_| text.starts_with('('));
            let words =
                [Some(text), mark].into_iter().flatten().find(|it| it.chars().count() <= MAX_LETTERS)?;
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

/// Returns what a message is, in a word or two.
pub(super) fn name_message(packet: &Packet, kind: ArrowKind, style: Style) -> &'static str {
    let is_yes = kind == ArrowKind::Yes;
    let words = match &packet.body {
        Body::Server(Message::RequestVoteReply(_)) if style.has_paper_words => {
            return if is_yes { "RequestVoteReply, voteGranted" } else { "RequestVoteReply, !voteGranted" };
        }
        Body::Server(Message::AppendEntriesReply(_)) if style.has_paper_words => {
            return if is_yes { "AppendEntriesReply, success" } else { "AppendEntriesReply, !success" };
        }
        _ if style.has_paper_words => return packet.kind(),
        _ if kind == ArrowKind::Beat => phrase!("legend.heartbeat"),
        Body::Server(Message::RequestVote(_)) => phrase!("legend.asks_vote"),
        Body::Server(Message::RequestVoteReply(_)) if is_yes => phrase!("legend.gives_vote"),
        Body::Server(Message::RequestVoteReply(_)) => phrase!("legend.refuses_vote"),
        Body::Server(Message::PreVote(_)) => phrase!("pill.prevote"),
        Body::Server(Message::AppendEntries(_)) => phrase!("legend.sends_data"),
        Body::Server(Message::AppendEntriesReply(_)) if is_yes => phrase!("legend.receipt"),
        Body::Server(Message::InstallSnapshot(_)) => phrase!("label.sends.snapshot"),
        Body::Server(Message::TimeoutNow(_)) => phrase!("pill.take_over"),
        Body::Server(Message::ReadIndex(_)) => phrase!("pill.read"),
        Body::Request(_) => phrase!("diagram.key.request"),
        Body::Reply(_) if is_yes => phrase!("diagram.answer"),
        Body::Watch(_) => phrase!("pill.watch"),
        Body::News(_) => phrase!("pill.news"),
        Body::Server(_) if is_yes => phrase!("pill.yes"),
        Body::Server(_) | Body::Reply(_) => phrase!("legend.refusal"),
    };
    words.text()
}

impl Cuts {
    /// Names the sides and the cut links, such as `split: S1 S2 | S3 S4 S5`.
    pub(super) fn describe(&self) -> String {
        let names = |side: &Vec<ServerId>| side.iter().map(ServerId::to_string).collect::<Vec<_>>().join(" ");
        let sides = self.sides.iter().map(names).collect::<Vec<_>>().join(" | ");
        let is_one_way = |&(from, to): &(ServerId, ServerId)| !self.links.contains(&(to, from));
        let link = |ends @ &(from, to): &(ServerId, ServerId)| {
            if !is_one_way(ends) {
                return (from < to).then(|| phrase!("diagram.cut", one = from, other = to).to_string());
            }
            // The first one-way cut towards a server names all senders that the server can't hear.
            let unheard =
                self.links.iter().filter(|it| it.1 == to && is_one_way(it)).map(|it| it.0.to_string());
            let unheard: Vec<String> = unheard.collect();
            let servers = cut(&unheard.join(", "), MAX_LETTERS);
            (unheard[0] == from.to_string())
                .then(|| format!("{to} {}", phrase!("label.deaf", servers = servers)))
        };
        let mut links: Vec<String> = self.links.iter().filter_map(link).collect();
        if links.len() > MAX_NAMED_LINKS {
            links.splice(MAX_NAMED_LINKS.., ["…".into()]);
        }
        let split = (!sides.is_empty()).then(|| phrase!("diagram.split", sides = sides).to_string());
        split.into_iter().chain(links).collect::<Vec<_>>().join(", ")
    }

    /// Returns the text for the bar of cut links under the rows, in three versions from long to short.
    pub(super) fn describe_shorter(&self) -> [String; 3] {
        let digits =
            |side: &Vec<ServerId>| side.iter().map(|id| id.0.to_string()).collect::<Vec<_>>().join(" ");
        let sides = self.sides.iter().map(digits).collect::<Vec<_>>().join(" | ");
        let word =
            if self.sides.is_empty() { phrase!("diagram.cut.short") } else { phrase!("diagram.split.short") };
        [self.describe(), if sides.is_empty() { word.to_string() } else { sides }, word.to_string()]
    }
}

impl Reign {
    /// Returns the text for this term's part of the ribbon above the rows, in five versions from long to short.
    pub fn describe(&self, figure: &Figure) -> [String; 5] {
        let term = phrase!("label.term", term = self.term).to_string();
        let who = match self.leader {
            Some(leader) if let Some(rival) = self.rival => {
                phrase!(
                    "diagram.leads.both",
                    one = figure.name(leader.into()),
                    other = figure.name(rival.into())
                )
            }
            Some(leader) => phrase!("diagram.leads", s = figure.name(leader.into())),
            None if self.began_earlier => {
                return [&term, &term, &term, &term, &self.term.to_string()].map(String::clone);
            }
            None => phrase!("diagram.no_leader"),
        };
        let led = format!("{term} · {who}");
        let busy = match self.routine_answers {
            0 => led.clone(),
            n => format!("{led} · {}", phrase!("diagram.answers", n = n)),
        };
        [busy, led, format!("{} · {who}", self.term), term, self.term.to_string()]
    }
}

/// Writes a time as the page's clock does: `1.862 s`.
pub(super) fn name_time(at: Time) -> String {
    format!("{}.{:03} s", at.0 / 1_000_000, at.0 / 1_000 % 1_000)
}
