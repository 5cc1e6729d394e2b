//! A task with its controls, hints, solution and feedback.

use yew::prelude::*;

use crate::lesson::attempt::DeadEnd;
use crate::lesson::describe::describe;
use crate::lesson::verdict::describe_actions;
use crate::lesson::{Challenge, Grade};
use crate::recording::link::locks::Lock;
use crate::script::{Line, parse_line, print_span};
use crate::sim::statement::{ClientId, Statement};
use crate::ui::state::lesson::data::Task;
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::place::{SolutionState, StepState};
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::msg::Msg;
use crate::ui::view::console::line::{self, CommandLine};
use crate::ui::view::lesson::dial::Slider;
use crate::ui::view::lesson::{Props, VERDICT_ID, button, prose, run_line};

/// Draws the task's card.
pub fn view(task: &Task, challenge: Option<&Challenge>, props: &Props) -> Html {
    let (at, send) = (&props.learning.at, &props.send);
    let hints = task.hints.iter().take(at.hints).map(|hint| prose(&format!("<li>{hint}</li>")));
    html! {
        <div class="card">
            <p class="your-turn">{ if challenge.is_some() { "Your goal" } else { "Your turn" } }</p>
            <div class="asked">{ prose(&task.html) }</div>
            if let Some(challenge) = challenge { <p class="facts">{ describe_limits(challenge, at.actions) }</p> }
            if at.outlook.is_clock_off { <p class="facts">{ "The clock is off: no timer runs out unless you make it." }</p> }
            if let Some(dial) = &task.dial { <Slider dial={dial.clone()} is_reset={at.actions == 0} send={send.clone()} /> }
            <p class="row">{ time_buttons(task, challenge, send) }</p>
            if !props.locks.has(Lock::Console) { { command_line(props) } }
            <p class="row">{ help_buttons(task, at, props) }</p>
            if at.hints > 0 { <ol class="hints">{ for hints }</ol> }
            if at.solution != SolutionState::Closed { <pre>{ task.solution.trim_end() }</pre> }
            <div class="verdict-of" id={VERDICT_ID}>{ verdict(task, at, challenge, send) }{ next_challenge(props) }</div>
        </div>
    }
}

/// Draws the way to the next challenge. In a lesson it appears once the challenge is solved.
fn next_challenge(props: &Props) -> Html {
    let learning = &props.learning;
    let is_solved = matches!(learning.at.reached, Some(Ok(_)));
    let Some(next) = learning.next_challenge().filter(|_| is_solved || learning.lesson.is_none()) else {
        return html! {};
    };
    let word = format!("Next challenge: {} (level {})", next.title, next.weight);
    let class = if is_solved && learning.lesson.is_none() { "primary wraps" } else { "quiet wraps" };
    html! { <p class="row">{ button(&props.send, class, word, LessonMsg::Open(Link::challenge(&next.id))) }</p> }
}

/// Draws why the learner should start again, and the button for it.
fn dead_end(dead_end: &DeadEnd, send: &Callback<Msg>) -> Html {
    let (title, text) = match dead_end {
        DeadEnd::TooLate(why) => ("Too late", format!(": {why}.")),
        DeadEnd::OffTheWay(missed) => (
            "You've left the way",
            format!(
                ": from here, the hints no longer get you to where {missed}. Start again, or find a way of your own."
            ),
        ),
    };
    html! {
        <div class="dead-end">
            <p><b>{ title }</b>{ text }</p>
            <p class="row">{ button(send, "primary", "Reset", LessonMsg::Again) }</p>
        </div>
    }
}

/// Draws the buttons that advance a paused run.
fn time_buttons(task: &Task, challenge: Option<&Challenge>, send: &Callback<Msg>) -> Html {
    let lines: Vec<Line> = task.solution.lines().filter_map(|line| parse_line(line).ok().flatten()).collect();
    let acts = lines.iter().any(|line| matches!(line, Line::Act(_)));
    let waits = lines.iter().any(|line| matches!(line, Line::Run(_) | Line::RunUntil { .. }));
    let settles = lines.iter().any(|line| matches!(line, Line::Act(Statement::Settle(_))));
    let sender = send.clone();
    let settle = Callback::from(move |_: MouseEvent| run_line(&sender, "settle"));
    html! {
        <>
            if settles { <button class="btn" onclick={settle}>{ "Deliver all messages" }</button> }
            if waits && (!acts || challenge.is_some()) { { button(send, "", "Let time pass", LessonMsg::Wait) } }
        </>
    }
}

/// Draws what is still missing after the learner has acted.
fn unmet_goals(task: &Task, at: &StepState) -> Html {
    let goals = at.unmet_goals.iter().filter_map(|goal| task.goals.get(*goal));
    html! {
        if !at.unmet_goals.is_empty() {
            <p>{ "Not there yet. You're done when:" }</p>
            <ul class="goals">{ for goals.map(|goal| html! { <li>{ describe(&goal.condition) }</li> }) }</ul>
        }
    }
}

