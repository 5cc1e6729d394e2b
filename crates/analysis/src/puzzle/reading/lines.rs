//! Removes a text's markup, and splits the text into lines with at most one log each.

use super::vocabulary::*;

/// Markup and signs of several characters, each with what replaces it.
const REPLACEMENTS: [(&str, &str); 17] = [
    ("<br>", " "),
    ("<br/>", " "),
    ("<--", "←"),
    ("<-", "←"),
    (":=", "←"),
    ("-->", "→"),
    ("->", "→"),
    ("=>", "→"),
    ("**", ""),
    ("no-op", "noop"),
    ("No-op", "noop"),
    ("\\hline", ""),
    ("\\leftarrow", "←"),
    ("\\gets", "←"),
    ("(empty log)", "-"),
    ("empty log", "-"),
    ("no entries", "-"),
];

/// Rewrites the terms that begin with another letter than `t`, such as the Spanish `m2`. A word like `m2:` at the start
/// of a line is a server's label, and stays.
pub(super) fn replace_term_letter(text: &str, letter: char) -> String {
    let mut replaced = String::new();
    for line in text.split_inclusive('\n') {
        for (nth, piece) in line.split_inclusive(|it: char| !it.is_alphanumeric()).enumerate() {
            let word = piece.trim_end_matches(|it: char| !it.is_alphanumeric());
            let is_label = nth == 0 && piece.ends_with(':');
            if word.strip_prefix(letter).and_then(read_number).is_some() && !is_label {
                replaced.push('t');
                replaced += &piece[letter.len_utf8()..];
            } else {
                replaced += piece;
            }
        }
    }
    replaced
}

/// Splits a text into lines with at most one log each. Drops blank lines and horizontal rules such as `|---|---|`.
pub(super) fn split(text: &str) -> Vec<String> {
    let text = join_open_brackets(&normalise(text));
    let lines: Vec<&str> = text.split('\n').filter(|line| has_content(line)).collect();
    let parts = match lines[..] {
        [only] => split_only_line(only.trim_matches(' ')),
        _ => lines
            .into_iter()
            .flat_map(|line| split_at_labels(line, false))
            .flat_map(split_at_wide_slashes)
            .collect(),
    };
    parts.into_iter().filter(|line| has_content(line)).map(String::from).collect()
}

fn has_content(line: &str) -> bool {
    let is_rule = line.chars().all(|it| "-+=|: \t".contains(it))
        && ["---", "==", "|-", "+-", ":-"].iter().any(|it| line.contains(it));
    !is_rule && (words(line).next().is_some() || line.replace([' ', '{', '}'], "").contains("[]"))
}

/// Replaces full-width and typographic characters by ASCII, and removes quotes and the markup of Markdown and LaTeX.
fn normalise(text: &str) -> String {
    let plain = |letter: char| match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(letter as u32 - 0xfee0),
        '₀'..='₉' => char::from_digit(letter as u32 - '₀' as u32, 10),
        '\r' | '\u{b}' | '\u{c}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        '│' | '┃' | '║' => Some('|'),
        '\u{2010}'..='\u{2015}' | '−' | '\u{2500}'..='\u{257f}' => Some('-'),
        '⟵' | '⬅' | '⇐' => Some('←'),
        '、' => Some(','),
        '×' => Some('*'),
        '【' | '「' => Some('['),
        '】' | '」' => Some(']'),
        '“' | '”' => Some('"'),
        '`' | '$' | '•' | '。' | '\u{200b}'..='\u{200f}' | '\u{fe0f}' | '\u{feff}' => None,
        '\t' | '\n' => Some(letter),
        _ => Some(if letter.is_whitespace() { ' ' } else { letter }),
    };
    let lines = text.split_inclusive(['\n', '\r']).filter(|line| !is_fence(line));
    let text: String = lines.flat_map(str::chars).filter_map(plain).collect();
    let text = REPLACEMENTS.iter().fold(text, |text, (from, to)| text.replace(from, to));
    // A spreadsheet may export 2 as 2.0.
    let decimals = text.split('.').skip(1).filter(|rest| rest.starts_with(|it: char| it.is_ascii_digit()));
    let is_zero =
        |rest: &str| rest.strip_prefix('0').is_some_and(|it| !it.starts_with(|it: char| it.is_ascii_digit()));
    let text = if { decimals }.all(is_zero) { text.replace(".0", "") } else { text };
    let is_markup =
        |line: &&str| ["\\begin{", "\\end{", "sep="].iter().any(|start| line.trim().starts_with(start));
    text.split('\n').filter(|line| !is_markup(line)).map(normalise_line).collect::<Vec<_>>().join("\n")
}

/// Returns whether a line opens or closes a block of code in Markdown. It may name a language, such as `text`.
fn is_fence(line: &str) -> bool {
    let line = line.trim();
    let language = line.trim_start_matches(['`', '~']);
    line.len() - language.len() >= 3 && language.trim_start().chars().all(char::is_alphabetic)
}

