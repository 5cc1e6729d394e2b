//! The table of all logs, which the page and exported pictures draw: what each server holds at each index, and what is
//! saved. An entry is filled if it is saved (committed), and hollow otherwise.

mod columns;
mod faces;
mod labels;
mod lines;
mod lost;
mod notes;
mod past;
mod search;
#[cfg(test)]
mod tests;

use super::data::describe_snapshot;
use super::outsiders::outsider_label;
use super::pointing::{Detail, Pointing};
use super::sides::sides;
use std::ops::RangeInclusive;

use crate::facts::{
    Repeat, RepeatedEntry, SavedEntries, Status, has_applied, highest_index, is_old_leader, list_repeats,
    log_of as log, lost_entries,
};
use crate::raft::log::{Log, Payload};
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::words;
use crate::words::language::{Phrase, phrase};

pub use columns::{Column, name_range};
use faces::Variant;
pub use faces::{Face, mark_as_term, name_term};
pub use labels::command as entry_command;
pub(super) use labels::command_label;
pub use labels::{Label, key_name, label_changes, name_members};
pub(crate) use labels::{label as entry_label, name_servers};
pub use lines::{EntryLine, Listing};
pub use lost::LostCell;
pub use notes::{ClientNote, Note, list_notes};
pub use past::{Band, Fill, GAP, Span};

/// The width of a server's name, of its disc, and of the role before a disc, in characters.
const NAME_LETTERS: usize = 5;
pub const DISC_LETTERS: usize = 6;
const ROLE_LETTERS: usize = 9;
/// The width of the heads of rows that have a role, or that many servers share, in characters.
const SHARED_HEAD_LETTERS: usize = 12;
/// The width that is kept free for the [`Note`] of the longest log, in characters: on a slide, and elsewhere at least and
/// at most. It doesn't depend on the notes, so the columns hold still while a count comes and goes.
const SLIDE_NOTE_LETTERS: usize = 13;
const MIN_NOTE_LETTERS: usize = 6;
const MAX_NOTE_LETTERS: usize = 18;
/// The same in a wide room, where it holds "1 receipt, needs 3".
const WIDE_NOTE_LETTERS: usize = 16;
/// The widths of the columns of nextIndex and matchIndex, in characters. The first heading reaches over the notes.
pub const NUMBER_LETTERS: [usize; 2] = [3, 6];
/// The highest index that has room above each box. Of longer indexes, every second one is written.
const MAX_NARROW_INDEX: u64 = 999;
/// From this number of servers on, equal logs always share a row.
const MIN_GROUPED_SERVERS: usize = 10;
/// The number of entries, back from the newest or from the focus, among which repeated requests are marked.
const MAX_SEARCHED_REPEATS: u64 = 24;

/// All logs, fitted into a room.
///
/// The columns hold every index from 1 to the highest, each once and in order. The work of making a table depends on its
/// room and its number of servers, and only logarithmically on the length of the logs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogTable {
    pub columns: Vec<Column>,
    pub margins: Margins,
    /// Whether a past has a band for each term.
    pub has_terms: bool,
    /// Whether each row has a mark at its server's commitIndex.
    pub has_knowledge: bool,
    pub groups: Vec<LogGroup>,
    /// The entries whose request is also in an earlier entry, oldest first.
    pub repeats: Vec<RepeatedEntry>,
    /// The lost entry of each column; empty if none was lost.
    pub lost: Vec<Option<LostCell>>,
    /// The entries that may be listed in words, the most important first; empty if all boxes have their commands.
    pub lines: Vec<EntryLine>,
    /// Whether `lines` leaves out the plain commands.
    pub omits_commands: bool,
    /// The ranges of indexes that are only in snapshots, so that their entries can't be listed.
    pub compacted: Vec<RangeInclusive<u64>>,
}

/// What is beside the columns.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Margins {
    /// The width of the servers' names and roles, in characters; zero for a bare table.
    pub head_letters: usize,
    pub has_roles: bool,
    /// The width that is kept free after the longest log, in characters.
    pub note_letters: usize,
    /// The number of columns that are kept free for nextIndex and matchIndex. The first is that of nextIndex.
    pub numbers: usize,
}

