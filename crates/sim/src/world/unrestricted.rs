//! Generates every kind of statement.

use super::actions::{self, Action, pick_server};
use super::kinds::StatementKind as Kind;
use super::{Dice, messages, settings};
use crate::raft::rules::{RULES, Rule};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::settings::Share;
use crate::sim::statement::{DiskFault, Party, Statement};

/// The kinds of statement that every world uses: setting changes and repairs.
const COMMON_KINDS: [Kind; 7] =
    [Kind::Set, Kind::Start, Kind::Resume, Kind::Heal, Kind::Release, Kind::Disk, Kind::Mend];

/// The kinds of statement that void most of Raft's guarantees. Few worlds use them.
const UNSAFE_KINDS: [Kind; 3] = [Kind::Break, Kind::Send, Kind::DiskForgets];

/// Draws the kinds of statement for a world. Using only a few makes each of them frequent.
pub(super) fn action_mix(dice: &mut Dice) -> Vec<Kind> {
    let is_ruined = dice.one_in(4);
    let usual: Vec<Kind> = Kind::ALL
        .iter()
        .filter(|kind| !UNSAFE_KINDS.contains(kind) && **kind != Kind::Real)
        .copied()
        .collect();
    let mut kinds: Vec<Kind> = (0..3 + dice.throw(20)).map(|_| dice.pick(&usual)).collect();
    kinds.extend(COMMON_KINDS);
    if is_ruined {
        kinds.extend([dice.pick(&UNSAFE_KINDS); 3]);
    }
    kinds
}

/// Generates a statement of this kind, or `None` if none applies now. The cluster may still refuse it.
pub(super) fn random_statement(dice: &mut Dice, cluster: &Cluster, kind: Kind) -> Option<Statement> {
    let id = pick_server(dice, cluster, |_| true)?;
    if !cluster.settings.timers && cluster.leader().is_none() && dice.one_in(2) {
        // With timers off nobody is elected, and without a leader most statements are refused.
        return Some(Statement::Timeout(Party::Server(id)));
    }
    let mut action = |action| actions::random_statement(dice, cluster, action);
    match kind {
        Kind::Real => None,
        Kind::Ask => action(Action::ClientRequest),
        Kind::Kill => action(Action::Kill),
        Kind::Start => action(Action::Start),
        Kind::Wipe => action(Action::Wipe),
        Kind::Pause => action(Action::Pause),
        Kind::Resume => action(Action::Resume),
        Kind::Partition => action(Action::Partition),
        Kind::Cut => action(Action::Cut),
        Kind::Beat => action(Action::Heartbeat),
        Kind::Sync => action(Action::Sync),
        Kind::Settle => action(Action::Settle),
        Kind::Transfer => action(Action::Transfer),
        Kind::Add => action(Action::Add),
        Kind::Demote => action(Action::Demote),
        Kind::Remove => action(Action::Remove),
        Kind::Reconfigure => action(Action::Reconfigure),
        Kind::Snapshot => action(Action::Snapshot),
        Kind::Load => action(Action::ChangeLoad),
        Kind::Flap => action(Action::ChangeFlap),
        Kind::RollingRestart => action(Action::ChangeRollingRestart),
        Kind::RandomFaults => action(Action::ChangeRandomFaults),
        Kind::Timeout if dice.one_in(3) => actions::random_statement(dice, cluster, Action::ClientTimeout),
        Kind::Timeout => Some(Statement::Timeout(Party::Server(id))),
        Kind::Set => {
            Some(Statement::Set((0..1 + dice.throw(3)).map(|_| settings::any_setting(dice)).collect()))
        }
        Kind::Break => Some(Statement::Break(vec![random_rule(dice)])),
        Kind::Mend => Some(Statement::Mend(vec![cluster.rules.broken().next()?])),
        Kind::Clock => {
            Some(Statement::Clock(id, Share(dice.pick(&[500_000, 900_000, 1_000_000, 2_000_000]))))
        }
        Kind::ClockJump => {
            let by = Micros(1 + dice.throw(5_000_000));
            Some(Statement::ClockJump { server: id, by, back: dice.one_in(2) })
        }
        Kind::Promote => Some(promote(dice, cluster, id)),
        Kind::Disk => Some(Statement::Disk(id, random_write_times(dice))),
        Kind::DiskFails => Some(Statement::DiskFault(id, DiskFault::Fails)),
        Kind::DiskFull => Some(Statement::DiskFault(id, DiskFault::Full)),
        Kind::DiskForgets => Some(Statement::DiskFault(id, DiskFault::Forgets)),
        Kind::DiskBlocks => {
            let (low, high) = random_write_times(dice).unwrap_or((Micros(0), Micros(1_000_000)));
            Some(Statement::DiskFault(id, DiskFault::Blocks(low, high)))
        }
        Kind::Heal if dice.one_in(3) => Some(Statement::Heal(Some(actions::pick_link(dice, cluster)?))),
        Kind::Heal => Some(Statement::Heal(None)),
        Kind::Link => {
            let ends = actions::pick_link(dice, cluster)?;
            Some(Statement::Link(ends, vec![settings::link_setting(dice)]))
        }
        Kind::Hold => Some(Statement::Hold(match messages::pattern_in_flight(dice, cluster) {
            Some(pattern) if dice.one_in(2) => pattern,
            _ => messages::random_pattern(dice, cluster),
        })),
        Kind::Release if dice.one_in(3) => {
            messages::pattern_in_flight(dice, cluster).map(|pattern| Statement::Release(Some(pattern)))
        }
        Kind::Release => Some(Statement::Release(None)),
        Kind::Drop => messages::pattern_in_flight(dice, cluster).map(Statement::Drop),
        Kind::Deliver => messages::pattern_in_flight(dice, cluster).map(Statement::Deliver),
        Kind::Duplicate => messages::pattern_in_flight(dice, cluster).map(Statement::Duplicate),
        Kind::Delay => {
            let pattern = messages::pattern_in_flight(dice, cluster)?;
            Some(Statement::Delay(pattern, Micros(dice.throw(2_000_000))))
        }
        Kind::Send => messages::random_forged_message(dice, cluster).map(Statement::Send),
        Kind::Note => Some(Statement::Note("here".into())),
    }
}

/// Promotes a learner. If there is none, makes the server `id` a learner instead.
fn promote(dice: &mut Dice, cluster: &Cluster, id: ServerId) -> Statement {
    let leader = cluster.leader().and_then(|leader| cluster.machines[&leader].host.as_ref());
    let learners = leader.map(|host| host.server.configuration().learners.clone()).unwrap_or_default();
    let learners: Vec<ServerId> = learners.into_iter().collect();
    if learners.is_empty() {
        return Statement::Demote { server: id, at: None };
    }
    Statement::Promote { server: dice.pick(&learners), at: None }
}

/// Draws a rule that can be switched off.
fn random_rule(dice: &mut Dice) -> Rule {
    let rules: Vec<Rule> = RULES.iter().filter(|info| info.breaks.is_some()).map(|info| info.rule).collect();
    dice.pick(&rules)
}

/// Draws a disk's range of write times, or `None` for the default.
fn random_write_times(dice: &mut Dice) -> Option<(Micros, Micros)> {
    let slowest = dice.pick(&[1_000, 20_000, 200_000]);
    let (low, more) = (dice.throw(slowest), dice.throw(slowest));
    dice.one_in(2).then_some((Micros(low), Micros(low + more)))
}
