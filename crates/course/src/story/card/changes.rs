//! The cards for adding a server, removing one, and handing the leadership over.

use super::{Card, Milestone, Situation, spell};
use crate::raft::ServerId;
use crate::raft::membership::CatchUp;
use crate::raft::quorum::majority;
use crate::raft::server::Role;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::story::standing::{self, Standing, leadership, running_server};
use crate::why::defeats;
use crate::words::language::{Phrase, phrase};

/// Builds the card for `add`.
pub(super) fn added(now: &Situation, id: ServerId, is_new: bool) -> Card {
    let is_voter = now.scene.voters.contains(&id);
    let voters = now.scene.voters.len() + usize::from(!is_voter);
    let title = if is_new { phrase!("card.add", s = id) } else { phrase!("card.add.again", s = id) };
    let text = phrase!("card.add.text", s = id, needed = majority(voters), voters = voters);
    let (done, status) = if standing::has_committed_vote(now.cluster, id) && is_voter {
        (3, phrase!("card.add.done", s = id))
    } else if is_voter && now.scene.leader.is_some() {
        (2, phrase!("card.add.saving", s = id))
    } else if pending_change(now).is_some_and(|change| change.servers.contains(&id)) {
        (1, phrase!("card.add.copying", s = id))
    } else {
        let status = match now.scene.leader {
            None => phrase!("card.no_leader"),
            Some(leader) if now.is_elected_since(leader) => phrase!("card.add.interrupted", s = id),
            Some(_) => phrase!("card.add.given_up", s = id),
        };
        let again = Statement::Add { server: id, learner: false, at: None };
        return offer_to_try_again(Card::new(title, text, status), now, again);
    };
    // A configuration applies as soon as it is in the log, so the vote counts before it is committed.
    let vote = match done {
        3 => phrase!("card.add.votes.done"),
        2 => phrase!("card.add.votes.unsaved"),
        _ => phrase!("card.add.votes.later"),
    };
    let steps = [
        (phrase!("card.add.joins", s = id), phrase!("card.add.joins.detail")),
        (phrase!("card.add.copies", s = id), phrase!("card.add.copies.detail")),
        (phrase!("card.add.votes", s = id), vote),
    ];
    Card { milestones: Some(Milestone::in_order(done, steps)), ..Card::new(title, text, status) }
}

/// Builds the card for `remove`, and for whatever is done to the removed server later.
pub(super) fn removed(now: &Situation, id: ServerId) -> Card {
    let is_planned = pending_change(now).is_some_and(|change| !change.voters.contains(&id));
    let is_up = now.cluster.machines.get(&id).is_some_and(|machine| machine.host.is_some());
    let text = phrase!("card.leaving.text");
    match standing::standing(now.cluster, id) {
        Standing::Member if !is_planned => {
            let card = Card::new(phrase!("card.stays", s = id), text, phrase!("card.stays.status", s = id));
            offer_to_try_again(card, now, Statement::Remove { server: id, at: None })
        }
        Standing::Member | Standing::Leaving => {
            Card::new(phrase!("card.leaving", s = id), text, phrase!("card.leaving.status", s = id))
        }
        Standing::Removed if is_up => still_running_card(now, id),
        Standing::Removed => switched_off_card(now, id),
    }
}

fn switched_off_card(now: &Situation, id: ServerId) -> Card {
    let card = Card::new(phrase!("card.removed", s = id), describe_remaining(now), now.describe_leader());
    // Neither a wiped server nor a real one that was removed can be started.
    if now.cluster.is_replay() || now.cluster.machines.get(&id).is_none_or(|machine| machine.disk.wiped) {
        return card;
    }
    Card { status: phrase!("card.removed.status", s = id), ..card }
        .with_button(phrase!("card.switch_on"), Statement::Start(id))
}

fn describe_remaining(now: &Situation) -> Phrase {
    let (voters, needed) = (now.scene.voters.len(), now.scene.majority_size());
    match voters {
        _ if now.scene.is_joint() => now.scene.unless_joint(phrase!("card.rule")),
        1 => phrase!("card.removed.alone"),
        2 => phrase!("card.removed.pair"),
        _ => phrase!("card.removed.left", count = spell(voters), needed = needed),
    }
}

