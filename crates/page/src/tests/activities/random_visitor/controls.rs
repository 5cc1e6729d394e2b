//! Lists what the visitor can press, with the messages that each control sends and what it is meant to do.
//!
//! The menus, the palette and the shortcuts come from the page's own lists. The other buttons exist only in the views, so
//! this file repeats when they are shown.

use super::replies::SEARCHED_RULE;
use super::step::{Action, Intent, Verb};
use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::facts::{self, TimeLeft};
use crate::first_screen::guide;
use crate::first_screen::stage::{self, faults, menu, network, skip};
use crate::lesson::means::needs_action_buttons;
use crate::model::Model;
use crate::model::branches::BranchMsg;
use crate::model::decide::PracticeMsg;
use crate::model::editing::Edit;
use crate::model::event_list::EventListMsg;
use crate::model::keys::ACTIONS;
use crate::model::layout::{Host, Sheet, Tool};
use crate::model::lecture::LectureMsg;
use crate::model::lecture::item::Item;
use crate::model::lesson::LessonMsg;
use crate::model::lesson::place::SolutionState;
use crate::model::live::LiveMsg;
use crate::model::msg::{Msg, UserAction};
use crate::model::runs::RunsMsg;
use crate::model::script_runner::ScriptMsg;
use crate::model::search::{SearchMsg, SearchStatus};
use crate::model::stage::StageMsg;
use crate::model::storage::StorageMsg;
use crate::raft::Time;
use crate::recording::link::locks::Lock;
use crate::run::actions;
use crate::story;
use crate::story::data::{Data, Sight};
use crate::tools::find::palette::items;

/// A button, an item of a menu or of the palette, or a shortcut.
#[derive(Clone)]
pub struct Control {
    pub label: String,
    pub intent: Intent,
    pub messages: Vec<Msg>,
}

/// The labels and messages of some controls.
#[derive(Default)]
struct Offers(Vec<(String, Vec<Msg>)>);

impl Offers {
    fn add(&mut self, label: impl Into<String>, msg: Msg) {
        self.0.push((label.into(), vec![msg]));
    }

    fn add_if(&mut self, is_shown: bool, label: &str, msg: Msg) {
        if is_shown {
            self.add(label, msg);
        }
    }
}

/// Returns whether the command field can be reached.
pub fn has_field(model: &Model) -> bool {
    let layout = model.layout();
    let is_drawn = layout.host != Host::Embedded || layout.tool == Some(Tool::Commands);
    is_drawn && shows_stage(model)
}

fn shows_stage(model: &Model) -> bool {
    model.layout().sheet.is_none() && !model.shows_puzzles() && !model.is_blank
}

/// Returns the enabled controls that a verb can use.
pub fn list(model: &Model, verb: Verb) -> Vec<Control> {
    let mut offers = Offers::default();
    match (verb, model.layout().sheet) {
        (Verb::Press, Some(sheet)) => add_dialog(&mut offers, model, sheet),
        (Verb::Press, None) => add_buttons(&mut offers, model),
        (Verb::Menu, None) if shows_stage(model) => {
            for item in menu::open(model).into_iter().flat_map(|menu| menu.items) {
                offers.add(item.label, Msg::Stage(item.action));
            }
        }
        (Verb::Palette, None) => {
            for item in items::all(model) {
                let is_other_search =
                    matches!(item.does, Msg::Search(SearchMsg::Begin(rule)) if rule != SEARCHED_RULE);
                offers.add_if(!is_other_search, &item.name, item.does);
            }
        }
        (Verb::Key, None) if !model.shows_puzzles() => {
            for action in ACTIONS.iter().filter(|action| !action.keys.is_empty()) {
                offers.add(action.name, action.msg.clone());
            }
        }
        _ => {}
    }
    let to_control = |(label, messages): (String, Vec<Msg>)| {
        let mut intent = find_intent(model, &messages[0]);
        for msg in &messages[1..] {
            intent.statements.extend(find_intent(model, msg).statements);
        }
        Control { label, intent, messages }
    };
    offers.0.into_iter().map(to_control).collect()
}

