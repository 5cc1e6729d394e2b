//! Tests that a newcomer's guesses at commands either work or get a helpful answer.

use super::*;

/// Runs a line on a cluster with a leader and returns the console's output.
fn run_and_read_output(line: &str) -> (Model, String) {
    let (mut model, _) = with_a_leader();
    let before = console_lines(&model).len();
    run_command_line(&mut model, line);
    let output = console_lines(&model).split_off(before);
    (model, output.join(" "))
}

#[test]
fn common_guesses_work() {
    let (model, output) = run_and_read_output("isolate S3");
    assert_eq!(output, "isolate S3");
    assert!(model.run().timeline.frame().cluster.network.is_cut(ServerId(3).into(), ServerId(1).into()));
    assert!(run_and_read_output("why is S2 no leader?").0.run().explanation.is_some());
    assert!(run_and_read_output("why").0.run().explanation.is_some());
    assert!(run_and_read_output("play").0.run().timeline.playback().playing);
    for line in ["crash S2", "kill 2", "kill S2, S4"] {
        let machines = run_and_read_output(line).0.run().timeline.frame().cluster.machines.clone();
        assert!(machines[&ServerId(2)].host.is_none(), "{line}");
    }
    assert_eq!(run_and_read_output("load c2").0.run().timeline.frame().cluster.loads.len(), 1);
    let (mut model, _) = run_and_read_output("kill S3");
    run_command_line(&mut model, "undo");
    assert!(model.run().timeline.frame().cluster.machines[&ServerId(3)].host.is_some());
    run_command_line(&mut model, "redo");
    assert!(model.run().timeline.frame().cluster.machines[&ServerId(3)].host.is_none());
}

#[test]
fn other_guesses_suggest_the_right_command() {
    let check = |line: &str, expected: &str| {
        let output = run_and_read_output(line).1;
        assert!(output.contains(expected), "{line}: {output}");
    };
    check("c1 SET x 1", "`c1: GET x`");
    check("why S9", "`why S1` about a server");
    check("help latency", "set latency=10..15ms");
    check("share", "Ctrl K finds “Share this run”");
    check("lesson 3", "`help` lists them all");
    check("exit", "close the page");
}
