//! Completes store commands with existing keys, fields and values.

use super::super::KnownNames;
use super::super::text::{self, Word};
use super::Candidate;
use crate::store::{USAGES, Usage, text as stored};

/// Returns the command names.
pub fn names() -> impl Iterator<Item = Candidate> {
    USAGES.iter().map(|usage| Candidate::partial(usage.name, usage.examples[0]))
}

/// Returns the candidates after these words, the first of which may be a command.
pub(crate) fn candidates_after(words: &[Word], known: &KnownNames) -> Vec<Candidate> {
    let Some((first, rest)) = words.split_first() else { return names().collect() };
    if let Some(last) = rest.last().filter(|_| rest.iter().any(|word| word.starts_with_unquoted(b'@'))) {
        let how = ["local", "follower"].map(Candidate::of);
        return suffix_candidates(known)
            .chain(how.into_iter().filter(|_| last.starts_with_unquoted(b'@')))
            .collect();
    }
    match first.unquoted_text().and_then(|name| Usage::of(name.as_bytes())) {
        None => Vec::new(),
        Some(usage) if usage.name == "MULTI" => candidates_in_multi(rest, known),
        Some(usage) => {
            let argument = next_argument_name(usage, rest)
                .map_or_else(Vec::new, |name| candidates_for_argument(name, rest, known));
            argument.into_iter().chain(suffix_candidates(known)).collect()
        }
    }
}

/// Returns the name of the next argument in the command's usage, such as `key`.
fn next_argument_name(usage: &Usage, before: &[Word]) -> Option<&'static str> {
    let watches_prefix = usage.name == "WATCH" && before.first().is_some_and(|word| word.is("prefix"));
    let last = usage.arguments().last().filter(|_| usage.usage.ends_with('…'));
    match (usage.name, before.len()) {
        ("WATCH", 0) => Some("key | PREFIX"),
        ("WATCH", count) => (count == 1 && watches_prefix).then_some("prefix"),
        (_, count) => usage.arguments().nth(count).or(last),
    }
}

fn candidates_for_argument(argument: &str, before: &[Word], known: &KnownNames) -> Vec<Candidate> {
    let key = before.first().map(Word::bytes).unwrap_or_default();
    match argument {
        "key" | "prefix" => known.keys().map(Candidate::unchecked).collect(),
        "key | PREFIX" => {
            known.keys().map(Candidate::unchecked).chain([Candidate::partial("PREFIX", "PREFIX x")]).collect()
        }
        "field" | "member" => known.parts(&key).into_iter().map(Candidate::unchecked).collect(),
        "field:value" => {
            known.parts(&key).into_iter().map(|field| Candidate::unchecked(format!("{field}:"))).collect()
        }
        "expected" => {
            ["nil".into()].into_iter().chain(stored_string(&key, known)).map(Candidate::unchecked).collect()
        }
        "IFEQ" => vec![Candidate::partial("IFEQ", "IFEQ x"), Candidate::partial("IFNE", "IFNE x")],
        "value|IFNE" => stored_string(&key, known).into_iter().map(Candidate::unchecked).collect(),
        "duration" => vec![Candidate::of("500ms")],
        "TTL" => vec![Candidate::partial("TTL", "TTL 500ms")],
        _ => Vec::new(),
    }
}

/// Returns the string value of a key.
fn stored_string(key: &[u8], known: &KnownNames) -> Option<String> {
    match &known.store.get(key)?.value {
        crate::store::Contents::String(text) => Some(stored::word(text)),
        _ => None,
    }
}

/// Completes the last command of a `MULTI`.
fn candidates_in_multi(words: &[Word], known: &KnownNames) -> Vec<Candidate> {
    let stretches = text::split_at_semicolons(words);
    let last = stretches.last().map_or(&[][..], Vec::as_slice);
    let inner =
        candidates_after(last, known).into_iter().filter(|candidate| !candidate.word.starts_with('@'));
    let free = inner.map(|candidate| Candidate::unchecked(candidate.word));
    free.filter(|candidate| !["MULTI", "WATCH", "UNWATCH"].contains(&candidate.word.as_str()))
        .chain([Candidate::of("EXEC")])
        .collect()
}

/// Returns the `@` suffixes that name a server or a revision.
fn suffix_candidates(known: &KnownNames) -> impl Iterator<Item = Candidate> {
    let servers = known.names.servers.iter().map(|id| format!("@{id}"));
    let revision = Some(known.store.revision()).filter(|revision| *revision > 0).map(|at| format!("@{at}"));
    servers.chain(revision).map(Candidate::of)
}