impl Margins {
    fn letters(self) -> usize {
        self.head_letters + self.note_letters + self.count_number_letters()
    }

    /// Returns the width of the columns of nextIndex and matchIndex, in characters.
    pub fn count_number_letters(self) -> usize {
        NUMBER_LETTERS[..self.numbers].iter().sum()
    }
}

/// The logs on one side of a split.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogGroup {
    pub rows: Vec<LogLine>,
    /// The highest index at which one of these logs has a saved entry; zero if none has.
    pub saved_to: Index,
}

/// The log of one server, or of several that are equal.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogLine {
    pub servers: Vec<ServerId>,
    /// Its role or state; empty for a follower in everyday words.
    pub role: &'static str,
    /// The term in its server's disc; `None` unless the rows have discs.
    pub disc: Option<Term>,
    pub leads: bool,
    pub is_down: bool,
    /// One for each column.
    pub cells: Vec<LogCell>,
    /// Its snapshot, and its entries in the pasts, from left to right.
    pub spans: Vec<Span>,
    /// The index of its last entry.
    pub end: Index,
    /// The words after its last entry, which say where it ends; empty if that entry has a box.
    pub end_note: String,
    /// The first and the last index of each stretch of saved entries, in order.
    pub saved: Vec<(Index, Index)>,
    /// The first index at which the leader has another entry; `None` if there is none.
    pub conflict: Option<Index>,
    pub pointers: Pointers,
    /// The data in its snapshot, such as `p = 7, q = 2`; empty if it has no snapshot.
    pub snapshot_data: String,
}

/// Consecutive entries of a log that have come equally far.
#[derive(Clone, Copy)]
struct Run {
    first: Index,
    last: Index,
    status: Status,
    is_applied: bool,
}

/// The indexes of Figure 2 that point into a log. In everyday words, those that nobody has asked for are `None`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Pointers {
    /// The server's commitIndex; `None` if it is down.
    pub commit: Option<Index>,
    /// The nextIndex and matchIndex that the server's leader has for it; `None` for a leader, or if there is none.
    pub next: Option<Index>,
    pub matched: Option<Index>,
}

impl Pointers {
    /// Returns nextIndex if it isn't simply matchIndex + 1: while the leader guesses, or repairs the log.
    pub(crate) fn guessed_next(self) -> Option<Index> {
        self.next.filter(|next| Some(*next) != self.matched.map(Index::next))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum LogCell {
    Missing,
    InSnapshot,
    /// The entries that a log has in a past, described by the last of them. The row's spans draw them.
    Past {
        first: Index,
        last: Index,
        term: Term,
        status: Status,
    },
    Entry {
        term: Term,
        /// Its whole label.
        label: Label,
        face: Face,
        /// The beginning of the key that it writes or reads; `None` if it has no command.
        key: Option<String>,
        status: Status,
        /// Whether its server has applied it. With a rule off, that can happen to an entry that isn't saved.
        is_applied: bool,
        /// Whether it is only in memory.
        is_unsynced: bool,
        changes_members: bool,
    },
}

/// How much of the logs fits, and in which words.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Room {
    /// The width of the table, in characters.
    pub letters: usize,
    /// The number of rows. A split takes one too.
    pub rows: usize,
    /// An index that must have a box, because the visitor looks at it; `None` if there is none.
    pub focus: Option<Index>,
    pub purpose: Purpose,
    /// Whether the columns get the whole width, because the caller draws no names and no notes.
    pub is_bare: bool,
    /// Whether a lesson's question is open. The words "old leader", or a marked conflict, could then give the
    /// answer away.
    pub is_quiz: bool,
    pub has_paper_words: bool,
    /// Whether a past has a band for each term in everyday words too.
    pub has_terms: bool,
    /// Whether the rows begin with the servers' discs and roles, because no ring shows them.
    pub has_discs: bool,
    /// Whether the servers' roles are beside their names however long the logs are, and a count keeps its words in one line.
    pub is_wide: bool,
    /// Whether nextIndex and matchIndex get columns.
    pub has_numbers: bool,
    /// Whether each row has a mark at its server's commitIndex.
    pub has_knowledge: bool,
    /// Whether the list leaves out the plain commands, because *Commands* shows them.
    pub omits_commands: bool,
}

/// What the logs are shown for.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Purpose {
    /// The table holds still, and keeps the servers' roles.
    #[default]
    Play,
    /// Each of up to twelve entries gets a box, even if the roles must go, because a text or a speaker may point at any of
    /// them.
    Explanation,
    /// An explanation with only the marks that its caption asks for.
    Slide,
}

