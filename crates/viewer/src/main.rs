//! The judge and the view of message logs. They are a WebAssembly file of their own, which the page loads for its first log.

#![forbid(unsafe_code)]

mod viewer;

use raftarium_judge::foreign;
use raftarium_narration::{diagram, story};
use raftarium_raft::raft;
use raftarium_sim::sim;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// Judges a log and shows it. Returns `undefined` if it is shown, and otherwise why not.
#[wasm_bindgen]
pub fn open(name: String, file: Vec<u8>) -> JsValue {
    viewer::open(name, file)
}

fn main() {
    console_error_panic_hook::set_once();
}
