//! Assigns static data to parts. Each object goes to the first part whose functions can reach it, so it is loaded
//! before it is read. The locations of panics go to the last part, because only the panic hook reads them, which is there.

use std::collections::BTreeSet;
use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{ConstExpr, DataSection, MemArg};
use wasmparser::{DataKind, Operator, Parser, Payload};

use crate::Outcome;
use crate::linked::{LinkerInfo, Object};
use crate::whole::SourceModule;

/// The values that Rust uses for `None` in an `Option<char>` and similar types. They are hardly ever addresses.
const CHAR_NICHE_VALUES: std::ops::Range<u32> = 0x11_0000..0x11_0008;

/// An upper bound on data addresses and lengths. If either half of a 64-bit constant exceeds it, the constant is not a
/// pointer.
const MAX_DATA_ADDRESS: u32 = 1 << 24;

/// The greatest distance between an address that the linker wrote and one that wasm-opt derives from it, as by adding a
/// field's offset. A constant that lies deeper in a large object is a plain number, such as 1,600,000 microseconds.
const MAX_DERIVED_OFFSET: u32 = 1024;

/// A data segment: bytes and their address.
pub struct Chunk {
    pub at: u32,
    pub bytes: Vec<u8>,
}

impl Chunk {
    fn end(&self) -> u32 {
        self.at + self.bytes.len() as u32
    }
}

/// Gaps up to this size cost less than the header of a new segment.
const MAX_GAP: u32 = 8;
/// With gzip, so do this many zeros.
const MAX_ZEROS: u32 = 256;

/// Divides the data, given each part's functions. Bytes outside any object go to the first part, and unreachable
/// objects to the last.
pub fn divide(whole: &SourceModule, parts: &[&[u32]], linked: &LinkerInfo) -> Outcome<Vec<Vec<Chunk>>> {
    let mut reach = ReachableObjects { linked, objects: BTreeSet::new() };
    linked.root_objects.iter().for_each(|object| reach.mark_reachable(object.clone()));
    let last = parts.len() - 1;
    // The objects reachable once each part has loaded.
    let mut reached = Vec::new();
    for functions in &parts[..last] {
        for &function in *functions {
            for number in possible_addresses(whole, function)? {
                reach.mark_from_constant(number);
            }
        }
        reached.push(merge_adjacent(&reach.objects));
    }
    let home = |address: u32| {
        let has = |objects: &Vec<Object>| {
            let next = objects.partition_point(|object| object.end <= address);
            objects.get(next).is_some_and(|object| object.contains(&address))
        };
        linked.object_at(address).map_or(0, |_| reached.iter().position(has).unwrap_or(last))
    };
    let mut data: Vec<Vec<Chunk>> = parts.iter().map(|_| Vec::new()).collect();
    for chunk in chunks(whole)? {
        let end = chunk.end();
        let mut at = chunk.at;
        while at < end {
            let part = home(at);
            let to = (at + 1..end).find(|address| home(*address) != part).unwrap_or(end);
            let bytes = &chunk.bytes[(at - chunk.at) as usize..(to - chunk.at) as usize];
            if let Some(next) = trim_zeros(at, bytes) {
                // Zeros must overwrite neither the first part's bytes nor an object that may be in use.
                let first_end = data[0].last().map_or(0, Chunk::end);
                append(&mut data[part], next, |address| {
                    address >= first_end && (linked.object_at(address).is_none() || home(address) >= part)
                });
            }
            at = to;
        }
    }
    Ok(data)
}

/// Adds a chunk to a part. It joins the previous chunk if the gap between them is short and may be filled with zeros.
fn append(chunks: &mut Vec<Chunk>, next: Chunk, may_fill: impl Fn(u32) -> bool) {
    if let Some(last) = chunks.last_mut()
        && last.end() <= next.at
        && next.at - last.end() <= MAX_ZEROS
        && (last.end()..next.at).all(may_fill)
    {
        last.bytes.resize((next.at - last.at) as usize, 0);
        last.bytes.extend(next.bytes);
    } else {
        chunks.push(next);
    }
}

/// Returns the destructors of the trait objects that these functions can create.
pub fn find_destructors(whole: &SourceModule, functions: &[u32], linked: &LinkerInfo) -> Outcome<Vec<u32>> {
    let mut destructors = Vec::new();
    for &function in functions {
        for number in possible_addresses(whole, function)? {
            destructors.extend(linked.destructors.get(&number).and_then(|slot| whole.pointers.get(slot)));
        }
    }
    Ok(destructors)
}