impl Room {
    /// Adds room for the marks that a caption asks for. Except on a slide, the paper's words always show commitIndex.
    #[must_use]
    pub fn with_details(self, pointing: &Pointing) -> Room {
        let is_usual = self.has_paper_words && self.purpose != Purpose::Slide;
        let has_knowledge = is_usual || pointing.asks_for(Detail::Knowledge);
        Room { has_numbers: pointing.asks_for(Detail::Progress), has_knowledge, ..self }
    }

    fn shows_terms(&self) -> bool {
        self.has_terms || self.has_paper_words
    }
}

impl LogLine {
    /// Returns the role that is written beside its name. A follower has none.
    pub fn name_role(&self) -> &'static str {
        if self.role == phrase!("role.follower").text() { "" } else { self.role }
    }

    /// Returns the pointers that get a mark in the row, given the number of columns that show them as numbers. With those
    /// columns, the row keeps only the marks that the numbers don't make plain at a glance.
    pub fn list_marks(&self, numbers: usize) -> Pointers {
        let Pointers { next, matched, .. } = self.pointers;
        let is_plain = self.pointers.guessed_next().is_none();
        // The words after the log's end need that room.
        let is_free = |index: &Index| self.end_note.is_empty() || *index <= self.end;
        Pointers {
            commit: None,
            next: next.filter(|index| (!is_plain || numbers == 0) && is_free(&index.previous())),
            matched: matched.filter(|index| !is_plain && numbers < 2 && is_free(index)),
        }
    }
}

impl LogTable {
    pub fn of(cluster: &Cluster, room: Room) -> LogTable {
        let builder = Builder::new(cluster, room);
        let mut sides: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
        sides.iter_mut().for_each(|side| side.retain(|id| builder.servers.contains(id)));
        sides.retain(|side| !side.is_empty());
        let sides = if sides.is_empty() { vec![builder.servers.clone()] } else { sides };
        let count = builder.servers.len();
        let shares_rows = count + sides.len() - 1 > room.rows || count >= MIN_GROUPED_SERVERS;

        let columns::Layout { columns, margins, has_lines } = builder.lay_out();
        let list_variants = |column: &Column| match column.is_past() {
            true => Vec::new(),
            false => builder.list_variants(column.index, if column.has_label { column.letters } else { 0 }),
        };
        let variants: Vec<Vec<Variant>> = columns.iter().map(list_variants).collect();
        let mut groups: Vec<LogGroup> =
            sides.iter().map(|side| builder.group(side, &columns, &variants)).collect();
        if shares_rows {
            groups.iter_mut().for_each(LogGroup::share_rows);
        }
        LogTable {
            lost: builder.list_lost(&columns),
            lines: if has_lines && !room.is_bare { builder.list_lines(&groups) } else { Vec::new() },
            compacted: if has_lines { builder.list_compacted() } else { Vec::new() },
            columns,
            margins,
            has_terms: room.shows_terms(),
            has_knowledge: room.has_knowledge,
            omits_commands: room.omits_commands,
            groups,
            repeats: builder.repeats,
        }
    }

    /// Returns the highest index.
    pub fn end(&self) -> Index {
        self.columns.last().map_or(Index(0), |column| column.index)
    }

