//! What the top bar says about the open activity: its name, its stops, and where the way back leads.

use super::lecture;
use crate::features::demo::editor;
use crate::features::guide::stops::state::{Control, Stop, Stops};
use crate::features::lecture::state::LectureAction;
use crate::features::runs::state::show_name;
use crate::features::story::action::StoryAction;
use crate::features::story::find_way_back;
use crate::model::action::{Action, LeaveAction};
use crate::model::activity::{Role, Story};
use crate::model::page::{Page, RunPage};
use crate::stored::bookmark::Kind;
use crate::words::language::{Phrase, phrase, scenario_text};

/// The open activity in the top bar.
#[derive(Clone, Debug, PartialEq)]
pub struct Heading {
    /// Its control `leave` is the way back.
    pub stops: Stops<Action>,
    /// The way back in a word or two, for a narrow bar.
    pub destination: &'static str,
    pub is_what_if: bool,
    /// The lecture's items; empty outside a lecture. `stops` then belongs to the current item.
    pub items: Vec<Stop<Action>>,
    /// The headings between the items, each with the position of the item under it.
    pub topics: Vec<(usize, String)>,
}

/// Returns the heading; `None` in free play, where the top bar has the page's name.
pub fn of(page: &Page) -> Option<Heading> {
    let has_left_story = match page.comparison_shown() {
        Some(both) => both.what_if.is_some(),
        None => page.with_run().and_then(|page| find_way_back(&page)).is_some(),
    };
    let is_what_if = has_left_story && page.surface.shows_branches();
    match super::current(page) {
        None if !is_what_if && !page.lecture.is_on() => None,
        stops => Some(describe(page, stops, is_what_if)),
    }
}

fn describe(page: &Page, stops: Option<Stops<Action>>, is_what_if: bool) -> Heading {
    let resume = Action::Story(StoryAction::Resume);
    let mut stops = stops.unwrap_or_else(|| Stops {
        title: page.with_run().map(|page| name_story(&page)).unwrap_or_default(),
        ..super::untitled(resume.clone())
    });
    let changes_place = match &stops.leave.msg {
        Some(Action::Leave(LeaveAction::Scenario)) => {
            page.role().is_some_and(Role::is_built_in_story) || page.is_run_of_figure_2()
        }
        msg => *msg == Some(Action::Leave(LeaveAction::Course)),
    };
    let mut destination = stops.leave.label;
    if let Some(role) = page.role().filter(|_| is_what_if) {
        let (label, name) = name_story_left(role);
        // The list of a lesson's steps still leads out of the lesson.
        if changes_place {
            stops.extras.push(Control { label: name_way_back(page).0.text(), ..stops.leave });
        }
        stops.extras.extend(page.with_run().and_then(|page| editor::offer_to_keep_what_if(&page)));
        stops.leave = Control::new(label.text(), resume);
        destination = name.text();
    } else if changes_place {
        let (label, name) = name_way_back(page);
        stops.leave.label = label.text();
        destination = name.text();
    } else if page.lecture.is_on() {
        stops.leave = Control::new(phrase!("lesson.finish").text(), LectureAction::Finish.into());
        destination = stops.leave.label;
    }
    match page.lecture_position() {
        Some(position) => lecture::adapt(page, &mut stops, position),
        // A narrow bar has no room for this button.
        None => stops.extras.extend(lecture::offer_to_add(page)),
    }
    Heading {
        stops,
        destination,
        is_what_if,
        items: lecture::list_items(page),
        topics: lecture::list_topics(page),
    }
}

fn name_story(page: &RunPage) -> String {
    match page.role {
        Role::Story(Story::Scenario(scenario)) => scenario_text(scenario.title).into(),
        Role::Story(Story::Situation(example)) => example.title(),
        Role::Story(Story::Mistake(_) | Story::Solution | Story::Demo)
        | Role::FreePlay
        | Role::Lesson(_)
        | Role::Live => show_name(&page.run.name),
    }
}

/// Returns the long and the short label of the way back from a "what if".
fn name_story_left(role: &Role) -> (Phrase, Phrase) {
    if role.lesson().is_some() {
        (phrase!("back.lesson"), phrase!("back.lesson.short"))
    } else if role.is_built_in_story() && !role.is_solution() {
        (phrase!("back.scenario"), phrase!("back.scenario.short"))
    } else {
        (phrase!("stops.resume"), phrase!("back.story.short"))
    }
}

/// Returns the long and the short label of the way back to the place before, or else to the visitor's own run.
fn name_way_back(page: &Page) -> (Phrase, Phrase) {
    let visit = page.visit;
    match visit.way_back() {
        _ if page.role().is_some_and(Role::is_solution) => (phrase!("codes.back"), phrase!("codes.marks")),
        _ if visit.figure_2_row().is_some() => (phrase!("back.figure_2"), phrase!("back.figure_2.short")),
        None | Some(Kind::FreePlay | Kind::Demo) => (phrase!("back.run"), phrase!("back.run.short")),
        Some(Kind::Scenario(_) | Kind::Situation(_) | Kind::Mistake(_)) => {
            (phrase!("back.scenario"), phrase!("back.scenario.short"))
        }
        Some(Kind::Solution) => (phrase!("stops.resume"), phrase!("back.story.short")),
        Some(Kind::Course) => (phrase!("back.lesson"), phrase!("back.lesson.short")),
        Some(Kind::Puzzles) => (phrase!("puzzle.back"), phrase!("back.puzzle.short")),
        Some(Kind::Decide) => (phrase!("decide.back"), phrase!("decide.back.short")),
        Some(Kind::WrittenRule) => (phrase!("written.back"), phrase!("written.back.short")),
        Some(Kind::Live) => (phrase!("back.live"), phrase!("live.real_servers")),
    }
}
