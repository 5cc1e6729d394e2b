//! A recording as a list of lines that can be changed in the middle, and played again.
//!
//! A recording places each statement after a number of events in its microsecond, and earlier statements count among
//! those events. A [`Line`] counts only from the line before it, so inserting or deleting a line moves no other line.

use std::collections::BTreeMap;

use crate::facts::log_of;
use crate::features::demo::state::{Backdrop, CaptionId};
use crate::raft::log::Payload;
use crate::raft::{Micros, Time};
use crate::recording::{CommandLine, Moment, Player, Recording, Timed};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Setup, Statement};
use crate::store::{decode_command, fnv};
use crate::story::log::name_members;
use crate::timeline::last_statement::last_event_id;

/// Each edit plays the run several times, so a run with more events would block the page.
pub(crate) const MAX_EDITED_EVENTS: u64 = 50_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub at: Time,
    /// The number of events at that time that come after the previous line and before this one.
    pub events_before: u32,
    pub statement: Statement,
    pub entered: CommandLine,
}

impl Line {
    /// Creates a line that nobody has entered as a command.
    pub fn new(at: Time, events_before: u32, statement: Statement) -> Line {
        Line { at, events_before, statement, entered: CommandLine::default() }
    }

    /// Makes this line come later.
    pub(crate) fn postpone(&mut self, span: Micros) {
        self.at = self.at + span;
    }
}

/// A run that has been played up to its last line.
pub struct Take {
    pub player: Player,
    pub lines: Vec<Line>,
    /// All lines as they are recorded, including those that the cluster refused.
    pub acts: Vec<Timed>,
    /// Why an action was refused, by its position.
    pub refusals: BTreeMap<usize, String>,
    /// What each caption stands over, by its position.
    pub captions: BTreeMap<usize, (CaptionId, Backdrop)>,
}

impl Take {
    /// Plays a recording. Returns `None` if it has too many events.
    pub(crate) fn of_recording(recording: &Recording) -> Option<Take> {
        let mut take = Take::of_lines(&recording.setup, &[])?;
        for act in recording.acts.iter() {
            take.play_recorded(act)?;
        }
        Some(take)
    }

    /// Plays lines. Returns `None` if they lead to too many events.
    pub(crate) fn of_lines(setup: &Setup, lines: &[Line]) -> Option<Take> {
        let mut take = Take {
            player: Player::new(setup.clone()).ok()?,
            lines: Vec::new(),
            acts: Vec::new(),
            refusals: BTreeMap::new(),
            captions: BTreeMap::new(),
        };
        for line in lines {
            take.play(line.clone())?;
        }
        Some(take)
    }

    pub fn cluster(&self) -> &Cluster {
        &self.player.checked().cluster
    }

    pub fn recording(&self) -> Recording {
        Recording { setup: self.player.recording().setup.clone(), acts: self.acts.iter().cloned().collect() }
    }

    /// Like [`Take::play`], for a statement of a recording that has had the same events so far.
    pub(crate) fn play_recorded(&mut self, Timed { at, nth, statement, line }: &Timed) -> Option<()> {
        let events_before = nth.saturating_sub(self.count_events_at(*at));
        self.play(Line { at: *at, events_before, statement: statement.clone(), entered: line.clone() })
    }

    /// Plays up to a line, and runs it. A line that the cluster refuses is kept. Returns `None` after too many events.
    pub fn play(&mut self, mut line: Line) -> Option<()> {
        self.advance_to(&line)?;
        let position = self.lines.len();
        let (at, nth) = self.player.time_and_event_count();
        // A recording names servers by their ids.
        if let Ok(resolved) = self.cluster().resolve_leader(&line.statement) {
            line.statement = resolved.into_owned();
        }
        if let Err(why) = self.player.act_as(line.statement.clone(), line.entered.clone()) {
            self.refusals.insert(position, why.to_string());
        }
        if let Statement::Note(text) = &line.statement {
            let hash = fnv::hash(text.as_bytes());
            let earlier = self.captions.values().filter(|((other, _), _)| *other == hash).count();
            self.captions.insert(position, ((hash, earlier), find_backdrop(self.cluster())));
        }
        self.acts.push(Timed { at, nth, statement: line.statement.clone(), line: line.entered.clone() });
        self.lines.push(line);
        Some(())
    }

    /// Plays up to the place of a line. Returns `None` after too many events.
    pub fn advance_to(&mut self, line: &Line) -> Option<()> {
        let nth = self.count_events_at(line.at) + line.events_before;
        while self.player.next_at().is_some_and(|next| next < line.at) && self.player.step() {
            if last_event_id(&self.player).0 > MAX_EDITED_EVENTS {
                return None;
            }
        }
        if self.player.time_and_event_count() < (line.at, nth) {
            self.player.go_to(Moment { at: line.at, after: Some(nth) });
        }
        Some(())
    }

    /// Returns the number of events at a time that have been played.
    fn count_events_at(&self, at: Time) -> u32 {
        let (now, count) = self.player.time_and_event_count();
        if now == at { count } else { 0 }
    }
}

/// Removes a line. The next line still waits for the events that came before the removed one.
pub fn remove(lines: &mut Vec<Line>, position: usize) {
    let removed = lines.remove(position);
    if let Some(next) = lines.get_mut(position).filter(|next| next.at == removed.at) {
        next.events_before += removed.events_before;
        next.entered.continues &= removed.entered.continues;
    }
}

fn find_backdrop(cluster: &Cluster) -> Backdrop {
    let mut logs = fnv::EMPTY;
    for (id, machine) in &cluster.machines {
        for (index, entry) in log_of(machine).iter() {
            let content = match &entry.payload {
                Payload::Noop => String::new(),
                // A command's bytes also hold its client's request number, which nobody sees in the picture.
                Payload::Command(bytes) => {
                    decode_command(bytes).map(|it| it.0.command.to_string()).unwrap_or_default()
                }
                Payload::Configuration(members) => name_members(members),
            };
            logs = fnv::extend(logs, format!("{id} {index} {} {content}\n", entry.term).as_bytes());
        }
    }
    let leader = cluster.leader();
    let machines = cluster.machines.iter().filter(|(id, _)| leader.is_none_or(|leader| leader == **id));
    let term = machines.filter_map(|(_, machine)| Some(machine.host.as_ref()?.server.current_term)).max();
    Backdrop { leader, term, logs }
}
