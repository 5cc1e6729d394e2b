//! Reads a table of logs as people type it, or paste it from slides, Markdown or a spreadsheet.
//!
//! The text is split into rows, and each row into a label and the rest. A guess about its meaning becomes a note in the table,
//! and a word that isn't understood is an error, so that nobody gets the answer to another table unawares.

use super::table::{Log, MAX_ENTRIES, MAX_SERVERS, MAX_TERM, Table, name};
use crate::words::language::{Phrase, phrase};

const MAX_TEXT_BYTES: usize = 10_000;
/// Longer words are shortened in messages, and longer labels to their first word.
const MAX_QUOTED_LETTERS: usize = 24;
const MAX_LABEL_LETTERS: usize = 10;
/// The number of words from which a label without a log is a title.
const MIN_TITLE_WORDS: usize = 3;

/// The words that mark a row as a heading. Those of the second list name the column of labels.
const INDEX_WORDS: [&str; 14] = [
    "index",
    "indexes",
    "indices",
    "idx",
    "logindex",
    "entry",
    "entries",
    "slot",
    "position",
    "pos",
    "#",
    "índice",
    "索引",
    "日志索引",
];
const COLUMN_WORDS: [&str; 7] = ["server", "servers", "node", "nodes", "peer", "servidor", "服务器"];
const EMPTY_WORDS: [&str; 4] = ["-", "none", "empty", "∅"];
/// The labels of lines that hold other state than a log, without their spaces.
const STATE_WORDS: [&str; 6] =
    ["commitindex", "lastapplied", "nextindex", "matchindex", "currentterm", "votedfor"];
const LEADER_WORDS: [&str; 4] = ["leader", "líder", "领导者", "领导人"];
const DOWN_WORDS: [&str; 5] = ["down", "crashed", "caído", "崩溃", "已崩溃"];

const CELL_ENDS: [char; 4] = ['\t', '|', ',', ';'];

/// A line, or a part of one between slashes.
struct Row {
    /// Empty if there is none.
    label: String,
    rest: String,
}

