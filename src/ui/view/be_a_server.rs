//! *Be a server*: a case with its question or its verdict, and the summary of a round.

mod cards;
mod difference;
pub(crate) mod skills;
mod summary;
mod value;
mod words;

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::decide::{Bank, ValueQuestion};
use crate::ui::browser::fetching::download_text;
use crate::ui::state::features::be_a_server::state::{Asked, PracticeAction, Replayed, Round, Source};
use crate::ui::state::features::lessons::LoadState;
use crate::ui::state::features::puzzles::state::Disclosure;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::ui::view::figure_2;
use crate::ui::view::lessons::focus_heading;
use crate::ui::view::practice_styles::use_stylesheet;
use crate::words::language::{Phrase, phrase};
use crate::words::with_gap;

const BANK_ADDRESS: &str = "./cases.txt";

/// Draws the whole stage.
pub(crate) fn view(round: &Rc<Round>, page: &Page, send: &Callback<Msg>) -> Html {
    let course = &page.visitor.course;
    let content = match (course.bank(), round.asked().zip(round.shown())) {
        (LoadState::Not | LoadState::Coming, _) => {
            html! { <div class="case-side"><p class="loading">{ phrase!("decide.loading").text() }</p></div> }
        }
        (LoadState::Failed(why), _) => error(
            &phrase!("decide.not_loaded"),
            &phrase!("lesson.why", why = why),
            press(&phrase!("course.try_again"), true, PracticeAction::Retry, send),
        ),
        (LoadState::Here(_), Some((asked, shown))) => case(round, asked, shown, page, send),
        (LoadState::Here(bank), None) if round.is_over() => summary::view(
            round,
            bank,
            page.surface.records_answers().then_some(&course.practice().mastery),
            send,
        ),
        (LoadState::Here(bank), None) => unknown(round, bank, send),
    };
    let needs_bank = matches!(course.bank(), LoadState::Not);
    html! { <Screen round={round.clone()} {needs_bank} send={send.clone()}>{ content }</Screen> }
}

#[derive(Properties, PartialEq)]
struct Props {
    round: Rc<Round>,
    needs_bank: bool,
    children: Html,
    send: Callback<Msg>,
}

/// Fetches the bank and the stylesheet, and keeps the focus on the newest heading.
#[component]
fn Screen(Props { round, needs_bank, children, send }: &Props) -> Html {
    let (stylesheet, is_styled) = use_stylesheet();
    let send = send.clone();
    use_effect_with(*needs_bank, move |needs_bank| {
        if *needs_bank {
            spawn_local(fetch_bank(send));
        }
    });
    use_effect_with((round.state().clone(), *needs_bank, is_styled), |_| {
        focus_heading(".decide h2[tabindex]");
    });
    let number = round.shown().map(|shown| shown.case.number.to_string());
    // The key replaces the buttons, so that a key that is held down doesn't answer the next case too.
    let key = format!("{number:?} {:?}", round.asked().map(|asked| (asked.disclosure, asked.awaits_value())));
    html! {
        <>
            { stylesheet }
            if is_styled {
                <section {key} class="decide" aria-label={phrase!("decide.title").text()} data-case={number.clone()} data-announce={number.unwrap_or_default()}>{ children.clone() }</section>
            }
        </>
    }
}

async fn fetch_bank(send: Callback<Msg>) {
    let text = download_text(BANK_ADDRESS).await;
    send.emit(Msg::Reply(Ticket::Page, Reply::Cases(text)));
}

/// Returns a click handler that ignores the second click of a double click, which was meant for the button before.
fn on_press(msg: PracticeAction, send: &Callback<Msg>) -> Callback<MouseEvent> {
    let send = send.clone();
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            send.emit(msg.clone().into());
        }
    })
}

fn press(label: &Phrase, is_primary: bool, msg: PracticeAction, send: &Callback<Msg>) -> Html {
    let class = classes!("btn", is_primary.then_some("primary"));
    html! { <button {class} onclick={on_press(msg, send)}>{ label.text() }</button> }
}

fn heading(text: &Phrase) -> Html {
    html! { <h2 tabindex="-1" data-quiet="">{ text.to_string() }</h2> }
}