    /// Returns what is written above a box: its index, and which entry it repeats. It is empty above a past, whose bands
    /// have their own headings, and where the next heading needs the room.
    pub fn heading(&self, column: &Column) -> String {
        let is_crowded = column.index.0 > MAX_NARROW_INDEX
            && !column.has_label
            && (self.end().0 - column.index.0) % 2 == 1
            && self.columns.iter().any(|it| it.index == column.index.next());
        match self.repeats.iter().find(|it| it.index == column.index && column.has_label) {
            Some(repeat) if words::count_letters(&name_repeat(repeat)) <= column.letters => {
                name_repeat(repeat)
            }
            _ if column.is_past() || is_crowded => String::new(),
            _ => column.heading(),
        }
    }

    /// Returns the index of the entry that a cell repeats without effect; `None` for any other cell.
    pub fn original_of(&self, column: &Column, cell: &LogCell) -> Option<Index> {
        let LogCell::Entry { term, .. } = cell else { return None };
        let is_here =
            |it: &&RepeatedEntry| (it.index, it.term, it.effect) == (column.index, *term, Repeat::Recognised);
        Some(self.repeats.iter().find(is_here)?.original)
    }

    /// Returns the rows of all groups.
    pub fn rows(&self) -> impl Iterator<Item = &LogLine> {
        self.groups.iter().flat_map(|group| &group.rows)
    }

    /// Returns whether all logs are empty.
    pub fn is_empty(&self) -> bool {
        self.lost.is_empty() && self.rows().flat_map(|row| &row.cells).all(|cell| *cell == LogCell::Missing)
    }

    /// Returns its width, in characters.
    pub fn letters(&self) -> usize {
        self.margins.letters() + columns::total_letters(&self.columns)
    }
}

fn name_repeat(repeat: &RepeatedEntry) -> String {
    phrase!("log.repeats", index = repeat.index, original = repeat.original).to_string()
}

struct Builder<'a> {
    cluster: &'a Cluster,
    room: Room,
    saved: SavedEntries<'a>,
    /// The members, and the others that run.
    servers: Vec<ServerId>,
    leader: Option<ServerId>,
    end: Index,
    /// Whether every empty entry begins a term: leaders write such entries, and no log has placeholders.
    has_flags: bool,
    repeats: Vec<RepeatedEntry>,
}

impl<'a> Builder<'a> {
    fn new(cluster: &'a Cluster, room: Room) -> Builder<'a> {
        let saved = SavedEntries::of(cluster);
        let members = saved.members();
        let is_shown = |id: &ServerId| members.contains(id) || cluster.machines[id].host.is_some();
        let servers = cluster.machines.keys().copied().filter(is_shown).collect();
        let has_flags =
            cluster.settings.server.noop && !cluster.machines.values().map(log).any(labels::has_placeholders);
        let (leader, end) = (cluster.leader(), highest_index(cluster));
        let end = lost_entries(cluster).last().map_or(end, |lost| end.max(lost.index));
        let last =
            room.focus.map_or(end.0, |focus| end.0.min(focus.0.saturating_add(MAX_SEARCHED_REPEATS / 2)));
        let newest = cluster.machines.values().map(log).max_by_key(|it| (it.last_term(), it.last_index()));
        let range = last.saturating_sub(MAX_SEARCHED_REPEATS)..=last;
        let repeats = newest.map(|log| list_repeats(cluster, log, range)).unwrap_or_default();
        Builder { cluster, room, saved, servers, leader, end, has_flags, repeats }
    }

    /// Returns the margins with or without roles, and with at most this many columns of numbers.
    fn margins(&self, has_roles: bool, numbers: usize) -> Margins {
        if self.room.is_bare {
            return Margins::default();
        }
        let Room { letters, has_discs, has_numbers, purpose, is_wide, .. } = self.room;
        let is_shared = self.servers.len() >= MIN_GROUPED_SERVERS;
        let has_roles = has_roles && has_discs || is_shared || is_wide;
        let head_letters = match (has_discs, has_roles) {
            (true, true) => DISC_LETTERS + ROLE_LETTERS,
            (true, false) => DISC_LETTERS,
            (false, true) => SHARED_HEAD_LETTERS,
            (false, false) => NAME_LETTERS,
        };
        let note_letters = match purpose {
            Purpose::Slide => SLIDE_NOTE_LETTERS,
            Purpose::Play | Purpose::Explanation if is_wide => WIDE_NOTE_LETTERS,
            Purpose::Play | Purpose::Explanation => (letters / 5).clamp(MIN_NOTE_LETTERS, MAX_NOTE_LETTERS),
        };
        Margins { head_letters, has_roles, note_letters, numbers: if has_numbers { numbers } else { 0 } }
    }

    fn machines(&self) -> impl Iterator<Item = &'a Machine> {
        self.servers.iter().map(|id| &self.cluster.machines[id])
    }

