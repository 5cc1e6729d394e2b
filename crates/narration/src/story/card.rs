//! What the page says about the user's last action. One sentence becomes the line under the headline, and *Why?* begins
//! with the whole card.

mod changes;
mod network;
mod others;
mod requests;
mod servers;

use super::headline::describe_succession;
use super::health::describe_doubt;
use super::last_action::{ActionKind, LastAction};
use super::news;
use super::next::{Step, Suggestion};
use super::scene::Scene;
use crate::facts::prospects::Doubt;
use crate::facts::{self, running_server, running_servers};
use crate::raft::{Index, Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, Slot, phrase};

/// The number of entries at the end of a log that are read to find the previous term.
const MAX_READ_ENTRIES: usize = 64;
/// The number of election timeouts after its end for which an action is still explained under the headline.
const NEWS_IN_ELECTION_TIMEOUTS: u64 = 5;
/// The general tips that name a server as their example.
const NAMING_TIPS: [&str; 4] =
    ["card.add.text", "card.heal.elected", "card.heal.stays", "card.why.old_leader"];
/// The tips that say that no harm can be done. They would contradict a run in which harm was done.
pub const SAFETY_TIPS: [&str; 3] = ["card.heal.elected", "card.heal.stays", "card.split.text"];

/// The explanation of an action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub title: Phrase,
    /// The reason behind the title. It makes sense without the title.
    pub text: Phrase,
    /// How far the action has come, in one sentence.
    pub status: Phrase,
    pub buttons: Vec<CardButton>,
    /// Whether the tour has ended, so that the page offers the scenarios and the course.
    pub is_your_turn: bool,
    /// Whether a restarted server is catching up, so that the tour waits with its next step.
    pub is_under_way: bool,
    /// When the user acted.
    pub since: Time,
    line: Line,
}

/// Which sentence a card gives to the line under the headline.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Line {
    Text,
    /// The status, for an outcome that neither the headline nor the picture shows.
    Status,
    /// The answer to a question that a newcomer has at this moment, such as why there is a leader.
    Answer(Phrase),
    /// None, because the card only says what the headline has said, or because the action is long over.
    Nothing,
}

/// A button that runs one statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardButton {
    pub label: Phrase,
    pub statement: Statement,
    /// Whether it is the best next step, instead of one of the three buttons.
    pub is_primary: bool,
}

/// The moment that a card describes.
struct Situation<'a> {
    cluster: &'a Cluster,
    scene: Scene,
    /// When the user acted.
    since: Time,
    next: &'a Suggestion,
}

impl Card {
    /// Builds the card for the user's last action. `next` is the tour's suggestion.
    pub fn of(cluster: &Cluster, action: &LastAction, next: &Suggestion) -> Card {
        let now = Situation { cluster, scene: Scene::of(cluster), since: action.at, next };
        let mut card = match action.kind {
            ActionKind::Request(client, call) => requests::card(&now, client, call),
            ActionKind::Stop(id) => servers::stopped(&now, id),
            ActionKind::Start(id) => servers::started(&now, id),
            ActionKind::Resume(id) => servers::resumed(&now, id),
            ActionKind::Cut(link) => network::cut(&now, link),
            ActionKind::Heal { link, cut_at } => network::healed(&now, link, cut_at),
            ActionKind::SlowDown(link) => network::slowed(&now, link),
            ActionKind::Add { request, server, is_new } => changes::added(&now, request, server, is_new),
            ActionKind::Remove(id) => changes::removed(&now, id),
            ActionKind::Transfer(request, to) => changes::handed_over(&now, request, to),
            ActionKind::Change(request) => changes::changed(&now, request),
            ActionKind::Other(statement, event) => others::card(&now, statement, event),
            ActionKind::Unknown => Card::new(
                phrase!("card.write", needed = now.scene.majority_size()),
                phrase!("card.rule"),
                now.describe_leader(),
            ),
        };
        let may_elect =
            matches!(action.kind, ActionKind::Stop(_) | ActionKind::Cut(_) | ActionKind::Transfer(..));
        if may_elect && now.has_second_leader() {
            card.text = phrase!("card.term.text");
        }
        if matches!(
            action.kind,
            ActionKind::Stop(_) | ActionKind::Cut(_) | ActionKind::Heal { .. } | ActionKind::Other(..)
        ) {
            card = changes::report_failed_change(card, &now);
        }
        let is_about_network =
            matches!(action.kind, ActionKind::Heal { .. } | ActionKind::Other(Statement::Set(_), _));
        if is_about_network && cluster.settings.link.loss.0 > 0 {
            card = Card { is_your_turn: false, status: now.describe_leader(), ..card }
                .with_button(phrase!("card.stop_loss"), Statement::Set(vec![Setting::Loss(Share(0))]));
        }
        if card.buttons.is_empty() && now.is_long_over(action) {
            card = card.with_line(Line::Nothing);
        }
        // The cure stays one press away, whatever the user does meanwhile.
        let lacks_cure = |id: &ServerId| card.buttons.iter().all(|it| it.statement != Statement::Kill(*id));
        if let Some(removed) = facts::disturber(cluster).filter(lacks_cure) {
            card = Card { is_your_turn: false, buttons: Vec::new(), line: Line::Nothing, ..card }
                .with_primary_button(phrase!("card.switch_off.named", s = removed), Statement::Kill(removed));
        }
        Card { since: action.at, ..card }
    }

