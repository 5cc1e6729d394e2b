//! Instruments a module: the n-th function sets the exported global `ranN` to 1.
//!
//! It also makes every lookup in a hash table collide. A table compares two keys only if seven bits of their hashes are
//! equal, and the hashes differ from visit to visit. A profile could therefore miss the function that compares the keys.

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{CodeSection, ExportKind, ExportSection, GlobalSection, Instruction, Module};
use wasmparser::Operator;

use crate::Outcome;
use crate::stub::add_globals;
use crate::whole::SourceModule;

/// The constant with which the standard hash table repeats a byte, and finds equal bytes among eight.
pub const ONE_IN_EACH_BYTE: i64 = 0x0101_0101_0101_0101;
/// The shift that takes the seven bits from a hash, on a 32-bit target.
pub const TAG_SHIFT: i64 = 25;

struct Instrumenter {
    globals: u32,
    functions: u32,
    written: u32,
}

pub fn instrument(whole: &SourceModule) -> Outcome<Vec<u8>> {
    let functions = whole.bodies.len() as u32;
    let mut trace = Instrumenter { globals: whole.globals.len() as u32, functions, written: 0 };
    let mut module = Module::new();
    trace.parse_core_module(&mut module, wasmparser::Parser::new(0), whole.bytes)?;
    Ok(module.finish())
}

/// Lets a hash table's search compare the key of every occupied slot, which changes no result.
///
/// The search takes its candidates from `!x & (x - ONE_IN_EACH_BYTE)`. Without the second operand, the highest bit of each
/// byte only says whether the slot is occupied.
fn force_collisions(operators: &mut [Operator]) {
    use Operator::{I64Const, I64Mul, I64Or, I64ShrU, I64Sub};
    let has = |value, operator: Operator| {
        operators.windows(2).any(|pair| pair == [I64Const { value }, operator.clone()])
    };
    if !has(TAG_SHIFT, I64ShrU) || !has(ONE_IN_EACH_BYTE, I64Mul) {
        return;
    }
    for nth in 1..operators.len() {
        if operators[nth - 1..=nth] == [I64Const { value: ONE_IN_EACH_BYTE }, I64Sub] {
            operators[nth - 1] = I64Const { value: -1 };
            operators[nth] = I64Or;
        }
    }
}

impl Instrumenter {
    fn emit_coverage_flag(&mut self, function: &mut wasm_encoder::Function) {
        function.instruction(&Instruction::I32Const(1));
        function.instruction(&Instruction::GlobalSet(self.globals + self.written));
        self.written += 1;
    }
}

type WriteResult = Result<(), Error>;

impl Reencode for Instrumenter {
    type Error = std::convert::Infallible;

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        section: wasmparser::GlobalSectionReader<'_>,
    ) -> WriteResult {
        utils::parse_global_section(self, globals, section)?;
        add_globals(globals, self.functions as usize);
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: wasmparser::ExportSectionReader<'_>,
    ) -> WriteResult {
        utils::parse_export_section(self, exports, section)?;
        for function in 0..self.functions {
            exports.export(&format!("ran{function}"), ExportKind::Global, self.globals + function);
        }
        Ok(())
    }

    fn parse_function_body(
        &mut self,
        code: &mut CodeSection,
        body: wasmparser::FunctionBody<'_>,
    ) -> WriteResult {
        let mut function = self.new_function_with_parsed_locals(&body)?;
        self.emit_coverage_flag(&mut function);
        let mut operators = body.get_operators_reader()?.into_iter().collect::<Result<Vec<_>, _>>()?;
        force_collisions(&mut operators);
        for operator in operators {
            function.instruction(&self.instruction(operator)?);
        }
        code.function(&function);
        Ok(())
    }
}
