//! Statistics over time: elections, terms, commit latency, network traffic, availability, and what the [`clients`] saw.
//!
//! Events are counted in at most [`MAX_BUCKETS`] buckets of time; when these run out, neighbours are merged.
//! Clones share their buckets, so a player can cheaply keep a copy for each keyframe.

mod availability;
pub mod clients;
mod csv;
mod spread;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use availability::Availability;
pub use csv::{CLUSTER_COLUMNS, csv_header, rows};
pub use spread::Spread;

use self::clients::ClientRecord;
use crate::check::CheckedCluster;
use crate::host::wire;
use crate::raft::log::Payload;
use crate::raft::note::Note;
use crate::raft::{Index, Micros, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::Body;
use crate::sim::statement::Statement;

/// Maximum number of buckets. Must be even.
pub const MAX_BUCKETS: usize = 240;

const INITIAL_BUCKET_WIDTH: Micros = Micros::millis(10);

/// The statistics of a run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figures {
    width: Micros,
    buckets: Vec<Arc<Bucket>>,
    /// The time up to which availability has been counted.
    until: Time,
    availability: Availability,
    clients: ClientRecord,
    /// The number of recorded statements that the cluster refused, as it can in a run with other settings.
    pub refused_statements: u64,
    term: Term,
    /// When each entry was appended by its leader. Entries are removed once any server applies them.
    appended: BTreeMap<(Index, Term), Time>,
    /// The last entry that any server applied.
    applied: Index,
}

/// The statistics of one interval.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bucket {
    /// Elections that were begun.
    pub elections: u32,
    /// Elections that were won.
    pub won: u32,
    /// The highest term of any server so far.
    pub term: Term,
    /// Commands committed, counted when the first server applies them.
    pub commands: u32,
    /// The time from the leader's append until a command is first applied, in microseconds.
    pub latency: Spread,
    /// Messages between servers, without duplicates made by the network.
    pub messages: u64,
    /// The encoded size of those messages.
    pub bytes: u64,
    /// The time spent in each state of [`Availability::ALL`].
    pub time: [Micros; 3],
}

impl Default for Figures {
    fn default() -> Figures {
        Figures {
            width: INITIAL_BUCKET_WIDTH,
            buckets: Vec::new(),
            until: Time(0),
            availability: Availability::NoLeader,
            clients: ClientRecord::default(),
            refused_statements: 0,
            term: Term(0),
            appended: BTreeMap::new(),
            applied: Index(0),
        }
    }
}

impl Figures {
    /// Iterates over the buckets and their start times, oldest first.
    pub fn buckets(&self) -> impl Iterator<Item = (Time, &Bucket)> {
        self.buckets.iter().enumerate().map(|(position, bucket)| (self.bucket_start(position), &**bucket))
    }

    /// The duration of each bucket.
    pub fn width(&self) -> Micros {
        self.width
    }

    /// Returns a copy extended to `now`, assuming no further events.
    pub fn up_to(&self, now: Time) -> Figures {
        let mut figures = self.clone();
        figures.advance_to(now);
        figures.clients.advance_to(now);
        figures
    }

    /// The time of the latest event, or the time given to [`Figures::up_to`].
    pub fn until(&self) -> Time {
        self.until
    }

    /// Returns a copy merged into at most `max_buckets` buckets.
    pub fn coarser(&self, max_buckets: usize) -> Figures {
        let mut figures = self.clone();
        while figures.buckets.len() > max_buckets.max(1) {
            figures.double_bucket_width();
        }
        figures
    }

    /// Returns what the clients have seen.
    pub fn clients(&self) -> &ClientRecord {
        &self.clients
    }

    /// Adds a command that waits in the page's queue, as [`ClientRecord::add_unsent`] does.
    pub fn add_unsent(&mut self, statement: &Statement, entered_at: Time) {
        self.clients.add_unsent(statement, entered_at);
    }

    /// Sums all buckets.
    pub fn total(&self) -> Bucket {
        self.buckets.iter().fold(Bucket::default(), |total, bucket| total.with(bucket))
    }

    /// Counts an event. `checked` is the state after it.
    pub fn record_event(&mut self, event: &Event, checked: &CheckedCluster) {
        let cluster = &checked.cluster;
        if self.buckets.is_empty() && cluster.is_replay() {
            self.adopt_initial_state(cluster);
        }
        self.advance_to(event.at);
        let has_changed = is_intervention(event) || event.news.iter().any(affects_availability);
        if has_changed {
            self.availability = Availability::of(cluster);
            let terms = cluster.machines.values().filter_map(|machine| machine.host.as_ref());
            self.term = terms.map(|host| host.server.current_term).fold(self.term, Term::max);
        }
        self.clients.record_event(event, checked, has_changed);
        event.news.iter().for_each(|news| self.count_detail(news, event.at));
        let term = self.term;
        self.bucket(event.at).term = term;
    }

