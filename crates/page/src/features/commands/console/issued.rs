//! Reads a branch's commands from its recording, and merges them with what the console has printed.

use std::ops::Range;

use crate::features::commands::console::line::{
    CommandReply, Entry, EntryContent, LineContent, Position, Unrecorded,
};
use crate::features::commands::console::output::{LeftCommand, Output};
use crate::features::commands::console::spelling;
use crate::features::commands::queue::state::{Queue, Waiting, count_recorded_before};
use crate::features::commands::transcript::state::ItemKey;
use crate::raft::Time;
use crate::recording::{Author, CommandLine, Player, Recording, Timed, Turn};
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::story::last_action::{MAX_STATEMENTS, is_automatic};

/// The number of the latest commands and other lines that are listed.
const MAX_LISTED_LINES: usize = 200;

/// The number of waiting commands that are listed. The others are only counted.
pub(crate) const MAX_LISTED_WAITING: usize = 20;

/// A branch, as seen from its playhead.
#[derive(Clone, Copy)]
pub struct Listing<'a> {
    pub recording: &'a Recording,
    pub output: &'a Output,
    pub cluster: &'a Cluster,
    pub playhead: Position,
}

/// A command, or another line of *Commands*.
#[derive(Clone)]
pub struct Listed<'a> {
    pub key: ItemKey,
    pub at: Time,
    pub rank: Rank,
    /// When it was entered; `None` unless it has waited for its turn.
    pub queued_at: Option<Time>,
    pub is_later: bool,
    pub is_undone: bool,
    /// Whether it comes from a run that was opened.
    pub is_reopened: bool,
    /// Whether it is the newest command that has an answer.
    pub is_newest: bool,
    pub source: Source<'a>,
}

/// A line's place in the order of typing: the number of statements that were recorded before it was entered, and then its
/// place among the lines that were entered before the next statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rank(usize, u64);

impl Rank {
    /// Skips the captions that follow, so that adding one doesn't change the order of other lines.
    fn new(recording: &Recording, recorded: usize, place: u64) -> Rank {
        let later = recording.acts.iter().skip(recorded);
        let captions = later.take_while(|act| matches!(act.statement, Statement::Note(_))).count();
        Rank(recorded + captions, place)
    }

    /// Returns the rank of a line that joined the queue at this time. Without a `turn`, it comes last in its microsecond.
    pub fn of_queued(recording: &Recording, entered_at: Time, turn: Option<Turn>) -> Rank {
        let place = turn.map_or(u64::MAX - 1, |turn| 2 * u64::from(turn.number) + 1);
        Rank::new(recording, count_recorded_before(recording, entered_at, turn), place)
    }
}

#[derive(Clone)]
pub enum Source<'a> {
    Recorded(RecordedLine<'a>),
    Unrecorded(&'a Unrecorded),
    Output(&'a LineContent),
}

/// The statements of a recording that one line has made.
#[derive(Clone)]
pub struct RecordedLine<'a> {
    recording: &'a Recording,
    pub positions: Range<usize>,
}

impl<'a> RecordedLine<'a> {
    /// Returns the line that ends just before this position; `None` at the start, and where real servers made the run.
    fn ending_at(recording: &'a Recording, end: usize) -> Option<RecordedLine<'a>> {
        let last = recording.acts.get(end.checked_sub(1)?)?;
        if matches!(last.statement, Statement::Real(_)) && !last.statement.is_expiry() {
            return None;
        }
        let mut start = end - 1;
        while start > 0 && recording.acts[start].line.continues && recording.acts[start - 1].at == last.at {
            start -= 1;
        }
        Some(RecordedLine { recording, positions: start..end })
    }

    pub fn first(&self) -> &'a Timed {
        &self.recording.acts[self.positions.start]
    }

    pub fn last(&self) -> &'a Timed {
        &self.recording.acts[self.positions.end - 1]
    }

    /// Returns the statements, without those that the page has added.
    fn statements(&self) -> impl Iterator<Item = &'a Statement> {
        let recording = self.recording;
        let acts = self.positions.clone().map(move |position| &recording.acts[position]);
        acts.filter(|act| act.line.author != Author::Page).map(|act| &act.statement)
    }

    /// Returns whether the page has made the line. A run that was stored without its lines doesn't say, so this guesses.
    fn is_by_page(&self, cluster: &Cluster, is_reopened: bool) -> bool {
        let Timed { at, statement, line, .. } = self.first();
        match line.author {
            Author::Page => true,
            Author::Script if is_reopened => {
                let earlier = (0..self.positions.start).rev().take(MAX_STATEMENTS);
                let earlier = earlier.map(|position| &self.recording.acts[position]);
                is_automatic(
                    cluster,
                    *at,
                    statement,
                    &Vec::from_iter(earlier.map(|it| (it.at, &it.statement))),
                )
            }
            // The guide shows a caption. Only one that has just been typed is repeated here.
            Author::Pressed => matches!(statement, Statement::Note(_)),
            Author::Typed | Author::Script => is_reopened && matches!(statement, Statement::Note(_)),
        }
    }
}