fn normalise_line(line: &str) -> String {
    let line = line.strip_prefix("> ").unwrap_or(line);
    let is_latex = line.contains("\\\\") || line.matches(" & ").count() > 1;
    let line = if is_latex { line.replace("\\\\", "").replace('&', "|") } else { line.into() };
    // Python prints single quotes around keys, as in `{'S1': [1]}`. Other lines keep their single quotes, because `2'`
    // means an entry of term 2 that differs from the entry `2`.
    let line = if line.contains("':") { line.replace('\'', "") } else { line };
    // A comma between quotes doesn't end a cell.
    let unquote =
        |(nth, part): (usize, &str)| if nth % 2 == 1 { part.replace(',', " ") } else { part.into() };
    let line: String = line.split('"').enumerate().map(unquote).collect();
    let to_parentheses = |part: &str| part.replace(['<', '⟨', '〈'], "(").replace(['>', '⟩', '〉'], ")");
    line.split(GO_NIL).map(to_parentheses).collect::<Vec<_>>().join(GO_NIL)
}

/// Joins the lines of a bracketed list that spans several lines, as in formatted JSON. Returns the text unchanged if
/// its brackets are unbalanced.
fn join_open_brackets(text: &str) -> String {
    if text.matches(OPENING).count() != text.matches(CLOSING).count() {
        return text.into();
    }
    with_depth(text)
        .map(|(_, letter, depth)| if letter == '\n' && depth > 0 { ' ' } else { letter })
        .collect()
}

/// Splits a table that is written on a single line into its logs. Such tables come from links (`1,1/1,2`), from
/// programs (`[[1, 1], [1, 2]]`) and from sentences.
fn split_only_line(line: &str) -> Vec<&str> {
    let inside = strip_brackets(line);
    let slashes = split_outside_brackets(line, |at, letter| letter == '/' && !is_in_comment_sign(line, at));
    let labelled = split_at_labels(line, true);
    let is_list_of_logs = |inside: &&str| inside.trim_start().starts_with('[');
    if slashes.len() > 1 && !line.contains(' ') {
        slashes
    } else if labelled.len() > 1 {
        labelled.into_iter().flat_map(split_at_wide_slashes).collect()
    } else if slashes.len() > 1 {
        slashes
    } else if line.starts_with('[') && line.contains("][") && line.contains("] [") {
        // Each entry has its brackets, and spaces separate the logs.
        split_outside_brackets(line, |_, letter| letter == ' ')
    } else if let Some(logs) = inside.filter(is_list_of_logs) {
        split_after_lists(logs)
    } else {
        let has_long_log = |parts: &Vec<&str>| parts.len() > 1 && parts.iter().any(|it| count_terms(it) > 1);
        let at = |end| split_outside_brackets(line, move |_, letter| letter == end);
        // After a label, `[1,1] [2,1]` are the entries of one log.
        let lists = Some(split_after_lists(line)).filter(|parts| {
            line.starts_with('[')
                || parts.iter().all(|it| !it.trim_start_matches([' ', ',']).starts_with('['))
        });
        [at(';'), at('|')].into_iter().chain(lists).find(has_long_log).unwrap_or_else(|| vec![line])
    }
}

/// Returns whether a slash is one of the two that begin a comment.
fn is_in_comment_sign(line: &str, at: usize) -> bool {
    let start = line[..at].trim_end_matches('/').len();
    line[start..]
        .strip_prefix("//")
        .is_some_and(|comment| comment.trim_start().starts_with(char::is_alphabetic))
}

/// Returns what is between the brackets that enclose a whole text; `None` if none do.
fn strip_brackets(text: &str) -> Option<&str> {
    let inside = text.trim().strip_prefix(OPENING)?.strip_suffix(CLOSING)?;
    (with_depth(text.trim()).filter(|(.., depth)| *depth == 0).count() == 2).then_some(inside)
}

/// Splits a text like `[1, 2], [1]` into its lists, by cutting after each list except the last.
fn split_after_lists(text: &str) -> Vec<&str> {
    let ends = with_depth(text)
        .filter(|&(at, letter, depth)| (letter, depth) == (']', 0) && text[at..].contains('['));
    let starts = ends.map(|(at, ..)| at + 1).collect::<Vec<_>>();
    split_at(text, &starts).into_iter().map(|part| part.trim_start_matches([' ', ',', ';'])).collect()
}

fn split_at<'a>(text: &'a str, starts: &[usize]) -> Vec<&'a str> {
    let bounds: Vec<usize> = [&[0], starts, &[text.len()]].concat();
    bounds.windows(2).map(|pair| &text[pair[0]..pair[1]]).collect()
}

