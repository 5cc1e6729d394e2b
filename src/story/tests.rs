//! Tests the three actions in every order on simulated clusters.

use super::*;
use crate::check::CheckedCluster;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::Event;
use crate::sim::statement::{Setup, Statement};

const ORDERS: [[Action; 3]; 6] = [
    [Action::Write, Action::Crash, Action::Split],
    [Action::Write, Action::Split, Action::Crash],
    [Action::Crash, Action::Write, Action::Split],
    [Action::Crash, Action::Split, Action::Write],
    [Action::Split, Action::Write, Action::Crash],
    [Action::Split, Action::Crash, Action::Write],
];

/// A run that is driven by the three buttons.
struct Visit {
    checked: CheckedCluster,
    events: Vec<Event>,
}

impl Visit {
    /// Creates a run that has elected a leader.
    fn new(servers: u16, seed: u64) -> Visit {
        let setup = Setup { servers, seed, ..Setup::default() };
        let mut visit = Visit { checked: CheckedCluster::new(&setup).unwrap(), events: Vec::new() };
        visit.wait_for(|cluster| cluster.leader().is_some());
        visit
    }

    fn cluster(&self) -> &Cluster {
        &self.checked.cluster
    }

    /// Runs one event, and makes clients that wait for a dead server try another.
    fn step(&mut self) {
        self.events.extend(self.checked.step());
        for _ in 0..10 {
            let Some(statement) = prompt_retry(self.cluster()) else { return };
            self.act(&statement);
        }
        panic!("a client is hurried without end");
    }

    fn act(&mut self, statement: &Statement) {
        self.events.extend(self.checked.act(statement).unwrap_or_else(|why| panic!("{statement}: {why}")));
    }

    fn run(&mut self, span: Micros) {
        let end = self.cluster().now + span;
        while self.cluster().next_at().is_some_and(|at| at <= end) {
            self.step();
        }
    }

    #[track_caller]
    fn wait_for(&mut self, wanted: impl Fn(&Cluster) -> bool) {
        let end = self.cluster().now + Micros::millis(5_000);
        while !wanted(self.cluster()) {
            assert!(self.cluster().now < end, "it does not come about: {:?}", narrate(self.cluster()));
            self.step();
        }
    }

    fn press(&mut self, action: Action) -> Offer {
        let offer = offer(self.cluster(), action);
        assert!(!offer.statements.is_empty(), "{action:?} does nothing: {:?}", narrate(self.cluster()));
        offer.statements.iter().for_each(|statement| self.act(statement));
        offer
    }

    fn is_saved(&self) -> bool {
        narrate(self.cluster()).write.is_some_and(|write| write.contains("is saved"))
    }
}

#[test]
fn the_three_actions_work_in_any_order() {
    for servers in [3, 4, 5, 7] {
        for (seed, order) in (1..).zip(ORDERS) {
            let mut visit = Visit::new(servers, seed);
            for action in order {
                if action == Action::Crash {
                    visit.wait_for(|cluster| cluster.leader().is_some());
                }
                visit.press(action);
                if action == Action::Split {
                    let scene = Scene::of(visit.cluster());
                    assert!(
                        scene.is_split() && scene.majority_side.is_some(),
                        "{order:?} of {servers}: {scene:?}"
                    );
                    visit.wait_for(|cluster| narrate(cluster).can_save);
                }
                visit.run(Micros::millis(1_500));
            }
            // In every order, the next write commits once all links are healed and all servers restarted.
            if visit.cluster().network.any_cut() {
                visit.press(Action::Heal);
            }
            if !Scene::of(visit.cluster()).down.is_empty() {
                visit.press(Action::Start);
            }
            visit.wait_for(|cluster| narrate(cluster).can_save);
            visit.run(Micros::millis(500));
            visit.press(Action::Write);
            visit
                .wait_for(|cluster| narrate(cluster).write.is_some_and(|write| write.ends_with("is saved.")));
            assert_eq!(narrate(visit.cluster()).verdict, "Healthy.", "{order:?} of {servers}");
            assert!(visit.checked.witness.violations().is_empty());
            let next = next(visit.cluster(), &TriedActions::of(&visit.events));
            assert!(matches!(next.step, Step::Watch(_)), "{next:?}");
        }
    }
}

