//! Makes a question from a number, and judges a guess.
//!
//! Links and printed sheets hold only the number, so it must give the same puzzle in every release. That is why this file
//! has its own random number generator. `tests/specimens/puzzles.txt` detects a change.

use super::Solution;
use super::answers::{Answer, Question, name_entries, names};
use super::past::{Past, Reason, find_flaw};
use super::table::{Log, Table, majority, may_vote, servers_where};
use crate::words::language::{Slot, phrase};

/// The most entries in a generated log, and the fewest different logs and terms in a generated table.
const MAX_LENGTH: usize = 7;
const MIN_VARIETY: usize = 3;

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
    /// The entry of `lessons/misconceptions.md` that leads to this wrong guess, if any.
    pub misconception: Option<&'static str>,
}

impl Puzzle {
    /// Draws tables until a misconception gives the wrong answer. Half the tables of the first question are impossible.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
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
            let Solution { table, past, safety } = &puzzle.solution;
            let fits = match question {
                Question::Happen if has_typo => find_flaw(&table.logs).is_some(),
                Question::Happen => {
                    let is_plain = *past != Past::Unknown && !puzzle.solution.needs_later_term();
                    is_plain && puzzle.right_guess() == Guess::Happens(trap == 1)
                }
                Question::Safe if safety.as_ref().is_none_or(|it| it.undecided.is_some()) => false,
                Question::Elect | Question::Safe => puzzle.misconceptions()[trap].1 != puzzle.right_guess(),
            };
            if fits {
                return puzzle;
            }
        }
    }

    /// Explains the answer in the way that fits a guess, or the lack of one.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn judge(&self, guess: Option<&Guess>) -> Feedback {
        let (solution, right) = (&self.solution, self.right_guess());
        let answer = match (guess.unwrap_or(&right), &solution.safety) {
            (Guess::Electable(picked), _) => {
                let (table, winners) = (&solution.table, solution.table.electable());
                let wrong = (0..table.logs.len()).find(|it| picked.contains(it) != winners.contains(it));
                let weakest = winners.iter().copied().min_by_key(|it| table.votes_for(*it).len());
                solution.explain_election(wrong.or(weakest).unwrap_or(0))
            }
            (Guess::Safe(count), Some(safety)) => {
                solution.explain_safety(safety, *count >= safety.safe.len())
            }
            (Guess::Happens(_), _) | (Guess::Safe(_), None) => solution.explain_past(),
        };
        let judgement = guess.map(|guess| match *guess == right {
            true => (true, phrase!("puzzle.right").to_string()),
            false => (false, phrase!("puzzle.wrong", guess = describe_guess(guess)).to_string()),
        });
        let matching = self.misconceptions().into_iter().find(|(_, its)| Some(its) == guess && *its != right);
        Feedback { judgement, answer, misconception: matching.map(|(name, _)| name) }
    }

    pub(super) fn right_guess(&self) -> Guess {
        let Solution { table, past, safety } = &self.solution;
        match self.question {
            Question::Happen => Guess::Happens(matches!(past, Past::Possible(_))),
            Question::Elect => Guess::Electable(table.electable()),
            Question::Safe => Guess::Safe(safety.as_ref().map_or(0, |safety| safety.safe.len())),
        }
    }

    /// Returns misconceptions, and the guess to which each leads. The generator sets traps for the first two.
    fn misconceptions(&self) -> Vec<(&'static str, Guess)> {
        let logs = &self.solution.table.logs;
        let count = |test: &dyn Fn(&Log) -> bool| logs.iter().filter(|log| test(log)).count();
        let winners = |test: &dyn Fn(&Log) -> bool| Guess::Electable(servers_where(logs, |_, log| test(log)));
        let held_by = |copies: usize| {
            let held = |log: &Log| {
                (1..=log.len()).filter(|end| count(&|it| it.starts_with(&log[..*end])) >= copies).count()
            };
            Guess::Safe(logs.iter().map(held).max().unwrap_or(0))
        };
        let is_newest = |log: &Log, among: &[Log]| among.iter().all(|voter| may_vote(voter, log));
        let (only_newest, anyone) = ("only-the-most-complete-log-can-lead", "anyone-can-be-elected");
        match (self.question, &self.solution.past) {
            (Question::Elect, _) => vec![
                (
                    "the-longest-log-wins",
                    winners(&|log| count(&|voter| voter.len() <= log.len()) >= majority(logs)),
                ),
                (only_newest, winners(&|log| is_newest(log, logs))),
                (anyone, winners(&|_| true)),
            ],
            (Question::Safe, _) => vec![
                ("an-entry-on-a-majority-is-committed", held_by(majority(logs))),
                ("all-servers-must-have-an-entry", held_by(logs.len())),
            ],
            (Question::Happen, Past::Possible(history)) => {
                let has_older_leader = history.iter().any(|it| !is_newest(&it.before[it.leader], &it.before));
                vec![(only_newest, Guess::Happens(!has_older_leader))]
            }
            (Question::Happen, Past::Impossible(reason)) => {
                let name = match reason {
                    Reason::Gap { .. } => "a-log-may-have-gaps",
                    Reason::TermFalls { .. } => "terms-in-a-log-may-fall",
                    Reason::LogMatching { .. } => "conflicting-logs-are-merged",
                    Reason::TwoLeaders { .. } => "a-server-may-change-its-vote",
                    Reason::NoVotes(_) => anyone,
                };
                vec![(name, Guess::Happens(true))]
            }
            (Question::Happen, Past::Unknown) => Vec::new(),
        }
    }
}

fn describe_guess(guess: &Guess) -> Slot {
    match guess {
        Guess::Happens(true) => phrase!("puzzle.said.yes").into(),
        Guess::Happens(false) => phrase!("puzzle.said.no").into(),
        Guess::Electable(servers) => names(servers),
        Guess::Safe(count) => name_entries(1, *count).into(),
    }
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
    pub fn play_terms(&mut self, servers: usize, terms: usize, needs_votes: bool) -> Vec<Log> {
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
