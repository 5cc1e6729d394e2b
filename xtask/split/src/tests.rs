//! Tests of outlining and data placement on tiny modules.

use std::collections::BTreeSet;

use wasm_encoder::{
    BlockType, CodeSection, ConstExpr, DataSection, Function, FunctionSection, Instruction as I,
    MemorySection, MemoryType, Module, TypeSection, ValType,
};

use crate::data::{Chunk, divide};
use crate::linked::Linked;
use crate::order::order_by_similarity;
use crate::outline::outlined;
use crate::region::{Exit, regions};
use crate::whole::Whole;

/// Builds a module with one function, and a memory that holds `0123456789`.
fn module(body: &[I]) -> Vec<u8> {
    module_of(&[body])
}

/// Builds a module of functions from i32 to i32, each with one extra local.
fn module_of(bodies: &[&[I]]) -> Vec<u8> {
    let (mut types, mut functions) = (TypeSection::new(), FunctionSection::new());
    types.ty().function([ValType::I32], [ValType::I32]);
    let mut memories = MemorySection::new();
    memories.memory(MemoryType {
        minimum: 1,
        maximum: None,
        memory64: false,
        shared: false,
        page_size_log2: None,
    });
    let (mut code, mut data) = (CodeSection::new(), DataSection::new());
    for body in bodies {
        functions.function(0);
        let mut function = Function::new_with_locals_types([ValType::I32]);
        for instruction in *body {
            function.instruction(instruction);
        }
        code.function(&function);
    }
    data.active(0, &ConstExpr::i32_const(100), *b"0123456789");
    let mut module = Module::new();
    module.section(&types).section(&functions).section(&memories).section(&code).section(&data);
    module.finish()
}

/// Returns a body whose cold branch writes a local and may return 7 early.
fn cold() -> Vec<I<'static>> {
    let mut body = vec![I::LocalGet(0), I::I32Eqz, I::If(BlockType::Empty)];
    for _ in 0..20 {
        body.extend([I::LocalGet(0), I::I32Const(300), I::I32Add, I::LocalSet(1)]);
    }
    body.extend([I::LocalGet(1), I::If(BlockType::Empty), I::I32Const(7), I::Return, I::End]);
    body.extend([I::End, I::LocalGet(1), I::End]);
    body
}

#[test]
fn a_piece_has_the_right_inputs_outputs_and_exits() {
    let bytes = module(&cold());
    let whole = Whole::read(&bytes).unwrap();
    let bodies = whole.read_bodies().unwrap();
    let found = regions(&bodies[0], |stretch| stretch != 1 && stretch != 2 && stretch != 3);
    let [piece] = &found[..] else { panic!("{} pieces", found.len()) };
    assert_eq!((&piece.takes[..], &piece.gives[..]), (&[0][..], &[1][..]));
    assert!(piece.exits == [Exit::Return] && piece.falls);
    assert_eq!(regions(&bodies[0], |_| true).len(), 0, "what ran stays");
}

#[test]
fn a_piece_becomes_a_function_and_the_module_stays_valid() {
    let bytes = module(&cold());
    let whole = Whole::read(&bytes).unwrap();
    let home = |_, stretch| if stretch == 0 || stretch == 4 { 0 } else { stretch as usize };
    let (divided, homes) = outlined(&whole, home).unwrap();
    assert_eq!(homes, [0, 1], "it is needed as soon as any of it ran");
    wasmparser::validate(&divided).unwrap();
    let divided = Whole::read(&divided).unwrap();
    assert_eq!(divided.bodies.len(), 2);
    let piece = &divided.types[divided.functions[1] as usize];
    // The results are the exit number, the local and the return value.
    assert_eq!((piece.params().len(), piece.results().len()), (1, 3));
    assert!(divided.bodies[0].range().len() < whole.bodies[0].range().len() / 2);
}

#[test]
fn small_functions_stay_with_their_callers() {
    let (small, large) = ([I::LocalGet(0), I::End], cold());
    let calls = [I::LocalGet(0), I::Call(1), I::Call(2), I::End];
    let bytes = module_of(&[&calls, &small, &large, &small]);
    let homes = Whole::read(&bytes).unwrap().keep_small_with_callers(&[0, 1, 2, 2]).unwrap();
    assert_eq!(homes, [0, 0, 2, 2], "not the large one, and not what nobody calls");
}

#[test]
fn a_part_has_the_data_that_its_functions_reach_unless_an_earlier_one_has_it() {
    let linked = |objects: &[std::ops::Range<u32>]| Linked {
        objects: objects.iter().map(|object| (object.start, object.clone())).collect(),
        ..Linked::default()
    };
    let objects = linked(&[100..102, 102..106, 106..108]);
    let parts = |number, parts: &[&[u32]]| {
        let bytes = module(&[I::I32Const(number), I::End]);
        let data = divide(&Whole::read(&bytes).unwrap(), parts, &objects).unwrap();
        let text = |chunks: Vec<Chunk>| chunks.into_iter().flat_map(|chunk| chunk.bytes).collect();
        data.into_iter().map(|chunks| String::from_utf8(text(chunks)).unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(parts(1, &[&[0], &[]]), ["89", "01234567"], "what no object has is the first part's");
    assert_eq!(parts(103, &[&[0], &[]]), ["234589", "0167"], "an object from its middle");
    assert_eq!(parts(103, &[&[], &[0], &[]]), ["89", "2345", "0167"], "each has its own");
}

#[test]
fn what_data_points_to_is_reached_too() {
    let bytes = module(&[I::I32Const(100), I::End]);
    let whole = Whole::read(&bytes).unwrap();
    let linked = Linked {
        objects: [(100, 100..101), (101, 101..140), (140, 140..150)].into(),
        within: [(100, std::iter::once(140..150).collect())].into(),
        ..Linked::default()
    };
    let data = divide(&whole, &[&[0], &[]], &linked).unwrap();
    let places: BTreeSet<u32> = data[0].iter().map(|chunk| chunk.at).collect();
    assert_eq!(places, BTreeSet::from([100]));
    assert_eq!(data[1][0].bytes, b"123456789");
}

#[test]
fn similar_functions_are_adjacent() {
    let bodies: [&[u8]; 4] = [b"one of a kind", b"quite another", b"one of a kin", b"quite another one"];
    assert_eq!(order_by_similarity(&bodies), [0, 2, 1, 3]);
}
