//! The prompt's commands `save`, `open`, `link` and `status`.

use std::path::Path;

use super::word::PromptCommand;
use super::{Flow, Prompt, status};
use crate::cli::file;
use crate::raft::Time;
use crate::recording::Recording;
use crate::recording::link::{Link, check_size};
use crate::recording::saved::{SavedBranch, SavedRun};
use crate::script::Script;
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::line::Line;
use crate::words::format_time;

impl Prompt {
    /// Runs one of the prompt's own commands.
    pub(super) fn carry_out(&mut self, word: &PromptCommand) -> Flow {
        let done = match word {
            PromptCommand::Exit => return Flow::Exit,
            PromptCommand::Status => {
                self.ensure_started();
                let watched = self.session.watched.as_ref();
                Ok(watched.map_or_else(String::new, |watched| status::describe(&watched.cluster)))
            }
            PromptCommand::Save { file, is_forced } => self.save(file, *is_forced),
            PromptCommand::Open { file: "", .. } => {
                Err("a file or a link is expected: `open first.raft`".into())
            }
            PromptCommand::Open { file, case } => self.open(file, *case),
            PromptCommand::Link(page) => self.current_run().and_then(|run| link(page, run)),
        };
        let (Ok(text) | Err(text)) = &done;
        self.output.line(text);
        if done.is_ok() { Flow::Continue } else { Flow::Failed }
    }

    fn current_run(&mut self) -> Result<SavedRun, String> {
        self.ensure_started();
        let mut run = self.opened.clone();
        run.continue_with(add_digests(Recording::of_session(&self.session, &self.statements)?));
        Ok(run)
    }

    fn save(&mut self, name: &str, is_forced: bool) -> Result<String, String> {
        let run = self.current_run()?;
        let shown = self.saver.save(name, is_forced, &run.to_file())?;
        Ok(format!("{shown} holds the run up to {}.", format_time(run.open.end)))
    }

    /// Plays a recording, or one case of a script, and goes on from its end.
    fn open(&mut self, name: &str, case: Option<&str>) -> Result<String, String> {
        let shown = escaped(name);
        let text =
            file::read_script(Path::new(name), MAX_SCRIPT_BYTES).map_err(|why| format!("{shown}: {why}"))?;
        Script::parse(&text).map_err(|unreadable| unreadable.explain(name))?;
        let run = file::record_run(&text, case).map_err(|why| format!("{shown}: {why}"))?;
        let SavedBranch { recording, end, .. } = &run.open;
        self.saver.remember(Path::new(name));
        self.reset(recording.setup.servers);
        self.session.setup = recording.setup.clone();
        self.ensure_started();
        for act in recording.acts.iter() {
            let line = Some(Box::new(Line::Act(act.statement.clone())));
            self.replay_line(&Line::At { time: act.at, nth: Some(act.nth), line });
        }
        self.replay_line(&Line::At { time: *end, nth: None, line: None });
        // A file with the page's header would count as cut short once somebody deletes a statement.
        self.opened = SavedRun { speed: None, ..run };
        let watched = self.session.watched.as_ref();
        Ok(watched.map_or_else(String::new, |watched| status::describe(&watched.cluster)))
    }

    /// Replays a recorded line silently.
    fn replay_line(&mut self, line: &Line) {
        self.session.record(line, &mut self.statements, &mut |_, _| {});
    }
}

/// Returns a recording and its end as a branch that has this version's digests.
pub(super) fn add_digests((recording, end): (Recording, Time)) -> SavedBranch {
    let origin = file::compute_origin(&recording, end);
    SavedBranch::new(recording, end, origin)
}

pub(super) fn link(page: &str, run: SavedRun) -> Result<String, String> {
    let fragment = Link { run, ..Link::default() }.encode();
    check_size(&fragment)?;
    Ok(format!("{page}{fragment}"))
}
