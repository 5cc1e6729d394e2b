//! Reads the journals of all servers and feeds them to a [`Merger`].
//!
//! A journal on this machine is read from its files, so it is there even if its server is down. Others come by HTTP.
//! A segment may be several times as large as the data, so it is read and merged in parts.

use std::collections::BTreeMap;

use axum::http::StatusCode;

use super::client::{Client, SHORT_TIMEOUT};
use super::journal_files::{Growth, JournalFolder, Listing};
use super::status::Status;
use crate::live::frame::Contact;
use crate::live::journal::{Segment, decode_records};
use crate::live::merge::{Liveness, MergeError, Merger};
use crate::raft::{Micros, ServerId, Time};

/// The size of a part of a segment. Its last block may exceed that.
const PART_BYTES: usize = 512 << 10;
/// How far the merger stays behind the parts that were read, so that it knows how long most messages took.
const PART_MARGIN: Micros = Micros::millis(300);

/// Why the journals can't be read now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CollectError {
    /// A member is down or cut off, and its journal is on another machine.
    Unreachable(ServerId),
    /// A segment was deleted meanwhile, or a new epoch hasn't reached every server. Begin again.
    Rotating,
    /// The run depends on a former member whose journal is gone. The servers must save their disks again.
    MissingJournal,
    Unusable(String),
}

impl CollectError {
    pub fn describe(&self) -> String {
        match self {
            CollectError::Unreachable(id) => format!(
                "Waiting for {id}, whose journal is on a machine that doesn't answer. Start {id} again, or remove it."
            ),
            CollectError::Rotating | CollectError::MissingJournal => {
                "Waiting for all servers to save their disks.".into()
            }
            CollectError::Unusable(why) => format!("The run can't be replayed: {why}."),
        }
    }
}

/// Where a recording begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartSegment {
    /// At the newest saved disks.
    Newest,
    /// At the oldest ones that all journals still have.
    Oldest,
}

/// Reads one server's journal.
struct Reader {
    id: ServerId,
    contact: Contact,
    epoch: Time,
    offset: u64,
    /// Whether the latest read may have stopped before the end of the segment.
    has_more: bool,
    growth: Option<Growth>,
}

impl Reader {
    fn new(id: ServerId, contact: &Contact) -> Reader {
        Reader { id, contact: contact.clone(), epoch: Time(0), offset: 0, has_more: false, growth: None }
    }

    fn local(&self) -> Option<JournalFolder> {
        Some(JournalFolder::of(&self.contact)).filter(|folder| folder.0.read_dir().is_ok())
    }

    /// Returns `None` for a server that was removed and is gone.
    fn list(&mut self, client: &Client, status: &Status) -> Result<Option<Listing>, CollectError> {
        let local = self.local().map(|folder| folder.listing(&mut self.growth));
        let path = format!("/journal?disk={}", self.contact.disk_id);
        match local.or_else(|| client.get_json(&self.contact.address, &path).ok()) {
            None if status.is_member(self.id) => Err(CollectError::Unreachable(self.id)),
            listing => Ok(listing.filter(|listing| !listing.epochs.is_empty())),
        }
    }

    /// Reads `enough` bytes of a segment from an offset, and remembers how far `decode` got.
    fn read<T>(
        &mut self,
        client: &Client,
        epoch: Time,
        offset: u64,
        enough: usize,
        decode: fn(&mut &[u8]) -> T,
    ) -> Result<T, CollectError> {
        let bytes = match self.local() {
            Some(folder) => folder.read(epoch, offset, enough).map_err(|_| CollectError::Rotating),
            None => {
                let bytes = client.get(
                    &self.contact.address,
                    &format!("/journal/{}/{offset}?disk={}&enough={enough}", epoch.0, self.contact.disk_id),
                    SHORT_TIMEOUT * 10,
                );
                bytes.map_err(|error| match error.0 {
                    StatusCode::NOT_FOUND => CollectError::Rotating,
                    _ => CollectError::Unreachable(self.id),
                })
            }
        }?;
        let mut rest = &bytes[..];
        let decoded = decode(&mut rest);
        let decoded_bytes = bytes.len() - rest.len();
        (self.epoch, self.offset) = (epoch, offset + decoded_bytes as u64);
        self.has_more = decoded_bytes >= enough;
        Ok(decoded)
    }

    /// Reads the first part of the first segment from an epoch on, or else the whole last segment.
    fn open(
        &mut self,
        client: &Client,
        listing: &Listing,
        from: Time,
    ) -> Result<(Segment, Liveness), CollectError> {
        let epoch = listing.epochs.iter().find(|epoch| **epoch >= from).or(listing.epochs.last());
        let epoch = *epoch.ok_or(CollectError::Rotating)?;
        let enough = if epoch >= from { PART_BYTES } else { usize::MAX };
        let segment = self.read(client, epoch, 0, enough, Segment::decode)?;
        let segment = segment
            .map_err(|why| CollectError::Unusable(format!("{}'s journal is damaged, {why}", self.id)))?;
        Ok((segment, self.liveness(listing)))
    }

