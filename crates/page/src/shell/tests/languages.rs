//! Errors and names reach the visitor in their language.

use std::process::Command;

use super::advice::after;
use crate::features::runs::state::show_name;
use crate::model::msg::Msg;
use crate::page_fixture::run_command_line;
use crate::words::language::Phrase;
use crate::words::language::current::select_phrases;

/// Set for the process that runs the test in Spanish. A process can select a language only once.
const CHILD_VARIABLE: &str = "RAFTARIUM_TEST_IN_SPANISH";

#[test]
fn a_spanish_page_words_errors_in_spanish() {
    if std::env::var_os(CHILD_VARIABLE).is_none() {
        let mut test = Command::new(std::env::current_exe().unwrap());
        test.args(["--exact", "shell::tests::languages::a_spanish_page_words_errors_in_spanish"]);
        let report = String::from_utf8(test.env(CHILD_VARIABLE, "1").output().unwrap().stdout).unwrap();
        return assert!(report.contains("1 passed"), "{report}");
    }
    select_phrases(include_str!("../../../../../lessons/languages/es/phrases.txt"));
    for (lines, key, values) in [
        ("kill S2; timeout S2", "message.down", &[("s", "S2")][..]),
        ("kill S9", "message.unknown_server", &[("s", "S9"), ("list", "S1…S3")]),
        ("SET x a; run 1s; INCR x; run 1s", "message.holds_no", &[("key", "x")]),
        ("set stickiness=off; set reads=lease", "refusal.lease_needs_stickiness", &[]),
    ] {
        let mut model = after(3, "run 1ms");
        for line in lines.split("; ") {
            run_command_line(&mut model, line);
        }
        let slots = values.iter().map(|(slot, value)| (*slot, (*value).into())).collect();
        let phrase = Phrase { name: key, slots };
        assert_ne!(phrase.to_string(), phrase.in_english());
        super::update(&mut model, Msg::Frame(0.0));
        let shown = model.run().commands.transcript().to_text();
        assert!(shown.contains(&phrase.to_string()), "{lines}: {shown}");
    }
    for (key, answer) in [("s", true), ("y", true), ("n", false)] {
        let mut model = super::decide::open_with("#case=1", String::new());
        super::decide::press_key(&mut model, key);
        assert_eq!(super::decide::asked(&model).given.map(|given| given.answer), Some(answer), "{key}");
    }
    assert_ne!(show_name("Run 12"), "Run 12");
    // The visitor's own names stay, even if they read like a text of the page.
    assert_eq!(["Run home", "Undo", "S1 is down"].map(show_name), ["Run home", "Undo", "S1 is down"]);
}
