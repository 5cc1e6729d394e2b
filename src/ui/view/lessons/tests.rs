//! Tests of what the built-in lessons write beside the servers and beside the cross.

use super::{ask, readings};
use crate::lesson::data::Part;
use crate::page_fixture::open_lesson as open;
use crate::raft::ServerId;
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::label::Line;
use crate::ui::probes::Probes;
use crate::ui::state::features::lessons::LessonAction;
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::model::action::Action;
use crate::ui::state::shell::model::Model;
use crate::ui::state::shell::update::apply;

fn play(lesson: &str, step: &str, answer: Option<Action>) -> Model {
    let mut model = open(Link::lesson(lesson, Some(step)));
    for msg in answer.into_iter().chain([Action::Lesson(LessonAction::Skip)]) {
        apply(&mut model, msg);
    }
    model
}

#[test]
fn the_bold_readings_show_the_point_of_their_step() {
    let deleted = "S1 nothing, S4 #11, S5 #11–12, S6 #6–7, S7 #4–11";
    for (lesson, step, is_answered, expected) in [
        ("06-committed", "three-of-five", false, ""),
        ("06-committed", "three-of-five", true, "S1 data: x = 1"),
        ("06-committed", "the-news-spreads", true, "S1 commitIndex 2, S2 commitIndex 2"),
        ("06-committed", "committed-is-for-ever", true, "S2 data: x = 1"),
        ("06-committed", "not-committed-is-not-safe", true, ""),
        ("08-repairing-logs", "a-shortcut", true, "S6 11→10→9→8, S7 11→7"),
        ("08-repairing-logs", "what-the-leader-did-to-its-own-log", false, deleted),
    ] {
        let model = play(lesson, step, is_answered.then_some(Action::Lesson(LessonAction::Answer(None))));
        let mut bold = Vec::new();
        for (id, lines) in readings::list(&model.run_page()) {
            if let Some(Line::Strong(text)) = lines.last() {
                bold.push(format!("{id} {text}"));
            }
        }
        assert_eq!(bold.join(", "), expected, "{step}");
    }
}

#[test]
fn the_cross_quotes_the_answer_to_every_kind_of_question() {
    let press = Action::Select(Some(Selection::Server(ServerId(1))));
    for (lesson, step, answer, expected) in [
        ("10-figure-8", "d-overwritten", Action::Lesson(LessonAction::Number("17".into())), Some("17")),
        ("10-figure-8", "d-overwritten", Action::Lesson(LessonAction::Answer(None)), None),
        ("10-figure-8", "e-how-it-is-done", Action::Lesson(LessonAction::AnswerPicked), Some("nobody")),
        (
            "08-repairing-logs",
            "question-2",
            Action::Lesson(LessonAction::Answer(Some(2))),
            Some("1, 3, 4, 2"),
        ),
        ("02-leader-election", "nobody-leads-yet", press, Some("S1")),
    ] {
        let model = play(lesson, step, Some(answer));
        let Part::Ask(question) = &model.open_lesson().step().unwrap().part else { panic!("{step}") };
        assert_eq!(ask::quote_answer(question, model.open_lesson().at()).as_deref(), expected, "{step}");
    }
}
