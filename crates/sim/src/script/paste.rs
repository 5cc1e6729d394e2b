//! Turns what a person typed or pasted into lines of the script language.
//!
//! People bring commands from tutorials of Redis and etcd, with prompts, answers and values on several lines. This module
//! restores the commands, and refuses a line that the parser would accept with a meaning that wasn't intended. Only the
//! page's command line uses it.

mod ambiguity;
pub mod context;
mod etcdctl;
pub mod greetings;
mod programs;
mod shell;
#[cfg(test)]
mod tests;
mod transcript;
mod windows;

use super::line::Line;
use super::parse::{ask, parse_line};
use super::readings::spans::{end_of, shorten, source, split_at_column};
use super::readings::{Ambiguity, is_store_command, request_words, values};
use super::text::{self, Word};
use crate::raft::ServerId;
use crate::sim::statement::Statement;
use crate::store::{Bytes, Command};
use crate::words::language::{Phrase, phrase};

/// The limits within which the end of a quotation is looked for. They bound the work, which is quadratic.
const MAX_JOINED_LINES: usize = 500;
const MAX_JOINED_BYTES: usize = 20_000;

/// The number of wrong lines after which the rest of a text isn't read.
pub const MAX_PROBLEMS: usize = 50;

/// The commands in a text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Paste {
    pub lines: Vec<PastedLine>,
    /// The number of lines that were skipped as a transcript's answers.
    pub answers: usize,
    /// What is wrong with the lines that are missing from `lines`. A transaction with a wrong line is missing as a whole.
    pub problems: Vec<Problem>,
}

/// One line for the parser, which may still refuse it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PastedLine {
    /// The line of the text on which it begins, from 1.
    pub number: usize,
    /// A number that orders the commands of one line.
    pub part: usize,
    pub text: String,
}

/// The reason why a line can't be run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Problem {
    /// The line at fault, from 1.
    pub number: usize,
    /// A number that orders the commands of one line, as in [`PastedLine`].
    pub part: usize,
    /// The line of the `MULTI` whose transaction has the problem; `None` outside a transaction.
    pub transaction_start: Option<usize>,
    pub reason: String,
    /// The lines that may have been meant, the likelier first. There are at most two.
    pub offers: Vec<String>,
    /// The prefix of the keys that the line would delete, as `FLUSHDB` does; `None` for any other problem.
    pub deleted_prefix: Option<Bytes>,
    /// Whether the line would read the values of all keys with a prefix, as `get --prefix` does. Until
    /// [`Problem::name_keys`] is called, the offer only lists those keys.
    pub reads_values: bool,
    /// Whether it is unclear where the line ends, so that the lines after it can't be trusted.
    pub has_no_end: bool,
    /// The server that the offer needs. Until [`Problem::name_server`] is called, the offer has `S1` in its place.
    pub wanted_server: Option<WantedServer>,
}

/// A server that only the page can choose, because only the page knows the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WantedServer {
    /// A member that can answer a read.
    Answering,
    /// A server that doesn't exist yet.
    New,
}

impl Problem {
    /// Puts this server into the offer, if that needs one.
    pub fn name_server(&mut self, server: ServerId) {
        if self.wanted_server.take().is_some()
            && let Some(offer) = self.offers.first_mut()
            && let Some(start) = offer.rfind("S1")
        {
            offer.replace_range(start..start + "S1".len(), &server.to_string());
        }
    }

    /// Returns the prefix of the keys whose values the line would read; `None` for any other problem.
    pub fn read_prefix(&self) -> Option<Bytes> {
        let offer = self.offers.first().filter(|_| self.reads_values)?;
        let Ok(Some(Line::Act(Statement::Ask { operation, .. }))) = parse_line(offer) else { return None };
        if let Command::Keys { prefix } = operation.command { Some(prefix) } else { None }
    }

    /// Offers a `GET` of each of these keys in place of their list, unless they are none or too many for a `MULTI`.
    pub fn name_keys(&mut self, keys: Vec<Bytes>) {
        let Some(offer) = self.offers.first_mut() else { return };
        let Ok(Some(Line::Act(Statement::Ask { mut operation, .. }))) = parse_line(offer) else { return };
        let reads: Vec<Command> = keys.into_iter().map(|key| Command::Get { key }).collect();
        operation.command = match (&reads[..], Command::multi(reads.clone())) {
            ([read], _) => read.clone(),
            (_, Ok(transaction)) => transaction,
            (_, Err(_)) => return,
        };
        *offer = operation.to_string();
    }

