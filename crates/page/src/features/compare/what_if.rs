//! A "what if" in a comparison: both runs leave their recordings at the same moment, and later return to their stop.

use std::rc::Rc;

use super::broken_rules_label;
use crate::base::direction::Direction;
use crate::compare::Comparer;
use crate::features::compare::state::{ComparedAction, ComparedStop, RunComparison, WhatIf};
use crate::raft::Time;
use crate::recording::Player;
use crate::script::{self, Line};
use crate::sim::statement::Statement;
use crate::store::shown::abridge_to;
use crate::story::turning::stops::{self, moment_of};
use crate::timeline::job::MIN_FIRST_EVENTS;
use crate::timeline::stop_search::find_end_of_repeats;
use crate::words::language::phrase;
use crate::words::with_gap;

/// A longer statement is shortened in the line about the "what if".
const MAX_SHOWN_LETTERS: usize = 40;

/// The statements for one run, or the reason why that run gets none.
pub type Order = Result<Vec<Statement>, String>;

impl RunComparison {
    /// Gives each run its statements at the playhead. If only one run refuses, its sentence says why.
    ///
    /// # Errors
    ///
    /// Each run's reason, if both refuse. Nothing has changed then.
    pub fn act(&mut self, orders: &[Order; 2]) -> Result<(), [String; 2]> {
        let outcomes = [0, 1].map(|side| branch_off(&self.players[side], orders[side].as_ref()?));
        let outcomes = outcomes.map(|outcome| outcome.map_err(|why| describe_refusal(&why)));
        if let [Err(one), Err(other)] = outcomes {
            return Err([one, other]);
        }
        let mut what_if = match self.what_if.take() {
            Some(what_if) => what_if,
            None => WhatIf { original: Rc::new(self.clone()), actions: Vec::new() },
        };
        let positions = self.players.each_ref().map(Player::time_and_event_count);
        let mut action = ComparedAction { positions, lines: Default::default() };
        let mut sentences = [None, None];
        for (side, outcome) in outcomes.into_iter().enumerate() {
            match outcome {
                Ok(player) => {
                    self.players[side] = player;
                    action.lines[side] = orders[side].iter().flatten().map(Statement::to_string).collect();
                }
                Err(why) => {
                    drop_later_statements(&mut self.players[side]);
                    sentences[side] = Some(why.replace('`', ""));
                }
            }
        }
        what_if.actions.push(action);
        self.what_if = Some(what_if);
        self.plays_on = false;
        self.count_results();
        self.arrive(ComparedStop::Time { at: self.at, sentences });
        Ok(())
    }

    /// Names the latest action. At the last stop, also says what holds the clusters back, and where *Next* leads. Returns
    /// `None` outside a "what if".
    pub fn describe_what_if(&self) -> Option<String> {
        let action = self.what_if.as_ref()?.actions.last()?;
        let mut lines = action.lines.iter().filter_map(|lines| lines.first());
        let line = lines.next()?;
        // Each run sends a request to its own leader.
        let mut sentences = vec![match lines.next().filter(|other| *other != line) {
            Some(other) => phrase!(
                "compare.what_if.each",
                line = abridge_to(line, MAX_SHOWN_LETTERS),
                other = abridge_to(other, MAX_SHOWN_LETTERS)
            ),
            None => phrase!("compare.what_if", line = abridge_to(line, MAX_SHOWN_LETTERS)),
        }];
        if self.at >= self.end {
            let clusters = self.players.each_ref().map(|player| &player.checked().cluster);
            if clusters.iter().flat_map(|it| it.network.in_flight.values()).any(|flight| flight.held) {
                sentences.push(phrase!("compare.what_if.held"));
            } else if clusters.iter().any(|cluster| !cluster.settings.timers) {
                sentences.push(phrase!("compare.what_if.timers"));
            }
            sentences.push(phrase!("compare.what_if.end"));
        }
        Some(sentences.iter().map(|sentence| with_gap(&sentence.to_string())).collect())
    }

    /// Repeats an action after a reload. Returns `false` if the action doesn't fit these runs.
    pub(super) fn repeat(&mut self, action: &ComparedAction) -> bool {
        if action.positions.iter().any(|(at, _)| *at > self.end) {
            return false;
        }
        for (player, position) in self.players.iter_mut().zip(action.positions) {
            player.go_to(moment_of(position));
        }
        self.at = action.positions[0].0;
        self.act(&action.lines.each_ref().map(|lines| read_order(lines))).is_ok()
    }

    /// Returns whether a press leads out of the "what if", given the time of the nearest stop in its direction.
    pub(super) fn leaves_what_if(&self, direction: Direction, nearest_stop: Time) -> bool {
        let Some(WhatIf { original, .. }) = &self.what_if else { return false };
        match direction {
            Direction::Back => nearest_stop <= original.at,
            Direction::Onward => self.at >= self.end && !self.plays_on,
        }
    }

    /// Returns from a "what if" to the stop at which it began.
    pub fn resume(&mut self) {
        let Some(WhatIf { original, .. }) = self.what_if.take() else { return };
        let original = Rc::unwrap_or_clone(original);
        *self = RunComparison { view: self.view, revision: self.revision, plays_on: false, ..original };
        self.arrive(self.stop.clone());
    }

    /// Lets the comparison end where both changed runs have settled, and compares them up to there.
    fn count_results(&mut self) {
        self.end = self.at;
        for player in &self.players {
            let settled_at = stops::last(player).map(|(at, _)| at);
            self.end = self.end.max(settled_at.unwrap_or_else(|| find_end_of_repeats(player)));
        }
        let runs = self.players.each_ref().map(Player::recording);
        self.modified = runs.map(broken_rules_label);
        // Only a set-up can be refused, and both set-ups were accepted when the comparison opened.
        self.recount = Comparer::new(runs, self.end, self.players[0].bound()).ok().map(Box::new);
        self.continue_recount(MIN_FIRST_EVENTS);
    }

    /// Counts at most `max` further events of a "what if". Until all are counted, the earlier results stay. Returns whether
    /// nothing is left.
    pub(crate) fn continue_recount(&mut self, max: u32) -> bool {
        if let Some(comparer) = self.recount.take_if(|comparer| comparer.advance(max)) {
            self.comparison = comparer.finish().0;
            self.until = self.end;
            self.revision = self.revision.wrapping_add(1);
        }
        self.recount.is_none()
    }
}

fn describe_refusal(why: &str) -> String {
    phrase!("compare.refused", reason = why).to_string()
}

/// Returns a copy of a run in which these statements replace all that came after the playhead.
fn branch_off(player: &Player, statements: &[Statement]) -> Result<Player, String> {
    let mut changed = player.clone();
    for statement in statements {
        changed.act(statement.clone()).map_err(|why| why.to_string())?;
    }
    Ok(changed)
}

/// Ends a run's recording at the playhead. Its later faults would otherwise look like effects of the compared change.
fn drop_later_statements(player: &mut Player) {
    let here = moment_of(player.time_and_event_count());
    let mut run = player.recording().clone();
    run.acts = run.acts.iter().take(player.executed_statement_count()).cloned().collect();
    player.switch_recording(run).expect("the set-up is unchanged");
    player.go_to(here);
}

/// Reads stored lines. A refusal needs no reason here, because the stored stop has the sentences.
fn read_order(lines: &[String]) -> Order {
    let mut statements = Vec::new();
    for line in lines {
        let Ok(Some(Line::Act(statement))) = script::parse_line(line) else { return Err(String::new()) };
        statements.push(statement);
    }
    if statements.is_empty() { Err(String::new()) } else { Ok(statements) }
}
