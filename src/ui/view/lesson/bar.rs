//! Navigation in a lesson: its name and progress at the top, *Back* and *Next* at the bottom. Neither scrolls.

use yew::prelude::*;

use crate::ui::state::lesson::data::{Lesson, Part};
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::progress::StepOutcome;
use crate::ui::state::lesson::{AnswerState, LessonMsg, LessonState, LoadState, steps};
use crate::ui::state::msg::Msg;
use crate::ui::state::types::plan::Plan;
use crate::ui::view::lesson::button;

/// Draws the name of what is open, the button that closes it, and a lesson's steps.
pub fn top_bar(learning: &LessonState, send: &Callback<Msg>) -> Html {
    let lesson = learning.lesson.as_ref().filter(|_| !learning.is_review);
    let list = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::List));
    let leave = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::Leave));
    let notes = send.reform(|_: MouseEvent| Msg::OpenNotes);
    html! {
        <div class="lesson-top">
            if lesson.is_some() {
                <button class="btn plain lesson-name" aria-expanded={learning.listed.to_string()} title="List all steps" onclick={list}>
                    { name(learning) }
                </button>
                <button class="btn plain notes-of" title="Speaker's notes, in a second window" onclick={notes}>{ "Notes" }</button>
            } else {
                <p class="lesson-name">{ name(learning) }</p>
            }
            if learning.link.is_some() {
                <label class="btn plain show-logs"><input type="checkbox" />{ "Log and data" }</label>
            }
            <button class="btn plain leave" aria-label="All lessons" onclick={leave}><span>{ "All lessons" }</span></button>
            if let Some(lesson) = lesson {
                if learning.plan.is_none() {
                    <ol class="dots">{ for (0..lesson.steps.len()).map(|position| step_dot(learning, lesson, position)) }</ol>
                }
                if learning.listed { { step_titles(learning, lesson) } }
            }
        </div>
    }
}

fn name(learning: &LessonState) -> String {
    match (&learning.lesson, &learning.sheet) {
        _ if let Some(plan) = learning.plan => {
            format!("{}-minute plan · {} of {}", plan.minutes, plan.position + 1, plan.count)
        }
        (Some(lesson), _) if learning.is_review => format!("One more try: {}", lesson.title),
        (Some(lesson), _) => {
            let listed = if let LoadState::Here(index) = &learning.index { &index.lessons[..] } else { &[] };
            let position = listed.iter().position(|listed| listed.id == lesson.id);
            position.map_or_else(
                || lesson.title.clone(),
                |position| format!("Lesson {}: {}", position + 1, lesson.title),
            )
        }
        (None, Some(sheet)) => {
            let kind = match learning.daily_challenge().filter(|daily| daily.id == sheet.challenge.id) {
                Some(daily) if daily.breaks_rule => "Today's rule to break",
                Some(_) => "Today's challenge",
                None => "Challenge",
            };
            format!("{kind} · level {} of 5", sheet.challenge.level)
        }
        (None, None) => "Learn".into(),
    }
}

/// Draws the navigation buttons. The forward button is highlighted once the step is done.
pub fn view(learning: &LessonState, send: &Callback<Msg>) -> Html {
    if let Some(plan) = learning.plan {
        return plan_bar(plan, send);
    }
    let (Some(lesson), Some(step)) = (&learning.lesson, learning.step()) else { return html! {} };
    let at = &learning.at;
    let is_done = match step.part {
        Part::Read => true,
        Part::Ask(_) => matches!(at.answer, AnswerState::Told(..)),
        Part::Do(_) | Part::Challenge(_) => matches!(at.reached, Some(Ok(_))),
    };
    let (word, onward) = if learning.is_review {
        ("Done", LessonMsg::Leave)
    } else if at.step + 1 < lesson.steps.len() {
        (if is_done { "Next step" } else { "Skip this step" }, LessonMsg::Next)
    } else if steps::next_lesson(learning).is_some() {
        ("Next lesson", LessonMsg::Next)
    } else {
        ("Finish", LessonMsg::Leave)
    };
    let back = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::Back));
    html! {
        <nav class="lesson-bar" aria-label="Steps">
            if learning.is_review {
                { button(send, "plain", "Open the lesson", LessonMsg::Step(at.step)) }
            } else {
                <button class="btn plain" disabled={at.step == 0} title="Previous step (B)" onclick={back}>{ "Back" }</button>
                { take_over_button(learning, send) }
            }
            { button(send, if is_done { "onward primary" } else { "onward plain" }, word, onward) }
        </nav>
    }
}

/// Draws the buttons that do what a clicker does in a plan.
fn plan_bar(plan: Plan, send: &Callback<Msg>) -> Html {
    html! {
        <nav class="lesson-bar" aria-label="Steps">
            { button(send, "plain", "Back", LessonMsg::Back) }
            if plan.position + 1 == plan.count { <span class="over">{ "The last step" }</span> }
            { button(send, "onward primary", "Next", LessonMsg::Next) }
        </nav>
    }
}

/// Draws the button that makes the step's run the learner's own, or returns to the step.
fn take_over_button(learning: &LessonState, send: &Callback<Msg>) -> Html {
    let (word, title, learn) = match learning.at.away {
        true => ("Come back", "Back to the step, as it was", LessonMsg::ComeBack),
        false => ("Experiment", "Do what you like with this cluster. You can come back", LessonMsg::TakeOver),
    };
    let press = send.reform(move |_: MouseEvent| Msg::Learn(learn.clone()));
    html! { <button class="btn plain own" {title} onclick={press}>{ word }</button> }
}

fn step_link(lesson: &Lesson, position: usize) -> String {
    Link::lesson(&lesson.id, Some(&lesson.steps[position].id)).fragment()
}

fn step_status(learning: &LessonState, lesson: &Lesson, position: usize) -> (&'static str, &'static str) {
    match learning.progress.of(&lesson.id, &lesson.steps[position].id) {
        None => ("", ""),
        Some(StepOutcome::Seen) => ("seen", ", seen"),
        Some(StepOutcome::Wrong) => ("seen wrong", ", your guess was wrong"),
        Some(StepOutcome::Right) => ("seen correct", ", right"),
    }
}

fn step_dot(learning: &LessonState, lesson: &Lesson, position: usize) -> Html {
    let is_here = learning.at.step == position;
    let (class, text) = step_status(learning, lesson, position);
    let title = format!("Step {}: {}{text}", position + 1, lesson.steps[position].title);
    html! {
        <li key={position}>
            <a {class} href={step_link(lesson, position)} aria-current={is_here.then_some("step")} aria-label={title.clone()} {title}></a>
        </li>
    }
}

fn step_titles(learning: &LessonState, lesson: &Lesson) -> Html {
    let row = |position: usize| {
        let (class, text) = step_status(learning, lesson, position);
        let is_here = learning.at.step == position;
        html! {
            <li key={position}>
                <a {class} href={step_link(lesson, position)} aria-current={is_here.then_some("step")}>
                    { &lesson.steps[position].title }<span class="out-of-sight">{ text }</span>
                </a>
            </li>
        }
    };
    html! { <ol class="step-titles">{ for (0..lesson.steps.len()).map(row) }</ol> }
}
