//! A server's folder: its lock, and its disk in redb.
//!
//! The disk is a list of records, each with a series of writes. A snapshot replaces them all with one record, which
//! keeps the file bounded. The newest writes are only in the [write-ahead log](super::write_ahead).
//!
//! redb rounds a value up to a power of two, and writes a large one twice. So once the log has format 2, a large record
//! is kept in parts. Its row then has version 2 and only gives their number, and an older program names that version.

use std::cell::Cell;
use std::fmt::Display;
use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};
use std::sync::Once;
use std::time::Duration;
use std::{io, panic, thread};

use redb::{Database, ReadTransaction, ReadableDatabase, ReadableTable, TableDefinition};
use serde::{Deserialize, Serialize};

use super::calendar::READING_FILE;
use super::journal_files::JournalFolder;
use super::rename::rename;
use super::write_ahead::WriteAheadLog;
use super::{log, private};
use crate::live::codec;
use crate::live::frame::Contacts;
use crate::live::settings::ClusterInfo;
use crate::raft::ServerId;
use crate::raft::server::{Durable, Write};
use crate::store::snapshot;

/// The format of the disk, stored as the version of its identity. Format 1 has no write-ahead log.
const FORMAT: u8 = 2;
const DISK_FILE: &str = "disk.redb";
const LOG_FILE: &str = "disk.wal";
const DRAFT_FILE: &str = "disk.new";
const LOCK_FILE: &str = "lock";
const REPEAT: &str = "mend this and run the same command again";
const IDENTITY: TableDefinition<(), &[u8]> = TableDefinition::new("identity");
/// The key is the number of writes up to and including the record.
const RECORDS: TableDefinition<u64, &[u8]> = TableDefinition::new("records");
/// The key is that of the record, and the part's position.
const PARTS: TableDefinition<(u64, u64), &[u8]> = TableDefinition::new("parts");
const PARTS_VERSION: u8 = 2;
/// A part and its key just fit into one of redb's pages.
const PART_BYTES: usize = (64 << 10) - 64;
/// The disk is only read at the start, so it needs little cache.
const CACHE_BYTES: usize = 4 << 20;
/// Readers of the journal hold the lock for an instant, so a server tries this often to get it.
const MAX_LOCK_ATTEMPTS: u32 = 50;

type Fallible<T> = Result<T, Box<dyn std::error::Error>>;

/// Whose disk this is.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Identity {
    pub cluster: ClusterInfo,
    pub server: ServerId,
    /// Includes the server itself.
    pub contacts: Contacts,
}

#[derive(Serialize, Deserialize)]
enum DiskRecord {
    /// The complete durable state.
    Whole(Durable),
    Writes(Vec<Write>),
}

/// A folder that this process has locked.
#[derive(Debug)]
pub struct Folder {
    pub path: PathBuf,
    /// `None` if it is only read and has no lock file.
    _lock: Option<File>,
}

impl Folder {
    /// Locks a folder, after creating it if necessary, and makes the data in it private.
    pub fn lock(path: &Path) -> Result<Folder, String> {
        let failed = |error| format!("the folder {} can't be written to: {error}; {REPEAT}", path.display());
        private::create_folder(path).map_err(failed)?;
        let lock = private::create_file(&path.join(LOCK_FILE)).map_err(failed)?;
        for _ in 0..MAX_LOCK_ATTEMPTS {
            match lock.try_lock() {
                Ok(()) => {
                    restrict_files(path);
                    return Ok(Folder { path: path.canonicalize().map_err(failed)?, _lock: Some(lock) });
                }
                Err(TryLockError::WouldBlock) => thread::sleep(Duration::from_millis(10)),
                Err(TryLockError::Error(error)) => return Err(failed(error)),
            }
        }
        Err(format!(
            "the folder {} is in use by another server; stop it or choose another --dir",
            path.display()
        ))
    }

    /// Keeps servers out of a folder without changing it.
    pub(crate) fn lock_to_read(path: &Path) -> Result<Folder, String> {
        let lock = File::open(path.join(LOCK_FILE)).ok();
        if lock.as_ref().is_some_and(|lock| matches!(lock.try_lock_shared(), Err(TryLockError::WouldBlock))) {
            return Err(format!("the folder {} is in use by a server; stop it first", path.display()));
        }
        let path =
            path.canonicalize().map_err(|error| format!("{} can't be read: {error}", path.display()))?;
        Ok(Folder { path, _lock: lock })
    }

