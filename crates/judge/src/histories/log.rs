//! Reads a history with one step per line, as in `history.txt` or `jepsen.log`: `INFO  jepsen.util - 3 :invoke :cas [1 2]`.
//!
//! The error after a call's last value is ignored, and so are other log messages, stack traces and the final analysis.

use super::edn::{Reader, excerpt};
use super::place::Place;
use super::steps::{Kind, Step};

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
    if rest.is_empty() {
        return Err(format!("{} is not a step such as `3 :invoke :write 1`", excerpt(text)));
    }
    if process == ":nemesis" {
        return Ok(None);
    }
    if process.parse::<u64>().is_err() {
        return Err(format!("{} is not a process number", excerpt(process)));
    }
    let (action, rest) = match first_word(rest) {
        _ if rest.starts_with(['[', '(']) => (None, rest),
        ("nil", rest) => (None, rest),
        (action, rest) => (Some(action.trim_start_matches(':')), rest),
    };
    let mut reader = Reader::new(rest);
    let value = (!rest.is_empty()).then(|| reader.read_value(0)).transpose();
    let value = value.map_err(|why| format!("{} is not a value: {why}", excerpt(rest)))?;
    let step = Step::new(Place::Line(line), process, kind.trim_start_matches(':'), action, value.as_ref())?;
    if may_be_another_value(step.kind, &rest[reader.offset..]) {
        return Err(format!(
            "{} is more than one value; write a key and its value as [key value]",
            excerpt(rest)
        ));
    }
    Ok(Some(step))
}

/// Returns whether the text after a step's value may be a part of that value, as in `:write x 1`. A comment isn't, and
/// neither is an error, which is a keyword or has its own column.
fn may_be_another_value(kind: Kind, after: &str) -> bool {
    let word = after.trim_start();
    let is_error = word.starts_with(':') || after.trim_start_matches(' ').starts_with('\t');
    match kind {
        _ if word.is_empty() || word.starts_with(';') => false,
        Kind::Invoke => true,
        Kind::Ok => !is_error,
        Kind::Fail | Kind::Info => false,
    }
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
