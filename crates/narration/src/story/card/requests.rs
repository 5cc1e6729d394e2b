//! The cards for a write and for a read.

use super::{Card, Line, Situation};
use crate::facts::{self, Effect, Reply, Trace, WriteState, is_old_leader, running_server};
use crate::raft::ServerId;
use crate::raft::quorum::majority;
use crate::sim::client::Call;
use crate::sim::settings::Reads;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::answers::describe_missing_result;
use crate::story::commands::{name_lost, name_lost_briefly};
use crate::story::effects::describe_exception;
use crate::story::news::{describe_old_value, describe_repeat};
use crate::story::scene::name_servers;
use crate::story::writes::{describe_outcome, describe_uncopied, recent_writes};
use crate::story::{Step, idle_client};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Builds the card for a client's call.
pub(super) fn card(now: &Situation, client: ClientId, call: &Call) -> Card {
    if call.operation.command.reads_only() {
        return read_card(now, client, call);
    }
    let write = Trace::of(now.cluster, client, call);
    // The tips about copies and receipts don't fit a server that is alone.
    let fit = |card: Card| {
        if members(now).len() == 1 && card.tip().is_some() { card.with_line(Line::Nothing) } else { card }
    };
    match write.state {
        WriteState::Pending => fit(pending_card(now, &write)),
        WriteState::Saved => {
            card_for_lost_answer(now, &write).unwrap_or_else(|| fit(saved_card(now, &write)))
        }
        WriteState::Lost | WriteState::Refused => {
            let text = describe_outcome(now.cluster, &now.scene, &write);
            let card = Card::new(
                phrase!("card.lost"),
                text,
                phrase!("card.lost.status", what = name_lost(&write.call.operation.command)),
            );
            let line = explain_lonely_leader(now, &write).unwrap_or(Line::Text);
            offer_to_send_again(card.with_line(line), now, call)
        }
    }
}

/// Adds a button that sends a call's command to the leader that can save it.
pub(super) fn offer_to_send_again(card: Card, now: &Situation, call: &Call) -> Card {
    let operation = Operation { at: now.scene.working_leader(), ..Operation::clone(&call.operation) };
    card.with_button(
        phrase!("card.send_again"),
        Statement::Ask { client: idle_client(now.cluster), operation },
    )
}

/// Builds the card for a saved write that was repeated, or whose client stopped waiting; `None` for any other write.
pub(super) fn card_for_lost_answer(now: &Situation, write: &Trace) -> Option<Card> {
    if let Some((status, text)) = describe_repeat(write) {
        return Some(Card::new(phrase!("card.repeat"), text, status));
    }
    if write.state != WriteState::Saved
        || !matches!(Reply::of(write.call), Reply::TimedOut(_))
        || now.cluster.is_replay()
    {
        return None;
    }
    let card = Card::new(
        phrase!("card.timed_out"),
        phrase!("card.timed_out.text"),
        describe_exception(write).unwrap_or_else(|| phrase!("story.saved.unheard", what = write.label())),
    );
    let operation = Operation { at: None, ..Operation::clone(&write.call.operation) };
    Some(card.with_button(
        phrase!("card.with_retries"),
        Statement::Ask { client: idle_client(now.cluster), operation },
    ))
}

fn pending_card(now: &Situation, write: &Trace) -> Card {
    let (what, receipts) = (write.label(), write.receipts(now.cluster));
    let Some(got) = receipts else {
        let title = match now.scene.is_joint() {
            true => phrase!("card.write.joint"),
            false => phrase!("card.write", needed = now.scene.majority_size()),
        };
        let status = match write.holders().is_empty() {
            true => describe_uncopied(now.cluster, write),
            false => phrase!("card.write.pending", what = what),
        };
        let card = Card::new(title, phrase!("card.rule"), status);
        return if now.scene.is_joint() { card } else { card.with_line(explain_receipts()) };
    };
    if got.is_joint {
        return Card::new(
            phrase!("card.write.joint"),
            phrase!("card.write.joint.text"),
            phrase!("card.write.pending", what = what),
        );
    }
    let count = match got.are_too_few() {
        true => phrase!("card.saving.receipts", n = got.count, needed = got.needed),
        false => phrase!("card.saving.recount"),
    };
    let card = Card::new(
        phrase!("card.write", needed = got.needed),
        phrase!("card.write.text", s = got.leader, needed = got.needed),
        phrase!("card.write.receipts", what = what, receipts = count),
    );
    let stuck = explain_lonely_leader(now, write).filter(|_| got.are_too_few());
    card.with_line(stuck.unwrap_or_else(explain_receipts))
}

