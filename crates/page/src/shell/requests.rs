//! Lends parts of the model to a handler, and carries out what the handler has requested.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::features::be_a_server::state::Round;
use crate::features::lecture::state::{Lecture, OwnLecture};
use crate::features::lessons::attempt;
use crate::features::lessons::course::{Course, loading, progress_file};
use crate::features::lessons::state::LessonState;
use crate::features::puzzles::state::Puzzles;
use crate::features::real_servers::orders;
use crate::features::result_codes::state::Marking;
use crate::features::runs::pending;
use crate::features::runs::saving::save_closed_run;
use crate::features::write_the_rule::state::RuleSheet;
use crate::model::activity::{Activity, Role};
use crate::model::context::{Context, Request};
use crate::model::msg::Effect;
use crate::model::run::Run;
use crate::shell::model::Model;
use crate::shell::{actions, lessons, saving};

impl Model {
    #[inline(never)] // Otherwise each caller would grow by all the fields.
    fn split(&mut self) -> (&mut Activity, Context<'_>) {
        let cx = Context {
            visitor: &self.visitor,
            surface: &self.surface,
            services: &self.services,
            visit: &self.visit,
            lecture: &self.place.lecture,
            screen: &mut self.place.screen,
            effects: &mut self.effects,
            requests: &mut self.requests,
        };
        (&mut self.place.activity, cx)
    }

    /// Lends the activity to a handler, and then carries out the handler's requests.
    pub(super) fn with_activity<T>(&mut self, handle: impl FnOnce(&mut Activity, &mut Context) -> T) -> T {
        let (activity, mut cx) = self.split();
        let result = handle(activity, &mut cx);
        if activity.run_mut().is_some_and(Run::catch_up) {
            cx.save();
        }
        carry_out(self);
        result
    }

    pub(super) fn with_context<T>(&mut self, handle: impl FnOnce(&mut Context) -> T) -> T {
        self.with_activity(|_, cx| handle(cx))
    }

    /// Lends the selection to a handler that also works without a run.
    pub(super) fn with_selection(&mut self, handle: impl FnOnce(&mut Option<Selection>, &mut Context)) {
        self.with_activity(|activity, cx| {
            handle(activity.run_mut().map_or(&mut None, |run| &mut run.selection), cx)
        });
    }

    /// Lends the run to a handler. Returns `None`, and does nothing, if the activity has no run.
    pub fn try_with_run<T>(
        &mut self,
        handle: impl FnOnce(&mut Run, &mut Role, &mut Context) -> T,
    ) -> Option<T> {
        self.with_activity(|activity, cx| match activity {
            Activity::Run(run, role) => Some(handle(run, role, cx)),
            Activity::Loading(_)
            | Activity::Connecting
            | Activity::Puzzle(_)
            | Activity::Practice(_)
            | Activity::Rule(_) => None,
        })
    }

    pub fn with_run(&mut self, handle: impl FnOnce(&mut Run, &mut Role, &mut Context)) {
        self.try_with_run(handle);
    }

    /// Lends the course to a handler. Until the handler returns, its context shows the course as it was before.
    pub(super) fn with_course(&mut self, handle: impl FnOnce(&mut Rc<Course>, &mut Context)) {
        let mut course = self.visitor.course.clone();
        handle(&mut course, &mut self.split().1);
        self.visitor.course = course;
        carry_out(self);
    }

    /// Like [`Model::with_course`], for the table of result codes.
    pub(super) fn with_marking(&mut self, handle: impl FnOnce(&mut Marking, &mut Context)) {
        let mut marking = self.visitor.marking.clone();
        handle(&mut marking, &mut self.split().1);
        self.visitor.marking = marking;
        carry_out(self);
    }

    /// Like [`Model::with_course`], for the place's part in a lecture and the visitor's own lecture.
    pub(super) fn with_lecture<T>(
        &mut self,
        handle: impl FnOnce(&mut Lecture, &mut OwnLecture, &mut Context) -> T,
    ) -> T {
        let mut lecture = self.place.lecture.clone();
        let mut own = self.visitor.lecture.clone();
        let result = handle(&mut lecture, &mut own, &mut self.split().1);
        self.place.lecture = lecture;
        self.visitor.lecture = own;
        carry_out(self);
        result
    }

