//! Parses a rule's statements and operators, and checks their types.
//!
//! ```text
//! block      = NAME "=" expression block | "if" expression body ["else"] block | ["return"] expression
//! expression = or ["?" expression ":" expression | "if" or "else" expression]
//! ```
//!
//! From the loosest to the tightest, the operators are: `||`, `&&`, `not`, comparisons, `>>`, `+ -`, `* / %`, `!`.

use std::ops::Range;

use super::name::fold;
use super::tokens::{self, Token};
use super::tree::{Arithmetic, Comparison, Node, Operation, Type};
use super::{Mistake, Name, Problem, Value};

/// The maximum nesting of brackets, statements and prefixes, which limits the parser's recursion.
const MAX_DEPTH: usize = 24;

/// The words that may precede a variable's name.
const DECLARERS: [&str; 14] = [
    "let", "mut", "const", "var", "val", "final", "auto", "bool", "boolean", "int", "long", "size_t",
    "int64_t", "uint64_t",
];

/// The operators of each precedence, from the loosest on.
const ARITHMETIC: [&[(&str, Arithmetic)]; 3] = [
    &[(">>", Arithmetic::Shift)],
    &[("+", Arithmetic::Add), ("-", Arithmetic::Subtract)],
    &[("*", Arithmetic::Multiply), ("/", Arithmetic::Divide), ("%", Arithmetic::Remainder)],
];

/// Operators that mean something else in most languages, and what was probably meant.
const MISTYPED: [(&str, &str); 5] = [("=", "=="), ("=>", ">="), ("=<", "<="), ("&", "&&"), ("|", "||")];

pub(super) type Parsed = Result<Node, Mistake>;

pub(super) struct Parser<'a> {
    pub text: &'a str,
    pub names: &'a [Name],
    /// The variables that are defined here, the latest one last.
    pub variables: Vec<(String, Node)>,
    /// The number of brackets that are open. Inside them, a new line begins no statement.
    pub open_brackets: usize,
    tokens: Vec<Token>,
    position: usize,
    depth: usize,
}

pub(super) fn parse_rule(text: &str, names: &[Name]) -> Parsed {
    let tokens = tokens::split(text, names)?;
    let mut parser =
        Parser { text, names, variables: Vec::new(), open_brackets: 0, tokens, position: 0, depth: 0 };
    let rule = parser.block()?;
    if !parser.take(&[""]) {
        return Err(parser.mistake(Problem::ExpectedOperator));
    }
    parser.as_condition(rule)
}

// Reading tokens.
impl Parser<'_> {
    pub fn peek(&self, ahead: usize) -> &Token {
        &self.tokens[(self.position + ahead).min(self.tokens.len() - 1)]
    }

    pub fn advance(&mut self) -> Token {
        let token = self.peek(0).clone();
        self.position = (self.position + 1).min(self.tokens.len() - 1);
        token
    }

    pub fn is_at(&self, choices: &[&str]) -> bool {
        choices.iter().any(|choice| self.peek(0).is(choice))
    }

    /// Skips the next token if it is one of the choices.
    pub fn take(&mut self, choices: &[&str]) -> bool {
        let is_found = self.is_at(choices);
        if is_found {
            self.advance();
        }
        is_found
    }

    pub fn expect(&mut self, symbol: &'static str) -> Result<(), Mistake> {
        if self.take(&[symbol]) { Ok(()) } else { Err(self.mistake(Problem::ExpectedSymbol(symbol))) }
    }

    pub fn start(&self) -> usize {
        self.peek(0).span.start
    }

    /// Returns the span from `start` to the end of the token that was read last.
    pub fn since(&self, start: usize) -> Range<usize> {
        start..self.tokens[self.position.saturating_sub(1)].span.end.max(start)
    }

    /// Returns a mistake at the next token.
    pub fn mistake(&self, problem: Problem) -> Mistake {
        Mistake::new(self.peek(0).span.clone(), problem)
    }

    pub fn nested(&mut self, parse: fn(&mut Self) -> Parsed) -> Parsed {
        if self.depth == MAX_DEPTH {
            return Err(self.mistake(Problem::TooDeep));
        }
        self.depth += 1;
        let node = parse(self);
        self.depth -= 1;
        node
    }
}

