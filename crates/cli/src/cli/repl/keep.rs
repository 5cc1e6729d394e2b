//! The prompt's commands `save`, `open`, `link` and `status`.

use std::fs;
use std::path::{Path, PathBuf};

use super::word::PromptCommand;
use super::{Flow, Prompt, status};
use crate::cli::file;
use crate::raft::Time;
use crate::recording::link::{Link, Options, View, check_size};
use crate::recording::{Moment, Origin, Recording};
use crate::script::Script;
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::line::Line;
use crate::words::format_time;

impl Prompt {
    /// Runs one of the prompt's own commands.
    pub(super) fn run_prompt_command(&mut self, word: &PromptCommand) -> Flow {
        let done = match word {
            PromptCommand::Exit => Ok(String::new()),
            PromptCommand::Status => {
                self.ensure_started();
                let watched = self.session.watched.as_ref();
                Ok(watched.map_or_else(String::new, |watched| status::describe(&watched.cluster)))
            }
            PromptCommand::Save(name) => self.save(name),
            PromptCommand::Open("") => Err("a file or a link is expected: `open first.raft`".into()),
            PromptCommand::Open(name) => self.open(name),
            PromptCommand::Link(page) => {
                self.current_recording().and_then(|(recording, end)| link(page, recording, end))
            }
        };
        let (Ok(text) | Err(text)) = &done;
        self.output.line(text);
        if done.is_ok() { Flow::Continue } else { Flow::Failed }
    }

    fn current_recording(&mut self) -> Result<(Recording, Time), String> {
        self.ensure_started();
        Recording::of_session(&self.session, &self.statements)
    }

    fn save(&mut self, name: &str) -> Result<String, String> {
        let (path, shown) = path_to_save(name)?;
        let (recording, end) = self.current_recording()?;
        let text = recording.to_file(&file::compute_origin(&recording, end), end);
        fs::write(&path, text).map_err(|error| format!("{shown} cannot be written: {error}"))?;
        Ok(format!("{shown} holds the run up to {}.", format_time(end)))
    }

    /// Plays a recording, or the last run of a script, and goes on from its end.
    fn open(&mut self, name: &str) -> Result<String, String> {
        let shown = escaped(name);
        let text =
            file::read_script(Path::new(name), MAX_SCRIPT_BYTES).map_err(|why| format!("{shown}: {why}"))?;
        let script = Script::parse(&text).map_err(|unreadable| unreadable.explain(name))?;
        let (recording, end) = match Recording::from_script(&text) {
            Ok(recorded) => recorded,
            Err(_) => Recording::of_script(&script).map_err(|why| format!("{shown}: {why}"))?,
        };
        self.reset(recording.setup.servers);
        self.session.setup = recording.setup.clone();
        self.ensure_started();
        for act in recording.acts.iter() {
            let line = Some(Box::new(Line::Act(act.statement.clone())));
            self.replay_line(&Line::At { time: act.at, nth: Some(act.nth), line });
        }
        self.replay_line(&Line::At { time: end, nth: None, line: None });
        let watched = self.session.watched.as_ref();
        Ok(watched.map_or_else(String::new, |watched| status::describe(&watched.cluster)))
    }

    /// Replays a recorded line silently.
    fn replay_line(&mut self, line: &Line) {
        self.session.record(line, &mut self.statements, &mut |_, _| {});
    }
}

/// Returns whether a file may be replaced: it is empty, or holds a recording.
fn is_recording(path: &Path) -> bool {
    file::read_text(path, MAX_SCRIPT_BYTES)
        .is_ok_and(|text| text.trim().is_empty() || Origin::of_script(&text).is_some())
}

pub(super) fn link(page: &str, recording: Recording, end: Time) -> Result<String, String> {
    let origin = file::compute_origin(&recording, end);
    let link =
        Link { recording, end, now: Moment::end_of(end), options: Options::default(), view: View::default() };
    let fragment = link.encode_with(&origin);
    check_size(&fragment)?;
    Ok(format!("{page}{fragment}"))
}

/// Returns the path to save to and its display name. Refuses to overwrite a file that is not a recording.
pub(super) fn path_to_save(name: &str) -> Result<(PathBuf, String), String> {
    if name.is_empty() {
        return Err("a file is expected: `save first.raft`".into());
    }
    let mut path = PathBuf::from(name);
    if path.extension().is_none() {
        path.set_extension("raft");
    }
    let shown = escaped(&path.display().to_string());
    if path.exists() && !is_recording(&path) {
        return Err(format!("{shown} already exists and is not a recording: choose another name"));
    }
    Ok((path, shown))
}
