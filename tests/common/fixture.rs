//! Plays lines of a script, or random statements, for the tests of several crates.

#![allow(dead_code)] // No crate needs all of it.

use raftarium_sim::recording::Player;
use raftarium_sim::script::{Line, parse_line};
use raftarium_sim::sim::cluster::Cluster;
use raftarium_sim::sim::statement::{Setup, Statement};
use raftarium_sim::world::World;

pub(crate) fn parse_statement(line: &str) -> Statement {
    let Ok(Some(Line::Act(statement))) = parse_line(line) else { panic!("{line} is no statement") };
    statement
}

/// Runs a statement or a `run`, and panics if it is refused.
pub(crate) fn run_line(player: &mut Player, line: &str) {
    match parse_line(line).expect(line) {
        Some(Line::Run(span)) => player.run_to(player.now() + span),
        Some(_) => player.act(parse_statement(line)).expect(line),
        None => {}
    }
}

/// Plays lines on a new cluster. The `given` lines among them set it up.
pub(crate) fn play_lines<'a>(servers: u16, lines: impl IntoIterator<Item = &'a str>) -> Player {
    let (mut setup, mut rest) = (Setup { servers, ..Setup::default() }, Vec::new());
    for line in lines {
        match parse_line(line) {
            Ok(Some(Line::Given(given))) => setup.given.push(given),
            _ => rest.push(line),
        }
    }
    let mut player = Player::new(setup).unwrap();
    rest.into_iter().for_each(|line| run_line(&mut player, line));
    player
}

/// Plays a script on three servers.
pub(crate) fn play(script: &str) -> Player {
    play_lines(3, script.lines())
}

/// Returns the cluster after [`play`].
pub(crate) fn cluster(script: &str) -> Cluster {
    play(script).checked().cluster.clone()
}

/// Tries the world's next statement, or else runs an event.
pub(crate) fn step_at_random(world: &mut World, player: &mut Player) {
    match world.statement(&player.checked().cluster) {
        Some(statement) => drop(player.act(statement)),
        None => drop(player.step()),
    }
}

pub(crate) fn play_at_random(seed: u64, steps: usize) -> Player {
    let mut world = World::new(seed);
    let mut player = Player::new(world.setup.clone()).unwrap();
    (0..steps).for_each(|_| step_at_random(&mut world, &mut player));
    player
}