// Statements.
impl Parser<'_> {
    fn block(&mut self) -> Parsed {
        let start = self.start();
        if let Some(variable) = self.take_variable()? {
            let value = self.expression()?;
            self.take(&[";"]);
            self.variables.push((variable, value.clone()));
            let rest = self.nested(Self::block)?;
            self.variables.pop();
            let value_type = rest.value_type;
            return Node::new(Operation::Define, vec![value, rest], value_type, self.since(start));
        }
        if self.take(&["if", "elif"]) {
            return self.nested(Self::branch);
        }
        self.take(&["return"]);
        let value = self.expression()?;
        self.take(&[";"]);
        Ok(value)
    }

    /// Reads the beginning of a definition, such as `let upToDate =`, and returns the variable's name.
    fn take_variable(&mut self) -> Result<Option<String>, Mistake> {
        let declarers = (0..).take_while(|at| DECLARERS.iter().any(|word| self.peek(*at).is(word))).count();
        let variable = self.peek(declarers).clone();
        // Rust, TypeScript and Python put a type after the name.
        let annotation = if self.peek(declarers + 1).is(":") { 2 } else { 0 };
        let sign = self.peek(declarers + annotation + 1);
        if !variable.is_word() || !(sign.is("=") || sign.is(":=")) {
            return Ok(None);
        }
        if self.names.iter().any(|name| fold(name.word()) == fold(&variable.text)) {
            let is_comparison =
                declarers == 0 && sign.is("=") && !self.tokens.iter().any(|it| it.is("return"));
            return if is_comparison {
                Ok(None)
            } else {
                Err(Mistake::new(variable.span, Problem::Redefined))
            };
        }
        self.position += declarers + annotation + 2;
        Ok(Some(variable.text))
    }

    /// Parses what follows `if`. Without a body, it is only its condition.
    pub fn branch(&mut self) -> Parsed {
        let start = self.start();
        let condition = self.disjunction()?;
        let condition = self.as_condition(condition)?;
        let has_braces = self.take(&["{"]);
        self.take(&[":", "then"]);
        if self.is_at(&["", "}"]) && self.peek(1).is("") {
            self.advance();
            return Ok(condition);
        }
        // Indentation is ignored, so a body without braces must be one statement.
        if !has_braces && !self.is_at(&["return"]) {
            return Err(self.mistake(Problem::ExpectedReturn));
        }
        let then = self.body(has_braces)?;
        let mut has_braces = false;
        if self.take(&["else"]) {
            has_braces = self.take(&["{"]);
            self.take(&[":"]);
        }
        if self.is_at(&["", "}"]) {
            return Err(self.mistake(Problem::ExpectedElse));
        }
        let otherwise = self.body(has_braces)?;
        self.choose(condition, then, otherwise, start)
    }

    fn body(&mut self, has_braces: bool) -> Parsed {
        let body = self.block()?;
        if has_braces {
            self.expect("}")?;
        }
        Ok(body)
    }
}

