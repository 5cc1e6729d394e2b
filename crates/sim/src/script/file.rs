//! Parses a script file into lines and cases.
//!
//! Syntax, names and the position of set-up lines are all checked before anything runs. A script with an error is not
//! run.

use std::collections::BTreeSet;

use super::cause::Cause;
use super::conversion::convert_script;
use super::error::{Error, Kind, Span, excerpt};
use super::line::Line;
use super::meanings::{Meanings, find_core};
use super::names::Names;
use super::parse::parse_lines_in;
use super::readings::{Source as LineSource, check_parsed};
use super::text::statement_span;

/// Maximum size of a script.
pub const MAX_SCRIPT_BYTES: usize = 16 << 20;
/// Maximum number of wrapped lines that are joined to one statement.
const MAX_JOINED_LINES: usize = 5;
/// Minimum length of a line that an email program may have wrapped.
const MIN_WRAPPED_LENGTH: usize = 50;
/// Maximum number of errors reported per file.
const MAX_REPORTED_ERRORS: usize = 20;

/// A script that can be run.
#[derive(Clone, Debug)]
pub struct Script {
    /// Its statements in order, comments and empty lines left out.
    pub lines: Vec<Source>,
    pub cases: Vec<Case>,
}

/// A line of a script.
#[derive(Clone, Debug)]
pub struct Source {
    /// Its number in the file, from 1.
    pub number: usize,
    pub text: String,
    /// The parsed line. An error is kept here only if the next line is `expect refused`.
    pub line: Result<Line, Error>,
}

/// One run of a script.
#[derive(Clone, Debug)]
pub struct Case {
    /// The name, or `None` if the file has no `case`.
    pub name: Option<String>,
    /// Indexes into [`Script::lines`]: the lines before the first case, then its own.
    pub lines: Vec<usize>,
}

/// The errors of an invalid script.
#[derive(Clone, Debug)]
pub struct ScriptErrors {
    /// Each error, with the text of its line.
    pub errors: Vec<(Error, String)>,
}

impl Script {
    /// Reads a script. One that an earlier release has stored is [converted](super::conversion).
    ///
    /// # Errors
    /// One for each line that does not parse or names an unknown server or client.
    pub fn parse(text: &str) -> Result<Script, ScriptErrors> {
        Script::parse_in(text, Meanings::of_script(text))
    }

    /// Reads a lesson's script, which may come from a link. It therefore has no [late refusals](super::find_late_refusal).
    ///
    /// # Errors
    /// As for [`parse`](Script::parse).
    pub fn parse_lesson(text: &str) -> Result<Script, ScriptErrors> {
        Script::parse_from(text, Meanings::of_script(text), LineSource::Lesson)
    }

    /// Reads a script whose meanings are known from elsewhere than its comments.
    pub(crate) fn parse_in(text: &str, meanings: Meanings) -> Result<Script, ScriptErrors> {
        Script::parse_from(text, meanings, LineSource::Script)
    }

    fn parse_from(text: &str, meanings: Meanings, origin: LineSource) -> Result<Script, ScriptErrors> {
        let mut errors = Vec::new();
        let mut lines = read(text, meanings, origin, &mut errors);
        if meanings == Meanings::Old {
            convert_script(&mut lines);
        }
        let cases = cases(&lines);
        for case in &cases {
            check(case, &lines, &mut errors);
        }
        if errors.is_empty() { Ok(Script { lines, cases }) } else { Err(ScriptErrors::of(errors)) }
    }
}

impl Source {
    /// Returns whether it is `expect refused`.
    pub fn expects_refusal(&self) -> bool {
        self.line.as_ref().is_ok_and(Line::expects_refusal)
    }

    /// Returns the line with carets under its statement.
    pub fn excerpt(&self) -> String {
        excerpt(self.number, self.span(), &self.text)
    }

    /// Returns the position of the statement within the line.
    pub fn span(&self) -> Span {
        statement_span(&self.text)
    }
}

impl ScriptErrors {
    fn of(mut errors: Vec<(Error, String)>) -> ScriptErrors {
        // The lines before the first case are checked once per case, so remove duplicates.
        let mut seen = BTreeSet::new();
        errors.retain(|(error, _)| seen.insert((error.line, error.column, error.message())));
        errors.sort_by_key(|(error, _)| (error.line, error.column));
        ScriptErrors { errors }
    }

    /// Formats all errors for a terminal.
    pub fn explain(&self, file: &str) -> String {
        let shown =
            self.errors.iter().take(MAX_REPORTED_ERRORS).map(|(error, source)| error.explain(file, source));
        let mut parts: Vec<String> = shown.collect();
        if self.errors.len() > MAX_REPORTED_ERRORS {
            parts.push(format!("… and {} more", self.errors.len() - MAX_REPORTED_ERRORS));
        }
        parts.join("\n")
    }
}