/// Says why a leader that has the write can't save it; `None` unless one has it, and reaches too few voters.
fn explain_lonely_leader(now: &Situation, write: &Trace) -> Option<Line> {
    let old = now.scene.old_leader.filter(|old| write.is_copied_to(*old))?;
    let members = running_server(now.cluster, old)?.configuration();
    let reached = members.voters.iter().filter(|id| now.cluster.can_talk(old, **id)).count();
    if reached >= majority(members.voters.len()) {
        None
    } else if is_old_leader(now.cluster, old) {
        Some(Line::Answer(phrase!("card.why.old_leader", s = old)))
    } else {
        (write.state == WriteState::Pending).then(|| Line::Answer(phrase!("card.why.too_few", s = old)))
    }
}

/// Returns the one line for a write's whole way, so that the line doesn't change while it is read.
fn explain_receipts() -> Line {
    Line::Answer(phrase!("card.why.receipts"))
}

fn saved_card(now: &Situation, write: &Trace) -> Card {
    if let Some(status) = describe_exception(write) {
        let has_failed = write.effect() == Some(Effect::Failed);
        let text = if has_failed { phrase!("card.failed.text") } else { phrase!("card.condition.text") };
        return Card::new(phrase!("card.saved"), text, status);
    }
    let leader = now.scene.working_leader();
    let reached = leader.into_iter().flat_map(|leader| reachable(now, leader));
    let waiting: Vec<ServerId> = reached.filter(|id| !write.is_applied_on(now.cluster, *id)).collect();
    let other_side = describe_other_side(now, write);
    let is_apart = other_side.is_some();
    let (title, text) = other_side.unwrap_or_else(|| match &waiting[..] {
        [] => (phrase!("card.saved"), phrase!("card.saved.text")),
        servers => {
            let text = phrase!("card.saved.soon", servers = name_servers(servers), n = servers.len());
            (phrase!("card.saved"), text)
        }
    });
    // The line stays for a while, so it doesn't name the servers that are about to apply the write.
    let line = if is_apart { Line::Text } else { Line::Answer(phrase!("card.saved.text")) };
    let card = Card::new(title, text, phrase!("story.saved", what = write.label())).with_line(line);
    let Some(value) = value_from_tour(write) else { return card };
    match now.next.step {
        Step::Act(_) | Step::Wait if !now.scene.is_split() && !now.scene.is_joint() => {
            card.with_line(Line::Answer(phrase!("card.why.saved")))
        }
        Step::Watch(_) | Step::Learn if waiting.is_empty() && value == b"1" => card.with_invitation(now),
        Step::Act(_) | Step::Wait | Step::Watch(_) | Step::Learn => card,
    }
}

/// Returns a title and a text if running voters lack a saved write because they are cut off.
fn describe_other_side(now: &Situation, write: &Trace) -> Option<(Phrase, Phrase)> {
    let side = now.scene.majority_side.as_ref()?;
    let is_apart = |id: &ServerId| {
        !side.contains(id) && running_server(now.cluster, *id).is_some() && !write.is_copied_to(*id)
    };
    let apart: Vec<ServerId> = now.scene.voters.iter().copied().filter(is_apart).collect();
    if apart.is_empty() {
        return None;
    }
    let mut earlier =
        recent_writes(now.cluster).into_iter().map(|(client, call)| Trace::of(now.cluster, client, call));
    let stuck = earlier.find(|other| {
        let holders = other.holders();
        other.state != WriteState::Saved && !holders.is_empty() && holders.iter().all(|id| apart.contains(id))
    });
    let text = match stuck {
        Some(stuck) => {
            phrase!(
                "card.saved.apart.stuck",
                what = name_lost_briefly(&stuck.call.operation.command),
                servers = name_servers(&stuck.holders())
            )
        }
        None => phrase!("card.saved.apart.text"),
    };
    Some((phrase!("card.saved.apart", servers = name_servers(&apart)), text))
}

