//! The words of a case: its question, its deciding check, and the mix-up behind a wrong answer.

use crate::decide::{Case, Decision, SENDER, Skill, Topic};
use crate::raft::observation::{Check, NONE};
use crate::raft::rules::Rule;
use crate::raft::{Message, Term};
use crate::ui::state::features::be_a_server::state::Replayed;
use crate::ui::state::features::lessons::link::Link;
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};

/// Returns the question, and the labels of yes and no.
pub(super) fn ask(case: &Case) -> [Phrase; 3] {
    let index = case.entry;
    match case.topic.skill() {
        Skill::Vote => {
            [phrase!("decide.ask.vote", s = SENDER), phrase!("decide.grant"), phrase!("decide.refuse")]
        }
        Skill::Lead => [phrase!("decide.ask.lead"), phrase!("decide.yes"), phrase!("decide.no")],
        Skill::Accept => [phrase!("decide.ask.accept"), phrase!("decide.accept"), phrase!("decide.refuse")],
        Skill::Keep => {
            [phrase!("decide.ask.keep", index = index), phrase!("decide.keep"), phrase!("decide.delete")]
        }
        Skill::Commit => {
            [phrase!("decide.ask.commit", index = index), phrase!("decide.yes"), phrase!("decide.not_yet")]
        }
        Skill::Timer => [phrase!("decide.ask.timer"), phrase!("decide.yes"), phrase!("decide.no")],
        Skill::Disk => [phrase!("decide.ask.disk"), phrase!("decide.yes"), phrase!("decide.no")],
        Skill::Reply => [
            phrase!("decide.ask.reply", s = SENDER, index = index),
            phrase!("decide.yes"),
            phrase!("decide.no"),
        ],
    }
}

/// Returns the label of an answer's button.
pub(super) fn name_answer(case: &Case, answer: bool) -> Phrase {
    let [_, yes, no] = ask(case);
    if answer { yes } else { no }
}

/// Returns a clause about what the learner does with this answer.
pub(super) fn describe_answer(case: &Case, answer: bool) -> Phrase {
    let index = case.entry;
    match (case.topic.skill(), answer) {
        (Skill::Vote, true) => phrase!("decide.act.grant"),
        (Skill::Vote | Skill::Accept, false) => phrase!("decide.act.refuse"),
        (Skill::Lead, true) => phrase!("decide.act.lead"),
        (Skill::Lead, false) => phrase!("decide.act.not_lead"),
        (Skill::Accept, true) => phrase!("decide.act.accept"),
        (Skill::Keep, true) => phrase!("decide.act.keep", index = index),
        (Skill::Keep, false) => phrase!("decide.act.delete", index = index),
        (Skill::Commit, true) => phrase!("decide.act.commit", index = index),
        (Skill::Commit, false) => phrase!("decide.act.wait", index = index),
        (Skill::Timer, true) => phrase!("decide.act.restart"),
        (Skill::Timer, false) => phrase!("decide.act.run_on"),
        (Skill::Disk, true) => phrase!("decide.act.write"),
        (Skill::Disk, false) => phrase!("decide.act.reply"),
        (Skill::Reply, true) => phrase!("decide.act.raise", index = index),
        (Skill::Reply, false) => phrase!("decide.act.not_raise", index = index),
    }
}

