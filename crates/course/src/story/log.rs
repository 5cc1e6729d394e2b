//! The table of all logs, which the page and exported pictures draw: what each server holds at each index, what is
//! saved, and what the last entry waits for.

mod columns;
mod labels;
mod lost;
mod outline;

use super::data::describe_snapshot;
use super::outsiders::outsider_label;
use super::sides::sides;
use super::tallies::CountRow;
use crate::facts::{
    Repeat, RepeatedEntry, SavedEntries, Status, counts_receipts_for, has_applied, highest_index,
    is_old_leader, list_receipts, list_repeats, log_of as log, lost_entries,
};
use crate::raft::log::Log;
use crate::raft::server::Role;
use crate::raft::{Index, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::store::{Bytes, shown};
use crate::words;
use crate::words::language::{Phrase, phrase};

pub use columns::{Column, SNAPSHOT_LETTERS};
pub(crate) use labels::label as entry_label;
pub use labels::{Label, key_name, label_changes, name_members};
pub(super) use labels::{command_label, name_servers};
pub use lost::LostCell;

/// The characters that a row keeps free for its server's name, for the name with a role, and for the receipt.
const NAME_LETTERS: usize = 5;
const MIN_ROLE_LETTERS: usize = 12;
const RECEIPT_LETTERS: usize = 2;
/// The width from which the roles stay when entries drop their commands, in characters.
const MIN_LETTERS_WITH_ROLES: usize = 58;
/// From this number of servers on, equal logs always share a row.
const MIN_GROUPED_SERVERS: usize = 10;
/// The number of entries, back from the last one in sight, among which repeated requests are marked.
const MAX_SEARCHED_REPEATS: u64 = 24;

/// The visible part of all logs.
#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct LogTable {
    /// The columns in sight, oldest first.
    pub columns: Vec<Column>,
    /// The number of entries before and after them.
    pub hidden: (u64, u64),
    /// Whether there is room for the servers' roles.
    pub has_roles: bool,
    /// Whether entries show their term beside their command.
    pub has_terms: bool,
    pub groups: Vec<LogGroup>,
    /// Whether the roles need room for the word "pre-candidate".
    pub has_precandidates: bool,
    /// The entries whose request is also in an earlier entry, oldest first.
    pub repeats: Vec<RepeatedEntry>,
    /// The lost entry of each column; empty if none is in sight.
    pub lost: Vec<Option<LostCell>>,
}

/// The logs on one side of a wall.
#[derive(Clone, Debug, Default, PartialEq)]
#[doc(hidden)] // internal
pub struct LogGroup {
    pub rows: Vec<LogLine>,
    /// The highest index at which one of these logs has a saved entry; zero if none has.
    pub saved_to: Index,
    /// What the last entry of the most up-to-date log waits for; empty if it is saved.
    pub waiting: String,
    /// The entry that `waiting` is about; `None` if `waiting` is empty.
    pub subject: Option<Subject>,
}

/// The entry that the words under a group of logs are about.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)] // internal
pub struct Subject {
    pub index: Index,
    pub term: Term,
    /// Whether an entry of another term is saved at this index, perhaps beyond a wall.
    pub has_saved_rival: bool,
    /// The numbers of receipts that the leader has and needs; `None` unless one majority of receipts would save the entry.
    pub receipts: Option<(usize, usize)>,
}

/// The log of one server, or of several that are equal.
#[derive(Clone, Debug, Default, PartialEq)]
#[doc(hidden)] // internal
pub struct LogLine {
    pub servers: Vec<ServerId>,
    /// Its role or state; empty for a follower in everyday words.
    pub role: &'static str,
    pub leads: bool,
    pub is_down: bool,
    /// One for each column.
    pub cells: Vec<LogCell>,
    /// The index of its last entry, if its log ends before the columns.
    pub ends_at: Option<Index>,
    /// Whether the leader has its receipt for the last entry, which isn't saved yet.
    pub has_receipt: bool,
    /// The first index in sight at which the leader has another entry; `None` if there is none.
    pub conflict: Option<Index>,
    pub pointers: Pointers,
    /// The term of the last entry in the server's snapshot; zero if the server has no snapshot.
    pub snapshot_term: Term,
    /// Whether that entry is saved. Only with a rule off can a snapshot cover entries that aren't.
    pub is_snapshot_saved: bool,
    /// The data in that snapshot, such as `p = 7, q = 2`; empty if the snapshot isn't in sight.
    pub snapshot_data: String,
}

