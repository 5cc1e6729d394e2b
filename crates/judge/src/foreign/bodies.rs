//! Reads the bodies of requests and replies into a [`Call`].

use std::collections::BTreeMap;
use std::ops::Range;

use super::entries::{Entries, Entry, Piece, Shape};
use super::log::{Answer, Call, CallId, MAX_NUMBER, Position, Rpc};
use super::names::{Corrections, Matching, Meaning, Part, matches, plain};
use crate::log_file::json::{Fields, Json, hash_text};

/// The number of different sets of field names that are read. Messages with others are not understood.
const MAX_LAYOUTS: usize = 1_000;

/// A reply whose value, such as `1` or `"OK"`, isn't yet known to mean yes or no. It holds the call, the hash of that
/// value, and an index into [`Bodies::matchings`].
type UndecodedReply = (CallId, u64, usize);

/// What the names alone say about a request.
#[derive(Clone, Debug)]
struct Layout {
    rpc: Rpc,
    /// An index into [`Bodies::matchings`]; `None` if the RPC needs no fields.
    matching: Option<usize>,
    has_heartbeat_name: bool,
    /// The fields that say what kind of request this is.
    markers: Vec<(usize, Marker)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Marker {
    PreVote,
    Heartbeat,
    /// A field with which an AppendEntries may carry a snapshot.
    Snapshot,
    /// A field such as `Type`, whose values only the author knows.
    Variant,
    /// A field such as `Success`, which shows that the request is really an answer.
    Answer,
}

#[derive(Debug, Default)]
pub(super) struct Bodies {
    pub corrections: Corrections,
    pub entries: Entries,
    pub matchings: Vec<Matching>,
    /// By the hash of the RPC's name and those of its fields.
    layouts: BTreeMap<u64, Layout>,
    /// The matchings of replies and entries, by the hash of their names.
    parts: BTreeMap<(Part, u64), usize>,
    /// The RPCs that have carried entries, by the hash of their name.
    carriers: Vec<u64>,
    /// The replies to AppendEntries whose answer is a number or a word.
    codes: Vec<UndecodedReply>,
    /// The replies whose answer may be in a field with an unknown name.
    guesses: Vec<UndecodedReply>,
    /// The hash of the first vote request's [`Marker::Variant`] fields.
    vote_variant: Option<u64>,
    has_vote_variants: bool,
    /// For each matching of replies to AppendEntries, the hash of the flags in the first yes.
    usual_flags: BTreeMap<usize, u64>,
}

fn hash_names(hash: u64, body: &Fields) -> u64 {
    body.iter().fold(hash, |hash, (name, _)| hash_text(hash, name))
}

fn small_number(value: Option<&Json>) -> Option<i64> {
    value?.number().filter(|number| (-MAX_NUMBER..=MAX_NUMBER).contains(number))
}

impl Bodies {
    fn add(&mut self, matching: Matching) -> usize {
        self.matchings.push(matching);
        self.matchings.len() - 1
    }

    /// Returns the matching of a reply or an entry; `None` if there are too many.
    fn matching(&mut self, part: Part, body: &Fields) -> Option<usize> {
        let key = (part, hash_names(0, body));
        if !self.parts.contains_key(&key) && self.parts.len() < MAX_LAYOUTS {
            let theirs = if part == Part::Entry { "an entry" } else { "a reply" };
            let matching = self.add(self.corrections.match_fields(part, theirs, body));
            self.parts.insert(key, matching);
        }
        self.parts.get(&key).copied()
    }

    fn new_layout(&mut self, name: &str, body: &Fields) -> Layout {
        let rpc = self.corrections.rpc(name);
        let matching = match rpc {
            Rpc::Vote => Some(self.corrections.match_fields(Part::Vote, name, body)),
            Rpc::Append => Some(self.corrections.match_fields(Part::Append, name, body)),
            Rpc::Snapshot => Some(self.corrections.match_fields(Part::Snapshot, name, body)),
            Rpc::Unknown => Some(Matching::of_unknown_rpc(name)),
            Rpc::Harmless => None,
        };
        let markers = [
            ("*prevote*|pre|ispre|*preelect*|*precandidate*", Marker::PreVote),
            ("*heart*|hb|ishb", Marker::Heartbeat),
            ("*snap*|*include*", Marker::Snapshot),
            ("*type|*kind|*phase|*stage|*mode|*state|*role|*probe*|*trial*|*dry*|*real*", Marker::Variant),
            (super::names::ANSWER_FIELDS, Marker::Answer),
        ];
        let marker = |(at, (name, _)): (usize, &(std::borrow::Cow<str>, Json))| {
            let name = plain(name);
            markers.iter().find(|(pattern, _)| matches(pattern, &name)).map(|(_, marker)| (at, *marker))
        };
        Layout {
            rpc,
            matching: matching.map(|matching| self.add(matching)),
            has_heartbeat_name: plain(name).contains("heart"),
            markers: body.iter().enumerate().filter_map(marker).collect(),
        }
    }

