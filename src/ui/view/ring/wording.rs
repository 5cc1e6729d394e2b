//! The words for servers and clients on the stage.

use crate::facts::{Reply, is_old_leader};
use crate::raft::ServerId;
use crate::raft::log::Payload;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::store::{Command, Response, shown};
use crate::story::commands::{keep_words, name_kind};
use crate::story::outsider_label;
use crate::ui::draw::glyph::client::ClientMark;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Which words the stage uses.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Wording {
    /// Everyday words, and Raft's only where they help.
    pub plain: bool,
    /// Whether to hide labels that would give away the answer to a lesson's question.
    pub quiz: bool,
}

impl Wording {
    /// Returns the word beside a server; empty for a follower.
    pub(crate) fn role(self, cluster: &Cluster, id: ServerId) -> &'static str {
        let phrase = match words::role_in(cluster, id) {
            "leader" if self.quiz => phrase!("role.leader"),
            "leader" => self.leader(cluster, id),
            "follower" => return "",
            // It votes as soon as the leader counts it, though it learns that later.
            "learner" if words::configuration(cluster).is_some_and(|it| it.is_voter(id)) => {
                return "";
            }
            "learner" if self.plain => phrase!("label.learner"),
            "crashed" if words::is_member(cluster, id) => words::name_crash(&cluster.machines[&id]),
            "crashed" | "removed" => outsider_label(cluster, id),
            "paused" => phrase!("log.paused"),
            "candidate" | "pre-candidate" if self.plain => phrase!("label.candidate"),
            "candidate" => phrase!("role.candidate"),
            "pre-candidate" => phrase!("role.precandidate"),
            "learner" => phrase!("role.learner"),
            word => return word,
        };
        phrase.text()
    }

    /// Returns a leader's label. It is "old" once a later leader exists. It is "new" while an old one still leads and,
    /// in plain wording, until its first write.
    fn leader(self, cluster: &Cluster, id: ServerId) -> Phrase {
        let own = cluster.machines[&id].log();
        let last = own.last_index();
        let just_took_over = last.0 > 1 && own.get(last).is_some_and(|entry| entry.payload == Payload::Noop);
        if is_old_leader(cluster, id) {
            phrase!("label.old_leader")
        } else if self.plain && just_took_over
            || cluster.machines.keys().any(|it| is_old_leader(cluster, *it))
        {
            phrase!("label.new_leader")
        } else {
            phrase!("role.leader")
        }
    }
}

/// The number of characters in a line of a client's card of the usual size.
const CARD_LETTERS: usize = 20;

/// Completes the sentence "A client …". If a card would have room only for the verb, it says "a write" or "the answer".
pub(crate) fn describe_call(call: &Call) -> String {
    let whole = spell_out_call(call, false);
    match Reply::of(call) {
        _ if keep_words(&whole, CARD_LETTERS).is_some() => whole,
        Reply::Awaited => phrase!("call.sends", name = name_kind(&call.operation.command)).to_string(),
        Reply::Answered(Response::Ok, _) => phrase!("call.got", answer = "OK").to_string(),
        Reply::Answered(..) => phrase!("call.got", answer = phrase!("pill.answer")).to_string(),
        Reply::NotLeader | Reply::Busy | Reply::TimedOut(_) | Reply::ServerUnsure => whole,
    }
}

/// Returns the beginning of a card's title. `clients` is the number of clients on the stage.
pub(super) fn name_client(mark: &ClientMark, is_plain: bool, clients: usize) -> String {
    match (is_plain, clients) {
        (false, _) => format!("{}: ", mark.title),
        (true, _) if mark.title != mark.id.to_string() => mark.title.clone(),
        (true, 1) => phrase!("call.client").to_string(),
        (true, _) => phrase!("call.client.named", c = mark.id).to_string(),
    }
}

/// Completes the sentence "A client …" with only the value of its `SET`; `None` for another command, or if it failed.
pub(super) fn name_written_value(call: &Call) -> Option<String> {
    let Command::Set { value, .. } = &call.operation.command else { return None };
    match Reply::of(call) {
        Reply::Awaited => Some(phrase!("call.writes", what = shown::whole(value)).to_string()),
        Reply::Answered(Response::Ok, _) => {
            Some(phrase!("call.wrote", what = shown::whole(value)).to_string())
        }
        Reply::Answered(..) | Reply::NotLeader | Reply::Busy | Reply::TimedOut(_) | Reply::ServerUnsure => {
            None
        }
    }
}

