//! Names messages by content instead of number, so that a run keeps its meaning when steps are removed.

use super::run::{SearchRun, SearchStep};
use crate::sim::cluster::Cluster;
use crate::sim::packet::{Between, Comparison, FieldTest, Packet, Pattern, all_kinds};
use crate::sim::statement::Statement;

/// Rewrites a step with the shortest pattern that identifies its message.
pub(super) fn with_stable_pattern(play: &SearchRun, step: &SearchStep) -> SearchStep {
    match step {
        SearchStep::Do(Statement::Deliver(pattern)) => {
            SearchStep::Do(Statement::Deliver(stable_pattern(play, pattern)))
        }
        SearchStep::Do(Statement::Duplicate(pattern)) => {
            SearchStep::Do(Statement::Duplicate(stable_pattern(play, pattern)))
        }
        step => step.clone(),
    }
}

fn stable_pattern(play: &SearchRun, pattern: &Pattern) -> Pattern {
    let cluster = &play.checked.cluster;
    let packet = cluster.network.oldest(pattern).map(|flight| &flight.packet);
    packet.map_or_else(|| pattern.clone(), |packet| shortest_pattern(cluster, packet))
}

fn shortest_pattern(cluster: &Cluster, packet: &Packet) -> Pattern {
    let fields = all_kinds().find(|(kind, _)| *kind == packet.kind()).map_or(&[][..], |(_, fields)| fields);
    let tests: Vec<FieldTest> = fields.iter().filter_map(|(name, _)| equality_test(packet, name)).collect();
    let one = tests.iter().map(|test| vec![test.clone()]);
    let two = tests.iter().skip(1).map(|test| vec![tests[0].clone(), test.clone()]);
    let candidates = [Vec::new()].into_iter().chain(one).chain(two).chain([tests.clone()]);
    let mut patterns = candidates.map(|fields| pattern_with_fields(packet, fields));
    // A duplicate is identical to its original, so the pattern may match either.
    let meant = |pattern: &Pattern| {
        let oldest = cluster.network.oldest(pattern).map(|flight| &flight.packet);
        oldest.is_some_and(|oldest| oldest.id == packet.id || oldest.body == packet.body)
    };
    patterns.find(meant).unwrap_or(Pattern::Number(packet.id))
}

fn pattern_with_fields(packet: &Packet, fields: Vec<FieldTest>) -> Pattern {
    let between = Between { from: Some(packet.from), to: Some(packet.to), both: false };
    Pattern::Fits { between: Some(between), kind: Some(packet.kind()), fields }
}

fn equality_test(packet: &Packet, name: &'static str) -> Option<FieldTest> {
    packet.field(name).map(|value| FieldTest { name, comparison: Comparison::Is, value })
}
