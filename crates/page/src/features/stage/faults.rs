//! Lists whatever goes on by itself or isn't normal in the user's own run, each with a button that ends it.
//!
//! The list is read from the cluster, so it doesn't matter how a condition came about. A test runs every kind of statement,
//! and checks that whatever lasts is listed and can be ended. Crashed servers and cut links aren't listed, because the ring
//! shows them and the stage's three main buttons undo them.

use std::mem::discriminant;

use crate::facts::{self, ClockState, DiskState, NORMAL_CLOCK_RATE, prospects};
use crate::features::stage::network::{Choice, link_values, list_defaults, set_everywhere};
use crate::features::stage::schedule;
use crate::features::story::notes;
use crate::model::action::{Action, ToolAction};
use crate::model::page::RunPage;
use crate::model::policy::Owner;
use crate::model::run::first_setup;
use crate::raft::{Micros, ServerId};
use crate::script::MAX_DURATION;
use crate::script::presets::LIKE_ETCD;
use crate::script::settings::{all, changed_settings, name_and_value};
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Setting, Settings};
use crate::sim::statement::{ClientId, Ends, Operation, ReadMode, Setup, Statement};
use crate::store::Command;
use crate::words;
use crate::words::language::{Phrase, Slot, name_rule, phrase};

/// The write time with which the search stops disks.
const NEVER: Micros = Micros::millis(3_600_000);

/// One row of the list.
#[derive(Clone, Debug, PartialEq)]
pub struct Condition {
    pub label: String,
    /// The word on its button.
    pub verb: &'static str,
    /// The message that a press sends; `None` if an assignment forbids it.
    pub msg: Option<Action>,
}

impl Condition {
    fn of_statements(page: &RunPage, text: &Phrase, verb: Phrase, statements: &[Statement]) -> Condition {
        let Choice { label, msg, .. } = Choice::of_statements(page, text.to_string(), statements);
        Condition { label, verb: verb.text(), msg }
    }

    /// Creates a condition that no statement ends. Its button opens *Why?*.
    fn explained(page: &RunPage, text: &Phrase) -> Condition {
        let Choice { label, msg, .. } =
            Choice::of_message(page, text.to_string(), ToolAction::Explain.into());
        Condition { label, verb: phrase!("stage.why").text(), msg }
    }
}

/// The description of a fault, and the statements that end the fault.
type Fault = (Phrase, Vec<Statement>);

/// Returns what goes on by itself, then the faults and the changed settings, and then the damage that can't be undone.
/// Returns nothing while a story or a script is under way, because those explain their faults themselves.
pub fn list(page: &RunPage) -> Vec<Condition> {
    let run = page.run.timeline.player().recording();
    let is_fresh = run.acts.is_empty() && run.setup == first_setup();
    let policy = page.policy();
    let is_narrated = notes::are_told(page) || policy.owner() == Owner::Script;
    if is_narrated || is_fresh || run.is_real() || !policy.offers_setup() { Vec::new() } else { find(page) }
}

fn find(page: &RunPage) -> Vec<Condition> {
    let cluster = &page.run.timeline.frame().cluster;
    let mut conditions = Vec::new();
    for (text, stop) in schedule::list_active(page).into_iter().chain(loads(cluster)).chain(watches(cluster))
    {
        conditions.push(Condition::of_statements(page, &text, phrase!("time.stop"), &stop));
    }
    let faults = others(cluster)
        .into_iter()
        .chain(machines(cluster))
        .chain(links(cluster))
        .chain(settings(cluster, &page.run.timeline.player().recording().setup));
    for (text, undo) in faults {
        conditions.push(Condition::of_statements(page, &text, phrase!("fault.undo.short"), &undo));
    }
    conditions.extend(cluster.machines.keys().filter_map(|id| wiped_disk(page, cluster, *id)));
    if let Some((_, lead)) = facts::find_stalled_log_time(cluster) {
        conditions.push(Condition::explained(page, &phrase!("fault.log_time", span = words::span(lead))));
    }
    conditions
}

/// Returns one fault for all clients that send a load; `None` if there are none.
fn loads(cluster: &Cluster) -> Option<Fault> {
    let stops =
        Vec::from_iter(cluster.loads.keys().map(|client| Statement::Load { client: *client, load: None }));
    let clients = Slot::list(cluster.loads.keys());
    (!stops.is_empty()).then(|| (phrase!("fault.load", clients = clients, n = stops.len()), stops))
}

/// Returns one fault for all clients that watch keys; `None` if there are none.
fn watches(cluster: &Cluster) -> Option<Fault> {
    let watchers =
        Vec::from_iter(cluster.clients.values().filter(|it| !it.watches.is_empty()).map(|it| it.id));
    // The page gives each `UNWATCH` to a client that still watches.
    let operation = Operation { command: Command::Unwatch, at: None, how: ReadMode::AsSet, revision: None };
    let stops = vec![Statement::Ask { client: ClientId(1), operation }; watchers.len()];
    (!stops.is_empty())
        .then(|| (phrase!("fault.watch", clients = Slot::list(&watchers), n = stops.len()), stops))
}

/// Returns the condition of a member whose disk was wiped; `None` for any other server.
fn wiped_disk(page: &RunPage, cluster: &Cluster, id: ServerId) -> Option<Condition> {
    if !cluster.machines[&id].disk.wiped || facts::is_gone(cluster, id) {
        return None;
    }
    let text = phrase!("fault.wiped", s = id);
    Some(if !facts::is_lost_for_good(cluster, id) {
        Condition::of_statements(page, &text, phrase!("fault.start"), &[Statement::Start(id)])
    } else if prospects::is_hopeless(cluster, &|_| true) {
        // A removal needs a majority too.
        Condition::explained(page, &text)
    } else {
        let removal = Statement::Remove { server: id, at: None };
        Condition::of_statements(page, &text, phrase!("menu.remove"), &[removal])
    })
}

