//! Parses conditions.

use crate::check::invariants::Invariant;
use crate::raft::rules::{RULES, Rule};
use crate::raft::{Index, Micros, ServerId};
use crate::script::cause::{Cause, Vocabulary};
use crate::script::cursor::Cursor;
use crate::script::error::Error;
use crate::script::fields;
use crate::script::line::{
    Claim, ClaimSubject, Condition, ExpectedFate, ExpectedWatchEvent, Item, Reply, WriteProperty,
};
use crate::script::problem::Expected;
use crate::script::suggest;
use crate::script::text::{self, Word};
use crate::script::values;
use crate::sim::statement::Party;
use crate::store::duration;

use super::message;

/// Parses a claim with an optional `not`.
pub fn condition(words: &mut Cursor) -> Result<Condition, Error> {
    let negated = words.keyword("not");
    let claim = claim(words)?;
    words.expect_end()?;
    Ok(Condition { negated, claim })
}

fn claim(words: &mut Cursor) -> Result<Claim, Error> {
    let first = words.next("a condition")?;
    if let Some(claim) = one_word_claim(first) {
        return Ok(claim);
    }
    match first.unquoted_text().unwrap_or_default().to_ascii_lowercase().as_str() {
        "leader" => leader(words),
        "all" => server_claim(ClaimSubject::All, words),
        "reply" => Ok(Claim::Reply(None, reply(words)?)),
        "write" => Ok(Claim::Write(None, write_properties(words)?)),
        "sent" => Ok(Claim::Sent(message::pattern(words)?, message::count(words)?)),
        "fired" => fired(words),
        "violated" => words.parse_next("an invariant", invariant).map(Claim::Violated),
        _ if values::is_party(first) => {
            match values::party(first).map_err(|error| words.with_usage(error))? {
                Party::Server(id) => server_claim(ClaimSubject::One(id), words),
                Party::Client(id) if words.keyword("reply") => Ok(Claim::Reply(Some(id), reply(words)?)),
                Party::Client(id) if words.keyword("fate") => {
                    Ok(Claim::Fate(id, words.parse_next("a fate", fate)?))
                }
                Party::Client(id) if words.keyword("told") => Ok(Claim::Told(id, watch_events(words)?)),
                Party::Client(id) if words.keyword("write") => {
                    Ok(Claim::Write(Some(id), write_properties(words)?))
                }
                Party::Client(_) => Err(words.expected_here("`reply`, `write`, `told` or `fate`")),
            }
        }
        _ => Err(words.with_usage(unknown_condition(first))),
    }
}

/// The conditions that are one word.
pub(crate) const ONE_WORD_CONDITIONS: [&str; 3] = ["refused", "safe", "linearizable"];

fn one_word_claim(word: &Word) -> Option<Claim> {
    match () {
        () if word.is("refused") => Some(Claim::Refused),
        () if word.is("safe") => Some(Claim::Safe),
        () if word.is("linearizable") => Some(Claim::Linearizable),
        () => None,
    }
}

fn unknown_condition(word: &Word) -> Error {
    if ["committed", "commit", "saved"].iter().any(|it| word.is(it)) {
        let meant = "reply OK";
        let error = word.error(format!("unknown condition {}; did you mean {meant}?", word.name()));
        return Error { cause: Cause::Unknown { what: Vocabulary::Condition, meant: Some(meant) }, ..error };
    }
    let known = [
        "S1",
        "leader",
        "all",
        "reply",
        "write",
        "sent",
        "fired",
        "refused",
        "safe",
        "violated",
        "linearizable",
    ];
    suggest::unknown(word, Vocabulary::Condition, "unknown condition", &known)
}

/// Parses `leader`, `leader S2` or `leader commit>=3`.
fn leader(words: &mut Cursor) -> Result<Claim, Error> {
    let claims = |word: &Word| word.is("holds") || word.is("lacks") || word.split_comparison().is_some();
    if words.peek().is_some_and(claims) {
        return server_claim(ClaimSubject::One(ServerId::LEADER), words);
    }
    let who = if words.peek().is_some() { Some(words.server()?) } else { None };
    Ok(Claim::Leader(who))
}