/// Completes the sentence "A client …" with whole keys and values. Commands other than `SET` and `GET` are only named,
/// unless `has_arguments` is set.
pub(super) fn spell_out_call(call: &Call, has_arguments: bool) -> String {
    let command = &call.operation.command;
    let write = match command {
        Command::Set { key, value, .. } => Some(format!("{} = {}", shown::whole(key), shown::whole(value))),
        _ => None,
    };
    let read_key = matches!(command, Command::Get { .. }).then(|| shown::whole(command.key()));
    let phrase = match (Reply::of(call), read_key) {
        (Reply::Awaited, Some(key)) => phrase!("call.reads", key = key),
        (Reply::Awaited, None) if let Some(what) = &write => phrase!("call.writes", what = what),
        (Reply::Awaited, None) if has_arguments => phrase!("call.sends", name = shown::command(command)),
        (Reply::Awaited, None) => phrase!("call.sends", name = command.name()),
        (Reply::Answered(Response::Ok, _), _) if let Some(what) = &write => {
            phrase!("call.wrote", what = what)
        }
        (Reply::Answered(Response::Value(value), _), Some(key)) => {
            phrase!("call.read", key = key, value = shown::whole(value))
        }
        (Reply::Answered(response, _), _) => phrase!("call.got", answer = shown::response(response)),
        (Reply::NotLeader, _) => phrase!("call.no_leader"),
        (Reply::Busy, _) => phrase!("call.busy"),
        (Reply::TimedOut(_), _) => phrase!("call.timed_out"),
        (Reply::ServerUnsure, _) => phrase!("call.unknown"),
    };
    phrase.to_string()
}

/// Returns a client's latest answer in at most three characters: `…` while it waits, `?` if it never learnt the outcome,
/// `×` for a refusal, and the first two of a longer answer. Empty before its first request. While a lesson's question is open, an
/// earlier answer is left out, because it would seem to answer the question.
pub(super) fn abbreviate_answer(cluster: &Cluster, id: ClientId, wording: Wording) -> String {
    match cluster.clients.get(&id).and_then(|client| client.latest()).map(Reply::of) {
        None => String::new(),
        Some(Reply::Awaited) => "…".into(),
        Some(_) if wording.quiz => String::new(),
        Some(Reply::Answered(response, _)) => shown::cut(&shown::response(response), 3),
        Some(Reply::NotLeader | Reply::Busy) => "×".into(),
        Some(Reply::TimedOut(_) | Reply::ServerUnsure) => "?".into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;

    #[test]
    fn a_leader_is_old_only_once_another_was_elected() {
        let roles = |lines: &str, quiz| {
            let cluster = cluster(&format!(
                "set timers=off fsync=0ms\ntimeout S1\nsettle\npartition S1 | S2 S3\n{lines}"
            ));
            [1, 2, 3].map(|id| Wording { plain: true, quiz }.role(&cluster, ServerId(id)))
        };
        assert_eq!(roles("timeout S2", false), ["leader", "wants to lead", ""]);
        assert_eq!(roles("timeout S2\nsettle", false), ["old leader", "new leader", ""]);
        assert_eq!(roles("timeout S2\nsettle", true), ["leader", "leader", ""]);
        assert_eq!(roles("timeout S2\nsettle\nkill S2", false), ["old leader", "crashed", ""]);
    }

    #[test]
    fn only_a_client_whose_write_was_saved_shows_ok() {
        let split = "set timers=off fsync=0ms\ntimeout S1\nsettle\npartition S1 | S2 S3\ntimeout S2\nsettle";
        let answers = |lines: &str| {
            let cluster = cluster(&format!("{split}\nc1: SET x 1 @S1\nc2: SET x 2 @S2\nsettle\n{lines}"));
            [1, 2, 3].map(|id| abbreviate_answer(&cluster, ClientId(id), Wording::default()))
        };
        assert_eq!(answers(""), ["…", "OK", ""]);
        assert_eq!(answers("timeout c1"), ["?", "OK", ""]);
    }

    #[test]
    fn a_client_with_a_long_key_still_says_what_it_does() {
        let describe = |lines: &str| {
            let cluster = cluster(&format!(
                "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET /config/flags/checkout 1\n{lines}"
            ));
            describe_call(cluster.clients[&ClientId(1)].latest().unwrap())
        };
        assert_eq!(
            ["", "settle", "GET /config/flags/checkout\nsettle"].map(describe),
            ["sends a write", "got OK", "got the answer"]
        );
    }

    #[test]
    fn an_open_question_hides_an_earlier_answer_but_not_the_wait() {
        let cluster = cluster("set timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\nsettle\nc2: SET x 2");
        let answers =
            |quiz| [1, 2].map(|id| abbreviate_answer(&cluster, ClientId(id), Wording { plain: true, quiz }));
        assert_eq!([answers(false), answers(true)], [["OK", "…"], ["", "…"]]);
    }

    #[test]
    fn a_server_is_leaving_until_its_removal_is_saved() {
        let role = |lines: &str| {
            let cluster = cluster(&format!(
                "set timers=off fsync=0ms changes=book\ntimeout S1\nsettle\nremove S3\n{lines}"
            ));
            Wording { plain: true, quiz: false }.role(&cluster, ServerId(3))
        };
        assert_eq!([role(""), role("settle")], ["leaving", "removed"]);
    }
}