/// Returns the chunk without the zeros at its ends, or `None` if nothing else is left. Memory begins as zeros, and the
/// padding between objects would otherwise cost the first part a thousand segments.
fn trim_zeros(at: u32, bytes: &[u8]) -> Option<Chunk> {
    let first = bytes.iter().position(|byte| *byte != 0)?;
    let last = bytes.iter().rposition(|byte| *byte != 0)?;
    Some(Chunk { at: at + first as u32, bytes: bytes[first..=last].to_vec() })
}

/// Merges objects that overlap or nearly touch.
fn merge_adjacent(objects: &BTreeSet<(u32, u32)>) -> Vec<Object> {
    let mut joined: Vec<Object> = Vec::new();
    for &(begin, end) in objects {
        match joined.last_mut() {
            Some(last) if begin <= last.end + MAX_GAP => last.end = last.end.max(end),
            _ => joined.push(begin..end),
        }
    }
    joined
}

/// The objects that can be reached.
struct ReachableObjects<'a> {
    linked: &'a LinkerInfo,
    objects: BTreeSet<(u32, u32)>,
}

impl ReachableObjects<'_> {
    /// Marks the objects that a constant may point to, whether the linker wrote it or wasm-opt derived it.
    fn mark_from_constant(&mut self, number: u32) {
        let known = self.linked.code_pointers.get(&number).into_iter().flatten().cloned();
        let likely = self.linked.object_at(number).filter(|object| self.may_be_derived(number, object));
        let objects: Vec<Object> = known.chain(likely).collect();
        objects.into_iter().for_each(|object| self.mark_reachable(object));
    }

    /// Returns whether a number within an object is near the object's start, or near an address in the linker's code.
    fn may_be_derived(&self, number: u32, object: &Object) -> bool {
        let near = number.saturating_sub(MAX_DERIVED_OFFSET)..=number.saturating_add(MAX_DERIVED_OFFSET);
        let mut pointers = self.linked.code_pointers.range(near.clone());
        let is_near = near.contains(&object.start)
            || pointers.any(|(_, targets)| targets.iter().any(|it| object.contains(&it.start)));
        is_near && !CHAR_NICHE_VALUES.contains(&number)
    }

    fn mark_reachable(&mut self, object: Object) {
        let mut waiting = vec![object];
        while let Some(object) = waiting.pop() {
            // Include the objects that it overlaps.
            let whole = self.linked.object_at(object.start).unwrap_or(object);
            let is_location = self.linked.panic_locations.contains(&whole.start);
            if !is_location && self.objects.insert((whole.start, whole.end)) {
                waiting.extend(self.linked.data_pointers.get(&whole.start).into_iter().flatten().cloned());
            }
        }
    }
}

/// Returns all numbers in a function that may be addresses.
fn possible_addresses(whole: &SourceModule, function: u32) -> Outcome<BTreeSet<u32>> {
    let mut numbers = AddressCollector(BTreeSet::new());
    for operator in whole.body(function).get_operators_reader()? {
        let operator = operator?;
        match operator {
            Operator::I32Const { value } => drop(numbers.0.insert(value as u32)),
            // Two 32-bit values packed together: an address and a length, or two addresses.
            Operator::I64Const { value } => {
                let halves = [value as u32, (value >> 32) as u32];
                numbers
                    .0
                    .extend(halves.iter().filter(|_| halves.iter().all(|half| *half < MAX_DATA_ADDRESS)));
            }
            _ => {}
        }
        numbers.instruction(operator)?;
    }
    Ok(numbers.0)
}

struct AddressCollector(BTreeSet<u32>);

impl Reencode for AddressCollector {
    type Error = Infallible;

    fn mem_arg(&mut self, argument: wasmparser::MemArg) -> Result<MemArg, Error> {
        self.0.insert(argument.offset as u32);
        utils::mem_arg(self, argument)
    }
}

fn chunks(whole: &SourceModule) -> Outcome<Vec<Chunk>> {
    let mut chunks = Vec::new();
    for payload in Parser::new(0).parse_all(whole.bytes) {
        let Payload::DataSection(parts) = payload? else { continue };
        for part in parts {
            let part = part?;
            let location = match &part.kind {
                DataKind::Active { offset_expr, .. } => offset_expr.get_operators_reader().read()?,
                DataKind::Passive => Operator::Nop,
            };
            let Operator::I32Const { value } = location else {
                return Err("a data segment without a constant offset".into());
            };
            chunks.push(Chunk { at: value as u32, bytes: part.data.to_vec() });
        }
    }
    Ok(chunks)
}

/// Builds the data section for these chunks.
pub fn section(chunks: &[Chunk]) -> DataSection {
    let mut section = DataSection::new();
    for chunk in chunks {
        let bytes: &Vec<u8> = &chunk.bytes;
        section.active(0, &ConstExpr::i32_const(chunk.at as i32), bytes.iter().copied());
    }
    section
}
