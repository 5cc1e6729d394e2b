//! The screen of the log puzzles: the table on the left, and the question or the answers on the right.

mod cards;
mod table;

use std::rc::Rc;

use gloo_timers::callback::Interval;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::puzzle::{Answer, Question, Solution, Table, run_slice};
use crate::recording::link::locks::{Lock, Locks};
use crate::ui::browser::storage;
use crate::ui::state::lesson::LessonState;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::assignment::append_locks;
use crate::ui::state::types::puzzles::{
    Disclosure, LOGS_FRAGMENT, Mode, PUZZLE_FRAGMENT, PuzzleMsg, Puzzles,
};
use crate::ui::view::button::button;
use crate::ui::view::lesson::{aside, focus_heading};
use crate::words::language::phrase;

/// The storage key of the last puzzle's number.
const NUMBER_KEY: &str = "puzzle";

/// The paper's figures that are tables of logs. Figure 8 is shown at (c).
const FIGURES: [(usize, &str); 2] = [
    (
        7,
        "leader:1,1,1,4,4,5,5,6,6,6/a:1,1,1,4,4,5,5,6,6/b:1,1,1,4/c:1,1,1,4,4,5,5,6,6,6,6/d:1,1,1,4,4,5,5,6,6,6,7,7/\
         e:1,1,1,4,4,4,4/f:1,1,1,2,2,2,3,3,3,3,3",
    ),
    (8, "1,2,4/1,2/1,2/1/1,3"),
];

/// The lessons whose last step leads to the puzzles.
const PREPARING_LESSONS: [&str; 3] = ["08-repairing-logs", "09-election-restriction", "10-figure-8"];

#[derive(Properties, PartialEq)]
struct Props {
    puzzles: Rc<Puzzles>,
    /// Whether the screen is in sight, rather than one of its runs.
    is_shown: bool,
    is_presented: bool,
    locks: Locks,
    /// The misconception behind a wrong guess.
    misconception: Html,
    send: Callback<Msg>,
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn view(puzzles: &Rc<Puzzles>, model: &Model, send: &Callback<Msg>) -> Html {
    // Watching a run closes a lesson's aside, but the misconception stays with its guess.
    let feedback =
        if let Mode::Practice { feedback, .. } = &puzzles.mode { feedback.as_deref() } else { None };
    let learning = LessonState {
        aside: feedback.and_then(|it| it.misconception).map(|name| ("misconceptions", name.into())),
        misconceptions: model.learning.misconceptions.clone(),
        ..LessonState::default()
    };
    html! {
        <PuzzleScreen puzzles={puzzles.clone()} is_shown={model.shows_puzzles()} is_presented={model.screen.present}
            locks={model.locks} misconception={aside::view(&learning, send)} send={send.clone()} />
    }
}

/// Draws the links to the puzzles for the list of lessons, or for the end of a lesson that prepares for them.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn invitation(learning: &LessonState) -> Html {
    let is_due = learning.lesson.as_ref().is_none_or(|lesson| {
        PREPARING_LESSONS.contains(&lesson.id.as_str())
            && learning.at.step + 1 == lesson.steps.len()
            && learning.plan.is_none()
    });
    html! {
        if is_due {
            if learning.lesson.is_some() { <p>{ phrase!("puzzle.invitation").text() }</p> }
            <p class="row">
                if learning.lesson.is_none() { <b>{ phrase!("puzzle.title").text() }</b> }
                <a class="btn" href={last_puzzle()}>{ phrase!("puzzle.practise").text() }</a>
                <a class="btn" href={LOGS_FRAGMENT}>{ phrase!("puzzle.own").text() }</a>
            </p>
        }
    }
}

fn last_puzzle() -> String {
    format!(
        "{PUZZLE_FRAGMENT}={}",
        storage::get(NUMBER_KEY).and_then(|it| it.parse::<u32>().ok()).unwrap_or(1)
    )
}

/// Draws the screen, once its own stylesheet has loaded.
#[component]
fn PuzzleScreen(props: &Props) -> Html {
    let is_styled = use_state_eq(|| false);
    let number = if let Mode::Practice { number, .. } = props.puzzles.mode { Some(number) } else { None };
    use_effect_with(number, |number| {
        if let Some(number) = number {
            storage::set(NUMBER_KEY, &number.to_string());
        }
    });
    // Remembers the address of the table that the user typed, so that they get it back after the practice puzzles.
    let own = use_mut_ref(|| LOGS_FRAGMENT.to_string());
    if number.is_none() {
        own.replace(props.puzzles.fragment());
    }
    let own = own.borrow().clone();
    let send = props.send.clone();
    use_effect_with(props.puzzles.unsolved.clone(), move |table| {
        let search = table.clone().map(|table| solve_in_slices(table, send));
        move || drop(search)
    });
    // The button that led here has gone, and with it the focus.
    use_effect_with(*is_styled && props.is_shown, |_| {
        focus_heading(".puzzles h2[tabindex]");
    });
    let setter = is_styled.setter();
    let loaded = Callback::from(move |_: Event| setter.set(true));
    html! {
        <>
            <link class="puzzle-sheet" rel="stylesheet" href="./puzzles.css" onload={loaded.clone()} onerror={loaded} />
            if *is_styled && props.is_shown { { screen(props, number, &own) } }
        </>
    }
}

