//! The cards for a write and for a read.

use super::{Card, Milestone, MilestoneState, Situation};
use crate::facts::{Reply, Trace, WriteState, leadership, running_server};
use crate::raft::ServerId;
use crate::sim::client::Call;
use crate::sim::settings::Reads;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::answers::describe_missing_result;
use crate::story::news::{describe_old_value, describe_repeat};
use crate::story::scene::name_servers;
use crate::story::writes::{describe_outcome, describe_uncopied, is_in_flight, recent_writes};
use crate::story::{Step, idle_client};
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Builds the card for a client's call.
pub(super) fn card(now: &Situation, client: ClientId, call: &Call) -> Card {
    if call.operation.command.reads_only() {
        return read_card(now, client, call);
    }
    let write = Trace::of(now.cluster, client, call);
    match write.state {
        WriteState::Pending => pending_card(now, &write),
        WriteState::Saved => card_for_lost_answer(now, &write).unwrap_or_else(|| saved_card(now, &write)),
        WriteState::Lost | WriteState::Refused => {
            let text = describe_outcome(now.cluster, &now.scene, &write);
            let card =
                Card::new(phrase!("card.lost"), text, phrase!("card.lost.status", what = write.label()));
            offer_to_send_again(card, now, call)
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
        phrase!("story.saved.unheard", what = write.label()),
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
        let has_leader = write.holders().iter().any(|id| leadership(now.cluster, *id).is_some());
        let waits = if has_leader { phrase!("card.saving.older") } else { phrase!("card.saving.no_leader") };
        // Three empty steps say less than the sentence about where the write is.
        let is_told_in_steps = !write.holders().is_empty() || is_in_flight(now.cluster, write);
        let milestones = is_told_in_steps.then(|| milestones(now, write, waits));
        return Card { milestones, ..Card::new(title, phrase!("card.rule"), status) };
    };
    if got.is_joint {
        let card = Card::new(
            phrase!("card.write.joint"),
            phrase!("card.write.joint.text"),
            phrase!("card.write.pending", what = what),
        );
        return Card { milestones: Some(milestones(now, write, phrase!("card.saving.joint"))), ..card };
    }
    let count = match got.are_too_few() {
        true => phrase!("card.saving.receipts", n = got.count, needed = got.needed),
        false => phrase!("card.saving.recount"),
    };
    let card = Card::new(
        phrase!("card.write", needed = got.needed),
        phrase!("card.write.text", s = got.leader, needed = got.needed),
        phrase!("card.write.receipts", what = what, receipts = count.clone()),
    );
    let can_get_more = now.scene.working_leader() == Some(got.leader)
        || reachable(now, got.leader).iter().filter(|id| now.scene.voters.contains(id)).count() > got.count;
    match !can_get_more && is_from_tour(write) && matches!(now.next.step, Step::Act(_)) {
        true => card.with_next_step(now),
        false => Card { milestones: Some(milestones(now, write, count)), ..card },
    }
}

fn saved_card(now: &Situation, write: &Trace) -> Card {
    let leader = now.scene.working_leader();
    let reached = leader.into_iter().flat_map(|leader| reachable(now, leader));
    let waiting: Vec<ServerId> = reached.filter(|id| !write.is_applied_on(now.cluster, *id)).collect();
    let (title, text) = describe_other_side(now, write).unwrap_or_else(|| match &waiting[..] {
        [] => (phrase!("card.saved"), phrase!("card.saved.text")),
        servers => {
            let text = phrase!("card.saved.soon", servers = name_servers(servers), n = servers.len());
            (phrase!("card.saved"), text)
        }
    });
    if write.has_failed() {
        return Card::new(title, phrase!("card.failed.text"), phrase!("card.failed", what = write.label()));
    }
    let card = Card::new(title, text, phrase!("story.saved", what = write.label()));
    if is_from_tour(write) && waiting.is_empty() {
        let is_first =
            matches!(&write.call.operation.command, Command::Set { value, .. } if **value == *b"1");
        let guided = card.clone().with_next_step_or_your_turn(now);
        if guided.next.is_some() || guided.is_your_turn && is_first {
            return guided;
        }
    }
    let milestones = write.committed_at.map(|_| milestones(now, write, phrase!("card.saved.receipts")));
    Card { milestones, ..card }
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
            phrase!("card.saved.apart.stuck", what = stuck.label(), servers = name_servers(&stuck.holders()))
        }
        None => phrase!("card.saved.apart.text"),
    };
    Some((phrase!("card.saved.apart", servers = name_servers(&apart)), text))
}

/// Returns the steps *Copied*, *Saved* and *Applied*. `receipts` is the detail of the second.
fn milestones(now: &Situation, write: &Trace, receipts: Phrase) -> [Milestone; 3] {
    use MilestoneState::{Done, Later, UnderWay};
    let members = members(now);
    let step = |name, detail: fn(usize, usize) -> Phrase, has_it: &dyn Fn(ServerId) -> bool| {
        let count = members.iter().filter(|id| has_it(**id)).count();
        let is_complete = members.iter().all(|id| has_it(*id) || running_server(now.cluster, *id).is_none());
        let state = match count {
            0 => Later,
            _ if is_complete => Done,
            _ => UnderWay,
        };
        let detail = if count == 0 { phrase!("card.nowhere") } else { detail(count, members.len()) };
        Milestone { name, detail, state }
    };
    let (name, state) = match write.state {
        WriteState::Saved => (phrase!("card.step.saved"), Done),
        _ if write.holders().is_empty() => (phrase!("card.step.saving"), Later),
        WriteState::Pending | WriteState::Lost | WriteState::Refused => {
            (phrase!("card.step.saving"), UnderWay)
        }
    };
    let copies = |n: usize, all: usize| phrase!("card.copies", n = n, all = all);
    let applied = |n: usize, all: usize| phrase!("card.applied", n = n, all = all);
    [
        step(phrase!("card.step.copied"), copies, &|id| write.is_copied_to(id)),
        Milestone { name, detail: receipts, state },
        step(phrase!("card.step.applied"), applied, &|id| write.is_applied_on(now.cluster, id)),
    ]
}

fn read_card(now: &Situation, client: ClientId, call: &Call) -> Card {
    let mode = Some(call.read_mode).filter(|_| call.operation.how == ReadMode::AsSet);
    let (title, text) = match mode {
        Some(Reads::Index) => (phrase!("card.read"), phrase!("card.read.text")),
        Some(Reads::Log) => (phrase!("card.read.log"), phrase!("card.read.log.text")),
        Some(Reads::Lease | Reads::Local) | None => (phrase!("card.read"), phrase!("card.read.other.text")),
    };
    // A client that has asked several servers remembers the one that answered.
    let answerer = now.cluster.clients.get(&client).map_or(call.asked, |client| client.believes);
    let status = match Reply::of(call) {
        Reply::Awaited => phrase!("card.read.waits", s = call.asked),
        Reply::Answered(..) => describe_old_value(call).unwrap_or_else(|| match mode == Some(Reads::Index) {
            true => phrase!("card.read.checked", s = answerer),
            false => phrase!("card.read.answered", s = answerer),
        }),
        Reply::NotLeader | Reply::Busy | Reply::TimedOut(_) | Reply::ServerUnsure => {
            return offer_to_send_again(Card::new(title, text, describe_missing_result(call)), now, call);
        }
    };
    Card::new(title, text, status)
}

/// Returns whether a write is of the kind that the Write button makes.
fn is_from_tour(write: &Trace) -> bool {
    matches!(&write.call.operation.command, Command::Set { key, .. } if **key == *b"x")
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