    /// Returns how far a server's entry has come, and whether the server has applied it.
    fn status(&self, machine: &Machine, index: Index) -> (Status, bool) {
        let is_applied = has_applied(self.cluster, machine, index);
        let status = match self.saved.is_saved_in(log(machine), index) {
            true if is_applied => Status::Applied,
            true => Status::Committed,
            false => Status::Stored,
        };
        (status, is_applied)
    }

    /// Divides a server's entries by how far they have come, oldest first.
    fn list_runs(&self, machine: &Machine) -> Vec<Run> {
        let own = log(machine);
        let mut runs = Vec::new();
        let mut last = own.last_index();
        while last > own.prefix.index {
            let state @ (status, is_applied) = self.status(machine, last);
            let is_alike = |index| self.status(machine, index) == state;
            let first = self.find_run_start(own.first_index(), last, &is_alike);
            runs.insert(0, Run { first, last, status, is_applied });
            last = first.previous();
        }
        runs
    }

    /// Returns whether a log has a snapshot of saved entries. Only with a rule off can a snapshot cover others.
    fn is_snapshot_saved(&self, own: &Log) -> bool {
        own.prefix.index.0 > 0 && self.saved.is_saved_in(own, own.prefix.index)
    }

    fn group(&self, servers: &[ServerId], columns: &[Column], variants: &[Vec<Variant>]) -> LogGroup {
        let mut rows: Vec<LogLine> = servers.iter().map(|id| self.row(*id, columns, variants)).collect();
        rows.sort_by_key(|row| row.servers[0]);
        let saved_to = rows.iter().filter_map(|row| Some(row.saved.last()?.1)).max().unwrap_or_default();
        LogGroup { rows, saved_to }
    }

    fn row(&self, id: ServerId, columns: &[Column], variants: &[Vec<Variant>]) -> LogLine {
        let machine = &self.cluster.machines[&id];
        let own = log(machine);
        // A leader whose term is older than this log's last entry can't overwrite this log, so no conflict is marked.
        let has_power = |id: &ServerId| {
            self.cluster.machines[id]
                .host
                .as_ref()
                .is_some_and(|host| host.server.current_term >= own.last_term())
        };
        let leader = self.leader.filter(has_power).map(|id| log(&self.cluster.machines[&id]));
        let runs = self.list_runs(machine);
        let mut saved = Vec::from_iter(self.is_snapshot_saved(own).then_some((Index(1), own.prefix.index)));
        for run in runs.iter().filter(|run| run.status != Status::Stored) {
            let before = saved.pop_if(|(_, last)| last.next() == run.first);
            saved.push((before.map_or(run.first, |(first, _)| first), run.last));
        }
        let has_spans = own.prefix.index.0 > 0 || columns.iter().any(Column::is_past);
        let term =
            machine.host.as_ref().map_or(machine.disk.durable.current_term, |it| it.server.current_term);
        LogLine {
            servers: vec![id],
            role: self.role(id).map_or("", |role| role.text()),
            disc: self.room.has_discs.then_some(term),
            leads: machine.host.as_ref().is_some_and(|host| host.server.is_leader()),
            is_down: machine.host.is_none(),
            cells: columns.iter().zip(variants).map(|(column, it)| self.cell(machine, column, it)).collect(),
            spans: if has_spans { self.list_spans(machine, &runs, columns) } else { Vec::new() },
            end: own.last_index(),
            end_note: if has_spans { past::describe_end(own, columns) } else { String::new() },
            saved,
            conflict: leader.filter(|_| !self.room.is_quiz).and_then(|it| self.find_difference(own, it)),
            pointers: self.pointers(id),
            snapshot_data: if has_spans { describe_snapshot(machine) } else { String::new() },
        }
    }

