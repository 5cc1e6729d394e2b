//! A presented step: its title, and its question or goal. The answer's reason is a stop of its own, the prose appears on
//! request, and nothing is praised or graded.

use yew::prelude::*;

use crate::lesson::data::{AnswerMethod, Ask, Part, Task};
use crate::ui::state::activities::lesson::slide;
use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::lesson::place::AnswerState;
use crate::ui::view::button::send_on_click;
use crate::ui::view::lesson::dial::Slider;
use crate::ui::view::lesson::{Props, aside, ask, plan_summary, prose};
use crate::words::language::{phrase, scenario_text};

/// Draws the open step. With `is_told`, its exercise is over.
pub(super) fn view(props: &Props, is_told: bool) -> Html {
    let Props { lesson_state, send, .. } = props;
    let at = &lesson_state.at;
    let exercise = match (lesson_state.step().map(|step| &step.part), lesson_state.task()) {
        _ if at.away => None,
        _ if slide::shows_summary(lesson_state) => Some(plan_summary(lesson_state)),
        (_, Some(task)) => Some(goal(task, props)),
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
        true => phrase!("slide.what_if").text(),
        false if slide::shows_summary(lesson_state) => phrase!("plan.summary").text(),
        false => slide::title(lesson_state),
    };
    let key = lesson_state.link.fragment();
    html! {
        <><div {key} class={classes!("slots", "slide", is_told.then_some("is-told"))} data-playing={props.showing.then_some("")}>
            <div class="lesson-text slide-title">
                <h2 tabindex="-1">{ title }</h2>
                if !at.away {
                    <button class="btn quiet" aria-pressed={shows_prose.to_string()} aria-keyshortcuts="O" onclick={send_on_click(Action::Page(PageAction::SwitchProse), send)}>
                        { phrase!("slide.prose").text() }
                    </button>
                }
            </div>
            if shows_prose { <div class="lesson-text slide-prose">{ prose(&slide::write_prose(lesson_state)) }</div> }
            if let Some(cue) = cue {
                <p class="remark">{ scenario_text(cue) }</p>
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
    if has_options || !matches!(lesson_state.at.answer, AnswerState::Told(..)) {
        return ask::view(asked, &lesson_state.at, send);
    }
    let is_right =
        matches!(&lesson_state.at.answer, AnswerState::Told(Some(chosen), happened) if happened[*chosen]);
    let mistake = ask::quote_answer(asked, &lesson_state.at).filter(|_| !is_right);
    html! {
        <>
            <div class="asked">{ prose(&asked.html) }</div>
            { for mistake.iter().map(|it| prose(&format!("<p class=\"outcome mistake\">✕ {it}</p>"))) }
            { for slide::true_choices(lesson_state).iter().map(|it| prose(&format!("<p class=\"outcome\">✓ {}</p>", it.html))) }
        </>
    }
}

/// Draws the goal, with its slider if it has one. Once it is reached, its conclusion takes its place.
fn goal(task: &Task, Props { lesson_state, send, .. }: &Props) -> Html {
    let at = &lesson_state.at;
    if let (Some(Ok(_)), Some(conclusion)) = (&at.reached, &task.then) {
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