fn case(round: &Round, asked: Asked, shown: &Replayed, page: &Page, send: &Callback<Msg>) -> Html {
    let is_revealed = asked.disclosure != Disclosure::Hidden;
    html! {
        <>
            { cards::view(shown, is_revealed, round.compared().map(|it| &**it)) }
            if let Some((open, given)) = shown.value.zip(asked.given).filter(|_| !is_revealed) {
                { value::question(open, &words::name_answer(&shown.case, given.answer), send) }
            } else if !is_revealed {
                { question(shown, page.surface.asks_class(), send) }
            } else if round.state().shows_twin {
                { twin(round, page, shown, send) }
            } else if let Some((missed, said)) = shown.value.zip(asked.given.filter(|it| it.is_right).and_then(|it| it.wrong_value)) {
                { value_verdict(round, page, shown, (missed, said), send) }
            } else {
                { verdict(round, page, asked, shown, !page.visitor.course.is_own_course(), send) }
            }
        </>
    }
}

fn question(shown: &Replayed, asks_class: bool, send: &Callback<Msg>) -> Html {
    let [question, yes, no] = words::ask(&shown.case);
    let choice = |label: Phrase, answer, name: &'static str| {
        html! {
            <button class="btn" data-choice={name} aria-keyshortcuts={&name[..1]} onclick={on_press(PracticeAction::Answer(answer), send)}>{ label.text() }</button>
        }
    };
    html! {
        <div class="case-side">
            // A screen reader reads this heading when it gets the focus, which is before the cards. The announcement of the case
            // repeats the question after the cards, so that it is the last thing that the learner hears.
            <h2 tabindex="-1">{ question.to_string() }</h2>
            if asks_class { <p class="aside">{ phrase!("decide.hands").text() }</p> }
            <div class="case-buttons choices">{ choice(yes, true, "yes") }{ choice(no, false, "no") }</div>
        </div>
    }
}

fn verdict(
    round: &Round,
    page: &Page,
    asked: Asked,
    shown: &Replayed,
    has_lessons: bool,
    send: &Callback<Msg>,
) -> Html {
    let act = words::describe_answer(&shown.case, shown.right_answer());
    let (title, mark) = match asked.given.map(|given| given.is_right) {
        Some(true) => (phrase!("decide.right", act = act), Some("right")),
        Some(false) => (phrase!("decide.revealed", act = act), Some("wrong")),
        None => (phrase!("decide.revealed", act = act), None),
    };
    let said = phrase!("decide.said", answer = words::name_answer(&shown.case, !shown.right_answer()));
    let is_right = asked.given.is_some_and(|given| given.is_right);
    let is_due = !is_right && asked.disclosure != Disclosure::Played;
    // A learner who was right has no mistake to play, but a class may want to see it.
    let is_dangerous = shown.is_dangerous() && (!is_right || page.surface.asks_class());
    let play = if mark == Some("wrong") { phrase!("decide.see") } else { phrase!("decide.play") };
    html! {
        <div class="case-side" data-marked={mark}>
            <h2 tabindex="-1" data-quiet="">
                if mark == Some("wrong") { <span class="wrong-answer">{ with_gap(&said.to_string()) }</span> }
                { title.to_string() }
            </h2>
            { deciding_check(shown, send) }
            { for shown.value.map(|it| value::result(it, asked.given)) }
            if !is_right { { mix_up(shown, has_lessons) } }
            <div class="case-buttons">
                if is_dangerous { { press(&play, is_due, PracticeAction::Watch, send) } }
                { press(&phrase!("decide.twin"), is_due && !is_dangerous, PracticeAction::SwitchTwin, send) }
                { next(round, page, !is_due, send) }
            </div>
        </div>
    }
}

