//! The cards for adding a server, removing one, and handing the leadership over.

use super::{Card, Line, Situation, spell};
use crate::facts::{
    self, ChangeGoal, ChangeObstacle, ChangeRequest, ChangeState, Election, Standing, leadership,
    running_server,
};
use crate::raft::ServerId;
use crate::raft::membership::Change;
use crate::raft::quorum::majority;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::story::answers::{describe_failure, describe_obstacle, joins_side, name_remedy, offer_promotion};
use crate::story::headline::describe_candidate;
use crate::story::health::describe_majority;
use crate::words::language::{Phrase, phrase};

/// Builds the card for `add`.
pub(super) fn added(now: &Situation, request: &ChangeRequest, id: ServerId, is_new: bool) -> Card {
    let is_voter = now.scene.voters.contains(&id);
    let voters = now.scene.voters.len() + usize::from(!is_voter);
    let title = if is_new { phrase!("card.add", s = id) } else { phrase!("card.add.again", s = id) };
    let text = phrase!("card.add.text", s = id, needed = majority(voters), voters = voters);
    let status = match request.state {
        ChangeState::Done => phrase!("card.add.done", s = id),
        ChangeState::Saving if is_voter => phrase!("card.add.saving", s = id),
        ChangeState::Preparing if let Some(obstacle) = ChangeObstacle::of(now.cluster, request) => {
            return offer_remedy(Card::new(title, text, describe_obstacle(obstacle)), now, obstacle);
        }
        ChangeState::Preparing if now.scene.leader == Some(request.leader) => {
            phrase!("card.add.copying", s = id)
        }
        ChangeState::Preparing | ChangeState::Saving | ChangeState::Undoing | ChangeState::NotDone(_) => {
            return card_with_outcome(title, text, now, request);
        }
    };
    let line = match joins_side(now.cluster, request) {
        true => Line::Answer(phrase!("card.add.side", s = id, other = request.leader)),
        false => Line::Text,
    };
    Card::new(title, text, status).with_line(line)
}

/// Adds the button that ends what holds a change up, if a statement can do that.
fn offer_remedy(card: Card, now: &Situation, obstacle: ChangeObstacle) -> Card {
    match obstacle.remedy(now.cluster) {
        Some(remedy) => card.with_button(name_remedy(obstacle), remedy),
        None => card,
    }
}

