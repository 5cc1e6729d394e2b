//! A task with its controls, hints, solution and feedback.

use yew::prelude::*;

use crate::lesson::Challenge;
use crate::lesson::data::Task;
use crate::lesson::describe::describe;
use crate::lesson::means::{needs_action_buttons, parse_lines, strip_expectations};
use crate::recording::link::locks::Lock;
use crate::script::{Line, print_span};
use crate::sim::statement::Statement;
use crate::ui::browser::site;
use crate::ui::state::features::commands::action::FieldAction;
use crate::ui::state::features::lessons::controls::label_delivery;
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::features::lessons::place::{SolutionState, StepState};
use crate::ui::state::features::lessons::requests::delivery_statements;
use crate::ui::state::features::lessons::state::{LessonAction, LessonState};
use crate::ui::state::model::action::{Action, ToolAction};
use crate::ui::state::model::layout::Section;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::commands::sentence;
use crate::ui::view::lessons::controls::{TaskControls, statement_button};
use crate::ui::view::lessons::dial::Slider;
use crate::ui::view::lessons::{Props, button, homework, prose, remaining};
use crate::words::language::{Phrase, phrase};

pub(super) const UNMET_GOALS_ID: &str = "unmet-goals";

/// Draws the goal, and under it the controls that the learner needs.
pub(super) fn view(task: &Task, props: &Props, action_buttons: &Html) -> Html {
    let Props { lesson_state, send, .. } = props;
    let at = lesson_state.at();
    let challenge = lesson_state.sheet().map(|sheet| &sheet.challenge);
    html! {
        <>
            <div class="asked">
                // A challenge's goal is worded as a fact, which isn't true yet.
                if challenge.is_some() { <b class="goal-label">{ phrase!("task.goal").text() }</b> }
                { prose(&task.html) }
            </div>
            if needs_action_buttons(task.actions()) { { action_buttons.clone() } }
            <TaskControls controls={at.outlook.controls.clone()} send={send.clone()}>{ run_buttons(task, props) }</TaskControls>
            if let Some(dial) = &task.dial {
                <Slider dial={dial.clone()} settings={at.outlook.settings.clone()} send={send.clone()} />
            }
            <p class="row">
                if !props.locks.has(Lock::Console) {
                    <ActionButton class="btn" msg={Action::from(FieldAction::Focus)} send={send.clone()}>{ phrase!("task.type").text() }</ActionButton>
                }
                { help_buttons(task, at, props) }
            </p>
            if let Some(challenge) = challenge { <p class="facts">{ describe_limits(challenge, at.actions) }</p> }
            if at.outlook.is_clock_off { <p class="facts">{ describe_stopped_clock(lesson_state).text() }</p> }
        </>
    }
}

/// Says what still happens by itself. A challenge stays paused after an action, and a lesson's own task doesn't.
fn describe_stopped_clock(lesson_state: &LessonState) -> Phrase {
    if lesson_state.sheet().is_some() { phrase!("task.clock_off.by_hand") } else { phrase!("task.clock_off") }
}

/// Draws the solution and the hints that were asked for, newest first, and how far the learner has come.
pub(super) fn feedback(task: &Task, props: &Props) -> Html {
    let at = props.lesson_state.at();
    let challenge = props.lesson_state.sheet().map(|sheet| &sheet.challenge);
    let hints = task.hints.iter().take(at.hints).rev().map(|hint| prose(&format!("<li>{hint}</li>")));
    let earlier = challenge.map(|challenge| earlier_solution(challenge, props));
    let verdict = html! { <>{ verdict(task, challenge, props) }{ for earlier }{ remaining::view(props) }{ homework::hand_in(props) }{ next_challenge(props) }</> };
    let help = html! {
        <>
            if at.solution != SolutionState::Closed { <pre>{ strip_expectations(&task.solution).trim_end().to_owned() }</pre> }
            if at.hints > 0 && at.reached.is_none() { <ol class="hints" reversed=true>{ for hints }</ol> }
        </>
    };
    // The verdict keeps its position among the children. Otherwise it is rebuilt, and the name's field loses the focus.
    let is_over = at.reached.is_some() || at.outlook.dead_end.is_some();
    let (above, below) = if is_over { (Html::default(), help) } else { (help, Html::default()) };
    html! { <>{ above }{ verdict }{ below }</> }
}

