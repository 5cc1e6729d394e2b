//! The write-ahead log: a small file for the newest commits, until redb takes them over together.
//!
//! A commit in redb syncs six scattered pages. One here syncs a single page, in less than half the time.
//!
//! The file has a fixed number of slots, which are filled in order and then used again. Each holds one
//! [block](codec). Slots share no page, so a power cut can only tear the commit that wasn't confirmed yet.
//! Unused slots hold a block too, which tells the end of the log from damage.

use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write as _};
use std::path::Path;

use super::private;
use crate::live::codec;
use crate::raft::server::Write;

/// A multiple of the usual page sizes.
const SLOT_BYTES: usize = 16 << 10;
const SLOTS: usize = 64;

pub struct WriteAheadLog {
    file: File,
    used_slots: usize,
    /// Whether the next slot holds no valid block.
    is_torn: bool,
}

impl WriteAheadLog {
    /// Creates an empty log. Its space is allocated now, so that a commit changes nothing but its slot.
    pub fn create(path: &Path) -> io::Result<WriteAheadLog> {
        let mut file = private::create_file(path)?;
        let mut slot = encode(0, &[]);
        slot.resize(SLOT_BYTES, 0);
        (0..SLOTS).try_for_each(|_| file.write_all(&slot))?;
        file.sync_all()?;
        Ok(WriteAheadLog { file, used_slots: 0, is_torn: false })
    }

    /// Opens a log, and returns its writes after the first `written`, which redb has.
    pub fn open(path: &Path, written: u64) -> io::Result<(WriteAheadLog, Vec<Write>)> {
        let (mut file, mut bytes) = (File::options().read(true).write(true).open(path)?, Vec::new());
        if file.metadata()?.len() != (SLOTS * SLOT_BYTES) as u64 {
            return Err(io::Error::other("it has the wrong size"));
        }
        file.read_to_end(&mut bytes)?;
        let (mut writes, mut used_slots, mut invalid) = (Vec::new(), 0, Vec::new());
        for (index, mut slot) in bytes.chunks(SLOT_BYTES).enumerate() {
            match codec::decode::<(u64, Vec<Write>)>(&mut slot) {
                Ok((before, more)) if before < written || more.is_empty() => {}
                Ok((before, more)) if before == written + writes.len() as u64 => {
                    writes.extend(more);
                    used_slots = index + 1;
                }
                Ok(_) => return Err(io::Error::other("a commit is missing")),
                Err(_) => invalid.push(index),
            }
        }
        let is_torn = invalid.contains(&used_slots);
        if is_torn && invalid.contains(&(used_slots + 1)) {
            return Err(io::Error::other("its checksums are wrong"));
        }
        Ok((WriteAheadLog { file, used_slots, is_torn }, writes))
    }

    /// Makes the writes after the first `written` durable. Returns false if there is no room for them.
    pub fn append(&mut self, written: u64, writes: &[Write]) -> io::Result<bool> {
        let block = encode(written, writes);
        if self.used_slots == SLOTS || block.len() > SLOT_BYTES {
            return Ok(false);
        }
        self.write_next_slot(&block)?;
        self.used_slots += 1;
        Ok(true)
    }

    /// Erases a torn commit, so that a later one beside it isn't taken for damage.
    pub fn repair(&mut self) -> io::Result<()> {
        if self.is_torn { self.write_next_slot(&encode(0, &[])) } else { Ok(()) }
    }

    fn write_next_slot(&mut self, block: &[u8]) -> io::Result<()> {
        self.file.seek(SeekFrom::Start((self.used_slots * SLOT_BYTES) as u64))?;
        self.file.write_all(block)?;
        self.is_torn = false;
        self.file.sync_data()
    }

    /// Lets the slots be used again. Call it only after redb has all their writes.
    pub fn clear(&mut self) {
        self.used_slots = 0;
    }
}

fn encode(written: u64, writes: &[Write]) -> Vec<u8> {
    codec::encode(&(written, writes))
}
