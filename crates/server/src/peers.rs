//! What a server finds out by asking the others for their status, because Raft doesn't tell it.
//!
//! A server without a leader looks for the others, and learns whether it was removed or another machine has its name.
//! A leader learns when every member can read a newer log format, and begins that.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::time::{sleep, timeout};

use super::client::HttpError;
use super::control::{Control, blocking};
use super::log;
use super::routes::Shared;
use super::status::Status;
use crate::host::Host;
use crate::live::gateway::Failure;
use crate::live::node::Node;
use crate::raft::{Index, Micros, ServerId};
use crate::sim::statement::Statement;
use crate::store::system::LOG_FORMAT;

/// How often a server looks at its own state, and how long it waits after it has asked others.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
const ASK_INTERVAL: Duration = Duration::from_millis(250);
/// How long a change of members waits for the entry with the new server's disk.
const MAX_RECORD_TIME: Duration = Duration::from_secs(5);

/// Where else than at their last addresses the other servers may be.
pub struct Hints {
    /// The address of `--join`.
    pub join: Option<String>,
    /// This server's own address before this start, which another may have taken over.
    pub previous: String,
}

impl Hints {
    pub fn addresses(&self) -> impl Iterator<Item = String> {
        self.join.iter().chain([&self.previous]).filter(|address| !address.is_empty()).cloned()
    }
}

/// Runs as long as the server. `marker` is a file that exists until a new server has been added.
pub async fn watch(shared: Arc<Shared>, hints: Hints, marker: PathBuf) {
    let began = Instant::now();
    let mut has_reached_join =
        hints.join.is_none() || hints.join.as_ref() == Some(&shared.node.call(Status::of).await.address);
    loop {
        let own = |node: &mut Node, uptime| (Status::of(node, uptime), node.is_in_touch(uptime));
        let (status, is_in_touch) = shared.node.call(own).await;
        if status.is_leader() {
            record_disks(&shared, BTreeSet::new()).await;
        }
        if shared.supervisor.is_some() && status.is_member(shared.id) && marker.exists() {
            let _ = std::fs::remove_file(&marker);
        }
        let is_lost = !is_in_touch && status.voters != [shared.id].into();
        if is_lost || !has_reached_join {
            let mut addresses: Vec<String> = hints.join.iter().cloned().collect();
            addresses.extend(status.addresses().into_iter().chain(hints.addresses()).filter(|_| is_lost));
            let (is_joining, answers) = (marker.exists(), ask(&shared, &status, addresses.into_iter()).await);
            // The server of `--join` may know nobody's new address, so it must be told even if there is a leader.
            has_reached_join |= !is_lost && !answers.is_empty();
            for other in answers {
                learn(&shared, other, is_joining).await;
            }
        }
        // The server that is upgraded last lets the new format begin soon.
        let is_new = status.log_format < LOG_FORMAT && began.elapsed() < MAX_RECORD_TIME;
        sleep(if is_new && !is_lost { POLL_INTERVAL } else { ASK_INTERVAL }).await;
    }
}

/// Returns the statuses of the other servers of this cluster that answer at these addresses.
async fn ask(shared: &Shared, own: &Status, addresses: impl Iterator<Item = String>) -> Vec<Status> {
    ask_timed(shared, own, addresses).await.into_iter().map(|(status, _)| status).collect()
}

/// Like [`ask`], with the moment at which each answer arrived.
pub(super) async fn ask_timed(
    shared: &Shared,
    own: &Status,
    addresses: impl Iterator<Item = String>,
) -> Vec<(Status, Instant)> {
    let addresses: BTreeSet<String> = addresses.filter(|address| *address != own.address).collect();
    let client = shared.client.clone();
    let answers = blocking(move || Ok(client.statuses(addresses))).await.unwrap_or_default();
    answers.into_iter().filter(|(status, _)| status.cluster.id == own.cluster.id).collect()
}

async fn learn(shared: &Shared, other: Status, is_joining: bool) {
    let id = shared.id;
    if other.disks.get(&id).is_some_and(|disk| *disk != shared.disk_id) {
        let place = other.contacts.get(&id).map(|it| format!(", at {}", it.address)).unwrap_or_default();
        let why = format!(
            "the cluster already has another machine as {id}{place}, and one name is one disk. This one has never \
             voted or confirmed anything: join with a new name and a new --dir"
        );
        return shared.node.fail(why).await;
    }
    let note = move |node: &mut Node, uptime| {
        let is_current = other.is_leader() && other.commit_index >= node.host().server.configuration_index();
        let was_removed = is_current && !other.changing && !other.is_member(id) && !is_joining;
        if was_removed && !node.is_in_touch(uptime) && node.refusal().is_none() {
            log(format_args!(
                "{id} was removed and is not a member; the statement `add {id}` makes it one again."
            ));
            node.close_gateway(Failure::Removed(id), Micros(0));
        }
        other.contacts.into_iter().for_each(|(id, contact)| node.add_contact(id, contact));
    };
    shared.node.call(note).await;
}

