//! Gets a server from a folder to a running node: it joins a cluster, or reads its disk and its journal.

use std::collections::{BTreeSet, VecDeque};
use std::fs::File;
use std::hash::{BuildHasher, RandomState};
use std::thread;
use std::time::{Duration, Instant};

use super::access::is_loopback;
use super::calendar::{Reading, ReadingFile};
use super::client::Client;
use super::journal_files::JournalFolder;
use super::peers::Hints;
use super::server::ServerOptions;
use super::status::{Status, unix_time};
use super::storage::{Folder, Identity, Storage, creation_failed, damage_message, write_failed};
use super::terminal::quote;
use super::{log, outage, private};
use crate::live::codec::{self, BlockError};
use crate::live::frame::Contact;
use crate::live::journal::{Checkpoint, Record, Segment};
use crate::live::node::{MAX_REPLAYED_OUTAGE, Node};
use crate::raft::configuration::Configuration;
use crate::raft::server::Durable;
use crate::raft::{Micros, Time};
use crate::sim::saved::ServerState;
use crate::store::Store;

/// Calendars that differ by more seconds than this get a warning.
const MAX_CALENDAR_DIFFERENCE: u64 = 60;

/// Returns a new id for a cluster or a disk. It has 53 bits, so that it is exact in JSON.
pub(super) fn random_id() -> u64 {
    RandomState::new().hash_one(Instant::now()) >> 11
}

/// A server that is ready to run.
pub(super) struct Started {
    pub storage: Storage,
    pub node: Node,
    /// The moment at which the node's uptime was zero.
    pub started: Instant,
    /// The reading that its folder had before this start.
    pub earlier_reading: Option<Reading>,
    pub reading_file: ReadingFile,
    pub hints: Hints,
}

/// Fails if a server has neither data nor a cluster to join. It changes nothing, so call it before the folder is created.
pub(super) fn check_has_cluster(options: &ServerOptions) -> Result<(), String> {
    if options.join.is_some() || Folder::is_used(&options.folder) {
        return Ok(());
    }
    let (id, folder) = (options.id, quote(&options.folder));
    let whole_path = std::path::absolute(&options.folder).unwrap_or_else(|_| options.folder.clone());
    let settings: String = options.settings.split_whitespace().map(|it| format!(" --set {it}")).collect();
    Err(format!(
        "{} holds no server. If {id} has run before, name its folder with --dir; if that is lost, `remove {id}` and \
         join with a new name. Otherwise:\n  \
         to join a cluster, add --join HOST:PORT\n  \
         to go on from a backup, first run `raftarium restore FILE --name {id} --dir {folder}`\n  \
         to found a new cluster, first run `raftarium init --name {id} --dir {folder}{settings}`",
        whole_path.display()
    ))
}

