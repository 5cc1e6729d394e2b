//! The choices of *Network and size*.

use std::mem::discriminant;

use crate::facts::Connection;
use crate::features::commands::action::Command;
use crate::features::stage::rewiring::split_off;
use crate::model::action::{Action, OpenAction, ToolAction};
use crate::model::page::{Page, RunPage};
use crate::raft::options::BackUp;
use crate::raft::{Micros, ServerId};
use crate::script::presets::LIKE_ETCD;
use crate::script::settings;
use crate::sim::cluster::Cluster;
use crate::sim::settings::{LinkSettings, Setting, Settings, Share};
use crate::sim::statement::Statement;
use crate::story::sides::is_gone;
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};

const LOSS_PERCENTS: [u32; 5] = [0, 10, 30, 50, 100];
const DUPLICATE_PERCENTS: [u32; 3] = [0, 20, 100];
const SIZES: [u16; 7] = [1, 2, 3, 4, 5, 7, 9];

/// A title with its buttons.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub title: &'static str,
    pub choices: Vec<Choice>,
    /// The text under the buttons; empty if there is none.
    pub note: String,
}

impl Row {
    pub(super) fn new(title: Phrase, choices: Vec<Choice>) -> Row {
        Row { title: title.text(), choices, note: String::new() }
    }
}

/// A button that changes the cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub label: String,
    /// The message that a press sends; `None` if an assignment or a lesson forbids the change.
    pub msg: Option<Action>,
    /// Whether the button's value is the cluster's current setting; `None` for a button that performs an action instead
    /// of choosing a value.
    pub is_current: Option<bool>,
}

impl Choice {
    pub(super) fn of_statements(page: &Page, label: String, statements: &[Statement]) -> Choice {
        let lines = statements.iter().map(|statement| format!("{statement}\n")).collect();
        Choice {
            label,
            msg: page.policy().allows_all(statements).then_some(Action::Command(Command::Offered(lines))),
            is_current: None,
        }
    }

    pub(super) fn of_message(page: &Page, label: String, msg: Action) -> Choice {
        let msg = Some(msg).filter(|msg| page.policy().allows(msg));
        Choice { label, msg, is_current: None }
    }
}

/// Returns the rows of buttons, which come below the part where the user chooses servers to split off.
pub fn rows(page: &RunPage) -> Vec<Row> {
    let cluster = &page.run.timeline.frame().cluster;
    let setting = |label: String, setting: Setting| Choice {
        is_current: Some(
            link_values(&cluster.settings.link).contains(&setting)
                || setting == Setting::BackUp(cluster.settings.server.back_up),
        ),
        ..Choice::of_statements(page, label, &set_everywhere(cluster, setting))
    };
    let share = |percent: u32, kind: fn(Share) -> Setting| {
        setting(format!("{percent} %"), kind(Share(percent * 10_000)))
    };
    let usual = Settings::default().link.latency;
    let latencies = [
        (phrase!("network.normal"), Setting::Latency(usual.0, usual.1)),
        (phrase!("network.slow"), Setting::Latency(Micros::millis(40), Micros::millis(60))),
        (phrase!("network.very_slow"), Setting::Latency(Micros::millis(100), Micros::millis(150))),
    ];
    let repairs = [(phrase!("network.by_term"), BackUp::Term), (phrase!("network.by_entry"), BackUp::Entry)];
    let size = |servers: u16| {
        Choice::of_message(page, servers.to_string(), Action::Open(OpenAction::FreshCluster(servers)))
    };
    let row = |title: &'static str, choices: &[Choice]| Row {
        title,
        choices: choices.to_vec(),
        note: String::new(),
    };
    // A new cluster would end a lesson or a challenge.
    let mut rows = Vec::from_iter(
        page.lesson().is_none().then(|| row(phrase!("network.size").text(), &SIZES.map(size))),
    );
    rows.extend([
        row(phrase!("network.loss").text(), &LOSS_PERCENTS.map(|percent| share(percent, Setting::Loss))),
        row(
            phrase!("network.duplicates").text(),
            &DUPLICATE_PERCENTS.map(|percent| share(percent, Setting::Duplicate)),
        ),
        row(phrase!("network.speed").text(), &latencies.map(|(label, it)| setting(label.to_string(), it))),
        row(
            phrase!("network.repair").text(),
            &repairs.map(|(label, it)| setting(label.to_string(), Setting::BackUp(it))),
        ),
        timing(page),
    ]);
    rows
}

