//! Reads the bounds of data objects and the pointers to them from the linker's output (`--emit-relocs`). wasm-opt does
//! not preserve this information.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use wasmparser::{
    DataKind, KnownCustom, Linking, Operator, Parser, Payload, RelocationEntry, RelocationType, SymbolInfo,
};

use crate::Outcome;

/// The address range of a data object.
pub type Object = Range<u32>;

#[derive(Default)]
pub struct LinkerInfo {
    /// All objects, by where they begin.
    pub objects: BTreeMap<u32, Object>,
    /// The objects that each constant in the code points to. It is usually the start address, but may be near it.
    pub code_pointers: BTreeMap<u32, Vec<Object>>,
    /// The objects that each object points to, by its start address.
    pub data_pointers: BTreeMap<u32, Vec<Object>>,
    /// The objects pointed to from outside any object.
    pub root_objects: Vec<Object>,
    /// The table slot of the destructor in each vtable, by the vtable's address.
    pub destructors: BTreeMap<u32, u32>,
    /// The addresses of the objects that hold the file, line and column of a possible panic.
    pub panic_locations: BTreeSet<u32>,
}

/// The size of a `panic::Location`: the address and length of a file's name, a line and a column.
const LOCATION_BYTES: usize = 16;

/// The raw contents of the relevant sections.
#[derive(Default)]
struct RawSections {
    /// The index of the data section.
    section: u32,
    /// The data section's offset in the file. Its parts and relocations count from there.
    offset: usize,
    parts: Vec<(Range<usize>, u32)>,
    /// The defined data symbols, by index.
    symbols: BTreeMap<u32, Object>,
    relocations: Vec<(u32, RelocationEntry)>,
}

impl LinkerInfo {
    pub fn read(bytes: &[u8]) -> Outcome<LinkerInfo> {
        let mut read = RawSections::default();
        let mut sections = 0;
        for payload in Parser::new(0).parse_all(bytes) {
            let payload = payload?;
            if let Payload::DataSection(_) = payload {
                read.section = sections;
            }
            sections += u32::from(payload.as_section().is_some());
            read.read_payload(payload)?;
        }
        if read.symbols.is_empty() {
            return Err("the linker was not asked for relocations".into());
        }
        let mut linked = LinkerInfo::default();
        let mut objects: Vec<Object> =
            read.symbols.values().filter(|object| !object.is_empty()).cloned().collect();
        objects.sort_by_key(|object| object.start);
        for object in objects {
            linked.add(object);
        }
        for (section, relocation) in &read.relocations {
            match relocation.ty {
                RelocationType::TableIndexI32 if *section == read.section => {
                    linked.add_destructor(&read, &bytes[read.offset..], relocation.offset as usize);
                }
                _ => linked.relocate(&read, *section, relocation),
            }
        }
        linked.add_panic_locations(&read, &bytes[read.offset..]);
        Ok(linked)
    }

    /// Notes the objects that have the size of a location, and point only to the name of a Rust file.
    fn add_panic_locations(&mut self, read: &RawSections, section: &[u8]) {
        for (address, targets) in &self.data_pointers {
            if let [file] = &targets[..]
                && self.objects[address].len() == LOCATION_BYTES
                && let Some(position) = read.find_position(file.start)
                && section[position..][..file.len()].ends_with(b".rs\0")
            {
                self.panic_locations.insert(*address);
            }
        }
    }

    /// Adds an object, merging overlaps. Objects must be added in address order.
    fn add(&mut self, object: Object) {
        match self.objects.last_entry() {
            Some(mut last) if object.start < last.get().end => {
                last.get_mut().end = last.get().end.max(object.end);
            }
            _ => drop(self.objects.insert(object.start, object)),
        }
    }

    fn relocate(&mut self, read: &RawSections, section: u32, relocation: &RelocationEntry) {
        use RelocationType::{MemoryAddrI32, MemoryAddrLeb, MemoryAddrSleb};
        let Some(object) = read.symbols.get(&relocation.index) else { return };
        match relocation.ty {
            MemoryAddrLeb | MemoryAddrSleb => {
                let pointer = (i64::from(object.start) + relocation.addend) as u32;
                self.code_pointers.entry(pointer).or_default().push(object.clone());
            }
            MemoryAddrI32 if section == read.section => {
                match read
                    .find_address(relocation.offset as usize)
                    .and_then(|address| self.object_at(address))
                {
                    Some(holder) => self.data_pointers.entry(holder.start).or_default().push(object.clone()),
                    None => self.root_objects.push(object.clone()),
                }
            }
            _ => {}
        }
    }

    /// Notes the function pointer at this position of the data section, if a vtable begins there. A vtable has the
    /// destructor, the size and the alignment of a type, and then its methods.
    fn add_destructor(&mut self, read: &RawSections, section: &[u8], position: usize) {
        let Some(address) = read.find_address(position).filter(|it| self.objects.contains_key(it)) else {
            return;
        };
        if let [slot, _size, alignment, ..] = section[position..].as_chunks().0
            && u32::from_le_bytes(*alignment).is_power_of_two()
        {
            self.destructors.insert(address, u32::from_le_bytes(*slot));
        }
    }

    /// Returns the object that contains this address.
    pub fn object_at(&self, address: u32) -> Option<Object> {
        let (_, object) = self.objects.range(..=address).next_back()?;
        object.contains(&address).then(|| object.clone())
    }
}

impl RawSections {
    /// Returns the address in memory of a position in the data section.
    fn find_address(&self, position: usize) -> Option<u32> {
        let (part, address) = self.parts.iter().find(|(part, _)| part.contains(&position))?;
        Some(address + (position - part.start) as u32)
    }

    /// Returns the position in the data section of an address in memory.
    fn find_position(&self, address: u32) -> Option<usize> {
        self.parts.iter().find_map(|(part, start)| part.clone().nth(address.checked_sub(*start)? as usize))
    }

    fn read_payload(&mut self, payload: Payload) -> Outcome {
        match payload {
            Payload::DataSection(parts) => {
                self.offset = parts.range().start;
                for part in parts {
                    let part = part?;
                    let DataKind::Active { offset_expr, .. } = part.kind else {
                        return Err("a passive data segment".into());
                    };
                    let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
                        return Err("a data segment without a constant offset".into());
                    };
                    let end = part.range.end - self.offset;
                    self.parts.push((end - part.data.len()..end, value as u32));
                }
            }
            Payload::CustomSection(section) => match section.as_known() {
                KnownCustom::Linking(linking) => {
                    for part in linking.subsections() {
                        if let Linking::SymbolTable(symbols) = part? {
                            self.read_symbols(symbols)?;
                        }
                    }
                }
                KnownCustom::Reloc(relocations) => {
                    for entry in relocations.entries() {
                        self.relocations.push((relocations.section_index(), entry?));
                    }
                }
                _ => {}
            },
            _ => {}
        }
        Ok(())
    }

    fn read_symbols(&mut self, symbols: wasmparser::SymbolInfoMap) -> Outcome {
        for (number, symbol) in (0..).zip(symbols) {
            let SymbolInfo::Data { symbol: Some(position), .. } = symbol? else { continue };
            let Some((_, part)) = self.parts.get(position.index as usize) else { continue };
            let begin = part + position.offset;
            self.symbols.insert(number, begin..begin + position.size);
        }
        Ok(())
    }
}
