//! Adjusts running timers when the options change, timers are switched back on, or the clock jumps forward.

use super::server::{Role, Server};
use super::{Micros, RandomSource, Time};

impl Server {
    /// Shortens running timers to the longest duration that the current options allow.
    pub fn shorten_timers(&mut self, now: Time, chance: &mut dyn RandomSource) {
        let (latest, heartbeat) = (now + self.options.election_timeout.1, now + self.options.heartbeat);
        if let Role::Leader(leader) = &mut self.role {
            leader.heartbeat_deadline = leader.heartbeat_deadline.min(heartbeat);
            if std::mem::take(&mut leader.timeout_shortened) {
                // Silence that was normal under the longer timeout is no reason to step down.
                leader.watches_since = now;
            }
            if let Some(transfer) = &mut leader.transfer {
                transfer.deadline = transfer.deadline.min(latest);
            }
        }
        // Drawn again, so that not all servers time out at the same moment.
        if self.election_deadline > latest {
            self.reset_election_timer(now, chance);
        }
    }

    /// Accounts for a clock that was put forward. No real time has passed, so a follower must refuse votes for as
    /// long as it promised: its leader's lease relies on that. A leader's own lease may only get shorter.
    pub fn skip_time(&mut self, by: Micros) {
        self.heard_leader_at = self.heard_leader_at.map(|heard| heard + by);
        self.election_deadline = self.election_deadline + by;
        if let Role::Leader(leader) = &mut self.role {
            leader.progress.values_mut().for_each(|progress| progress.heard_at = progress.heard_at + by);
        }
    }

    /// Restarts every timer, because time spent with timers off must not count towards a timeout.
    pub fn restart_timers(&mut self, now: Time, chance: &mut dyn RandomSource) {
        let (latest, heartbeat) = (now + self.options.election_timeout.1, now + self.options.heartbeat);
        if let Role::Leader(leader) = &mut self.role {
            leader.heartbeat_deadline = heartbeat;
            leader.watches_since = now;
            if let Some(transfer) = &mut leader.transfer {
                transfer.deadline = latest;
            }
            if let Some(catch_up) = &mut leader.catch_up {
                (catch_up.began, catch_up.asked_at) = (now, now);
            }
            leader.changed_at = leader.changed_at.map(|_| now);
        }
        self.reset_election_timer(now, chance);
    }
}
