//! Dispatches the messages about lessons.

use crate::activities::lesson::{
    answers, consequence, homework, loading, opening, progress_file, results, review, state_mut, steps,
};
use crate::model::Model;
use crate::model::lesson::LessonState;
use crate::model::msg::Effect;

use crate::model::lesson::LessonMsg;

/// Handles a message.
pub fn update(model: &mut Model, learn: LessonMsg) {
    match learn {
        LessonMsg::Show => opening::show_list(model),
        LessonMsg::Open(link) => opening::open(model, link),
        LessonMsg::Loaded { file, text } => loading::on_fetched(model, &file, text),
        LessonMsg::Retry => loading::retry(model),
        LessonMsg::Leave => opening::leave(model),
        LessonMsg::Explain(list, name) => loading::open_definition(model, list, name),
        LessonMsg::CloseAside => state_mut(model).aside = None,
        LessonMsg::Hint => state_mut(model).at.hints += 1,
        LessonMsg::Import(text) => progress_file::import(model, &text),
        LessonMsg::CopyCode => {
            model.effects.extend(result_code(&model.lesson).map(Effect::Copy));
            state_mut(model).at.copy_status = Some("");
        }
        LessonMsg::CopyResultLink => {
            if let Some(code) = result_code(&model.lesson) {
                let fragment = format!("{}={code}", results::VERIFY_FRAGMENT);
                model.effects.push(Effect::CopyAddress { fragment, frame: None });
                state_mut(model).at.copy_status = Some("");
            }
        }
        LessonMsg::Pick(id) => answers::toggle_pick(&mut model.lesson, id),
        LessonMsg::Sweep(id) => answers::add_pick(&mut model.lesson, id),

        LessonMsg::Wait => consequence::let_time_pass(&mut model.run, &model.lesson),
        LessonMsg::Today(day) => review::begin_day(model, day),
        LessonMsg::OpenReview => review::open_review(model),
        LessonMsg::OpenDaily => review::open_daily(model),
        LessonMsg::ShowResults(text) => results::show(model, text),
        LessonMsg::JudgeNext => results::judge_next(&mut model.lesson),
        LessonMsg::Next if let Some(link) = homework::next(&model.lesson) => opening::go_on_to(model, link),
        LessonMsg::Back if let Some(link) = homework::previous(&model.lesson) => {
            opening::go_on_to(model, link)
        }
        LessonMsg::Next
        | LessonMsg::Back
        | LessonMsg::Step(_)
        | LessonMsg::Skip
        | LessonMsg::Answer(_)
        | LessonMsg::Number(_)
        | LessonMsg::AnswerPicked
        | LessonMsg::Solution
        | LessonMsg::Again
        | LessonMsg::TakeOver
        | LessonMsg::ComeBack => steps::step(model, learn),
    }
}

/// Returns the result code of the open challenge; `None` until it is solved.
fn result_code(learning: &LessonState) -> Option<String> {
    learning.at.reached.clone()?.ok()?.1
}