    /// Lends the open table to a handler; does nothing in any other activity.
    pub(super) fn with_puzzle(&mut self, handle: impl FnOnce(&mut Puzzles, &mut Context)) {
        self.with_activity(|activity, cx| {
            if let Activity::Puzzle(open) = activity {
                handle(Rc::make_mut(open), cx);
            }
        });
    }

    /// Lends the open round to a handler; does nothing in any other activity.
    pub(super) fn with_round(&mut self, handle: impl FnOnce(&mut Round, &mut Context)) {
        self.with_activity(|activity, cx| {
            if let Activity::Practice(round) = activity {
                handle(Rc::make_mut(round), cx);
            }
        });
    }

    /// Lends the open rule to a handler; does nothing in any other activity.
    pub(super) fn with_rule(&mut self, handle: impl FnOnce(&mut RuleSheet, &mut Context)) {
        self.with_activity(|activity, cx| {
            if let Activity::Rule(sheet) = activity {
                handle(Rc::make_mut(sheet), cx);
            }
        });
    }

    /// Lends the open lesson to a handler; does nothing outside lessons. A lesson that is loading gets a new run, which it
    /// keeps only if the handler has put a step into it.
    pub(super) fn with_lesson(&mut self, handle: impl FnOnce(&mut Rc<LessonState>, &mut Run, &mut Context)) {
        self.with_activity(|activity, cx| {
            let was_loading = activity.begin_lesson(cx);
            if let Activity::Run(run, Role::Lesson(lesson)) = activity {
                handle(lesson, run, cx);
                if was_loading && (lesson.error().is_some() || !lesson.is_loaded()) {
                    *activity = Activity::Loading(lesson.clone());
                }
            }
        });
    }
}

/// Carries out the waiting requests, in order.
fn carry_out(model: &mut Model) {
    if !model.requests.is_empty() {
        std::mem::take(&mut model.requests).into_iter().for_each(|request| carry_out_one(model, request));
    }
}

fn carry_out_one(model: &mut Model, request: Request) {
    match request {
        Request::Go(to) => _ = model.go(to),
        Request::Open(activity) => _ = model.open(activity),
        Request::SetAside(earlier) => set_aside(model, earlier),
        Request::Act(action) => actions::act(model, action),
        Request::PassOn(direction) => _ = model.place.lecture.pass_on(direction),
        Request::EditLecture(edit) => {
            model.services.pending.edits.push(edit);
            model.request_storage(pending::Request::Refresh);
        }
        Request::KeepWithDeletedRun(position, item) => {
            let deleted = &mut model.services.pending.deleted;
            if let Some(run) = deleted.iter_mut().rfind(|run| item.run_name() == Some(&run.name)) {
                run.items.insert(run.items.partition_point(|(other, _)| *other < position), (position, item));
            }
        }
        Request::ChooseWords(has_paper_words) => {
            model.visitor.wants_paper_words = Some(has_paper_words);
            model.effects.push(Effect::SavePreferences);
        }
        Request::Save => saving::schedule_save(model),
        Request::SaveClosed(run) => save_closed_run(
            &mut model.services.pending,
            &mut model.visitor.saved_runs,
            &mut model.effects,
            run,
        ),
        Request::Storage(request) => model.request_storage(request),
        Request::Remember(line) => model.visitor.input_history.add(&line),
        Request::Order(statement) => {
            if let Some(live) = &mut model.services.live {
                orders::send(live, statement);
            }
        }
        Request::EndPresenting => model.set_presenting(false),
        Request::ForgetRedo => model.visit.forget_redo(),
        Request::Fetch(file) => {
            if let Some(text) = model.with_context(|cx| loading::fetch(cx, &file)) {
                lessons::receive_file(model, &file, text);
            }
        }
        Request::FetchIndex => model.with_course(loading::request_index),
        Request::KeepAttempt(key, run) => Rc::make_mut(&mut model.visitor.course).keep_attempt(key, run),
        Request::ResumeAttempt => model.with_run(attempt::resume),
        Request::Record(achievement) => {
            Rc::make_mut(&mut model.visitor.course).record(achievement);
            progress_file::save(&mut model.effects, &model.visitor.course);
        }
    }
}

/// Moves on from `earlier` to the open activity, so that Back returns to `earlier`. If `earlier` can't be left, it stays open.
fn set_aside(model: &mut Model, earlier: Activity) {
    let later = std::mem::replace(&mut model.place.activity, earlier);
    let notice = model.place.screen.notice.take();
    if model.open(later) {
        model.place.screen.notice = notice;
        saving::schedule_save(model);
    }
}
