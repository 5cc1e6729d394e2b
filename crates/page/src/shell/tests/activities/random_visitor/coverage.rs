//! Counts what the visits have reached, so that the visitor can't lose a part of the page unnoticed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use super::observation::{Activity, Observation, Surface};
use super::step::Aim;
use crate::recording::link::locks::Lock;

#[derive(Default)]
pub struct Coverage {
    /// How often each action was taken in each activity.
    pairs: BTreeMap<(Activity, Aim), usize>,
    surfaces: BTreeSet<Surface>,
    locks: BTreeSet<&'static str>,
}

/// Returns whether the long run must take an action in an activity. The other pairs are impossible, or too rare to count on.
fn is_expected(activity: Activity, action: Aim) -> bool {
    let is_brief = matches!(activity, Activity::Script | Activity::Puzzle | Activity::Practice);
    match action {
        Aim::Skip | Aim::Queue => activity == Activity::FreePlay,
        Aim::Branch => matches!(activity, Activity::FreePlay | Activity::Story),
        Aim::Leave => !matches!(activity, Activity::FreePlay | Activity::Script | Activity::Live),
        Aim::Seek => !matches!(activity, Activity::Puzzle | Activity::Practice),
        Aim::Search | Aim::Mistake => !is_brief && activity != Activity::Loading,
        // Without a run, the page has no command field.
        Aim::Command => activity != Activity::Loading,
        Aim::Open | Aim::Proceed | Aim::Look | Aim::Wait => true,
        _ => !is_brief,
    }
}

impl Coverage {
    pub fn count(&mut self, page: &Observation, action: Aim) {
        *self.pairs.entry((page.activity, action)).or_default() += 1;
        self.surfaces.insert(page.surface);
        self.locks.extend(Lock::ALL.into_iter().filter(|lock| page.locks.has(*lock)).map(Lock::name));
    }

    /// Returns the activities, actions, surfaces and locks that no visit has reached.
    fn list_unvisited(&self) -> Vec<String> {
        let mut unvisited = Vec::new();
        for activity in Activity::ALL {
            if !self.pairs.keys().any(|pair| pair.0 == activity) {
                unvisited.push(format!("{activity:?}"));
            }
        }
        for action in Aim::ALL {
            if !self.pairs.keys().any(|pair| pair.1 == action) {
                unvisited.push(format!("{action:?}"));
            }
        }
        let surfaces = [Surface::Page, Surface::Presenter, Surface::Embed];
        unvisited
            .extend(surfaces.iter().filter(|it| !self.surfaces.contains(*it)).map(|it| format!("{it:?}")));
        let locks = Lock::ALL.map(Lock::name);
        unvisited.extend(locks.into_iter().filter(|it| !self.locks.contains(it)).map(String::from));
        unvisited
    }

    /// Like [`Coverage::list_unvisited`], with each expected pair of activity and action that no visit has reached.
    pub fn list_gaps(&self) -> Vec<String> {
        let mut missing = self.list_unvisited();
        for activity in Activity::ALL {
            for action in Aim::ALL {
                if is_expected(activity, action) && !self.pairs.contains_key(&(activity, action)) {
                    missing.push(format!("{action:?} in {activity:?}"));
                }
            }
        }
        missing
    }
}

/// Prints the counts as a table.
impl fmt::Display for Coverage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:12}", "")?;
        for activity in Activity::ALL {
            write!(f, "{:>9}", format!("{activity:?}"))?;
        }
        for action in Aim::ALL {
            write!(f, "\n{:12}", format!("{action:?}"))?;
            for activity in Activity::ALL {
                write!(f, "{:9}", self.pairs.get(&(activity, action)).unwrap_or(&0))?;
            }
        }
        Ok(())
    }
}
