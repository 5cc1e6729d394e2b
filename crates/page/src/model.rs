//! What all features share: the actions, the policy, the context of a handler, and the page as views read it.

pub mod action;
pub mod activity;
pub mod behaviour;
pub mod context;
mod conversions;
pub mod input;
pub mod keys;
pub mod layout;
pub mod msg;
pub mod notice;
pub mod page;
pub mod panes;
pub mod parameters;
pub mod policy;
pub mod press;
pub mod reply;
pub mod route;
pub mod run;
pub mod screen;
pub mod services;
pub mod surface;
pub mod tickets;
pub mod visit;
pub mod visitor;
