//! Guides a new visitor: provides the three action buttons, a plain-language narration, and suggestions for what to try
//! next.
//!
//! The actions *Write x = 1*, *Crash the leader* and *Split the network* work in any order, because their statements
//! depend on the cluster's state. For example, crashed servers are restarted before a split, so that one side keeps a
//! majority. The UI calls [`offers`] for the buttons, [`narrate`] for the text and [`next()`] for a suggestion. After
//! each event it calls [`prompt_retry`], which times out clients that are waiting for a dead server.

mod action;
mod insight;
mod narration;
mod next;
mod portrait;
mod scene;
mod writes;

pub use action::{Action, Offer, offer, offers};
pub use insight::{Insight, Reason, insight, reason};
pub use narration::{Narration, narrate, narrate_run};
pub use next::{Step, Suggestion, TriedActions, next};
pub use portrait::{ServerDescription, portrait};
pub use scene::Scene;
pub use writes::{first_write, prompt_retry};

#[cfg(test)]
mod tests;
