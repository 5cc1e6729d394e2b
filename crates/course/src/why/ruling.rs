//! Finds the rules that decided an event.

use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::rules::Rule;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::Packet;
use crate::words;

/// Returns the rule that decided the event's main effect, or else another of its effects; `None` if no rule
/// did.
pub fn ruling(event: &Event) -> Option<Rule> {
    deciding_rule(event, words::main_news(event))
}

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
        Message::RequestVote(_) | Message::RequestVoteReply(_) => Rule::PersistVote,
        Message::AppendEntries(_) | Message::AppendEntriesReply(_) => Rule::PersistEntries,
        Message::InstallSnapshotReply(_) => Rule::StateWithItsIndex,
        _ => Rule::PersistTerm,
    })
}