/// The indexes of Figure 2 that point into a log. All are `None` in everyday words.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[doc(hidden)] // internal
pub struct Pointers {
    /// The server's commitIndex; `None` if it is down.
    pub commit: Option<Index>,
    /// The leader's nextIndex and matchIndex for the server; `None` for the leader itself, or if there is none.
    pub next: Option<Index>,
    pub matched: Option<Index>,
}

impl Pointers {
    /// Returns nextIndex if it isn't simply matchIndex + 1: while the leader guesses, or repairs the log.
    pub fn guessed_next(self) -> Option<Index> {
        self.next.filter(|next| Some(*next) != self.matched.map(Index::next))
    }
}

#[derive(Clone, Debug, PartialEq)]
#[doc(hidden)] // internal
pub enum LogCell {
    Missing,
    InSnapshot,
    /// An entry, or several in a folded column. `term` is that of the last one.
    Entry {
        term: Term,
        label: Label,
        /// The beginning of the key that it writes or reads; `None` if it has no command.
        key: Option<String>,
        status: Status,
        /// Whether its server has applied it. With a rule off, that can happen to an entry that isn't saved.
        is_applied: bool,
        /// Whether it is only in memory.
        is_unsynced: bool,
    },
}

/// How much of the logs fits, and in which words.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[doc(hidden)] // internal
pub struct Room {
    /// The width of the table, in characters.
    pub letters: usize,
    /// The number of rows, lines of labels and walls.
    pub rows: usize,
    /// The last index to show, with all commands; `None` for an overview that ends at the newest entry.
    pub until: Option<Index>,
    /// Whether a lesson's question is open. The words "old leader", or a marked conflict, could then give the
    /// answer away.
    pub is_quiz: bool,
    pub has_paper_words: bool,
    /// Whether entries show their term in everyday words too.
    pub has_terms: bool,
}

impl Room {
    fn shows_terms(&self) -> bool {
        self.has_terms || self.has_paper_words
    }
}

impl LogTable {
    pub fn of(cluster: &Cluster, room: Room) -> LogTable {
        let mut builder = Builder::new(cluster, room);
        let mut sides: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
        sides.iter_mut().for_each(|side| side.retain(|id| builder.servers.contains(id)));
        sides.retain(|side| !side.is_empty());
        let sides = if sides.is_empty() { vec![builder.servers.clone()] } else { sides };
        let count = builder.servers.len();
        let shares_rows = count + 2 * sides.len() - 1 > room.rows || count >= MIN_GROUPED_SERVERS;

        let fit = |head: usize| builder.fit_columns(room.letters.saturating_sub(head + RECEIPT_LETTERS));
        let has_precandidates = room.has_paper_words && cluster.settings.server.prevote;
        let (with_roles, is_whole) = fit(role_letters(has_precandidates));
        // Only the roles say which of two leaders is the old one, so they are worth folding the beginning.
        let needs_roles = !room.shows_terms()
            && with_roles.iter().all(|column| column.has_label)
            && builder.servers.iter().any(|id| is_old_leader(cluster, *id));
        let has_roles =
            is_whole || needs_roles || room.letters >= MIN_LETTERS_WITH_ROLES || count >= MIN_GROUPED_SERVERS;
        let mut columns = if has_roles { with_roles } else { fit(NAME_LETTERS).0 };
        let head = if has_roles { role_letters(has_precandidates) } else { NAME_LETTERS };
        if builder.hides_needed_command(&columns) {
            builder.tighten_labels(&mut columns, room.letters.saturating_sub(head + RECEIPT_LETTERS));
        }
        if builder.has_shortened_label(&columns) {
            builder.lengthen_labels(&mut columns, room.letters.saturating_sub(head + RECEIPT_LETTERS));
        }

        let mut groups: Vec<LogGroup> = sides.iter().map(|side| builder.group(side, &columns)).collect();
        if shares_rows {
            groups.iter_mut().for_each(LogGroup::share_rows);
        }
        let ends = columns.first().zip(columns.last());
        let hidden = ends.map_or((0, 0), |(first, last)| (first.first().0 - 1, builder.end.0 - last.index.0));
        for row in groups.iter().flat_map(|group| &group.rows).filter(|row| !row.snapshot_data.is_empty()) {
            columns::widen_snapshot(&mut columns, row, room.letters.saturating_sub(head + RECEIPT_LETTERS));
        }
        LogTable {
            lost: builder.list_lost(&columns),
            columns,
            hidden,
            has_roles,
            has_terms: room.shows_terms(),
            groups,
            has_precandidates,
            repeats: builder.repeats,
        }
    }