fn add_dialog(offers: &mut Offers, model: &Model, sheet: Sheet) {
    offers.add("Close", Msg::Escape);
    if matches!(sheet, Sheet::Library(_)) && !model.locks.has(Lock::Settings) {
        offers.add("Open a file", Msg::Runs(RunsMsg::Import));
    }
    offers.add_if(sheet == Sheet::Comparison, "Next", Msg::Page(Direction::Onward));
}

fn add_buttons(offers: &mut Offers, model: &Model) {
    if let Some((label, msg)) = model.notice.as_ref().and_then(|notice| notice.offer.clone()) {
        offers.add(format!("{label} (in the notice)"), msg);
    }
    add_activity_buttons(offers, model);
    if model.layout().host != Host::Embedded {
        offers.add("Present", Msg::Present);
        offers.add("Start over", Msg::Stage(StageMsg::OpeningScreen));
        add_lecture_buttons(offers, model);
    }
    if shows_stage(model) {
        add_action_buttons(offers, model);
        add_time_buttons(offers, model);
        add_transcript_buttons(offers, model);
        add_task_buttons(offers, model);
    }
    let has_result = matches!(model.search.latest, Some((_, SearchStatus::Waits { .. })));
    offers.add_if(has_result, "Open the found run", Msg::Search(SearchMsg::Take));
    offers.add_if(model.search.is_running(), "Cancel the search", Msg::Search(SearchMsg::Cancel));
}

fn add_activity_buttons(offers: &mut Offers, model: &Model) {
    offers.add("Next", Msg::Page(Direction::Onward));
    offers.add("Back", Msg::Page(Direction::Back));
    let is_in_course = model.lesson.link.is_some() || model.shows_puzzles();
    offers.add_if(is_in_course, "Leave", Msg::Stage(StageMsg::LeaveCourse));
    offers.add_if(model.activity().is_built_in_story(), "Leave", Msg::LeaveScenario);
    offers.add_if(model.lesson.is_asking(), "Answer", Msg::Learn(LessonMsg::Answer(Some(0))));
    offers.add_if(model.lesson.trouble.is_some(), "Try again", Msg::Learn(LessonMsg::Retry));
    offers.add_if(model.lesson.at.away, "Return to the step", Msg::Learn(LessonMsg::ComeBack));
    offers.add_if(model.practice.is_some(), "Yes", Msg::Stage(StageMsg::Practice(PracticeMsg::Answer(true))));
    offers.add_if(model.run.script.is_some(), "Run the rest", Msg::Lines(ScriptMsg::Rest));
    offers.add_if(model.run.script.is_some(), "Close the script", Msg::Lines(ScriptMsg::Close));
    let has_left_servers =
        model.live.is_some() && !model.run.tracks_real_time() && model.run.player.recording().is_real();
    offers.add_if(has_left_servers, "Back to the real servers", Msg::Live(LiveMsg::Return));
}

fn add_lecture_buttons(offers: &mut Offers, model: &Model) {
    if model.lecture.items.is_empty() {
        let add = |address| LectureMsg::Add(Item::of_address(address)).wrap();
        let messages = vec![add("#scenario=crash"), add("#puzzle=3"), add("#challenge=elect-s3")];
        offers.0.push(("Prepare a lecture".into(), messages));
    } else {
        offers.add("Give the lecture", LectureMsg::Present(0).wrap());
    }
}

