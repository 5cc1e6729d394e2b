//! The words for a check: its question, the values that were compared, and what follows from the answer.

use super::actions::{self, Action, describe_span as time};
use super::rows::{MessageKind, Outcome, Row};
use crate::raft::ServerId;
use crate::raft::observation::Check::{self, *};
use crate::raft::observation::{Checked, NONE};
use crate::words::language::current::has_paper_words;
use crate::words::language::{Phrase, phrase};

pub fn question(check: Check) -> Phrase {
    match check {
        TermIsHigher => phrase!("inside.ask.term_higher"),
        TermIsCurrent | ReplyIsCurrent => phrase!("inside.ask.term_current"),
        MayStand => phrase!("inside.ask.may_stand"),
        NoLeaderNear => phrase!("inside.ask.no_leader"),
        IsHandover => phrase!("inside.ask.handover"),
        VoteIsFree => phrase!("inside.ask.vote_free"),
        LastTermIsFresh => phrase!("inside.ask.last_term"),
        LogIsLongEnough => phrase!("inside.ask.last_index"),
        IsCandidate => phrase!("inside.ask.candidate"),
        VoteIsGranted => phrase!("inside.ask.granted"),
        VoteIsOfThisTerm | PreVoteIsOfThisRound => phrase!("inside.ask.this_election"),
        VoteIsNew => phrase!("inside.ask.vote_new"),
        HasMajorityOfVotes => phrase!("inside.ask.votes"),
        YieldsToLeader => phrase!("inside.ask.yields"),
        PreviousIsInSnapshot => phrase!("inside.ask.covered"),
        PreviousMatches => phrase!("inside.ask.previous"),
        NoConflict => phrase!("inside.ask.conflict"),
        EntriesAreNew => phrase!("inside.ask.new"),
        LeaderCommitIsHigher => phrase!("inside.ask.leader_commit"),
        LeadsSender => phrase!("inside.ask.leads_sender"),
        EntriesAreAccepted => phrase!("inside.ask.accepted"),
        MatchAdvances => phrase!("inside.ask.advances"),
        RefusalIsCurrent => phrase!("inside.ask.refusal"),
        MajorityHolds => phrase!("inside.ask.majority"),
        EntryIsOfOwnTerm => phrase!("inside.ask.own_term"),
        IsLeader => phrase!("inside.ask.leader"),
        NoTransfer => phrase!("inside.ask.stays"),
        HasRoom => phrase!("inside.ask.room"),
        RequestIsNew => phrase!("inside.ask.request_new"),
        MayReadInTerm | MayChangeInTerm => phrase!("inside.ask.own_commit"),
        NoRoundUnderWay => phrase!("inside.ask.round_free"),
        LeaseIsValid => phrase!("inside.ask.lease"),
        CountsForRead => phrase!("inside.ask.counts"),
        LeadershipIsConfirmed => phrase!("inside.ask.confirmed"),
        KnowsLeader => phrase!("inside.ask.knows_leader"),
        ReadIsOpen => phrase!("inside.ask.read_open"),
        ReadIndexIsApplied => phrase!("inside.ask.applied"),
        HasEntriesToCompact => phrase!("inside.ask.compact"),
        SnapshotIsAhead => phrase!("inside.ask.snapshot_ahead"),
        ChunkIsNext => phrase!("inside.ask.next_piece"),
        ChunkIsLast => phrase!("inside.ask.last_piece"),
        LogMatchesSnapshot => phrase!("inside.ask.snapshot_matches"),
        SnapshotIsInstalled => phrase!("inside.ask.installed"),
        ChunkIsConfirmed => phrase!("inside.ask.piece_confirmed"),
        HearsMajority => phrase!("inside.ask.hears"),
        HeartbeatIsDue => phrase!("inside.ask.heartbeat"),
        TargetIsVoter => phrase!("inside.ask.target"),
        TargetIsCaughtUp => phrase!("inside.ask.target_ready"),
        TransferIsInTime => phrase!("inside.ask.transfer_time"),
        UndoesChange => phrase!("inside.ask.undoes"),
        NoChangeUnderWay => phrase!("inside.ask.change_done"),
        IsLearner => phrase!("inside.ask.learner"),
        LearnerIsCaughtUp => phrase!("inside.ask.learner_ready"),
        ChangesSomething => phrase!("inside.ask.changes"),
        LeavesAVoter => phrase!("inside.ask.voter_left"),
        ChangesOneVoter => phrase!("inside.ask.one_voter"),
        ChangeIsInTime => phrase!("inside.ask.change_time"),
        ChangeIsStuck => phrase!("inside.ask.change_stuck"),
    }
}

