//! Carries out what the model asks of the storage, and returns the messages that report the outcome.

use std::cell::Cell;
use std::mem::take;

use super::{SavedWork, Storage, backup, describe_runs, is_seen};
use crate::model::Model;
use crate::model::activity::Activity;
use crate::model::lecture::NamedRun;
use crate::model::lesson::effects::LessonEffect;
use crate::model::msg::{Effect, Msg};
use crate::model::reply::{Reply, Ticket};
use crate::model::runs::is_numbered;
use crate::model::storage::{Request, StorageReport};
use crate::run::branches::undo;
use crate::run::{autosave, saved_run};
use crate::words::language::phrase;

/// Runs a side effect. One that doesn't concern the storage does nothing.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn run_effect(storage: &dyn Storage, model: &Model, effect: &Effect) -> Vec<Msg> {
    let mut access = Access::new(storage, model);
    match effect {
        Effect::FetchRun(name) => return vec![access.fetch_run(name)],
        Effect::Learn(LessonEffect::SaveProgress(text)) => access.work.save_progress(text),
        // An embed neither restores nor saves the visitor's runs.
        _ if model.screen.embedded => return Vec::new(),
        Effect::SaveRun => access.save_open_run(),
        Effect::SaveClosedRun { name, text } => access.save_closed_run(name, text),
        Effect::RenameRun(old) => access.rename_open_run(old),
        Effect::DeleteRun(name) => access.work.delete_run(name),
        Effect::TrashRun { name, was_open } => {
            access.work.delete_for_undo(name, *was_open, undo::find_position(model));
        }
        Effect::OpenNoRun => access.work.set_open(""),
        _ => return Vec::new(),
    }
    access.finish()
}

/// Runs the pending requests. Call it after the side effects, which may save a run that a request needs.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn run_requests(storage: &dyn Storage, model: &Model) -> Vec<Msg> {
    let requests = take(&mut model.pending.borrow_mut().requests);
    if requests.is_empty() {
        return Vec::new();
    }
    let mut access = Access::new(storage, model);
    for request in requests {
        match request {
            Request::Refresh => access.report_if_outdated(),
            // Redo may have brought the run back meanwhile.
            Request::Withdraw { name, .. } if name == access.name && autosave::needs_saving(model) => {}
            Request::Withdraw { name, seen } => access.work.withdraw_run(&name, seen),
            Request::RestoreRun => {
                if let Some(report) = access.work.restore_run(undo::find_position(model)) {
                    access.report(report);
                }
            }
            Request::SaveLecture { runs, presents } => access.keep_lecture(&runs, presents),
            Request::SaveLecturePlace(_) if model.screen.embedded => {}
            Request::SaveLecturePlace(place) => access.work.save_lecture_place(place),
            Request::SaveBackup => access.save_backup(),
            Request::MergeBackup(backup) => {
                access.report(StorageReport::BackupMerged(access.work.merge_backup(&backup)));
            }
        }
    }
    access.finish()
}

/// One use of the storage on behalf of a model.
struct Access<'a> {
    work: SavedWork<'a>,
    model: &'a Model,
    /// The open run's name, which differs from the model's once the run has had to move.
    name: String,
    /// Whether `name` is that of an equal run, which was saved when the same file was opened before.
    is_reused: bool,
    replies: Vec<Msg>,
}

