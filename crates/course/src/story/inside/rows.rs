//! Turns the recorded checks into rows: folds the repeated ones, adds those that weren't reached, and marks the one that
//! decided.

use crate::raft::message::Message;
use crate::raft::observation::Check::{self, *};
use crate::raft::observation::Checked;
use crate::raft::server::Input;
use crate::sim::packet::{Body, Packet};

/// The number of inputs that are shown for one event. A server that resumes may have thousands in its inbox.
const MAX_INPUTS: usize = 12;

#[derive(Clone, Debug)]
pub struct Row {
    pub check: Check,
    /// `None` if the server didn't get this far.
    pub made: Option<Checked>,
    pub decides: bool,
    /// The further input of the same event whose checks begin with this row.
    pub next_input: Option<Input>,
    has_adopted: bool,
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
        Row { check, made: None, decides: false, next_input: None, has_adopted: false }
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
        self.has_adopted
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

    /// Returns whether the answer changed the log, or would have stopped the input if its rule were on.
    fn is_weighty(&self) -> bool {
        let would_fail = self.made.as_ref().is_some_and(|it| it.skipped_by.is_some() && !it.holds);
        would_fail
            || matches!(
                (self.check, self.outcome()),
                (NoConflict, Outcome::Failed) | (EntriesAreNew, Outcome::Passed)
            )
    }
}

/// Returns the rows of one event's inputs.
pub(super) fn list(steps: Vec<(Input, Vec<Checked>)>) -> Vec<Row> {
    let mut inputs: Vec<(Input, Vec<Checked>)> = Vec::new();
    for (input, checks) in steps {
        match inputs.last_mut() {
            Some(_) if matches!(input, Input::CompactRoutinely { .. }) => {}
            // A write that takes no time ends within the event of its input.
            Some((_, earlier)) if matches!(input, Input::Synced(_)) => earlier.extend(checks),
            Some((_, earlier)) if *earlier == checks => {}
            Some(_) | None => inputs.push((input, checks)),
        }
    }
    let mut all = Vec::new();
    for (nth, (input, checks)) in inputs.into_iter().take(MAX_INPUTS).enumerate() {
        let mut rows = list_for_input(&input, checks);
        if let Some(first) = rows.first_mut().filter(|_| nth > 0) {
            first.next_input = Some(input);
        }
        all.append(&mut rows);
    }
    all
}

fn list_for_input(input: &Input, checks: Vec<Checked>) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for mut made in checks.into_iter().filter(|it| !(it.check == EntriesAreNew && it.values == [0, 0])) {
        // A server adopts a higher term before it compares the terms. One row says both, with the term that it had before.
        let compares_terms = matches!(made.check, TermIsCurrent | ReplyIsCurrent);
        let mut has_adopted = made.check == TermIsHigher;
        if let Some(adopted) =
            rows.pop_if(|last| compares_terms && last.check == TermIsHigher).and_then(|row| row.made)
        {
            made.values = adopted.values;
            has_adopted = true;
        }
        // A check that is made for each entry is shown once: its first no, or else its last yes.
        match rows.last_mut().and_then(|last| last.made.as_mut()).filter(|last| last.check == made.check) {
            Some(last) if last.holds => *last = made,
            Some(_) => {}
            None => rows.push(Row { made: Some(made.clone()), has_adopted, ..Row::unreached(made.check) }),
        }
    }
    // A success is often followed by the wait for the next one, as when a new leader has written its first entry.
    let is_result =
        |row: &Row| row.is_final() && (row.outcome() == Outcome::Passed || row.check == RequestIsNew);
    let deciding = rows
        .iter()
        .rposition(is_result)
        .or_else(|| rows.iter().rposition(Row::is_final))
        .or_else(|| rows.iter().position(Row::is_weighty))
        .or_else(|| rows.iter().position(|row| row.check == YieldsToLeader))
        // That the leader has committed nothing new is the usual case, and says nothing about the message.
        .or_else(|| {
            rows.iter().rposition(|row| (row.check, row.outcome()) != (LeaderCommitIsHigher, Outcome::Failed))
        });
    if let Some(deciding) = deciding.or(rows.len().checked_sub(1)) {
        rows[deciding].decides = true;
    }
    let usual = usual_checks(input);
    let reached =
        usual.iter().rposition(|check| rows.iter().any(|row| row.check == *check)).map_or(0, |last| last + 1);
    rows.extend(usual[reached..].iter().copied().map(Row::unreached));
    rows
}

/// Returns the rows of a message that hasn't arrived yet.
pub fn expect(packet: &Packet) -> Vec<Row> {
    let checks = match &packet.body {
        Body::Server(message) => checks_of_message(message),
        Body::Request(request) if request.operation.command.reads_only() => READ,
        Body::Request(_) => WRITE,
        Body::Reply(_) | Body::Watch(_) | Body::News(_) => &[],
    };
    checks.iter().copied().map(Row::unreached).collect()
}

const READ: &[Check] = &[IsLeader, MayReadInTerm, LeadershipIsConfirmed];
const WRITE: &[Check] = &[IsLeader, NoTransfer, HasRoom];

/// Returns the checks that an input meets if it passes them all, in order. Settings and circumstances may add others.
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
