//! Moves a compared run to a caption.
//!
//! A caption is found by its statement. Its time is not enough, because other captions and statements can share that
//! time, and the two runs may have different numbers of events at that time.

use crate::base::direction::Direction;
use crate::raft::Time;
use crate::recording::Player;
use crate::sim::statement::Statement;
use crate::story::turning::stops::moment_of;
use crate::timeline::segment::is_note;

/// Returns each caption's index among the statements, and its time.
fn list(player: &Player) -> impl Iterator<Item = (usize, Time)> {
    let statements = player.recording().acts.iter().enumerate();
    statements.filter(|(_, act)| matches!(act.statement, Statement::Note(_))).map(|(nth, act)| (nth, act.at))
}

/// Returns the number, from 0, of the first caption at this time; `None` if there is no caption at this time.
pub(super) fn find_first_at(player: &Player, time: Time) -> Option<usize> {
    list(player).position(|(_, at)| at == time)
}

/// Returns the number, from 0, of the next or previous caption; `None` if there is no such caption.
pub(super) fn find_neighbour(player: &Player, direction: Direction) -> Option<usize> {
    let passed = list(player).filter(|(index, _)| *index < player.executed_statement_count()).count();
    let is_at_caption = player.events().last().is_some_and(|it| is_note(it) && it.at == player.now());
    match direction {
        Direction::Onward => list(player).nth(passed).and(Some(passed)),
        Direction::Back => passed.checked_sub(1 + usize::from(is_at_caption)),
    }
}

/// Returns the caption that is the run's last statement; `None` if the run ends with another statement.
pub(super) fn find_conclusion(player: &Player) -> Option<&str> {
    let last = player.recording().acts.last()?;
    if let Statement::Note(text) = &last.statement { Some(text) } else { None }
}

/// Plays on to a time, but not beyond the caption of this number if the run has that caption at that time.
pub(super) fn play_towards(player: &mut Player, number: usize, time: Time) {
    let caption = list(player).nth(number).filter(|(_, at)| *at == time);
    match caption {
        Some((index, _)) => while player.executed_statement_count() <= index && player.step() {},
        None => player.run_to(time),
    }
}

/// Goes to the caption of this number and time. A branch that has no such caption goes to the end of that time.
pub(super) fn go_to(player: &mut Player, number: usize, time: Time) {
    player.go_to(moment_of((time, 0)));
    play_towards(player, number, time);
}
