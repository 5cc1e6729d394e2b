//! A journal in a folder: one file for each segment, named after its epoch.
//!
//! Journals aren't synced. They survive the end of a process; a power cut may cost their end, but never any data.

use std::fs::{self, File};
use std::io::{self, BufReader, Read, Seek, SeekFrom, Write};
use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};

use super::private;
use super::rename::rename;
use super::storage::{Folder, write_failed};
use crate::live::codec;
use crate::live::frame::Contact;
use crate::live::journal::MIN_PAUSE;
use crate::live::merge::Liveness;
use crate::raft::Time;

/// The size above which old segments are deleted. The two newest always stay.
const MAX_JOURNAL_BYTES: u64 = 32 << 20;
const MIN_SILENCE: Duration = Duration::from_micros(MIN_PAUSE.0);
const FOLDER_PREFIX: &str = "journal-";

/// The segments of a journal, oldest first, and what its server is doing.
#[derive(Debug, Serialize, Deserialize)]
pub struct Listing {
    pub epochs: Vec<Time>,
    pub liveness: Liveness,
}

/// Where a journal ended when it was last seen to grow, and when that was.
#[derive(Clone, Copy, Debug)]
pub struct Growth {
    end: Option<(Time, u64)>,
    seen_at: Instant,
}

/// The folder of one server's journal.
#[derive(Clone, Debug)]
pub struct JournalFolder(pub PathBuf);

impl JournalFolder {
    /// Returns where a server keeps its journal. The name is unique, so it exists only on that server's machine.
    pub fn of(contact: &Contact) -> JournalFolder {
        JournalFolder(Path::new(&contact.folder).join(format!("{FOLDER_PREFIX}{:016x}", contact.disk_id)))
    }

    /// Returns the journals in a server's folder. There is one if a server has ever run there.
    pub(crate) fn all_in(folder: &Path) -> Vec<JournalFolder> {
        let is_disk_id = |text: &str| text.len() == 16 && u64::from_str_radix(text, 16).is_ok();
        let names =
            file_names(folder).filter(|name| name.strip_prefix(FOLDER_PREFIX).is_some_and(is_disk_id));
        names.map(|name| JournalFolder(folder.join(name))).collect()
    }

    pub fn file(&self, epoch: Time) -> PathBuf {
        self.0.join(format!("{:020}", epoch.0))
    }

    /// Returns the segments, and a draft if a crash has left one.
    pub(crate) fn all_files(&self) -> Vec<PathBuf> {
        file_names(&self.0).map(|name| self.0.join(name)).collect()
    }

    pub fn epochs(&self) -> Vec<Time> {
        let mut epochs: Vec<Time> =
            file_names(&self.0).filter_map(|name| name.parse().ok().map(Time)).collect();
        epochs.sort_unstable();
        epochs
    }

    /// Lists the journal. `growth` is what the previous call saw; without it, this may watch for up to [`MIN_PAUSE`].
    ///
    /// The file's length shows a pause, because some file systems round its time to seconds.
    pub fn listing(&self, growth: &mut Option<Growth>) -> Listing {
        let liveness = if !self.0.parent().is_some_and(Folder::is_locked) {
            *growth = None;
            Liveness::Down
        } else if let Some(growth) = growth {
            self.check_growth(growth)
        } else {
            self.watch(growth.insert(Growth { end: self.end(), seen_at: Instant::now() }))
        };
        Listing { epochs: self.epochs(), liveness }
    }

    /// Returns the newest segment and its length.
    fn end(&self) -> Option<(Time, u64)> {
        let epoch = self.epochs().pop()?;
        Some((epoch, self.file(epoch).metadata().ok()?.len()))
    }

    fn check_growth(&self, growth: &mut Growth) -> Liveness {
        // The clock is read first: this thread may be delayed too.
        let (silence, end) = (growth.seen_at.elapsed(), self.end());
        if end != growth.end {
            *growth = Growth { end, seen_at: Instant::now() };
        } else if silence > MIN_SILENCE {
            return Liveness::Paused;
        }
        Liveness::Running
    }

    /// Waits until the journal grows or counts as paused. A recent file time saves the wait.
    fn watch(&self, growth: &mut Growth) -> Liveness {
        let first = growth.end;
        let age =
            first.and_then(|(epoch, _)| self.file(epoch).metadata().ok()?.modified().ok()?.elapsed().ok());
        let is_recent = age.is_some_and(|age| age < MIN_SILENCE / 4);
        loop {
            let liveness = self.check_growth(growth);
            if is_recent || growth.end != first || liveness == Liveness::Paused {
                return liveness;
            }
            thread::sleep(Duration::from_millis(10));
        }
    }

