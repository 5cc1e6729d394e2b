//! The judge and the view of message logs. They are a WebAssembly file of their own, which the page loads for its first log.

#![forbid(unsafe_code)]

use wasm_bindgen::prelude::wasm_bindgen;

/// Judges a log and shows it. Returns why it can't, or `None` if it is shown.
#[wasm_bindgen]
pub fn open(name: String, file: Vec<u8>) -> Option<String> {
    raftarium::open_message_log(name, file).err()
}

fn main() {
    console_error_panic_hook::set_once();
}
