//! Carries out what the model asks of the storage, and returns the messages that report the outcome.

use std::mem::take;
use std::rc::Rc;

use crate::features::branches::undo;
use crate::features::lecture::state::NamedRun;
use crate::features::lessons::attempt;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::progress::Progress;
use crate::features::runs::pending::{Request, StorageReport};
use crate::features::runs::state::{TextHash, is_numbered};
use crate::features::runs::storage::{
    self, SavedWork, Storage, backup, describe_runs, is_seen, load_latest, student,
};
use crate::features::runs::{autosave, saved_run};
use crate::model::msg::{Effect, Msg};
use crate::model::page::Page;
use crate::model::reply::{Reply, Ticket};
use crate::model::tickets;
use crate::shell::model::Model;
use crate::words::language::phrase;

/// Runs a side effect. One that doesn't concern the storage does nothing.
pub fn run_effect(storage: &dyn Storage, model: &mut Model, effect: &Effect) -> Vec<Msg> {
    let student_id = model.visitor.course.student_id();
    let mut access = Access::new(storage, model);
    match effect {
        Effect::FetchRun(name) => {
            return vec![Msg::Reply(tickets::issue(&access.model.page(), effect), access.fetch_run(name))];
        }
        Effect::Learn(LessonEffect::SaveProgress(saved)) => access.work().save_progress(saved.0, &saved.1),
        Effect::Learn(LessonEffect::LoadStudent(fallback)) => {
            return vec![Msg::Reply(
                Ticket::Page,
                Reply::Student(Box::new(student::load(storage, student_id, fallback))),
            )];
        }
        Effect::Learn(LessonEffect::SaveIdentity(answer)) => {
            student::save_identity(storage, student_id, &answer.0, &answer.1);
            return Vec::new();
        }
        // An embed neither restores nor saves the visitor's runs.
        _ if !access.model.surface.uses_storage() => return Vec::new(),
        Effect::SaveRun => access.save_open_run(),
        Effect::SaveClosedRun { name, text } => access.save_closed_run(name, text),
        Effect::RenameRun(old) => access.rename_open_run(old),
        Effect::DeleteRun(name) => access.work().delete_run(name),
        Effect::TrashRun { name, was_open } => {
            let position = undo::find_position(&access.model.page());
            access.work().delete_for_undo(name, *was_open, position);
        }
        Effect::OpenNoRun => access.work().set_open(""),
        _ => return Vec::new(),
    }
    access.finish()
}

/// Returns whether the page needs [`save_by_copy`] before it closes.
pub fn has_open_work(page: &Page) -> bool {
    autosave::needs_saving(page) || page.lesson().is_some_and(|lesson| attempt::is_open(lesson))
}

/// Saves the open run or attempt as the page closes, when the model can only be read. Returns a copy of the model that knows of that
/// save, and the messages that let the model catch up if the page stays after all.
pub fn save_by_copy(storage: &dyn Storage, model: &Model) -> (Model, Vec<Msg>) {
    let mut copy = model.clone();
    if copy.page().lesson().is_some_and(|lesson| attempt::is_open(lesson)) {
        copy.effects.clear();
        copy.with_run(attempt::keep_open);
        // If the page stays, the model reaches the goal by itself.
        for effect in take(&mut copy.effects) {
            run_effect(storage, &mut copy, &effect);
        }
        return (copy, Vec::new());
    }
    let mut replies = run_effect(storage, &mut copy, &Effect::SaveRun);
    let report = StorageReport::SavedByCopy {
        pending: Box::new(copy.services.pending.clone()),
        seen: copy.activity().run().and_then(|run| run.seen),
    };
    replies.insert(0, Msg::Reply(Ticket::Page, Reply::Storage(report)));
    (copy, replies)
}

