//! Keeps the requests that have ended, so that counting any range of time takes only logarithmic work.
//!
//! Each branch of the tree halves its range of time, and has a tally of all requests that were entered in it. Clones share
//! their nodes, and a new request copies only the nodes on its path.

use std::sync::Arc;

use super::request::{Flaw, Request};
use super::spans::TimeRange;
use crate::raft::Micros;
use crate::raft::chunked_vec::ChunkedVec;

const MAX_LEAF_REQUESTS: usize = 32;

/// Requests that ended alike, and took about equally long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The slowest of them, which stands for all.
    pub slowest: Request,
    pub count: u64,
    /// The turns that loads have skipped for routine requests among them.
    pub missed_by_rate: u64,
    row: u8,
}

impl Cell {
    pub fn of(request: Request) -> Cell {
        let missed_by_rate = if request.is_routine { request.missed_turns.into() } else { 0 };
        // Each doubling of the time has four rows.
        let micros = request.took.0.max(4);
        let shift = micros.ilog2() - 2;
        Cell { slowest: request, count: 1, missed_by_rate, row: (4 * shift) as u8 + (micros >> shift) as u8 }
    }

    /// Returns the shortest time of the cell's row, and that of the next row.
    pub fn latencies(&self) -> [Micros; 2] {
        let shift = self.row / 4 - 1;
        [4, 5].map(|first| Micros(u64::from(first + self.row % 4).saturating_mul(1 << shift)))
    }
}

/// Requests, sorted into cells.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Tally(pub Vec<Cell>);

impl Tally {
    pub fn add(&mut self, new: Cell) {
        let key = |cell: &Cell| (cell.row, cell.slowest.ending, cell.slowest.flaw);
        let Some(cell) = self.0.iter_mut().find(|cell| key(cell) == key(&new)) else {
            return self.0.push(new);
        };
        cell.count += new.count;
        cell.missed_by_rate += new.missed_by_rate;
        if new.slowest.took > cell.slowest.took {
            cell.slowest = new.slowest;
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Node {
    Leaf(Vec<Request>),
    Branch(Tally, [Arc<Node>; 2]),
    /// More requests than a leaf holds, all entered in the same microsecond, as those of a paste are.
    Burst(Tally, ChunkedVec<Request>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct RequestTree {
    root: Arc<Node>,
    /// The root covers the first `2^bits` microseconds.
    bits: u32,
}

impl Default for RequestTree {
    fn default() -> RequestTree {
        RequestTree { root: Arc::new(Node::Leaf(Vec::new())), bits: 0 }
    }
}

impl RequestTree {
    pub fn insert(&mut self, request: Request) {
        let bits = self.bits.max(u64::BITS - request.entered_at.0.leading_zeros());
        match Arc::make_mut(&mut self.root) {
            Node::Leaf(requests) if requests.len() < MAX_LEAF_REQUESTS => requests.push(request),
            root => root.grow_and_insert(self.bits, bits, request),
        }
        self.bits = bits;
    }

    /// Marks a request as wrong.
    pub fn mark_as_wrong(&mut self, request: &Request) {
        Arc::make_mut(&mut self.root).mark_as_wrong(self.bits, request);
    }

    /// Passes the requests that were entered in a range to `visit`. Those of an aligned period of at most `2^bits`
    /// microseconds may come in common cells. With `None`, each request has a cell of its own.
    pub fn visit(&self, range: TimeRange, bits: Option<u32>, visit: &mut dyn FnMut(Cell)) {
        self.root.visit((0, self.bits), range, bits, visit);
    }
}

impl Node {
    fn empty() -> Arc<Node> {
        Arc::new(Node::Leaf(Vec::new()))
    }

    fn grow_and_insert(&mut self, old_bits: u32, bits: u32, request: Request) {
        for _ in old_bits..bits {
            if !matches!(self, Node::Leaf(_)) {
                *self = Node::Branch(self.tally(), [Arc::new(self.clone()), Node::empty()]);
            }
        }
        self.insert(bits, request);
    }

    fn insert(&mut self, bits: u32, request: Request) {
        match self {
            Node::Leaf(requests) if requests.len() < MAX_LEAF_REQUESTS => requests.push(request),
            Node::Leaf(requests) => {
                let requests = std::mem::take(requests);
                *self = match bits {
                    0 => Node::Burst(Tally::default(), ChunkedVec::default()),
                    _ => Node::Branch(Tally::default(), [Node::empty(), Node::empty()]),
                };
                for request in requests.into_iter().chain([request]) {
                    self.insert(bits, request);
                }
            }
            Node::Branch(tally, halves) => {
                tally.add(Cell::of(request));
                Arc::make_mut(&mut halves[choose_half(bits, &request)]).insert(bits - 1, request);
            }
            Node::Burst(tally, requests) => {
                tally.add(Cell::of(request));
                requests.push(request);
            }
        }
    }

    fn mark_as_wrong(&mut self, bits: u32, wrong: &Request) {
        let mark = |request: &Request| match request.call == wrong.call {
            true => Request { flaw: Some(Flaw::Wrong), ..*request },
            false => *request,
        };
        match self {
            Node::Leaf(requests) => *requests = requests.iter().map(mark).collect(),
            Node::Branch(tally, halves) => {
                Arc::make_mut(&mut halves[choose_half(bits, wrong)]).mark_as_wrong(bits - 1, wrong);
                *tally = halves[0].tally();
                halves[1].tally().0.into_iter().for_each(|cell| tally.add(cell));
            }
            Node::Burst(tally, requests) => {
                *requests = requests.iter().map(mark).collect();
                *tally = count(requests.iter());
            }
        }
    }

    fn tally(&self) -> Tally {
        match self {
            Node::Leaf(requests) => count(requests.iter()),
            Node::Branch(tally, _) | Node::Burst(tally, _) => tally.clone(),
        }
    }

    fn visit(
        &self,
        (start, bits): (u64, u32),
        range: TimeRange,
        max_bits: Option<u32>,
        visit: &mut dyn FnMut(Cell),
    ) {
        let last = start + u64::MAX.checked_shr(u64::BITS - bits).unwrap_or(0);
        if last < range.from.0 || start > range.to.0 {
            return;
        }
        let is_whole = Some(bits) <= max_bits && range.from.0 <= start && last <= range.to.0;
        match self {
            Node::Branch(tally, _) | Node::Burst(tally, _) if is_whole => {
                tally.0.iter().copied().for_each(visit)
            }
            Node::Branch(_, [early, late]) => {
                early.visit((start, bits - 1), range, max_bits, visit);
                late.visit((start + (1 << (bits - 1)), bits - 1), range, max_bits, visit);
            }
            Node::Burst(_, requests) => requests.iter().for_each(|request| visit(Cell::of(*request))),
            Node::Leaf(requests) => {
                for request in requests.iter().filter(|request| range.contains(request.entered_at)) {
                    visit(Cell::of(*request));
                }
            }
        }
    }
}

/// Returns the half of a branch of `2^bits` microseconds in which a request belongs.
fn choose_half(bits: u32, request: &Request) -> usize {
    (request.entered_at.0 >> (bits - 1) & 1) as usize
}

fn count<'a>(requests: impl Iterator<Item = &'a Request>) -> Tally {
    let mut tally = Tally::default();
    requests.for_each(|request| tally.add(Cell::of(*request)));
    tally
}
