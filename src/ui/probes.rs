//! Lets the tests of views reach what they know to be there.

use crate::ui::state::features::lessons::state::LessonState;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::run::Run;
use crate::ui::state::shell::model::Model;

pub(crate) trait Probes {
    fn run_page(&self) -> RunPage<'_>;

    fn run(&self) -> &Run {
        self.run_page().run
    }

    fn open_lesson(&self) -> &LessonState {
        self.run_page().lesson().expect("a lesson is open")
    }
}

impl Probes for Model {
    fn run_page(&self) -> RunPage<'_> {
        self.page().with_run().expect("the activity has a run")
    }
}
