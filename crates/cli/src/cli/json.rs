//! The output of `raftarium run --json`, one object per line.
//!
//! `{"event":…}` is an [event](crate::export::events). `{"case":…}` and `{"statement":…}` give the position
//! in the script. `{"failure":…}`, `{"violation":…}` and `{"error":…}` report problems. The last line is
//! `{"passed":…,"failed":…}`.

use serde_json::{Value, json};

use crate::check::Violation;
use crate::export::events::with_disabled_rules;
use crate::script::Error;
use crate::script::file::Source;
use crate::script::run::{Failure, Unexpected};

pub use crate::export::events::event;

/// Encodes a line of the script that is about to run.
pub fn statement(file: &str, source: &Source) -> Value {
    json!({ "statement": source.text.trim(), "file": file, "line": source.number })
}

/// Encodes a failed expectation.
pub fn failure(file: &str, failure: &Failure) -> Value {
    let Error { line, column, length, .. } = &failure.error;
    let inner = json!({ "file": file, "line": line, "column": column, "length": length, "found": failure.error.message(), "source": failure.source, "case": failure.case });
    json!({ "failure": with_disabled_rules(inner, failure.rules) })
}

/// Encodes a violation that the script did not expect.
pub fn violation(file: &str, unexpected: &Unexpected) -> Value {
    let Violation { invariant, event, at, .. } = &unexpected.violation;
    let text = &unexpected.violation.text();
    let inner = json!({ "file": file, "case": unexpected.case, "invariant": invariant.id(), "event": event.0, "at": at.0, "text": text });
    json!({ "violation": with_disabled_rules(inner, unexpected.rules) })
}

/// Encodes a parse error.
pub fn error(file: &str, error: &Error, source: &str) -> Value {
    let Error { line, column, length, .. } = error;
    json!({ "error": { "file": file, "line": line, "column": column, "length": length, "message": error.message(), "source": source } })
}
