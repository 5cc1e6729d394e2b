//! Turns the recorded checks into rows: folds the repeated ones, adds those that weren't reached, gives each row its
//! actions, and marks the row that decided.

use super::actions::{self, Action};
use crate::raft::message::Message;
use crate::raft::observation::Check::{self, *};
use crate::raft::observation::Checked;
use crate::raft::rules::Rule;
use crate::raft::server::Input;
use crate::raft::{Index, ServerId};

/// The number of inputs that are shown for one event. A server that resumes may have thousands in its inbox.
const MAX_INPUTS: usize = 12;

#[derive(Clone, Debug)]
pub struct Row {
    pub check: Check,
    /// `None` if the server didn't get this far.
    pub made: Option<Checked>,
    /// What followed from the answer, in order.
    pub actions: Vec<Action>,
    pub decides: bool,
    /// Whether every input of this kind meets the check, unless an earlier answer ends the matter.
    pub is_usual: bool,
    /// The further input of the same event whose checks begin with this row.
    pub next_input: Option<Input>,
    /// `None` unless the input is a message from a server.
    pub(super) message_kind: Option<MessageKind>,
    /// Whether a reply's newer term has ended the matter before this check.
    pub(super) is_moot: bool,
}

/// The messages for which a check has its own words or its own rule in Figure 2.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageKind {
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    ReadIndex,
    Other,
}

impl MessageKind {
    fn of(message: &Message) -> MessageKind {
        match message {
            Message::RequestVote(_) => MessageKind::RequestVote,
            Message::RequestVoteReply(_) => MessageKind::RequestVoteReply,
            Message::AppendEntries(_) => MessageKind::AppendEntries,
            Message::ReadIndex(_) => MessageKind::ReadIndex,
            Message::PreVote(_)
            | Message::PreVoteReply(_)
            | Message::AppendEntriesReply(_)
            | Message::InstallSnapshot(_)
            | Message::InstallSnapshotReply(_)
            | Message::TimeoutNow(_)
            | Message::ReadIndexReply(_) => MessageKind::Other,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed,
    Failed,
    Skipped,
    Unreached,
}

impl Outcome {
    /// Returns the value of `data-outcome`.
    pub fn name(self) -> &'static str {
        match self {
            Outcome::Passed => "passed",
            Outcome::Failed => "failed",
            Outcome::Skipped => "skipped",
            Outcome::Unreached => "unreached",
        }
    }
}

impl Row {
    fn unreached(check: Check) -> Row {
        Row {
            check,
            made: None,
            actions: Vec::new(),
            decides: false,
            is_usual: false,
            next_input: None,
            message_kind: None,
            is_moot: false,
        }
    }

    pub fn outcome(&self) -> Outcome {
        match &self.made {
            None => Outcome::Unreached,
            Some(Checked { skipped_by: Some(_), .. }) => Outcome::Skipped,
            Some(Checked { holds: true, .. }) => Outcome::Passed,
            Some(Checked { holds: false, .. }) => Outcome::Failed,
        }
    }

    /// Returns the value of `data-check`, such as `term-is-current`.
    pub fn id(&self) -> String {
        let mut id = String::new();
        for letter in format!("{:?}", self.check).chars() {
            if letter.is_uppercase() && !id.is_empty() {
                id.push('-');
            }
            id.push(letter.to_ascii_lowercase());
        }
        id
    }

    /// Returns whether the server took on the sender's term. A pre-vote's higher term is not taken on.
    pub fn adopts_term(&self) -> bool {
        self.actions.iter().any(|it| matches!(it, Action::AdoptTerm(_)))
    }

    /// Returns whether the answer ended the matter, with a refusal, a wait or a success.
    fn is_final(&self) -> bool {
        match self.outcome() {
            Outcome::Failed => !matches!(
                self.check,
                NoConflict
                    | EntriesAreNew
                    | LeaderCommitIsHigher
                    | MatchAdvances
                    | CountsForRead
                    | LeaseIsValid
                    | SnapshotIsInstalled
                    | HeartbeatIsDue
            ),
            Outcome::Passed => matches!(
                self.check,
                HasMajorityOfVotes
                    | EntryIsOfOwnTerm
                    | LeadershipIsConfirmed
                    | LeaseIsValid
                    | TargetIsCaughtUp
                    | LearnerIsCaughtUp
            ),
            Outcome::Skipped | Outcome::Unreached => false,
        }
    }