impl Table {
    /// Reads one log from each line, or between slashes.
    ///
    /// # Errors
    /// A message that names the word that isn't understood, or the limit that is exceeded.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn read(text: &str) -> Result<Table, Phrase> {
        if text.len() > MAX_TEXT_BYTES {
            return Err(phrase!("puzzle.read.long", servers = MAX_SERVERS, entries = MAX_ENTRIES));
        }
        let mut table = Table::default();
        let mut rows = split_rows(&normalise(text))?;
        let is_state = |row: &mut Row| is_among(&row.label.replace([' ', '_'], ""), &STATE_WORDS);
        let skipped = rows
            .extract_if(.., is_state)
            .last()
            .map(|row| phrase!("puzzle.read.state", word = quote(&row.label)));
        table.notes = skipped.iter().chain(&skip_heading(&mut rows)).map(Phrase::to_string).collect();
        match rows.len() {
            0 => return Err(phrase!("puzzle.read.nothing")),
            1..=MAX_SERVERS => {}
            n => return Err(phrase!("puzzle.read.servers", n = n, max = MAX_SERVERS)),
        }
        // Blank cells at the start of every row are indentation, not gaps.
        let count_blanks =
            |row: &Row| cells(&row.rest).position(|cell| words(cell).any(|it| read_term(it).is_some()));
        let indent = rows.iter().filter_map(count_blanks).min().unwrap_or(0);
        table.labels = choose_labels(&rows).unwrap_or_else(|| {
            table.notes.push(phrase!("puzzle.read.same_labels").to_string());
            Vec::new()
        });
        rows.iter().try_for_each(|row| table.add_row(row, indent))?;
        if rows.len() == 1 {
            (table.logs, table.labels) = (vec![table.logs.remove(0), Log::new(), Log::new()], Vec::new());
            table.unknown.extend([1, 2]);
            table.notes.push(phrase!("puzzle.read.single").to_string());
        }
        Ok(table)
    }

    fn add_row(&mut self, row: &Row, indent: usize) -> Result<(), Phrase> {
        let (server, mut log) = (self.logs.len(), Log::new());
        let s = self.name(server);
        if row.rest.split([')', ']']).filter(|group| count_terms(group) > 1).count() > 1 {
            return Err(phrase!("puzzle.read.pairs", s = s));
        }
        for (nth, cell) in cells(&row.rest).enumerate() {
            let is_blank =
                words(cell).all(|word| word == "-") && !cell.contains(['[', ']', '(', ')', '{', '}']);
            if is_blank {
                log.extend((nth >= indent).then_some(0));
                continue;
            }
            for word in words(cell) {
                match read_term(word) {
                    Some((0, _)) => return Err(phrase!("puzzle.read.zero", s = s)),
                    Some((term, _)) if term > MAX_TERM => {
                        return Err(phrase!("puzzle.read.term", s = s, word = quote(word), max = MAX_TERM));
                    }
                    Some((term, count)) => log.extend(vec![term; count.min(MAX_ENTRIES + 1)]),
                    None if word == "_" || word == "-" && !log.is_empty() => log.push(0),
                    None if word == "?" => self.unknown.push(server),
                    None if is_among(word, &EMPTY_WORDS) || is_among(word, &DOWN_WORDS) => {}
                    None if word.trim_matches('←').contains('←') => {} // Figure 6 writes commands this way.
                    None => return Err(phrase!("puzzle.read.word", s = s, word = quote(word))),
                }
            }
        }
        log.truncate(log.iter().rposition(|term| *term > 0).map_or(0, |last| last + 1));
        if log.len() > MAX_ENTRIES {
            return Err(phrase!("puzzle.read.entries", s = s, max = MAX_ENTRIES));
        }
        if self.unknown.contains(&server) && !log.is_empty() {
            return Err(phrase!("puzzle.read.partly_unknown", s = s));
        }
        self.unknown.dedup();
        self.down.extend(
            words(&row.label).chain(words(&row.rest)).any(|it| is_among(it, &DOWN_WORDS)).then_some(server),
        );
        self.logs.push(log);
        self.notes.extend(row.describe_ignored_parts(&s).map(|note| note.to_string()));
        Ok(())
    }
}

/// Replaces full-width and typographic characters by ASCII, and removes Markdown's emphasis.
fn normalise(text: &str) -> String {
    let plain = |letter: char| match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(letter as u32 - 0xfee0),
        '\r' | '\u{b}' | '\u{c}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        '│' | '┃' | '║' => Some('|'),
        '\u{2010}'..='\u{2015}' | '−' | '\u{2500}'..='\u{257f}' => Some('-'),
        '→' => Some(' '),
        '、' => Some(','),
        '×' => Some('*'),
        '【' | '「' | '⟨' | '〈' | '<' => Some('['),
        '】' | '」' | '⟩' | '〉' | '>' => Some(']'),
        '`' | '"' | '•' | '。' | '\u{200b}'..='\u{200f}' | '\u{feff}' => None,
        '\t' | '\n' => Some(letter),
        _ => Some(if letter.is_whitespace() { ' ' } else { letter }),
    };
    let lines = text
        .split_inclusive('\n')
        .filter(|line| line.trim().strip_prefix("```").is_none_or(|it| it.contains(' ')));
    let text = lines.flat_map(str::chars).filter_map(plain).collect::<String>().replace("**", "");
    // Several logs in one line, as programs print them or as a sentence has them.
    let counts: Vec<usize> = text.split([']', ';']).map(count_terms).filter(|count| *count > 0).collect();
    let is_one_line =
        !text.trim().contains(['\n', '/']) && counts.len() > 1 && counts.iter().any(|count| *count > 1);
    match is_one_line || text.trim_start().starts_with("[[") {
        true => text.replace("],", "]").replace(']', "]\n").replace(';', "\n"),
        false => text,
    }
}

