//! Takes the steps of one visit, and checks the invariants after each.

use std::panic::{AssertUnwindSafe, catch_unwind};

use super::invariants::{CHECKS, Change, Violation, check_sentences};
use super::observation::{Activity, Observation, Place};
use super::session::Session;
use super::step::{Aim, Step, Verb};

const NO_PANIC: u8 = 1;
const TRUE_SENTENCES: u8 = 14;

/// A violation of an invariant.
#[derive(Clone, Debug)]
pub struct Fault {
    invariant: u8,
    summary: String,
    pub details: String,
}

impl Fault {
    /// Returns the line that identifies the fault, such as `10: Pause during a Skip doesn't stop time`.
    pub fn title(&self) -> String {
        format!("{}: {}", self.invariant, self.summary)
    }
}

pub struct Visit {
    pub session: Session,
    pub observation: Observation,
    /// The steps so far, without those that were impossible.
    pub steps: Vec<Step>,
    /// Each fault, with the number of steps that have led to it.
    pub faults: Vec<(usize, Fault)>,
    /// Whether the page has panicked, which ends the visit.
    pub has_panicked: bool,
    /// The only invariant to check; `None` for all.
    invariant: Option<u8>,
    searched_at: Option<Place>,
}

impl Visit {
    /// Begins on the first screen.
    pub fn new(invariant: Option<u8>) -> Visit {
        let session = Session::open("", false);
        Visit {
            observation: session.observe(),
            session,
            steps: Vec::new(),
            faults: Vec::new(),
            has_panicked: false,
            invariant,
            searched_at: None,
        }
    }

    /// Takes a step, and returns what it was meant to do; `None` if it is impossible now, or if the page panics.
    pub fn take(&mut self, step: &Step) -> Option<Aim> {
        if self.has_panicked {
            return None;
        }
        self.steps.push(step.clone());
        let action = self.catch_panic(|visit| visit.take_and_check(step))?;
        if action.is_none() {
            self.steps.pop();
        }
        action
    }

    /// Checks the sentences at the end of the visit. That would take too long after every step.
    pub fn finish(&mut self) {
        if self.is_checked(TRUE_SENTENCES) && !self.has_panicked {
            self.catch_panic(|visit| visit.record(TRUE_SENTENCES, check_sentences(&visit.observation)));
        }
    }

    fn take_and_check(&mut self, step: &Step) -> Option<Aim> {
        let session_before = self.session.clone();
        let intent = self.session.take(step)?;
        let after = self.session.observe();
        let before = std::mem::replace(&mut self.observation, after);
        // A lesson knows its step only once it has loaded.
        let is_loading_there = before.activity == Activity::Loading
            && self.searched_at == Some(before.place)
            && before.place.id == self.observation.place.id;
        if intent.action == Aim::Search || is_loading_there {
            self.searched_at = Some(self.observation.place);
        }
        let is_new_tab = matches!(step.verb, Verb::Open | Verb::Embed);
        for (invariant, check) in CHECKS {
            if self.is_checked(invariant) && !is_new_tab {
                let outcome = check(&Change {
                    step,
                    intent: &intent,
                    before: &before,
                    after: &self.observation,
                    session_before: &session_before,
                    session_after: &self.session,
                    searched_at: self.searched_at,
                });
                self.record(invariant, outcome);
            }
        }
        Some(intent.action)
    }

    fn is_checked(&self, invariant: u8) -> bool {
        // Any check's own steps can make the page panic.
        self.invariant.is_none_or(|only| only == invariant || only == NO_PANIC)
    }

    fn record(&mut self, invariant: u8, outcome: Result<(), Violation>) {
        if let Err(Violation { summary, details }) = outcome {
            self.faults.push((self.steps.len(), Fault { invariant, summary, details }));
        }
    }

    fn catch_panic<T>(&mut self, work: impl FnOnce(&mut Visit) -> T) -> Option<T> {
        let panic = match catch_unwind(AssertUnwindSafe(|| work(self))) {
            Ok(outcome) => return Some(outcome),
            Err(panic) => panic,
        };
        let text =
            panic.downcast_ref::<String>().map(String::as_str).or(panic.downcast_ref::<&str>().copied());
        let details = text.unwrap_or_default().to_string();
        let summary = format!("panics: {}", details.lines().next().unwrap_or_default());
        self.has_panicked = true;
        self.record(NO_PANIC, Err(Violation { summary, details }));
        None
    }
}

/// Takes steps until the fault with this title occurs. Returns it with the steps that were taken; `None` if it doesn't occur.
pub fn reproduce(steps: &[Step], title: &str) -> Option<(Vec<Step>, Fault)> {
    let (invariant, _) = title.split_once(':').expect("a title begins with the invariant's number");
    let mut visit = Visit::new(Some(invariant.parse().unwrap()));
    let find = |visit: &Visit| {
        let (_, fault) = visit.faults.iter().find(|(_, fault)| fault.title() == title)?;
        Some((visit.steps.clone(), fault.clone()))
    };
    for step in steps {
        visit.take(step);
        if let Some(found) = find(&visit) {
            return Some(found);
        }
    }
    visit.finish();
    find(&visit)
}
