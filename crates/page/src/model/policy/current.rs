//! Works out the policy of the open place.

use super::{Awaited, Owner, Policy, RunOrigin, TaskLimits};
use crate::model::Model;
use crate::model::activity::{Activity, Story};
use crate::model::live::Tracking;

impl Model {
    pub fn policy(&self) -> Policy {
        let has_task = self.lesson.is_staged() && self.lesson.task().is_some() && !self.screen.present;
        let player = &self.run.player;
        Policy {
            owner: find_owner(self),
            locks: self.locks,
            limits: has_task.then(|| TaskLimits(self.lesson.clone())),
            origin: match (player.checked().cluster.is_replay(), player.recording().is_real()) {
                (true, _) => RunOrigin::RealServers,
                (false, true) => RunOrigin::BranchOfRealServers,
                (false, false) => RunOrigin::Simulator,
            },
            is_embedded: self.screen.embedded,
            is_comparing: self.comparison_shown().is_some(),
        }
    }
}

fn find_owner(model: &Model) -> Owner {
    let has_lines_left = model.run.script.as_ref().is_some_and(|script| script.next().is_some());
    match model.activity() {
        Activity::Puzzles | Activity::Decide => Owner::NoRun,
        Activity::Course if model.lesson.lesson.is_none() && model.lesson.sheet.is_none() => {
            Owner::Loading(Awaited::Lesson)
        }
        Activity::Course => Owner::Task,
        Activity::Live if model.run.tracking == Tracking::Soon || !model.run.player.recording().is_real() => {
            Owner::Loading(Awaited::RealServers)
        }
        Activity::Live if model.is_live() => {
            Owner::RealServers { has_orders: model.live.as_ref().is_some_and(|live| !live.answer.is_empty()) }
        }
        Activity::FreePlay | Activity::Story(Story::Demo) if has_lines_left => Owner::Script,
        Activity::Story(Story::Demo) if model.is_run_of_figure_2() => Owner::Story,
        Activity::FreePlay | Activity::Live | Activity::Story(Story::Demo) => Owner::Visitor,
        Activity::Story(Story::Scenario(_) | Story::Situation(_) | Story::Mistake(_) | Story::Solution) => {
            Owner::Story
        }
    }
}
