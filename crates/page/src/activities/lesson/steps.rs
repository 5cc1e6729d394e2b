//! Moving between steps, and the actions within one.

use std::rc::Rc;

use crate::activities::lesson::loading::fetch;
use crate::activities::lesson::opening::{adopt_run, go_on_to, leave, mark_stop, show_list};
use crate::activities::lesson::progress_file::save;
use crate::activities::lesson::show;
use crate::activities::lesson::sync::has_left_script;
use crate::activities::lesson::{answers, evidence, options, slide, state_mut, subject};
use crate::base::direction::Direction;
use crate::lesson::data::{Lesson, Part, Sheet};
use crate::lesson::stage::begins_new_run;
use crate::model::Model;
use crate::model::action::Action;
use crate::model::branches::{BranchAction, UndoStep};
use crate::model::layout::Tool;
use crate::model::lesson::LessonAction;
use crate::model::lesson::LessonState;
use crate::model::lesson::LoadState;
use crate::model::lesson::data;
use crate::model::lesson::link::Link;
use crate::model::lesson::place::{AnswerState, Explanation, SolutionState, StepState};
use crate::model::lesson::progress::StepOutcome;
use crate::model::lesson::stage::{self, StagedRun};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::segment::Segment;
use crate::model::time::playback::Pause;
use crate::recording::Player;
use crate::recording::link::locks::{Lock, Locks};
use crate::run::autosave;
use crate::run::saved_run;
use crate::story::turning::stops::{Position, moment_of};
use crate::time::notes;
use crate::words::language::phrase;

/// What is left to do after the state of a step has changed.
#[must_use]
pub enum Sequel {
    Nothing,
    /// Load the step's run again, and play its segment.
    Play,
    /// Load the step's run again, and skip to the end of its segment.
    Show,
    OpenStep(usize),
    /// Go on to a step in any lesson.
    Open(Link),
    /// Go to the neighbouring item of the lecture.
    PassOn(Direction),
    Leave,
}

pub fn carry_out(model: &mut Model, sequel: Sequel) {
    match sequel {
        Sequel::Nothing => {}
        Sequel::Play => load_step_run(model, true),
        Sequel::Show => load_step_run(model, false),
        Sequel::OpenStep(step) => open_step(model, step),
        Sequel::Open(link) => go_on_to(model, link),
        Sequel::PassOn(direction) => _ = model.lecture.pass_on(direction),
        Sequel::Leave => leave(model),
    }
}

/// Handles a message for the open lesson or challenge.
pub fn step(model: &mut Model, learn: LessonAction) {
    let has_clicker = model.screen.present || model.lesson.is_in_lecture;
    let is_missing_item = model.lesson.is_in_lecture && pending_file(&model.lesson).is_some();
    let find_explanation =
        |direction| slide::find_explanation(&model.lesson, direction).filter(|_| model.screen.present);
    let sequel = match learn {
        LessonAction::Next | LessonAction::Back if is_missing_item && model.lesson.trouble.is_none() => {
            return;
        }
        LessonAction::Next if is_missing_item => Sequel::PassOn(Direction::Onward),
        LessonAction::Back if is_missing_item => Sequel::PassOn(Direction::Back),
        _ if model.lesson.lesson.is_none() && model.lesson.sheet.is_none() => return show_list(model),
        LessonAction::Next if let Some(part) = find_explanation(Direction::Onward) => {
            return explain(model, part);
        }
        LessonAction::Back if let Some(part) = find_explanation(Direction::Back) => {
            return explain(model, part);
        }
        LessonAction::Next if has_clicker || model.lesson.is_staged() && model.lesson.at.has_more_notes => {
            advance_within_step(&mut model.run, &mut model.lesson, model.locks)
                .unwrap_or_else(|| find_next(model))
        }
        LessonAction::Next => find_next(model),
        // The clicker must find its way back from the run of a lecture's puzzle.
        LessonAction::Back
            if model.lecture.is_on() && model.lesson.is_generated() && model.lesson.at.step == 0 =>
        {
            Sequel::Leave
        }
        LessonAction::Back if has_clicker => {
            let cue = notes::find(model, Direction::Back);
            go_back_within_step(&mut model.run, &mut model.lesson, cue)
                .unwrap_or_else(|| go_back(&mut model.lesson))
        }
        LessonAction::Back => go_back(&mut model.lesson),
        LessonAction::Step(step) => Sequel::OpenStep(step),
        LessonAction::Skip => return show::finish(model),
        LessonAction::Answer(choice) => answers::choose(&mut model.lesson, choice),
        LessonAction::Number(text) => answers::type_number(&mut model.lesson, &text),
        LessonAction::AnswerPicked => answers::answer_picked(&mut model.lesson),
        LessonAction::Solution if !model.lesson.has_solution() => Sequel::Nothing,
        LessonAction::Solution => show_or_play_solution(&mut state_mut(model).at),
        LessonAction::Again => return start_again(model),
        LessonAction::TakeOver => {
            mark_stop(&mut model.lesson, &model.run.player);
            return adopt_run(model);
        }
        LessonAction::ComeBack => return return_to_step(model),
        // `update` handles these.
        LessonAction::Show
        | LessonAction::Open(_)
        | LessonAction::Hint
        | LessonAction::Leave
        | LessonAction::Explain(..)
        | LessonAction::CloseAside
        | LessonAction::Retry
        | LessonAction::CopyCode
        | LessonAction::Pick(_)
        | LessonAction::Sweep(_)
        | LessonAction::Wait
        | LessonAction::OpenReview
        | LessonAction::OpenDaily
        | LessonAction::ShowResults(_)
        | LessonAction::CopyResultLink => Sequel::Nothing,
    };
    carry_out(model, sequel);
}

