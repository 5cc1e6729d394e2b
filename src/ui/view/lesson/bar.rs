//! Navigation in a lesson: its name and progress at the top, *Back* and *Next* at the bottom. Neither scrolls.

use yew::prelude::*;

use crate::ui::state::lesson::data::{Lesson, Part};
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::progress::StepOutcome;
use crate::ui::state::lesson::{AnswerState, LessonMsg, LessonState, LoadState, steps};
use crate::ui::state::msg::Msg;
use crate::ui::state::types::plan::Plan;
use crate::ui::view::lesson::button;
use crate::words::language::phrase;

/// Draws the name of what is open, the button that closes it, and a lesson's steps.
pub fn top_bar(learning: &LessonState, send: &Callback<Msg>) -> Html {
    let lesson = learning.lesson.as_ref().filter(|_| !learning.is_review);
    let list = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::List));
    let leave = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::Leave));
    let way_out =
        if learning.is_generated() { phrase!("puzzle.back") } else { phrase!("lesson.all_lessons") }.text();
    let notes = send.reform(|_: MouseEvent| Msg::OpenNotes);
    html! {
        <div class="lesson-top">
            if lesson.is_some() {
                <button class="btn plain lesson-name" aria-expanded={learning.listed.to_string()} title={phrase!("lesson.list_all").text()} onclick={list}>
                    { name(learning) }
                </button>
                <button class="btn plain notes-of" title={phrase!("lesson.speakers_notes").text()} onclick={notes}>{ phrase!("lesson.notes").text() }</button>
            } else {
                <p class="lesson-name">{ name(learning) }</p>
            }
            if learning.link.is_some() {
                <label class="btn plain show-logs"><input type="checkbox" />{ phrase!("lesson.log_data").text() }</label>
            }
            <button class="btn plain leave" aria-label={way_out} onclick={leave}><span>{ way_out }</span></button>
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
            phrase!("lesson.plan", minutes = u32::from(plan.minutes), n = plan.position + 1, all = plan.count)
                .to_string()
        }
        (Some(lesson), _) if learning.is_review => {
            phrase!("lesson.review", title = &lesson.title).to_string()
        }
        (Some(lesson), _) => {
            let listed = if let LoadState::Here(index) = &learning.index { &index.lessons[..] } else { &[] };
            let position = listed.iter().position(|listed| listed.id == lesson.id);
            position.map_or_else(
                || lesson.title.clone(),
                |position| phrase!("lesson.name", n = position + 1, title = &lesson.title).to_string(),
            )
        }
        (None, Some(sheet)) => {
            let kind = match learning.daily_challenge().filter(|daily| daily.id == sheet.challenge.id) {
                Some(daily) if daily.breaks_rule => phrase!("lesson.todays_rule").text(),
                Some(_) => phrase!("lesson.todays_challenge").text(),
                None => phrase!("lesson.challenge").text(),
            };
            phrase!("lesson.level", kind = kind, n = u32::from(sheet.challenge.level)).to_string()
        }
        (None, None) => phrase!("lesson.learn").text().into(),
    }
}