fn still_running_card(now: &Situation, id: ServerId) -> Card {
    let server = running_server(now.cluster, id);
    let (title, switch_off) = (phrase!("card.removed.runs", s = id), phrase!("card.switch_off"));
    if !standing::disturbs(now.cluster, id) {
        let asks = server.is_some_and(|server| server.next_deadline().is_some());
        let card =
            match asks && now.cluster.settings.timers && standing::is_ignoring_removed_servers(now.cluster) {
                true => Card::new(
                    phrase!("card.ignored", s = id),
                    phrase!("card.ignored.text", s = id),
                    now.describe_leader(),
                ),
                false => Card::new(title, describe_remaining(now), phrase!("card.removed.quiet", s = id)),
            };
        return card.with_button(switch_off, Statement::Kill(id));
    }
    // It gets no more entries, so only its own elections take its term beyond its log's.
    if server.is_some_and(|server| server.current_term == server.log.last_term()) {
        return Card::new(
            title,
            phrase!("card.removed.runs.text"),
            phrase!("card.removed.runs.status", s = id),
        )
        .with_button(switch_off, Statement::Kill(id));
    }
    Card::new(
        phrase!("card.topples", s = id),
        phrase!("card.topples.text"),
        phrase!("card.topples.status", s = id),
    )
    .with_primary_button(switch_off, Statement::Kill(id))
    .with_button(phrase!("card.ignore"), Statement::Set(vec![Setting::Stickiness(true)]))
}

/// Builds the card for `transfer`.
pub(super) fn handed_over(now: &Situation, from: Option<ServerId>, to: ServerId) -> Card {
    let title = match from {
        Some(from) => phrase!("card.transfer", s = from, to = to),
        None => phrase!("card.transfer.to", to = to),
    };
    let text = phrase!("card.transfer.text", to = to);
    let transfer = now.scene.leader.and_then(|leader| leadership(now.cluster, leader)?.transfer);
    let is_candidate =
        running_server(now.cluster, to).is_some_and(|server| matches!(server.role, Role::Candidate { .. }));
    let is_recent = now.cluster.now < now.since + now.cluster.settings.server.election_timeout.1;
    let (done, status) = match transfer.filter(|transfer| transfer.to == to) {
        _ if now.scene.leader == Some(to) => (3, phrase!("card.won", s = to)),
        Some(transfer) => (usize::from(transfer.ordered), now.describe_leader()),
        None if is_candidate && is_recent && !defeats::has_lost(now.cluster, to) => {
            (1, phrase!("story.asks", s = to))
        }
        None => {
            let card = Card::new(title, text, phrase!("card.transfer.failed", to = to));
            return offer_to_try_again(card, now, Statement::Transfer { to, at: None });
        }
    };
    let steps = [
        (phrase!("card.add.copies", s = to), phrase!("card.transfer.copies.detail")),
        (phrase!("card.transfer.asks", s = to), phrase!("card.transfer.asks.detail")),
        (phrase!("card.transfer.leads", s = to), phrase!("card.transfer.leads.detail")),
    ];
    Card { milestones: Some(Milestone::in_order(done, steps)), ..Card::new(title, text, status) }
}

/// Returns the leader's change of voters that isn't in the log yet.
fn pending_change<'a>(now: &Situation<'a>) -> Option<&'a CatchUp> {
    leadership(now.cluster, now.scene.leader?)?.catch_up.as_ref()
}

/// Adds a button that repeats a change, if a leader can begin one now.
fn offer_to_try_again(card: Card, now: &Situation, statement: Statement) -> Card {
    let leader = now.settled_leader().and_then(|leader| running_server(now.cluster, leader));
    let is_ready = leader.is_some_and(|leader| {
        leader.log.term(leader.commit_index) == Some(leader.current_term)
            && leader.configuration_index() <= leader.commit_index
    });
    match is_ready && pending_change(now).is_none() {
        true => card.with_button(phrase!("card.try_again"), statement),
        false => card,
    }
}