    /// Returns the sentence for the line under the headline; `None` if the card adds nothing to the headline.
    pub fn line(&self) -> Option<&Phrase> {
        match &self.line {
            Line::Text => Some(&self.text),
            Line::Status => Some(&self.status),
            Line::Answer(answer) => Some(answer),
            Line::Nothing => None,
        }
    }

    /// Returns the key of the card's line if that line is a general tip: it reports no outcome, and explains no
    /// urgent button. Apart from the `NAMING_TIPS`, it names no server and no write.
    pub fn tip(&self) -> Option<&'static str> {
        let line = self.line().filter(|_| self.line != Line::Status)?;
        let is_general = NAMING_TIPS.contains(&line.name)
            || line.slots.iter().all(|(_, slot)| matches!(slot, Slot::Number(_)));
        (is_general && !self.buttons.iter().any(|button| button.is_primary)).then_some(line.name)
    }

    /// Returns whether the card has the best next step, so that none of the three buttons is highlighted.
    pub fn has_primary_button(&self) -> bool {
        self.is_your_turn || self.buttons.iter().any(|button| button.is_primary)
    }

    fn new(title: Phrase, text: Phrase, status: Phrase) -> Card {
        Card {
            title,
            text,
            status,
            buttons: Vec::new(),
            is_your_turn: false,
            is_under_way: false,
            since: Time(0),
            line: Line::Text,
        }
    }

    fn with_button(mut self, label: Phrase, statement: Statement) -> Card {
        self.buttons.push(CardButton { label, statement, is_primary: false });
        self
    }

    fn with_primary_button(mut self, label: Phrase, statement: Statement) -> Card {
        self.buttons.push(CardButton { label, statement, is_primary: true });
        self
    }

    fn with_line(self, line: Line) -> Card {
        Card { line, ..self }
    }

    /// Adds the invitation to go on, if the tour has ended.
    fn with_invitation(self, now: &Situation) -> Card {
        Card { is_your_turn: now.is_your_turn(), ..self }
    }
}