/// Opens the disk, after creating it if the server is joining, counts this start, and starts the node.
pub(super) fn start(
    options: &ServerOptions,
    folder: &Folder,
    address: &str,
    client: &Client,
) -> Result<Started, String> {
    if !folder.has_disk() {
        let Some(join) = options.join.as_ref().filter(|_| !Folder::is_used(&folder.path)) else {
            let why = "disk.redb is missing, although a server has run here";
            return Err(damage_message(&Folder::disk_file(&folder.path), why));
        };
        create_joining_disk(options, folder, address, &wait_for(client, join)?)?;
    }
    let mut storage = Storage::open(folder)?;
    let Identity { cluster, server, mut contacts } = storage.identity.clone();
    if server != options.id {
        return Err(format!(
            "{} holds {server}, not {}; choose another --dir",
            folder.path.display(),
            options.id
        ));
    }
    cluster.check_unchanged(&options.settings)?;
    match options.join.as_ref().map(|address| client.status(address)) {
        Some(Ok(status)) => check_join(&storage.identity, folder, &status)?,
        Some(Err(error)) if !error.0.is_server_error() => {
            log(format_args!("--join is of no use yet: {}", error.1))
        }
        Some(Err(_)) | None => {}
    }
    if lacks_confirmed_writes(&storage, folder) {
        return Err(damage_message(
            &Folder::disk_file(&folder.path),
            "it lacks writes that it had confirmed",
        ));
    }
    let last = repair(&own_journal(&storage, folder), storage.written)?;

    let hints = Hints { join: options.join.clone(), previous: contacts[&server].address.clone() };
    let addresses = contacts.values().map(|contact| contact.address.clone()).chain(hints.addresses());
    let mut peers = client
        .statuses(addresses.filter(|other| other != address && !other.is_empty()).collect::<BTreeSet<_>>());
    // The others may know of a copy at an address that this folder has never had.
    let elsewhere = peers.iter().filter_map(|(peer, _)| Some(peer.contacts.get(&server)?.address.clone()));
    let elsewhere: BTreeSet<_> =
        elsewhere.filter(|other| other != address && *other != hints.previous).collect();
    peers.extend(client.statuses(elsewhere));
    peers.retain(|(status, _)| status.cluster.id == cluster.id);
    peers.iter().try_for_each(|(peer, _)| check_not_a_copy(&storage, folder, peer))?;

    let own = contacts.entry(server).or_default();
    (own.starts, own.address, own.folder) =
        (own.starts + 1, address.into(), folder.path.to_string_lossy().into());
    storage.write(Vec::new(), Some(contacts))?;
    let mut reading_file = ReadingFile::load(&folder.path);
    let earlier_reading = reading_file.reading();
    let is_time_known = peers.iter().any(|(peer, _)| peer.claimed_time.is_none());
    let (_, configuration) = storage.disk.log.configuration_at(storage.disk.log.last_index());
    let is_lone_voter = configuration.all_voters() == [server].into();
    // A server that knows the time outranks any calendar, and only a lone voter is a majority by itself.
    let trusted = earlier_reading.filter(|_| is_lone_voter && !is_time_known);
    let (mut node, started) = start_node(&storage, last, peers, trusted, options.clock_ahead)?;
    if is_time_known || is_lone_voter {
        reading_file.replace(Reading::take(node.time(Micros(started.elapsed().as_micros() as u64))));
    } else {
        node.await_time();
    }
    Ok(Started { storage, node, started, earlier_reading, reading_file, hints })
}

/// Fails if `--join` names another cluster, unless this server's own cluster needs it.
fn check_join(
    Identity { cluster, server, contacts }: &Identity,
    folder: &Folder,
    other: &Status,
) -> Result<(), String> {
    let mismatch = format!("{} belongs to another cluster than {}", folder.path.display(), other.address);
    if other.cluster.id != cluster.id {
        if contacts.len() == 1 {
            return Err(format!(
                "{mismatch}. Leave --join out to serve its data, or choose a new --dir to join"
            ));
        }
        // The other server may have lost its folder.
        log(format_args!("{mismatch}, so {server} ignores --join and stays in its own cluster."));
    }
    Ok(())
}

/// Fails if another server shows that this folder is a copy of one that runs or has run since.
fn check_not_a_copy(
    Storage { identity, disk, .. }: &Storage,
    folder: &Folder,
    peer: &Status,
) -> Result<(), String> {
    let (id, own) = (identity.server, &identity.contacts[&identity.server]);
    let Some(known) = peer.contacts.get(&id).filter(|known| known.disk_id == own.disk_id) else {
        return Ok(());
    };
    let has_confirmed_more = peer.term >= disk.current_term
        && peer.match_indexes.get(&id).is_some_and(|index| *index > disk.log.last_index());
    let why = if peer.server == id {
        format!("{id} runs already at {}", peer.address)
    } else if known.starts > own.starts {
        format!("{id} has been started since, from {}", known.folder)
    } else if has_confirmed_more {
        format!("{id} has confirmed entries that it lacks")
    } else {
        return Ok(());
    };
    Err(format!(
        "{} is a copy of {id}'s folder, or an old state of it: {why}. A server that has forgotten a promise must not run. \
         If the real folder is lost, `remove {id}` and join with a new name and a new --dir",
        folder.path.display()
    ))
}

