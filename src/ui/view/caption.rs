//! The caption above the ring: what the cluster is doing, or what happened in the latest event.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::state::features::why::state::ExplainAction;
use crate::ui::state::model::action::{Action, SeekAction, ToolAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::timeline::caption::CaptionText;
use crate::ui::view::button::button;
use crate::words::language::phrase;

/// A sentence with more characters is set in smaller type, so that it fits into the same space.
const MAX_LARGE_LENGTH: usize = 66;
/// A sentence with more characters gets the smallest type and a third line. So does a long sentence about a broken
/// guarantee, which shares its line with two buttons.
const MAX_LONG_LENGTH: usize = 110;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The sentence about the latest event.
    pub told: Rc<CaptionText>,
    /// A sentence about the whole cluster to show instead; `None` shows `told`.
    #[prop_or_default]
    pub headline: Option<AttrValue>,
    /// Whether something is wrong, so that *Why?* names its cause before it explains the event.
    #[prop_or_default]
    pub troubled: bool,
    /// Whether time runs. Sentences about single events aren't announced then.
    pub playing: bool,
    /// Whether a question or a scenario's note is announced instead.
    #[prop_or_default]
    pub quiet: bool,
    pub send: Callback<Msg>,
}

/// Draws the caption above the ring.
#[component]
pub fn Caption(props: &Props) -> Html {
    let Props { told, headline, send, .. } = props;
    let text = headline.as_deref().unwrap_or(&told.text);
    let event = headline.is_none().then_some(told);
    let is_broken = event.is_some_and(|told| told.broken);
    let id = event.and_then(|told| told.event);
    let why = if id.is_none() || props.troubled {
        Action::Tool(ToolAction::Explain)
    } else {
        Action::Explain(ExplainAction::Told)
    };
    let is_longest = text.chars().count() > MAX_LONG_LENGTH || is_broken && text.len() > MAX_LARGE_LENGTH;
    let class = classes!(
        "caption",
        event.map(|_| "is-event"),
        is_broken.then_some("broken"),
        (text.len() > MAX_LARGE_LENGTH).then_some("long"),
        is_longest.then_some("longest")
    );
    let is_announced = !props.quiet && (headline.is_some() || !props.playing);
    html! {
        <div {class} data-announce={is_announced.then_some("")} data-event={id.map(|event| event.0.to_string())}>
            <p class="told">{ text }</p>
            if is_broken { { button("btn before", phrase!("stage.before").text(), Action::Seek(SeekAction::BeforeViolation), send) } }
            { button("btn why-button", phrase!("stage.why").text(), why, send) }
        </div>
    }
}
