//! Turns the lines of a message log into the steps of a diagram. Each server's role and term are inferred from the
//! messages that it sends.

use std::collections::BTreeMap;
use std::ops::Range;

use super::short_name;
use crate::diagram::{ArrowKind, Caption, End, Layout, Level, Look, Mark, Post, Standing, Step, Style, Tone};
use crate::foreign::Run;
use crate::foreign::log::{self, Answer, Call, Event, Log, Rpc, StepId};
use crate::raft::{ServerId, Term, Time};
use crate::sim::event::{EventId, Loss};
use crate::sim::packet::MessageId;

/// There is no row of clients, and the rows are close, because the ring and the logs need the height.
const STYLE: Style =
    Style { level: Level::Messages, has_paper_words: true, clients_at: 18, row_distance: 32, margin: 0 };

pub(super) fn event_of(step: StepId) -> EventId {
    EventId(step as u64 + 1)
}

pub(super) fn step_of(event: EventId) -> StepId {
    event.0.saturating_sub(1) as StepId
}

pub(super) fn row_of(server: log::ServerId) -> ServerId {
    ServerId(server as u16)
}

/// Returns the server at which a line's event happens; `None` if the line is about a link or marks the end of the log.
pub(super) fn actor_of(log: &Log, step: StepId) -> Option<log::ServerId> {
    match log.steps[step].event {
        Event::Start(id) | Event::Crash(id) | Event::Apply(id, _) => Some(id),
        Event::Send(id) | Event::Return(id) | Event::Lost(id) => Some(log.calls[id].from),
        Event::Receive(id) | Event::Reply(id) => Some(log.calls[id].to),
        Event::Link { .. } | Event::End => None,
    }
}

/// Returns the time of a line. In a merged log that is always 0, because only the order of the lines is known.
pub(super) fn time_of(log: &Log, step: StepId) -> Time {
    Time(if log.is_merged { 0 } else { log.steps[step].at })
}

/// Lays out some lines for the servers of one cluster.
pub(super) fn lay_out(run: &Run, servers: &[log::ServerId], lines: Range<StepId>) -> Layout {
    let follower = Look { standing: Standing::Follower, term: Term(0) };
    let mut reader = Reader { run, looks: servers.iter().map(|id| (*id, follower)).collect() };
    (0..lines.start).for_each(|step| _ = reader.update_preferences(step));
    let looks = reader.looks.iter().map(|(id, preferences)| (row_of(*id), *preferences)).collect();
    let first = Step {
        event: EventId(lines.start as u64),
        at: time_of(&run.log, lines.start),
        looks,
        ..Step::default()
    };
    let rows = servers.iter().map(|id| (row_of(*id), short_name(&run.log, *id))).collect();
    let mut layout = Layout::new(STYLE, rows, first);
    lines.filter_map(|step| reader.read(step)).for_each(|step| layout.push(step));
    layout
}

struct Reader<'a> {
    run: &'a Run,
    looks: BTreeMap<log::ServerId, Look>,
}