/// Has a leader record the disks of its members and of `new` servers, in the newest format that all of them can read,
/// and waits for that. Format 1 has no such entry.
pub async fn record_disks(shared: &Shared, new: BTreeSet<ServerId>) {
    let (status, is_up_to_date) =
        shared.node.call(|node, uptime| (Status::of(node, uptime), has_applied_own_term(node))).await;
    if !status.is_leader() || new.is_empty() && !is_up_to_date {
        return;
    }
    let mut servers: BTreeSet<ServerId> =
        status.voters.iter().chain(&status.learners).chain(&new).copied().collect();
    servers.retain(|id| status.contacts.contains_key(id));
    let mut format = status.log_format;
    if format < LOG_FORMAT {
        format = format.max(find_common_format(shared, &status, &servers).await);
    }
    if format == status.log_format {
        servers.retain(|id| !status.disks.contains_key(id));
    }
    if format == 1 || servers.is_empty() {
        return;
    }
    let wanted = servers.clone();
    shared.node.call(move |node, uptime| node.record_disks(&wanted, format, uptime)).await;
    let is_over = |now: &Status| {
        let is_applied = now.log_format >= format && servers.iter().all(|id| now.disks.contains_key(id));
        !now.is_leader() || now.term != status.term || is_applied
    };
    let wait = async {
        while !is_over(&shared.node.call(Status::of).await) {
            sleep(POLL_INTERVAL / 4).await;
        }
    };
    let _ = timeout(MAX_RECORD_TIME, wait).await;
}

/// Whether a leader's store has all entries of earlier terms, and so all disks that they record.
fn has_applied_own_term(node: &Node) -> bool {
    let Host { server, store, .. } = node.host();
    server.log.term(Index(store.applied())) == Some(server.current_term)
}

/// Returns the newest format of the log that all these servers can read. One that doesn't answer counts as reading 1.
async fn find_common_format(shared: &Shared, own: &Status, servers: &BTreeSet<ServerId>) -> u8 {
    let others = || servers.iter().filter(|id| **id != own.server).map(|id| (*id, &own.contacts[id]));
    let answers = ask(shared, own, others().map(|(_, contact)| contact.address.clone())).await;
    let formats = others().map(|(id, contact)| {
        let is_its = |it: &&Status| {
            it.server == id && it.contacts.get(&id).is_some_and(|own| own.disk_id == contact.disk_id)
        };
        answers.iter().find(is_its).map_or(1, |it| it.max_log_format.max(1))
    });
    formats.fold(LOG_FORMAT, u8::min)
}

/// Makes a new server a voter, however long that takes.
pub(crate) async fn ask_to_be_added(shared: Arc<Shared>, marker: PathBuf) {
    let (id, disk, mut last_error) = (shared.id, shared.disk_id, None);
    loop {
        let (client, status) = (shared.client.clone(), shared.node.call(Status::of).await);
        let added = blocking(move || {
            let mut control = Control::new(&client, status.cluster.id, status.addresses(), None);
            let is_ours = |control: &Control| match control.leader()?.contacts.get(&id) {
                Some(contact) if contact.disk_id != disk => Err(HttpError::refused(format!(
                    "another machine, at {}, has asked for this name too",
                    contact.address
                ))),
                Some(_) | None => Ok(()),
            };
            is_ours(&control)?;
            match control.leader()? {
                leader if leader.voters.contains(&id) => return Ok(!leader.changing),
                leader if leader.learners.contains(&id) => {
                    control.run(&Statement::Promote { server: id, at: None })
                }
                _ => control.run(&Statement::Add { server: id, learner: false, at: None }),
            }?;
            is_ours(&control).map(|()| true)
        });
        match added.await {
            // A leader that has lost this name's address may mean another machine, so the log must have arrived here.
            Ok(true) if shared.node.call(Status::of).await.is_member(id) => break,
            Ok(_) => {}
            Err(error) if last_error.replace(error.clone()).as_ref() == Some(&error) => {}
            Err(error) => log(format_args!("{id} waits to be added: {}", error.1)),
        }
        sleep(ASK_INTERVAL).await;
    }
    let _ = std::fs::remove_file(marker);
    log(format_args!("{id} has joined the cluster as a voter."));
}