    fn new(reason: Phrase) -> Problem {
        Problem { number: 1, reason: reason.to_string(), ..Problem::default() }
    }

    fn without_end(reason: Phrase) -> Problem {
        Problem { has_no_end: true, ..Problem::new(reason) }
    }

    /// Adds an offer, unless the parser would refuse it.
    fn offering(mut self, line: String) -> Problem {
        if parse_line(&line).is_ok_and(|it| it.is_some()) {
            self.offers.push(line);
        }
        self
    }

    fn in_line(self, number: usize) -> Problem {
        Problem { number, ..self }
    }
}

impl From<Ambiguity> for Problem {
    fn from(Ambiguity { reason, offers }: Ambiguity) -> Problem {
        Problem { offers, ..Problem::new(reason) }
    }
}

/// Returns a row with another command after the row's prompt.
pub fn replace_command(row: &str, command: &str) -> String {
    let (has_prompt, old) = transcript::unwrap(row);
    let prompt = row.rfind(old).filter(|_| has_prompt).map_or("", |start| &row[..start]);
    format!("{prompt}{command}")
}

/// Reads a whole text, and fails with its first problem.
pub fn read(text: &str) -> Result<Paste, Problem> {
    let paste = read_all(text);
    paste.problems.first().cloned().map_or(Ok(paste), Err)
}

/// Reads a whole text, and goes on after a line that has a problem.
pub fn read_all(text: &str) -> Paste {
    let Paste { lines, answers, mut problems } = find_commands(text);
    let mut lines = ambiguity::split_at_semicolons(lines, &mut problems);
    lines.retain_mut(|line| {
        if let Err(problem) = ambiguity::check(&line.text, false) {
            problems.push(Problem { part: line.part, ..problem.in_line(line.number) });
            return false;
        }
        if line.text.contains('\n')
            && let Ok(Some(parsed)) = parse_line(&line.text)
        {
            line.text = parsed.to_string();
        }
        true
    });
    problems.truncate(MAX_PROBLEMS);
    Paste { lines: join_transactions(lines, &mut problems), answers, problems }
}

/// Finds the commands among the prompts and answers of a text.
fn find_commands(text: &str) -> Paste {
    let rows: Vec<&str> = text.lines().collect();
    let (mut rest, mut paste) = (&rows[..], Paste::default());
    let mut context = transcript::Context::default();
    while let Some(row) = rest.split_off_first().filter(|_| paste.problems.len() < MAX_PROBLEMS) {
        let number = rows.len() - rest.len();
        let (has_prompt, line) = transcript::unwrap(row);
        if transcript::is_decoration(line) {
            continue;
        }
        let has_program = programs::is_call(line);
        let commands = match context.is_answer(has_prompt, line.trim()) {
            Ok(true) => {
                paste.answers += 1;
                continue;
            }
            Ok(false) => read_row(row, &mut rest),
            Err(problem) => {
                paste.problems.push(problem.in_line(number));
                continue;
            }
        };
        match commands {
            Ok(commands) => {
                for text in commands {
                    context = transcript::Context::after(&text, has_prompt, has_program);
                    paste.lines.extend((!text.is_empty()).then_some(PastedLine { number, part: 0, text }));
                }
            }
            Err(problem) => {
                context = transcript::Context::after_refusal(has_prompt, has_program);
                let has_no_end = problem.has_no_end;
                paste.problems.push(problem.in_line(number));
                if has_no_end {
                    break;
                }
            }
        }
    }
    paste
}

/// Returns the commands in a row, and in the rows that continue it.
fn read_row(row: &str, rest: &mut &[&str]) -> Result<Vec<String>, Problem> {
    let (has_prompt, line) = transcript::unwrap(row);
    let has_program = programs::is_call(line);
    let commands = match has_program {
        true => read_call(row, rest)?,
        false => vec![join_continued(line, has_prompt, rest)?],
    };
    if has_program || transcript::has_redis_prompt(row) {
        commands.iter().try_for_each(|text| ambiguity::check_unless_deletion(text, true))?;
    }
    Ok(commands)
}

