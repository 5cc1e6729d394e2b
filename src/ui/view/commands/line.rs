//! The command line, with its suggestions and usage hint.

use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlTextAreaElement};
use yew::prelude::*;

use crate::script;
use crate::ui::base::direction::Direction;
use crate::ui::base::ids::COMMAND_LINE_ID;
use crate::ui::browser::is_for_input_method;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::commands::console::command::page_commands;
use crate::ui::state::features::commands::console::edit::Edit;
use crate::ui::state::features::commands::console::state::ConsoleState;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::words::language::phrase;

/// Maximum height of the input, in lines.
const MAX_ROWS: usize = 6;

/// Renders the suggestions. They overlay the transcript, so that the layout does not shift.
pub fn suggestion_list(console: &ConsoleState, send: &Callback<Msg>) -> Html {
    if !console.offers.are_open() {
        return html! { <ul key="offers" class="offers" id="offers" role="listbox" aria-label={phrase!("line.completions").text()} hidden=true></ul> };
    }
    let offer = |(index, word): (usize, &String)| {
        let take = send.reform(move |_: MouseEvent| Edit::Take(index).into());
        let chosen = (console.offers.chosen == Some(index)).to_string();
        html! { <li key={index} id={format!("offer-{index}")} role="option" aria-selected={chosen} onclick={take}>{ word }</li> }
    };
    let none = console.offers.words.is_empty().then(|| html! { <li key="none" role="option" aria-selected="false" aria-disabled="true">{ phrase!("line.no_earlier").text() }</li> });
    // Keep the focus in the input when a suggestion is clicked.
    let keep_focus = Callback::from(|event: MouseEvent| event.prevent_default());
    html! {
        <ul key="offers" class="offers" id="offers" role="listbox" aria-label={if console.offers.of_history { phrase!("line.history").text() } else { phrase!("line.completions").text() }} onmousedown={keep_focus}>
            { for console.offers.words.iter().enumerate().map(offer) }{ none }
        </ul>
    }
}

/// Renders the usage hint for the current input.
pub fn usage(console: &ConsoleState) -> Html {
    if console.offers.of_history {
        return html! { <>{ phrase!("line.type_search").text() }</> };
    }
    if console.input.contains('\n') {
        return html! { <>{ phrase!("line.script_enter").text() }</> };
    }
    match script::usage(&console.input).or_else(|| page_commands::usage(&console.input).map(String::from)) {
        Some(usage) => html! { <>{ usage }</> },
        None if console.input.trim().is_empty() => {
            html! { <span class="for-keyboards">{ phrase!("line.tab_completes").text() }</span> }
        }
        None => html! { <></> },
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub input: String,
    /// Whether the suggestions are shown.
    pub offered: bool,
    /// Index of the selected suggestion.
    pub chosen: Option<usize>,
    pub send: Callback<Msg>,
}

/// Draws the text field of the command line. `has_usage` says whether the usage hint is on the page.
#[hook]
pub(crate) fn use_input(props: &Props, name: String, placeholder: String, has_usage: bool) -> Html {
    let send = &props.send;
    let chosen = props.chosen.map(|index| format!("offer-{index}"));
    use_effect_with(chosen.clone(), |chosen| {
        if let Some(chosen) = chosen {
            scroll_into_view(chosen);
        }
    });
    let oninput = send.reform(|event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        Edit::Type(field.value()).into()
    });
    let onkeydown = {
        let (send, offered, chosen) = (send.clone(), props.offered, props.chosen);
        Callback::from(move |event: KeyboardEvent| {
            if let Some(edit) = edit_for_key(&event, offered, chosen) {
                event.prevent_default();
                // A key that is held down would submit its line, and then skip to the answer.
                if event.key() == "Enter" && event.repeat() {
                    return;
                }
                // Clear the field now, because a fast typist may continue before the next render.
                if edit == Command::Submit.into() {
                    event.target_unchecked_into::<HtmlTextAreaElement>().set_value("");
                }
                send.emit(edit.into());
            }
        })
    };
    let onpaste = {
        let send = send.clone();
        Callback::from(move |event: Event| {
            if let Some(script) = pasted_script(&event) {
                event.prevent_default();
                send.emit(Command::Typed(script).into());
            }
        })
    };
    let rows = props.input.lines().count().clamp(1, MAX_ROWS);
    html! {
        <textarea id={COMMAND_LINE_ID} rows={rows.to_string()} aria-label={name} aria-describedby={has_usage.then_some("usage")}
            aria-autocomplete="list" aria-controls="offers" aria-activedescendant={chosen} value={props.input.clone()} {placeholder}
            autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" enterkeyhint="send" {oninput} {onkeydown} {onpaste} />
    }
}

/// Maps a key to an edit, or returns `None` to leave it to the browser: Tab on an empty line moves the focus,
/// and arrows in a multi-line script move the cursor.
fn edit_for_key(event: &KeyboardEvent, offered: bool, chosen: Option<usize>) -> Option<Action> {
    let field: HtmlTextAreaElement = event.target_unchecked_into();
    let text = field.value();
    let (plain, script) = (!event.shift_key() && !event.ctrl_key() && !event.meta_key(), text.contains('\n'));
    Some(match event.key().as_str() {
        _ if is_for_input_method(event) => return None,
        "r" if event.ctrl_key() && !event.meta_key() => Edit::Search.into(),
        "Enter" if plain => chosen.map_or(Command::Submit.into(), |index| Edit::Take(index).into()),
        "ArrowUp" if plain && !script => Edit::Walk(Direction::Back).into(),
        "ArrowDown" if plain && !script => Edit::Walk(Direction::Onward).into(),
        "Tab" if plain && (offered || !text.trim().is_empty()) => Edit::Complete.into(),
        "Escape" if offered => Edit::Close.into(),
        _ => return None,
    })
}

/// Returns the input with the pasted text inserted, or `None` if that text is a single line.
fn pasted_script(event: &Event) -> Option<String> {
    let event: &ClipboardEvent = event.dyn_ref()?;
    let text = event.clipboard_data()?.get_data("text").ok()?.replace("\r\n", "\n");
    if !text.trim_end().contains('\n') {
        return None;
    }
    let field: HtmlTextAreaElement = event.target()?.dyn_into().ok()?;
    let index = |at: Option<u32>, otherwise: usize| at.map_or(otherwise, |at| at as usize);
    // The browser counts in UTF-16.
    let line: Vec<u16> = field.value().encode_utf16().collect();
    let from = index(field.selection_start().ok().flatten(), line.len()).min(line.len());
    let to = index(field.selection_end().ok().flatten(), line.len()).clamp(from, line.len());
    Some(format!(
        "{}{text}{}",
        String::from_utf16_lossy(&line[..from]),
        String::from_utf16_lossy(&line[to..])
    ))
}
