//! The model for transactions: many registers, of which one call reads and writes several at once.

use std::sync::Arc;

use crate::check::linearize::Model;
use crate::check::recorded::Lookahead;
use crate::check::recorded::cell::{Cell, CellAnswer, CellOperation, Value};

/// Registers per chunk. The search keeps many states, and they share the chunks that did not change.
const REGISTERS_PER_CHUNK: usize = 16;

#[derive(Clone, Copy, Debug)]
pub struct Table;

type Registers = Vec<Arc<[Value; REGISTERS_PER_CHUNK]>>;

/// The operations of one call, each with the number of its register.
pub type Transaction = Vec<(usize, CellOperation)>;

/// Returns at least `count` registers that hold `initial`.
pub fn registers(count: usize, initial: &Value) -> Registers {
    let chunk = Arc::new(std::array::from_fn(|_| initial.clone()));
    vec![chunk; count.div_ceil(REGISTERS_PER_CHUNK)]
}

impl Model for Table {
    type State = Registers;
    type Call = Transaction;
    type Answer = Vec<CellAnswer>;

    fn step(state: &mut Registers, call: &Transaction) -> Vec<CellAnswer> {
        let apply = |(register, operation): &(usize, CellOperation)| {
            let (chunk, index) = (&mut state[register / REGISTERS_PER_CHUNK], register % REGISTERS_PER_CHUNK);
            match Cell::reads_only(operation) {
                true => CellAnswer::Found(chunk[index].clone()),
                false => Cell::step(&mut Arc::make_mut(chunk)[index], operation),
            }
        };
        call.iter().map(apply).collect()
    }

    fn reads_only(call: &Transaction) -> bool {
        call.iter().all(|(_, operation)| Cell::reads_only(operation))
    }

    fn by_itself(_: &Registers) -> impl Iterator<Item = Registers> {
        std::iter::empty()
    }
}

/// No answer reveals the whole state, so the search cannot look ahead.
impl Lookahead for Table {
    type Sight = ();

    fn sight<'a>(_: &Transaction, _: &'a Vec<CellAnswer>) -> Option<&'a ()> {
        None
    }

    fn is_in_sight(_: &Registers, (): &(), _: bool) -> bool {
        true
    }

    fn leads_to(_: &Transaction, (): &(), _: bool) -> bool {
        true
    }

    fn grows(_: &Transaction) -> bool {
        true
    }

    fn changed_nothing(call: &Transaction, _: &Vec<CellAnswer>) -> bool {
        Table::reads_only(call)
    }
}
