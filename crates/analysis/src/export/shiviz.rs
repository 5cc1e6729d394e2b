//! Writes a ShiViz log: each event with its host and vector clock. ShiViz infers the messages from the clocks.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::raft::ServerId;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::MessageId;
use crate::sim::statement::{ClientId, Party, Statement};
use crate::words;

/// The regular expression that parses the log. It is the first line; the empty second line means that there is one
/// execution.
pub(crate) const PARSER: &str = r"(?<host>\S+) (?<time>\S+) (?<clock>\{.*\})\n(?<event>.*)";

/// A vector clock.
type Clock = BTreeMap<Party, u64>;

/// The vector clocks of a run.
#[derive(Clone, Debug, Default)]
pub struct Clocks {
    hosts: BTreeMap<Party, Clock>,
    /// The sender's clock for each message.
    messages: BTreeMap<MessageId, Clock>,
}

impl Clocks {
    /// Returns two lines for each host involved in an event.
    pub fn lines(&mut self, event: &Event) -> Vec<String> {
        // A message that is lost on arrival does not advance the receiver's clock. It still counts as received if only
        // its reply is lost.
        let is_lost = |message: MessageId| {
            event.news.iter().any(|news| matches!(news, EventDetail::Lost(packet, _) if packet.id == message))
        };
        let by_hand = matches!(&event.trigger, Trigger::Act(act) if matches!(**act, Statement::Deliver(_)));
        let handed = event.handled.as_ref().filter(|_| by_hand).map(|packet| (packet.id, packet.to));
        if let Some((message, to)) = event.arrival().or(handed).filter(|(message, _)| !is_lost(*message)) {
            let known = self.messages.get(&message).cloned().unwrap_or_default();
            let clock = self.hosts.entry(to).or_default();
            known.into_iter().for_each(|(host, count)| {
                let ours = clock.entry(host).or_default();
                *ours = count.max(*ours);
            });
        }
        let hosts = involved_hosts(event);
        let lines = hosts.iter().map(|host| self.format_line(*host, event)).collect();
        for packet in event.sent() {
            let carried = match packet.copy_of {
                Some(original) => self.messages.get(&original).cloned(),
                None => self.hosts.get(&packet.from).cloned(),
            };
            self.messages.insert(packet.id, carried.unwrap_or_default());
        }
        lines
    }

    fn format_line(&mut self, host: Party, event: &Event) -> String {
        let clock = self.hosts.entry(host).or_default();
        *clock.entry(host).or_default() += 1;
        let clock: Value =
            clock.iter().map(|(host, count)| (host.to_string(), Value::from(*count))).collect();
        let text = words::caption(event).text.replace(char::is_control, " ");
        format!("{host} {}us {clock}\n{text}", event.at.0)
    }
}

/// Returns the hosts involved in an event.
fn involved_hosts(event: &Event) -> Vec<Party> {
    match &event.trigger {
        Trigger::Arrival(packet) => vec![packet.to],
        Trigger::Written(server) | Trigger::Timer(server) => vec![(*server).into()],
        Trigger::ClientTimer(client) | Trigger::Load(client) => vec![(*client).into()],
        Trigger::Schedule => Vec::new(),
        Trigger::Act(statement) => {
            let named = match &**statement {
                Statement::Kill(server) | Statement::Start(server) | Statement::Wipe(server) => vec![*server],
                Statement::Pause(server)
                | Statement::Resume(server)
                | Statement::Clock(server, _)
                | Statement::ClockJump { server, .. }
                | Statement::DiskFault(server, _) => vec![*server],
                _ => Vec::new(),
            };
            let mut hosts: Vec<Party> = named.into_iter().map(Party::from).collect();
            hosts.extend(event.news.iter().filter_map(host_of_detail));
            hosts.sort_unstable();
            hosts.dedup();
            hosts
        }
    }
}

/// Returns the host that an event detail concerns, if any.
fn host_of_detail(news: &EventDetail) -> Option<Party> {
    let server = |server: &ServerId| Some(Party::Server(*server));
    let client = |client: &ClientId| Some(Party::Client(*client));
    match news {
        EventDetail::Sent(packet) if packet.copy_of.is_none() => Some(packet.from),
        EventDetail::Server(id, _) => server(id),
        EventDetail::Applied { server: id, .. } | EventDetail::Expired { server: id, .. } => server(id),
        EventDetail::WriteBegan { server: id, .. } | EventDetail::WriteEnded { server: id } => server(id),
        EventDetail::Crashed { server: id, .. } | EventDetail::Started { server: id } => server(id),
        EventDetail::Stalled { server: id, .. } => server(id),
        EventDetail::Invoked { client: id, .. } | EventDetail::Asked { client: id, .. } => client(id),
        EventDetail::Closed { client: id, .. } => client(id),
        EventDetail::Sent(_)
        | EventDetail::Lost(..)
        | EventDetail::Queued(_)
        | EventDetail::Told { .. }
        | EventDetail::Fate { .. }
        | EventDetail::Heard { .. } => None,
    }
}
