//! Tests of the placement of functions and data on tiny modules.

use std::collections::BTreeSet;

use wasm_encoder::{
    CodeSection, ConstExpr, DataSection, ExportSection, Function, FunctionSection, GlobalSection,
    ImportSection, Instruction as I, MemorySection, MemoryType, Module, RefType, TableSection, TableType,
    TypeSection, ValType,
};

use crate::data::{Chunk, divide};
use crate::linked::LinkerInfo;
use crate::order::order_by_similarity;
use crate::stub::element_section;
use crate::trace::{ONE_IN_EACH_BYTE, TAG_SHIFT, instrument};
use crate::whole::SourceModule;

/// Builds a module with one function, and a memory that holds `0123456789`.
fn module(body: &[I]) -> Vec<u8> {
    module_of(&[body])
}

/// Builds a module of functions from i32 to i32, each with one extra local.
fn module_of(bodies: &[&[I]]) -> Vec<u8> {
    module_with_data(bodies, b"0123456789")
}

/// Builds such a module with these bytes from address 100 on. Its table has the functions in their order, from slot 1 on.
fn module_with_data(bodies: &[&[I]], bytes: &[u8]) -> Vec<u8> {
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
    data.active(0, &ConstExpr::i32_const(100), bytes.iter().copied());
    let mut tables = TableSection::new();
    let minimum = bodies.len() as u64 + 1;
    tables.table(TableType {
        element_type: RefType::FUNCREF,
        table64: false,
        minimum,
        maximum: None,
        shared: false,
    });
    let elements = element_section(&(1..).zip(0..bodies.len() as u32).collect());
    let mut module = Module::new();
    module
        .section(&types)
        .section(&ImportSection::new())
        .section(&functions)
        .section(&tables)
        .section(&memories);
    module.section(&GlobalSection::new()).section(&ExportSection::new());
    module.section(&elements).section(&code).section(&data);
    module.finish()
}

#[test]
fn a_function_keeps_all_that_it_can_call_except_what_never_returns() {
    let leaf = [I::LocalGet(0), I::End];
    let caller = [I::LocalGet(0), I::Call(1), I::Call(3), I::Unreachable, I::End];
    let recursive = [I::LocalGet(0), I::Call(2), I::Call(1), I::End];
    let bytes = module_of(&[&caller, &recursive, &leaf, &leaf, &leaf]);
    let mut homes = [0, 2, 1, 2, 2];
    SourceModule::read(&bytes).unwrap().keep_callees_in(0, &[0], &mut homes).unwrap();
    assert_eq!(homes, [0, 0, 0, 2, 2]);
}

#[test]
fn a_destructor_comes_with_the_code_that_names_its_vtable() {
    let leaf = [I::LocalGet(0), I::End];
    let destructor = [I::LocalGet(0), I::Call(2), I::End];
    let bytes = module_of(&[&[I::I32Const(100), I::End], &destructor, &leaf, &leaf]);
    let linked = LinkerInfo { destructors: [(100, 2), (120, 4)].into(), ..LinkerInfo::default() };
    let mut homes = [0, 2, 2, 2];
    crate::keep_destructors(&SourceModule::read(&bytes).unwrap(), &linked, 2, &mut homes).unwrap();
    assert_eq!(homes, [0, 0, 1, 2]);
}

#[test]
fn small_functions_stay_with_their_callers() {
    let (small, large) =
        ([I::LocalGet(0), I::End], [vec![I::Nop; 100], vec![I::LocalGet(0), I::End]].concat());
    let calls = [I::LocalGet(0), I::Call(1), I::Call(2), I::End];
    let bytes = module_of(&[&calls, &small, &large, &small]);
    let homes = SourceModule::read(&bytes).unwrap().keep_small_with_callers(&[0, 1, 2, 2]).unwrap();
    assert_eq!(homes, [0, 0, 2, 2], "not the large one, and not what nobody calls");
}

