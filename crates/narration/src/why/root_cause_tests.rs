//! Tests of root causes. Runs with the same symptom must be traced to their different causes.

use std::fs;
use std::path::Path;

use super::explanation::{Explanation, RootCause};
use super::{Subject, explain_main_problem, why_among};
use crate::check::CheckedCluster;
use crate::raft::rules::Rule;
use crate::raft::{Index, Micros, ServerId};
use crate::script::Script;
use crate::script::run::{Observer, run};
use crate::sim::event::Event;
use crate::sim::statement::{ClientId, Statement};

/// The events and final state of a run.
#[derive(Default)]
struct Run {
    events: Vec<Event>,
    checked: Option<CheckedCluster>,
}

impl Observer for Run {
    fn event(&mut self, event: &Event, _watched: &CheckedCluster) {
        self.events.push(event.clone());
    }

    fn ended(&mut self, _name: Option<&str>, watched: &CheckedCluster) {
        self.checked = Some(watched.clone());
    }
}

impl Run {
    #[track_caller]
    fn from_script(text: &str) -> Run {
        let script = Script::parse(text).unwrap_or_else(|error| panic!("{}", error.explain("run")));
        let mut played = Run::default();
        let report = run(&script, &mut played);
        let failures: Vec<String> = report.failures.iter().map(|failure| failure.explain("run")).collect();
        assert!(failures.is_empty(), "{}", failures.join("\n"));
        played
    }

    fn checked(&self) -> &CheckedCluster {
        self.checked.as_ref().expect("it ended")
    }

    fn trouble(&self) -> Option<Explanation> {
        explain_main_problem(&self.checked().cluster, self.checked().witness.violations(), &self.events)
    }

    fn explain(&self, subject: Subject) -> Option<Explanation> {
        let watched = self.checked();
        why_among(&watched.cluster, watched.witness.violations(), &self.events, subject)?.explanation
    }

    /// Applies the statements, then runs for `span`.
    fn apply_and_run(&mut self, statements: &[Statement], span: Micros) {
        let mut watched = self.checked().clone();
        for statement in statements {
            self.events.extend(watched.act(statement).expect("what helps can be done"));
        }
        let end = watched.cluster.now + span;
        while watched.cluster.next_at().is_some_and(|at| at <= end) {
            self.events.extend(watched.step());
        }
        watched.cluster.pass_to(end);
        self.checked = Some(watched);
    }
}

/// Checks a problem's root cause, and that the remedy ends the problem.
#[track_caller]
fn check(text: &str, root: &RootCause, cause: &str) {
    let mut run = Run::from_script(text);
    let explanation = run.trouble().unwrap_or_else(|| panic!("no trouble in:\n{text}"));
    assert_eq!((&explanation.root_cause, explanation.cause.as_str()), (root, cause), "{text}");
    assert!(!explanation.consequence.is_empty() && !explanation.advice.is_empty());
    assert!(!explanation.remedy.is_empty(), "{explanation:?}");
    run.apply_and_run(&explanation.remedy, Micros::millis(10_000));
    assert_eq!(run.trouble(), None, "{:?} does not help", explanation.remedy);
}

const ELECT_S1: &str = "timeout S1\nrun until leader S1 within 1s\nrun 100ms\n";

fn ids(ids: &[u16]) -> Vec<ServerId> {
    ids.iter().copied().map(ServerId).collect()
}

#[test]
fn links_that_lose_every_message_are_explained_as_cuts() {
    let run = |fault: &str| {
        let faults = ["S1 - S2", "S1 - S3", "S2 - S3"].map(|link| fault.replace("LINK", link)).join("\n");
        format!("cluster 3\n{ELECT_S1}{faults}\nSET x 1\nrun 3s")
    };
    let (cut, lossy) = (run("cut LINK"), run("link LINK loss=100%"));
    check(&lossy, &RootCause::Cut, "S1 is cut off from S2 and S3.");
    let [cut, lossy] = [cut, lossy].map(|script| Run::from_script(&script).trouble().unwrap());
    assert_eq!(cut.consequence, lossy.consequence);
    assert!(lossy.remedy.iter().all(|statement| matches!(statement, Statement::Link(..))), "{lossy:?}");
}

#[test]
fn a_healthy_cluster_has_no_trouble() {
    assert_eq!(Run::from_script(&format!("cluster 5\n{ELECT_S1}SET x 1\nrun 1s")).trouble(), None);
    assert_eq!(
        Run::from_script(&format!("cluster 5\n{ELECT_S1}kill S1\nrun 100ms")).trouble(),
        None,
        "the others elect one"
    );
    assert_eq!(Run::from_script("cluster 5\nrun 3s").trouble(), None);
    assert_eq!(
        Run::from_script(&format!("{ELECT_S1}partition S1 S2 | S3\nrun 3s")).trouble(),
        None,
        "a majority goes on"
    );
}

