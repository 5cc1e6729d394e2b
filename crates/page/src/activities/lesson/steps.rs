//! Moving between steps, and the actions within one.

use std::rc::Rc;

use crate::activities::lesson::consequence;
use crate::activities::lesson::homework;
use crate::activities::lesson::own_run::{adopt_run, mark_stop};
use crate::activities::lesson::show;
use crate::activities::lesson::sync::has_left_script;
use crate::activities::lesson::{answers, evidence, options, slide, subject};
use crate::base::direction::Direction;
use crate::lesson::data::{Lesson, Part, Sheet};
use crate::lesson::stage::begins_new_run;
use crate::model::action::Action;
use crate::model::activity::Move;
use crate::model::branches::{BranchAction, UndoStep};
use crate::model::context::Context;
use crate::model::context::Request;
use crate::model::course::Achievement;
use crate::model::course::Course;
use crate::model::course::VERIFY_FRAGMENT;
use crate::model::layout::Shelf;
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
use crate::shell::model::Model;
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

pub fn carry_out(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, sequel: Sequel) {
    match sequel {
        Sequel::Nothing => {}
        Sequel::Play => load_step_run(learning, run, cx, true),
        Sequel::Show => load_step_run(learning, run, cx, false),
        Sequel::OpenStep(step) => open_step(learning, run, cx, step),
        Sequel::Open(link) => go_on_to(learning, run, cx, link),
        Sequel::PassOn(direction) => _ = cx.pass_on(direction),
        Sequel::Leave => cx.request(Request::Go(Move::Leave)),
    }
}

/// Handles a message for the open lesson or challenge.
pub fn step(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, learn: LessonAction) {
    let has_clicker = cx.surface.is_presenting || learning.is_in_lecture;
    let is_missing_item = learning.is_in_lecture && pending_file(learning).is_some();
    let find_explanation =
        |direction| slide::find_explanation(learning, direction).filter(|_| cx.surface.is_presenting);
    let sequel = match learn {
        LessonAction::Hint => return Rc::make_mut(learning).at.hints += 1,
        LessonAction::CopyCode => return copy_code(learning, cx, false),
        LessonAction::CopyResultLink => return copy_code(learning, cx, true),
        LessonAction::Pick(id) => return answers::toggle_pick(learning, id),
        LessonAction::Sweep(id) => return answers::add_pick(learning, id),
        LessonAction::Wait => return consequence::let_time_pass(run, learning),
        LessonAction::Next if let Some(link) = homework::next(learning, &cx.visitor.course) => {
            Sequel::Open(link)
        }
        LessonAction::Back if let Some(link) = homework::previous(learning) => Sequel::Open(link),
        LessonAction::Next | LessonAction::Back if is_missing_item && learning.trouble.is_none() => {
            return;
        }
        LessonAction::Next if is_missing_item => Sequel::PassOn(Direction::Onward),
        LessonAction::Back if is_missing_item => Sequel::PassOn(Direction::Back),
        _ if !learning.is_loaded() => {
            cx.screen.open_library(Shelf::Lessons);
            return cx.request(Request::FetchIndex);
        }
        LessonAction::Next if let Some(part) = find_explanation(Direction::Onward) => {
            return explain(learning, cx, part);
        }
        LessonAction::Back if let Some(part) = find_explanation(Direction::Back) => {
            return explain(learning, cx, part);
        }
        LessonAction::Next if has_clicker || learning.is_staged() && learning.at.has_more_notes => {
            advance_within_step(run, learning, cx.visitor.locks)
                .unwrap_or_else(|| find_next(learning, &cx.visitor.course))
        }
        LessonAction::Next => find_next(learning, &cx.visitor.course),
        // The clicker must find its way back from the run of a lecture's puzzle.
        LessonAction::Back if cx.lecture.is_on() && learning.is_generated() && learning.at.step == 0 => {
            Sequel::Leave
        }
        LessonAction::Back if has_clicker => {
            let cue = notes::find(run, Direction::Back);
            go_back_within_step(run, learning, cue).unwrap_or_else(|| go_back(learning))
        }
        LessonAction::Back => go_back(learning),
        LessonAction::Step(step) => Sequel::OpenStep(step),
        LessonAction::Skip => return show::finish(run),
        LessonAction::Answer(choice) => answers::choose(learning, choice),
        LessonAction::Number(text) => answers::type_number(learning, &text),
        LessonAction::AnswerPicked => answers::answer_picked(learning),
        LessonAction::Solution if !learning.has_solution() => Sequel::Nothing,
        LessonAction::Solution => show_or_play_solution(&mut Rc::make_mut(learning).at),
        LessonAction::Again => return start_again(learning, run, cx),
        LessonAction::TakeOver => {
            mark_stop(learning, &run.player);
            return adopt_run(learning, run, cx);
        }
        LessonAction::ComeBack => return return_to_step(learning, run, cx),
        // `update` handles these.
        LessonAction::Show
        | LessonAction::Open(_)
        | LessonAction::Leave
        | LessonAction::Explain(..)
        | LessonAction::CloseAside
        | LessonAction::Retry
        | LessonAction::OpenReview
        | LessonAction::OpenDaily
        | LessonAction::ShowResults(_) => Sequel::Nothing,
    };
    carry_out(learning, run, cx, sequel);
}

