//! A presented step: its title, and its question or goal. The answer's reason is a stop of its own, the prose appears on
//! request, and nothing is praised or graded.

use yew::prelude::*;

use crate::lesson::data::{AnswerMethod, Ask, Part, Task};
use crate::ui::state::features::lessons::place::AnswerState;
use crate::ui::state::features::lessons::slide;
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::model::action::Action;
use crate::ui::view::button::send_on_click;
use crate::ui::view::lessons::dial::Slider;
use crate::ui::view::lessons::{Props, aside, ask, plan_summary, prose};
use crate::ui::view::pointed;
use crate::ui::view::slide as frame;
use crate::words::language::{phrase, scenario_text};

/// Draws the open step. With `is_told`, its exercise is over. With `has_footer`, a conclusion leaves its remark to the footer.
pub(super) fn view(props: &Props, is_told: bool, has_footer: bool, rules_off: Option<&str>) -> Html {
    let Props { lesson_state, send, .. } = props;
    let at = lesson_state.at();
    let exercise = match (lesson_state.step().map(|step| &step.part), lesson_state.task()) {
        _ if at.away => None,
        _ if slide::shows_summary(lesson_state) => Some(plan_summary(lesson_state)),
        (_, Some(task)) => Some(goal(task, props, has_footer)),
        _ if slide::shows_reason(lesson_state) => {
            Some(html! { <div class="lesson-text">{ prose(&slide::write_reasons(lesson_state)) }</div> })
        }
        (Some(Part::Ask(asked)), _) => Some(question(asked, props)),
        (Some(Part::Challenge(_)), _) => {
            Some(html! { <p class="loading">{ phrase!("lesson.loading_challenge").text() }</p> })
        }
        (Some(Part::Read | Part::Do(_)) | None, _) => None,
    };
    // A cue takes the exercise's place for as long as the step plays.
    let cue = at.remark.as_deref().filter(|_| !at.away && (props.showing || exercise.is_none()));
    let shows_prose = slide::shows_prose(lesson_state);
    let title = match at.away {
        true => slide::name_what_if(lesson_state).text(),
        false if slide::shows_summary(lesson_state) => phrase!("plan.summary").text(),
        false => slide::title(lesson_state),
    };
    let switch = html! {
        if !at.away {
            <button class="btn quiet" aria-pressed={shows_prose.to_string()} aria-keyshortcuts="O" onclick={send_on_click(Action::Lesson(LessonAction::SwitchProse), send)}>
                { phrase!("slide.prose").text() }
            </button>
        }
    };
    let has_options = cue.is_none()
        && !shows_prose
        && !at.away
        && !slide::shows_reason(lesson_state)
        && matches!(lesson_state.step().map(|step| &step.part), Some(Part::Ask(ask)) if ask.by == AnswerMethod::Choice);
    let key = lesson_state.link().fragment();
    html! {
        <><div {key} class={classes!("slots", "slide", has_options.then_some("has-answers"), is_told.then_some("is-told"))} data-playing={props.showing.then_some("")}>
            { frame::title(title, rules_off, switch) }
            if shows_prose { <div class="lesson-text slide-prose">{ prose(&slide::write_prose(lesson_state)) }</div> }
            if let Some(cue) = cue {
                <p class="remark">{ pointed::text(scenario_text(cue)) }</p>
            } else if let Some(exercise) = exercise {
                <div class="exercise">{ exercise }</div>
            }
            { aside::view(props.aside.as_ref(), &props.course, send) }
        </div></>
    }
}

/// Draws the question with its options. An answer that is no option, such as a number, replaces its field.
fn question(asked: &Ask, Props { lesson_state, send, .. }: &Props) -> Html {
    let has_options = matches!(asked.by, AnswerMethod::Choice | AnswerMethod::Server);
    if has_options || !matches!(lesson_state.at().answer, AnswerState::Told(..)) {
        return ask::view(asked, lesson_state.at(), send);
    }
    let is_right =
        matches!(&lesson_state.at().answer, AnswerState::Told(Some(chosen), happened) if happened[*chosen]);
    let mistake = ask::quote_answer(asked, lesson_state.at()).filter(|_| !is_right);
    html! {
        <>
            <div class="asked">{ prose(&asked.html) }</div>
            { for mistake.iter().map(|it| prose(&format!("<p class=\"outcome mistake\">✕ {it}</p>"))) }
            { for slide::true_choices(lesson_state).iter().map(|it| prose(&format!("<p class=\"outcome\">✓ {}</p>", it.html))) }
        </>
    }
}

/// Draws the goal, with its slider if it has one. Once it is reached, its conclusion takes its place.
fn goal(task: &Task, Props { lesson_state, send, .. }: &Props, has_footer: bool) -> Html {
    let at = lesson_state.at();
    if let Some(((sentences, _), whole)) = slide::split_conclusion(lesson_state).zip(task.then.as_deref()) {
        let conclusion = if has_footer { sentences } else { whole };
        return prose(&format!("<p class=\"outcome conclusion\">✓ {conclusion}</p>"));
    }
    html! {
        <>
            <div class="asked"><b class="goal-label">{ phrase!("task.goal").text() }</b>{ prose(&task.html) }</div>
            if at.reached.is_some() {
                <p class="outcome">{ phrase!("slide.reached").text() }</p>
            } else if let Some(dial) = &task.dial {
                <Slider dial={dial.clone()} settings={at.outlook.settings.clone()} send={send.clone()} />
            }
        </>
    }
}