/// Runs the pending requests. Call it after the side effects, which may save a run that a request needs.
pub fn run_requests(storage: &dyn Storage, model: &mut Model) -> Vec<Msg> {
    let requests = take(&mut model.services.pending.requests);
    if requests.is_empty() {
        return Vec::new();
    }
    let mut access = Access::new(storage, model);
    for request in requests {
        match request {
            Request::Refresh => access.report_if_outdated(),
            // Redo may have brought the run back meanwhile.
            Request::Withdraw { name, .. }
                if name == access.name && autosave::needs_saving(&access.model.page()) => {}
            Request::Withdraw { name, seen } => access.work().withdraw_run(&name, seen),
            Request::RestoreRun => {
                let position = undo::find_position(&access.model.page());
                if let Some(report) = access.work().restore_run(position) {
                    access.report(report);
                }
            }
            Request::SaveLecture { runs, presents } => access.keep_lecture(&runs, presents),
            Request::SaveLecturePlace(_) if !access.model.surface.uses_storage() => {}
            Request::SaveLecturePlace(place) => access.work().save_lecture_place(place),
            Request::SaveBackup => access.save_backup(),
            Request::SwitchStudent(student) => {
                if !access.work().switch_student(student) {
                    access.report(StorageReport::StudentRefused);
                }
            }
            Request::MergeBackup(backup) => {
                let added = access.work().merge_backup(&backup);
                access.report(StorageReport::BackupMerged {
                    added,
                    has_runs: !backup.runs.is_empty(),
                    has_lecture: !backup.playlist.is_empty(),
                    has_progress: !(Progress::read(&backup.progress).is_empty()
                        && backup.students.is_empty()),
                });
            }
        }
    }
    access.finish()
}

/// One use of the storage on behalf of a model.
struct Access<'a> {
    storage: &'a dyn Storage,
    model: &'a mut Model,
    /// The open run's name, which differs from the model's once the run has had to move.
    name: String,
    /// Whether `name` is that of an equal run, which was saved when the same file was opened before.
    is_reused: bool,
    replies: Vec<Msg>,
}

