//! The three ways to prepare the first server of a new cluster: empty, from a backup, or from a surviving disk.
//!
//! A server never founds a cluster by starting. It can't tell a new folder from a lost or mistyped one, and a second
//! cluster at the same address would grant the same locks again.
//!
//! The new cluster has a new id, so servers of an old one can never disturb it.

use std::path::{Component, Path, PathBuf};
use std::sync::Arc;

use super::backup::{self, Backup, describe, inheritance};
use super::calendar::{READING_FILE, Reading};
use super::log;
use super::startup::{lacks_confirmed_writes, random_id, time_now};
use super::storage::{Folder, Identity, Storage, creation_failed};
use crate::host::store_at;
use crate::live::frame::Contact;
use crate::live::settings::ClusterInfo;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Log, Prefix};
use crate::raft::server::{Durable, Snapshot};
use crate::raft::{Index, ServerId, Term, Time};
use crate::store::Store;
use crate::store::system::SystemCommand;

/// Makes an empty folder the only server of a new cluster without data.
///
/// # Errors
/// If a setting is invalid, or the folder holds a server.
pub fn init(id: ServerId, folder: &Path, settings: &str) -> Result<(), String> {
    let cluster = ClusterInfo::new(random_id(), settings)?;
    lock_empty(folder)?.create_disk(&new_identity(cluster, id), Durable::new(only_voter(id)))
}

/// Makes an empty folder the only server of a new cluster with the data of a backup. Returns what it holds.
///
/// # Errors
/// If the backup is damaged, a setting is invalid, or the folder holds a server.
pub fn restore(file: &Path, id: ServerId, folder: &Path, settings: &str) -> Result<String, String> {
    let Backup { mut cluster, store, reading } = backup::read(file)?;
    cluster.settings = format!("{} {settings}", cluster.settings);
    cluster.parse_settings()?;
    let folder = lock_empty(folder)?;
    let now = Time(store.clock()).max(reading.map(Reading::time_now).unwrap_or_default());
    create_cluster(&folder, id, cluster, &store, Reading::take(now))
}

/// Does the same with the disk of a stopped server, which it leaves as it is. Also returns the server's name.
///
/// Its whole log is applied, because an entry may have been committed without its knowing.
///
/// # Errors
/// If the old folder holds no readable disk or is in use, or the new one holds a server.
pub fn recover(old: &Path, new: &Path) -> Result<(ServerId, String), String> {
    if !Folder::disk_file(old).exists() {
        return Err(format!("{} holds no server", old.display()));
    }
    let folder = Folder::lock_to_read(old)?;
    if resolve(new).starts_with(&folder.path) {
        return Err(format!("{} is to stay as it is; choose a --dir outside it", old.display()));
    }
    let new = lock_empty(new)?;
    let scratch = tempfile::tempdir_in(&new.path).map_err(|error| creation_failed(&new.path, error))?;
    let storage = Storage::open_copy(&folder, scratch.path())?;
    if lacks_confirmed_writes(&storage, &folder) {
        log(format_args!(
            "Warning: {} lacks writes that it had confirmed. Another survivor may have them.",
            old.display()
        ));
    }
    let now = Reading::take(time_now(&storage, &folder));
    let Storage { identity, disk, .. } = storage;
    let store = store_at(&disk, disk.log.last_index()).ok_or("the snapshot can't be read")?;
    let contents = create_cluster(&new, identity.server, identity.cluster, &store, now)?;
    Ok((
        identity.server,
        format!(
            "{contents}; its log ended at index {} of term {}",
            disk.log.last_index(),
            disk.log.last_term()
        ),
    ))
}

/// Returns the canonical form of a path whose folders need not exist yet.
fn resolve(path: &Path) -> PathBuf {
    std::path::absolute(path).unwrap_or_default().components().fold(PathBuf::new(), |mut path, part| {
        if part == Component::ParentDir {
            path.pop();
        } else {
            path.push(part);
        }
        path.canonicalize().unwrap_or(path)
    })
}

fn lock_empty(folder: &Path) -> Result<Folder, String> {
    let folder = Folder::lock(folder)?;
    if Folder::is_used(&folder.path) {
        return Err(format!("{} holds a server already; choose an empty --dir", folder.path.display()));
    }
    Ok(folder)
}

/// Writes the disk of a new cluster that continues an old one at the time `now`. Returns what it holds.
fn create_cluster(
    folder: &Folder,
    id: ServerId,
    old: ClusterInfo,
    store: &Store,
    now: Reading,
) -> Result<String, String> {
    let identity = new_identity(ClusterInfo { id: random_id(), ..old }, id);
    let mut store = inheritance(store, now.time);
    // This begins the newest log format at once. In format 1, a local read before the first election could return an expired key.
    store.serve_system(SystemCommand::BeginFormat3([(id.0, identity.contacts[&id].disk_id)].into()));
    // A snapshot must cover at least one entry.
    store.apply_nothing(store.applied() + 1, 0);
    let configuration = Arc::new(only_voter(id));
    let prefix = Prefix { index: Index(store.applied()), term: Term(1), configuration };
    let snapshot = Some(Arc::new(Snapshot { prefix: prefix.clone(), data: store.to_snapshot().into() }));
    let disk = Durable { current_term: Term(1), voted_for: None, log: Log::after(prefix), snapshot };
    now.store(&folder.path).map_err(|error| creation_failed(&folder.path.join(READING_FILE), error))?;
    folder.create_disk(&identity, disk)?;
    Ok(describe(&store))
}

fn new_identity(cluster: ClusterInfo, server: ServerId) -> Identity {
    let contacts = [(server, Contact { disk_id: random_id(), ..Contact::default() })].into();
    Identity { cluster, server, contacts }
}

fn only_voter(id: ServerId) -> Configuration {
    Configuration { voters: [id].into(), ..Configuration::default() }
}
