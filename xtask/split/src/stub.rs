//! Stubs for functions that are in a later part.
//!
//! A function that is called directly has its own stub. Thousands are only called through the table, and those of one type
//! share a stub, which saves a twentieth of the first part. So that a shared stub knows which function was meant, each
//! indirect call notes its slot in a global.

use std::collections::BTreeMap;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    BlockType, ConstExpr, ElementSection, Elements, Function, GlobalSection, GlobalType, Instruction, ValType,
};
use wasmparser::{FunctionBody, Operator};

use crate::whole::{Plan, SourceModule};

/// Returns the index of the global that becomes 1 once this part has loaded.
pub fn loaded_flag(whole: &SourceModule, part: usize) -> u32 {
    (whole.globals.len() + part - 1) as u32
}

/// Returns a part's stubs. Each loads the target's part if necessary, and then calls through the table.
pub fn stubs(whole: &SourceModule, plan: &Plan, part: usize) -> Vec<Function> {
    let write = |function: &u32| {
        let (home, ty) = (plan.part_of(*function), whole.functions[*function as usize]);
        let mut stub = Function::new([]);
        stub.instruction(&Instruction::GlobalGet(loaded_flag(whole, home)));
        stub.instruction(&Instruction::I32Eqz);
        stub.instruction(&Instruction::If(BlockType::Empty));
        stub.instruction(&Instruction::Call((plan.parts[part].imported.len() + home - part - 1) as u32));
        stub.instruction(&Instruction::End);
        for parameter in 0..whole.types[ty as usize].params().len() as u32 {
            stub.instruction(&Instruction::LocalGet(parameter));
        }
        stub.instruction(&Instruction::I32Const(plan.table_slots[function] as i32));
        stub.instruction(&Instruction::CallIndirect { type_index: ty, table_index: 0 });
        stub.instruction(&Instruction::End);
        stub
    };
    plan.parts[part].stubs.iter().map(write).collect()
}

/// Returns the index of the global that holds the slot of the latest indirect call.
pub fn called_slot(whole: &SourceModule, plan: &Plan) -> u32 {
    loaded_flag(whole, plan.parts.len())
}

/// Returns the first part's shared stubs. Each loads a part, which overwrites the slot, and then calls that slot again.
pub fn shared_stubs(whole: &SourceModule, plan: &Plan) -> Vec<Function> {
    let write = |&(home, ty): &(usize, u32)| {
        let mut stub = Function::new([]);
        for parameter in 0..whole.types[ty as usize].params().len() as u32 {
            stub.instruction(&Instruction::LocalGet(parameter));
        }
        stub.instruction(&Instruction::GlobalGet(called_slot(whole, plan)));
        stub.instruction(&Instruction::Call(whole.imported + home as u32 - 1));
        stub.instruction(&Instruction::CallIndirect { type_index: ty, table_index: 0 });
        stub.instruction(&Instruction::End);
        stub
    };
    plan.shared_stubs.iter().map(write).collect()
}

/// Copies a function, and makes each of its indirect calls note its slot in this global.
pub fn copy_noting_slots<R: Reencode>(
    encoder: &mut R,
    body: &FunctionBody,
    global: u32,
) -> Result<Function, Error<R::Error>> {
    let mut function = encoder.new_function_with_parsed_locals(body)?;
    for operator in body.get_operators_reader()? {
        let operator = operator?;
        if matches!(operator, Operator::CallIndirect { .. }) {
            function.instruction(&Instruction::GlobalSet(global));
            function.instruction(&Instruction::GlobalGet(global));
        }
        function.instruction(&encoder.instruction(operator)?);
    }
    Ok(function)
}

/// Builds the section that puts these functions into these slots, with one segment for each unbroken row of slots.
pub fn element_section(entries: &BTreeMap<u32, u32>) -> ElementSection {
    let entries: Vec<(u32, u32)> = entries.iter().map(|(slot, function)| (*slot, *function)).collect();
    let mut section = ElementSection::new();
    for row in entries.chunk_by(|(slot, _), (next, _)| slot + 1 == *next) {
        let functions: Vec<u32> = row.iter().map(|(_, function)| *function).collect();
        section.active(None, &ConstExpr::i32_const(row[0].0 as i32), Elements::Functions(functions.into()));
    }
    section
}

/// Adds mutable numbers that begin at zero.
pub fn add_globals(globals: &mut GlobalSection, count: usize) {
    let number = GlobalType { val_type: ValType::I32, mutable: true, shared: false };
    for _ in 0..count {
        globals.global(number, &ConstExpr::i32_const(0));
    }
}
