//! Lists what the visitor can press, with the messages that each control sends and what it is meant to do.
//!
//! The menus, the palette and the shortcuts come from the page's own lists. The other buttons exist only in the views, so
//! this file repeats when they are shown.

use super::replies::SEARCHED_RULE;
use super::step::{Aim, Intent, Verb};
use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::facts::{self, TimeLeft};
use crate::features::be_a_server::state::PracticeAction;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::{Command, FieldAction, QueueAction, UserAction};
use crate::features::commands::console::edit::Edit;
use crate::features::commands::skip;
use crate::features::events::state::EventListAction;
use crate::features::guide;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::LectureAction;
use crate::features::lessons::homework;
use crate::features::lessons::place::SolutionState;
use crate::features::lessons::state::{HandInAction, LessonAction};
use crate::features::real_servers::state::LiveAction;
use crate::features::result_codes::state::MarksAction;
use crate::features::rules::state::{SearchAction, SearchStatus};
use crate::features::runs::state::RunsAction;
use crate::features::script::state::ScriptAction;
use crate::features::search::items;
use crate::features::share::state::ShareAction;
use crate::features::stage::actions;
use crate::features::stage::{self, faults, menu, network, schedule};
use crate::lesson::marks::Namesakes;
use crate::lesson::means::needs_action_buttons;
use crate::lesson::pasted::Source;
use crate::model::action::{Action, LeaveAction, OpenAction, PageAction, SeekAction, TimeAction};
use crate::model::activity::Role;
use crate::model::keys::ACTIONS;
use crate::model::layout::{LibraryTab, Overlay, SurfaceKind, Tool};
use crate::raft::Time;
use crate::recording::link::locks::Lock;
use crate::shell::model::Model;
use crate::story;
use crate::story::data::{Data, Sight};

const CLASS: &str = include_str!("../../../../../../../tests/specimens/hand-ins.txt");

/// A button, an item of a menu or of the palette, or a shortcut.
#[derive(Clone)]
pub struct Control {
    pub label: String,
    pub intent: Intent,
    pub messages: Vec<Action>,
}

/// The labels and messages of some controls.
#[derive(Default)]
struct Offers(Vec<(String, Vec<Action>)>);

impl Offers {
    fn add(&mut self, label: impl Into<String>, msg: Action) {
        self.0.push((label.into(), vec![msg]));
    }

    fn add_if(&mut self, is_shown: bool, label: &str, msg: Action) {
        if is_shown {
            self.add(label, msg);
        }
    }
}

/// Returns whether the command field can be reached.
pub fn has_field(model: &Model) -> bool {
    let layout = model.page().layout();
    let is_drawn = layout.surface != SurfaceKind::Embedded || layout.tool == Some(Tool::Commands);
    is_drawn && shows_stage(model)
}

fn shows_stage(model: &Model) -> bool {
    model.page().layout().overlay.is_none()
        && model.activity().run().is_some()
        && !model.place.screen.is_blank
}

/// Returns the enabled controls that a verb can use.
pub fn list(model: &Model, verb: Verb) -> Vec<Control> {
    let mut offers = Offers::default();
    match (verb, model.page().layout().overlay) {
        (Verb::Press, Some(overlay)) => add_dialog(&mut offers, model, overlay),
        (Verb::Press, None) => add_buttons(&mut offers, model),
        (Verb::Menu, None) if shows_stage(model) => {
            for item in menu::open(&model.run_page()).into_iter().flat_map(|menu| menu.items) {
                offers.add(item.label, item.action);
            }
        }
        (Verb::Palette, None) => {
            for item in items::all(&model.page()) {
                let is_other_search =
                    matches!(item.does, Action::Search(SearchAction::Begin(rule)) if rule != SEARCHED_RULE);
                offers.add_if(!is_other_search, &item.name, item.does);
            }
        }
        (Verb::Key, None) if !model.page().shows_puzzles() => {
            for action in ACTIONS.iter().filter(|action| !action.keys.is_empty()) {
                offers.add(action.name.text(), action.msg.clone());
            }
        }
        _ => {}
    }
    if verb == Verb::Press {
        // An `ActionButton` is disabled unless the policy allows its action.
        let policy = model.page().policy();
        offers.0.retain(|(_, actions)| actions.iter().all(|action| policy.allows(action)));
    }
    let to_control = |(label, messages): (String, Vec<Action>)| {
        let mut intent = find_intent(model, &messages[0]);
        for msg in &messages[1..] {
            intent.statements.extend(find_intent(model, msg).statements);
        }
        Control { label, intent, messages }
    };
    offers.0.into_iter().map(to_control).collect()
}

