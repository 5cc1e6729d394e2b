//! The modal dialogs. They use a native `<dialog>`, which handles Escape and traps and restores the focus.

use std::rc::Rc;

use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::story::Reason;
use crate::ui::base::moment::Moment;
use crate::ui::state::find::palette::Palette;
use crate::ui::state::keys::{ACTIONS, Group, SELECT_SERVER_HELP, label};
use crate::ui::state::msg::Msg;
use crate::ui::state::run::branches::Branches;
use crate::ui::state::run::compare_runs::RunComparison;
use crate::ui::state::run::runs::Runs;
use crate::ui::state::run::sharing::Sharing;
use crate::ui::state::screen::{Dialog, Preferences};
use crate::ui::view::console::sentence;
use crate::ui::view::dialog_content::DialogContent;
use crate::ui::view::new_run::NewRun;
use crate::ui::view::palette::PaletteList;
use crate::ui::view::{
    about, branches, compare_runs, header, health, preferences, runs, save_picture, scenarios, share, why,
};
use crate::words::language::{phrase, translate};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub open: Option<Dialog>,
    /// The saved runs.
    pub runs: Runs,
    pub palette: Rc<Palette>,
    /// The user's preferences.
    pub look: Preferences,
    pub branches: Branches,
    /// Two runs that are compared.
    pub beside: Option<Rc<RunComparison>>,
    /// Why two runs could not be compared.
    pub said: String,
    /// The state of the Share dialog.
    pub sharing: Sharing,
    /// Whether a lesson, a challenge or a scenario is open.
    pub in_lesson: bool,
    /// The moment whose health is shown or explained; `None` in other dialogs.
    #[prop_or_default]
    pub moment: Option<Moment>,
    /// The short answer to *Why?*; `None` in other dialogs.
    #[prop_or_default]
    pub reason: Option<Reason>,
    /// Whether the menu leaves out the log editor, as it does in a lesson but not in a scenario.
    #[prop_or_default]
    pub hides_log_editor: bool,
    pub send: Callback<Msg>,
}

/// Shows the open dialog, if there is one.
#[component]
pub fn Dialogs(props: &Props) -> Html {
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
            }
        }
    });
    // The `close` event is asynchronous, so another dialog may be open by then.
    let (dialog, send) = (node.clone(), props.send.clone());
    let closed = Callback::from(move |_: Event| {
        if dialog.cast::<HtmlDialogElement>().is_some_and(|dialog| !dialog.open()) {
            shown.borrow().iter().for_each(|dialog| send.emit(Msg::Closed(*dialog)));
        }
    });
    html! {
        <dialog ref={node} closedby="any" onclose={closed} class={matches!(props.open, Some(Dialog::Palette)).then_some("top-dialog")} aria-labelledby="dialog-title">{ props.open.map_or_else(|| html! { <div></div> }, |open| content(props, open)) }</dialog>
    }
}

/// Renders the open dialog's title, body and close button.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn content(props: &Props, open: Dialog) -> Html {
    let send = &props.send;
    let (title, body) = match open {
        Dialog::Keys => return shortcut_list(props),
        Dialog::Palette => {
            return html! { <PaletteList palette={props.palette.clone()} send={send.clone()} /> };
        }
        Dialog::Look => (phrase!("dialog.appearance_shortcuts").text(), preferences::view(props.look, send)),
        Dialog::Scenarios => (phrase!("dialog.scenarios").text(), scenarios::cards(|_| true, send)),
        Dialog::Health => (
            phrase!("dialog.health_cluster").text(),
            props.moment.iter().map(|frame| health::details(frame, send)).collect(),
        ),
        Dialog::Why => (
            phrase!("dialog.why").text(),
            props
                .reason
                .iter()
                .map(|reason| why::short_answer(reason, props.moment.as_ref().map(|it| &it.cluster), send))
                .collect(),
        ),
        Dialog::Menu => (phrase!("dialog.menu").text(), header::menu(props.hides_log_editor, send)),
        Dialog::Runs => (phrase!("dialog.runs").text(), runs::view(&props.runs, send)),
        Dialog::NewRun => (phrase!("dialog.new_run").text(), html! { <NewRun send={send.clone()} /> }),
        Dialog::Picture => (phrase!("dialog.save_picture").text(), save_picture::view(send)),
        Dialog::About => (phrase!("dialog.about_raftarium").text(), about::view()),
        Dialog::Branches => (phrase!("dialog.branches").text(), branches::view(&props.branches, send)),
        Dialog::Beside => {
            (phrase!("dialog.two_runs").text(), compare_runs::view(props.beside.as_deref(), send))
        }
        Dialog::Share => (phrase!("dialog.share").text(), share::view(&props.sharing, props.in_lesson, send)),
    };
    let (said, way_out) = match open {
        Dialog::NewRun => (sentence(&props.runs.said), phrase!("dialog.cancel").text()),
        Dialog::Picture => (sentence(&props.runs.said), phrase!("dialog.close").text()),
        Dialog::Branches => (sentence(&props.said), phrase!("dialog.close").text()),
        _ => (Html::default(), phrase!("dialog.close").text()),
    };
    html! {
        <DialogContent key={title}>
            <h2 id="dialog-title">{ title }</h2>
            { body }
            <div class="row last"><p role="status">{ said }</p>{ close_button(props, way_out) }</div>
        </DialogContent>
    }
}

fn close_button(props: &Props, word: &'static str) -> Html {
    let close = props.send.reform(|_: MouseEvent| Msg::CloseDialog);
    html! { <button class="btn" onclick={close}>{ word }</button> }
}

fn shortcut_list(props: &Props) -> Html {
    html! {
        <DialogContent key="keys">
            // Focus the heading. Otherwise the Close button would get the focus and scroll to the end.
            <h2 id="dialog-title" tabindex="-1" autofocus=true>{ phrase!("dialog.all_keys").text() }</h2>
            <div class="all-keys">{ for Group::ALL.into_iter().map(shortcut_group) }</div>
            <div class="row last">
                <p>{ phrase!("dialog.help_console").text() }</p>
                { close_button(props, phrase!("dialog.close").text()) }
            </div>
        </DialogContent>
    }
}

fn shortcut_group(group: Group) -> Html {
    let with_keys = ACTIONS.iter().filter(|action| action.group == group && !action.keys.is_empty());
    let row = |keys: Vec<String>, name: &'static str| {
        let keys = keys.into_iter().map(|key| html! { <><kbd>{ key }</kbd>{ " " }</> });
        html! { <><dt key={name}>{ for keys }</dt><dd>{ translate(name) }</dd></> }
    };
    let select =
        (group == Group::Servers).then(|| row(vec![SELECT_SERVER_HELP.0.into()], SELECT_SERVER_HELP.1));
    let rows =
        with_keys.map(|action| row(action.keys.iter().map(|chord| label(chord)).collect(), action.name));
    html! { <section key={group.title()}><h3>{ translate(group.title()) }</h3><dl class="keys">{ select }{ for rows }</dl></section> }
}
