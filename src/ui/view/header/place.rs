//! The way back and the activity's name, which opens the list of its stops.

use yew::prelude::*;

use super::popover::use_popover;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::guide::stops::state::{Control, Stop, Stops};
use crate::ui::view::guide::narration::{draw_control, on_press};
use crate::words::language::phrase;

pub(crate) const CURRENT_STOP_ID: &str = "current-stop";

#[derive(Properties, PartialEq)]
pub struct Props<M: PartialEq, S: PartialEq> {
    pub stops: Stops<M>,
    /// The items of a lecture, of which the current one unfolds to `stops`; empty outside a lecture.
    #[prop_or_default]
    pub items: Vec<Stop<M>>,
    /// The headings between the items, each with the position of the item under it.
    #[prop_or_default]
    pub topics: Vec<(usize, String)>,
    /// The way back in a word or two.
    pub destination: &'static str,
    /// What is shown instead of the stop's number, such as `what if`.
    #[prop_or_default]
    pub detour: Option<&'static str>,
    /// Draws a list that takes the place of the stops. It gets a callback that closes the list.
    #[prop_or_default]
    pub own_list: Option<Callback<Callback<()>, Html>>,
    /// If set, the list opens by itself, and this message is then sent.
    #[prop_or_default]
    pub opening: Option<M>,
    pub send: Callback<S>,
}

#[component]
pub fn Place<M: Clone + PartialEq + 'static, S: From<M> + PartialEq + 'static>(props: &Props<M, S>) -> Html {
    let Props { stops, items, topics, destination, detour, own_list, opening, send } = props;
    let is_open = use_popover(".place");
    use_effect_with(*is_open, |is_open| {
        if *is_open {
            scroll_into_view(CURRENT_STOP_ID);
        }
    });
    let setter = is_open.setter();
    let report = send.clone();
    use_effect_with(opening.clone(), move |opening| {
        if let Some(msg) = opening {
            setter.set(true);
            report.emit(msg.clone().into());
        }
    });
    let setter = is_open.setter();
    let choose = send.reform(move |msg| {
        setter.set(false);
        msg
    });
    let setter = is_open.setter();
    let close = Callback::from(move |()| setter.set(false));
    let handle = is_open.clone();
    let has_list = !(stops.list.is_empty() && stops.extras.is_empty());
    let position = stops.position.map(|(current, all)| format!("{current} / {all}"));
    html! {
        <div class={classes!("activity", detour.map(|_| "is-detour"), (!items.is_empty()).then_some("has-items"))}>
            { way_back(&stops.leave, destination, send) }
            <div class="place">
                <button class="btn plain" disabled={!has_list} aria-expanded={has_list.then(|| is_open.to_string())} onclick={move |_| handle.set(!*handle)}>
                    <span>{ &stops.title }</span>
                    if let Some(position) = detour.map(String::from).or(position) { { " " }<b>{ position }</b> }
                    if own_list.is_some() { <small class="edit-hint">{ phrase!("demo.reword").text() }</small> }
                    if has_list { { OutlineIcon::CHEVRON.view() } }
                </button>
                if *is_open {
                    <div class="stop-list" role="group" aria-label={stops.title.clone()}>
                        <p><b>{ &stops.title }</b>{ " " }{ &stops.summary }</p>
                        if let Some(own_list) = own_list { { own_list.emit(close) } } else {
                            { draw_list(items, topics, &stops.list, &choose) }
                        }
                        <div class="row">{ for stops.extras.iter().chain([&stops.leave]).map(|extra| draw_control("btn", extra, &choose)) }</div>
                    </div>
                }
            </div>
        </div>
    }
}

/// Draws the arrow that leads back. A narrow bar shows `destination` instead of the control's label.
pub(super) fn way_back<M: Clone + 'static, S: From<M> + 'static>(
    leave: &Control<M>,
    destination: &'static str,
    send: &Callback<S>,
) -> Html {
    let onclick = on_press(leave, send);
    html! {
        <button class="btn plain leave" aria-label={leave.label} disabled={onclick.is_none()} {onclick}>
            { OutlineIcon::CHEVRON.view() }<span>{ leave.label }</span><small>{ destination }</small>
        </button>
    }
}

fn draw_list<M: Clone + 'static, S: From<M> + 'static>(
    items: &[Stop<M>],
    topics: &[(usize, String)],
    stops: &[Stop<M>],
    send: &Callback<S>,
) -> Html {
    let inner = html! { <ol>{ for stops.iter().map(|stop| draw_stop(stop, None, send)) }</ol> };
    if items.is_empty() {
        return inner;
    }
    let unfold = |item: &Stop<M>| (item.is_current && !stops.is_empty()).then(|| inner.clone());
    let mut rows = Vec::new();
    for (position, item) in items.iter().enumerate() {
        let above = topics.iter().filter(|(below, _)| *below == position);
        rows.extend(above.map(|(_, topic)| html! { <li class="topic">{ topic }</li> }));
        rows.push(draw_stop(item, unfold(item), send));
    }
    html! { <ol>{ for rows }</ol> }
}

/// Draws a stop, or an item with the list of its own stops.
fn draw_stop<M: Clone + 'static, S: From<M> + 'static>(
    stop: &Stop<M>,
    inner: Option<Html>,
    send: &Callback<S>,
) -> Html {
    let (sign, words) = stop.result;
    let msg = stop.open.clone();
    html! {
        <li>
            <button id={(stop.is_current && inner.is_none()).then_some(CURRENT_STOP_ID)} aria-current={stop.is_current.then_some("step")} onclick={send.reform(move |_| msg.clone().into())}>
                <span>{ &stop.title }</span><i aria-hidden="true">{ sign }</i><span class="out-of-sight">{ words }</span>
            </button>
            { for inner }
        </li>
    }
}
