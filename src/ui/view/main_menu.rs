//! The menu: wording and language, every tool, what the top bar may have no room for, and the preferences.

mod languages;

use yew::prelude::*;

use crate::ui::state::msg::{Msg, UserAction};
use crate::ui::state::screen::{Dialog, Preferences};
use crate::ui::state::types::event_list::EventListMsg;
use crate::ui::state::types::layout::{Shelf, Tool};
use crate::ui::state::types::sharing::ShareMsg;
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::{button, words_switch};
use crate::ui::view::{about, preferences, tool};
use crate::words::language::phrase;

/// Draws the menu. If `dialog` names the preferences or *About*, that part is unfolded.
pub(crate) fn view(dialog: Dialog, look: Preferences, can_edit_logs: bool, send: &Callback<Msg>) -> Html {
    let library = |shelf| Msg::Stage(StageMsg::OpenLibrary(shelf));
    let actions = [
        (phrase!("top.start_over"), Msg::Stage(StageMsg::OpeningScreen)),
        (phrase!("top.scenarios"), library(Shelf::Scenarios)),
        (phrase!("top.learn"), library(Shelf::Lessons)),
        (phrase!("top.present"), Msg::Present),
        (phrase!("top.share"), Msg::Share(ShareMsg::Show)),
        (phrase!("top.search"), Msg::Show(Dialog::Palette)),
        (phrase!("top.saved_runs"), library(Shelf::Runs)),
        (phrase!("seat.add"), Msg::Do(UserAction::AddServer)),
        (phrase!("captions.add"), Msg::List(EventListMsg::Write)),
    ];
    let tools = Tool::ALL.into_iter().filter(|tool| can_edit_logs || *tool != Tool::Editor);
    html! {
        <div class="main-menu">
            <div class="wording">{ words_switch("btn", send) }<languages::Languages /></div>
            <div class="menu-grid">{ for actions.into_iter().map(|(label, msg)| button("btn", label.text(), msg, send)) }</div>
            <h3>{ phrase!("tool.all").text() }</h3>
            <div class="menu-grid">{ for tools.map(|it| button("btn", tool::name(it), Msg::Stage(StageMsg::OpenTool(it)), send)) }</div>
            <details open={dialog == Dialog::Look}>
                <summary autofocus={dialog == Dialog::Look}>{ phrase!("top.appearance_shortcuts").text() }</summary>
                { preferences::view(look, send) }
                { button("btn", phrase!("dialog.all_keys").text(), Msg::Show(Dialog::Keys), send) }
            </details>
            <details open={dialog == Dialog::About}>
                <summary autofocus={dialog == Dialog::About}>{ phrase!("top.about_raftarium").text() }</summary>
                { about::view() }
            </details>
        </div>
    }
}