fn add_action_buttons(offers: &mut Offers, model: &Model) {
    let cluster = &model.run.frame.cluster;
    let is_in_task = model.lesson.task().is_some_and(|task| needs_action_buttons(&task.solution));
    if model.lesson.link.is_none() || is_in_task {
        for offer in story::offers(cluster).map(|offer| guide::adapt_offer(model, offer)) {
            offers.add_if(
                !offer.statements.is_empty(),
                &format!("{:?}", offer.action),
                Msg::Act(offer.action),
            );
        }
    }
    for id in cluster.machines.keys() {
        offers.add(id.to_string(), Msg::Select(Some(Selection::Server(*id))));
    }
    if model.layout().host != Host::Embedded {
        offers.add("Add a server (in More tools)", Msg::Do(UserAction::AddServer));
    }
    if network::is_offered(model) {
        offers.add_if(stage::next_server(model).is_some(), "Add a server", Msg::Stage(StageMsg::AddServer));
        for row in network::rows(model).into_iter().take(2) {
            for choice in row.choices.into_iter().take(3) {
                choice
                    .msg
                    .into_iter()
                    .for_each(|msg| offers.add(format!("{}: {}", row.title, choice.label), msg));
            }
        }
    }
    for choice in faults::list(model) {
        choice.msg.into_iter().for_each(|msg| offers.add(choice.label.clone(), msg));
    }
    if let Some((label, msg)) = stage::way_on(model) {
        offers.add(label, msg);
    }
}

fn add_time_buttons(offers: &mut Offers, model: &Model) {
    offers.add(if model.run.playback.playing { "Pause" } else { "Play" }, Msg::PlayOrPause);
    offers.add("Next event", Msg::Step(Direction::Onward));
    offers.add("Halfway back", Msg::Seek(Time(model.run.now.0 / 2)));
    let (can_undo, can_redo) = model.run.branches.can_undo_and_redo();
    offers.add_if(can_undo, "Undo", Msg::Fork(BranchMsg::Undo));
    offers.add_if(can_redo, "Redo", Msg::Fork(BranchMsg::Redo));
    for branch in model.run.branches.all.iter().filter(|branch| branch.id != model.run.branches.open) {
        offers.add(format!("Branch {}", branch.name), Msg::Fork(BranchMsg::Open(branch.id)));
    }
    offers.add_if(skip::is_offered(model), "Skip to the answers", Msg::Stage(StageMsg::SkipToAnswers));
    if facts::has_deadlines(&model.run.frame.cluster) && model.is_visitors_run() {
        let sight = Sight { lines: 8, now: model.run.player.now(), ..Sight::default() };
        for line in Data::of(&model.run.frame.cluster, false, &sight).lines {
            if let Some(TimeLeft::Until(deadline)) = line.countdown {
                offers.add("Skip ahead", Msg::Stage(StageMsg::SkipToDeadline(deadline)));
            }
        }
    }
}

fn add_transcript_buttons(offers: &mut Offers, model: &Model) {
    for item in model.run.transcript.items.iter() {
        let Some(answer) = item.answer() else { continue };
        if let Some(moment) = &item.moment {
            offers.add(format!("Clock of {}", answer.command), Msg::GoTo(*moment));
        }
        if let Some((label, msg)) = &answer.offer {
            offers.add(format!("{label} (under {})", answer.command), Msg::Stage(msg.clone()));
        }
        if let Some(msg) = &answer.send_now {
            offers.add(format!("Send {} now", answer.command), Msg::Stage(msg.clone()));
        }
    }
    let has_rest = model.run.stage.mistake.as_ref().is_some_and(|mistake| mistake.rest.is_some());
    offers.add_if(has_rest, "Run the corrected lines", Msg::Stage(StageMsg::RunRest));
    let has_options = model.screen.tool() == Some(Tool::Commands) && !model.locks.has(Lock::Console);
    offers.add_if(has_options, "Run lines exactly", Msg::Stage(StageMsg::SwitchExactness));
}

