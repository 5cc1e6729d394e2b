//! Reads the original module, and assigns its functions to parts.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use wasmparser::{
    ElementItems, ElementKind, ExternalKind, FuncType, FunctionBody, Operator, Parser, Payload, TypeRef,
};

use crate::Outcome;
use crate::order;

/// The parsed module. Function indexes count the imports first.
#[derive(Default)]
pub struct SourceModule<'a> {
    pub bytes: &'a [u8],
    pub types: Vec<FuncType>,
    /// Each function's type, by its number among `types`.
    pub functions: Vec<u32>,
    /// How many of the functions are imported.
    pub imported: u32,
    /// The names of the imports.
    pub imports: Vec<&'a str>,
    pub bodies: Vec<FunctionBody<'a>>,
    pub globals: Vec<wasmparser::GlobalType>,
    pub tables: Vec<wasmparser::TableType>,
    pub memories: Vec<wasmparser::MemoryType>,
    /// The function in each slot of the first table. Rust's function pointers are such slots.
    pub pointers: BTreeMap<u32, u32>,
    /// The functions that JavaScript calls.
    roots: BTreeSet<u32>,
}

/// Functions up to this size in bytes stay with their callers.
const MAX_SMALL_BODY: usize = 60;

/// Which function goes where.
pub struct Plan {
    /// The part of each function. Imports belong to part 0.
    function_parts: Vec<usize>,
    /// The table slot of each function that another part calls. These follow the original slots.
    pub table_slots: BTreeMap<u32, u32>,
    /// The part and type of the functions behind each shared stub. These stubs end the first part.
    pub shared_stubs: Vec<(usize, u32)>,
    pub parts: Vec<Part>,
}

/// The functions of a part, in index order. The loaders come between `imported` and `defined`.
#[derive(Default)]
pub struct Part {
    /// The original imports for the first part; for later parts, the earlier functions that they call.
    pub imported: Vec<u32>,
    /// The functions that it defines.
    pub defined: Vec<u32>,
    /// The functions of later parts that it calls.
    pub stubs: Vec<u32>,
    /// Maps original function indexes to indexes in this part.
    pub local_indexes: BTreeMap<u32, u32>,
}

impl Plan {
    pub fn part_of(&self, function: u32) -> usize {
        self.function_parts[function as usize]
    }

    /// Returns the table slots that a part fills, with local function indexes. The first part gives the pointers to later
    /// functions a shared stub, and the later part then overwrites that slot.
    pub fn table_entries(&self, whole: &SourceModule, number: usize) -> BTreeMap<u32, u32> {
        let part = &self.parts[number];
        let pointers = whole.pointers.iter().map(|(slot, function)| (*slot, *function));
        let called = self.table_slots.iter().map(|(function, slot)| (*slot, *function));
        let own = pointers.clone().chain(called).filter(|(_, function)| self.part_of(*function) == number);
        let mut entries: BTreeMap<u32, u32> =
            own.map(|(slot, function)| (slot, part.local_indexes[&function])).collect();
        if number == 0 {
            let first_stub = part.local_indexes.len() + self.parts.len() - 1;
            for (slot, function) in pointers {
                let target = (self.part_of(function), whole.functions[function as usize]);
                if let Ok(position) = self.shared_stubs.binary_search(&target) {
                    entries.insert(slot, (first_stub + position) as u32);
                }
            }
        }
        entries
    }
}

