//! What stands after the end of a log: its leader's count of receipts, and on a slide the clients of its entries.

use super::{command_label, log};
use crate::facts::{Reply, Trace};
use crate::raft::{Index, ServerId};
use crate::sim::client::Client;
use crate::sim::cluster::Cluster;
use crate::store::shown;
use crate::story::pointing::Pointing;
use crate::story::tallies::{Count, CountRow, Outlook, Subject};
use crate::words::language::phrase;

/// The number of characters of a client's answer.
const MAX_ANSWER_LETTERS: usize = 16;

/// What stands after one server's log.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub server: ServerId,
    pub clients: Vec<ClientNote>,
    /// The receipts among each set of voters: one set, or two in a joint change. Empty if nothing is counted.
    pub receipts: Vec<CountRow>,
    /// The versions of the count's words, from long to short; empty if there is no count.
    pub words: Vec<String>,
}

/// A client that waits for an entry, or has had its answer.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientNote {
    pub name: String,
    /// The sentence, which includes the name: `Ann waits`.
    pub text: String,
    pub is_dim: bool,
    pub is_waiting: bool,
}

impl Note {
    /// Says all that the note shows.
    pub fn describe(&self) -> String {
        let texts = self.clients.iter().map(|client| client.text.as_str());
        Vec::from_iter(texts.chain(self.words.first().map(String::as_str))).join("; ")
    }
}

/// Returns the notes of all logs. They include the clients only if the `pointing` of a slide is given.
pub fn list_notes(cluster: &Cluster, counts: &[Count], pointing: Option<&Pointing>) -> Vec<Note> {
    let clients = pointing.map(|pointing| list_clients(cluster, pointing)).unwrap_or_default();
    let mut notes = Vec::new();
    for id in cluster.machines.keys().copied() {
        let own = Vec::from_iter(clients.iter().filter(|(server, ..)| *server == id));
        let mut note = Note { server: id, clients: Vec::new(), receipts: Vec::new(), words: Vec::new() };
        note.clients.extend(own.iter().map(|(.., client)| client.clone()));
        for count in counts.iter().filter(|count| count.server == id) {
            match &count.subject {
                // The client's answer says the same as a count that is complete.
                Subject::Receipts { index, .. }
                    if count.is_reached && own.iter().any(|it| it.1 == Some(*index)) => {}
                Subject::Receipts { index, command } => {
                    note.receipts.clone_from(&count.rows);
                    note.words = describe_receipts(cluster, count, *index, command.clone());
                }
                Subject::OlderEntries => note.words = vec![count.describe()],
                Subject::Votes | Subject::PreVotes | Subject::Confirmations => {}
            }
        }
        if !note.clients.is_empty() || !note.words.is_empty() {
            notes.push(note);
        }
    }
    notes
}

/// Returns the versions of a count's words. Only beside its own entry may a count leave that entry unnamed.
fn describe_receipts(cluster: &Cluster, count: &Count, index: Index, command: Option<String>) -> Vec<String> {
    let words = count.describe();
    let entry = phrase!("tally.entry", index = index).to_string();
    let mut versions = Vec::new();
    if count.outlook == Outlook::Overruled {
        let verdict = phrase!("tally.overruled", what = command.as_ref().unwrap_or(&entry));
        versions.push(phrase!("log.remark", entry = verdict, words = &words).to_string());
    }
    for name in command.iter().chain([&entry]) {
        versions.push(phrase!("log.remark", entry = name, words = &words).to_string());
    }
    let is_last = log(&cluster.machines[&count.server]).last_index() == index;
    versions.push(if is_last { words } else { entry });
    versions
}

/// Returns the clients whose latest write is in a log. Each has that log's server, and its entry's index if it has had its
/// answer. Under a load there are none, because they would change too fast.
fn list_clients(cluster: &Cluster, pointing: &Pointing) -> Vec<(ServerId, Option<Index>, ClientNote)> {
    let describe = |client: &Client| {
        let call = client.latest().filter(|call| !call.operation.command.reads_only())?;
        let trace = Trace::of(cluster, client.id, call);
        let asked = trace.copies().iter().find(|(server, _)| *server == call.asked);
        let (server, index) = *asked.or(trace.copies().first())?;
        let own = log(&cluster.machines[&server]);
        let reply = Reply::of(call);
        let is_answered = matches!(reply, Reply::Answered(..));
        let is_last = own.last_index() == index;
        if is_answered && !is_last && !pointing.names_client(client.id) {
            return None;
        }
        let words = match reply {
            Reply::Awaited => phrase!("log.client.waits"),
            Reply::Answered(response, _) => {
                phrase!("call.got", answer = shown::cut(&shown::response(response), MAX_ANSWER_LETTERS))
            }
            Reply::NotLeader => phrase!("call.no_leader"),
            Reply::Busy => phrase!("call.busy"),
            Reply::TimedOut(_) => phrase!("call.timed_out"),
            Reply::ServerUnsure => phrase!("call.unknown"),
        };
        let name = pointing.client_name(client.id);
        let mut text = format!("{name} {words}");
        if !is_last {
            let entry = command_label(own, index)
                .unwrap_or_else(|| phrase!("tally.entry", index = index).to_string());
            text = phrase!("log.remark", entry = entry, words = text).to_string();
        }
        let note = ClientNote {
            name,
            text,
            is_dim: pointing.dims_client(client.id),
            is_waiting: call.end.is_none(),
        };
        Some((server, is_answered.then_some(index), note))
    };
    cluster.clients.values().filter(|_| cluster.loads.is_empty()).filter_map(describe).collect()
}
