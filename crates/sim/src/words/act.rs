//! Describes the user's actions: one phrase for each statement.

use super::language::{Phrase, Slot, phrase, scenario_text};
use super::{CitedPhrase, Sentence, message, span};
use crate::raft::{Micros, ServerId};
use crate::sim::packet::{Packet, Pattern};
use crate::sim::real::RealEvent;
use crate::sim::schedule::FaultKinds;
use crate::sim::statement::{DiskFault, Ends, Party, Statement};

/// A disk whose writes take at least this long is described as stuck.
const MIN_STUCK_WRITE: Micros = Micros::millis(60_000);

/// Describes what a statement does.
pub fn act(statement: &Statement) -> Sentence {
    describe(statement, None).render()
}

/// Like [`act`], but names the message that the statement acted on, if any.
pub(super) fn describe(statement: &Statement, handled: Option<&Packet>) -> CitedPhrase {
    phrase_for(statement, handled).uncited()
}

fn phrase_for(statement: &Statement, handled: Option<&Packet>) -> Phrase {
    let message = |which: &Pattern| describe_message(which, handled);
    match statement {
        Statement::Real(event) => match **event {
            RealEvent::Skip(s, by) => phrase!("act.real.skip", s = s, by = span(by)),
            RealEvent::Propose(s, ..) => phrase!("act.real.propose", s = s),
            // Other real events are never described here: they are shown as the simulator events that they replay.
            _ => phrase!("act.real.off"),
        },
        Statement::Set(settings) => phrase!("act.set", settings = Slot::list(settings)),
        Statement::Break(rules) => phrase!("act.break", rules = Slot::rule_names(rules), n = rules.len()),
        Statement::Mend(rules) => phrase!("act.mend", rules = Slot::rule_names(rules), n = rules.len()),
        Statement::Kill(s) => phrase!("act.kill", s = *s),
        Statement::Start(s) => phrase!("act.start", s = *s),
        Statement::Wipe(s) => phrase!("act.wipe", s = *s),
        Statement::Pause(s) => phrase!("act.pause", s = *s),
        Statement::Resume(s) => phrase!("act.resume", s = *s),
        Statement::Clock(s, share) => phrase!("act.clock", s = *s, percent = u64::from(share.0 / 10_000)),
        Statement::ClockJump { server, by, back: false } => {
            phrase!("act.clock.ahead", s = *server, by = span(*by))
        }
        Statement::ClockJump { server, by, back: true } => {
            phrase!("act.clock.back", s = *server, by = span(*by))
        }
        Statement::DiskFault(s, DiskFault::Fails) => phrase!("act.disk.fails", s = *s),
        Statement::DiskFault(s, DiskFault::Full) => phrase!("act.disk.full", s = *s),
        Statement::DiskFault(s, DiskFault::Forgets) => phrase!("act.disk.forgets", s = *s),
        Statement::DiskFault(s, DiskFault::Blocks(_, longest)) => {
            phrase!("act.disk.blocks", s = *s, most = span(*longest))
        }
        Statement::Disk(s, None) => phrase!("act.disk.usual", s = *s),
        Statement::Disk(s, Some((_, longest))) if *longest >= MIN_STUCK_WRITE => {
            phrase!("act.disk.stuck", s = *s)
        }
        Statement::Disk(s, Some((_, longest))) => phrase!("act.disk", s = *s, most = span(*longest)),
        Statement::Partition(groups) => describe_partition(groups),
        Statement::Cut(ends) => match ends.both {
            true => phrase!("act.cut", between = link_ends(*ends)),
            false => phrase!("act.cut.one_way", between = link_ends(*ends)),
        },
        Statement::Heal(None) => phrase!("act.heal"),
        Statement::Heal(Some(ends)) => phrase!("act.heal.link", between = link_ends(*ends)),
        Statement::Link(ends, _) => phrase!("act.link", between = link_ends(*ends)),
        Statement::Flap(ends, rhythm) => {
            phrase!("act.flap", between = link_ends(*ends), down = span(rhythm.down), up = span(rhythm.up))
        }
        Statement::FlapOff(Some(ends)) => phrase!("act.flap.off.link", between = link_ends(*ends)),
        Statement::FlapOff(None) => phrase!("act.flap.off"),
        Statement::RollingRestart(Some(plan)) if plan.hands_over => {
            phrase!("act.rolling.handover", down = span(plan.rhythm.down))
        }
        Statement::RollingRestart(Some(plan)) => phrase!("act.rolling", down = span(plan.rhythm.down)),
        Statement::RollingRestart(None) => phrase!("act.rolling.off"),
        Statement::RandomFaults(Some(faults)) => match faults.kinds {
            FaultKinds::Crashes => phrase!("act.random.crashes", every = span(faults.every)),
            FaultKinds::Splits => phrase!("act.random.splits", every = span(faults.every)),
            FaultKinds::Both => phrase!("act.random", every = span(faults.every)),
        },
        Statement::RandomFaults(None) => phrase!("act.random.off"),
        Statement::Timeout(Party::Server(s)) => phrase!("act.timeout", s = *s),
        Statement::Timeout(Party::Client(c)) => phrase!("act.timeout.client", c = *c),
        Statement::Beat(s) => phrase!("act.beat", s = *s),
        Statement::Sync(s) => phrase!("act.sync", s = *s),
        Statement::Transfer { to, .. } => phrase!("act.transfer", to = *to),
        Statement::Add { server, learner: false, .. } => phrase!("act.add", server = *server),
        Statement::Add { server, learner: true, .. } => phrase!("act.add.learner", server = *server),
        Statement::Promote { server, .. } => phrase!("act.promote", server = *server),
        Statement::Demote { server, .. } => phrase!("act.demote", server = *server),
        Statement::Remove { server, .. } => phrase!("act.remove", server = *server),
        Statement::Reconfigure { voters, .. } => phrase!("act.reconfigure", voters = Slot::list(voters)),
        Statement::Snapshot(s) => phrase!("act.snapshot", s = *s),
        Statement::Hold(which @ Pattern::Number(_)) => phrase!("act.hold.one", message = message(which)),
        Statement::Hold(_) => phrase!("act.hold"),
        Statement::Release(Some(which @ Pattern::Number(_))) => {
            phrase!("act.release.one", message = message(which))
        }
        Statement::Release(_) => phrase!("act.release"),
        Statement::Drop(which) => phrase!("act.drop", message = message(which)),
        Statement::Deliver(which) => phrase!("act.deliver", message = message(which)),
        Statement::Delay(which, by) => {
            phrase!("act.delay", message = message(which), by = span(*by))
        }
        Statement::Duplicate(which) => phrase!("act.duplicate", message = message(which)),
        Statement::Send(made) => phrase!("act.send", to = made.to, kind = made.kind, from = made.from),
        Statement::Ask { client, operation } => {
            phrase!("act.ask", c = *client, command = &operation.command)
        }
        Statement::Load { client, load: Some(load) } => {
            phrase!("act.load", c = *client, rate = load.rate.to_string())
        }
        Statement::Load { client, load: None } => phrase!("act.load.off", c = *client),
        Statement::Settle(_) => phrase!("act.settle"),
        Statement::Note(text) => phrase!("act.note", text = scenario_text(text)),
    }
}

