//! The rules' questions, and the meanings of their names.

use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};
use crate::written_rule::{Name, Rule};

/// Returns a rule's question, the moment at which it is asked, and its row of Figure 2.
pub(super) fn describe_rule(rule: Rule) -> (Phrase, Phrase, &'static str) {
    match rule {
        Rule::Win => (phrase!("written.question.win"), phrase!("written.note.win"), "candidates-win"),
        Rule::Count => (phrase!("written.question.count"), phrase!("written.note.count"), "candidates-win"),
        Rule::Vote => (phrase!("written.question.vote"), phrase!("written.note.vote"), "vote-2"),
        Rule::Accept => (phrase!("written.question.accept"), phrase!("written.note.accept"), "append-2"),
        Rule::Delete => (phrase!("written.question.delete"), phrase!("written.note.delete"), "append-3"),
        Rule::Follow => (phrase!("written.question.follow"), phrase!("written.note.follow"), "append-5"),
        Rule::Commit => {
            (phrase!("written.question.commit"), phrase!("written.note.commit"), "leaders-commit")
        }
    }
}

/// Says how to write a rule, and where the languages differ.
pub(super) fn describe_language(rule: Rule) -> String {
    let log = rule.names().contains(&Name::Log).then(|| phrase!("written.language.log"));
    join_sentences([phrase!("written.language"), phrase!("written.language.division")].into_iter().chain(log))
}

pub(super) fn explain_name(rule: Rule, name: Name) -> Phrase {
    match name {
        Name::Votes => phrase!("written.name.votes"),
        Name::Servers => phrase!("written.name.servers"),
        Name::Term if rule == Rule::Count => phrase!("written.name.reply_term"),
        Name::Term => phrase!("written.name.term"),
        Name::CurrentTerm => phrase!("written.name.current_term"),
        Name::VoteGranted => phrase!("written.name.vote_granted"),
        Name::AlreadyCounted => phrase!("written.name.already_counted"),
        Name::CandidateId => phrase!("written.name.candidate_id"),
        Name::LastLogIndex => phrase!("written.name.last_log_index"),
        Name::LastLogTerm => phrase!("written.name.last_log_term"),
        Name::VotedFor => phrase!("written.name.voted_for"),
        Name::PrevLogIndex => phrase!("written.name.prev_log_index"),
        Name::PrevLogTerm => phrase!("written.name.prev_log_term"),
        Name::Entries => phrase!("written.name.entries"),
        Name::LeaderCommit => phrase!("written.name.leader_commit"),
        Name::N => phrase!("written.name.n"),
        Name::NewTerm => phrase!("written.name.new_term"),
        Name::Copies => phrase!("written.name.copies"),
        Name::Log => phrase!("written.name.log"),
        Name::CommitIndex => phrase!("written.name.commit_index"),
    }
}
