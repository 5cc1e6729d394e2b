//! The line under the headline, and what the top bar says about the open activity.

use std::cell::Cell;

use super::*;
use crate::features::commands::action::Command;
use crate::features::guide::second_line::{self, ShownLine};
use crate::features::guide::stops::heading;
use crate::features::guide::{self, alarm};
use crate::model::action::OpenAction;
use crate::model::msg::Msg;
use crate::story::second_line::{SecondLine, Topic};
use crate::story::{Action as Button, Step};

const FRAME_MS: f64 = 100.0;

thread_local! {
    static CLOCK_MS: Cell<f64> = const { Cell::new(0.0) };
}

/// A visitor who watches the page, frame by frame.
struct Reader {
    model: Model,
    shown: ShownLine,
    /// Each line that was shown, and for how many milliseconds.
    read: Vec<(String, f64)>,
}

impl Reader {
    fn new() -> Reader {
        let mut model = new_model();
        model.services.stopwatch = || CLOCK_MS.get();
        Reader { model, shown: ShownLine::default(), read: Vec::new() }
    }

    /// Lets one frame pass. Returns the action of the black button, if there is one.
    fn watch_frame(&mut self) -> Option<Button> {
        CLOCK_MS.set(CLOCK_MS.get() + FRAME_MS);
        update(&mut self.model, Msg::Frame(FRAME_MS * 1_000.0));
        let (step, card) = guide::advise(&self.model.run_page()).unwrap();
        self.shown.update(&self.model.run_page(), &alarm::narrate(&self.model.run_page()), card.as_ref());
        match self.read.last_mut() {
            Some((text, time)) if *text == self.shown.line.text => *time += FRAME_MS,
            _ => self.read.push((self.shown.line.text.clone(), FRAME_MS)),
        }
        if let Step::Act(action) = step { (!self.shown.is_overtaken).then_some(action) } else { None }
    }

    fn watch(&mut self, seconds: usize) {
        (0..10 * seconds).for_each(|_| _ = self.watch_frame());
    }
}

pub(super) fn line(model: &Model) -> SecondLine {
    let narration = alarm::narrate(&model.run_page());
    let card = guide::advise(&model.run_page()).and_then(|(_, card)| card);
    second_line::choose(&model.run_page(), &narration, card.as_ref(), &[])
}

/// Each answer must be there when the next button turns black, because the visitor may press it soon after.
#[test]
fn the_guided_path_answers_a_newcomers_five_questions() {
    let mut reader = Reader::new();
    let mut before_presses = Vec::new();
    for _ in 0..1_200 {
        if let Some(action) = reader.watch_frame() {
            before_presses.push(reader.shown.line.text.clone());
            reader.watch(2);
            update(&mut reader.model, Command::Button(action));
        }
    }
    let answers = [
        "Any two servers can fail",
        "A write is saved once a majority",
        "One leader puts all writes in one order.",
        "Why 5 servers? Any 2 can fail, and the other 3 are still a majority.",
        "Only one side can have that many",
        "But it can serve an old value, if it doesn't ask the others.",
        "In a split, only a majority can save.",
    ];
    assert_eq!(before_presses.len(), answers.len(), "{:#?}", reader.read);
    for (line, answer) in before_presses.iter().zip(answers) {
        assert!(line.contains(answer), "{answer}: {before_presses:#?}");
    }
    assert!(reader.shown.line.text.starts_with("x = 2 is gone."), "{:#?}", reader.read);
    assert!(guide::advise(&reader.model.run_page()).unwrap().1.unwrap().is_your_turn);
}

#[test]
fn a_reason_stays_until_it_is_read_or_the_user_acts() {
    let mut reader = Reader::new();
    reader.watch(5);
    update(&mut reader.model, Command::Button(Button::Write));
    let is_saved = (0..100).any(|_| {
        reader.watch_frame();
        line(&reader.model).text.starts_with("A write is saved once")
    });
    assert!(is_saved, "{:#?}", reader.read);
    assert!(reader.shown.line.text.starts_with("Each server copies"), "{:#?}", reader.read);
    assert!(reader.shown.is_overtaken);
    update(&mut reader.model, Command::Button(Button::Crash));
    reader.watch_frame();
    assert!(reader.shown.line.text.starts_with("The outer arc"), "{:#?}", reader.read);
}

#[test]
fn a_line_that_counts_the_voters_goes_when_a_learner_gets_its_vote() {
    let mut reader = Reader::new();
    reader.watch(5);
    update(&mut reader.model, Command::Typed("add S6".into()));
    // By now, the receipt that earns S6 its vote is on its way.
    reader.watch(5);
    (0..5).for_each(|_| _ = reader.watch_frame());
    update(&mut reader.model, Command::Typed("kill S6".into()));
    reader.watch_frame();
    assert!(reader.shown.line.text.starts_with("S6 has no vote yet"), "{:#?}", reader.read);
    reader.watch(1);
    assert!(reader.shown.line.text.contains("4 of"), "{:#?}", reader.read);
}

#[test]
fn the_line_takes_the_first_topic_that_applies() {
    let cases: [(&[&str], Topic, &str); 5] = [
        (&["break majority-elects", "timeout S2", "timeout S3", "run 50ms"], Topic::BrokenGuarantee, ""),
        (&["set sessions=off", "SET a 1", "run 100ms"], Topic::Trouble, "Unsafe setting."),
        (&["kill S4", "run 10ms"], Topic::Reason, "Saving takes 3 of 5 servers."),
        (&["pause S4", "run 10ms"], Topic::Reason, "To the others, a pause looks like a crash."),
        (&["run 100ms", "kill S4", "snapshot S2", "run 10ms"], Topic::Health, "The others carry on"),
    ];
    for (lines, topic, start) in cases {
        let (mut model, _) = with_a_leader();
        lines.iter().for_each(|it| assert!(run_command_line(&mut model, it), "{it}"));
        let line = line(&model);
        assert!(line.topic == topic && line.text.starts_with(start), "{lines:?}: {line:?}");
    }
}

#[test]
fn the_way_back_says_where_it_leads() {
    let mut model = new_model();
    assert_eq!(heading::of(&model.page()), None);
    update(&mut model, OpenAction::Scenario("slow-disk"));
    assert!(run_command_line(&mut model, "kill S2"));
    for (label, is_what_if) in [("Back to the scenario", true), ("Back to your run", false)] {
        let heading = heading::of(&model.page()).unwrap();
        assert_eq!((&*heading.stops.title, heading.stops.leave.label), ("One slow disk", label));
        assert_eq!(heading.is_what_if, is_what_if);
        update(&mut model, heading.stops.leave.msg.unwrap());
    }
    assert_eq!(heading::of(&model.page()), None);
}

#[test]
fn a_read_is_explained_only_if_its_server_can_answer() {
    for (fault, read, is_explained) in [
        ("kill S3", "GET x @S2 local", true),
        ("kill S2", "GET x @S2 local", false),
        ("kill S3", "GET x", true),
        ("kill S2 S3", "GET x", false),
    ] {
        let mut model = super::commands::paused_cluster(3, true);
        [fault, read, "run 5ms"].iter().for_each(|line| super::stage::enter(&mut model, line));
        let card = guide::advise(&model.run_page()).unwrap().1.unwrap();
        assert_eq!(card.line().is_some(), is_explained, "{fault}; {read}: {card:?}");
    }
}
