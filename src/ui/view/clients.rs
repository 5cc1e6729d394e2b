//! The Clients panel: each client's requests, the answers it got, and what really happened to them.

use std::rc::Rc;
use std::sync::Arc;

use yew::prelude::*;

use crate::sim::client::{Call, Client};
use crate::sim::cluster::Cluster;
use crate::sim::watch::WatchEvent;
use crate::story::clients::RealOutcome;
use crate::ui::base::clock;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::commands::console::answer;
use crate::ui::state::features::reads::Comparison;
use crate::ui::state::features::runs::state::RunsAction;
use crate::ui::state::model::action::{Action, SeekAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::timeline::operation_log::{self, OperationEvent, SharedOperationLog};
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::reads::ReadComparison;
use crate::words::language::phrase;

/// Maximum number of finished operations listed per client.
const MAX_LISTED_OPERATIONS: usize = 20;

/// Maximum number of watch events listed per client.
const MAX_LISTED_WATCH_EVENTS: usize = 12;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub moment: Moment,
    /// The steps of each operation.
    pub operation_log: SharedOperationLog,
    /// The comparison of the four read modes.
    pub comparison: Rc<Comparison>,
    pub send: Callback<Msg>,
}

/// Lists the clients and their operations.
#[component]
pub fn Clients(props: &Props) -> Html {
    let cluster = &props.moment.cluster;
    let another = cluster.clients.keys().last().map_or(1, |id| id.0 + 1);
    let ask = Action::Command(Command::Scripted(format!("c{another}: SET x {another}")));
    let export = props.send.reform(|_: MouseEvent| RunsAction::ExportHistory.into());
    let client = |client: &Client| {
        let select = Selection::Client(client.id);
        let select = props.send.reform(move |_: MouseEvent| Action::Select(Some(select)).into());
        html! {
            <section key={client.id.to_string()}>
                <h3 class="client-head"><button class="btn small" onclick={select}>{ client.id.to_string() }</button><span>{ client_status(client) }</span></h3>
                { watch_summary(client) }
                { operations(cluster, client) }
            </section>
        }
    };
    let idle = cluster.clients.is_empty();
    html! {
        <div class="panel">
            <p>{ if idle { phrase!("clients.none").text() } else { "" } }</p>
            <div>{ for cluster.clients.values().map(client) }</div>
            <p><ActionButton class="btn" msg={ask} send={props.send.clone()}>{ phrase!("clients.another", another = another).to_string() }</ActionButton>{ " " }
            <button class="btn" disabled={idle} title={phrase!("clients.export.hint").text()} onclick={export}>{ phrase!("clients.export").text() }</button></p>
            <ReadComparison comparison={props.comparison.clone()} moment={props.moment.clone()} send={props.send.clone()} />
        </div>
    }
}

fn client_status(client: &Client) -> String {
    match client.waiting.len() {
        0 => phrase!("clients.believes", s = client.believes).to_string(),
        n => phrase!("clients.believes.queued", s = client.believes, n = n).to_string(),
    }
}

/// Renders the keys that a client watches and its latest watch events, oldest first.
fn watch_summary(client: &Client) -> Html {
    let watched: Vec<String> = client.watches.iter().map(|watch| watch.watched.to_string()).collect();
    let before = client.heard.len().saturating_sub(MAX_LISTED_WATCH_EVENTS);
    let watch_event = client.heard.from(before).map(|watch_event| match &**watch_event {
        WatchEvent::Change(text) => {
            phrase!("clients.change", change = text.to_string(), n = text.revision).to_string()
        }
        WatchEvent::Missed { upto } => phrase!("clients.missed", n = *upto).to_string(),
    });
    let text = (before > 0)
        .then(|| phrase!("clients.more", before = before).to_string())
        .into_iter()
        .chain(watch_event)
        .collect::<Vec<_>>()
        .join(", ");
    let text = if text.is_empty() { phrase!("clients.nothing_yet").to_string() } else { text };
    let keys = if watched.is_empty() { phrase!("clients.no_watch").to_string() } else { watched.join(", ") };
    html! {
        if !watched.is_empty() || !client.heard.is_empty() {
            <p class="fate">{ phrase!("clients.watches", keys = keys, text = text).to_string() }</p>
        }
    }
}

/// Renders a client's operations, newest first.
fn operations(cluster: &Cluster, client: &Client) -> Html {
    let calls =
        client.open.iter().chain(client.closed.iter().rev().map(Arc::as_ref).take(MAX_LISTED_OPERATIONS));
    let operation = |call: &Call| {
        let (answer, more) = answer::describe_call(call);
        let found = RealOutcome::of(cluster, client.id, call);
        let alarm = found.as_ref().is_some_and(|outcome| outcome.is_alarm);
        let again = if call.attempts > 1 {
            format!(" · {}", phrase!("clients.attempts", n = call.attempts))
        } else {
            String::new()
        };
        html! {
            <li key={call.sequence.to_string()}>
                <div><b>{ call.operation.to_string() }</b><b class="answered">{ answer }</b></div>
                <div><small>{ format!("{}{again}", clock::seconds(call.invoked_at)) }</small><small>{ more }</small></div>
                <p class={classes!("fate", alarm.then_some("alarm"))}>{ found.map_or(String::new(), |outcome| outcome.text.to_string()) }</p>
            </li>
        }
    };
    html! { <ul class="calls">{ for calls.map(operation) }</ul> }
}

