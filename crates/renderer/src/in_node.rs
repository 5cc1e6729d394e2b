//! What the program needs from its surroundings when it is WebAssembly. `in_node.mjs` runs it, and answers its calls.
//!
//! The development page has compiled nearly all of the renderer for WebAssembly already, so this saves compiling those crates
//! again. It doesn't use wasm-bindgen, because Trunk's hook would have to compile that tool first.

use std::path::{Path, PathBuf};

use raftarium_renderer::disk::Disk;
use raftarium_sim::words::language::supply_english;

/// The English phrases, which the development page's crates leave out.
const PHRASES_FOLDER: &str = "crates/sim/src/words/languages";

// Both functions are safe to call, because the script never writes to this program's memory.
#[link(wasm_import_module = "node")]
unsafe extern "C" {
    /// Carries out a request, which is a JSON array of an operation's name and its arguments. Returns the length of the
    /// reply. If the operation has failed, it returns the negative length of the reason.
    safe fn send(request: *const u8, length: usize) -> isize;

    /// Returns a byte of the latest reply or reason.
    safe fn reply_byte(position: usize) -> u8;
}

fn call(request: &[&str]) -> Result<Vec<u8>, String> {
    let request = serde_json::Value::from(request).to_string();
    let length = send(request.as_ptr(), request.len());
    let mut reply = Vec::new();
    for position in 0..length.unsigned_abs() {
        reply.push(reply_byte(position));
    }
    if length < 0 { Err(String::from_utf8_lossy(&reply).into_owned()) } else { Ok(reply) }
}

/// Calls an operation whose reply is a JSON array of names.
fn call_for_names(request: &[&str]) -> Result<Vec<PathBuf>, String> {
    serde_json::from_slice(&call(request)?).map_err(|error| error.to_string())
}

/// Prepares the program, and returns its arguments. It must have been started in the root of a checkout.
pub fn start() -> Vec<PathBuf> {
    std::panic::set_hook(Box::new(|panic| report(&panic.to_string())));
    supply_english(|name| {
        let bytes = call(&["read", &format!("{PHRASES_FOLDER}/{name}")]).expect("a checkout has the phrases");
        String::from_utf8_lossy(&bytes).into_owned()
    });
    call_for_names(&["arguments"]).expect("the script knows its arguments")
}

/// Prints an error.
pub fn report(why: &str) {
    let _ = call(&["report", why]);
}

/// The files that Node.js sees.
pub struct NodeDisk;

impl Disk for NodeDisk {
    fn list(&self, folder: &Path) -> Result<Vec<PathBuf>, String> {
        let names = call_for_names(&["list", &folder.to_string_lossy()])?;
        Ok(names.iter().map(|name| folder.join(name)).collect())
    }

    fn is_folder(&self, path: &Path) -> bool {
        self.list(path).is_ok()
    }

    fn read(&self, file: &Path, _max_bytes: usize) -> Result<Vec<u8>, String> {
        call(&["read", &file.to_string_lossy()])
    }

    fn write(&self, file: &Path, text: &str) -> Result<(), String> {
        call(&["write", &file.to_string_lossy(), text]).map(drop)
    }
}