fn server_claim(who: ClaimSubject, words: &mut Cursor) -> Result<Claim, Error> {
    match () {
        () if words.keyword("holds") => Ok(Claim::Holds(who, words.parse_next("what it holds", item)?)),
        () if words.keyword("lacks") => Ok(Claim::Lacks(who, words.parse_next("what it lacks", item)?)),
        () => Ok(Claim::Fields(who, words.parse_remaining("NAME=VALUE", fields::claim)?)),
    }
}

fn fate(word: &Word) -> Result<ExpectedFate, Error> {
    let known = ExpectedFate::ALL.map(|(_, name)| name);
    let found = ExpectedFate::ALL.iter().find(|(_, name)| word.is(name)).map(|(is, _)| *is);
    found.ok_or_else(|| suggest::unknown(word, Vocabulary::Other, "unknown fate", &known))
}

/// Parses one or more properties of a write.
fn write_properties(words: &mut Cursor) -> Result<Vec<WriteProperty>, Error> {
    let mut properties = Vec::new();
    while properties.is_empty() || words.peek().is_some() {
        properties.push(if words.keyword("entry") {
            let index = words.parse_next("an index", |word| values::number(word, 1, values::MAX_NUMBER))?;
            if !words.keyword("at") {
                return Err(words.expected_here("`at` and a server"));
            }
            WriteProperty::Entry(Index(index), words.server()?)
        } else {
            words.parse_next("a property, such as OK or x=1", one_word_property)?
        });
    }
    Ok(properties)
}

fn one_word_property(word: &Word) -> Result<WriteProperty, Error> {
    if let Some((key, value)) = word.split_once(b'=') {
        return match key.bytes() {
            key if key.is_empty() => Err(word.error("expected a key")),
            key => Ok(WriteProperty::Sets(key, value.value())),
        };
    }
    let fates = ExpectedFate::ALL.map(|(fate, name)| (WriteProperty::Fate(fate), name));
    let all = [&WriteProperty::KEYWORDS[..], &fates].concat();
    let found =
        all.iter().find(|(_, name)| word.is(&name.to_lowercase())).map(|(property, _)| property.clone());
    found.ok_or_else(|| {
        let known: Vec<&str> = all.iter().map(|(_, name)| *name).chain(["entry"]).collect();
        suggest::unknown(word, Vocabulary::Other, "unknown property", &known)
    })
}

/// Parses watch events: `x=1 -y`, or `none`.
fn watch_events(words: &mut Cursor) -> Result<Vec<ExpectedWatchEvent>, Error> {
    if words.keyword("none") {
        return Ok(Vec::new());
    }
    words.parse_remaining("what it was told, such as x=1, -x or none", |word| match word.split_once(b'-') {
        _ if word.is("compacted") => Ok(ExpectedWatchEvent::Compacted),
        Some((_, key)) if word.starts_with_unquoted(b'-') => match key.bytes() {
            key if key.is_empty() => Err(word.error("expected a key after -")),
            key => Ok(ExpectedWatchEvent::Gone(key)),
        },
        _ => item(word).map(ExpectedWatchEvent::Change),
    })
}

/// Parses `x=1`, `h.k=v`, `s/v`, or a key alone.
fn item(word: &Word) -> Result<Item, Error> {
    let (path, value) = match word.split_once(b'=') {
        Some((path, value)) => (path, Some(value.value())),
        None => (word.clone(), None),
    };
    let item = match (path.split_once(b'.'), path.split_once(b'/')) {
        (Some((key, field)), slash)
            if slash.as_ref().is_none_or(|(before, _)| before.bytes().len() > key.bytes().len()) =>
        {
            Item::Field(key.bytes(), field.bytes(), value)
        }
        (_, Some((key, member))) if value.is_none() => Item::Member(key.bytes(), member.bytes()),
        _ => Item::Key(path.bytes(), value),
    };
    let (Item::Key(key, _) | Item::Field(key, ..) | Item::Member(key, _)) = &item;
    if key.is_empty() { Err(word.error("expected a key")) } else { Ok(item) }
}

