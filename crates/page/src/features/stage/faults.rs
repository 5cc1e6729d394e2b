//! Lists the faults and changed settings in the user's own run, each with a button that undoes it.
//!
//! Crashed servers and cut links aren't listed, because the ring shows them and the stage's three main buttons undo
//! them.

use std::mem::discriminant;

use crate::facts::{ClockState, DiskState, NORMAL_CLOCK_RATE};
use crate::features::stage::network::{Choice, custom_links, link_values, list_defaults, set_everywhere};
use crate::features::stage::schedule;
use crate::features::story::notes;
use crate::model::page::RunPage;
use crate::model::run::first_setup;
use crate::raft::Micros;
use crate::script::presets::LIKE_ETCD;
use crate::script::settings::{all, changed_settings, name_and_value};
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Setting, Settings};
use crate::sim::statement::{Ends, Setup, Statement};
use crate::words::language::{Phrase, Slot, name_rule, phrase};

/// The write time with which the search stops disks.
const NEVER: Micros = Micros::millis(3_600_000);

/// The description of a fault, and the statements that undo the fault.
type Fault = (Phrase, Vec<Statement>);

/// Returns a button for each fault, and then for each changed setting.
/// Returns no buttons while a story or a script is open, because those explain their faults themselves.
pub fn list(page: &RunPage) -> Vec<Choice> {
    let is_narrated = notes::are_told(page) || page.run.script.is_some();
    let run = page.run.timeline.player().recording();
    let is_fresh = run.acts.is_empty() && run.setup == first_setup();
    if is_narrated || is_fresh || run.is_real() || !page.policy().offers_setup() {
        Vec::new()
    } else {
        find(page)
    }
}

fn find(page: &RunPage) -> Vec<Choice> {
    let cluster = &page.run.timeline.frame().cluster;
    let faults = schedule::list_active(page)
        .into_iter()
        .chain(others(cluster))
        .chain(machines(cluster))
        .chain(links(cluster))
        .chain(settings(cluster, &page.run.timeline.player().recording().setup));
    faults.map(|(text, undo)| Choice::of_statements(page, text.to_string(), &undo)).collect()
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
    let differing = custom_links(cluster).into_iter().filter(|(_, own)| link_values(own) != common);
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
        if DiskState::of(cluster, machine) != DiskState::Usual {
            faults.push((phrase!("fault.disk", s = id), vec![Statement::Disk(id, None)]));
        }
    }
    faults
}

/// Returns the held messages and the rules that are off.
fn others(cluster: &Cluster) -> Vec<Fault> {
    let held = cluster.network.in_flight.values().filter(|flight| flight.held).count();
    let held = (held > 0).then(|| (phrase!("fault.held", n = held), vec![Statement::Release(None)]));
    let rules = cluster
        .rules
        .broken()
        .map(|rule| (phrase!("fault.rule", rule = name_rule(rule)), vec![Statement::Mend(vec![rule])]));
    held.into_iter().chain(rules).collect()
}
