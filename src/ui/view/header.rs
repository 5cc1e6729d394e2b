//! The header: the tagline, the run's name, and buttons for scenarios, lessons and sharing.

use yew::prelude::*;

use crate::sim::cluster::Cluster;
use crate::ui::base::moment::Moment;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::sharing::ShareMsg;
use crate::ui::state::screen::Dialog;
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::{button, icon_button, send_on_click};
use crate::words;
use crate::words::language::{phrase, translate};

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
            <a class="btn skip" href="#play">{ phrase!("top.skip_play").text() }</a>
            <h1>{ "Raftarium" }</h1>
            <p class="purpose">{ phrase!("stage.purpose").to_string() }</p>
            <button class={classes!("run-name", (!props.kept).then_some("unkept"))} hidden={props.plain && props.kept}
                title={phrase!("top.open_rename").text()} onclick={send_on_click(Msg::Show(Dialog::Runs), send)}>
                <span>{ translate(&props.run) }</span>if !props.kept { { " " }{ phrase!("top.unsaved").text() } }{ " ▾" }
            </button>
            if props.assigned { { button("btn assigned", phrase!("top.assignment").text(), Msg::Assignment, send) } }
            { button("btn plain", phrase!("top.start_over").text(), Msg::Stage(StageMsg::OpeningScreen), send) }
            { button("btn plain", phrase!("top.scenarios").text(), Msg::Show(Dialog::Scenarios), send) }
            { button("btn plain", phrase!("top.learn").text(), Msg::Learn(LessonMsg::Show), send) }
            { button("btn plain spare", phrase!("top.present").text(), Msg::Present, send) }
            { button("btn plain spare", phrase!("top.share").text(), Msg::Share(ShareMsg::Show), send) }
            { icon_button("btn plain spare", OutlineIcon::SEARCH.view(), phrase!("top.search").text(), Msg::Show(Dialog::Palette), send) }
        </header>
    }
}

/// Returns whether a rule of the protocol is off.
pub fn is_modified(cluster: &Cluster) -> bool {
    cluster.rules.are_modified()
}

/// Draws a tag that is visible while a rule is off, for dialogs that cover the health line.
pub fn modified_tag() -> Html {
    html! { <span class="modified modified-tag">{ phrase!("top.modified_raft").text() }</span> }
}

/// Names the rules that are off; draws nothing if all are on.
pub fn rules_off(cluster: &Cluster) -> Html {
    let modified = words::modified(cluster.rules);
    modified.map(|modified| html! { <strong class="modified">{ modified }</strong> }).unwrap_or_default()
}

fn set_title(modified: bool) {
    if let Some(page) = web_sys::window().and_then(|window| window.document()) {
        page.set_title(if modified { phrase!("top.modified_raft_raftarium").text() } else { "Raftarium" });
    }
}
