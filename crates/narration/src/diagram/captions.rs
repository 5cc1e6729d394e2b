//! Chooses the captions of an event, and names a diagram's messages, cut links and terms.

use super::claim::{Claim, LeadershipClaim, LogClaim, MachineClaim, RunClaim, list_servers};
use super::figure::{ArrowKind, Caption, Cuts, Figure, Mark, Reign, Tone};
use super::old_logs::{OldLogs, name_entry};
use super::step::Step;
use super::style::{Level, Style};
use crate::check::invariants::Violation;
use crate::facts::{Freshness, Reply, is_in_vain, is_removed, is_repeat, log_of};
use crate::raft::log::Payload;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Denial, Note, Refusal};
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::{Answer, Body, Packet, Pattern};
use crate::sim::statement::{Party, Statement};
use crate::words::language::phrase;

/// If the rows are fewer pixels apart than this, optional captions are left out, because they would cover the lines.
const MIN_ROOMY_DISTANCE: i32 = 34;
/// If the rows are fewer pixels apart than this, a second line would cover the marks of the next row.
const MIN_DISTANCE_FOR_TWO_LINES: i32 = 48;
/// The maximum number of cut links that a description lists. Further links become `…`.
const MAX_NAMED_LINKS: usize = 3;

/// Chooses the captions of one event.
pub(super) struct Writer<'a> {
    pub event: &'a Event,
    /// The state after the event.
    pub cluster: &'a Cluster,
    pub style: Style,
    /// The logs before the event, as far as they are known.
    pub old_logs: &'a OldLogs,
    /// Returns whether a server had a row before the event.
    pub is_known: &'a dyn Fn(ServerId) -> bool,
}

impl Caption {
    /// Returns a caption that is always shown (`is_needed` is true).
    pub fn new(row: Party, tone: Tone, words: String) -> Caption {
        Caption { row, lines: vec![words], tone, is_needed: true, is_verdict: false, claim: None }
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
        let has_room = !self.style.is_outline()
            && (self.style.is_upright() || self.style.row_distance >= MIN_ROOMY_DISTANCE);
        let mut captions = Vec::new();
        for claim in self.list_claims(step, notes, violation) {
            let is_needed = self.is_needed(&claim);
            let (tone, mut lines) = claim.describe(self.style);
            let is_between_rows = matches!(claim.row(), Party::Server(_)) && !self.style.is_upright();
            if is_between_rows && self.style.row_distance < MIN_DISTANCE_FOR_TWO_LINES {
                lines.truncate(1);
            }
            if (is_needed || has_room) && !lines.is_empty() {
                let is_verdict = claim.is_verdict();
                captions.push(Caption {
                    row: claim.row(),
                    lines,
                    tone,
                    is_needed,
                    is_verdict,
                    claim: Some(claim),
                });
            }
        }
        if self.style.level == Level::Sketch {
            captions.retain_mut(|it| self.keep_in_sketch(it, step));
        }
        captions
    }

    fn list_claims(
        &self,
        step: &Step,
        notes: &[(ServerId, Note)],
        violation: Option<&Violation>,
    ) -> Vec<Claim> {
        let mut claims = Vec::from_iter(
            violation.map(|it| Claim::Run(RunClaim::Broken(it.invariant, it.finding.clone()))),
        );
        if let Trigger::Act(statement) = &self.event.trigger
            && needs_caption(statement)
            && !sets_travel_time(statement, self.event)
        {
            claims.push(Claim::Run(RunClaim::Executed(statement.clone())));
        }
        for detail in &self.event.news {
            claims.extend(self.read_detail(detail, step));
        }
        for (id, note) in notes {
            claims.extend(self.read_leadership_note(*id, note));
            claims.extend(self.read_log_note(*id, note));
        }
        // At the outline levels, cut links get no captions, because the bar under the rows names them. If time runs
        // down, there is no such bar, so the captions stay.
        if let Some(cuts) = &step.cuts
            && (!self.style.is_outline() || self.style.is_upright())
        {
            claims.extend(self.read_cuts(cuts));
        }
        claims.extend(read_heartbeats(step));
        claims
    }

