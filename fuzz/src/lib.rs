//! Fuzz targets: properties of the parsers and decoders that must hold for any input.
//!
//! - Nothing panics.
//! - An error points to a position within the input.
//! - Accepted input round-trips: a script keeps its meaning, and a binary encoding keeps its exact bytes.
//! - An unknown version is rejected with an error that names the known one.
//!
//! With a nightly compiler and `cargo install cargo-fuzz`:
//!
//! ```text
//! cargo +nightly fuzz run message                             # also: snapshot, command
//! mkdir -p fuzz/corpus/script
//! cargo +nightly fuzz run script fuzz/corpus/script tests/scripts tests/scripts/rules -- -malloc_limit_mb=64
//! ```

use std::fmt::Debug;

use raftarium::script::{Error, Script, parse_line};
use raftarium_sim::host::wire;
use raftarium_sim::sim;
use raftarium_sim::store::compat::Compat;
use raftarium_sim::store::{self, Store, WireError, decode_request, encode_request};

/// Parses the bytes as a script, and each line by itself.
pub fn script(bytes: &[u8]) {
    let Ok(text) = std::str::from_utf8(bytes) else { return };
    text.lines().for_each(line);
    match Script::parse(text) {
        Ok(script) => {
            let again = Script::parse(&print_script(&script));
            let again = again.unwrap_or_else(|unreadable| panic!("{}", unreadable.explain("printed")));
            assert!(again.lines.iter().map(|source| &source.line).eq(script.lines.iter().map(|s| &s.line)));
            assert_eq!(again.cases.len(), script.cases.len());
        }
        Err(unreadable) => {
            assert!(!unreadable.errors.is_empty());
            for (error, source) in &unreadable.errors {
                assert_within(error, source);
                assert!(text.lines().nth(error.line - 1).is_some_and(|line| line.ends_with(source.as_str())));
            }
            assert_printable(&unreadable.explain("bytes"));
        }
    }
}

/// Parses one line of a script.
fn line(text: &str) {
    match parse_line(text) {
        Ok(None) => {}
        Ok(Some(line)) => assert_eq!(parse_line(&line.to_string()), Ok(Some(line))),
        Err(error) => assert_within(&error, text),
    }
}

/// Prints a script, keeping its line numbers. Invalid lines before `expect refused` are copied unchanged.
fn print_script(script: &Script) -> String {
    let (mut text, mut number) = (String::new(), 1);
    for source in &script.lines {
        text += &"\n".repeat(source.number - number);
        text += &source.line.as_ref().map_or_else(|_| source.text.clone(), ToString::to_string);
        number = source.number;
    }
    text
}

/// Asserts that the error points into the line, or just past its end.
fn assert_within(error: &Error, line: &str) {
    let end = line.chars().count() + 1;
    assert!((1..=end).contains(&error.column) && error.length >= 1, "{error:?}");
    assert!(error.column + error.length <= end + 1, "{error:?}");
    assert_printable(&error.explain("bytes", line));
}

/// Asserts that the text has no control characters, which a terminal would interpret.
fn assert_printable(text: &str) {
    assert!(!text.chars().any(|c| c.is_control() && c != '\n'), "{text:?}");
}

/// Decodes the bytes as a server's message, a client's message, a log entry and a Raft snapshot.
pub fn message(bytes: &[u8]) {
    check_versioned(bytes, wire::VERSION, wire::decode_message, wire::encode_message);
    check_versioned(bytes, sim::wire::VERSION, sim::wire::decode, sim::wire::encode);
    check_versioned(bytes, wire::VERSION, wire::decode_entry, wire::encode_entry);
    check_versioned(bytes, wire::VERSION, wire::decode_snapshot, wire::encode_snapshot);
}

/// Decodes the bytes as a snapshot of the store.
pub fn snapshot(bytes: &[u8]) {
    // Each log format has a first byte of its own.
    let known = store::snapshot::log_format(bytes).map_or(store::snapshot::VERSION, |_| bytes[0]);
    check_versioned(bytes, known, Store::from_snapshot, Store::to_snapshot);
}

/// Decodes the bytes as a client's request.
pub fn command(bytes: &[u8]) {
    check_versioned(bytes, store::wire::VERSION, decode_request, encode_request);
    check_round_trip(bytes, Compat::decode, Compat::encode);
}

/// Checks an encoding whose first byte is its version.
fn check_versioned<T: Debug>(
    bytes: &[u8],
    known: u8,
    decode: impl Fn(&[u8]) -> Result<T, WireError>,
    encode: impl Fn(&T) -> Vec<u8>,
) {
    check_round_trip(bytes, &decode, encode);
    if let Some(version) = bytes.first().filter(|version| **version != known) {
        let error = decode(bytes).expect_err("a version that is not known");
        assert_eq!(error.to_string(), format!("byte 1: version {version}, and only {known} is known"));
    }
}

fn check_round_trip<T: Debug>(
    bytes: &[u8],
    decode: impl Fn(&[u8]) -> Result<T, WireError>,
    encode: impl Fn(&T) -> Vec<u8>,
) {
    match decode(bytes) {
        Ok(read) => assert_eq!(encode(&read), bytes, "{read:?}"),
        Err(error) => {
            assert!(error.at <= bytes.len() && !error.message.is_empty(), "{error}");
            assert_printable(&error.to_string());
        }
    }
}
