//! Generates message patterns and hand-made messages.

use super::Dice;
use crate::raft::message::{Field, FieldKind, KINDS};
use crate::raft::{ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::packet::{Between, Comparison, FieldTest, MessageId, Packet, Pattern, all_kinds};
use crate::sim::statement::{HandMade, Party};

/// Generates a pattern that matches a message in flight; `None` if there is none.
pub(super) fn pattern_in_flight(dice: &mut Dice, cluster: &Cluster) -> Option<Pattern> {
    let numbers: Vec<MessageId> = cluster.network.in_flight.keys().copied().collect();
    let number = (!numbers.is_empty()).then(|| dice.pick(&numbers))?;
    let by_number = dice.one_in(2);
    let packet = &cluster.network.in_flight[&number].packet;
    Some(if by_number { Pattern::Number(number) } else { pattern_for(dice, packet) })
}

/// Generates a pattern that may match future messages.
pub(super) fn random_pattern(dice: &mut Dice, cluster: &Cluster) -> Pattern {
    let kinds: Vec<&str> = all_kinds().map(|(kind, _)| *kind).collect();
    let kind = Some(dice.pick(&kinds));
    let ids: Vec<Party> = cluster.machines.keys().map(|id| Party::from(*id)).collect();
    let (from, to) = (dice.pick(&ids), dice.pick(&ids));
    let between = Between { from: Some(from), to: Some(to).filter(|to| *to != from), both: dice.one_in(2) };
    Pattern::Fits { between: dice.one_in(2).then_some(between), kind, fields: Vec::new() }
}

/// Builds a pattern from a message's sender, receiver, kind and some of its fields.
fn pattern_for(dice: &mut Dice, packet: &Packet) -> Pattern {
    let (from, to) = (Some(packet.from), Some(packet.to));
    let between = match dice.throw(4) {
        0 => None,
        1 => Some(Between { from, to: None, both: false }),
        2 => Some(Between { from: None, to, both: false }),
        _ => Some(Between { from, to, both: dice.one_in(2) }),
    };
    let names = all_kinds().find(|(kind, _)| *kind == packet.kind()).map_or(&[][..], |(_, names)| *names);
    let mut fields = Vec::new();
    for (name, kind) in names {
        if let Some(value) = packet.field(name).filter(|_| dice.one_in(4)) {
            fields.push(FieldTest { name, comparison: random_comparison(dice, *kind), value });
        }
    }
    Pattern::Fits { between, kind: Some(packet.kind()), fields }
}

/// Picks a comparison operator that is true for equal values.
fn random_comparison(dice: &mut Dice, kind: FieldKind) -> Comparison {
    match kind {
        FieldKind::Number => dice.pick(&[Comparison::Is, Comparison::AtLeast, Comparison::AtMost]),
        FieldKind::Bool | FieldKind::Server | FieldKind::Terms => Comparison::Is,
    }
}

/// Generates a forged message with some fields set; `None` if there is only one server.
pub(super) fn random_forged_message(dice: &mut Dice, cluster: &Cluster) -> Option<HandMade> {
    let ids: Vec<ServerId> = cluster.machines.keys().copied().collect();
    let from = dice.pick(&ids);
    let others: Vec<ServerId> = ids.into_iter().filter(|id| *id != from).collect();
    let to = (!others.is_empty()).then(|| dice.pick(&others))?;
    let (kind, names) = dice.pick(KINDS);
    let mut fields = Vec::new();
    for (name, kind) in names {
        if dice.one_in(3) {
            fields.push((*name, random_field(dice, *kind, from)));
        }
    }
    Some(HandMade { from, to, kind, fields })
}

fn random_field(dice: &mut Dice, kind: FieldKind, server: ServerId) -> Field {
    match kind {
        FieldKind::Number => Field::Number(dice.throw(12)),
        FieldKind::Bool => Field::Bool(dice.one_in(2)),
        FieldKind::Server => Field::Server(server),
        FieldKind::Terms => {
            let term = Term(1 + dice.throw(6));
            Field::Terms(vec![term; dice.throw(4) as usize])
        }
    }
}