    /// Returns whether a claim must be shown even if room is short.
    fn is_needed(&self, claim: &Claim) -> bool {
        use LeadershipClaim::{DeniesVote, GrantsVote, Redirects, SendsHeartbeats};
        use LogClaim::{BacksUp, Commits, Refuses, Stores};
        match claim {
            Claim::Leadership(id, GrantsVote { .. }) => self.shows_contest(*id),
            // If time runs down, all labels share one margin. In a tie, the refused votes are the news there, and the
            // refused heartbeats of the old leader aren't.
            Claim::Leadership(id, DeniesVote { why: Denial::AlreadyVoted(_), .. }) => {
                self.style.is_upright() && self.shows_contest(*id)
            }
            Claim::Log(id, Refuses { why: Refusal::StaleTerm, .. })
                if self.style.is_upright() && self.shows_contest(*id) =>
            {
                false
            }
            Claim::Leadership(_, SendsHeartbeats | Redirects { .. }) => false,
            Claim::Log(_, Commits { name, .. }) => name.is_some(),
            Claim::Run(RunClaim::Closed { freshness: Freshness::Old | Freshness::MaybeOld, .. }) => true,
            Claim::Log(_, Stores { .. } | Refuses { .. } | BacksUp { .. })
            | Claim::Run(RunClaim::Closed { .. } | RunClaim::StopsWaiting(_)) => !self.style.is_outline(),
            Claim::Run(_) | Claim::Machine(..) | Claim::Leadership(..) | Claim::Log(..) => true,
        }
    }