    /// Reads a segment from an offset to its present end. It stops after the block with which it has `enough` bytes.
    pub fn read(&self, epoch: Time, offset: u64, enough: usize) -> io::Result<Vec<u8>> {
        let (mut file, mut bytes) = (BufReader::new(File::open(self.file(epoch))?), Vec::new());
        file.seek(SeekFrom::Start(offset))?;
        while bytes.len() < enough {
            let start = bytes.len();
            file.by_ref().take(codec::HEAD_BYTES as u64).read_to_end(&mut bytes)?;
            let Some(size) = codec::block_size(&bytes[start..]) else { break };
            file.by_ref().take((size - codec::HEAD_BYTES) as u64).read_to_end(&mut bytes)?;
            if bytes.len() - start < size {
                break;
            }
        }
        Ok(bytes)
    }

    /// Creates a segment so that readers never see half a checkpoint, and deletes old ones.
    fn begin_segment(&self, epoch: Time, checkpoint: &[u8]) -> io::Result<()> {
        private::create_folder(&self.0)?;
        let draft = self.0.join("new");
        private::create_file(&draft)?.write_all(checkpoint)?;
        rename(&draft, &self.file(epoch))?;
        let mut size = 0;
        for (age, epoch) in self.epochs().into_iter().rev().enumerate() {
            size += self.file(epoch).metadata()?.len();
            if age >= 2 && size > MAX_JOURNAL_BYTES {
                fs::remove_file(self.file(epoch))?;
            }
        }
        Ok(())
    }
}

fn file_names(folder: &Path) -> impl Iterator<Item = String> + use<> {
    fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .filter_map(|entry| entry.file_name().into_string().ok())
}

/// Appends to a journal.
#[derive(Debug)]
pub struct JournalWriter {
    folder: JournalFolder,
    open: Option<(Time, File)>,
}

impl JournalWriter {
    pub fn new(folder: JournalFolder) -> JournalWriter {
        JournalWriter { folder, open: None }
    }

    pub fn append(&mut self, epoch: Time, bytes: &[u8]) -> Result<(), String> {
        self.try_append(epoch, bytes).map_err(|error| write_failed(&self.folder.file(epoch), error))
    }

    fn try_append(&mut self, epoch: Time, bytes: &[u8]) -> io::Result<()> {
        match &mut self.open {
            Some((open, file)) if *open == epoch => file.write_all(bytes),
            _ if self.folder.file(epoch).exists() => {
                let file = File::options().append(true).open(self.folder.file(epoch))?;
                self.open.insert((epoch, file)).1.write_all(bytes)
            }
            _ => self.folder.begin_segment(epoch, bytes),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_is_paused_if_its_journal_does_not_grow_whatever_the_time_of_the_file() {
        let temporary = tempfile::tempdir().unwrap();
        let folder = Folder::lock(temporary.path()).unwrap();
        let journal = JournalFolder(folder.path.join("journal"));
        let mut writer = JournalWriter::new(journal.clone());
        let mut append = || {
            writer.append(Time(1), b"record").unwrap();
            let file = File::options().write(true).open(journal.file(Time(1))).unwrap();
            file.set_modified(std::time::UNIX_EPOCH).unwrap();
        };
        let mut growth = None;
        append();
        assert_eq!(journal.listing(&mut growth).liveness, Liveness::Paused);
        append();
        assert_eq!(journal.listing(&mut growth).liveness, Liveness::Running);
        growth.as_mut().unwrap().seen_at -= MIN_SILENCE;
        assert_eq!(journal.listing(&mut growth).liveness, Liveness::Paused);
        drop(folder);
        assert_eq!(journal.listing(&mut growth).liveness, Liveness::Down);
    }

    #[test]
    fn old_segments_are_deleted() {
        let folder = tempfile::tempdir().unwrap();
        let journal = JournalFolder(folder.path().into());
        let mut writer = JournalWriter::new(journal.clone());
        for epoch in 1..=6 {
            writer.append(Time(epoch), &vec![0; 10 << 20]).unwrap();
            writer.append(Time(epoch), b"records").unwrap();
        }
        assert_eq!(journal.epochs(), [Time(4), Time(5), Time(6)]);
        assert_eq!(journal.read(Time(5), 10 << 20, usize::MAX).unwrap(), b"records");
    }

    #[test]
    fn a_segment_is_read_in_whole_blocks_until_there_is_enough() {
        let folder = tempfile::tempdir().unwrap();
        let journal = JournalFolder(folder.path().into());
        let block = codec::encode(&"some records");
        let segment = [&block.repeat(3)[..], &block[..20]].concat();
        JournalWriter::new(journal.clone()).append(Time(1), &segment).unwrap();
        let read =
            |blocks: usize, enough| journal.read(Time(1), (blocks * block.len()) as u64, enough).unwrap();
        assert_eq!([read(0, 1), read(1, block.len())], [&block[..]; 2]);
        assert_eq!(read(1, block.len() + 1), block.repeat(2));
        assert_eq!(read(0, usize::MAX), segment);
    }
}
