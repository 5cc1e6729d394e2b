//! The buttons and the clicker of *Be a server*. A mistake opens as a story, which leads back to the round.

use std::rc::Rc;

use super::{open, record, start};
use crate::activities::lesson::{LoadState, progress_file, review};
use crate::activities::story::failure::case_story;
use crate::base::direction::Direction;
use crate::decide::{Bank, Case, MixUp, Skill};
use crate::model::Model;
use crate::model::action::Action;
use crate::model::activity::{Activity, Move, Story};
use crate::model::decide::{Given, PracticeAction, Round, Source};
use crate::model::notice::Notice;
use crate::model::press::{Focus, KeyPress};
use crate::model::puzzles::Disclosure;
use crate::recording::Player;
use crate::recording::link::locks::Lock;
use crate::time::notes;
use crate::time::seek::BEGINNING;
use crate::words::language::{Phrase, phrase};

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, msg: PracticeAction) {
    match (msg, model.practice.as_mut().map(Rc::make_mut)) {
        (PracticeAction::Start(skill), _) => start(model, Source::Own(skill)),
        (PracticeAction::StartRule(id), _) => open(model, Source::of_round(id)),
        (PracticeAction::Retry, _) => Rc::make_mut(&mut model.lesson).bank = LoadState::Not,
        (PracticeAction::LoadMissed, _) => review::load_missed(model),
        (PracticeAction::AskAgain(lesson, step), _) => review::open_missed(model, &lesson, &step),
        (_, None) => {}
        (PracticeAction::Answer(answer), Some(round)) => {
            // A right yes or no counts only together with its value.
            if let Some(given) = round.answer(answer).filter(|it| !it.is_right || round.is_revealed()) {
                add_to_progress(model, given, true);
            }
        }
        (PracticeAction::Value(value), Some(round)) => {
            if let Some(given) = round.answer_value(value) {
                add_to_progress(model, given, given.is_right);
            }
        }
        (PracticeAction::SwitchTwin, Some(round)) => round.state.shows_twin ^= round.is_revealed(),
        (PracticeAction::Watch, Some(round)) => {
            if let Some(shown) = round.shown.clone().filter(|it| round.is_revealed() && it.is_dangerous()) {
                round.disclose(Disclosure::Played);
                open_mistake(model, &shown.case);
            }
        }
        (PracticeAction::Reopen(position), Some(round)) => {
            round.go_to(position.min(round.state.cases.len()));
            round.state.is_reopened = !round.is_over();
        }
        (PracticeAction::Next, Some(_)) if model.lecture.pass_on(Direction::Onward) => {}
        (PracticeAction::Next, Some(round)) => match round.source {
            Source::Own(_) | Source::Rule(_) | Source::Numbered(_) if !round.is_over() => {
                round.go_to((round.state.position + 1).min(round.state.cases.len()));
            }
            _ => {
                let sequel = round.source.sequel();
                start(model, sequel);
            }
        },
    }
    model.practice.iter_mut().for_each(|round| Rc::make_mut(round).sync(&model.lesson));
}

/// Adds the marks of the open case to the learner's progress. `counts_answer` is `false` if its yes or no is there already.
fn add_to_progress(model: &mut Model, given: Given, counts_answer: bool) {
    // In the presenter view, the answers are the class's.
    let shown = model.practice.as_ref().and_then(|round| round.shown.clone());
    let Some(shown) = shown.filter(|_| !model.screen.present) else { return };
    let mastery = &mut Rc::make_mut(&mut model.lesson).practice_mut().mastery;
    let topic = shown.case.topic;
    let missed_topic = given.wrong_value.and(shown.value).map(|question| question.topic);
    if counts_answer && missed_topic != Some(topic) {
        mastery.0.entry(topic).or_default().add(given.answer, given.is_right);
    }
    if let Some(missed) = missed_topic.filter(|missed| counts_answer || *missed != topic) {
        mastery.0.entry(missed).or_default().add_wrong_value();
    }
    progress_file::save(&mut model.effects, &model.lesson);
}