/// Split votes and a change of leader resolve themselves.
#[test]
fn transient_states_are_not_reported() {
    for seed in 1..25 {
        let servers = [3, 5, 7][seed % 3];
        let mut run =
            Run::from_script(&format!("cluster {servers}\nseed {seed}\nload c1 rate=20/s\nrun 1ms"));
        for moment in 0..60 {
            if moment == 30 {
                let leader = run.checked().cluster.leader().expect("somebody leads after 1.5 s");
                run.apply_and_run(&[Statement::Kill(leader)], Micros(1));
            }
            run.apply_and_run(&[], Micros::millis(50));
            assert_eq!(run.trouble(), None, "seed {seed}, at {:?}", run.checked().cluster.now);
        }
    }
}

#[test]
fn the_remedy_for_a_deaf_follower_heals_all_its_links() {
    let deaf = "cut S1 -> S3\ncut S2 -> S3\ncut S4 -> S3\ncut S5 -> S3";
    for seed in 1..4 {
        let script = format!("cluster 5\nseed {seed}\n{ELECT_S1}{deaf}\nrun 2s\nrun until leader");
        let cause = "S3 hears no other server, though its own messages get through: all links to S3 are cut.";
        check(&script, &RootCause::Cut, cause);
        let run = Run::from_script(&script);
        assert!(run.trouble().unwrap().advice.starts_with("Heal all links of S3."));
        let headline = crate::story::narrate(&run.checked().cluster).headline;
        assert!(headline.ends_with("S3 hears nobody and keeps forcing elections."), "{headline}");
    }
}

#[test]
fn a_lost_majority_names_the_missing_servers() {
    check(
        &format!("{ELECT_S1}kill S2\nkill S3\nrun 1s"),
        &RootCause::Down(ids(&[2, 3])),
        "S2 and S3 have crashed.",
    );
    check(
        &format!("{ELECT_S1}pause S2\npause S3\nrun 1s"),
        &RootCause::Paused(ids(&[2, 3])),
        "S2 and S3 are paused.",
    );
    check(
        &format!("{ELECT_S1}partition S1 | S2 | S3\nrun 10ms"),
        &RootCause::Cut,
        "S1 is cut off from S2 and S3.",
    );
    check(
        &format!("{ELECT_S1}cut S2 -> S1\ncut S3 -> S1\nrun 100ms"),
        &RootCause::Cut,
        "S1 hears nothing from S2 and S3, though its own messages get through.",
    );
    check(
        &format!("{ELECT_S1}disk S2 full\ndisk S3 full\nSET x 1\nrun 100ms"),
        &RootCause::Disks(ids(&[2, 3])),
        "S2 and S3 wait for their disks.",
    );
    check(
        &format!("{ELECT_S1}disk S1 full\nSET x 1\nrun 1s"),
        &RootCause::Disks(ids(&[1])),
        "S1 leads, but its disk takes too long to store an entry.",
    );
    check(
        &format!("{ELECT_S1}kill S1\nkill S2\nkill S3"),
        &RootCause::Down(ids(&[1, 2, 3])),
        "S1, S2 and S3 have crashed.",
    );
}

#[test]
fn repeated_elections_come_from_a_cut_link_a_short_timeout_or_losses() {
    check(
        "timeout S3\nrun until leader S3 within 1s\ncut S1 - S3\nclock S2 60%\nrun 5s",
        &RootCause::Cut,
        "When S3 leads, S1 hears nothing from it: the link from S3 to S1 is cut.",
    );
    let short = Run::from_script("set heartbeat=400ms\nrun 5s").trouble().expect("leaders come and go");
    assert_eq!(short.root_cause, RootCause::ShortTimeout);
    assert!(short.cause.contains("Heartbeats come every 400 ms"), "{}", short.cause);
    let never = Run::from_script("set latency=200ms\nrun 5s").trouble().expect("nobody is elected");
    assert!(never.cause.starts_with("No election can be won"), "{}", never.cause);
    let lossy = Run::from_script("cluster 5\nset loss=60%\nrun 5s").trouble().expect("leaders come and go");
    assert_eq!(lossy.root_cause, RootCause::Loss);
}

