//! Makes a [`Class`] of sources, in which each mail, attachment, file and row either gives codes or is listed as giving none.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::hand_ins::MAX_DAMAGED;
use super::outline::{Item, Outline, count_codes, has_text, strip_codes};
use super::source::{Content, Extent, Part, Source, is_table_file};
use super::table::{self, Table};
use super::{Author, Class, Entry, Flaw, Heading, Origin, Place, Refusal, Submission, Unused, shorten};
use crate::lesson::code::Code;
use crate::lesson::hand_in::{HandIn, Unreadable};
use crate::lesson::homework;
use crate::raft::Micros;
use crate::script::plain_text::{NotText, accept_decoded};
use crate::words::language::phrase;

/// The maximum number of codes, rows and skipped lines in a class.
const MAX_RECORDS: usize = 200_000;
/// A solution that lasts longer takes a noticeable time to replay.
const SLOW_SOLUTION: Micros = Micros::millis(60_000);
/// The maximum simulated time of one sender's slow solutions. A few letters of a forged code can ask for ten minutes.
const MAX_SLOW_MINUTES: u64 = 60;
/// The maximum number of a row's hand-ins that keep its cells, which each of their students would repeat.
const MAX_HAND_INS_WITH_CELLS: usize = 8;

/// What is wrong with a text, and on which of its lines.
type Failure = (usize, Flaw);

/// A mail or a student's folder of any source.
struct Envelope {
    origin: Origin,
    place: Place,
    /// Names it within a sentence.
    description: String,
    /// Whether it has a code, or holds other envelopes, which then answer for it.
    is_accounted_for: bool,
}

#[derive(Default)]
struct Reader {
    class: Class,
    /// The challenges that any hand-in lists.
    assigned: BTreeSet<String>,
    envelopes: Vec<Envelope>,
    /// The position in `envelopes` of the folder with each path.
    folders: BTreeMap<String, usize>,
    /// The number of [`Origin::id`]s so far.
    ids: usize,
    /// The hand-ins of each origin so far. A mail often has the same one as text, as HTML and in a quotation. The second
    /// number is the line of a damaged one that has no sender.
    seen: BTreeSet<(usize, usize, Result<HandIn, Unreadable>)>,
    /// The submissions of each intact hand-in.
    known: BTreeMap<HandIn, Range<usize>>,
    /// The microseconds of slow solutions for each origin, or for each line of an origin without a sender.
    slow: BTreeMap<(usize, usize), u64>,
}

/// A part while it is read.
struct Context<'a> {
    part: &'a Part,
    path: Arc<str>,
    origin: Origin,
}

pub(super) fn read(sources: &[&Source]) -> Result<Class, Refusal> {
    let mut reader = Reader::default();
    for part in sources.iter().flat_map(|source| &source.parts) {
        reader.note_challenges(part);
    }
    for source in sources {
        reader.add_source(source)?;
    }
    Ok(reader.finish())
}

impl Context<'_> {
    fn locate(&self, line: usize) -> Place {
        Place { source: self.path.clone(), line: self.part.locate(line) }
    }

    /// Returns the origin of a code on this line. `is_alone` says that the part has no other code.
    fn find_origin(&self, line: usize, is_alone: bool) -> Arc<Origin> {
        let mut origin = self.origin.clone();
        if origin.text.is_empty() {
            let names_file = !self.path.is_empty() && (is_alone || !origin.sender.is_empty());
            origin.text =
                if names_file { self.path.to_string() } else { self.locate(line).describe().to_string() };
        }
        Arc::new(origin)
    }
}

impl Reader {
    fn note_challenges(&mut self, part: &Part) {
        let mut note = |hand_in: &Result<HandIn, Unreadable>| {
            self.assigned.extend(
                hand_in
                    .iter()
                    .flat_map(|it| &it.items)
                    .map(|(name, _)| homework::Item::parse(name).id().to_owned()),
            );
        };
        match &part.content {
            Content::Text { text, .. } => {
                super::hand_ins::find(&super::outline::clean(text)).iter().for_each(|(_, it)| note(it));
            }
            Content::HandIns(hand_ins) => hand_ins.iter().for_each(|(_, it)| note(it)),
            Content::Unread(_) => {}
        }
    }

