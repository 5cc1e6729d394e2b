//! Events as JSON. Times are microseconds since the start of the run. If rules are off, `"modified"` lists them.

use serde_json::{Map, Value, json};

use crate::raft::message::{Field, KINDS};
use crate::raft::rules::{Rule, Rules};
use crate::sim::event::{Event, EventDetail, Loss, Trigger};
use crate::sim::fate::Fate;
use crate::sim::packet::{Body, Packet};
use crate::sim::watch::WatchEvent;
use crate::words::sentence;

/// Converts an event to JSON.
pub fn event(event: &Event, rules: Rules) -> Value {
    let value = json!({
        "event": event.id.0,
        "at": event.at.0,
        // An event that was scheduled at the start has no cause.
        "cause": event.cause.filter(|cause| cause.0 > 0).map(|cause| cause.0),
        "trigger": trigger_to_json(&event.trigger),
        "news": event.news.iter().map(detail_to_json).collect::<Vec<_>>(),
    });
    with_disabled_rules(value, rules)
}

/// Adds `"modified"` if any rules are off.
pub fn with_disabled_rules(mut value: Value, rules: Rules) -> Value {
    if rules.are_modified() {
        value["modified"] = rules.broken().map(Rule::id).collect();
    }
    value
}

fn trigger_to_json(trigger: &Trigger) -> Value {
    match trigger {
        Trigger::Act(statement) => json!({ "kind": "act", "statement": statement.to_string() }),
        Trigger::Arrival(packet) => json!({ "kind": "arrival", "message": message_to_json(packet) }),
        Trigger::Written(server) => json!({ "kind": "written", "server": server.to_string() }),
        Trigger::Timer(server) => json!({ "kind": "timer", "server": server.to_string() }),
        Trigger::Load(client) => json!({ "kind": "load", "client": client.to_string() }),
        Trigger::Schedule => json!({ "kind": "schedule" }),
        Trigger::ClientTimer(client) => json!({ "kind": "client-timer", "client": client.to_string() }),
    }
}

fn detail_to_json(news: &EventDetail) -> Value {
    let mut object = detail_fields(news);
    object.insert("text".into(), sentence(news).text.into());
    Value::Object(object)
}

/// Returns the JSON fields that give the kind and subject of an event detail.
fn detail_fields(news: &EventDetail) -> Map<String, Value> {
    let value = match news {
        EventDetail::Server(server, note) => {
            let rules: Vec<&str> = note.rules().map(|rule| rule.id()).collect();
            let name = format!("{note:?}");
            let name = name.split([' ', '(', '{']).next().unwrap_or_default();
            json!({ "kind": "note", "server": server.to_string(), "note": name, "rules": rules })
        }
        EventDetail::Sent(packet) => json!({ "kind": "sent", "message": message_to_json(packet) }),
        EventDetail::Lost(packet, loss) => {
            json!({ "kind": "lost", "message": packet.id.to_string(), "why": loss_reason(*loss) })
        }
        EventDetail::Queued(packet) => json!({ "kind": "queued", "message": packet.id.to_string() }),
        EventDetail::Applied { server, index, term, response, repeated, .. } => {
            let response = response.as_ref().map(ToString::to_string);
            json!({ "kind": "applied", "server": server.to_string(), "index": index.0, "term": term.0, "response": response, "repeated": repeated })
        }
        EventDetail::Expired { server, index, keys } => {
            let keys: Vec<String> = keys.iter().map(|key| crate::store::text::word(key)).collect();
            json!({ "kind": "expired", "server": server.to_string(), "index": index.0, "keys": keys })
        }
        EventDetail::WriteBegan { server, until } => {
            json!({ "kind": "write-began", "server": server.to_string(), "until": until.0 })
        }
        EventDetail::WriteEnded { server } => json!({ "kind": "write-ended", "server": server.to_string() }),
        EventDetail::Crashed { server, writes, held_back } => {
            json!({ "kind": "crashed", "server": server.to_string(), "writes": writes, "heldBack": held_back })
        }
        EventDetail::Started { server } => json!({ "kind": "started", "server": server.to_string() }),
        EventDetail::Stalled { server, paused } => {
            json!({ "kind": "stalled", "server": server.to_string(), "paused": paused })
        }
        EventDetail::Invoked { client, sequence, command } => {
            json!({ "kind": "invoked", "client": client.to_string(), "sequence": sequence, "command": command.to_string() })
        }
        EventDetail::Asked { client, sequence, server, attempt } => {
            json!({ "kind": "asked", "client": client.to_string(), "sequence": sequence, "server": server.to_string(), "attempt": attempt })
        }
        EventDetail::Told { client, sequence, by, .. } => {
            json!({ "kind": "told", "client": client.to_string(), "sequence": sequence, "server": by.to_string() })
        }
        EventDetail::Fate { client, sequence, fate, .. } => {
            let index = match fate {
                Fate::Happened(index) => Some(index.0),
                Fate::CannotHappen => None,
            };
            json!({ "kind": "fate", "client": client.to_string(), "sequence": sequence, "happenedAt": index })
        }
        EventDetail::Heard { client, heard, .. } => {
            let (reported, revision) = match &**heard {
                WatchEvent::Change(reported) => (reported.to_string(), reported.revision),
                WatchEvent::Missed { upto } => ("COMPACTED".into(), *upto),
            };
            json!({ "kind": "heard", "client": client.to_string(), "told": reported, "revision": revision })
        }
        EventDetail::Closed { client, sequence, outcome, .. } => {
            json!({ "kind": "closed", "client": client.to_string(), "sequence": sequence, "outcome": crate::script::condition::format_outcome(outcome) })
        }
    };
    match value {
        Value::Object(object) => object,
        _ => Map::new(),
    }
}

fn loss_reason(loss: Loss) -> &'static str {
    match loss {
        Loss::Chance => "chance",
        Loss::Cut => "cut",
        Loss::ReceiverDown => "receiver-down",
        Loss::Dropped => "dropped",
    }
}

fn message_to_json(packet: &Packet) -> Value {
    let mut object = json!({
        "id": packet.id.to_string(),
        "from": packet.from.to_string(),
        "to": packet.to.to_string(),
        "kind": packet.kind(),
        "arrives": packet.arrives_at.0,
        "copyOf": packet.copy_of.map(|id| id.to_string()),
    });
    object["fields"] = match &packet.body {
        Body::Server(message) => {
            let names =
                KINDS.iter().find(|(kind, _)| *kind == message.kind()).map_or(&[][..], |(_, names)| names);
            names
                .iter()
                .zip(message.fields())
                .map(|((name, _), value)| ((*name).to_string(), field_to_json(&value)))
                .collect()
        }
        Body::Request(request) => {
            json!({ "sequenceNum": request.sequence_num, "operation": request.operation.to_string() })
        }
        Body::Watch(request) => {
            json!({ "watch": request.watch, "watched": request.watched.to_string(), "after": request.after })
        }
        Body::News(reply) => {
            let reported: Vec<String> = reply.report.told.iter().map(ToString::to_string).collect();
            json!({ "watch": reply.watch, "after": reply.report.after, "upto": reply.report.upto, "told": reported })
        }
        Body::Reply(reply) => {
            json!({ "sequenceNum": reply.sequence_num, "answer": crate::words::contents(packet) })
        }
    };
    object
}

fn field_to_json(value: &Field) -> Value {
    match value {
        Field::Number(number) => (*number).into(),
        Field::Bool(truth) => (*truth).into(),
        Field::Server(id) => id.to_string().into(),
        Field::Terms(terms) => terms.iter().map(|term| term.0).collect(),
    }
}