/// Creates the disk of a server that joins the cluster of which `member` is the status.
fn create_joining_disk(
    options: &ServerOptions,
    folder: &Folder,
    address: &str,
    member: &Status,
) -> Result<(), String> {
    let id = options.id;
    if member.contacts.contains_key(&id) || member.disks.contains_key(&id) {
        return Err(format!(
            "the cluster already has or had a server {id}. Start it with its own --dir; or, if that is lost, \
             `remove {id}` and join with a new name, because {id} may have voted"
        ));
    }
    if is_loopback(address) && !is_loopback(&member.address) {
        return Err(format!("other machines can't reach {address}; choose an address with --listen"));
    }
    member.cluster.check_unchanged(&options.settings)?;
    private::create_file(&folder.joining_marker()).map_err(|error| creation_failed(&folder.path, error))?;
    let mut contacts = member.contacts.clone();
    contacts.insert(id, Contact { disk_id: random_id(), ..Contact::default() });
    let identity = Identity { cluster: member.cluster.clone(), server: id, contacts };
    folder.create_disk(&identity, Durable::new(Configuration::default()))
}

/// Waits for the server that a new one is to join, which may be starting too.
fn wait_for(client: &Client, address: &str) -> Result<Status, String> {
    let (began, mut has_complained) = (Instant::now(), false);
    loop {
        match client.status(address) {
            Err(error) if error.0.is_server_error() => {
                if began.elapsed() > Duration::from_secs(1) && !std::mem::replace(&mut has_complained, true) {
                    log(format_args!("This server can't join yet, and keeps trying: {}", error.1));
                }
                thread::sleep(Duration::from_millis(100));
            }
            result => return result.map_err(|error| format!("can't join: {}", error.1)),
        }
    }
}

/// Starts the node with the time, the epoch and the faults of the other servers. Also returns when it started.
///
/// The time never goes back behind any that is known. With a `reading`, it also includes the outage since.
fn start_node(
    storage: &Storage,
    own: Option<(Segment, usize)>,
    peers: Vec<(Status, Instant)>,
    reading: Option<Reading>,
    ahead: Micros,
) -> Result<(Node, Instant), String> {
    let Identity { cluster, server, contacts } = storage.identity.clone();
    let journal = JournalFolder::of(&contacts[&server]);
    peers.first().into_iter().for_each(|(peer, _)| compare_calendars(peer));
    // If no server runs, time goes on from the last moment that is known here.
    let journals =
        contacts.values().filter(|_| peers.is_empty()).filter_map(|it| last_segment(&JournalFolder::of(it)));
    let position = |segment: &Segment| (segment.end(), segment.checkpoint.epoch);
    let mut known: Vec<(Time, Time)> = journals.map(|segment| position(&segment)).collect();
    known.extend(own.iter().map(|(segment, _)| position(segment)));
    known.extend(journal.epochs().last().map(|epoch| (*epoch, *epoch)));
    known.push((log_time(&storage.disk), Time(0)));

    let started = Instant::now();
    known.extend(
        peers.iter().map(|(peer, at)| (peer.time + Micros((started - *at).as_micros() as u64), peer.epoch)),
    );
    let (time, epoch) =
        known.into_iter().fold((Time(0), Time(0)), |max, it| (max.0.max(it.0), max.1.max(it.1)));
    let outage = outage::claim(time, reading) - time;
    let at = time + outage + ahead + Micros(1);
    // No replay can cross a gap in the journal, so a gap begins a new epoch.
    let has_gap = own.is_none() && (storage.written > 0 || !journal.epochs().is_empty());
    let epoch = if has_gap || outage > MAX_REPLAYED_OUTAGE { at } else { epoch };
    let segment_bytes = own.filter(|(segment, _)| segment.checkpoint.epoch == epoch).map(|(_, bytes)| bytes);
    let faults = peers.into_iter().map(|(peer, _)| peer.faults).max().unwrap_or_default();
    let state = ServerState { disk: storage.disk.clone(), pending: VecDeque::new(), process: None };
    let checkpoint = Checkpoint { cluster, server, epoch, at, written: storage.written, faults, state };
    Ok((Node::start(checkpoint, contacts, segment_bytes)?, started))
}

/// Whether the journal, as far as it is readable, knows of more finished writes than the disk has.
pub(super) fn lacks_confirmed_writes(storage: &Storage, folder: &Folder) -> bool {
    last_segment(&own_journal(storage, folder)).is_some_and(|segment| segment.written() > storage.written)
}

