//! Parses the parts of a step: operations, answers, values and bytes.

use serde_json::{Map, Value};

use super::write::read_mode_name;
use crate::check::model::StoredKey;
use crate::script::line::Line;
use crate::script::meanings::Meanings;
use crate::script::parse::parse_line_in;
use crate::script::problem::Problem;
use crate::sim::event::Outcome;
use crate::sim::settings::Reads;
use crate::sim::statement::{Operation, Statement};
use crate::store::{Bytes, Code, Contents, Error, Response, text};

pub type Object = Map<String, Value>;

pub(crate) fn parse_read_mode(step: &Object) -> Result<Reads, String> {
    let Some(named) = step.get("reads") else { return Ok(Reads::Index) };
    let all = [Reads::Index, Reads::Lease, Reads::Log, Reads::Local];
    let found = all.into_iter().find(|reads| named.as_str() == Some(read_mode_name(*reads)));
    found.ok_or_else(|| format!("\"reads\" is index, lease, log or local, not {}", excerpt(named)))
}

pub(crate) fn parse_outcome(step: &Object) -> Result<Outcome, String> {
    match (step.get("ok"), step.get("fail"), step.get("info")) {
        (Some(answer), None, None) => parse_response(answer, true).map(Outcome::Answered),
        (None, Some(why), None) if why.as_str() == Some("busy") => Ok(Outcome::Busy),
        (None, Some(_), None) => Ok(Outcome::NotLeader),
        (None, None, Some(_)) => Ok(Outcome::Unknown),
        _ => Err("expected one of \"invoke\", \"copied\", \"ok\", \"fail\" and \"info\"".into()),
    }
}

/// Parses an operation written as in a script.
pub(crate) fn parse_operation(line: &str, meanings: Meanings) -> Result<Operation, String> {
    let why = match parse_line_in(&format!("c1: {line}"), meanings) {
        Ok(Some(Line::Act(Statement::Ask { operation, .. }))) => return Ok(operation),
        Ok(_) => Problem::ClientWithoutCommand.to_string(),
        Err(error) => error.message(),
    };
    Err(format!("{}: {why}", text::quoted(text::cut(line, 60).as_bytes())))
}

fn parse_response(value: &Value, may_hold_others: bool) -> Result<Response, String> {
    Ok(match value {
        Value::Null => Response::Nil,
        Value::Bool(true) => Response::Yes,
        Value::Bool(false) => Response::No,
        Value::Number(count) => {
            Response::Count(count.as_i64().ok_or_else(|| format!("{count} is not a 64-bit integer"))?)
        }
        Value::String(ok) if ok == "OK" => Response::Ok,
        Value::Array(each) if may_hold_others => {
            Response::Each(each.iter().map(|one| parse_response(one, false)).collect::<Result<_, _>>()?)
        }
        Value::Object(one) => match (one.get("value"), one.get("list"), one.get("lasts"), one.get("error")) {
            (Some(value), None, None, None) => Response::Value(parse_bytes(value)?),
            (None, Some(list), None, None) => {
                Response::List(as_array(list)?.iter().map(parse_bytes).collect::<Result<_, _>>()?)
            }
            (None, None, Some(Value::Null), None) => Response::Lasts(None),
            (None, None, Some(micros), None) => Response::Lasts(Some(as_number(micros)?)),
            (None, None, None, Some(code)) => Response::Error(parse_error(code, one.get("sentence"))?),
            _ => return Err(invalid_response_error(value)),
        },
        _ => return Err(invalid_response_error(value)),
    })
}

fn invalid_response_error(value: &Value) -> String {
    format!(
        "{} is not an answer: expected \"OK\", null, true, false, a number, {{\"value\":…}}, {{\"list\":[…]}}, \
         {{\"lasts\":…}}, {{\"error\":…}} or several of these in […]",
        excerpt(value)
    )
}

fn parse_error(code: &Value, sentence: Option<&Value>) -> Result<Error, String> {
    let found = Code::ALL.into_iter().find(|known| code.as_str() == Some(&known.to_string()));
    let code = found.ok_or_else(|| format!("no error is called {}", excerpt(code)))?;
    Ok(Error { code, sentence: sentence.and_then(Value::as_str).unwrap_or_default().to_owned() })
}

pub(crate) fn parse_stored_key(value: &Value) -> Result<StoredKey, String> {
    let kept = as_object(value)?;
    let held = match (kept.get("string"), kept.get("hash"), kept.get("set")) {
        (Some(text), None, None) => Contents::String(parse_bytes(text)?),
        (None, Some(pairs), None) => {
            let pair = |pair: &Value| {
                as_pair(pair).and_then(|[field, value]| Ok((parse_bytes(field)?, parse_bytes(value)?)))
            };
            Contents::Hash(as_array(pairs)?.iter().map(pair).collect::<Result<_, String>>()?)
        }
        (None, None, Some(members)) => {
            let member = |member: &Value| Ok((parse_bytes(member)?, Bytes::new()));
            Contents::Set(as_array(members)?.iter().map(member).collect::<Result<_, String>>()?)
        }
        _ => {
            return Err(format!(
                "{} is not a value: expected a \"string\", a \"hash\" or a \"set\"",
                excerpt(value)
            ));
        }
    };
    Ok(StoredKey { held, mortal: kept.get("ends") == Some(&Value::Bool(true)) })
}

/// Parses a string or `{"hex":"ff00"}`.
pub(crate) fn parse_bytes(value: &Value) -> Result<Bytes, String> {
    let wrong = || format!("{} is neither a text nor {{\"hex\":\"…\"}}", excerpt(value));
    if let Value::String(text) = value {
        return Ok(text.as_bytes().to_vec());
    }
    let digits = value.get("hex").and_then(Value::as_str).ok_or_else(wrong)?;
    let nibbles: Option<Vec<u32>> = digits.chars().map(|digit| digit.to_digit(16)).collect();
    let nibbles = nibbles.filter(|nibbles| nibbles.len().is_multiple_of(2)).ok_or_else(wrong)?;
    Ok(nibbles.chunks(2).map(|two| (two[0] << 4 | two[1]) as u8).collect())
}

pub fn field<'a>(object: &'a Object, name: &str) -> Result<&'a Value, String> {
    object.get(name).ok_or_else(|| format!("expected \"{name}\""))
}

pub fn number_field(object: &Object, name: &str) -> Result<u64, String> {
    as_number(field(object, name)?).map_err(|why| format!("\"{name}\": {why}"))
}

pub(crate) fn as_number(value: &Value) -> Result<u64, String> {
    value.as_u64().ok_or_else(|| format!("expected a whole number, found {}", excerpt(value)))
}

pub fn as_string(value: &Value) -> Result<&str, String> {
    value.as_str().ok_or_else(|| format!("expected a text, found {}", excerpt(value)))
}

pub fn as_object(value: &Value) -> Result<&Object, String> {
    value.as_object().ok_or_else(|| format!("expected {{…}}, found {}", excerpt(value)))
}

pub fn as_array(value: &Value) -> Result<&Vec<Value>, String> {
    value.as_array().ok_or_else(|| format!("expected […], found {}", excerpt(value)))
}

pub(crate) fn as_pair(value: &Value) -> Result<[&Value; 2], String> {
    match value.as_array().map(Vec::as_slice) {
        Some([one, other]) => Ok([one, other]),
        _ => Err(format!("expected a pair, found {}", excerpt(value))),
    }
}

fn excerpt(value: &Value) -> String {
    text::cut(&crate::script::error::escaped(&value.to_string()), 60)
}
