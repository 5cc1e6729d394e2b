//! `cargo xtask long-runs`: the random runs and searches at their full size.
//!
//! By contrast, `cargo xtask test` tries only a few seeds of each, and compiles without the optimiser, which halves the
//! time. The long runs repeat only tests that do more here: the ones in [`LIST`], property tests, and ignored tests.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Outcome;
use crate::command::{cargo, root, run};

/// Names the tests that call `sized`. That function fails in a test that is missing there.
const LIST: &str = "tests/common/long_runs.txt";
/// The line of [`LIST`] at which `--part` stops.
const END_OF_PART: &str = "# The tests below are left out by `--part`.";
/// The ignored tests that need another program. `cargo xtask upgrade` runs the first with an older release, and
/// `.ci/run --all` the second with Redis.
const NEED_PROGRAMS: [&str; 2] =
    ["a_running_cluster_is_upgraded_one_server_at_a_time", "a_pasted_line_stores_what_bash_and_redis_store"];

/// The test `fuzzing_finds_no_fault_and_exercises_everything` has the seeds before these.
const FUZZ_SEEDS: &str = "300..2000";
/// The number of cases for each property test, which is the default of the proptest crate.
const PROPERTY_CASES: &str = "256";
const PROPERTY_CASES_IN_PART: &str = "128";

/// A cargo command that runs tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Suite {
    /// These stay unoptimised, because compiling them with the optimiser would take longer than running them.
    Unit,
    Integration(&'static str),
    /// The unit tests of the page, the analysis crate and the judge, which spend most of their time in the optimised crates.
    OptimisedUnit,
}

/// A function in a file of tests.
#[derive(Debug, PartialEq, Eq)]
struct Function<'a> {
    name: &'a str,
    is_property: bool,
    is_ignored: bool,
}

/// Creates a cargo command that optimises the crates listed in `.cargo/optimised.toml`.
fn optimised_cargo(arguments: &[&str]) -> Command {
    let mut optimised = cargo(&["--config", ".cargo/optimised.toml"]);
    optimised.args(arguments);
    optimised
}

/// Runs all long tests, continuing after a failure.
pub(crate) fn test() -> Outcome {
    run_tests(select_tests(true)?, PROPERTY_CASES)
}

/// Runs the property tests, the fuzzer and the first part of [`LIST`], continuing after a failure.
pub(crate) fn test_part() -> Outcome {
    run_tests(select_tests(false)?, PROPERTY_CASES_IN_PART)
}

fn run_tests(tests: BTreeMap<Suite, BTreeSet<String>>, property_cases: &str) -> Outcome {
    let mut commands = Vec::new();
    for (suite, names) in tests {
        let mut command = suite.command();
        command.args(["--locked", "--no-fail-fast", "--", "--include-ignored"]).args(names);
        commands.push(command);
    }
    commands.push(optimised_cargo(&["run", "--locked", "--", "fuzz", "--seeds", FUZZ_SEEDS]));
    let fails = |mut command: Command| {
        run(command.env("RAFTARIUM_LONG_RUNS", "1").env("PROPTEST_CASES", property_cases)).err()
    };
    let failed: Vec<String> = commands.into_iter().filter_map(fails).collect();
    if failed.is_empty() { Ok(()) } else { Err(failed.join("\n       ")) }
}

impl Suite {
    /// The folders and files with native tests. The first match gives a file's suite.
    const SOURCES: [(&str, Suite); 10] = [
        ("crates/analysis", Suite::OptimisedUnit),
        ("crates/cli/tests/it", Suite::Integration("it")),
        ("crates/cli/tests/servers", Suite::Integration("servers")),
        ("crates/judge", Suite::OptimisedUnit),
        ("crates/page", Suite::OptimisedUnit),
        ("crates", Suite::Unit),
        ("src", Suite::OptimisedUnit),
        ("tests/bytes.rs", Suite::Integration("bytes")),
        ("tests/driver", Suite::Integration("driver")),
        ("tests/it", Suite::Integration("it")),
    ];

    fn command(self) -> Command {
        match self {
            Suite::Unit => cargo(&["unit"]),
            Suite::Integration(name) => optimised_cargo(&["test", "--test", name]),
            // Without the command line, cargo would choose other features and compile the simulator again.
            Suite::OptimisedUnit => optimised_cargo(&[
                "test",
                "--lib",
                "-praftarium",
                "-praftarium-page",
                "-praftarium-cli",
                "-praftarium-analysis",
                "-praftarium-judge",
            ]),
        }
    }
}

