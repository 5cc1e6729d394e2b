//! The rows of the page *Figure 2*, and where each leads. Their texts are in `lessons/figure-2.md`.

use crate::decide::Topic::{self, *};
use crate::features::lessons::link::Link;
use crate::model::layout::LibraryTab;
use crate::raft::rules::Rule::{self, *};

pub const FRAGMENT: &str = "#figure-2";

/// A variable or a rule of Figure 2.
#[derive(Debug, PartialEq, Eq)]
pub struct Row {
    /// The name of its text, and its name in addresses. The first word names its section.
    pub id: &'static str,
    lesson: &'static str,
    step: &'static str,
    /// The topics that test it; empty if no case asks about it.
    pub topics: &'static [Topic],
    /// The rule to switch off for a run that goes wrong; `None` if the core has no such switch.
    pub rule: Option<Rule>,
}

const ELECTION: &str = "02-leader-election";
const SPLIT_VOTES: &str = "03-split-votes";
const HEARTBEATS: &str = "04-heartbeats";
const REPLICATION: &str = "05-replication";
const COMMITTED: &str = "06-committed";
const REPAIR: &str = "08-repairing-logs";
const RESTRICTION: &str = "09-election-restriction";
const FIGURE_8: &str = "10-figure-8";
const DISK: &str = "11-crash-and-disk";

pub static ROWS: [Row; 27] = [
    row("persistent-term", DISK, "why-the-term", &[DiskTerm], Some(PersistTerm)),
    row("persistent-vote", DISK, "a-server-writes-before-it-speaks", &[DiskVote], Some(PersistVote)),
    row("persistent-log", DISK, "what-is-on-the-disk", &[DiskEntries], Some(PersistEntries)),
    row("volatile-commit", COMMITTED, "three-of-five", &[], None),
    row("volatile-applied", DISK, "carried-out-again", &[], None),
    row("volatile-next", REPLICATION, "one-step-back", &[], None),
    row("volatile-match", REPLICATION, "a-guess-and-a-fact", &[ReplyLate], Some(MatchNeverGoesBack)),
    row("append-1", HEARTBEATS, "an-old-leader-returns", &[LeaderTerm], Some(RefuseStaleTerm)),
    row("append-2", REPLICATION, "the-check", &[PreviousTerm, PreviousMissing], Some(LogMatchingCheck)),
    row("append-3", REPAIR, "too-many-entries", &[Conflict, Tail], Some(DeleteConflicts)),
    row("append-4", REPAIR, "question-1", &[Conflict, Tail], Some(KeepMatching)),
    row("append-5", COMMITTED, "the-news-spreads", &[CheckedPrefix], Some(CommitUpToNew)),
    row("vote-1", HEARTBEATS, "an-old-leader-returns", &[CandidateTerm], Some(RefuseStaleTerm)),
    row("vote-2", ELECTION, "why-a-majority", &[FreeVote], Some(OneVoteATerm)),
    row("vote-2-log", RESTRICTION, "more-up-to-date", &[LastTerm, LogLength], Some(VoteForFreshLog)),
    row("all-apply", COMMITTED, "the-news-spreads", &[], Some(ApplyInOrder)),
    row("all-term", HEARTBEATS, "an-old-leader-returns", &[NewerTerm], Some(StepDown)),
    row(
        "followers-timer",
        HEARTBEATS,
        "a-no-is-not-a-heartbeat",
        &[TimerVote, TimerLeader],
        Some(ResetTimerWhenDue),
    ),
    row("candidates-start", ELECTION, "a-candidate-asks-for-votes", &[], Some(RandomTimeout)),
    row(
        "candidates-win",
        ELECTION,
        "why-a-majority",
        &[VoteTerm, RepeatedVote, VoteMajority],
        Some(MajorityElects),
    ),
    row("candidates-yield", SPLIT_VOTES, "the-loser-meets-the-winner", &[], Some(CandidateYields)),
    row("leaders-heartbeat", HEARTBEATS, "a-leader-keeps-talking", &[], None),
    row("leaders-command", REPLICATION, "a-command-becomes-an-entry", &[], Some(LeaderAppendOnly)),
    row(
        "leaders-send",
        REPLICATION,
        "a-guess-and-a-fact",
        &[ReplyRepeated, ReplyReach],
        Some(MatchWhatWasAcknowledged),
    ),
    row("leaders-retry", REPAIR, "one-entry-back", &[ReplyRefused], Some(BackUpNextIndex)),
    row("leaders-commit", COMMITTED, "two-of-five", &[CopyMajority], Some(MajorityCommits)),
    row("leaders-own-term", FIGURE_8, "c-on-a-majority", &[OwnTerm], Some(CommitOwnTerm)),
];

const fn row(
    id: &'static str,
    lesson: &'static str,
    step: &'static str,
    topics: &'static [Topic],
    rule: Option<Rule>,
) -> Row {
    Row { id, lesson, step, topics, rule }
}

impl Row {
    pub fn of_topic(topic: Topic) -> Option<&'static Row> {
        ROWS.iter().find(|row| row.topics.contains(&topic))
    }

    pub fn section(&self) -> &'static str {
        self.id.split_once('-').map_or(self.id, |(section, _)| section)
    }

    pub fn lesson(&self) -> Link {
        Link::lesson(self.lesson, Some(self.step))
    }
}

/// Returns the page with this row marked. An unknown id marks none.
pub fn find_library_tab(id: &str) -> LibraryTab {
    LibraryTab::Figure2(ROWS.iter().position(|row| row.id == id).map(|position| position as u8))
}

/// Returns the id of the row that a [`LibraryTab::Figure2`] marks.
pub fn find_id(marked: Option<u8>) -> Option<&'static str> {
    Some(ROWS.get(usize::from(marked?))?.id)
}

/// Returns the id of the marked row, or an empty text for no row; `None` if the shelf isn't this page.
pub(crate) fn find_open_row(library_tab: Option<LibraryTab>) -> Option<&'static str> {
    if let LibraryTab::Figure2(marked) = library_tab? {
        Some(find_id(marked).unwrap_or_default())
    } else {
        None
    }
}

pub fn fragment(marked: Option<u8>) -> String {
    find_id(marked).map_or_else(|| FRAGMENT.into(), |id| format!("{FRAGMENT}={id}"))
}