impl Situation<'_> {
    /// Returns whether the run has moved on since an action ended, so that its explanation isn't about this moment.
    fn is_long_over(&self, action: &LastAction) -> bool {
        // While nobody leads, the last fault is still the reason for that.
        let is_settled = matches!(action.kind, ActionKind::Request(..)) || self.settled_leader().is_some();
        let Some(end) = action.find_end().filter(|_| is_settled) else { return false };
        let longest_timeout = self.cluster.settings.server.election_timeout.1;
        self.cluster.now >= end + Micros(NEWS_IN_ELECTION_TIMEOUTS.saturating_mul(longest_timeout.0))
            || self.has_expiry_since(end)
    }

    /// Returns whether a key has expired after this time, or is expiring now.
    fn has_expiry_since(&self, time: Time) -> bool {
        let leader = self.scene.working_leader().and_then(|id| running_server(self.cluster, id));
        leader.is_some_and(|leader| news::find_expiring_key(self.cluster, leader).is_some())
            || facts::recent_expiries(self.cluster).next_back().is_some_and(|expiry| expiry.at > time)
    }

    /// Returns the leader that reaches a majority and isn't about to step down.
    fn settled_leader(&self) -> Option<ServerId> {
        self.scene.working_leader().filter(|leader| describe_succession(self.cluster, *leader).is_none())
    }

    /// Returns whether this leader was elected after the user's action.
    fn is_elected_since(&self, leader: ServerId) -> bool {
        let clock = &self.cluster.machines[&leader].clock;
        facts::leadership(self.cluster, leader)
            .is_some_and(|state| clock.simulation_time(state.led_since) > self.since)
    }

    /// Returns whether the user's action has brought the run's second leader, and so its first change of term and flag.
    fn has_second_leader(&self) -> bool {
        let leader = self.settled_leader().filter(|leader| self.is_elected_since(*leader));
        leader.and_then(|id| running_server(self.cluster, id)).is_some_and(|server| {
            let mut earlier = server.log.iter().rev().map(|(_, entry)| entry.term).take(MAX_READ_ENTRIES);
            let previous = earlier.find(|term| *term < server.current_term);
            let has_flag = self.cluster.settings.server.noop;
            has_flag && previous.is_some() && previous == server.log.term(Index(1))
        })
    }

    /// Says which server leads, and whether it can save a write. If the network loses messages, reports the loss
    /// instead.
    fn describe_leader(&self) -> Phrase {
        if let Some(doubt @ (Doubt::TotalLoss | Doubt::Loss)) = Doubt::of(self.cluster) {
            return describe_doubt(&self.scene, doubt).0;
        }
        match (self.scene.working_leader(), self.scene.leader) {
            (Some(leader), _) => describe_succession(self.cluster, leader).unwrap_or_else(|| {
                match self.scene.will_save(self.cluster) {
                    true => phrase!("card.leads", s = leader),
                    false => phrase!("result.leads", s = leader),
                }
            }),
            (None, Some(leader)) => phrase!("story.leads.stuck", s = leader),
            (None, None) => phrase!("card.no_leader"),
        }
    }

    /// Returns whether a running server has applied all committed entries.
    fn has_caught_up(&self, id: ServerId) -> bool {
        let host = self.cluster.machines.get(&id).and_then(|machine| machine.host.as_ref());
        host.is_some_and(|host| host.store.applied() >= self.cluster.committed().last_index().0)
    }

    /// Returns whether all voters follow one leader, and have applied all committed entries.
    fn is_at_rest(&self) -> bool {
        let Some(leader) = self.settled_leader() else { return false };
        let is_at_rest = |id: &ServerId| {
            self.has_caught_up(*id)
                && running_server(self.cluster, *id).is_some_and(|server| server.leader() == Some(leader))
        };
        self.scene.voters.iter().all(is_at_rest)
    }

    /// Returns whether the tour is over, the cluster is at rest, and the user hasn't written a name yet.
    fn is_your_turn(&self) -> bool {
        let has_name = |id: ServerId| {
            self.cluster.machines[&id].host.as_ref().is_some_and(|host| host.store.get(b"name").is_some())
        };
        matches!(self.next.step, Step::Watch(_) | Step::Learn)
            && self.is_at_rest()
            && !running_servers(self.cluster).any(|server| has_name(server.id))
            && facts::disturber(self.cluster).is_none()
    }
}

/// Spells a small number, for the beginning of a sentence.
fn spell(number: usize) -> Slot {
    Slot::Phrase(match number {
        0 => phrase!("card.number.0"),
        1 => phrase!("card.number.1"),
        2 => phrase!("card.number.2"),
        3 => phrase!("card.number.3"),
        4 => phrase!("card.number.4"),
        5 => phrase!("card.number.5"),
        6 => phrase!("card.number.6"),
        7 => phrase!("card.number.7"),
        8 => phrase!("card.number.8"),
        _ => return number.into(),
    })
}
