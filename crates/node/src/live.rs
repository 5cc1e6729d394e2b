//! The logic of real servers, without a clock or I/O. `service` connects it to sockets and files.
//!
//! A [`Node`](node::Node) is one server. It writes every input to its [`journal`] before anything that follows from it
//! becomes visible. [`merge`] turns the journals of all servers into a recording, which the simulator replays exactly.

pub mod codec;
pub mod faults;
pub mod frame;
pub mod gateway;
pub mod journal;
pub mod memory;
pub mod merge;
pub mod node;
pub mod order;
pub mod settings;
pub mod step;
