//! What each action needs, and which locks forbid it. A new action or a new lock gets its line here.

use super::{Awaited, Owner};
use crate::features::commands::action::{Command, FieldAction};
use crate::features::commands::console::edit::Edit;
use crate::features::compare::state::WhatIfAction;
use crate::features::events::state::EventListAction;
use crate::features::lessons::state::LessonAction;
use crate::features::log_editor::state::LogEditorAction;
use crate::features::puzzles::state::PuzzleAction;
use crate::features::rules::state::SearchAction;
use crate::features::runs::state::RunsAction;
use crate::features::story::action::StoryAction;
use crate::model::action::{Action, OpenAction, SeekAction, TimeAction, ToolAction};
use crate::model::layout::Tool;
use crate::model::panes::Pane;
use crate::model::screen::Dialog;
use crate::recording::link::locks::Lock;

/// What an action needs of the open activity.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Need {
    Nothing,
    /// A run, or a puzzle, but nothing that is still loading.
    Content,
    /// The command field, which can be written in while its run loads.
    Field,
    /// The run that is on screen.
    ThisRun,
    /// Any run.
    SomeRun,
}

pub(super) fn find_need(action: &Action, owner: Owner) -> Need {
    match action {
        Action::Command(_)
        | Action::Tool(
            ToolAction::Open(_)
            | ToolAction::OpenSection(_)
            | ToolAction::Toggle(_)
            | ToolAction::Explain
            | ToolAction::EditLogs,
        )
        | Action::Show(Dialog::NewRun | Dialog::Branches | Dialog::Health)
        | Action::Events(EventListAction::Write)
        | Action::Search(SearchAction::Begin(_)) => Need::SomeRun,
        Action::Queue(_)
        | Action::Seek(_)
        | Action::Time(_)
        | Action::Story(_)
        | Action::Branch(_)
        | Action::History(_)
        | Action::Chart(_)
        | Action::Select(_)
        | Action::Ring(_)
        | Action::Edit(Edit::Copy | Edit::Clear)
        | Action::Tool(ToolAction::Fold | ToolAction::ReadKey(_) | ToolAction::CompareReads)
        | Action::Events(_)
        | Action::Explain(_)
        | Action::Inside(_)
        | Action::Compare(_)
        | Action::WhatIf(_)
        | Action::Demo(_)
        | Action::Script(_)
        | Action::Download(_)
        | Action::Show(Dialog::Picture)
        | Action::Open(OpenAction::RepairByEntry | OpenAction::FromSurvivor)
        | Action::Runs(
            RunsAction::Name(_)
            | RunsAction::SaveAs
            | RunsAction::Export
            | RunsAction::ExportTrace(_)
            | RunsAction::ExportHistory,
        ) => Need::ThisRun,
        Action::Edit(_) | Action::Field(_) => Need::Field,
        // A lecture's clicker must get past a lesson that doesn't load.
        Action::GoToStop(_) if owner == Owner::Loading(Awaited::RealServers) => Need::ThisRun,
        // A puzzle has a table to edit, and a link of its own.
        Action::LogEditor(_) | Action::Share(_) => Need::Content,
        Action::Lesson(action) => describe_lesson_action(action).0,
        Action::GoToStop(_)
        | Action::Tool(ToolAction::Close)
        | Action::Live(_)
        | Action::Open(_)
        | Action::Leave(_)
        | Action::Runs(_)
        | Action::Search(_)
        | Action::Lecture(_)
        | Action::Marks(_)
        | Action::HandIn(_)
        | Action::Puzzle(_)
        | Action::Practice(_)
        | Action::Rule(_)
        | Action::Palette(_)
        | Action::Show(_)
        | Action::Escape
        | Action::Page(_) => Need::Nothing,
    }
}

