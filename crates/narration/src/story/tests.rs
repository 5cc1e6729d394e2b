//! Tests the three actions in every order, and the card, on simulated clusters.

use std::collections::BTreeSet;

pub(crate) use crate::fixture::cluster;

use super::card::Card;
use super::last_action::LastAction;
use super::*;
use crate::check::CheckedCluster;
use crate::fixture::parse_statement;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, Trigger};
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

    /// Runs a line of the script language.
    fn enter(&mut self, line: &str) {
        self.act(&parse_statement(line));
    }

    fn card(&self) -> Card {
        let acts = self.events.iter().rev().filter_map(|event| match &event.trigger {
            Trigger::Act(statement) => Some((event.at, &**statement)),
            _ => None,
        });
        let action = LastAction::find(self.cluster(), &acts.collect::<Vec<_>>(), &self.events).unwrap();
        Card::of(self.cluster(), &action, &next(self.cluster(), &TriedActions::of(&self.events)))
    }

    /// Returns the card's title, and then its status and its buttons.
    fn read_card(&self) -> String {
        let card = self.card();
        let buttons = card.buttons.iter().map(|button| format!("[{}]", button.label));
        [vec![card.title.to_string(), card.status.to_string()], buttons.collect()].concat().join(" / ")
    }

    #[track_caller]
    fn wait_for_card(&mut self, wanted: &str) {
        let (end, mut seen) = (self.cluster().now + Micros::millis(4_000), vec![self.read_card()]);
        while self.read_card() != wanted {
            assert!(self.cluster().now < end, "no card says {wanted:?}: {seen:#?}");
            self.step();
            seen.push(self.read_card());
            seen.dedup();
        }
    }

    #[track_caller]
    fn press_on_card(&mut self, label: &str) {
        let button = self.card().buttons.into_iter().find(|button| button.label.to_string() == label);
        self.act(&button.unwrap_or_else(|| panic!("no {label}: {}", self.read_card())).statement);
    }

    fn value_of_x(&self, id: ServerId) -> Option<&[u8]> {
        Some(self.cluster().machines[&id].host.as_ref()?.store.get(b"x")?.value.string()?)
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
                let has_spare_servers = servers >= 5 || Scene::of(visit.cluster()).down.is_empty();
                visit.press(action);
                if action == Action::Split && has_spare_servers {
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
        assert_eq!((first.title.as_str(), first.hint), ("Write x = 1", format!("Send it to {old}")));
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
        assert_eq!((second.title.as_str(), second.hint), ("Write x = 2", format!("Send it to {new}")));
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

/// A joint change from S1–3 to S3–5 that only its leader, S1, knows of.
const JOINT: &str = "set timers=off membership=joint changes=book\ntimeout S1\nsettle\n\
                     add S4 learner\nsettle\nadd S5 learner\nsettle\nreconfigure S3 S4 S5";

#[test]
fn a_joint_change_is_split_in_two_and_needs_both_majorities() {
    let sides = [vec![ServerId(1)], (2..=5).map(ServerId).collect()];
    assert_eq!(offer(&cluster(JOINT), Action::Split).statements, [Statement::Partition(sides.into())]);
    let headline = |sides: &str| narrate(&cluster(&format!("{JOINT}\npartition {sides}"))).headline;
    assert_eq!(headline("S1 S2 | S3 S4 S5"), "The network is split, and no side can save.");
    // S2 and S3 don't know of the change, so they can still elect a leader as a majority of the old voters.
    assert_eq!(headline("S1 S4 S5 | S2 S3"), "The network is split. One side can choose a leader.");
    assert_eq!(headline("S1 S3 S4 | S2 S5"), "The network is split. Only the side with S1 can save.");
}

#[test]
fn the_health_line_of_a_joint_change_names_both_majorities() {
    let told = |lines: &str| narrate(&cluster(&format!("{JOINT}\n{lines}")));
    for lines in ["", "kill S2", "kill S2\nkill S3", "partition S1 S2 | S3 S4 S5"] {
        assert_eq!(told(lines).meaning, "Saving takes 2 of 3 old voters and 2 of 3 new ones.", "{lines}");
    }
    assert_eq!(told("kill S2").verdict, "S2 is down.");
    assert_eq!(told("kill S2\nkill S3").headline, "Both the old and the new voters need a majority.");
}

#[test]
fn a_learner_is_not_counted_among_the_servers_that_must_not_fail() {
    let cluster = cluster("set timers=off\ntimeout S1\nsettle\nadd S4 learner\nsettle\nkill S2");
    let (_, means) = health::describe_health(&cluster, &Scene::of(&cluster));
    assert_eq!(means.to_string(), "S4 has no vote yet, so saving still takes 2 of 3 voters.");
}

#[test]
fn a_client_that_asks_the_next_server_gets_its_write_saved_after_all() {
    let mut visit = Visit::new(5, 1);
    let old = visit.cluster().leader().unwrap();
    visit.press(Action::Write);
    visit.wait_for(|cluster| narrate(cluster).write.is_some_and(|write| write == "x = 1 is saved."));
    visit.press(Action::Split);
    visit.enter("SET x 2");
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
        let mut world = raftarium_sim::world::World::new(seed);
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

/// Returns five servers at rest, of which S1 leads.
fn at_rest() -> Visit {
    let mut visit = Visit::new(5, 1);
    visit.run(Micros::millis(200));
    assert_eq!(visit.cluster().leader(), Some(ServerId(1)));
    visit
}

#[test]
fn the_write_behind_the_wall_is_lost_however_soon_the_network_is_healed() {
    for millis in [0, 100, 400, 2_000] {
        let mut visit = at_rest();
        visit.press(Action::Split);
        visit.wait_for(|cluster| narrate(cluster).can_save);
        visit.press(Action::Write);
        visit.wait_for_card("A write is saved at 3 receipts / x = 1 is not saved yet: 2 receipts, needs 3.");
        visit.press(Action::Write);
        visit.wait_for_card("Saved, but S1 and S2 can't hear of it / x = 2 is saved.");
        visit.run(Micros::millis(millis));
        visit.press(Action::Heal);
        visit.run(Micros::millis(3_000));
        assert_eq!(
            visit.card().text.to_string(),
            "x = 1 is gone. It was never saved, so it never reached the data."
        );
        assert!((1..=5).all(|id| visit.value_of_x(ServerId(id)) == Some(&b"2"[..])), "after {millis} ms");
        visit.press_on_card("Send again");
        visit.run(Micros::millis(200));
        assert_eq!(visit.value_of_x(ServerId(1)), Some(&b"1"[..]));
    }
}

#[test]
fn a_write_is_saved_if_the_network_is_healed_before_an_election() {
    let mut visit = at_rest();
    visit.press(Action::Split);
    visit.press(Action::Write);
    visit.run(Micros::millis(30));
    visit.press(Action::Heal);
    assert!(visit.card().text.to_string().starts_with("x = 1 is not saved yet"), "{:?}", visit.card());
    visit.run(Micros::millis(200));
    assert_eq!(visit.read_card(), "The newest leader wins / S1 has the newest term, so it stays leader.");
    assert_eq!(visit.value_of_x(ServerId(5)), Some(&b"1"[..]));
}

#[test]
fn a_write_whose_leader_crashes_is_not_sent_again_without_a_press() {
    let mut visit = at_rest();
    visit.press(Action::Write);
    visit.press(Action::Crash);
    visit.wait_for(|cluster| narrate(cluster).write.is_some_and(|write| write.starts_with("x = 1 is gone")));
    let call = visit.cluster().clients.values().next().and_then(|client| client.latest()).unwrap();
    assert!(
        call.attempts == 1 && visit.cluster().now - call.invoked_at < visit.cluster().settings.client_timeout
    );
}

#[test]
fn the_card_counts_the_receipts_of_any_write() {
    let mut visit = at_rest();
    visit.enter("HSET pet kind:cat");
    visit.wait_for_card(
        "A write is saved at 3 receipts / HSET pet kind:cat is not saved yet: 2 receipts, needs 3.",
    );
    assert_eq!(
        narrate(visit.cluster()).headline,
        "All have a copy of HSET pet kind:cat. S1 waits for receipts."
    );
    visit.wait_for_card("First the log, then the data / HSET pet kind:cat is saved.");
    visit.enter("HGETALL pet");
    visit.wait_for_card(
        "A read adds nothing to the log / S1 checked that it still leads, and answered from its data.",
    );
    visit.enter("INCR pet");
    visit.wait_for_card("First the log, then the data / INCR pet failed, and changed no data.");
    visit.enter(&format!("SET name {} @S2", "a".repeat(500)));
    let value = "a".repeat(48);
    visit.wait_for_card(&format!(
        "This write was not saved / name = {value}… is not saved, and never will be. / [Send again]"
    ));
}

#[test]
fn the_card_speaks_of_each_fault() {
    let cases = [
        ("kill S4", "S4 is down. Four are enough / S1 leads, and can save."),
        ("pause S4", "S4 is paused. Its messages wait / S1 leads, and can save. / [Resume S4]"),
        ("kill S1", "Without a leader, an election is needed / Nobody leads right now."),
        ("cut S3 - S4", "S3 and S4 can't talk / Both still hear the leader."),
        ("cut S1 -> S4", "S4 can't hear S1 / S4 can't hear S1, the leader."),
        ("cut S4 -> S1", "S1 can't hear S4 / S1, the leader, gets no receipts from S4."),
        (
            "partition S1 S2 | S3 S4 S5",
            "Only one side can save / S1 leads, but too few servers can answer it.",
        ),
        ("link S1 - S2 latency=100ms", "The link between S1 and S2 is slow / S1 leads, and can save."),
        ("snapshot S2", "You ran snapshot S2 / S1 leads, and can save."),
    ];
    for (line, card) in cases {
        let mut visit = at_rest();
        visit.enter(line);
        assert_eq!(visit.read_card(), card);
    }
}

#[test]
fn after_healing_the_card_says_why_there_is_a_new_leader() {
    let mut visit = at_rest();
    visit.enter("partition S1 S2 S3 | S4 S5");
    visit.run(Micros::millis(1_500));
    visit.press(Action::Heal);
    assert_eq!(narrate(visit.cluster()).verdict, "The leader is changing.");
    visit.run(Micros::millis(1_500));
    let leader = visit.cluster().leader().unwrap();
    assert_eq!(
        visit.read_card(),
        format!("The newest leader wins / There was a new vote, and {leader} won it.")
    );
    assert_eq!(narrate_run(visit.cluster(), &[], &visit.events).verdict, "Healthy.");
}

#[test]
fn a_new_server_joins_copies_and_votes() {
    let mut visit = at_rest();
    visit.enter("add S6");
    let narration = narrate(visit.cluster());
    assert_eq!(narration.headline, "S1 leads. S6 has yet to catch up.");
    assert_eq!(narration.meaning, "S6 has no vote yet, so saving still takes 3 of 5 voters.");
    visit.wait_for(|cluster| narrate(cluster).headline == "S6 is catching up. S1 sends it the log.");
    visit.wait_for_card("S6 starts empty / S6 has caught up, and votes.");
    visit.enter("transfer S6");
    visit.wait_for(|cluster| cluster.leader() == Some(ServerId(6)));
    assert!(visit.read_card().starts_with("S1 hands over to S6 / "), "{}", visit.read_card());
}

#[test]
fn a_removed_server_topples_leaders_until_it_is_switched_off_or_ignored() {
    for cure in ["Switch it off", "Have it ignored"] {
        let mut visit = at_rest();
        visit.enter("remove S3");
        assert_eq!(visit.read_card(), "S3 is leaving / The removal of S3 is not saved yet.");
        visit.wait_for(|cluster| narrate(cluster).headline == "S1 leads. S3 has left the cluster.");
        visit.enter("kill S3");
        assert_eq!(
            visit.read_card(),
            "S3 is removed, and switched off / S1 leads, and can save. / [Switch S3 on]"
        );
        visit.press_on_card("Switch S3 on");
        visit.wait_for_card(
            "S3 can topple any leader / S3 can topple leaders until it is switched off or ignored. / [Switch it off] / [Have it ignored]",
        );
        for _ in 0..20 {
            visit.run(Micros::millis(50));
            assert_eq!(narrate(visit.cluster()).verdict, "S3 can disturb the others.");
        }
        assert_eq!(reason(visit.cluster(), &[], &visit.events).remedy, [Statement::Kill(ServerId(3))]);
        visit.press_on_card(cure);
        visit.run(Micros::millis(2_000));
        assert_eq!(narrate_run(visit.cluster(), &[], &visit.events).verdict, "Healthy.", "{cure}");
    }
}

#[test]
fn the_kill_that_follows_a_removal_does_not_take_over_the_card() {
    let mut visit = at_rest();
    visit.enter("remove S3");
    visit.enter("GET x");
    visit.wait_for(|cluster| narrate(cluster).headline.ends_with("S3 has left the cluster."));
    visit.enter("kill S3");
    assert_eq!(visit.card().title.to_string(), "A read adds nothing to the log");
}

/// The integration tests play seed 0, and in the long runs 1,200 seeds.
#[test]
fn every_sentence_is_true_in_a_few_random_visits() {
    for seed in 1..3 {
        audit::play(seed, &mut BTreeSet::new()).unwrap_or_else(|fault| panic!("{fault}"));
    }
}

#[test]
fn with_too_few_servers_up_starting_them_comes_before_healing_a_link() {
    let step = |lines: &str| next(&cluster(lines), &TriedActions::default()).step;
    assert_eq!(step("cut S1 - S2\nkill S2\nkill S3"), Step::Act(Action::Start));
    assert_eq!(step("partition S1 | S2 | S3"), Step::Act(Action::Heal));
}

#[test]
fn the_card_counts_every_write_that_a_split_has_lost() {
    let mut visit = at_rest();
    for line in ["partition S1 S2 | S3 S4 S5", "c1: SET a 1 @S1", "c2: SET b 2 @S1"] {
        visit.enter(line);
        visit.run(Micros::millis(20));
    }
    visit.run(Micros::millis(1_000));
    visit.press(Action::Heal);
    visit.run(Micros::millis(3_000));
    assert_eq!(visit.card().status.to_string(), "b = 2 and 1 earlier write will never be saved.");
}

#[test]
fn the_card_gives_the_result_of_a_forced_election() {
    let mut visit = at_rest();
    visit.enter("timeout S2");
    visit.wait_for_card("You let the timer of S2 run out / S2 won the vote, so it leads.");
    visit.run(Micros::millis(100));
    for line in ["cut S3 -> S1", "cut S3 -> S2", "cut S3 -> S4", "kill S2", "timeout S4", "timeout S3"] {
        visit.enter(line);
    }
    visit.wait_for(|cluster| cluster.leader().is_some());
    visit.run(Micros::millis(20));
    assert!(visit.read_card().ends_with(" leads now, not S3."), "{}", visit.read_card());
}

#[test]
fn the_card_explains_a_setting_of_the_network_without_quoting_its_statement() {
    let mut visit = at_rest();
    visit.enter("set latency=40ms..60ms");
    assert_eq!(visit.card().title.to_string(), "You changed the speed of the network");
}

#[test]
fn the_card_speaks_of_all_links_of_a_leader_that_cannot_hear() {
    let mut visit = at_rest();
    (2..=5).for_each(|id| visit.enter(&format!("cut S{id} -> S1")));
    assert_eq!(
        visit.read_card(),
        "S1 can’t hear the other servers / S1 leads, but too few servers can answer it."
    );
    assert!(visit.card().text.to_string().starts_with("The followers still get the messages of S1"));
    assert_eq!(next(visit.cluster(), &TriedActions::default()).text, "Heal the network.");
}

#[test]
fn after_a_crash_only_one_button_starts_the_server() {
    let mut visit = at_rest();
    for _ in 0..2 {
        visit.press(Action::Crash);
        visit.wait_for(|cluster| narrate(cluster).can_save);
        let statements = |action| offer(visit.cluster(), action).statements;
        assert_eq!(statements(Action::Crash), [Statement::Kill(visit.cluster().leader().unwrap())]);
        assert!(matches!(statements(Action::Split)[..], [Statement::Partition(_)]));
    }
    assert_eq!(offer(visit.cluster(), Action::Crash).hint, "See everything stop");
}

#[test]
fn a_leader_that_removes_itself_is_not_counted_and_the_page_says_so() {
    let mut visit = at_rest();
    ["kill S2", "kill S5", "remove S1"].into_iter().for_each(|line| visit.enter(line));
    visit.run(Micros::millis(50));
    let data = data::Data::of(visit.cluster(), false, &data::Sight::default());
    assert_eq!(data.verdict, "All three running servers agree", "S1 is listed until its removal is saved");
    let why = reason(visit.cluster(), &[], &visit.events).consequence;
    assert!(why.contains("S1 doesn’t count itself"), "{why}");
}

#[test]
fn a_server_that_never_caught_up_is_not_called_removed() {
    let mut visit = at_rest();
    ["add S6", "kill S6"].into_iter().for_each(|line| visit.enter(line));
    visit.run(Micros::millis(3_000));
    assert_eq!(outsider_label(visit.cluster(), ServerId(6)).to_string(), "didn’t join");
}

#[test]
fn why_gives_the_numbers_and_a_remedy_for_a_network_that_is_too_slow_for_its_timers() {
    let mut visit = at_rest();
    visit.enter("set latency=100ms..150ms");
    let why = reason(visit.cluster(), &[], &visit.events);
    assert!(why.cause.contains("150") && matches!(why.remedy[..], [Statement::Set(_)]), "{why:?}");
}