fn add_dialog(offers: &mut Offers, model: &Model, overlay: Overlay) {
    offers.add("Close", Action::Escape);
    if matches!(overlay, Overlay::Library(_)) && model.visitor.course.progress().missed().next().is_some() {
        match model.visitor.course.list_missed().first() {
            Some(review) => offers.add("Ask again", review.ask_again().into()),
            None => offers.add("List the missed questions", PracticeAction::LoadMissed.into()),
        }
    }
    if matches!(overlay, Overlay::Library(_)) && !model.visitor.locks.has(Lock::Settings) {
        offers.add("Open a file", Action::Runs(RunsAction::Import));
    }
    offers.add_if(matches!(overlay, Overlay::Library(_)), "Save as", RunsAction::SaveAs.into());
    if overlay == Overlay::Library(LibraryTab::Teaching) {
        add_marks_buttons(offers, model);
    }
    offers.add_if(overlay == Overlay::Share, "Copy the link", ShareAction::Copy.into());
    offers.add_if(overlay == Overlay::Comparison, "Next", Action::GoToStop(Direction::Onward));
}

fn add_marks_buttons(offers: &mut Offers, model: &Model) {
    let Some(results) = model.visitor.marking.results() else { return };
    let file = Source::from_text("class.txt", CLASS).unwrap();
    offers.add("Add files", MarksAction::AddFiles(vec![Ok(file)]).into());
    offers.add_if(!results.files.is_empty(), "Remove the files", MarksAction::RemoveFiles.into());
    let Some(Ok(marks)) = &results.marks else { return };
    offers.add("Save as CSV", MarksAction::Save.into());
    if let Some(row) = marks.rows.iter().find(|row| row.namesakes != Namesakes::None) {
        offers.add("Join or separate namesakes", MarksAction::ToggleJoin(row.key.clone()).into());
    }
}

fn add_buttons(offers: &mut Offers, model: &Model) {
    if let Some((label, msg)) = model.place.screen.notice.as_ref().and_then(|notice| notice.offer.clone()) {
        offers.add(format!("{label} (in the notice)"), msg);
    }
    add_activity_buttons(offers, model);
    if model.page().layout().surface != SurfaceKind::Embedded {
        offers.add("Present", Action::Page(PageAction::Present));
        offers.add("Start over", Action::Open(OpenAction::OpeningScreen));
        add_lecture_buttons(offers, model);
    }
    if shows_stage(model) {
        add_action_buttons(offers, model);
        add_time_buttons(offers, model);
        add_transcript_buttons(offers, model);
        add_task_buttons(offers, model);
    }
    let has_result = matches!(model.services.search.latest(), Some((_, SearchStatus::Waits { .. })));
    offers.add_if(has_result, "Open the found run", Action::Search(SearchAction::Take));
    offers.add_if(
        model.services.search.is_running(),
        "Cancel the search",
        Action::Search(SearchAction::Cancel),
    );
}

fn add_activity_buttons(offers: &mut Offers, model: &Model) {
    offers.add("Next", Action::GoToStop(Direction::Onward));
    offers.add("Back", Action::GoToStop(Direction::Back));
    let is_in_course = model.page().lesson().is_some() || model.page().shows_puzzles();
    offers.add_if(is_in_course, "Leave", Action::Leave(LeaveAction::Course));
    offers.add_if(
        model.page().role().is_some_and(Role::is_built_in_story),
        "Leave",
        Action::Leave(LeaveAction::Scenario),
    );
    offers.add_if(model.page().is_asking(), "Answer", Action::Lesson(LessonAction::Answer(Some(0))));
    offers.add_if(model.page().is_asking(), "Answer otherwise", LessonAction::Answer(Some(1)).into());
    offers.add_if(
        model.page().lesson().is_some_and(|lesson| lesson.error().is_some()),
        "Try again",
        Action::Lesson(LessonAction::Retry),
    );
    offers.add_if(model.page().is_away(), "Return to the step", Action::Lesson(LessonAction::ComeBack));
    offers.add_if(model.page().practice().is_some(), "Yes", Action::Practice(PracticeAction::Answer(true)));
    let Some(run) = model.activity().run() else { return };
    offers.add_if(run.script.is_some(), "Run the rest", Action::Script(ScriptAction::Rest));
    offers.add_if(run.script.is_some(), "Close the script", Action::Script(ScriptAction::Close));
    let has_left_servers = model.services.live.is_some()
        && !run.timeline.tracks_real_time()
        && run.timeline.player().recording().is_real();
    offers.add_if(has_left_servers, "Back to the real servers", Action::Live(LiveAction::Return));
}