/// Returns a row's place in Figure 2, such as `Rule 3`, if the paper's words are chosen.
pub fn rule(row: &Row) -> Option<Phrase> {
    find_in_figure_2(row).map(|(_, place)| place).filter(|_| has_paper_words())
}

/// Returns the id of a row's rule on the page *Figure 2*, and the words for its place.
pub fn find_in_figure_2(row: &Row) -> Option<(&'static str, Phrase)> {
    let numbered = |n: u64| phrase!("inside.rule", n = n);
    Some(match (row.message_kind, row.check) {
        (Some(MessageKind::RequestVote), TermIsCurrent) => ("vote-1", numbered(1)),
        (Some(MessageKind::RequestVote), VoteIsFree) => ("vote-2", numbered(2)),
        (Some(MessageKind::RequestVote), LastTermIsFresh | LogIsLongEnough) => ("vote-2-log", numbered(2)),
        (Some(MessageKind::AppendEntries), TermIsCurrent) => ("append-1", numbered(1)),
        (_, PreviousMatches) => ("append-2", numbered(2)),
        (_, NoConflict) => ("append-3", numbered(3)),
        (_, EntriesAreNew) => ("append-4", numbered(4)),
        (_, LeaderCommitIsHigher) => ("append-5", numbered(5)),
        _ if row.adopts_term() => ("all-term", phrase!("inside.rule.all")),
        (Some(MessageKind::RequestVoteReply), HasMajorityOfVotes) => {
            ("candidates-win", phrase!("inside.rule.candidates"))
        }
        (_, YieldsToLeader) => ("candidates-yield", phrase!("inside.rule.candidates")),
        (_, EntriesAreAccepted) if row.outcome() == Outcome::Failed => {
            ("leaders-retry", phrase!("inside.rule.leaders"))
        }
        (_, EntriesAreAccepted) => ("leaders-send", phrase!("inside.rule.leaders")),
        (_, MajorityHolds) => ("leaders-commit", phrase!("inside.rule.leaders")),
        (_, EntryIsOfOwnTerm) => ("leaders-own-term", phrase!("inside.rule.leaders")),
        _ => return None,
    })
}

/// Returns a row's answer and what followed from it, such as `no: delete 3 to 6`.
pub fn answer(row: &Row) -> Phrase {
    let (word, verdict) = match row.outcome() {
        Outcome::Passed => (phrase!("inside.yes"), after_yes(row.check)),
        // A client is refused, but a follower's question gets no reply.
        Outcome::Failed if (row.message_kind, row.check) == (Some(MessageKind::ReadIndex), IsLeader) => {
            (phrase!("inside.no"), Some(phrase!("inside.then.ignore")))
        }
        Outcome::Failed => (phrase!("inside.no"), after_no(row.check)),
        Outcome::Skipped => (phrase!("inside.skipped"), None),
        Outcome::Unreached => (phrase!("inside.unreached"), None),
    };
    let verdict = verdict.filter(|_| !row.is_moot);
    match actions::join(verdict.into_iter().chain(row.actions.iter().map(Action::describe))) {
        Some(then) => phrase!("inside.answer", word = word, then = then),
        None => word,
    }
}