/// Shows a part of the explanation on a slide. The close-up opens once the views are updated.
fn explain(learning: &mut Rc<LessonState>, cx: &mut Context, part: Explanation) {
    if std::mem::replace(&mut Rc::make_mut(learning).at.explanation, part) == Explanation::CloseUp {
        cx.screen.close_if_open(Tool::Inside);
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
pub fn has_more(learning: &LessonState) -> bool {
    match learning.is_in_lecture {
        true => !learning.has_ended_plan(),
        false => learning.lesson.as_ref().is_some_and(|lesson| learning.at.step + 1 < lesson.steps.len()),
    }
}

/// Returns where *Next* leads from the end of a step.
fn find_next(learning: &LessonState, course: &Course) -> Sequel {
    if learning.is_in_lecture {
        Sequel::PassOn(Direction::Onward)
    } else if learning.is_review || learning.is_generated() && !has_more(learning) {
        Sequel::Leave
    } else if has_more(learning) {
        Sequel::OpenStep(learning.at.step + 1)
    } else {
        next_lesson(learning, course).map_or(Sequel::Nothing, |id| Sequel::Open(Link::lesson(&id, None)))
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
pub fn show_outcome(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    let is_slide = cx.surface.is_presenting;
    let open = Rc::make_mut(learning);
    if open.is_asking() {
        open.at.answer = AnswerState::Given(None);
        if is_slide {
            open.at.explanation =
                open.offered_close_up().map_or(Explanation::Reason, |_| Explanation::CloseUp);
        }
    } else if open.has_solution() {
        open.at.solution = SolutionState::Played;
    }
    load_step_run(learning, run, cx, false);
}

/// Returns the id of the lesson after the open one.
pub fn next_lesson(learning: &LessonState, course: &Course) -> Option<String> {
    let (LoadState::Here(index), Some(lesson)) = (&course.index, &learning.lesson) else { return None };
    let position = index.lessons.iter().position(|listed| listed.id == lesson.id)?;
    index.lessons.get(position + 1).map(|listed| listed.id.clone())
}

/// Opens a loaded lesson or challenge, if it is still wanted.
pub fn on_loaded(
    learning: &mut Rc<LessonState>,
    run: &mut Run,
    cx: &mut Context,
    file: &str,
    text: Result<String, String>,
) {
    if pending_file(learning).is_none_or(|lacking| lacking != file) {
        return;
    }
    let link = learning.link.clone();
    let is_lesson = link.file == file && link.to_challenge().is_none();
    let read = text.and_then(|text| match is_lesson {
        true => data::lesson(&text).map(|lesson| begin_lesson(Rc::make_mut(learning), lesson, &link)),
        false => data::sheet(&text).map(|sheet| begin_challenge(Rc::make_mut(learning), sheet)),
    });
    match read {
        Ok(sequel) => carry_out(learning, run, cx, sequel),
        Err(why) => Rc::make_mut(learning).trouble = Some(why),
    }
}

/// Goes to another step, lesson or challenge within the open activity.
pub fn go_on_to(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, link: Link) {
    cx.request(Request::FetchIndex);
    cx.screen.dialog = None;
    if let Some(lesson) =
        learning.lesson.as_ref().filter(|_| !learning.is_review && learning.link.file == link.file)
    {
        let step = link.find_step(lesson).unwrap_or(0);
        return open_step(learning, run, cx, step);
    }
    cx.screen.make_room_for_text();
    cx.screen.aside = None;
    cx.request(Request::Fetch(link.file.clone()));
    run.segment = None;
    let LessonState { homework, is_in_lecture, ends_plan, .. } = (**learning).clone();
    *learning = Rc::new(LessonState { homework, is_in_lecture, ends_plan, ..LessonState::new(link) });
}

/// Returns the file that the panel is waiting for, if any.
pub fn pending_file(learning: &LessonState) -> Option<String> {
    match (learning.step().map(|step| &step.part), &learning.sheet) {
        (Some(Part::Challenge(id)), None) => Some(Link::challenge(id).file),
        (Some(_), _) | (_, Some(_)) => None,
        (None, None) => Some(learning.link.file.clone()),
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
pub fn open_step(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, step: usize) {
    let Some(lesson) = learning.lesson.clone().filter(|lesson| step < lesson.steps.len()) else {
        return;
    };
    if learning.is_review {
        // The other steps need the servers' original names.
        return go_on_to(learning, run, cx, Link::lesson(&lesson.id, Some(&lesson.steps[step].id)));
    }
    begin_step(learning, run, cx, step);
}

/// Like [`open_step`], also for the one step of a review.
pub fn begin_step(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, step: usize) {
    let Some(lesson) = learning.lesson.clone() else { return };
    let begins_new_run = has_left_script(&run.player, learning);
    // A lesson that has only just loaded has no servers yet.
    let is_next = step == learning.at.step + 1 && !learning.at.servers.is_empty();
    let earlier = is_next.then(|| options::read_assumptions(&run.player.checked().cluster));
    let here = &lesson.steps[step];
    let open = Rc::make_mut(learning);
    open.at = StepState { step, begins_new_run, earlier, ..StepState::default() };
    open.sheet = None;
    open.trouble = None;
    open.link = Link::lesson(&lesson.id, Some(&here.id));
    cx.screen.aside = None;
    if !open.is_generated() {
        let seen = Achievement::Step {
            lesson: lesson.id.clone(),
            step: here.id.clone(),
            outcome: StepOutcome::Seen,
        };
        cx.request(Request::Record(seen));
    }
    load_step_run(learning, run, cx, true);
    if let Part::Challenge(id) = &here.part {
        cx.request(Request::Fetch(Link::challenge(id).file));
    }
}

/// Loads the step's run, and either plays its segment or skips to the end.
pub(super) fn load_step_run(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context, play: bool) {
    match build_step_run(learning).and_then(|staged| open_staged_run(learning, run, cx, &staged)) {
        Ok(()) if play && show::is_under_way(run) => run.playback.play(),
        Ok(()) if play => {}
        Ok(()) => show::finish(run),
        Err(why) => Rc::make_mut(learning).trouble = Some(why),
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

fn open_staged_run(
    learning: &mut Rc<LessonState>,
    run: &mut Run,
    cx: &mut Context,
    staged: &StagedRun,
) -> Result<(), String> {
    let player = Player::open(staged.recording.clone()).map_err(|refused| refused.to_string())?;
    // A lesson loads after its link was read. A report about that link, or about the run that was left, must
    // outlast the loading.
    let report = cx
        .screen
        .notice
        .take()
        .filter(|it| cx.screen.unknown_lock.is_some() || autosave::is_about_unsaved_run(it));
    let replaced_what_if = autosave::warn_if_unsaved(cx.services, &run.name);
    run.replace(player, cx.screen);
    run.is_in_lesson = true;
    cx.screen.notice = replaced_what_if.or(report);
    run.playback.end_fast_forward();
    run.seen = None;
    show::play_to(&mut run.player, staged.begin);
    let (slowed, events) = (run.playback.slowdown(), show::preview_events(&run.player, staged.end));
    let segment = Segment::of(staged, slowed).paced(staged.begin.0, &events, slowed);
    run.sync();
    run.playback.pause(Pause::Waiting);
    run.playback.forget_choice();
    run.segment = Some(segment);
    let first = staged.recording.acts.len();
    let mut at_end = run.player.clone();
    show::play_to(&mut at_end, staged.end);
    let learning = Rc::make_mut(learning);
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
    run.name = cx.visitor.saved_runs.unique_name(&name.unwrap_or_default());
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
fn start_again(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    let at = &learning.at;
    // The actions of a played solution must not come back as the learner's own.
    let is_own = at.actions > 0 && at.reached.is_none() && at.solution != SolutionState::Played;
    let has_attempt = is_own && learning.is_staged() && learning.task().is_some();
    let attempt = has_attempt.then(|| UndoStep::of(run, learning.is_staged()));
    let sequel = restart(&mut Rc::make_mut(learning).at);
    carry_out(learning, run, cx, sequel);
    if let Some(attempt) = attempt {
        run.branches.undo_stack.push(attempt);
        let undo = Action::Branch(BranchAction::Undo);
        cx.screen.notice =
            Some(Notice::new(phrase!("task.is_reset").to_string(), phrase!("branches.undo").text(), undo));
    }
}

fn restart(at: &mut StepState) -> Sequel {
    *at = StepState { step: at.step, hints: at.hints, earlier: at.earlier.take(), ..StepState::default() };
    Sequel::Play
}

/// Returns to the step where the learner left it, without replaying its segment.
fn return_to_step(learning: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    if !learning.at.away {
        return;
    }

    let at = &mut Rc::make_mut(learning).at;
    let stop = at.left_at.take();
    if let AnswerState::Told(chosen, _) = at.answer {
        at.answer = AnswerState::Given(chosen);
    }
    load_step_run(learning, run, cx, false);
    evidence::restore_close_up(run, cx);
    if let Some(stop) = stop.filter(|stop| *stop < run.player.time_and_event_count()) {
        run.go_to_event(moment_of(stop));
    }
}

/// Returns the result code of the open challenge; `None` until it is solved.
fn result_code(learning: &LessonState) -> Option<String> {
    learning.at.reached.clone()?.ok()?.1
}

/// Copies the open challenge's result code, or with `is_link` a link that checks it.
fn copy_code(learning: &mut Rc<LessonState>, cx: &mut Context, is_link: bool) {
    let Some(code) = result_code(learning) else { return };
    cx.effects.push(match is_link {
        true => Effect::CopyAddress { fragment: format!("{VERIFY_FRAGMENT}={code}"), frame: None },
        false => Effect::Copy(code),
    });
    Rc::make_mut(learning).at.copy_status = Some("");
}

/// Returns whether the link failed because the course has no such lesson or challenge.
pub fn is_unknown_link(learning: &LessonState, course: &Course) -> bool {
    let LoadState::Here(index) = &course.index else { return false };
    let link = &learning.link;
    let (id, listed) =
        link.to_challenge().map_or((&*link.file, &index.lessons), |id| (id, &index.challenges));
    let has_failed = learning.trouble.is_some() && learning.lesson.is_none() && learning.sheet.is_none();
    has_failed && listed.iter().all(|entry| entry.id != id)
}
