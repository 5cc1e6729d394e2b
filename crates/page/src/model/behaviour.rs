//! Decides how the page behaves in each activity and on each surface. The policy says whether an action may happen, and
//! this module says what happens.
//!
//! Handlers and views ask for a behaviour, and not for the mode: `surface.uses_storage()`, or `page.behaviour().saves_run()`
//! if the activity matters too. Each answer is a `match` without a wildcard, so a new activity or surface doesn't compile until
//! it has all its answers.

mod surface;

use Kind::{
    Demo, Exercise, FreePlay, LoadingLesson, OtherStory, RealServers, Scenario, Step, WhatIfInLesson,
};
use Mode::{Desk, Embed, ProjectedEmbed, Projector};

use crate::model::activity::{Role, Story};
use crate::model::page::{ActivityRef, Page};
use crate::model::surface::Surface;
use crate::timeline::playback::Pause;

/// An activity on a surface.
#[derive(Clone, Copy)]
pub struct Behaviour {
    activity: Kind,
    mode: Mode,
}

#[derive(Clone, Copy)]
enum Kind {
    FreePlay,
    Demo,
    Scenario,
    /// A situation, the mistake in a case, or a student's solution.
    OtherStory,
    /// A lesson's step or a challenge.
    Step,
    /// A step whose run the learner has taken over.
    WhatIfInLesson,
    LoadingLesson,
    RealServers,
    /// A log puzzle, a case of *Be a server*, or a rule to write.
    Exercise,
}

#[derive(Clone, Copy)]
enum Mode {
    Desk,
    /// The presenter view.
    Projector,
    /// A frame in an article.
    Embed,
    /// A frame in somebody's slides. *Share* can make a link with both options.
    ProjectedEmbed,
}

/// When a run's captions narrate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Captions {
    Always,
    /// If one of its branches has captions.
    OfAnyBranch,
    /// If the open branch has captions, and is simulated.
    OfOpenBranch,
    Never,
}

impl Role {
    pub fn behaviour(&self, surface: &Surface) -> Behaviour {
        let activity = match self {
            Role::FreePlay => Kind::FreePlay,
            Role::Story(Story::Demo) => Kind::Demo,
            Role::Story(Story::Scenario(_)) => Kind::Scenario,
            Role::Story(Story::Situation(_) | Story::Mistake(_) | Story::Solution) => Kind::OtherStory,
            Role::Lesson(_) if self.is_staged() => Kind::Step,
            Role::Lesson(_) if self.is_away() => Kind::WhatIfInLesson,
            Role::Lesson(_) => Kind::LoadingLesson,
            Role::Live => Kind::RealServers,
        };
        Behaviour { activity, mode: surface.mode() }
    }
}

impl Page<'_> {
    pub fn behaviour(&self) -> Behaviour {
        let activity = match self.activity {
            ActivityRef::Run(_, role) => return role.behaviour(self.surface),
            ActivityRef::Loading(_) => Kind::LoadingLesson,
            ActivityRef::Connecting => Kind::RealServers,
            ActivityRef::Puzzle(_) | ActivityRef::Practice(_) | ActivityRef::Rule(_) => Kind::Exercise,
        };
        Behaviour { activity, mode: self.surface.mode() }
    }
}

impl Behaviour {
    pub fn captions(self) -> Captions {
        match (self.activity, self.mode) {
            (Scenario | OtherStory, _) => Captions::Always,
            (Demo, _) => Captions::OfAnyBranch,
            (FreePlay, Projector | ProjectedEmbed) => Captions::OfOpenBranch,
            (FreePlay, Desk | Embed)
            | (Step | WhatIfInLesson | LoadingLesson | RealServers | Exercise, _) => Captions::Never,
        }
    }

    /// Returns whether a command at the end of a demo or of a lecture's item extends that run. Otherwise the command forks.
    pub fn extends_prepared_run(self) -> bool {
        match (self.activity, self.mode) {
            (FreePlay | Demo, Desk | Embed) => true,
            (FreePlay | Demo, Projector | ProjectedEmbed)
            | (Scenario | OtherStory | Step | WhatIfInLesson | LoadingLesson | RealServers | Exercise, _) => {
                false
            }
        }
    }

    /// Returns whether playback resumes after a command. A lesson controls playback itself.
    pub fn resumes_after_command(self) -> bool {
        match self.activity {
            FreePlay | Demo | Scenario | OtherStory | RealServers => true,
            Step | WhatIfInLesson | LoadingLesson | Exercise => false,
        }
    }

    /// Returns how playback pauses at a caption; `None` if it goes on.
    pub fn pause_at_caption(self, is_last: bool) -> Option<Pause> {
        match (self.activity, self.mode) {
            (_, Projector | ProjectedEmbed) => Some(Pause::Chosen),
            (Scenario, Desk) => Some(Pause::Waiting),
            (Scenario, Embed) => None,
            (
                FreePlay | Demo | OtherStory | Step | WhatIfInLesson | LoadingLesson | RealServers | Exercise,
                Desk | Embed,
            ) => is_last.then_some(Pause::Chosen),
        }
    }

    /// Returns whether a task refuses what it forbids. In front of a class, such a command begins a "what if" instead.
    pub fn enforces_task(self) -> bool {
        match (self.activity, self.mode) {
            (Step, Desk | Embed) => true,
            (Step, Projector | ProjectedEmbed)
            | (
                FreePlay | Demo | Scenario | OtherStory | WhatIfInLesson | LoadingLesson | RealServers
                | Exercise,
                _,
            ) => false,
        }
    }

    /// Returns whether the run is saved once the visitor has changed it.
    pub fn saves_run(self) -> bool {
        match self.activity {
            FreePlay | Demo | Scenario | OtherStory | WhatIfInLesson | RealServers => true,
            Step | LoadingLesson | Exercise => false,
        }
    }

    /// Returns whether the next visit begins with the run, once it is saved.
    pub fn reopens_run(self) -> bool {
        match self.activity {
            FreePlay | Demo | RealServers => true,
            Scenario | OtherStory | Step | WhatIfInLesson | LoadingLesson | Exercise => false,
        }
    }

    /// Returns whether *Share* first offers the link to the activity, and not the link to its run.
    pub fn shares_activity(self) -> bool {
        match self.activity {
            Step | Exercise => true,
            FreePlay | Demo | Scenario | OtherStory | WhatIfInLesson | LoadingLesson | RealServers => false,
        }
    }
}