    /// Fills in what a request says. A request that isn't understood stays [`Rpc::Unknown`].
    pub(super) fn read_request(&mut self, call: &mut Call, name: &str, body: &Fields) {
        let name_hash = hash_text(0, name);
        let key = hash_names(name_hash, body);
        if !self.layouts.contains_key(&key) && self.layouts.len() < MAX_LAYOUTS {
            let layout = self.new_layout(name, body);
            self.layouts.insert(key, layout);
        }
        let Some(layout) = self.layouts.get(&key).cloned() else { return };
        let marked = |wanted| {
            let markers = layout.markers.iter().filter(move |(_, marker)| *marker == wanted);
            markers.filter_map(|(at, _)| Some(&body.get(*at)?.1))
        };
        let is = |marker, word| {
            marked(marker).any(|value| matches!(value, Json::Bool(true) | Json::Number(1..)))
                || marked(Marker::Variant)
                    .any(|value| value.text().is_some_and(|text| plain(text).contains(word)))
        };
        let Some(at) =
            layout.matching.filter(|_| !(layout.rpc == Rpc::Vote && is(Marker::PreVote, "prevote")))
        else {
            call.rpc = Rpc::Harmless;
            return;
        };
        let matching = &mut self.matchings[at];
        let term =
            small_number(matching.get(Meaning::Term, body)).filter(|_| marked(Marker::Answer).count() == 0);
        let Some(term) = matching.require(Meaning::Term, term) else { return };
        (call.rpc, call.term) = (layout.rpc, term);
        if call.rpc == Rpc::Vote {
            let variant = marked(Marker::Variant).map(Json::hash).fold(0, u64::wrapping_add);
            self.has_vote_variants |= *self.vote_variant.get_or_insert(variant) != variant;
        }
        let is_blank = |value: &Json| {
            matches!(value, Json::Null | Json::Bool(false) | Json::Number(..=0))
                || matches!(value.text(), Some("" | "0" | "-1"))
        };
        if call.rpc == Rpc::Append && !marked(Marker::Snapshot).all(is_blank) {
            call.rpc = Rpc::Snapshot;
            self.matchings[at].require::<()>(Meaning::Entries, None);
            return;
        }
        if call.rpc == Rpc::Append {
            call.entries = self.read_entries(at, body);
            let has_entries = match &call.entries {
                Some(pieces) => !pieces.is_empty(),
                None => body.iter().any(|(_, value)| matches!(value, Json::List(_) | Json::Object(_))),
            };
            if has_entries && !self.carriers.contains(&name_hash) {
                self.carriers.push(name_hash);
            }
            let is_own_rpc = layout.has_heartbeat_name && !self.carriers.contains(&name_hash);
            call.is_heartbeat = !has_entries && (is_own_rpc || is(Marker::Heartbeat, "heart"));
        }
        self.read_numbers(call, at, body);
    }

    fn read_numbers(&mut self, call: &mut Call, matching: usize, body: &Fields) {
        let matching = &mut self.matchings[matching];
        let mut read = |meaning| {
            let number = small_number(matching.get(meaning, body));
            if call.is_heartbeat { number } else { matching.require(meaning, number) }
        };
        let (index, term) = (read(Meaning::Index), read(Meaning::IndexTerm));
        call.position = index.zip(term).map(|(index, term)| Position { term, index });
        if call.rpc == Rpc::Append {
            call.commit = read(Meaning::Commit);
            matching.require(Meaning::Entries, (call.is_heartbeat || call.entries.is_some()).then_some(()));
        }
    }

    /// Reads an item of a list.
    pub(super) fn read_entry(&mut self, value: &Json) -> Entry {
        let other = Entry { shape: Shape::Other, term: 0, command: 0 };
        let Json::Object(fields) = value else {
            return small_number(Some(value)).map_or(other, |term| Entry {
                shape: Shape::Number,
                term,
                ..other
            });
        };
        let Some(matching) = self.matching(Part::Entry, fields).map(|at| &self.matchings[at]) else {
            return other;
        };
        let command = matching.get(Meaning::Command, fields).map_or(0, Json::hash);
        small_number(matching.get(Meaning::Term, fields)).map_or(other, |term| Entry {
            shape: Shape::Entry,
            term,
            command,
        })
    }

