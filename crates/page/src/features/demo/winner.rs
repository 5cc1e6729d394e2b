//! Gives an election back to the server that won it before a demo was edited.
//!
//! An edit shifts the random timeouts, so another server may time out first. An inserted `timeout` lets the earlier winner
//! ask first again. It still needs the votes, so a server whose log has fallen behind can't be helped.

use crate::features::demo::lines::{Line, Take};
use crate::raft::{Micros, ServerId, Term, Time};
use crate::recording::Player;
use crate::sim::statement::Statement;

/// Each attempt plays the demo again, so only this many of the latest elections are tried.
const MAX_ELECTIONS: usize = 3;
/// The times by which the winner's timeout may come before the election, in milliseconds, in the order in which they are tried.
const HEAD_STARTS: [u64; 4] = [25, 10, 1, 80];

/// Returns the lines with a timeout that makes `winner` the leader at the caption at `position`; `None` if none does.
pub fn restore(take: &Take, position: usize, winner: ServerId) -> Option<Vec<Line>> {
    let setup = &take.player.recording().setup;
    for election in list_elections(take, take.lines.get(position)?.at)?.into_iter().rev().take(MAX_ELECTIONS)
    {
        for head_start in HEAD_STARTS {
            let at = Time(election.0.saturating_sub(Micros::millis(head_start).0));
            let mut lines = take.lines.clone();
            let timeout = Line::new(at, 0, Statement::Timeout(winner.into()));
            lines.insert(lines[..position].partition_point(|line| line.at <= at), timeout);
            if Take::of_lines(setup, &lines[..=position + 1])?.cluster().leader() == Some(winner) {
                return Some(lines);
            }
        }
    }
    None
}

/// Returns the times up to `end` at which a new term begins.
fn list_elections(take: &Take, end: Time) -> Option<Vec<Time>> {
    let mut player = Player::open(take.player.recording().clone()).ok()?;
    let mut times = Vec::new();
    let mut latest = Term(0);
    while player.next_at().is_some_and(|next| next <= end) && player.step() {
        let hosts = player.checked().cluster.machines.values().filter_map(|machine| machine.host.as_ref());
        if let Some(term) = hosts.map(|host| host.server.current_term).max().filter(|term| *term > latest) {
            latest = term;
            times.push(player.now());
        }
    }
    Some(times)
}