    fn pointers(&self, id: ServerId) -> Pointers {
        let Room { has_paper_words, has_numbers, has_knowledge, .. } = self.room;
        let server = |id: ServerId| Some(&self.cluster.machines[&id].host.as_ref()?.server);
        // While two servers lead, a row has the numbers of the leader that the row's server knows.
        let known = server(id).and_then(|own| server(own.leader()?));
        let leader = known.filter(|it| it.is_leader()).or_else(|| server(self.leader?));
        let leader = leader.filter(|_| has_paper_words || has_numbers);
        let progress = leader.filter(|leader| leader.id != id).and_then(|leader| {
            let Role::Leader(leader) = &leader.role else { return None };
            leader.progress.get(&id)
        });
        Pointers {
            commit: server(id).map(|server| server.commit_index).filter(|_| has_paper_words || has_knowledge),
            next: progress.map(|progress| progress.next_index),
            matched: progress.map(|progress| progress.match_index),
        }
    }

    /// Returns a server's cell in a column. `variants` are the different entries in that column.
    fn cell(&self, machine: &Machine, column: &Column, variants: &[Variant]) -> LogCell {
        let own = log(machine);
        let last = column.index.min(own.last_index());
        if last < column.first() {
            return LogCell::Missing;
        }
        let Some(entry) = own.get(last) else { return LogCell::InSnapshot };
        let term = entry.term;
        let (status, is_applied) = self.status(machine, last);
        match variants.iter().find(|variant| variant.is(entry)) {
            None => LogCell::Past { first: column.first().max(own.first_index()), last, term, status },
            Some(Variant { label, face, .. }) => LogCell::Entry {
                term,
                label: label.clone(),
                face: face.clone(),
                key: labels::key_of(&entry.payload),
                status,
                is_applied,
                is_unsynced: machine.disk.durable.log.term(last) != Some(term),
                changes_members: matches!(entry.payload, Payload::Configuration(_)),
            },
        }
    }

    /// Returns the word beside a server's name; `None` for a follower in everyday words.
    fn role(&self, id: ServerId) -> Option<Phrase> {
        let Room { is_quiz, has_paper_words, has_discs, .. } = self.room;
        match words::role_in(self.cluster, id) {
            "leader" if !is_quiz && is_old_leader(self.cluster, id) => Some(phrase!("label.old_leader")),
            "leader" => Some(phrase!("role.leader")),
            "crashed" => Some(words::name_crash(&self.cluster.machines[&id])),
            "paused" => Some(phrase!("log.paused")),
            "removed" => Some(outsider_label(self.cluster, id)),
            "follower" if has_paper_words => Some(phrase!("role.follower")),
            "candidate" if has_paper_words => Some(phrase!("role.candidate")),
            "pre-candidate" if has_paper_words => Some(phrase!("role.precandidate")),
            "learner" if has_paper_words => Some(phrase!("role.learner")),
            "candidate" | "pre-candidate" if has_discs => Some(phrase!("label.candidate")),
            _ => self.saved.configuration().filter(|it| !it.is_voter(id)).map(|_| phrase!("log.new")),
        }
    }
}

impl LogGroup {
    /// Merges the rows that look the same.
    fn share_rows(&mut self) {
        for row in std::mem::take(&mut self.rows) {
            let looks = |row: &LogLine| LogLine { servers: Vec::new(), ..row.clone() };
            match self.rows.iter_mut().find(|other| looks(other) == looks(&row)) {
                Some(other) => other.servers.extend(row.servers),
                None => self.rows.push(row),
            }
        }
    }
}
