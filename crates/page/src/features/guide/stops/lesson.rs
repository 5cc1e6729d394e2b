//! Lists the steps of the open lesson or challenge as stops.

use crate::base::direction::Direction;
use crate::features::guide::stops::state::{Control, Stop, Stops};
use crate::features::lecture::state::LectureAction;
use crate::features::lessons::course::Course;
use crate::features::lessons::link::Link;
use crate::features::lessons::place::AnswerState;
use crate::features::lessons::progress::StepOutcome;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::{LessonAction, LoadState, homework, slide, steps};
use crate::model::action::{Action, LeaveAction, PageAction};
use crate::words::language::{Phrase, phrase};

/// Returns the stops. `is_playing` says whether the step is still playing its part of the run.
pub fn of(lesson: &LessonState, course: &Course, is_playing: bool, is_presented: bool) -> Stops<Action> {
    let mut stops = super::untitled(Action::Leave(LeaveAction::Course));
    stops.title = title(lesson, course);
    stops.list = list(lesson, course);
    stops.extras = extras(lesson, is_playing);
    stops.is_unfinished = !lesson.is_done() && !lesson.is_in_lecture();
    stops.next = next(lesson, course, is_playing);
    let can_hide_answer = is_presented && lesson.at().answer != AnswerState::Open;
    stops.back = stops
        .back
        .only_if(can_hide_answer || lesson.is_in_lecture() || lesson.at().step > 0 && !lesson.is_review());
    if !stops.list.is_empty() {
        stops.position = Some((lesson.at().step + 1, stops.list.len()));
    }
    if lesson.is_generated() {
        stops.leave.label = phrase!("puzzle.back").text();
    }
    if let Some(position) = lesson.homework_position() {
        fit_to_homework(&mut stops, lesson, course, position);
    }
    // While presenting, Next shows the rest of the step, its answer and the reason. In a "what if", it goes from
    // stop to stop. A learner gets the step's remaining notes first, but may skip those of an answer.
    let has_more_notes = lesson.at().has_more_notes && !matches!(lesson.at().answer, AnswerState::Given(_));
    let has_more_to_present =
        stops.is_unfinished || is_playing || slide::find_explanation(lesson, Direction::Onward).is_some();
    if lesson.at().away || has_more_notes || is_presented && has_more_to_present {
        stops.next = turn(&phrase!("dock.next"), Direction::Onward);
        stops.is_unfinished = false;
    }
    // After *Read on*, only the list offers to skip.
    if stops.is_unfinished && lesson.at().answer == AnswerState::Open && stops.next.msg.is_some() {
        stops.extras.insert(0, stops.next.clone());
    }
    if lesson.at().away {
        stops.back = turn(&phrase!("dock.back"), Direction::Back);
    }
    stops
}

/// Leads from the ends of a lesson or challenge to the homework's other items. A challenge has those as its stops.
fn fit_to_homework(stops: &mut Stops<Action>, lesson: &LessonState, course: &Course, position: usize) {
    if lesson.lesson().is_none() {
        for (nth, status) in homework::list_statuses(lesson.homework(), course).into_iter().enumerate() {
            stops.list.push(Stop {
                title: status.title,
                result: if status.is_solved {
                    ("✓", phrase!("lesson.step_right").text())
                } else {
                    ("", "")
                },
                is_current: nth == position,
                open: Action::Lesson(LessonAction::Open(homework::find_place(&status.item, course))),
            });
        }
        stops.title = phrase!("homework.title").text().into();
        stops.position = Some((position + 1, stops.list.len()));
    }
    if lesson.at().step == 0 && (lesson.lesson().is_none() || position > 0) {
        stops.back = control(&phrase!("dock.back"), LessonAction::Back).only_if(position > 0);
    }
    if !steps::has_more(lesson) && !matches!(lesson.at().answer, AnswerState::Given(_)) {
        let next = homework::next(lesson, course);
        let is_lesson = next.as_ref().unwrap_or(lesson.link()).to_challenge().is_none();
        let label = if is_lesson { phrase!("lesson.next_lesson") } else { phrase!("stops.next_challenge") };
        // There is no button that finishes the homework, because leaving would hide the code to hand in.
        stops.next = control(&label, LessonAction::Next).only_if(next.is_some());
    }
}

fn control(label: &Phrase, msg: LessonAction) -> Control<Action> {
    Control::new(label.text(), Action::Lesson(msg))
}

fn turn(label: &Phrase, direction: Direction) -> Control<Action> {
    Control::new(label.text(), Action::GoToStop(direction))
}

