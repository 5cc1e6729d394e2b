//! Checks the answers to many versions of the rules, and replays each run that they get.

mod referee;

use std::collections::BTreeSet;

use super::cases::SmallCases;
use super::schedule::Schedule;
use super::{Answer, Check, Crash, Difference, Rule};

fn answer(rule: Rule, text: &str) -> Answer {
    Check::new(rule, rule.parse(text).unwrap()).finish()
}

fn differences(rule: Rule, text: &str) -> Vec<Difference> {
    let Answer::Differs(differences) = answer(rule, text) else { panic!("{text} has another answer") };
    differences
}

fn check_versions(rule: Rule) {
    let lines = include_str!("tests/versions.txt").lines().filter_map(|line| line.strip_prefix(rule.id()));
    let mut wrong_answers = Vec::new();
    for (expected, text) in lines.map(|line| line.trim().split_once(' ').unwrap()) {
        let actual = match answer(rule, text) {
            Answer::Agrees { .. } => "agrees",
            Answer::Differs(differences) if differences[0].theirs.is_err() => "crashes",
            Answer::Differs(_) => "differs",
            Answer::Unsafe(story) => {
                referee::check_story(rule, &rule.parse(text).unwrap(), &story);
                "unsafe"
            }
        };
        if actual != expected {
            wrong_answers.push(format!("{actual}, expected {expected}: {text}"));
        }
    }
    assert!(wrong_answers.is_empty(), "{wrong_answers:#?}");
}

#[test]
fn versions_of_the_election_rules_get_their_answers() {
    [Rule::Win, Rule::Count, Rule::Vote].into_iter().for_each(check_versions);
}

#[test]
fn versions_of_the_replication_rules_get_their_answers() {
    [Rule::Accept, Rule::Delete, Rule::Follow, Rule::Commit].into_iter().for_each(check_versions);
}

#[test]
fn a_difference_comes_with_its_smallest_case() {
    let found = differences(Rule::Accept, "term >= currentTerm && log[prevLogIndex].term == prevLogTerm");
    assert_eq!(found.len(), 1);
    assert_eq!(found[0].theirs, Err(Crash::OutsideLog { index: 1, length: 0 }));

    let found = differences(Rule::Count, "!voteGranted && term == currentTerm && !alreadyCounted");
    let sentences: Vec<String> = found.iter().map(|difference| difference.sentence().to_string()).collect();
    assert!(sentences[0].starts_with("Your rule says yes, so the server counts"), "{sentences:?}");
    assert!(sentences[1].starts_with("Your rule says no, so the server ignores"), "{sentences:?}");
    let values: Vec<String> = found[0].case.values().into_iter().map(|(_, value)| value).collect();
    assert_eq!(values, ["1", "false", "1", "false"]);
}

#[test]
fn a_run_keeps_only_the_steps_that_its_harm_needs() {
    // The stored schedule has thirteen writes. Here, five entries of term 1 outweigh one of term 2.
    let text = "votedFor == null && 4 * lastLogTerm + lastLogIndex >= 4 * log[len(log)].term + len(log)";
    let Answer::Unsafe(story) = answer(Rule::Vote, text) else { panic!("no run") };
    assert_eq!(story.script.matches("SET x").count(), 6, "{}", story.script);
}

#[test]
fn no_small_case_is_counted_twice() {
    for rule in Rule::ALL {
        let cases: Vec<String> = SmallCases::new(rule).map(|case| format!("{case:?}")).collect();
        assert_eq!(cases.len(), BTreeSet::from_iter(&cases).len(), "{rule:?}");
    }
}

#[test]
fn every_rule_has_stored_schedules() {
    for rule in Rule::ALL {
        assert!(Schedule::stored(rule).count() > 0, "{rule:?}");
    }
}

#[test]
fn a_search_that_finds_nothing_ends_after_a_counted_number_of_slices() {
    let text = "copies == servers || copies > servers / 2 && log[N].term == currentTerm";
    let mut check = Check::new(Rule::Commit, Rule::Commit.parse(text).unwrap());
    let slices = (1..).find(|_| check.advance().is_some()).unwrap();
    assert!((20..150).contains(&slices), "{slices}");
}

#[test]
fn a_rules_text_stays_text_in_the_script() {
    let text = "# \"quoted\" \\\nvotes >=\n servers / 2 # kill S1\r\n";
    let Answer::Unsafe(story) = answer(Rule::Win, text) else { panic!("no run") };
    referee::check_story(Rule::Win, &Rule::Win.parse(text).unwrap(), &story);
    assert_eq!(story.script.lines().filter(|line| line.contains("kill")).count(), 1);
    assert!(story.script.starts_with("# Your rule for win: # \"quoted\""), "{}", story.script);
}