    fn read_entries(&mut self, matching: usize, body: &Fields) -> Option<Range<usize>> {
        let get = |meaning| self.matchings[matching].get(meaning, body);
        match (get(Meaning::Entries), get(Meaning::EntryTerms)) {
            (entries, Some(terms @ (Json::List(_) | Json::Object(_)))) => self.read_columns(terms, entries),
            (
                Some(command @ (Json::Null | Json::Number(_) | Json::Text(_))),
                term @ Some(Json::Number(_)),
            ) => self.push_only(Entry {
                shape: Shape::Entry,
                term: small_number(term)?,
                command: command.hash(),
            }),
            (Some(object @ Json::Object(fields)), _) if *object.get("$items") == Json::Null => {
                let matching = self.matching(Part::Entry, fields).map(|at| &self.matchings[at])?;
                match (matching.get(Meaning::Term, fields)?, matching.get(Meaning::Command, fields)) {
                    (Json::Number(_), _) => {
                        let entry = self.read_entry(object);
                        self.push_only(entry)
                    }
                    (terms, commands) => self.read_columns(terms, commands),
                }
            }
            (entries, _) => self.read_list(entries?, Shape::Entry),
        }
    }

    /// Stores the entry of a request that has room for just one. In a heartbeat that room is blank.
    fn push_only(&mut self, entry: Entry) -> Option<Range<usize>> {
        let is_blank = entry.term <= 0 && entry.command == 0;
        // With a term and no command it may be a no-op or a heartbeat.
        if !is_blank && entry.command == 0 {
            return None;
        }
        self.entries.push_inline(if is_blank { Vec::new() } else { vec![entry] }, Shape::Entry)
    }

    /// Reads entries from a list of terms and one of commands.
    fn read_columns(&mut self, terms: &Json, commands: Option<&Json>) -> Option<Range<usize>> {
        match (terms, commands) {
            (Json::List(terms), Some(Json::List(commands))) if terms.len() == commands.len() => {
                let entry = |(term, command): (&Json, &Json)| Entry {
                    command: command.hash(),
                    ..self.read_entry(term)
                };
                let list = terms.iter().zip(commands).map(entry).collect();
                self.entries.push_inline(list, Shape::Number)
            }
            _ => self.read_list(terms, Shape::Number),
        }
    }

    fn read_list(&mut self, list: &Json, shape: Shape) -> Option<Range<usize>> {
        match list {
            Json::Null => Some(0..0),
            Json::List(items) => {
                let list = items.iter().map(|item| self.read_entry(item)).collect();
                self.entries.push_inline(list, shape)
            }
            _ => {
                let known = self.entries.item_count();
                let piece =
                    |(first, last)| (last < known).then_some(Piece { slot: first, count: last - first + 1 });
                let pieces: Option<Vec<Piece>> = list.item_ranges()?.into_iter().map(piece).collect();
                self.entries.push_pieces(&pieces?, shape)
            }
        }
    }

    /// Fills in what a reply says.
    pub(super) fn read_reply(&mut self, id: CallId, call: &mut Call, body: &Fields) {
        let part = match call.rpc {
            Rpc::Vote => Part::VoteReply,
            Rpc::Append => Part::AppendReply,
            Rpc::Snapshot => Part::SnapshotReply,
            Rpc::Harmless | Rpc::Unknown => return,
        };
        let Some(at) = self.matching(part, body) else { return };
        let matching = &mut self.matchings[at];
        // Zero and less may mean that the field wasn't filled in.
        call.reply_term = small_number(matching.get(Meaning::Term, body)).filter(|term| *term > 0);
        call.reply_index = small_number(matching.get(Meaning::MatchIndex, body)).filter(|index| *index > 0);
        match matching.get(Meaning::Answer, body) {
            // Some say yes to the term, and report a conflict in a second flag.
            Some(Json::Bool(true)) if call.rpc == Rpc::Append => {
                let flags = body.iter().filter(|(_, value)| *value == Json::Bool(true));
                let flags = flags.fold(0, |hash, (name, _)| hash_text(hash, name));
                let is_usual = *self.usual_flags.entry(at).or_insert(flags) == flags;
                call.answer = if is_usual { Answer::Yes } else { Answer::Unknown };
            }
            Some(Json::Bool(true)) => call.answer = Answer::Yes,
            Some(Json::Bool(false)) => call.answer = Answer::No,
            _ if call.rpc == Rpc::Snapshot || call.is_heartbeat => {}
            Some(code @ (Json::Number(_) | Json::Text(_))) if call.rpc == Rpc::Append => {
                self.codes.push((id, code.hash(), at));
            }
            _ => {
                matching.require::<()>(Meaning::Answer, None);
                self.guesses.extend(matching.guessed_answer(body).map(|code| (id, code.hash(), at)));
            }
        }
    }

