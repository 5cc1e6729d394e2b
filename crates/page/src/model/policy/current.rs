//! Works out the policy of the open place.

use super::{Awaited, Owner, Policy, RunOrigin, TaskLimits};
use crate::model::activity::{Role, Story};
use crate::model::page::{ActivityRef, Page};

impl Page<'_> {
    pub fn policy(&self) -> Policy {
        let task = self.lesson().filter(|lesson| lesson.task().is_some() && self.behaviour().enforces_task());
        Policy {
            owner: find_owner(self),
            locks: self.visitor.locks,
            limits: task.cloned().map(TaskLimits),
            origin: match self.run().map(|run| run.timeline.player()) {
                Some(player) if player.checked().cluster.is_replay() => RunOrigin::RealServers,
                Some(player) if player.recording().is_real() => RunOrigin::BranchOfRealServers,
                Some(_) | None => RunOrigin::Simulator,
            },
            is_confined: !self.surface.offers_detours(),
            is_comparing: self.comparison_shown().is_some(),
        }
    }
}

fn find_owner(page: &Page) -> Owner {
    let (run, role) = match page.activity {
        ActivityRef::Run(run, role) => (run, role),
        ActivityRef::Loading(_) => return Owner::Loading(Awaited::Lesson),
        ActivityRef::Connecting => return Owner::Loading(Awaited::RealServers),
        ActivityRef::Puzzle(_) | ActivityRef::Practice(_) | ActivityRef::Rule(_) => return Owner::NoRun,
    };
    let has_lines_left = run.script.as_ref().is_some_and(|script| script.next().is_some());
    match role {
        Role::Lesson(_) => Owner::Task,
        Role::Live if run.timeline.is_live() => Owner::RealServers {
            has_orders: page.services.live.as_ref().is_some_and(|live| live.has_orders()),
        },
        Role::FreePlay | Role::Story(Story::Demo) if has_lines_left => Owner::Script,
        Role::Story(Story::Demo) if page.is_run_of_figure_2() => Owner::Story,
        Role::FreePlay | Role::Live | Role::Story(Story::Demo) => Owner::Visitor,
        Role::Story(Story::Scenario(_) | Story::Situation(_) | Story::Mistake(_) | Story::Solution) => {
            Owner::Story
        }
    }
}
