//! Creates the model when the page loads.

use std::rc::Rc;

use crate::features::chart;
use crate::features::commands::console::state::InputHistory;
use crate::features::history;
use crate::features::lessons::course::Course;
use crate::features::runs::pending::Request;
use crate::features::runs::state::SavedRuns;
use crate::lesson::view::View;
use crate::model::activity::{Activity, PlaceId, Role};
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::surface::Surface;
use crate::model::visit::{Place, Visit};
use crate::model::visitor::Visitor;
use crate::shell::model::{Model, StartupInput};
use crate::shell::runs::opening;
use crate::shell::visit::address;
use crate::shell::visit::reload::{self, TabMemory};

impl Model {
    /// Creates the model as the page loads. It opens the place that the tab remembers, or else the URL, or else the last
    /// saved run, or else a new cluster of five servers.
    ///
    /// The places of this visit get ids from `first_place` on.
    pub fn start(input: StartupInput, first_place: PlaceId, memory: Option<&TabMemory>) -> Model {
        let mut model = Model::blank(first_place, &input);
        if memory.is_some_and(|memory| reload::restore(&mut model, memory)) {
            address::accept(&mut model, &input.fragment);
        } else {
            let is_first_visit = input.runs.is_empty() && !model.visitor.course.review_state().is_returning;
            model.with_run(|run, _, _| {
                if input.fragment.is_empty() {
                    run.guide.begin_idle_time(is_first_visit && !input.has_seen_example);
                }
            });
            input
                .panes
                .iter()
                .find_map(Pane::tool)
                .into_iter()
                .for_each(|tool| model.place.screen.open_tool(tool));
            model.with_run(|run, role, cx| opening::resume(run, role, cx, input.left_open));
            if !input.returns && model.activity().run().is_some_and(|run| !run.branches.all.is_empty()) {
                model.with_run(opening::leave_abandoned_what_if);
            }
            if !input.fragment.is_empty() {
                address::open_first(&mut model, &input.fragment, input.returns);
            }
            memory.into_iter().for_each(|memory| reload::restore_first_version(&mut model, memory));
            if let Some(picture) = input.panes.picture() {
                model.show_requested_picture(picture);
            }
        }
        if model.surface.uses_storage() && (memory.is_some() || !model.visitor.saved_runs.all.is_empty()) {
            model.request_storage(Request::Refresh);
        }
        model.with_run(|run, role, cx| {
            input.close_up.into_iter().for_each(|server| run.step_inside(cx.screen).open(server));
            run.warnings.sync(&run.timeline, &mut run.commands, cx);
            chart::sync(run, role, cx, None);
            history::sync(run, role, cx, None);
            run.inside.sync(&run.timeline, run.selection, role, cx.screen, None);
        });
        model
    }

    fn show_requested_picture(&mut self, picture: Pane) {
        self.place.screen.open.set(picture, true);
        // Act as if a lesson had already chosen the ring. The picture then stays until the lesson chooses another view.
        if self.page().lesson().is_some() {
            self.place.screen.lesson_view = Some(View::Ring);
        }
    }

    /// Creates the model of a fresh cluster.
    fn blank(first_place: PlaceId, input: &StartupInput) -> Model {
        let visitor = Visitor {
            preferences: input.preferences,
            course: Rc::new(Course::of_student(
                input.student,
                &input.progress,
                input.daily_challenge.clone(),
            )),
            saved_runs: SavedRuns { all: input.runs.clone() },
            input_history: InputHistory { lines: input.history.clone() },
            wants_paper_words: input.wants_paper_words,
            text_size: input.text_size,
            ..Visitor::default()
        };
        let surface = Surface {
            is_embedded: input.embedded,
            has_dark_system: input.dark_system,
            reduces_motion: input.reduced_motion,
            ..Surface::default()
        };
        let services = input.services.clone();
        let mut run = Box::new(Run::fresh());
        run.fit(&visitor, &surface, &services);
        Model {
            visitor,
            surface,
            services,
            place: Place::new(Activity::Run(run, Role::FreePlay)),
            visit: Visit::new(first_place),
            effects: Vec::new(),
            requests: Vec::new(),
            last_key: None,
        }
    }
}