/// Handles a clicker. Going on reveals the answer, then plays the mistake, and then asks the next case.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn turn(model: &mut Model, direction: Direction) {
    if matches!(model.lesson.bank, LoadState::Failed(_)) {
        model.lecture.pass_on(direction);
    }
    let has_bank = matches!(model.lesson.bank, LoadState::Here(_));
    let Some(round) = model.practice.as_mut().filter(|_| has_bank).map(Rc::make_mut) else { return };
    let is_hidden = round.shown.is_some() && !round.is_revealed();
    // An answer that was given can't be hidden again.
    let is_at_start = !round.is_revealed() || round.asked().is_some_and(|asked| asked.given.is_some());
    match direction {
        Direction::Back if is_at_start && model.lecture.pass_on(direction) => {}
        Direction::Back => {
            round.go_back();
            round.sync(&model.lesson);
        }
        Direction::Onward if is_hidden && !model.locks.has(Lock::Solutions) => {
            round.disclose(Disclosure::Revealed);
        }
        Direction::Onward if has_unseen_mistake(round, model.screen.present) => {
            update(model, PracticeAction::Watch)
        }
        Direction::Onward => update(model, PracticeAction::Next),
    }
}

/// Returns whether a mistake is due to be played. A learner who was right needn't see it, but a class does.
fn has_unseen_mistake(round: &Round, is_presenting: bool) -> bool {
    let Some((asked, shown)) = round.asked().zip(round.shown.as_ref()) else { return false };
    let is_wanted = is_presenting || asked.given.is_none_or(|given| !given.is_right);
    is_wanted && asked.disclosure == Disclosure::Revealed && shown.is_dangerous()
}

/// Returns what a key means in a round, if anything: Y, N and the digits answer, and Enter goes on after a verdict.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn translate_key(press: &KeyPress, round: &Round) -> Option<Action> {
    match press {
        KeyPress { key, on: Focus::Page, .. } if key == "Enter" && round.is_revealed() => {
            Some(Action::GoToStop(Direction::Onward))
        }
        KeyPress { key, letters: true, command: false, on: Focus::Page | Focus::Button, .. } => {
            // With choices from 10 on, a 1 may only be the first digit.
            let highest = round.shown.as_ref().and_then(|it| it.value).map_or(0, |it| it.highest_choice);
            match key.parse::<u64>() {
                Ok(digit) if digit != 1 || highest < 10 => Some(PracticeAction::Value(digit).into()),
                Err(_) if matches!(key.as_str(), "y" | "n") => {
                    Some(PracticeAction::Answer(key == "y").into())
                }
                Ok(_) | Err(_) => None,
            }
        }
        _ => None,
    }
}

/// Returns a player at the end of the story of a case's mistake; `None` if that mistake only costs time. If the case
/// itself leads to no harm, the story is the counterexample of the rule that the mistake breaks.
pub fn tell_mistake(case: &Case, bank: &Bank) -> Option<Player> {
    let (told, opening) = match case.sequel {
        Some(_) => (case.clone(), phrase!("decide.story.opening")),
        None => {
            let other = bank.find_counterexample(case.rule_at_stake(&case.decide()?)?)?;
            let opening = introduce_other_run(case, &other)?;
            (other, opening)
        }
    };
    let run = told.replay_mistake()?;
    case_story::write(record(&told, &run)?.recording(), run.harm()?, &opening)
}

/// Says whether another case's run shows the learner's own mistake, or only a related one.
fn introduce_other_run(own: &Case, other: &Case) -> Option<Phrase> {
    let find_belief = |case: &Case| {
        Some(MixUp { topic: case.topic, answer: !case.right_answer(&case.decide()?), count: 1 }.belief())
    };
    // The core can't misread a reply. It can only count a copy when it sends the entry.
    Some(if own.topic.skill() == Skill::Reply {
        phrase!("decide.story.related.reply")
    } else if find_belief(own)? == find_belief(other)? {
        phrase!("decide.story.other")
    } else {
        phrase!("decide.story.related")
    })
}

fn open_mistake(model: &mut Model, case: &Case) {
    let LoadState::Here(bank) = &model.lesson.bank else { return };
    let story = tell_mistake(case, bank)
        .and_then(|end| Some((Player::open(end.recording().clone()).ok()?, end.now())));
    let Some((player, end)) = story else {
        model.notice = Some(Notice { text: phrase!("decide.story.failed").to_string(), offer: None });
        return;
    };
    if model.go(Move::Open(Activity::Story(Story::Mistake(case.number)))) {
        model.load_run(player);
        model.run.restore(BEGINNING, end);
        model.runs.name = model.runs.unique_name(&phrase!("decide.story", n = case.number).to_string());
        notes::open_at_first(model);
    }
}
