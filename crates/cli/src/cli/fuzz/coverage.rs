//! Prints the coverage table of `raftarium fuzz`.

use std::fmt::Display;

use super::Results;
use crate::cli::output::Output;
use crate::fuzz::coverage::{Coverage, Gap};
use crate::world::kinds::{SettingKind, StatementKind};

/// The maximum number of gaps listed.
const MAX_LISTED: usize = 40;

/// Prints the table, and the gaps if `lists_gaps`. Returns whether everything possible was exercised.
pub fn print(output: &mut Output, results: &Results, lists_gaps: bool) -> bool {
    let coverage = &results.coverage;
    output.line("\ncoverage: statements, and the setting that each met least often");
    for kind in StatementKind::ALL {
        let count = coverage.statements.get(kind).copied().unwrap_or(0);
        let (least, setting) = rarest_setting(coverage, *kind);
        print_row(output, kind.name(), format!("{count:>8}  {least} with {}", setting.name()));
    }
    output.line("\ncoverage: statements while a setting had another value than its default");
    for kind in SettingKind::ALL {
        print_row(output, kind.name(), coverage.settings.get(kind).map_or("never".into(), u64::to_string));
    }
    output.line("\ncoverage: messages that arrived");
    coverage.messages.iter().for_each(|(kind, count)| print_row(output, kind, count));
    output.line("\ncoverage: events that could have broken an invariant");
    coverage.invariants.iter().for_each(|(invariant, count)| print_row(output, invariant.id(), count));
    let (missing, impossible): (Vec<Gap>, Vec<Gap>) =
        coverage.gaps(&results.counts.rules).into_iter().partition(|gap| gap.reason.is_none());
    output.line(match missing.len() {
        0 => "\neverything that is possible was exercised".to_owned(),
        count => format!("\nnever exercised: {count}"),
    });
    if !lists_gaps {
        return missing.is_empty();
    }
    missing.iter().take(MAX_LISTED).for_each(|gap| output.line(format!("  {}", gap.name)));
    for Gap { name, reason } in &impossible {
        output.line(format!("  {name}: {}", reason.unwrap_or_default()));
    }
    missing.is_empty()
}

/// Returns the setting with which a statement was carried out least often.
fn rarest_setting(coverage: &Coverage, statement: StatementKind) -> (u64, SettingKind) {
    let count = |setting| coverage.pairs.get(&(statement, setting)).copied().unwrap_or(0);
    let counts = SettingKind::ALL.iter().map(|setting| (count(*setting), *setting));
    counts.min().expect("there are settings")
}

fn print_row(output: &mut Output, name: &str, text: impl Display) {
    output.line(format!("  {name:20}  {text}"));
}
