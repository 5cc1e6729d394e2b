//! Finds the pieces that can be outlined: cold code that starts and ends with an empty block stack.

use std::collections::BTreeSet;

use wasmparser::{BlockType, Operator};

use crate::body::Body;
use crate::live::{Locals, live};

/// A piece of a body.
pub struct Region {
    pub from: usize,
    pub to: usize,
    /// The locals whose values it needs.
    pub takes: Vec<u32>,
    /// The locals that it writes and later code reads.
    pub gives: Vec<u32>,
    /// Its branches to outside code.
    pub exits: Vec<Exit>,
    /// Whether it can fall through.
    pub falls: bool,
    /// All locals that it uses.
    pub uses: BTreeSet<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// A branch to a label, relative to the block that contains the piece.
    Label(u32),
    Return,
}

/// Minimum size of a piece in bytes. Smaller ones do not pay for a call, a stub and the risk of a blocking fetch.
const MIN_PIECE_BYTES: usize = 60;

pub fn regions(body: &Body, ran: impl Fn(u32) -> bool) -> Vec<Region> {
    let mut search = Search { body, ran, live: live(body), around: Vec::new(), found: Vec::new() };
    search.list(0, body.places.len() - 1);
    search.found
}

struct Search<'a, F> {
    body: &'a Body<'a>,
    ran: F,
    live: Vec<Locals>,
    /// The instructions that opened the enclosing blocks, outermost first.
    around: Vec<usize>,
    found: Vec<Region>,
}

impl<F: Fn(u32) -> bool> Search<'_, F> {
    fn list(&mut self, from: usize, to: usize) {
        let mut place = from;
        while place < to {
            let end = self.cold_until(place, to);
            if end > place {
                self.take(place, end);
                place = end;
            } else {
                self.look_within(place);
                place = self.body.next(place);
            }
        }
    }

    fn look_within(&mut self, place: usize) {
        self.around.push(place);
        for (from, to) in self.body.within(place) {
            self.list(from, to);
        }
        self.around.pop();
    }

    /// Returns whether a piece can start or end here.
    fn is_cut(&self, place: usize) -> bool {
        let here = &self.body.places[place];
        here.dead || here.height == 0
    }

    /// Returns the end of the longest cold piece that starts at `from`, or `from` if there is none.
    fn cold_until(&self, from: usize, to: usize) -> usize {
        let (mut place, mut end) = (from, from);
        let begins = self.is_cut(from) && !self.body.places[from].dead;
        while place < to && begins && !(self.ran)(self.body.places[place].stretch) {
            place = self.body.next(place);
            if self.is_cut(place) {
                end = place;
            }
        }
        end
    }

    /// Outlines as much of a range as possible.
    fn take(&mut self, from: usize, to: usize) {
        let mut start = from;
        while start < to {
            let cuts = self.cuts(start, to);
            let limit = self.region(start, to).err().unwrap_or(to);
            let last = cuts.iter().copied().take_while(|&cut| cut <= limit).last();
            match last.and_then(|end| self.region(start, end).ok()) {
                Some(region) if self.is_worth(&region) => self.found.push(region),
                Some(_) => {}
                None => self.places(start, cuts[0]).into_iter().for_each(|place| self.look_within(place)),
            }
            start = last.unwrap_or(cuts[0]);
        }
    }

    fn places(&self, from: usize, to: usize) -> Vec<usize> {
        std::iter::successors(Some(from), |&place| Some(self.body.next(place)))
            .take_while(|&place| place < to)
            .collect()
    }

    /// Returns the possible ends of a piece that starts at `from`.
    fn cuts(&self, from: usize, to: usize) -> Vec<usize> {
        let inner = self.places(from, to).into_iter().skip(1).filter(|&place| self.is_cut(place));
        inner.chain([to]).collect()
    }

    fn is_worth(&self, region: &Region) -> bool {
        let places = &self.body.places;
        let bytes = places[region.to].offset - places[region.from].offset;
        let passed = region.takes.len() * 2 + region.gives.len() * 3 + region.exits.len() * 4;
        bytes > MIN_PIECE_BYTES + passed
    }

    /// Returns the piece for a range, or the index of a branch that leaves it with a value, which is not supported.
    fn region(&self, from: usize, to: usize) -> Result<Region, usize> {
        let exits = self.exits(from, to)?;
        let falls = !self.body.places[to].dead;
        let after = self.live_after(to, falls, &exits);
        let (mut uses, mut changes) = (BTreeSet::new(), BTreeSet::new());
        for place in &self.body.places[from..to] {
            match place.operator {
                Operator::LocalGet { local_index } => drop(uses.insert(local_index)),
                Operator::LocalSet { local_index } | Operator::LocalTee { local_index } => {
                    uses.insert(local_index);
                    changes.insert(local_index);
                }
                _ => {}
            }
        }
        let gives = changes.into_iter().filter(|&local| after.contains(local)).collect();
        let takes = uses.iter().copied().filter(|&local| self.live[from].contains(local)).collect();
        Ok(Region { from, to, takes, gives, exits, falls, uses })
    }

    fn exits(&self, from: usize, to: usize) -> Result<Vec<Exit>, usize> {
        let mut exits: Vec<Exit> = Vec::new();
        let mut depth = 0u32;
        for (number, place) in self.body.places[..to].iter().enumerate().skip(from) {
            let labels = match &place.operator {
                Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } => {
                    depth += 1;
                    continue;
                }
                Operator::End => {
                    depth -= 1;
                    continue;
                }
                Operator::Br { relative_depth } | Operator::BrIf { relative_depth } => vec![*relative_depth],
                Operator::BrTable { targets } => {
                    targets.targets().flatten().chain([targets.default()]).collect()
                }
                Operator::Return => vec![self.around.len() as u32 + depth],
                _ => continue,
            };
            for label in labels.into_iter().filter_map(|label| label.checked_sub(depth)) {
                let exit = self.exit(label, &place.operator).ok_or(number)?;
                if !exits.contains(&exit) {
                    exits.push(exit);
                }
            }
        }
        Ok(exits)
    }

    /// Returns the exit for a branch out of the piece. Only a return may carry a value.
    fn exit(&self, label: u32, operator: &Operator) -> Option<Exit> {
        let Some(outer) = self.around.len().checked_sub(1 + label as usize) else {
            let goes_always = matches!(operator, Operator::Br { .. } | Operator::Return);
            let values = self.body.results.len();
            return (values == 0 || values == 1 && goes_always).then_some(Exit::Return);
        };
        let bare = match self.body.places[self.around[outer]].operator {
            Operator::Loop { blockty } => !matches!(blockty, BlockType::FuncType(_)),
            Operator::Block { blockty } | Operator::If { blockty } => blockty == BlockType::Empty,
            _ => false,
        };
        bare.then_some(Exit::Label(label))
    }

    fn live_after(&self, to: usize, falls: bool, exits: &[Exit]) -> Locals {
        let mut after = if falls { self.live[to].clone() } else { Locals::default() };
        for exit in exits {
            if let Exit::Label(label) = *exit {
                let opener = self.around[self.around.len() - 1 - label as usize];
                let here = &self.body.places[opener];
                let goes_to = if matches!(here.operator, Operator::Loop { .. }) { opener } else { here.end };
                after.add(&self.live[goes_to]);
            }
        }
        after
    }
}
