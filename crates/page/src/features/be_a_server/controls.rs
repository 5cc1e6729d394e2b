//! The buttons and the clicker of *Be a server*. A mistake opens as a story, which leads back to the round.

use crate::base::direction::Direction;
use crate::decide::{Bank, Case, MixUp, Skill};
use crate::features::be_a_server::state::{Given, PracticeAction, Round, Source};
use crate::features::be_a_server::{record, start};
use crate::features::lessons::LoadState;
use crate::features::lessons::course::Achievement;
use crate::features::puzzles::state::Disclosure;
use crate::features::share::assignment::{self, Reveal};
use crate::features::story::failure::case_story;
use crate::model::action::Action;
use crate::model::activity::{Activity, Role, Story};
use crate::model::context::{Context, Request};
use crate::model::notice::Notice;
use crate::model::press::{Focus, KeyPress};
use crate::model::run::Run;
use crate::recording::Player;
use crate::timeline::seek::BEGINNING;
use crate::words::language::{Phrase, phrase};

pub fn update(round: &mut Round, cx: &mut Context, msg: PracticeAction) {
    match msg {
        // The shell handles these, because they need no open round.
        PracticeAction::Start(_)
        | PracticeAction::StartRule(_)
        | PracticeAction::Retry
        | PracticeAction::LoadMissed
        | PracticeAction::AskAgain(..) => {}
        PracticeAction::Answer(answer) => {
            // A right yes or no counts only together with its value.
            if let Some(given) = round.answer(answer).filter(|it| !it.is_right || round.is_revealed()) {
                add_to_progress(round, cx, given, true);
            }
        }
        PracticeAction::Value(value) => {
            if let Some(given) = round.answer_value(value) {
                add_to_progress(round, cx, given, given.is_right);
            }
        }
        PracticeAction::SwitchTwin => round.state.shows_twin ^= round.is_revealed(),
        PracticeAction::Watch => {
            if let Some(shown) = round.shown.clone().filter(|it| round.is_revealed() && it.is_dangerous()) {
                round.disclose(Disclosure::Played);
                open_mistake(cx, &shown.case);
            }
        }
        PracticeAction::Reopen(position) => {
            round.go_to(position.min(round.state.cases.len()));
            round.state.is_reopened = !round.is_over();
        }
        PracticeAction::Next if cx.pass_on(Direction::Onward) => {}
        PracticeAction::Next => match round.source {
            Source::Own(_) | Source::Rule(_) | Source::Numbered(_) if !round.is_over() => {
                round.go_to((round.state.position + 1).min(round.state.cases.len()));
            }
            _ => cx.request(Request::Open(start(
                round.source.sequel(),
                cx.visit.next_place(),
                &cx.visitor.course,
            ))),
        },
    }
    round.sync(&cx.visitor.course);
}

/// Adds the marks of the open case to the learner's progress. `counts_answer` is `false` if its yes or no is there already.
fn add_to_progress(round: &Round, cx: &mut Context, given: Given, counts_answer: bool) {
    // In the presenter view, the answers are the class's.
    let Some(shown) = round.shown.as_ref().filter(|_| cx.surface.records_answers()) else { return };
    let topic = shown.case.topic;
    let missed_topic = given.wrong_value.and(shown.value).map(|question| question.topic);
    if counts_answer && missed_topic != Some(topic) {
        cx.request(Request::Record(Achievement::Case {
            topic,
            answer: given.answer,
            is_right: given.is_right,
        }));
    }
    if let Some(missed) = missed_topic.filter(|missed| counts_answer || *missed != topic) {
        cx.request(Request::Record(Achievement::WrongValue(missed)));
    }
}

