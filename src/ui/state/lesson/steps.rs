//! Moving between steps, and the actions within one.

use std::rc::Rc;

use crate::lesson::stage::begins_new_run;
use crate::recording::Player;
use crate::recording::link::locks::Lock;
use crate::story::turning::stops::moment_of;
use crate::ui::base::direction::Direction;
use crate::ui::state::lesson::answers;
use crate::ui::state::lesson::data::{self, Lesson, Part, Sheet};
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::loading::{LoadState, fetch};
use crate::ui::state::lesson::opening::{adopt_run, go_on_to, leave, mark_stop, show_list};
use crate::ui::state::lesson::place::{AnswerState, SolutionState, StepState};
use crate::ui::state::lesson::progress::StepOutcome;
use crate::ui::state::lesson::progress_file::save;
use crate::ui::state::lesson::show::{self, Stretch};
use crate::ui::state::lesson::stage::{self, StagedRun};
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::lesson::{LessonState, plan, state_mut, subject};
use crate::ui::state::model::Model;
use crate::ui::state::msg::SideEffect;
use crate::ui::state::run::runs::autosave;
use crate::ui::state::run::saved_run;
use crate::ui::state::time::playback::Pause;
use crate::ui::state::time::{notes, seek};

/// Handles a message for the open lesson or challenge.
pub fn step(model: &mut Model, learn: LessonMsg) {
    match learn {
        _ if model.learning.lesson.is_none() && model.learning.sheet.is_none() => show_list(model),
        LessonMsg::Next
            if (model.screen.present || model.learning.plan.is_some()) && advance_within_step(model) => {}
        LessonMsg::Back
            if (model.screen.present || model.learning.plan.is_some()) && go_back_within_step(model) => {}
        LessonMsg::Next if let Some(plan) = model.learning.plan => {
            plan::next_stop(plan).into_iter().for_each(|link| go_on_to(model, link));
        }
        LessonMsg::Back if let Some(plan) = model.learning.plan => {
            let stop = plan::previous_stop(plan, model.learning.link.as_ref());
            stop.into_iter().for_each(|link| go_on_to(model, link));
        }
        LessonMsg::Next if model.learning.is_review || model.learning.is_generated() && !has_more(model) => {
            leave(model)
        }
        LessonMsg::Next => go_to_next_step(model),
        LessonMsg::Back => match model.learning.at.step.checked_sub(1) {
            Some(before) => open_step(model, before),
            None => restart(model),
        },
        LessonMsg::Step(step) => open_step(model, step),
        LessonMsg::Skip => show::finish(model),
        LessonMsg::Answer(choice) => {
            let at = &mut state_mut(model).at;
            if at.answer == AnswerState::Open {
                (at.typed, at.pressed_server, at.picked) = (None, None, None);
            }
            predict(model, choice);
        }
        LessonMsg::Number(text) => answers::type_number(model, &text),
        LessonMsg::Solution => show_or_play_solution(model),
        LessonMsg::Again => restart(model),
        LessonMsg::TakeOver => {
            mark_stop(model);
            adopt_run(model);
        }
        LessonMsg::ComeBack => return_to_step(model),
        // `update` handles these.
        LessonMsg::Show
        | LessonMsg::Open(_)
        | LessonMsg::List
        | LessonMsg::Hint
        | LessonMsg::Leave
        | LessonMsg::Explain(..)
        | LessonMsg::CloseAside
        | LessonMsg::Loaded { .. }
        | LessonMsg::Retry
        | LessonMsg::CopyCode
        | LessonMsg::Pick(_)
        | LessonMsg::Sweep(_)
        | LessonMsg::AnswerPicked
        | LessonMsg::Wait
        | LessonMsg::Today(_)
        | LessonMsg::OpenReview
        | LessonMsg::OpenDaily
        | LessonMsg::ShowResults(_)
        | LessonMsg::JudgeNext
        | LessonMsg::CopyResultLink
        | LessonMsg::Export
        | LessonMsg::Import(_) => {}
    }
}

/// Advances within a step for a presenter's clicker: through its notes, to its end, then to the answer or the
/// solution. Returns `false` if nothing is left to show.
fn advance_within_step(model: &mut Model) -> bool {
    let asks = matches!(model.learning.step().map(|step| &step.part), Some(Part::Ask(_)));
    let at = &model.learning.at;
    let is_unsolved =
        model.learning.task().is_some() && at.reached.is_none() && at.solution != SolutionState::Played;
    match show::is_under_way(model) {
        true if model.playback.playing => show::play_on(model, None),
        true => model.playback.play(),
        false if asks && model.learning.at.answer == AnswerState::Open => reveal_answer(model),
        false if is_unsolved && !model.locks.has(Lock::Solutions) => {
            state_mut(model).at.solution = SolutionState::Played;
            load_step_run(model, true);
        }
        false => return false,
    }
    true
}