/// Returns what a yes means, unless it means nothing or the row's actions say it.
fn after_yes(check: Check) -> Option<Phrase> {
    Some(match check {
        IsHandover => phrase!("inside.then.exception"),
        VoteIsNew | CountsForRead => phrase!("inside.then.count"),
        RequestIsNew => phrase!("inside.then.apply"),
        ReadIndexIsApplied => phrase!("inside.then.answer"),
        ChunkIsNext => phrase!("inside.then.keep"),
        ChunkIsLast => phrase!("inside.then.install"),
        ChunkIsConfirmed | HeartbeatIsDue => phrase!("inside.then.send"),
        TargetIsCaughtUp => phrase!("inside.then.hand_over"),
        ChangeIsStuck => phrase!("inside.then.give_up"),
        TermIsHigher
        | TermIsCurrent
        | ReplyIsCurrent
        | MayStand
        | NoLeaderNear
        | VoteIsFree
        | LastTermIsFresh
        | LogIsLongEnough
        | IsCandidate
        | VoteIsGranted
        | VoteIsOfThisTerm
        | PreVoteIsOfThisRound
        | HasMajorityOfVotes
        | YieldsToLeader
        | PreviousIsInSnapshot
        | PreviousMatches
        | NoConflict
        | EntriesAreNew
        | LeaderCommitIsHigher
        | LeadsSender
        | EntriesAreAccepted
        | MatchAdvances
        | RefusalIsCurrent
        | MajorityHolds
        | EntryIsOfOwnTerm
        | IsLeader
        | NoTransfer
        | HasRoom
        | MayReadInTerm
        | MayChangeInTerm
        | NoRoundUnderWay
        | LeaseIsValid
        | LeadershipIsConfirmed
        | KnowsLeader
        | ReadIsOpen
        | HasEntriesToCompact
        | SnapshotIsAhead
        | LogMatchesSnapshot
        | SnapshotIsInstalled
        | HearsMajority
        | TargetIsVoter
        | TransferIsInTime
        | UndoesChange
        | NoChangeUnderWay
        | IsLearner
        | LearnerIsCaughtUp
        | ChangesSomething
        | LeavesAVoter
        | ChangesOneVoter
        | ChangeIsInTime => return None,
    })
}

/// Returns what a no means, unless it means nothing or the row's actions say it.
fn after_no(check: Check) -> Option<Phrase> {
    Some(match check {
        TermIsCurrent | NoLeaderNear | VoteIsFree | LastTermIsFresh | LogIsLongEnough | PreviousMatches
        | IsLeader | NoTransfer | HasRoom | MayChangeInTerm | KnowsLeader | HasEntriesToCompact
        | TargetIsVoter | NoChangeUnderWay | IsLearner | ChangesSomething | LeavesAVoter
        | ChangesOneVoter => phrase!("inside.then.refuse"),
        ReplyIsCurrent | IsCandidate | VoteIsOfThisTerm | PreVoteIsOfThisRound | VoteIsNew
        | YieldsToLeader | LeadsSender | RefusalIsCurrent | ReadIsOpen | SnapshotIsAhead | ChunkIsNext => {
            phrase!("inside.then.ignore")
        }
        MayStand
        | VoteIsGranted
        | HasMajorityOfVotes
        | MajorityHolds
        | EntryIsOfOwnTerm
        | MayReadInTerm
        | NoRoundUnderWay
        | LeadershipIsConfirmed
        | ReadIndexIsApplied
        | ChunkIsLast
        | ChunkIsConfirmed
        | TargetIsCaughtUp => phrase!("inside.then.wait"),
        RequestIsNew => phrase!("inside.then.old_answer"),
        LeaseIsValid => phrase!("inside.then.ask"),
        TransferIsInTime | ChangeIsInTime => phrase!("inside.then.give_up"),
        LearnerIsCaughtUp => phrase!("inside.then.not_yet"),
        TermIsHigher | PreviousIsInSnapshot | EntriesAreNew | LeaderCommitIsHigher | EntriesAreAccepted
        | MatchAdvances | CountsForRead | SnapshotIsInstalled | HeartbeatIsDue | UndoesChange
        | IsHandover | NoConflict | LogMatchesSnapshot | HearsMajority | ChangeIsStuck => return None,
    })
}

