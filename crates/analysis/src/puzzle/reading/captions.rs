//! Separates the rows that hold logs from captions, headings and lines about other state, such as `commitIndex`.
//!
//! No list of words covers every language, so the labels are also compared with each other. Labels of one pattern, such
//! as S1, S2 and S3, form a *series*, and the rows of the largest series are taken as logs. Any other row is judged by
//! its shape. If such a row is skipped, or is kept although it may not be a log, the table gets a note.

use super::labels::{Row, is_heading_label};
use super::vocabulary::*;
use crate::puzzle::table::MAX_TERM;
use crate::words::language::{Phrase, phrase};

/// A label with at least this many words may be a title rather than a server's name.
const MIN_TITLE_WORDS: usize = 3;
/// In a row with a single number, a label of at least this length is taken as a word (`Quorum: 3`), not as a server's
/// name (`L: 3`).
const MIN_WORD_BYTES: usize = 4;

/// What becomes of a row.
enum Verdict {
    Log,
    /// The row is kept as a log, with a note that it may be a caption.
    DoubtfulLog,
    Heading,
    Caption,
}

/// Returns the rows that hold logs.
///
/// # Errors
/// If the text has several tables.
pub(super) fn keep_logs(mut rows: Vec<Row>, notes: &mut Vec<Phrase>) -> Result<Vec<Row>, Phrase> {
    let is_state = |row: &mut Row| is_among(&row.label.replace([' ', '_'], ""), STATE_WORDS);
    notes.extend(
        rows.extract_if(.., is_state).map(|row| phrase!("puzzle.read.state", word = quote(&row.label))),
    );
    attach_commands(&mut rows);
    skip_labelled_headings(&mut rows, notes);
    read_lone_words_as_entries(&mut rows);
    let verdicts: Vec<Verdict> = rows.iter().enumerate().map(|(at, _)| judge(&rows, at)).collect();
    let mut logs = Vec::new();
    for (row, verdict) in rows.into_iter().zip(verdicts) {
        let word = quote(&row.line);
        match verdict {
            Verdict::Log => logs.push(row),
            Verdict::DoubtfulLog => {
                notes.push(phrase!("puzzle.read.maybe_caption", word = word));
                logs.push(row);
            }
            Verdict::Heading if row.label.is_empty() => {
                notes.extend([phrase!("puzzle.read.heading")].into_iter().chain(describe_numbering(&row)));
            }
            Verdict::Heading => {
                notes.extend(
                    [phrase!("puzzle.read.indexes", word = word)].into_iter().chain(describe_numbering(&row)),
                );
            }
            Verdict::Caption => notes.push(phrase!("puzzle.read.caption", word = word)),
        }
    }
    skip_unlabelled_heading(&mut logs, notes);
    let is_repeated = |at: &usize| {
        logs[*at].series().is_some_and(|it| !it.is_empty())
            && logs[..*at].iter().any(|it| it.label == logs[*at].label)
    };
    match (0..logs.len()).filter(is_repeated).collect::<Vec<_>>()[..] {
        [first, _, ..] => Err(phrase!("puzzle.read.tables", s = quote(&logs[first].label))),
        _ => Ok(logs),
    }
}

/// Merges each row of commands into the row of terms above it. Figure 6 of the Raft paper shows logs in this way.
fn attach_commands(rows: &mut Vec<Row>) {
    rows.dedup_by(|below, row| {
        let (terms, commands): (Vec<&str>, Vec<&str>) =
            (words(&row.rest).collect(), words(&below.rest).collect());
        let are_commands = is_among(&below.label, COMMAND_WORDS)
            || below.label.is_empty()
                && commands.iter().all(|it| it.starts_with(char::is_alphabetic) && it.contains('←'));
        let fits = are_commands && terms.len() == commands.len() && count_terms(&row.rest) == terms.len();
        if fits && !terms.is_empty() {
            row.rest = terms
                .iter()
                .zip(commands)
                .map(|(term, command)| format!(" ({term}, command={command})"))
                .collect();
        }
        fits && are_commands && !below.is_bare() && words(&below.rest).next().is_some()
    });
}

