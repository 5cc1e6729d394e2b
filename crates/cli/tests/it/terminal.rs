//! Checks that no text from a user can give commands to a terminal.

use raftarium_sim::recording::link::Link;
use raftarium_sim::recording::saved::SavedRun;

use crate::invocation::{raftarium, text};

/// Retitles a terminal and clears it, the latter in both encodings.
const COMMANDS: &str = "\u{1b}]0;T\u{7}\u{1b}[2J\u{9b}2J";

#[track_caller]
fn assert_harmless(printed: &str) {
    assert!(printed.contains("2J"), "{printed:?}");
    assert!(!printed.contains(|letter: char| letter.is_control() && letter != '\n'), "{printed:?}");
}

#[test]
fn messages_have_no_control_characters() {
    let script = format!("case \"{COMMANDS}\"\nrun 1ms # {COMMANDS}\n");
    let mut run = SavedRun::from_file(include_str!("../../../../tests/specimens/whole/run.raft")).unwrap();
    run.branches[0].name = format!("{COMMANDS}\n# Branch x{COMMANDS}");
    let link = Link { run, ..Link::default() }.encode();
    for (arguments, input) in [
        (&["run", "--trace", "-"][..], &script),
        (&["run", "--json", "-"], &script),
        (&["repl"], &script),
        (&["run", COMMANDS], &script),
        (&["fuzz", "--seeds", "\u{9b}2J"], &script),
        (&["run", "-"], &link),
    ] {
        let output = raftarium(arguments, input);
        assert_harmless(&(text(&output.stdout) + &text(&output.stderr)));
    }
    let json = text(&raftarium(&["run", "--json", "-"], &script).stdout);
    let first: serde_json::Value = serde_json::from_str(json.lines().next().unwrap()).unwrap();
    assert_eq!(first["case"], COMMANDS);
}

#[test]
fn the_figures_have_no_control_characters() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("figures.csv");
    raftarium(&["run", "-", "--figures", path.to_str().unwrap()], format!("case \"{COMMANDS}\"\nrun 1ms\n"));
    assert_harmless(&std::fs::read_to_string(path).unwrap());
}