    /// Whether a process holds the lock on a folder.
    pub fn is_locked(path: &Path) -> bool {
        File::open(path.join(LOCK_FILE)).is_ok_and(|lock| lock.try_lock_shared().is_err())
    }

    /// Returns the path of the disk in a folder.
    pub(crate) fn disk_file(path: &Path) -> PathBuf {
        path.join(DISK_FILE)
    }

    /// Returns the path of a file that exists from a server's `--join` until it has been added.
    pub(crate) fn joining_marker(&self) -> PathBuf {
        self.path.join("joining")
    }

    /// Whether a folder holds a server or what is left of one. A folder that can't be read may hold one.
    pub fn is_used(path: &Path) -> bool {
        Folder::disk_file(path).try_exists().unwrap_or(true) || !JournalFolder::all_in(path).is_empty()
    }

    pub(crate) fn has_disk(&self) -> bool {
        Folder::disk_file(&self.path).exists()
    }

    /// Writes a new disk. It appears at once and whole, or not at all, so the caller's command can be repeated.
    pub(crate) fn create_disk(&self, identity: &Identity, disk: Durable) -> Result<(), String> {
        let (draft, file) = (self.path.join(DRAFT_FILE), Folder::disk_file(&self.path));
        let create = || -> Fallible<()> {
            create_log(&file)?;
            private::create_file(&draft)?;
            let database = Database::create(&draft)?;
            commit(&database, Some(identity), Some((0, DiskRecord::Whole(disk))), false)?;
            database.close()?;
            rename(&draft, &file)?;
            Ok(sync_folders(&file).inspect_err(|_| _ = fs::remove_file(&file))?)
        };
        create().map_err(|error| {
            // It may be what fills the disk.
            let _ = fs::remove_file(&draft);
            creation_failed(&file, error)
        })
    }
}

/// Makes a server's files private. An earlier release or a copy may have left them readable.
///
/// The folder itself stays as it is, because it may hold other things.
fn restrict_files(folder: &Path) {
    let mut paths =
        Vec::from([DISK_FILE, LOG_FILE, DRAFT_FILE, LOCK_FILE, READING_FILE].map(|name| folder.join(name)));
    for journal in JournalFolder::all_in(folder) {
        paths.extend(journal.all_files());
        paths.push(journal.0);
    }
    for path in paths.iter().filter(|path| path.exists()) {
        // Some file systems have no rights, and a server must still start on them.
        if let Err(error) = private::restrict(path) {
            log(format_args!("Other users may read {}, and that can't be changed: {error}", path.display()));
        }
    }
}

/// An open disk and its contents.
pub struct Storage {
    pub identity: Identity,
    pub disk: Durable,
    /// The number of writes ever finished.
    pub written: u64,
    file: PathBuf,
    database: Database,
    /// `None` for a disk of format 1, until its next write.
    log: Option<WriteAheadLog>,
    /// The writes that redb doesn't have yet.
    recent: Vec<Write>,
}

/// Catches a panic without printing it. The panics of other threads are still printed.
fn catch_quietly<T>(work: impl FnOnce() -> T + panic::UnwindSafe) -> thread::Result<T> {
    thread_local!(static IS_QUIET: Cell<bool> = const { Cell::new(false) });
    static INSTALL_HOOK: Once = Once::new();
    INSTALL_HOOK.call_once(|| {
        let print = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            if !IS_QUIET.get() {
                print(info);
            }
        }));
    });
    IS_QUIET.set(true);
    let result = panic::catch_unwind(work);
    IS_QUIET.set(false);
    result
}

impl Storage {
    /// Reads the disk in a folder.
    pub fn open(folder: &Folder) -> Result<Storage, String> {
        let file = Folder::disk_file(&folder.path);
        File::options().write(true).open(&file).map_err(|error| write_failed(&file, error))?;
        // redb panics on some kinds of damage.
        let (mut storage, format) = catch_quietly(|| Storage::read(&file))
            .unwrap_or_else(|_| Err("its structure is broken".into()))
            .map_err(|error| match error.downcast_ref() {
                Some(redb::DatabaseError::Storage(redb::StorageError::Io(io)))
                    if io.raw_os_error().is_some() =>
                {
                    write_failed(&file, io)
                }
                _ if matches!(error.downcast_ref(), Some(codec::BlockError::Version(_))) => {
                    format!("{} can't be read: {error}. Use the release that wrote it", file.display())
                }
                _ => damage_message(&file, format_args!("{DISK_FILE}: {error}")),
            })?;
        if format == FORMAT {
            storage.read_log()?;
        }
        Ok(storage)
    }

