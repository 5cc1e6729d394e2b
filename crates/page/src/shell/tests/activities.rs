//! Properties of every activity, and of every pair of activities, in a simulated browser tab.

mod attempts;
mod deleting;
mod history;
mod language;
mod lecture;
mod marks;
pub(super) mod memory_storage;
mod next;
mod pairs;
mod policy;
mod random_visitor;
mod rehearsal;
mod review;
mod saving;
mod students;
mod tab;
mod tickets;
mod two_tabs;
mod whole_runs;
mod write_the_rule;

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::*;
use crate::examples::EXAMPLES;
use crate::features::commands::action::Command;
use crate::features::commands::answers;
use crate::features::compare::state::CompareAction;
use crate::features::guide::stops;
use crate::features::lessons::link::Link;
use crate::features::puzzles::state::PuzzleAction;
use crate::features::share::state::ShareAction;
use crate::model::action::{Action, OpenAction, PageAction, TimeAction, ToolAction};
use crate::model::activity::{Activity, Role};
use crate::model::layout::{Narrator, Tool};
use crate::model::msg::Msg;
use crate::model::panes::Pane;
use crate::puzzle::Run;
use crate::shell::visit::address;
use crate::story::Action as Button;
use tab::Tab;

const NEXT: Action = Action::GoToStop(Direction::Onward);
const BACK: Action = Action::GoToStop(Direction::Back);
const QUESTION: &str = "#lesson=02-leader-election&step=why-a-majority";

/// One way into an activity: a link if there is one, and then some presses.
#[derive(Clone)]
struct Entrance {
    name: &'static str,
    link: Option<String>,
    presses: Vec<Action>,
}

impl Entrance {
    fn link(name: &'static str, link: &str) -> Entrance {
        Entrance { name, link: Some(link.into()), presses: Vec::new() }
    }

    fn button(name: &'static str, press: Action) -> Entrance {
        Entrance { name, link: None, presses: vec![press] }
    }

    fn enter(&self, tab: &mut Tab) {
        self.link.iter().for_each(|link| tab.click_link(link));
        self.presses.iter().for_each(|press| tab.send(press.clone()));
    }

    fn open_in_fresh_tab(&self) -> Tab {
        let mut tab = Tab::open(self.link.as_deref().unwrap_or_default());
        self.presses.iter().for_each(|press| tab.send(press.clone()));
        tab
    }
}

fn open_file(name: &str, text: String) -> Action {
    Action::Open(OpenAction::Text { name: name.into(), text: Ok(text) })
}

fn link_to_a_run() -> String {
    let mut model = new_model();
    for line in ["run 400ms", "kill S2"] {
        run_command_line(&mut model, line);
    }
    update(&mut model, ShareAction::Show);
    model.place.screen.sharing.fragment().to_string()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    FreePlay,
    Story,
    Lesson,
    Puzzle,
    Practice,
    Rule,
    Live,
}

impl Kind {
    /// A new activity doesn't compile until it has a kind, and that kind an entrance.
    fn of(model: &Model) -> Kind {
        match model.activity() {
            Activity::Run(_, Role::FreePlay) => Kind::FreePlay,
            Activity::Run(_, Role::Story(_)) => Kind::Story,
            Activity::Run(_, Role::Lesson(_)) | Activity::Loading(_) => Kind::Lesson,
            Activity::Run(_, Role::Live) | Activity::Connecting => Kind::Live,
            Activity::Puzzle(_) => Kind::Puzzle,
            Activity::Practice(_) => Kind::Practice,
            Activity::Rule(_) => Kind::Rule,
        }
    }
}

/// Returns the ways into one kind of activity. Only the list of marks leads to a student's solution, so `marks.rs` tests that.
fn list_entrances_to(kind: Kind) -> Vec<Entrance> {
    match kind {
        Kind::FreePlay => vec![
            Entrance::button("Start over", Action::Open(OpenAction::OpeningScreen)),
            Entrance::link("a shared run", &link_to_a_run()),
            Entrance::button("a script", open_file("a.raft", "cluster 5\nrun 300ms\nexpect safe\n".into())),
        ],
        Kind::Story => vec![
            Entrance { presses: vec![NEXT, NEXT], ..Entrance::link("a mistake", &decide::link_to_story()) },
            Entrance::button("a scenario", Action::Open(OpenAction::Scenario("crash"))),
            Entrance::link("a scenario's link", "#scenario=figure-8"),
            Entrance::button("a situation", stops::open_situation(&EXAMPLES[0])),
            Entrance::button("a demo", open_file("demo.raft", story::demo())),
            Entrance {
                presses: vec![Action::Compare(CompareAction::With("prevote=on".into()))],
                ..Entrance::link("a comparison", "#scenario=split-brain")
            },
        ],

        Kind::Lesson => vec![
            Entrance::link("a question", QUESTION),
            Entrance::button("a challenge", Action::Lesson(LessonAction::Open(Link::challenge("elect-s3")))),
            Entrance::link("a plan", "#plan=45&lesson=02-leader-election&step=nobody-leads-yet"),
            Entrance::link("homework", "#homework=two-leaders,stop-the-service"),
            Entrance {
                presses: vec![Action::Puzzle(PuzzleAction::Watch(Run::Past))],
                ..Entrance::link("a puzzle's run", "#logs=1,1/1/1")
            },
        ],
        Kind::Puzzle => vec![Entrance::link("a puzzle", "#puzzle=4")],
        Kind::Practice => vec![Entrance::link("a round", "#decide=7")],
        Kind::Rule => vec![Entrance::link("a rule", "#rule=win&text=votes%3E1")],
        Kind::Live => vec![Entrance::link("real servers", "#live")],
    }
}

