//! Guides a new visitor: provides the three action buttons, a plain-language narration, the card about the visitor's
//! last action, and suggestions for what to try next.
//!
//! The actions *Write x = 1*, *Crash the leader* and *Split the network* work in any order, because their statements
//! depend on the cluster's state. For example, crashed servers are restarted before a split, so that one side keeps a
//! majority. The UI calls [`offers`] for the buttons, [`narrate`] for the text and [`next()`] for a suggestion. After
//! each event it calls [`prompt_retry`], which times out clients that are waiting for a dead server.
//!
//! Four words have one meaning each. An entry is *copied* to a server when it is in that server's log. The leader has
//! a *receipt* when its matchIndex for that server has reached the entry; its own counts once the entry is on its
//! disk. The entry is *saved* when it is committed, and *applied* when a server's store has carried it out.

mod action;
pub mod advice;
pub mod answers;
#[cfg(not(without_audits))]
#[doc(hidden)]
pub mod audit;
pub mod caption;
pub mod card;
pub mod clients;
pub mod colours;
pub mod commands;
pub mod data;
pub mod effects;
pub mod harm;
mod headline;
mod health;
pub mod inside;
mod insight;
pub mod last_action;
pub mod log;
mod narration;
mod news;
mod next;
mod outsiders;
pub mod pointing;
mod portrait;
pub mod recovery;
mod scene;
pub mod second_line;
pub mod sides;
pub mod tallies;
pub mod turning;
pub mod typeface;
pub mod voters;
mod writes;

pub use action::idle_client;
pub use action::{Action, Offer, offer, offers};
pub use action::{describe_side, redirect_write, write_after};
pub use insight::{Diagnosis, diagnose};
pub use insight::{Insight, Reason, insight, reason};
pub use narration::{Narration, narrate, narrate_run};
pub use narration::{describe_modified, narrate_after_harm};
pub use next::{Step, Suggestion, TriedActions, next};
pub use outsiders::{describe_outsider, outsider_label};
pub use portrait::{ServerDescription, portrait};
pub use scene::Scene;
pub use writes::number_for_x;
pub use writes::{first_write, prompt_retry};

#[cfg(test)]
mod growth_tests;
#[cfg(test)]
mod table_tests;
#[cfg(test)]
pub(crate) mod tests;