/// Returns the changed settings as faults, one for each. The settings with which the search controls a run are one fault together.
fn settings(cluster: &Cluster, setup: &Setup) -> Vec<Fault> {
    let defaults = all(&Settings::default());
    let mut faults = Vec::new();
    let mut restarts = Vec::new();
    let mut changed = changed_settings(&cluster.settings);
    if LIKE_ETCD.iter().all(|it| all(&cluster.settings).contains(it)) {
        changed.retain(|it| !LIKE_ETCD.contains(it));
        faults.push((phrase!("etcd.like"), vec![Statement::Set(list_defaults(&LIKE_ETCD))]));
    }
    for setting in changed {
        let default =
            defaults.into_iter().find(|it| discriminant(it) == discriminant(&setting)).unwrap_or(setting);
        match describe(setting) {
            _ if !cluster.settings.timers && is_device_of_search(setting, setup) => restarts.push(default),
            Some(text) => faults.push((text, set_everywhere(cluster, default))),
            None => {
                // A setting may depend on another, as leases do on stickiness. The two are then undone together.
                let mut resets = vec![default];
                if cluster.settings.clone().set_all(&resets).is_err() {
                    resets.insert(0, Setting::Reads(Settings::default().reads));
                }
                faults.push((
                    phrase!("fault.settings", settings = setting.to_string()),
                    vec![Statement::Set(resets)],
                ));
            }
        }
    }
    let stopped = if cluster.settings.fsync.0 >= NEVER {
        phrase!("fault.timers.disks")
    } else {
        phrase!("fault.timers")
    };
    faults.extend((!restarts.is_empty()).then(|| (stopped, vec![Statement::Set(restarts)])));
    faults
}

/// Returns whether a setting is part of the timing of a found run. Such a run begins with a rule and the timers off.
fn is_device_of_search(setting: Setting, setup: &Setup) -> bool {
    setup.rules.are_modified()
        && !setup.settings.timers
        && matches!(setting, Setting::Timers(_) | Setting::Fsync(..) | Setting::Latency(..))
        && all(&setup.settings).contains(&setting)
}

/// Describes a setting that *Network and size* offers; `None` for any other setting.
fn describe(setting: Setting) -> Option<Phrase> {
    let (name, value) = name_and_value(setting);
    let value =
        value.replace("..", "–").replace('%', " %").replace("ms", "\u{a0}ms").replace("us", "\u{a0}µs");
    match name {
        "loss" => Some(phrase!("fault.loss", share = value)),
        "duplicate" => Some(phrase!("fault.duplicates", share = value)),
        "latency" => Some(phrase!("fault.latency", time = value)),
        "back-up" => Some(phrase!("fault.by_entry")),
        _ => None,
    }
}

/// Returns one fault for all links whose settings differ from the rest of the network; `None` if there are no such
/// links.
fn links(cluster: &Cluster) -> Option<Fault> {
    let common = link_values(&cluster.settings.link);
    let differing = cluster.network.own_settings().filter(|(_, own)| link_values(own) != common);
    let mut links: Vec<Ends> = differing
        .map(|(it, _)| Ends { from: it.from.min(it.to), to: it.from.max(it.to), both: true })
        .collect();
    links.sort_by_key(|link| (link.from, link.to));
    links.dedup();
    let names = Slot::list(links.iter().map(|link| format!("{}\u{a0}–\u{2060}\u{a0}{}", link.from, link.to)));
    let undo = links.iter().map(|link| Statement::Link(*link, common.into())).collect();
    (!links.is_empty()).then(|| (phrase!("fault.links", links = names), undo))
}

/// Returns the servers that are paused, or whose clock or disk was changed.
fn machines(cluster: &Cluster) -> Vec<Fault> {
    let mut faults = Vec::new();
    for (&id, machine) in &cluster.machines {
        if machine.paused {
            faults.push((phrase!("fault.paused", s = id), vec![Statement::Resume(id)]));
        }
        if ClockState::of(cluster, machine) != ClockState::Normal {
            faults.push((phrase!("fault.clock", s = id), vec![Statement::Clock(id, NORMAL_CLOCK_RATE)]));
        }
        if let Some(clock) = words::describe_clock_jumps(machine.clock_jumps) {
            faults.push((
                phrase!("fault.clock_jumps", s = id, clock = clock),
                undo_jumps(id, machine.clock_jumps),
            ));
        }
        if DiskState::of(cluster, machine) != DiskState::Usual {
            faults.push((phrase!("fault.disk", s = id), vec![Statement::Disk(id, None)]));
        }
    }
    faults
}

/// Returns the jumps that put a clock right. There are several if a script can't say so long a time.
fn undo_jumps(server: ServerId, sum: i64) -> Vec<Statement> {
    let mut jumps = Vec::new();
    let mut left = sum.unsigned_abs();
    while left > 0 {
        let by = left.min(MAX_DURATION.0);
        jumps.push(Statement::ClockJump { server, by: Micros(by), back: sum > 0 });
        left -= by;
    }
    jumps
}

/// Returns the held messages and the rules that are off.
fn others(cluster: &Cluster) -> Vec<Fault> {
    let held = cluster.network.in_flight.values().filter(|flight| flight.held).count();
    let text = if held > 0 { phrase!("fault.held", n = held) } else { phrase!("fault.holding") };
    let held = cluster.network.holds_any().then(|| (text, vec![Statement::Release(None)]));
    let rules = cluster
        .rules
        .broken()
        .map(|rule| (phrase!("fault.rule", rule = name_rule(rule)), vec![Statement::Mend(vec![rule])]));
    held.into_iter().chain(rules).collect()
}