/// Splits a line at each slash that has a space on both sides. Other slashes join the parts of an entry, as in `1/x←3`.
fn split_at_wide_slashes(line: &str) -> Vec<&str> {
    let line = line.trim_end_matches([' ', '/']);
    split_outside_brackets(line, |at, _| line[at..].starts_with("/ ") && line[..at].ends_with(' '))
}

/// A word that may be a label: `S1:`, `Server 2`, `(b)` or `leader:`.
struct Name<'a> {
    start: usize,
    end: usize,
    /// The letters before the name's number, such as `S` in `S1`. Empty for a single letter like `(b)` or `b:`, and
    /// `None` for any other word without a number.
    stem: Option<&'a str>,
    has_colon: bool,
    is_before_log: bool,
}

/// Splits a line that has several labels before each label, as in `S1: 1 2 S2: 1`. The labels must be alike, such as S1
/// and S2. If the line is the whole table, labels that end in a colon may also differ, such as `leader:` and `S2:`.
fn split_at_labels(whole: &str, is_whole_table: bool) -> Vec<&str> {
    let line = strip_brackets(whole).unwrap_or(whole);
    let names = find_names(line);
    let Some(first) = names.iter().find(|it| it.is_before_log && (it.has_colon || it.stem.is_some())) else {
        return vec![whole];
    };
    let is_after_label = names.iter().any(|it| it.has_colon && it.start < first.start);
    let is_in_log = (count_terms(&line[..first.start]) > 0 || is_after_label) && !first.has_colon;
    let is_label = |name: &&Name| {
        let is_alike = name.stem.is_some() && name.stem == first.stem && name.has_colon == first.has_colon;
        name.is_before_log && (is_alike || is_whole_table && name.has_colon && first.has_colon)
    };
    // In `S1, S2: 1 2`, the label begins at S1.
    let start_of = |label: &Name| {
        let is_joined = |name: &Name, start: usize| {
            name.stem.is_some() && words(&line[name.end..start]).all(|it| ["-", "&", "and"].contains(&it))
        };
        let earlier = names.iter().rev().filter(|name| name.end <= label.start && !name.has_colon);
        earlier.fold(label.start, |start, name| if is_joined(name, start) { name.start } else { start })
    };
    let mut starts: Vec<usize> = names.iter().filter(is_label).map(start_of).collect();
    starts.dedup();
    if starts.len() < 2 || is_in_log || !starts.is_sorted() { vec![whole] } else { split_at(line, &starts) }
}

fn find_names(line: &str) -> Vec<Name<'_>> {
    let end = line.find(" ← ").or(line.find(" # ")).or(line.find("//")).unwrap_or(line.len());
    let is_start = |&(at, _, depth): &(usize, char, usize)| {
        depth == 0 && line[..at].chars().next_back().is_none_or(|before| " \t|,;/])-".contains(before))
    };
    with_depth(&line[..end]).filter(is_start).filter_map(|(at, ..)| read_name(line, at)).collect()
}

fn read_name(line: &str, start: usize) -> Option<Name<'_>> {
    let inside = line[start..].strip_prefix('(');
    let text = inside.unwrap_or(&line[start..]);
    let after_word = text.trim_start_matches(char::is_alphabetic);
    let word = &text[..text.len() - after_word.len()];
    let number = after_word.strip_prefix(' ').filter(|_| is_among(word, SERVER_WORDS)).unwrap_or(after_word);
    let after = number.trim_start_matches(|it: char| it.is_ascii_digit());
    let has_number = after.len() < number.len();
    let after = if inside.is_some() { after.strip_prefix(')')? } else { after };
    let has_colon = after.starts_with(':');
    let is_key =
        [TERM_WORDS, INDEX_WORDS, COMMAND_WORDS, LOG_WORDS, "t i"].iter().any(|it| is_among(word, it));
    if word.is_empty() || is_key {
        return None;
    }
    let log = after.trim_start_matches([':', '=', '→', ' ']);
    let is_lone_letter = is_letter(word) && (inside.is_some() || has_colon);
    Some(Name {
        start,
        end: line.len() - after.len(),
        stem: if has_number { Some(word) } else { is_lone_letter.then_some("") },
        has_colon,
        is_before_log: !after.starts_with('-')
            && (log.starts_with('[')
                || words(log).next().map_or(has_colon, |word| is_content(word) && !word.starts_with('&'))),
    })
}

#[cfg(test)]
mod tests {
    use super::replace_term_letter;

    #[test]
    fn terms_are_read_with_the_letter_of_any_language() {
        let replace = |text| replace_term_letter(text, 'm');
        assert_eq!(replace("S1: m1 m1 m2\n[m1,m12*2]\nm1"), "S1: t1 t1 t2\n[t1,t12*2]\nt1");
        assert_eq!(replace("m1: m2:x←3\nm2: mem1 m 1 m1x"), "m1: t2:x←3\nm2: mem1 m 1 m1x");
    }
}