/// Appends the rows that continue a command, after an open quote or bracket, or after a shell's backslash.
fn join_continued(first: &str, has_prompt: bool, rest: &mut &[&str]) -> Result<String, Problem> {
    let mut line = first.to_owned();
    if !is_request(first) {
        return Ok(line.trim().into());
    }
    for _ in 0..MAX_JOINED_LINES {
        let is_open = has_open_value(&line);
        let before_backslash = line.trim_end().strip_suffix(" \\").filter(|_| !is_open && !rest.is_empty());
        if !is_open && before_backslash.is_none() || is_open && is_complete(&line, rest) {
            return Ok(line.trim().into());
        }
        let Some(row) = take_continuation(&line, has_prompt, rest) else { break };
        line = match before_backslash {
            Some(before) => format!("{before} {row}"),
            // A forgotten quote must not swallow the next command.
            None if begins_command(transcript::unwrap(row).1) => break,
            None => format!("{line}\n{row}"),
        };
    }
    Err(Problem::without_end(phrase!("paste.open")))
}

/// Returns whether the open quote or bracket is a letter of a value, as in `SET decade '90s`. If rows follow, it may
/// also begin a value of several rows.
fn is_complete(line: &str, rest: &[&str]) -> bool {
    let last = line.split_whitespace().next_back().unwrap_or_default();
    last.contains(char::is_alphanumeric)
        && !last.contains('"')
        && rest.is_empty()
        && values::ends_with_certain(line)
}

/// Returns the commands in a row that calls a program, and in the rows that continue it.
fn read_call(row: &str, rest: &mut &[&str]) -> Result<Vec<String>, Problem> {
    let (has_prompt, line) = transcript::unwrap(row);
    // A path that ends in a backslash would swallow the next row.
    windows::check(row, line.trim_end().strip_suffix(" \\").unwrap_or(line))?;
    let line = join_shell_rows(line, has_prompt, rest)?;
    windows::check(row, &line)?;
    programs::unwrap(&line)
}

/// Like [`join_continued`], by the shell's rules.
fn join_shell_rows(first: &str, has_prompt: bool, rest: &mut &[&str]) -> Result<String, Problem> {
    let mut line = first.to_owned();
    for _ in 0..MAX_JOINED_LINES {
        let before_backslash = match shell::find_ending(&line) {
            shell::Ending::Complete => return Ok(line),
            shell::Ending::Continued(before) => Some(before),
            shell::Ending::Open => None,
        };
        let Some(row) = take_continuation(&line, has_prompt, rest) else { break };
        line = match before_backslash {
            Some(before) => format!("{before}{row}"),
            None if begins_command(transcript::unwrap(row).1) => break,
            None => format!("{line}\n{row}"),
        };
    }
    Err(Problem::without_end(phrase!("paste.open")))
}

/// Removes the next row, to continue `line`. Returns `None` if there is none, or if the line is too long already.
fn take_continuation<'a>(line: &str, has_prompt: bool, rest: &mut &[&'a str]) -> Option<&'a str> {
    let row = *rest.split_off_first().filter(|_| line.len() <= MAX_JOINED_BYTES)?;
    // A shell prompts for the rest of a command with `>`.
    Some(row.strip_prefix("> ").filter(|_| has_prompt).unwrap_or(row))
}

fn begins_command(line: &str) -> bool {
    programs::is_call(line) || is_request(line) && parse_line(&line.replace(['"', '\''], "")).is_ok()
}

/// Returns whether a line ends within a quotation or a JSON value.
fn has_open_value(line: &str) -> bool {
    // The reader refuses an open double quote, and takes any other open quote or bracket for a letter.
    let words = match text::words(line) {
        Ok(words) => words,
        Err(error) => {
            let (before, fault) = split_at_column(line, error.column);
            return fault.starts_with('"')
                || before.rsplit_once('"').is_some_and(|(before, _)| has_open_value(before));
        }
    };
    let is_open = |word: &Word| {
        let is_literal = word.bytes().first().is_some_and(|first| word.starts_with_unquoted(*first));
        let rest = split_at_column(line, word.span.column).1;
        let has_open_bracket = || rest.matches(['{', '[']).count() > rest.matches(['}', ']']).count();
        is_literal
            && (rest.starts_with(['\'', '‘', '“', '„']) || rest.starts_with(['{', '[']) && has_open_bracket())
    };
    words.iter().any(|word| {
        is_open(word)
            || word
                .split_once(b':')
                .is_some_and(|(field, value)| !field.bytes().is_empty() && is_open(&value))
    })
}

