//! Runs a line in parts, so that the page can draw between them. The parts together do what the whole line does.

use super::{LineResult, Session, Timed};
use crate::raft::Micros;
use crate::script::line::{DEFAULT_TIME_LIMIT, Line};

/// How far a line has come.
#[derive(Clone, Debug)]
pub enum LineProgress {
    Finished(LineResult),
    /// More time has to pass. Give this rest of the line to [`Session::continue_line`].
    Unfinished(Box<Line>),
}

impl Session {
    /// Like [`Session::record`], but stops if a `run` or an `at` takes more than `max_events`.
    pub fn begin_line(&mut self, line: &Line, acts: &mut Vec<Timed>, max_events: u64) -> LineProgress {
        self.start_line(line);
        self.continue_line(line.clone(), acts, max_events)
    }

    /// Runs the next part of an unfinished line.
    pub fn continue_line(&mut self, mut rest: Line, acts: &mut Vec<Timed>, max_events: u64) -> LineProgress {
        for _ in 0..max_events {
            if !self.passes_next_event(&rest) {
                return LineProgress::Finished(self.finish_line(&rest, acts, &mut |_, _| {}));
            }
            let before = self.now();
            if let Err(why) = self.step_once(&mut |_, _| {}) {
                return LineProgress::Finished(LineResult::Failed(why));
            }
            let time_left = match &mut rest {
                Line::Run(span) => span,
                Line::RunUntil { within, .. } => within.get_or_insert(DEFAULT_TIME_LIMIT),
                _ => continue,
            };
            *time_left = Micros(time_left.0 - (self.now().0 - before.0));
        }
        LineProgress::Unfinished(Box::new(rest))
    }

    /// Returns whether the next event happens while a line lets time pass.
    fn passes_next_event(&self, line: &Line) -> bool {
        let end = match line {
            Line::Run(span) => self.now() + *span,
            Line::At { time, .. } => *time,
            Line::RunUntil { condition, within } if self.scene().check(condition).is_err() => {
                self.now() + within.unwrap_or(DEFAULT_TIME_LIMIT)
            }
            _ => return false,
        };
        self.checked().cluster.next_at().is_some_and(|at| at < end)
    }
}
