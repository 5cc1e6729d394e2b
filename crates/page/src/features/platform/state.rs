//! What the platform has, what it still lacks, and the status that the student sees.

use std::rc::Rc;

use serde::Deserialize;

use super::record::{self, Record};
use super::report::{Commit, Report, Score};
use crate::features::lessons::course::Course;
use crate::features::lessons::homework::{Status, list_statuses};
use crate::features::lessons::link::Homework;
use crate::features::lessons::state::LoadState;
use crate::lesson::code::checksum;
use crate::lesson::hand_in::{MAX_IDENTITY_CHARS, Sender};
use crate::lesson::homework::Item;
use crate::model::parameters::Parameters;

/// A message from the package's outer page.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PlatformMsg {
    /// No platform has answered.
    Absent,
    Opened(Box<Opening>),
    /// The platform has confirmed the last commits.
    Saved,
    /// The platform has refused the last commits, or may not have received them.
    Failed,
    /// The last commits weren't tried, because the tab is hidden.
    Postponed,
    /// It is time to send again whatever isn't saved.
    Retry,
}

/// The platform's values when the page loads.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Opening {
    /// The fragment of the package's homework.
    pub(super) homework: String,
    pub(super) student_id: String,
    pub(super) student_name: String,
    pub(super) credit: String,
    pub(super) score: String,
    pub(super) suspend_data: String,
    pub(super) interaction_count: String,
    /// Whether an earlier page in this frame has set these values, and the platform hasn't confirmed them.
    pub(super) is_in_doubt: bool,
}

/// The status that the student sees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Absent,
    /// The visit is a preview or a review, so nothing is sent.
    NoCredit,
    Sending,
    Unconfirmed,
    /// The platform has this score, and all codes but `left_out`.
    Saved {
        score: Score,
        left_out: usize,
    },
}

impl Standing {
    /// Returns whether the platform lacks something, so that the student needs their hand-in.
    pub fn needs_hand_in(self) -> bool {
        !matches!(self, Standing::Sending | Standing::Saved { left_out: 0, .. })
    }
}

/// The page's link to a learning platform.
#[derive(Clone, Debug, Default)]
pub struct Platform(Connection);

#[derive(Clone, Debug, Default)]
enum Connection {
    #[default]
    NoPackage,
    Absent,
    Open(Box<Session>),
}

/// One student's visit. The score of `wanted` never falls, and is at least what the platform had at the start.
#[derive(Clone, Debug)]
struct Session {
    homework: Homework,
    sender: Sender,
    has_credit: bool,
    /// The course from which `wanted` was made.
    seen: Option<Rc<Course>>,
    statuses: Vec<Status>,
    /// What the platform should have.
    wanted: Report,
    confirmed: Report,
    /// The report that awaits its answer.
    sending: Option<Report>,
    /// Whether the last attempt has ended without a confirmation, and neither time has passed nor work been done since.
    is_resting: bool,
    /// Whether the platform's page may hold values that its server lacks.
    is_in_doubt: bool,
    /// The number of interactions that the platform may have.
    interactions: usize,
}

impl Platform {
    /// Applies a message. The first one adds the platform's record to the student's progress.
    pub(super) fn apply(&mut self, course: &mut Rc<Course>, msg: PlatformMsg) {
        match (msg, &mut self.0) {
            (PlatformMsg::Absent, _) => self.0 = Connection::Absent,
            (PlatformMsg::Opened(opening), _) => {
                let session = Session::new(&opening);
                let mut elsewhere = Course::default();
                for achievement in record::read(&opening.suspend_data, &session.homework.items) {
                    elsewhere.record(achievement);
                }
                let course = Rc::make_mut(course);
                course.own_progress_mut().merge_later(&elsewhere.progress().write());
                course.set_sender(session.sender.clone());
                self.0 = Connection::Open(Box::new(session));
            }
            (_, Connection::NoPackage | Connection::Absent) => {}
            (PlatformMsg::Saved, Connection::Open(session)) => {
                if let Some(report) = session.sending.take() {
                    session.confirmed = report;
                    session.is_in_doubt = false;
                }
            }
            (msg @ (PlatformMsg::Failed | PlatformMsg::Postponed), Connection::Open(session)) => {
                session.is_resting = session.sending.take().is_some_and(|sent| sent == session.wanted);
                session.is_in_doubt |= msg == PlatformMsg::Failed;
            }
            (PlatformMsg::Retry, Connection::Open(session)) => session.is_resting = false,
        }
    }