/// Returns the choice between our own timeouts and options, and etcd's.
fn timing(page: &RunPage) -> Row {
    let present = settings::all(&page.run.timeline.frame().cluster.settings);
    let choice = |label: Phrase, wanted: &[Setting]| Choice {
        is_current: Some(wanted.iter().all(|it| present.contains(it))),
        ..Choice::of_statements(page, label.to_string(), &[Statement::Set(wanted.to_vec())])
    };
    let etcd = choice(phrase!("etcd.like"), &LIKE_ETCD);
    let note = if etcd.is_current == Some(true) { describe_etcd() } else { String::new() };
    let choices = vec![choice(phrase!("network.normal"), &list_defaults(&LIKE_ETCD)), etcd];
    Row { note, ..Row::new(phrase!("etcd.choice"), choices) }
}

/// Says what `like etcd` sets, and what still differs.
pub(crate) fn describe_etcd() -> String {
    join_sentences([phrase!("etcd.sets").text(), phrase!("etcd.differences").text()])
}

/// Returns the default values of these settings.
pub(super) fn list_defaults(changed: &[Setting]) -> Vec<Setting> {
    let is_changed = |default: &Setting| changed.iter().any(|it| discriminant(it) == discriminant(default));
    settings::all(&Settings::default()).into_iter().filter(is_changed).collect()
}

/// Returns the button that opens the log editor.
pub fn edit_logs(page: &Page) -> Choice {
    Choice::of_message(page, phrase!("editor.title").to_string(), Action::Tool(ToolAction::EditLogs))
}

/// Returns the servers that can be split off. The list is empty if splitting is forbidden.
pub fn separable_servers(page: &RunPage) -> Vec<ServerId> {
    let cluster = &page.run.timeline.frame().cluster;
    let servers: Vec<ServerId> =
        cluster.machines.keys().copied().filter(|id| !is_gone(cluster, *id)).collect();
    if page.policy().allows_all(&[Statement::Partition(vec![servers.clone()])]) {
        servers
    } else {
        Vec::new()
    }
}

/// Returns the message that splits the chosen servers off; `None` unless some of the separable `servers` are chosen and
/// some aren't, and a link between them still works.
pub fn split(cluster: &Cluster, servers: &[ServerId], chosen: &[ServerId]) -> Option<Action> {
    let (near, far): (Vec<ServerId>, Vec<ServerId>) = servers.iter().partition(|id| chosen.contains(id));
    let is_linked = |one: &ServerId| {
        far.iter()
            .any(|other| Connection::between(cluster, (*one).into(), (*other).into()) != Connection::Cut)
    };
    let lines = || split_off(cluster, &near).iter().map(|statement| format!("{statement}\n")).collect();
    near.iter().any(is_linked).then(|| Action::Command(Command::Offered(lines())))
}

/// Returns a link's latency, loss and duplicates as settings.
pub(super) fn link_values(link: &LinkSettings) -> [Setting; 3] {
    [
        Setting::Latency(link.latency.0, link.latency.1),
        Setting::Loss(link.loss),
        Setting::Duplicate(link.duplicate),
    ]
}

/// Returns the statements that change a setting for the whole network.
///
/// A link that was once slowed down has its own copy of all link settings, which the `set` statement doesn't change.
/// Such a link gets the new value too, unless its value of this setting already differs from the network's.
pub(super) fn set_everywhere(cluster: &Cluster, setting: Setting) -> Vec<Statement> {
    let is_same_kind = |other: &Setting| discriminant(other) == discriminant(&setting);
    let old = link_values(&cluster.settings.link).into_iter().find(is_same_kind);
    let copies = cluster
        .network
        .own_settings()
        .filter(|(_, own)| old.is_some_and(|old| link_values(own).contains(&old)));
    copies
        .map(|(ends, _)| Statement::Link(ends, vec![setting]))
        .chain([Statement::Set(vec![setting])])
        .collect()
}
