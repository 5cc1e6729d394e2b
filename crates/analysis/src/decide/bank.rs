//! The file of cases. Each line that isn't a comment is one case:
//!
//! ```text
//! NUMBER TOPIC ENTRY SERVERS MAX_BATCH | HISTORY | ARRIVAL | SEQUEL
//! ```
//!
//! The fields are those of [`Case`], and `run` describes the text of the steps. A case without a sequel lacks the last
//! `|`. Links contain the numbers, so a case is never changed or removed.

use std::fmt::{self, Display, Formatter};

use super::decision::Decision;
use super::run::{Label, Run, Step};
use super::topic::Topic;
use crate::raft::Index;
use crate::raft::rules::Rule;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Case {
    /// Counts from 1. Cases 1 and 2 are twins, and so are 3 and 4: they are similar, but have opposite answers.
    pub number: u32,
    pub topic: Topic,
    /// The entry that the question is about, or zero.
    pub entry: Index,
    pub servers: u16,
    pub max_batch: u8,
    /// The steps from an empty cluster up to the case.
    pub history: Vec<Step>,
    pub arrival: Label,
    /// The steps from the wrong answer to harm, which may be none; `None` if the miner found or sought no harm.
    pub sequel: Option<Vec<Step>>,
}

impl Case {
    pub fn twin_number(&self) -> u32 {
        if self.number.is_multiple_of(2) { self.number - 1 } else { self.number + 1 }
    }

    /// Replays the history. Returns `None` if the core refuses a step.
    pub fn replay(&self) -> Option<Run> {
        let mut run = Run::new(self.servers, self.max_batch)?;
        self.history.iter().try_for_each(|step| run.play(*step))?;
        Some(run)
    }

    /// Replays the case, and returns what the core decides.
    pub fn decide(&self) -> Option<Decision> {
        self.decide_in(&self.replay()?)
    }

    /// Returns what the core decides, given the replayed history.
    pub fn decide_in(&self, run: &Run) -> Option<Decision> {
        let message = run.find(self.arrival)?.message()?;
        Some(Decision::of(run.server(self.arrival.to)?, self.arrival.from, message, None))
    }

    pub fn right_answer(&self, decision: &Decision) -> bool {
        decision.answer(self.topic.skill(), self.entry)
    }

    /// Returns the safety rule that the wrong answer breaks; `None` if that answer only costs time.
    pub fn rule_at_stake(&self, decision: &Decision) -> Option<Rule> {
        self.topic.rule_against(!self.right_answer(decision))
    }

    /// Replays the case with the wrong answer, and then its sequel. Returns `None` if it has no sequel.
    pub fn replay_mistake(&self) -> Option<Run> {
        let sequel = self.sequel.as_ref()?;
        let mut run = self.replay()?;
        run.play_without(self.rule_at_stake(&self.decide_in(&run)?)?, self.arrival)?;
        sequel.iter().try_for_each(|step| run.play(*step))?;
        Some(run)
    }

    pub(super) fn parse(line: &str) -> Option<Case> {
        let parse_steps = |text: &str| text.split_whitespace().map(Step::parse).collect::<Option<Vec<_>>>();
        let mut parts = line.split('|');
        let mut words = parts.next()?.split_whitespace();
        Some(Case {
            number: words.next()?.parse().ok()?,
            topic: Topic::named(words.next()?)?,
            entry: Index(words.next()?.parse().ok()?),
            servers: words.next()?.parse().ok()?,
            max_batch: words.next()?.parse().ok()?,
            history: parse_steps(parts.next()?)?,
            arrival: Label::parse(parts.next()?.trim())?,
            sequel: match parts.next() {
                Some(text) => Some(parse_steps(text)?),
                None => None,
            },
        })
    }
}

impl Display for Case {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {} {} {} {} |",
            self.number,
            self.topic.id(),
            self.entry.0,
            self.servers,
            self.max_batch
        )?;
        self.history.iter().try_for_each(|step| write!(f, " {step}"))?;
        write!(f, " | {}", self.arrival)?;
        if let Some(sequel) = &self.sequel {
            f.write_str(" |")?;
            sequel.iter().try_for_each(|step| write!(f, " {step}"))?;
        }
        Ok(())
    }
}

/// The number of a line, from 1, that isn't the next case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadLine(pub usize);

/// All cases, in the order of their numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bank {
    cases: Vec<Case>,
}

impl Bank {
    pub fn parse(text: &str) -> Result<Bank, BadLine> {
        let mut cases = Vec::new();
        for (position, line) in text.lines().enumerate().filter(|(_, line)| !line.starts_with('#')) {
            let case = Case::parse(line).filter(|case| case.number as usize == cases.len() + 1);
            cases.push(case.ok_or(BadLine(position + 1))?);
        }
        Ok(Bank { cases })
    }

    pub fn cases(&self) -> &[Case] {
        &self.cases
    }

    pub fn get(&self, number: u32) -> Option<&Case> {
        self.cases.get(number.checked_sub(1)? as usize)
    }
}