    fn next_epoch(&self, listing: &Listing) -> Option<Time> {
        listing.epochs.iter().copied().find(|epoch| *epoch > self.epoch)
    }

    /// Returns what the server does after the part that was read.
    fn liveness(&self, listing: &Listing) -> Liveness {
        if self.has_more || self.next_epoch(listing).is_some() { Liveness::Running } else { listing.liveness }
    }
}

/// How far [`Collector::merge_more`] got.
pub struct Progress {
    /// Whether any server had a next segment.
    pub has_rotated: bool,
    pub merged: Result<(), MergeError>,
}

/// A merger and the readers that feed it.
pub struct Collector {
    pub merger: Merger,
    readers: BTreeMap<ServerId, Reader>,
    epoch: Time,
}

impl Collector {
    /// Reads the first segment of each server that `status` knows.
    pub fn open(client: &Client, status: &Status, since: StartSegment) -> Result<Collector, CollectError> {
        let mut journals = Vec::new();
        for (id, contact) in &status.contacts {
            let mut reader = Reader::new(*id, contact);
            journals.extend(reader.list(client, status)?.map(|listing| (reader, listing)));
        }
        let ends = journals.iter().filter_map(|(_, listing)| match since {
            StartSegment::Newest => listing.epochs.last(),
            StartSegment::Oldest => listing.epochs.first(),
        });
        let epoch = ends.max().copied().unwrap_or_default();
        let is_behind = |listing: &Listing| listing.epochs.last() < Some(&epoch);
        journals.retain(|(reader, listing)| status.is_member(reader.id) || !is_behind(listing));
        if journals.iter().any(|(_, listing)| listing.liveness == Liveness::Running && is_behind(listing)) {
            return Err(CollectError::Rotating);
        }
        let (mut segments, mut first_store) = (Vec::new(), None);
        for (reader, listing) in &mut journals {
            let (mut segment, liveness) = reader.open(client, listing, epoch)?;
            segment.checkpoint.state.share_records(&mut first_store);
            segments.push((segment, liveness));
        }
        drop(first_store);
        if segments.iter().all(|(segment, _)| segment.checkpoint.is_yet_to_join()) {
            return Err(CollectError::MissingJournal);
        }
        let merger = Merger::new(epoch, segments).map_err(CollectError::Unusable)?;
        Ok(Collector {
            merger,
            readers: journals.into_iter().map(|(reader, _)| (reader.id, reader)).collect(),
            epoch,
        })
    }

    pub(crate) fn first_epoch(&self) -> Time {
        self.epoch
    }

    /// Reads and merges new records, until `margin` before the end of each journal or of one of its next segments.
    pub fn merge_more(
        &mut self,
        client: &Client,
        status: &Status,
        margin: Micros,
    ) -> Result<Progress, CollectError> {
        let mut has_rotated = false;
        loop {
            has_rotated |= self.read_parts(client, status)?;
            let has_more =
                status.contacts.keys().any(|id| self.readers.get(id).is_some_and(|it| it.has_more));
            let merged = self.merger.advance(if has_more { PART_MARGIN } else { margin });
            if !has_more || merged.is_err() {
                return Ok(Progress { has_rotated, merged });
            }
        }
    }

    /// Reads the next part of each journal. Returns whether any server had a next segment.
    fn read_parts(&mut self, client: &Client, status: &Status) -> Result<bool, CollectError> {
        let mut has_rotated = false;
        for (id, contact) in &status.contacts {
            let Some(reader) = self.readers.get_mut(id) else {
                self.add_server(Reader::new(*id, contact), client, status)?;
                continue;
            };
            if reader.contact.disk_id != contact.disk_id {
                return Err(CollectError::Rotating);
            }
            reader.contact = contact.clone();
            let listing = reader.list(client, status)?.ok_or(CollectError::Rotating)?;
            let records = reader.read(client, reader.epoch, reader.offset, PART_BYTES, decode_records)?;
            self.merger.extend(*id, records, reader.liveness(&listing));
            if let Some(next) = reader.next_epoch(&listing).filter(|_| !reader.has_more) {
                let (segment, liveness) = reader.open(client, &listing, next)?;
                self.merger.extend(*id, segment.records, liveness);
                has_rotated = true;
            }
        }
        Ok(has_rotated)
    }

    fn add_server(
        &mut self,
        mut reader: Reader,
        client: &Client,
        status: &Status,
    ) -> Result<(), CollectError> {
        // Don't wait again and again for a machine that is gone.
        if reader.local().is_none() && !status.is_member(reader.id) {
            return Ok(());
        }
        if let Some(listing) =
            reader.list(client, status)?.filter(|listing| listing.epochs.last() >= Some(&self.epoch))
        {
            let (segment, liveness) = reader.open(client, &listing, self.epoch)?;
            if !segment.checkpoint.is_yet_to_join() {
                return Err(CollectError::Rotating);
            }
            self.merger.add_server(segment, liveness);
            self.readers.insert(reader.id, reader);
        }
        Ok(())
    }
}
