//! A mistake in the text, or one of the three answers.

use yew::prelude::*;

use crate::ui::base::direction::Direction;
use crate::ui::state::features::write_the_rule::state::{Outcome, RuleAction, RuleSheet, name_rule};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;
use crate::ui::view::puzzles::table::draw_log;
use crate::words::language::phrase;
use crate::written_rule::{Answer, Difference, Mistake, Name};

pub(super) fn view(sheet: &RuleSheet, text: &str, outcome: &Outcome, send: &Callback<Msg>) -> Html {
    let (kind, content) = match outcome {
        Outcome::Unchecked => (None, Html::default()),
        Outcome::Checking(_) => (None, html! { <p data-quiet="">{ phrase!("written.checking").text() }</p> }),
        Outcome::Mistake(mistake) => (Some("mistake"), draw_mistake(text, mistake, send)),
        Outcome::Answered { answer, is_outdated: true } => {
            let note = phrase!("written.outdated");
            (
                Some("outdated"),
                html! { <div data-quiet=""><p>{ note.text() }</p>{ draw_cases(answer) }</div> },
            )
        }
        Outcome::Answered { answer, is_outdated: false } => draw_answer(sheet, text, answer, send),
    };
    html! { <Shown {kind}>{ content }</Shown> }
}

#[derive(Properties, PartialEq)]
struct Props {
    kind: Option<&'static str>,
    children: Html,
}

/// Announces a new answer, and scrolls it into sight.
#[component]
fn Shown(Props { kind, children }: &Props) -> Html {
    let node = use_node_ref();
    let shown = node.clone();
    use_effect_with(*kind, move |kind| {
        let first = shown.cast::<web_sys::Element>().and_then(|it| it.first_element_child());
        if let Some(first) = first.filter(|_| kind.is_some_and(|kind| kind != "outdated")) {
            let options = web_sys::ScrollIntoViewOptions::new();
            options.set_block(web_sys::ScrollLogicalPosition::Nearest);
            first.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
    html! { <div ref={node} class="rule-answer" data-announce="" data-rule-answer={*kind}>{ children.clone() }</div> }
}

fn draw_mistake(text: &str, mistake: &Mistake, send: &Callback<Msg>) -> Html {
    let correct = |suggestion: &String| {
        let mut corrected = text.to_string();
        corrected.replace_range(mistake.span.clone(), suggestion);
        let label = phrase!("written.use", text = suggestion).to_string();
        button("btn", &label, RuleAction::Correct(corrected).into(), send)
    };
    // The mark in the field is of no use to a screen reader, so the sentence quotes it.
    let marked = crate::store::text::cut(&text[mistake.span.clone()], 60);
    html! {
        <div>
            <p>if !marked.is_empty() { <code translate="no">{ marked }</code>{ " " } }{ mistake.to_string() }</p>
            <p class="row">{ for mistake.suggestions.iter().map(correct) }</p>
        </div>
    }
}

fn draw_answer(
    sheet: &RuleSheet,
    text: &str,
    answer: &Answer,
    send: &Callback<Msg>,
) -> (Option<&'static str>, Html) {
    let (kind, next_step) = match answer {
        Answer::Agrees { .. } => {
            let next = sheet.neighbour(Direction::Onward).map(|rule| {
                let label = phrase!("written.next", rule = name_rule(rule)).to_string();
                button("btn primary", &label, RuleAction::Open(rule).into(), send)
            });
            ("agrees", next)
        }
        Answer::Unsafe(_) => (
            "unsafe",
            Some(button("btn primary", phrase!("written.watch").text(), RuleAction::Watch.into(), send)),
        ),
        Answer::Differs(_) => ("differs", None),
    };
    let may_count_from_zero = !matches!(answer, Answer::Agrees { .. })
        && sheet.rule().parse(text).is_ok_and(|expression| expression.may_count_from_zero());
    let content = html! {
        <>
            <div>
                <h3>{ answer.headline().to_string() }</h3>
                if let Some(conclusion) = answer.conclusion() { <p>{ conclusion.to_string() }</p> }
                if may_count_from_zero { <p>{ phrase!("written.mistake.from_zero").text() }</p> }
                if let Some(next_step) = next_step { <p class="row">{ next_step }</p> }
            </div>
            { draw_cases(answer) }
        </>
    };
    (Some(kind), content)
}

/// Draws the smallest cases, or the first wrong decision of a run.
fn draw_cases(answer: &Answer) -> Html {
    match answer {
        Answer::Agrees { .. } => Html::default(),
        Answer::Unsafe(story) => story.wrong.iter().take(1).map(|it| draw_case(&it.difference)).collect(),
        Answer::Differs(differences) => differences.iter().map(draw_case).collect(),
    }
}

fn draw_case(difference: &Difference) -> Html {
    let values = difference.case.values();
    let has_log = values.iter().any(|(name, _)| *name == Name::Log);
    let terms: Vec<usize> = difference.case.log().iter().map(|term| *term as usize).collect();
    html! {
        <div class="rule-case puzzles">
            <p>{ difference.sentence().to_string() }</p>
            <p class="case-values" translate="no">
                for (name, value) in values.iter().filter(|(name, _)| *name != Name::Log || terms.is_empty()) {
                    <span>{ name.text() }{ " = " }<b>{ value }</b>{ " " }</span>
                }
            </p>
            if has_log && !terms.is_empty() { { draw_log(Name::Log.text(), terms.clone()) } }
            <ul translate="no">for part in &difference.parts { <li>{ part.to_string() }</li> }</ul>
        </div>
    }
}