impl Reader<'_> {
    /// Returns the step of a line; `None` if it isn't about one of the cluster's servers.
    fn read(&mut self, line: StepId) -> Option<Step> {
        let log = &self.run.log;
        let server = actor_of(log, line).filter(|id| self.looks.contains_key(id))?;
        let row = row_of(server).into();
        let mut step = Step { event: event_of(line), at: time_of(log, line), ..Step::default() };
        let caption = |tone, words: &str| Caption::new(row, tone, words.into());
        let end = |post, loss| End { post, loss, is_drawn: true };
        match log.steps[line].event {
            Event::Send(id) => step.sent.push((self.post(id, false), true)),
            Event::Reply(id) => step.sent.push((self.post(id, true), true)),
            Event::Receive(id) => step.ended.push(end(self.post(id, false), None)),
            Event::Return(id) => step.ended.push(end(self.post(id, true), None)),
            Event::Lost(id) => {
                step.ended.push(end(self.post(id, log.calls[id].replied.is_some()), Some(Loss::Chance)))
            }
            Event::Crash(_) => {
                (step.marks, step.captions) =
                    (vec![(row, Mark::Crash)], vec![caption(Tone::Strong, "crashes")])
            }
            Event::Start(_) => step.marks.push((row, Mark::Start)),
            Event::Apply(..) => step.marks.push((row, Mark::Applied)),
            Event::Link { .. } | Event::End => {}
        }
        if let Some(preferences) = self.update_preferences(line) {
            step.looks.push((row_of(server), preferences));
            step.captions.extend(
                (preferences.standing == Standing::Candidate).then(|| caption(Tone::Boxed, "RequestVote")),
            );
            step.captions
                .extend((preferences.standing == Standing::Leader).then(|| caption(Tone::Crown, "leads")));
        }
        if let (Event::Reply(_), Some(call @ Call { rpc: Rpc::Vote, answer: Answer::Yes, .. })) =
            (log.steps[line].event, log.call_at(line))
        {
            step.captions.push(caption(Tone::Plain, &format!("votes for {}", short_name(log, call.from))));
        }
        if self.run.fault.as_ref().is_some_and(|fault| fault.step == line) {
            step.marks.push((row, Mark::Violation));
            step.captions.insert(0, caption(Tone::Alarm, "breaks a rule"));
        }
        Some(step)
    }

    /// Returns a call's request or its reply.
    fn post(&self, id: usize, is_reply: bool) -> Post {
        let (log, call) = (&self.run.log, &self.run.log.calls[id]);
        let is_beat = call.rpc == Rpc::Append && log.entry_count(call) == 0;
        let kind = match (is_reply, call.answer) {
            (true, Answer::No) => ArrowKind::No,
            _ if is_beat => ArrowKind::Beat,
            (true, Answer::Yes) => ArrowKind::Yes,
            (true, Answer::Unknown) | (false, _) => ArrowKind::Request,
        };
        let (from, to) = if is_reply { (call.to, call.from) } else { (call.from, call.to) };
        let sent = call.replied.filter(|_| is_reply).unwrap_or(call.sent);
        let (sent_at, id) = (time_of(log, sent), MessageId(2 * id as u64 + u64::from(is_reply)));
        Post {
            id,
            from: row_of(from).into(),
            to: row_of(to).into(),
            kind,
            name: "",
            sent_in: event_of(sent),
            sent_at,
            due: sent_at,
        }
    }

    /// Updates a server's `Look`, which is its role and term, from what this line reveals. Returns the new `Look`, or
    /// `None` if nothing changed.
    fn update_preferences(&mut self, line: StepId) -> Option<Look> {
        let log = &self.run.log;
        let known = self.looks.get_mut(&actor_of(log, line)?)?;
        let term_of = |term: log::Term| Term(term.max(0) as u64);
        let preferences = match (log.steps[line].event, log.call_at(line)) {
            (Event::Crash(_), _) => Look { standing: Standing::Down, ..*known },
            (Event::Start(_), _) => Look { standing: Standing::Follower, ..*known },
            (_, Some(call)) if call.is_ghost || known.standing == Standing::Down => return None,
            (Event::Send(_), Some(call)) => {
                let standing = match call.rpc {
                    Rpc::Vote => Standing::Candidate,
                    Rpc::Append | Rpc::Snapshot => Standing::Leader,
                    Rpc::Harmless | Rpc::Unknown => return None,
                };
                // A thread may send a request long after its server has changed term or role, so ignore outdated
                // requests.
                let term = term_of(call.term);
                let is_new = term > known.term || term == known.term && standing == Standing::Leader;
                is_new.then_some(Look { standing, term })?
            }
            (Event::Reply(_), Some(call)) if call.rpc != Rpc::Harmless => {
                let term = term_of(call.reply_term?);
                let has_leader = term == known.term && call.rpc == Rpc::Append && term == term_of(call.term);
                let follows = term > known.term || has_leader && known.standing == Standing::Candidate;
                follows.then_some(Look { standing: Standing::Follower, term })?
            }
            _ => return None,
        };
        (std::mem::replace(known, preferences) != preferences).then_some(preferences)
    }
}