    /// Settles what only the whole log shows. Returns why some requests weren't understood, if no name says so.
    pub(super) fn finish(&mut self, calls: &mut [Call]) -> Option<&'static str> {
        self.decode_answers(calls);
        self.guess_answers(calls);
        if self.has_vote_variants {
            calls.iter_mut().filter(|call| call.rpc == Rpc::Vote).for_each(|call| call.rpc = Rpc::Unknown);
            return Some("its vote requests are of several types, and some may be pre-votes");
        }
        (self.layouts.len().max(self.parts.len()) == MAX_LAYOUTS)
            .then_some("its messages have too many different fields")
    }

    fn decode_answers(&mut self, calls: &mut [Call]) {
        let yes = find_yes(&self.codes, calls);
        let has_two = has_two_codes(&self.codes);
        for (id, code, matching) in &self.codes {
            let yes = self.matchings[*matching].require(Meaning::Answer, yes);
            calls[*id].answer = decode(&calls[*id], *code, yes, has_two);
        }
    }

    /// Fills in the likely answers. A field that is only guessed counts if the log bears the guess out: the first leader
    /// got a `true` from a voter, and requests that every log matches mostly got the code for yes, which isn't `false`.
    fn guess_answers(&self, calls: &mut [Call]) {
        calls.iter_mut().for_each(|call| call.likely_answer = call.answer);
        let [no, yes] = [false, true].map(|flag| Json::Bool(flag).hash());
        let (votes, appends): (Vec<UndecodedReply>, Vec<UndecodedReply>) =
            self.guesses.iter().partition(|(id, ..)| calls[*id].rpc == Rpc::Vote);
        let winner = calls.iter().find(|call| call.rpc == Rpc::Append).map(|call| (call.from, call.term));
        let elects = |(id, code, _): &UndecodedReply| {
            *code == yes && Some((calls[*id].from, calls[*id].term)) == winner
        };
        let yeses =
            [votes.iter().any(elects).then_some(yes), find_yes(&appends, calls).filter(|code| *code != no)];
        for (codes, yes) in [votes, appends].iter().zip(yeses) {
            let has_two = has_two_codes(codes);
            for (id, code, _) in codes {
                calls[*id].likely_answer = decode(&calls[*id], *code, yes, has_two);
            }
        }
    }

    /// Empties the lists with just a placeholder: one entry of a term that nobody has. The dummy at the start of a log
    /// looks alike, but never follows an entry of a later term.
    pub(super) fn drop_placeholders(&self, calls: &mut [Call]) {
        let is_read = |call: &&Call| matches!(call.rpc, Rpc::Vote | Rpc::Append);
        let unused =
            calls.iter().filter(is_read).map(|call| call.term).min().map_or(0, |first| first.min(1) - 1);
        let lone_term = |call: &Call| {
            let pieces = call.entries.clone().filter(|pieces| pieces.len() == 1)?;
            let (_, term) = self.entries.first(pieces.clone())?;
            (term <= unused && self.entries.count(pieces) == 1).then_some(term)
        };
        let misplaced =
            |call: &Call| lone_term(call).filter(|term| call.position.is_some_and(|at| *term < at.term));
        if let Some(term) = calls.iter().find_map(misplaced) {
            calls
                .iter_mut()
                .filter(|call| lone_term(call) == Some(term))
                .for_each(|call| call.entries = Some(0..0));
        }
    }
}

fn is_current(call: &Call) -> bool {
    call.reply_term.is_none_or(|term| term <= call.term)
}

/// Returns the code for yes. Every log matches an empty one, so that is the usual answer to such a request.
fn find_yes(codes: &[UndecodedReply], calls: &[Call]) -> Option<u64> {
    // Some authors use index 0 both for an empty log and for the first entry, so only the term tells the two apart.
    let positions = codes.iter().filter_map(|(id, ..)| calls[*id].position);
    let start = positions.min_by_key(|at| (at.index, at.term)).filter(|at| at.index <= 1)?;
    let from_start =
        codes.iter().filter(|(id, ..)| is_current(&calls[*id]) && calls[*id].position == Some(start));
    let mut counts = BTreeMap::new();
    from_start.for_each(|(_, code, _)| *counts.entry(*code).or_insert(0_usize) += 1);
    counts.iter().max_by_key(|(_, count)| **count).map(|(code, _)| *code)
}

fn has_two_codes(codes: &[UndecodedReply]) -> bool {
    let flags =
        [Json::Number(0), Json::Number(1), Json::Bool(false), Json::Bool(true)].map(|flag| flag.hash());
    codes.iter().all(|(_, code, _)| flags.contains(code))
}

/// Reads an answer that is a code. Another one than `yes` is a no only if there are just two: among more, a second one
/// may mean "yes, and I had it already".
fn decode(call: &Call, code: u64, yes: Option<u64>, has_two: bool) -> Answer {
    match yes {
        Some(yes) if yes == code => Answer::Yes,
        Some(_) if has_two || !is_current(call) => Answer::No,
        _ => Answer::Unknown,
    }
}
