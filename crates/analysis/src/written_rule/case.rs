//! What a server knows when it takes a decision, and what Figure 2 decides then.

use super::language::{Crash, Expression, Facts, Name, Value};
use super::rule::Rule;

/// The values that an expression can read. Those that its rule has no name for are zero or empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    pub(super) rule: Rule,
    pub(super) servers: i64,
    pub(super) current_term: i64,
    /// The terms of the server's entries.
    pub(super) log: Vec<i64>,
    pub(super) commit_index: i64,
    pub(super) voted_for: Option<u8>,
    pub(super) votes: i64,
    pub(super) is_already_counted: bool,
    /// The leader's matchIndex for each follower. Followers without any entry may be left out.
    pub(super) match_indexes: Vec<i64>,
    /// The term of the message.
    pub(super) term: i64,
    pub(super) is_vote_granted: bool,
    pub(super) candidate: u8,
    /// The index of the sender's entry that the message names: lastLogIndex or prevLogIndex.
    pub(super) named_index: i64,
    /// The term of that entry: lastLogTerm or prevLogTerm.
    pub(super) named_term: i64,
    /// The terms of the message's entries.
    pub(super) entries: Vec<i64>,
    pub(super) leader_commit: i64,
    /// The entry that the question is about.
    pub(super) n: i64,
}

impl Case {
    pub(super) fn new(rule: Rule) -> Case {
        Case {
            rule,
            servers: 0,
            current_term: 0,
            log: Vec::new(),
            commit_index: 0,
            voted_for: None,
            votes: 0,
            is_already_counted: false,
            match_indexes: Vec::new(),
            term: 0,
            is_vote_granted: false,
            candidate: 0,
            named_index: 0,
            named_term: 0,
            entries: Vec::new(),
            leader_commit: 0,
            n: 0,
        }
    }

    /// Returns the terms of the server's entries.
    pub fn log(&self) -> &[i64] {
        &self.log
    }

    /// Returns the rule's names with their values. The log is written as the terms of its entries: `[1, 1, 2]`.
    pub fn values(&self) -> Vec<(Name, String)> {
        let write =
            |name| if name == Name::Log { format!("{:?}", self.log) } else { self.value(name).to_string() };
        self.rule.names().iter().map(|name| (*name, write(*name))).collect()
    }

    /// Returns the answer of Figure 2.
    pub fn figure_2(&self) -> bool {
        let is_current = self.term == self.current_term;
        match self.rule {
            Rule::Win => 2 * self.votes > self.servers,
            Rule::Count => self.is_vote_granted && is_current && !self.is_already_counted,
            Rule::Vote => {
                let is_free = self.voted_for.is_none_or(|vote| vote == self.candidate);
                let own = (self.log.last().copied().unwrap_or(0), self.last_index());
                is_current && is_free && (self.named_term, self.named_index) >= own
            }
            Rule::Accept => is_current && self.term_at(self.named_index) == Some(self.named_term),
            Rule::Delete => self.new_term().is_some_and(|new| self.term_at(self.n) != Some(new)),
            Rule::Follow => self.n <= self.leader_commit.min(self.named_index + self.entries.len() as i64),
            Rule::Commit => {
                2 * self.copies() > self.servers && self.term_at(self.n) == Some(self.current_term)
            }
        }
    }

    /// Lists the values of N in the order in which the server asks about them. A rule without N asks once, with zero.
    pub(super) fn questions(&self) -> impl Iterator<Item = i64> + use<> {
        let last = self.last_index();
        let (first, stride, count) = match self.rule {
            Rule::Win | Rule::Count | Rule::Vote | Rule::Accept => (0, 0, 1),
            Rule::Delete => (self.named_index + 1, 1, last - self.named_index),
            Rule::Follow | Rule::Commit => (last, -1, last - self.commit_index),
        };
        (0..count).map(move |position| first + stride * position)
    }

    /// Asks both the expression and Figure 2 until they say yes or differ. If they differ, returns the expression's
    /// answer, and leaves N at that question.
    pub(super) fn find_difference(&mut self, expression: &Expression) -> Option<Result<bool, Crash>> {
        for n in self.questions() {
            self.n = n;
            match expression.evaluate(self) {
                answer if answer != Ok(self.figure_2()) => return Some(answer),
                Ok(true) => break,
                _ => {}
            }
        }
        None
    }

    /// Returns the first N to which the expression says yes, or `None` if it always says no.
    pub(super) fn choose(mut self, expression: &Expression) -> Result<Option<i64>, Crash> {
        for n in self.questions() {
            self.n = n;
            if expression.evaluate(&self)? {
                return Ok(Some(n));
            }
        }
        Ok(None)
    }

    /// Returns a measure by which simpler cases come first: the number of entries and servers, and then all other values.
    pub(super) fn size(&self) -> (i64, i64) {
        let things = self.servers + self.last_index() + self.named_index + self.entries.len() as i64;
        let terms = self.current_term + self.named_term + self.log.iter().chain(&self.entries).sum::<i64>();
        (things, terms + self.commit_index + self.leader_commit + self.votes + self.copies())
    }

    pub(super) fn last_index(&self) -> i64 {
        self.log.len() as i64
    }

    /// Returns the term of an entry: zero at index 0, and `None` past the end.
    pub(super) fn term_at(&self, index: i64) -> Option<i64> {
        if index == 0 { Some(0) } else { self.log.get(index as usize - 1).copied() }
    }

    fn new_term(&self) -> Option<i64> {
        self.entries.get(usize::try_from(self.n - self.named_index - 1).ok()?).copied()
    }

    fn copies(&self) -> i64 {
        1 + self.match_indexes.iter().filter(|index| **index >= self.n).count() as i64
    }
}

impl Facts for Case {
    fn value(&self, name: Name) -> Value {
        match name {
            Name::Votes => Value::Number(self.votes),
            Name::Servers => Value::Number(self.servers),
            Name::Term => Value::Number(self.term),
            Name::CurrentTerm => Value::Number(self.current_term),
            Name::VoteGranted => Value::Bool(self.is_vote_granted),
            Name::AlreadyCounted => Value::Bool(self.is_already_counted),
            Name::CandidateId => Value::Server(self.candidate),
            Name::VotedFor => self.voted_for.map_or(Value::Null, Value::Server),
            Name::LastLogIndex | Name::PrevLogIndex => Value::Number(self.named_index),
            Name::LastLogTerm | Name::PrevLogTerm => Value::Number(self.named_term),
            Name::Entries => Value::Number(self.entries.len() as i64),
            Name::LeaderCommit => Value::Number(self.leader_commit),
            Name::N => Value::Number(self.n),
            Name::NewTerm => self.new_term().map_or(Value::Null, Value::Number),
            Name::Copies => Value::Number(self.copies()),
            Name::CommitIndex => Value::Number(self.commit_index),
            Name::Log => Value::Number(self.last_index()),
        }
    }

    fn log_length(&self) -> usize {
        self.log.len()
    }

    fn log_term(&self, index: usize) -> i64 {
        self.log[index - 1]
    }
}