impl<'a> Listing<'a> {
    pub fn of(player: &'a Player, output: &'a Output, now: Time) -> Listing<'a> {
        let cluster = &player.checked().cluster;
        Listing { recording: player.recording(), output, cluster, playhead: Position::of(player, now) }
    }

    /// Returns the latest lines, newest first.
    pub fn list(self) -> impl Iterator<Item = Listed<'a>> {
        let first = RecordedLine::ending_at(self.recording, self.recording.acts.len());
        let lines = std::iter::successors(first, move |it| {
            RecordedLine::ending_at(self.recording, it.positions.start)
        });
        let mut lines = lines
            .take_while(move |line| line.positions.start >= self.output.first_listed())
            .filter(move |line| !line.is_by_page(self.cluster, self.output.is_reopened(line.positions.start)))
            .peekable();
        let mut entries = self.output.entries().iter().rev().peekable();
        let mut has_newest = false;
        let next = move || {
            let start = lines.peek().map(|line| line.positions.start);
            let mut listed = match entries.next_if(|entry| Some(entry.position.recorded) > start) {
                Some(entry) => self.describe_entry(entry),
                None => self.describe_line(lines.next()?),
            };
            listed.is_newest = !has_newest && listed.has_answer();
            has_newest |= listed.is_newest;
            Some(listed)
        };
        std::iter::from_fn(next).take(MAX_LISTED_LINES)
    }

    /// Returns the commands up to the playhead that have an answer, newest first.
    pub(crate) fn list_answered(self) -> impl Iterator<Item = Listed<'a>> {
        self.list().filter(|it| it.has_answer() && !it.is_later && !it.is_undone)
    }

    /// Returns the commands that a new branch leaves behind: the first waiting ones, and the recorded ones after the playhead.
    pub(crate) fn copy_later_lines(self, queue: &Queue) -> Vec<LeftCommand> {
        let mut copies = Vec::new();
        for listed in self.list().filter(|it| it.is_later) {
            if let Source::Recorded(line) = &listed.source {
                let author = if listed.is_typed() { Author::Typed } else { listed.author() };
                let statement = listed.statement().cloned();
                let copy = Unrecorded {
                    author,
                    text: listed.text(),
                    statement,
                    is_for_page: false,
                    reply: CommandReply::None,
                };
                copies.push(LeftCommand { recorded: line.positions.start, waiting_id: None, command: copy });
            }
        }
        for Waiting { id, statement, line, entered_at, .. } in queue.commands().take(MAX_LISTED_WAITING).rev()
        {
            let command = Unrecorded {
                author: line.author,
                text: line.text.clone(),
                statement: Some(statement.clone()),
                is_for_page: false,
                reply: CommandReply::None,
            };
            let recorded = count_recorded_before(self.recording, *entered_at, line.turn);
            copies.push(LeftCommand { recorded, waiting_id: Some(*id), command });
        }
        copies.reverse();
        copies
    }

    fn describe_line(self, line: RecordedLine<'a>) -> Listed<'a> {
        let start = line.positions.start;
        let Timed { at, line: CommandLine { waited, turn, .. }, .. } = *line.first();
        let queued_at = (waited.0 > 0 || turn.is_some()).then(|| Time(at.0.saturating_sub(waited.0)));
        let own_rank = Rank(start, u64::MAX);
        Listed {
            key: ItemKey::Recorded(start),
            rank: queued_at.map_or(own_rank, |entered_at| {
                Rank::of_queued(self.recording, entered_at, turn).min(own_rank)
            }),
            queued_at,
            at: line.first().at,
            is_later: start >= self.playhead.executed,
            is_undone: false,
            is_reopened: self.output.is_reopened(start),
            is_newest: false,
            source: Source::Recorded(line),
        }
    }

    fn describe_entry(self, entry: &'a Entry) -> Listed<'a> {
        Listed {
            key: ItemKey::Printed(entry.id),
            at: entry.position.at,
            rank: Rank::new(self.recording, entry.position.recorded, 2 * entry.position.next_waiting as u64),
            queued_at: None,
            is_later: !entry.is_undone && entry.is_after(self.playhead),
            is_undone: entry.is_undone,
            is_reopened: entry.is_reopened,
            is_newest: false,
            source: match &entry.content {
                EntryContent::Command(command) => Source::Unrecorded(command),
                EntryContent::Output(line) => Source::Output(line),
            },
        }
    }
}

impl<'a> Listed<'a> {
    pub fn author(&self) -> Author {
        match &self.source {
            Source::Recorded(line) => line.first().line.author,
            Source::Unrecorded(command) => command.author,
            Source::Output(_) => Author::Page,
        }
    }

    /// Returns whether it is shown as typed, as the lines of a script are while it runs.
    pub fn is_typed(&self) -> bool {
        self.author() == Author::Typed || self.author() == Author::Script && !self.is_reopened
    }

    /// Returns the command's statement; `None` unless it has exactly one.
    pub fn statement(&self) -> Option<&'a Statement> {
        match &self.source {
            Source::Recorded(line) => line.statements().next().filter(|_| line.statements().nth(1).is_none()),
            Source::Unrecorded(command) => command.statement.as_ref(),
            Source::Output(_) => None,
        }
    }

    /// Returns the command's text; `None` if that is how its statement is printed.
    pub fn text(&self) -> Option<String> {
        match &self.source {
            Source::Recorded(line) => {
                spelling::choose(line.first().line.text.as_deref(), &Vec::from_iter(line.statements()))
            }
            Source::Unrecorded(command) => command.text.clone(),
            Source::Output(_) => None,
        }
    }

    pub(crate) fn has_answer(&self) -> bool {
        match &self.source {
            Source::Recorded(line) => !matches!(line.first().statement, Statement::Note(_)),
            Source::Unrecorded(command) => command.reply != CommandReply::None,
            Source::Output(_) => false,
        }
    }
}
