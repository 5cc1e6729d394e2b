//! A recording: the set-up of a run and its timed statements. The simulator is deterministic, so they define the whole
//! run.
//!
//! A recording can be written as a script. The [`Player`] seeks in it by restoring a keyframe, a copy of the cluster
//! taken every few hundred events, and replaying from there. It keeps only recent events; the [`timeline`] summarizes
//! the whole run.

mod digest;
mod digest_trail;
mod feed;
mod forward;
mod frame;
mod moment;
mod origin;
mod player;
pub mod timeline;
mod truncation;

mod keyframes;
mod notes;
pub mod observation;
mod read;
mod replay;
mod rewind;
mod scripted;
mod wait_condition;

pub mod link;
pub mod saved;

use crate::raft::Time;
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::rules::Rules;
use crate::script::line::Line;
use crate::script::settings::changed_settings;
use crate::sim::real::RealEvent;
use crate::sim::statement::{Setup, Statement};

pub use crate::script::command_line::{Author, CommandLine, Turn};
pub use crate::script::session::Timed;
pub use digest::Digest;
pub use digest_trail::{DigestTrail, Divergence, EventPosition};
pub use feed::Feed;
pub use frame::{Bound, Frame};
pub use moment::Moment;
pub use origin::{CORE, Origin};
pub use player::Player;
pub use read::ReadError;
pub use replay::Replay;

/// A run: the set-up and the statements with their moments, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recording {
    pub setup: Setup,
    /// The statements, oldest first.
    pub acts: ChunkedVec<Timed>,
}

impl Recording {
    /// Returns whether the recording starts with events from real servers.
    pub fn is_real(&self) -> bool {
        !self.setup.saved.is_empty()
    }

    /// Returns when the simulator takes over from real servers; `None` if it doesn't.
    pub fn simulated_from(&self) -> Option<Time> {
        let is_real =
            |act: &&Timed| matches!(act.statement, Statement::Real(_)) && !act.statement.is_expiry();
        let last_real = self.acts.iter().rev().find(is_real)?;
        (last_real.statement == RealEvent::Off.into()).then_some(last_real.at)
    }

    /// Returns the number of statements before a time.
    pub fn count_before(&self, time: Time) -> usize {
        self.acts.partition_point(|act| act.at < time)
    }

    /// Returns the rule set in which a rule is off if the run ever switches it off.
    pub fn ever_broken(&self) -> Rules {
        let mut rules = self.setup.rules;
        for act in self.acts.iter() {
            if let Statement::Break(broken) = &act.statement {
                broken.iter().for_each(|rule| rules.break_rule(*rule));
            }
        }
        rules
    }

    /// Returns a script that replays the recording up to `end`.
    pub fn to_script(&self, end: Time) -> String {
        self.write_script(end, |_| String::new())
    }

    /// Works like [`to_script`](Recording::to_script), and ends each statement's line with what `comment` returns.
    fn write_script(&self, end: Time, comment: fn(&Timed) -> String) -> String {
        let mut script: String = setup_lines(&self.setup).iter().map(|line| format!("{line}\n")).collect();
        for act in self.acts.iter().filter(|act| act.at <= end) {
            script += &format!("{}{}\n", timed_line(act), comment(act));
        }
        script + &format!("{}\n", Line::At { time: end, nth: None, line: None })
    }
}

fn timed_line(Timed { at, nth, statement, .. }: &Timed) -> Line {
    let line = Some(Box::new(Line::Act(statement.clone())));
    Line::At { time: *at, nth: Some(*nth), line }
}

/// Returns the script lines for a set-up.
pub fn setup_lines(setup: &Setup) -> Vec<Line> {
    let mut lines = vec![Line::Cluster(setup.servers), Line::Seed(setup.seed)];
    let settings = changed_settings(&setup.settings);
    if !settings.is_empty() {
        lines.push(Line::Act(Statement::Set(settings)));
    }
    let broken: Vec<_> = setup.rules.broken().collect();
    if !broken.is_empty() {
        lines.push(Line::Act(Statement::Break(broken)));
    }
    lines.extend(setup.given.iter().cloned().map(Line::Given));
    lines.extend(setup.saved.iter().cloned().map(Line::Saved));
    lines
}