/// Returns the question that decides a topic. Its answer is the answer to the case.
pub(super) fn name_check(topic: Topic) -> Phrase {
    match topic {
        Topic::CandidateTerm | Topic::LeaderTerm => phrase!("inside.ask.term_current"),
        Topic::FreeVote => phrase!("decide.check.free_vote"),
        Topic::LastTerm => phrase!("decide.check.last_term"),
        Topic::LogLength => phrase!("decide.check.log_length"),
        Topic::VoteTerm => phrase!("decide.check.vote_term"),
        Topic::RepeatedVote => phrase!("inside.ask.vote_new"),
        Topic::VoteMajority => phrase!("decide.check.vote_majority"),
        Topic::NewerTerm => phrase!("decide.check.newer_term"),
        Topic::PreviousTerm | Topic::PreviousMissing => phrase!("decide.check.previous"),
        Topic::Conflict | Topic::Tail => phrase!("decide.check.conflict"),
        Topic::CopyMajority => phrase!("decide.check.copy_majority"),
        Topic::OwnTerm => phrase!("decide.check.own_term"),
        Topic::CheckedPrefix => phrase!("decide.check.checked_prefix"),
        Topic::TimerVote => phrase!("decide.check.timer_vote"),
        Topic::TimerLeader => phrase!("decide.check.timer_leader"),
        Topic::DiskTerm => phrase!("decide.check.disk_term"),
        Topic::DiskVote => phrase!("decide.check.disk_vote"),
        Topic::DiskEntries => phrase!("decide.check.disk_entries"),
        Topic::ReplyRefused => phrase!("decide.check.reply_success"),
        Topic::ReplyRepeated | Topic::ReplyLate => phrase!("decide.check.reply_news"),
        Topic::ReplyReach => phrase!("decide.check.reply_reach"),
    }
}

/// Describes the values that the core has compared in the deciding check.
pub(super) fn compare_values(shown: &Replayed) -> String {
    let Replayed { case, decision, .. } = shown;
    let own = &decision.before;
    let is_yes = shown.right_answer();
    let terms = phrase!("decide.is.terms", theirs = decision.message.term(), own = own.term);
    let sentences = match case.topic {
        Topic::CandidateTerm => vec![terms],
        Topic::LeaderTerm => {
            [Some(terms), describe_check(shown, Check::PreviousMatches)].into_iter().flatten().collect()
        }
        Topic::NewerTerm if is_yes => vec![terms, phrase!("decide.is.refusal")],
        Topic::NewerTerm => vec![terms, phrase!("decide.is.step_down")],
        Topic::VoteTerm => {
            [Some(terms), describe_check(shown, Check::HasMajorityOfVotes)].into_iter().flatten().collect()
        }
        Topic::FreeVote => vec![match own.voted_for {
            _ if decision.message.term() > own.term => {
                phrase!("decide.is.new_term", term = decision.message.term())
            }
            Some(other) if !is_yes => phrase!("decide.is.voted", term = own.term, s = other),
            Some(_) | None => phrase!("decide.is.asked_again", s = SENDER),
        }],
        Topic::LastTerm => Vec::from_iter(describe_check(shown, Check::LastTermIsFresh)),
        Topic::LogLength => Vec::from_iter(describe_check(shown, Check::LogIsLongEnough)),
        Topic::RepeatedVote if !is_yes => vec![phrase!("decide.is.counted", s = SENDER)],
        Topic::RepeatedVote | Topic::VoteMajority => {
            Vec::from_iter(describe_check(shown, Check::HasMajorityOfVotes))
        }
        Topic::PreviousTerm | Topic::PreviousMissing => {
            Vec::from_iter(describe_check(shown, Check::PreviousMatches))
        }
        Topic::Conflict | Topic::Tail if is_yes => vec![phrase!("decide.is.no_conflict")],
        Topic::Conflict | Topic::Tail => Vec::from_iter(describe_check(shown, Check::NoConflict)),
        Topic::CopyMajority => {
            vec![phrase!("decide.is.copies", n = decision.after.count_copies(case.entry), all = own.servers)]
        }
        Topic::OwnTerm => Vec::from_iter(describe_check(shown, Check::EntryIsOfOwnTerm)),
        Topic::CheckedPrefix => Vec::from_iter(describe_reach(&decision.message)),
        Topic::TimerVote | Topic::DiskVote => vec![describe_vote(decision)],
        Topic::TimerLeader if is_yes && !decision.is_granted => {
            vec![terms, phrase!("decide.is.leader_alive")]
        }
        Topic::DiskTerm if !is_yes => vec![phrase!("decide.is.unchanged")],
        Topic::TimerLeader | Topic::DiskTerm => vec![terms],
        Topic::DiskEntries if is_yes => vec![phrase!("decide.is.stored")],
        Topic::DiskEntries => vec![phrase!("decide.is.commit_only", index = decision.after.commit_index)],
        Topic::ReplyRefused | Topic::ReplyRepeated | Topic::ReplyReach | Topic::ReplyLate => {
            vec![describe_reply(decision)]
        }
    };
    join_sentences(sentences.iter().map(Phrase::to_string))
}

