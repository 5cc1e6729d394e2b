//! Tests that *Why?* names the fault that stops writes, and that its first advice ends the outage.
//!
//! The tests know the answer without the module `facts`: they send a write with each fault alone, and see what happens.

use super::{Proposals, Repair};
use crate::fixture::{play_lines, run_line};
use crate::recording::Player;
use crate::sim::event::Outcome;
use crate::sim::statement::ClientId;
use crate::story::{Action, Reason, diagnose, offer};

/// Faults that stop writes in a cluster of five that S1 leads, each with words of which its explanation has one. None of
/// them involves S5 more than any other server.
const OUTAGES: [(&str, &[&str]); 10] = [
    ("kill S2; kill S3; kill S4", &["crashed"]),
    ("kill S1; kill S2; kill S3", &["crashed"]),
    ("pause S2; pause S3; pause S4", &["paused"]),
    ("partition S1 | S2 | S3 | S4 S5", &["cut off"]),
    ("disk S2 full; disk S3 full; disk S4 full", &["disk"]),
    ("disk S1 full", &["disk"]),
    ("set loss=100%", &["lost"]),
    ("set fsync=400ms", &["disks are slow", "vote takes"]),
    ("set latency=400ms; kill S1", &["vote takes"]),
    ("hold AppendEntries", &["held"]),
];

/// Faults of S5 that let writes through, each with the words that would blame it.
const NUISANCES: [(&str, &[&str]); 7] = [
    ("partition S5 | S1 S2 S3 S4", &["to S5 is cut", "S5 is cut off", "from S5", "S5 hears"]),
    ("kill S5", &["S5 has crashed"]),
    ("pause S5", &["S5 is paused"]),
    ("disk S5 full", &["S5 waits", "disk of S5", "S5's disk"]),
    ("cut S4 - S5", &["to S5 is cut", "from S5 to"]),
    ("link S4 - S5 loss=50%", &["Messages are being lost"]),
    ("clock S5 80%", &["S5's clock runs at 80% of"]),
];

const SETTINGS: [&str; 2] = ["set prevote=off", "set prevote=on checkquorum=on"];

/// Plays lines on five servers, after S1 has been elected.
fn play(lines: &str) -> Player {
    play_lines(5, ["timeout S1", "run 400ms"].into_iter().chain(lines.split("; ")))
}

/// Returns whether a new client's write is answered.
fn can_write(player: &mut Player) -> bool {
    run_line(player, "c9: SET probe 1");
    (0..40).any(|_| {
        run_line(player, "run 1s");
        let end = player.checked().cluster.clients[&ClientId(9)].latest().and_then(|call| call.end.clone());
        end.is_some_and(|end| matches!(end.outcome, Outcome::Answered(_)))
    })
}

fn ask_why(player: &Player) -> (Reason, Vec<Repair>) {
    let checked = player.checked();
    let diagnosis = diagnose(&checked.cluster, checked.witness.violations(), player.events());
    let diagnosis = diagnosis.expect("something is explained");
    let repairs = Proposals::of(&checked.cluster, &diagnosis, &|_| true).try_on(&checked.cluster);
    (diagnosis.reason, repairs)
}

/// Asks *Why?* during an outage, and returns its cause if its first advice ends the outage.
fn diagnose_and_repair(lines: &str) -> Result<String, String> {
    let mut player = play(lines);
    let (reason, repairs) = ask_why(&player);
    for statement in &repairs[0].statements {
        player.act(statement.clone()).map_err(|why| format!("{lines}: {why}"))?;
    }
    match can_write(&mut player) {
        true => Ok(reason.cause),
        false => Err(format!("{lines}: no help from {:?} for {}", repairs[0], reason.cause)),
    }
}

fn has_any(text: &str, words: &[&str]) -> bool {
    words.iter().any(|it| text.contains(it))
}

