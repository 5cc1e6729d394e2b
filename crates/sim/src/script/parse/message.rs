//! Parses message patterns, counts and handmade messages.

use crate::raft::Micros;
use crate::raft::message::{Field, FieldKind, KINDS};
use crate::script::cause::{Cause, Vocabulary};
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::line::Line;
use crate::script::measures::{self, MAX_DURATION};
use crate::script::suggest;
use crate::script::text::Word;
use crate::script::values::{self, MAX_NUMBER};
use crate::sim::packet::{Comparison, FieldTest, MessageId, Pattern, all_kinds};
use crate::sim::statement::{Ends, HandMade, Party, Statement};

/// A kind of message with its fields.
type Kind = (&'static str, &'static [(&'static str, FieldKind)]);

/// Parses `m17`, `S1 -> S2 AppendEntries term=2`, or any part of that.
pub fn pattern(words: &mut Cursor) -> Result<Pattern, Error> {
    if let Some(id) = words.peek().and_then(values::message_number) {
        words.next("a message")?;
        return Ok(Pattern::Number(MessageId(id)));
    }
    let between = words.between()?;
    let kind = match words.peek().filter(|word| word.split_comparison().is_none() && !starts_with_digit(word))
    {
        Some(_) => Some(words.parse_next("a message", kind)?),
        None => None,
    };
    let mut fields = Vec::new();
    while words.peek().is_some_and(|word| !is_count(word) && !starts_with_digit(word)) {
        fields.push(words.parse_next("FIELD=VALUE", |word| field_test(word, kind))?);
    }
    Ok(Pattern::Fits { between, kind: kind.map(|(name, _)| name), fields })
}

/// Parses an optional `count<=3`.
pub fn count(words: &mut Cursor) -> Result<Option<(Comparison, u64)>, Error> {
    let test = words.peek().filter(|word| is_count(word)).and_then(Word::split_comparison);
    let Some((_, comparison, value)) = test else { return Ok(None) };
    words.next("count")?;
    Ok(Some((comparison, values::number(&value, 0, MAX_NUMBER)?)))
}

/// Returns whether a word starts with a digit, like the `20ms` after a pattern.
fn starts_with_digit(word: &Word) -> bool {
    word.unquoted_text().is_some_and(|text| text.starts_with(|first: char| first.is_ascii_digit()))
}

fn is_count(word: &Word) -> bool {
    word.split_comparison().is_some_and(|(name, ..)| name.is("count"))
}

/// Parses a statement that takes a pattern, such as `hold MSG`.
pub(crate) fn pattern_statement(words: &mut Cursor, make: fn(Pattern) -> Statement) -> Result<Line, Error> {
    pattern(words).map(make).map(Line::Act)
}

/// `delay MSG 20ms`
pub fn delay(words: &mut Cursor) -> Result<Line, Error> {
    let which = pattern(words)?;
    let by = words.parse_next("how much later, such as 20ms", |word| {
        measures::duration(word, Micros(0), MAX_DURATION)
    })?;
    Ok(Line::Act(Statement::Delay(which, by)))
}

/// Parses `release MSG`, or `release` for all messages.
pub fn release(words: &mut Cursor) -> Result<Line, Error> {
    let which = if words.peek().is_some() { Some(pattern(words)?) } else { None };
    Ok(Line::Act(Statement::Release(which)))
}

/// `send S2 -> S1 RequestVote term=5`
pub fn send(words: &mut Cursor) -> Result<Line, Error> {
    let first = words.peek().map(|word| word.span);
    let ends = words.ends()?;
    let Ends { from: Party::Server(from), to: Party::Server(to), both: false } = ends else {
        let span = first.expect("ends have a first word");
        return Err(
            words.with_usage(Error::new(span, "a message made by hand goes from one server to another"))
        );
    };
    let kind = words.parse_next("a message", |word| {
        let kind = kind(word)?;
        let is_servers = KINDS.iter().any(|(name, _)| *name == kind.0);
        is_servers.then_some(kind).ok_or_else(|| word.error(format!("{} is not a server's message", kind.0)))
    })?;
    let mut fields: Vec<(&'static str, Field)> = Vec::new();
    while words.peek().is_some() {
        let field = words.parse_next("FIELD=VALUE", |word| given_field(word, kind, &fields))?;
        fields.push(field);
    }
    Ok(Line::Act(Statement::Send(HandMade { from, to, kind: kind.0, fields })))
}

fn given_field(word: &Word, kind: Kind, before: &[(&str, Field)]) -> Result<(&'static str, Field), Error> {
    let test = field_test(word, Some(kind))?;
    match test.comparison {
        _ if before.iter().any(|(name, _)| *name == test.name) => {
            Err(word.error(format!("{} is given twice", test.name)).caused_by(Cause::Repeated))
        }
        Comparison::Is => Ok((test.name, test.value)),
        _ => Err(word.error("expected FIELD=VALUE")),
    }
}

fn kind(word: &Word) -> Result<Kind, Error> {
    let text = word.unquoted_text().unwrap_or_default();
    let found = all_kinds().find(|(name, _)| name.eq_ignore_ascii_case(&text));
    found.copied().ok_or_else(|| {
        let known: Vec<&str> = all_kinds().map(|(name, _)| *name).collect();
        suggest::unknown(word, Vocabulary::Message, "unknown message", &known)
    })
}

/// Parses `term>=2`. The field must exist in this kind of message, or in any kind if `of` is `None`.
fn field_test(word: &Word, of: Option<Kind>) -> Result<FieldTest, Error> {
    let Some((name, comparison, value)) = word.split_comparison() else {
        return Err(word.instead_of("FIELD=VALUE"));
    };
    let (known, kind) = field(&name, of)?;
    let value = field_value(&value, kind, known)?;
    if kind != FieldKind::Number && !matches!(comparison, Comparison::Is | Comparison::IsNot) {
        return Err(word.error(format!("{known} is not a number: compare it with = or !=")));
    }
    Ok(FieldTest { name: known, comparison, value })
}

fn field(name: &Word, of: Option<Kind>) -> Result<(&'static str, FieldKind), Error> {
    let text = name.unquoted_text().unwrap_or_default();
    let kinds = all_kinds().filter(|kind| of.is_none_or(|of| of.0 == kind.0));
    let fields: Vec<(&str, FieldKind)> = kinds.flat_map(|(_, fields)| fields.iter().copied()).collect();
    let found = fields.iter().find(|(known, _)| known.eq_ignore_ascii_case(&text));
    found.copied().ok_or_else(|| {
        let known: Vec<&str> = fields.iter().map(|(name, _)| *name).collect();
        let whose = of.map_or("no message", |(kind, _)| kind);
        let has = if of.is_some() { "has no field" } else { "has a field" };
        suggest::unknown(name, Vocabulary::Other, &format!("{whose} {has}"), &known)
    })
}

fn field_value(value: &Word, kind: FieldKind, name: &str) -> Result<Field, Error> {
    match kind {
        // Accept `c2` as well as `2`.
        FieldKind::Number if name == "clientId" && values::is_party(value) => match values::party(value)? {
            Party::Client(id) => Ok(Field::Number(id.0.into())),
            Party::Server(_) => Err(value.error("expected a client such as c1")),
        },
        FieldKind::Number => values::number(value, 0, MAX_NUMBER).map(Field::Number),
        FieldKind::Bool => values::boolean(value).map(Field::Bool),
        FieldKind::Server => values::server(value).map(Field::Server),
        FieldKind::Terms => values::terms(value).map(Field::Terms),
    }
}
