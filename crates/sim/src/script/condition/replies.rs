//! The condition `reply`.

use crate::script::line::Reply;
use crate::sim::event::Outcome;
use crate::store::Response;

/// Formats an outcome as an answer.
pub fn format_outcome(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Answered(response) => response.to_string(),
        Outcome::NotLeader => "error NOTLEADER".into(),
        Outcome::Busy => "error BUSY".into(),
        Outcome::Unknown => "unknown".into(),
    }
}

/// Returns whether an outcome matches. `None` is a pending operation.
pub fn matches(outcome: Option<&Outcome>, expected: &Reply) -> bool {
    match (outcome, expected) {
        (None, expected) => *expected == Reply::Pending,
        (Some(Outcome::Unknown), expected) => *expected == Reply::Unknown,
        (Some(Outcome::NotLeader | Outcome::Busy), Reply::Error(None)) => true,
        (Some(Outcome::NotLeader), Reply::Error(Some(code))) => code == "NOTLEADER",
        (Some(Outcome::Busy), Reply::Error(Some(code))) => code == "BUSY",
        (Some(Outcome::Answered(response)), expected) => response_matches(response, expected),
        (Some(Outcome::NotLeader | Outcome::Busy), _) => false,
    }
}

fn response_matches(response: &Response, expected: &Reply) -> bool {
    match (response, expected) {
        (Response::Ok, Reply::Ok)
        | (Response::Nil, Reply::Nil)
        | (Response::Yes, Reply::Yes)
        | (Response::No, Reply::No)
        | (Response::Error(_), Reply::Error(None)) => true,
        (Response::Count(count), Reply::Count(expected)) => count == expected,
        (Response::Lasts(Some(micros)), Reply::Lasts(expected)) => *micros == expected.0,
        (Response::Lasts(None), Reply::Values(expected)) => expected.is_empty(),
        (Response::Value(value), Reply::Values(expected)) => {
            expected.as_slice() == std::slice::from_ref(value)
        }
        (Response::List(values), Reply::Values(expected)) => values == expected,
        (Response::Each(all), Reply::Each(expected)) => {
            all.len() == expected.len()
                && all.iter().zip(expected).all(|(one, expected)| response_matches(one, expected))
        }
        (Response::Each(all), expected) => match all.as_slice() {
            [] => *expected == Reply::Values(Vec::new()),
            [one] => response_matches(one, expected),
            _ => false,
        },
        (Response::Error(error), Reply::Error(Some(code))) => error.code.to_string() == *code,
        _ => false,
    }
}
