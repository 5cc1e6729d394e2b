//! Checks where the prompt stops reading a pipe.

use crate::invocation::{raftarium, text};

/// Pipes lines between a write and its deletion, and returns the line at which the prompt has stopped.
fn find_stop(lines: &str) -> Option<usize> {
    let output = raftarium(&["repl"], format!("SET x a\n{lines}\nGETDEL x\n"));
    let errors = text(&output.stderr);
    let stop = errors
        .split_once("Stopped at line ")
        .map(|(_, rest)| rest.split('.').next().unwrap().parse().unwrap());
    assert_eq!(output.status.code(), Some(if stop.is_some() { 2 } else { 0 }), "{lines}");
    assert_eq!(text(&output.stdout).contains("GETDEL x"), stop.is_none(), "{lines}");
    stop
}

#[test]
fn a_failed_expectation_stops_a_pipe() {
    assert_eq!(find_stop("GET x\nexpect reply \"0\""), Some(3));
    assert_eq!(find_stop("run until not leader within 1s"), Some(2));
}

#[test]
fn a_failed_command_stops_a_pipe_unless_the_next_line_expects_it() {
    for (command, reply) in [
        ("INCR x", "error NOTANUMBER"),
        ("CAS x 0 1", "no"),
        ("c2: CAS x nil 1", "no"),
        ("MULTI CAS x 0 1; SET copy 1 EXEC", "error"),
        ("MULTI UNGUARDED CAS x 0 1; SET copy 1 EXEC", "no; OK"),
    ] {
        for next in ["", "expect safe", "expect not reply pending", "expect reply OK", "exit"] {
            assert_eq!(find_stop(&format!("{command}\n{next}")), Some(2), "{command}\n{next}");
        }
        assert_eq!(find_stop(&format!("{command}\n\n# as planned\nexpect reply {reply}")), None, "{command}");
    }
    assert_eq!(find_stop("CAS x 0 1; GETDEL x"), Some(2));
    assert_eq!(find_stop("set timers=off\nCAS x 0 1\nrun 1s"), Some(4));
    assert_eq!(raftarium(&["repl"], "CAS x 0 1").status.code(), Some(2));
}

#[test]
fn other_conditions_and_answers_go_on() {
    assert_eq!(find_stop("SET x b NX\nSETNX x b\nSET x b IFEQ c\nDELEX x IFEQ c\nSHAS s m"), None);
}
