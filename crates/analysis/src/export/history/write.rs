//! Writes histories as JSON.

use serde_json::{Map, Value, json};

use super::{MARK, VERSION};
use crate::check::history::{Beginning, History, Moment, Step};
use crate::check::model::StoredKey;
use crate::sim::event::Outcome;
use crate::sim::settings::Reads;
use crate::sim::watch::WatchEvent;
use crate::store::{self, Command, Contents, Response, WatchTarget};

/// Formats the histories of several runs, one step per line.
pub fn write<'a>(runs: impl IntoIterator<Item = (Option<&'a str>, &'a History)>) -> String {
    let runs: Vec<String> = runs.into_iter().map(|(name, history)| format_run(name, history)).collect();
    format!("{{\"{MARK}\":{VERSION},\"runs\":[\n{}\n]}}\n", runs.join(",\n"))
}

fn format_run(name: Option<&str>, history: &History) -> String {
    let Beginning { happened, may_happen } = history.beginning();
    let steps: Vec<String> = history.moments().map(|moment| step_to_json(moment).to_string()).collect();
    let printed = |commands: &[Command]| json!(commands.iter().map(Command::to_string).collect::<Vec<_>>());
    format!(
        "{{\"name\":{},\"happened\":{},\"mayHappen\":{},\"revisions\":true,\"steps\":[\n{}\n]}}",
        json!(name),
        printed(happened),
        printed(may_happen),
        steps.join(",\n")
    )
}

fn step_to_json(moment: &Moment) -> Value {
    let mut value = match &moment.step {
        Step::Begins { call: (client, call), operation, reads } => {
            json!({ "client": client, "call": call, "invoke": operation.to_string(), "reads": read_mode_name(*reads) })
        }
        Step::Copied { call: (client, call) } => json!({ "client": client, "call": call, "copied": true }),
        Step::Ends { call: (client, call), outcome } => {
            let mut value = json!({ "client": client, "call": call });
            let (name, reply) = match outcome {
                Outcome::Answered(answer) => ("ok", response_to_json(answer)),
                Outcome::NotLeader => ("fail", "not leader".into()),
                Outcome::Busy => ("fail", "busy".into()),
                Outcome::Unknown => ("info", "unknown".into()),
            };
            value[name] = reply;
            value
        }
        Step::Changed(change) => {
            let keys = change
                .keys
                .iter()
                .map(|(key, kept)| json!([bytes_to_json(key), kept.as_ref().map(stored_key_to_json)]));
            json!({ "revision": change.revision, "oldest": change.oldest, "keys": keys.collect::<Vec<_>>() })
        }
        Step::Unclear => json!({ "unclear": true }),
        Step::Asks { watch: (client, watch), watched, after } => {
            json!({ "client": client, "watch": watch, "asks": self::watch_target_to_json(watched), "after": after })
        }
        Step::Heard { watch: (client, watch), heard } => match &**heard {
            WatchEvent::Missed { upto } => json!({ "client": client, "watch": watch, "missed": upto }),
            WatchEvent::Change(reported) => {
                let value = reported.value.as_ref().map(|value| stored_value_to_json(&Contents::of(value)));
                let reported = json!({ "revision": reported.revision, "key": bytes_to_json(&reported.key), "value": value });
                json!({ "client": client, "watch": watch, "hears": reported })
            }
        },
    };
    value["at"] = moment.at.0.into();
    value
}

pub(super) fn read_mode_name(reads: Reads) -> &'static str {
    match reads {
        Reads::Index => "index",
        Reads::Lease => "lease",
        Reads::Log => "log",
        Reads::Local => "local",
    }
}

fn watch_target_to_json(watched: &WatchTarget) -> Value {
    let name = if watched.prefix { "prefix" } else { "key" };
    json!({ name: bytes_to_json(&watched.name) })
}

fn response_to_json(reply: &Response) -> Value {
    match reply {
        Response::Ok => "OK".into(),
        Response::Nil => Value::Null,
        Response::Yes => true.into(),
        Response::No => false.into(),
        Response::Count(count) => (*count).into(),
        Response::Value(value) => json!({ "value": bytes_to_json(value) }),
        Response::List(list) => json!({ "list": list.iter().map(bytes_to_json).collect::<Vec<_>>() }),
        Response::Each(each) => each.iter().map(response_to_json).collect(),
        Response::Lasts(micros) => json!({ "lasts": micros }),
        Response::Error(error) => json!({ "error": error.code.to_string(), "sentence": error.sentence }),
    }
}

fn stored_key_to_json(kept: &StoredKey) -> Value {
    let mut value = stored_value_to_json(&kept.held);
    if kept.mortal {
        value["ends"] = true.into();
    }
    value
}

fn stored_value_to_json(held: &Contents) -> Value {
    let (name, value) = match held {
        Contents::String(text) => ("string", bytes_to_json(text)),
        Contents::Hash(fields) => (
            "hash",
            fields.iter().map(|(field, value)| json!([bytes_to_json(field), bytes_to_json(value)])).collect(),
        ),
        Contents::Set(members) => ("set", members.names().map(bytes_to_json).collect()),
    };
    Value::Object(Map::from_iter([(name.to_owned(), value)]))
}

/// Encodes UTF-8 as a string, and other bytes in hexadecimal.
fn bytes_to_json(bytes: &store::Bytes) -> Value {
    match std::str::from_utf8(bytes) {
        Ok(text) => text.into(),
        Err(_) => json!({ "hex": bytes.iter().map(|byte| format!("{byte:02x}")).collect::<String>() }),
    }
}