#[test]
fn data_goes_to_the_first_part_that_reaches_it() {
    let linked = |objects: &[std::ops::Range<u32>]| LinkerInfo {
        objects: objects.iter().map(|object| (object.start, object.clone())).collect(),
        ..LinkerInfo::default()
    };
    let objects = linked(&[100..102, 102..106, 106..108]);
    let parts = |number, parts: &[&[u32]]| {
        let bytes = module(&[I::I32Const(number), I::End]);
        let data = divide(&SourceModule::read(&bytes).unwrap(), parts, &objects).unwrap();
        let text = |chunks: Vec<Chunk>| chunks.into_iter().flat_map(|chunk| chunk.bytes).collect();
        data.into_iter().map(|chunks| String::from_utf8(text(chunks)).unwrap()).collect::<Vec<_>>()
    };
    assert_eq!(parts(1, &[&[0], &[]]), ["89", "01234567"], "what no object has is the first part's");
    assert_eq!(parts(103, &[&[0], &[]]), ["2345\0\089", "0167"], "an object from its middle");
    assert_eq!(parts(103, &[&[], &[0], &[]]), ["89", "2345", "0167"], "each has its own");
}

#[test]
fn a_plain_number_deep_in_a_large_object_is_no_address() {
    let count_first_bytes = |number, pointer| {
        let bytes = module_with_data(&[&[I::I32Const(number), I::End]], &[7; 9000]);
        let object = 100..9100;
        let linked = LinkerInfo {
            objects: [(100, object.clone())].into(),
            code_pointers: [(pointer, vec![object])].into(),
            ..LinkerInfo::default()
        };
        let data = divide(&SourceModule::read(&bytes).unwrap(), &[&[0], &[]], &linked).unwrap();
        data[0].iter().map(|chunk| chunk.bytes.len()).sum::<usize>()
    };
    assert_eq!(count_first_bytes(5000, 100), 0);
    assert_eq!(count_first_bytes(5000, 4992), 9000, "a field after an address that the linker wrote");
    assert_eq!(count_first_bytes(108, 8000), 9000, "a field at the object's start");
}

#[test]
fn pointers_within_data_are_followed() {
    let bytes = module(&[I::I32Const(100), I::End]);
    let whole = SourceModule::read(&bytes).unwrap();
    let linked = LinkerInfo {
        objects: [(100, 100..101), (101, 101..140), (140, 140..150)].into(),
        data_pointers: [(100, std::iter::once(140..150).collect())].into(),
        ..LinkerInfo::default()
    };
    let data = divide(&whole, &[&[0], &[]], &linked).unwrap();
    let addresses: BTreeSet<u32> = data[0].iter().map(|chunk| chunk.at).collect();
    assert_eq!(addresses, BTreeSet::from([100]));
    assert_eq!(data[1][0].bytes, b"123456789");
}

#[test]
fn the_location_of_a_panic_goes_to_the_last_part_with_its_file() {
    let bytes = module(&[I::I32Const(100), I::End]);
    let linked = LinkerInfo {
        objects: [(100, 100..104), (104, 104..110)].into(),
        data_pointers: [(100, std::iter::once(104..110).collect())].into(),
        panic_locations: [100].into(),
        ..LinkerInfo::default()
    };
    let data = divide(&SourceModule::read(&bytes).unwrap(), &[&[0], &[]], &linked).unwrap();
    assert!(data[0].is_empty());
    assert_eq!(data[1][0].bytes, b"0123456789");
}

#[test]
fn zeros_at_the_ends_of_a_segment_are_left_out() {
    let bytes = module_with_data(&[&[I::I32Const(0), I::End]], b"\0\0a\0b\0cd\0\0");
    let linked = LinkerInfo { objects: [(106, 106..108)].into(), ..LinkerInfo::default() };
    let data = divide(&SourceModule::read(&bytes).unwrap(), &[&[0], &[]], &linked).unwrap();
    let first: Vec<(u32, &[u8])> = data[0].iter().map(|chunk| (chunk.at, &chunk.bytes[..])).collect();
    assert_eq!(first, [(102, &b"a\0b"[..])]);
}

