//! The model for transactions: many registers, of which one call reads and writes several at once.

use crate::check::linearize::Model;
use crate::check::recorded::Lookahead;
use crate::check::recorded::cell::{Cell, CellAnswer, CellOperation, Value};
use crate::store::SharedMap;

#[derive(Clone, Copy, Debug)]
pub struct Table;

/// The values by register number. The search keeps and compares many states, which must not cost more with more registers.
type Registers = SharedMap<usize, Value>;

/// The operations of one call, each with the number of its register.
pub type Transaction = Vec<(usize, CellOperation)>;

/// Returns `count` registers that hold `initial`.
pub fn registers(count: usize, initial: &Value) -> Registers {
    (0..count).map(|register| (register, initial.clone())).collect()
}

impl Model for Table {
    type State = Registers;
    type Call = Transaction;
    type Answer = Vec<CellAnswer>;

    fn step(state: &mut Registers, call: &Transaction) -> Vec<CellAnswer> {
        let apply = |(register, operation): &(usize, CellOperation)| {
            let answer = match Cell::reads_only(operation) {
                true => state.get(register).cloned().map(CellAnswer::Found),
                false => state.update(register, |value| Cell::step(value, operation)),
            };
            answer.expect("every register is in the table")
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
