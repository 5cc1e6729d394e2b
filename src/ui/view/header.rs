//! The header: the tagline, the run's name, and buttons for scenarios, lessons and sharing.

use yew::prelude::*;

use crate::sim::cluster::Cluster;
use crate::ui::base::moment::Moment;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::msg::{Msg, UserAction};
use crate::ui::state::run::sharing::ShareMsg;
use crate::ui::state::screen::Dialog;
use crate::ui::view::button::{button, icon_button, send_on_click};
use crate::words;
use crate::words::language::phrase;

#[derive(Properties)]
pub struct Props {
    pub moment: Moment,
    /// The name of the run.
    pub run: String,
    /// False if the run should be saved and couldn't be.
    pub kept: bool,
    /// Whether an assignment locks something.
    pub assigned: bool,
    /// Whether the name of the run is hidden, because it would mean nothing to a newcomer.
    #[prop_or_default]
    pub plain: bool,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let flags =
            |props: &Props| (props.kept, props.assigned, props.plain, is_modified(&props.moment.cluster));
        flags(self) == flags(other) && self.run == other.run && self.send == other.send
    }
}

/// Draws the header.
#[component]
pub fn Header(props: &Props) -> Html {
    let send = &props.send;
    use_effect_with(is_modified(&props.moment.cluster), |modified| set_title(*modified));
    html! {
        <header class="top">
            <a class="btn skip" href="#play">{ "Skip to Play and Pause" }</a>
            <h1>{ "Raftarium" }</h1>
            <p class="purpose">{ phrase!("stage.purpose").to_string() }</p>
            <button class={classes!("run-name", (!props.kept).then_some("unkept"))} hidden={props.plain && props.kept}
                title="Open, rename, export or import runs" onclick={send_on_click(Msg::Show(Dialog::Runs), send)}>
                <span>{ &props.run }</span>{ if props.kept { " ▾" } else { " not saved ▾" } }
            </button>
            if props.assigned { { button("btn assigned", "Assignment", Msg::Assignment, send) } }
            { button("btn plain", "Start over", Msg::StartOver, send) }
            { button("btn plain wide-only", "Scenarios", Msg::Show(Dialog::Scenarios), send) }
            { button("btn plain", "Learn", Msg::Learn(LessonMsg::Show), send) }
            { button("btn plain wide-only", "Present", Msg::Present, send) }
            { button("btn plain wide-only", "Share", Msg::Share(ShareMsg::Show), send) }
            { icon_button("btn plain wide-only", OutlineIcon::SEARCH.view(), "Search", Msg::Show(Dialog::Palette), send) }
            { icon_button("btn plain", OutlineIcon::MENU.view(), "Menu", Msg::Show(Dialog::Menu), send) }
        </header>
    }
}

/// Draws the content of the menu.
pub(crate) fn menu(send: &Callback<Msg>) -> Html {
    let items = [
        ("Scenarios", Msg::Show(Dialog::Scenarios)),
        ("Share", Msg::Share(ShareMsg::Show)),
        ("Search", Msg::Show(Dialog::Palette)),
        ("Add a server", Msg::Do(UserAction::AddServer)),
        ("Saved runs and files", Msg::Show(Dialog::Runs)),
        ("New run with other settings", Msg::Show(Dialog::NewRun)),
        ("Appearance and shortcuts", Msg::Show(Dialog::Look)),
        ("About Raftarium", Msg::Show(Dialog::About)),
    ];
    html! { <div class="main-menu">{ for items.into_iter().map(|(text, msg)| button("btn", text, msg, send)) }</div> }
}

/// Returns whether a rule of the protocol is off.
pub fn is_modified(cluster: &Cluster) -> bool {
    cluster.rules.are_modified()
}

/// Draws a tag that is visible while a rule is off, for dialogs that cover the health line.
pub fn modified_tag() -> Html {
    html! { <span class="modified modified-tag">{ "modified Raft" }</span> }
}

/// Names the rules that are off; draws nothing if all are on.
pub fn rules_off(cluster: &Cluster) -> Html {
    let modified = words::modified(cluster.rules);
    modified.map(|modified| html! { <strong class="modified">{ modified }</strong> }).unwrap_or_default()
}

fn set_title(modified: bool) {
    if let Some(page) = web_sys::window().and_then(|window| window.document()) {
        page.set_title(if modified { "Modified Raft · Raftarium" } else { "Raftarium" });
    }
}
