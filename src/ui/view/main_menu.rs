//! The menu, ranked: four verbs, five places that most visitors want, and everything else folded.

mod languages;
mod offline;

use yew::prelude::*;

use crate::ui::browser::site;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::events::state::EventListAction;
use crate::ui::state::features::share::state::ShareAction;
use crate::ui::state::model::action::{Action, OpenAction, PageAction, ToolAction};
use crate::ui::state::model::layout::{LibraryTab, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::panes::Pane;
use crate::ui::state::model::screen::{Dialog, Preferences, TextSize};
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, words_switch};
use crate::ui::view::{about, preferences};
use crate::words::language::{Phrase, phrase};

/// An entry that says what it is for.
struct Entry {
    /// The value of the attribute `data-opens`.
    id: &'static str,
    name: &'static str,
    description: &'static str,
    action: Action,
}

impl Entry {
    fn new(id: &'static str, name: Phrase, description: Phrase, msg: Action) -> Entry {
        Entry { id, name: name.text(), description: description.text(), action: msg }
    }

    fn of_tool(tool: Tool) -> Entry {
        let name = if tool == Tool::Settings { phrase!("network.title").text() } else { tool.name() };
        let action = Action::Tool(ToolAction::Open(tool));
        Entry { id: tool.id(), name, description: tool.describe().text(), action }
    }

    fn view(self, icon: Option<OutlineIcon>, send: &Callback<Msg>) -> Html {
        let Entry { id, name, description, action } = self;
        // A picture isn't a tool, so opening it wouldn't close the menu.
        let closes_menu = matches!(action, Action::Tool(ToolAction::Toggle(Pane::History | Pane::Chart)));
        let send = send.clone();
        let send = Callback::from(move |msg| {
            if closes_menu {
                send.emit(PageAction::CloseDialog.into());
            }
            send.emit(msg);
        });
        html! {
            <ActionButton class="described" opens={id} msg={action} {send}>
                { for icon.map(OutlineIcon::view) }<span><b>{ name }</b>{ " " }<small>{ description }</small></span>
            </ActionButton>
        }
    }
}

/// Draws the menu. If `dialog` names the preferences, offline use or *About*, that part is unfolded. `text_size` is `None` outside
/// the presenter view.
pub(crate) fn view(
    dialog: Dialog,
    preferences: Preferences,
    text_size: Option<TextSize>,
    can_edit_logs: bool,
    add_server: Action,
    send: &Callback<Msg>,
) -> Html {
    let lectures = Entry::new(
        "lectures",
        phrase!("lecture.all"),
        phrase!("lecture.all.hint"),
        open_library(LibraryTab::Lectures),
    );
    let one_file = PageAction::SaveOneFile.into();
    let one_file = Entry::new("one-file", phrase!("one_file.save"), phrase!("one_file.hint"), one_file);
    // The menu itself takes the focus, or else Enter would press *Start over*.
    html! {
        <div class="main-menu" tabindex="-1" autofocus={dialog == Dialog::Menu}>
            { verbs(send) }
            if let Some(size) = text_size { { preferences::draw_text_sizes(size, send) } }
            <div class="places">
                if text_size.is_some() { { lectures.view(Some(OutlineIcon::PENCIL), send) } }
                { for list_places().map(|(icon, entry)| entry.view(Some(icon), send)) }
            </div>
            <details class="more-tools">
                <summary>{ phrase!("main_menu.more").text() }</summary>
                <>{ for list_further_entries(can_edit_logs, add_server).into_iter().map(|entry| entry.view(None, send)) }</>
            </details>
            <div class="one-file">{ one_file.view(None, send) }</div>
            <details open={dialog == Dialog::Preferences}>
                <summary autofocus={dialog == Dialog::Preferences}>{ phrase!("top.appearance_shortcuts").text() }</summary>
                { preferences::view(preferences, send) }
                { button("btn", phrase!("dialog.all_keys").text(), Action::Show(Dialog::Keys), send) }
            </details>
            <details open={dialog == Dialog::About}>
                <summary autofocus={dialog == Dialog::About}>{ phrase!("top.about_raftarium").text() }</summary>
                { about::view() }
            </details>
            <div class="side-by-side"><offline::Offline is_open={dialog == Dialog::Offline} />{ manual() }</div>
            <div class="wording">{ words_switch("btn", send) }<languages::Languages /></div>
        </div>
    }
}

