//! Provokes errors, and checks which phrases describe them in other languages.

use std::collections::BTreeSet;

use raftarium::script::session::{LineResult, Session};
use raftarium::script::statements::STATEMENTS;
use raftarium::script::{Script, parse_line};
use raftarium_sim::facts::Reply;
use raftarium_sim::sim::statement::ClientId;
use raftarium_sim::store::{Response, USAGES};
use raftarium_sim::words::describe_store_error;
use raftarium_sim::words::language::{Language, Phrase, english_phrases};
use regex::Regex;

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

/// The English of the last release's `message.…` phrases. Users' translations have these keys and slots.
const RELEASED: &str = include_str!("../specimens/1884b4c1/messages.txt");

/// Returns a translation in which each released phrase has its name in front, which shows whether it was used.
fn mark_released_phrases() -> Language {
    let messages = RELEASED.lines().filter_map(|line| line.strip_prefix("message.")?.split_once(" = "));
    let kept =
        messages.filter(|(name, _)| *name != "deleted" && !RETIRED.contains(&&*format!("message.{name}")));
    let marked: String = kept.map(|(name, text)| format!("message.{name} = <{name}>{text}\n")).collect();
    Language::translation(&marked).unwrap()
}

/// Runs lines on a cluster that S1 leads. Returns the session, and the first error if there is one.
fn run(lines: &str) -> (Session, Option<Phrase>) {
    let mut session = Session::default();
    session.begin();
    let script = format!("timeout S1; settle; {lines}");
    let error = script.split("; ").find_map(|text| match parse_line(text) {
        Err(error) => Some(error.translatable_phrase(text)),
        Ok(line) => match session.run_line(&line?, &mut |_, _| {}) {
            LineResult::Refused(why) => Some(why.phrase()),
            LineResult::Done | LineResult::Held | LineResult::Failed(_) => None,
        },
    });
    (session, error)
}

/// The released phrases of charts that no longer exist. A translation that has them loads with a remark.
const RETIRED: [&str; 6] = [
    "message.all_figures",
    "message.terms_elections",
    "message.commit_latency",
    "message.messages_per",
    "message.bytes_per",
    "message.availability",
];

#[test]
fn released_phrases_keep_their_keys_and_their_english() {
    let english = english_phrases();
    let released = RELEASED.lines().filter_map(|line| line.split_once(" = "));
    let changed = released.filter(|(key, text)| !english.contains(&(key.to_string(), text.to_string())));
    // A translation is dropped if its English changes.
    assert_eq!(
        Vec::from_iter(changed.map(|(key, _)| key)),
        [&["message.deleted", "message.new_leader"][..], &RETIRED].concat()
    );
}

#[test]
fn a_translation_of_the_released_phrases_words_every_part_of_real_errors() {
    let language = mark_released_phrases();
    let mut untranslated = Vec::new();
    for (lines, names) in ERRORS {
        let shown = language.render(&run(lines).1.expect(lines));
        if !names.split(' ').all(|name| shown.contains(&format!("<{name}>"))) {
            untranslated.push(format!("`{lines}` should use {names}: {shown}"));
        }
    }
    assert!(untranslated.is_empty(), "{}", untranslated.join("\n"));
}

#[test]
fn a_word_of_the_line_that_looks_like_a_message_stays_as_it_is() {
    let error = run("kill \"a key, found: `x`\"").1.unwrap();
    assert_eq!(
        mark_released_phrases().render(&error),
        "<expected_found_usage>expected <server_such>a server such as S1, found \"a key, found: `x`\": `kill S1`"
    );
}

#[test]
fn a_broken_invariant_is_translated() {
    let (session, _) = run("break majority-elects; partition S1 | S2 | S3; timeout S2; timeout S3; settle");
    let violation = &session.scene().witness.violations()[0];
    assert_eq!(violation.text(), "S2 and S3 both became leader of term 2");
    assert_eq!(
        mark_released_phrases().render(&violation.finding.phrase()),
        format!("<both_became>{}", violation.text())
    );
}

/// The store keeps and sends only an error's English sentence.
#[test]
fn a_stored_error_is_translated_with_the_help_of_its_command() {
    let language = mark_released_phrases();
    for (line, expected) in [
        ("HGET \"{a} holds\" f", "<holds_needs>\"{a} holds\" holds a STRING, HGET needs a HASH"),
        ("INCR \"{a} holds\"", "<holds_no>\"{a} holds\" holds no whole number of 64 bits"),
        ("INCR n", "n holds 9223372036854775807, and the sum is beyond 64 bits"),
    ] {
        let lines = format!("SET \"{{a}} holds\" x; settle; SET n {}; settle; {line}; settle", i64::MAX);
        let (session, _) = run(&lines);
        let call = session.scene().cluster.clients[&ClientId(1)].call(3).expect(line);
        let Reply::Answered(Response::Error(error), _) = Reply::of(call) else { panic!("{call:?}") };
        assert_eq!(language.render(&describe_store_error(error, &call.operation.command)), expected);
    }
}

fn read_chinese() -> Language {
    Language::translation(include_str!("../../lessons/languages/zh/phrases.txt")).unwrap()
}

/// Describes the first mistake of a script; `None` if it has none.
fn describe_mistake(language: &Language, script: &str) -> Option<String> {
    let (error, line) = Script::parse(script).err()?.errors.remove(0);
    Some(language.render(&error.translatable_phrase(&line)))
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

#[test]
fn the_static_texts_of_the_page_have_the_english_of_their_phrases() {
    let page = include_str!("../../index.html");
    let script = include_str!("../../public/language.js");
    let is_in_page = |english: &str| page.split(['<', '>']).any(|text| text.trim() == english);
    let mut reworded = english_phrases();
    reworded.retain(|(key, _)| key != "dialog.close" && script.contains(&format!("'{key}'")));
    assert!(reworded.len() > 10, "{reworded:?}");
    reworded.retain(|(_, english)| !is_in_page(english) && !script.contains(english));
    assert!(reworded.is_empty(), "the page no longer says: {reworded:#?}");
}