    /// Reads a disk without changing it. Opening a disk repairs it, so this opens a copy that it makes in `scratch`.
    pub(crate) fn open_copy(folder: &Folder, scratch: &Path) -> Result<Storage, String> {
        let copy = Folder::lock(scratch)?;
        // `open` reports a missing file.
        for name in [DISK_FILE, LOG_FILE].into_iter().filter(|name| folder.path.join(name).exists()) {
            let (from, to) = (folder.path.join(name), copy.path.join(name));
            // `fs::copy` would keep the permissions of a read-only file.
            let copied =
                File::open(&from).and_then(|mut from| io::copy(&mut from, &mut private::create_file(&to)?));
            copied.map_err(|error| format!("{} can't be copied: {error}; {REPEAT}", from.display()))?;
        }
        let (copy_name, name) = (copy.path.to_string_lossy(), folder.path.to_string_lossy());
        Storage::open(&copy).map_err(|why| why.replace(&*copy_name, &name))
    }

    /// Returns what redb holds, and the disk's format.
    fn read(file: &Path) -> Fallible<(Storage, u8)> {
        let database =
            Database::builder().set_cache_size(CACHE_BYTES).set_check_integrity_on_open(true).open(file)?;
        let transaction = database.begin_read()?;
        let block = transaction.open_table(IDENTITY)?.get(())?.ok_or("it names no server")?.value().to_vec();
        let format = if block.starts_with(&[1]) { 1 } else { FORMAT };
        let identity = codec::decode_version(format, &mut &block[..])?;
        let (mut disk, mut written) = (None, 0);
        for row in transaction.open_table(RECORDS)?.iter()? {
            let (count, bytes) = row?;
            match (decode_record(&transaction, count.value(), bytes.value())?, &mut disk) {
                (DiskRecord::Whole(whole), _) => disk = Some(whole),
                (DiskRecord::Writes(writes), Some(disk))
                    if written + writes.len() as u64 == count.value() =>
                {
                    writes.iter().for_each(|write| disk.write(write));
                }
                (DiskRecord::Writes(_), _) => return Err("a record is missing".into()),
            }
            written = count.value();
        }
        drop(transaction);
        let (disk, file) = (disk.ok_or("it has no records")?, file.into());
        Ok((Storage { identity, disk, written, file, database, log: None, recent: Vec::new() }, format))
    }

    fn read_log(&mut self) -> Result<(), String> {
        let path = self.file.with_file_name(LOG_FILE);
        let (log, writes) = WriteAheadLog::open(&path, self.written).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound | io::ErrorKind::Other => {
                damage_message(&self.file, format_args!("{LOG_FILE}: {error}"))
            }
            _ => write_failed(&path, error),
        })?;
        self.log = Some(log);
        self.apply(writes);
        Ok(())
    }

    /// Makes writes durable, and new contacts if there are any, with one sync for all.
    pub fn write(&mut self, writes: Vec<Write>, contacts: Option<Contacts>) -> Result<(), String> {
        let is_logged = match &mut self.log {
            Some(log) if contacts.is_none() && !has_snapshot(&writes) => log
                .append(self.written, &writes)
                .map_err(|error| write_failed(&self.file.with_file_name(LOG_FILE), error))?,
            Some(_) | None => false,
        };
        self.apply(writes);
        if !is_logged {
            self.commit_recent(contacts).map_err(|error| write_failed(&self.file, error))?;
        }
        Ok(())
    }

    fn apply(&mut self, writes: Vec<Write>) {
        writes.iter().for_each(|write| self.disk.write(write));
        self.written += writes.len() as u64;
        self.recent.extend(writes);
    }

    /// Moves the recent writes into redb. This also upgrades a disk of format 1.
    fn commit_recent(&mut self, contacts: Option<Contacts>) -> Fallible<()> {
        let changes_identity = contacts.is_some() || self.log.is_none();
        if let Some(contacts) = contacts {
            self.identity.contacts = contacts;
        }
        let log = match &mut self.log {
            Some(log) => log,
            None => self.log.insert(create_log(&self.file)?),
        };
        log.repair()?;
        let record = match std::mem::take(&mut self.recent) {
            writes if writes.is_empty() => None,
            writes if has_snapshot(&writes) => Some((self.written, DiskRecord::Whole(self.disk.clone()))),
            writes => Some((self.written, DiskRecord::Writes(writes))),
        };
        let may_split =
            self.disk.snapshot.as_ref().is_some_and(|it| snapshot::log_format(&it.data) >= Some(2));
        commit(&self.database, changes_identity.then_some(&self.identity), record, may_split)?;
        log.clear();
        Ok(())
    }
}