    /// Returns whether a reply confirms less than an earlier reply has.
    fn is_late_reply(&self) -> bool {
        self.made.as_ref().is_some_and(|it| it.check == MatchAdvances && it.values.first() < it.values.last())
    }

    /// Returns whether the answer changed the log, made an exception, or would have stopped the input if its rule were on.
    fn is_weighty(&self) -> bool {
        let would_fail = self.made.as_ref().is_some_and(|it| it.skipped_by.is_some() && !it.holds);
        would_fail
            || self.made.as_ref().is_some_and(|it| it.skipped_by == Some(Rule::KeepMatching))
            || matches!(
                (self.check, self.outcome()),
                (NoConflict, Outcome::Failed) | (EntriesAreNew | IsHandover | ChangeIsStuck, Outcome::Passed)
            )
    }
}

/// Returns the rows of one event's inputs, and the changes that its inputs after the first [`MAX_INPUTS`] made.
pub(super) fn list(steps: Vec<(Input, Vec<Checked>)>, server: ServerId) -> (Vec<Row>, Vec<Action>) {
    let mut all = Vec::new();
    let mut later_actions = Vec::new();
    for (nth, (input, checks)) in merge_inputs(steps).into_iter().enumerate() {
        let mut rows = list_for_input(&input, checks, server);
        if nth >= MAX_INPUTS {
            for action in rows.into_iter().flat_map(|row| row.actions).filter(Action::changes_memory) {
                actions::add(&mut later_actions, action);
            }
            continue;
        }
        if let Some(first) = rows.first_mut().filter(|_| nth > 0) {
            first.next_input = Some(input);
        }
        all.append(&mut rows);
    }
    (all, later_actions)
}

/// Merges each input that is no matter of its own into the input before it.
fn merge_inputs(steps: Vec<(Input, Vec<Checked>)>) -> Vec<(Input, Vec<Checked>)> {
    let is_same = |one: &Checked, other: &Checked| {
        (one.check, one.holds, &one.values) == (other.check, other.holds, &other.values)
    };
    let mut inputs: Vec<(Input, Vec<Checked>)> = Vec::new();
    for (input, checks) in steps {
        match inputs.last_mut().map(|(_, earlier)| earlier) {
            Some(earlier) if matches!(input, Input::CompactRoutinely { .. }) => match earlier.last_mut() {
                Some(last) => last.followups.extend(checks.into_iter().flat_map(|it| it.followups)),
                None => earlier.extend(checks),
            },
            // A write that takes no time ends within the event of its input.
            Some(earlier) if matches!(input, Input::Synced(_)) => earlier.extend(checks),
            Some(earlier)
                if earlier.len() == checks.len()
                    && earlier.iter().zip(&checks).all(|(one, other)| is_same(one, other)) =>
            {
                for (kept, repeated) in earlier.iter_mut().zip(checks) {
                    kept.followups.extend(repeated.followups);
                }
            }
            Some(_) | None => inputs.push((input, checks)),
        }
    }
    inputs
}

fn list_for_input(input: &Input, checks: Vec<Checked>, server: ServerId) -> Vec<Row> {
    let message = if let Input::Receive { message, .. } = input { Some(message) } else { None };
    let mut rows = fold_checks(checks, server);
    keep_last_restart(&mut rows);
    mark_real_election(&mut rows);
    if let Some(Message::AppendEntries(it)) = message {
        move_appends(&mut rows);
        move_unchecked_deletion(&mut rows);
        let end = Index(it.prev_log_index.0.saturating_add(it.entries.len() as u64));
        explain_commit_limit(&mut rows, it.leader_commit, end);
    }
    if message.is_some_and(is_ended_by_newer_term)
        && let [first, later @ ..] = &mut rows[..]
        && first.adopts_term()
        && later.iter().all(|row| row.actions.is_empty())
    {
        first.decides = true;
        later.iter_mut().for_each(|row| row.is_moot = true);
    } else if let Some(deciding) = find_deciding(&rows) {
        rows[deciding].decides = true;
    }
    let usual = usual_checks(input);
    let reached =
        usual.iter().rposition(|check| rows.iter().any(|row| row.check == *check)).map_or(0, |last| last + 1);
    rows.extend(usual[reached..].iter().copied().map(Row::unreached));
    for row in &mut rows {
        row.is_usual = usual.contains(&row.check);
        row.message_kind = message.map(MessageKind::of);
    }
    rows
}

/// Returns one row for each question, with the actions that the core recorded after it.
fn fold_checks(checks: Vec<Checked>, server: ServerId) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for mut made in checks {
        let followups = std::mem::take(&mut made.followups);
        match rows.last_mut().and_then(|row| Some((&mut row.check, row.made.as_mut()?))) {
            // A heartbeat has no entries to ask about.
            Some(_) if made.check == EntriesAreNew && made.values == [0, 0] => {}
            // A server adopts a higher term before it compares the terms. One row says both, with the term that it had
            // before.
            Some((check @ &mut TermIsHigher, last))
                if matches!(made.check, TermIsCurrent | ReplyIsCurrent) =>
            {
                *check = made.check;
                *last = Checked { values: std::mem::take(&mut last.values), ..made };
            }
            // A check that is made for each entry is shown once: its first no, or else its last yes.
            Some((check, last)) if *check == made.check => {
                if last.holds {
                    *last = made;
                }
            }
            Some(_) | None => rows.push(Row { made: Some(made.clone()), ..Row::unreached(made.check) }),
        }
        if let Some(row) = rows.last_mut() {
            for action in followups.iter().filter_map(|it| Action::of(it, server)) {
                actions::add(&mut row.actions, action);
            }
        }
    }
    rows
}

