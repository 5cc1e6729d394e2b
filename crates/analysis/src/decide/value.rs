//! The second question of a case: the value that a variable of Figure 2 has after the message.

use super::bank::Case;
use super::decision::Decision;
use super::topic::{Skill, Topic};
use crate::raft::Message;

/// The highest choice is at least this, so that small cases can't be guessed either.
const MIN_HIGHEST_CHOICE: u64 = 5;

/// A variable that a message can set. The last two are the leader's values for the message's sender.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Variable {
    Term,
    CommitIndex,
    MatchIndex,
    NextIndex,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ValueQuestion {
    pub variable: Variable,
    pub before: u64,
    /// The right answer.
    pub after: u64,
    /// The learner chooses from zero to this number.
    pub highest_choice: u64,
    /// The topic whose rule sets the variable. A wrong value counts against it.
    pub topic: Topic,
}

impl Case {
    /// Returns the question that follows the yes or no; `None` if the case sets no variable and is about none.
    pub fn ask_value(&self, decision: &Decision) -> Option<ValueQuestion> {
        let Decision { before, after, from, message, .. } = decision;
        let (variable, topic) = self.choose_variable(decision)?;
        let [old, new] = match variable {
            Variable::Term => [before.term.0, after.term.0],
            Variable::CommitIndex => [before.commit_index.0, after.commit_index.0],
            Variable::MatchIndex => [before.match_index(*from).0, after.match_index(*from).0],
            Variable::NextIndex => [decision.next_index_before?.0, decision.next_index_after?.0],
        };
        let last_index = before.log.len().max(after.log.len()) as u64;
        let highest_shown = match message {
            _ if variable == Variable::Term => before.term.max(message.term()).0,
            Message::AppendEntries(request) => last_index.max(request.leader_commit.0),
            _ => last_index.max(old),
        };
        // The new term is always the highest number shown, so the number of choices after that one varies.
        let spare = if variable == Variable::Term { 1 + self.number.div_ceil(2) % 3 } else { 1 };
        let highest_choice = MIN_HIGHEST_CHOICE.max(highest_shown + u64::from(spare));
        Some(ValueQuestion { variable, before: old, after: new, highest_choice, topic })
    }

    /// Returns the variable that the case is about, or else one that its message changes, with the topic of its rule.
    fn choose_variable(&self, decision: &Decision) -> Option<(Variable, Topic)> {
        let Decision { before, after, .. } = decision;
        let is_about_term = matches!(
            self.topic,
            Topic::CandidateTerm | Topic::VoteTerm | Topic::NewerTerm | Topic::LeaderTerm | Topic::DiskTerm
        );
        if self.topic.skill() == Skill::Reply {
            // A yes has named the new matchIndex already.
            let asks_next = self.right_answer(decision) || decision.backs_up();
            Some((if asks_next { Variable::NextIndex } else { Variable::MatchIndex }, self.topic))
        } else if self.topic.skill() == Skill::Commit {
            Some((Variable::CommitIndex, self.topic))
        } else if is_about_term {
            Some((Variable::Term, self.topic))
        } else if after.commit_index != before.commit_index {
            Some((Variable::CommitIndex, Topic::CheckedPrefix))
        } else {
            (after.term != before.term).then_some((Variable::Term, Topic::NewerTerm))
        }
    }
}