fn has_snapshot(writes: &[Write]) -> bool {
    writes.iter().any(|write| write.snapshot.is_some())
}

fn create_log(disk_file: &Path) -> io::Result<WriteAheadLog> {
    let log = WriteAheadLog::create(&disk_file.with_file_name(LOG_FILE))?;
    sync_folders(disk_file).map(|()| log)
}

/// Makes the names of a new file and of the folders above it durable, because any of them may be new.
///
/// Windows can't open a folder, so there it does nothing.
pub(crate) fn sync_folders(file: &Path) -> io::Result<()> {
    sync_folders_with(file, |folder| File::open(folder).map_or(Ok(()), |folder| folder.sync_all()))
}

fn sync_folders_with(file: &Path, mut sync: impl FnMut(&Path) -> io::Result<()>) -> io::Result<()> {
    use io::ErrorKind::{InvalidInput, ReadOnlyFilesystem, Unsupported};
    const EBADF: i32 = 9;
    // Some file systems can't sync a folder, and each says so in its own way.
    let is_unsupported = |error: &io::Error| {
        matches!(error.kind(), InvalidInput | ReadOnlyFilesystem | Unsupported)
            || error.raw_os_error() == Some(EBADF)
    };
    let file = std::path::absolute(file)?;
    let mut errors = file.ancestors().skip(1).filter_map(|folder| sync(folder).err());
    errors.find(|error| !is_unsupported(error)).map_or(Ok(()), Err)
}

fn commit(
    database: &Database,
    identity: Option<&Identity>,
    record: Option<(u64, DiskRecord)>,
    may_split: bool,
) -> Fallible<()> {
    let transaction = database.begin_write()?;
    if let Some(identity) = identity {
        transaction.open_table(IDENTITY)?.insert((), &codec::encode_version(FORMAT, identity)[..])?;
    }
    if let Some((count, record)) = record {
        if matches!(record, DiskRecord::Whole(_)) {
            transaction.delete_table(RECORDS)?;
            transaction.delete_table(PARTS)?;
        }
        let mut block = codec::encode(&record);
        if may_split && block.len() > PART_BYTES {
            let mut parts = transaction.open_table(PARTS)?;
            (0..)
                .zip(block.chunks(PART_BYTES))
                .try_for_each(|(nth, part)| parts.insert((count, nth), part).map(drop))?;
            block = codec::encode_version(PARTS_VERSION, &(block.len().div_ceil(PART_BYTES) as u64));
        }
        transaction.open_table(RECORDS)?.insert(count, &block[..])?;
    }
    Ok(transaction.commit()?)
}

fn decode_record(transaction: &ReadTransaction, count: u64, mut row: &[u8]) -> Fallible<DiskRecord> {
    if !row.starts_with(&[PARTS_VERSION]) {
        return Ok(codec::decode(&mut row)?);
    }
    let (parts, mut block) = (transaction.open_table(PARTS)?, Vec::new());
    for nth in 0..codec::decode_version(PARTS_VERSION, &mut row)? {
        block.extend_from_slice(parts.get((count, nth))?.ok_or("a part of a record is missing")?.value());
    }
    Ok(codec::decode(&mut &block[..])?)
}

/// Returns the message for a file that can't be written.
pub fn write_failed(file: &Path, error: impl Display) -> String {
    format!(
        "{} can't be written: {error}. Nothing that was confirmed is lost: mend this and start the server again",
        file.display()
    )
}

/// Returns the message for a file of a new server that can't be written. There is no server to start yet.
pub(crate) fn creation_failed(file: &Path, error: impl Display) -> String {
    format!("{} can't be written: {error}. No server was created: {REPEAT}", file.display())
}

/// Returns the message for a disk that can't be trusted.
pub(crate) fn damage_message(file: &Path, why: impl Display) -> String {
    format!(
        "the disk in {} is damaged or unreadable: {why}. A server that may have forgotten a promise must not run. If the other \
         servers are fine, `remove` this one and join with a new name and folder; otherwise use `raftarium restore`",
        file.parent().unwrap_or(file).display()
    )
}

#[cfg(test)]
mod tests;
