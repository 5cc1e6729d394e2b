//! Each rule has a script that breaks something with the rule off, and one that is safe with it on. Each rule also
//! fires in at least one other script.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::PathBuf;

use raftarium::check::{CheckedCluster, Invariant};
use raftarium::raft::rules::{RULES, RuleInfo};
use raftarium::script::run::{Observer, Report};
use raftarium::script::{Script, run};
use raftarium_sim::sim::event::Event;

use crate::listing::list_folder;
use crate::stories::scripts;

fn switchable_rules() -> impl Iterator<Item = (&'static RuleInfo, &'static str)> {
    RULES.iter().filter_map(|info| Some((info, info.breaks?)))
}

/// The invariants that broke, and in which event each broke first.
#[derive(Default)]
struct FirstViolations(BTreeMap<Invariant, u64>);

impl Observer for FirstViolations {
    fn event(&mut self, _: &Event, watched: &CheckedCluster) {
        for violation in watched.witness.violations() {
            self.0.entry(violation.invariant).or_insert(violation.event.0);
        }
    }
}

/// Runs a script of `tests/scripts/rules/`.
fn run_rule_script(name: &str) -> (String, Report, FirstViolations) {
    let path: PathBuf = [env!("CARGO_MANIFEST_DIR"), "tests/scripts/rules", name].iter().collect();
    let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let script = Script::parse(&text).unwrap_or_else(|unreadable| panic!("{}", unreadable.explain(name)));
    let mut broken = FirstViolations::default();
    let report = run(&script, &mut broken);
    (text, report, broken)
}

#[test]
fn each_rule_is_needed_for_the_property_it_protects() {
    let mut table = format!("{:<30} {:<24} {:>6}\n", "rule off", "breaks", "events");
    for (RuleInfo { id, .. }, breaks) in switchable_rules() {
        let (text, report, broken) = run_rule_script(&format!("{id}.raft"));
        assert!(text.lines().any(|line| line == format!("break {id}")), "{id}.raft does not break it");
        assert!(report.is_fine() && report.passed > 0, "{id}.raft: {:?}", report.failures);
        let protected = Invariant::ALL.into_iter().find(|invariant| invariant.id() == breaks);
        let event = protected.and_then(|invariant| broken.0.get(&invariant));
        assert_eq!(protected.is_some(), event.is_some(), "{id}.raft breaks {:?}", broken.0);
        let events = event.map_or("-".into(), u64::to_string);
        table.push_str(&format!("{id:<30} {breaks:<24} {events:>6}\n"));

        let (text, report, broken) = run_rule_script(&format!("{id}.safe.raft"));
        assert!(!text.lines().any(|line| line.starts_with("break ")), "{id}.safe.raft breaks a rule");
        assert!(report.is_fine() && broken.0.is_empty() && text.contains("\nexpect safe"), "{id}.safe.raft");
    }
    // The test harness would capture `print!`.
    writeln!(io::stderr(), "\n{table}").unwrap();
}

#[test]
fn each_rule_is_exercised_by_some_script() {
    let texts: Vec<String> = scripts().into_iter().map(|(_, text)| text).collect();
    let fires = |id: &str| {
        let expected = format!("expect fired {id} at ");
        texts.iter().flat_map(|text| text.lines()).any(|line| line.starts_with(&expected))
    };
    let never: Vec<&str> = RULES.iter().map(|info| info.id).filter(|id| !fires(id)).collect();
    assert!(never.is_empty(), "no story expects `fired` of {}", never.join(", "));
}

#[test]
fn each_rule_is_checked_in_exactly_one_place() {
    let code: String = crate::sources::source_folders().into_iter().map(source_code).collect();
    for (RuleInfo { id, rule, .. }, _) in switchable_rules() {
        let occurrences = code.matches(&format!(".keep(Rule::{rule:?})")).count();
        assert_eq!(occurrences, 1, "{id} is asked for at {occurrences} places");
    }
}

/// Returns all code in a folder, without tests.
fn source_code(folder: PathBuf) -> String {
    let entries = list_folder(folder);
    let is_test = |path: &PathBuf| path.file_stem().is_some_and(|stem| stem == "tests");
    let code =
        |path: PathBuf| if path.is_dir() { source_code(path) } else { fs::read_to_string(path).unwrap() };
    entries.filter(|path| !is_test(path)).map(code).collect()
}

#[test]
fn only_a_faulty_disk_is_blamed_for_a_lost_entry() {
    let check = |lines: &str, expected: &str| {
        let script =
            Script::parse(&format!("cluster 3\nset timers=off\ntimeout S1\nsettle\n{lines}")).unwrap();
        let report = run(&script, &mut FirstViolations::default());
        let violations = Vec::from_iter(report.violations.iter().map(|it| it.violation.text())).join("\n");
        assert!(violations.contains(expected), "{violations}");
    };
    check("disk S2 forgets\nSET x 1\nsettle\nkill S2", "S2's disk lost entry 2 of term 1");
    check(
        "break vote-for-fresh-log\nkill S3\nSET x 1\nsettle\nstart S3\ntimeout S3\nsettle",
        "S2 overwrote entry 2 of term 1",
    );
}
