//! The field, and the buttons that type into it.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::words::explain_name;
use crate::ui::state::features::write_the_rule::state::RuleAction;
use crate::ui::state::model::msg::Msg;
use crate::words::language::phrase;
use crate::written_rule::{Mistake, Name, Rule};

/// What a phone's keyboard hides on its further pages.
const OPERATORS: [&str; 8] = ["&&", "||", "!", "==", "!=", "<=", ">=", "null"];

/// Draws the field. A copy of its text lies behind it, which gives it its height and marks the mistake.
pub(super) fn view(field: &NodeRef, text: &str, mistake: Option<&Mistake>, send: &Callback<Msg>) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        RuleAction::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value()).into()
    });
    let check = send.reform(|()| RuleAction::Check.into());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.shift_key() && !event.is_composing() {
            event.prevent_default();
            check.emit(());
        }
    };
    let copy = match mistake.map(|mistake| mistake.span.clone()) {
        Some(span) => {
            html! { <>{ &text[..span.start] }<mark>{ &text[span.clone()] }</mark>{ &text[span.end..] }</> }
        }
        None => text.into(),
    };
    html! {
        <>
            <div class="rule-field" translate="no">
                <div aria-hidden="true">{ copy }</div>
                <textarea ref={field} id="rule-text" rows="2" value={text.to_string()} {oninput} {onkeydown}
                    spellcheck="false" autocapitalize="off" autocorrect="off" autocomplete="off" enterkeyhint="go"
                    aria-labelledby="rule-question" aria-describedby="rule-notes" aria-invalid={mistake.is_some().to_string()} />
            </div>
            <p class="rule-operators">{ for OPERATORS.map(|operator| insert_button(field, operator, send)) }</p>
        </>
    }
}

/// Draws the rule's names with their meanings: first the message's, and then the server's own.
pub(super) fn list_names(field: &NodeRef, rule: Rule, send: &Callback<Msg>) -> Html {
    let mut groups =
        [(phrase!("written.names.message"), Vec::new()), (phrase!("written.names.own"), Vec::new())];
    for name in rule.names() {
        let rows = &mut groups[usize::from(!name.is_of_message())].1;
        if *name == Name::Log {
            rows.push(("len(log)", phrase!("written.name.length")));
        }
        rows.push((if *name == Name::Log { "log[i].term" } else { name.text() }, explain_name(rule, *name)));
    }
    html! {
        <div class="rule-names">
            for (heading, rows) in groups.iter().filter(|(_, rows)| !rows.is_empty()) {
                <h3>{ heading.text() }</h3>
                <dl>
                    for (name, meaning) in rows {
                        <dt>{ insert_button(field, name, send) }</dt>
                        <dd>{ meaning.text() }</dd>
                    }
                </dl>
            }
        </div>
    }
}

fn insert_button(field: &NodeRef, word: &'static str, send: &Callback<Msg>) -> Html {
    let field = field.clone();
    let send = send.clone();
    let onclick = move |_: MouseEvent| {
        if let Some(text) = field.cast().and_then(|field| insert(&field, word)) {
            send.emit(RuleAction::Type(text).into());
        }
    };
    // The field keeps the focus, so that a phone's keyboard stays open.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    html! { <button class="rule-word" translate="no" {onclick} {onmousedown}>{ word }</button> }
}

/// Replaces the field's selection with a word, and returns the new text. The `i` of `log[i]` is left selected.
fn insert(field: &HtmlTextAreaElement, word: &str) -> Option<String> {
    // The browser counts in UTF-16.
    let start = field.selection_start().ok()??;
    let previous = field.value().encode_utf16().take(start as usize).last();
    let needs_gap = previous.is_some_and(|unit| !" \n([!".encode_utf16().any(|it| it == unit));
    let text = if needs_gap { format!(" {word}") } else { word.into() };
    field.set_range_text(&text).ok()?;
    let (from, to) = text.find("[i]").map_or((text.len(), text.len()), |at| (at + 1, at + 2));
    field.focus().ok()?;
    field.set_selection_range(start + from as u32, start + to as u32).ok()?;
    Some(field.value())
}