#[test]
fn the_remedies_end_repeated_elections() {
    for settings in ["heartbeat=400ms", "latency=200ms", "loss=60%", "fsync=150ms"] {
        let mut run = Run::from_script(&format!("cluster 5\nset {settings}\nrun 5s"));
        let remedy = run.trouble().unwrap_or_else(|| panic!("{settings}")).remedy;
        run.apply_and_run(&remedy, Micros::millis(60_000));
        assert_eq!(run.trouble(), None, "{settings}: {remedy:?}");
    }
}

#[test]
fn a_crashed_leader_needs_no_remedy_only_while_a_majority_runs() {
    let advice = |lines: &str| {
        let run = Run::from_script(&format!("cluster 5\n{ELECT_S1}{lines}\nrun 400ms"));
        let is_start = |note: &_| matches!(note, &crate::raft::note::Note::ElectionStarted { .. });
        let event = run.events.iter().rfind(|event| event.notes().any(|(_, note)| is_start(note))).unwrap();
        run.explain(Subject::Event(event.id)).unwrap().advice
    };
    assert!(advice("kill S1").starts_with("Nothing needs to be done"));
    assert_eq!(advice("kill S1\nkill S2\nkill S3"), "Start S1, S2 and S3 again.");
}

#[test]
fn an_election_is_traced_to_the_cause_of_missed_heartbeats() {
    let began = |text: &str| {
        let run = Run::from_script(&format!("cluster 5\n{ELECT_S1}{text}"));
        let starts = |event: &&Event| {
            event.notes().any(|(_, note)| matches!(note, crate::raft::note::Note::ElectionStarted { .. }))
        };
        let event = run.events.iter().rev().find(starts).expect("an election began").id;
        run.explain(Subject::Event(event)).map(|explanation| (explanation.root_cause, explanation.cause))
    };
    assert_eq!(
        began("kill S1\nrun until leader within 2s"),
        Some((RootCause::Down(ids(&[1])), "S1, the leader, has crashed.".into()))
    );
    assert_eq!(
        began("disk S1 blocks 1s\nSET x 1\nrun until not leader S1 within 2s"),
        Some((
            RootCause::Disks(ids(&[1])),
            "S1, the leader, waits for its disk and sends nothing meanwhile.".into()
        ))
    );
    assert_eq!(
        began("clock S1 10%\nrun until not leader S1 within 2s"),
        Some((RootCause::Clock(ServerId(1)), "S1's clock runs at 10% of the usual speed.".into()))
    );
    assert_eq!(began("run 10ms"), None, "nobody led before the first one");
}

#[test]
fn a_client_wait_is_blamed_on_a_crash_an_isolated_leader_or_a_slow_disk() {
    let waits = |text: &str| {
        let explained = Run::from_script(&format!("{ELECT_S1}{text}")).explain(Subject::Client(ClientId(1)));
        explained.map(|explanation| (explanation.root_cause, explanation.cause))
    };
    assert_eq!(waits("SET x 1\nrun 20ms"), None, "it is on its way");
    assert_eq!(waits("SET x 1\nrun 1s"), None, "it was answered");
    assert_eq!(
        waits("kill S1\nSET x 1\nrun 100ms"),
        Some((RootCause::Down(ids(&[1])), "c1 asked S1, which has crashed.".into()))
    );
    assert_eq!(
        waits("partition S1 | S2 S3\nSET x 1\nrun 100ms"),
        Some((RootCause::Cut, "S1 is cut off from S2 and S3.".into()))
    );
    assert_eq!(
        waits("disk S1 3s\nSET x 1\nrun 100ms"),
        Some((
            RootCause::Disks(ids(&[1])),
            "S1 leads, but its disk takes too long to store an entry.".into()
        ))
    );
    assert_eq!(
        waits("disk S1 blocks 3s\nSET x 1\nrun 100ms"),
        Some((RootCause::Disks(ids(&[1])), "c1 asked S1, which waits for its disk.".into()))
    );
    let entry = Run::from_script(&format!("{ELECT_S1}kill S2\nkill S3\nSET x 1\nrun 100ms"));
    let explained = entry.explain(Subject::Entry(ServerId(1), Index(2))).expect("it is not committed");
    assert_eq!(explained.root_cause, RootCause::Down(ids(&[2, 3])));
    assert_eq!(entry.explain(Subject::Entry(ServerId(1), Index(1))), None, "it is committed");
}

