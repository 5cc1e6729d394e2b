//! Makes a question from a number, and judges a guess.
//!
//! Links and printed sheets hold only the number, so it must give the same puzzle in every release. That is why this file
//! has its own random number generator. `tests/specimens/puzzles.txt` detects a change.

use super::Solution;
use super::answers::{Answer, Question, name_entries};
use super::past::{FlawKind, Past, find_flaw};
use super::table::{Log, Table, majority, may_vote, servers_where};
use crate::words::language::phrase;

/// The most entries in a generated log, and the fewest different logs and terms in a generated table.
const MAX_LENGTH: usize = 7;
const MIN_VARIETY: usize = 3;

/// Entries of `lessons/misconceptions.md`.
const LONGEST_WINS: &str = "the-longest-log-wins";
const ONLY_NEWEST_WINS: &str = "only-the-most-complete-log-can-lead";
const ANYONE_WINS: &str = "anyone-can-be-elected";
const MAJORITY_IS_SAFE: &str = "an-entry-on-a-majority-is-committed";
const ALL_MUST_HAVE: &str = "all-servers-must-have-an-entry";

/// A question about a generated table.
#[derive(Clone, Debug, PartialEq)]
pub struct Puzzle {
    pub question: Question,
    pub solution: Solution,
}

/// A possible answer to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Guess {
    Happens(bool),
    /// The servers that can be elected, in ascending order.
    Electable(Vec<usize>),
    /// The number of safe entries.
    Safe(usize),
}

/// The response to a guess.
#[derive(Clone, Debug, PartialEq)]
pub struct Feedback {
    /// Whether the guess is right, and a sentence that says so; `None` if there was no guess.
    pub judgement: Option<(bool, String)>,
    /// The right answer. Its first run shows a wrong guess failing.
    pub answer: Answer,
    /// The entry of `lessons/misconceptions.md` that leads to the guess; `None` unless it is wrong.
    pub misconception: Option<&'static str>,
}

impl Puzzle {
    /// Draws tables until a misconception gives the wrong answer. Half the tables of the first question are impossible.
    pub fn numbered(number: u32) -> Puzzle {
        let (mut dice, question) = (Dice(number), Question::ALL[number as usize % 3]);
        let trap = dice.below(2);
        let has_typo = question == Question::Happen && trap == 0 && dice.below(3) == 0;
        loop {
            let (servers, terms) = (if question == Question::Happen { 3 } else { 5 }, 3 + dice.below(2));
            let mut logs = dice.play_terms(servers, terms, question != Question::Happen);
            let is_dull =
                count_different(&logs) < MIN_VARIETY || count_different(&logs.concat()) < MIN_VARIETY;
            if is_dull || logs.iter().any(|log| log.len() > MAX_LENGTH) {
                continue;
            }
            if has_typo {
                let log = &mut logs[dice.below(servers)];
                let at = dice.below(log.len());
                log[at] = 1 + dice.below(4);
            }
            let puzzle = Puzzle { question, solution: Solution::of(Table::of(logs)) };
            let Solution { table, past, safety, .. } = &puzzle.solution;
            let fits = match question {
                Question::Happen if has_typo => find_flaw(&table.logs).is_some(),
                Question::Happen => {
                    let is_plain = *past != Past::Unknown && !puzzle.solution.needs_later_term();
                    is_plain && puzzle.right_guess() == Guess::Happens(trap == 1)
                }
                Question::Safe if safety.as_ref().is_none_or(|it| it.undecided.is_some()) => false,
                Question::Elect | Question::Safe => puzzle.traps()[trap].1 != puzzle.right_guess(),
            };
            if fits {
                return puzzle;
            }
        }
    }

    /// Explains the answer in the way that fits a guess, or the lack of one.
    pub fn judge(&self, guess: Option<&Guess>) -> Feedback {
        let (table, right) = (&self.solution.table, self.right_guess());
        let said = guess.unwrap_or(&right);
        let (words, (answer, nearest)) = match said {
            Guess::Happens(true) => (phrase!("puzzle.said.yes").into(), self.judge_past()),
            Guess::Happens(false) => (phrase!("puzzle.said.no").into(), self.judge_past()),
            Guess::Electable(picked) => (table.names(picked), self.judge_picks(picked)),
            Guess::Safe(count) => (name_entries(1, *count).into(), self.judge_count(*count)),
        };
        let judgement = guess.map(|guess| match *guess == right {
            true => (true, phrase!("puzzle.right").to_string()),
            false => (false, phrase!("puzzle.wrong", guess = words).to_string()),
        });
        let trap = self.traps().into_iter().find(|(_, its)| its == said).map(|(name, _)| name);
        Feedback { judgement, answer, misconception: (*said != right).then(|| trap.unwrap_or(nearest)) }
    }

    // Each of the next three returns the answer, and the misconception that comes nearest to a wrong guess.

    fn judge_past(&self) -> (Answer, &'static str) {
        let name = match &self.solution.past {
            Past::Possible(history)
                if history.iter().all(|it| is_newest(&it.before[it.leader], &it.before)) =>
            {
                "a-leader-can-always-commit"
            }
            Past::Possible(_) | Past::Unknown => ONLY_NEWEST_WINS,
            Past::NoVotes(..) => ANYONE_WINS,
            Past::Flawed(flaw) => match flaw.kind {
                FlawKind::Gap => "a-log-may-have-gaps",
                FlawKind::TermFalls => "terms-in-a-log-may-fall",
                FlawKind::LogMatching | FlawKind::Commands => "conflicting-logs-are-merged",
                FlawKind::TwoLeaders => "a-server-may-change-its-vote",
            },
        };
        (self.solution.explain_past(), name)
    }

