//! Draws the diagrams of a printable lesson. Each step that the app shows in the History view gets a diagram of the run
//! up to that step.

use crate::diagram::svg::{self, Paint};
use crate::diagram::{Level, draw_events};
use crate::lesson::read::{Lesson, Part};
use crate::lesson::stage::begins_new_run;
use crate::lesson::view::View;
use crate::lesson::{Passage, Stage};
use crate::recording::Player;
use crate::sim::event::EventId;
use crate::words::language::current::select_paper_words;

/// The levels of detail to try, each with the greatest width in pixels at which its diagram is still readable in print.
const MAX_WIDTHS: [(Level, i32); 3] = [(Level::Steps, 900), (Level::Outline, 900), (Level::Sketch, 1_100)];

/// The two diagrams of a lesson's step, as HTML. A string is empty if the step doesn't have that diagram.
#[derive(Default)]
pub(super) struct Diagrams {
    /// `shown` is the run after the step's own script. `answered` is the run after the step's answer or solution.
    pub shown: String,
    pub answered: String,
}

/// Returns the figures of each step.
pub(super) fn draw(lesson: &Lesson) -> Vec<Diagrams> {
    let choice = |step: &crate::lesson::read::Step| Some(step.view.as_ref()?.view);
    let last = lesson.steps.iter().rposition(|step| choice(step) == Some(View::History));
    let (mut stage, mut view, mut count) = (Stage::default(), View::Ring, 0);
    let mut all = Vec::new();
    for (nth, step) in lesson.steps.iter().enumerate() {
        view = choice(step).unwrap_or(view);
        let answer = match &step.part {
            Part::Ask(ask) => Some(&ask.reveal),
            Part::Do(task) => Some(&task.solution),
            Part::Read | Part::Challenge(_) => None,
        };
        let is_needed = view == View::History || Some(nth) < last;
        let mut play = |script: Option<&Passage>, is_question: bool| {
            let script = script.filter(|_| is_needed)?;
            let before = if begins_new_run(&script.text) { 0 } else { stage.events().len() };
            stage.allow_violations();
            // Errors in the script are ignored here, because `lesson check` reports them.
            stage.play(script);
            count += 1;
            let paint =
                Paint { prefix: format!("figure-{count}-"), hides_verdicts: is_question, ..Paint::print() };
            (view == View::History && stage.events().len() > before)
                .then(|| draw_run(&stage, before, lesson, &paint))?
        };
        let shown = play(step.show.as_ref(), matches!(step.part, Part::Ask(_))).unwrap_or_default();
        all.push(Diagrams { shown, answered: play(answer, false).unwrap_or_default() });
    }
    all
}

/// Draws the whole run. If that diagram is too wide, leaves out the first `before` events, which belong to earlier
/// scripts. Returns `None` if the rest can't be drawn either.
fn draw_run(stage: &Stage, before: usize, lesson: &Lesson, paint: &Paint) -> Option<String> {
    let (player, last) = (Player::open(stage.recording()).ok()?, EventId(stage.events().len() as u64));
    select_paper_words(!lesson.for_beginners);
    let draw = |first: usize| {
        draw_events(&player, EventId(first as u64)..=last, &MAX_WIDTHS, !lesson.for_beginners, paint).ok()
    };
    let document = draw(0).or_else(|| draw(before)).map(|drawing| svg::document(&drawing));
    select_paper_words(false);
    Some(format!("<figure class=\"diagram\">{}</figure>\n", document?))
}