/// Leaves only the restart of the timer that counts, and names it last in its row.
fn keep_last_restart(rows: &mut [Row]) {
    let mut is_superseded = false;
    for row in rows.iter_mut().rev() {
        if let Some(position) = row.actions.iter().position(|it| matches!(it, Action::RestartTimer(_))) {
            let restart = row.actions.remove(position);
            row.actions.extend((!is_superseded).then_some(restart));
            is_superseded = true;
        }
    }
}

/// Marks an election that a majority of trial votes has started.
fn mark_real_election(rows: &mut [Row]) {
    for action in
        rows.iter_mut().filter(|row| row.check == HasMajorityOfVotes).flat_map(|row| &mut row.actions)
    {
        if let Action::Stand { after_trial, .. } = action {
            *after_trial = true;
        }
    }
}

/// Moves the appended entries to the row of Figure 2's rule 4. The core applies rules 3 and 4 to one entry after another,
/// and counts the new entries afterwards.
fn move_appends(rows: &mut [Row]) {
    let Some(position) = rows.iter().position(|row| row.check == EntriesAreNew) else { return };
    if let [.., conflicts, new] = &mut rows[..=position] {
        new.actions.extend(conflicts.actions.extract_if(.., |it| matches!(it, Action::Append { .. })));
    }
}

/// Shows a deletion that came before any search for conflicts as a skipped rule 3, so that rule 2 doesn't seem to ask for
/// it. The core deletes that early only without [`Rule::KeepMatching`].
fn move_unchecked_deletion(rows: &mut Vec<Row>) {
    let is_previous = |row: &Row| matches!(row.check, PreviousMatches | PreviousIsInSnapshot);
    let Some(previous) = rows.iter().rposition(is_previous) else { return };
    let is_deletion = |it: &Action| matches!(it, Action::Delete { .. });
    let Some(position) = rows[previous].actions.iter().position(is_deletion) else { return };
    let deletion = rows[previous].actions.remove(position);
    if rows.get(previous + 1).is_none_or(|row| row.check != NoConflict) {
        rows.insert(previous + 1, Row::unreached(NoConflict));
    }
    let row = &mut rows[previous + 1];
    let skipped_by = Some(Rule::KeepMatching);
    row.made =
        Some(Checked { check: NoConflict, holds: true, values: vec![], skipped_by, followups: vec![] });
    row.actions.insert(0, deletion);
}

/// Says why a follower commits less than its leader has: the message ends at `end`.
fn explain_commit_limit(rows: &mut [Row], leader_commit: Index, end: Index) {
    let is_limited_row = |row: &&mut Row| {
        (row.check, row.outcome()) == (LeaderCommitIsHigher, Outcome::Passed) && leader_commit > end
    };
    let Some(row) = rows.iter_mut().find(is_limited_row) else { return };
    match row.actions.iter_mut().find(|it| matches!(it, Action::Commit { .. })) {
        Some(Action::Commit { index, is_limited }) => *is_limited = *index == end,
        Some(_) | None => row.actions.insert(0, Action::CommitNothing { end }),
    }
}

