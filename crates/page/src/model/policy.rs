//! Decides what is allowed. The same answer enables a control and admits its action.

mod current;
mod needs;
mod refusal;

use std::rc::Rc;

use needs::{LOCKS_OF_LOGS, Need, find_need, list_locks, steers_comparison};
pub use refusal::Refusal;

use crate::features::branches::state::BranchAction;
use crate::features::commands::action::{Command, UserAction};
use crate::features::demo::state::DemoAction;
use crate::features::lessons::state::LessonState;
use crate::lesson::means::parse_lines;
use crate::live::order::Order;
use crate::model::action::{Action, OpenAction, TimeAction, ToolAction};
use crate::model::layout::Tool;
use crate::recording::link::locks::{Lock, Locks};
use crate::script::Line;
use crate::sim::statement::Statement;

/// All that decides whether an action is allowed. The default allows what free play does.
///
/// It is small and cheap to compare, so the views get it as a context. It never looks at the cluster: a statement that is
/// allowed here may still be refused by the servers.
#[derive(Clone, Default, PartialEq)]
pub struct Policy {
    owner: Owner,
    locks: Locks,
    /// `None` outside tasks, and on a slide, where an action that the task forbids begins a "what if".
    limits: Option<TaskLimits>,
    origin: RunOrigin,
    /// Whether the page offers nothing but what it was opened for, as in an embed.
    is_confined: bool,
    /// Whether a comparison of two runs covers the page.
    is_comparing: bool,
}

/// Who decides how the run goes on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Owner {
    /// A puzzle or *Be a server*.
    NoRun,
    Loading(Awaited),
    #[default]
    Visitor,
    /// A script that has lines left.
    Script,
    /// A run that the page provides, such as a scenario.
    Story,
    /// A lesson or a challenge.
    Task,
    /// The present of a real cluster. `has_orders` says whether the visitor has sent it something.
    RealServers {
        has_orders: bool,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awaited {
    Lesson,
    RealServers,
}

/// Where the events of the run come from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum RunOrigin {
    #[default]
    Simulator,
    /// At the playhead, the run replays what real servers did.
    RealServers,
    /// The simulator continues what real servers did.
    BranchOfRealServers,
}

/// The lesson's state while a task is open.
#[derive(Clone)]
struct TaskLimits(Rc<LessonState>);

impl PartialEq for TaskLimits {
    fn eq(&self, other: &TaskLimits) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// How an allowed action is carried out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// At once. A statement runs as it is written.
    Now,
    /// The page chooses the client and the leader, lets the statement wait for its turn, and switches a removed server off.
    InTurn,
    ToRealServers,
    /// Both compared runs take it, instead of the run that they cover.
    ToComparison,
    /// It needs a run, so the page first returns to the visitor's own, and resolves it again there.
    AfterGoingHome,
}

impl Policy {
    /// Returns how an action is carried out, or why it isn't.
    ///
    /// # Errors
    ///
    /// The first of these that refuses it: a lock, the lack of a run, or the run's owner.
    pub fn resolve(&self, action: &Action) -> Result<Delivery, Refusal> {
        self.check_locks(list_locks(action, self.owner))?;
        if self.is_comparing && steers_comparison(action) {
            return Ok(Delivery::ToComparison);
        }
        let delivery = self.meet(find_need(action, self.owner))?;
        let meaningless_unless = |holds: bool| if holds { Ok(delivery) } else { Err(Refusal::Meaningless) };
        match action {
            Action::Command(command) => self.resolve_command(command),
            Action::Tool(ToolAction::EditLogs | ToolAction::Open(Tool::Editor)) if !self.offers_setup() => {
                Err(Refusal::FixedLogs)
            }
            Action::Branch(BranchAction::Undo) if self.owner == (Owner::RealServers { has_orders: true }) => {
                Err(Refusal::Irreversible)
            }
            Action::Time(TimeAction::SkipToDeadline(_)) => meaningless_unless(self.leaves_time_to_visitor()),
            Action::Demo(action) => {
                meaningless_unless(self.allows_editing() || *action == DemoAction::Opened)
            }
            _ => Ok(delivery),
        }
    }