/// Removes the rows like `index 1 2 3`, wherever they are.
fn skip_labelled_headings(rows: &mut Vec<Row>, notes: &mut Vec<Phrase>) {
    let is_heading = |row: &Row| {
        let is_alone = row.is_bare() && !row.label.contains(' ');
        // `S1 entries: 1 2` is a log.
        let names_server = row.label.split(' ').any(|word| word.ends_with(char::is_numeric));
        is_heading_label(&row.label)
            && !names_server
            && (is_alone || row.numbers().is_some_and(|it| counts_up(&it) || it == [1]))
    };
    let Some(at) = rows.iter().position(is_heading).filter(|_| !rows.iter().all(is_heading)) else { return };
    notes.extend(describe_numbering(&rows[at]));
    // Under "Server", a column that counts up holds labels.
    let first_number = |row: &Row| read_number(words(&row.rest).next().filter(|_| row.label.is_empty())?);
    let column: Vec<usize> = rows[at + 1..].iter().map_while(first_number).collect();
    if rows[at].label_has(SERVER_WORDS) && counts_up(&column) {
        rows[at + 1..][..column.len()].iter_mut().for_each(Row::move_number_to_label);
    }
    rows.retain(|row| !is_heading(row));
}

fn describe_numbering(heading: &Row) -> Option<Phrase> {
    let first = *heading.numbers()?.first().filter(|first| **first != 1)?;
    Some(phrase!("puzzle.read.renumbered", first = first))
}

/// If no log has a label, turns each row that is a single word into an entry. The word is then reported as a mistake,
/// instead of being read as the label of an empty log. Words at the top stay as they are if at least two rows follow,
/// because they are probably titles.
fn read_lone_words_as_entries(rows: &mut [Row]) {
    if rows.iter().all(|row| row.label.is_empty() || row.is_bare()) {
        let titles = rows.iter().take_while(|row| row.is_bare()).count();
        let titles = if rows.len() > titles + 1 { titles } else { 0 };
        let is_lone_word =
            |row: &&mut Row| row.series().is_none() && !row.label.contains(' ') && !row.has_colon;
        for row in rows[titles..].iter_mut().filter(is_lone_word) {
            row.rest = std::mem::take(&mut row.label);
        }
    }
}

/// Returns the series (see `Row::series`) that the largest number of rows belong to, such as `s` for S1, S2 and S3.
/// Returns `None` if no two rows belong to the same series.
fn find_series(rows: &[Row]) -> Option<String> {
    let all: Vec<String> = rows.iter().filter(|row| !has_caption_word(row)).filter_map(Row::series).collect();
    let count = |series: &String| all.iter().filter(|it| *it == series).count();
    // Rows without a label form the empty series. Any other series wins over it, even with only two rows.
    let series = all.iter().filter(|it| count(it) > 1).max_by_key(|it| (!it.is_empty(), count(it)));
    series.cloned()
}

fn has_caption_word(row: &Row) -> bool {
    row.name_words()
        .first()
        .is_some_and(|word| is_among(word.trim_end_matches(char::is_numeric), CAPTION_WORDS))
}

fn judge(rows: &[Row], at: usize) -> Verdict {
    let (row, series) = (&rows[at], find_series(rows));
    let others = || rows.iter().enumerate().filter(|(nth, _)| *nth != at).map(|(_, row)| row);
    let lacks_colon =
        !row.has_colon && rows.len() > 2 && others().all(|it| it.has_colon || has_caption_word(it));
    let is_title = words(&row.label).count() >= MIN_TITLE_WORDS && !has_role(row) && row.series().is_none();
    let is_row_of_terms = is_among(&row.label, TERM_WORDS) && series.is_none() && !row.is_bare();
    match series {
        Some(_) if row.series() == series && !has_caption_word(row) => Verdict::Log,
        _ if is_row_of_terms && (row.has_colon || count_terms(&row.rest) > 1) => Verdict::Log,
        _ if has_caption_word(row) || is_title && rows.len() > 1 => Verdict::Caption,
        Some(series) => judge_outsider(row, &series, lacks_first_member(rows, &series)),
        None if lacks_colon => judge_outsider(row, "?", false),
        None if row.is_bare() && at == 0 && rows.len() > 1 && !has_role(row) => {
            if row.label_has(LOG_WORDS) {
                Verdict::Caption
            } else {
                Verdict::DoubtfulLog
            }
        }
        None if at == 0 && !row.label.is_empty() && row.series().is_none() && may_be_heading(rows) => {
            Verdict::DoubtfulLog
        }
        None => Verdict::Log,
    }
}

