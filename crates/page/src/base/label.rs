//! Short labels for commands and log entries, as they appear on messages and in log cells.

use crate::raft::log::Payload;
use crate::store::{self, Command, shown};
use crate::story::log::name_members;

const MAX_LETTERS: usize = 24;

/// Returns the label of an entry: `x = 1`, `S1–3 → S3–5`, or `∅` for a no-op.
pub fn entry_label(payload: &Payload) -> String {
    match payload {
        Payload::Noop => "∅".into(),
        Payload::Command(bytes) => match store::decode_command(bytes) {
            Ok((request, _)) => command_label(&request.command),
            Err(_) => crate::words::system_label(payload).unwrap_or_else(|| "?".into()),
        },
        Payload::Configuration(configuration) => name_members(configuration),
    }
}

/// Returns `x = 1` for a write. Other commands appear in their short form, or as typed if that form is cut off.
pub fn command_label(command: &Command) -> String {
    let short = command.short();
    let has_short_form =
        !matches!(command, Command::Set { .. }) && !short.ends_with('…') && shown::is_as_stored(&short);
    if has_short_form { short } else { shown::label(command, MAX_LETTERS) }
}

/// Removes the spaces from `x = 1`.
pub fn compact(label: &str) -> String {
    label.split_once(" = ").map_or_else(|| label.into(), |(key, value)| format!("{key}={value}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::ServerId;
    use crate::raft::configuration::Configuration;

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
            name_members(&Configuration { outgoing, learners, ..Configuration::of_voters(voters) })
        };
        assert_eq!(label(5, None, Some(6)), "S1–5 (S6)");
        assert_eq!(label(6, Some(5), None), "S1–5 → S1–6");
        assert_eq!(label(6, None, None), "S1–6");
        assert_eq!(label(5, Some(6), None), "S1–6 → S1–5");
    }
}