/// Returns what a stopped server's clock would show if it had run on, as far as its folder has a record of that.
pub(super) fn time_now(storage: &Storage, folder: &Folder) -> Time {
    let stopped_at = last_segment(&own_journal(storage, folder)).map(|segment| segment.end());
    let by_calendar = Reading::load(&folder.path).map(Reading::time_now);
    log_time(&storage.disk).max(stopped_at.max(by_calendar).unwrap_or_default())
}

/// Returns a disk's journal, also if its folder has moved.
fn own_journal(storage: &Storage, folder: &Folder) -> JournalFolder {
    let own = storage.identity.contacts[&storage.identity.server].clone();
    JournalFolder::of(&Contact { folder: folder.path.to_string_lossy().into(), ..own })
}

fn last_segment(journal: &JournalFolder) -> Option<Segment> {
    Segment::decode(&mut &journal.read(*journal.epochs().last()?, 0, usize::MAX).ok()?[..]).ok()
}

/// Cuts off a block that a crash left unfinished: nobody has seen what came of it. Returns the last segment and the
/// size of its records, or `None` if there is none to continue.
fn repair(journal: &JournalFolder, written: u64) -> Result<Option<(Segment, usize)>, String> {
    let Some(epoch) = journal.epochs().pop() else { return Ok(None) };
    let file = journal.file(epoch);
    let bytes = journal
        .read(epoch, 0, usize::MAX)
        .map_err(|error| format!("{} can't be read: {error}", file.display()))?;
    let mut rest = &bytes[..];
    match (Segment::decode(&mut rest), codec::decode::<Vec<Record>>(&mut rest)) {
        (Ok(segment), Err(BlockError::Incomplete)) if written <= writes_begun(&segment)? => {
            let intact = (bytes.len() - rest.len()) as u64;
            if !rest.is_empty() {
                let cut = File::options().write(true).open(&file).and_then(|file| file.set_len(intact));
                cut.map_err(|error| write_failed(&file, error))?;
            }
            let size = (intact as usize).saturating_sub(codec::block_size(&bytes).unwrap_or(0));
            Ok(Some((segment, size)))
        }
        _ => {
            log(format_args!(
                "The journal {} is damaged or lost its end. No data is lost, but the replay begins again.",
                file.display()
            ));
            Ok(None)
        }
    }
}

/// Returns the number of writes that a journal knows of. A disk can have more only if the journal lost its end.
fn writes_begun(Segment { checkpoint, records }: &Segment) -> Result<u64, String> {
    let (mut server, settings) = (checkpoint.clone(), checkpoint.cluster.parse_settings()?);
    records.iter().for_each(|record| drop(server.step(record, &settings)));
    Ok(server.written + server.state.pending.len() as u64)
}

/// Returns the latest time that a disk holds.
fn log_time(disk: &Durable) -> Time {
    let of_snapshot = || Some(Time(Store::from_snapshot(&disk.snapshot.as_ref()?.data).ok()?.clock()));
    disk.log.get(disk.log.last_index()).map(|entry| entry.stamp).or_else(of_snapshot).unwrap_or_default()
}

fn compare_calendars(peer: &Status) {
    calendar_warning(unix_time(), peer.unix_time, &peer.server.to_string()).into_iter().for_each(log);
}

fn calendar_warning(own: u64, other: u64, name: &str) -> Option<String> {
    let amount = match own.abs_diff(other) {
        ..=MAX_CALENDAR_DIFFERENCE => return None,
        seconds if seconds < 2 * 86_400 => format!("{seconds} seconds"),
        seconds => format!("{} days", (seconds + 43_200) / 86_400),
    };
    let direction = if own > other { "ahead of" } else { "behind" };
    Some(format!(
        "This machine's clock is {amount} {direction} that of {name}. The cluster keeps its own time, and counts \
         an outage only as far as a majority of the voters confirms it."
    ))
}

#[cfg(test)]
mod tests {
    use super::calendar_warning;

    #[test]
    fn a_wrong_calendar_is_reported_with_its_direction() {
        assert_eq!(calendar_warning(1020, 1000, "S1"), None);
        assert!(calendar_warning(365 * 86_400, 1, "S1").unwrap().contains("365 days ahead of that of S1"));
        assert!(calendar_warning(0, 90, "S2").unwrap().contains("90 seconds behind that of S2"));
    }
}