fn next(lesson_state: &LessonState, course: &Course, is_playing: bool) -> Control<Action> {
    if lesson_state.is_in_lecture() {
        return if lesson_state.has_ended_plan() {
            Control::new(phrase!("lesson.finish").text(), LectureAction::Finish.into())
        } else {
            turn(&phrase!("dock.next"), Direction::Onward)
        };
    }
    let Some(lesson) = lesson_state.lesson() else {
        let next =
            course.next_challenge(lesson_state).map(|next| LessonAction::Open(Link::challenge(&next.id)));
        return Control { label: phrase!("stops.next_challenge").text(), msg: next.map(Action::Lesson) };
    };
    if is_playing && matches!(lesson_state.at().answer, AnswerState::Given(_)) {
        control(&phrase!("lesson.skip_end"), LessonAction::Skip)
    } else if let Some(next) =
        lesson_state.is_review().then(|| course.find_next_missed(lesson_state)).flatten()
    {
        Control::new(phrase!("practice.next_missed").text(), Action::Practice(next.ask_again()))
    } else if lesson_state.is_review() {
        control(&phrase!("lesson.done"), LessonAction::Leave)
    } else if lesson_state.at().step + 1 < lesson.steps.len() {
        turn(
            &if lesson_state.is_done() { phrase!("dock.next") } else { phrase!("lesson.skip_step") },
            Direction::Onward,
        )
    } else if lesson_state.is_generated() {
        control(&phrase!("puzzle.back"), LessonAction::Leave)
    } else if steps::next_lesson(lesson_state, course).is_some() {
        control(&phrase!("lesson.next_lesson"), LessonAction::Next)
    } else {
        control(&phrase!("lesson.finish"), LessonAction::Leave)
    }
}

fn list(lesson_state: &LessonState, course: &Course) -> Vec<Stop<Action>> {
    let Some(lesson) = lesson_state.lesson().filter(|_| !lesson_state.is_review()) else {
        return Vec::new();
    };
    let mut list = Vec::new();
    for (nth, step) in lesson.steps.iter().enumerate() {
        let result = match course.progress().of(&lesson.id, &step.id) {
            None => ("", ""),
            Some(_) if course.progress().is_right(&lesson.id, &step.id) => {
                ("✓", phrase!("lesson.step_right").text())
            }
            Some(StepOutcome::Seen | StepOutcome::Right) => ("·", phrase!("lesson.step_seen").text()),
            Some(StepOutcome::Wrong) => ("✕", phrase!("lesson.step_wrong").text()),
        };
        let open = Action::Lesson(LessonAction::Step(nth));
        list.push(Stop {
            title: step.title.clone(),
            result,
            is_current: nth == lesson_state.at().step,
            open,
        });
    }
    list
}

fn extras(lesson: &LessonState, is_playing: bool) -> Vec<Control<Action>> {
    let mut extras = vec![
        control(&phrase!("scenarios.replay"), LessonAction::Again),
        control(&phrase!("lesson.skip_end"), LessonAction::Skip).only_if(is_playing),
    ];
    if lesson.is_review() {
        extras.push(control(&phrase!("lesson.open_lesson"), LessonAction::Step(lesson.at().step)));
    } else if lesson.lesson().is_some() {
        extras
            .push(control(&phrase!("lesson.experiment"), LessonAction::TakeOver).only_if(!lesson.at().away));
        extras.push(Control::new(phrase!("lesson.notes").text(), Action::Page(PageAction::OpenNotes)));
    }
    extras.push(control(&phrase!("lesson.all_lessons"), LessonAction::Show));
    extras
}

fn title(lesson_state: &LessonState, course: &Course) -> String {
    match (lesson_state.lesson(), lesson_state.sheet()) {
        (Some(lesson), _) if lesson_state.is_review() => {
            phrase!("lesson.review", title = &lesson.title).to_string()
        }
        (Some(lesson), _) => {
            let listed = if let LoadState::Here(index) = course.index() { &index.lessons[..] } else { &[] };
            let position = listed.iter().position(|listed| listed.id == lesson.id);
            position.map_or_else(
                || lesson.title.clone(),
                |position| phrase!("lesson.name", n = position + 1, title = &lesson.title).to_string(),
            )
        }
        (None, Some(sheet)) => {
            let kind = match course.daily_challenge().filter(|daily| daily.id == sheet.challenge.id) {
                Some(daily) if daily.breaks_rule => phrase!("lesson.todays_rule").text(),
                Some(_) => phrase!("lesson.todays_challenge").text(),
                None => phrase!("lesson.challenge").text(),
            };
            phrase!("lesson.level", kind = kind, n = u32::from(sheet.challenge.level)).to_string()
        }
        (None, None) => phrase!("lesson.learn").text().into(),
    }
}
