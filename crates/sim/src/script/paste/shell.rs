//! Reads a line that was written for a POSIX shell.
//!
//! The library `shlex` splits words and removes their quotes, but it takes expansions and operators for letters. So this
//! module finds those first, in a *mask* of the line: a copy in which every character that quoting has disarmed is `_`.

use super::{Problem, shorten};
use crate::words::language::phrase;

/// The characters that begin a pipe, a redirection, a background job or a subshell.
const OPERATORS: [char; 6] = ['|', '&', '<', '>', '(', ')'];

/// What blogs turn straight quotes into. A shell takes these for letters.
const TYPOGRAPHIC_QUOTES: [char; 7] = ['“', '”', '„', '‘', '’', '«', '»'];

/// One word of a command.
pub(super) struct ShellWord<'a> {
    pub typed: &'a str,
    /// The word's part of the mask.
    mask: String,
    /// What the program receives, unless the shell expands the word.
    pub value: String,
}

/// How much of a command a shell has got.
pub(super) enum Ending<'a> {
    Complete,
    /// A backslash joins the next row to this text.
    Continued(&'a str),
    /// The next row is inside a quotation.
    Open,
}

/// Returns whether a shell would read on after this line.
pub(super) fn find_ending(line: &str) -> Ending<'_> {
    let is_complete = |line: &str| shlex::split(line).is_some();
    // A copy from a web page may have spaces after the backslash.
    let has_backslash = line.trim_end().strip_suffix(" \\").is_some_and(is_complete);
    let line = if has_backslash { line.trim_end() } else { line };
    match line.strip_suffix('\\') {
        _ if is_complete(line) => Ending::Complete,
        Some(before) if is_complete(before) => Ending::Continued(before),
        Some(_) | None => Ending::Open,
    }
}

/// Splits a line at its semicolons. Also returns its comment, which may be empty.
pub(super) fn split_commands(line: &str) -> (Vec<&str>, &str) {
    let mut commands = Vec::new();
    let mask = mask(line);
    let mut start = 0;
    for part in mask.split(';') {
        commands.push(&line[start..start + part.len()]);
        start += part.len() + 1;
    }
    (commands, &line[mask.len()..])
}

/// Splits one command into its words.
pub(super) fn split_words(command: &str) -> Result<Vec<ShellWord<'_>>, Problem> {
    let mask = mask(command);
    let mut parts = Vec::new();
    let mut start = 0;
    // Web pages put no-break spaces and invisible characters between words, which a shell would keep.
    for part in mask.split_inclusive(char::is_whitespace) {
        let word = part.trim_end().trim_end_matches(['\u{200b}', '\u{2060}', '\u{feff}']);
        if !word.is_empty() {
            parts.push((&command[start..start + word.len()], word));
        }
        start += part.len();
    }
    let typed: Vec<&str> = parts.iter().map(|(typed, _)| *typed).collect();
    let values = shlex::split(&typed.join(" ")).filter(|values| values.len() == parts.len());
    let values = values.ok_or_else(|| Problem::new(phrase!("paste.open")))?;
    let words = parts.into_iter().zip(values);
    Ok(words.map(|((typed, mask), value)| ShellWord { typed, mask: mask.into(), value }).collect())
}

/// Returns the mask of a line, up to its comment. Each character of the line has the same offset in the mask.
fn mask(line: &str) -> String {
    let mut mask = String::new();
    let mut quote = None;
    let mut is_escaped = false;
    for (offset, letter) in line.char_indices() {
        let is_active = match (letter, quote) {
            _ if is_escaped => false,
            (_, Some('\'')) => letter == '\'',
            ('$' | '!', _) => begins_expansion(&line[offset..], quote.is_some()),
            (_, Some(_)) => matches!(letter, '"' | '\\' | '`'),
            (_, None) => true,
        };
        is_escaped = is_active && letter == '\\';
        if !is_active {
            mask.push_str(&"_".repeat(letter.len_utf8()));
            continue;
        }
        if letter == '#' && mask.chars().next_back().is_none_or(|it| it.is_whitespace() || it == ';') {
            break;
        }
        if matches!(letter, '"' | '\'') {
            quote = quote.xor(Some(letter));
        }
        mask.push(letter);
    }
    mask
}

/// Returns whether bash expands the `$` or `!` at the start of a text. `5$` and `"Hello!"` stay as they are.
fn begins_expansion(text: &str, is_quoted: bool) -> bool {
    let Some(next) = text[1..].chars().next() else { return false };
    match next {
        '"' => !is_quoted,
        _ if text.starts_with('!') => !next.is_whitespace() && next != '=',
        '\'' => !is_quoted,
        _ => next.is_ascii_alphanumeric() || "_({[@*#?$!-\\".contains(next),
    }
}

impl ShellWord<'_> {
    pub fn is_quoted(&self) -> bool {
        self.typed != self.value
    }

    pub(crate) fn has_typographic_quote(&self) -> bool {
        self.mask.starts_with(TYPOGRAPHIC_QUOTES)
    }

    /// Returns whether a pipe, a redirection or the like begins in this word.
    pub(crate) fn has_operator(&self) -> bool {
        self.mask.contains(OPERATORS) && !self.mask.contains('$')
    }

    /// Returns whether the word ends the command, so that the words before it are whole.
    pub(crate) fn begins_with_operator(&self) -> bool {
        self.mask.trim_start_matches(['1', '2']).starts_with(OPERATORS)
    }

    /// Refuses a word that a shell would change. `is_pattern` says that a `*` in it is meant for the store.
    pub(crate) fn check_expansions(&self, is_pattern: bool) -> Result<(), Problem> {
        let mask = &self.mask;
        let between = |open, close| Some(mask.split_once(open)?.1.rsplit_once(close)?.0);
        let has_list = between('{', '}').is_some_and(|it| it.contains(',') || it.contains(".."));
        let has_home =
            mask.starts_with('~') || mask.contains("=~") || mask.contains('=') && mask.contains(":~");
        let matches_files = !is_pattern && (mask.contains(['*', '?']) || between('[', ']').is_some());
        // The shell would remove the quotes of `{"a":1}`.
        let is_bare_json = mask.starts_with(['{', '[']) && mask.contains('"');
        let word = shorten(self.typed);
        if mask.contains(['$', '`']) || has_home {
            Err(Problem::new(phrase!("paste.shell", word = word)))
        } else if mask.contains('!') || has_list || matches_files || is_bare_json {
            Err(Problem::new(phrase!("paste.changed", word = word)))
        } else {
            Ok(())
        }
    }

    /// Returns the word as a script writes it. A word that only quotes tell from an option or a remark keeps quotes.
    pub fn print(&self) -> String {
        let is_harmless = |it: char| it.is_alphanumeric() || "_.:/-,*–—".contains(it);
        match self.is_quoted() {
            false if self.value.chars().all(is_harmless) => self.value.clone(),
            false | true => crate::store::text::argument(self.value.as_bytes()),
        }
    }
}
