//! Counts passed tests and names failed ones, from the output of `cargo test` and of Node's test runner.

use std::fmt;

use crate::Outcome;

/// The results of any number of commands.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Tally {
    pub(crate) passed: usize,
    /// A line for each failed test, each crashed test program, and each command that failed for another reason.
    pub(crate) failed: Vec<String>,
}

impl Tally {
    /// Adds the results of a command. A failed command always adds a failure.
    pub(crate) fn add(&mut self, output: &str, outcome: Outcome) {
        let output = without_colours(output);
        let failed_before = self.failed.len();
        self.add_rust_tests(&output);
        self.add_node_tests(&output);
        if let Err(why) = outcome
            && self.failed.len() == failed_before
        {
            self.failed.push(why);
        }
    }

    fn add_rust_tests(&mut self, output: &str) {
        let mut program: Option<Program> = None;
        for line in output.lines() {
            if let Some(name) = parse_program_name(line) {
                self.end_program(program.replace(Program { name, ..Program::default() }));
            } else if let Some(program) = &mut program {
                program.read(line, self);
            }
        }
        self.end_program(program);
    }

    /// Adds what is known of a program that ended without its summary.
    fn end_program(&mut self, program: Option<Program>) {
        let Some(program) = program.filter(|program| !program.is_complete) else { return };
        self.passed += program.passed;
        self.failed.extend(program.failed.iter().map(|test| format!("{test} ({})", program.name)));
        let during = program.running.map(|test| format!(" in {test}")).unwrap_or_default();
        self.failed.push(format!("{} crashed{during}, and its remaining tests didn't run", program.name));
    }

    /// Reads the summary of the reporter `spec`.
    fn add_node_tests(&mut self, output: &str) {
        let mut is_in_failures = false;
        for line in output.lines() {
            if let Some(passed) = line.strip_prefix("ℹ pass ") {
                self.passed += passed.parse().unwrap_or(0);
            } else if line == "✖ failing tests:" {
                is_in_failures = true;
            } else if let Some(test) = line.strip_prefix("✖ ").filter(|_| is_in_failures) {
                let name = test.rsplit_once(" (").map_or(test, |(name, _duration)| name);
                self.failed.push(format!("{name} (Node.js)"));
            }
        }
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        if !self.failed.is_empty() {
            writeln!(formatter, "== Failed\n{}\n", self.failed.join("\n"))?;
        }
        write!(formatter, "{} passed, {} failed", self.passed, self.failed.len())
    }
}

/// A test program whose output is being read.
#[derive(Default)]
struct Program<'a> {
    name: String,
    /// Whether its last batch of tests has ended with a summary. Doctests come in two batches.
    is_complete: bool,
    /// Whether the lines are the output of failed tests, which may look like anything.
    is_in_failures: bool,
    /// The results of single tests. They count only after a crash, because other output can break their lines.
    passed: usize,
    failed: Vec<&'a str>,
    /// The test that has begun and has no result yet. It is only known if the tests run in sequence.
    running: Option<&'a str>,
    /// The lines of the latest list under `failures:`. The last such list names the failed tests.
    listed: Vec<&'a str>,
}

impl<'a> Program<'a> {
    fn read(&mut self, line: &'a str, tally: &mut Tally) {
        if line == "failures:" {
            self.is_in_failures = true;
            self.listed.clear();
        } else if let Some(passed) = parse_summary(line, self.is_in_failures) {
            tally.passed += passed;
            tally.failed.extend(self.listed.iter().map(|test| format!("{test} ({})", self.name)));
            *self = Program { name: self.name.clone(), is_complete: true, ..Program::default() };
        } else if self.is_in_failures {
            self.listed.extend(line.strip_prefix("    "));
        } else if line.starts_with("running ") && (line.ends_with(" tests") || line.ends_with(" test")) {
            self.is_complete = false;
        } else if let Some((test, result)) = line.strip_prefix("test ").and_then(|it| it.split_once(" ... "))
        {
            self.running = None;
            match result {
                "ok" => self.passed += 1,
                "FAILED" | "FAIL" => self.failed.push(test),
                _ if result.starts_with("ignored") => {}
                _ => self.running = Some(test),
            }
        }
    }
}

/// Returns the program that cargo announces with this line, such as `tests/it/main.rs` or `raftarium_sim`.
fn parse_program_name(line: &str) -> Option<String> {
    if let Some(library) = line.strip_prefix("   Doc-tests ") {
        return Some(format!("the doctests of {library}"));
    }
    let (source, file) = line.strip_prefix("     Running ")?.strip_suffix(')')?.split_once(" (")?;
    if !source.starts_with("unittests ") {
        return Some(source.to_owned());
    }
    let (name, _hash) = file.rsplit(['/', '\\']).next()?.rsplit_once('-')?;
    Some(format!("the unit tests of {name}"))
}

