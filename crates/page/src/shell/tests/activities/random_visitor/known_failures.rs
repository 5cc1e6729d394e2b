//! Reads and writes the entries of `known_failures.txt`.

use std::fs;

use super::step::Step;
use super::visit::Fault;

/// The list is read when the tests run, so that a change needs no build.
const FILE: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/src/shell/tests/activities/random_visitor/known_failures.txt");

/// A fault that isn't mended yet.
pub struct KnownFailure {
    pub title: String,
    pub steps: Vec<Step>,
}

/// Returns the entries. Each is a paragraph with a title and steps. Lines that begin with `#` are comments.
pub fn list() -> Vec<KnownFailure> {
    let text = fs::read_to_string(FILE).unwrap().replace("\r\n", "\n");
    let mut all = Vec::new();
    for paragraph in text.split("\n\n") {
        let lines = Vec::from_iter(paragraph.lines().filter(|line| !line.starts_with('#')));
        if let Some((title, steps)) = lines.split_first() {
            all.push(KnownFailure { title: (*title).into(), steps: Step::parse_all(&steps.join("\n")) });
        }
    }
    all
}

/// Writes a fault as an entry.
pub fn write(fault: &Fault, steps: &[Step]) -> String {
    let lines = [fault.title()].into_iter().chain(steps.iter().map(Step::to_string));
    Vec::from_iter(lines).join("\n")
}
