//! Runs the command line in a test.

use std::io::Write;
use std::process::{Command, Output, Stdio};

/// Runs the command line to its end, with this standard input.
pub(crate) fn raftarium(arguments: &[&str], input: impl AsRef<[u8]>) -> Output {
    let mut child = Command::new(crate::program::program())
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // The write fails if the program exits without reading its input.
    let _ = child.stdin.take().unwrap().write_all(input.as_ref());
    child.wait_with_output().unwrap()
}

pub(crate) fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}