/// Draws the link to the manual, or says where the manual is.
fn manual() -> Html {
    let name = phrase!("main_menu.manual").text();
    match site::plain_page("manual/index.html") {
        Some(href) => html! { <a class="manual" {href} target="_blank" rel="noopener">{ name }</a> },
        None => {
            html! { <details><summary>{ name }</summary><p>{ phrase!("handout.no_manual").text() }</p></details> }
        }
    }
}

fn verbs(send: &Callback<Msg>) -> Html {
    let verb = |id: &'static str, name: Phrase, msg: Action| {
        html! { <ActionButton class="btn" opens={id} {msg} send={send.clone()}>{ name.text() }</ActionButton> }
    };
    html! {
        <div class="verbs">
            { verb("start-over", phrase!("top.start_over"), Action::Open(OpenAction::OpeningScreen)) }
            { verb("share", phrase!("top.share"), Action::Share(ShareAction::Show)) }
            { verb("present", phrase!("top.present"), Action::Page(PageAction::Present)) }
            { verb("search", phrase!("top.search"), Action::Show(Dialog::Palette)) }
        </div>
    }
}

fn open_library(library_tab: LibraryTab) -> Action {
    Action::Page(PageAction::OpenLibrary(library_tab))
}

fn list_places() -> [(OutlineIcon, Entry); 5] {
    let scenarios = open_library(LibraryTab::Scenarios);
    let scenarios =
        Entry::new("scenarios", phrase!("top.scenarios"), phrase!("main_menu.scenarios"), scenarios);
    let learn = Entry::new(
        "learn",
        phrase!("top.learn"),
        phrase!("main_menu.learn"),
        open_library(LibraryTab::Lessons),
    );
    [
        (OutlineIcon::WATCH, scenarios),
        (OutlineIcon::BOOK, learn),
        (OutlineIcon::SLIDERS, Entry::of_tool(Tool::Settings)),
        (OutlineIcon::INSPECTOR, Entry::of_tool(Tool::Inside)),
        (OutlineIcon::LEGEND, Entry::of_tool(Tool::Legend)),
    ]
}

/// Returns the entries under *More tools*. They include every tool that isn't one of the five places.
fn list_further_entries(can_edit_logs: bool, add_server: Action) -> Vec<Entry> {
    let history = ToolAction::Toggle(Pane::History).into();
    let history = Entry::new("history", phrase!("dock.history"), phrase!("main_menu.history"), history);
    let chart = ToolAction::Toggle(Pane::Chart).into();
    let chart = Entry::new("chart", phrase!("clients_chart.title"), phrase!("main_menu.chart"), chart);
    let mut entries = vec![history, chart];
    let places = list_places();
    for tool in Tool::ALL {
        let is_place = places.iter().any(|(_, place)| place.id == tool.id());
        if !is_place && (can_edit_logs || tool != Tool::Editor) {
            entries.push(Entry::of_tool(tool));
        }
    }
    entries.extend([
        Entry::new("add", phrase!("seat.add"), phrase!("main_menu.add"), add_server),
        Entry::new(
            "caption",
            phrase!("captions.add"),
            phrase!("main_menu.caption"),
            Action::Events(EventListAction::Write),
        ),
        Entry::new(
            "runs",
            phrase!("top.saved_runs"),
            phrase!("main_menu.runs"),
            open_library(LibraryTab::Runs),
        ),
    ]);
    entries
}