/// Returns the rows that hold a log or a heading.
fn split_rows(text: &str) -> Result<Vec<Row>, Phrase> {
    let is_rule = |line: &str| {
        line.chars().all(|it| "-+=|: \t".contains(it))
            && ["---", "==", "|-", "+-", ":-"].iter().any(|it| line.contains(it))
    };
    let is_blank = |line: &str| words(line).next().is_none() && !line.replace(' ', "").contains("[]");
    let lines = text.split(['\n', '/']).filter(|line| !is_blank(line) && !is_rule(line));
    let mut rows: Vec<Row> = lines.map(split_label).collect();
    let is_bare = |row: &Row| !row.label.is_empty() && words(&row.rest).next().is_none();
    let count_names = |row: &Row| {
        words(&row.label)
            .filter(|it| it.starts_with(char::is_alphabetic) && it.ends_with(char::is_numeric))
            .count()
    };
    if rows.iter().any(|row| is_bare(row) && count_names(row) > 1) {
        return Err(phrase!("puzzle.read.columns"));
    }
    // A PDF gives each cell a line of its own.
    if rows.windows(2).filter(|pair| is_bare(&pair[0]) && pair[1].label.is_empty()).count() > 1 {
        rows.dedup_by(|next, row| {
            next.label.is_empty() && {
                row.rest += &format!(" {}", next.rest);
                true
            }
        });
    }
    let is_title = |row: &Row| {
        words(&row.label).count() >= MIN_TITLE_WORDS
            || is_heading_label(&row.label)
            || is_among(&row.label, &["log", "logs"])
    };
    let titles = rows.iter().take_while(|row| is_bare(row) && is_title(row)).count();
    rows.drain(..titles);
    move_numbers_to_labels(&mut rows);
    // A lone word among logs without labels is a mistake, not the label of an empty log.
    if rows.iter().all(|row| row.label.is_empty() || is_bare(row)) {
        for row in rows.iter_mut().filter(|row| !row.label.is_empty() && count_names(row) == 0) {
            row.rest = std::mem::take(&mut row.label);
        }
    }
    Ok(rows)
}

/// Splits off a label: `S1:`, `log =`, `2)`, or the words before the first term.
fn split_label(line: &str) -> Row {
    let line = line.trim_start_matches([' ', '\t', '|']);
    let line = ["- ", "* "]
        .iter()
        .find_map(|it| line.strip_prefix(it).filter(|rest| rest.starts_with(char::is_alphanumeric)))
        .filter(|rest| !is_among(rest.trim(), &DOWN_WORDS)) // That dash is an empty log, not a bullet.
        .unwrap_or(line);
    let after_number = line.trim_start_matches(|it: char| it.is_ascii_digit());
    let is_numbered =
        after_number.len() < line.len() && [":", ") ", ". "].iter().any(|it| after_number.starts_with(it));
    let is_content = |word: &&str| {
        let is_name = word.starts_with(|it: char| it.is_alphabetic() || "#\\:=".contains(it));
        !is_name || read_term(word).is_some() || is_among(word, &EMPTY_WORDS) || is_among(word, &DOWN_WORDS)
    };
    let offset = |word: &str| word.as_ptr() as usize - line.as_ptr() as usize;
    let mut end = match (line.find([':', '=']), words(line).next()) {
        _ if is_numbered => line.len() - after_number.len() + 1,
        (Some(colon), Some(first)) if !is_content(&first) || offset(first) + first.len() == colon + 1 => {
            colon + 1
        }
        _ => words(line)
            .take_while(|word| !is_content(word))
            .last()
            .map_or(0, |last| offset(last) + last.len()),
    };
    // The number in "leader for term 8" belongs to the label.
    if line[..end].ends_with(" term") {
        end = words(&line[end..]).next().map_or(end, |number| offset(number) + number.len());
    }
    let label = words(&line[..end]).collect::<Vec<_>>().join(" ");
    let rest = if end > 0 { line[end..].trim_start_matches([')', ']']) } else { line };
    Row { label: label.trim_end_matches([':', '=', '.', ' ']).into(), rest: rest.into() }
}

