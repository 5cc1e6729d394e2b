//! Provokes real errors, and checks that they are translated. A reworded one would silently stay English.

use std::fs;
use std::path::Path;

use raftarium::script::parse_line;
use raftarium::script::session::{LineResult, Session};
use raftarium::words::language::Language;

/// Lines that end in an error on a cluster that S1 leads, and the `message.…` phrases that make it up.
const ERRORS: &[(&str, &str)] = &[
    ("GET", "needs key"),
    ("SET x", "needs value"),
    ("HGET h", "needs field"),
    ("HSET h", "needs field_value"),
    ("SSET s", "needs member"),
    ("SET x two words", "set_ends"),
    ("snapshot S1 x", "unexpected"),
    ("LPUSH l 1", "store_has"),
    ("kil S1", "did_mean unknown_word"),
    ("xyzzy", "unknown_statement"),
    ("c1 GET x", "put_colon"),
    ("kill", "expected server"),
    ("kill x", "expected_found_usage server_such"),
    ("kill S99", "servers_are"),
    ("cut S1 - S1", "link_has"),
    ("kill S9", "there_no"),
    ("start S2", "runs_already"),
    ("kill S2; timeout S2", "down"),
    ("pause S2; timeout S2", "is_paused"),
    ("resume S2", "not_paused"),
    ("wipe S2", "runs_kill"),
    ("timeout S1", "leads_leader"),
    ("beat S2", "does_not_lead"),
    ("transfer S1", "leads_already"),
    ("kill S1; remove S2", "there_no_leader"),
    ("kill S1; kill leader", "no_server"),
    ("remove S2; remove S3", "has_change"),
    ("transfer S2; remove S3", "handing_leadership"),
    ("drop S1 -> S2", "no_such"),
];

fn provoke(lines: &str) -> String {
    let mut session = Session::default();
    session.begin();
    let script = format!("timeout S1; settle; {lines}");
    let error = script.split("; ").find_map(|line| match parse_line(line) {
        Err(error) => Some(error.message),
        Ok(line) => match session.run_line(&line?, &mut |_, _| {}) {
            LineResult::Refused(why) => Some(why),
            LineResult::Done | LineResult::Held | LineResult::Failed(_) => None,
        },
    });
    error.unwrap_or_else(|| "no error".into())
}

#[test]
fn each_language_translates_every_part_of_real_errors() {
    let mut untranslated = Vec::new();
    for code in ["es", "zh"] {
        let file =
            Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("lessons/languages/{code}/phrases.txt"));
        let file = fs::read_to_string(file).unwrap();
        // Each translation gets its name in front, which shows whether it was used.
        let messages = file.lines().filter_map(|line| line.strip_prefix("message.")?.split_once(" = "));
        let marked: String =
            messages.map(|(name, text)| format!("message.{name} = <{name}>{text}\n")).collect();
        let language = Language::translation(&marked).unwrap();
        for (lines, names) in ERRORS {
            let shown = language.translate_message(&provoke(lines));
            if !names.split(' ').all(|name| shown.contains(&format!("<{name}>"))) {
                untranslated.push(format!("{code}: `{lines}` should use {names}: {shown}"));
            }
        }
    }
    assert!(untranslated.is_empty(), "{}", untranslated.join("\n"));
}
