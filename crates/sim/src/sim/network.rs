//! The network: a link for each ordered pair of parties, and the messages in flight.
//!
//! A link may be cut or have its own settings. It draws the same amount of random numbers for every message, so
//! changing one setting doesn't shift the others' results.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::event::EventDetail;
use super::packet::{MessageId, Packet, Pattern};
use super::rng::{RandomStream, StreamPurpose};
use super::settings::{LinkSettings, Share};
use super::statement::{Ends, Party};
use crate::raft::Micros;

/// All links and all messages in flight.
#[derive(Clone, Debug)]
pub struct Network {
    /// The messages in flight, oldest first.
    pub in_flight: BTreeMap<MessageId, Flight>,
    links: BTreeMap<(Party, Party), Link>,
    holds: Vec<Hold>,
    seed: u64,
}

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Flight {
    pub packet: Arc<Packet>,
    /// Whether it stays in flight until it is delivered by hand.
    pub held: bool,
    /// How much later it arrives because of `delay`.
    pub(super) extra_delay: Micros,
    pub(super) queue_order: u64,
}

/// The traffic on one direction of a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Messages sent, including duplicates.
    pub sent: u32,
    /// Messages lost for any reason.
    pub lost: u32,
    /// Duplicates.
    pub doubled: u32,
}

#[derive(Clone, Debug)]
struct Link {
    cut: bool,
    counts: Counts,
    custom_settings: Option<LinkSettings>,
    rng: RandomStream,
}

/// A `hold` or `release` rule. The last one that matches a message decides.
#[derive(Clone, Debug)]
struct Hold {
    pattern: Pattern,
    holds: bool,
}

/// What a link does to one message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Delivery {
    pub(super) lost: bool,
    pub(super) latency: Micros,
    pub(super) duplicate_latency: Option<Micros>,
}

impl Network {
    pub(super) fn new(seed: u64) -> Network {
        Network { in_flight: BTreeMap::new(), links: BTreeMap::new(), holds: Vec::new(), seed }
    }

    /// Whether the link is cut in this direction.
    pub fn is_cut(&self, from: Party, to: Party) -> bool {
        self.links.get(&(from, to)).is_some_and(|link| link.cut)
    }

    /// Returns the link's own settings, or `None` if it uses the common ones.
    pub fn link_settings(&self, from: Party, to: Party) -> Option<&LinkSettings> {
        self.links.get(&(from, to))?.custom_settings.as_ref()
    }

    /// Iterates over the links that have settings of their own, one direction at a time.
    pub fn own_settings(&self) -> impl Iterator<Item = (Ends, &LinkSettings)> {
        self.links.iter().filter_map(|(&(from, to), link)| {
            Some((Ends { from, to, both: false }, link.custom_settings.as_ref()?))
        })
    }

    /// Returns whether a message is held, or a `hold` that hasn't been released will hold future ones.
    pub fn holds_any(&self) -> bool {
        let is_in_force = |(at, hold): (usize, &Hold)| {
            let is_released =
                self.holds[at..].iter().any(|later| !later.holds && later.pattern == hold.pattern);
            hold.holds && matches!(hold.pattern, Pattern::Fits { .. }) && !is_released
        };
        self.in_flight.values().any(|flight| flight.held) || self.holds.iter().enumerate().any(is_in_force)
    }

    /// Returns the message counts for one direction of a link.
    pub fn counts(&self, from: Party, to: Party) -> Counts {
        self.links.get(&(from, to)).map_or_else(Counts::default, |link| link.counts)
    }

    /// Counts a message that was sent or lost.
    pub(super) fn count(&mut self, news: &EventDetail) {
        match news {
            EventDetail::Sent(packet) => {
                let counts = &mut self.link(packet.from, packet.to).counts;
                counts.sent += 1;
                counts.doubled += u32::from(packet.copy_of.is_some());
            }
            EventDetail::Lost(packet, _) => self.link(packet.from, packet.to).counts.lost += 1,
            _ => {}
        }
    }

    /// Iterates over the cut links of servers and clients, one direction at a time.
    pub fn cuts(&self) -> impl Iterator<Item = (Party, Party)> {
        self.links.iter().filter(|(_, link)| link.cut).map(|(ends, _)| *ends)
    }

    /// Whether any link is cut.
    pub fn any_cut(&self) -> bool {
        self.links.values().any(|link| link.cut)
    }

    pub(super) fn set_cut(&mut self, ends: Ends, cut: bool) {
        for (from, to) in ends.directions() {
            self.link(from, to).cut = cut;
        }
    }

    /// Cuts each link whose own settings lose every message, and takes that loss away.
    pub(super) fn replace_total_loss(&mut self) {
        for link in self.links.values_mut() {
            if let Some(settings) = link.custom_settings.as_mut().filter(|it| it.loses_everything()) {
                settings.loss = Share(0);
                link.cut = true;
            }
        }
    }

    pub(super) fn heal_all(&mut self) {
        self.links.values_mut().for_each(|link| link.cut = false);
    }

    /// Changes a link's own settings, which start as a copy of the common ones.
    pub(super) fn set_link(&mut self, ends: Ends, common: &LinkSettings, change: impl Fn(&mut LinkSettings)) {
        for (from, to) in ends.directions() {
            change(self.link(from, to).custom_settings.get_or_insert_with(|| common.clone()));
        }
    }

    pub(super) fn draw_delivery(&mut self, from: Party, to: Party, common: &LinkSettings) -> Delivery {
        let link = self.link(from, to);
        let settings = link.custom_settings.clone().unwrap_or_else(|| common.clone());
        let lost = link.rng.with_probability(settings.loss);
        let latency = link.rng.within(settings.latency);
        let copied = link.rng.with_probability(settings.duplicate);
        let later = link.rng.within(settings.latency);
        Delivery { lost, latency, duplicate_latency: copied.then_some(later) }
    }

    pub(super) fn hold(&mut self, pattern: Pattern) {
        self.holds.push(Hold { pattern, holds: true });
    }

    /// Stops holding future messages that match, or all if `None`.
    pub(super) fn release(&mut self, pattern: Option<Pattern>) {
        match pattern {
            None => self.holds.clear(),
            Some(pattern) => self.holds.push(Hold { pattern, holds: false }),
        }
    }

    pub(super) fn is_held(&self, packet: &Packet) -> bool {
        self.holds.iter().rev().find(|hold| hold.pattern.fits(packet)).is_some_and(|hold| hold.holds)
    }

    /// Returns the oldest message in flight that matches the pattern.
    pub fn oldest(&self, pattern: &Pattern) -> Option<&Flight> {
        self.in_flight.values().find(|flight| pattern.fits(&flight.packet))
    }

    fn link(&mut self, from: Party, to: Party) -> &mut Link {
        let new = || Link {
            cut: false,
            counts: Counts::default(),
            custom_settings: None,
            rng: RandomStream::new(self.seed, StreamPurpose::Link(from, to)),
        };
        self.links.entry((from, to)).or_insert_with(new)
    }
}

impl Ends {
    pub(super) fn directions(self) -> impl Iterator<Item = (Party, Party)> {
        let back = self.both.then_some((self.to, self.from));
        std::iter::once((self.from, self.to)).chain(back)
    }
}
