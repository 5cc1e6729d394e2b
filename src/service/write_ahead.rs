//! The write-ahead log: a small file for the newest commits, until redb takes them over together.
//!
//! A commit in redb syncs six scattered pages. One here syncs a single page, in less than half the time.
//!
//! The file has a fixed number of slots, which are filled in order and then used again. Each holds one
//! [block](codec). Slots share no page, so a power cut can only tear the commit that wasn't confirmed yet.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write as _};
use std::path::Path;

use crate::live::codec;
use crate::raft::server::Write;

/// A multiple of the usual page sizes.
const SLOT_BYTES: usize = 16 << 10;
const SLOTS: usize = 64;

pub struct WriteAheadLog {
    file: File,
    used_slots: usize,
}

impl WriteAheadLog {
    /// Creates an empty log. Its space is allocated now, so that a commit changes nothing but its slot.
    pub fn create(path: &Path) -> io::Result<WriteAheadLog> {
        let mut file = File::create(path)?;
        (0..SLOTS).try_for_each(|_| file.write_all(&[0; SLOT_BYTES]))?;
        file.sync_all()?;
        Ok(WriteAheadLog { file, used_slots: 0 })
    }

    /// Opens a log, and returns its writes after the first `written`, which redb has.
    pub fn open(path: &Path, written: u64) -> io::Result<(WriteAheadLog, Vec<Write>)> {
        let (mut file, mut bytes) = (File::options().read(true).write(true).open(path)?, Vec::new());
        if file.metadata()?.len() != (SLOTS * SLOT_BYTES) as u64 {
            return Err(io::Error::other("it has the wrong size"));
        }
        file.read_to_end(&mut bytes)?;
        let (mut writes, mut used_slots) = (Vec::new(), 0);
        for (index, mut slot) in bytes.chunks(SLOT_BYTES).enumerate() {
            match codec::decode::<(u64, Vec<Write>)>(&mut slot) {
                Ok((before, more)) if before == written + writes.len() as u64 => {
                    writes.extend(more);
                    used_slots = index + 1;
                }
                Ok((before, _)) if before >= written => return Err(io::Error::other("a commit is missing")),
                // The slot is outdated, unused or torn.
                Ok(_) | Err(_) => {}
            }
        }
        Ok((WriteAheadLog { file, used_slots }, writes))
    }

    /// Makes the writes after the first `written` durable. Returns false if there is no room for them.
    pub fn append(&mut self, written: u64, writes: &[Write]) -> io::Result<bool> {
        let block = codec::encode(&(written, writes));
        if self.used_slots == SLOTS || block.len() > SLOT_BYTES {
            return Ok(false);
        }
        self.file.seek(SeekFrom::Start((self.used_slots * SLOT_BYTES) as u64))?;
        self.file.write_all(&block)?;
        self.file.sync_data()?;
        self.used_slots += 1;
        Ok(true)
    }

    /// Lets the slots be used again. Call it only after redb has all their writes.
    pub fn clear(&mut self) {
        self.used_slots = 0;
    }
}