/// Describes a check of this kind: the first that failed, or else the first. Returns `None` if the core made none.
fn describe_check(shown: &Replayed, check: Check) -> Option<Phrase> {
    let made =
        shown.decision.checks.iter().filter(|made| made.check == check).min_by_key(|made| made.holds)?;
    let last_term = shown.decision.before.log.last().copied().unwrap_or(Term(0));
    Some(match (check, &made.values[..]) {
        (Check::LastTermIsFresh, &[theirs, own]) => {
            phrase!("decide.is.last_terms", theirs = theirs, own = own)
        }
        (Check::LogIsLongEnough, &[theirs, own]) => {
            phrase!("decide.is.lengths", term = last_term, theirs = theirs, own = own)
        }
        (Check::HasMajorityOfVotes, &[n, needed]) => {
            phrase!("decide.is.votes", s = SENDER, n = n, needed = needed)
        }
        (Check::PreviousMatches, &[index, _, last, NONE]) => {
            phrase!("decide.is.missing", index = index, last = last)
        }
        (Check::PreviousMatches, &[index, term, ..]) if made.holds => {
            phrase!("decide.is.match", index = index, term = term)
        }
        (Check::PreviousMatches, &[index, theirs, _, own]) => {
            phrase!("decide.is.mismatch", index = index, theirs = theirs, own = own)
        }
        (Check::NoConflict, &[index, ..]) => phrase!("decide.is.conflict", index = index),
        (Check::EntryIsOfOwnTerm, &[index, term, _]) if made.holds => {
            phrase!("decide.is.own_term", index = index, term = term)
        }
        (Check::EntryIsOfOwnTerm, &[index, term, own]) => {
            phrase!("decide.is.old_term", index = index, term = term, own = own)
        }
        _ => return None,
    })
}

/// Says why a request whose term isn't old gets the vote, or doesn't.
fn describe_vote(decision: &Decision) -> Phrase {
    let Decision { before, after, .. } = decision;
    match after.voted_for {
        Some(SENDER) if after == before => phrase!("decide.is.asked_again", s = SENDER),
        Some(SENDER) => phrase!("decide.is.granted", s = SENDER, term = after.term),
        Some(other) => phrase!("decide.is.voted", term = after.term, s = other),
        None => phrase!("decide.is.log_behind"),
    }
}

/// Says what the reply to an AppendEntries shows about its sender's log.
pub(super) fn describe_reply(decision: &Decision) -> Phrase {
    let known = decision.before.match_index(SENDER);
    match &decision.message {
        Message::AppendEntriesReply(reply) if reply.success => {
            let prev = reply.prev_log_index;
            let index = reply.match_index;
            phrase!("decide.is.reach", prev = prev, n = index.0 - prev.0, index = index, known = known)
        }
        _ => phrase!("decide.is.refused", index = known),
    }
}

fn describe_reach(message: &Message) -> Option<Phrase> {
    let Message::AppendEntries(request) = message else { return None };
    Some(phrase!("decide.is.checked", index = request.prev_log_index.0 + request.entries.len() as u64))
}

