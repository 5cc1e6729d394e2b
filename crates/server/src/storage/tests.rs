use super::*;
use crate::raft::log::{Entry, Payload, Prefix};
use crate::raft::server::{Snapshot, SnapshotWrite};
use crate::raft::{Index, Term, Time};

fn new_folder() -> (tempfile::TempDir, Folder) {
    let temporary = tempfile::tempdir().unwrap();
    let folder = Folder::lock(temporary.path()).unwrap();
    let identity = Identity {
        cluster: ClusterInfo::new(1, "").unwrap(),
        server: ServerId(1),
        contacts: Contacts::new(),
    };
    folder.create_disk(&identity, Durable::new(Default::default())).unwrap();
    (temporary, folder)
}

fn append(storage: &mut Storage, command: &str) {
    let entry = Entry { term: Term(1), stamp: Time(0), payload: Payload::Command(command.as_bytes().into()) };
    let entries = Some((Index(storage.written + 1), vec![entry]));
    let write = Write { term: None, vote: None, entries, snapshot: None, state: None, awaited: true };
    storage.write(vec![write], None).unwrap();
}

/// Flips a bit where the text first occurs.
fn flip(mut bytes: Vec<u8>, text: &str) -> Vec<u8> {
    let index = bytes.windows(text.len()).position(|window| window == text.as_bytes()).unwrap();
    bytes[index] ^= 1;
    bytes
}

#[test]
fn every_write_is_there_after_a_restart_at_any_point() {
    let (_temporary, folder) = new_folder();
    let mut storage = Storage::open(&folder).unwrap();
    for count in 1..=150 {
        // The log fills up twice, and one write is too large for it.
        append(&mut storage, &count.to_string().repeat(if count == 70 { 10_000 } else { 1 }));
        let expected = storage.disk.clone();
        drop(storage);
        storage = Storage::open(&folder).unwrap();
        assert_eq!((storage.written, &storage.disk), (count, &expected));
    }
}

#[test]
fn a_torn_last_commit_is_dropped_and_other_damage_to_the_log_is_refused() {
    let (_temporary, folder) = new_folder();
    let mut storage = Storage::open(&folder).unwrap();
    ["first", "second", "third"].iter().for_each(|command| append(&mut storage, command));
    drop(storage);
    let path = folder.path.join(LOG_FILE);
    let good = fs::read(&path).unwrap();
    let open = || Storage::open(&folder).map(|storage| storage.written);
    let open_damaged = |text: &str| {
        fs::write(&path, flip(good.clone(), text)).unwrap();
        open()
    };
    assert_eq!(open_damaged("third"), Ok(2));
    assert!(open_damaged("second").unwrap_err().contains("disk.wal: a commit is missing"));
    assert!(open_damaged("first").unwrap_err().contains("disk.wal: a commit is missing"));
    fs::write(&path, vec![0; good.len()]).unwrap();
    assert!(open().unwrap_err().contains("disk.wal: its checksums are wrong"));
    fs::write(&path, &good[..5000]).unwrap();
    assert!(open().unwrap_err().contains("disk.wal: it has the wrong size"));
    fs::remove_file(&path).unwrap();
    assert!(open().unwrap_err().contains("damaged or unreadable: disk.wal"));
}

#[test]
fn two_power_cuts_in_neighbouring_slots_are_not_damage() {
    let (_temporary, folder) = new_folder();
    let path = folder.path.join(LOG_FILE);
    for commands in [&["kept", "torn"][..], &["torn"]] {
        let mut storage = Storage::open(&folder).unwrap();
        storage.write(Vec::new(), Some(Contacts::new())).unwrap();
        commands.iter().for_each(|command| append(&mut storage, command));
        fs::write(&path, flip(fs::read(&path).unwrap(), "torn")).unwrap();
    }
    assert_eq!(Storage::open(&folder).unwrap().written, 1);
}

#[cfg(unix)]
#[test]
fn every_folder_above_a_file_is_synced_if_its_file_system_can() {
    use nix::errno::Errno;
    let sync = |error: Errno| {
        let mut folders = Vec::new();
        let result = sync_folders_with(Path::new("/a/b/c/file"), |folder| {
            folders.push(folder.display().to_string());
            Err(error.into())
        });
        result.map(|()| folders)
    };
    for error in [Errno::EINVAL, Errno::EBADF] {
        assert_eq!(sync(error).unwrap(), ["/a/b/c", "/a/b", "/a", "/"]);
    }
    assert!(sync(Errno::EIO).is_err());
}

#[test]
fn large_records_are_kept_in_parts_only_in_log_format_2_and_are_there_after_a_restart() {
    for (version, parts) in [(crate::store::snapshot::VERSION, 0), (crate::store::system::VERSION, 4 + 2)] {
        let (_temporary, folder) = new_folder();
        let mut storage = Storage::open(&folder).unwrap();
        for size in [500_000, 200_000] {
            let prefix = Prefix { index: Index(storage.written + 1), ..storage.disk.log.prefix.clone() };
            let data = (0..size).map(|n| version.wrapping_add((n % 251) as u8)).collect();
            let snapshot = Some(SnapshotWrite {
                snapshot: Snapshot { prefix, data }.into(),
                keeps_log: false,
                with_state: true,
            });
            storage
                .write(
                    vec![Write {
                        term: None,
                        vote: None,
                        entries: None,
                        snapshot,
                        state: None,
                        awaited: true,
                    }],
                    None,
                )
                .unwrap();
        }
        append(&mut storage, &"x".repeat(100_000));
        let table = storage.database.begin_read().unwrap().open_table(PARTS);
        assert_eq!(table.map_or(0, |table| table.iter().unwrap().count()), parts);
        let expected = storage.disk.clone();
        drop(storage);
        assert_eq!(Storage::open(&folder).unwrap().disk, expected);
    }
}
