//! Short labels for commands and log entries, as they appear on messages and in log cells.

use std::collections::BTreeSet;

use crate::raft::ServerId;
use crate::raft::configuration::Configuration;
use crate::raft::log::Payload;
use crate::store::{self, Command, text};
use crate::words::language::phrase;

const MAX_LETTERS: usize = 18;

/// Returns the label of an entry: `x = 1`, `add S6`, or `∅` for a no-op.
pub fn entry_label(payload: &Payload) -> String {
    match payload {
        Payload::Noop => "∅".into(),
        Payload::Command(bytes) => match store::decode_command(bytes) {
            Ok((request, _)) => command_label(&request.command),
            Err(_) => crate::words::system_label(payload).unwrap_or_else(|| "?".into()),
        },
        Payload::Configuration(configuration) => configuration_label(configuration),
    }
}

/// Returns `x = 1` for a write. Other commands appear in their short form, or as typed if that form is cut off.
pub fn command_label(command: &Command) -> String {
    let label = if let Command::Set { key, value, .. } = command {
        format!("{} = {}", text::escaped(key), text::escaped(value))
    } else {
        Some(command.short()).filter(|short| !short.ends_with('…')).unwrap_or_else(|| command.to_string())
    };
    text::cut(&label, MAX_LETTERS)
}

/// Removes the spaces from `x = 1`.
pub fn compact(label: &str) -> String {
    label.split_once(" = ").map_or_else(|| label.into(), |(key, value)| format!("{key}={value}"))
}

fn configuration_label(Configuration { voters, outgoing, learners }: &Configuration) -> String {
    let old = outgoing.as_ref().unwrap_or(voters);
    match (name_servers(&(voters - old)), name_servers(&(old - voters)), name_servers(learners)) {
        (Some(added), Some(removed), _) => phrase!("entry.swap", added = added, removed = removed),
        (Some(added), None, _) => phrase!("entry.add", added = added),
        (None, Some(removed), _) => phrase!("entry.drop", removed = removed),
        (None, None, Some(learner)) if learners.len() == 1 => phrase!("log.joins", s = learner),
        (None, None, Some(learners)) => phrase!("entry.join", n = learners),
        (None, None, None) => phrase!("log.voters", n = voters.len()),
    }
    .to_string()
}

/// Names one server and counts several. Returns `None` for an empty set.
fn name_servers(servers: &BTreeSet<ServerId>) -> Option<String> {
    let first = servers.first()?;
    Some(if servers.len() == 1 { first.to_string() } else { servers.len().to_string() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_keeps_its_key_and_value() {
        let label = command_label(&Command::Set { key: b"colour".into(), value: b"red".into(), ttl: None });
        assert_eq!((&*label, &*compact(&label)), ("colour = red", "colour=red"));
    }

    #[test]
    fn each_step_of_a_membership_change_is_named() {
        let label = |voters, outgoing: Option<u16>, learner: Option<u16>| {
            let outgoing = outgoing.map(|count| Configuration::of_voters(count).voters);
            let learners = learner.into_iter().map(ServerId).collect();
            configuration_label(&Configuration { outgoing, learners, ..Configuration::of_voters(voters) })
        };
        assert_eq!(label(5, None, Some(6)), "S6 joins");
        assert_eq!(label(6, Some(5), None), "add S6");
        assert_eq!(label(6, None, None), "6 voters");
        assert_eq!(label(5, Some(6), None), "drop S6");
    }
}