/// Returns, in quotation marks, the belief that most likely leads to a wrong answer.
pub(super) fn quote_belief(topic: Topic, wrong_answer: bool) -> Phrase {
    let belief = match (topic, wrong_answer) {
        (Topic::CandidateTerm | Topic::LeaderTerm, true) => phrase!("decide.belief.old_term"),
        (Topic::CandidateTerm, false) => phrase!("decide.belief.newer_term"),
        (Topic::FreeVote, true) => phrase!("decide.belief.change_vote"),
        (Topic::FreeVote, false) => phrase!("decide.belief.vote_binds"),
        (Topic::LastTerm, _) => phrase!("decide.belief.longest"),
        (Topic::LogLength, true) => phrase!("decide.belief.same_term"),
        (Topic::LogLength, false) => phrase!("decide.belief.newer_entry"),
        (Topic::VoteTerm, true) => phrase!("decide.belief.old_vote"),
        (Topic::RepeatedVote, true) => phrase!("decide.belief.every_reply"),
        (Topic::VoteMajority, true) => phrase!("decide.belief.few_votes"),
        (Topic::VoteTerm | Topic::RepeatedVote | Topic::VoteMajority, false) => {
            phrase!("decide.belief.all_votes")
        }
        (Topic::NewerTerm, true) => phrase!("decide.belief.only_leader"),
        (Topic::NewerTerm, false) => phrase!("decide.belief.any_refusal"),
        (Topic::PreviousTerm, true) => phrase!("decide.belief.same_index"),
        (Topic::LeaderTerm | Topic::PreviousTerm, false) => phrase!("decide.belief.refuse_conflict"),
        (Topic::PreviousMissing, true) => phrase!("decide.belief.gaps"),
        (Topic::PreviousMissing, false) => phrase!("decide.belief.one_match"),
        (Topic::Conflict, true) => phrase!("decide.belief.never_deletes"),
        (Topic::Tail, true) => phrase!("decide.belief.merged"),
        (Topic::Conflict | Topic::Tail, false) => phrase!("decide.belief.cut"),
        (Topic::CopyMajority, true) => phrase!("decide.belief.one_receipt"),
        (Topic::CopyMajority, false) => phrase!("decide.belief.all_copies"),
        (Topic::OwnTerm, true) => phrase!("decide.belief.majority"),
        (Topic::OwnTerm, false) => phrase!("decide.belief.never_old"),
        (Topic::CheckedPrefix, true) => phrase!("decide.belief.whole_log"),
        (Topic::CheckedPrefix, false) => phrase!("decide.belief.follower_counts"),
        (Topic::TimerVote, true) => phrase!("decide.belief.any_request"),
        (Topic::TimerVote, false) => phrase!("decide.belief.leader_restarts"),
        (Topic::TimerLeader, true) => phrase!("decide.belief.any_leader"),
        (Topic::TimerLeader, false) => phrase!("decide.belief.entries_restart"),
        (Topic::DiskTerm | Topic::DiskVote, true) => phrase!("decide.belief.always_write"),
        (Topic::DiskTerm, false) => phrase!("decide.belief.refusal_unwritten"),
        (Topic::DiskVote, false) => phrase!("decide.belief.vote_later"),
        (Topic::DiskEntries, true) => phrase!("decide.belief.commit_on_disk"),
        (Topic::DiskEntries, false) => phrase!("decide.belief.entries_later"),
        (Topic::ReplyRefused, true) => phrase!("decide.belief.any_reply"),
        (Topic::ReplyRepeated, true) => phrase!("decide.belief.adds_up"),
        (Topic::ReplyReach, true) => phrase!("decide.belief.all_sent"),
        (Topic::ReplyLate, true) => phrase!("decide.belief.last_reply"),
        (Topic::ReplyRefused | Topic::ReplyRepeated | Topic::ReplyReach | Topic::ReplyLate, false) => {
            phrase!("decide.belief.reply_unsure")
        }
    };
    phrase!("decide.quote", belief = belief)
}

/// Says what a wrong answer can destroy or what it delays, for a case that has no sequel.
pub(super) fn describe_cost(topic: Topic, wrong_answer: bool) -> Phrase {
    match (topic.skill(), topic.rule_against(wrong_answer).map(describe_harm)) {
        (Skill::Disk, Some(harm)) => phrase!("decide.danger.disk", harm = harm),
        (Skill::Reply, Some(harm)) => phrase!("decide.danger.reply", harm = harm),
        (_, Some(harm)) => phrase!("decide.danger", harm = harm),
        (Skill::Timer, None) if wrong_answer => phrase!("decide.delays.election"),
        (Skill::Timer, None) => phrase!("decide.delays.early"),
        (Skill::Disk, None) => phrase!("decide.delays.disk"),
        (Skill::Reply, None) if wrong_answer => phrase!("decide.delays.resend"),
        (Skill::Vote | Skill::Lead, None) => phrase!("decide.careful.election"),
        (Skill::Accept | Skill::Keep | Skill::Commit | Skill::Reply, None) => phrase!("decide.careful.write"),
    }
}

