//! Lists completion candidates from the statement tables.

use super::super::KnownNames;
use super::super::fields::FIELDS;
use super::super::help::{TOPICS, skip_words, subject_names};
use super::super::line::{ExpectedFate, Item};
use super::super::parse::condition::{ERROR_CODES, ONE_WORD_CONDITIONS};
use super::super::parse::setup::GIVEN_FIELDS;
use super::super::print_span;
use super::super::statements::{ArgumentKind, STATEMENTS, StatementInfo};
use super::super::text::{self, Word};
use super::pairs::{Pair, load, pairs, settings};
use super::{Candidate, command};
use crate::check::invariants::Invariant;
use crate::raft::Micros;
use crate::raft::message::FieldKind;
use crate::sim::packet::all_kinds;
use crate::sim::statement::ClientId;
use crate::store::Contents;
use crate::words::rule_order;

/// The source of candidates for one cluster.
pub struct CandidateSource<'a> {
    pub known: &'a KnownNames,
}

impl CandidateSource<'_> {
    /// Returns the candidates after `before`. `typed` is the unfinished word.
    pub(crate) fn candidates_after(&self, before: &str, typed: &str) -> Vec<Candidate> {
        let Ok(words) = text::words(before) else { return Vec::new() };
        let Some((first, rest)) = words.split_first() else { return self.first_words() };
        if first.unquoted_text().is_some_and(|name| name.ends_with(':')) {
            return command::candidates_after(rest, self.known);
        }
        let of_command = || command::candidates_after(&words, self.known);
        match first.unquoted_text().and_then(|name| StatementInfo::named(&name)) {
            Some(info) if info.name == "set" => self.setting_or_key(info, &words, before, typed),
            Some(info) => self.words(info, rest, before, typed),
            None => of_command(),
        }
    }

    /// Returns the words that can start a line.
    fn first_words(&self) -> Vec<Candidate> {
        // Test a full example, because not every statement can follow `at`.
        let whole = |info: &StatementInfo| info.examples.first().copied().unwrap_or(info.name);
        let statements = STATEMENTS.iter().map(|info| Candidate::partial(info.name, whole(info)));
        let askers = self.clients().chain([self.new_client()]).map(|id| format!("{id}:"));
        statements.chain(command::names()).chain(askers.map(Candidate::unchecked)).collect()
    }

    /// Offers keys after `SET` and settings after `set`, although the parser ignores case.
    fn setting_or_key(
        &self,
        info: &StatementInfo,
        words: &[Word],
        before: &str,
        typed: &str,
    ) -> Vec<Candidate> {
        let settings = || self.words(info, &words[1..], before, typed);
        let store_command_for = || command::candidates_after(words, self.known);
        match words {
            [_, word, ..] if word.split_once(b'=').is_some() => settings(),
            [_, _, ..] => store_command_for(),
            [first] if first.unquoted_text().is_some_and(|name| name == "SET") && !typed.contains('=') => {
                store_command_for()
            }
            _ => [settings(), store_command_for()].concat(),
        }
    }

    fn words(&self, info: &StatementInfo, rest: &[Word], before: &str, typed: &str) -> Vec<Candidate> {
        let takes = info.arguments;
        if takes.contains(&ArgumentKind::Condition)
            && let Some(items) = self.items(rest)
        {
            return items;
        }
        takes.iter().flat_map(|takes| self.argument_candidates(*takes, rest, before, typed)).collect()
    }

    fn argument_candidates(
        &self,
        takes: ArgumentKind,
        rest: &[Word],
        before: &str,
        typed: &str,
    ) -> Vec<Candidate> {
        match takes {
            ArgumentKind::Word("|") => vec![Candidate::partial("|", "| S25")],
            ArgumentKind::Word(word) => vec![Candidate::of(word)],
            ArgumentKind::Sample(words) => to_candidates(words),
            ArgumentKind::Server => self.servers(""),
            ArgumentKind::NewServer => {
                let last = self.known.names.servers.last().map_or(0, |id| id.0);
                vec![Candidate::of(format!("S{}", last + 1))]
            }
            ArgumentKind::Client => self.clients().map(|id| Candidate::of(id.to_string())).collect(),
            ArgumentKind::NewClient => vec![Candidate::of(self.new_client().to_string())],
            ArgumentKind::Arrow => to_candidates(&["->", "-"]),
            ArgumentKind::At => self.servers("@"),
            ArgumentKind::Rule => rule_order::list_all().map(|rule| Candidate::of(rule.id())).collect(),
            ArgumentKind::Setting => pairs(typed, settings(false)),
            ArgumentKind::LinkSetting => pairs(typed, settings(true)),
            ArgumentKind::Given => pairs(typed, self.given_fields()),
            ArgumentKind::Load => pairs(typed, load()),
            ArgumentKind::Message => self.messages(rest, typed),
            ArgumentKind::Condition => self.conditions(rest, typed),
            ArgumentKind::Moment => {
                let next = Micros(self.known.now.0.next_multiple_of(1_000));
                vec![Candidate::of(print_span(next))]
            }
            ArgumentKind::Statement => match skip_words(&format!("{before}x"), 2) {
                Some(inner) => self.candidates_after(&inner[..inner.len() - 1], typed),
                None => Vec::new(),
            },
            ArgumentKind::Topic if rest.is_empty() => {
                let statements = STATEMENTS.iter().map(|info| Candidate::of(info.name));
                let topics = TOPICS.into_iter().chain(subject_names()).map(Candidate::of);
                statements.chain(command::names()).chain(topics).collect()
            }
            ArgumentKind::Topic => Vec::new(),
        }
    }

    fn servers(&self, sign: &str) -> Vec<Candidate> {
        self.known.names.servers.iter().map(|id| Candidate::of(format!("{sign}{id}"))).collect()
    }

    fn server_names(&self) -> Vec<String> {
        self.known.names.servers.iter().map(ToString::to_string).collect()
    }

    fn clients(&self) -> impl Iterator<Item = ClientId> {
        self.known.names.clients.iter().copied()
    }

    fn new_client(&self) -> ClientId {
        ClientId(self.clients().last().map_or(1, |id| id.0 + 1))
    }

    fn given_fields(&self) -> Vec<Pair> {
        let pair = |name: &str| Pair {
            name: name.into(),
            values: if name == "vote" { self.server_names() } else { Vec::new() },
            sample: if name == "snapshot" { "1:1" } else { "1" },
        };
        GIVEN_FIELDS.iter().map(|name| pair(name)).collect()
    }

    /// Offers message kinds and ids, or the fields of a kind already typed.
    fn messages(&self, rest: &[Word], typed: &str) -> Vec<Candidate> {
        let kind = all_kinds().find(|(kind, _)| {
            rest.iter().any(|word| word.unquoted_text().is_some_and(|bare| bare.eq_ignore_ascii_case(kind)))
        });
        let fields =
            all_kinds().filter(|all| kind.is_none_or(|kind| kind.0 == all.0)).flat_map(|(_, fields)| *fields);
        let pair = |(name, of): &(&str, FieldKind)| Pair {
            name: (*name).into(),
            values: match of {
                FieldKind::Number if *name == "clientId" => self.clients().map(|id| id.to_string()).collect(),
                FieldKind::Number => Vec::new(),
                FieldKind::Bool => vec!["true".into(), "false".into()],
                FieldKind::Server => self.server_names(),
                FieldKind::Terms => vec!["none".into()],
            },
            sample: "1",
        };
        let kinds = all_kinds().map(|(kind, _)| Candidate::of(*kind));
        let numbers = self.known.messages.iter().map(|id| Candidate::of(id.to_string()));
        kinds.chain(numbers).chain(pairs(typed, fields.map(pair).collect())).collect()
    }

    /// Offers all words used in conditions; the parser filters them.
    fn conditions(&self, rest: &[Word], typed: &str) -> Vec<Candidate> {
        let of_server = FIELDS.iter().flat_map(|info| {
            let names = info.names(&self.known.names);
            names.into_iter().map(|name| Pair { name, values: info.offers(&self.known.names), sample: "1" })
        });
        let rules = rule_order::list_all().map(|rule| Candidate::of(rule.id()));
        let words = to_candidates(&CONDITION_KEYWORDS)
            .into_iter()
            .chain(to_candidates(&ONE_WORD_CONDITIONS))
            .chain(self.servers(""));
        words
            .chain(self.clients().map(|id| Candidate::of(id.to_string())))
            .chain(pairs(typed, of_server.collect()))
            .chain(to_candidates(&ANSWER_KEYWORDS))
            .chain(to_candidates(&ERROR_CODES))
            .chain(to_candidates(&ExpectedFate::ALL.map(|(_, word)| word)))
            .chain(to_candidates(&Invariant::ALL.map(Invariant::id)))
            .chain(rest.last().filter(|word| word.is("entry")).map(|_| Candidate::of("2")))
            .chain(rules)
            .chain(to_candidates(&["->", "-"]))
            .chain(self.messages(rest, typed))
            .chain([Candidate::partial("count=", "count=1")])
            .collect()
    }

    /// Offers the store's contents where a condition takes an item. Returns `None` elsewhere.
    fn items(&self, rest: &[Word]) -> Option<Vec<Candidate>> {
        let has_told = rest.iter().any(|word| word.is("told"));
        let last = rest.last()?;
        if !(has_told || last.is("holds") || last.is("lacks")) {
            return None;
        }
        let words = if has_told { to_candidates(&["none", "compacted"]) } else { Vec::new() };
        let records = self.known.store.records();
        let items = records.flat_map(|(key, record)| items(key, &record.value, last.is("lacks")));
        Some(items.map(|item| Candidate::unchecked(item.to_string())).chain(words).collect())
    }
}

/// Returns the items under one key, without their values if `bare`.
fn items(key: &[u8], value: &Contents, bare: bool) -> Vec<Item> {
    let value_of = |value: &[u8]| (!bare).then(|| value.to_vec());
    match value {
        Contents::String(text) => vec![Item::Key(key.into(), value_of(text))],
        Contents::Hash(fields) => fields
            .iter()
            .map(|(field, value)| Item::Field(key.into(), field.clone(), value_of(value)))
            .collect(),
        Contents::Set(members) => {
            members.names().map(|member| Item::Member(key.into(), member.clone())).collect()
        }
    }
}

/// The keywords of conditions that have several words.
const CONDITION_KEYWORDS: [&str; 16] = [
    "not",
    "leader",
    "all",
    "reply",
    "write",
    "sent",
    "fired",
    "violated",
    "holds",
    "lacks",
    "told",
    "fate",
    "at",
    "error",
    "entry",
    "forgotten",
];
/// Answers that are words.
const ANSWER_KEYWORDS: [&str; 7] = ["OK", "nil", "yes", "no", "none", "pending", "unknown"];

fn to_candidates(words: &[&str]) -> Vec<Candidate> {
    words.iter().map(|word| Candidate::of(*word)).collect()
}