/// Replaces the lines from `MULTI` to `EXEC` by one. Drops those from `MULTI` to `DISCARD`, and a transaction in which
/// any line has a problem.
fn join_transactions(lines: Vec<PastedLine>, problems: &mut Vec<Problem>) -> Vec<PastedLine> {
    let mut joined: Vec<PastedLine> = Vec::new();
    let mut lines = lines.into_iter();
    while let Some(first) = lines.next().filter(|_| problems.len() < MAX_PROBLEMS) {
        let words = request_words(&first.text);
        let Some(multi) = words.first().filter(|it| it.is("multi") && !words.iter().any(|it| it.is("exec")))
        else {
            joined.push(first);
            continue;
        };
        for watch in joined.extract_if(.., |line| first_word(&line.text).eq_ignore_ascii_case("watch")) {
            problems.push(Problem::new(phrase!("paste.watch")).in_line(watch.number));
        }
        let (head, rest) = split_at_column(&first.text, end_of(multi));
        let start = (first.number, first.part);
        let mut end = start;
        let mut later = lines.by_ref().inspect(|line| end = (line.number, line.part));
        let body = read_transaction(PastedLine { text: rest.into(), ..first }, &mut later);
        let mut is_whole = true;
        for problem in problems.iter_mut().filter(|it| (start..=end).contains(&(it.number, it.part))) {
            // A `DEL` in the place of this line wouldn't bring the transaction back.
            problem.deleted_prefix = None;
            problem.reads_values = false;
            problem.transaction_start = Some(first.number);
            is_whole = false;
        }
        match body {
            Ok(Some(body)) if is_whole => joined.push(PastedLine { text: format!("{head} {body}"), ..first }),
            Ok(_) => {}
            Err(problem) => problems.push(Problem { transaction_start: Some(first.number), ..problem }),
        }
    }
    joined
}

/// Returns what follows a `MULTI`, up to the end of the line with its `EXEC`; `None` if the transaction is discarded.
fn read_transaction(
    first: PastedLine,
    rest: &mut impl Iterator<Item = PastedLine>,
) -> Result<Option<String>, Problem> {
    let unfinished = Problem::new(phrase!("paste.multi")).in_line(first.number);
    let mut commands = Vec::new();
    let mut first_error = None;
    for PastedLine { number, text, .. } in [first].into_iter().chain(rest) {
        if first_word(&text).eq_ignore_ascii_case("discard") {
            return Ok(None);
        }
        let words = text::words(&text).unwrap_or_default();
        // In `SET mode exec`, the last word is a value.
        let is_end =
            |word: &&Word| word.is("exec") && (source(&text, word) == "EXEC" || parse_line(&text).is_err());
        let exec = words.iter().find(is_end);
        let (command, end) = exec.map_or((&*text, ""), |exec| split_at_column(&text, exec.span.column));
        match parse_line(command) {
            // It would be printed as a `CAS`, which guards its transaction.
            Ok(Some(_))
                if let [name, .., value] = &request_words(command)[..]
                    && name.is("setnx") =>
            {
                commands.push(split_at_column(command, end_of(value)).0.trim().into());
            }
            Ok(line) => commands.extend(line.map(|line| line.to_string())),
            Err(error) => {
                let reason = error.describe(command);
                first_error = first_error.or(Some(Problem { number, reason, ..Problem::default() }))
            }
        }
        if exec.is_some() {
            return first_error.map_or_else(|| Ok(Some(format!("{} {end}", commands.join("; ")))), Err);
        }
    }
    Err(unfinished)
}

fn first_word(line: &str) -> &str {
    line.split_whitespace().next().unwrap_or_default()
}

/// Returns whether a line begins with a client or with a command of the store.
fn is_request(line: &str) -> bool {
    let words = text::words(first_word(line).trim_end_matches(';')).unwrap_or_default();
    let is_setting =
        first_word(line) == "set" && parse_line(line).is_ok_and(|line| line.is_some_and(|it| it.sets()));
    !is_setting
        && words.first().is_some_and(|word| is_store_command(word) || ask::split_client(word).is_some())
}

fn is_read(line: &str) -> bool {
    matches!(parse_line(line), Ok(Some(Line::Act(Statement::Ask { operation, .. }))) if operation.command.reads_only())
}
