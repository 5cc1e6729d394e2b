//! Finds where a wrong line changes the meaning of other lines.
//!
//! `SELECT`, `WATCH` and `MULTI` set the context of the lines after them. Without such a line, those lines would write to
//! another database, lose their guard, or take effect although their transaction is discarded.

use super::{Problem, programs, transcript};

/// Returns the number of the first line that can't be run without the wrong lines; `None` if all other lines keep their
/// meaning. `problems` must be in the order of the text.
pub fn find_first_dependent_line(text: &str, problems: &[Problem]) -> Option<usize> {
    let rows: Vec<&str> = text.lines().collect();
    let start_of = |problem: &Problem| problem.transaction_start.unwrap_or(problem.number);
    for problem in problems.iter().filter(|problem| problem.deleted_prefix.is_none()) {
        let row = rows.get(problem.number - 1)?;
        // The offer for a misspelt command has its right name.
        let is_one_of = |names: &[&str]| {
            has_command(row, names) || problem.offers.iter().any(|it| has_command(it, names))
        };
        let is_select =
            is_one_of(&["select"]) || programs::is_call(transcript::unwrap(row).1) && row.contains(" -n ");
        let start = if is_select || is_one_of(&["watch", "multi"]) {
            start_of(problem)
        } else if is_one_of(&["exec", "discard"]) {
            // If the transaction's beginning wasn't recognised, any wrong line may be that beginning.
            problem.transaction_start.unwrap_or(start_of(&problems[0]))
        } else {
            continue;
        };
        // An earlier `WATCH` may guard a transaction that stays.
        let watch = rows[..start].iter().position(|row| has_command(row, &["watch"]));
        return Some(watch.map_or(start, |index| index + 1));
    }
    None
}

/// Returns whether a row has a command with one of these names. The row is wrong, so the parser can't tell.
fn has_command(row: &str, names: &[&str]) -> bool {
    transcript::unwrap(row).1.split(';').any(|command| {
        let words = command.split(|it: char| !it.is_alphanumeric());
        let words = words.filter(|word| !word.is_empty() && word.chars().all(char::is_alphabetic));
        // A program's options come before the command's name.
        let candidates = if programs::is_call(command) { usize::MAX } else { 1 };
        words.take(candidates).any(|word| names.iter().any(|name| word.eq_ignore_ascii_case(name)))
    })
}
