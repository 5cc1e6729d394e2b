//! Writes a later part. It shares the first part's memory, tables and globals.

use wasm_encoder::reencode::{Error, Reencode, RoundtripReencoder, utils};
use wasm_encoder::{
    CodeSection, EntityType, FunctionSection, GlobalType, ImportSection, Module, TypeSection, ValType,
};

use crate::Outcome;
use crate::data::{Chunk, section};
use crate::stub::{called_slot, copy_noting_slots, element_section, stubs};
use crate::whole::{Part, Plan, SourceModule};

struct LaterPartEncoder<'a>(&'a Part);

impl Reencode for LaterPartEncoder<'_> {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.0.local_indexes[&function])
    }
}

pub fn encode_part(whole: &SourceModule, plan: &Plan, number: usize, data: &[Chunk]) -> Outcome<Vec<u8>> {
    let part = &plan.parts[number];
    let mut rest = LaterPartEncoder(part);
    let mut module = Module::new();
    module.section(&types(whole)?);
    module.section(&imports(whole, plan, number)?);
    let mut functions = FunctionSection::new();
    for function in part.defined.iter().chain(&part.stubs) {
        functions.function(whole.functions[*function as usize]);
    }
    module.section(&functions);
    module.section(&element_section(&plan.table_entries(whole, number)));
    let mut code = CodeSection::new();
    // Once the last part has loaded, no shared stub is left in the table.
    let is_last = number + 1 == plan.parts.len();
    for &function in &part.defined {
        if is_last {
            rest.parse_function_body(&mut code, whole.body(function).clone())?;
        } else {
            code.function(&copy_noting_slots(&mut rest, whole.body(function), called_slot(whole, plan))?);
        }
    }
    for stub in stubs(whole, plan, number) {
        code.function(&stub);
    }
    module.section(&code);
    module.section(&section(data));
    Ok(module.finish())
}

/// Returns the original types, plus that of the loaders.
fn types(whole: &SourceModule) -> Outcome<TypeSection> {
    let mut types = TypeSection::new();
    for ty in &whole.types {
        types.ty().func_type(&RoundtripReencoder.func_type(ty.clone())?);
    }
    types.ty().function([], []);
    Ok(types)
}

/// Imports the needed functions, and all memories, tables and globals so that they keep their indexes.
fn imports(whole: &SourceModule, plan: &Plan, number: usize) -> Outcome<ImportSection> {
    let mut imports = ImportSection::new();
    let mut import = |letter: &str, number: usize, what: EntityType| {
        imports.import("first", &format!("{letter}{number}"), what);
    };
    for (number, memory) in whole.memories.iter().enumerate() {
        import("m", number, EntityType::Memory(utils::memory_type(&mut RoundtripReencoder, *memory)));
    }
    for (number, table) in whole.tables.iter().enumerate() {
        // Import the table with its original minimum size, which the grown table satisfies.
        let mut ty = utils::table_type(&mut RoundtripReencoder, *table)?;
        ty.maximum = None;
        import("t", number, EntityType::Table(ty));
    }
    for (number, global) in whole.globals.iter().enumerate() {
        import("g", number, EntityType::Global(utils::global_type(&mut RoundtripReencoder, *global)?));
    }
    let own_global = EntityType::Global(GlobalType { val_type: ValType::I32, mutable: true, shared: false });
    for part in 1..plan.parts.len() {
        import("here", part, own_global);
    }
    import("slot", 0, own_global);
    for function in &plan.parts[number].imported {
        let ty = whole.functions[*function as usize];
        import("f", plan.table_slots[function] as usize, EntityType::Function(ty));
    }
    for later in number + 1..plan.parts.len() {
        imports.import("rest", &format!("load{later}"), EntityType::Function(whole.types.len() as u32));
    }
    Ok(imports)
}
