//! Tests the log puzzles: their links, the clicker, and the way to a run and back.

use super::*;
use crate::features::log_editor::state::LogEditorAction;
use crate::features::pictures;
use crate::features::pictures::state::{Format, View};
use crate::features::puzzles::find_neighbour;
use crate::features::puzzles::state::{Disclosure, Mode, PuzzleAction};
use crate::features::share::state::ShareAction;
use crate::model::action::{Action, PageAction, TimeAction};
use crate::model::msg::{Effect, Msg};
use crate::model::reply::{Reply, Ticket};
use crate::page_fixture;
use crate::puzzle::{Guess, Puzzle, Run, Solution, Table};
use crate::recording::link::locks::Locks;

fn table(model: &Model) -> String {
    model.page().puzzles().unwrap().solution().table.to_link()
}

#[test]
fn the_specimens_of_links_open_their_tables() {
    for line in include_str!("../../../../../tests/specimens/puzzles.txt").lines() {
        let (link, logs) = line.split_once(' ').unwrap();
        assert_eq!(table(&page_fixture::at_address(link)), logs, "{link}");
    }
}

#[test]
fn a_mistake_keeps_the_address_and_hides_the_answers() {
    let mut model = page_fixture::at_address("#logs");
    update(&mut model, PuzzleAction::Type("1 2\n1".into()));
    assert_eq!(model.rewritten_addresses().last(), Some(&"#logs=1,2/1"));
    update(&mut model, PuzzleAction::Type("1 2\n1 x".into()));
    assert!(matches!(model.page().puzzles().unwrap().mode(), Mode::Own { error: Some(_), .. }));
    assert_eq!(table(&model), "1,2/1");
    assert_eq!(model.page().puzzles().unwrap().answer(), None);
}

#[test]
fn a_press_in_the_grid_keeps_the_labels() {
    for (typed, expected, link) in [
        ("(a) 1 1 2\n(b) 1 1 down\n(c) 1", "(a) 1 1 2\n(b) 1 1 down\n(c) 1 1", "a:1,1,2/b:1,1,down/c:1,1"),
        ("Ann: 1 2\nBob: 1\nCy: -", "Ann: 1 2\nBob: 1\nCy: 1 1", "Ann:1,2/Bob:1/Cy:1,1"),
        (
            "node 0: 1\nnode 1: 1\nnode 2: 1",
            "node 0: 1\nnode 1: 1\nnode 2: 1 1",
            "node,0:1/node,1:1/node,2:1,1",
        ),
        ("0: 1\n1: -\n2: 1", "0: 1\n1: -\n2: 1 1", "0:1/1:-/2:1,1"),
    ] {
        let mut model = page_fixture::at_address("#logs");
        update(&mut model, PuzzleAction::Type(typed.into()));
        update(&mut model, Action::LogEditor(LogEditorAction::SetTerm { server: 2, index: 2, term: 1 }));
        let Mode::Own { text, .. } = model.page().puzzles().unwrap().mode() else { panic!() };
        assert_eq!((text.as_str(), table(&model).as_str()), (expected, link));
    }
}

#[test]
fn a_long_search_goes_on_after_the_keystroke() {
    let (mut model, hard) =
        (page_fixture::at_address("#logs=1/1"), "1,2,5,9,12/1,3,7,14/1,4,8,11/1,6,10/1,2,13/1,3,15/16");
    let solved = |text| Reply::PuzzleSolved(Box::new(Solution::of(Table::read(text).unwrap())));
    update(&mut model, PuzzleAction::Type(hard.into()));
    update(&mut model, solved("2/2"));
    assert_eq!(table(&model), "1/1");
    update(&mut model, solved(hard));
    assert_eq!(table(&model), hard);
}

#[test]
fn a_clicker_reaches_every_question_and_then_plays_a_run() {
    let mut model = page_fixture::at_address("#logs=1,2,4/1,2/1,2/1/1,3");
    update(&mut model, PageAction::Present);
    for question in 0..3 {
        let shown = |model: &Model| model.page().puzzles().map(|it| (it.question(), it.progress()));
        assert_eq!(shown(&model), Some((question, Disclosure::Hidden)));
        update(&mut model, Action::GoToStop(Direction::Onward));
        assert_eq!(shown(&model), Some((question, Disclosure::Revealed)));
        update(&mut model, Action::GoToStop(Direction::Onward));
    }
    assert!(!model.page().shows_puzzles() && model.run().timeline.playback().playing);
    for _ in 0..20 {
        if !model.page().shows_puzzles() {
            assert_eq!(model.open_lesson().error(), None);
            update(&mut model, Action::GoToStop(Direction::Onward));
        }
    }
    assert!(model.page().shows_puzzles() && model.visitor.course.progress().is_empty());
}