impl<'a> Access<'a> {
    fn new(storage: &'a dyn Storage, model: &'a Model) -> Access<'a> {
        let work = SavedWork { storage, pending: &model.pending };
        Access { work, model, name: model.runs.name.clone(), is_reused: false, replies: Vec::new() }
    }

    fn report(&mut self, msg: StorageReport) {
        self.replies.push(Msg::Reply(Ticket::Page, Reply::Storage(msg)));
    }

    fn fetch_run(&self, name: &str) -> Msg {
        let text = self.work.load_run(name).ok_or_else(|| phrase!("storage.gone").to_string());
        Msg::Reply(Ticket::Page, Reply::SavedRun { name: name.into(), text })
    }

    /// Returns whether the run with this name is the version that the model last read or wrote.
    fn is_open_version(&self, name: &str) -> bool {
        self.work.load_run(name).is_some_and(|text| is_seen(self.model.runs.seen.get(), &text))
    }

    fn report_if_outdated(&mut self) {
        if self.model.runs.seen.get().is_some() && !self.is_open_version(&self.name) {
            self.report(StorageReport::Outdated(self.name.clone()));
        }
    }

    /// Returns the saved run that has the name and the content of the file that was just opened, if there is one.
    fn find_copy_of_file(&self, text: &str) -> Option<String> {
        let is_new = self.model.runs.seen.get().is_none();
        let stem = self.work.pending.borrow_mut().opened_file.take_if(|_| is_new)?;
        let has_files_name = |name: &str| name == stem || is_numbered(name, &stem);
        if !has_files_name(&self.name) {
            return None;
        }
        let mut runs = self.work.load_all_runs().into_iter();
        runs.find(|(name, known)| has_files_name(name) && saved_run::is_copy_of(known, text))
            .map(|(name, _)| name)
    }

    fn save_open_run(&mut self) {
        let text = saved_run::write(&self.model.run);
        if let Some(name) = self.find_copy_of_file(&text) {
            self.name = name;
            self.is_reused = true;
        }
        self.name = self.work.save_run(&self.name, &text, &self.model.runs.seen);
        if super::load_run(self.work.storage, &self.name).is_some() {
            self.set_open();
        }
        if undo::has_written_words(self.model) {
            self.work.storage.ask_to_persist();
        }
        self.report_if_outdated();
    }

    /// Lets the next visit begin with the open run, unless that run is a "what if" in a lesson or a built-in story.
    fn set_open(&self) {
        let activity = self.model.activity();
        if activity != Activity::Course && !activity.is_built_in_story() {
            self.work.set_open(&self.name);
        }
    }

    fn rename_open_run(&mut self, old: &str) {
        let text = saved_run::write(&self.model.run);
        self.name = self.work.rename_run(old, &self.name, &text, &self.model.runs.seen);
        self.set_open();
        self.work.storage.ask_to_persist();
    }

    fn save_closed_run(&mut self, name: &str, text: &str) {
        let position = self.work.pending.borrow().closing.iter().position(|(other, _)| other == name);
        let seen = match position {
            Some(position) => self.work.pending.borrow_mut().closing.remove(position).1,
            // A program that makes this side effect by itself means to replace the run.
            None => self.work.load_run(name).as_deref().map(saved_run::hash_content),
        };
        self.report(StorageReport::Closed(self.work.save_run(name, text, &Cell::new(seen))));
    }

    fn keep_lecture(&mut self, runs: &[NamedRun], presents: bool) {
        let outcome = match self.work.add_runs(runs) {
            Some((names, _)) => Reply::Storage(StorageReport::LectureSaved { names, presents }),
            None => Reply::LectureStatus(phrase!("playlist.no_room").to_string()),
        };
        self.replies.push(Msg::Reply(Ticket::Page, outcome));
    }

    fn save_backup(&mut self) {
        if autosave::needs_saving(self.model) && !self.model.screen.embedded {
            self.save_open_run();
        }
        self.report(StorageReport::BackupWritten(backup::write(self.work.make_backup())));
    }

    /// Retries what is pending, and returns the replies. The new lists come before the replies that rely on them.
    fn finish(mut self) -> Vec<Msg> {
        for (old, new) in self.work.retry() {
            if old == self.name && self.is_open_version(&new) {
                self.name = new;
            }
        }
        let runs = self.work.load_all_runs();
        let mut lecture = self.work.load_lecture();
        lecture.retain(|item| item.run_name().is_none_or(|name| runs.contains_key(name)));
        let place = self.work.load_lecture_place();
        self.work.pending.borrow_mut().lecture_place = place;
        let listed = StorageReport::Listed {
            runs: describe_runs(&runs),
            lecture,
            progress: self.work.load_progress().write(),
            is_available: self.work.storage.is_available(),
        };
        // An embed stores no runs, so its places need the texts that it has closed.
        if !self.model.screen.embedded {
            self.work.pending.borrow_mut().texts = runs;
        }
        let moved = match self.is_reused {
            true => Some(Msg::Reply(Ticket::Page, Reply::Storage(StorageReport::Reused(self.name)))),
            false => (self.name != self.model.runs.name)
                .then_some(Msg::Reply(Ticket::Page, Reply::Storage(StorageReport::Moved(self.name)))),
        };
        moved
            .into_iter()
            .chain([Msg::Reply(Ticket::Page, Reply::Storage(listed))])
            .chain(self.replies)
            .collect()
    }
}
