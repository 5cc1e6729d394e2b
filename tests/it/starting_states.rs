//! Checks that Raft can reach the logs and terms with which situations, scenarios, lessons and challenges start.

use std::fs;
use std::path::Path;

use raftarium::script::{Line, parse_line};
use raftarium_analysis::puzzle::find_earliest_term;
use raftarium_sim::examples::EXAMPLES;
use raftarium_sim::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS};
use raftarium_sim::sim::cluster::Cluster;
use raftarium_sim::sim::statement::Setup;

use crate::listing::list_folder;

/// Returns the set-ups with `given` lines in a script or a lesson.
fn read_setups(text: &str) -> Vec<Setup> {
    let mut setups = vec![Setup::default()];
    for line in text.lines().filter(|line| line.starts_with("cluster ") || line.starts_with("given ")) {
        match parse_line(line) {
            Ok(Some(Line::Cluster(servers))) => setups.push(Setup { servers, ..Setup::default() }),
            Ok(Some(Line::Given(given))) => setups.last_mut().unwrap().given.push(given),
            _ => {} // A line of a lesson's prose.
        }
    }
    setups.retain(|setup| !setup.given.is_empty());
    setups
}

/// Returns whether some history leads to the logs, and a majority has reached the term of its last election.
fn is_possible(setup: &Setup) -> bool {
    let cluster = Cluster::new(setup).unwrap();
    let disks: Vec<_> = cluster.machines.values().map(|machine| &machine.disk.durable).collect();
    let mut logs = Vec::new();
    for disk in &disks {
        let mut terms = vec![disk.log.prefix.term.0 as usize; disk.log.prefix.index.0 as usize];
        terms.extend(disk.log.iter().map(|(_, entry)| entry.term.0 as usize));
        logs.push(terms);
    }
    let Some(term) = find_earliest_term(&logs) else { return false };
    2 * disks.iter().filter(|disk| disk.current_term.0 >= term as u64).count() > disks.len()
}

#[test]
fn every_prepared_start_can_happen() {
    for impossible in ["given S1 log=1", "given S1 log=1,2\ngiven S2 log=1,3\ngiven S3 log=4"] {
        assert!(!is_possible(&read_setups(impossible)[0]), "{impossible}");
    }
    let mut texts: Vec<String> = EXAMPLES.iter().map(|example| example.script.into()).collect();
    texts.extend(SCENARIOS.iter().chain(FIGURE_8_ENDINGS).map(|scenario| scenario.script().into()));
    let lessons = Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons");
    for path in list_folder(&lessons).chain(list_folder(lessons.join("challenges"))) {
        texts.extend(fs::read_to_string(if path.is_dir() { path.join("lesson.md") } else { path }));
    }
    let setups: Vec<Setup> = texts.iter().flat_map(|text| read_setups(text)).collect();
    assert!(setups.len() > 10, "{}", setups.len());
    for setup in setups {
        assert!(is_possible(&setup), "{:?}", setup.given);
    }
}