#[test]
fn in_a_split_network_the_old_leader_gets_the_first_write_and_can_not_save_it() {
    for servers in [3, 5, 7] {
        let mut visit = Visit::new(servers, 3);
        visit.run(Micros::millis(200));
        let old = visit.cluster().leader().unwrap();
        visit.press(Action::Split);
        visit.wait_for(|cluster| cluster.leader() != Some(old) && narrate(cluster).can_save);
        let new = visit.cluster().leader().unwrap();
        assert_eq!(
            narrate(visit.cluster()).headline,
            format!("The network is split. Only the side with {new} can save.")
        );
        assert_eq!(next(visit.cluster(), &TriedActions::default()).step, Step::Act(Action::Write));
        let first = visit.press(Action::Write);
        assert_eq!(
            (first.title.as_str(), first.hint),
            ("Write x = 1", format!("Send it to {old}. Is it saved?"))
        );
        visit.run(Micros::millis(100));
        let write = narrate(visit.cluster()).write.unwrap();
        assert!(
            write.starts_with(&format!(
                "x = 1 is not saved: only {}",
                first_server_of_minority(visit.cluster(), old)
            )),
            "{write}"
        );
        assert_eq!(next(visit.cluster(), &TriedActions::default()).step, Step::Act(Action::Write));
        let second = visit.press(Action::Write);
        assert_eq!(
            (second.title.as_str(), second.hint),
            ("Write x = 2", format!("Send it to {new}. Is it saved?"))
        );
        visit.run(Micros::millis(200));
        assert_eq!(narrate(visit.cluster()).write.as_deref(), Some("x = 2 is saved."));
        assert_eq!(next(visit.cluster(), &TriedActions::default()).step, Step::Act(Action::Heal));
        visit.press(Action::Heal);
        visit.run(Micros::millis(1_000));
        assert_eq!(narrate(visit.cluster()).verdict, "Healthy.");
    }
}

/// Returns the first server on the minority side.
fn first_server_of_minority(cluster: &Cluster, old: ServerId) -> ServerId {
    Scene::of(cluster).sides.into_iter().find(|side| side.contains(&old)).unwrap()[0]
}

#[test]
fn a_write_after_a_crash_does_not_wait_for_the_dead_server() {
    for seed in 1..10 {
        let mut visit = Visit::new(5, seed);
        visit.press(Action::Write);
        visit.wait_for(|cluster| narrate(cluster).write.is_some_and(|write| write == "x = 1 is saved."));
        visit.press(Action::Crash);
        visit.press(Action::Write);
        visit.wait_for(|cluster| cluster.leader().is_some());
        let led = visit.cluster().now;
        while !visit.is_saved() {
            visit.step();
        }
        // The bound allows for six messages of 15 ms each, plus a few disk writes of 3 ms.
        let took = visit.cluster().now - led;
        assert!(took < Micros::millis(250), "seed {seed}: {took:?}");
    }
}

#[test]
fn crash_picks_the_leader_with_the_highest_term() {
    let mut visit = Visit::new(5, 1);
    let old = visit.cluster().leader().unwrap();
    visit.press(Action::Split);
    visit.wait_for(|cluster| cluster.leader() != Some(old));
    let new = visit.cluster().leader().unwrap();
    assert_eq!(Scene::of(visit.cluster()).old_leader, Some(old));
    assert_eq!(offer(visit.cluster(), Action::Crash).statements, [Statement::Kill(new)]);
    visit.press(Action::Crash);
    visit.run(Micros::millis(1_000));
    let narration = narrate(visit.cluster());
    assert_eq!(narration.headline, "The network is split, and no side can save.");
    assert_eq!(next(visit.cluster(), &TriedActions::default()).step, Step::Act(Action::Heal));
}

