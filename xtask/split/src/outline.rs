//! Outlining: replaces cold pieces of functions by calls to new functions.
//!
//! A piece takes the locals that it reads. It returns an exit number (0 to fall through, n for its n-th exit), followed
//! by the locals that it changes.

use std::collections::BTreeMap;

use wasm_encoder::reencode::{Error, Reencode, RoundtripReencoder, utils};
use wasm_encoder::{
    BlockType, CodeSection, Function, FunctionSection, Instruction, Module, TypeSection, ValType,
};

use crate::Outcome;
use crate::body::Body;
use crate::piece::{Piece, has_several_exits, type_of_result, types};
use crate::region::{Exit, Region, regions};
use crate::whole::Whole;

/// Outlines each piece that is needed later than its function. `home` gives the part of each basic block. Returns the
/// new module and the part of each body.
pub fn outlined(whole: &Whole, home: impl Fn(usize, u32) -> usize) -> Outcome<(Vec<u8>, Vec<usize>)> {
    let mut outline = Outline {
        types: Vec::new(),
        first_type: whole.types.len() as u32,
        first_function: whole.functions.len() as u32,
        pieces: Vec::new(),
        bodies: BTreeMap::new(),
    };
    let mut homes: Vec<usize> = (0..whole.bodies.len()).map(|number| home(number, 0)).collect();
    for (number, body) in whole.read_bodies()?.into_iter().enumerate() {
        let regions = regions(&body, |stretch| home(number, stretch) <= homes[number]);
        outline.body(number, &body, &regions)?;
        homes.extend(regions.iter().map(|region| {
            let stretches = body.places[region.from..region.to].iter().map(|place| place.stretch);
            stretches.map(|stretch| home(number, stretch)).min().expect("a piece has instructions")
        }));
    }
    let mut module = Module::new();
    outline.parse_core_module(&mut module, wasmparser::Parser::new(0), whole.bytes)?;
    Ok((module.finish(), homes))
}

struct Outline {
    /// The types of the new functions, appended to the module's.
    types: Vec<(Vec<ValType>, Vec<ValType>)>,
    first_type: u32,
    first_function: u32,
    /// The new functions with their type indexes.
    pieces: Vec<(u32, Function)>,
    /// The bodies in which something changed.
    bodies: BTreeMap<usize, Function>,
}

type Written = Result<(), Error>;

impl Outline {
    fn type_of(&mut self, takes: Vec<ValType>, gives: Vec<ValType>) -> u32 {
        let wanted = (takes, gives);
        let known = self.types.iter().position(|ty| *ty == wanted);
        let number = known.unwrap_or_else(|| {
            self.types.push(wanted);
            self.types.len() - 1
        });
        self.first_type + number as u32
    }

    fn body(&mut self, number: usize, body: &Body, regions: &[Region]) -> Written {
        if regions.is_empty() {
            return Ok(());
        }
        let types = types(&body.locals)?;
        let result = type_of_result(body)?;
        // Two extra locals hold a piece's exit number and return value.
        let params = body.params;
        let more = [ValType::I32].into_iter().chain(result);
        let mut function = Function::new_with_locals_types(types[params..].iter().copied().chain(more));
        let mut place = 0;
        for region in regions {
            emit(&mut function, body, place..region.from)?;
            self.call(&mut function, body, &types, region)?;
            place = region.to;
        }
        emit(&mut function, body, place..body.places.len())?;
        self.bodies.insert(number, function);
        Ok(())
    }

    /// Creates the function for a piece, and emits a call to it.
    fn call(&mut self, function: &mut Function, body: &Body, types: &[ValType], region: &Region) -> Written {
        let piece = Piece::new(body, region, types)?;
        let ty = self.type_of(piece.takes(), piece.gives());
        let callee = self.first_function + self.pieces.len() as u32;
        for &local in &region.takes {
            function.instruction(&Instruction::LocalGet(local));
        }
        function.instruction(&Instruction::Call(callee));
        let [way, value] = [types.len() as u32, types.len() as u32 + 1];
        if piece.returned.is_some() {
            function.instruction(&Instruction::LocalSet(value));
        }
        for &local in region.gives.iter().rev() {
            function.instruction(&Instruction::LocalSet(local));
        }
        leave(function, region, piece.returned.map(|_| value), way);
        self.pieces.push((ty, piece.written()?));
        Ok(())
    }
}

/// Emits the branch to the exit that the piece returned.
fn leave(function: &mut Function, region: &Region, value: Option<u32>, way: u32) {
    let Some((last, others)) = region.exits.split_last() else {
        if !region.falls {
            function.instruction(&Instruction::Unreachable);
        }
        return;
    };
    if has_several_exits(region) {
        function.instruction(&Instruction::LocalSet(way));
    }
    let sure = (!region.falls).then_some(last);
    let asked = others.iter().chain(region.falls.then_some(last));
    for (number, exit) in (1..).zip(asked) {
        function.instruction(&Instruction::LocalGet(way));
        function.instruction(&Instruction::I32Const(number));
        function.instruction(&Instruction::I32Eq);
        match *exit {
            Exit::Label(label) => drop(function.instruction(&Instruction::BrIf(label))),
            Exit::Return => {
                function.instruction(&Instruction::If(BlockType::Empty));
                go(function, *exit, value);
                function.instruction(&Instruction::End);
            }
        }
    }
    sure.iter().for_each(|exit| go(function, **exit, value));
}

fn go(function: &mut Function, exit: Exit, value: Option<u32>) {
    match exit {
        Exit::Label(label) => drop(function.instruction(&Instruction::Br(label))),
        Exit::Return => {
            if let Some(value) = value {
                function.instruction(&Instruction::LocalGet(value));
            }
            function.instruction(&Instruction::Return);
        }
    }
}

fn emit(function: &mut Function, body: &Body, places: std::ops::Range<usize>) -> Written {
    for place in &body.places[places] {
        function.instruction(&RoundtripReencoder.instruction(place.operator.clone())?);
    }
    Ok(())
}

impl Reencode for Outline {
    type Error = std::convert::Infallible;

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        section: wasmparser::TypeSectionReader<'_>,
    ) -> Written {
        utils::parse_type_section(self, types, section)?;
        for (takes, gives) in &self.types {
            types.ty().function(takes.iter().copied(), gives.iter().copied());
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        section: wasmparser::FunctionSectionReader<'_>,
    ) -> Written {
        utils::parse_function_section(self, functions, section)?;
        for (ty, _) in &self.pieces {
            functions.function(*ty);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        section: wasmparser::CodeSectionReader<'_>,
    ) -> Written {
        for (number, body) in section.into_iter().enumerate() {
            match self.bodies.get(&number) {
                Some(changed) => drop(code.function(changed)),
                None => RoundtripReencoder.parse_function_body(code, body?)?,
            }
        }
        for (_, piece) in &self.pieces {
            code.function(piece);
        }
        Ok(())
    }
}
