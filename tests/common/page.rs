//! Opens lessons and cases in a model of the page, for the tests of `crates/page` and of the views.

// Each of the two crates uses only some of these.
#![allow(dead_code)]

use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;

use raftarium_analysis::decide::{Bank, Topic};
use raftarium_course::lesson::course::{Course, Files};
use raftarium_course::lesson::json;
use raftarium_page::base::direction::Direction;
use raftarium_page::features::be_a_server::state::{PracticeAction, Replayed, Round};
use raftarium_page::features::commands::console::command::{self, Entrance};
use raftarium_page::features::lessons::effects::LessonEffect;
use raftarium_page::features::lessons::link::Link;
use raftarium_page::features::lessons::state::LessonAction;
use raftarium_page::features::story::notes;
use raftarium_page::model::action::Action;
use raftarium_page::model::activity::PlaceId;
use raftarium_page::model::input::Input;
use raftarium_page::model::msg::{Effect, Msg};
use raftarium_page::model::reply::{Reply, Ticket};
use raftarium_page::shell::model::{Model, StartupInput};
use raftarium_page::shell::update::apply as update;
use raftarium_sim::recording::Author;

/// The file with the cases of *Be a server*.
pub const CASES: &str = include_str!("../../public/cases.txt");
pub static BANK: LazyLock<Bank> = LazyLock::new(|| Bank::parse(CASES).unwrap());

/// Starts the page in a tab that remembers nothing.
pub fn in_new_tab(input: StartupInput) -> Model {
    Model::start(input, PlaceId::default(), None)
}

pub fn at_address(fragment: &str) -> Model {
    in_new_tab(StartupInput { fragment: fragment.into(), ..StartupInput::default() })
}

/// Runs a line exactly as it is written, past the page's messages. Returns whether it has succeeded.
pub fn run_command_line(model: &mut Model, text: &str) -> bool {
    model
        .try_with_run(|run, role, cx| {
            command::run_line(run, role, cx, text, text, Entrance::exact(Author::Typed))
        })
        .unwrap()
        .is_ok()
}

/// Returns the course's files as the page loads them.
pub fn files() -> &'static BTreeMap<String, String> {
    static FILES: LazyLock<BTreeMap<String, String>> =
        LazyLock::new(|| json::files(&course()).into_iter().collect());
    &FILES
}

pub fn course() -> Course {
    let folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    let lessons = folders.map(|folder| folder.join("lessons")).find(|folder| folder.is_dir()).unwrap();
    Course::read(&raftarium_renderer::folder::read(&lessons).unwrap(), &Files::new()).0
}

pub fn learn(model: &mut Model, learn: impl Into<Msg>) {
    update(model, learn);
    serve_requested_files(model);
}

/// Loads the files that the model requests.
pub fn serve_requested_files(model: &mut Model) {
    for effect in model.take_effects() {
        if let Effect::Learn(LessonEffect::Fetch(file)) = effect {
            let text =
                files().get(&format!("{file}.json")).cloned().ok_or("the server answers 404".to_string());
            update(model, Msg::Reply(Ticket::Page, Reply::CourseFile { file, text }));
            serve_requested_files(model);
        }
    }
}

pub fn open_lesson(link: Link) -> Model {
    let mut model = at_address("");
    learn(&mut model, LessonAction::Open(link));
    assert_eq!(model.page().lesson().unwrap().error(), None);
    model
}

pub fn deliver_bank() -> Msg {
    Msg::Reply(Ticket::Page, Reply::Cases(Ok(CASES.into())))
}

/// Opens an address of *Be a server*, and delivers the cases.
pub fn open_practice(fragment: &str) -> Model {
    let mut model = at_address(fragment);
    update(&mut model, deliver_bank());
    model
}

pub fn practise(model: &mut Model, msg: impl Into<Msg>) {
    update(model, msg);
}

pub fn round(model: &Model) -> &Round {
    model.page().practice().unwrap()
}

/// Gives a yes or no, and then the right value if one is asked for.
pub fn answer(model: &mut Model, answer: bool) {
    practise(model, PracticeAction::Answer(answer));
    if let Some(question) = round(model).shown().unwrap().value {
        practise(model, PracticeAction::Value(question.after));
    }
}

/// Opens one case for each topic and answer.
pub fn show_each_kind_of_case() -> Vec<Rc<Replayed>> {
    let mut model = open_practice("#decide");
    let firsts = Topic::ALL.map(|topic| BANK.cases().iter().find(|case| case.topic == topic).unwrap());
    let show = |number| {
        update(&mut model, Input::Arrive(format!("#case={number}"), None));
        round(&model).shown().cloned().unwrap()
    };
    firsts.into_iter().flat_map(|case| [case.number, case.twin_number()]).map(show).collect()
}

pub fn show_case(number: u32) -> Rc<Replayed> {
    round(&open_practice(&format!("#case={number}"))).shown().cloned().unwrap()
}

/// Answers a case wrongly, and goes to the stop of its story that tells of the mistake.
pub fn open_at_mistake(number: u32) -> Model {
    let mut model = open_practice(&format!("#case={number}"));
    let wrong = !round(&model).shown().unwrap().right_answer();
    answer(&mut model, wrong);
    update(&mut model, Input::ReducedMotion(true));
    practise(&mut model, PracticeAction::Watch);
    let position = notes::texts(model.activity().run().unwrap())
        .iter()
        .position(|it| it.contains("is the mistake"))
        .unwrap();
    (0..position).for_each(|_| _ = update(&mut model, Action::GoToStop(Direction::Onward)));
    model
}
