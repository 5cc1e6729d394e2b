//! The cards for cut, slow and healed links.

use super::requests::offer_to_send_again;
use super::{Card, Line, Situation};
use crate::facts::{Trace, WriteState, running_server};
use crate::raft::{ServerId, Time};
use crate::story::commands::name_lost;
use crate::story::last_action::ServerLink;
use crate::story::scene::name_servers;
use crate::story::writes::{describe_outcome, recent_writes};
use crate::words::language::{Phrase, phrase};

/// Builds the card for a cut link or, if `link` is `None`, a partition.
pub(super) fn cut(now: &Situation, link: Option<ServerLink>) -> Card {
    match link {
        _ if now.scene.is_split() => split_card(now),
        Some(link) => link_card(now, link),
        None if now.cluster.network.any_cut() => {
            Card::new(phrase!("card.cut.some"), phrase!("card.cut.text"), now.describe_leader())
        }
        None => healed(now, None, now.since),
    }
}

/// Builds the card for one cut link. If a server has lost all its links in one direction, the card speaks of them all,
/// because one press cuts them one after the other.
fn link_card(now: &Situation, link @ ServerLink { from, to, both }: ServerLink) -> Card {
    let is_cut = |from: ServerId, to: ServerId| now.cluster.network.is_cut(from.into(), to.into());
    let others = |id: ServerId| now.scene.voters.iter().copied().filter(move |other| *other != id);
    let is_whole_side = !both && now.scene.voters.len() > 2;
    let (title, ends) = if is_whole_side && others(to).all(|other| is_cut(other, to)) {
        (phrase!("card.cut.deaf", s = to), None)
    } else if is_whole_side && others(from).all(|other| is_cut(from, other)) {
        (phrase!("card.cut.mute", s = from), None)
    } else if both {
        (phrase!("card.cut", a = from, b = to), describe_ends(now, link))
    } else {
        (phrase!("card.cut.one_way", a = from, b = to), describe_ends(now, link))
    };
    let text = match now.scene.leader == Some(to) && others(to).all(|other| !is_cut(to, other)) {
        true => phrase!("card.cut.answers.text", s = to),
        false => phrase!("card.cut.text"),
    };
    Card::new(title, text, ends.unwrap_or_else(|| now.describe_leader()))
}

fn split_card(now: &Situation) -> Card {
    let scene = &now.scene;
    let (needed, voters) = (scene.majority_size(), scene.voters.len());
    if scene.majority_side.is_none() {
        let text = scene.unless_changing(phrase!("card.stuck.text", needed = needed, voters = voters));
        return Card::new(phrase!("idea.stuck"), text, now.describe_leader());
    }
    let (title, status) =
        match scene.working_leader().zip(scene.old_leader).filter(|_| scene.will_save(now.cluster)) {
            Some((new, old)) => (phrase!("idea.split.two"), phrase!("card.split.two", s = new, old = old)),
            None => (phrase!("idea.split"), now.describe_leader()),
        };
    let text = scene.unless_changing(phrase!("card.split.text", needed = needed, voters = voters));
    Card::new(title, text.clone(), status).with_line(Line::Answer(text))
}

/// Says what a cut link means for its two servers; `None` unless both are running members with a leader.
fn describe_ends(now: &Situation, ServerLink { from, to, .. }: ServerLink) -> Option<Phrase> {
    let leader = now.settled_leader()?;
    let members = running_server(now.cluster, leader)?.configuration();
    if ![from, to].iter().all(|id| members.contains(*id) && running_server(now.cluster, *id).is_some()) {
        return None;
    }
    let is_deaf = |id: &ServerId| *id != leader && now.cluster.network.is_cut(leader.into(), (*id).into());
    Some(match &[from, to].into_iter().filter(is_deaf).collect::<Vec<_>>()[..] {
        [] if to == leader => phrase!("card.cut.unheard", s = leader, other = from),
        [] => phrase!("card.cut.harmless"),
        deaf => phrase!("story.links.deaf", servers = name_servers(deaf), s = leader),
    })
}

/// Builds the card for a link that was made slower.
pub(super) fn slowed(now: &Situation, ServerLink { from, to, .. }: ServerLink) -> Card {
    let text = phrase!("card.slow.text", needed = now.scene.majority_size(), voters = now.scene.voters.len());
    Card::new(phrase!("card.slow", a = from, b = to), now.scene.unless_changing(text), now.describe_leader())
}

/// Builds the card for one healed link or for all. The links were first cut at `cut_at`.
pub(super) fn healed(now: &Situation, link: Option<ServerLink>, cut_at: Time) -> Card {
    if let Some(ServerLink { from, to, .. }) = link.filter(|_| now.cluster.network.any_cut()) {
        let title = phrase!("card.heal.link", a = from, b = to);
        return Card::new(title, phrase!("card.cut.text"), now.describe_leader());
    }
    let (text, status) = match now.settled_leader() {
        None => (phrase!("card.heal.vote"), now.describe_leader()),
        Some(leader) if now.is_elected_since(leader) => {
            (phrase!("card.heal.elected", s = leader), phrase!("card.heal.elected.status", s = leader))
        }
        Some(leader) => {
            (phrase!("card.heal.stays", s = leader), phrase!("card.heal.stays.status", s = leader))
        }
    };
    let card = Card::new(phrase!("idea.heal"), text, status).with_invitation(now);
    let writes = unsaved_writes(now, cut_at);
    let Some(write) = writes.first() else {
        // Once all follow the leader, that is no longer news.
        return if now.is_at_rest() && card.text.name == "card.heal.stays" {
            card.with_line(Line::Nothing)
        } else {
            card
        };
    };
    // The line stays for a while, so it gives the write's outcome only when that is final.
    let line = if write.state == WriteState::Lost { Line::Text } else { Line::Answer(card.text.clone()) };
    let card = Card { text: describe_outcome(now.cluster, &now.scene, write), line, ..card };
    match write.state {
        WriteState::Lost => {
            let status = match writes.iter().filter(|other| other.state == WriteState::Lost).count() - 1 {
                0 => phrase!("card.lost.status", what = name_lost(&write.call.operation.command)),
                n => phrase!("card.lost.several", what = name_lost(&write.call.operation.command), n = n),
            };
            offer_to_send_again(Card { status, ..card }, now, write.call)
        }
        WriteState::Pending | WriteState::Saved | WriteState::Refused => card,
    }
}

/// Returns the recent writes since `cut_at` that are pending or lost, and weren't sent again. The latest comes first.
fn unsaved_writes<'a>(now: &Situation<'a>, cut_at: Time) -> Vec<Trace<'a>> {
    let writes = recent_writes(now.cluster);
    let recent = writes.iter().enumerate().take_while(|(_, (_, call))| call.invoked_at >= cut_at);
    let last_tries = recent.filter(|(position, (_, call))| {
        writes[..*position].iter().all(|(_, newer)| newer.operation.command != call.operation.command)
    });
    let traces = last_tries.map(|(_, &(client, call))| Trace::of(now.cluster, client, call));
    traces.filter(|write| matches!(write.state, WriteState::Pending | WriteState::Lost)).collect()
}