    /// Takes the initial state from the cluster, because real servers may have been running before the recording began.
    fn adopt_initial_state(&mut self, cluster: &Cluster) {
        self.availability = Availability::of(cluster);
        for host in cluster.machines.values().filter_map(|machine| machine.host.as_ref()) {
            self.term = self.term.max(host.server.current_term);
            self.applied = self.applied.max(Index(host.store.applied()));
        }
    }

    fn count_detail(&mut self, news: &EventDetail, at: Time) {
        match news {
            EventDetail::Server(_, Note::ElectionStarted { .. }) => self.bucket(at).elections += 1,
            EventDetail::Server(_, Note::Elected { .. }) => self.bucket(at).won += 1,
            EventDetail::Server(_, Note::Appended { index, term }) => {
                self.appended.entry((*index, *term)).or_insert(at);
            }
            EventDetail::Sent(packet) if packet.copy_of.is_none() => {
                if let Body::Server(message) = &packet.body {
                    let bucket = self.bucket(at);
                    bucket.messages += 1;
                    bucket.bytes += wire::encode_message(message).len() as u64;
                }
            }
            EventDetail::Applied { index, term, payload, repeated, .. } if *index > self.applied => {
                self.applied = *index;
                let since = self.appended.get(&(*index, *term)).copied();
                self.appended = self.appended.split_off(&(Index(index.0 + 1), Term(0)));
                if matches!(payload, Payload::Command(_)) && !repeated {
                    let bucket = self.bucket(at);
                    bucket.commands += 1;
                    since.into_iter().for_each(|since| bucket.latency.add((at - since).0));
                }
            }
            _ => {}
        }
    }

    /// Counts the time until `to` towards the current availability.
    fn advance_to(&mut self, to: Time) {
        while self.until < to {
            let position = self.until.0 / self.width.0;
            let end = Time((position + 1) * self.width.0).min(to);
            let (span, state) = (end - self.until, self.availability as usize);
            self.bucket(self.until).time[state].0 += span.0;
            self.until = end;
        }
    }

    /// Returns the bucket for a time, adding and merging buckets as needed.
    fn bucket(&mut self, at: Time) -> &mut Bucket {
        while at.0 / self.width.0 >= MAX_BUCKETS as u64 {
            self.double_bucket_width();
        }
        let position = (at.0 / self.width.0) as usize;
        let new = Bucket { term: self.term, ..Bucket::default() };
        while self.buckets.len() <= position {
            self.buckets.push(Arc::new(new.clone()));
        }
        Arc::make_mut(&mut self.buckets[position])
    }

    /// Doubles the width by merging pairs of buckets.
    fn double_bucket_width(&mut self) {
        self.width = Micros(2 * self.width.0);
        let pairs = self.buckets.chunks(2);
        self.buckets = pairs
            .map(|pair| match pair {
                [one, other] => Arc::new(Bucket::clone(one).with(other)),
                _ => pair[0].clone(),
            })
            .collect();
    }

    fn bucket_start(&self, position: usize) -> Time {
        Time(self.width.0 * position as u64)
    }
}

impl Bucket {
    /// Merges a later bucket into this one.
    pub fn with(mut self, later: &Bucket) -> Bucket {
        self.elections += later.elections;
        self.won += later.won;
        self.term = later.term;
        self.commands += later.commands;
        self.latency.add_all(&later.latency);
        self.messages += later.messages;
        self.bytes += later.bytes;
        for (time, more) in self.time.iter_mut().zip(later.time) {
            time.0 += more.0;
        }
        self
    }

    /// Messages per committed command, in hundredths; `None` if nothing was committed.
    pub fn messages_per_command(&self) -> Option<u64> {
        (self.messages * 100).checked_div(self.commands.into())
    }

    /// Bytes per committed command; `None` if nothing was committed.
    pub fn bytes_per_command(&self) -> Option<u64> {
        self.bytes.checked_div(self.commands.into())
    }
}

/// Returns whether an event can begin or end a fault, because it is neither a request nor the cluster's own work.
fn is_intervention(event: &Event) -> bool {
    use Trigger::{Act, Arrival, ClientTimer, Load, Timer, Written};
    let is_request = matches!(&event.trigger, Act(statement) if matches!(**statement, Statement::Ask { .. }));
    !is_request && !matches!(event.trigger, Arrival(_) | Written(_) | Timer(_) | ClientTimer(_) | Load(_))
}

/// Whether an effect can change the leader, the term, the servers that a leader reaches, or whether it accepts writes.
fn affects_availability(news: &EventDetail) -> bool {
    match news {
        EventDetail::Crashed { .. } | EventDetail::Started { .. } | EventDetail::Stalled { .. } => true,
        EventDetail::Server(_, note) => matches!(
            note,
            Note::ElectionStarted { .. }
                | Note::TermAdopted { .. }
                | Note::Elected { .. }
                | Note::SteppedDown { .. }
                | Note::Configured { .. }
                | Note::ConfigurationBack { .. }
                | Note::SnapshotInstalled { .. }
                | Note::TransferStarted { .. }
                | Note::TransferGivenUp { .. }
        ),
        _ => false,
    }
}

#[cfg(test)]
mod tests;
