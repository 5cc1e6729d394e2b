//! The cards beside a puzzle's table: a question with its choices, or answers with their reasons and runs.

use yew::prelude::*;

use super::{Props, table};
use crate::puzzle::{Answer, Guess, Puzzle, Question, Run, Table};
use crate::raft::Term;
use crate::recording::link::locks::Lock;
use crate::ui::base::term::hue;
use crate::ui::draw::icons;
use crate::ui::state::features::puzzles::state::{LOGS_FRAGMENT, Mode, PUZZLE_FRAGMENT, PuzzleAction};
use crate::ui::state::features::share::assignment::append_locks;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::phrase;

/// Draws a card for each answer. Only the verdicts are announced, because they change with each keystroke.
pub(super) fn all_answers(table: &Table, answers: &[Answer], send: &Callback<Msg>) -> Html {
    let card = |(answer, question): (&Answer, Question)| {
        html! {
            <section>
                <h3>{ if question == Question::Happen { question.text() } else { &answer.verdict } }</h3>
                <div data-quiet="">
                    { reasons(answer) }
                    <p class="row">{ runs(table, answer, question == Question::Happen, send) }</p>
                    if question == Question::Safe { <p class="quiet">{ phrase!("puzzle.not_committed").text() }</p> }
                </div>
            </section>
        }
    };
    html! {
        <>
            <>{ for answers.iter().zip(Question::ALL).map(card) }</>
            if answers.len() == 1 { <p class="quiet">{ phrase!("puzzle.only_first").text() }</p> }
        </>
    }
}

/// Draws the card of a puzzle, or of one question about a typed table. `answer` is `None` while it is hidden.
pub(super) fn one_question(props: &Props, answer: Option<&Answer>, misconception: &Html) -> Html {
    let Props { puzzles, locks, send, .. } = props;
    let link = |class: &'static str, text: &'static str, href: String| html! { <a {class} href={append_locks(&href, *locks)}>{ text }</a> };
    let later = |number: u32, by: usize| format!("{PUZZLE_FRAGMENT}={}", number.saturating_add(by as u32));
    let reveal =
        button("btn", phrase!("puzzle.reveal").text(), Action::Puzzle(PuzzleAction::Answer(None)), send);
    let inside = match (puzzles.mode(), answer) {
        (mode, _) if locks.has(Lock::Solutions) => html! {
            <>
                <p>{ phrase!("puzzle.locked").text() }</p>
                if let Mode::Practice { number, .. } = mode { <p class="row">{ link("btn", phrase!("puzzle.next").text(), later(*number, 1)) }</p> }
            </>
        },
        (Mode::Own { .. }, None) => html! { <p class="row">{ reveal }</p> },
        (Mode::Own { .. }, Some(answer)) => html! {
            <>
                <h3>{ &answer.verdict }</h3>
                { reasons(answer) }
                <p class="row">
                    { runs(&puzzles.solution().table, answer, true, send) }
                    </p>
            </>
        },
        (Mode::Practice { puzzle, picked, .. }, None) => {
            html! { <>{ choices(puzzle, picked, send) }<p class="row">{ reveal }</p></> }
        }
        (Mode::Practice { number, puzzle, feedback, .. }, Some(answer)) => {
            let judgement = feedback.as_ref().and_then(|feedback| feedback.judgement.as_ref());
            let is_wrong = judgement.is_some_and(|(is_right, _)| !is_right);
            html! {
                <>
                    <h3>{ judgement.map_or(&answer.verdict, |(_, text)| text) }</h3>
                    if judgement.is_some() { <p><b>{ &answer.verdict }</b></p> }
                    { reasons(answer) }
                    if let Some((caption, log)) = &answer.outcome { <p class="quiet">{ caption.to_string() }</p>{ table::view(&Table::of(vec![log.clone()]), None, None) } }
                    <p class="row">
                        { runs(&puzzle.solution.table, answer, is_wrong, send) }
                        if is_wrong {
                            { link("btn", phrase!("puzzle.another").text(), later(*number, Question::ALL.len())) }
                        } else {
                            { link("btn primary", phrase!("puzzle.next").text(), later(*number, 1)) }
                        }
                        { link("", phrase!("puzzle.change").text(), format!("{LOGS_FRAGMENT}={}", puzzle.solution.table.to_link())) }
                    </p>
                    { misconception.clone() }
                </>
            }
        }
    };
    html! {
        <section>{ inside }</section>
    }
}

fn choices(puzzle: &Puzzle, picked: &[usize], send: &Callback<Msg>) -> Html {
    let guess = |class, text: &str, guess| {
        button(class, text, Action::Puzzle(PuzzleAction::Answer(Some(guess))), send)
    };
    let pick = |server: usize| {
        let onclick = send_on_click(Action::Puzzle(PuzzleAction::Pick(server)), send);
        html! { <button class="btn" aria-pressed={picked.contains(&server).to_string()} {onclick}>{ puzzle.solution.table.name(server) }</button> }
    };
    let table = &puzzle.solution.table;
    let (hint, buttons): (_, Vec<Html>) = match puzzle.question {
        Question::Happen => {
            let both = [(phrase!("puzzle.yes"), true), (phrase!("puzzle.no"), false)];
            (
                phrase!("puzzle.hint.happen"),
                both.map(|(text, yes)| guess("btn", text.text(), Guess::Happens(yes))).into(),
            )
        }
        Question::Elect => {
            let submit =
                guess("btn primary", phrase!("puzzle.submit").text(), Guess::Electable(picked.to_vec()));
            (phrase!("puzzle.hint.elect"), (0..table.logs.len()).map(pick).chain([submit]).collect())
        }
        Question::Safe => {
            let none = guess("btn", phrase!("puzzle.none").text(), Guess::Safe(0));
            let indexes =
                (1..=table.width()).map(|index| guess("btn", &index.to_string(), Guess::Safe(index)));
            (phrase!("puzzle.hint.safe"), [none].into_iter().chain(indexes).collect())
        }
    };
    html! { <><h3>{ hint.text() }</h3><p class="row" role="group" aria-label={hint.text()}>{ for buttons }</p></> }
}

fn reasons(answer: &Answer) -> Html {
    let line = |(term, text): &(usize, String)| {
        html! { <li><b class={hue(Term(*term as u64))}>{ phrase!("label.term", term = *term).to_string() }</b>{ " " }<span>{ text }</span></li> }
    };
    html! {
        <>
            <>{ for answer.text.iter().map(|text| html! { <p>{ text.to_string() }</p> }) }</>
            if !answer.history.is_empty() { <ol class="reigns">{ for answer.history.iter().map(line) }</ol> }
        </>
    }
}

/// Draws a button for each run. With `is_next`, the first is the thing to do.
fn runs(table: &Table, answer: &Answer, is_next: bool, send: &Callback<Msg>) -> Html {
    let run = |(nth, (label, run)): (usize, &(String, Run))| {
        let msg = Action::Puzzle(PuzzleAction::Watch(*run));
        let title = if let Run::Election(server) = run {
            Some(phrase!("puzzle.watch.try", s = table.name(*server)).to_string())
        } else {
            None
        };
        html! { <ActionButton class={classes!("btn", (is_next && nth == 0).then_some("primary"))} label={title.clone()} {title} {msg} send={send.clone()}>{ icons::play() }{ label }</ActionButton> }
    };
    answer.runs.iter().enumerate().map(run).collect()
}
