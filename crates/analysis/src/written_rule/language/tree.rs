//! The tree of a parsed rule, and its evaluation.

use std::cmp::Ordering;
use std::ops::Range;

use super::{Crash, Facts, Mistake, Name, Part, Problem, Value};

/// The maximum number of nodes in a rule. It also limits how deep an evaluation recurses.
const MAX_NODES: usize = 200;

/// An operation with its operands, whose number and types the parser has checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Node {
    pub operation: Operation,
    pub operands: Vec<Node>,
    pub value_type: Type,
    pub span: Range<usize>,
    size: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Type {
    Bool,
    Number,
    NumberOrNull,
    Server,
    ServerOrNull,
    Null,
    /// The log, or the message's entries. Its value is their number.
    Entries,
    /// An entry of the log. Its value is its term, or null if the log has no such entry.
    Entry,
    /// A tuple or a list, which can only be compared or searched.
    List,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operation {
    Constant(Value),
    Name(Name),
    Entry,
    /// Like `Entry`, but crashes outside the log.
    EntryTerm,
    Unwrap,
    List,
    Not,
    And,
    Or,
    If,
    /// Evaluates a variable's definition, which may crash, and then the rest. Each use has a copy of the definition.
    Define,
    Calculate(Arithmetic),
    /// Compares the first half of the operands with the second half, as tuples.
    Compare(Comparison),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Arithmetic {
    Add,
    Subtract,
    Multiply,
    Divide,
    DivideUp,
    Remainder,
    Shift,
    Min,
    Max,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Comparison {
    Equal,
    Unequal,
    Less,
    AtMost,
    Greater,
    AtLeast,
}

impl Node {
    pub fn leaf(operation: Operation, value_type: Type, span: Range<usize>) -> Node {
        Node { operation, operands: Vec::new(), value_type, span, size: 1 }
    }

    pub fn new(
        operation: Operation,
        operands: Vec<Node>,
        value_type: Type,
        span: Range<usize>,
    ) -> Result<Node, Mistake> {
        let size = 1 + operands.iter().map(|operand| operand.size).sum::<usize>();
        if size > MAX_NODES {
            return Err(Mistake::new(span, Problem::TooDeep));
        }
        Ok(Node { operation, operands, value_type, span, size })
    }

    pub fn is_number(&self, number: i64) -> bool {
        self.operation == Operation::Constant(Value::Number(number))
    }

    pub fn contains(&self, is_wanted: &dyn Fn(&Node) -> bool) -> bool {
        is_wanted(self) || self.operands.iter().any(|operand| operand.contains(is_wanted))
    }

    /// Returns whether this is `prevLogIndex < len(log)` or its opposite, in either order, or the same with `N`.
    pub fn excludes_last_index(&self) -> bool {
        use Comparison::*;
        let (index, length) = match (self.operation, &self.operands[..]) {
            (Operation::Compare(Less | AtLeast), [index, length]) => (index, length),
            (Operation::Compare(Greater | AtMost), [length, index]) => (index, length),
            _ => return false,
        };
        matches!(index.operation, Operation::Name(Name::PrevLogIndex | Name::N))
            && length.operation == Operation::Name(Name::Log)
    }
}

impl Comparison {
    pub const ALL: [Comparison; 6] = {
        use Comparison::*;
        [Equal, Unequal, Less, AtMost, Greater, AtLeast]
    };

    pub fn symbol(self) -> &'static str {
        match self {
            Comparison::Equal => "==",
            Comparison::Unequal => "!=",
            Comparison::Less => "<",
            Comparison::AtMost => "<=",
            Comparison::Greater => ">",
            Comparison::AtLeast => ">=",
        }
    }

    pub fn needs_order(self) -> bool {
        !matches!(self, Comparison::Equal | Comparison::Unequal)
    }

    fn holds(self, order: Ordering) -> bool {
        match self {
            Comparison::Equal => order.is_eq(),
            Comparison::Unequal => order.is_ne(),
            Comparison::Less => order.is_lt(),
            Comparison::AtMost => order.is_le(),
            Comparison::Greater => order.is_gt(),
            Comparison::AtLeast => order.is_ge(),
        }
    }
}

impl Arithmetic {
    fn apply(self, left: i64, right: i64) -> Result<i64, Crash> {
        if right == 0 && matches!(self, Arithmetic::Divide | Arithmetic::DivideUp | Arithmetic::Remainder) {
            return Err(Crash::DivisionByZero);
        }
        let result = match self {
            Arithmetic::Add => left.checked_add(right),
            Arithmetic::Subtract => left.checked_sub(right),
            Arithmetic::Multiply => left.checked_mul(right),
            Arithmetic::Divide => divide_down(left, right),
            Arithmetic::DivideUp => left.checked_neg().and_then(|it| divide_down(it, right)?.checked_neg()),
            Arithmetic::Remainder => left.checked_rem_euclid(right),
            Arithmetic::Shift => u32::try_from(right).ok().and_then(|bits| left.checked_shr(bits)),
            Arithmetic::Min => Some(left.min(right)),
            Arithmetic::Max => Some(left.max(right)),
        };
        result.ok_or(Crash::Overflow)
    }
}

fn divide_down(left: i64, right: i64) -> Option<i64> {
    let quotient = left.checked_div(right)?;
    let was_rounded_up = left % right != 0 && (left < 0) != (right < 0);
    Some(quotient - i64::from(was_rounded_up))
}

/// One evaluation of a rule.
pub(super) struct Evaluation<'a> {
    pub text: &'a str,
    pub facts: &'a dyn Facts,
    /// The parts so far, or `None` if the caller needs only the decision.
    pub parts: Option<Vec<Part>>,
}

impl Evaluation<'_> {
    pub fn decide(&mut self, node: &Node) -> Result<bool, Crash> {
        Ok(self.value(node)? == Value::Bool(true))
    }

    fn value(&mut self, node: &Node) -> Result<Value, Crash> {
        let operands = &node.operands;
        Ok(match node.operation {
            Operation::Constant(value) => value,
            Operation::Name(Name::Log) => Value::Number(self.facts.log_length() as i64),
            Operation::Name(name) => {
                let value = self.facts.value(name);
                if let Value::Bool(value) = value {
                    self.record(node, String::new(), Ok(value));
                }
                value
            }
            Operation::Entry => {
                let index = self.number(&operands[0])?;
                self.read_log(index).unwrap_or(Value::Null)
            }
            Operation::EntryTerm => {
                let index = self.number(&operands[0])?;
                self.read_log(index)?
            }
            Operation::Unwrap => match self.value(&operands[0])? {
                Value::Null => return Err(Crash::NullAsNumber),
                value => value,
            },
            Operation::List => Value::Null,
            Operation::Not => Value::Bool(!self.decide(&operands[0])?),
            Operation::And => Value::Bool(self.decide(&operands[0])? && self.decide(&operands[1])?),
            Operation::Or => Value::Bool(self.decide(&operands[0])? || self.decide(&operands[1])?),
            Operation::If => {
                let branch = if self.decide(&operands[0])? { 1 } else { 2 };
                self.value(&operands[branch])?
            }
            Operation::Define => {
                if let Err(crash) = self.without_parts().value(&operands[0]) {
                    self.record(&operands[0], String::new(), Err(crash));
                    return Err(crash);
                }
                self.value(&operands[1])?
            }
            Operation::Calculate(arithmetic) => {
                Value::Number(arithmetic.apply(self.number(&operands[0])?, self.number(&operands[1])?)?)
            }
            Operation::Compare(comparison) => {
                let result = self.without_parts().compare(comparison, operands);
                if self.parts.is_some() {
                    let values = result.and_then(|_| self.without_parts().show_values(comparison, operands));
                    self.record(node, values.unwrap_or_default(), result);
                }
                Value::Bool(result?)
            }
        })
    }

    fn number(&mut self, node: &Node) -> Result<i64, Crash> {
        match self.value(node)? {
            Value::Number(number) => Ok(number),
            Value::Null | Value::Bool(_) | Value::Server(_) => Err(Crash::NullAsNumber),
        }
    }

    fn read_log(&self, index: i64) -> Result<Value, Crash> {
        let length = self.facts.log_length();
        match usize::try_from(index) {
            Ok(0) => Ok(Value::Number(0)),
            Ok(index) if index <= length => Ok(Value::Number(self.facts.log_term(index))),
            _ => Err(Crash::OutsideLog { index, length }),
        }
    }

    fn compare(&mut self, comparison: Comparison, operands: &[Node]) -> Result<bool, Crash> {
        let (lefts, rights) = operands.split_at(operands.len() / 2);
        let mut order = Ordering::Equal;
        for (left, right) in lefts.iter().zip(rights) {
            order = order.then(match comparison.needs_order() {
                true => self.number(left)?.cmp(&self.number(right)?),
                false if self.value(left)? == self.value(right)? => Ordering::Equal,
                false => Ordering::Less,
            });
        }
        Ok(comparison.holds(order))
    }

    fn show_values(&mut self, comparison: Comparison, operands: &[Node]) -> Result<String, Crash> {
        let mut values = Vec::new();
        for operand in operands {
            values.push(self.value(operand)?.to_string());
        }
        let symbol = comparison.symbol();
        Ok(match values.split_at(values.len() / 2) {
            ([left], [right]) => format!("{left} {symbol} {right}"),
            (left, right) => format!("({}) {symbol} ({})", left.join(", "), right.join(", ")),
        })
    }

    fn without_parts(&self) -> Evaluation<'_> {
        Evaluation { text: self.text, facts: self.facts, parts: None }
    }

    fn record(&mut self, node: &Node, with_values: String, value: Result<bool, Crash>) {
        if let Some(parts) = &mut self.parts {
            let words: Vec<&str> = self.text[node.span.clone()].split_whitespace().collect();
            parts.push(Part { text: words.join(" "), with_values, value });
        }
    }
}