/// Draws the command line and its latest output, so that typing doesn't need the console.
fn command_line(props: &Props) -> Html {
    let (talk, send) = (&props.talk, &props.send);
    let last = talk.lines.iter().skip(talk.lines.len().saturating_sub(MAX_OUTPUT_LINES));
    html! {
        <div class="task-line">
            { line::suggestion_list(talk, send) }
            <ContextProvider<ClientId> context={props.learning.at.outlook.client.unwrap_or(ClientId(1))}>
                <CommandLine input={talk.input.clone()} offered={talk.offers.are_open()} chosen={talk.offers.chosen} send={send.clone()} />
            </ContextProvider<ClientId>>
            <p class="usage" id="usage" data-quiet="">{ line::usage(talk) }</p>
            <div class="said">{ for last.enumerate().map(|(nth, line)| html! { <p data-quiet={(nth == 0).then_some("")}>{ line.to_string() }</p> }) }</div>
        </div>
    }
}

/// The number of console lines shown in a task.
const MAX_OUTPUT_LINES: usize = 2;

/// Describes a challenge's limits and the actions used so far.
fn describe_limits(challenge: &Challenge, actions: usize) -> String {
    let max = challenge.most.map(|max| format!("; you may use {max}")).unwrap_or_default();
    let within = challenge.within.map(|span| format!(", within {}", print_span(span))).unwrap_or_default();
    format!("Actions so far: {actions}. A good solution (par) takes {}{max}{within}.", challenge.par)
}

/// Draws the hint and solution buttons. Unavailable ones stay in place and keep the focus.
fn help_buttons(task: &Task, at: &StepState, props: &Props) -> Html {
    let (send, locks) = (&props.send, props.locks);
    let is_played = at.solution == SolutionState::Played;
    let solution = if at.solution == SolutionState::Closed { "Solution" } else { "Play the solution" };
    let one = |word: &'static str, is_usable: bool, learn: LessonMsg| {
        let press = send.reform(move |_: MouseEvent| Msg::Learn(learn.clone()));
        html! { <button class="btn quiet" aria-disabled={(!is_usable).to_string()} onclick={is_usable.then_some(press)}>{ word }</button> }
    };
    html! {
        <>
            if !task.hints.is_empty() && !locks.has(Lock::Hints) {
                { one("Hint", at.hints < task.hints.len(), LessonMsg::Hint) }
            }
            { one("Reset", at.actions > 0 || is_played || at.outlook.dead_end.is_some(), LessonMsg::Again) }
            if !locks.has(Lock::Solutions) { { one(solution, !is_played, LessonMsg::Solution) } }
        </>
    }
}

/// Draws whether the goal was reached and, if so, the task's explanation.
fn verdict(task: &Task, at: &StepState, challenge: Option<&Challenge>, send: &Callback<Msg>) -> Html {
    let then = || task.then.as_ref().map(|then| prose(&format!("<p class=\"then\">{then}</p>")));
    match (&at.reached, challenge) {
        (None, _) => {
            at.outlook.dead_end.as_ref().map_or_else(|| unmet_goals(task, at), |it| dead_end(it, send))
        }
        (Some(_), _) if at.solution == SolutionState::Played => {
            html! { <><p><b>{ "That's one way to do it." }</b></p>{ for then() }</> }
        }
        (Some(Err(why)), _) => {
            html! { <p><b>{ "You got there, but it doesn't count yet" }</b>{ format!(": {why}.") }</p> }
        }
        (Some(Ok(_)), None) => html! { <><p><b>{ "✓ Well done! You did it." }</b></p>{ for then() }</> },
        (Some(Ok((grade, code))), Some(challenge)) => html! {
            <>
                <p><b>{ "✓ Solved" }</b>{ describe_grade(grade, challenge.par) }</p>
                { for then() }
                if let Some(code) = code {
                    <label class="code-of">{ "Your result code. Anybody can use it to check your solution." }<textarea readonly=true rows="3" value={code.clone()} /></label>
                    <p class="row">
                        { button(send, "", "Copy the code", LessonMsg::CopyCode) }
                        { button(send, "", "Copy a link to share", LessonMsg::CopyResultLink) }
                    </p>
                }
            </>
        },
    }
}

fn describe_grade(grade: &Grade, par: usize) -> String {
    let actions = describe_actions(grade.actions);
    let beside = match grade.actions.cmp(&par) {
        std::cmp::Ordering::Less => format!(", better than par {par}"),
        std::cmp::Ordering::Equal => ", which is par".into(),
        std::cmp::Ordering::Greater => format!("; par is {par}"),
    };
    format!(" in {actions}{beside}.")
}