fn add_task_buttons(offers: &mut Offers, model: &Model) {
    let at = &model.lesson.at;
    let Some(task) = model.lesson.task().filter(|_| model.lesson.is_staged()) else { return };
    for control in at.outlook.controls.iter() {
        for (target, statements) in control.targets.iter().filter(|(_, statements)| !statements.is_empty()) {
            let label = format!("{} {target}", control.label).trim_end().to_string();
            offers.0.push((label, statements.iter().cloned().map(Msg::Say).collect()));
        }
    }
    let has_hint = at.hints < task.hints.len() && !model.locks.has(Lock::Hints);
    let has_solution = at.solution != SolutionState::Played && !model.locks.has(Lock::Solutions);
    offers.add_if(has_hint, "Hint", Msg::Learn(LessonMsg::Hint));
    offers.add_if(has_solution, "Solution", Msg::Learn(LessonMsg::Solution));
    offers.add_if(at.actions > 0, "Reset", Msg::Learn(LessonMsg::Again));
}

/// Returns what the visitor means by a message. One that isn't listed here must change only what is shown.
fn find_intent(model: &Model, msg: &Msg) -> Intent {
    let statements = match msg {
        Msg::Say(statement) => vec![statement.clone()],
        Msg::Remedy(statements) => statements.clone(),
        Msg::Do(action) => actions::statements(model, *action).unwrap_or_default(),
        Msg::Act(action) => {
            guide::adapt_offer(model, story::offer(&model.run.frame.cluster, *action)).statements
        }
        Msg::Stage(StageMsg::AddServer) => {
            actions::statements(model, UserAction::AddServer).unwrap_or_default()
        }
        Msg::Try(lines) | Msg::Edit(Edit::Hear(lines)) | Msg::Stage(StageMsg::Run(lines)) => {
            return Intent::of_lines(lines);
        }
        Msg::Stage(msg) => return find_stage_action(msg).into(),
        other => return find_action(other).into(),
    };
    Intent::of_statements(statements)
}

fn find_action(msg: &Msg) -> Action {
    match msg {
        Msg::PlayOrPause => Action::PlayOrPause,
        Msg::Step(_) | Msg::Turn(_) | Msg::Start | Msg::Latest | Msg::Seek(_) | Msg::GoTo(_) => Action::Seek,
        Msg::BeforeViolation => Action::Seek,
        Msg::Fork(BranchMsg::Undo) => Action::Undo,
        Msg::Fork(BranchMsg::Redo) => Action::Redo,
        Msg::Fork(_) | Msg::Beside(_) => Action::Branch,
        Msg::Edit(Edit::Draft(_)) | Msg::List(EventListMsg::Write) => Action::Edit,
        Msg::Search(SearchMsg::Take) | Msg::Live(_) | Msg::Puzzle(_) => Action::Open,
        Msg::Search(_) => Action::Search,
        Msg::Runs(RunsMsg::New | RunsMsg::Begin { .. } | RunsMsg::Scenario(_) | RunsMsg::Open(_)) => {
            Action::Open
        }
        Msg::Runs(RunsMsg::Import) | Msg::Learn(LessonMsg::Open(_) | LessonMsg::OpenDaily) => Action::Open,
        Msg::LeaveScenario => Action::Leave,
        Msg::Learn(LessonMsg::Show | LessonMsg::ShowResults(_)) => Action::Look,
        Msg::Page(_) | Msg::Learn(_) | Msg::Lines(_) => Action::Proceed,
        _ => Action::Look,
    }
}

fn find_stage_action(msg: &StageMsg) -> Action {
    match msg {
        StageMsg::SkipToAnswers | StageMsg::SkipToDeadline(_) => Action::Skip,
        StageMsg::CancelWaiting(_) | StageMsg::SendNow(_) => Action::Queue,
        StageMsg::RunRest => Action::Edit,
        StageMsg::LeaveCourse | StageMsg::Storage(StorageMsg::Discard) => Action::Leave,
        StageMsg::Practice(PracticeMsg::Start(_)) => Action::Open,
        StageMsg::OpeningScreen | StageMsg::FreshCluster(_) => Action::Open,
        StageMsg::Lecture(msg) if matches!(**msg, LectureMsg::Present(_)) => Action::Open,
        StageMsg::Practice(_) => Action::Proceed,
        _ => Action::Look,
    }
}
