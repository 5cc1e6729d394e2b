//! Puts the open activity's stops into the list of a lecture's items.

use crate::base::direction::Direction;
use crate::features::demo::editor;
use crate::features::demo::state::DemoAction;
use crate::features::guide::stops::state::{Control, Stop, Stops};
use crate::features::lecture::items;
use crate::features::lecture::plan;
use crate::features::lecture::state::LectureAction;
use crate::features::lessons::place::AnswerState;
use crate::features::lessons::state::LoadState;
use crate::features::puzzles::state::Disclosure;
use crate::features::story::notes;
use crate::features::write_the_rule::state::Outcome;
use crate::lesson::data::Part;
use crate::model::action::{Action, PageAction};
use crate::model::layout::LibraryTab;
use crate::model::page::Page;
use crate::words::language::{phrase, scenario_text};

const OPEN_EDITOR: Action = Action::Page(PageAction::OpenLibrary(LibraryTab::Runs));

/// Returns *Add to lecture* for what is on the screen, or the way to the lecture that has it already.
pub fn offer_to_add(page: &Page) -> Option<Control<Action>> {
    let item =
        items::find_shown(page).filter(|_| page.surface.offers_detours() && page.visitor.locks.is_empty())?;
    Some(match item.find_in(page.visitor.lecture.items()) {
        Some(_) => Control::new(phrase!("lecture.added").text(), OPEN_EDITOR),
        None => Control::new(phrase!("lecture.add").text(), LectureAction::Add(item).into()),
    })
}

/// Lists the lecture's items; empty outside a lecture.
pub(super) fn list_items(page: &Page) -> Vec<Stop<Action>> {
    let Some(current) = page.lecture_position() else { return Vec::new() };
    let mut list = Vec::new();
    for (position, item) in page.lecture_list().iter().enumerate() {
        let jump = LectureAction::Jump(position, Direction::Onward);
        let time = if page.lecture.plan().is_some() { plan::start_time(position) } else { "" };
        list.push(Stop {
            result: (time, time),
            ..stop(&items::describe(page, item), position == current, jump)
        });
    }
    list
}

/// Lists the headings between the items of a plan; empty outside a plan.
pub(super) fn list_topics(page: &Page) -> Vec<(usize, String)> {
    let lessons =
        if let LoadState::Here(index) = page.visitor.course.index() { &index.lessons[..] } else { &[] };
    page.lecture.plan().map(|minutes| plan::list_topics(minutes, lessons)).unwrap_or_default()
}

/// Turns an activity's stops into those of the lecture's item at this position.
pub(super) fn adapt(page: &Page, stops: &mut Stops<Action>, position: usize) {
    let all = page.lecture_list().len();
    let counter = match page.lecture.plan() {
        Some(minutes) => phrase!("lesson.plan", minutes = u32::from(minutes), n = position + 1, all = all),
        None => phrase!("lecture.counter", n = position + 1, all = all),
    };
    // A step shows its own title.
    let is_step = page.lesson().is_some_and(|lesson| lesson.is_in_lecture());
    stops.title = if is_step { counter.to_string() } else { format!("{counter} · {}", stops.title) };
    stops.summary.clear();
    if let Some(both) = page.comparison_shown() {
        let player = &both.original().players[0];
        let passed = notes::in_run(player).filter(|(at, _)| *at <= player.time_and_event_count()).count();
        let captions = notes::in_run(player).map(|(_, text)| scenario_text(text));
        stops.list.clear();
        for (number, title) in [phrase!("stops.beginning").text()].into_iter().chain(captions).enumerate() {
            stops.list.push(stop(title, number == passed, LectureAction::GoToComparedStop(number)));
        }
        stops.position = (stops.list.len() > 1).then_some((passed + 1, stops.list.len()));
        stops.extras.clear();
    } else if is_step || page.shows_puzzles() {
        stops.position.take_if(|_| is_step);
        stops.list = list_question_and_answer(page, position);
    } else if page.surface.is_presenting && page.with_run().is_some_and(|page| editor::is_offered(&page)) {
        for marked in page.run().into_iter().flat_map(editor::list_marked_stops) {
            if let Some(stop) = stops.list.get_mut(marked) {
                stop.result = ("⚠\u{fe0e}", phrase!("demo.check").text());
            }
        }
        stops.extras.push(Control::new(phrase!("demo.edit").text(), Action::Demo(DemoAction::Open)));
    }
    if !page.surface.offers_detours() {
        return;
    }
    if stops.extras.iter().all(|extra| extra.msg != Some(Action::Page(PageAction::OpenNotes))) {
        stops.extras.push(Control::new(phrase!("lesson.notes").text(), Action::Page(PageAction::OpenNotes)));
    }
    stops.extras.push(match page.lecture.plan() {
        Some(minutes) => {
            Control::new(phrase!("lecture.copy").text(), LectureAction::CopyPlan(minutes).into())
        }
        None => Control::new(phrase!("lecture.edit").text(), OPEN_EDITOR),
    });
}

/// Lists the two stops of a question, a task, a case or a puzzle; empty for a step that asks nothing.
fn list_question_and_answer(page: &Page, position: usize) -> Vec<Stop<Action>> {
    if page.lesson().and_then(|lesson| lesson.step()).is_some_and(|step| matches!(step.part, Part::Read)) {
        return Vec::new();
    }
    let of_case = page.practice().and_then(|round| round.asked()).map(|asked| asked.disclosure);
    let is_answered = match of_case.or(page.puzzles().map(|open| open.progress())) {
        Some(disclosure) => disclosure != Disclosure::Hidden,
        None if let Some(sheet) = page.rule_sheet() => {
            *sheet.outcome(&page.visitor.course) != Outcome::Unchecked
        }
        None => page
            .lesson()
            .is_some_and(|open| open.at().answer != AnswerState::Open || open.at().reached.is_some()),
    };
    vec![
        stop(
            phrase!("lecture.question").text(),
            !is_answered,
            LectureAction::Jump(position, Direction::Onward),
        ),
        stop(phrase!("lecture.answer").text(), is_answered, LectureAction::Jump(position, Direction::Back)),
    ]
}

fn stop(title: &str, is_current: bool, open: LectureAction) -> Stop<Action> {
    Stop { title: title.into(), result: ("", ""), is_current, open: open.into() }
}