/// The error codes that `reply error` accepts.
pub(crate) const ERROR_CODES: [&str; 11] = [
    "WRONGTYPE",
    "NOTANUMBER",
    "OVERFLOW",
    "TOOLONG",
    "COMPACTED",
    "FUTURE",
    "CASFAILED",
    "SESSIONEXPIRED",
    "NUMBERREUSED",
    "NOTLEADER",
    "BUSY",
];

/// Parses an answer, or several separated by `;`.
fn reply(words: &mut Cursor) -> Result<Reply, Error> {
    let parts = text::split_at_semicolons(words.rest());
    let end = words.next_span();
    if let [one] = parts.as_slice() {
        let mut words = words.with_words(one, end);
        let reply = one_reply(&mut words)?;
        return words.expect_end().map(|()| reply);
    }
    let each = parts.iter().map(|part| {
        let mut words = words.with_words(part, end);
        let reply = one_reply(&mut words)?;
        words.expect_end().map(|()| reply)
    });
    each.collect::<Result<_, _>>().map(Reply::Each)
}

fn one_reply(words: &mut Cursor) -> Result<Reply, Error> {
    let first = words.next("an answer")?;
    if first.is_quoted() {
        return value_list(first, words);
    }
    match first.unquoted_text().unwrap_or_default().to_ascii_lowercase().as_str() {
        "ok" => Ok(Reply::Ok),
        "nil" => Ok(Reply::Nil),
        "yes" => Ok(Reply::Yes),
        "no" => Ok(Reply::No),
        "none" => Ok(Reply::Values(Vec::new())),
        "pending" => Ok(Reply::Pending),
        "unknown" => Ok(Reply::Unknown),
        "error" => error_code(words),
        other => number_or_duration(other).ok_or_else(|| {
            let known =
                "OK, nil, yes, no, a number, a duration, a value in quotes, error, pending or unknown";
            words.with_usage(first.error(format!("expected {known}, found {}", first.name())))
        }),
    }
}

fn number_or_duration(text: &str) -> Option<Reply> {
    let span = || duration::parse(text).map(|micros| Reply::Lasts(Micros(micros)));
    text.parse().ok().map(Reply::Count).or_else(span)
}

fn value_list(first: &Word, words: &mut Cursor) -> Result<Reply, Error> {
    let mut all = vec![first.value()];
    while words.peek().is_some() {
        all.push(words.parse_next("a value in quotes", |word| match word.is_quoted() {
            true => Ok(word.value()),
            false => Err(word.error(format!("each value needs quotes, found {}", word.name()))),
        })?);
    }
    Ok(Reply::Values(all))
}

fn error_code(words: &mut Cursor) -> Result<Reply, Error> {
    if words.peek().is_none() {
        return Ok(Reply::Error(None));
    }
    words.parse_next("an error", |word| {
        let text = word.unquoted_text().unwrap_or_default();
        let code = ERROR_CODES.iter().find(|code| code.eq_ignore_ascii_case(&text));
        let unknown = || suggest::unknown(word, Vocabulary::Other, "unknown error", &ERROR_CODES);
        Ok(Reply::Error(Some((*code.ok_or_else(unknown)?).into())))
    })
}

fn fired(words: &mut Cursor) -> Result<Claim, Error> {
    let rule = words.parse_next(Expected::Rule, rule)?;
    if !words.keyword("at") {
        return Err(words.expected_here("`at` and a server"));
    }
    Ok(Claim::Fired(rule, words.server()?))
}

/// Parses a rule id.
pub fn rule(word: &Word) -> Result<Rule, Error> {
    let found = RULES.iter().find(|info| word.is(info.id)).map(|info| info.rule);
    found.ok_or_else(|| {
        let known: Vec<&str> = RULES.iter().map(|info| info.id).collect();
        suggest::unknown_or_advise(
            word,
            Vocabulary::Rule,
            "unknown rule",
            &known,
            "`help rules` lists them all",
        )
        .of_content()
    })
}

fn invariant(word: &Word) -> Result<Invariant, Error> {
    let found = Invariant::ALL.into_iter().find(|invariant| word.is(invariant.id()));
    found.ok_or_else(|| {
        let known = Invariant::ALL.map(Invariant::id);
        suggest::unknown(word, Vocabulary::Invariant, "unknown invariant", &known)
    })
}