impl<'a> SourceModule<'a> {
    pub fn read(bytes: &'a [u8]) -> Outcome<SourceModule<'a>> {
        let mut whole = SourceModule { bytes, ..SourceModule::default() };
        for payload in Parser::new(0).parse_all(bytes) {
            whole.read_payload(payload?)?;
        }
        Ok(whole)
    }

    fn read_payload(&mut self, payload: Payload<'a>) -> Outcome {
        match payload {
            Payload::TypeSection(types) => {
                for group in types {
                    self.types.extend(group?.types().map(|ty| ty.unwrap_func().clone()));
                }
            }
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    let import = import?;
                    let TypeRef::Func(ty) = import.ty else {
                        return Err("imports more than functions".into());
                    };
                    self.functions.push(ty);
                    self.imports.push(import.name);
                    self.imported += 1;
                }
            }
            Payload::FunctionSection(functions) => {
                for ty in functions {
                    self.functions.push(ty?);
                }
            }
            Payload::TableSection(tables) => {
                for table in tables {
                    self.tables.push(table?.ty);
                }
            }
            Payload::MemorySection(memories) => {
                for memory in memories {
                    self.memories.push(memory?);
                }
            }
            Payload::GlobalSection(globals) => {
                for global in globals {
                    self.globals.push(global?.ty);
                }
            }
            Payload::ExportSection(exports) => {
                for export in exports {
                    let export = export?;
                    if export.kind == ExternalKind::Func {
                        self.roots.insert(export.index);
                    }
                }
            }
            Payload::StartSection { func, .. } => drop(self.roots.insert(func)),
            Payload::ElementSection(elements) => {
                for element in elements {
                    self.read_pointers(element?)?;
                }
            }
            Payload::CodeSectionEntry(body) => self.bodies.push(body),
            _ => {}
        }
        Ok(())
    }

    fn read_pointers(&mut self, element: wasmparser::Element<'a>) -> Outcome {
        let (
            ElementItems::Functions(functions),
            ElementKind::Active { table_index: None | Some(0), offset_expr },
        ) = (element.items, element.kind)
        else {
            return Err("more is filled than the first table with functions".into());
        };
        let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else {
            return Err("a table is filled at an offset that isn't constant".into());
        };
        for (slot, function) in (value as u32..).zip(functions) {
            self.pointers.insert(slot, function?);
        }
        Ok(())
    }

    pub fn body(&self, function: u32) -> &FunctionBody<'a> {
        &self.bodies[(function - self.imported) as usize]
    }

    /// Returns the functions that it calls directly.
    fn callees(&self, function: u32) -> Outcome<Vec<u32>> {
        let mut called = Vec::new();
        for operator in self.body(function).get_operators_reader()? {
            match operator? {
                Operator::Call { function_index } => called.push(function_index),
                Operator::RefFunc { .. } | Operator::ReturnCall { .. } => {
                    return Err("an instruction that rustc does not write".into());
                }
                _ => {}
            }
        }
        Ok(called)
    }

    /// Moves small functions into their caller's part. They cost little more than a stub, and missing one would block
    /// the page on a fetch.
    pub fn keep_small_with_callers(&self, homes: &[usize]) -> Outcome<Vec<usize>> {
        let mut adjusted = homes.to_vec();
        for (function, home) in (self.imported..).zip(homes) {
            for called in self.callees(function)? {
                let Some(defined) = called.checked_sub(self.imported).map(|defined| defined as usize) else {
                    continue;
                };
                if self.bodies[defined].range().len() <= MAX_SMALL_BODY {
                    adjusted[defined] = adjusted[defined].min(*home);
                }
            }
        }
        Ok(adjusted)
    }

    /// Moves these functions, and all that they can call directly, from later parts into this one. What never returns, such
    /// as a panic, stays where it is.
    pub fn keep_callees_in(&self, part: usize, callers: &[u32], homes: &mut [usize]) -> Outcome {
        let mut reached = BTreeSet::from_iter(callers.iter().copied());
        let mut unread = callers.to_vec();
        while let Some(function) = unread.pop() {
            let home = &mut homes[(function - self.imported) as usize];
            *home = part.min(*home);
            for called in self.list_returning_callees(function)? {
                if called >= self.imported && reached.insert(called) {
                    unread.push(called);
                }
            }
        }
        Ok(())
    }

    fn list_returning_callees(&self, function: u32) -> Outcome<Vec<u32>> {
        let reader = self.body(function).get_operators_reader()?;
        let operators: Vec<Operator> = reader.into_iter().collect::<Result<_, _>>()?;
        let callees = operators.windows(2).filter_map(|pair| match pair {
            [_, Operator::Unreachable] => None,
            [Operator::Call { function_index }, _] => Some(*function_index),
            _ => None,
        });
        Ok(callees.collect())
    }

    /// Returns the functions that use an import whose name contains this text: directly, or through wasm-bindgen's wrapper.
    pub fn find_users_of_import(&self, name: &str) -> Outcome<Vec<u32>> {
        let named = (0..).zip(&self.imports).filter(|(_, import)| import.contains(name));
        let imports: Vec<u32> = named.map(|(function, _)| function).collect();
        let wrappers = self.find_callers(&imports)?;
        Ok([self.find_callers(&wrappers)?, wrappers].concat())
    }

    fn find_callers(&self, functions: &[u32]) -> Outcome<Vec<u32>> {
        let mut callers = Vec::new();
        for function in self.imported..self.functions.len() as u32 {
            if self.callees(function)?.iter().any(|called| functions.contains(called)) {
                callers.push(function);
            }
        }
        Ok(callers)
    }

    fn sort_by_similarity(&self, functions: &[u32]) -> Vec<u32> {
        let bodies: Vec<&[u8]> = functions.iter().map(|&function| self.body(function).as_bytes()).collect();
        order::order_by_similarity(&bodies).into_iter().map(|slot| functions[slot]).collect()
    }

    /// Plans the parts, given the part of each defined function.
    pub fn plan(&self, parts: usize, own_homes: &[usize]) -> Outcome<Plan> {
        let homes: Vec<usize> =
            std::iter::repeat_n(0, self.imported as usize).chain(own_homes.iter().copied()).collect();
        let home = |function: &u32| homes[*function as usize];
        let ty = |function: &u32| self.functions[*function as usize];
        let later_pointers = self.pointers.values().filter(|function| home(function) > 0);
        let shared_stubs: BTreeSet<(usize, u32)> = later_pointers.map(|it| (home(it), ty(it))).collect();
        let mut plan = Plan {
            function_parts: homes.clone(),
            table_slots: BTreeMap::new(),
            shared_stubs: shared_stubs.into_iter().collect(),
            parts: Vec::new(),
        };
        let mut called_elsewhere = BTreeSet::new();
        for number in 0..parts {
            let defined: Vec<u32> =
                (self.imported..homes.len() as u32).filter(|function| home(function) == number).collect();
            let defined = self.sort_by_similarity(&defined);
            let mut called = if number == 0 { self.roots.clone() } else { BTreeSet::new() };
            let mut calls: BTreeMap<u32, usize> = BTreeMap::new();
            for &function in &defined {
                self.callees(function)?.into_iter().for_each(|callee| *calls.entry(callee).or_default() += 1);
            }
            called.extend(calls.keys());
            let mut stubs: Vec<u32> = called.iter().copied().filter(|called| home(called) > number).collect();
            // Stubs of one type are almost identical, so they compress well together.
            stubs.sort_by_key(|stub| (home(stub), ty(stub), *stub));
            let mut earlier: Vec<u32> = called.into_iter().filter(|called| home(called) < number).collect();
            // A low index takes one byte. Among equals, the order of their slots compresses best.
            earlier.sort_by_key(|it| (Reverse(calls[it]), plan.parts[home(it)].local_indexes[it]));
            let imported: Vec<u32> = if number == 0 { (0..self.imported).collect() } else { earlier };
            called_elsewhere.extend(&stubs);
            called_elsewhere.extend(imported.iter().filter(|_| number > 0));
            let loads = (parts - number - 1) as u32;
            let numbers = imported.iter().copied().zip(0..);
            let after_imports = defined.iter().chain(&stubs).copied().zip(imported.len() as u32 + loads..);
            let numbers = numbers.chain(after_imports).collect();
            plan.parts.push(Part { imported, defined, stubs, local_indexes: numbers });
        }
        // Assign slots in the order of the first part's stubs and functions.
        let first = &plan.parts[0];
        let mut called: Vec<u32> = called_elsewhere.into_iter().collect();
        called.sort_by_key(|function| match home(function) {
            0 => (0, false, first.local_indexes[function], 0),
            later => (later, !first.local_indexes.contains_key(function), ty(function), *function),
        });
        plan.table_slots = called.into_iter().zip(self.tables[0].initial as u32..).collect();
        Ok(plan)
    }
}