/// Draws the verdict for a right yes or no with a wrong value.
fn value_verdict(
    round: &Round,
    page: &Page,
    shown: &Replayed,
    (question, said): (ValueQuestion, u64),
    send: &Callback<Msg>,
) -> Html {
    let act = words::describe_answer(&shown.case, shown.right_answer());
    html! {
        <div class="case-side" data-marked="wrong">
            <p>{ phrase!("decide.right", act = act).to_string() }</p>
            <h2 tabindex="-1" data-quiet="">
                <span class="wrong-answer">{ with_gap(&phrase!("decide.said", answer = said).to_string()) }</span>
                { phrase!("decide.revealed", act = value::describe(question)).to_string() }
            </h2>
            { value::explanation(question, &shown.decision, send) }
            <div class="case-buttons">{ next(round, page, true, send) }</div>
        </div>
    }
}

fn twin(round: &Round, page: &Page, shown: &Replayed, send: &Callback<Msg>) -> Html {
    html! {
        <div class="case-side">
            { heading(&phrase!("decide.here", act = words::describe_answer(&shown.case, shown.right_answer()))) }
            { deciding_check(shown, send) }
            { for round.compared().map(|it| compared_check(it)) }
            <p class="aside">{ phrase!("decide.marked").text() }</p>
            <div class="case-buttons">
                { press(&phrase!("decide.twin.back"), false, PracticeAction::SwitchTwin, send) }{ next(round, page, true, send) }
            </div>
        </div>
    }
}

/// Repeats how the deciding check went in the case that was asked, under that of its twin.
fn compared_check(asked: &Replayed) -> Html {
    let outcome = if asked.right_answer() { phrase!("inside.yes") } else { phrase!("inside.no") };
    html! {
        <div class="case-check">
            <p><b>{ phrase!("decide.in_your_case", n = asked.case.number).to_string() }</b>{ " " }<b>{ outcome.text() }</b></p>
            <p class="aside">{ words::compare_values(asked) }</p>
        </div>
    }
}

fn next(round: &Round, page: &Page, is_primary: bool, send: &Callback<Msg>) -> Html {
    let label = match *round.source() {
        _ if page.lecture.is_on() => phrase!("playlist.next"),
        Source::Single(_) => phrase!("decide.start"),
        _ if round.state().is_reopened => phrase!("decide.to_result"),
        _ => phrase!("dock.next"),
    };
    press(&label, is_primary, PracticeAction::Next, send)
}

fn deciding_check(shown: &Replayed, send: &Callback<Msg>) -> Html {
    let outcome = if shown.right_answer() { phrase!("inside.yes") } else { phrase!("inside.no") };
    html! {
        <div class="case-check" data-topic={shown.case.topic.id()}>
            <p><b>{ words::name_check(shown.case.topic).text() }</b>{ " " }<b>{ outcome.text() }</b></p>
            <p class="aside">{ with_gap(&words::compare_values(shown)) }{ figure_2::cite_topic(shown.case.topic, send) }</p>
        </div>
    }
}

/// Names the belief that leads to the wrong answer, and its cost unless the case itself leads to harm.
fn mix_up(shown: &Replayed, has_lessons: bool) -> Html {
    let (topic, wrong_answer) = (shown.case.topic, !shown.right_answer());
    let remark = match shown.case.sequel {
        Some(_) => String::new(),
        None => with_gap(&words::describe_cost(topic, wrong_answer).to_string()),
    };
    html! {
        <div>
            <p>{ with_gap(phrase!("decide.mix_up").text()) }<b>{ words::quote_belief(topic, wrong_answer).to_string() }</b></p>
            <p class="aside">
                { remark }
                if has_lessons { <a href={words::find_lesson(topic, wrong_answer).fragment()}>{ phrase!("decide.lesson").text() }</a> }
            </p>
        </div>
    }
}

fn unknown(round: &Round, bank: &Bank, send: &Callback<Msg>) -> Html {
    let title = match round.asked() {
        Some(asked) => phrase!("decide.no_case", n = asked.number),
        None => phrase!("decide.no_number"),
    };
    let start = press(&phrase!("decide.start"), true, PracticeAction::Start(None), send);
    error(&title, &phrase!("decide.numbers", last = bank.cases().len()), start)
}

fn error(title: &Phrase, text: &Phrase, button: Html) -> Html {
    html! {
        <div class="case-side case-trouble">
            { heading(title) }
            <p>{ text.to_string() }</p>
            <div class="case-buttons">{ button }</div>
        </div>
    }
}
