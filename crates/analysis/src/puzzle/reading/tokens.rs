//! Splits what follows a label into numbers, commands, other words and brackets.

use super::vocabulary::*;

/// The maximum nesting of brackets. An opening bracket beyond this depth is skipped.
const MAX_DEPTH: usize = 4;
/// The verbs that begin a command, each with the number of its arguments.
const VERBS: [(&str, usize); 4] =
    [("set put write append", 2), ("get read del delete incr", 1), ("cas", 3), (NO_OP_WORDS, 0)];

/// The smallest part of an entry.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Field<'a> {
    /// A number that may be a term or an index.
    Number(usize),
    /// A term and the number of entries that have it. `t2` and `term=2` are `Term(2, 1)`, and `2*4` is `Term(2, 4)`.
    Term(usize, usize),
    /// `#2` or `index=2`.
    Index(usize),
    /// A command, without spaces and with ← for any kind of assignment.
    Command(String),
    Word(&'a str),
    CellEnd,
    /// An opening bracket, and the pieces between it and the closing bracket.
    Group(char, Vec<Piece<'a>>),
}

/// Fields without a space between them, such as `1:x←3`.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Piece<'a> {
    pub fields: Vec<Field<'a>>,
    pub text: &'a str,
    /// The text from the start of this piece to the end of the row.
    pub tail: &'a str,
}

impl<'a> Piece<'a> {
    /// Returns the opening bracket and the pieces inside, if this piece is exactly one `Field::Group`; otherwise
    /// `None`.
    pub fn group(&self) -> Option<(char, &[Piece<'a>])> {
        if let [Field::Group(bracket, inside)] = &self.fields[..] { Some((*bracket, inside)) } else { None }
    }

    /// Returns the piece's fields, with each `Field::Group` replaced by the fields inside it, and without
    /// `Field::CellEnd`.
    pub fn flatten(&self) -> Vec<&Field<'a>> {
        let mut all = Vec::new();
        for field in &self.fields {
            match field {
                Field::Group(_, inside) => all.extend(inside.iter().flat_map(Piece::flatten)),
                Field::CellEnd => {}
                other => all.push(other),
            }
        }
        all
    }

    pub fn has_term(&self) -> bool {
        self.flatten().iter().any(|field| matches!(field, Field::Number(_) | Field::Term(..)))
    }
}

/// Returns a row's pieces, and the remark after a sign such as `←` or `//`, which is empty if there is none.
pub(super) fn split(row: &str) -> (Vec<Piece<'_>>, &str) {
    let mut reader = Reader { rest: row };
    (reader.read_pieces(0), reader.rest)
}

struct Reader<'a> {
    rest: &'a str,
}

