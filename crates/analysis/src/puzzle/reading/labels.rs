//! Splits each line into a label and the rest, and chooses the names of the servers.

use super::vocabulary::*;
use crate::puzzle::table::{MAX_SERVERS, name};
use crate::words::language::{Phrase, phrase};

/// Longer labels are shortened to their first word.
const MAX_LABEL_LETTERS: usize = 10;

/// A line of the table. It may turn out to be a heading or a caption.
#[derive(Clone)]
pub(super) struct Row {
    /// The whole line, for messages.
    pub line: String,
    /// Empty if there is none.
    pub label: String,
    /// Whether a colon or an equals sign ends the label.
    pub has_colon: bool,
    /// What the row says about its server before the log, such as `term 3` in `S1 (term 3): 1 2`; `None` if nothing.
    pub remark: Option<String>,
    pub rest: String,
}

/// Splits each line into a label and the rest. A log that spans several lines becomes one row, and a line that names
/// several servers becomes one row for each server.
///
/// # Errors
/// If the table has a column for each server instead of a row.
pub(super) fn split_rows(lines: &[String]) -> Result<Vec<Row>, Phrase> {
    let has_numbered_labels = has_numbered_labels(lines);
    let mut rows: Vec<Row> = lines.iter().map(|line| split_label(line, has_numbered_labels)).collect();
    let names_columns = |row: &Row| {
        let names = words(&row.label).filter(|it| is_name(it)).count();
        row.is_bare() && names > 1 && words(&row.label).count() <= names + 2 && !row.label_has("and of")
    };
    if rows.iter().any(names_columns) {
        return Err(phrase!("puzzle.read.columns"));
    }
    move_numbers_to_labels(&mut rows);
    join_continued_rows(&mut rows);
    Ok(rows.into_iter().flat_map(repeat_for_each_name).collect())
}

/// Returns whether `1:` at the start of a line is a label. It isn't if the entries are pairs, like `1:1 2:1`.
fn has_numbered_labels(lines: &[String]) -> bool {
    let numbers: Vec<usize> =
        lines.iter().filter_map(|line| read_number(line.trim().split_once(':')?.0)).collect();
    let are_distinct = (0..numbers.len()).all(|at| !numbers[..at].contains(&numbers[at]));
    let is_numbered = |line: &&String| line.trim().starts_with(|it: char| it.is_ascii_digit());
    let has_pairs = |line: &String| count_pairs(line) > 1 && !line.contains(": ");
    are_distinct && !lines.iter().filter(is_numbered).any(has_pairs)
}

/// Counts the colons directly after a digit.
fn count_pairs(line: &str) -> usize {
    line.match_indices(':').filter(|(at, _)| line[..*at].ends_with(|it: char| it.is_ascii_digit())).count()
}

/// Splits off a label: `S1:`, `log =`, `2)`, or the words before the first term.
fn split_label(whole: &str, has_numbered_labels: bool) -> Row {
    let line = whole.trim_start_matches([' ', '\t', '|', ',', ';', '/']);
    let line = ["- ", "* "]
        .iter()
        .find_map(|it| line.strip_prefix(it).filter(|rest| rest.starts_with(char::is_alphanumeric)))
        .filter(|rest| !is_among(rest.trim(), DOWN_WORDS)) // That dash is an empty log, not a bullet.
        .unwrap_or(line);
    let after_number = line.trim_start_matches(|it: char| it.is_ascii_digit());
    let is_numbered = after_number.len() < line.len()
        && ([": ", ") ", ". "].iter().any(|it| after_number.starts_with(it))
            || has_numbered_labels && after_number.starts_with(':'));
    let end = match is_numbered {
        true => line.len() - after_number.len() + 1,
        false => find_label_sign(line).map_or_else(|| find_end_of_words(line), |sign| sign + 1),
    };
    let label = words(&line[..end]).collect::<Vec<_>>().join(" ");
    let rest = if end > 0 { line[end..].trim_start_matches([')', ']']) } else { line };
    let mut row = Row {
        line: whole.into(),
        label: label.trim_end_matches([':', '=', '.', ' ']).into(),
        has_colon: line[..end].ends_with([':', '=']),
        remark: None,
        rest: rest.into(),
    };
    row.skip_state_before_log();
    row
}

/// Returns the offset of the colon or equals sign that ends the line's label. Returns `None` if there is no such sign
/// outside brackets, or if the first one is part of an entry, as in `S1 1:1 2:1`.
fn find_label_sign(line: &str) -> Option<usize> {
    let (sign, ..) = with_depth(line).find(|(_, letter, depth)| *depth == 0 && ":=".contains(*letter))?;
    let outside: String =
        with_depth(&line[..sign]).map(|(_, letter, depth)| if depth == 0 { letter } else { ' ' }).collect();
    let (first, before): (&str, Vec<&str>) = (words(&line[..sign]).next()?, words(&outside).collect());
    let is_tight = !line[sign + 1..].starts_with([' ', '\t', '[']) && sign + 1 < line.len();
    let is_complete = is_name(first) || is_letter(first) && first != "S" || is_among(first, LEADER_WORDS);
    let is_number = |at: usize| read_term(before[at]).is_some() && !is_among(before[at - 1], TERM_WORDS);
    let is_label = match ((1..before.len()).filter(|at| is_number(*at)).count(), &before[..]) {
        (_, [only]) if *only == first => first.starts_with(char::is_alphabetic) || !is_content(first),
        _ if is_content(first) => false,
        (0, [.., key]) if is_tight && line.contains(' ') => {
            ![TERM_WORDS, INDEX_WORDS, STATE_WORDS].iter().any(|it| is_among(key, it))
        }
        (0, _) => true,
        (1, [.., last]) => {
            !is_complete && (!is_tight || read_number(last).is_some() && count_pairs(line) == 1)
        }
        _ => false,
    };
    is_label.then_some(sign)
}

