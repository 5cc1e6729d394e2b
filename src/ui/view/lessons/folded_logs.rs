//! The one line that a phone shows in place of logs that the open step doesn't need.

use yew::prelude::*;

use crate::sim::cluster::Cluster;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::features::lessons::subject::{LogSummary, summarize_logs};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::words::language::phrase;

/// Draws the line, which unfolds the logs when it is pressed.
pub(crate) fn view(cluster: &Cluster, send: &Callback<Msg>) -> Html {
    let summary = match summarize_logs(cluster) {
        LogSummary::Empty => phrase!("log.folded.empty"),
        LogSummary::Equal(last) => phrase!("log.folded.equal", n = last.0),
        LogSummary::Different => phrase!("log.folded.different"),
    };
    html! {
        <ActionButton class="folded-logs" is_expanded=false msg={Action::Lesson(LessonAction::UnfoldLogs)} send={send.clone()}>
            <b>{ phrase!("log.title").text() }</b>{ " " }<span>{ summary.to_string() }</span>{ OutlineIcon::CHEVRON.view() }
        </ActionButton>
    }
}
