//! A question, the ways to answer it, and the feedback.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::lesson::data::{AnswerMethod, Ask, Choice};
use crate::lesson::html::escape_text;
use crate::ui::browser::{document, is_for_input_method};
use crate::ui::state::features::lessons::place::{AnswerState, StepState};
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::guide::narration::read_on;
use crate::ui::view::lessons::{button, prose};
use crate::ui::view::typed_text::TypedText;
use crate::words::language::{Phrase, phrase};

/// Marks the place of an answer in a phrase.
const ANSWER_SLOT: &str = "\0";

/// Draws the question and the ways to answer it.
pub fn view(ask: &Ask, at: &StepState, send: &Callback<Msg>) -> Html {
    let choices =
        ask.choices.iter().enumerate().map(|(index, choice)| choice_button(choice, index, at, send));
    let answers = match ask.by {
        AnswerMethod::Number => {
            html! { <NumberField is_open={at.answer == AnswerState::Open} send={send.clone()} /> }
        }
        AnswerMethod::Servers => picker(at, send),
        AnswerMethod::Choice | AnswerMethod::Server => html! {
            <div class={classes!("answers", (ask.by == AnswerMethod::Server).then_some("short"))} role="group" aria-label={phrase!("ask.prediction").text()}>{ for choices }</div>
        },
    };
    html! {
        <div class="ask-card">
            <div class="asked">{ prose(&ask.html) }</div>
            if ask.by == AnswerMethod::Server { <p class="how">{ phrase!("ask.press_server").text() }</p> }
            { answers }
            if at.answer == AnswerState::Open {
                { button(send, "quiet", phrase!("ask.just_show").text(), LessonAction::Answer(None)) }
            }
        </div>
    }
}

/// Turns the page if the question isn't in sight yet. Returns whether it did.
pub(crate) fn turn_to_question() -> bool {
    let bottom =
        |selector| Some(document().query_selector(selector).ok()??.get_bounding_client_rect().bottom());
    bottom(".lesson .asked") > bottom(".lesson .guide-text") && read_on()
}

/// Draws a toggle for each server. Pressing a server in the ring does the same.
fn picker(at: &StepState, send: &Callback<Msg>) -> Html {
    let is_closed = at.answer != AnswerState::Open;
    let picked = at.picked.clone().unwrap_or_default();
    let toggles = at.servers.iter().map(|&id| {
        let pick = send.reform(move |_: MouseEvent| LessonAction::Pick(id).into());
        html! {
            <button class="btn" data-pick={id.to_string()} aria-pressed={picked.contains(&id).to_string()} disabled={is_closed} onclick={pick}>
                { id.to_string() }
            </button>
        }
    });
    let answer = send.reform(|_: MouseEvent| LessonAction::AnswerPicked.into());
    let none = phrase!("ask.answer_none").text();
    let label = if picked.is_empty() && !is_closed { none } else { phrase!("ask.answer").text() };
    html! {
        <>
            <p class="how">{ phrase!("ask.press_each").text() }</p>
            <div class="answers short" role="group" aria-label={phrase!("ask.servers").text()}>
                <>{ for toggles }</>
                // The longer label sets the button's width, so that picking a server moves nothing.
                <button class="btn answer-picked" data-longest={none} aria-disabled={is_closed.to_string()} onclick={answer}>{ label }</button>
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct NumberFieldProps {
    /// Whether the question still waits for its answer.
    is_open: bool,
    send: Callback<Msg>,
}

/// Draws the input for a numeric answer. It avoids `<form>`, which a sandboxed iframe may block.
#[component]
fn NumberField(props: &NumberFieldProps) -> Html {
    let field = use_node_ref();
    let input = field.clone();
    let typed = TypedText::of("answer");
    let oninput = typed.record();
    use_effect_with(props.is_open, move |is_open| {
        if *is_open {
            typed.restore(&input, "");
        }
        // A second attempt, and the next question, begin with an empty field.
        move || typed.forget()
    });
    let answer = {
        let (field, send) = (field.clone(), props.send.clone());
        Callback::from(move |()| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                send.emit(LessonAction::Number(field.value()).into());
            }
        })
    };
    let press = answer.reform(|_: MouseEvent| ());
    let key = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !is_for_input_method(&event) {
            event.prevent_default();
            answer.emit(());
        }
    });
    html! {
        <div class="answers number">
            <label>{ phrase!("ask.your_answer").text() }
                <input ref={field} {oninput} type="text" inputmode="numeric" autocomplete="off" readonly={!props.is_open} onkeydown={key} />
            </label>
            <button class="btn" aria-disabled={(!props.is_open).to_string()} onclick={press}>{ phrase!("ask.answer").text() }</button>
        </div>
    }
}