/// Renders a client in the inspector: its state, the steps of its latest operation, and its recent
/// operations.
pub fn inspector_view(
    client: &Client,
    moment: &Moment,
    operation_log: &SharedOperationLog,
    send: &Callback<Msg>,
) -> Html {
    let operation_log = operation_log.0.borrow();
    let timeout = client.deadline.map_or("–".into(), |deadline| clock::seconds(deadline.at));
    let open_call = client
        .open
        .as_ref()
        .map_or(phrase!("clients.no_call").to_string(), |call| call.operation.to_string());
    let tries = client.open.as_ref().map_or("–".into(), |call| match call.attempts {
        1 => phrase!("clients.once", s = call.asked).to_string(),
        n => phrase!("clients.attempt", s = call.asked, n = n).to_string(),
    });
    let unknown = client.closed.iter().filter(|call| call.is_unknown()).count();
    let fields = [
        (phrase!("clients.open_call").text(), open_call),
        (phrase!("clients.asked").text(), tries),
        (phrase!("clients.session").text(), describe_session(client, moment)),
        (
            phrase!("clients.ended").text(),
            phrase!("clients.unknown", all = client.closed.len(), n = unknown).to_string(),
        ),
        (phrase!("clients.leader").text(), client.believes.to_string()),
        (phrase!("clients.deadline").text(), timeout),
        (phrase!("clients.queued").text(), client.waiting.len().to_string()),
    ];
    let field =
        |(name, value): (&'static str, String)| html! { <><dt key={name}>{ name }</dt><dd>{ value }</dd></> };
    let button = |label: &'static str, line: String| {
        html! { <ActionButton class="btn" msg={Action::Command(Command::Scripted(line))} send={send.clone()}>{ label }</ActionButton> }
    };
    let id = client.id;
    let steps = client.latest().map_or(&[][..], |call| operation_log.of((id, call.sequence)));
    html! {
        <>
            <div class="inspector">
                <h2>{ id.to_string() }{ " " }<span>{ phrase!("clients.client").text() }</span></h2>
                <dl class="fields">{ for fields.into_iter().map(field) }</dl>
                <h3><span>{ phrase!("clients.steps").text() }</span></h3>
                <ol class="trail">{ for steps.iter().map(|step| step_row(step, send)) }</ol>
                { watch_summary(client) }
                <h3><span>{ phrase!("clients.operations").text() }</span></h3>
                { operations(&moment.cluster, client) }
            </div>
            <div class="actions">
                { button("SET x", format!("{id}: SET x {}", client.closed.len() + client.waiting.len() + 1)) }
                { button("GET x", format!("{id}: GET x")) }
                { button("INCR n", format!("{id}: INCR n")) }
                { if client.deadline.is_some() { button(phrase!("clients.stop").text(), format!("timeout {id}")) } else { html! {} } }
            </div>
        </>
    }
}

/// Describes whether the leader's store has a session for the client.
fn describe_session(client: &Client, moment: &Moment) -> String {
    let cluster = &moment.cluster;
    let leader = cluster.leader().and_then(|id| cluster.machines.get(&id));
    let Some(host) = leader.and_then(|machine| machine.host.as_ref()) else {
        return phrase!("clients.no_leader").to_string();
    };
    match host.store.sessions().any(|(id, _)| id == client.id.0) {
        true => phrase!("clients.known", s = host.server.id).to_string(),
        false => phrase!("clients.not_known", s = host.server.id).to_string(),
    }
}

fn step_row(step: &operation_log::Step, send: &Callback<Msg>) -> Html {
    let at = step.at;
    let go = send.reform(move |_: MouseEvent| SeekAction::ToTime(at).into());
    let what = match &step.what {
        OperationEvent::Asked { server, attempt: 1 } => phrase!("clients.asks", s = *server).to_string(),
        OperationEvent::Asked { server, attempt } => {
            phrase!("clients.asks.again", s = *server, n = *attempt).to_string()
        }
        OperationEvent::Told { by, answer } => format!("{by}: {}", crate::words::answer(answer)),
        OperationEvent::Served { by, behind: 0 } => phrase!("clients.served", s = *by).to_string(),
        OperationEvent::Served { by, behind } => {
            phrase!("clients.served.stale", s = *by, n = *behind).to_string()
        }
    };
    html! { <li key={format!("{:?}", step)}><button class="try" onclick={go}>{ clock::seconds(at) }</button>{ " " }{ what }</li> }
}
