//! `cargo xtask long-runs`: the random runs and searches at their full size.
//!
//! By contrast, `cargo xtask test` tries only a few seeds of each, and compiles without the optimiser, which halves the
//! time.

use std::process::Command;

use crate::Outcome;
use crate::command::{cargo, run};

const FUZZ_SEEDS: &str = "0..2000";
/// The number of cases for each property test, which is the default of the proptest crate.
const PROPERTY_CASES: &str = "256";

/// The unit tests that grow in a long run, but are still run unoptimised, because compiling them with the optimiser
/// would take longer than running them.
const UNOPTIMISED_TESTS: [&str; 11] = [
    "store::",
    "host::",
    "script::",
    "check::",
    "service::",
    "words::",
    "recording::",
    "geometry::",
    "ring::labels::",
    "chunked_vec::",
    "renaming_",
];

/// Creates a cargo command that optimises the crates listed in `.cargo/optimised.toml`.
pub(crate) fn optimised_cargo(arguments: &[&str]) -> Command {
    let mut optimised = cargo(&["--config", ".cargo/optimised.toml"]);
    optimised.args(arguments);
    optimised
}

/// Runs all long tests, continuing after a failure.
pub(crate) fn test() -> Outcome {
    let mut unit_tests = cargo(&["unit", "--locked", "--no-fail-fast", "--"]);
    unit_tests.args(UNOPTIMISED_TESTS);
    // Without `-praftarium`, cargo would choose other features and compile the simulator again.
    let mut judge_tests =
        optimised_cargo(&["test", "--locked", "--lib", "-praftarium", "-praftarium-analysis"]);
    judge_tests.args(["--", "own_core::", "--include-ignored", "--skip", "in_3000_runs"]);
    let commands = [
        unit_tests,
        optimised_cargo(&[
            "test",
            "--locked",
            "--no-fail-fast",
            "--test=it",
            "--test=driver",
            "--test=bytes",
            "--",
            "--include-ignored",
        ]),
        optimised_cargo(&["test", "--locked", "--test", "servers", "kill::"]),
        optimised_cargo(&["run", "--locked", "--", "fuzz", "--seeds", FUZZ_SEEDS]),
        judge_tests,
    ];
    let fails = |mut command: Command| {
        run(command.env("RAFTARIUM_LONG_RUNS", "1").env("PROPTEST_CASES", PROPERTY_CASES)).err()
    };
    let failed: Vec<String> = commands.into_iter().filter_map(fails).collect();
    if failed.is_empty() { Ok(()) } else { Err(failed.join("\n       ")) }
}