    /// Returns the commits that bring the platform up to date with the course. Empty if none are due.
    pub(crate) fn take_commits(&mut self, course: &Rc<Course>) -> Vec<Commit> {
        let Connection::Open(session) = &mut self.0 else { return Vec::new() };
        session.look_at(course);
        session.begin_sending()
    }

    /// Returns the homework that the platform grades; `None` without a platform.
    pub fn homework(&self) -> Option<&Homework> {
        let Connection::Open(session) = &self.0 else { return None };
        Some(&session.homework)
    }

    /// Returns the status of this homework; `None` unless the homework belongs to a package.
    pub fn find_standing(&self, homework: &Homework) -> Option<Standing> {
        match &self.0 {
            Connection::NoPackage => None,
            Connection::Absent => Some(Standing::Absent),
            Connection::Open(session) => {
                (session.homework.items == homework.items).then(|| session.standing())
            }
        }
    }
}

impl Session {
    fn new(opening: &Opening) -> Session {
        let name = opening.student_name.trim();
        let identity = if name.is_empty() { &opening.student_id } else { name };
        let sender = Sender {
            identity: identity.chars().take(MAX_IDENTITY_CHARS).collect(),
            // The student is then the same sender at every computer.
            browser_mark: checksum(&[opening.student_id.as_bytes()]).into(),
        };
        let stored = Report {
            score: Score::read(&opening.score),
            record: Record { text: opening.suspend_data.clone(), ..Record::default() },
        };
        Session {
            homework: Homework::read(&opening.homework, &Parameters::parse(&opening.homework)),
            sender,
            has_credit: opening.credit != "no-credit",
            seen: None,
            statuses: Vec::new(),
            wanted: stored.clone(),
            confirmed: if opening.is_in_doubt { Report::default() } else { stored },
            sending: None,
            is_resting: false,
            is_in_doubt: opening.is_in_doubt,
            interactions: opening.interaction_count.parse().unwrap_or_default(),
        }
    }

    /// Makes the report that the platform should have, if the student's work has changed.
    fn look_at(&mut self, course: &Rc<Course>) {
        if self.seen.as_ref().is_some_and(|seen| Rc::ptr_eq(seen, course)) {
            return;
        }
        self.seen = Some(course.clone());
        // Only the index says what a lesson asks for. Drafts may use the homework's names for something else.
        let has_lessons = self.homework.items.iter().any(|item| matches!(item, Item::Lesson(_)));
        if course.has_drafts() || has_lessons && !matches!(course.index(), LoadState::Here(_)) {
            return;
        }
        let statuses = list_statuses(&self.homework, course);
        if statuses == self.statuses {
            return;
        }
        let record = Record::new(&statuses, &self.sender);
        // Without any work, a record that this release can't read stays as it is.
        if !record.text.is_empty() {
            let solved = statuses.iter().filter(|status| status.is_solved).count();
            self.wanted = Report { score: self.wanted.score.max(Score::of(solved, statuses.len())), record };
            self.is_resting = false;
        }
        self.statuses = statuses;
    }

    fn is_saved(&self) -> bool {
        self.wanted.score == self.confirmed.score && self.wanted.record.text == self.confirmed.record.text
    }

    fn begin_sending(&mut self) -> Vec<Commit> {
        let has_looked = !self.statuses.is_empty();
        if !self.has_credit || !has_looked || self.sending.is_some() || self.is_resting || self.is_saved() {
            return Vec::new();
        }
        let mut commits = Vec::new();
        if self.is_in_doubt {
            commits.push(self.wanted.to_variant(self.confirmed.score, self.interactions));
        }
        commits.push(self.wanted.to_commit(self.confirmed.score, self.interactions));
        self.interactions = self.interactions.max(self.wanted.count_responses());
        self.sending = Some(self.wanted.clone());
        commits
    }

    fn standing(&self) -> Standing {
        let score = self.confirmed.score;
        if !self.has_credit && score < Score::FULL {
            Standing::NoCredit
        } else if !self.has_credit || self.is_saved() {
            Standing::Saved { score, left_out: self.wanted.record.left_out }
        } else if self.is_in_doubt || self.is_resting {
            Standing::Unconfirmed
        } else {
            Standing::Sending
        }
    }
}