fn list_entrances() -> Vec<Entrance> {
    let kinds =
        [Kind::FreePlay, Kind::Story, Kind::Lesson, Kind::Puzzle, Kind::Practice, Kind::Rule, Kind::Live];
    kinds.into_iter().flat_map(list_entrances_to).collect()
}

/// Does what a visitor might do without leaving the activity. It may end while *Next* is still playing.
fn use_at_random(tab: &mut Tab, seed: u64) {
    let mut rng = Pcg32::new(seed, 0);
    for _ in 0..6 {
        let msg = match rng.next_u32() % 12 {
            0 => Action::Time(TimeAction::Speed(3)),
            1 => Action::Tool(ToolAction::Toggle(Pane::History)),
            2 => Action::Tool(ToolAction::Open(Tool::Events)),
            3 => Action::Tool(ToolAction::Open(Tool::Inside)),
            4 => Action::Time(TimeAction::PlayOrPause),
            5 => Action::Command(Command::Offered("kill S1".into())),
            6 => Action::Command(Command::Button(Button::Write)),
            7 => Action::Lesson(LessonAction::Answer(Some(0))),
            8 => {
                tab.send(Msg::Frame(90_000.0));
                continue;
            }
            _ => NEXT,
        };
        // A comparison hides the run's buttons and its command field. A puzzle also hides the controls of time.
        let is_puzzle = tab.model.page().shows_puzzles();
        let is_hidden = match msg {
            Action::Command(Command::Button(_)) | Action::Command(Command::Offered(_)) => {
                is_puzzle || tab.model.page().comparison_shown().is_some()
            }
            Action::Time(TimeAction::Speed(_)) | Action::Time(TimeAction::PlayOrPause) => is_puzzle,
            _ => false,
        };
        if is_hidden {
            continue;
        }
        let before = tab.clone();
        tab.send(msg);
        if tab.place() != before.place()
            || tab.model.place.screen.overlay() != before.model.place.screen.overlay()
        {
            *tab = before;
        }
    }
}

/// Describes what must come back after a reload: the run, the stop, the answer, the tool and the speed.
fn describe(model: &Model) -> String {
    let layout = model.page().layout();
    let narration = match layout.narrator {
        _ if let Some(both) = model.page().comparison_shown() => format!("{:?}", (both.at, both.view)),
        Some(Narrator::Notes) => stops::of_notes(&model.run_page()).1,
        Some(Narrator::Lesson) => {
            let at = model.open_lesson().at();
            format!(
                "{:?}",
                (model.open_lesson().link(), &at.answer, at.away, at.actions, at.reached.is_some())
            )
        }
        Some(Narrator::Script) => format!("{:?}", model.run().script),
        Some(Narrator::Puzzle) => {
            format!("{:?}", model.page().puzzles().map(|it| (it.question(), it.progress())))
        }
        Some(Narrator::Case) => {
            format!("{:?}", model.page().practice().map(|it| (it.state(), it.shown().is_some())))
        }
        Some(Narrator::Card) | None => String::new(),
    };
    let run = model.activity().run().map(|run| {
        format!(
            "{:?} at {:?}, waiting {:?}\nspeed 1/{}, playing {}",
            statements(model),
            run.timeline.player().time_and_event_count(),
            run.commands.queue().print(),
            run.timeline.playback().slowdown(),
            run.timeline.playback().playing
        )
    });
    format!(
        "{:?} at {}\n{layout:?}\n{narration}\n{}",
        Kind::of(model),
        address::derive(&model.page()),
        run.unwrap_or_default()
    )
}

/// Describes the page, now and after further messages, which would bring hidden state to light.
fn describe_fully(tab: &Tab) -> String {
    let mut tab = tab.clone();
    let mut text = String::new();
    for msg in [
        PageAction::Dismiss.into(),
        Msg::Frame(90_000.0),
        Command::Button(Button::Write).into(),
        Msg::Frame(90_000.0),
    ] {
        // A command would leave a puzzle for the visitor's own run.
        if !(tab.model.page().shows_puzzles() && matches!(msg, Msg::Action(Action::Command(_)))) {
            tab.send(msg);
        }
        let model = &tab.model;
        let seen = model.page().with_run().map(|page| {
            let answers: Vec<_> = answers::latest(&page).into_iter().map(|it| it.result).collect();
            (&page.run.timeline.caption().told.text, answers, page.run.selection, &page.screen.field.input)
        });
        text += &format!("{}\n{seen:?}\n\n", describe(model));
    }
    text
}
