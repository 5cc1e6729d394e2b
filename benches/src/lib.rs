//! Benchmarks of the Raft core, the library and the simulator. `README.md` has the commands and the results.
//!
//! [`work`] defines the workloads for any core, and [`ours`] drives our core. The programs in `bin/` compare the core
//! with raft-rs, and the library with openraft. The module `wasm` has the simulator's workloads, which the scripts
//! beside the manifest time under Node.js.

pub mod ours;
pub mod work;

#[cfg(target_arch = "wasm32")]
mod wasm;
