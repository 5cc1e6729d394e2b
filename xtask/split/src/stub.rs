//! Stubs for functions that are in a later part.

use wasm_encoder::{BlockType, Function, Instruction};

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