    fn add_source(&mut self, source: &Source) -> Result<(), Refusal> {
        let envelopes: Vec<usize> = source.envelopes.iter().map(|it| self.open_envelope(it)).collect();
        for parent in source.envelopes.iter().filter_map(|it| it.parent) {
            self.envelopes[envelopes[parent]].is_accounted_for = true;
        }
        let mut has_codes = false;
        for part in &source.parts {
            let envelope = part.envelope.map(|position| envelopes[position]);
            let origin = match envelope {
                Some(position) => self.envelopes[position].origin.clone(),
                None => Origin { id: self.draw_id(), ..Origin::default() },
            };
            let cx = Context { part, path: part.path.as_str().into(), origin };
            if self.add_part(&cx)? {
                has_codes = true;
                envelope.into_iter().for_each(|position| self.envelopes[position].is_accounted_for = true);
            } else if part.extent == Extent::Whole {
                self.add_unused(&cx);
            }
            if self.class.entries.len().max(self.class.submissions.len()) + self.class.skipped.len()
                > MAX_RECORDS
            {
                return Err(Refusal { place: cx.locate(1), flaw: Flaw::TooMany(MAX_RECORDS) });
            }
        }
        // The teacher may have given each student's folder by itself.
        if source.is_folder && !has_codes && envelopes.is_empty() {
            self.open_envelope(&super::source::Envelope {
                path: source.name.clone(),
                mail: None,
                parent: None,
            });
        }
        Ok(())
    }

    fn draw_id(&mut self) -> usize {
        self.ids += 1;
        self.ids
    }

    /// Returns an envelope's position, and adds the envelope if it is new.
    fn open_envelope(&mut self, envelope: &super::source::Envelope) -> usize {
        let next = self.envelopes.len();
        let position = match envelope.mail {
            Some(_) => next,
            None => *self.folders.entry(envelope.path.clone()).or_insert(next),
        };
        if position == next {
            let line = envelope.mail.as_ref().map_or(1, |mail| mail.line);
            let place = Place { source: envelope.path.as_str().into(), line };
            let description = match envelope.mail {
                Some(_) => phrase!("codes.place.mail", place = place.describe()).to_string(),
                None => envelope.path.clone(),
            };
            let origin = Origin::of_envelope(self.draw_id(), envelope);
            self.envelopes.push(Envelope { origin, place, description, is_accounted_for: false });
        }
        position
    }

    /// Returns whether the part has any code.
    fn add_part(&mut self, cx: &Context) -> Result<bool, Refusal> {
        let (text, is_damaged) = match &cx.part.content {
            Content::Text { text, is_damaged } => (text, *is_damaged),
            Content::HandIns(hand_ins) => {
                self.add_items(
                    cx,
                    hand_ins.iter().map(|(line, it)| (Item::HandIn(it.clone()), *line)).collect(),
                );
                return Ok(!hand_ins.is_empty());
            }
            Content::Unread(_) => return Ok(false),
        };
        let mut outline = Outline::read(text, &|_| true);
        if !self.assigned.is_empty() && !outline.has_intact_nameless_code() {
            // Beside hand-ins, a word such as `log-matching.AppendEntries` is prose, unless it names one of their challenges.
            let is_assigned = |word: &str| self.assigned.contains(word.split('.').next().unwrap_or_default());
            outline = Outline::read(text, &is_assigned);
        }
        if outline.items.is_empty() {
            return Ok(false);
        }
        let outcome = match outline.needs_names() {
            true => accept_decoded(text, is_damaged)
                .map_err(|NotText { line, has_nul }| (line, Flaw::NotText { has_nul }))
                .and_then(|_| self.add_nameless_codes(cx, outline)),
            false => self.add_hand_ins(cx, outline),
        };
        if let Err((line, flaw)) = outcome {
            let refusal = Refusal { place: cx.locate(line), flaw };
            if cx.part.envelope.is_none() {
                return Err(refusal);
            }
            // One student's file doesn't hold up the class.
            let why = refusal.describe().to_string().trim_end_matches(['.', '。']).into();
            self.add_entry(
                refusal.place,
                &cx.find_origin(line, true),
                Author::Unknown,
                [Submission::Unreadable(why)],
            );
        }
        Ok(true)
    }

