//! Finds the rules that decided an event.

use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Ignored, Note};
use crate::raft::rules::{Rule, Rules};
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::Packet;
use crate::words;

/// Returns all rules involved in an event, the deciding one first.
pub fn rules(event: &Event) -> Vec<Rule> {
    rules_for_detail(event, words::main_news(event))
}

/// Like [`rules`], treating `news` as the main effect.
pub(super) fn rules_for_detail(event: &Event, news: Option<&EventDetail>) -> Vec<Rule> {
    let mut rules: Vec<Rule> = deciding_rule(event, news).into_iter().collect();
    for (rule, _) in event.news.iter().flat_map(EventDetail::rules) {
        if !rules.contains(&rule) {
            rules.push(rule);
        }
    }
    rules
}

/// Returns whether an event would go differently if `rule` were switched off just before the event.
///
/// A rule is decisive where it refuses, delays or deletes something. A granted vote or an accepted entry is checked
/// against a rule too, but the outcome would be the same without that rule.
pub(super) fn is_decisive(event: &Event, rule: Rule, rules: Rules) -> bool {
    let is_decided_by_it = |note: &Note| match note {
        Note::Accepted { last, end, .. } => rule == Rule::KeepMatching && last < end,
        Note::VoteCounted { votes, needed, .. } => rule == Rule::MajorityElects && votes < needed,
        // If `KeepMatching` is off, the follower deletes the entry anyway, before it looks for conflicts.
        Note::Deleted { .. } => {
            rule == Rule::DeleteConflicts && rules.broken().all(|it| it != Rule::KeepMatching)
        }
        Note::TermAdopted { .. }
        | Note::SteppedDown { .. }
        | Note::PreVoteStarted { .. }
        | Note::VoteDenied { .. }
        | Note::VoteIgnored { why: Ignored::OlderTerm | Ignored::CountedAlready, .. }
        | Note::ElectionHeldBack { .. }
        | Note::TermBegun { .. }
        | Note::OwnEntriesKept { .. }
        | Note::Refused { .. }
        | Note::BackedUp { .. }
        | Note::PrefixCovered { .. }
        | Note::CommitHeldBack { .. }
        | Note::CommitCapped { .. }
        | Note::ConfigurationBack { .. }
        | Note::ReadWaits { .. }
        | Note::RequestRefused { .. }
        | Note::TransferWaits { .. }
        | Note::SnapshotIgnored { .. } => note.rule() == Some(rule),
        _ => false,
    };
    event.notes().any(|(_, note)| is_decided_by_it(note))
}

fn deciding_rule(event: &Event, news: Option<&EventDetail>) -> Option<Rule> {
    let main = news.and_then(|news| rule_of_detail(event, news));
    main.or_else(|| event.news.iter().find_map(|news| rule_of_detail(event, news)))
}

fn rule_of_detail(event: &Event, news: &EventDetail) -> Option<Rule> {
    match news {
        EventDetail::Server(_, note) => note.rule().or_else(|| related_rule(note)),
        EventDetail::Applied { repeated: false, .. } => Some(Rule::ApplyInOrder),
        EventDetail::WriteEnded { .. } | EventDetail::WriteBegan { .. } => {
            event.sent().find_map(|sent| persistence_rule(sent))
        }
        EventDetail::Sent(packet) if matches!(event.trigger, Trigger::Written(_)) => persistence_rule(packet),
        _ => news.rules().next().map(|(rule, _)| rule),
    }
}

/// Returns the most relevant rule for a note that doesn't name one.
fn related_rule(note: &Note) -> Option<Rule> {
    Some(match note {
        Note::ElectionStarted { ordered: true, .. } | Note::TransferStarted { .. } => {
            Rule::TransferWhenCaughtUp
        }
        Note::ElectionStarted { .. } => Rule::RandomTimeout,
        Note::VoteGranted { pre: true, .. } => Rule::PreVote,
        Note::VoteGranted { .. } => Rule::OneVoteATerm,
        Note::VoteCounted { .. } => Rule::MajorityElects,
        Note::Follows { .. } => Rule::ResetTimerWhenDue,
        Note::Appended { .. } => Rule::LeaderAppendOnly,
        Note::Accepted { last, end, .. } if last < end => Rule::KeepMatching,
        Note::Accepted { .. } => Rule::LogMatchingCheck,
        Note::Committed { by: CommittedBy::Leader(_), .. } => Rule::CommitUpToNew,
        Note::Committed { .. } => Rule::SnapshotCoversItsPrefix,
        Note::SnapshotInstalled { .. } => Rule::IgnoreOldSnapshot,
        _ => return None,
    })
}

/// Returns the persistence rule that made a message wait for the disk.
fn persistence_rule(packet: &Packet) -> Option<Rule> {
    Some(match packet.message()? {
        // A refusal stores no vote and no entry, but it carries a term.
        Message::RequestVoteReply(reply) if !reply.vote_granted => Rule::PersistTerm,
        Message::AppendEntriesReply(reply) if !reply.success => Rule::PersistTerm,
        Message::RequestVote(_) | Message::RequestVoteReply(_) => Rule::PersistVote,
        Message::AppendEntries(_) | Message::AppendEntriesReply(_) => Rule::PersistEntries,
        Message::InstallSnapshotReply(_) => Rule::StateWithItsIndex,
        _ => Rule::PersistTerm,
    })
}