fn has_role(row: &Row) -> bool {
    row.label_has(LEADER_WORDS) || row.label_has(FOLLOWER_WORDS)
}

/// Returns whether the first label of a series ends in 2 or B, as in S2, S3. A row outside the series, such as `Alice`,
/// is then probably the first server.
fn lacks_first_member(rows: &[Row], series: &str) -> bool {
    let first = rows.iter().find(|row| row.series().as_deref() == Some(series));
    first.and_then(|row| row.name_words().pop()).is_some_and(|word| word.ends_with(['2', 'b', 'B']))
}

/// Decides whether a row outside the table's series is a log, a heading or a caption. `has_vacancy` is true if the
/// series lacks its first member (S2 and S3 without S1), so that this row may be the missing server.
fn judge_outsider(row: &Row, series: &str, has_vacancy: bool) -> Verdict {
    let is_too_high = |word: &str| {
        let digits = word.split(|it: char| !it.is_ascii_digit()).next().unwrap_or_default();
        read_number(digits).is_some_and(|number| number > MAX_TERM)
            || word.matches(['/', '-', '.']).count() > 1
    };
    let begins_like_log = row.rest.contains('[')
        || words(&row.rest).next().is_some_and(|word| is_content(word) && !is_too_high(word));
    let is_prose = words(&row.rest).filter(|word| !is_content(word)).count() > usize::from(row.has_colon);
    // `L:` may be a leader, but `i:` is an index.
    let is_initial = row.has_colon && is_letter(&row.label) && row.label != "i";
    let is_server_among_unlabelled = series.is_empty() && (row.has_colon || row.series().is_some());
    let numbers = row.numbers().unwrap_or_default();
    let is_word = !row.has_colon || row.series().is_none() && row.label.len() >= MIN_WORD_BYTES;
    if has_role(row) && (begins_like_log || row.is_bare() && row.name_words().len() == 1) {
        Verdict::Log
    } else if !begins_like_log || is_prose && (!row.has_colon || row.series().is_none()) {
        Verdict::Caption
    } else if is_server_among_unlabelled && row.series().is_some() {
        Verdict::Log
    } else if is_server_among_unlabelled || is_initial || has_vacancy && !row.label.is_empty() {
        Verdict::DoubtfulLog
    } else if counts_up(&numbers) && (numbers[0] <= 1 || row.label.is_empty()) {
        Verdict::Heading
    } else if numbers.len() == 1 && is_word && !row.label.is_empty() {
        Verdict::Caption
    } else {
        Verdict::DoubtfulLog
    }
}

/// Returns whether the first row may be a heading of indexes: it counts 1, 2, 3 and so on, and no other row is longer.
fn may_be_heading(rows: &[Row]) -> bool {
    let indexes = rows[0].numbers().unwrap_or_default();
    let covers_all = rows[1..].iter().all(|row| count_terms(&row.rest) <= indexes.len());
    rows.len() > 1
        && counts_up(&indexes)
        && indexes[0] == 1
        && indexes.len() > 2
        && covers_all
        && !has_role(&rows[0])
}

/// Removes the first row if it is a heading of indexes without a label. That is assumed if its numbers count up, and
/// either they begin with 0 or all other rows have labels.
fn skip_unlabelled_heading(rows: &mut Vec<Row>, notes: &mut Vec<Phrase>) {
    let [first, others @ ..] = &rows[..] else { return };
    let indexes = first.numbers().unwrap_or_default();
    if others.is_empty() || !first.label.is_empty() || !counts_up(&indexes) {
        return;
    }
    if indexes[0] > 0 && others.iter().any(|row| row.label.is_empty()) {
        return notes.extend(may_be_heading(rows).then(|| phrase!("puzzle.read.maybe_heading")));
    }
    notes.extend([phrase!("puzzle.read.heading")].into_iter().chain(describe_numbering(first)));
    rows.remove(0);
}