/// Returns whether a message is meant for a leader or a candidate, which a newer term turns into a follower.
fn is_ended_by_newer_term(message: &Message) -> bool {
    matches!(
        message,
        Message::RequestVoteReply(_)
            | Message::PreVoteReply(_)
            | Message::AppendEntriesReply(_)
            | Message::InstallSnapshotReply(_)
            | Message::ReadIndex(_)
    )
}

fn find_deciding(rows: &[Row]) -> Option<usize> {
    // A success is often followed by the wait for the next one, as when a new leader has written its first entry.
    let is_result =
        |row: &Row| row.is_final() && (row.outcome() == Outcome::Passed || row.check == RequestIsNew);
    // These are the usual answers, and say nothing about the message.
    let is_routine = |row: &Row| {
        matches!(
            (row.check, row.outcome()),
            (LeaderCommitIsHigher, Outcome::Failed) | (RequestIsNew, Outcome::Passed)
        )
    };
    rows.iter()
        .rposition(is_result)
        .or_else(|| rows.iter().position(Row::is_late_reply))
        .or_else(|| rows.iter().rposition(Row::is_final))
        .or_else(|| rows.iter().position(Row::is_weighty))
        .or_else(|| rows.iter().position(|row| row.check == YieldsToLeader))
        .or_else(|| rows.iter().rposition(|row| !is_routine(row)))
        .or(rows.len().checked_sub(1))
}

const READ: &[Check] = &[IsLeader, MayReadInTerm, LeadershipIsConfirmed];
const WRITE: &[Check] = &[IsLeader, NoTransfer, HasRoom];

/// Returns the checks that an input meets if it passes them all, in order, so that those after a no can be listed as not
/// asked. Settings and circumstances may add others.
pub fn usual_checks(input: &Input) -> &'static [Check] {
    match input {
        Input::Receive { message, .. } => checks_of_message(message),
        Input::Propose { .. } => WRITE,
        Input::Read { as_follower: false, .. } => READ,
        Input::Change(_) => {
            &[IsLeader, NoTransfer, NoChangeUnderWay, MayChangeInTerm, ChangesSomething, LeavesAVoter]
        }
        Input::Transfer { .. } => &[IsLeader, TargetIsVoter, TargetIsCaughtUp],
        Input::Read { as_follower: true, .. }
        | Input::Due
        | Input::ElectionTimeout
        | Input::HeartbeatTimeout
        | Input::Compact { .. }
        | Input::CompactRoutinely { .. }
        | Input::Synced(_) => &[],
    }
}

fn checks_of_message(message: &Message) -> &'static [Check] {
    match message {
        Message::RequestVote(_) | Message::PreVote(_) => {
            &[TermIsCurrent, VoteIsFree, LastTermIsFresh, LogIsLongEnough]
        }
        Message::RequestVoteReply(_) => {
            &[IsCandidate, VoteIsGranted, VoteIsOfThisTerm, VoteIsNew, HasMajorityOfVotes]
        }
        Message::PreVoteReply(_) => {
            &[IsCandidate, VoteIsGranted, PreVoteIsOfThisRound, VoteIsNew, HasMajorityOfVotes]
        }
        Message::AppendEntries(it) if it.entries.is_empty() => {
            &[TermIsCurrent, PreviousMatches, LeaderCommitIsHigher]
        }
        Message::AppendEntries(_) => {
            &[TermIsCurrent, PreviousMatches, NoConflict, EntriesAreNew, LeaderCommitIsHigher]
        }
        Message::AppendEntriesReply(it) if !it.success => {
            &[ReplyIsCurrent, EntriesAreAccepted, RefusalIsCurrent]
        }
        Message::AppendEntriesReply(it) if it.match_index == it.prev_log_index => {
            &[ReplyIsCurrent, EntriesAreAccepted, MatchAdvances]
        }
        Message::AppendEntriesReply(_) => {
            &[ReplyIsCurrent, EntriesAreAccepted, MatchAdvances, MajorityHolds, EntryIsOfOwnTerm]
        }
        Message::InstallSnapshot(_) => {
            &[TermIsCurrent, SnapshotIsAhead, ChunkIsNext, ChunkIsLast, LogMatchesSnapshot]
        }
        Message::InstallSnapshotReply(_) => &[ReplyIsCurrent, SnapshotIsInstalled],
        Message::TimeoutNow(_) => &[ReplyIsCurrent, MayStand],
        Message::ReadIndex(_) => READ,
        Message::ReadIndexReply(_) => &[ReadIsOpen, ReadIndexIsApplied],
    }
}
