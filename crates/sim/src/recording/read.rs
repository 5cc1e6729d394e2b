//! Parses a recording from its script form.

use super::CommandLine;
use super::{Origin, Recording, Timed};
use crate::raft::Time;
use crate::script::Script;
use crate::script::line::Line;
use crate::script::meanings::Meanings;
use crate::sim::statement::Statement;

/// The reason why a text is not a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadError {
    /// It is not a valid script. Holds the first error and its line.
    NoScript(String),
    /// It is a script, but the line with this number cannot appear in a recording.
    OnlyScript(usize),
}

impl Recording {
    /// Parses a recording, and returns it with its end time.
    ///
    /// # Errors
    /// If the text is invalid, or is a script in a form that recordings do not have.
    pub fn from_script(text: &str) -> Result<(Recording, Time), ReadError> {
        Recording::read(text, Meanings::of_script(text))
    }

    /// Parses a recording that only a program can have written, such as a link's. Without an origin, release 0.1.0 wrote it.
    ///
    /// # Errors
    /// As for [`from_script`](Recording::from_script).
    pub fn from_stored(text: &str) -> Result<(Recording, Time, Origin), ReadError> {
        let meanings =
            if Origin::of_script(text).is_some() { Meanings::of_script(text) } else { Meanings::Old };
        let (recording, end) = Recording::read(text, meanings)?;
        Ok((recording, end, Origin::of_script(text).unwrap_or_default()))
    }

    fn read(text: &str, meanings: Meanings) -> Result<(Recording, Time), ReadError> {
        let script = Script::parse_in(text, meanings).map_err(|unreadable| {
            let first = unreadable.errors.first().map(|(error, _)| (error.line, error.message()));
            let (line, message) = first.unwrap_or_default();
            ReadError::NoScript(format!("line {line}: {message}"))
        })?;
        if script.lines.is_empty() {
            return Err(ReadError::NoScript("it is empty".into()));
        }
        let (mut recording, mut end) = (Recording::default(), Time(0));
        for source in &script.lines {
            let only_script = ReadError::OnlyScript(source.number);
            let Ok(line) = &source.line else { return Err(only_script) };
            match line {
                Line::At { time, .. } if *time < end => return Err(only_script),
                Line::At { time, nth: Some(nth), line: Some(inner) } => {
                    let Line::Act(statement) = &**inner else { return Err(only_script) };
                    let line = CommandLine::read_comment(&source.text);
                    recording.acts.push(Timed { at: *time, nth: *nth, statement: statement.clone(), line });
                    end = *time;
                }
                Line::At { time, nth: None, line: None } => end = *time,
                // Real servers end their recordings with expectations for `raftarium run`.
                Line::Expect(_) if !recording.setup.saved.is_empty() => {}
                line if recording.acts.is_empty() && end == Time(0) && recording.apply_setup_line(line) => {}
                _ => return Err(only_script),
            }
        }
        Ok((recording, end))
    }

    /// Applies a line to the set-up. Returns false if it is not a valid set-up line.
    pub(crate) fn apply_setup_line(&mut self, line: &Line) -> bool {
        let setup = &mut self.setup;
        match line {
            Line::Cluster(servers) => setup.servers = *servers,
            Line::Seed(seed) => setup.seed = *seed,
            Line::Act(Statement::Set(settings)) => return setup.settings.set_all(settings).is_ok(),
            Line::Act(Statement::Break(rules)) => rules.iter().for_each(|rule| setup.rules.break_rule(*rule)),
            Line::Act(Statement::Mend(rules)) => rules.iter().for_each(|rule| setup.rules.mend(*rule)),
            Line::Given(given) => setup.given.push(given.clone()),
            Line::Saved(saved) => setup.saved.push(saved.clone()),
            _ => return false,
        }
        true
    }
}
