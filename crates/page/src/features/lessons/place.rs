//! The state of the open step or challenge.

use std::collections::BTreeSet;

use crate::lesson::Grade;
use crate::raft::rules::Rule;
use crate::raft::{ServerId, Time};
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Statement};

/// The open step, and what the learner has done in it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepState {
    /// The step, from 0.
    pub step: usize,
    /// Whether the step's playback has finished.
    pub shown: bool,
    /// The position at which that playback ends; `None` until the step's run has loaded.
    pub end: Option<(Time, u32)>,
    /// The text of the latest note at which playback paused.
    pub remark: Option<String>,
    /// Whether the step's playback has a note that wasn't shown yet.
    pub has_more_notes: bool,
    pub answer: AnswerState,
    /// The text typed as a numeric answer.
    pub typed: Option<String>,
    /// The server that was pressed as the answer.
    pub pressed_server: Option<ServerId>,
    /// The servers that can be picked.
    pub servers: Vec<ServerId>,
    /// The servers picked as the answer, or `None` if the learner hasn't begun to pick.
    pub picked: Option<BTreeSet<ServerId>>,
    /// The indexes of the goals that didn't hold when time last stopped after an action.
    pub unmet_goals: Vec<usize>,
    /// What the panel says about the run as it is now.
    pub outlook: Outlook,
    /// Whether a phone shows the logs in full, because the step needs them or the learner has unfolded them.
    pub shows_logs: bool,
    pub subject: Subject,
    /// What the step before assumed when the learner left it; `None` until this step's run has loaded.
    pub earlier: Option<Assumptions>,
    /// Whether the step leaves the run of the step before, or what the learner has made of that run.
    pub begins_new_run: bool,
    /// How many hints are shown.
    pub hints: usize,
    pub solution: SolutionState,
    /// Whether the answer or the solution was shown before the step began again. Repeating it then doesn't count.
    pub was_revealed: bool,
    /// How many actions were taken.
    pub actions: usize,
    /// Once the goal is reached: the grade and a challenge's code, or why the attempt doesn't count.
    pub reached: Option<Result<(Grade, Option<String>), String>>,
    /// Whether the learner has left the step's run for one of their own.
    pub away: bool,
    /// The position in the step's run at which the learner left it; `None` for the step's end.
    pub left_at: Option<(Time, u32)>,
    /// The number of recorded statements before the learner's first action.
    pub setup_statement_count: usize,
    /// The revision of the run in which the goal was last reached.
    pub goal_reached_revision: u32,
    /// Whether a presenter has switched the prose, which most slides begin without.
    pub is_prose_switched: bool,
    pub explanation: Explanation,
    /// Whether a presenter has taken over the step's run.
    pub is_improvised: bool,
    /// Whether the result code was copied, in words. It is empty until the browser has answered, and `None` before a press.
    pub copy_status: Option<&'static str>,
}

/// What a step or a story is about. The default is the ring.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Subject {
    /// Whether the author has named the subject, so that a slide derives none.
    pub is_named: bool,
    /// Whether the author has named the ring.
    pub has_ring: bool,
    /// Whether the logs get more room than the ring.
    pub has_logs: bool,
    pub has_data: bool,
    /// Whether a story needs the entries' terms, or the paper's words. A lesson chooses its words itself.
    pub has_terms: bool,
    pub has_paper_words: bool,
    /// Whether the followers' rows have the letters of Figure 7.
    pub has_letters: bool,
    /// Whether a story shows the clients' chart in the ring's place.
    pub has_chart: bool,
}

/// What a slide shows after its exercise. Each part is a stop for the clicker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Explanation {
    #[default]
    Hidden,
    /// The reason for the answer, in the question's place.
    Reason,
    /// The reason, and *Inside* for the server that the step looks into.
    CloseUp,
    /// What to take home from a plan, after its last goal.
    Summary,
}

/// The settings of a run, and the rules that are off in it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Assumptions {
    pub settings: Vec<Setting>,
    pub broken_rules: Vec<Rule>,
}

/// What a task's card says about the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outlook {
    /// Why the goal can no longer be reached, or `None` if it may still be reached.
    pub dead_end: Option<String>,
    pub controls: Vec<TaskControl>,
    /// All settings in force, which the task's slider shows.
    pub settings: Vec<Setting>,
    /// Whether disk writes take time, so that it matters when they finish.
    pub has_slow_writes: bool,
    /// The client that sends typed commands, or `None` outside a task.
    pub client: Option<ClientId>,
    pub is_clock_off: bool,
}

/// A button in a task's box, for one kind of action.
#[derive(Clone, Debug, PartialEq)]
pub struct TaskControl {
    pub label: String,
    /// The servers or messages that the learner chooses from, each with its statements. A button that acts at once has
    /// one target without a name. Empty if the action is impossible now.
    pub targets: Vec<(String, Vec<Statement>)>,
}

/// An answer as the learner gave it.
#[derive(Clone, Debug)]
pub struct GivenAnswer {
    choice: Option<usize>,
    typed: Option<String>,
    pressed_server: Option<ServerId>,
    picked: Option<BTreeSet<ServerId>>,
}

impl StepState {
    /// Returns the state in which the step begins again.
    pub(super) fn restarted(&mut self) -> StepState {
        StepState {
            step: self.step,
            earlier: self.earlier.take(),
            was_revealed: self.is_helped() || self.answer != AnswerState::Open,
            ..StepState::default()
        }
    }

    /// Returns whether the learner has seen the answer or the solution since they came to the step, before finding it.
    pub fn is_helped(&self) -> bool {
        self.was_revealed || self.solution != SolutionState::Closed
    }

    /// Returns the answer, once its outcome has been shown.
    pub(super) fn find_given_answer(&self) -> Option<GivenAnswer> {
        let AnswerState::Told(choice, _) = self.answer else { return None };
        let StepState { typed, pressed_server, picked, .. } = self.clone();
        Some(GivenAnswer { choice, typed, pressed_server, picked })
    }

    /// Shows an earlier answer again. It has been judged already.
    pub(super) fn repeat_answer(&mut self, answer: GivenAnswer) {
        self.answer = AnswerState::Given(answer.choice);
        self.typed = answer.typed;
        self.pressed_server = answer.pressed_server;
        self.picked = answer.picked;
        self.was_revealed = true;
    }

    /// Returns whether the learner answered with a server or a number, rather than by pressing a choice.
    pub(crate) fn is_answered_freely(&self) -> bool {
        self.typed.is_some() || self.pressed_server.is_some() || self.picked.is_some()
    }
}

/// The state of a question.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum AnswerState {
    /// Not answered yet.
    #[default]
    Open,
    /// The outcome is being played. Holds the chosen option, or `None` if the learner chose none.
    Given(Option<usize>),
    /// The outcome has been shown. Holds the chosen option, and for each option whether it came true.
    Told(Option<usize>, Vec<bool>),
}

/// How much of the solution the learner has seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum SolutionState {
    #[default]
    Closed,
    /// The solution's script is shown.
    Open,
    /// The solution's script has been run on the cluster.
    Played,
}