    /// Explains the servers that are picked wrongly, and then those that are missed. With neither, the weakest winner.
    fn judge_picks(&self, picked: &[usize]) -> (Answer, &'static str) {
        let (table, winners) = (&self.solution.table, self.solution.table.electable());
        let votes = |server: &usize| table.votes_for(*server).len();
        let mut wrong = servers_where(&table.logs, |it, _| picked.contains(&it) != winners.contains(&it));
        wrong.sort_by_key(votes);
        if wrong.is_empty() {
            wrong.extend(winners.iter().copied().min_by_key(votes));
        }
        let name = match wrong
            .first()
            .map(|it| (picked.contains(it), wins_by_length(&table.logs[*it], &table.logs)))
        {
            Some((true, true) | (false, false)) => LONGEST_WINS,
            Some((true, false)) => ANYONE_WINS,
            Some((false, true)) | None => ONLY_NEWEST_WINS,
        };
        (table.explain_candidates(&wrong), name)
    }

    fn judge_count(&self, count: usize) -> (Answer, &'static str) {
        let Solution { table, safety: Some(safety), .. } = &self.solution else { return self.judge_past() };
        let name = match count > safety.safe.len() {
            true if count <= count_held(&table.logs, majority(&table.logs)) => MAJORITY_IS_SAFE,
            true => "a-leaders-own-entry-is-safe",
            false if count < count_held(&table.logs, table.logs.len()) => {
                "a-committed-entry-can-be-overwritten"
            }
            false => ALL_MUST_HAVE,
        };
        (table.explain_safety(safety, count >= safety.safe.len()), name)
    }

    pub(super) fn right_guess(&self) -> Guess {
        let Solution { table, past, safety, .. } = &self.solution;
        match self.question {
            Question::Happen => Guess::Happens(matches!(past, Past::Possible(_))),
            Question::Elect => Guess::Electable(table.electable()),
            Question::Safe => Guess::Safe(safety.as_ref().map_or(0, |safety| safety.safe.len())),
        }
    }

    /// Returns the two misconceptions for which the generator sets traps, and the guess to which each leads.
    fn traps(&self) -> Vec<(&'static str, Guess)> {
        let logs = &self.solution.table.logs;
        let winners = |wins: fn(&[usize], &[Log]) -> bool| {
            Guess::Electable(servers_where(logs, |_, log| wins(log, logs)))
        };
        let held = |copies| Guess::Safe(count_held(logs, copies));
        match self.question {
            Question::Happen => Vec::new(),
            Question::Elect => {
                vec![(LONGEST_WINS, winners(wins_by_length)), (ONLY_NEWEST_WINS, winners(is_newest))]
            }
            Question::Safe => {
                vec![(MAJORITY_IS_SAFE, held(majority(logs))), (ALL_MUST_HAVE, held(logs.len()))]
            }
        }
    }
}

fn is_newest(log: &[usize], logs: &[Log]) -> bool {
    logs.iter().all(|voter| may_vote(voter, log))
}

fn wins_by_length(log: &[usize], logs: &[Log]) -> bool {
    logs.iter().filter(|voter| voter.len() <= log.len()).count() >= majority(logs)
}

/// Returns the highest index of an entry that has this number of copies.
fn count_held(logs: &[Log], copies: usize) -> usize {
    let is_held = |entry: &[usize]| logs.iter().filter(|log| log.starts_with(entry)).count() >= copies;
    logs.iter().map(|log| (1..=log.len()).filter(|end| is_held(&log[..*end])).count()).max().unwrap_or(0)
}

fn count_different<T: PartialEq>(items: &[T]) -> usize {
    (0..items.len()).filter(|at| !items[..*at].contains(&items[*at])).count()
}

/// A random number generator: a counter that is mixed with the constants of MurmurHash3.
pub(super) struct Dice(pub u32);

impl Dice {
    pub fn below(&mut self, limit: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9);
        let mixed = (self.0 ^ (self.0 >> 16)).wrapping_mul(0x85eb_ca6b);
        ((mixed ^ (mixed >> 13)).wrapping_mul(0xc2b2_ae35) >> 8) as usize % limit
    }

    /// Returns the logs after some random terms. Without `needs_votes` anyone may lead, so they may be impossible.
    pub(crate) fn play_terms(&mut self, servers: usize, terms: usize, needs_votes: bool) -> Vec<Log> {
        let mut table = Table::of(vec![Log::new(); servers]);
        for term in 1..=terms {
            let able = if needs_votes { table.electable() } else { (0..servers).collect() };
            let leader = able[self.below(able.len())];
            let top = [table.logs[leader].clone(), vec![term; 1 + self.below(2)]].concat();
            for (server, log) in table.logs.iter_mut().enumerate() {
                let length = match server == leader {
                    true => top.len(),
                    false if term == 1 || self.below(2) == 1 => 1 + self.below(top.len()),
                    false => 0,
                };
                if !log.starts_with(&top[..length]) {
                    *log = top[..length].to_vec();
                }
            }
        }
        table.logs
    }
}