fn choice_button(choice: &Choice, index: usize, at: &StepState, send: &Callback<Msg>) -> Html {
    let (chosen, happened) = match &at.answer {
        AnswerState::Open => (None, None),
        AnswerState::Given(chosen) => (*chosen, None),
        AnswerState::Told(chosen, happened) => (*chosen, happened.get(index).copied()),
    };
    let (mark, meaning) = match (happened, chosen == Some(index)) {
        (Some(true), _) => ("✓ ", Some(phrase!("ask.happened").text())),
        (Some(false), true) => ("✕ ", Some(phrase!("ask.didnt_happen").text())),
        (None, true) => ("→ ", None),
        _ => ("", None),
    };
    let predict = send.reform(move |_: MouseEvent| LessonAction::Answer(Some(index)).into());
    let class = classes!("choice", (happened == Some(true)).then_some("came-so"));
    // A disabled button would lose the focus. Presses after the first are ignored anyway.
    let is_open = at.answer == AnswerState::Open;
    html! {
        <button key={index} {class} title={meaning} aria-disabled={(!is_open).to_string()} aria-pressed={(chosen == Some(index)).to_string()} onclick={predict}>
            <b aria-hidden="true">{ mark }</b>{ prose(&format!("<span>{}</span>", choice.html)) }
        </button>
    }
}

/// Draws the feedback on the answer.
pub(super) fn feedback(ask: &Ask, at: &StepState, showing: bool, send: &Callback<Msg>) -> Html {
    match &at.answer {
        AnswerState::Given(_) if showing => html! { <p>{ phrase!("ask.lets_see").text() }</p> },
        AnswerState::Open if at.typed.is_some() => html! { <p>{ phrase!("ask.type_whole").text() }</p> },
        AnswerState::Open | AnswerState::Given(_) => html! {},
        AnswerState::Told(chosen, happened) => html! {
            <>
                <div class="asked-again" data-quiet="">{ prose(&ask.html) }</div>
                { guess_feedback(ask, at, *chosen, happened, send) }
                { for true_choices(ask, happened).map(|choice| correct_answer_view(ask.by, choice)) }
                <p class="row">{ button(send, "quiet", phrase!("ask.try_again").text(), LessonAction::Again) }</p>
            </>
        },
    }
}

/// Draws whether the guess was right, and if not, why.
fn guess_feedback(
    ask: &Ask,
    at: &StepState,
    chosen: Option<usize>,
    happened: &[bool],
    send: &Callback<Msg>,
) -> Html {
    let Some(answer) = quote_answer(ask, at) else { return Html::default() };
    // The explanation is a true sentence, so the cross goes with the answer.
    let verdict = fill_in(&phrase!("ask.wrong_answer", answer = ANSWER_SLOT), &answer);
    let verdict = prose(&format!("<p>✕ <b>{verdict}</b></p>"));
    let Some(choice) = chosen.and_then(|chosen| ask.choices.get(chosen)) else { return verdict };
    if true_choices(ask, happened).any(|came| came == choice) {
        return html! { <p><b>{ phrase!("ask.yes_thats").text() }</b></p> };
    }
    let believed = choice.misconception.clone().map(|name| {
        button(send, "quiet", phrase!("ask.common_mix").text(), LessonAction::Explain("misconceptions", name))
    });
    html! {
        <>
            { verdict }
            { for choice.why.iter().map(|why| prose(&format!("<p>{why}</p>"))) }
            <p class="row">{ believed }</p>
        </>
    }
}

/// Returns the learner's answer as HTML, or `None` if they gave none.
pub(super) fn quote_answer(ask: &Ask, at: &StepState) -> Option<String> {
    let AnswerState::Told(chosen, _) = at.answer else { return None };
    let text = match (&at.typed, at.pressed_server, &at.picked) {
        (Some(number), ..) => number.clone(),
        (_, Some(id), _) => id.to_string(),
        (.., Some(ids)) if ids.is_empty() => phrase!("list.nobody").to_string(),
        (.., Some(ids)) => ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
        (None, None, None) => return Some(ask.choices.get(chosen?)?.html.clone()),
    };
    Some(escape_text(&text))
}

/// Returns a phrase as HTML, with `answer`, which is HTML already, in its slot.
fn fill_in(phrase: &Phrase, answer: &str) -> String {
    escape_text(&phrase.to_string()).replace(ANSWER_SLOT, answer)
}

/// Returns the choices that came true.
fn true_choices<'a>(ask: &'a Ask, happened: &'a [bool]) -> impl Iterator<Item = &'a Choice> {
    ask.choices.iter().zip(happened).filter(|(_, happened)| **happened).map(|(choice, _)| choice)
}

/// Draws what happened, and why. If the choices are shown, the right one is repeated only for screen readers,
/// and in a guide that is too low to keep the choices in sight.
fn correct_answer_view(by: AnswerMethod, choice: &Choice) -> Html {
    let why = choice.why.as_deref().unwrap_or_default();
    let answer = fill_in(&phrase!("ask.answer_is", answer = ANSWER_SLOT), &choice.html);
    prose(&match by {
        AnswerMethod::Number | AnswerMethod::Servers => {
            format!("<p>✓ <b>{answer}</b><br>{why}</p>")
        }
        AnswerMethod::Choice | AnswerMethod::Server => {
            let tick = if why.is_empty() { "" } else { "✓ " };
            format!(r#"<p>{tick}<span class="out-of-sight right-answer">{answer}</span>{why}</p>"#)
        }
    })
}
