//! What a lesson still needs to count, with a button for each missing step.

use yew::prelude::*;

use crate::lesson::data::StepSummary;
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::features::lessons::remaining::{Remaining, find};
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::view::lessons::{Props, button};
use crate::words::language::phrase;

pub(super) fn view(Props { lesson_state, course, send, .. }: &Props) -> Html {
    let open = |step: &StepSummary| {
        let link = Link::lesson(&lesson_state.link().file, Some(&step.id));
        button(send, "", step.title.clone(), LessonAction::Open(link))
    };
    match find(lesson_state, course) {
        Remaining::Nothing => Html::default(),
        Remaining::ThisStep => html! { <p class="facts">{ phrase!("lesson.remaining.later").text() }</p> },
        Remaining::Steps(steps) => html! {
            <div class="remaining">
                <p>{ phrase!("lesson.remaining").text() }</p>
                <p class="row">{ for steps.into_iter().map(open) }</p>
            </div>
        },
    }
}