    /// Resolves a parsed line as the action that it means. So `cluster 3` meets the same lock as its button.
    ///
    /// # Errors
    ///
    /// As for [`Policy::resolve`].
    pub(crate) fn resolve_line(&self, line: &Line) -> Result<Delivery, Refusal> {
        match line {
            Line::Act(statement) => return self.resolve_statement(statement),
            Line::At { line: Some(line), .. } => return self.resolve_line(line),
            Line::Cluster(_) | Line::Seed(_) | Line::Case(_) => _ = self.resolve(&OpenAction::New.into())?,
            Line::Given(_) => self.check_locks(LOCKS_OF_LOGS)?,
            Line::At { .. }
            | Line::Run(_)
            | Line::RunUntil { .. }
            | Line::Step(_)
            | Line::Saved(_)
            | Line::Expect(_)
            | Line::Help(_) => {}
        }
        self.meet(Need::SomeRun)
    }

    /// Resolves one statement of a command.
    ///
    /// # Errors
    ///
    /// As for [`Policy::resolve`].
    pub(crate) fn resolve_statement(&self, statement: &Statement) -> Result<Delivery, Refusal> {
        self.check_statement_locks(statement)?;
        if self.limits.as_ref().is_some_and(|task| !task.0.allows(statement)) {
            return Err(Refusal::Task);
        }
        match self.deliver_command()? {
            Delivery::ToRealServers if Order::of(statement).is_some() => Ok(Delivery::ToRealServers),
            // One drag can cut many links. Simulating this one would open a branch, and the rest would be cut there.
            Delivery::ToRealServers if matches!(statement, Statement::Cut(_) | Statement::Heal(_)) => {
                Err(Refusal::NoRealLink)
            }
            Delivery::ToRealServers => Ok(Delivery::Now),
            delivery => Ok(delivery),
        }
    }

    /// Checks a statement against the locks alone, which is all that applies in a comparison.
    pub(crate) fn check_statement_locks(&self, statement: &Statement) -> Result<(), Refusal> {
        // Finding the lock prints the statement, which a first visit has no code for.
        if self.locks.is_empty() {
            return Ok(());
        }
        self.locks.lock_forbidding(statement).map_or(Ok(()), |lock| Err(Refusal::Lock(lock)))
    }

    pub fn allows(&self, action: &Action) -> bool {
        self.resolve(action).is_ok()
    }

    pub fn allows_statement(&self, statement: &Statement) -> bool {
        self.resolve_statement(statement).is_ok()
    }

    pub fn allows_all(&self, statements: &[Statement]) -> bool {
        statements.iter().all(|statement| self.allows_statement(statement))
    }

    /// Returns whether all lines of a script that can be parsed are allowed.
    pub fn allows_script(&self, script: &str) -> bool {
        self.resolve_script(script).is_ok()
    }

    pub fn owner(&self) -> Owner {
        self.owner
    }

    pub fn has_run(&self) -> bool {
        self.meet(Need::ThisRun).is_ok()
    }

    /// Returns whether commands wait for their turn. They don't in a lesson, which counts every statement as an action, and
    /// for real servers, which choose the client and find the leader themselves.
    pub(crate) fn takes_turns(&self) -> bool {
        self.deliver_command() == Ok(Delivery::InTurn)
    }

    /// Returns whether the page offers to change the network, the size and the logs. An embed doesn't, and neither does a
    /// lesson, where the task decides what may be changed.
    pub fn offers_setup(&self) -> bool {
        let is_lesson = match self.owner {
            Owner::Task | Owner::Loading(Awaited::Lesson) => true,
            Owner::NoRun
            | Owner::Loading(Awaited::RealServers)
            | Owner::Visitor
            | Owner::Script
            | Owner::Story
            | Owner::RealServers { .. } => false,
        };
        !is_lesson && !self.is_confined
    }

