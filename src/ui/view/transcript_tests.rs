//! Plays the transcripts in `tests/transcripts/`, and compares what every view says with what the file has.
//!
//! A transcript is a series of blocks, separated by empty lines. A block has its steps, a line `---`, and the views
//! after those steps. `UPDATE=1 cargo unit transcripts` rewrites the views. A step is a line for the console, or:
//!
//! | step | does |
//! |---|---|
//! | `> LINE` | types a line into the command field |
//! | `paste A ⏎ B` | pastes lines into the command field |
//! | `press Write` | presses `Write`, `Split`, `Heal` or `Why?`, or `Do it` in *Why?* |
//! | `menu S1 Reconnect` | presses an item in a server's menu |
//! | `play 100ms` | plays as the page does, so that waiting commands are sent |
//! | `back 100ms` | goes back in time |
//! | `inside S1`, `next decision` | opens the close-up, or steps in it, and adds it to the views |
//! | `guess first` | switches *Guess first* in the close-up |
//! | `select message` | selects the oldest message in flight, and adds its close-up to the views |
//! | `reload`, `share` | opens the saved run, or a link to the playhead, in a new page |
//! | `why S1`, `why c1`, `menu S1`, `roles` | adds that explanation, that menu, or the roles in the paper's words to the views |

mod views;

use std::fs;
use std::path::Path;