/// Returns the faults that stop writes with these settings.
fn list_outages(settings: &str) -> Vec<(&'static str, &'static [&'static str])> {
    let stops = |fault: &str| !can_write(&mut play(&format!("{settings}; {fault}; c1: SET k v; run 1s")));
    let outages = Vec::from_iter(OUTAGES.into_iter().filter(|(fault, _)| stops(fault)));
    assert!(outages.len() >= OUTAGES.len() - 2, "{settings}: {outages:?}");
    outages
}

#[test]
fn a_fault_that_lets_writes_through_is_not_blamed_for_an_outage() {
    let mut mistakes = Vec::new();
    let mut cases = 0;
    for settings in SETTINGS {
        let outages = list_outages(settings);
        for (nuisance, blame) in NUISANCES {
            assert!(can_write(&mut play(&format!("{settings}; {nuisance}; run 1s"))), "{nuisance}");
            for (outage, words) in &outages {
                // A second partition replaces the first, and two losses have one explanation.
                if ["partition", "loss"].iter().any(|kind| outage.contains(kind) && nuisance.contains(kind)) {
                    continue;
                }
                for wait in ["1s", "3s"] {
                    cases += 1;
                    let lines = format!("{settings}; {nuisance}; run 1s; {outage}; c1: SET k v; run {wait}");
                    match diagnose_and_repair(&lines) {
                        Ok(cause) if has_any(&cause, words) && !has_any(&cause, blame) => {}
                        Ok(cause) => mistakes.push(format!("{lines}: {cause}")),
                        Err(mistake) => mistakes.push(mistake),
                    }
                }
            }
        }
    }
    assert!(mistakes.is_empty(), "{} of {cases}:\n{}", mistakes.len(), mistakes.join("\n"));
}

#[test]
fn the_first_advice_ends_two_outages_at_once() {
    let mut mistakes = Vec::new();
    let mut cases = 0;
    for settings in SETTINGS {
        let outages = list_outages(settings);
        for (nth, (first, _)) in outages.iter().enumerate() {
            for (second, _) in &outages[nth + 1..] {
                // A crashed server can't be crashed or paused.
                if first.starts_with("kill") && has_any(second, &["kill", "pause"]) {
                    continue;
                }
                cases += 1;
                let lines = format!("{settings}; {first}; {second}; c1: SET k v; run 2s");
                mistakes.extend(diagnose_and_repair(&lines).err());
            }
        }
    }
    assert!(mistakes.is_empty(), "{} of {cases}:\n{}", mistakes.len(), mistakes.join("\n"));
}

#[test]
fn faults_that_each_stop_writes_or_do_so_together_are_all_named() {
    for (faults, words) in [
        ("kill S2; kill S3; kill S4; set loss=100%", ["crashed", "lost"]),
        ("kill S2; kill S3; kill S4; partition S1 | S2 | S3 | S4 | S5", ["crashed", "cut off"]),
        ("kill S1; kill S2; kill S3; set fsync=400ms", ["crashed", "disks are slow"]),
        ("kill S2; kill S3; pause S4", ["crashed", "paused"]),
        ("kill S2; kill S3; partition S4 | S1 S2 S3 S5", ["crashed", "cut off"]),
    ] {
        let cause = diagnose_and_repair(&format!("{faults}; run 1s")).unwrap();
        assert!(words.iter().all(|it| cause.contains(it)), "{faults}: {cause}");
    }
}

#[test]
fn slow_disks_are_named_with_the_reason_why_the_leader_left() {
    let lines =
        "set prevote=on checkquorum=on; partition S3 | S1 S2 S4 S5; run 1s; set fsync=400ms; SET k v; run 1s";
    let (reason, _) = ask_why(&play(lines));
    assert!(reason.cause.starts_with("The disks are slow"), "{reason:?}");
    assert!(reason.consequence.starts_with("S1 stepped down"), "{reason:?}");
}

#[test]
fn advice_warns_of_repeating_a_write_exactly_while_it_can_still_count() {
    let mut player = play("set client-timeout=5s; INCR visits @S1; run 28ms; kill S1");
    let mut consequences = String::new();
    for _ in 0..200 {
        let (reason, _) = ask_why(&player);
        assert!(reason.advice.contains("count twice"), "{reason:?}");
        consequences += &reason.consequence;
        run_line(&mut player, "run 4ms");
    }
    for stage in ["is already copied to", "the new leader, has INCR visits too", "is saved all the same"] {
        assert!(consequences.contains(stage), "{stage}");
    }
    for request in ["INCR visits @S2", "GET visits @S2"] {
        let (reason, _) = ask_why(&play(&format!("kill S2; {request}; run 50ms")));
        assert!(reason.advice.starts_with("Send the request again"), "{reason:?}");
    }
    for (sessions, warns) in [("on", false), ("off", true)] {
        let (reason, _) = ask_why(&play(&format!("set sessions={sessions}; INCR visits; run 28ms; kill S1")));
        assert_eq!(reason.advice.contains("count twice"), warns, "{reason:?}");
    }
}

#[test]
fn a_healing_names_the_write_that_it_discards() {
    let remark = |lines: &str| ask_why(&play(lines)).1.remove(0).remark;
    let doomed = remark("partition S1 S2 | S3 S4 S5; SET x 7 @S1; run 1s");
    assert!(doomed.contains("new writes get through") && doomed.contains("x = 7 is lost"), "{doomed}");
    let delayed = remark("kill S3; kill S4; kill S5; SET x 7 @S1; run 100ms");
    assert!(delayed.contains("new writes get through") && !delayed.contains("lost"), "{delayed}");
}

#[test]
fn a_stale_read_at_a_cut_off_server_is_explained_by_the_cut() {
    let consequence = |fault: &str| {
        let lines =
            format!("set prevote=on reads=local; {fault}; SET k v; run 100ms; c2: GET k @S3; run 50ms");
        ask_why(&play(&lines)).0.consequence
    };
    assert!(consequence("partition S3 | S1 S2 S4 S5").starts_with("But S3 was cut off from S1"));
    assert!(consequence("hold S1 -> S3").contains("S3 had not applied"));
}

#[test]
fn an_older_entry_on_a_majority_is_explained_before_a_waiting_client() {
    let script = crate::examples::scenarios::Scenario::find_by_id("figure-8").unwrap().script();
    let until_c = script.lines().take_while(|line| !line.starts_with("note \"(c)"));
    let is_played = |line: &&str| !["#", "cluster", "expect", "note"].iter().any(|it| line.starts_with(it));
    // The fixture can't wait for a condition, so wait for as long as the write takes to arrive.
    let lines = until_c.filter(is_played).map(|it| if it.starts_with("run until") { "run 15ms" } else { it });
    let (reason, _) = ask_why(&play_lines(5, lines));
    assert!(reason.cause.starts_with("Entry 2 is stored on enough servers"), "{reason:?}");
}

#[test]
fn a_refused_vote_is_explained_while_it_is_news() {
    let mut player = play("timeout S4; timeout S3; run 100ms");
    let (reason, _) = ask_why(&player);
    assert!(reason.cause.contains("refuses") && reason.consequence.contains("one vote"), "{reason:?}");
    run_line(&mut player, "run 2s");
    assert_eq!(diagnose(&player.checked().cluster, &[], player.events()), None);
}

#[test]
fn a_refusal_says_what_the_server_said() {
    let answer = |lines: &str| {
        let player = play(&format!("{lines}; run 100ms"));
        let call = player.checked().cluster.clients[&ClientId(1)].latest().unwrap();
        crate::story::answers::describe_missing_result(call).to_string()
    };
    assert_eq!(answer("SET y 1 @S2"), "S2 doesn't lead, and says that S1 does.");
    assert_eq!(
        answer("partition S2 | S1 S3 S4 S5; timeout S2; GET y @S2"),
        "S2 doesn't lead, and knows of no leader."
    );
    assert_eq!(answer("hold TimeoutNow; transfer S2; SET y 1 @S1"), "S1 is handing over to another server.");
}

#[test]
fn the_buttons_promise_only_what_is_sure() {
    let hint = |lines: &str| offer(&play(lines).checked().cluster, Action::Crash).hint;
    assert_eq!(hint("partition S5 | S1 S2 S3 S4"), "See who takes over");
    assert_eq!(hint("kill S4; kill S5"), "See everything stop");
    assert_eq!(hint("partition S1 S2 S3 | S4 S5"), "See everything stop");
    assert_eq!(hint("kill S4; cut S2 - S3; cut S2 - S5; cut S3 - S5"), "See everything stop");
    assert_eq!(hint("set loss=30%"), "See what happens");
    assert_eq!(hint("break majority-elects; kill S4; kill S5"), "See what happens");
    let hint = |lines: &str| offer(&play(lines).checked().cluster, Action::Start).hint;
    assert_eq!(hint("kill S2"), "See it catch up");
    assert_eq!(hint("kill S2; partition S2 | S1 S3 S4 S5"), "See what happens");
    assert_eq!(hint("disk S2 2s; kill S2"), "See what happens");
}

#[test]
fn a_slow_disk_delays_writes_and_a_full_one_stops_changes_of_members_too() {
    let explain = |disk: &str| {
        let player = play(&format!("kill S4; kill S5; disk S1 {disk}; SET k 1; run 50ms"));
        let diagnosis = crate::story::diagnose(&player.checked().cluster, &[], player.events());
        diagnosis.unwrap().reason.consequence
    };
    let (slow, full) = (explain("200ms"), explain("full"));
    assert!(slow.starts_with("So every write waits for a slow disk"), "{slow}");
    assert!(full.contains("can't save anything") && !full.contains("still works"), "{full}");
}