#[test]
fn a_stale_read_is_blamed_on_local_reads() {
    let stale =
        Run::from_script(crate::examples::scenarios::Scenario::find_by_id("stale-read").unwrap().script());
    let explained = stale.trouble().expect("an invariant is broken");
    assert_eq!(explained.root_cause, RootCause::LocalReads);
    assert_eq!(
        explained.cause,
        "S1 answered c3 from its own state and asked nobody: `reads=local` allows that."
    );
    assert!(
        explained.consequence.starts_with("But S3 has been the leader since "),
        "{}",
        explained.consequence
    );
    let violation = &stale.checked().witness.violations()[0];
    assert_eq!(stale.explain(Subject::Event(violation.event)), Some(explained));
}

#[test]
fn a_duplicate_write_is_blamed_on_the_setting_or_the_rule() {
    let twice = "timeout S1\nrun until leader S1 within 1s\nhold S1 -> c1\nINCR x\nrun 700ms\nrelease\nrun 2s\nINCR x\nrun 1s\nexpect not linearizable";
    let by_setting =
        Run::from_script(&format!("set sessions=off\n{twice}")).trouble().expect("x counts twice");
    assert_eq!(by_setting.root_cause, RootCause::NoSessions, "{by_setting:?}");
    let by_rule =
        Run::from_script(&format!("break session-once\n{twice}")).trouble().expect("x counts twice");
    assert_eq!(by_rule.root_cause, RootCause::Rules(vec![Rule::SessionOnce]), "{by_rule:?}");
}

/// For each rule there is a script in which it is off and its invariant breaks.
#[test]
fn a_violation_is_blamed_on_the_rule_that_is_off() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/scripts/rules");
    let mut explained = 0;
    for rule in crate::raft::rules::RULES.iter().filter(|rule| rule.breaks.is_some()) {
        let Ok(text) = fs::read_to_string(folder.join(format!("{}.raft", rule.id))) else { continue };
        let script = Script::parse(&text).expect("it is read by another test too");
        let mut played = Run::default();
        run(&script, &mut played);
        if script.cases.len() != 1 || played.checked().witness.violations().is_empty() {
            continue;
        }
        let explanation = played.trouble().unwrap_or_else(|| panic!("{}: no cause is found", rule.id));
        let RootCause::Rules(off) = &explanation.root_cause else { panic!("{}: {explanation:?}", rule.id) };
        assert!(off.contains(&rule.rule), "{}: {explanation:?}", rule.id);
        explained += 1;
    }
    assert!(explained >= 25, "{explained}");
}

#[test]
fn lost_writes_are_blamed_on_the_disk_instead_of_a_rule() {
    let run = Run::from_script(
        "set timers=off fsync=0ms\ntimeout S1\nsettle\ndisk S2 forgets\npartition S1 S2 | S3\nSET x 1\nsettle\nkill S2\nstart S2\nexpect violated committed-stays",
    );
    let explained = run.trouble().expect("an entry is lost");
    assert_eq!(explained.root_cause, RootCause::ForgetfulDisk(ServerId(2)));
    assert_eq!(explained.cause, "S2's disk lost changes that it had confirmed.");
}

#[test]
fn a_start_that_raft_cannot_reach_is_blamed() {
    let cause = |given: &str, rest: &str| {
        let run = Run::from_script(&format!("set timers=off fsync=0ms\n{given}\n{rest}\nexpect not safe"));
        let explained = run.trouble().expect("a guarantee is broken");
        assert_eq!(explained.root_cause, RootCause::HandMade);
        explained.cause.replace("The start was set up by hand (`given`), and Raft can't reach it", "")
    };
    assert_eq!(
        cause("given S1 log=1,2,2 commit=3\ngiven S2 log=1,3\ngiven S3 log=1,2,2", "timeout S2\nsettle"),
        ": S1 has committed entry 3, yet S2 lacks that entry and could win an election."
    );
    // Nobody can have led term 1, because the others have never heard of it.
    assert_eq!(cause("given S1 log=\"1:SET x A\"", "timeout S2\nsettle S2 S3"), ".");
}

#[test]
fn why_names_the_rules_that_are_ours() {
    let unruled = |changes: &str, rest: &str, subject: fn(&Run) -> Subject| {
        let run = Run::from_script(&format!("set changes={changes}\ntimeout S1\nrun 200ms\n{rest}"));
        let why = super::why(&run.checked().cluster, &run.events, subject(&run)).expect("it exists");
        if why.rule.is_some() { String::new() } else { why.unruled }
    };
    let (leader, log) = (|_: &Run| Subject::Role(ServerId(1)), |_: &Run| Subject::Log(ServerId(1)));
    let latest = |run: &Run| Subject::Event(run.events.last().expect("something happened").id);
    let waits = "kill S3\nrun 200ms\nremove S2";
    for subject in [leader, latest] {
        assert!(
            unruled("careful", waits, subject).contains("only once a majority of the new voters answers")
        );
        assert_eq!(unruled("book", waits, subject), "");
        assert_eq!(unruled("careful", "remove S2", subject), "");
    }
    assert!(unruled("careful", "kill S3\nremove S2\nrun 400ms", log).contains("takes back a change"));
}

