//! The upper row of the time bar, on a page that has to do with real servers.

use yew::prelude::*;

use crate::ui::state::features::real_servers::banner::Banner;
use crate::ui::state::features::real_servers::state::{HighlightKind, LiveAction};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::button;
use crate::words::language::phrase;

/// Draws the bar.
pub(crate) fn view(banner: &Banner, send: &Callback<Msg>) -> Html {
    let Banner { showing, text, answer, highlight, can_return } = banner;
    html! {
        <section class="live-bar" aria-label={phrase!("live.real_servers").text()} data-showing={showing.name()}>
            <p class="live-state" title={text.clone()}><b role="status">{ showing.label() }</b>{ " " }<span>{ text }</span></p>
            <p class="live-news" role="status">
                <span title={answer.clone()}>{ answer.replace('`', "") }</span>{ " " }
                <span>{ banner.describe_highlight().unwrap_or_default() }</span>
            </p>
            <div class="live-buttons">
                if let Some(highlight) = highlight {
                    { button("btn spare", explanation_label(highlight.kind), Action::Live(LiveAction::ExplainHighlight), send) }
                    { button("btn replay", phrase!("live.replay_slowly").text(), Action::Live(LiveAction::ReplayHighlight), send) }
                }
                if *can_return { { button("btn primary", phrase!("live.back_live").text(), Action::Live(LiveAction::Return), send) } }
            </div>
        </section>
    }
}

fn explanation_label(kind: HighlightKind) -> &'static str {
    match kind {
        HighlightKind::Election => phrase!("live.why_did").text(),
        HighlightKind::Write | HighlightKind::CatchUp | HighlightKind::Change => {
            phrase!("live.show_steps").text()
        }
    }
}