fn read(
    text: &str,
    meanings: Meanings,
    origin: LineSource,
    errors: &mut Vec<(Error, String)>,
) -> Vec<Source> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let is_handwritten = meanings == Meanings::Current && find_core(text).is_none();
    let all: Vec<&str> = text.lines().collect();
    let mut parsed = Vec::new();
    let mut index = 0;
    while index < all.len() {
        let (text, mut statements, taken) = parse_wrapped_line(&all[index..], meanings);
        if is_handwritten {
            statements = statements.and_then(|lines| check_parsed(&text, lines, origin));
        }
        let number = index + 1;
        index += taken;
        let source = |line| Source { number, text: text.clone(), line };
        match statements {
            Ok(lines) => parsed.extend(lines.into_iter().map(|line| source(reject_help(line, &text)))),
            Err(error) => parsed.push(source(Err(error))),
        }
        parsed.iter_mut().rev().take_while(|source| source.number == number).for_each(|source| {
            source.line = source.line.clone().map_err(|error| error.in_line(number));
        });
    }
    let (mut lines, mut rest) = (Vec::new(), parsed.into_iter().peekable());
    while let Some(source) = rest.next() {
        let refusal = rest.peek().is_some_and(Source::expects_refusal);
        match &source.line {
            Err(error) if error.kind == Kind::Form || !refusal => errors.push((error.clone(), source.text)),
            _ => lines.push(source),
        }
    }
    lines
}

/// Parses the first line, joined with the next ones if an email program wrapped it. Also returns the number of lines
/// used.
fn parse_wrapped_line(lines: &[&str], meanings: Meanings) -> (String, Result<Vec<Line>, Error>, usize) {
    let first = parse_lines_in(lines[0], meanings);
    if first.is_err() && lines[0].chars().count() >= MIN_WRAPPED_LENGTH {
        let mut text = lines[0].trim_end().to_owned();
        for (taken, next) in lines.iter().enumerate().skip(1).take(MAX_JOINED_LINES) {
            if next.trim().is_empty() || parse_lines_in(next, meanings).is_ok() {
                break;
            }
            // A quoted email has a `>` at the start of each line.
            text = format!("{text} {}", next.trim_start_matches(|c: char| c == '>' || c.is_whitespace()));
            if let Ok(statements) = parse_lines_in(&text, meanings) {
                return (text, Ok(statements), taken + 1);
            }
        }
    }
    (lines[0].to_owned(), first, 1)
}

fn reject_help(line: Line, text: &str) -> Result<Line, Error> {
    match line {
        Line::Help(_) => Err(Error::new(statement_span(text), "`help` is for a prompt, not for a script")
            .caused_by(Cause::OnlyForPrompt)),
        line => Ok(line),
    }
}

/// Groups lines into cases. The lines before the first `case` belong to all of them.
fn cases(lines: &[Source]) -> Vec<Case> {
    let starts: Vec<usize> =
        (0..lines.len()).filter(|at| matches!(lines[*at].line, Ok(Line::Case(_)))).collect();
    let Some(first) = starts.first() else {
        return vec![Case { name: None, lines: (0..lines.len()).collect() }];
    };
    let ends = starts.iter().skip(1).copied().chain([lines.len()]);
    let case = |(start, end): (&usize, usize)| {
        let Ok(Line::Case(name)) = &lines[*start].line else { unreachable!("a case begins here") };
        Case { name: Some(name.clone()), lines: (0..*first).chain(start + 1..end).collect() }
    };
    starts.iter().zip(ends).map(case).collect()
}

/// Checks that the set-up comes first and that all names exist, unless a refusal is expected.
fn check(case: &Case, lines: &[Source], errors: &mut Vec<(Error, String)>) {
    let all: Vec<&Source> = case.lines.iter().map(|at| &lines[*at]).collect();
    let sets_up =
        |source: &&Source| source.line.as_ref().map_or(true, |line| line.is_set_up() || line.sets());
    let begins = all.iter().take_while(|source| sets_up(source)).count();
    let size = all[..begins].iter().rev().find_map(|source| match source.line {
        Ok(Line::Cluster(size)) => Some(size),
        _ => None,
    });
    let mut names = Names::of_cluster(size.unwrap_or(3));
    for (index, source) in all.iter().enumerate() {
        let Ok(line) = &source.line else { continue };
        let refusal = all.get(index + 1).is_some_and(|next| next.expects_refusal());
        let found = match index > begins && line.is_set_up() {
            true => Err(late_set_up_error(source, line)),
            false if refusal => Ok(()),
            false => names.check(line, &source.text),
        };
        names.learn(line);
        errors.extend(found.err().map(|error| (error.in_line(source.number), source.text.clone())));
    }
}

fn late_set_up_error(source: &Source, line: &Line) -> Error {
    let name = line.to_string();
    let name = name.split(' ').next().unwrap_or_default();
    Error::new(source.span(), format!("`{name}` must come before anything happens in a run"))
        .caused_by(Cause::LateSetUp)
}