#[test]
fn a_client_that_asks_the_next_server_gets_its_write_saved_after_all() {
    let mut visit = Visit::new(5, 1);
    let old = visit.cluster().leader().unwrap();
    visit.press(Action::Write);
    visit.wait_for(|cluster| narrate(cluster).write.is_some_and(|write| write == "x = 1 is saved."));
    visit.press(Action::Split);
    let line = crate::script::parse_line("SET x 2").unwrap().unwrap();
    let crate::script::Line::Act(ask) = line else { panic!("{line:?}") };
    visit.act(&ask);
    visit.run(Micros::millis(100));
    assert!(narrate(visit.cluster()).write.unwrap().starts_with("x = 2 is not saved"));
    visit.run(Micros::millis(4_000));
    let write = narrate(visit.cluster()).write.unwrap();
    assert!(
        write.starts_with("x = 2 is saved after all") && !write.contains(&format!("and {old} ")),
        "{write}"
    );
}

#[test]
fn every_situation_is_narrated() {
    let mut visit = Visit::new(5, 1);
    let leader = visit.cluster().leader().unwrap();
    let narration = narrate(visit.cluster());
    assert_eq!(narration.headline, format!("{leader} leads. The other servers copy what it writes."));
    assert_eq!(narration.meaning, "Any two servers can fail, and nothing that is saved gets lost.");
    assert_eq!(narration.write, None);
    visit.press(Action::Crash);
    let narration = narrate(visit.cluster());
    assert!(narration.headline.starts_with(&format!("{leader} has crashed. ")), "{narration:?}");
    assert_eq!(narration.verdict, "No leader yet.");
    assert_eq!(next(visit.cluster(), &TriedActions::default()).step, Step::Wait);
    visit.wait_for(|cluster| cluster.leader().is_some());
    let narration = narrate(visit.cluster());
    assert_eq!(narration.verdict, format!("{leader} is down."));
    assert_eq!(narration.meaning, "The others carry on, even if one more fails.");
    let titles = offers(visit.cluster()).map(|offer| offer.title);
    assert_eq!(titles, ["Write x = 1", &format!("Start {leader} again"), "Split the network"]);
    let mut cluster = visit.cluster().clone();
    [Statement::Start(leader), Statement::Pause(leader)].iter().for_each(|it| cluster.act(it).unwrap());
    assert_eq!(narrate(&cluster).verdict, format!("{leader} is paused."));
}

/// In any state, each button either works or is disabled.
#[test]
fn offered_actions_work_in_random_worlds() {
    for seed in 0..30 {
        let mut world = crate::world::World::new(seed);
        let mut watched = CheckedCluster::new(&world.setup).unwrap();
        for step in 0..200 {
            match world.statement(&watched.cluster) {
                Some(statement) => drop(watched.act(&statement)),
                None => drop(watched.step()),
            }
            if step % 10 > 0 {
                continue;
            }
            for action in [Action::Write, Action::Crash, Action::Split, Action::Start, Action::Heal] {
                let offer = offer(&watched.cluster, action);
                let mut tried = watched.clone();
                for statement in &offer.statements {
                    let done = tried.act(statement);
                    assert!(done.is_ok(), "seed {seed}: {action:?}: {statement}: {done:?}");
                }
            }
            let narration = narrate(&watched.cluster);
            assert!(!narration.headline.contains('{') && narration.headline.ends_with('.'), "{narration:?}");
            assert!(!next(&watched.cluster, &TriedActions::default()).text.is_empty());
            if let Some(statement) = prompt_retry(&watched.cluster) {
                assert!(watched.clone().act(&statement).is_ok(), "{statement}");
            }
        }
    }
}
