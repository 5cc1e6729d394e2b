//! *Be a server*: opens rounds, marks answers, and records what the learner knows.

pub mod controls;
pub mod state;

use std::rc::Rc;

use crate::decide::{BadLine, Bank, Case, Run};
use crate::features::be_a_server::state::{Asked, Given, Replayed, Round, RoundState, Source};
use crate::features::lessons::LoadState;
use crate::features::lessons::course::Course;
use crate::features::puzzles::state::Disclosure;
use crate::model::activity::Activity;
use crate::recording::Player;
use crate::stored::tab::PlaceId;
use crate::story::inside::CloseUp;
use crate::story::inside::logs::AlignedLogs;
use crate::words::language::phrase;

/// Returns a new round. `place` is the id of its place, which begins with the time of the visit, so every round is another.
pub fn start(source: Source, place: PlaceId, course: &Course) -> Activity {
    let mut round =
        Round { source, seed: place.0, state: RoundState::default(), shown: None, compared: None };
    round.sync(course);
    Activity::Practice(Rc::new(round))
}

/// Reads the bank that has arrived.
pub(crate) fn read_bank(text: Result<String, String>) -> LoadState<Bank> {
    let damaged = |BadLine(line)| phrase!("decide.damaged", line = line).to_string();
    match text.map(|text| Bank::parse(&text)) {
        Ok(Ok(bank)) if bank.cases().is_empty() => LoadState::Failed(damaged(BadLine(1))),
        Ok(Ok(bank)) => LoadState::Here(Rc::new(bank)),
        Ok(Err(line)) => LoadState::Failed(damaged(line)),
        Err(why) => LoadState::Failed(why),
    }
}

impl Round {
    /// Draws the cases if that is still to do, and replays the case to show. Does nothing until the bank has loaded.
    pub fn sync(&mut self, course: &Course) {
        let LoadState::Here(bank) = course.bank() else { return };
        if self.state.cases.is_empty() {
            let numbers = match self.source {
                Source::Own(skill) => bank.own_round(&course.practice().mastery, skill, self.seed),
                Source::Rule(row) => {
                    bank.round_about(row.topics.into(), &course.practice().mastery, self.seed)
                }
                Source::Numbered(number) => bank.numbered_round(number),
                Source::Single(number) => vec![number],
                Source::Unknown(_) => Vec::new(),
            };
            let ask = |number| Asked { number, disclosure: Disclosure::Hidden, given: None };
            self.state.cases = numbers.into_iter().map(ask).collect();
        }
        let mut case = self.asked().and_then(|asked| bank.get(asked.number));
        self.compared = case.filter(|_| self.state.shows_twin).and_then(replay).map(Rc::new);
        if self.state.shows_twin {
            case = case.and_then(|case| bank.get(case.twin_number()));
        }
        if self.shown.as_ref().map(|shown| &shown.case) != case {
            self.shown = case.and_then(replay).map(Rc::new);
        }
    }

    /// Goes on from where a bookmark has left the round.
    pub(crate) fn restore(&mut self, state: RoundState, course: &Course) {
        self.state = state;
        self.sync(course);
    }

    /// Marks the yes or no, and returns the mark; `None` if no case waits for one.
    fn answer(&mut self, answer: bool) -> Option<Given> {
        let shown = self.shown.as_ref()?;
        let asked = self.state.cases.get_mut(self.state.position)?;
        if asked.disclosure != Disclosure::Hidden || asked.given.is_some() {
            return None;
        }
        if shown.value.is_none() {
            asked.disclosure = Disclosure::Revealed;
        }
        asked.given = Some(Given { answer, is_right: shown.right_answer() == answer, wrong_value: None });
        asked.given
    }

    /// Marks the value, and returns the marks of both answers; `None` if no case waits for this number.
    fn answer_value(&mut self, value: u64) -> Option<Given> {
        let question = self.shown.as_ref()?.value.filter(|it| value <= it.highest_choice)?;
        let asked = self.state.cases.get_mut(self.state.position).filter(|it| it.awaits_value())?;
        asked.disclosure = Disclosure::Revealed;
        asked.given.as_mut()?.wrong_value = (value != question.after).then_some(value);
        asked.given
    }

    fn disclose(&mut self, disclosure: Disclosure) {
        if let Some(asked) = self.state.cases.get_mut(self.state.position) {
            asked.disclosure = disclosure;
        }
    }

    fn is_revealed(&self) -> bool {
        self.asked().is_some_and(|asked| asked.disclosure != Disclosure::Hidden)
    }

    /// Goes to a case, or from a reopened case back to the round's end.
    fn go_to(&mut self, position: usize) {
        let is_reopened = std::mem::take(&mut self.state.is_reopened);
        self.state.position = if is_reopened { self.state.cases.len() } else { position };
        self.state.shows_twin = false;
    }

    /// Closes the twin, hides an answer that was only revealed, or goes to the case before.
    fn go_back(&mut self) {
        if self.state.shows_twin {
            self.state.shows_twin = false;
        } else if self.is_revealed() && self.asked().is_some_and(|asked| asked.given.is_none()) {
            self.disclose(Disclosure::Hidden);
        } else {
            self.go_to(self.state.position.saturating_sub(1));
        }
    }
}

fn replay(case: &Case) -> Option<Replayed> {
    let run = case.replay()?;
    let close_up = CloseUp::of_flight(&record(case, &run)?, run.find(case.arrival)?.id)?;
    let marked = (case.entry.0 > 0).then_some(case.entry);
    let decision = case.decide_in(&run)?;
    Some(Replayed {
        case: case.clone(),
        value: case.ask_value(&decision),
        decision,
        logs_before: AlignedLogs { marked, ..AlignedLogs::before(&close_up) },
        logs_after: AlignedLogs { marked, ..AlignedLogs::before_and_after(&close_up) },
    })
}

/// Returns a player at the end of a case's run.
fn record(case: &Case, run: &Run) -> Option<Player> {
    let mut player = Player::new(Run::setup(case.servers, case.max_batch)?).ok()?;
    for statement in &run.statements {
        player.act(statement.clone()).ok()?;
    }
    Some(player)
}
