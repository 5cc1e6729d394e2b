//! The cards for a server that crashes, pauses or comes back.

use super::{Card, Line, Situation, spell};
use crate::facts::prospects::Doubt;
use crate::facts::running_server;
use crate::raft::ServerId;
use crate::sim::statement::Statement;
use crate::story::Step;
use crate::words::language::{Phrase, phrase};

/// Builds the card for a crash or a pause.
pub(super) fn stopped(now: &Situation, id: ServerId) -> Card {
    let machine = now.cluster.machines.get(&id);
    let is_paused = machine.is_some_and(|machine| machine.paused);
    let needs_election = is_replaced_leader(now, id) && now.scene.majority_side.is_some();
    let card = match (needs_election, is_paused) {
        (true, _) => election_card(now),
        (false, true) => {
            Card::new(phrase!("card.paused", s = id), phrase!("card.paused.text"), now.describe_leader())
        }
        (false, false) => crash_card(now, id),
    };
    if is_paused { card.with_button(phrase!("card.resume", s = id), Statement::Resume(id)) } else { card }
}

/// Returns whether a stopped server led or wanted to lead, and no leader of its term works now.
fn is_replaced_leader(now: &Situation, id: ServerId) -> bool {
    let Some(disk) = now.cluster.machines.get(&id).map(|machine| &machine.disk.durable) else { return false };
    let leader = now.scene.working_leader().and_then(|leader| running_server(now.cluster, leader));
    disk.voted_for == Some(id) && leader.is_none_or(|leader| leader.current_term > disk.current_term)
}

fn election_card(now: &Situation) -> Card {
    let (title, status, line) = match now.settled_leader() {
        Some(s) => (
            phrase!("card.election.over"),
            phrase!("card.won", s = s),
            Line::Answer(phrase!("card.why.leader")),
        ),
        None => (phrase!("card.election"), now.describe_leader(), Line::Text),
    };
    let has_timers = now.cluster.settings.timers;
    let text = if has_timers { phrase!("card.election.text") } else { phrase!("card.election.no_timers") };
    Card::new(title, text, status).with_line(line)
}

fn crash_card(now: &Situation, id: ServerId) -> Card {
    let (running, needed, voters) =
        (now.scene.running_voters(), now.scene.majority_size(), now.scene.voters.len());
    let stuck = || phrase!("card.stuck.text", needed = needed, voters = voters);
    let (title, text) = if voters > 1 && now.cluster.machines.values().all(|machine| machine.host.is_none()) {
        (phrase!("card.down.all"), stuck())
    } else if !now.scene.is_joint() && (1..needed).contains(&running) && now.scene.is_stuck(now.cluster) {
        (phrase!("card.down.too_few", s = id, count = spell(running), n = running), stuck())
    } else if now.scene.majority_side.is_none() {
        (phrase!("card.down", s = id), stuck())
    } else if now.scene.is_joint() || !now.scene.will_save(now.cluster) {
        (phrase!("card.down", s = id), phrase!("card.down.text", needed = needed, voters = voters))
    } else {
        let title = phrase!("card.down.enough", s = id, count = spell(running), n = running);
        (title, phrase!("card.down.text", needed = needed, voters = voters))
    };
    Card::new(title, now.scene.unless_changing(text), now.describe_leader())
}

/// Builds the card for a restart.
pub(super) fn started(now: &Situation, id: Option<ServerId>) -> Card {
    let status = id.map_or_else(|| now.describe_leader(), |id| describe_catching_up(now, id));
    let has_snapshot = now.cluster.machines.values().any(|machine| machine.disk.durable.snapshot.is_some());
    let text = if has_snapshot { phrase!("card.started.snapshot") } else { phrase!("card.started.text") };
    let is_under_way = status.name == "card.catches_up" && now.scene.will_save(now.cluster);
    let line = explain_size(now).map_or(Line::Text, Line::Answer);
    Card { is_under_way, line, ..Card::new(phrase!("idea.start"), text, status) }.with_invitation(now)
}

/// Says why the cluster has this many servers, once the tour has started all of them again and they have caught up;
/// `None` otherwise, and if none may fail.
fn explain_size(now: &Situation) -> Option<Phrase> {
    let scene = &now.scene;
    let (voters, needed) = (scene.voters.len(), scene.majority_size());
    let is_whole = now.is_at_rest()
        && scene.running_voters() == voters
        && !now.cluster.network.any_cut()
        && Doubt::of(now.cluster).is_none();
    let is_in_tour = matches!(now.next.step, Step::Act(_) | Step::Wait);
    (is_in_tour && is_whole && !scene.is_joint() && !scene.has_learners() && voters > needed)
        .then(|| phrase!("card.why.size", voters = voters, n = voters - needed, needed = needed))
}

/// Builds the card for the end of a pause.
pub(super) fn resumed(now: &Situation, id: ServerId) -> Card {
    Card::new(phrase!("card.resumed", s = id), phrase!("card.resumed.text"), describe_catching_up(now, id))
}

fn describe_catching_up(now: &Situation, id: ServerId) -> Phrase {
    let is_sent_to = |leader: &ServerId| {
        *leader != id
            && running_server(now.cluster, *leader).is_some_and(|server| server.configuration().contains(id))
    };
    match now.settled_leader().filter(is_sent_to) {
        None => now.describe_leader(),
        Some(leader) if !now.cluster.can_talk(leader, id) => {
            phrase!("card.unreached", other = id, s = leader)
        }
        Some(_) if now.has_caught_up(id) => phrase!("card.caught_up", s = id),
        Some(_) => phrase!("card.catches_up", s = id),
    }
}