/// Returns the offset at which the label ends in a line like `leader 1 1 2`, where no colon marks the end. The label is
/// then the words before the log. Returns 0 if there are none.
fn find_end_of_words(line: &str) -> usize {
    let end_of = |word: &str| word.as_ptr() as usize - line.as_ptr() as usize + word.len();
    let is_bracketed_name = line.starts_with('[') && words(line).next().is_some_and(is_name);
    let list = line.find(['[', '{']).filter(|_| !is_bracketed_name).unwrap_or(line.len());
    let end = words(&line[..list]).take_while(|word| !is_content(word)).last().map_or(0, end_of);
    // The number in "leader for term 8" belongs to the label.
    match line[..end].ends_with(" term") || line[..end].ends_with("(term") {
        true => words(&line[end..]).next().map_or(end, end_of),
        false => end,
    }
}

/// Completes labels such as `Server 1` without a colon, if the numbers after the same word count up.
fn move_numbers_to_labels(rows: &mut [Row]) {
    let first_number = |row: &Row| {
        read_number(
            row.rest
                .strip_prefix(' ')
                .filter(|_| !row.has_colon)?
                .split([' ', '\t', '|', ',', ';'])
                .next()?,
        )
    };
    let labels: Vec<String> = rows.iter().map(|row| row.label.clone()).filter(|it| !it.is_empty()).collect();
    for word in labels {
        let mut alike: Vec<&mut Row> =
            rows.iter_mut().filter(|row| row.label == word && first_number(row).is_some()).collect();
        if counts_up(&alike.iter().filter_map(|row| first_number(row)).collect::<Vec<_>>()) {
            alike.iter_mut().for_each(|row| row.move_number_to_label());
        }
    }
}

/// Joins the lines of a log that spans several. Text copied from a PDF has each cell on a line of its own, and slides
/// put the terms under the server's name.
fn join_continued_rows(rows: &mut Vec<Row>) {
    let is_continuation = |row: &Row| {
        row.label.is_empty() || is_among(&row.label, TERM_WORDS) || is_among(&row.label, LOG_WORDS)
    };
    let is_heading =
        |row: &Row| is_heading_label(&row.label) && row.numbers().is_some_and(|it| !it.is_empty());
    let logs: Vec<&Row> = rows.iter().filter(|row| !is_heading(row)).collect();
    let is_continued = |pair: &&[&Row]| {
        pair[0].is_bare() && pair[0].series().is_some() && is_continuation(pair[1]) && !pair[1].is_bare()
    };
    if logs.windows(2).filter(is_continued).count() < 2 {
        return;
    }
    let mut last_log: Option<usize> = None;
    for row in std::mem::take(rows) {
        match last_log.filter(|_| is_continuation(&row)) {
            Some(at) => rows[at].rest += &format!(" {}", row.rest),
            None => {
                last_log = if is_heading(&row) { last_log } else { Some(rows.len()) };
                rows.push(row);
            }
        }
    }
}

/// Gives each server of `S1, S2: 1 2` or `S1-S3: 1 2` a row of its own.
fn repeat_for_each_name(row: Row) -> Vec<Row> {
    let split = |name: &str| {
        let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
        Some((stem.to_string(), read_number(&name[stem.len()..])?))
    };
    let expand = |word: &str| {
        let (first, last) = word.split_once('-').or(word.split_once("..")).unwrap_or((word, word));
        let ((stem, first), (_, last)) = (split(first).filter(|_| is_name(first))?, split(last)?);
        Some((first..=last).take(MAX_SERVERS + 1).map(|number| format!("{stem}{number}")).collect::<Vec<_>>())
    };
    let parts = row.label.split([' ', '/', '&', '+', '和']).filter(|it| !["", "and", "y"].contains(it));
    match parts.map(expand).collect::<Option<Vec<_>>>().map(|names| names.concat()) {
        Some(names) if names.len() > 1 => {
            names.into_iter().map(|label| Row { label, ..row.clone() }).collect()
        }
        Some(_) | None => vec![row],
    }
}

impl Row {
    /// Returns whether the row has a label and nothing else.
    pub fn is_bare(&self) -> bool {
        !self.label.is_empty() && words(&self.rest).next().is_none() && !self.rest.contains('[')
    }

    pub(crate) fn label_has(&self, list: &str) -> bool {
        self.label.split(|it: char| !it.is_alphanumeric()).any(|word| is_among(word, list))
    }

