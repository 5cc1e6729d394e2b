//! What a learner has shown so far: the topics that they know, and their recent mix-ups.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::topic::{Skill, Topic};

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
    /// The latest answers since the topic was last known, newest first. A wrong answer is `Some`.
    pub recent: [Option<bool>; Record::MAX_RECENT],
}

impl Record {
    /// The number of right answers in a row that make a topic known, if they include a yes and a no.
    pub const STREAK: u32 = 4;
    /// The number of answers after which a mistake no longer counts.
    pub(crate) const MAX_RECENT: usize = 10;

    pub fn add(&mut self, answer: bool, is_right: bool) {
        self.answers = self.answers.saturating_add(1);
        self.recent.rotate_right(1);
        self.recent[0] = (!is_right).then_some(answer);
        match (is_right, answer) {
            (true, true) => self.right_yes = self.right_yes.saturating_add(1),
            (true, false) => self.right_no = self.right_no.saturating_add(1),
            (false, _) => *self = Record { right_yes: 0, right_no: 0, mistake: Some(answer), ..*self },
        }
        if self.is_known() {
            self.mistake = None;
            self.recent.fill(None);
        }
    }

    /// Counts a right yes or no whose value was wrong. The streak ends, but the answer shows no particular belief.
    pub fn add_wrong_value(&mut self) {
        self.answers = self.answers.saturating_add(1);
        self.right_yes = 0;
        self.right_no = 0;
    }

    /// Returns the record with no recent mistake but the last, which is all that earlier releases stored.
    pub fn with_last_mistake_only(mut self) -> Record {
        let age = self.right_yes.saturating_add(self.right_no) as usize;
        self.recent.fill(None);
        self.recent[age.min(Record::MAX_RECENT - 1)] = self.mistake;
        self
    }

    /// Returns how far the topic is learned, from zero to [`Record::STREAK`].
    pub fn level(self) -> u32 {
        let has_both = self.right_yes > 0 && self.right_no > 0;
        self.right_yes.saturating_add(self.right_no).min(Record::STREAK - u32::from(!has_both))
    }

    pub fn is_known(self) -> bool {
        self.level() == Record::STREAK
    }

    /// Returns whether this answer was given rightly since the last mistake.
    pub(super) fn has_right(self, answer: bool) -> bool {
        if answer { self.right_yes > 0 } else { self.right_no > 0 }
    }
}

/// A mistaken belief, and the evidence for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MixUp {
    /// The topic and the wrong answer in which it showed most often.
    pub topic: Topic,
    pub answer: bool,
    /// The number of recent wrong answers that it explains, in any topic.
    pub count: usize,
}

impl MixUp {
    /// The number of wrong answers from which on a learner is said to hold the belief. One may be a slip.
    const MIN_EVIDENCE: usize = 2;

    /// Returns a key that is equal for the wrong answers that come from the same belief.
    pub fn belief(self) -> (Topic, bool) {
        match (self.topic, self.answer) {
            (Topic::LeaderTerm, true) => (Topic::CandidateTerm, true),
            (Topic::LastTerm, false) => (Topic::LastTerm, true),
            (Topic::VoteTerm | Topic::RepeatedVote, false) => (Topic::VoteMajority, false),
            (Topic::LeaderTerm, false) => (Topic::PreviousTerm, false),
            (Topic::Tail, false) => (Topic::Conflict, false),
            (Topic::DiskVote, true) => (Topic::DiskTerm, true),
            (topic, false) if topic.skill() == Skill::Reply => (Topic::ReplyReach, false),
            own => own,
        }
    }
}

/// A learner's records. A topic that was never answered has none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mastery(pub BTreeMap<Topic, Record>);

impl Mastery {
    pub fn of(&self, topic: Topic) -> Record {
        self.0.get(&topic).copied().unwrap_or_default()
    }

    /// Returns the numbers of right answers that count towards knowing these topics, and that are needed.
    pub fn count_right_answers(&self, topics: &[Topic]) -> (u32, u32) {
        (topics.iter().map(|topic| self.of(*topic).level()).sum(), topics.len() as u32 * Record::STREAK)
    }

    /// Returns the mix-ups in these topics that have shown more than once lately, the most frequent first.
    pub fn diagnose(&self, topics: &[Topic]) -> Vec<MixUp> {
        let mut mix_ups = self.list_mix_ups(topics);
        mix_ups.retain(|it| it.count >= MixUp::MIN_EVIDENCE);
        mix_ups
    }

    /// Returns the recent mix-ups in these topics, with single slips, the most frequent first.
    pub(super) fn list_mix_ups(&self, topics: &[Topic]) -> Vec<MixUp> {
        let mut mistakes = Vec::new();
        for &topic in topics {
            for answer in [true, false] {
                let count = self.of(topic).recent.iter().filter(|given| **given == Some(answer)).count();
                mistakes.extend((count > 0).then_some(MixUp { topic, answer, count }));
            }
        }
        // In a tie, the mistake that has had fewer answers after it comes first.
        let rank = |it: &MixUp| {
            (Reverse(it.count), self.of(it.topic).recent.iter().position(|given| *given == Some(it.answer)))
        };
        mistakes.sort_by_key(rank);
        let mut mix_ups: Vec<MixUp> = Vec::new();
        for mistake in mistakes {
            match mix_ups.iter_mut().find(|it| it.belief() == mistake.belief()) {
                Some(same) => same.count += mistake.count,
                None => mix_ups.push(mistake),
            }
        }
        mix_ups.sort_by_key(rank);
        mix_ups
    }

    /// Returns the skill of the most frequent recent mistake, or else of the topic that was asked least; `None` if all
    /// are known.
    pub fn weakest_skill(&self) -> Option<Skill> {
        let mixed_up = self.list_mix_ups(&Topic::ALL).first().map(|it| it.topic);
        let unknown = Topic::ALL.into_iter().filter(|topic| !self.of(*topic).is_known());
        mixed_up.or(unknown.min_by_key(|topic| self.of(*topic).answers)).map(Topic::skill)
    }
}
