//! The buttons with which students share a browser.

use yew::prelude::*;

use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::state::HandInAction;
use crate::ui::state::features::lessons::student::OtherStudent;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;
use crate::words::language::phrase;

/// Draws the button that starts afresh, and one for each other student's work. Draws nothing in an unused browser,
/// or if a learning platform says who the student is.
pub(super) fn view(course: &Course, send: &Callback<Msg>) -> Html {
    let switch =
        |label: String, id| button("btn quiet", &label, HandInAction::SwitchStudent(id).into(), send);
    html! {
        if course.sender().is_none() && (course.has_work() || !course.other_students().is_empty()) {
            <p class="row students">
                if course.has_work() { { switch(phrase!("students.afresh").to_string(), None) } }
                { for course.other_students().iter().map(|student| switch(describe(student), Some(student.id))) }
            </p>
        }
    }
}

fn describe(OtherStudent { id, name, solved }: &OtherStudent) -> String {
    match name {
        Some(name) => phrase!("students.continue", name = name, n = *solved).to_string(),
        None => phrase!("students.continue_unnamed", number = id.saturating_add(1), n = *solved).to_string(),
    }
}