/// Undoes one press of a presenter's clicker: goes to the note before, or hides the answer or the solution. Returns
/// `false` at the step's first stop.
fn go_back_within_step(model: &mut Model) -> bool {
    let Some(begin) = model.stretch.as_ref().map(|stretch| stretch.begin) else { return false };
    if let Some(cue) = notes::find(model, Direction::Back).filter(|cue| *cue > begin) {
        seek::go_to_event(model, moment_of(cue));
        return true;
    }
    let at = &mut state_mut(model).at;
    let is_revealed = at.answer != AnswerState::Open || at.solution == SolutionState::Played;
    if is_revealed {
        *at = StepState { step: at.step, ..StepState::default() };
        load_step_run(model, false);
    }
    is_revealed
}

/// Plays the answer to the open question. Servers that were picked count as the room's answer.
fn reveal_answer(model: &mut Model) {
    match answers::picked_servers(model).is_some_and(|picked| !picked.is_empty()) {
        true => answers::answer_picked(model),
        false => step(model, LessonMsg::Answer(None)),
    }
}

/// Returns whether the open lesson or plan has more to show.
pub(crate) fn has_more(model: &Model) -> bool {
    let learning = &model.learning;
    match learning.plan {
        Some(_) => !learning.has_ended_plan(),
        None => learning.lesson.as_ref().is_some_and(|lesson| learning.at.step + 1 < lesson.steps.len()),
    }
}

fn go_to_next_step(model: &mut Model) {
    let learning = &model.learning;
    let Some(lesson) = &learning.lesson else { return };
    match (learning.at.step + 1 < lesson.steps.len(), next_lesson(learning)) {
        (true, _) => open_step(model, learning.at.step + 1),
        (false, Some(id)) => go_on_to(model, Link::lesson(&id, None)),
        (false, None) => {}
    }
}

/// Returns the id of the lesson after the open one.
pub fn next_lesson(learning: &LessonState) -> Option<String> {
    let (LoadState::Here(index), Some(lesson)) = (&learning.index, &learning.lesson) else { return None };
    let position = index.lessons.iter().position(|listed| listed.id == lesson.id)?;
    index.lessons.get(position + 1).map(|listed| listed.id.clone())
}

/// Opens a loaded lesson or challenge, if it is still wanted.
pub fn on_loaded(model: &mut Model, file: &str, text: Result<String, String>) {
    let link = model.learning.link.clone();
    let Some(link) = link.filter(|_| pending_file(&model.learning).is_some_and(|lacking| lacking == file))
    else {
        return;
    };
    let is_lesson = link.file == file && link.to_challenge().is_none();
    let read = text.and_then(|text| match is_lesson {
        true => data::lesson(&text).map(|lesson| begin_lesson(model, lesson, &link)),
        false => data::sheet(&text).map(|sheet| begin_challenge(model, sheet)),
    });
    if let Err(why) = read {
        state_mut(model).trouble = Some(why);
    }
}

/// Returns the file that the panel is waiting for, if any.
pub fn pending_file(learning: &LessonState) -> Option<String> {
    let link = learning.link.as_ref()?;
    match (learning.step().map(|step| &step.part), &learning.sheet) {
        (Some(Part::Challenge(id)), None) => Some(Link::challenge(id).file),
        (Some(_), _) | (_, Some(_)) => None,
        (None, None) => Some(link.file.clone()),
    }
}

fn begin_lesson(model: &mut Model, lesson: Lesson, link: &Link) {
    let position = link.find_step(&lesson);
    // An author who renames the open step of a draft stays at that step.
    let step = position.unwrap_or(model.learning.at.step.min(lesson.steps.len() - 1));
    state_mut(model).lesson = Some(Rc::new(lesson));
    open_step(model, step);
}

fn begin_challenge(model: &mut Model, sheet: Sheet) {
    state_mut(model).sheet = Some(Rc::new(sheet));
    load_step_run(model, true);
    keep_plan_position(state_mut(model));
}

/// Opens a step of the current lesson.
pub fn open_step(model: &mut Model, step: usize) {
    let Some(lesson) = model.learning.lesson.clone().filter(|lesson| step < lesson.steps.len()) else {
        return;
    };
    if model.learning.is_review {
        // The other steps need the servers' original names.
        return go_on_to(model, Link::lesson(&lesson.id, Some(&lesson.steps[step].id)));
    }
    let learning = state_mut(model);
    (learning.at, learning.sheet) = (StepState { step, ..StepState::default() }, None);
    (learning.trouble, learning.aside, learning.listed) = (None, None, false);
    let here = &lesson.steps[step];
    learning.link = Some(Link::lesson(&lesson.id, Some(&here.id)));
    if !learning.is_generated() {
        learning.progress.note(&lesson.id, &here.id, StepOutcome::Seen);
        save(model);
    }
    keep_plan_position(state_mut(model));
    load_step_run(model, true);
    if let Part::Challenge(id) = &here.part {
        fetch(model, &Link::challenge(id).file);
    }
}

/// Moves the plan to the open step, if that step is one of the plan's stops.
fn keep_plan_position(learning: &mut LessonState) {
    if let (Some(plan), Some(link)) = (&mut learning.plan, &learning.link) {
        plan.move_to(link);
    }
}

