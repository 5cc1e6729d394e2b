//! Plays seeded random actions of the stage, and compares log, data and answers with the cluster after each event.
//!
//! `SEEDS=2000 cargo unit stage::random` plays more runs.

use std::collections::{BTreeMap, BTreeSet};

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::*;
use crate::raft::Term;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Ends;
use crate::store::Store;
use crate::ui::state::picture::cells::{self, Status};
use crate::ui::state::stage::data::{Agreement, Data, Sight};
use crate::ui::state::stage::log::{LogCell, LogTable, Room};

const ACTIONS_PER_RUN: usize = 12;
const LINES: [&str; 7] =
    ["SET x 1", "SET x 2", "HSET pet a:1", "SSET likes b", "DEL x", "GET x", "SET code 4 TTL 30ms"];

#[test]
fn log_and_data_are_true_after_every_event() {
    let seeds = std::env::var("SEEDS").map_or(12, |seeds| seeds.parse().unwrap());
    let start = settled();
    for seed in 0..seeds {
        let (mut model, mut random) = (start.clone(), Pcg32::new(seed, 0));
        model.trails = Default::default();
        // Every entry that any server has ever known to be committed, by its index.
        let mut committed = BTreeMap::new();
        for _ in 0..ACTIONS_PER_RUN {
            act(&mut model, &mut random);
            assert_eq!(model.stage.mistake.as_ref().filter(|it| it.offer.is_none()), None, "seed {seed}");
            for _ in 0..random.next_u32() % 60 {
                update(&mut model, Msg::Step(Direction::Onward));
                let cluster = &model.frame.cluster;
                record_commits(cluster, &mut committed);
                let fault = check_log(cluster, &committed).and_then(|()| check_data(cluster));
                assert_eq!(fault, Ok(()), "seed {seed} at {:?} after {:?}", model.now, statements(&model));
            }
        }
    }
}

/// Presses a button, types a line, or takes any item of a menu.
fn act(model: &mut Model, random: &mut Pcg32) {
    let mut below = |limit: usize| random.next_u32() as usize % limit;
    let servers: Vec<ServerId> = model.frame.cluster.machines.keys().copied().collect();
    let (one, other) = (servers[below(servers.len())], servers[below(servers.len())]);
    let mut press = |selection, nth: usize| {
        update(model, Msg::Select(Some(selection)));
        let mut items = menu::open(model).unwrap().items;
        Msg::Stage(items.swap_remove(nth % items.len()).action)
    };
    let msg = match below(8) {
        0 | 1 => Msg::Act(crate::story::offers(&model.frame.cluster)[below(3)].action),
        2..=4 => Msg::Stage(StageMsg::Run(LINES[below(LINES.len())].into())),
        5 if below(2) == 0 => Msg::Stage(StageMsg::AddServer),
        5 if one != other => {
            press(Selection::Link(Ends { from: one.into(), to: other.into(), both: true }), below(60))
        }
        _ => press(Selection::Server(one), below(60)),
    };
    update(model, msg);
}

fn record_commits(cluster: &Cluster, committed: &mut BTreeMap<u64, Term>) {
    for host in cluster.machines.values().filter_map(|machine| machine.host.as_ref()) {
        let entries = host.server.log.iter().filter(|(index, _)| *index <= host.server.commit_index);
        committed.extend(entries.map(|(index, entry)| (index.0, entry.term)));
    }
}

fn require(holds: bool, what: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(what()) }
}

fn check_log(cluster: &Cluster, committed: &BTreeMap<u64, Term>) -> Result<(), String> {
    let table = LogTable::of(cluster, Room { letters: 45, rows: 99, until: None });
    for group in &table.groups {
        for row in &group.rows {
            let machine = &cluster.machines[&row.servers[0]];
            let applied = machine.host.as_ref().map_or(0, |host| host.store.applied());
            for (nth, (index, cell)) in table.columns.iter().zip(&row.cells).enumerate() {
                let expected = cells::log(machine).get(*index).map(|entry| match committed.get(&index.0) {
                    _ if index.0 <= applied => Status::Applied,
                    Some(term) if *term == entry.term => Status::Committed,
                    _ => Status::Stored,
                });
                let shown = if let LogCell::Entry { status, .. } = cell { Some(*status) } else { None };
                require(shown == expected, || format!("{index}: {expected:?} in {row:?}"))?;
                let is_braced = nth < group.saved;
                require(shown.is_none_or(|it| (it != Status::Stored) == is_braced), || {
                    format!("brace of {group:?}")
                })?;
            }
            require(!row.has_receipt || group.waiting.contains("receipt"), || format!("{group:?}"))?;
        }
        let numbers: Vec<usize> = group.waiting.split(' ').filter_map(|word| word.parse().ok()).collect();
        require(!matches!(numbers[..], [has, needs] if has >= needs), || format!("enough in {group:?}"))?;
    }
    Ok(())
}

fn check_data(cluster: &Cluster) -> Result<(), String> {
    let data = Data::of(cluster, false, &Sight { lines: 99, ..Sight::default() });
    let store = |id: &ServerId| cluster.machines[id].host.as_ref().map(|host| (*id, &host.store));
    let stores: BTreeMap<ServerId, &Store> = data.groups.concat().iter().filter_map(store).collect();
    let held = stores.iter().flat_map(|(id, store)| store.records().map(|(key, _)| (key, *id)));
    let lines = data.lines.iter().filter(|line| line.value.is_some());
    let dots = lines.clone().flat_map(|line| line.holders.iter().map(|id| (&line.key[..], *id)));
    require(held.collect::<BTreeSet<_>>() == dots.collect(), || format!("dots of {data:?}"))?;
    for line in lines {
        let value = |id: &ServerId| &stores[id].get(&line.key).unwrap().value;
        require(line.holders.iter().all(|id| value(id) == value(&line.holders[0])), || format!("{line:?}"))?;
        let text = value(&line.holders[0]).string().map(|bytes| String::from_utf8_lossy(bytes).into_owned());
        require(text.is_none() || text == line.value, || format!("{line:?}"))?;
    }
    let are_equal =
        stores.values().zip(stores.values().skip(1)).all(|(one, other)| one.records().eq(other.records()));
    require(data.agreement != Agreement::Agree || are_equal, || format!("they differ: {data:?}"))?;
    let is_applied = stores.values().all(|store| store.applied() >= cluster.highest_applied().0);
    let is_announced = cluster.machines.values().filter_map(|machine| machine.host.as_ref());
    let is_announced = { is_announced }.all(|host| host.server.commit_index <= cluster.highest_applied());
    let is_settled = is_applied && is_announced && !stores.is_empty();
    require(!is_settled || data.agreement == Agreement::Agree, || format!("nobody is behind: {data:?}"))
}