    /// Adds a text in which a code's row or line says whose it is.
    fn add_nameless_codes(&mut self, cx: &Context, mut outline: Outline) -> Result<(), Failure> {
        if let Some(table) = table::read(&outline)? {
            self.add_table(cx, outline, table, true);
            return Ok(());
        }
        let mut items = outline.take_items().into_iter();
        let mut offset = 0;
        for text in outline.text.split_inclusive('\n') {
            let line = outline.find_line(offset);
            offset += text.len();
            if count_codes(text) == 0 {
                self.class.skipped.extend(has_text(text).then(|| (cx.locate(line), shorten(text))));
                continue;
            }
            let origin = cx.find_origin(line, false);
            let codes = self.add_line(cx, &origin, items.by_ref().take(count_codes(text)));
            let author = Author::Line { text: strip_codes(text), block: self.class.skipped.len() };
            self.add_entry(cx.locate(line), &origin, author, codes);
        }
        Ok(())
    }

    /// Adds a text of hand-ins. They name their students, so a broken table is no reason to refuse it.
    fn add_hand_ins(&mut self, cx: &Context, mut outline: Outline) -> Result<(), Failure> {
        let is_named_table = is_table_file(&cx.path);
        let is_table = |table: &Table| match cx.part.envelope {
            _ if is_named_table => true,
            Some(_) => {
                cx.part.extent == Extent::Whole && !table.is_prose && table.count_rows_with_codes() > 1
            }
            None => !table.is_prose,
        };
        let table = match table::read(&outline) {
            Ok(Some(table)) if is_table(&table) => table,
            Err(failure @ (_, Flaw::TooLong(_))) if is_named_table => return Err(failure),
            _ if is_named_table => table::read_lines(&outline),
            Err((_, Flaw::UnpairedQuote | Flaw::Misaligned))
                if cx.part.envelope.is_none() && outline.items.len() > 1 =>
            {
                let mut table = table::read_lines(&outline);
                table.skip_rows_without_codes();
                table
            }
            Ok(_) | Err(_) => {
                self.add_items(cx, outline.take_items());
                return Ok(());
            }
        };
        self.add_table(cx, outline, table, false);
        Ok(())
    }

    /// Adds a table. `has_names` says that its cells identify the students.
    fn add_table(&mut self, cx: &Context, mut outline: Outline, table: Table, has_names: bool) {
        let mut items = outline.take_items().into_iter();
        let position = self.class.tables.len();
        for row in table.rows {
            let place = cx.locate(row.line);
            let origin =
                Origin::of_row(self.draw_id(), place.describe().to_string(), position, row.cells.clone());
            let origin = Arc::new(origin);
            let mut codes = self.add_line(cx, &origin, items.by_ref().take(row.code_count));
            codes.extend((row.code_count == 0).then_some(Submission::Missing));
            let author = match has_names {
                true => Author::Row { table: position, cells: row.cells },
                false if row.code_count == 0 => Author::Absent(origin.text.clone()),
                false => Author::Unknown,
            };
            self.add_entry(place, &origin, author, codes);
        }
        self.class.tables.push(Heading { titles: table.columns, has_names });
        let skipped = table.skipped.iter().filter(|(line, _)| has_names || Some(*line) != table.heading_line);
        self.class.skipped.extend(skipped.map(|(line, text)| (cx.locate(*line), shorten(text))));
    }

    /// Adds items whose surroundings play no part.
    fn add_items(&mut self, cx: &Context, items: Vec<(Item, usize)>) {
        let is_alone = items.len() == 1;
        for (item, line) in items {
            let origin = cx.find_origin(line, is_alone);
            let codes = self.add_line(cx, &origin, [(item, line)].into_iter());
            self.add_entry(cx.locate(line), &origin, Author::Line { text: String::new(), block: 0 }, codes);
        }
    }

    /// Adds the hand-ins of a row or a line, and returns its other codes.
    fn add_line(
        &mut self,
        cx: &Context,
        origin: &Arc<Origin>,
        items: impl Iterator<Item = (Item, usize)>,
    ) -> Vec<Submission> {
        let mut nameless = Vec::new();
        let mut origin = origin.clone();
        for (count, (item, line)) in items.enumerate() {
            if count == MAX_HAND_INS_WITH_CELLS {
                origin = Arc::new(Origin { row: None, ..Origin::clone(&origin) });
            }
            match item {
                Item::Nameless(code) => nameless.push(self.admit(code, &origin, &cx.locate(line))),
                Item::HandIn(hand_in) => self.add_hand_in(cx.locate(line), &origin, hand_in),
            }
        }
        nameless
    }