/// Completes labels such as `Server 1` without a colon, if the numbers after the same word count up.
fn move_numbers_to_labels(rows: &mut [Row]) {
    let first_number =
        |row: &Row| row.rest.strip_prefix(' ')?.split([' ', '\t', '|', ',']).next()?.parse::<usize>().ok();
    for word in rows
        .iter()
        .map(|row| row.label.clone())
        .filter(|it| !it.is_empty())
        .take(MAX_SERVERS + 1)
        .collect::<Vec<_>>()
    {
        let mut alike: Vec<&mut Row> =
            rows.iter_mut().filter(|row| row.label == word && first_number(row).is_some()).collect();
        if counts_up(&alike.iter().filter_map(|row| first_number(row)).collect::<Vec<_>>()) {
            alike.iter_mut().for_each(|row| row.move_number_to_label());
        }
    }
}

impl Row {
    /// Returns notes on what the row seems to say but the table ignores: that the server leads, a gap written as
    /// spaces, or that it is down with a log that isn't given. `s` is the server's name.
    fn describe_ignored_parts(&self, s: &str) -> impl Iterator<Item = Phrase> + use<> {
        let has_no_log = words(&self.rest).all(|it| is_among(it, &DOWN_WORDS));
        let has = |list| words(&self.label).chain(words(&self.rest)).any(|it| is_among(it, list));
        let spaces = self.rest.trim().split(|it| it != ' ').map(str::len).filter(|n| *n > 0);
        let has_hole = !self.rest.contains(CELL_ENDS)
            && words(&self.rest).all(|it| read_term(it).is_some())
            && spaces.clone().min().zip(spaces.max()).is_some_and(|(least, most)| most > 2 * least);
        [
            (has_no_log && has(&DOWN_WORDS[..])).then(|| phrase!("puzzle.read.down", s = s)),
            has(&LEADER_WORDS[..]).then(|| phrase!("puzzle.read.leader", s = s)),
            has_hole.then(|| phrase!("puzzle.read.spaces", s = s)),
        ]
        .into_iter()
        .flatten()
    }

    fn move_number_to_label(&mut self) {
        let start = self.rest.trim_start();
        let rest = start.trim_start_matches(|it: char| it.is_ascii_digit());
        self.label = format!("{} {}", self.label, &start[..start.len() - rest.len()]).trim().into();
        self.rest = rest.into();
    }

    /// Returns the numbers after the label; `None` if there is anything else.
    fn numbers(&self) -> Option<Vec<usize>> {
        words(&self.rest).map(|word| word.parse().ok()).collect()
    }
}

/// Removes a row of indexes above or below the logs, and returns the notes about it.
fn skip_heading(rows: &mut Vec<Row>) -> Vec<Phrase> {
    if rows
        .last()
        .is_some_and(|row| is_heading_label(&row.label) && counts_up(&row.numbers().unwrap_or_default()))
    {
        rows.rotate_right(1);
    }
    let [first, others @ ..] = &mut rows[..] else { return Vec::new() };
    let indexes = first.numbers().unwrap_or_default();
    let is_labelled = is_heading_label(&first.label) && (counts_up(&indexes) || indexes == [1]);
    if others.is_empty() || !(is_labelled || first.label.is_empty() && counts_up(&indexes)) {
        return Vec::new();
    }
    if !is_labelled && indexes[0] > 0 && others.iter().any(|row| row.label.is_empty()) {
        let covers_all = others.iter().all(|row| words(&row.rest).count() <= indexes.len());
        return Vec::from_iter(
            (indexes[0] == 1 && indexes.len() > 2 && covers_all)
                .then(|| phrase!("puzzle.read.maybe_heading")),
        );
    }
    // Under "Server", a column that counts up holds labels.
    let column: Vec<usize> = others
        .iter()
        .filter(|row| row.label.is_empty())
        .filter_map(|row| words(&row.rest).next()?.parse().ok())
        .collect();
    if words(&first.label).any(|it| is_among(it, &COLUMN_WORDS))
        && column.len() == others.len()
        && counts_up(&column)
    {
        others.iter_mut().for_each(Row::move_number_to_label);
    }
    rows.remove(0);
    let renumbered = (indexes[0] != 1).then(|| phrase!("puzzle.read.renumbered", first = indexes[0]));
    (!is_labelled).then(|| phrase!("puzzle.read.heading")).into_iter().chain(renumbered).collect()
}