/// Searches between the browser's events, until the timer is dropped.
fn solve_in_slices(table: Table, send: Callback<Msg>) -> Interval {
    let mut search = Some(Box::pin(Solution::search(table)));
    Interval::new(0, move || {
        if let Some(solution) = search.as_mut().and_then(|search| run_slice(search.as_mut())) {
            search = None;
            send.emit(Msg::Puzzle(PuzzleMsg::Solved(Box::new(solution))));
        }
    })
}

fn screen(props: &Props, number: Option<u32>, own: &str) -> Html {
    let Props { puzzles, is_presented, locks, send, .. } = props;
    let (solution, is_locked) = (puzzles.solution(), locks.has(Lock::Solutions));
    let question = match &puzzles.mode {
        Mode::Own { .. } => Question::ALL[puzzles.question],
        Mode::Practice { puzzle, .. } => puzzle.question,
    };
    let answer = puzzles.answer().filter(|_| puzzles.progress != Disclosure::Hidden && !is_locked);
    let (heading, drawing, cards) = match &puzzles.mode {
        Mode::Own { answers, .. } if !is_presented && !is_locked => {
            // The table shows all answers at once: the entry to blame, the votes, and what is safe.
            let marks = Answer {
                remarks: answers.get(1).map(|it| it.remarks.clone()).unwrap_or_default(),
                ..answers[0].clone()
            };
            (
                answers[0].verdict.as_str(),
                table::view(&solution.table, Some(&marks), solution.safety.as_ref()),
                cards::all_answers(&solution.table, answers, send),
            )
        }
        Mode::Own { .. } | Mode::Practice { .. } => {
            let safety = solution.safety.as_ref().filter(|_| answer.is_some() && question == Question::Safe);
            (
                question.text(),
                table::view(&solution.table, answer, safety),
                cards::one_question(props, answer),
            )
        }
    };
    let is_searching = puzzles.unsolved.is_some();
    let error = if let Mode::Own { error, .. } = &puzzles.mode { error.as_deref() } else { None };
    // While the text has an error, the stored answers belong to the last valid table. They would mislead, so hide them.
    let (heading, drawing, cards) = match error {
        Some(why) if *is_presented => (why, None, Html::default()),
        Some(_) => (phrase!("puzzle.unread").text(), None, Html::default()),
        None if is_searching => (phrase!("puzzle.searching").text(), Some(drawing), cards),
        None => (heading, Some(drawing), cards),
    };
    let tab = |text: &'static str, fragment: &str, is_here: bool| {
        html! { <a href={append_locks(fragment, *locks)} aria-current={is_here.then_some("page")}>{ text }</a> }
    };
    html! {
        <main class={classes!("puzzles", is_searching.then_some("searching"))} aria-label={phrase!("puzzle.title").text()}>
            <div class="puzzle-table">
                if !is_presented {
                    <nav aria-label={phrase!("puzzle.title").text()}>
                        { tab(phrase!("puzzle.practise").text(), &number.map_or_else(last_puzzle, |_| puzzles.fragment()), number.is_some()) }
                        { tab(phrase!("puzzle.own").text(), own, number.is_none()) }
                    </nav>
                    if let Mode::Own { text, .. } = &puzzles.mode { { editor(text, error, &solution.table.notes, props) } }
                }
                <div data-announce=""><h2 tabindex="-1">{ heading }</h2></div>
                if let Some(drawing) = drawing {
                    <p class="quiet">{ phrase!("puzzle.boxes").text() }</p>
                    { drawing }
                    <p class="quiet">{ phrase!("puzzle.assumptions").text() }</p>
                }
            </div>
            <div class="puzzle-cards" data-announce="">
                { cards }
                if *is_presented { <p class="row">{ button("btn plain", phrase!("puzzle.stop_presenting").text(), Msg::Present, send) }</p> }
            </div>
        </main>
    }
}

fn editor(text: &str, error: Option<&str>, notes: &[String], Props { locks, send, .. }: &Props) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        Msg::Puzzle(PuzzleMsg::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
    });
    let figure = |(n, logs): &(usize, &str)| {
        html! { <a href={append_locks(&format!("{LOGS_FRAGMENT}={logs}"), *locks)}>{ phrase!("puzzle.figure", n = *n).to_string() }</a> }
    };
    let sign = |sign: &'static str, meaning: &'static str| html! { <><code>{ sign }</code>{ " " }{ meaning }{ " " }</> };
    html! {
        <div class="puzzle-editor">
            <textarea id="puzzle-logs" rows={text.split('\n').count().clamp(5, 8).to_string()} value={text.to_string()} {oninput} wrap="off"
                spellcheck="false" autocapitalize="off" aria-invalid={error.is_some().to_string()} aria-describedby="puzzle-notes" />
            <div>
                <label for="puzzle-logs">{ phrase!("puzzle.field").text() }</label>
                <p>
                    { sign("-", phrase!("puzzle.field.empty").text()) }
                    { sign("?", phrase!("puzzle.field.unknown").text()) }
                    { sign("down", phrase!("puzzle.field.down").text()) }
                </p>
                <p class="row">{ for FIGURES.iter().map(figure) }</p>
            </div>
            <div id="puzzle-notes" data-announce="">
                if let Some(error) = error {
                    <p class="unread">{ error }</p>
                } else {
                    { for notes.iter().map(|note| html! { <p>{ note }</p> }) }
                }
            </div>
        </div>
    }
}