fn describe_harm(rule: Rule) -> Phrase {
    match rule.info().breaks {
        Some("election-safety") => phrase!("decide.harm.leaders"),
        Some("state-machine-safety") => phrase!("decide.harm.copies"),
        _ => phrase!("decide.harm.write"),
    }
}

/// Returns the step of the course that clears up a mix-up.
pub(super) fn find_lesson(topic: Topic, wrong_answer: bool) -> Link {
    let (lesson, step) = match topic {
        Topic::FreeVote if wrong_answer => ("02-leader-election", "why-a-majority"),
        Topic::RepeatedVote | Topic::VoteMajority => ("02-leader-election", "a-candidate-asks-for-votes"),
        Topic::FreeVote | Topic::VoteTerm => ("03-split-votes", "question-2"),
        Topic::CandidateTerm | Topic::NewerTerm | Topic::LeaderTerm => {
            ("04-heartbeats", "an-old-leader-returns")
        }
        Topic::PreviousMissing => ("05-replication", "the-check"),
        Topic::CopyMajority => ("06-committed", "two-of-five"),
        Topic::CheckedPrefix => ("06-committed", "the-news-spreads"),
        Topic::PreviousTerm => ("08-repairing-logs", "the-first-try"),
        Topic::Conflict | Topic::Tail if wrong_answer => ("08-repairing-logs", "too-many-entries"),
        Topic::Conflict | Topic::Tail => ("08-repairing-logs", "question-1"),
        Topic::LastTerm => ("09-election-restriction", "more-up-to-date"),
        Topic::LogLength => ("09-election-restriction", "question-2"),
        Topic::OwnTerm if wrong_answer => ("10-figure-8", "c-on-a-majority"),
        Topic::OwnTerm => ("10-figure-8", "e-how-it-is-done"),
        Topic::TimerVote | Topic::TimerLeader => ("04-heartbeats", "a-no-is-not-a-heartbeat"),
        Topic::DiskTerm if !wrong_answer => ("11-crash-and-disk", "why-the-term"),
        Topic::DiskVote | Topic::DiskEntries if !wrong_answer => {
            ("11-crash-and-disk", "a-server-writes-before-it-speaks")
        }
        Topic::DiskTerm | Topic::DiskVote | Topic::DiskEntries => {
            ("11-crash-and-disk", "what-is-on-the-disk")
        }
        Topic::ReplyRepeated => ("05-replication", "question-1"),
        Topic::ReplyRefused | Topic::ReplyReach | Topic::ReplyLate => {
            ("05-replication", "a-guess-and-a-fact")
        }
    };
    Link::lesson(lesson, Some(step))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture::files;
    use crate::page_fixture::show_each_kind_of_case;
    use crate::ui::state::features::lessons::data;

    #[test]
    fn a_mistake_is_said_to_cost_data_or_time() {
        for (topic, wrong_answer, cost) in [
            (Topic::Tail, false, "no damage here, but it can lose a confirmed write"),
            (Topic::DiskVote, false, "with a crash it can elect two leaders"),
            (Topic::DiskEntries, true, "delays your reply"),
            (Topic::TimerVote, true, "delays elections"),
            (Topic::ReplyReach, true, "lose a confirmed write"),
            (Topic::ReplyLate, true, "writes wait"),
        ] {
            let text = describe_cost(topic, wrong_answer).to_string();
            assert!(text.contains(cost), "{topic:?}: {text}");
        }
    }

    #[test]
    fn every_kind_of_case_has_its_values_and_a_step_of_the_course() {
        let mut texts = Vec::new();
        for shown in show_each_kind_of_case() {
            let link = find_lesson(shown.case.topic, !shown.right_answer());
            let lesson = data::lesson(&files()[&format!("{}.json", link.file)]).unwrap();
            assert!(lesson.steps.iter().any(|step| Some(&step.id) == link.step.as_ref()), "{link:?}");
            texts.push(compare_values(&shown));
        }
        assert!(texts.len() == 2 * Topic::ALL.len() && !texts.contains(&String::new()), "{texts:#?}");
    }
}