fn is_heading_label(label: &str) -> bool {
    let mut parts = label.split([' ', '\\', '_']);
    parts.any(|it| is_among(it, &INDEX_WORDS)) || is_among(label, &COLUMN_WORDS)
}

/// Returns a short label for each row, of letters and digits only, or none if they are S1, S2 and so on. Returns `None` if
/// two are the same.
fn choose_labels(rows: &[Row]) -> Option<Vec<String>> {
    let shorten = |(server, row): (usize, &Row)| {
        let is_word = |word: &&str| !word.is_empty() && !is_among(word, &DOWN_WORDS);
        let words: Vec<&str> = row.label.split(|it: char| !it.is_alphanumeric()).filter(is_word).collect();
        // A number or a lone letter ends the name: "Server 1 (leader)".
        let end =
            words.iter().position(|it| it.ends_with(char::is_numeric) || it.len() == 1 && words[0] != "S");
        let whole = words[..end.map_or(words.len(), |at| at + 1)].join(" ");
        let short = if whole.chars().count() > MAX_LABEL_LETTERS { words[0] } else { &whole };
        let short: String = short.chars().take(MAX_LABEL_LETTERS).collect();
        let is_plain =
            short.is_empty() || short.eq_ignore_ascii_case(&name(server)) || is_heading_label(&short);
        if is_plain { name(server) } else { short }
    };
    let labels: Vec<String> = rows.iter().enumerate().map(shorten).collect();
    let is_plain = labels.iter().enumerate().all(|(server, label)| *label == name(server));
    (0..labels.len())
        .all(|at| !labels[..at].contains(&labels[at]))
        .then(|| if is_plain { Vec::new() } else { labels })
}

/// Splits a row after its label into cells. The first separator only ends the label.
fn cells(rest: &str) -> impl Iterator<Item = &str> {
    let rest = rest.trim_start_matches(' ');
    rest.strip_prefix(CELL_ENDS).unwrap_or(rest).split(CELL_ENDS)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| CELL_ENDS.contains(&it) || " []{}()".contains(it)).filter(|word| !word.is_empty())
}

/// Parses `2`, `t2` or `2*4` into a term and a number of entries.
fn read_term(word: &str) -> Option<(usize, usize)> {
    let number = |digits: &str| {
        (!digits.is_empty() && digits.bytes().all(|it| it.is_ascii_digit()))
            .then(|| digits.parse().unwrap_or(usize::MAX))
    };
    let word = word.strip_suffix('.').unwrap_or(word);
    let (term, count) = word.split_once('*').unwrap_or((word, "1"));
    Some((number(term.strip_prefix(['t', 'T']).unwrap_or(term))?, number(count)?))
}

fn count_terms(text: &str) -> usize {
    words(text).filter_map(read_term).count()
}

fn counts_up(numbers: &[usize]) -> bool {
    numbers.len() > 1 && numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]))
}

fn is_among(word: &str, list: &[&str]) -> bool {
    list.contains(&word.to_lowercase().as_str())
}

/// Shortens a word for a message, and removes what a terminal would act on.
fn quote(word: &str) -> String {
    let mut letters = word.chars().map(|it| if it.is_control() { char::REPLACEMENT_CHARACTER } else { it });
    letters.by_ref().take(MAX_QUOTED_LETTERS).collect::<String>() + letters.next().map_or("", |_| "…")
}
