//! Finds the ends of single and typographic quotes, and of JSON values.

/// The position of a text in quotes other than `"…"`.
pub struct Quoted {
    /// The index of the first character inside the quotes.
    pub from: usize,
    /// The index after the last character inside the quotes.
    pub to: usize,
    /// The index after the closing quote.
    pub end: usize,
    /// Whether backslashes are literal.
    pub is_plain: bool,
}

/// Each opening quote with the quotes that may close it. Editors sometimes make only one quote of a pair curly.
const QUOTE_PAIRS: &[(char, &[char])] = &[
    ('"', &['”', '“']),
    ('“', &['”', '"', '“']),
    ('”', &['”', '"']),
    ('„', &['“', '”', '"']),
    ('«', &['»']),
    ('»', &['«', '»']),
    ('\'', &['\'', '’']),
    ('‘', &['’', '\'']),
    ('’', &['’', '\'']),
    ('‚', &['‘', '’']),
];

/// Single quotes, which can also be apostrophes.
const SINGLE_QUOTES: [char; 4] = ['\'', '‘', '’', '‚'];

/// Characters that may follow a closing single quote. A quote followed by a letter is an apostrophe.
const ALLOWED_AFTER_CLOSING_QUOTE: [char; 10] = ['=', ':', ',', '.', ';', '/', '*', ')', ']', '}'];

/// Returns whether a quotation or a JSON value may begin with this character.
pub fn is_opening(c: char) -> bool {
    matches!(c, '{' | '[') || QUOTE_PAIRS.iter().any(|(mark, _)| *mark == c)
}

/// Returns the quotation that starts at `at`, or `None` if none starts there or it is not closed.
pub(crate) fn quotation_at(line: &[char], at: usize) -> Option<Quoted> {
    let opening = line[at];
    let (_, closers) = QUOTE_PAIRS.iter().find(|(mark, _)| *mark == opening)?;
    let is_plain = SINGLE_QUOTES.contains(&opening);
    let ends_word = |index: usize| {
        line.get(index + 1).is_none_or(|c| c.is_whitespace() || ALLOWED_AFTER_CLOSING_QUOTE.contains(c))
    };
    let closes = |index: &usize| {
        closers.contains(&line[*index]) && line[index - 1] != '\\' && (!is_plain || ends_word(*index))
    };
    let end = (at + 1..line.len()).find(closes)?;
    // French puts spaces inside its quotes: « Ada ».
    let is_spaced =
        opening == '«' && end > at + 3 && line[at + 1].is_whitespace() && line[end - 1].is_whitespace();
    let space = usize::from(is_spaced);
    Some(Quoted { from: at + 1 + space, to: end - space, end: end + 1, is_plain })
}

/// Returns the index after the JSON object or array that starts at `at`. `None` if there is none, or if it contains no
/// string.
pub(crate) fn json_end(line: &[char], at: usize) -> Option<usize> {
    let mut open = Vec::new();
    let (mut in_text, mut has_text, mut is_escaped) = (false, false, false);
    if !matches!(line[at], '{' | '[') {
        return None;
    }
    for (index, c) in line.iter().enumerate().skip(at) {
        match c {
            _ if is_escaped => is_escaped = false,
            '\\' if in_text => is_escaped = true,
            '"' => (in_text, has_text) = (!in_text, true),
            _ if in_text => {}
            '{' => open.push('}'),
            '[' => open.push(']'),
            '}' | ']' if open.pop() != Some(*c) => return None,
            '}' | ']' if open.is_empty() => return has_text.then_some(index + 1),
            _ => {}
        }
    }
    None
}
