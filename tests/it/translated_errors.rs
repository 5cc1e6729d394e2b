//! Checks that the texts which are translated by their English still have that English. A reworded one would silently stay
//! English. Errors are provoked in each language, and the other texts are looked up in the code.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use raftarium::script::session::{LineResult, Session};
use raftarium::script::statements::STATEMENTS;
use raftarium::script::{Script, parse_line};
use raftarium_sim::store::USAGES;
use raftarium_sim::words::language::{Language, english_phrases};
use regex::Regex;

use crate::listing::list_folder;
use crate::sources::source_folders;

/// Lines that end in an error on a cluster that S1 leads, and the `message.…` phrases that make it up.
const ERRORS: &[(&str, &str)] = &[
    ("GET", "needs key"),
    ("SET x", "needs value"),
    ("HGET h", "needs field"),
    ("HSET h", "needs field_value"),
    ("SSET s", "needs member"),
    ("SET x two words", "set_ends"),
    ("GET x y", "ends_with"),
    ("UNWATCH x", "ends_here"),
    ("HSET h f", "no_colon"),
    ("CAS x", "needs expected_value"),
    ("CAS x 1", "needs new_value"),
    ("INCR x y", "expected_found_usage whole_number"),
    ("EXPIRE x y", "expected_found_usage duration_range"),
    ("SET x \"a", "open_quote"),
    ("SET x 1 @5", "for_reads"),
    ("KEYS a*b", "keys_prefix"),
    ("MULTI SET x 1", "multi_is"),
    ("MULTI EXEC", "multi_takes"),
    ("c1:", "expected_command"),
    ("run", "expected duration_until"),
    ("step x", "expected_found_usage number_range"),
    ("partition", "expected group_servers"),
    ("partition S1 | S1", "named_twice"),
    ("partition S1 |", "next_group_empty"),
    ("sync S1", "waits_no_write"),
    ("reconfigure S1", "one_voter"),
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

/// The other messages that the code puts together, each with the string from which it does.
const ASSEMBLED: [(&str, &str); 8] = [
    ("figure", "Figure 8"),
    ("section_figure", "§5.4.2 Figure 8"),
    ("election_timeout", "election-timeout"),
    ("no_single", "no single store could give these answers: {}{}"),
    ("run", "Run 1"),
    ("commit_went_back", "{}'s {} went back from {} to {}"),
    ("applied_beyond", "committed only up to"),
    ("committed_beyond", "has a log that ends at"),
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

fn read_chinese() -> Language {
    Language::translation(include_str!("../../lessons/languages/zh/phrases.txt")).unwrap()
}

/// Describes the first mistake of a script; `None` if it has none.
fn describe_mistake(language: &Language, script: &str) -> Option<String> {
    let (error, line) = Script::parse(script).err()?.errors.remove(0);
    Some(error.describe_in(language, &line))
}

#[test]
fn a_mistake_without_a_translated_message_is_described_by_its_cause() {
    let chinese = read_chinese();
    for (script, expected) in [
        ("set prevote=7", "`7` 不是 `prevote` 的有效值。可用的值：on, off。"),
        ("load c2 keys=1 keys=2", "`keys=2` 与这一行前面的内容重复。"),
        ("kill S1\nseed 2", "`seed 2` 必须写在模拟中发生任何事之前。"),
        ("help", "`help` 不是脚本语句，在这里不能用。"),
        ("seed", "这一行不完整。写法是 `seed 42`"),
        ("cut c1 - c2", "这里不能写 `c2`。写法是 `cut S1 -> S2`"),
    ] {
        assert_eq!(describe_mistake(&chinese, script).as_deref(), Some(expected));
    }
}

#[test]
fn no_damaged_example_is_explained_in_english() {
    let chinese = read_chinese();
    let code = Regex::new("`[^`]*`").unwrap();
    let english = Regex::new(r"\b(expected|found|unknown|such|is|has|the|must|cannot|needs)\b").unwrap();
    let examples = STATEMENTS.iter().map(|it| it.examples).chain(USAGES.iter().map(|it| it.examples));
    let mut descriptions = BTreeSet::new();
    for example in examples.flatten() {
        for (end, _) in format!("{example} ").match_indices([' ', '=']) {
            for wrong in ["", " ?", "=?", " c9"] {
                descriptions.extend(describe_mistake(&chinese, &format!("{}{wrong}", &example[..end])));
            }
        }
    }
    assert!(descriptions.len() > 200, "{descriptions:#?}");
    descriptions.retain(|text| text.is_ascii() || english.is_match(&code.replace_all(text, "")));
    assert!(descriptions.is_empty(), "{descriptions:#?}");
}

/// Returns the code in a file or folder, without comments and tests.
fn read_code(path: PathBuf) -> String {
    if path.file_stem().is_some_and(|name| name.to_string_lossy().ends_with("tests")) {
        String::new()
    } else if path.is_dir() {
        list_folder(path).map(read_code).collect()
    } else if path.extension().is_some_and(|end| end == "rs") {
        let text = fs::read_to_string(path).unwrap();
        let lines = text.lines().map(str::trim_start).take_while(|line| !line.ends_with("mod tests {"));
        let lines: Vec<&str> = lines.filter(|line| !line.starts_with("//")).collect();
        lines.join("\n").replace("\\\n", "")
    } else {
        String::new()
    }
}

#[test]
fn every_message_is_provoked_or_is_a_whole_string_of_the_code() {
    let slot = Regex::new(r"\{[^{}]*\}").unwrap();
    let code: String = source_folders().into_iter().map(read_code).collect();
    let quoted = code.split('"').filter(|text| !text.contains('\n'));
    let without_slots = |text: &str| -> String {
        if text.contains('{') { slot.replace_all(text, "{}").into() } else { text.into() }
    };
    let strings: BTreeSet<String> = quoted.map(without_slots).collect();
    let page = include_str!("../../index.html");
    let is_provoked = |name: &str| ERRORS.iter().any(|(_, names)| names.split(' ').any(|it| it == name));
    let is_known = |name: &str, english: &str| {
        let source = ASSEMBLED.iter().find(|(it, _)| *it == name).map_or(english, |(_, source)| source);
        is_provoked(name) || strings.contains(&without_slots(source))
    };
    let is_in_page = |english: &str| page.split(['<', '>']).any(|text| text.trim() == english);
    let mut reworded = english_phrases();
    reworded.retain(|(key, english)| match key.split_once('.') {
        Some(("message", name)) => !is_known(name, english) && !is_in_page(english),
        Some(("page", "no_language")) => !include_str!("../../public/language.js").contains(english),
        Some(("page", _)) => !is_in_page(english),
        _ => false,
    });
    assert!(reworded.is_empty(), "the code no longer says: {reworded:#?}");
}