    /// Returns the row's series: the pattern that its label shares with similar labels. The series is `s` for S1,
    /// `server` for Server 1, `a` for any single letter, `1` for any number, and empty for a row without a label.
    /// Returns `None` for a name like `Alice`, which ends in neither a number nor a single letter.
    pub fn series(&self) -> Option<String> {
        let name = self.name_words();
        match name.last() {
            None => Some(String::new()),
            Some(only) if name.len() == 1 && is_letter(only) => Some("a".into()),
            Some(only) if name.len() == 1 && read_number(only).is_some() => Some("1".into()),
            Some(last) if is_letter(last) || last.ends_with(char::is_numeric) => {
                Some(name[0].trim_end_matches(char::is_numeric).to_lowercase())
            }
            Some(_) => None,
        }
    }

    /// Returns the words of the label that name the server. The name ends with the first number or single letter, so
    /// `Server 1 (leader)` gives `Server` and `1`.
    pub(crate) fn name_words(&self) -> Vec<&str> {
        let mut words = self.label_words();
        let is_last = |it: &&str| it.ends_with(char::is_numeric) || it.len() == 1 && words[0] != "S";
        words.truncate(words.iter().position(is_last).map_or(words.len(), |at| at + 1));
        words
    }

    fn label_words(&self) -> Vec<&str> {
        let words = self.label.split(|it: char| !it.is_alphanumeric());
        words.filter(|word| !word.is_empty() && !is_among(word, DOWN_WORDS)).collect()
    }

    /// Returns the numbers after the label; `None` if there is anything else.
    pub fn numbers(&self) -> Option<Vec<usize>> {
        words(&self.rest).map(|word| read_number(word.strip_prefix('#').unwrap_or(word))).collect()
    }

    /// Returns whether one space between the terms is more than twice as wide as another. The user may have meant the
    /// wide space as a gap in the log.
    pub(crate) fn has_wide_space(&self) -> bool {
        let spaces = self.rest.trim().split(|it| it != ' ').map(str::len).filter(|n| *n > 0);
        !self.rest.contains(CELL_ENDS)
            && words(&self.rest).all(|it| read_term(it).is_some())
            && spaces.clone().min().zip(spaces.max()).is_some_and(|(least, most)| most > 2 * least)
    }

    pub(crate) fn move_number_to_label(&mut self) {
        let start = self.rest.trim_start();
        let rest = start.trim_start_matches(|it: char| it.is_ascii_digit());
        self.label = format!("{} {}", self.label, &start[..start.len() - rest.len()]).trim().into();
        self.rest = rest.into();
    }

    /// Moves the state in `S1 (term 3): 1 2` or `S1: term=3, log=[1, 2]` to the remark.
    fn skip_state_before_log(&mut self) {
        let extra = self.label_words().split_off(self.name_words().len());
        let is_plain = |word: &&str| [LOG_WORDS, FOLLOWER_WORDS, "s"].iter().any(|it| is_among(word, it));
        let says_more = !extra.iter().all(is_plain) && !self.label_has(LEADER_WORDS);
        let mut remark = if says_more { extra.join(" ") } else { String::new() };
        let lower = self.rest.to_ascii_lowercase();
        let key =
            ["log=", "log:", "log =", "log ["].iter().find_map(|key| Some((lower.find(key)?, key.len())));
        if let Some((at, length)) = key.filter(|(at, _)| !self.rest[..*at].contains(['←', '#', '['])) {
            remark += &format!(" {}", self.rest[..at].trim_start_matches([' ', '{', '(']));
            let log = &self.rest[at + length - usize::from(lower[at..].starts_with("log ["))..];
            self.rest = log.into();
        }
        self.remark = Some(remark).filter(|it| words(it).next().is_some());
    }
}

pub(super) fn is_heading_label(label: &str) -> bool {
    label.split([' ', '\\', '/', '_']).any(|it| is_among(it, INDEX_WORDS)) || is_among(label, SERVER_WORDS)
}

/// Returns a short label for each row, of letters and digits only. The list is empty if the labels are S1, S2 and so on.
/// Returns `None` if two labels are the same.
pub(super) fn choose_labels(rows: &[Row]) -> Option<Vec<String>> {
    let shorten = |(server, row): (usize, &Row)| {
        let words = row.name_words();
        let whole = words.join(" ");
        let short = if whole.chars().count() > MAX_LABEL_LETTERS { words[0] } else { &whole };
        let short: String = short.chars().take(MAX_LABEL_LETTERS).collect();
        let is_plain = short.is_empty()
            || short.replace(' ', "").eq_ignore_ascii_case(&name(server))
            || is_heading_label(&short)
            || is_among(&short, TERM_WORDS);
        if is_plain { name(server) } else { short }
    };
    let labels: Vec<String> = rows.iter().enumerate().map(shorten).collect();
    let is_plain = labels.iter().enumerate().all(|(server, label)| *label == name(server));
    (0..labels.len())
        .all(|at| !labels[..at].contains(&labels[at]))
        .then(|| if is_plain { Vec::new() } else { labels })
}
