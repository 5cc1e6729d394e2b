//! Reads a history with one step per line, as in `history.txt` or `jepsen.log`: `INFO  jepsen.util - 3 :invoke :cas [1 2]`.
//!
//! Whatever follows the value is ignored, and so are other log messages, stack traces and the final analysis.

use super::edn::{Reader, excerpt};
use super::steps::Step;

/// The parts of Jepsen that log steps.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];

/// Reads all steps, or reports the first line that cannot be read. A step of the nemesis is `None`.
pub fn read(text: &str) -> Result<Vec<Option<Step>>, String> {
    let is_log = text.lines().any(starts_log_message);
    let mut steps = Vec::new();
    // The fifth column of `history.txt` is an error message, which may have several lines.
    let mut is_in_error = false;
    for (line, number) in text.lines().map(str::trim).zip(1..) {
        let Some(text) = step_text(line, is_log || is_in_error) else { continue };
        steps.push(parse_step(text, number).map_err(|why| format!("line {number}: {why}"))?);
        is_in_error = text.split('\t').count() > 4;
    }
    Ok(steps)
}

fn parse_step(text: &str, line: usize) -> Result<Option<Step>, String> {
    let (process, rest) = first_word(text);
    let (kind, rest) = first_word(rest);
    let (action, rest) = first_word(rest);
    if action.is_empty() {
        return Err(format!("{} is not a step such as `3 :invoke :write 1`", excerpt(text)));
    }
    if process == ":nemesis" {
        return Ok(None);
    }
    if process.parse::<u64>().is_err() {
        return Err(format!("{} is not a process number", excerpt(process)));
    }
    let value = (!rest.is_empty()).then(|| Reader::new(rest).read_value(0)).transpose();
    let value = value.map_err(|why| format!("{} is not a value: {why}", excerpt(rest)))?;
    Step::new(line, process, kind.trim_start_matches(':'), action.trim_start_matches(':'), value.as_ref())
        .map(Some)
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim_start())
}

fn starts_log_message(line: &str) -> bool {
    let (word, _) = first_word(line.trim_start());
    let is_date = word.len() == 10 && word.matches('-').count() == 2 && word.starts_with('2');
    is_date || ["INFO", "WARN", "ERROR", "DEBUG"].contains(&word)
}

/// Returns the part of a line that should be a step, or `None` if the line is something else.
fn step_text(line: &str, allows_prose: bool) -> Option<&str> {
    let (first, rest) = first_word(line);
    if first.parse::<u64>().is_ok() && rest.starts_with(':') {
        return Some(line);
    }
    if let Some((_, message)) = LOGGERS.iter().find_map(|logger| line.split_once(logger)) {
        let message = message.trim_start_matches([':', '-', ' ', '\t']);
        return first_word(message).0.parse::<u64>().is_ok().then_some(message);
    }
    // A line that ends inside the logger's name was truncated, so let it cause an error.
    let is_cut = first == "INFO" && LOGGERS[0].starts_with(rest);
    (is_cut || !(allows_prose || line.is_empty() || line.starts_with(';'))).then_some(line)
}
