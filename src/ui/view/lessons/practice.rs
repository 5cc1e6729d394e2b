//! The library's tab for practice: *Be a server*, *Write the rule*, the course's missed questions, and the log puzzles.

use yew::prelude::*;

use crate::decide::Mastery;
use crate::ui::state::features::be_a_server::state::PracticeAction;
use crate::ui::state::features::lessons::LoadState;
use crate::ui::state::features::lessons::course::{Course, Review};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::be_a_server::skills;
use crate::ui::view::button::button;
use crate::ui::view::lessons::review::draw_question;
use crate::ui::view::practice_styles::use_stylesheet;
use crate::ui::view::puzzles;
use crate::ui::view::write_the_rule;
use crate::words::language::phrase;

pub(crate) fn view(course: &Course, send: &Callback<Msg>) -> Html {
    let practice = course.practice();
    let right = practice.puzzles.values().filter(|is_right| **is_right).count();
    html! {
        <LibraryTab send={send.clone()}>
            <section>{ rounds(&practice.mastery, send) }</section>
            <section>
                { write_the_rule::section(&practice.rules, send) }
                <h2>{ phrase!("practice.missed").text() }</h2>
                { missed(course, send) }
                <h2>{ phrase!("puzzle.title").text() }</h2>
                <p>{ phrase!("puzzle.invitation").text() }</p>
                <p class="row">
                    { puzzles::links() }
                    if !practice.puzzles.is_empty() { <span>{ phrase!("decide.score", n = right, all = practice.puzzles.len()).to_string() }</span> }
                </p>
            </section>
        </LibraryTab>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    children: Html,
    send: Callback<Msg>,
}

/// Asks for the missed questions when it is mounted, and draws its content once the stylesheet has loaded.
#[component]
fn LibraryTab(Props { children, send }: &Props) -> Html {
    let (stylesheet, is_styled) = use_stylesheet();
    let send = send.clone();
    use_effect_with((), move |()| send.emit(PracticeAction::LoadMissed.into()));
    html! { <>{ stylesheet }if is_styled { <div class="lesson-list practice">{ children.clone() }</div> }</> }
}

fn rounds(mastery: &Mastery, send: &Callback<Msg>) -> Html {
    html! {
        <>
            <h2>{ phrase!("decide.title").text() }</h2>
            <p>{ phrase!("decide.about").text() }</p>
            <p class="row">
                { button("btn primary", phrase!("decide.start").text(), PracticeAction::Start(None).into(), send) }
            </p>
            { skills::advice(mastery, send) }
            { skills::list(mastery, send) }
        </>
    }
}

fn missed(course: &Course, send: &Callback<Msg>) -> Html {
    let questions = course.list_missed();
    let lessons = &course.review_state().lessons;
    // Imported progress may name a lesson that this course lacks.
    let is_listed = |id: &String| match course.index() {
        LoadState::Here(index) => index.lessons.iter().any(|listed| listed.id == *id),
        LoadState::Not | LoadState::Coming | LoadState::Failed(_) => true,
    };
    let has_failed =
        lessons.iter().any(|(id, lesson)| matches!(lesson, LoadState::Failed(_)) && is_listed(id));
    let draw = |review: &Review| {
        html! {
            <li>
                <ActionButton msg={Action::from(review.ask_again())} send={send.clone()}><small>{ &review.lesson.title }</small>{ draw_question(review) }</ActionButton>
            </li>
        }
    };
    html! {
        <>
            if let Some(first) = questions.first() {
                <p class="row">{ button("btn", phrase!("practice.ask_all").text(), first.ask_again().into(), send) }</p>
                <ul class="missed">{ for questions.iter().map(draw) }</ul>
            } else if lessons.values().any(|lesson| matches!(lesson, LoadState::Coming)) {
                <p class="loading">{ phrase!("course.loading_lessons").text() }</p>
            } else if !has_failed {
                <p>{ phrase!("practice.none_missed").text() }</p>
            }
            if has_failed {
                <p class="row">{ phrase!("course.lessons_didnt").text() }{ button("btn", phrase!("course.try_again").text(), PracticeAction::LoadMissed.into(), send) }</p>
            }
        </>
    }
}