/// Describes the message if it is known, and otherwise falls back on the pattern.
fn describe_message(which: &Pattern, handled: Option<&Packet>) -> Slot {
    match (which, handled) {
        (_, Some(packet)) => phrase!("act.message.known", message = message::short_name(packet)).into(),
        (Pattern::Number(id), None) => (*id).into(),
        (Pattern::Fits { .. }, None) => phrase!("act.message").into(),
    }
}

/// Describes a partition. Servers outside all groups are isolated, but the statement doesn't list them.
fn describe_partition(groups: &[Vec<ServerId>]) -> Phrase {
    match groups {
        [group] => phrase!("act.partition.side", group = Slot::list(group), n = group.len()),
        [one, other] => {
            phrase!("act.partition.two", one = Slot::list(one), other = Slot::list(other), n = one.len())
        }
        _ => {
            let printed = groups.iter().map(|group| phrase!("list", names = Slot::list(group)).to_string());
            let printed = printed.collect::<Vec<_>>().join(" | ");
            phrase!("act.partition", n = groups.len(), groups = printed)
        }
    }
}

/// Labels the link of a `cut`: `S1 – S2`, or `S1 → S2` for one direction. `None` for other statements.
pub(super) fn cut_link_label(statement: &Statement) -> Option<String> {
    let Statement::Cut(Ends { from, to, both }) = statement else { return None };
    Some(format!("{from} {} {to}", if *both { '–' } else { '→' }))
}

fn link_ends(ends: Ends) -> Phrase {
    match ends.both {
        true => phrase!("ends.both", from = ends.from, to = ends.to),
        false => phrase!("ends", from = ends.from, to = ends.to),
    }
}
