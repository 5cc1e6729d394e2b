//! The page. It is compiled with the feature `app`, and for unit tests.
//!
//! | module | what is in it | may use |
//! |---|---|---|
//! | [`page`] | the component `App` and its animation frames | everything below |
//! | [`view`] | one component for each region of the screen | `browser`, `state`, `draw`, `base` |
//! | [`browser`] | storage, files, clipboard, focus, the worker | `state`, `base` |
//! | [`state`] | `crates/page`, which has the model and all logic; no Yew and no browser, so it is tested natively | `base` |
//! | [`draw`] | geometry, marks and motion; knows no model | `base` |
//! | [`base`] | plain values | nothing else |
//!
//! `tests/it/layering.rs` enforces the last column.
//!
//! # From a click to the screen
//!
//! 1. A component sends a [message](state::model::msg::Msg).
//! 2. The shell (`state::shell::update`) asks the policy whether it is allowed, and lends the open activity to its handler.
//! 3. A handler can't call the browser. If it needs a browser API, it queues an effect.
//! 4. The page draws the model. `browser.rs` then runs the effects, and sends each result as another message.
//!
//! `page` explains how a frame is drawn, and `state` lists its folders.

pub use raftarium_page::{self as state, base};

pub mod browser;
pub mod draw;
pub mod page;
#[cfg(test)]
mod probes;
pub mod view;