/// Draws the way to another challenge, once a lesson's challenge is solved.
fn next_challenge(props: &Props) -> Html {
    let lesson_state = &props.lesson_state;
    let is_solved = matches!(lesson_state.at().reached, Some(Ok(_)));
    let is_free = !lesson_state.is_in_lecture() && lesson_state.homework_position().is_none();
    let Some(next) = props
        .course
        .next_challenge(lesson_state)
        .filter(|_| is_solved && lesson_state.lesson().is_some() && is_free)
    else {
        return html! {};
    };
    let word = phrase!("task.next", title = &next.title, n = next.weight).to_string();
    html! { <p class="row">{ button(&props.send, "quiet", word, LessonAction::Open(Link::challenge(&next.id))) }</p> }
}

/// Draws why the learner should start again, and the button for it.
fn dead_end(why: &str, send: &Callback<Msg>) -> Html {
    html! {
        <div class="dead-end">
            <p><b>{ phrase!("task.too_late").text() }</b>{ sentence(&phrase!("task.because", why = why).to_string()) }</p>
            <p class="row">{ button(send, "primary", phrase!("task.reset").text(), LessonAction::Again) }</p>
        </div>
    }
}

/// Draws the buttons that advance a paused run, and the one that opens the settings.
fn run_buttons(task: &Task, Props { lesson_state, send, .. }: &Props) -> Html {
    let lines: Vec<Line> = parse_lines(task.actions()).collect();
    let acts = lines.iter().any(|line| matches!(line, Line::Act(_)));
    let waits = lines.iter().any(|line| matches!(line, Line::Run(_) | Line::RunUntil { .. }));
    let sets = task.dial.is_none() && lines.iter().any(|line| matches!(line, Line::Act(Statement::Set(_))));
    let delivery = delivery_statements(task);
    let deliver_all = label_delivery(phrase!("task.deliver_all"), lesson_state.at().outlook.has_slow_writes);
    let open_settings = send.reform(|_: MouseEvent| ToolAction::OpenSection(Section::AllSettings).into());
    html! {
        <>
            if sets { <button class="btn" onclick={open_settings}>{ phrase!("rail.settings").text() }</button> }
            if !delivery.is_empty() { { statement_button(&deliver_all, &delivery, send) } }
            if waits && (!acts || lesson_state.sheet().is_some()) { { button(send, "", phrase!("task.let_time").text(), LessonAction::Wait) } }
        </>
    }
}

/// Draws what is still missing after the learner has acted.
fn unmet_goals(task: &Task, at: &StepState) -> Html {
    let goals = at.unmet_goals.iter().filter_map(|goal| task.goals.get(*goal));
    html! {
        if !at.unmet_goals.is_empty() {
            <div id={UNMET_GOALS_ID}>
                <p>{ phrase!("task.not_there").text() }</p>
                <ul class="goals">{ for goals.map(|goal| html! { <li>{ describe(&goal.condition) }</li> }) }</ul>
            </div>
        }
    }
}

/// Describes a challenge's limits and the actions used so far. Par waits until the goal is reached, because the
/// number of actions can be the answer.
fn describe_limits(challenge: &Challenge, actions: usize) -> String {
    let max = challenge.most.map(|max| phrase!("task.limit", n = max).to_string()).unwrap_or_default();
    let within = challenge
        .within
        .map(|span| phrase!("task.within", time = print_span(span)).to_string())
        .unwrap_or_default();
    phrase!("task.actions.so_far", n = actions, limit = max, within = within).to_string()
}

