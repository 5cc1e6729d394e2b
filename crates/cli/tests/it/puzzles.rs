//! Runs `raftarium logs`.

use serde_json::{Value, json};

use crate::invocation::{raftarium, text};

fn logs(arguments: &[&str], input: &str) -> String {
    let output = raftarium(&[&["logs"], arguments].concat(), input);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    text(&output.stdout)
}

#[test]
fn the_answers_are_printed_as_text_json_and_a_script() {
    let answers = logs(&["-"], "1 2\n1 3\n1");
    assert!(answers.contains("S1 and S2 can be elected next.") && !answers.contains("bug"), "{answers}");
    let check = |table: &str, expected: Value| {
        assert_eq!(serde_json::from_str::<Value>(&logs(&["--json", table], "")).unwrap(), expected);
    };
    check(
        "1 2 / 1 3 / 4",
        json!({"happen": "no", "reason": "no-votes", "term": 4, "needsLaterTerm": false, "electable": ["S2", "S3"], "safe": 0}),
    );
    check(
        "- / 1 / ?",
        json!({"happen": "yes", "reason": null, "term": null, "needsLaterTerm": false, "electable": null, "safe": null}),
    );
    assert!(raftarium(&["run", "-"], logs(&["1 2 / 1 4 4 / 1 2 3 3", "--script"], "")).status.success());
}

#[test]
fn bad_arguments_are_refused() {
    for (argument, cause) in
        [("1 x", "“x” isn't a term"), ("logs.txt", "no such file"), ("--puzzles=1..9999", "at most 1000")]
    {
        let output = raftarium(&["logs", argument], "");
        assert!(output.status.code() == Some(2) && text(&output.stderr).contains(cause), "{output:?}");
    }
}

#[test]
fn a_sheet_has_its_answers_only_in_the_key() {
    let sheet = logs(&["--puzzles", "1..12"], "");
    let (questions, key) = sheet.split_once("\nKey\n").unwrap();
    assert_eq!([questions, key].map(|part| part.matches("\nPuzzle ").count()), [12, 12]);
    assert_eq!([questions, key].map(|part| part.matches("Safe for good").count()), [0, 4]);
}