    /// Returns what is written above a column: its indexes, and which entry it repeats.
    pub fn heading(&self, column: Column) -> String {
        match self.repeats.iter().find(|it| it.index == column.index && column.count == 1 && column.has_label)
        {
            Some(repeat) => name_repeat(repeat),
            None => column.heading(),
        }
    }

    /// Returns the index of the entry that a cell repeats without effect; `None` for any other cell.
    pub fn original_of(&self, column: Column, cell: &LogCell) -> Option<Index> {
        let LogCell::Entry { term, .. } = cell else { return None };
        let is_here =
            |it: &&RepeatedEntry| (it.index, it.term, it.effect) == (column.index, *term, Repeat::Recognised);
        Some(self.repeats.iter().find(is_here).filter(|_| column.count == 1)?.original)
    }

    /// Returns the rows of all groups.
    pub fn rows(&self) -> impl Iterator<Item = &LogLine> {
        self.groups.iter().flat_map(|group| &group.rows)
    }

    /// Returns whether no log has anything in sight.
    pub fn is_empty(&self) -> bool {
        self.lost.is_empty() && self.rows().flat_map(|row| &row.cells).all(|cell| *cell == LogCell::Missing)
    }

    /// Returns whether every repeated entry in sight shows its command.
    pub fn shows_originals(&self) -> bool {
        let is_original = |column: &Column| self.repeats.iter().any(|it| it.original == column.index);
        self.columns.iter().all(|column| column.has_label || !is_original(column))
    }

    /// Returns the number of rows, lines of labels and walls.
    pub fn height(&self) -> usize {
        self.groups.iter().map(|group| group.rows.len() + 2).sum::<usize>() - 1
            + usize::from(!self.lost.is_empty())
    }

    /// Returns its width, in characters.
    pub fn letters(&self) -> usize {
        self.head_letters() + columns::total_letters(&self.columns) + RECEIPT_LETTERS
    }

    /// Returns the width of the servers' names and roles, in characters.
    pub fn head_letters(&self) -> usize {
        if self.has_roles { role_letters(self.has_precandidates) } else { NAME_LETTERS }
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn name_repeat(repeat: &RepeatedEntry) -> String {
    phrase!("log.repeats", index = repeat.index, original = repeat.original).to_string()
}

impl LogLine {
    /// Returns the words on the snapshot, in at most this many characters.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn snapshot_label(&self, letters: usize) -> String {
        let name = phrase!("log.snapshot.short").text();
        if letters >= words::count_letters(&format!("{name}: x = 1…")) && !self.snapshot_data.is_empty() {
            // A wide character takes two places.
            let whole = format!("{name}: {}", self.snapshot_data);
            shown::cut(
                &whole,
                letters.saturating_sub(words::count_letters(&whole).saturating_sub(whole.chars().count())),
            )
        } else {
            name.into()
        }
    }
}

/// Returns the width of a name with the longest role of the current language, in characters.
fn role_letters(has_precandidates: bool) -> usize {
    let letters = |role: Phrase| "S1".len() + words::count_letters(role.text());
    let precandidate = if has_precandidates { letters(phrase!("role.precandidate")) } else { 0 };
    MIN_ROLE_LETTERS.max(letters(phrase!("label.old_leader"))).max(precandidate)
}

struct Builder<'a> {
    cluster: &'a Cluster,
    room: Room,
    saved: SavedEntries<'a>,
    /// The members, and the others that run.
    servers: Vec<ServerId>,
    leader: Option<ServerId>,
    end: Index,
    has_crowns: bool,
    /// The number of characters of a command on an entry.
    label_letters: usize,
    /// The keys in sight; empty unless a label is shortened.
    keys: Vec<Bytes>,
    repeats: Vec<RepeatedEntry>,
}

