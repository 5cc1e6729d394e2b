//! Tells the commands in a tutorial from its prompts, answers and Markdown.

use super::{Problem, first_word, greetings, is_read, is_request, programs};
use crate::script::parse::parse_lines;
use crate::words::language::phrase;

/// The beginnings of redis-cli's answers that name their type.
const TYPED_ANSWERS: [&str; 7] = ["(integer)", "(nil)", "(error)", "(empty", "(double)", "(true)", "(false)"];

/// What the latest command says about the lines after it. By default, nothing is an answer.
#[derive(Default)]
pub(super) struct Context {
    follows_command: bool,
    has_prompt: bool,
    /// Whether the command began with `etcdctl` or `redis-cli`.
    has_program: bool,
    /// Whether the answer may contain stored values, which can look like anything.
    has_values: bool,
}

impl Context {
    pub fn after(command: &str, has_prompt: bool, has_program: bool) -> Context {
        let returns_value =
            ["exec", "getset", "getdel"].iter().any(|it| first_word(command).eq_ignore_ascii_case(it));
        Context {
            follows_command: true,
            has_prompt,
            has_program,
            has_values: returns_value || is_read(command) || greetings::answer(command).is_some(),
        }
    }

    /// Returns the context after a line that was refused, whose answer could be anything.
    pub(crate) fn after_refusal(has_prompt: bool, has_program: bool) -> Context {
        Context { follows_command: true, has_prompt, has_program, has_values: true }
    }

    /// Returns whether a line is an answer. Fails if it could just as well be a command.
    pub fn is_answer(&self, has_prompt: bool, line: &str) -> Result<bool, Problem> {
        let is_status = ["OK", "QUEUED", "PONG"].contains(&line)
            || TYPED_ANSWERS.iter().any(|it| line.starts_with(it))
            || line.starts_with("etcdctl version:");
        let is_value = line.starts_with('"') || line == "nil";
        let is_number = line.parse::<i64>().is_ok();
        if self.follows_command && is_status || self.has_values && (is_value || is_number) {
            return Ok(true);
        }
        if has_prompt || programs::is_call(line) {
            return Ok(false);
        }
        if !(self.has_prompt || self.has_program && self.has_values) {
            return Ok(self.has_program && is_number);
        }
        // One word after a read is a key or a value, even if it is `heal` or `list`.
        let may_be_command = line.contains(' ') || !self.has_values;
        match may_be_command
            && (parse_lines(line).is_ok_and(|it| !it.is_empty()) || !self.has_values && is_request(line))
        {
            true => Err(Problem::new(phrase!("paste.answer"))),
            false => Ok(true),
        }
    }
}

/// Returns whether a line is empty, a comment, a fence around code, or a shell's setting for etcdctl.
pub(super) fn is_decoration(line: &str) -> bool {
    line.trim().is_empty()
        || ["#", "//", "```", "~~~", "export ETCDCTL_"].iter().any(|it| line.starts_with(it))
}

/// Strips prompts, a list's bullet or number, and backticks. Also returns whether there was a prompt.
pub(super) fn unwrap(row: &str) -> (bool, &str) {
    let (mut has_prompt, mut line) = (false, row);
    loop {
        line =
            line.trim_start_matches(|it: char| it.is_whitespace() || matches!(it, '\u{feff}' | '\u{200b}'));
        if let Some(rest) = strip_prompt(line) {
            (has_prompt, line) = (true, rest);
        } else if let Some(rest) = strip_bullet(line).or_else(|| strip_backticks(line)) {
            line = rest;
        } else {
            return (has_prompt, line);
        }
    }
}

/// Returns whether a row begins with the prompt of `redis-cli`, such as `127.0.0.1:6379>` or `redis>`.
pub(super) fn has_redis_prompt(row: &str) -> bool {
    let (has_prompt, _) = unwrap(row);
    let Some((prompt, _)) = row.trim_start().split_once('>').filter(|_| has_prompt) else { return false };
    let has_port = prompt.split_once(':').is_some_and(|(_, port)| port.starts_with(char::is_numeric));
    let name = prompt.strip_prefix("redis ").unwrap_or(prompt);
    !name.contains(' ') && (has_port || ["redis", "valkey", "redis-cli"].contains(&name))
}

/// Strips `>`, `$`, `127.0.0.1:6379(TX)>`, `redis 127.0.0.1:6379>`, `ada@host:~$` or `[root@host ~]#`.
fn strip_prompt(line: &str) -> Option<&str> {
    let line = ["redis ", "modified ", "PS "].iter().find_map(|name| line.strip_prefix(name)).unwrap_or(line);
    let word = first_word(line);
    if word.starts_with('[') && word.contains('@') {
        return line.split_once(']')?.1.strip_prefix(['$', '#']);
    }
    if ["$", "%", "❯", "›"].contains(&word) || word.contains('@') && word.ends_with(['$', '#']) {
        return Some(&line[word.len()..]);
    }
    // The folder in a Windows prompt may have spaces.
    let (name, _) = if word.get(1..3) == Some(":\\") && !programs::is_call(line) { line } else { word }
        .split_once('>')?;
    (!name.contains(['"', '<', '`', '=', '#', '{']) && !name.ends_with('-')).then(|| &line[name.len() + 1..])
}

fn strip_bullet(line: &str) -> Option<&str> {
    let (word, rest) = line.split_once(' ')?;
    let is_number = word.strip_suffix(['.', ')']).is_some_and(|number| number.parse::<u16>().is_ok());
    (is_number || ["-", "*", "•", "–"].contains(&word)).then_some(rest)
}

fn strip_backticks(line: &str) -> Option<&str> {
    let code = line.trim_start_matches('`');
    let marks = Some(&line[..line.len() - code.len()]).filter(|marks| !marks.is_empty())?;
    code.trim_end().trim_end_matches(['.', ',']).strip_suffix(marks).filter(|code| !code.contains(marks))
}