/// Shows a part of the explanation on a slide. The close-up opens once the views are updated.
fn explain(model: &mut Model, part: Explanation) {
    if std::mem::replace(&mut state_mut(model).at.explanation, part) == Explanation::CloseUp {
        model.screen.close_if_open(Tool::Inside);
    }
}

/// Advances within a step: through its notes, and for a presenter's clicker on to its end, then to the answer or the
/// solution. Returns `None` if nothing is left to show.
fn advance_within_step(run: &mut Run, learning: &mut Rc<LessonState>, locks: Locks) -> Option<Sequel> {
    let asks = matches!(learning.step().map(|step| &step.part), Some(Part::Ask(_)));
    let at = &learning.at;
    let is_unsolved = learning.has_solution() && at.reached.is_none() && at.solution != SolutionState::Played;
    match run.is_within_segment() {
        true if run.playback.playing => run.play_on(None),
        true => run.playback.play(),
        false if asks && at.answer == AnswerState::Open => return Some(answers::reveal(learning)),
        false if is_unsolved && !locks.has(Lock::Solutions) => {
            Rc::make_mut(learning).at.solution = SolutionState::Played;
            return Some(Sequel::Play);
        }
        false => return None,
    }
    Some(Sequel::Nothing)
}

/// Undoes one press of a presenter's clicker: goes to the note before, or hides the answer or the solution. Returns
/// `None` at the step's first stop. `cue` is the note before the playhead, if there is one.
fn go_back_within_step(
    run: &mut Run,
    learning: &mut Rc<LessonState>,
    cue: Option<Position>,
) -> Option<Sequel> {
    let begin = run.segment.as_ref()?.begin;
    if let Some(cue) = cue.filter(|cue| *cue > begin) {
        run.go_to_event(moment_of(cue));
        return Some(Sequel::Nothing);
    }
    let at = &mut Rc::make_mut(learning).at;
    if at.answer == AnswerState::Open && at.solution != SolutionState::Played {
        return None;
    }
    *at = StepState { step: at.step, earlier: at.earlier.take(), ..StepState::default() };
    Some(Sequel::Show)
}

/// Returns whether the open lesson or plan has more to show.
pub fn has_more(model: &Model) -> bool {
    let learning = &model.lesson;
    match learning.is_in_lecture {
        true => !learning.has_ended_plan(),
        false => learning.lesson.as_ref().is_some_and(|lesson| learning.at.step + 1 < lesson.steps.len()),
    }
}

/// Returns where *Next* leads from the end of a step.
fn find_next(model: &Model) -> Sequel {
    let learning = &model.lesson;
    if learning.is_in_lecture {
        Sequel::PassOn(Direction::Onward)
    } else if learning.is_review || learning.is_generated() && !has_more(model) {
        Sequel::Leave
    } else if has_more(model) {
        Sequel::OpenStep(learning.at.step + 1)
    } else {
        next_lesson(learning).map_or(Sequel::Nothing, |id| Sequel::Open(Link::lesson(&id, None)))
    }
}

/// Handles *Back* at the beginning of a step. The first step begins again.
fn go_back(learning: &mut Rc<LessonState>) -> Sequel {
    match learning.at.step.checked_sub(1) {
        _ if learning.is_in_lecture => Sequel::PassOn(Direction::Back),
        Some(before) => Sequel::OpenStep(before),
        None => restart(&mut Rc::make_mut(learning).at),
    }
}

