//! Works out each fact about a cluster once, so that no two parts of the page can disagree. The answers are enums and
//! numbers; a view only chooses words for them.
//!
//! | question | answer |
//! |---|---|
//! | What has a client heard? | [`Reply`], [`Refusal`] |
//! | What became of this write? | [`Trace`], with its [`WriteState`] and [`Location`] |
//! | What did it do to the data? | [`Effect`] |
//! | What has this watch received? | [`WatchProgress`] |
//! | Is this entry saved, and who has it? | [`SavedEntries`], [`Replication`] |
//! | Has this server applied it? Can it still be saved? | [`has_applied`], [`is_overruled`] |
//! | Was a saved entry lost? | [`lost_entries`], [`find_rival_commits`] |
//! | Has this server sent it yet? | [`Sending`], [`is_announcing_commit`], [`is_sending_log`] |
//! | What became of this change of members, or handover? | [`ChangeState`] |
//! | Could the leader save this change? What holds it up? | [`can_save_change`], [`ChangeObstacle`] |
//! | Is this server a member? | [`Standing`], [`has_left`] |
//! | When does this key expire? Why hasn't it? | [`TimeLeft`] |
//! | Which keys have expired? | [`recent_expiries`], [`find_expiring_keys`] |
//! | Did the log's time affect this answer? | [`LogTimeLag`] |
//! | How did this election end? | [`Election`] |
//! | Why does this message refuse? | [`find_refusal`] |
//! | Can anybody win the next one? | [`NextElection`] |
//! | Whose majority does this server need? | [`Majority`] |
//! | What is wrong with this server or link? | [`ProcessState`], [`ClockState`], [`DiskState`], [`Connection`] |
//! | Which servers are near each other? | [`Regions`] |
//! | What is this server in the middle of? | [`Activity`] |
//! | Do the timeouts suit the delays? | [`Timing`] |
//! | Will a new write be saved? | [`prospects`] |
//!
//! Where the cluster's state doesn't hold the answer, the simulator keeps a record: see `committed.rs`, `lost.rs`,
//! `changes.rs`, `expiry.rs`, `leaders.rs` and `observed.rs` in `sim/`. The audit of the page's sentences doesn't use this module, so
//! that a mistake here can't hide from it.

mod activity;
mod changes;
mod elections;
mod expiry;
mod faults;
mod majority;
pub mod prospects;
mod refusals;
mod regions;
mod replication;
mod reply;
mod saved;
mod sending;
mod servers;
mod standing;
mod timing;
mod trace;
mod watches;

pub use crate::sim::changes::{ChangeFailure, ChangeGoal, ChangeObstacle, ChangeRequest, ChangeState};
pub use crate::sim::committed::CommittedEntry;
pub use crate::sim::effect::{Effect, NoChange};
pub use crate::sim::expired::{Expiry, MAX_NAMED_KEYS};
pub use crate::sim::fate::request_in_entry;
pub use crate::sim::observed::{Freshness, Refusal, Repeat};
pub use regions::{RegionDelay, Regions};
pub use {
    activity::*, changes::*, elections::*, expiry::*, faults::*, majority::*, refusals::*, replication::*,
    reply::*, saved::*, sending::*, servers::*, standing::*, timing::*, trace::*, watches::*,
};

#[cfg(test)]
mod tests;