impl<'a> Access<'a> {
    fn new(storage: &'a dyn Storage, model: &'a mut Model) -> Access<'a> {
        let name = model.page().run_name().unwrap_or_default().into();
        Access { storage, model, name, is_reused: false, replies: Vec::new() }
    }

    fn work(&mut self) -> SavedWork<'_> {
        SavedWork { storage: self.storage, pending: &mut self.model.services.pending }
    }

    /// Returns the version of the open run that this tab has last read or written.
    fn seen(&self) -> Option<TextHash> {
        self.model.activity().run()?.seen
    }

    fn load_run(&self, name: &str) -> Option<String> {
        load_latest(self.storage, &self.model.services.pending.runs, name)
    }

    fn report(&mut self, msg: StorageReport) {
        self.replies.push(Msg::Reply(Ticket::Page, Reply::Storage(msg)));
    }

    fn fetch_run(&self, name: &str) -> Reply {
        let text = self.load_run(name).ok_or_else(|| phrase!("storage.gone").to_string());
        Reply::SavedRun { name: name.into(), text }
    }

    /// Returns whether the run with this name is the version that the model last read or wrote.
    fn is_open_version(&self, name: &str) -> bool {
        self.load_run(name).is_some_and(|text| is_seen(self.seen(), &text))
    }

    fn report_if_outdated(&mut self) {
        if self.seen().is_some() && !self.is_open_version(&self.name) {
            self.report(StorageReport::Outdated(self.name.clone()));
        }
    }

    /// Returns the saved run that has the name and the content of the file that was just opened, if there is one.
    fn find_copy_of_file(&mut self, text: &str) -> Option<String> {
        let is_new = self.seen().is_none();
        let stem = self.model.services.pending.opened_file.take_if(|_| is_new)?;
        let has_files_name = |name: &str| name == stem || is_numbered(name, &stem);
        if !has_files_name(&self.name) {
            return None;
        }
        let mut runs = self.work().load_all_runs().into_iter();
        runs.find(|(name, known)| has_files_name(name) && saved_run::is_copy_of(known, text))
            .map(|(name, _)| name)
    }

    fn save_open_run(&mut self) {
        let Some(text) = self.model.activity().run().map(saved_run::write) else { return };
        if let Some(name) = self.find_copy_of_file(&text) {
            self.name = name;
            self.is_reused = true;
        }
        let Some(run) = self.model.place.activity.run_mut() else { return };
        let mut work = SavedWork { storage: self.storage, pending: &mut self.model.services.pending };
        self.name = work.save_run(&self.name, &text, &mut run.seen);
        if storage::load_run(self.storage, &self.name).is_some() {
            self.set_open();
        }
        if self.model.activity().run().is_some_and(undo::has_written_words) {
            self.storage.ask_to_persist();
        }
        self.report_if_outdated();
    }

    /// Lets the next visit begin with the open run, unless that run is a "what if" in a lesson or a built-in story.
    fn set_open(&mut self) {
        if self.model.page().behaviour().reopens_run() {
            let name = self.name.clone();
            self.work().set_open(&name);
        }
    }

    fn rename_open_run(&mut self, old: &str) {
        let Some(run) = self.model.place.activity.run_mut() else { return };
        let text = saved_run::write(run);
        let mut work = SavedWork { storage: self.storage, pending: &mut self.model.services.pending };
        self.name = work.rename_run(old, &self.name, &text, &mut run.seen);
        self.set_open();
        self.storage.ask_to_persist();
    }

    fn save_closed_run(&mut self, name: &str, text: &str) {
        let position = self.model.services.pending.closing.iter().position(|(other, _)| other == name);
        let mut seen = match position {
            Some(position) => self.model.services.pending.closing.remove(position).1,
            // A program that makes this side effect by itself means to replace the run.
            None => self.load_run(name).as_deref().map(saved_run::hash_content),
        };
        let name = self.work().save_run(name, text, &mut seen);
        self.report(StorageReport::Closed(name));
    }

    fn keep_lecture(&mut self, runs: &[NamedRun], presents: bool) {
        let outcome = match self.work().add_runs(runs) {
            Some((names, _)) => Reply::Storage(StorageReport::LectureSaved { names, presents }),
            None => Reply::LectureStatus(phrase!("playlist.no_room").to_string()),
        };
        self.replies.push(Msg::Reply(Ticket::Page, outcome));
    }

    fn save_backup(&mut self) {
        if autosave::needs_saving(&self.model.page()) && self.model.surface.uses_storage() {
            self.save_open_run();
        }
        let text = backup::write(self.work().make_backup());
        self.report(StorageReport::BackupWritten(text));
    }

    /// Retries what is pending, and returns the replies. The new lists come before the replies that rely on them.
    fn finish(mut self) -> Vec<Msg> {
        for (old, new) in self.work().retry() {
            if old == self.name && self.is_open_version(&new) {
                self.name = new;
            }
        }
        let runs = self.work().load_all_runs();
        let mut lecture = self.work().load_lecture();
        lecture.retain(|item| item.run_name().is_none_or(|name| runs.contains_key(name)));
        self.model.services.pending.lecture_place = self.work().load_lecture_place();
        let listed = StorageReport::Listed {
            runs: describe_runs(&runs),
            lecture,
            students: Box::new(self.work().list_students()),
            is_available: self.storage.is_available(),
        };
        // An embed stores no runs, so its places need the texts that it has closed.
        if self.model.surface.uses_storage() {
            self.model.services.pending.texts = Rc::new(runs);
        }
        let moved = match self.is_reused {
            true => Some(Msg::Reply(Ticket::Page, Reply::Storage(StorageReport::Reused(self.name)))),
            false => (self.model.page().run_name().is_some_and(|open| open != self.name))
                .then_some(Msg::Reply(Ticket::Page, Reply::Storage(StorageReport::Moved(self.name)))),
        };
        moved
            .into_iter()
            .chain([Msg::Reply(Ticket::Page, Reply::Storage(listed))])
            .chain(self.replies)
            .collect()
    }
}