#[test]
fn going_back_from_a_run_keeps_the_guess() {
    let mut model = page_fixture::at_address("#puzzle=20");
    update(&mut model, PuzzleAction::Answer(Some(Guess::Safe(3))));
    assert_eq!(
        model.place.screen.aside,
        Some(("misconceptions", "an-entry-on-a-majority-is-committed".into()))
    );
    let before = model.page().puzzles().unwrap().mode().clone();
    update(&mut model, PuzzleAction::Watch(Run::Loss(0)));
    assert!(!model.page().shows_puzzles());
    update(&mut model, Msg::linked("#puzzle=20".into()));
    assert!(model.page().shows_puzzles() && *model.page().puzzles().unwrap().mode() == before);
    update(&mut model, TimeAction::PlayOrPause);
    assert!(model.activity().run().is_none(), "Play doesn't leave the puzzle");
    update(&mut model, Msg::linked(String::new()));
    assert!(model.page().puzzles().is_none() && model.run().timeline.playback().playing);
}

#[test]
fn a_lock_on_solutions_hides_the_answer() {
    let mut model = page_fixture::at_address("#puzzle=20&locks=solutions");
    update(&mut model, PuzzleAction::Answer(None));
    update(&mut model, PuzzleAction::Watch(Run::Past));
    update(&mut model, Action::GoToStop(Direction::Onward));
    assert!(model.page().shows_puzzles() && model.page().puzzles().unwrap().answer().is_none());
}

#[test]
fn the_trap_of_figure_8_comes_early_and_often_and_every_puzzle_comes_once() {
    let order = std::iter::successors(Some(1), |number| Some(find_neighbour(*number, Direction::Onward)));
    let mut order: Vec<u32> = order.take(100).collect();
    let is_trap = |number: &&u32| {
        let puzzle = Puzzle::numbered(**number);
        let mut blamed = (0..8).filter_map(|count| puzzle.judge(Some(&Guess::Safe(count))).misconception);
        *number % 3 == 2 && blamed.any(|name| name == "an-entry-on-a-majority-is-committed")
    };
    assert_eq!(Vec::from_iter(order[..15].iter().filter(is_trap)), [&20, &44, &50]);
    assert!(order.windows(2).all(|pair| find_neighbour(pair[1], Direction::Back) == pair[0]));
    order.sort();
    assert_eq!(order, Vec::from_iter(1..=100));
}

#[test]
fn only_the_first_answer_to_a_puzzle_counts() {
    let mut model = page_fixture::at_address("#puzzle=20");
    for guess in [None, Some(Guess::Safe(3)), Some(Guess::Safe(2))] {
        update(&mut model, PuzzleAction::Answer(guess));
    }
    assert!(model.visitor.course.progress().write().ends_with("\npuzzle 20 wrong\n"));
}

#[test]
fn a_picture_has_the_answer_only_once_the_screen_shows_it() {
    let draw = |model: &Model| {
        let marked = model.page().puzzles().unwrap().marked_table(true, Locks::default()).unwrap();
        pictures::puzzle::draw(&marked, &pictures::palette::PAPER).marks
    };
    let mut model = page_fixture::at_address("#logs=Ann:1,2/Bob:1/Cy:1,3");
    update(&mut model, PuzzleAction::Onward);
    update(&mut model, PuzzleAction::Onward);
    let question = draw(&model);
    assert!(question.contains(">Ann<") && question.contains(">t3<"), "{question}");
    assert!(!question.contains(">can be lost<"));
    update(&mut model, PuzzleAction::Answer(None));
    assert!(draw(&model).contains(">can be lost<"));
}

#[test]
fn a_puzzle_is_saved_as_a_picture_and_a_failure_is_shown() {
    let mut model = page_fixture::at_address("#puzzle=1");
    update(&mut model, Action::Share(ShareAction::Show));
    update(&mut model, PuzzleAction::SavePicture(Format::Png));
    assert!(model.effects.contains(&Effect::SavePicture(View::Logs, Format::Png)));
    update(&mut model, Msg::Reply(Ticket::Page, Reply::PictureFailed("too large".into())));
    assert!(model.place.screen.status.contains("too large"));
}
