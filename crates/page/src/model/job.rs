//! Work that takes several frames. A run has at most one job, and each frame gives it one slice.

use crate::model::run::Run;
use crate::model::stage::Skip;
use crate::model::time::stop_search::WaitingPress;
use crate::raft::Time;
use crate::recording::Moment;

#[derive(Clone, Debug)]
pub enum Job {
    /// Replays the run up to this moment.
    Seek(Moment),
    Skip(Skip),
    /// Searches for the stop that a press has asked for.
    FindStop(Box<WaitingPress>),
    /// Runs the remaining lines of the open script. It waits while one of them seeks.
    Script {
        seek: Option<Moment>,
    },
}

impl Run {
    /// Returns the time to which an unfinished seek goes.
    pub fn seek_goal(&self) -> Option<Time> {
        self.seek_target().map(|target| target.at)
    }

    /// Returns whether an unfinished seek goes to a part of the run that hasn't been played yet, which can take seconds.
    pub fn is_seeking_far(&self) -> bool {
        matches!(self.job, Some(Job::Seek(_))) && self.dragged_to().is_none()
    }

    pub(crate) fn seek_target(&self) -> Option<Moment> {
        match self.job.as_ref()? {
            Job::Seek(goal) => Some(*goal),
            Job::Script { seek } => *seek,
            Job::Skip(_) | Job::FindStop(_) => None,
        }
    }

    /// Begins a seek, or with `None` ends it. A new seek ends any other job but a script.
    pub(crate) fn set_seek_goal(&mut self, goal: Option<Moment>) {
        match (&mut self.job, goal) {
            (Some(Job::Script { seek }), _) => *seek = goal,
            (Some(Job::Seek(_)), None) | (_, Some(_)) => self.job = goal.map(Job::Seek),
            (Some(Job::Skip(_) | Job::FindStop(_)) | None, None) => {}
        }
    }

    pub fn skip(&self) -> Option<Skip> {
        if let Some(Job::Skip(skip)) = self.job { Some(skip) } else { None }
    }

    /// Ends the skip that is under way, and returns it.
    pub(crate) fn take_skip(&mut self) -> Option<Skip> {
        self.skip().inspect(|_| self.job = None)
    }

    pub(crate) fn is_finding_stop(&self) -> bool {
        matches!(self.job, Some(Job::FindStop(_)))
    }

    /// Ends the search for a stop, and returns its press.
    pub(crate) fn take_waiting_press(&mut self) -> Option<Box<WaitingPress>> {
        let job = self.job.take_if(|job| matches!(job, Job::FindStop(_)));
        if let Some(Job::FindStop(press)) = job { Some(press) } else { None }
    }

    /// Returns whether the open script is running its remaining lines.
    pub fn runs_script(&self) -> bool {
        matches!(self.job, Some(Job::Script { .. }))
    }
}