/// Returns the number of passed tests in a line such as `test result: ok. 21 passed; 0 failed; …`.
fn parse_summary(line: &str, has_failures: bool) -> Option<usize> {
    let start = if has_failures { "test result: FAILED. " } else { "test result: ok. " };
    line.split_once(start)?.1.split_once(" passed;")?.0.parse().ok()
}

/// Removes the escape sequences that set a terminal's colours, or erase its line.
pub(crate) fn without_colours(text: &str) -> String {
    let mut parts = text.split('\x1b');
    let begin = parts.next().unwrap_or_default().to_owned();
    parts.fold(begin, |plain, part| plain + part.split_once(['m', 'K']).map_or(part, |(_, after)| after))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PASSING: &str = "\x1b[1m\x1b[92m     Running\x1b[0m tests/bytes.rs (target/debug/deps/bytes-3f)

running 3 tests
test a ... ok
test b ... a server's own output
ok
test c ... ignored, takes long

test result: ok. 2 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.10s
";

    const FAILING: &str = "     Running unittests src/lib.rs (target/debug/deps/raftarium_sim-5e)

running 3 tests
test log::a ... FAILED
test log::b ... ok
test log::c ... FAILED

failures:

---- log::a stdout ----
    an indented line
test result: ok. 70 passed; 0 failed; 0 ignored

failures:
    log::a
    log::c

test result: FAILED. 1 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.01s

error: test failed, to rerun pass `-p raftarium-sim --lib`
";

    const CRASHING: &str = "     Running tests/it/main.rs (target/debug/deps/it-69)

running 9 tests
test a ... ok
test b ... FAILED
test c ... \nfatal runtime error: stack overflow, aborting
error: test failed, to rerun pass `--test it`
";

    fn summarise(outputs: &[&str], outcome: Outcome) -> String {
        let mut tally = Tally::default();
        tally.add(&outputs.concat(), outcome);
        tally.to_string()
    }

    fn failure() -> Outcome {
        Err("`cargo test` failed".into())
    }

    #[test]
    fn all_programs_are_added_up() {
        assert_eq!(summarise(&[PASSING, PASSING], Ok(())), "4 passed, 0 failed");
    }

    #[test]
    fn failed_tests_are_named() {
        assert_eq!(
            summarise(&[FAILING, PASSING], failure()),
            "== Failed\nlog::a (the unit tests of raftarium_sim)\nlog::c (the unit tests of raftarium_sim)\n\n\
             3 passed, 2 failed"
        );
    }

    #[test]
    fn a_crash_is_a_failure_and_the_tests_before_it_count() {
        let expected = "== Failed\nb (tests/it/main.rs)\n\
                        tests/it/main.rs crashed in c, and its remaining tests didn't run\n\n3 passed, 2 failed";
        assert_eq!(summarise(&[CRASHING, PASSING], failure()), expected);
        assert_eq!(summarise(&[PASSING, CRASHING], failure()), expected);
    }

    #[test]
    fn a_command_that_fails_without_a_failed_test_is_named() {
        let error = "error[E0425]: cannot find value `x` in this scope\n";
        assert_eq!(summarise(&[error], failure()), "== Failed\n`cargo test` failed\n\n0 passed, 1 failed");
        assert_eq!(summarise(&[PASSING], failure()), "== Failed\n`cargo test` failed\n\n2 passed, 1 failed");
    }

    #[test]
    fn both_batches_of_doctests_count() {
        let batch =
            "running 1 test\ntest src/lib.rs - a (line 3) ... ok\n\ntest result: ok. 1 passed; 0 failed\n";
        assert_eq!(summarise(&["   Doc-tests raftarium\n", batch, batch], Ok(())), "2 passed, 0 failed");
    }

    #[test]
    fn the_tests_of_node_count() {
        let output = "✔ a (1ms)\n✖ b (of two) (2.5ms)\nℹ tests 2\nℹ pass 1\nℹ fail 1\n\n\
                      ✖ failing tests:\n\ntest at a.test.js:3:1\n✖ b (of two) (2.5ms)\n  Error: no\n";
        assert_eq!(summarise(&[output], failure()), "== Failed\nb (of two) (Node.js)\n\n1 passed, 1 failed");
    }
}
