//! Runs statements on a cluster.
//!
//! Each statement is one event. An impossible one is refused with a reason and changes nothing.

mod handmade;
mod machines;
mod messages;
mod timers;
mod waiting;

use std::sync::Arc;

use super::cluster::Cluster;
use super::event::{EventDetail, Trigger};
use super::settings::{Setting, Share};
use super::setup::random_clock_rate;
use super::statement::{Party, Refused, Statement};
use crate::raft::ServerId;
use crate::raft::membership::Change;
use crate::raft::note::Note;
use crate::raft::rules::Rule;
use crate::raft::server::Input;

type ActResult = Result<(), Refused>;

/// The number of events after which a `settle` counts as endless.
pub const MAX_SETTLE_STEPS: u32 = 10_000;

impl Cluster {
    /// Runs a statement as one event. [`Statement::Settle`] causes many; use [`Cluster::settle_once`] to see them one
    /// by one.
    ///
    /// # Errors
    /// If the statement is refused, which changes nothing, or if a `settle` exceeds [`MAX_SETTLE_STEPS`] events.
    pub fn act(&mut self, statement: &Statement) -> ActResult {
        if let Statement::Settle(among) = statement {
            let endless = (0..MAX_SETTLE_STEPS).all(|_| self.settle_once(among));
            return if endless { Err(Refused::EndlessMessages) } else { Ok(()) };
        }
        if let Statement::Real(event) = statement {
            return self.replay_event(event);
        }
        self.begin_event();
        let handled = statement.handles().and_then(|pattern| self.network.oldest(pattern));
        self.current.handled_packet = handled.map(|flight| flight.packet.clone());
        match self.perform(statement) {
            Ok(()) => {
                self.end_event(None, Trigger::Act(Arc::new(statement.clone())));
                if self.schedule.is_some() {
                    self.reconcile_schedule(statement);
                }
                Ok(())
            }
            Err(refused) => {
                self.cancel_event();
                Err(refused)
            }
        }
    }

    pub(super) fn perform(&mut self, statement: &Statement) -> ActResult {
        match statement {
            Statement::Set(settings) => self.set(settings),
            Statement::Break(rules) => self.switch_rules(rules, false),
            Statement::Mend(rules) => self.switch_rules(rules, true),
            Statement::Kill(id) => self.kill(*id),
            Statement::Start(id) => self.start(*id),
            Statement::Wipe(id) => self.wipe(*id),
            Statement::Pause(id) => self.pause(*id),
            Statement::Resume(id) => self.resume(*id),
            Statement::Clock(id, rate) => self.set_clock_rate(*id, *rate),
            Statement::Disk(id, own) => self.set_write_time(*id, *own),
            Statement::DiskFault(id, fault) => self.break_disk(*id, *fault),
            Statement::ClockJump { server, by, back } => self.shift_clock(*server, *by, *back),
            Statement::Partition(groups) => self.partition(groups),
            Statement::Cut(ends) => self.cut(*ends),
            Statement::Link(ends, settings) => self.link(*ends, settings),
            Statement::Flap(ends, rhythm) => self.start_flapping(*ends, *rhythm),
            Statement::FlapOff(ends) => self.stop_flapping(*ends),
            Statement::RollingRestart(options) => self.set_rolling_restart(*options),
            Statement::RandomFaults(options) => self.set_random_faults(*options),
            Statement::Timeout(Party::Server(id)) => self.timeout(*id),
            Statement::Timeout(Party::Client(id)) => self.timeout_client(*id),
            Statement::Beat(id) => self.force_heartbeat(*id),
            Statement::Sync(id) => self.sync(*id),
            Statement::Transfer { to, at } => self.hand_to_leader(*at, Input::Transfer { to: *to }),
            Statement::Add { server, learner, at } => self.add(*server, *learner, *at),
            Statement::Promote { server, at } => self.change_membership(*at, Change::Promote(*server)),
            Statement::Demote { server, at } => self.change_membership(*at, Change::Demote(*server)),
            Statement::Remove { server, at } => self.change_membership(*at, Change::Remove(*server)),
            Statement::Reconfigure { voters, at } => self.reconfigure(voters, *at),
            Statement::Snapshot(id) => self.snapshot(*id),
            Statement::Drop(pattern) => self.drop_message(pattern),
            Statement::Deliver(pattern) => self.deliver_message(pattern),
            Statement::Delay(pattern, by) => self.delay(pattern, *by),
            Statement::Duplicate(pattern) => self.duplicate(pattern),
            Statement::Send(hand_made) => self.send_by_hand(hand_made),
            Statement::Ask { client, operation } => self.submit_operation(*client, operation),
            Statement::Load { client, load: None } => match self.loads.remove(client) {
                Some(_) => Ok(()),
                None => Err(Refused::NoLoad(*client)),
            },
            Statement::Load { client, load: Some(load) } => {
                self.begin_load(*client, load.clone());
                Ok(())
            }
            Statement::Heal(ends) => {
                match ends {
                    Some(ends) => self.network.set_cut(*ends, false),
                    None => self.network.heal_all(),
                }
                Ok(())
            }
            Statement::Hold(pattern) => {
                self.hold(pattern);
                Ok(())
            }
            Statement::Release(pattern) => {
                self.release(pattern.as_ref());
                Ok(())
            }
            // A note changes nothing, and `act` runs the other two itself.
            Statement::Note(_) | Statement::Settle(_) | Statement::Real(_) => Ok(()),
        }
    }

    /// Tries a statement on a copy of the cluster, and returns the rule that refuses it. Returns `None` if the statement
    /// is accepted, or refused for another reason.
    pub fn find_refusing_rule(&self, statement: &Statement) -> Option<Rule> {
        let statement = self.resolve_leader(statement).ok()?;
        let mut copy = self.clone();
        copy.begin_event();
        copy.perform(&statement).err()?;
        copy.current_details().iter().find_map(|detail| {
            let EventDetail::Server(_, note @ Note::ChangeRefused { .. }) = detail else { return None };
            note.rule()
        })
    }
}

// Settings and rules.
impl Cluster {
    fn set(&mut self, settings: &[Setting]) -> ActResult {
        let mut new = self.settings.clone();
        new.set_all(settings)?;
        let old = std::mem::replace(&mut self.settings, new);
        if self.settings.server.clock_drift != old.server.clock_drift {
            let drift = Share(self.settings.server.clock_drift);
            for (id, machine) in &mut self.machines {
                machine.clock.set_rate(random_clock_rate(self.seed, *id, drift), self.now);
            }
        }
        self.settings_changed();
        if self.settings.timers && !old.timers {
            self.restart_timers();
        }
        self.shorten_waits();
        Ok(())
    }

    fn switch_rules(&mut self, rules: &[Rule], keep: bool) -> ActResult {
        if let Some(rule) = rules.iter().find(|rule| !keep && rule.info().breaks.is_none()) {
            return Err(Refused::FixedRule(*rule));
        }
        for rule in rules {
            if keep { self.rules.mend(*rule) } else { self.rules.break_rule(*rule) }
        }
        self.settings_changed();
        Ok(())
    }

    fn settings_changed(&mut self) {
        let (options, rules, guarantee) = (self.settings.server.clone(), self.rules, self.guarantee());
        let snapshot_every = self.settings.snapshot_every;
        let ids: Vec<ServerId> = self.machines.keys().copied().collect();
        for id in ids {
            self.with_host(id, |host, _| {
                host.server.set_options(options.clone());
                host.server.rules = rules;
                host.guarantee = guarantee;
                host.snapshot_every = snapshot_every;
            });
            self.compact_if_due(id);
        }
    }
}