// Operators.
impl Parser<'_> {
    pub fn expression(&mut self) -> Parsed {
        let start = self.start();
        let first = self.disjunction()?;
        if self.take(&["?"]) {
            let then = self.nested(Self::expression)?;
            self.expect(":")?;
            let otherwise = self.nested(Self::expression)?;
            return self.choose(first, then, otherwise, start);
        }
        let begins_statement = self.peek(0).begins_line && self.open_brackets == 0;
        if !begins_statement && self.take(&["if"]) {
            let condition = self.disjunction()?;
            self.expect("else")?;
            let otherwise = self.nested(Self::expression)?;
            return self.choose(condition, first, otherwise, start);
        }
        Ok(first)
    }

    pub fn choose(&self, condition: Node, then: Node, otherwise: Node, start: usize) -> Parsed {
        let is_condition = then.value_type == Type::Bool || otherwise.value_type == Type::Bool;
        let convert = if is_condition { Self::as_condition } else { Self::as_number };
        let operands = vec![self.as_condition(condition)?, convert(self, then)?, convert(self, otherwise)?];
        let value_type = if is_condition { Type::Bool } else { Type::Number };
        Node::new(Operation::If, operands, value_type, self.since(start))
    }

    fn disjunction(&mut self) -> Parsed {
        self.join(&["||", "or"], Operation::Or, |parser| {
            parser.join(&["&&", "and"], Operation::And, Self::not)
        })
    }

    fn join(&mut self, operators: &[&str], operation: Operation, operand: fn(&mut Self) -> Parsed) -> Parsed {
        let start = self.start();
        let mut left = operand(self)?;
        while self.take(operators) {
            let right = operand(self)?;
            left = self.logic(operation, vec![left, right], start)?;
        }
        Ok(left)
    }

    /// Parses Python's `not`, which covers a whole comparison. C's `!` covers only the next operand.
    fn not(&mut self) -> Parsed {
        let start = self.start();
        if !self.take(&["not"]) {
            return self.comparisons();
        }
        let operand = self.nested(Self::not)?;
        self.logic(Operation::Not, vec![operand], start)
    }

    /// Parses a comparison, or a chain such as `a < b <= c`, which means `a < b && b <= c`.
    fn comparisons(&mut self) -> Parsed {
        let start = self.start();
        let mut left = self.calculation(0)?;
        let mut left_start = start;
        let mut chain: Option<Node> = None;
        while let Some(comparison) = self.take_comparison()? {
            let right_start = self.start();
            let right = self.calculation(0)?;
            // Python and C would disagree about such a chain.
            if chain.is_some() && left.value_type == Type::Bool {
                return Err(Mistake::new(self.since(start), Problem::Incomparable));
            }
            let link = self.compare(comparison, left, right.clone(), self.since(left_start))?;
            chain = Some(self.extend(chain, Operation::And, link, start)?);
            left = right;
            left_start = right_start;
        }
        if chain.is_none() && (self.is_at(&["in"]) || self.is_at(&["not"]) && self.peek(1).is("in")) {
            return self.membership(&left, start);
        }
        Ok(chain.unwrap_or(left))
    }

    fn take_comparison(&mut self) -> Result<Option<Comparison>, Mistake> {
        if let Some((_, meant)) = MISTYPED.iter().find(|(typed, _)| self.peek(0).is(typed)) {
            return Err(self.mistake(Problem::UnknownOperator).suggest(*meant));
        }
        if self.take(&["is"]) {
            return Ok(Some(if self.take(&["not"]) { Comparison::Unequal } else { Comparison::Equal }));
        }
        Ok(Comparison::ALL.into_iter().find(|comparison| self.take(&[comparison.symbol()])))
    }

    /// Parses the rest of `votedFor in (None, candidateId)`.
    fn membership(&mut self, wanted: &Node, start: usize) -> Parsed {
        let is_negated = self.take(&["not"]);
        self.advance();
        let not_a_list = self.mistake(Problem::ExpectedSymbol("("));
        let list = self.operand()?;
        if list.operation != Operation::List {
            return Err(not_a_list);
        }
        let (comparison, operation) = if is_negated {
            (Comparison::Unequal, Operation::And)
        } else {
            (Comparison::Equal, Operation::Or)
        };
        let mut chain = None;
        for item in list.operands {
            let link = self.compare(comparison, wanted.clone(), item, self.since(start))?;
            chain = Some(self.extend(chain, operation, link, start)?);
        }
        chain.ok_or(not_a_list)
    }

    fn extend(&self, chain: Option<Node>, operation: Operation, link: Node, start: usize) -> Parsed {
        match chain {
            Some(chain) => self.logic(operation, vec![chain, link], start),
            None => Ok(link),
        }
    }

    fn calculation(&mut self, level: usize) -> Parsed {
        let Some(operators) = ARITHMETIC.get(level) else { return self.operand() };
        let start = self.start();
        let mut left = self.calculation(level + 1)?;
        while let Some((_, arithmetic)) = operators.iter().find(|(symbol, _)| self.take(&[symbol])) {
            let right = self.calculation(level + 1)?;
            let is_length = left.operation == Operation::Name(Name::Log) && left.value_type == Type::Number;
            if is_length && *arithmetic == Arithmetic::Subtract && right.is_number(1) {
                return Err(Mistake::new(self.since(start), Problem::CountsFromZero).suggest("len(log)"));
            }
            left = self.calculate(*arithmetic, left, right, start)?;
        }
        Ok(left)
    }
}

