//! A student's score and record, as values of SCORM 1.2's data model.

use std::fmt::{self, Display};

use serde::Serialize;

use super::record::{PADDING, Record};

/// The standard's limit for the response of an interaction.
const MAX_RESPONSE_CHARS: usize = 255;
/// The number of responses that the longest record needs.
const MAX_RESPONSES: usize = 17;

/// A score from 0 to 100, in hundredths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Score(u16);

impl Score {
    pub(super) const FULL: Score = Score(10_000);

    pub(super) fn of(solved: usize, all: usize) -> Score {
        Score::from_points(100.0 * solved as f64 / all.max(1) as f64)
    }

    /// Reads the platform's score. Anything but a number counts as 0.
    pub(super) fn read(text: &str) -> Score {
        Score::from_points(text.trim().parse().unwrap_or_default())
    }

    fn from_points(points: f64) -> Score {
        Score((points * 100.0).round() as u16).min(Score::FULL)
    }
}

impl Display for Score {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self.0 % 100 {
            0 => write!(out, "{}", self.0 / 100),
            hundredths => write!(out, "{}.{hundredths:02}", self.0 / 100),
        }
    }
}

/// The elements and values that the outer page sets before it calls `LMSCommit`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Commit {
    pub(super) required: Vec<(String, String)>,
    /// The elements that a platform need not have.
    pub(super) optional: Vec<(String, String)>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Report {
    pub score: Score,
    pub record: Record,
}

impl Report {
    /// Returns the values for a platform that has confirmed this score, and has this number of interactions.
    ///
    /// The interactions repeat the hand-in, because only they are in a report of the whole class.
    pub fn to_commit(&self, confirmed: Score, interactions: usize) -> Commit {
        let mut commit = Commit::default();
        commit.required.push(("cmi.suspend_data".into(), self.record.text.clone()));
        if self.score > confirmed {
            let status = if self.score == Score::FULL { "completed" } else { "incomplete" };
            commit.required.push(("cmi.core.score.raw".into(), self.score.to_string()));
            commit.required.push(("cmi.core.lesson_status".into(), status.into()));
            commit.optional.push(("cmi.core.score.min".into(), "0".into()));
            commit.optional.push(("cmi.core.score.max".into(), "100".into()));
        }
        let mut rest = self.record.hand_in.as_str();
        // An interaction can't be removed, so one that is no longer needed is emptied.
        for number in 0..self.count_responses().max(interactions.min(MAX_RESPONSES)) {
            let response;
            (response, rest) = rest.split_at(rest.len().min(MAX_RESPONSE_CHARS));
            let id = format!("hand-in-{number}");
            for (field, value) in [("id", id.as_str()), ("type", "fill-in"), ("student_response", response)] {
                commit.optional.push((format!("cmi.interactions.{number}.{field}"), value.into()));
            }
        }
        commit
    }

    /// Returns a commit in which each value that matters is slightly different, with no less than the confirmed score.
    ///
    /// Moodle sends only values that have changed since the last commit, even if that commit has failed. After a failure, it
    /// therefore needs this commit before the real one.
    pub fn to_variant(&self, confirmed: Score, interactions: usize) -> Commit {
        let mut variant = self.clone();
        variant.score = Score(self.score.0.saturating_sub(1));
        variant.record.text += PADDING;
        let mut commit = variant.to_commit(confirmed, interactions);
        commit.optional.retain(|(element, _)| !element.ends_with(".type"));
        commit.optional.iter_mut().for_each(|(_, value)| value.make_ascii_uppercase());
        commit
    }

    pub fn count_responses(&self) -> usize {
        self.record.hand_in.len().div_ceil(MAX_RESPONSE_CHARS)
    }
}