/// Returns the names of the tests to run in each suite. Fails if a listed test doesn't exist.
fn select_tests(is_whole: bool) -> Outcome<BTreeMap<Suite, BTreeSet<String>>> {
    let list = read(&root().join(LIST))?;
    let lines = list.lines().take_while(|line| is_whole || *line != END_OF_PART);
    let listed: BTreeSet<&str> = lines.filter(|line| !line.is_empty() && !line.starts_with('#')).collect();
    let mut tests: BTreeMap<Suite, BTreeSet<String>> = BTreeMap::new();
    for (file, suite) in list_sources()? {
        // Optimising unit tests pays only for the longest ones.
        let suite = if suite == Suite::OptimisedUnit && !is_whole { Suite::Unit } else { suite };
        for Function { name, is_property, is_ignored } in find_tests(&read(&file)?) {
            if listed.contains(name)
                || is_property
                || is_ignored && is_whole && !NEED_PROGRAMS.contains(&name)
            {
                tests.entry(suite).or_default().insert(name.to_owned());
            }
        }
    }
    match listed.iter().find(|name| !tests.values().any(|names| names.contains(**name))) {
        Some(name) => Err(format!("{LIST} names {name}, but there is no such test")),
        None => Ok(tests),
    }
}

/// Returns the Rust files of all suites.
fn list_sources() -> Outcome<BTreeMap<PathBuf, Suite>> {
    let mut files = BTreeMap::new();
    for (source, suite) in Suite::SOURCES {
        let mut paths = vec![root().join(source)];
        while let Some(path) = paths.pop() {
            if path.is_dir() {
                let entries = fs::read_dir(&path).map_err(|error| format!("{}: {error}", path.display()))?;
                paths.extend(entries.flatten().map(|entry| entry.path()));
            } else if path.extension().is_some_and(|end| end == "rs") {
                files.entry(path).or_insert(suite);
            }
        }
    }
    Ok(files)
}

fn read(file: &Path) -> Outcome<String> {
    fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))
}

/// Returns the tests in a formatted Rust file.
fn find_tests(code: &str) -> Vec<Function<'_>> {
    let mut tests = Vec::new();
    let mut attributes = Vec::new();
    // The line that ends the `proptest!` block that is being read, or `None` outside such a block.
    let mut block_end = None;
    for line in code.lines() {
        let text = line.trim_start();
        block_end.take_if(|end| *end == line);
        if text.ends_with("proptest! {") {
            block_end = Some(line.replace(text, "}"));
        } else if text.starts_with("#[") {
            attributes.push(text);
        } else if let Some((name, _)) = text.strip_prefix("fn ").and_then(|rest| rest.split_once('(')) {
            let is_ignored = attributes.iter().any(|it| it.starts_with("#[ignore"));
            if attributes.contains(&"#[test]") {
                tests.push(Function { name, is_property: block_end.is_some(), is_ignored });
            }
            attributes.clear();
        }
    }
    tests
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn property_tests_and_ignored_tests_are_recognised() {
        let code = "fn helper() {}\n    proptest! {\n        #[test]\n        fn a(n: u8) {\n        }\n    }\n\
                    #[test]\n#[ignore = \"slow\"]\nfn b() {\n}\n#[test]\nfn c() {\n}\n";
        let found = find_tests(code).into_iter().map(|test| (test.name, test.is_property, test.is_ignored));
        assert_eq!(Vec::from_iter(found), [("a", true, false), ("b", false, true), ("c", false, false)]);
    }

    #[test]
    fn every_listed_test_exists_and_the_part_leaves_out_the_longest() {
        let (whole, part) = (select_tests(true).unwrap(), select_tests(false).unwrap());
        assert!(whole[&Suite::Integration("servers")].contains("nothing_is_lost_or_stale"));
        assert!(!whole[&Suite::Integration("servers")].contains(NEED_PROGRAMS[0]));
        assert!(!whole[&Suite::Integration("it")].contains(NEED_PROGRAMS[1]));
        assert!(whole[&Suite::OptimisedUnit].contains("larger_worlds_agree"));
        assert!(whole[&Suite::OptimisedUnit].contains("two_tabs_lose_nothing_and_bring_nothing_back"));
        assert!(
            !part.contains_key(&Suite::Integration("servers")) && !part.contains_key(&Suite::OptimisedUnit)
        );
        assert!(part[&Suite::Integration("bytes")].contains("damaged_messages"));
    }
}