impl<'a> Builder<'a> {
    fn new(cluster: &'a Cluster, room: Room) -> Builder<'a> {
        let saved = SavedEntries::of(cluster);
        let members = saved.members();
        let is_shown = |id: &ServerId| members.contains(id) || cluster.machines[id].host.is_some();
        let servers = cluster.machines.keys().copied().filter(is_shown).collect();
        let has_crowns = !cluster.machines.values().map(log).any(labels::has_placeholders);
        let (leader, end) = (cluster.leader(), highest_index(cluster));
        let end = lost_entries(cluster).last().map_or(end, |lost| end.max(lost.index));
        let last = room.until.unwrap_or(end).0;
        let newest = cluster.machines.values().map(log).max_by_key(|it| (it.last_term(), it.last_index()));
        let range = last.saturating_sub(MAX_SEARCHED_REPEATS)..=last;
        let repeats = newest.map(|log| list_repeats(cluster, log, range)).unwrap_or_default();
        Builder {
            cluster,
            room,
            saved,
            servers,
            leader,
            end,
            has_crowns,
            label_letters: labels::USUAL_LETTERS,
            keys: Vec::new(),
            repeats,
        }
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

    fn group(&self, servers: &[ServerId], columns: &[Column]) -> LogGroup {
        let newest = crate::facts::newest_log(self.cluster, servers).filter(|newest| {
            let last = newest.last_index();
            columns.iter().any(|column| column.index == last) && !self.saved.is_saved_in(newest, last)
        });
        let (waiting, receipts) = newest.map(|log| self.count_receipts(servers, log)).unzip();
        let (waiting, receipts) = (waiting.filter(|_| !self.room.is_quiz), receipts.unwrap_or_default());
        let mut rows: Vec<LogLine> =
            servers.iter().map(|id| self.row(*id, columns, receipts.contains(id))).collect();
        rows.sort_by_key(|row| row.servers[0]);
        let saved_to = servers.iter().filter_map(|id| self.find_last_saved(*id)).max().unwrap_or_default();
        let (waiting, subject) = waiting.unzip();
        LogGroup { rows, saved_to, waiting: waiting.unwrap_or_default(), subject }
    }

    fn find_last_saved(&self, id: ServerId) -> Option<Index> {
        let own = log(&self.cluster.machines[&id]);
        let highest = self.saved.last_index().max(self.cluster.committed().last_index());
        let indexes = own.prefix.index.0.max(1)..=own.last_index().min(highest).0;
        indexes.map(Index).rfind(|index| self.saved.is_saved_in(own, *index))
    }

    /// Returns what the last entry of a group waits for, and the voters whose receipt for it the leader has.
    fn count_receipts(&self, servers: &[ServerId], newest: &Log) -> ((String, Subject), Vec<ServerId>) {
        let (index, term) = (newest.last_index(), newest.last_term());
        let has_saved_rival = self.cluster.committed().term(index).is_some_and(|saved| saved != term);
        let mut subject = Subject { index, term, has_saved_rival, receipts: None };
        let leader = servers.iter().find_map(|id| {
            let machine = &self.cluster.machines[id];
            let server = &machine.host.as_ref()?.server;
            (server.is_leader() && server.log.get(index) == newest.get(index)).then_some((machine, server))
        });
        let Some((machine, server)) = leader else {
            return ((phrase!("log.unsaved").to_string(), subject), Vec::new());
        };
        if !counts_receipts_for(server, term) {
            return ((phrase!("log.older_term").to_string(), subject), Vec::new());
        }
        let mut receipts = list_receipts(machine, server, index);
        receipts.retain(|id| server.configuration().is_voter(*id));
        let waiting = match &CountRow::list(server.configuration(), &receipts)[..] {
            [row] => {
                subject.receipts = Some((row.got.len(), row.needed())).filter(|(n, needed)| n < needed);
                subject
                    .receipts
                    .map(|(n, needed)| phrase!("log.receipts", n = n, needed = needed).to_string())
            }
            rows => CountRow::describe_joint(rows),
        };
        // After a change of voters, the leader counts again only at its next receipt.
        ((waiting.unwrap_or_else(|| phrase!("log.unsaved").to_string()), subject), receipts)
    }

    fn row(&self, id: ServerId, columns: &[Column], has_receipt: bool) -> LogLine {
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
        let end = own.last_index();
        let ends_before = columns.first().is_some_and(|it| it.first().0 > 1 && end < it.first());
        let differs = |index: &Index| {
            let both = own.get(*index).zip(leader.and_then(|leader| leader.get(*index)));
            both.is_some_and(|(own, leaders)| own.term != leaders.term || own.payload != leaders.payload)
        };
        LogLine {
            servers: vec![id],
            role: self.role(id).map_or("", |role| role.text()),
            leads: machine.host.as_ref().is_some_and(|host| host.server.is_leader()),
            is_down: machine.host.is_none(),
            cells: columns.iter().map(|column| self.cell(machine, *column)).collect(),
            ends_at: ends_before.then_some(end),
            has_receipt,
            conflict: columns.iter().map(|column| column.index).find(differs).filter(|_| !self.room.is_quiz),
            pointers: self.pointers(id),
            snapshot_term: own.prefix.term,
            is_snapshot_saved: own.prefix.index.0 > 0 && self.saved.is_saved_in(own, own.prefix.index),
            snapshot_data: if columns.first().is_some_and(|it| it.index <= own.prefix.index) {
                describe_snapshot(machine)
            } else {
                String::new()
            },
        }
    }

    fn pointers(&self, id: ServerId) -> Pointers {
        let server = |id: ServerId| {
            Some(&self.cluster.machines[&id].host.as_ref()?.server).filter(|_| self.room.has_paper_words)
        };
        let progress = self.leader.filter(|leader| *leader != id).and_then(server).and_then(|leader| {
            let Role::Leader(leader) = &leader.role else { return None };
            leader.progress.get(&id)
        });
        Pointers {
            commit: server(id).map(|server| server.commit_index),
            next: progress.map(|progress| progress.next_index),
            matched: progress.map(|progress| progress.match_index),
        }
    }

    fn cell(&self, machine: &Machine, Column { index, count, .. }: Column) -> LogCell {
        let log = log(machine);
        let (status, is_applied) = self.status(machine, index);
        match log.get(index) {
            None if index <= log.prefix.index => LogCell::InSnapshot,
            None => LogCell::Missing,
            Some(entry) => LogCell::Entry {
                term: entry.term,
                label: if count == 1 { self.label(log, index) } else { Label::Blank },
                key: labels::key_of(&entry.payload).filter(|_| count == 1),
                status,
                is_applied,
                is_unsynced: machine.disk.durable.log.term(index) != Some(entry.term),
            },
        }
    }

    fn label(&self, log: &Log, index: Index) -> Label {
        match labels::label_within(
            self.cluster,
            log,
            index,
            self.room.has_paper_words,
            self.label_letters,
            &self.keys,
        ) {
            Label::Crown if !self.has_crowns => Label::Blank,
            label => label,
        }
    }

    /// Returns the word beside a server's name; `None` for a follower in everyday words.
    fn role(&self, id: ServerId) -> Option<Phrase> {
        let Room { is_quiz, has_paper_words, .. } = self.room;
        match words::role_in(self.cluster, id) {
            "leader" if !is_quiz && is_old_leader(self.cluster, id) => Some(phrase!("label.old_leader")),
            "leader" => Some(phrase!("role.leader")),
            "crashed" => Some(phrase!("log.crashed")),
            "paused" => Some(phrase!("log.paused")),
            "removed" => Some(outsider_label(self.cluster, id)),
            "follower" if has_paper_words => Some(phrase!("role.follower")),
            "candidate" if has_paper_words => Some(phrase!("role.candidate")),
            "pre-candidate" if has_paper_words => Some(phrase!("role.precandidate")),
            "learner" if has_paper_words => Some(phrase!("role.learner")),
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