impl<'a> Reader<'a> {
    /// Reads up to a closing bracket, a remark or the end.
    fn read_pieces(&mut self, depth: usize) -> Vec<Piece<'a>> {
        let mut pieces = Vec::new();
        loop {
            self.rest = self.rest.trim_start_matches([' ', '→']);
            if self.rest.is_empty() || self.is_at_remark() {
                return pieces;
            }
            if let Some(rest) = self.rest.strip_prefix(CLOSING) {
                self.rest = rest;
                if depth > 0 {
                    return pieces;
                }
            } else if let Some(rest) = self.rest.strip_prefix(OPENING).filter(|_| depth == MAX_DEPTH) {
                self.rest = rest;
            } else {
                pieces.push(self.read_piece(depth));
            }
        }
    }

    fn is_at_remark(&self) -> bool {
        let is_before_words = |sign: &str| {
            self.rest.strip_prefix(sign).is_some_and(|it| !it.starts_with(|it: char| it.is_ascii_digit()))
        };
        self.rest.starts_with(['←', '%'])
            || self.rest.starts_with("//")
            || is_before_words("#") && !SPREADSHEET_ERRORS.iter().any(|error| self.rest.starts_with(error))
            || is_before_words("-- ")
    }

    fn read_piece(&mut self, depth: usize) -> Piece<'a> {
        let tail = self.rest;
        let mut fields = vec![self.read_field(depth)];
        while !matches!(fields.last(), Some(Field::CellEnd)) && self.skip_joint(&fields, depth) {
            fields.push(self.read_field(depth));
        }
        Piece { fields, text: &tail[..tail.len() - self.rest.len()], tail }
    }

    /// Returns whether another field follows in the same piece as `fields`. If a sign joins the two, such as the colon
    /// in `1:x←3`, skips that sign.
    fn skip_joint(&mut self, fields: &[Field], depth: usize) -> bool {
        let is_start =
            |text: &str| text.starts_with(|it: char| it.is_alphanumeric() || it == '#' || it == '<');
        let is_bracket = |text: &str| text.starts_with(OPENING) && depth < MAX_DEPTH;
        let is_after_group = matches!(fields.last(), Some(Field::Group(..)));
        let loose =
            self.rest.trim_start_matches(' ').strip_prefix([':', '@']).map(|it| it.trim_start_matches(' '));
        let tight =
            self.rest.strip_prefix(['/', '-', '.', '=', '_']).filter(|_| fields != [Field::Word("-")]);
        match loose.or(tight).filter(|next| is_start(next) || is_bracket(next)) {
            Some(next) => self.rest = next,
            None if is_after_group => return false,
            None => {
                return is_start(self.rest)
                    || is_bracket(self.rest)
                    || self.rest.starts_with(['\'', '*', '✓', '✔']);
            }
        }
        true
    }

    fn read_field(&mut self, depth: usize) -> Field<'a> {
        if let Some(bracket) = self.rest.chars().next().filter(|it| OPENING.contains(it)) {
            self.rest = &self.rest[1..];
            return Field::Group(bracket, self.read_pieces(depth + 1));
        }
        if let Some(rest) = self.rest.strip_prefix(CELL_ENDS) {
            self.rest = rest;
            return Field::CellEnd;
        }
        if self.rest.starts_with(|it: char| it.is_ascii_digit()) {
            return self.read_number_or_repeat();
        }
        if let Some(rest) = self.rest.strip_prefix(GO_NIL) {
            return Field::Word(self.take(rest));
        }
        if let Some(rest) = skip_minus_one(self.rest).filter(|_| depth > 0) {
            self.rest = rest;
            return Field::Number(0);
        }
        let word = self.read_word();
        self.read_value_of(word).or_else(|| self.read_command(word)).unwrap_or_else(|| {
            let index = word.strip_prefix(['#', 'i']).and_then(read_number).map(Field::Index);
            index
                .or(read_term(word).map(|(term, count)| Field::Term(term, count)))
                .unwrap_or(Field::Word(word))
        })
    }

    fn take(&mut self, rest: &'a str) -> &'a str {
        let taken = &self.rest[..self.rest.len() - rest.len()];
        self.rest = rest;
        taken
    }

    /// Reads a word of letters and digits, or else one character and its repeats.
    fn read_word(&mut self) -> &'a str {
        let first = self.rest.chars().next().unwrap_or(' ');
        let rest = match first.is_alphanumeric() || first == '#' {
            true => {
                self.rest[first.len_utf8()..].trim_start_matches(|it: char| it.is_alphanumeric() || it == '*')
            }
            false => self.rest.trim_start_matches(first),
        };
        self.take(rest)
    }

    fn read_number_or_repeat(&mut self) -> Field<'a> {
        let skip_digits = |text: &'a str| text.trim_start_matches(|it: char| it.is_ascii_digit());
        let after = skip_digits(self.rest);
        let count = after.strip_prefix(['*', 'x']).filter(|count| skip_digits(count).len() < count.len());
        let word = self.take(count.map_or(after, skip_digits));
        // Skip a full stop that ends a sentence or a list, as in `1 1 2.`
        self.rest = self
            .rest
            .strip_prefix('.')
            .filter(|it| it.is_empty() || it.starts_with(' '))
            .unwrap_or(self.rest);
        match (read_number(word), read_term(word)) {
            (Some(number), _) => Field::Number(number),
            (None, Some((term, count))) => Field::Term(term, count),
            (None, None) => Field::Word(word),
        }
    }

    /// Reads the value after a key such as `term`; `None` if the word is no key.
    fn read_value_of(&mut self, key: &str) -> Option<Field<'a>> {
        let after_sign = self.rest.trim_start_matches(' ').strip_prefix([':', '=']);
        let value = after_sign.unwrap_or(self.rest).trim_start_matches(' ');
        if after_sign.is_some() && is_among(key, COMMAND_WORDS) {
            let is_next_key = |at: usize| {
                let next = value[at..].strip_prefix(' ').and_then(|it| it.split([':', '=']).next());
                next.is_some_and(|word| is_among(word, TERM_WORDS) || is_among(word, INDEX_WORDS))
            };
            let is_end = |&(at, letter, depth): &(usize, char, usize)| {
                let is_unmatched =
                    value[..at].matches(OPENING).count() == value[..at].matches(CLOSING).count();
                depth == 0
                    && (CELL_ENDS.contains(&letter)
                        || CLOSING.contains(&letter) && is_unmatched
                        || is_next_key(at))
            };
            let command = &value[..with_depth(value).find(is_end).map_or(value.len(), |(at, ..)| at)];
            self.rest = &value[command.len()..];
            return Some(to_command(command));
        }
        let rest = value.trim_start_matches(|it: char| it.is_ascii_digit());
        let (number, rest) = match skip_minus_one(value).filter(|_| after_sign.is_some()) {
            Some(rest) => (0, rest),
            None => (read_number(&value[..value.len() - rest.len()])?, rest),
        };
        let is_key = |list, letter| is_among(key, list) || after_sign.is_some() && is_among(key, letter);
        let field = match (is_key(TERM_WORDS, "t"), is_key(INDEX_WORDS, "i")) {
            (true, _) => Field::Term(number, 1),
            (false, true) => Field::Index(number),
            (false, false) => return None,
        };
        self.rest = rest;
        Some(field)
    }

    /// Reads the rest of a command such as `x←3`, `x = 3`, `SET x 3` or `put(x, 3)`, whose first word `first` has
    /// already been read. Returns `None` if that word doesn't begin a command.
    fn read_command(&mut self, first: &'a str) -> Option<Field<'a>> {
        let is_other =
            [STATE_WORDS, DOWN_WORDS, EMPTY_WORDS, LEADER_WORDS].iter().any(|it| is_among(first, it));
        if is_other || !first.starts_with(char::is_alphabetic) || read_term(first).is_some() {
            return None;
        }
        let Some((_, arguments)) = VERBS.iter().find(|(verbs, _)| is_among(first, verbs)) else {
            let value =
                self.rest.trim_start_matches(' ').strip_prefix(['←', '=', '→'])?.trim_start_matches(' ');
            let rest = skip_argument(value)?;
            return Some(to_command(&format!("{first}{}", self.take(rest))));
        };
        let rest = match self.rest.strip_prefix('(') {
            Some(inside) => inside.split_once(')')?.1,
            None => (0..*arguments).try_fold(self.rest, |rest, _| {
                skip_argument(rest.strip_prefix([' ', '=', '←', '_'])?.trim_start_matches([' ', '=', '←']))
            })?,
        };
        Some(to_command(&format!("{first} {}", self.take(rest))))
    }
}

/// Returns what follows a leading `-1`, which is read as 0: programs give their dummy entry either number.
fn skip_minus_one(text: &str) -> Option<&str> {
    text.strip_prefix("-1").filter(|rest| !rest.starts_with(char::is_alphanumeric))
}

/// Skips one argument of a command, such as `x` or `-3`, and returns the rest of the text. Returns `None` if the text
/// doesn't begin with an argument.
fn skip_argument(text: &str) -> Option<&str> {
    let rest = text
        .strip_prefix('-')
        .unwrap_or(text)
        .trim_start_matches(|it: char| it.is_alphanumeric() || "+'".contains(it));
    (rest.len() < text.len()).then_some(rest)
}

/// Converts a command to a normal form, in which `x←3`, `x = 3` and `SET x 3` are all `x←3`.
pub(super) fn to_command(text: &str) -> Field<'static> {
    let mut parts: Vec<&str> = text.split(|it| " ←→=(),".contains(it)).filter(|it| !it.is_empty()).collect();
    if parts.len() == 3 && is_among(parts[0], "set put write") {
        parts.remove(0);
    }
    Field::Command(parts.join("←").to_lowercase())
}