/// Draws the navigation buttons. The forward button is highlighted once the step is done.
pub fn view(learning: &LessonState, send: &Callback<Msg>) -> Html {
    if let Some(plan) = learning.plan {
        return plan_bar(plan, learning.has_ended_plan(), send);
    }
    let (Some(lesson), Some(step)) = (&learning.lesson, learning.step()) else { return html! {} };
    let at = &learning.at;
    let is_done = match step.part {
        Part::Read => true,
        Part::Ask(_) => matches!(at.answer, AnswerState::Told(..)),
        Part::Do(_) | Part::Challenge(_) => matches!(at.reached, Some(Ok(_))),
    };
    let (word, onward) = if learning.is_review {
        (phrase!("lesson.done").text(), LessonMsg::Leave)
    } else if at.step + 1 < lesson.steps.len() {
        (
            if is_done { phrase!("lesson.next_step").text() } else { phrase!("lesson.skip_step").text() },
            LessonMsg::Next,
        )
    } else if learning.is_generated() {
        (phrase!("puzzle.back").text(), LessonMsg::Leave)
    } else if steps::next_lesson(learning).is_some() {
        (phrase!("lesson.next_lesson").text(), LessonMsg::Next)
    } else {
        (phrase!("lesson.finish").text(), LessonMsg::Leave)
    };
    let back = send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::Back));
    html! {
        <nav class="lesson-bar" aria-label={phrase!("lesson.steps").text()}>
            if learning.is_review {
                { button(send, "plain", phrase!("lesson.open_lesson").text(), LessonMsg::Step(at.step)) }
            } else {
                <button class="btn plain" disabled={at.step == 0} title={phrase!("lesson.previous_step").text()} onclick={back}>{ phrase!("lesson.back").text() }</button>
                { take_over_button(learning, send) }
            }
            { button(send, if is_done { "onward primary" } else { "onward plain" }, word, onward) }
        </nav>
    }
}

/// Draws the buttons that do what a clicker does in a plan.
fn plan_bar(plan: Plan, is_over: bool, send: &Callback<Msg>) -> Html {
    let is_last = plan.position + 1 == plan.count;
    html! {
        <nav class="lesson-bar" aria-label={phrase!("lesson.steps").text()}>
            { button(send, "plain", phrase!("lesson.back").text(), LessonMsg::Back) }
            if is_last { <span class="over">{ phrase!("lesson.last_step").text() }</span> }
            if is_over {
                { button(send, "onward plain", phrase!("lesson.finish").text(), LessonMsg::Leave) }
            } else {
                { button(send, "onward primary", phrase!("lesson.next").text(), LessonMsg::Next) }
            }
        </nav>
    }
}

/// Draws the button that makes the step's run the learner's own, or returns to the step.
fn take_over_button(learning: &LessonState, send: &Callback<Msg>) -> Html {
    let (word, title, learn) = match learning.at.away {
        true => (phrase!("lesson.return").text(), phrase!("lesson.back_step").text(), LessonMsg::ComeBack),
        false => (phrase!("lesson.experiment").text(), phrase!("lesson.do_what").text(), LessonMsg::TakeOver),
    };
    let press = send.reform(move |_: MouseEvent| Msg::Learn(learn.clone()));
    html! { <button class="btn plain own" {title} onclick={press}>{ word }</button> }
}

fn step_link(lesson: &Lesson, position: usize) -> String {
    Link::lesson(&lesson.id, Some(&lesson.steps[position].id)).fragment()
}

fn step_status(learning: &LessonState, lesson: &Lesson, position: usize) -> (&'static str, &'static str) {
    match learning.progress.of(&lesson.id, &lesson.steps[position].id) {
        None if learning.is_generated() && position < learning.at.step => ("seen", ""),
        None => ("", ""),
        Some(StepOutcome::Seen) => ("seen", phrase!("lesson.step_seen").text()),
        Some(StepOutcome::Wrong) => ("seen wrong", phrase!("lesson.step_wrong").text()),
        Some(StepOutcome::Right) => ("seen correct", phrase!("lesson.step_right").text()),
    }
}

fn step_dot(learning: &LessonState, lesson: &Lesson, position: usize) -> Html {
    let is_here = learning.at.step == position;
    let (class, text) = step_status(learning, lesson, position);
    let title =
        phrase!("lesson.step", n = position + 1, title = &lesson.steps[position].title, status = text)
            .to_string();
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

/// Draws what the class takes home from a plan.
pub(crate) fn plan_summary() -> Html {
    let points =
        [phrase!("plan.summary.leader"), phrase!("plan.summary.majority"), phrase!("plan.summary.split")];
    html! {
        <div class="card plan-summary">
            <h3>{ phrase!("plan.summary").text() }</h3>
            <ul>{ for points.iter().map(|point| html! { <li>{ point.text() }</li> }) }</ul>
            <p>{ phrase!("plan.assignment").text() }</p>
        </div>
    }
}