/// Describes the values that were compared; `None` if the question says it all.
pub fn values(made: &Checked) -> Option<Phrase> {
    let server = |number: u64| ServerId(number as u16);
    Some(match (made.check, &made.values[..]) {
        (NoLeaderNear, []) if !made.holds => phrase!("inside.is.leading"),
        (NoLeaderNear, &[since, needed]) => {
            phrase!("inside.is.silence", time = time(since), needed = time(needed))
        }
        (IsHandover, &[since]) => phrase!("inside.is.heard", time = time(since)),
        (VoteIsFree, [0]) => phrase!("inside.is.no_vote"),
        (VoteIsFree, &[id]) => phrase!("tally.yes", s = server(id)),
        (IsLeader | KnowsLeader, [0]) => phrase!("diagram.no_leader"),
        (IsLeader | KnowsLeader, &[id]) => phrase!("diagram.leads", s = server(id)),
        (VoteIsNew | TargetIsVoter | IsLearner, &[id]) => phrase!("inside.is.server", s = server(id)),
        (LeavesAVoter | ChangesOneVoter, &[n]) => phrase!("count.servers", n = n),
        (TermIsHigher | TermIsCurrent | ReplyIsCurrent | VoteIsOfThisTerm, &[theirs, own]) => {
            phrase!("inside.is.terms", theirs = theirs, own = own)
        }
        (LastTermIsFresh, [0, 0]) => phrase!("inside.is.empty"),
        (LastTermIsFresh, &[theirs, own]) => phrase!("inside.is.last_terms", theirs = theirs, own = own),
        (LogIsLongEnough | TargetIsCaughtUp, &[theirs, own]) => {
            phrase!("inside.is.indexes", theirs = theirs, own = own)
        }
        (LeaderCommitIsHigher, &[theirs, own]) => phrase!("inside.is.commits", theirs = theirs, own = own),
        (PreviousIsInSnapshot, &[index, own]) => phrase!("inside.is.covered", index = index, own = own),
        (SnapshotIsAhead, &[theirs, own]) => phrase!("inside.is.snapshot", theirs = theirs, own = own),
        (HasEntriesToCompact, &[new, old]) => phrase!("inside.is.snapshots", new = new, old = old),
        (ReadIndexIsApplied, &[index, own]) => phrase!("inside.is.applied", index = index, own = own),
        (PreviousMatches, [0, ..]) => phrase!("inside.is.first"),
        (PreviousMatches | LogMatchesSnapshot, &[index, _, last, NONE]) => {
            phrase!("inside.is.missing", index = index, last = last)
        }
        (NoConflict, &[index, _, NONE]) => phrase!("inside.is.free", index = index),
        (PreviousMatches | LogMatchesSnapshot | NoConflict, &[index, theirs, .., own]) => {
            phrase!("inside.is.entry", index = index, theirs = theirs, own = own)
        }
        (MayReadInTerm | MayChangeInTerm, &[0, _, own]) => phrase!("inside.is.no_commit", own = own),
        (EntryIsOfOwnTerm | MayReadInTerm | MayChangeInTerm, &[index, term, own]) => {
            phrase!("inside.is.own_term", index = index, term = term, own = own)
        }
        (LearnerIsCaughtUp, &[n, all]) => phrase!("activity.entries", n = n, all = all),
        (EntriesAreNew, &[n, all]) => phrase!("inside.is.new", n = n, all = all),
        (MatchAdvances, &[now, before]) => phrase!("inside.is.growth", now = now, before = before),
        (ChunkIsConfirmed, &[now, before]) => phrase!("inside.is.growth.bytes", now = now, before = before),
        (RefusalIsCurrent, &[index, matched, next]) => {
            phrase!("inside.is.refusal", index = index, matched = matched, next = next)
        }
        (HasMajorityOfVotes | LeadershipIsConfirmed, &[n, needed]) => {
            phrase!("inside.is.count", n = n, needed = needed)
        }
        (MajorityHolds, &[index, n, needed]) => {
            phrase!("inside.is.copies", index = index, n = n, needed = needed)
        }
        (HasRoom, &[n, max]) => phrase!("inside.is.room", n = n, max = max),
        (RequestIsNew, &[index, client, n]) => {
            phrase!("inside.is.request", index = index, client = client, n = n)
        }
        (CountsForRead, &[n, needed]) => phrase!("inside.is.round", n = n, needed = needed),
        (ChunkIsNext, &[offset, held]) => phrase!("inside.is.bytes", offset = offset, held = held),
        (LeaseIsValid | HearsMajority | TransferIsInTime | ChangeIsInTime, &[now, end]) if end != NONE => {
            match end.checked_sub(now) {
                Some(left) => phrase!("disk.left", time = time(left)),
                None => phrase!("inside.is.over", time = time(now - end)),
            }
        }
        _ => return None,
    })
}