fn add_lecture_buttons(offers: &mut Offers, model: &Model) {
    if model.visitor.lecture.items().is_empty() {
        let add = |address| LectureAction::Add(Item::of_address(address)).into();
        let messages = vec![add("#scenario=crash"), add("#puzzle=3"), add("#challenge=elect-s3")];
        offers.0.push(("Prepare a lecture".into(), messages));
    } else {
        offers.add("Give the lecture", LectureAction::Present(0).into());
    }
}

fn add_action_buttons(offers: &mut Offers, model: &Model) {
    let cluster = &model.run().timeline.frame().cluster;
    let is_in_task = model
        .page()
        .lesson()
        .and_then(|lesson| lesson.task())
        .is_some_and(|task| needs_action_buttons(&task.solution));
    if model.page().lesson().is_none() || is_in_task {
        for offer in story::offers(cluster).map(|offer| guide::adapt_offer(&model.run_page(), offer)) {
            offers.add_if(
                !offer.statements.is_empty(),
                &format!("{:?}", offer.action),
                Action::Command(Command::Button(offer.action)),
            );
        }
    }
    for id in cluster.machines.keys() {
        offers.add(id.to_string(), Action::Select(Some(Selection::Server(*id))));
    }
    if model.page().layout().surface != SurfaceKind::Embedded {
        offers.add("Add a server (in More tools)", actions::add_server(model.run()));
    }
    if model.page().policy().offers_setup() {
        offers.add_if(
            stage::next_server(model.run()).is_some(),
            "Add a server",
            Action::Command(Command::AddServer),
        );
        for row in network::rows(&model.run_page()).into_iter().take(2) {
            for choice in row.choices.into_iter().take(3) {
                choice
                    .msg
                    .into_iter()
                    .for_each(|msg| offers.add(format!("{}: {}", row.title, choice.label), msg));
            }
        }
    }
    if model.place.screen.tool() == Some(Tool::Settings) {
        for row in schedule::rows(&model.run_page()) {
            for choice in row.choices.into_iter().filter(|choice| choice.is_current != Some(true)) {
                choice
                    .msg
                    .into_iter()
                    .for_each(|msg| offers.add(format!("{}: {}", row.title, choice.label), msg));
            }
        }
    }
    for choice in faults::list(&model.run_page()) {
        choice.msg.into_iter().for_each(|msg| offers.add(choice.label.clone(), msg));
    }
    if let Some((label, msg)) = stage::way_on(&model.run_page()) {
        offers.add(label, msg);
    }
}

fn add_time_buttons(offers: &mut Offers, model: &Model) {
    offers.add(
        if model.run().timeline.playback().playing { "Pause" } else { "Play" },
        Action::Time(TimeAction::PlayOrPause),
    );
    offers.add("Next event", Action::Seek(SeekAction::Step(Direction::Onward)));
    offers.add("Halfway back", Action::Seek(SeekAction::ToTime(Time(model.run().timeline.now().0 / 2))));
    let (can_undo, can_redo) = model.run().branches.can_undo_and_redo();
    offers.add_if(can_undo, "Undo", Action::Branch(BranchAction::Undo));
    offers.add_if(can_redo, "Redo", Action::Branch(BranchAction::Redo));
    for branch in model.run().branches.all.iter().filter(|branch| branch.id != model.run().branches.open) {
        offers.add(format!("Branch {}", branch.name), Action::Branch(BranchAction::Open(branch.id)));
    }
    offers.add_if(
        skip::is_offered(&model.run_page()),
        "Skip to the answers",
        Action::Time(TimeAction::SkipToAnswers),
    );
    if facts::has_deadlines(&model.run().timeline.frame().cluster)
        && model.page().policy().leaves_time_to_visitor()
    {
        let sight = Sight { lines: 8, now: model.run().timeline.player().now(), ..Sight::default() };
        for line in Data::of(&model.run().timeline.frame().cluster, false, &sight).lines {
            if let Some(TimeLeft::Until(deadline)) = line.countdown {
                offers.add("Skip ahead", Action::Time(TimeAction::SkipToDeadline(deadline)));
            }
        }
    }
}

fn add_transcript_buttons(offers: &mut Offers, model: &Model) {
    for item in model.run().commands.transcript().items.iter() {
        let Some(answer) = item.answer() else { continue };
        if let Some(moment) = &item.moment {
            offers.add(format!("Clock of {}", answer.command), Action::Seek(SeekAction::GoTo(*moment)));
        }
        if let Some((label, msg)) = &answer.offer {
            offers.add(format!("{label} (under {})", answer.command), msg.clone());
        }
        if let Some(msg) = &answer.send_now {
            offers.add(format!("Send {} now", answer.command), msg.clone());
        }
    }
    let has_rest = model.run().commands.mistake().is_some_and(|mistake| mistake.rest.is_some());
    offers.add_if(has_rest, "Run the corrected lines", Action::Command(Command::RunRest));
    let has_options =
        model.place.screen.tool() == Some(Tool::Commands) && !model.visitor.locks.has(Lock::Console);
    offers.add_if(has_options, "Run lines exactly", Action::Field(FieldAction::SwitchExactness));
}