#[test]
fn zeros_join_two_segments_unless_an_earlier_part_may_have_written_between_them() {
    let bytes = module_with_data(&[&[I::I32Const(101), I::End], &[I::I32Const(0), I::End]], b"a\0b\0c");
    let linked = LinkerInfo {
        objects: [(100, 100..101), (101, 101..102), (102, 102..103), (104, 104..105)].into(),
        ..LinkerInfo::default()
    };
    let list_last_chunks = |first: u32| {
        let data = divide(&SourceModule::read(&bytes).unwrap(), &[&[first], &[]], &linked).unwrap();
        data[1].iter().map(|chunk| chunk.bytes.clone()).collect::<Vec<_>>()
    };
    assert_eq!(list_last_chunks(0), [&b"a"[..], b"b\0c"]);
    assert_eq!(list_last_chunks(1), [b"a\0b\0c"]);
}

#[test]
fn pointers_to_a_later_part_share_a_stub_until_that_part_fills_their_slots() {
    use wasmparser::Operator::{Call, CallIndirect, End, GlobalGet, GlobalSet, I32Const, LocalGet};
    let calls = [I::LocalGet(0), I::I32Const(3), I::CallIndirect { type_index: 0, table_index: 0 }, I::End];
    let returns = [I::LocalGet(0), I::End];
    let bytes = module_of(&[&calls, &returns, &returns, &returns]);
    let parts = crate::divide(&bytes, &LinkerInfo::default(), "0\n2\n").unwrap();
    parts.iter().for_each(|part| drop(wasmparser::validate(part).unwrap()));

    // The functions are the two loaders, the caller, and a stub for each later part. The globals are two flags and the slot.
    let first = SourceModule::read(&parts[0]).unwrap();
    assert_eq!(first.pointers, [(1, 2), (2, 4), (3, 3), (4, 4)].into());
    let read =
        |function| first.body(function).get_operators_reader().unwrap().into_iter().map(Result::unwrap);
    let parameter = LocalGet { local_index: 0 };
    let slot = GlobalGet { global_index: 2 };
    let call = CallIndirect { type_index: 0, table_index: 0 };
    let noting = [
        parameter.clone(),
        I32Const { value: 3 },
        GlobalSet { global_index: 2 },
        slot.clone(),
        call.clone(),
        End,
    ];
    assert_eq!(Vec::from_iter(read(2)), noting);
    assert_eq!(Vec::from_iter(read(4)), [parameter, slot, Call { function_index: 1 }, call, End]);

    let whole = SourceModule::read(&bytes).unwrap();
    let plan = whole.plan(3, &[0, 2, 1, 2]).unwrap();
    let slots = |part| Vec::from_iter(plan.table_entries(&whole, part).into_keys());
    assert_eq!([1, 2].map(slots), [vec![3], vec![2, 4]]);
}

#[test]
fn similar_functions_are_adjacent() {
    let bodies: [&[u8]; 4] = [b"one of a kind", b"quite another", b"one of a kin", b"quite another one"];
    assert_eq!(order_by_similarity(&bodies), [0, 2, 1, 3]);
}

#[test]
fn only_the_search_of_a_hash_table_is_made_to_collide() {
    let tag = [I::I64Const(TAG_SHIFT), I::I64ShrU, I::I64Const(ONE_IN_EACH_BYTE), I::I64Mul];
    let search = [I::I64Const(ONE_IN_EACH_BYTE), I::I64Sub, I::End];
    let bytes = module_of(&[&[&tag[..], &search].concat(), &search]);
    let traced = instrument(&SourceModule::read(&bytes).unwrap()).unwrap();
    let traced = SourceModule::read(&traced).unwrap();
    let subtracts = |function| {
        let mut operators = traced.body(function).get_operators_reader().unwrap().into_iter();
        operators.any(|operator| operator.unwrap() == wasmparser::Operator::I64Sub)
    };
    assert_eq!([0, 1].map(subtracts), [false, true]);
}
