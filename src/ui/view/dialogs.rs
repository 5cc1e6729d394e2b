//! The modal dialogs. They use a native `<dialog>`, which handles Escape and traps and restores the focus.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

use crate::ui::browser::document;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::search::state::Palette;
use crate::ui::state::features::stage::actions;
use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::input::Input;
use crate::ui::state::model::keys::{ACTIONS, Group, SELECT_SERVER_HELP, label};
use crate::ui::state::model::layout::{LibraryTab, Overlay};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::screen::Dialog;
use crate::ui::view::button::button;
use crate::ui::view::commands::sentence;
use crate::ui::view::dialog_content::DialogContent;
use crate::ui::view::pictures;
use crate::ui::view::search::PaletteList;
use crate::ui::view::{compare, header, library, main_menu, share};
use crate::words::language::phrase;

/// The id of the control by which the visitor left a dialog. It gets the focus when the dialog opens again.
pub(super) const RETURN_FOCUS_ID: &str = "return-focus";

/// Draws the open dialog, if there is one.
pub(crate) fn view(page: &Page, send: &Callback<Msg>) -> Html {
    if page.screen.is_blank {
        return button("blank", phrase!("dock.unblank").text(), Action::Page(PageAction::Blank), send);
    }
    let overlay = page.layout().overlay;
    let class = overlay.map(|overlay| match overlay {
        Overlay::Library(_) => "library",
        Overlay::Share => "sharing",
        Overlay::Search => "search",
        Overlay::Menu => "menu",
        Overlay::Comparison => "comparison",
    });
    let open = overlay.and(page.screen.dialog);
    let content = overlay.zip(open).map(|(overlay, dialog)| content(overlay, dialog, page, send));
    html! { <Modal {open} {class} send={send.clone()}>{ content.unwrap_or_default() }</Modal> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ModalProps {
    pub open: Option<Dialog>,
    #[prop_or_default]
    pub class: Option<&'static str>,
    pub children: Html,
    pub send: Callback<Msg>,
}

#[component]
pub(crate) fn Modal(props: &ModalProps) -> Html {
    let node = use_node_ref();
    let shown = use_mut_ref(|| None);
    let (dialog, shows) = (node.clone(), shown.clone());
    use_effect_with(props.open, move |open| {
        shows.replace(*open);
        if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
            match open {
                Some(_) if !dialog.open() => drop(dialog.show_modal()),
                // Reopen when switching dialogs, because only opening focuses the first field.
                Some(_) => {
                    dialog.close();
                    drop(dialog.show_modal());
                }
                None if dialog.open() => dialog.close(),
                None => {}
            }
            // All dialogs share this element, which keeps its scroll position.
            if open.is_some() {
                dialog.set_scroll_top(0);
                if let Some(control) = document().get_element_by_id(RETURN_FOCUS_ID) {
                    // Focusing a button can't fail.
                    _ = control.unchecked_into::<HtmlElement>().focus();
                }
            }
        }
    });
    // The `close` event is asynchronous, so another dialog may be open by then.
    let (dialog, send) = (node.clone(), props.send.clone());
    let closed = Callback::from(move |_: Event| {
        if dialog.cast::<HtmlDialogElement>().is_some_and(|dialog| !dialog.open()) {
            shown.borrow().iter().for_each(|dialog| send.emit(Input::DialogClosed(*dialog).into()));
        }
    });
    html! {
        <dialog ref={node} closedby="any" onclose={closed} class={props.class} aria-labelledby="dialog-title">{ props.children.clone() }</dialog>
    }
}

fn content(overlay: Overlay, dialog: Dialog, page: &Page, send: &Callback<Msg>) -> Html {
    let (title, body) = match overlay {
        Overlay::Search => return search(dialog, &page.screen.palette, send),
        Overlay::Library(library_tab @ LibraryTab::Figure2(_)) => {
            (phrase!("figure_2.title"), library::view(library_tab, page, send))
        }
        Overlay::Library(library_tab @ LibraryTab::Lectures) => {
            (phrase!("lecture.all"), library::view(library_tab, page, send))
        }
        Overlay::Library(library_tab) => (phrase!("library.title"), library::view(library_tab, page, send)),
        Overlay::Menu => (
            phrase!("top.menu"),
            main_menu::view(
                dialog,
                page.visitor.preferences,
                page.surface.has_large_type().then_some(page.visitor.text_size),
                page.policy().offers_setup(),
                page.run().map_or(Command::AddServer.into(), actions::add_server),
                send,
            ),
        ),
        Overlay::Comparison
            if let Some(percent) = page.run().and_then(|run| run.compare.progress(&run.timeline)) =>
        {
            return compare::progress(percent, send);
        }
        Overlay::Comparison => {
            return html! { <>{ header::over_comparison(page, send) }{ compare::view(page.comparison_shown(), send) }</> };
        }
        Overlay::Share => {
            let has_own_link = page.lesson().is_some() || page.unmodified_scenario().is_some();
            let pictures = page
                .with_run()
                .map(|page| html! { <>{ pictures::of_screen(&page, send) }{ share::story::view(&page) }</> })
                .or_else(|| page.puzzles().map(|_| pictures::of_puzzle(send)));
            let exports = page.run().map(|_| share::exports(page, dialog == Dialog::Picture, send));
            (
                phrase!("top.share"),
                html! { <>{ share::view_with_story(page, has_own_link, pictures.unwrap_or_default(), send) }{ for exports }</> },
            )
        }
    };
    titled(title.text(), body, if overlay == Overlay::Share { &page.screen.status } else { "" }, send)
}

/// Draws a dialog's title and body, and under them its status and the button that closes it.
pub(crate) fn titled(title: &'static str, body: Html, status: &str, send: &Callback<Msg>) -> Html {
    html! {
        <DialogContent key={title}>
            <h2 id="dialog-title">{ title }</h2>
            { body }
            <div class="row last"><p role="status">{ sentence(status) }</p>{ button("btn", phrase!("dialog.close").text(), Action::Page(PageAction::CloseDialog), send) }</div>
        </DialogContent>
    }
}

/// Draws the search for actions, or the list of their keys.
pub(crate) fn search(dialog: Dialog, palette: &Rc<Palette>, send: &Callback<Msg>) -> Html {
    let all_keys = phrase!("dialog.all_keys").text();
    if dialog == Dialog::Keys {
        let search = button("btn", phrase!("top.search").text(), Action::Show(Dialog::Palette), send);
        let groups = Group::ALL.into_iter().map(shortcut_group);
        return titled(
            all_keys,
            html! { <>{ search }<div class="all-keys">{ for groups }</div></> },
            "",
            send,
        );
    }
    html! {
        <div>
            <PaletteList palette={palette.clone()} send={send.clone()} />
            <div class="row last">
                { button("btn plain", all_keys, Action::Show(Dialog::Keys), send) }
                { button("btn", phrase!("dialog.close").text(), Action::Page(PageAction::CloseDialog), send) }
            </div>
        </div>
    }
}

fn shortcut_group(group: Group) -> Html {
    let with_keys = ACTIONS.iter().filter(|action| action.group == group && !action.keys.is_empty());
    let row = |keys: Vec<String>, name: &'static str| {
        let keys = keys.into_iter().map(|key| html! { <><kbd>{ key }</kbd>{ " " }</> });
        html! { <><dt key={name}>{ for keys }</dt><dd>{ name }</dd></> }
    };
    let select = (group == Group::Servers)
        .then(|| row(vec![SELECT_SERVER_HELP.0.into()], SELECT_SERVER_HELP.1.text()));
    let rows = with_keys
        .map(|action| row(action.keys.iter().map(|chord| label(chord)).collect(), action.name.text()));
    html! { <section key={group.title()}><h3>{ group.title() }</h3><dl class="keys">{ select }{ for rows }</dl></section> }
}