impl Run {
    fn ask(&self, subject: Subject) -> super::Why {
        why_among(&self.checked().cluster, &[], &self.events, subject).expect("the subject exists")
    }

    fn last_event(&self) -> Subject {
        Subject::Event(self.events.last().expect("something has happened").id)
    }
}

#[test]
fn a_cause_that_is_over_is_in_the_past_tense_and_has_no_remedy() {
    let mut run = Run::from_script(&format!("{ELECT_S1}partition S1 | S2 S3\nrun 1s"));
    let is_won = |event: &&Event| {
        event.notes().any(|(_, note)| matches!(note, crate::raft::note::Note::Elected { .. }))
    };
    let election = Subject::Event(run.events.iter().rfind(is_won).unwrap().id);
    assert!(run.explain(election).is_some_and(|it| it.cause.ends_with("is cut.") && it.remedy.len() == 1));
    run.apply_and_run(&[Statement::Heal(None)], Micros::millis(100));
    assert!(run.explain(election).is_some_and(|it| it.cause.ends_with("was cut.") && it.remedy.is_empty()));
}

#[test]
fn a_leader_without_an_entry_of_its_own_term_needs_a_write() {
    check(
        &format!("set noop=off\n{ELECT_S1}SET x 1\nrun until S1 commit=1\nkill S1\ntimeout S2\nrun 1s"),
        &RootCause::Rules(vec![Rule::NoOpFirst]),
        "S2 leads term 2, but its log has no entry of that term: with `noop=off`, a new leader adds none.",
    );
}

#[test]
fn total_loss_is_named_at_once() {
    check(&format!("{ELECT_S1}set loss=100%"), &RootCause::Loss, "Every message is being lost.");
}

#[test]
fn a_leader_that_cannot_hear_is_cured_by_checkquorum_too() {
    let deaf = format!("{ELECT_S1}cut S2 -> S1\ncut S3 -> S1\nrun 1s\n");
    let run = Run::from_script(&deaf);
    let settings = super::other_remedy(&run.checked().cluster, &run.trouble().unwrap().remedy);
    assert_eq!(settings.unwrap().to_string(), "set prevote=on stickiness=on checkquorum=on");
    let cured = Run::from_script(&format!(
        "{deaf}set prevote=on stickiness=on checkquorum=on\nrun 1s\nSET x 1\nrun 2s\nexpect S2 holds x=1"
    ));
    assert_ne!(cured.checked().cluster.leader(), Some(ServerId(1)));
}

#[test]
fn a_lost_election_and_a_split_vote_name_who_refused_and_why() {
    let stale = Run::from_script("given S2 log=1\ngiven S3 log=1\nset timers=off\ntimeout S1\nrun 100ms");
    let reasons = "S1 didn't get enough votes. S2 and S3 refused, because their logs were more up to date than that of S1.";
    for subject in [Subject::Role(ServerId(1)), stale.last_event()] {
        assert!(stale.ask(subject).sentence.contains(reasons), "{}", stale.ask(subject).sentence);
    }
    let split = Run::from_script("set timers=off\nkill S3\ntimeout S1\ntimeout S2\nrun 100ms");
    let reasons =
        "S1 and S2 split the votes, and none won. S2 had already voted, and not for S1. No vote of S3";
    assert!(split.ask(Subject::Role(ServerId(1))).sentence.contains(reasons));
    let open = Run::from_script("set timers=off\ntimeout S1");
    assert_eq!(
        open.ask(Subject::Role(ServerId(1))).sentence,
        "S1 is a candidate in term 1: it has 1 of the 2 votes it needs."
    );
}

#[test]
fn a_late_append_entries_is_decided_by_keep_matching() {
    let first = "set timers=off fsync=0ms\nsend S2 -> S1 AppendEntries term=1 entries=1,1";
    let late = Run::from_script(&format!("{first}\nsend S2 -> S1 AppendEntries term=1 entries=1"));
    let answer = late.ask(late.last_event());
    assert!(answer.sentence.starts_with("S1 keeps its log up to index 2:"), "{}", answer.sentence);
    assert_eq!(answer.decisive_rule(), Some(Rule::KeepMatching));
    let usual = Run::from_script(first);
    assert_eq!(usual.ask(usual.last_event()).decisive_rule(), None, "it would accept these without any rule");
}