/// Loads the step's run, and either plays its stretch or skips to the end.
pub(super) fn load_step_run(model: &mut Model, play: bool) {
    match build_step_run(&model.learning).and_then(|staged| open_staged_run(model, &staged)) {
        Ok(()) if play && show::is_under_way(model) => model.playback.play(),
        Ok(()) if play => {}
        Ok(()) => show::finish(model),
        Err(why) => state_mut(model).trouble = Some(why),
    }
}

/// Builds the step's run, including the reveal or solution if the learner has got that far.
fn build_step_run(learning: &LessonState) -> Result<StagedRun, String> {
    let (at, none) = (&learning.at, Vec::new());
    let (mut before, show) = match (&learning.sheet, &learning.lesson) {
        (Some(sheet), _) => (none, sheet.challenge.start.text.as_str()),
        (None, Some(lesson)) => {
            (stage::earlier_scripts(lesson, at.step), lesson.steps[at.step].show.as_str())
        }
        (None, None) => (none, ""),
    };
    let further = match (learning.step().map(|step| &step.part), learning.task()) {
        (Some(Part::Ask(ask)), _) if at.answer != AnswerState::Open => Some(ask.reveal.as_str()),
        (_, Some(task)) if at.solution == SolutionState::Played => Some(task.solution.as_str()),
        _ => None,
    };
    let last = match further {
        Some(further) => {
            before.push(show);
            further
        }
        None if before.is_empty() || begins_new_run(show) => {
            let (setup, story) = stage::split_setup(show);
            before.extend((!setup.is_empty()).then_some(setup));
            story
        }
        None => show,
    };
    stage::stage(&before, last)
}

fn open_staged_run(model: &mut Model, staged: &StagedRun) -> Result<(), String> {
    let player = Player::open(staged.recording.clone()).map_err(|refused| refused.to_string())?;
    model.load_run(player);
    // The console's output belongs to the previous run.
    Rc::make_mut(&mut model.talk).clear();
    model.playback.end_fast_forward();
    model.runs.seen.set(None);
    show::play_to(&mut model.player, staged.begin);
    let (slowed, events) = (model.playback.slowdown(), show::preview_events(&model.player, staged.end));
    let stretch = Stretch::of(staged, slowed).paced(staged.begin.0, &events, slowed);
    seek::sync_with_player(model);
    model.playback.pause(Pause::Waiting);
    model.playback.forget_choice();
    model.stretch = Some(stretch);
    let first = staged.recording.acts.len();
    let mut at_end = model.player.clone();
    show::play_to(&mut at_end, staged.end);
    let learning = state_mut(model);
    learning.at.shows_logs |= subject::needs_logs(learning, &at_end.checked().cluster);
    learning.at.servers = at_end.checked().cluster.machines.keys().copied().collect();
    (learning.at.away, learning.at.shown, learning.at.setup_statement_count, learning.at.reached) =
        (false, false, first, None);
    let name = learning.lesson.as_ref().map(|lesson| &lesson.title);
    let name = name.or(learning.sheet.as_ref().map(|sheet| &sheet.challenge.title)).cloned();
    model.runs.name = model.runs.unique_name(&name.unwrap_or_default());
    Ok(())
}

/// Records the learner's prediction and plays the outcome. `choice` is `None` if they skipped it or matched no option.
pub(crate) fn predict(model: &mut Model, choice: Option<usize>) {
    let Some(Part::Ask(ask)) = model.learning.step().map(|step| &step.part) else { return };
    if model.learning.at.answer == AnswerState::Open && choice.is_none_or(|choice| choice < ask.choices.len())
    {
        state_mut(model).at.answer = AnswerState::Given(choice);
        load_step_run(model, true);
    }
}

/// Shows the solution, or plays it if it is already shown.
fn show_or_play_solution(model: &mut Model) {
    let at = &mut state_mut(model).at;
    if at.solution == SolutionState::Closed {
        at.solution = SolutionState::Open;
    } else {
        at.solution = SolutionState::Played;
        load_step_run(model, true);
    }
}

fn restart(model: &mut Model) {
    let at = &mut state_mut(model).at;
    *at = StepState { step: at.step, hints: at.hints, ..StepState::default() };
    load_step_run(model, true);
}

/// Returns to the step where the learner left it, without replaying its stretch.
fn return_to_step(model: &mut Model) {
    if !model.learning.at.away {
        return;
    }
    if autosave::needs_saving(model) {
        model.errands.retain(|effect| *effect != SideEffect::KeepRun);
        autosave::save_closed_run(model, &saved_run::write(model));
    }
    let at = &mut state_mut(model).at;
    let stop = at.left_at.take();
    if let AnswerState::Told(chosen, _) = at.answer {
        at.answer = AnswerState::Given(chosen);
    }
    load_step_run(model, false);
    if let Some(stop) = stop.filter(|stop| *stop < model.player.time_and_event_count()) {
        seek::go_to_event(model, moment_of(stop));
    }
}
