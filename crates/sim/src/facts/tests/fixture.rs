//! Makes a cluster from a script. The tests of `story` and of the page include this file too.

use crate::recording::Player;
use crate::script;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Setup;

/// Returns the cluster after running these lines.
pub(crate) fn cluster(lines: &str) -> Cluster {
    let mut setup = Setup::default();
    let mut player = None;
    for line in lines.lines().map(str::trim).filter(|line| !line.is_empty()) {
        match script::parse_line(line).unwrap().unwrap() {
            script::Line::Given(given) => setup.given.push(given),
            script::Line::Act(statement) => {
                let player = player.get_or_insert_with(|| Player::new(setup.clone()).unwrap());
                player.act(statement).unwrap();
            }
            script::Line::Run(span) => {
                let player = player.as_mut().unwrap();
                player.run_to(player.now() + span);
            }
            other => panic!("{other:?}"),
        }
    }
    player.unwrap().checked().cluster.clone()
}