/// Returns the locks that forbid an action, apart from those that forbid its statements.
///
/// No action has a default. A group is named as a whole only while the same locks apply to all its members.
pub(super) fn list_locks(action: &Action, owner: Owner) -> &'static [Lock] {
    match action {
        Action::Open(_)
        | Action::Show(Dialog::NewRun)
        | Action::Search(SearchAction::Begin(_) | SearchAction::Take) => &[Lock::Settings],
        // A puzzle's table isn't the run, until a run starts from it.
        Action::LogEditor(edit) if owner == Owner::NoRun && *edit != LogEditorAction::Start => &[],
        Action::Tool(ToolAction::EditLogs | ToolAction::Open(Tool::Editor)) | Action::LogEditor(_) => {
            LOCKS_OF_LOGS
        }
        Action::Lesson(action) => describe_lesson_action(action).1,
        Action::Puzzle(PuzzleAction::Answer(_) | PuzzleAction::Watch(_)) => &[Lock::Solutions],
        Action::Command(
            Command::Typed(_) | Command::InConsole(_) | Command::Scripted(_) | Command::Submit,
        )
        | Action::Edit(Edit::Draft(_))
        | Action::Field(FieldAction::Focus | FieldAction::AskName) => &[Lock::Console],
        Action::WhatIf(action) => match **action {
            WhatIfAction::Submit(_) => &[Lock::Console],
            WhatIfAction::Press(..)
            | WhatIfAction::ExpandMenu(_)
            | WhatIfAction::CloseMenu
            | WhatIfAction::Escape
            | WhatIfAction::CrashOrStart
            | WhatIfAction::Run(..) => &[],
        },
        Action::Command(
            Command::Pressed(_)
            | Command::Shortcut(_)
            | Command::Remedy(_)
            | Command::InRealTime(_)
            | Command::Button(_)
            | Command::AddServer
            | Command::Offered(_)
            | Command::RunRest,
        )
        | Action::Edit(
            Edit::Type(_)
            | Edit::Walk(_)
            | Edit::Complete
            | Edit::Take(_)
            | Edit::Close
            | Edit::Search
            | Edit::Copy
            | Edit::Clear,
        )
        | Action::Field(FieldAction::SwitchExactness)
        | Action::Tool(
            ToolAction::Open(_)
            | ToolAction::OpenSection(_)
            | ToolAction::Toggle(_)
            | ToolAction::Explain
            | ToolAction::Close
            | ToolAction::Fold
            | ToolAction::ReadKey(_)
            | ToolAction::CompareReads,
        )
        | Action::Search(
            SearchAction::Filter(_)
            | SearchAction::Servers(_)
            | SearchAction::Events(_)
            | SearchAction::Runs(_)
            | SearchAction::Cancel,
        )
        | Action::Puzzle(
            PuzzleAction::Show
            | PuzzleAction::Type(_)
            | PuzzleAction::Pick(_)
            | PuzzleAction::Onward
            | PuzzleAction::SavePicture(_),
        )
        | Action::Queue(_)
        | Action::Seek(_)
        | Action::Time(_)
        | Action::GoToStop(_)
        | Action::Story(_)
        | Action::Branch(_)
        | Action::History(_)
        | Action::Chart(_)
        | Action::Select(_)
        | Action::Ring(_)
        | Action::Events(_)
        | Action::Explain(_)
        | Action::Inside(_)
        | Action::Compare(_)
        | Action::Demo(_)
        | Action::Script(_)
        | Action::Live(_)
        | Action::Download(_)
        | Action::Leave(_)
        | Action::Runs(_)
        | Action::Share(_)
        | Action::Lecture(_)
        | Action::Marks(_)
        | Action::HandIn(_)
        | Action::Practice(_)
        | Action::Rule(_)
        | Action::Palette(_)
        | Action::Show(_)
        | Action::Escape
        | Action::Page(_) => &[],
    }
}

/// Other logs make another run, and can do what faults do.
pub(super) const LOCKS_OF_LOGS: &[Lock] = &[Lock::Settings, Lock::Faults];

/// Returns what an action in a lesson needs, and the locks that forbid it.
fn describe_lesson_action(action: &LessonAction) -> (Need, &'static [Lock]) {
    match action {
        LessonAction::Hint => (Need::ThisRun, &[Lock::Hints]),
        LessonAction::Solution => (Need::ThisRun, &[Lock::Solutions]),
        LessonAction::Step(_)
        | LessonAction::Skip
        | LessonAction::Answer(_)
        | LessonAction::Number(_)
        | LessonAction::Pick(_)
        | LessonAction::Sweep(_)
        | LessonAction::AnswerPicked
        | LessonAction::Again
        | LessonAction::ResumeAttempt
        | LessonAction::TakeOver
        | LessonAction::ComeBack
        | LessonAction::Wait
        | LessonAction::CopyCode
        | LessonAction::CopyResultLink => (Need::ThisRun, &[]),
        LessonAction::Show
        | LessonAction::Open(_)
        | LessonAction::Next
        | LessonAction::Back
        | LessonAction::Leave
        | LessonAction::Explain(..)
        | LessonAction::CloseAside
        | LessonAction::SwitchProse
        | LessonAction::UnfoldLogs
        | LessonAction::Retry
        | LessonAction::OpenReview
        | LessonAction::OpenDaily => (Need::Nothing, &[]),
    }
}

/// Returns whether an action moves or arranges a comparison, while one is open.
pub(super) fn steers_comparison(action: &Action) -> bool {
    matches!(
        action,
        Action::Seek(SeekAction::Step(_))
            | Action::Time(TimeAction::PlayOrPause)
            | Action::Tool(ToolAction::Toggle(Pane::History | Pane::Chart) | ToolAction::Open(Tool::Figures))
            | Action::Story(StoryAction::Resume)
    )
}