// Types.
impl Parser<'_> {
    pub fn logic(&self, operation: Operation, operands: Vec<Node>, start: usize) -> Parsed {
        let operands: Result<_, _> = operands.into_iter().map(|node| self.as_condition(node)).collect();
        Node::new(operation, operands?, Type::Bool, self.since(start))
    }

    pub fn calculate(&self, arithmetic: Arithmetic, left: Node, right: Node, start: usize) -> Parsed {
        let operands = vec![self.as_number(left)?, self.as_number(right)?];
        Node::new(Operation::Calculate(arithmetic), operands, Type::Number, self.since(start))
    }

    pub fn compare(&self, comparison: Comparison, left: Node, right: Node, span: Range<usize>) -> Parsed {
        let are_tuples = left.operation == Operation::List && right.operation == Operation::List;
        let (mut lefts, mut rights) = match are_tuples && left.operands.len() == right.operands.len() {
            true => (left.operands, right.operands),
            false => (vec![left], vec![right]),
        };
        for (left, right) in lefts.iter_mut().zip(&mut rights) {
            if comparison.needs_order() {
                *left = self.as_number(left.clone())?;
                *right = self.as_number(right.clone())?;
            } else if !(match_types(left, right) || match_types(right, left)) {
                let entry = [&*left, &*right].into_iter().find(|node| node.value_type == Type::Entry);
                let incomparable = || Mistake::new(span.clone(), Problem::Incomparable);
                return Err(entry.map_or_else(incomparable, |entry| self.expected_number(entry)));
            }
        }
        lefts.extend(rights);
        Node::new(Operation::Compare(comparison), lefts, Type::Bool, span)
    }

    /// Lets a value stand for a condition where all languages that allow that agree: it is there, or isn't empty.
    pub fn as_condition(&self, node: Node) -> Parsed {
        let span = node.span.clone();
        let nothing = match node.value_type {
            Type::Bool => return Ok(node),
            Type::NumberOrNull | Type::ServerOrNull | Type::Entry => Value::Null,
            _ if matches!(node.operation, Operation::Name(Name::Log | Name::Entries)) => Value::Number(0),
            Type::Server => {
                // The paper's "votedFor is null or candidateId".
                let meant = format!("{} == {}", Name::VotedFor.text(), &self.text[span.clone()]);
                return Err(Mistake::new(span, Problem::ExpectedCondition).suggest(meant));
            }
            _ => return Err(Mistake::new(span, Problem::ExpectedCondition)),
        };
        let nothing = Node::leaf(Operation::Constant(nothing), Type::Null, span.clone());
        Node::new(Operation::Compare(Comparison::Unequal), vec![node, nothing], Type::Bool, span)
    }

    pub fn as_number(&self, node: Node) -> Parsed {
        match node.value_type {
            Type::Number | Type::NumberOrNull => Ok(node),
            _ => Err(self.expected_number(&node)),
        }
    }

    fn expected_number(&self, node: &Node) -> Mistake {
        let text = &self.text[node.span.clone()];
        let mistake = Mistake::new(node.span.clone(), Problem::ExpectedNumber);
        match node.value_type {
            Type::Entry => mistake.suggest(format!("{text}.term")),
            Type::Entries => mistake.suggest(format!("len({text})")),
            _ => mistake,
        }
    }
}

/// Returns whether `one` may equal `other`. Turns -1 into null where programs write it for "none".
fn match_types(one: &Node, other: &mut Node) -> bool {
    use Type::*;
    if matches!(one.value_type, NumberOrNull | ServerOrNull) && other.is_number(-1) {
        *other = Node::leaf(Operation::Constant(Value::Null), Null, other.span.clone());
    }
    match (one.value_type, other.value_type) {
        // Some programs write 0 for "none", and others mean the term of `log[0]`.
        (NumberOrNull, Number) => !other.is_number(0),
        (NumberOrNull | ServerOrNull | Entry, Null) | (ServerOrNull, Server) => true,
        (one, other) => one == other && !matches!(one, Entries | Entry | List),
    }
}
