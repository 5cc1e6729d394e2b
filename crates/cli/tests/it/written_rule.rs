//! Runs `raftarium rule`.

use crate::invocation::{raftarium, text};

/// Returns the standard output and the standard error.
#[track_caller]
fn rule(arguments: &[&str], status: i32) -> (String, String) {
    let output = raftarium(&[&["rule"], arguments].concat(), "");
    assert_eq!(output.status.code(), Some(status), "{output:?}");
    (text(&output.stdout), text(&output.stderr))
}

#[test]
fn each_answer_is_printed_with_its_status() {
    assert!(
        rule(&["win", "2 * votes > servers"], 0).0.contains("agrees with Figure 2 in all 45 small cases")
    );
    let (differs, _) = rule(&["win", "votes == servers"], 1);
    assert!(differs.contains("votes = 2, servers = 3") && differs.contains("doesn't prove"), "{differs}");
    let (harm, _) = rule(&["win", "votes >= (servers + 1) / 2"], 1);
    assert!(harm.contains("votes = 2, servers = 4") && harm.contains("both became leader"), "{harm}");
}

#[test]
fn the_script_is_printed_alone_and_runs() {
    let (script, errors) = rule(&["commit", "copies > servers / 2", "--script"], 1);
    assert!(script.ends_with("expect violated leader-completeness\n") && errors.is_empty(), "{script}");
    assert!(raftarium(&["run", "-"], script).status.success());
    let (script, errors) = rule(&["--script", "win", "votes == servers"], 1);
    assert!(script.is_empty() && errors.contains("differs"), "{script}");
}

#[test]
fn a_mistake_is_marked_in_its_line() {
    let (output, errors) = rule(&["win", "votes >\n  servres / 2"], 2);
    assert!(output.is_empty() && errors.ends_with("  2 |   servres / 2\n    |   ^^^^^^^\n"), "{errors}");
    assert!(rule(&["win", ""], 2).1.ends_with("| ^\n"));
    assert!(rule(&["elect", "true"], 2).1.contains("win, count, vote"));
}