    /// Returns whether several servers compete in this server's term, and the level is detailed enough to show that.
    fn shows_contest(&self, id: ServerId) -> bool {
        let servers = || self.cluster.machines.values().filter_map(|it| Some(&it.host.as_ref()?.server));
        let term = servers().find(|server| server.id == id).map(|server| server.current_term);
        let stands = |it: &&Server| matches!(it.role, Role::Candidate { .. } | Role::Leader(_));
        !self.style.is_outline()
            && servers().filter(stands).filter(|it| Some(it.current_term) == term).count() > 1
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

    /// Returns the claims for a change of the cut links. Each server that is cut off gets a claim on its own row that
    /// names the other servers on its side. This shows who is on one side even if their rows aren't neighbours.
    fn read_cuts(&self, cuts: &Cuts) -> Vec<Claim> {
        if *cuts == Cuts::default() {
            // `Cuts` has only links between servers, so a client may still be cut off.
            let is_whole = !self.cluster.network.any_cut();
            return Vec::from_iter(is_whole.then_some(Claim::Run(RunClaim::Healed)));
        }
        if self.style.is_upright() {
            return vec![Claim::Run(RunClaim::Cut(cuts.clone()))];
        }
        let mut claims = Vec::new();
        for side in cuts.smaller_sides() {
            for id in side {
                let with = side.iter().copied().filter(|other| other != id).collect();
                claims.push(Claim::Machine(*id, MachineClaim::CutOff { with }));
            }
        }
        for id in self.cluster.machines.keys() {
            let unheard: Vec<ServerId> =
                cuts.links.iter().filter(|(_, to)| to == id).map(|(from, _)| *from).collect();
            if !unheard.is_empty() {
                claims.push(Claim::Machine(*id, MachineClaim::CannotHear(unheard)));
            }
        }
        claims
    }

    fn read_detail(&self, detail: &EventDetail, step: &Step) -> Option<Claim> {
        Some(match detail {
            EventDetail::Crashed { server, .. } if is_removed(self.cluster, *server) => {
                Claim::Machine(*server, MachineClaim::SwitchedOff)
            }
            EventDetail::Crashed { server, .. } => Claim::Machine(*server, MachineClaim::Crashes),
            EventDetail::Started { server } if (self.is_known)(*server) => {
                Claim::Machine(*server, MachineClaim::Restarts)
            }
            EventDetail::Stalled { server, paused: true } => Claim::Machine(*server, MachineClaim::Paused),
            EventDetail::Stalled { server, paused: false } => Claim::Machine(*server, MachineClaim::Resumes),
            EventDetail::Sent(packet) if let Some(vote) = self.read_vote(packet) => vote,
            EventDetail::Sent(packet)
                if step.sent.iter().any(|(post, is_notable)| post.id == packet.id && *is_notable) =>
            {
                let Party::Server(id) = packet.from else { return None };
                let Body::Reply(reply) = &packet.body else { return None };
                let Answer::NotLeader(leader) = reply.answer else { return None };
                Claim::Leadership(id, LeadershipClaim::Redirects { leader })
            }
            EventDetail::Invoked { client, sequence, command } if step.calls.contains(&(*client, true)) => {
                let call = self.cluster.clients.get(client).and_then(|it| it.call(*sequence));
                let is_local = call.is_some_and(Call::is_local_read);
                Claim::Run(RunClaim::Invoked { client: *client, command: command.clone(), is_local })
            }
            EventDetail::Closed { client, sequence, asked, outcome } => {
                let call = self.cluster.clients.get(client).and_then(|it| it.call(*sequence));
                let reply = call.map(Reply::of);
                let freshness = if let Some(Reply::Answered(_, freshness)) = reply {
                    freshness
                } else {
                    Freshness::Current
                };
                Claim::Run(match reply {
                    // Of a load's answers, only the old ones are named.
                    _ if !step.calls.contains(&(*client, false)) && freshness != Freshness::Old => {
                        return None;
                    }
                    Some(Reply::TimedOut(_)) => RunClaim::StopsWaiting(*client),
                    Some(_) | None => RunClaim::Closed {
                        client: *client,
                        asked: *asked,
                        outcome: outcome.clone(),
                        freshness,
                    },
                })
            }
            _ => return None,
        })
    }

    /// Returns the claim for a vote that leaves its voter; `None` for any other message. A vote that still waits for the
    /// disk gets no label, because a crash would undo it.
    fn read_vote(&self, packet: &Packet) -> Option<Claim> {
        let (Party::Server(voter), Party::Server(candidate)) = (packet.from, packet.to) else { return None };
        let is_vote = matches!(packet.message()?, Message::RequestVoteReply(reply) if reply.vote_granted);
        let is_handmade = matches!(self.event.user_statement(), Some(Statement::Send(_)));
        (is_vote && packet.copy_of.is_none() && !is_handmade)
            .then_some(Claim::Leadership(voter, LeadershipClaim::GrantsVote { candidate, is_pre: false }))
    }

    fn read_leadership_note(&self, id: ServerId, note: &Note) -> Option<Claim> {
        use LeadershipClaim::*;
        let host = self.cluster.machines[&id].host.as_ref();
        let leads = host.is_some_and(|host| matches!(host.server.role, Role::Leader(_)));
        let claim = match *note {
            Note::ElectionStarted { .. } => AsksForVotes { is_pre: false },
            Note::PreVoteStarted { .. } => AsksForVotes { is_pre: true },
            Note::TransferOrdered { .. } => HandsOver,
            Note::TransferGivenUp { .. } => GivesUpHandover,
            Note::VoteGranted { to, pre: true, .. } => GrantsVote { candidate: to, is_pre: true },
            Note::VoteDenied { to, why: Denial::LeaderNear, .. } if leads => {
                DeniesVoteAsLeader { candidate: to }
            }
            Note::VoteDenied { to, pre, why, .. } => DeniesVote { candidate: to, is_pre: pre, why },
            // A server that reads its inbox can count a vote, and win or lose, within one event.
            Note::VoteCounted { from, votes, needed, pre: false }
                if from != id
                    && votes < needed
                    && self.shows_contest(id)
                    && is_candidate(self.cluster, id) =>
            {
                LacksVotes { votes, needed }
            }
            Note::Elected { .. } => Elected,
            Note::SteppedDown { was: "leader", why } => StepsDown(why),
            _ => return None,
        };
        Some(Claim::Leadership(id, claim))
    }

    fn read_log_note(&self, id: ServerId, note: &Note) -> Option<Claim> {
        use LogClaim::*;
        let log = log_of(&self.cluster.machines[&id]);
        let name = |index: Index| name_entry(self.cluster, log, index, self.style);
        let claim = match *note {
            // A leader that resumes after a pause can append an entry and lose it again within one event.
            Note::Appended { index, term } if log.term(index) != Some(term) => return None,
            Note::Appended { index, term } => Appends { index, term, name: name(index)? },
            Note::Committed { index, by: CommittedBy::Majority }
                if log.get(index).is_some_and(|entry| is_repeat(self.cluster, index, entry)) =>
            {
                CommitsRepeat { index, name: name(index)? }
            }
            Note::Committed { index, by: CommittedBy::Majority } => {
                let has_worked = log.get(index).is_some_and(|entry| {
                    matches!(entry.payload, Payload::Command(_)) && !is_in_vain(self.cluster, entry)
                });
                Commits { index, name: if has_worked { name(index) } else { None } }
            }
            // Say "not committed" only if that is true of the whole cluster: an earlier leader may have committed the
            // entry without this leader knowing it.
            Note::CommitHeldBack { index, term, why: Rule::CommitOwnTerm }
                if self.cluster.committed().contains(index, term, None) == Some(false) =>
            {
                CannotCommit { index, term }
            }
            Note::Accepted { last, stored: stored @ 2.., .. } => {
                Stores { from: Index(last.0 + 1 - stored as u64), to: last }
            }
            Note::Deleted { from, to } => {
                match self.old_logs.name_entry(self.cluster, id, from, self.style) {
                    Some(name) if from == to => Overwrites { index: from, name },
                    _ => Deletes { from, to },
                }
            }
            Note::Refused { prev, why, .. } => Refuses { prev, why },
            Note::BackedUp { follower, to, .. } => BacksUp { follower, next_index: to },
            Note::Compacted { index } => Compacts(index),
            Note::SnapshotNeeded { .. } => SendsSnapshot,
            Note::SnapshotInstalled { index, .. } => InstallsSnapshot(index),
            _ => return None,
        };
        Some(Claim::Log(id, claim))
    }
}

/// Returns the claim for heartbeats that this step sends and that get arrows; `None` if there are none.
fn read_heartbeats(step: &Step) -> Option<Claim> {
    let (post, _) =
        step.sent.iter().find(|(post, is_notable)| *is_notable && post.kind == ArrowKind::Beat)?;
    let Party::Server(id) = post.from else { return None };
    let is_asked = step.ended.iter().any(|end| matches!(end.post.from, Party::Client(_)));
    let claim = if is_asked { LeadershipClaim::ConfirmsLeadership } else { LeadershipClaim::SendsHeartbeats };
    Some(Claim::Leadership(id, claim))
}

/// Returns whether a statement delays one numbered message at the moment when it is sent. The message's arrow shows that.
fn sets_travel_time(statement: &Statement, event: &Event) -> bool {
    matches!(statement, Statement::Delay(Pattern::Number(_), _))
        && event.handled.as_ref().is_some_and(|packet| packet.sent_at == event.at)
}

fn is_candidate(cluster: &Cluster, id: ServerId) -> bool {
    cluster.machines[&id].host.as_ref().is_some_and(|host| matches!(host.server.role, Role::Candidate { .. }))
}

/// Returns whether a script's statement gets a caption. One like `kill` gets none, because its effect is drawn anyway.
fn needs_caption(statement: &Statement) -> bool {
    use Statement::*;
    match statement {
        Note(_)
        | Set(_)
        | Break(_)
        | Mend(_)
        | Wipe(_)
        | Clock(..)
        | Disk(..)
        | DiskFault(..)
        | ClockJump { .. }
        | Link(..)
        | Flap(..)
        | FlapOff(_)
        | RollingRestart(_)
        | RandomFaults(_)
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
        | Load { .. } => true,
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
        | Real(_) => false,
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
            let unheard: Vec<ServerId> =
                self.links.iter().filter(|it| it.1 == to && is_one_way(it)).map(|it| it.0).collect();
            (unheard[0] == from)
                .then(|| format!("{to} {}", phrase!("label.deaf", servers = list_servers(&unheard))))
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
