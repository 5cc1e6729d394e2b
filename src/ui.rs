//! The user interface: the only part of the library that knows a browser.
//!
//! | module | what is in it | may use |
//! |---|---|---|
//! | [`page`] | the component `App` and its animation frames | everything below |
//! | [`view`] | one component for each region of the screen | `browser`, `state`, `draw`, `base` |
//! | [`browser`] | storage, files, clipboard, focus, the worker | `state`, `base` |
//! | [`state`] | the model and all logic; no Yew and no browser, so it is tested natively | `base` |
//! | [`draw`] | geometry, marks and motion; knows no model | `base` |
//! | [`base`] | plain values | nothing else |
//!
//! Calls go down this table. What comes back is a [message](state::msg::Msg).

pub mod base;
pub mod browser;
pub mod draw;
pub mod page;
pub mod state;
pub mod view;

mod legacy;
#[doc(hidden)]
pub use legacy::old_paths::*;