    fn add_hand_in(&mut self, place: Place, origin: &Arc<Origin>, hand_in: Result<HandIn, Unreadable>) {
        let line = if hand_in.is_err() && origin.sender.is_empty() { place.line } else { 0 };
        if !self.seen.insert((origin.id, line, hand_in.clone())) {
            return;
        }
        let (author, why) = match hand_in {
            Ok(hand_in) => return self.add_intact_hand_in(place, origin, hand_in),
            Err(Unreadable::Damaged(sender)) => (
                sender.map_or(Author::Unknown, Author::Sender),
                phrase!("codes.damaged", place = place.describe()),
            ),
            Err(Unreadable::Newer) => (Author::Unknown, phrase!("codes.newer", place = place.describe())),
            Err(Unreadable::TooMany) => {
                (Author::Unknown, phrase!("codes.damaged.many", n = MAX_DAMAGED, place = place.describe()))
            }
        };
        self.add_entry(place, origin, author, [Submission::Unreadable(why.to_string())]);
    }

    fn add_intact_hand_in(&mut self, place: Place, origin: &Arc<Origin>, hand_in: HandIn) {
        let author = Author::Sender(hand_in.sender.clone());
        if let Some(submissions) = self.known.get(&hand_in).cloned() {
            return self.class.entries.push(Entry { place, origin: origin.clone(), author, submissions });
        }
        let mut codes = Vec::new();
        for (name, code) in &hand_in.items {
            self.class.assigned.push(homework::Item::parse(name));
            codes.extend(code.clone().map(|code| self.admit(code, origin, &place)));
        }
        if codes.is_empty() {
            codes.push(Submission::Missing);
        }
        let start = self.class.submissions.len();
        self.known.insert(hand_in, start..start + codes.len());
        self.add_entry(place, origin, author, codes);
    }

    /// Returns a code as a submission, unless its sender has asked for too much simulated time.
    fn admit(&mut self, code: String, origin: &Origin, place: &Place) -> Submission {
        let length = Code::read(&code).map_or(0, |code| code.end.0.0);
        if length <= SLOW_SOLUTION.0 {
            return Submission::Code(code);
        }
        let line = if origin.sender.is_empty() { place.line } else { 0 };
        let spent = self.slow.entry((origin.id, line)).or_default();
        // The first one is always judged, so that it gets the challenge's own verdict.
        let is_first = *spent == 0;
        *spent = spent.saturating_add(length);
        if is_first || *spent <= MAX_SLOW_MINUTES * 60_000_000 {
            return Submission::Code(code);
        }
        Submission::Unreadable(
            phrase!("codes.slow", place = place.describe(), n = MAX_SLOW_MINUTES).to_string(),
        )
    }

    /// Adds an entry, unless it has no submissions.
    fn add_entry(
        &mut self,
        place: Place,
        origin: &Arc<Origin>,
        author: Author,
        submissions: impl IntoIterator<Item = Submission>,
    ) {
        let start = self.class.submissions.len();
        self.class.submissions.extend(submissions);
        let submissions = start..self.class.submissions.len();
        if !submissions.is_empty() {
            self.class.entries.push(Entry { place, origin: origin.clone(), author, submissions });
        }
    }

    fn add_unused(&mut self, cx: &Context) {
        let name = if cx.path.is_empty() { phrase!("codes.files.pasted").text() } else { &cx.path };
        let why = match cx.part.content {
            Content::Unread(why) => phrase!("codes.unread", name = name, why = why.describe()),
            Content::Text { .. } | Content::HandIns(_) if cx.path.is_empty() => phrase!("codes.none"),
            Content::Text { .. } | Content::HandIns(_) => phrase!("codes.none.file", name = name),
        };
        let sender = cx.origin.text.clone();
        self.class.unused.push(Unused {
            name: name.into(),
            sender,
            why: why.to_string(),
            origin: cx.origin.id,
        });
    }

    /// Adds an entry for each envelope without a code. If there is no entry at all, the unused files are refused.
    fn finish(mut self) -> Class {
        for Envelope { mut origin, place, description, is_accounted_for } in
            std::mem::take(&mut self.envelopes)
        {
            if !is_accounted_for {
                if origin.text.is_empty() {
                    origin.text.clone_from(&description);
                }
                self.add_entry(place, &Arc::new(origin), Author::Absent(description), [Submission::Missing]);
            }
        }
        if self.class.entries.is_empty() {
            for Unused { name, why, .. } in std::mem::take(&mut self.class.unused) {
                let place = Place { source: name.as_str().into(), line: 1 };
                let origin = Arc::new(Origin { text: name, ..Origin::default() });
                self.add_entry(place, &origin, Author::Unknown, [Submission::Unreadable(why)]);
            }
        }
        self.class
    }
}
