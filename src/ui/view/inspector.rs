//! The inspector, which shows the details of the selected item under the headings of Figure 2.

pub(crate) mod annotated;
pub(crate) mod entry;
pub(crate) mod link;
pub(crate) mod packet;
pub(crate) mod server;
pub(crate) mod wire_bytes;

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::story::ServerDescription;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::state::features::why::state::OpenExplanation;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::timeline::operation_log;
use crate::ui::view::clients::inspector_view;
use crate::ui::view::why;
use crate::words::language::phrase;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub moment: Moment,
    /// The steps of each client operation.
    pub operation_log: operation_log::SharedOperationLog,
    pub selection: Option<Selection>,
    /// The current "Why?" question and its answer.
    #[prop_or_default]
    pub asked: Option<Rc<OpenExplanation>>,
    /// The selected server in plain words, shown before its fields; `None` shows only the fields.
    #[prop_or_default]
    pub portrait: Option<ServerDescription>,
    pub send: Callback<Msg>,
}

#[component]
pub(crate) fn Details(props: &Props) -> Html {
    let node = use_node_ref();
    // Scroll to the top when the selection changes.
    let scrolled = node.clone();
    use_effect_with(props.selection, move |_| {
        scrolled.cast::<Element>().iter().for_each(|scrolled| scrolled.set_scroll_top(0));
    });
    let portrait = props.portrait.as_ref().filter(|_| props.asked.is_none());
    html! {
        <div ref={node} class="why-scroll" tabindex="0" role="region" aria-label={phrase!("inspector.selected_why").text()}>
            if let Some(portrait) = portrait {
                <div class="brief">
                    <p>{ &portrait.text }</p>
                    { for portrait.commit_problem.iter().map(|error| why::draw_commit_problem(portrait.server, error, &props.send)) }
                </div>
            }
            { why::view(props.asked.as_deref(), props.selection.is_some(), &props.moment.cluster, &props.send) }
            { selection_view(props) }
        </div>
    }
}

fn selection_view(props: &Props) -> Html {
    let cluster = &props.moment.cluster;
    match props.selection {
        Some(Selection::Entry(id, index)) => {
            entry::view(cluster, id, index).unwrap_or_else(empty_selection_view)
        }
        Some(Selection::Client(id)) => match cluster.clients.get(&id) {
            Some(client) => inspector_view(client, &props.moment, &props.operation_log, &props.send),
            None => empty_selection_view(),
        },
        Some(Selection::Server(id)) => match cluster.machines.get(&id) {
            Some(machine) => server::view(cluster, id, machine, &props.send),
            None => empty_selection_view(),
        },
        Some(Selection::Message(id)) => match cluster.network.in_flight.get(&id) {
            Some(flight) => packet::view(flight, &props.send),
            None => empty_selection_view(),
        },
        Some(Selection::Link(ends)) => link::view(cluster, ends, &props.send),
        Some(Selection::Event(_)) if props.asked.is_some() => html! {},
        Some(Selection::Event(_)) => empty_selection_view(),
        None => empty_selection_view(),
    }
}

fn empty_selection_view() -> Html {
    html! {
        <div class="inspector">
            <h2>{ phrase!("inspector.nothing_selected").text() }</h2>
            <p>{ phrase!("inspector.press_server").text() }</p>
        </div>
    }
}