use crate::listing::list_folder;
use crate::page_fixture::{self, run_command_line};
use crate::raft::{Micros, ServerId, Time};
use crate::story::{self, Action as Button};
use crate::ui::base::direction::Direction;
use crate::ui::base::selection::Selection;
use crate::ui::probes::Probes;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::commands::transcript;
use crate::ui::state::features::inside::state::InsideAction;
use crate::ui::state::features::runs::saved_run;
use crate::ui::state::features::share::state::ShareAction;
use crate::ui::state::features::stage::action_list;
use crate::ui::state::model::action::{Action, SeekAction, TimeAction, ToolAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::shell::model::{Model, StartupInput};
use crate::ui::state::shell::update::apply as update;

/// The real microseconds of one frame.
const FRAME: f64 = 100_000.0;
/// The number of frames after which `play` counts as stuck.
const MAX_FRAMES: usize = 10_000;

fn parse_span(text: &str) -> Micros {
    Micros::millis(
        text.strip_suffix("ms").and_then(|number| number.parse().ok()).expect("a time such as 20ms"),
    )
}

fn parse_server(name: &str) -> ServerId {
    ServerId(name[1..].parse().expect("a server such as S1"))
}

fn play(model: &mut Model, span: Micros) {
    let end = model.run().timeline.now() + span;
    if !model.run().timeline.playback().playing {
        update(model, TimeAction::PlayOrPause);
    }
    for _ in 0..MAX_FRAMES {
        if model.run().timeline.now() >= end {
            update(model, TimeAction::PlayOrPause);
            return;
        }
        update(model, Msg::Frame(FRAME));
    }
    panic!("the run doesn't play");
}

fn press(model: &mut Model, button: &str) {
    let msg = match button {
        "Write" => Action::Command(Command::Button(Button::Write)),
        "Split" => Action::Command(Command::Button(Button::Split)),
        "Heal" => Action::Command(Command::Button(Button::Heal)),
        "Do it" => Action::Command(Command::Remedy(
            story::reason(
                &model.run().timeline.frame().cluster,
                &model.run().timeline.frame().violations,
                model.run().timeline.player().events(),
            )
            .remedy,
        )),
        "Why?" => Action::Tool(ToolAction::Explain),
        _ => panic!("there is no button {button}"),
    };
    update(model, msg);
}

/// Presses an item of a server's menu or, if no item is named, returns the menu as a view.
fn use_menu(model: &mut Model, words: &str) -> Option<String> {
    let (server, label) = words.split_once(' ').unwrap_or((words, ""));
    let mut items =
        action_list::of_server(&model.run().timeline.frame().cluster, parse_server(server)).into_iter();
    if label.is_empty() {
        return Some(views::section("menu", [Vec::from_iter(items.map(|item| item.label)).join(", ")]));
    }
    update(model, Command::Remedy(items.find(|item| item.label == label).expect(label).statements));
    None
}

/// Carries out a step, and returns the view that it adds, if any.
fn run_step(model: &mut Model, step: &str) -> Option<String> {
    match step.split_once(' ').unwrap_or((step, "")) {
        (">", line) => _ = update(model, Command::Offered(line.into())),
        ("paste", text) => _ = update(model, Command::Typed(text.replace(" ⏎ ", "\n"))),
        ("press", button) => press(model, button),
        ("play", span) => play(model, parse_span(span)),
        ("back", span) => {
            _ = update(model, SeekAction::ToTime(Time(model.run().timeline.now().0 - parse_span(span).0)))
        }
        ("reload", _) => {
            let left_open = Some(("Run".into(), saved_run::write(model.run())));
            *model = page_fixture::in_new_tab(StartupInput {
                left_open,
                returns: true,
                ..StartupInput::default()
            });
        }
        ("share", _) => {
            update(model, ShareAction::Show);
            *model = page_fixture::in_new_tab(StartupInput {
                fragment: model.page().screen.sharing.fragment().to_string(),
                ..StartupInput::default()
            });
        }
        ("menu", words) => return use_menu(model, words),
        ("why", party) => return Some(views::explain_party(&model.run_page(), party)),
        ("inside", server) => {
            model.with_run(|run, _, cx| run.step_inside(cx.screen).open(parse_server(server)));
            model.with_run(|run, role, cx| {
                run.inside.sync(&run.timeline, run.selection, role, cx.screen, None)
            });
            return Some(views::close_up(model.run()));
        }
        ("next", "decision") => {
            model.with_run(|run, _, cx| {
                run.step_inside(cx.screen).update(InsideAction::Step(Direction::Onward))
            });
            return Some(views::close_up(model.run()));
        }
        ("guess", "first") => {
            model.with_run(|run, _, cx| run.step_inside(cx.screen).update(InsideAction::SwitchGuessing))
        }
        ("select", "message") => {
            model.with_run(|run, _, _| {
                run.selection = run
                    .timeline
                    .frame()
                    .cluster
                    .network
                    .in_flight
                    .keys()
                    .next()
                    .copied()
                    .map(Selection::Message)
            });
            model.with_run(|run, role, cx| {
                run.inside.sync(&run.timeline, run.selection, role, cx.screen, None)
            });
            return Some(views::close_up(model.run()));
        }
        ("roles", _) => return Some(views::roles_in_paper_words(model.run())),
        _ => assert!(
            run_command_line(model, step),
            "{step}: {:?}",
            model.run().commands.output().entries().last()
        ),
    }
    model.with_run(|run, role, cx| transcript::sync(run, role, cx, false));
    None
}

/// Returns a transcript with the views that its steps give today.
fn replay(transcript: &str) -> String {
    let mut model = page_fixture::in_new_tab(StartupInput::default());
    update(&mut model, TimeAction::PlayOrPause);
    let mut blocks = Vec::new();
    for block in transcript.split("\n\n") {
        let (steps, _) = block.split_once("\n---").expect("each block has a line ---");
        let added: String = steps.lines().filter_map(|step| run_step(&mut model, step)).collect();
        blocks.push(format!("{steps}\n---\n{}{added}", views::all(&model.run_page())));
    }
    blocks.join("\n")
}

#[test]
fn every_view_says_what_the_transcripts_have() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/transcripts");
    let paths: Vec<_> = list_folder(folder).collect();
    assert!(!paths.is_empty());
    let mut differences = Vec::new();
    for path in paths {
        println!("{}", path.display());
        let expected = fs::read_to_string(&path).unwrap();
        let actual = replay(&expected);
        if std::env::var_os("UPDATE").is_some() {
            fs::write(&path, actual).unwrap();
        } else if actual != expected {
            let first =
                expected.lines().zip(actual.lines()).find(|(old, new)| old != new).unwrap_or_default();
            differences.push(format!("{}\n- {}\n+ {}", path.display(), first.0, first.1));
        }
    }
    assert!(
        differences.is_empty(),
        "{}\nIf that is intended: UPDATE=1 cargo unit transcripts",
        differences.join("\n")
    );
}