fn add_task_buttons(offers: &mut Offers, model: &Model) {
    let Some(lesson) = model.page().lesson().filter(|lesson| lesson.is_staged()) else { return };
    let (at, Some(task)) = (lesson.at(), lesson.task()) else { return };
    for control in at.outlook.controls.iter() {
        for (target, statements) in control.targets.iter().filter(|(_, statements)| !statements.is_empty()) {
            let label = format!("{} {target}", control.label).trim_end().to_string();
            offers
                .0
                .push((label, statements.iter().cloned().map(Command::Pressed).map(Action::from).collect()));
        }
    }
    let has_hint = at.hints < task.hints.len() && !model.visitor.locks.has(Lock::Hints);
    let has_solution = at.solution != SolutionState::Played && !model.visitor.locks.has(Lock::Solutions);
    offers.add_if(has_hint, "Hint", Action::Lesson(LessonAction::Hint));
    offers.add_if(has_solution, "Solution", Action::Lesson(LessonAction::Solution));
    offers.add_if(at.actions > 0, "Reset", Action::Lesson(LessonAction::Again));
    if lesson.homework_position().is_some() {
        offers.add("Type a name", HandInAction::SetIdentity("Ann Lee".into()).into());
        let has_code = homework::make_hand_in(lesson.homework(), &model.visitor.course).is_some();
        offers.add_if(has_code, "Save as a file", HandInAction::Save.into());
    }
}

/// Returns what the visitor means by a message. One that isn't listed here must change only what is shown.
fn find_intent(model: &Model, msg: &Action) -> Intent {
    let of_shortcut = |action| {
        model.page().with_run().and_then(|page| actions::statements(&page, action).ok()).unwrap_or_default()
    };
    let statements = match msg {
        Action::Command(Command::Pressed(statement)) => vec![statement.clone()],
        Action::Command(Command::Remedy(statements) | Command::InRealTime(statements)) => statements.clone(),
        Action::Command(Command::Shortcut(action)) => of_shortcut(*action),
        Action::Command(Command::Button(action)) => model
            .page()
            .with_run()
            .map(|page| {
                guide::adapt_offer(&page, story::offer(&page.run.timeline.frame().cluster, *action))
                    .statements
            })
            .unwrap_or_default(),
        Action::Command(Command::AddServer) => of_shortcut(UserAction::AddServer),
        Action::Command(Command::Scripted(lines))
        | Action::Command(Command::InConsole(lines))
        | Action::Command(Command::Offered(lines)) => {
            return Intent::of_lines(lines);
        }
        other => return find_aim(other).into(),
    };
    Intent::of_statements(statements)
}

fn find_aim(action: &Action) -> Aim {
    match action {
        Action::Time(TimeAction::PlayOrPause) => Aim::PlayOrPause,
        Action::Time(TimeAction::SkipToAnswers | TimeAction::SkipToDeadline(_)) => Aim::Skip,
        Action::Seek(_) => Aim::Seek,
        Action::Branch(BranchAction::Undo) => Aim::Undo,
        Action::Branch(BranchAction::Redo) => Aim::Redo,
        Action::Branch(_) | Action::Compare(_) => Aim::Branch,
        Action::Queue(QueueAction::Cancel(_) | QueueAction::SendNow(_)) => Aim::Queue,
        Action::Edit(Edit::Draft(_))
        | Action::Events(EventListAction::Write)
        | Action::Command(Command::RunRest) => Aim::Edit,
        Action::Open(_) | Action::Search(SearchAction::Take) | Action::Live(_) | Action::Puzzle(_) => {
            Aim::Open
        }
        Action::Runs(RunsAction::Import)
        | Action::Lesson(LessonAction::Open(_) | LessonAction::OpenDaily) => Aim::Open,
        Action::Practice(PracticeAction::Start(_)) | Action::Rule(_) => Aim::Open,
        Action::Lecture(action) if matches!(**action, LectureAction::Present(_)) => Aim::Open,
        Action::Search(_) => Aim::Search,
        Action::Leave(_) | Action::Runs(RunsAction::Discard) => Aim::Leave,
        Action::Lesson(LessonAction::Show) | Action::Marks(MarksAction::Show(_)) => Aim::Look,
        Action::GoToStop(_) | Action::Lesson(_) | Action::Script(_) | Action::Practice(_) => Aim::Proceed,
        _ => Aim::Look,
    }
}
