//! Dispatches the messages about lessons.

use crate::activities::lesson::{
    answers, consequence, homework, loading, opening, results, review, state_mut, steps,
};
use crate::model::Model;
use crate::model::lesson::LessonState;
use crate::model::msg::Effect;

use crate::model::lesson::LessonAction;

/// Handles a message.
pub fn update(model: &mut Model, learn: LessonAction) {
    match learn {
        LessonAction::Show => opening::show_list(model),
        LessonAction::Open(link) => opening::open(model, link),
        LessonAction::Retry => loading::retry(model),
        LessonAction::Leave => opening::leave(model),
        LessonAction::Explain(list, name) => loading::open_definition(model, list, name),
        LessonAction::CloseAside => state_mut(model).aside = None,
        LessonAction::Hint => state_mut(model).at.hints += 1,
        LessonAction::CopyCode => {
            model.effects.extend(result_code(&model.lesson).map(Effect::Copy));
            state_mut(model).at.copy_status = Some("");
        }
        LessonAction::CopyResultLink => {
            if let Some(code) = result_code(&model.lesson) {
                let fragment = format!("{}={code}", results::VERIFY_FRAGMENT);
                model.effects.push(Effect::CopyAddress { fragment, frame: None });
                state_mut(model).at.copy_status = Some("");
            }
        }
        LessonAction::Pick(id) => answers::toggle_pick(&mut model.lesson, id),
        LessonAction::Sweep(id) => answers::add_pick(&mut model.lesson, id),

        LessonAction::Wait => consequence::let_time_pass(&mut model.run, &model.lesson),
        LessonAction::OpenReview => review::open_review(model),
        LessonAction::OpenDaily => review::open_daily(model),
        LessonAction::ShowResults(text) => results::show(model, text),
        LessonAction::Next if let Some(link) = homework::next(&model.lesson) => {
            opening::go_on_to(model, link)
        }
        LessonAction::Back if let Some(link) = homework::previous(&model.lesson) => {
            opening::go_on_to(model, link)
        }
        LessonAction::Next
        | LessonAction::Back
        | LessonAction::Step(_)
        | LessonAction::Skip
        | LessonAction::Answer(_)
        | LessonAction::Number(_)
        | LessonAction::AnswerPicked
        | LessonAction::Solution
        | LessonAction::Again
        | LessonAction::TakeOver
        | LessonAction::ComeBack => steps::step(model, learn),
    }
}

/// Returns the result code of the open challenge; `None` until it is solved.
fn result_code(learning: &LessonState) -> Option<String> {
    learning.at.reached.clone()?.ok()?.1
}
