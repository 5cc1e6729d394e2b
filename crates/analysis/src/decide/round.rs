//! Chooses the cases of a round.

use std::ops::RangeInclusive;

use super::bank::{Bank, Case};
use super::dice::Dice;
use super::mastery::Mastery;
use super::run::Step;
use super::topic::{Skill, Topic};

pub(crate) const ROUND_LENGTH: usize = 10;
/// A numbered round draws only from this many cases, so that it stays the same when the bank grows.
pub(super) const NUMBERED_CASES: usize = 640;
/// The number of a numbered round's cases with a story of their own. Their answer is mostly no, so there is an upper limit.
const STORIES: RangeInclusive<usize> = 4..=6;
/// The limit on an own round's cases with the same answer, so that pressing one button doesn't pay.
const MAX_SAME_ANSWERS: usize = 6;
/// The limit on the mix-ups that an own round begins with, which leaves room to find further ones.
const MAX_RETESTED_MIX_UPS: usize = 4;
/// The topics in which Raft labs are known to go wrong, each with the right answer that such a lab misses.
const PITFALLS: [(Topic, bool); 6] = [
    (Topic::LastTerm, false),
    (Topic::Tail, true),
    (Topic::OwnTerm, false),
    (Topic::TimerVote, false),
    (Topic::DiskVote, true),
    (Topic::ReplyReach, false),
];

/// A topic to ask, and the right answer that its case should have; `None` if either will do.
type Wish = (Topic, Option<bool>);

impl Bank {
    /// Returns the case numbers of a round that is the same for everybody, in every release.
    pub fn numbered_round(&self, number: u32) -> Vec<u32> {
        let mut deck = Deck::new(&self.cases()[..self.cases().len().min(NUMBERED_CASES)], number.into());
        let mut topics = Topic::ALL[..Topic::NUMBERED].to_vec();
        deck.dice.shuffle(&mut topics);
        let mut round: Vec<_> = topics[..ROUND_LENGTH].iter().filter_map(|topic| deck.draw(*topic)).collect();
        for position in (0..round.len()).rev() {
            let stories = round.iter().filter(|[case, _]| case.sequel.is_some()).count();
            let wants_story = stories < *STORIES.start();
            if !STORIES.contains(&stories) && round[position][1].sequel.is_some() == wants_story {
                round[position].reverse();
            }
        }
        round.iter().map(|[case, _]| case.number).collect()
    }

    /// Returns the case numbers of a round for one learner, about one skill or about all.
    pub fn own_round(&self, mastery: &Mastery, skill: Option<Skill>, seed: u64) -> Vec<u32> {
        self.round_about(skill.map_or(Topic::ALL.into(), |skill| skill.topics().collect()), mastery, seed)
    }

    /// Returns the case numbers of a round for one learner about these topics. The most urgent case comes first.
    pub fn round_about(&self, topics: Vec<Topic>, mastery: &Mastery, seed: u64) -> Vec<u32> {
        self.draw_round(topics, mastery, seed, |case| case.decide().is_some_and(|it| case.right_answer(&it)))
    }

    /// Like [`Bank::round_about`], with a function for the right answers, so that tests needn't replay each case.
    pub(super) fn draw_round(
        &self,
        mut topics: Vec<Topic>,
        mastery: &Mastery,
        seed: u64,
        right_answer: fn(&Case) -> bool,
    ) -> Vec<u32> {
        let mut deck = Deck::new(self.cases(), seed);
        // If the same reply has arrived before, nothing can change, and the answer needs no rule about terms.
        let is_moot = |case: &&Case| {
            case.topic == Topic::OwnTerm && case.history.contains(&Step::Deliver(case.arrival))
        };
        deck.pairs.retain(|pair| !pair.iter().any(is_moot));
        let mix_ups = mastery.list_mix_ups(&topics).into_iter().take(MAX_RETESTED_MIX_UPS);
        let mut wishes: Vec<Wish> = mix_ups.map(|it| (it.topic, Some(!it.answer))).collect();
        deck.dice.shuffle(&mut topics);
        wishes.extend(rank_topics(&topics, mastery));
        wishes.extend(topics.iter().cycle().take(ROUND_LENGTH).map(|topic| (*topic, None)));

        let mut round = Vec::new();
        let mut answer_counts = [0; 2];
        for (topic, wanted) in wishes.into_iter().take(ROUND_LENGTH) {
            let Some([case, twin]) = deck.draw(topic) else { continue };
            let drawn = right_answer(case);
            let mut answer = wanted.unwrap_or(drawn);
            if answer_counts[usize::from(answer)] == MAX_SAME_ANSWERS {
                answer = !answer;
            }
            answer_counts[usize::from(answer)] += 1;
            round.push(if answer == drawn { case.number } else { twin.number });
        }
        // Otherwise a case's position would hint at its answer.
        deck.dice.shuffle(round.get_mut(1..).unwrap_or_default());
        round
    }
}

/// Puts first the pitfalls that the learner hasn't met, then the topics that were asked least, and known topics last.
fn rank_topics(topics: &[Topic], mastery: &Mastery) -> Vec<Wish> {
    let mut ranked = Vec::new();
    for &topic in topics {
        let record = mastery.of(topic);
        let is_unmet = |answer: &bool| !record.has_right(*answer) && !record.recent.contains(&Some(!answer));
        let pitfall =
            PITFALLS.iter().find(|(it, _)| *it == topic).map(|(_, answer)| *answer).filter(is_unmet);
        let missing = (record.has_right(true) != record.has_right(false)).then_some(record.has_right(false));
        // A mix-up's own cases all have one answer, so its topic may lack only the other answer to be known.
        let is_nearly_mended = record.mistake.is_some() && record.level() > 1 && missing.is_some();
        let rank = (pitfall.is_none(), !is_nearly_mended, record.is_known(), record.answers);
        ranked.push((rank, (topic, pitfall.or(missing))));
    }
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.into_iter().map(|(_, wish)| wish).collect()
}

/// The pairs of twins that a round hasn't used yet.
struct Deck<'a> {
    pairs: Vec<[&'a Case; 2]>,
    dice: Dice,
}

impl<'a> Deck<'a> {
    fn new(cases: &'a [Case], seed: u64) -> Deck<'a> {
        Deck { pairs: cases.as_chunks().0.iter().map(|[a, b]| [a, b]).collect(), dice: Dice::new(seed) }
    }

    /// Removes a random pair of this topic, and returns it in random order; `None` if there is none left.
    fn draw(&mut self, topic: Topic) -> Option<[&'a Case; 2]> {
        let fitting: Vec<usize> =
            (0..self.pairs.len()).filter(|at| self.pairs[*at][0].topic == topic).collect();
        if fitting.is_empty() {
            return None;
        }
        let mut pair = self.pairs.remove(fitting[self.dice.below(fitting.len())]);
        self.dice.shuffle(&mut pair);
        Some(pair)
    }
}
