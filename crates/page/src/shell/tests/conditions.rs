//! The list of whatever goes on by itself or isn't normal.

use super::advice::{after, run_lines};
use super::commands::copy;
use super::stage::enter;
use super::*;
use crate::facts::NORMAL_CLOCK_RATE;
use crate::features::stage::faults;
use crate::script::statements::STATEMENTS;
use crate::script::{Line, parse_line};
use crate::sim::packet::Pattern;
use crate::store;

/// Returns each row with the word on its button.
fn list_rows(model: &Model) -> Vec<String> {
    faults::list(&model.run_page()).into_iter().map(|it| format!("{} [{}]", it.label, it.verb)).collect()
}

fn press_first(model: &mut Model) {
    let msg = faults::list(&model.run_page()).remove(0).msg.unwrap();
    update(model, msg);
}

/// Returns whether a statement leaves something in a healthy cluster that the ring's main buttons don't undo.
fn lasts(statement: &Statement) -> bool {
    use Statement::*;
    match statement {
        Set(_) | Break(_) | Wipe(_) | Pause(_) | DiskFault(..) | ClockJump { .. } | Link(..) | Flap(..) => {
            true
        }
        Clock(_, rate) => *rate != NORMAL_CLOCK_RATE,
        Disk(_, time) => time.is_some(),
        RollingRestart(options) => options.is_some(),
        RandomFaults(options) => options.is_some(),
        Load { load, .. } => load.is_some(),
        Hold(pattern) => matches!(pattern, Pattern::Fits { .. }),
        Ask { operation, .. } => matches!(operation.command, store::Command::Watch { .. }),
        Kill(_) | Partition(_) | Cut(_) => false,
        Mend(_) | Start(_) | Resume(_) | Heal(_) | FlapOff(_) | Release(_) => false,
        Transfer { .. }
        | Add { .. }
        | Promote { .. }
        | Demote { .. }
        | Remove { .. }
        | Reconfigure { .. } => false,
        Drop(_) | Deliver(_) | Delay(..) | Duplicate(_) | Send(_) | Settle(_) => false,
        Timeout(_) | Beat(_) | Sync(_) | Snapshot(_) | Note(_) | Real(_) => false,
    }
}

#[test]
fn whatever_a_statement_leaves_behind_is_listed_and_can_be_ended() {
    let healthy = after(5, "run 10ms");
    let examples = STATEMENTS.iter().flat_map(|info| info.examples.iter().copied());
    let others = ["WATCH x", "c3: WATCH x", "link c7 - S1 latency=70ms", "clock S2 -60s"];
    for line in examples.chain(others) {
        let Ok(Some(Line::Act(statement))) = parse_line(line) else { continue };
        let mut model = copy(&healthy);
        if let Statement::Wipe(id) = statement {
            run_lines(&mut model, &format!("kill {id}; run 1s"));
        }
        if !run_command_line(&mut model, line) {
            assert!(!lasts(&statement), "{line} is refused");
            continue;
        }
        if matches!(statement, Statement::Ask { .. }) {
            run_lines(&mut model, "run 200ms");
        }
        let rows = list_rows(&model);
        assert_eq!(!rows.is_empty(), lasts(&statement), "{line}: {rows:?}");
        for _ in &rows {
            press_first(&mut model);
        }
        enter(&mut model, "run 200ms");
        assert_eq!(list_rows(&model), [""; 0], "{line}");
    }
}

#[test]
fn a_load_a_clocks_jumps_and_a_wiped_disk_are_named() {
    let mut model = after(5, "load c4 rate=20/s; clock S2 +3600s; clock S2 +60s; kill S3; wipe S3");
    let wiped = "S3's disk is wiped [Remove]";
    assert_eq!(
        list_rows(&model),
        ["c4 keeps sending requests [Stop]", "S2: clock 3660 s ahead [Undo]", wiped]
    );
    let cluster = &model.run().timeline.frame().cluster;
    assert!(words::server(cluster, ServerId(2)).ends_with("clock 3660 s ahead"));
    assert_eq!(words::name_crash(&cluster.machines[&ServerId(3)]).to_string(), "disk wiped");
    press_first(&mut model);
    press_first(&mut model);
    assert_eq!(list_rows(&model), [wiped]);
    run_lines(&mut model, "kill S4; kill S5");
    assert_eq!(list_rows(&model), ["S3's disk is wiped [Why?]"]);
}

#[test]
fn one_press_ends_the_watches_of_all_clients() {
    let mut model = after(3, "c2: WATCH x; c3: WATCH y; run 200ms");
    assert_eq!(list_rows(&model), ["c2 and c3 are watching keys [Stop]"]);
    press_first(&mut model);
    enter(&mut model, "run 300ms");
    assert_eq!(list_rows(&model), [""; 0]);
}

#[test]
fn the_logs_time_is_listed_while_it_keeps_a_key_alive() {
    let model =
        after(3, "clock S1 +60s; SET a 1; run 300ms; clock S1 -60s; run 1s; SET lock me TTL 2s; run 1s");
    let rows = list_rows(&model);
    assert!(
        matches!(&rows[..], [row] if row.starts_with("The log's time is 5") && row.ends_with("[Why?]")),
        "{rows:?}"
    );
}

#[test]
fn a_script_that_has_ended_hides_nothing() {
    let mut model = new_model();
    let text = Ok("cluster 3\nload c2\nrun until leader".into());
    update(&mut model, crate::model::action::OpenAction::Text { name: "load.raft".into(), text });
    assert_eq!(list_rows(&model), ["c2 keeps sending requests [Stop]"]);
}

#[test]
fn a_key_says_so_if_a_wrong_clock_has_let_it_expire_early() {
    for (lines, is_early) in [
        ("clock S1 +60s; run 200ms", true),
        ("clock S1 +1s; SET y 1; run 1500ms", true),
        ("clock S1 200%; run 1500ms", true),
        ("clock S2 +60s; run 1s; c2: SET lock b NX EX 30; run 2s", false),
        ("clock S1 +1s; EXPIRE lock 1s; run 1500ms", false),
    ] {
        let mut model =
            after(3, &format!("set prevote=on stickiness=on; SET lock a NX EX 2; run 100ms; {lines}"));
        enter(&mut model, "run 1ms");
        let text = model.run().commands.transcript().to_text();
        assert!(text.contains("expired"), "{lines}: {text}");
        assert_eq!(text.contains("too early, because a clock was wrong"), is_early, "{lines}: {text}");
    }
}
