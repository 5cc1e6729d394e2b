//! The command palette: a search field and the matching actions.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::base::direction::Direction;
use crate::ui::browser::{is_for_input_method, language};
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::state::features::search::Item;
use crate::ui::state::features::search::action::PaletteAction;
use crate::ui::state::features::search::state::Palette;
use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub palette: Rc<Palette>,
    pub send: Callback<Msg>,
}

/// The palette's search field and results.
#[component]
pub fn PaletteList(props: &Props) -> Html {
    let Props { palette, send } = props;
    let loaded = send.reform(|languages| Msg::Reply(Ticket::Page, Reply::Languages(languages)));
    use_effect_with((), move |()| spawn_local(async move { loaded.emit(language::fetch_choices().await) }));
    let shown = palette.clone();
    let send = &send.reform(move |msg| {
        choose_language(&shown, &msg);
        msg
    });
    let chosen = format!("palette-{}", palette.chosen());
    // Mark no option as active until the user acts. A screen reader would jump to it and treat typed letters
    // as its own commands.
    let is_used = palette.chosen() > 0 || !palette.query().is_empty();
    let active = (is_used && !palette.shown().is_empty()).then(|| chosen.clone());
    use_effect_with((chosen.clone(), palette.query().to_string()), |(chosen, _)| scroll_into_view(chosen));
    let oninput = send.reform(|event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        PaletteAction::Query(field.value()).into()
    });
    let onkeydown = {
        let send = send.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Ctrl+K also closes the palette. Left unhandled, it would open the browser's search.
            let is_shortcut = (event.ctrl_key() || event.meta_key()) && event.key().eq_ignore_ascii_case("k");
            let msg = if is_shortcut {
                Some(Action::Page(PageAction::CloseDialog))
            } else {
                message_for_key(&event).map(Action::Palette)
            };
            if let Some(msg) = msg {
                event.prevent_default();
                send.emit(msg.into());
            }
        })
    };
    html! {
        <div class="palette">
            <h2 id="dialog-title" class="out-of-sight">{ phrase!("palette.title").text() }</h2>
            <input type="text" role="combobox" aria-label={phrase!("palette.search").text()} aria-expanded="true" aria-controls="palette-list"
                aria-autocomplete="list" aria-activedescendant={active} placeholder={phrase!("palette.examples").text()}
                autocomplete="off" autocapitalize="off" spellcheck="false" value={palette.query().to_string()} {oninput} {onkeydown} />
            <ul role="listbox" id="palette-list" aria-label={phrase!("palette.actions").text()}>
                { for palette.shown().iter().enumerate().map(|(index, item)| row(index, item, palette.chosen() == index, send)) }
            </ul>
            <p role="status" class={classes!((!palette.shown().is_empty()).then_some("out-of-sight"))}>{ status_text(palette) }</p>
        </div>
    }
}

/// Reloads the page in another language, if `msg` picks a language from the palette.
fn choose_language(palette: &Palette, msg: &Msg) {
    if let Msg::Action(Action::Palette(PaletteAction::Take(index))) = msg
        && let Some(item) = palette.shown().get(index.unwrap_or(palette.chosen()))
        && let Action::Page(PageAction::ChooseLanguage(code)) = &item.does
    {
        language::choose(code);
    }
}

/// Describes the best match for screen readers, or says that there is none.
fn status_text(palette: &Palette) -> String {
    match palette.shown() {
        [] => phrase!("palette.empty").to_string(),
        [first, ..] if !palette.query().is_empty() => {
            phrase!("palette.first", name = first.name.clone(), n = palette.shown().len()).to_string()
        }
        _ => String::new(),
    }
}

fn message_for_key(event: &KeyboardEvent) -> Option<PaletteAction> {
    Some(match event.key().as_str() {
        _ if is_for_input_method(event) => return None,
        "ArrowDown" => PaletteAction::Choose(Direction::Onward),
        "ArrowUp" => PaletteAction::Choose(Direction::Back),
        "Enter" => PaletteAction::Take(None),
        _ => return None,
    })
}

fn row(index: usize, item: &Item, chosen: bool, send: &Callback<Msg>) -> Html {
    let take = send.reform(move |_: MouseEvent| PaletteAction::Take(Some(index)).into());
    html! {
        <li key={index} id={format!("palette-{index}")} role="option" aria-selected={chosen.to_string()} onclick={take}>
            <span class="name">{ &item.name }{ " " }<small>{ &item.hint }</small></span>
            <span class="keyed">{ for item.keys.iter().map(|key| html! { <kbd>{ key }</kbd> }) }<small>{ item.group }</small></span>
        </li>
    }
}