/// Builds the card for `remove`, and for whatever is done to the removed server later.
pub(super) fn removed(now: &Situation, id: ServerId) -> Card {
    let is_up = now.cluster.machines.get(&id).is_some_and(|machine| machine.host.is_some());
    let text = phrase!("card.leaving.text");
    match facts::standing(now.cluster, id) {
        standing @ (Standing::Member | Standing::Leaving) => match facts::latest_removal(now.cluster, id) {
            Some(request)
                if standing == Standing::Member
                    || !matches!(request.state, ChangeState::Preparing | ChangeState::Saving) =>
            {
                let lacks_voters = request.obstacle.or(ChangeObstacle::of(now.cluster, request)).is_some();
                let text = if lacks_voters { phrase!("card.stays.text") } else { text };
                card_with_outcome(phrase!("card.stays", s = id), text, now, request)
            }
            Some(_) | None => {
                Card::new(phrase!("card.leaving", s = id), text, phrase!("card.leaving.status", s = id))
            }
        },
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
    card.with_line(Line::Answer(phrase!("card.removed.off")))
        .with_button(phrase!("card.switch_on.named", s = id), Statement::Start(id))
}

fn describe_remaining(now: &Situation) -> Phrase {
    let (voters, needed) = (now.scene.voters.len(), now.scene.majority_size());
    match voters {
        _ if now.scene.is_joint() => now.scene.unless_changing(phrase!("card.rule")),
        1 => phrase!("card.removed.alone"),
        2 => phrase!("card.removed.pair"),
        _ => phrase!("card.removed.left", count = spell(voters), needed = needed),
    }
}

fn still_running_card(now: &Situation, id: ServerId) -> Card {
    let server = running_server(now.cluster, id);
    let (title, switch_off) = (phrase!("card.removed.runs", s = id), phrase!("card.switch_off"));
    if !facts::disturbs(now.cluster, id) {
        let asks = server.is_some_and(|server| server.next_deadline().is_some());
        let card =
            match asks && now.cluster.settings.timers && facts::is_ignoring_removed_servers(now.cluster) {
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
pub(super) fn handed_over(now: &Situation, request: &ChangeRequest, to: ServerId) -> Card {
    let title = phrase!("card.transfer", s = request.leader, to = to);
    let text = phrase!("card.handover.text");
    let has_let_go = leadership(now.cluster, request.leader).is_none_or(|leader| leader.transfer.is_none());
    let status = match request.state {
        ChangeState::Done if now.scene.leader == Some(to) => phrase!("card.won", s = to),
        ChangeState::Preparing if has_let_go && Election::of(now.cluster, to) == Some(Election::Open) => {
            describe_candidate(now.cluster, to)
        }
        ChangeState::NotDone(_) => return card_with_outcome(title, text, now, request),
        ChangeState::Preparing | ChangeState::Saving | ChangeState::Undoing | ChangeState::Done => {
            now.describe_leader()
        }
    };
    Card::new(title, text, status)
}

/// Builds the card for a change of members that has no card of its own.
pub(super) fn changed(now: &Situation, request: &ChangeRequest) -> Card {
    card_with_outcome(phrase!("card.change"), phrase!("card.change.text"), now, request)
}

/// Replaces a card's status if the latest change has failed since the user's action, which probably interrupted it.
pub(super) fn report_failed_change(card: Card, now: &Situation) -> Card {
    match facts::recent_changes(now.cluster).next() {
        Some(request)
            if matches!(request.state, ChangeState::NotDone(_)) && request.updated_at >= now.since =>
        {
            let report = card_with_outcome(card.title, card.text, now, request);
            // The action's own button, such as the one that starts a crashed server, has to come before another try.
            Card { buttons: if card.buttons.is_empty() { report.buttons } else { card.buttons }, ..report }
        }
        Some(_) | None => card,
    }
}

/// Builds a card whose status says how far a change has come.
fn card_with_outcome(title: Phrase, text: Phrase, now: &Situation, request: &ChangeRequest) -> Card {
    let status = match request.state {
        ChangeState::Preparing | ChangeState::Saving => phrase!("card.change.unsaved"),
        ChangeState::Undoing => phrase!("result.undoing"),
        // The text is advice for a change that is under way.
        ChangeState::Done => {
            return Card::new(title, describe_majority(&now.scene), phrase!("card.change.saved"));
        }
        ChangeState::NotDone(why) => {
            let why = describe_failure(request, why);
            let status = match request.goal {
                ChangeGoal::Members(Change::Add { server, .. }) => match request.has_admitted_learner() {
                    Some(true) => phrase!("card.failed.vote", s = server, why = why),
                    Some(false) => phrase!("card.failed.add", s = server, why = why),
                    None => phrase!("card.failed.undecided", s = server, why = why),
                },
                ChangeGoal::Members(Change::Remove(server)) => {
                    phrase!("card.failed.remove", s = server, why = why)
                }
                ChangeGoal::Members(Change::Promote(_) | Change::Demote(_) | Change::Reconfigure(_)) => {
                    phrase!("card.failed.change", why = why)
                }
                ChangeGoal::Handover(to) => phrase!("card.failed.handover", to = to, why = why),
            };
            let card = Card::new(title, text, status).with_line(Line::Status);
            return match ChangeObstacle::of(now.cluster, request) {
                Some(obstacle) => offer_remedy(card, now, obstacle),
                None if let Some((label, statement)) = offer_promotion(now.cluster, request) => {
                    card.with_button(label, statement)
                }
                None => offer_to_try_again(card, now, &request.goal),
            };
        }
    };
    Card::new(title, text, status)
}

/// Adds a button that repeats a change, if the leader would accept it now.
fn offer_to_try_again(card: Card, now: &Situation, goal: &ChangeGoal) -> Card {
    let leader = now.settled_leader().filter(|id| now.cluster.machines[id].is_responsive());
    let is_accepted =
        leader.and_then(|id| running_server(now.cluster, id)).is_some_and(|leader| match goal {
            ChangeGoal::Members(change) => leader.check_change(change).is_ok(),
            ChangeGoal::Handover(to) => *to != leader.id && leader.configuration().voters.contains(to),
        });
    if is_accepted { card.with_button(phrase!("card.try_again"), goal.statement()) } else { card }
}