/// Shows the step's last stop: its end, with the answer and its explanation, or with the solution.
pub fn show_outcome(model: &mut Model) {
    let is_slide = model.screen.present;
    let learning = state_mut(model);
    if learning.is_asking() {
        learning.at.answer = AnswerState::Given(None);
        if is_slide {
            learning.at.explanation =
                learning.offered_close_up().map_or(Explanation::Reason, |_| Explanation::CloseUp);
        }
    } else if learning.has_solution() {
        learning.at.solution = SolutionState::Played;
    }
    load_step_run(model, false);
}

/// Returns the id of the lesson after the open one.
pub fn next_lesson(learning: &LessonState) -> Option<String> {
    let (LoadState::Here(index), Some(lesson)) = (&learning.index, &learning.lesson) else { return None };
    let position = index.lessons.iter().position(|listed| listed.id == lesson.id)?;
    index.lessons.get(position + 1).map(|listed| listed.id.clone())
}

/// Opens a loaded lesson or challenge, if it is still wanted.
pub fn on_loaded(model: &mut Model, file: &str, text: Result<String, String>) {
    let link = model.lesson.link.clone();
    let Some(link) = link.filter(|_| pending_file(&model.lesson).is_some_and(|lacking| lacking == file))
    else {
        return;
    };
    let is_lesson = link.file == file && link.to_challenge().is_none();
    let read = text.and_then(|text| match is_lesson {
        true => data::lesson(&text).map(|lesson| begin_lesson(state_mut(model), lesson, &link)),
        false => data::sheet(&text).map(|sheet| begin_challenge(state_mut(model), sheet)),
    });
    match read {
        Ok(sequel) => carry_out(model, sequel),
        Err(why) => state_mut(model).trouble = Some(why),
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

fn begin_lesson(learning: &mut LessonState, lesson: Lesson, link: &Link) -> Sequel {
    let position = link.find_step(&lesson);
    // An author who renames the open step of a draft stays at that step.
    let step = position.unwrap_or(learning.at.step.min(lesson.steps.len() - 1));
    learning.lesson = Some(Rc::new(lesson));
    Sequel::OpenStep(step)
}

fn begin_challenge(learning: &mut LessonState, sheet: Sheet) -> Sequel {
    learning.sheet = Some(Rc::new(sheet));
    Sequel::Play
}

/// Opens a step of the current lesson.
pub fn open_step(model: &mut Model, step: usize) {
    let Some(lesson) = model.lesson.lesson.clone().filter(|lesson| step < lesson.steps.len()) else {
        return;
    };
    if model.lesson.is_review {
        // The other steps need the servers' original names.
        return go_on_to(model, Link::lesson(&lesson.id, Some(&lesson.steps[step].id)));
    }
    let begins_new_run = has_left_script(&model.run.player, &model.lesson);
    // A lesson that has only just loaded has no servers yet.
    let is_next = step == model.lesson.at.step + 1 && !model.lesson.at.servers.is_empty();
    let earlier = is_next.then(|| options::read_assumptions(&model.run.player.checked().cluster));
    let learning = state_mut(model);
    (learning.at, learning.sheet) =
        (StepState { step, begins_new_run, earlier, ..StepState::default() }, None);
    learning.trouble = None;
    learning.aside = None;
    let here = &lesson.steps[step];
    learning.link = Some(Link::lesson(&lesson.id, Some(&here.id)));
    if !learning.is_generated() {
        learning.progress.note(&lesson.id, &here.id, StepOutcome::Seen);
        save(&mut model.effects, &model.lesson);
    }
    load_step_run(model, true);
    if let Part::Challenge(id) = &here.part {
        fetch(model, &Link::challenge(id).file);
    }
}

/// Loads the step's run, and either plays its segment or skips to the end.
pub(super) fn load_step_run(model: &mut Model, play: bool) {
    match build_step_run(&model.lesson).and_then(|staged| open_staged_run(model, &staged)) {
        Ok(()) if play && show::is_under_way(model) => model.run.playback.play(),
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
    // A lesson loads after its link was read. A report about that link, or about the run that was left, must
    // outlast the loading.
    let report =
        model.notice.take().filter(|it| model.unknown_lock.is_some() || autosave::is_about_unsaved_run(it));
    let replaced_what_if = autosave::warn_if_unsaved(model, &model.runs.name);
    model.load_run(player);
    model.notice = replaced_what_if.or(report);
    model.run.playback.end_fast_forward();
    model.runs.seen = None;
    show::play_to(&mut model.run.player, staged.begin);
    let (slowed, events) =
        (model.run.playback.slowdown(), show::preview_events(&model.run.player, staged.end));
    let segment = Segment::of(staged, slowed).paced(staged.begin.0, &events, slowed);
    model.run.sync();
    model.run.playback.pause(Pause::Waiting);
    model.run.playback.forget_choice();
    model.run.segment = Some(segment);
    let first = staged.recording.acts.len();
    let mut at_end = model.run.player.clone();
    show::play_to(&mut at_end, staged.end);
    let learning = state_mut(model);
    learning.at.shows_logs |= subject::needs_logs(learning, &at_end.checked().cluster);
    learning.at.subject = subject::of_step(learning);
    let mut earlier =
        learning.at.earlier.take().unwrap_or_else(|| options::read_earlier_assumptions(learning));
    options::remove_secrets(&mut earlier.settings, learning);
    learning.at.earlier = Some(earlier);
    learning.at.begins_new_run |= options::leaves_earlier_run(learning);
    learning.at.servers = at_end.checked().cluster.machines.keys().copied().collect();
    (learning.at.away, learning.at.shown, learning.at.setup_statement_count, learning.at.reached) =
        (false, false, first, None);
    let name = learning.lesson.as_ref().map(|lesson| &lesson.title);
    let name = name.or(learning.sheet.as_ref().map(|sheet| &sheet.challenge.title)).cloned();
    model.runs.name = model.runs.unique_name(&name.unwrap_or_default());
    Ok(())
}

/// Records the learner's prediction. `choice` is `None` if they skipped it or matched no option.
pub fn predict(learning: &mut Rc<LessonState>, choice: Option<usize>) -> Sequel {
    let Some(Part::Ask(ask)) = learning.step().map(|step| &step.part) else { return Sequel::Nothing };
    if learning.at.answer != AnswerState::Open || choice.is_some_and(|choice| choice >= ask.choices.len()) {
        return Sequel::Nothing;
    }
    Rc::make_mut(learning).at.answer = AnswerState::Given(choice);
    Sequel::Play
}

/// Shows the solution, or plays it if it is already shown.
fn show_or_play_solution(at: &mut StepState) -> Sequel {
    if at.solution == SolutionState::Closed {
        at.solution = SolutionState::Open;
        Sequel::Nothing
    } else {
        at.solution = SolutionState::Played;
        Sequel::Play
    }
}

/// Begins the step again. *Undo* brings an unfinished attempt at its task back.
fn start_again(model: &mut Model) {
    let at = &model.lesson.at;
    // The actions of a played solution must not come back as the learner's own.
    let is_own = at.actions > 0 && at.reached.is_none() && at.solution != SolutionState::Played;
    let has_attempt = is_own && model.lesson.is_staged() && model.lesson.task().is_some();
    let attempt = has_attempt.then(|| UndoStep::of(model));
    let sequel = restart(&mut state_mut(model).at);
    carry_out(model, sequel);
    if let Some(attempt) = attempt {
        model.run.branches.undo_stack.push(attempt);
        let undo = Action::Branch(BranchAction::Undo);
        model.notice =
            Some(Notice::new(phrase!("task.is_reset").to_string(), phrase!("branches.undo").text(), undo));
    }
}

fn restart(at: &mut StepState) -> Sequel {
    *at = StepState { step: at.step, hints: at.hints, earlier: at.earlier.take(), ..StepState::default() };
    Sequel::Play
}

/// Returns to the step where the learner left it, without replaying its segment.
fn return_to_step(model: &mut Model) {
    if !model.lesson.at.away {
        return;
    }
    if autosave::needs_saving(model) {
        model.effects.retain(|effect| *effect != Effect::SaveRun);
        let text = saved_run::write(&model.run);
        autosave::save_closed_run(model, &text);
        model.runs.seen = None;
    }
    let at = &mut state_mut(model).at;
    let stop = at.left_at.take();
    if let AnswerState::Told(chosen, _) = at.answer {
        at.answer = AnswerState::Given(chosen);
    }
    load_step_run(model, false);
    evidence::restore_close_up(model);
    if let Some(stop) = stop.filter(|stop| *stop < model.run.player.time_and_event_count()) {
        model.run.go_to_event(moment_of(stop));
    }
}