fn read_card(now: &Situation, client: ClientId, call: &Call) -> Card {
    let mode = (call.operation.how == ReadMode::AsSet).then_some(call.read_mode);
    let takes_entry = facts::advances_log_time(now.cluster, call);
    let (title, text) = match mode {
        _ if takes_entry => (phrase!("card.read.log"), phrase!("card.read.time.text")),
        Some(Reads::Index) if now.scene.all_voters().len() == 1 => {
            (phrase!("card.read"), phrase!("card.read.alone"))
        }
        Some(Reads::Index) => (phrase!("card.read"), phrase!("card.read.text")),
        Some(Reads::Log) => (phrase!("card.read.log"), phrase!("card.read.log.text")),
        Some(Reads::Lease | Reads::Local) | None => (phrase!("card.read"), phrase!("card.read.other.text")),
    };
    // A client that has asked several servers remembers the one that answered.
    let answerer = now.cluster.clients.get(&client).map_or(call.asked, |client| client.believes);
    if let (Reply::Answered(..), Some(status)) = (Reply::of(call), describe_old_value(call)) {
        return Card::new(title, text, status).with_line(Line::Status);
    }
    let status = match Reply::of(call) {
        Reply::Awaited if can_serve(now, client, call) => phrase!("card.read.waits", s = call.asked),
        // The text says how a server answers, and this one won't.
        Reply::Awaited => {
            return Card::new(title, text, phrase!("card.read.waits", s = call.asked))
                .with_line(Line::Nothing);
        }
        Reply::Answered(..) => match mode == Some(Reads::Index) && !takes_entry {
            true => phrase!("card.read.checked", s = answerer),
            false => phrase!("card.read.answered", s = answerer),
        },
        Reply::NotLeader | Reply::Busy | Reply::TimedOut(_) | Reply::ServerUnsure => {
            let card = Card::new(title, text, describe_missing_result(call)).with_line(Line::Status);
            return offer_to_send_again(card, now, call);
        }
    };
    Card::new(title, text, status)
}

/// Returns whether the server that has been asked is able to answer a read, and the client can talk with it.
fn can_serve(now: &Situation, client: ClientId, call: &Call) -> bool {
    let (server, network) = (call.asked, &now.cluster.network);
    let has_leader = match call.operation.how {
        ReadMode::Follower => now.scene.working_leader().is_some_and(|it| now.cluster.can_talk(it, server)),
        ReadMode::AsSet if call.read_mode == Reads::Lease => {
            running_server(now.cluster, server).is_some_and(|it| it.is_leader())
        }
        ReadMode::AsSet | ReadMode::Local => now.scene.working_leader() == Some(server),
    };
    now.cluster.machines.get(&server).is_some_and(|machine| machine.is_responsive())
        && !network.is_cut(client.into(), server.into())
        && !network.is_cut(server.into(), client.into())
        && (has_leader || call.is_local_read())
}

/// Returns the value of a write of the kind that the Write button makes; `None` for any other write.
fn value_from_tour<'a>(write: &Trace<'a>) -> Option<&'a [u8]> {
    let Command::Set { key, value, .. } = &write.call.operation.command else { return None };
    (**key == *b"x").then(|| &**value)
}

/// Returns the voters and learners.
fn members(now: &Situation) -> Vec<ServerId> {
    words::configuration(now.cluster)
        .map_or_else(|| now.scene.voters.clone(), |members| members.members().into_iter().collect())
}

/// Returns the members that can talk to a leader, itself included.
fn reachable(now: &Situation, leader: ServerId) -> Vec<ServerId> {
    members(now).into_iter().filter(|id| now.cluster.can_talk(leader, *id)).collect()
}