/// Draws the hint and solution buttons. Unavailable ones stay in place and keep the focus.
fn help_buttons(task: &Task, at: &StepState, props: &Props) -> Html {
    let (send, locks) = (&props.send, props.locks);
    let is_played = at.solution == SolutionState::Played;
    let solution = if at.solution == SolutionState::Closed {
        phrase!("task.solution").text()
    } else {
        phrase!("task.play_solution").text()
    };
    let one = |word: &'static str, is_usable: bool, learn: LessonAction| {
        let press = send.reform(move |_: MouseEvent| learn.clone().into());
        html! { <button class="btn quiet" aria-disabled={(!is_usable).to_string()} onclick={is_usable.then_some(press)}>{ word }</button> }
    };
    html! {
        <>
            if !task.hints.is_empty() && !locks.has(Lock::Hints) {
                { one(phrase!("task.hint").text(), at.hints < task.hints.len(), LessonAction::Hint) }
            }
            { one(phrase!("task.reset").text(), at.actions > 0 || is_played || at.outlook.dead_end.is_some(), LessonAction::Again) }
            if task.has_solution() && !locks.has(Lock::Solutions) { { one(solution, !is_played, LessonAction::Solution) } }
            if props.course.offers_attempt(&props.lesson_state) {
                { one(phrase!("task.resume_attempt").text(), true, LessonAction::ResumeAttempt) }
            }
        </>
    }
}

/// Draws whether the goal was reached and, if so, the task's explanation.
fn verdict(task: &Task, challenge: Option<&Challenge>, props: &Props) -> Html {
    let Props { lesson_state, send, .. } = props;
    let at = lesson_state.at();
    let then = || task.then.as_ref().map(|then| prose(&format!("<p class=\"then\">{then}</p>")));
    match (&at.reached, challenge) {
        (None, _) => {
            at.outlook.dead_end.as_ref().map_or_else(|| unmet_goals(task, at), |it| dead_end(it, send))
        }
        (Some(_), _) if at.solution == SolutionState::Played => {
            html! { <><p><b>{ phrase!("task.thats_one").text() }</b></p>{ for then() }</> }
        }
        (Some(Err(why)), _) => {
            html! { <p><b>{ phrase!("task.got_there").text() }</b>{ phrase!("task.because", why = why).to_string() }</p> }
        }
        (Some(Ok(_)), None) => {
            html! { <><p><b>{ phrase!("task.well_done").text() }</b></p>{ for then() }</> }
        }
        (Some(Ok((grade, code))), Some(challenge)) => html! {
            <>
                <p><b>{ phrase!("task.solved").text() }</b>{ describe_grade(grade.actions, challenge.par) }</p>
                { for then() }
                if let Some(code) = code { { result_code(code, props) } }
            </>
        },
    }
}

/// Draws the best solution so far, unless this attempt has earned a code.
fn earlier_solution(challenge: &Challenge, props: &Props) -> Html {
    let Some((actions, code)) = props.lesson_state.earlier_solution(props.course.progress()) else {
        return Html::default();
    };
    html! {
        <>
            <p><b>{ phrase!("task.solved_earlier").text() }</b>{ describe_grade(*actions, challenge.par) }</p>
            { result_code(code, props) }
        </>
    }
}

/// Draws a result code with the buttons that copy it. Homework is handed in as a whole.
fn result_code(code: &str, Props { lesson_state, send, .. }: &Props) -> Html {
    html! {
        if lesson_state.homework_position().is_none() {
            <label class="code-of">{ phrase!("task.result_code").text() }<textarea readonly=true rows="3" value={code.to_owned()} /></label>
            <p class="row">
                { button(send, "", phrase!("task.copy_code").text(), LessonAction::CopyCode) }
                if site::address().is_some() { { button(send, "", phrase!("task.copy_link").text(), LessonAction::CopyResultLink) } }
                <span role="status">{ lesson_state.at().copy_status.unwrap_or_default() }</span>
            </p>
        }
    }
}

fn describe_grade(n: usize, par: usize) -> String {
    let phrase = match n.cmp(&par) {
        std::cmp::Ordering::Less => phrase!("task.below_par", n = n, par = par),
        std::cmp::Ordering::Equal => phrase!("task.at_par", n = n),
        std::cmp::Ordering::Greater => phrase!("task.above_par", n = n, par = par),
    };
    format!("{}{phrase}", crate::words::gap_after(phrase!("task.solved").text()))
}