    /// Returns whether the visitor may rewrite the run, as the editor of demos does.
    pub(crate) fn allows_editing(&self) -> bool {
        let is_theirs = match self.owner {
            Owner::Visitor | Owner::Script => true,
            Owner::NoRun | Owner::Loading(_) | Owner::Story | Owner::Task | Owner::RealServers { .. } => {
                false
            }
        };
        is_theirs && !self.is_confined && self.locks.is_empty() && self.origin == RunOrigin::Simulator
    }

    /// Returns whether the open task forbids any statement.
    pub fn has_task_limits(&self) -> bool {
        self.limits.as_ref().is_some_and(|task| task.0.has_limits())
    }

    /// Returns whether the learner is still looking for a task's solution.
    pub fn has_unsolved_task(&self) -> bool {
        self.limits.as_ref().is_some_and(|task| task.0.unsolved_task().is_some())
    }

    /// Returns whether the visitor decides how far time goes, and no lesson, article or script does.
    pub fn leaves_time_to_visitor(&self) -> bool {
        match self.owner {
            Owner::Visitor | Owner::Story | Owner::RealServers { .. } => !self.is_confined,
            Owner::NoRun | Owner::Loading(_) | Owner::Script | Owner::Task => false,
        }
    }

    fn resolve_command(&self, command: &Command) -> Result<Delivery, Refusal> {
        match command {
            Command::Pressed(statement) => return self.resolve_statement(statement),
            Command::Remedy(statements) | Command::InRealTime(statements) => {
                statements.iter().try_for_each(|statement| self.resolve_statement(statement).map(drop))?
            }
            Command::Scripted(text) | Command::InConsole(text) | Command::Offered(text) => {
                self.resolve_script(text)?
            }
            Command::Shortcut(UserAction::SetX) => {}
            Command::Shortcut(_) | Command::AddServer => self.check_locks(&[Lock::Faults])?,
            // Their statements are known only when they run, and are resolved then.
            Command::Button(_) | Command::Typed(_) | Command::Submit | Command::RunRest => {}
        }
        self.deliver_command()
    }

    fn resolve_script(&self, script: &str) -> Result<(), Refusal> {
        // Free play refuses no line, so a first visit needn't load the parser.
        let refuses_none = self.locks.is_empty() && self.limits.is_none() && self.takes_turns();
        if refuses_none { Ok(()) } else { self.resolve_each_line(script) }
    }

    fn resolve_each_line(&self, script: &str) -> Result<(), Refusal> {
        parse_lines(script).try_for_each(|line| self.resolve_line(&line).map(drop))
    }

    fn deliver_command(&self) -> Result<Delivery, Refusal> {
        match self.owner {
            Owner::NoRun | Owner::Loading(_) => self.meet(Need::SomeRun),
            Owner::RealServers { .. } => Ok(Delivery::ToRealServers),
            Owner::Task => Ok(Delivery::Now),
            Owner::Visitor | Owner::Script | Owner::Story => match self.origin {
                RunOrigin::Simulator | RunOrigin::BranchOfRealServers => Ok(Delivery::InTurn),
                RunOrigin::RealServers => Ok(Delivery::Now),
            },
        }
    }

    fn meet(&self, need: Need) -> Result<Delivery, Refusal> {
        match self.owner {
            Owner::NoRun => match need {
                Need::Nothing | Need::Content => Ok(Delivery::Now),
                Need::Field | Need::SomeRun => Ok(Delivery::AfterGoingHome),
                Need::ThisRun => Err(Refusal::Meaningless),
            },
            Owner::Loading(awaited) => match need {
                Need::Nothing | Need::Field => Ok(Delivery::Now),
                Need::Content | Need::SomeRun => Err(Refusal::Loading(awaited)),
                Need::ThisRun => Err(Refusal::Meaningless),
            },
            Owner::Visitor | Owner::Script | Owner::Story | Owner::Task | Owner::RealServers { .. } => {
                Ok(Delivery::Now)
            }
        }
    }

    fn check_locks(&self, locks: &[Lock]) -> Result<(), Refusal> {
        locks.iter().find(|lock| self.locks.has(**lock)).map_or(Ok(()), |lock| Err(Refusal::Lock(*lock)))
    }
}