/// Handles a clicker. Going on reveals the answer, then plays the mistake, and then asks the next case.
pub fn turn(round: &mut Round, cx: &mut Context, direction: Direction) {
    if matches!(cx.visitor.course.bank(), LoadState::Failed(_)) {
        cx.pass_on(direction);
    }
    if !matches!(cx.visitor.course.bank(), LoadState::Here(_)) {
        return;
    }
    let is_hidden = round.shown.is_some() && !round.is_revealed();
    // An answer that was given can't be hidden again.
    let is_at_start = !round.is_revealed() || round.asked().is_some_and(|asked| asked.given.is_some());
    match direction {
        Direction::Back if is_at_start && cx.pass_on(direction) => {}
        Direction::Back => {
            round.go_back();
            round.sync(&cx.visitor.course);
        }
        Direction::Onward if is_hidden => match assignment::decide_reveal(cx) {
            Reveal::Show => round.disclose(Disclosure::Revealed),
            Reveal::Wait => {}
            Reveal::Skip => update(round, cx, PracticeAction::Next),
        },
        Direction::Onward if has_unseen_mistake(round, cx.surface.asks_class()) => {
            update(round, cx, PracticeAction::Watch)
        }
        Direction::Onward => update(round, cx, PracticeAction::Next),
    }
}

/// Returns whether a mistake is due to be played. A learner who was right needn't see it, but a class does.
fn has_unseen_mistake(round: &Round, asks_class: bool) -> bool {
    let Some((asked, shown)) = round.asked().zip(round.shown.as_ref()) else { return false };
    let is_wanted = asks_class || asked.given.is_none_or(|given| !given.is_right);
    is_wanted && asked.disclosure == Disclosure::Revealed && shown.is_dangerous()
}

/// Returns what a key means in a round, if anything: letters and digits answer, and Enter goes on after a verdict.
pub(crate) fn translate_key(press: &KeyPress, round: &Round) -> Option<Action> {
    match press {
        KeyPress { key, on: Focus::Page, .. } if key == "Enter" && round.is_revealed() => {
            Some(Action::GoToStop(Direction::Onward))
        }
        KeyPress { key, letters: true, command: false, on: Focus::Page | Focus::Button, .. } => {
            // With choices from 10 on, a 1 may only be the first digit.
            let highest = round.shown.as_ref().and_then(|it| it.value).map_or(0, |it| it.highest_choice);
            match key.parse::<u64>() {
                Ok(digit) if digit != 1 || highest < 10 => Some(PracticeAction::Value(digit).into()),
                Ok(_) => None,
                Err(_) => read_answer(key).map(|answer| PracticeAction::Answer(answer).into()),
            }
        }
        _ => None,
    }
}

/// Returns the answer whose word begins with this letter, in the page's language or else in English.
fn read_answer(key: &str) -> Option<bool> {
    let words = [
        (phrase!("decide.yes").text(), true),
        (phrase!("decide.no").text(), false),
        ("y", true),
        ("n", false),
    ];
    let begins_with_key = |word: &str| word.chars().take(1).flat_map(char::to_lowercase).eq(key.chars());
    words.into_iter().find(|(word, _)| begins_with_key(word)).map(|(_, answer)| answer)
}

/// Returns a player at the end of the story of a case's mistake; `None` if that mistake only costs time. If the case
/// itself leads to no harm, the story is the counterexample of the rule that the mistake breaks.
pub(crate) fn tell_mistake(case: &Case, bank: &Bank) -> Option<Player> {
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

fn open_mistake(cx: &mut Context, case: &Case) {
    let LoadState::Here(bank) = cx.visitor.course.bank() else { return };
    let story = tell_mistake(case, bank)
        .and_then(|end| Some((Player::open(end.recording().clone()).ok()?, end.now())));
    let Some((player, end)) = story else {
        cx.screen.notice = Some(Notice { text: phrase!("decide.story.failed").to_string(), offer: None });
        return;
    };
    let mut run = Box::new(Run::new(player));
    run.timeline.restore(BEGINNING, end);
    run.name = cx.visitor.saved_runs.unique_name(&phrase!("decide.story", n = case.number).to_string());
    cx.request(Request::Open(Activity::Run(run, Role::Story(Story::Mistake(case.number)))));
}
