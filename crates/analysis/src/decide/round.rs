//! What a learner has shown so far, and which cases come next.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::bank::{Bank, Case};
use super::dice::Dice;
use super::topic::{Skill, Topic};

pub const ROUND_LENGTH: usize = 10;
/// A numbered round draws only from this many cases, so that it stays the same when the bank grows.
pub(super) const NUMBERED_CASES: usize = 640;
/// The number of a round's cases whose mistake can be played. Their answer is mostly no, so there is an upper limit too.
const STORIES: RangeInclusive<usize> = 4..=6;

/// A learner's answers to one topic.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The number of all answers. Of two copies of a record, the one with more answers is the newer.
    pub answers: u32,
    /// The numbers of right answers since the last wrong one.
    pub right_yes: u32,
    pub right_no: u32,
    /// The last wrong answer; `None` if there was none, or if the topic has been learned since.
    pub mistake: Option<bool>,
}

impl Record {
    /// The number of right answers in a row that make a topic known, if they include a yes and a no.
    pub const STREAK: u32 = 4;

    pub fn add(&mut self, answer: bool, is_right: bool) {
        self.answers = self.answers.saturating_add(1);
        match (is_right, answer) {
            (true, true) => self.right_yes = self.right_yes.saturating_add(1),
            (true, false) => self.right_no = self.right_no.saturating_add(1),
            (false, _) => {
                *self = Record { answers: self.answers, mistake: Some(answer), ..Record::default() }
            }
        }
        if self.is_known() {
            self.mistake = None;
        }
    }

    /// Returns how far the topic is learned, from zero to [`Record::STREAK`].
    pub fn level(self) -> u32 {
        let has_both = self.right_yes > 0 && self.right_no > 0;
        self.right_yes.saturating_add(self.right_no).min(Record::STREAK - u32::from(!has_both))
    }

    pub fn is_known(self) -> bool {
        self.level() == Record::STREAK
    }

    /// Returns the answer that the streak lacks; `None` if it has both or neither.
    fn missing_answer(self) -> Option<bool> {
        ((self.right_yes == 0) != (self.right_no == 0)).then_some(self.right_yes == 0)
    }

    /// Returns a key by which mistakes come first, then the topics that were asked least, and known topics last.
    fn strength(self) -> (bool, bool, u32) {
        (self.mistake.is_none(), self.is_known(), self.answers)
    }
}

/// A learner's records. A topic that was never answered has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mastery(pub BTreeMap<Topic, Record>);

impl Mastery {
    pub fn of(&self, topic: Topic) -> Record {
        self.0.get(&topic).copied().unwrap_or_default()
    }

    /// Returns the skill to practise next; `None` if all topics are known.
    pub fn weakest_skill(&self) -> Option<Skill> {
        let unknown = Topic::ALL.into_iter().filter(|topic| !self.of(*topic).is_known());
        unknown.min_by_key(|topic| self.of(*topic).strength()).map(Topic::skill)
    }
}

impl Bank {
    /// Returns the case numbers of a round that is the same for everybody, in every release.
    pub fn numbered_round(&self, number: u32) -> Vec<u32> {
        let cases = &self.cases()[..self.cases().len().min(NUMBERED_CASES)];
        draw(cases, Topic::ALL[..Topic::NUMBERED].into(), &Mastery::default(), Dice::new(number.into()))
    }

    /// Returns the case numbers of a round for one learner, about one skill or about all.
    pub fn own_round(&self, mastery: &Mastery, skill: Option<Skill>, seed: u64) -> Vec<u32> {
        let topics = skill.map_or(Topic::ALL.into(), |skill| skill.topics().collect());
        draw(self.cases(), topics, mastery, Dice::new(seed))
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn draw(cases: &[Case], mut topics: Vec<Topic>, mastery: &Mastery, mut dice: Dice) -> Vec<u32> {
    dice.shuffle(&mut topics);
    topics.sort_by_key(|topic| mastery.of(*topic).strength());
    // Of each pair, the round asks the first case.
    let mut unused: Vec<[&Case; 2]> = cases.as_chunks().0.iter().map(|[a, b]| [a, b]).collect();
    let mut round = Vec::new();
    for (position, topic) in topics.iter().cycle().take(ROUND_LENGTH).enumerate() {
        let fitting: Vec<usize> = (0..unused.len()).filter(|at| unused[*at][0].topic == *topic).collect();
        if fitting.is_empty() {
            continue;
        }
        let mut pair = unused.remove(fitting[dice.below(fitting.len())]);
        dice.shuffle(&mut pair);
        if let Some(wanted) = mastery.of(*topic).missing_answer().filter(|_| position < topics.len())
            && pair[0].decide().is_some_and(|decision| pair[0].right_answer(&decision) != wanted)
        {
            pair.reverse();
        }
        round.push(pair);
    }
    // The last cases are the least urgent, so they give way to their twins first.
    for position in (0..round.len()).rev() {
        let stories = round.iter().filter(|[case, _]| case.sequel.is_some()).count();
        let wants_story = stories < *STORIES.start();
        if !STORIES.contains(&stories) && round[position][1].sequel.is_some() == wants_story {
            round[position].reverse();
        }
    }
    round.iter().map(|[case, _]| case.number).collect()
}
