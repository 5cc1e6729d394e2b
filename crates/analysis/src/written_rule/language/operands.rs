//! Parses what stands between operators: names with their owners, calls, indexes and members.

use strsim::osa_distance;

use super::name::fold;
use super::parse::{Parsed, Parser};
use super::tree::{Arithmetic, Comparison, Node, Operation, Type};
use super::{Mistake, Name, Problem, Value};

// These words are spelled as `fold` returns them.
const NULLS: [&str; 6] = ["null", "nil", "none", "nullptr", "nullopt", "undefined"];
const LENGTHS: [&str; 4] = ["len", "length", "size", "count"];
/// Functions that leave a whole number as it is.
const CONVERSIONS: [&str; 9] =
    ["some", "floor", "trunc", "int", "int32", "int64", "uint", "uint32", "uint64"];
/// The words before a dot that stand for the server that decides, for a request, and for a reply.
const SELVES: [&str; 10] = ["rf", "self", "this", "raft", "node", "server", "state", "me", "my", "cm"];
const REQUESTS: [&str; 5] = ["args", "arg", "req", "request", "rpc"];
const REPLIES: [&str; 4] = ["reply", "resp", "response", "res"];
const MESSAGES: [&str; 2] = ["msg", "message"];

/// What the message calls something, and what the server calls its own.
const TWINS: [(Name, Name, &str); 5] = [
    (Name::Term, Name::CurrentTerm, "currentTerm"),
    (Name::LastLogIndex, Name::Log, "len(log)"),
    (Name::LastLogTerm, Name::Log, "log[len(log)].term"),
    (Name::LeaderCommit, Name::CommitIndex, "commitIndex"),
    (Name::Entries, Name::Log, "log"),
];

/// Other words for what a rule may use: the word, the name that the rule must have, and what to write.
const SYNONYMS: [(&str, Name, &str); 9] = [
    ("lastlogindex", Name::Log, "len(log)"),
    ("lastindex", Name::Log, "len(log)"),
    ("lastlogterm", Name::Log, "log[len(log)].term"),
    ("lastterm", Name::Log, "log[len(log)].term"),
    ("term", Name::CurrentTerm, "currentTerm"),
    ("n", Name::Servers, "servers"),
    ("clustersize", Name::Servers, "servers"),
    ("index", Name::N, "N"),
    ("matchindex", Name::Copies, "copies"),
];

impl Parser<'_> {
    pub fn operand(&mut self) -> Parsed {
        let start = self.start();
        if self.is_at(&["!", "-", "*", "&"]) {
            let prefix = self.advance();
            let operand = self.nested(Self::operand)?;
            let number = |number| constant(Value::Number(number), Type::Number, self, start);
            return match prefix.text.as_str() {
                "!" => self.logic(Operation::Not, vec![operand], start),
                "-" if operand.is_number(1) => Ok(number(-1)),
                "-" => self.calculate(Arithmetic::Subtract, number(0), operand, start),
                "*" => self.unwrap(operand, start),
                _ => Ok(operand),
            };
        }
        let mut node = self.primary()?;
        loop {
            if self.is_at(&["["]) && self.peek(1).is("\"") {
                node = self.quoted_term(node, start)?;
            } else if self.is_at(&["["]) {
                let index = self.bracketed("]")?;
                if node.operation == Operation::Name(Name::Entries) && self.names.contains(&Name::NewTerm) {
                    self.take(&["."]);
                    self.take(&["term"]);
                    return Err(Mistake::new(self.since(start), Problem::UnknownMember).suggest("newTerm"));
                }
                node = self.entry(&node, index, start)?;
            } else if self.is_at(&[".", "?."]) {
                node = self.member(node, start)?;
            } else if self.is_at(&["as"]) && self.peek(1).text.starts_with(['u', 'i']) {
                self.advance();
                self.advance();
                node = self.as_number(node)?;
            } else {
                return Ok(node);
            }
        }
    }

    fn primary(&mut self) -> Parsed {
        let start = self.start();
        if let Some((_, closer)) = [("(", ")"), ("[", "]"), ("{", "}")].iter().find(|it| self.is_at(&[it.0]))
        {
            let mut items = self.bracketed(closer)?;
            return match items.len() {
                0 => Err(Mistake::new(self.since(start), Problem::ExpectedValue)),
                1 => Ok(items.remove(0)),
                _ => Node::new(Operation::List, items, Type::List, self.since(start)),
            };
        }
        if self.take(&["if"]) {
            return self.nested(Self::branch);
        }
        if self.peek(0).text.starts_with(|first: char| first.is_ascii_digit()) {
            let number: u32 = self.peek(0).text.parse().map_err(|_| self.mistake(Problem::Fraction))?;
            self.advance();
            return Ok(constant(Value::Number(number.into()), Type::Number, self, start));
        }
        if !self.peek(0).is_word() || self.is_at(&["and", "or", "not", "is", "in", "else", "return"]) {
            return Err(self.mistake(Problem::ExpectedValue));
        }
        if let Some((_, value)) = self.variables.iter().rfind(|(name, _)| *name == self.peek(0).text) {
            let value = value.clone();
            self.advance();
            return Ok(value);
        }
        self.path()
    }

    /// Parses an opening bracket, any expressions between commas, and `closer`.
    fn bracketed(&mut self, closer: &'static str) -> Result<Vec<Node>, Mistake> {
        self.advance();
        self.open_brackets += 1;
        let mut items = Vec::new();
        while !self.is_at(&[closer]) {
            items.push(self.nested(Self::expression)?);
            if !self.take(&[","]) {
                break;
            }
        }
        self.open_brackets -= 1;
        self.expect(closer)?;
        Ok(items)
    }

    /// Parses a word with the owners before it, such as `rf.currentTerm` or `Math.min(a, b)`.
    fn path(&mut self) -> Parsed {
        let start = self.start();
        let mut owners = Vec::new();
        while self.peek(1).is(".") && self.peek(2).is_word() && self.is_at_owner() {
            owners.push(fold(&self.advance().text));
            self.advance();
        }
        let typed = self.advance().text;
        let word = fold(&typed);
        if let Ok(value) = word.parse() {
            return Ok(constant(Value::Bool(value), Type::Bool, self, start));
        }
        if NULLS.contains(&word.as_str()) {
            return Ok(constant(Value::Null, Type::Null, self, start));
        }
        let is_call = self.is_at(&["("]) && !self.peek(0).begins_line;
        if is_call && !self.peek(1).is(")") {
            let unknown = self.unknown_name(&word, start);
            let arguments = self.bracketed(")")?;
            return self.call(&word, arguments, start).unwrap_or(Err(unknown));
        }
        if is_call {
            self.bracketed(")")?;
            // Without an owner, a getter is the server's own.
            if owners.is_empty() {
                owners.push("this".into());
            }
        }
        let is_index = self.text[..start].ends_with('[') || self.text[..start].ends_with("get(");
        if typed == "n" && !is_index && self.names.contains(&Name::N) && self.names.contains(&Name::Servers) {
            return Err(Mistake::new(self.since(start), Problem::SmallN).suggest("N").suggest("servers"));
        }
        let word = word.strip_prefix("get").unwrap_or(&word);
        let name = self.find_name(word).ok_or_else(|| self.unknown_name(word, start))?;
        self.check_owners(name, &owners, start)?;
        Ok(Node::leaf(Operation::Name(name), name.value_type(), self.since(start)))
    }

    /// Returns whether the next word owns what follows its dot, as `rf` does in `rf.log`, but not `log` in `log.length`.
    fn is_at_owner(&self) -> bool {
        let word = fold(&self.peek(0).text);
        let next = fold(&self.peek(2).text);
        let is_receiver = word == "n" && self.find_name(&next).is_some();
        is_receiver || self.find_name(&word).is_none() && !LENGTHS.contains(&next.as_str())
    }

    fn find_name(&self, word: &str) -> Option<Name> {
        self.names.iter().copied().find(|name| fold(name.word()) == word)
    }

    /// Asks about a name whose owner doesn't clearly agree with the list, such as `rf.lastLogIndex` or `entry.term`.
    fn check_owners(&self, name: Name, owners: &[String], start: usize) -> Result<(), Mistake> {
        let has = |words: &[&str]| owners.iter().any(|owner| words.contains(&owner.as_str()));
        let is_reply = self.names.contains(&Name::VoteGranted);
        let is_of_message = has(&MESSAGES) || has(if is_reply { &REPLIES } else { &REQUESTS });
        // A short owner such as `r` may be either, and a name that says "current" is clear by itself.
        let is_clear = match name.is_of_message() {
            true => is_of_message,
            false => !is_of_message && (has(&SELVES) || name != Name::CommitIndex),
        };
        if owners.is_empty() || is_clear {
            return Ok(());
        }
        for (theirs, needed, own) in TWINS {
            let is_twin = name == theirs || name.word() == own;
            if is_twin && self.names.contains(&theirs) && self.names.contains(&needed) {
                return Err(Mistake::new(self.since(start), Problem::Whose)
                    .suggest(theirs.word())
                    .suggest(own));
            }
        }
        // Servers keep such fields for the messages that they send.
        if has(&SELVES) && matches!(name, Name::PrevLogIndex | Name::PrevLogTerm | Name::CandidateId) {
            return Err(Mistake::new(self.since(start), Problem::Whose).suggest(name.word()));
        }
        Ok(())
    }

    fn unknown_name(&self, word: &str, start: usize) -> Mistake {
        if word.starts_with("peer") && self.names.contains(&Name::Servers) {
            return Mistake::new(self.since(start), Problem::Peers).suggest("servers");
        }
        let listed = self.names.iter().map(|name| name.text()).collect();
        let mistake = Mistake::new(self.since(start), Problem::UnknownName(listed));
        let word = ["my", "own", "our", "local"].iter().find_map(|it| word.strip_prefix(it)).unwrap_or(word);
        if let Some((_, _, meant)) = SYNONYMS.iter().find(|it| it.0 == word && self.names.contains(&it.1)) {
            return mistake.suggest(*meant);
        }
        let distances = self.names.iter().map(|name| (osa_distance(word, &fold(name.word())), name.word()));
        match distances.min() {
            Some((distance, meant)) if distance <= word.len() / 3 => mistake.suggest(meant),
            _ if let Some(name) =
                self.names.iter().find(|name| word.starts_with(name.word()) && **name != Name::Log) =>
            {
                mistake.suggest(name.word())
            }
            _ => mistake,
        }
    }

    /// Applies a function, or a method whose first argument is its receiver. Returns `None` if it is unknown.
    fn call(&self, function: &str, mut arguments: Vec<Node>, start: usize) -> Option<Parsed> {
        let last = arguments.pop()?;
        let Some(first) = arguments.pop() else { return self.call_with_one(function, last, start) };
        let arithmetic = match function {
            "equals" | "eq" if arguments.is_empty() => {
                return Some(self.compare(Comparison::Equal, first, last, self.since(start)));
            }
            "get" | "at" if arguments.is_empty() => return Some(self.entry(&first, vec![last], start)),
            "divceil" if arguments.is_empty() => Arithmetic::DivideUp,
            "floordiv" if arguments.is_empty() => Arithmetic::Divide,
            "min" => Arithmetic::Min,
            "max" => Arithmetic::Max,
            _ => return None,
        };
        arguments.push(first);
        Some(
            arguments
                .into_iter()
                .try_rfold(last, |right, left| self.calculate(arithmetic, left, right, start)),
        )
    }

    fn call_with_one(&self, function: &str, mut node: Node, start: usize) -> Option<Parsed> {
        let span = self.since(start);
        let is_counted =
            matches!(node.operation, Operation::Name(Name::Votes | Name::Servers | Name::Copies));
        let is_optional = matches!(node.value_type, Type::NumberOrNull | Type::ServerOrNull | Type::Entry);
        let has_division = node.contains(&|it| it.operation == Operation::Calculate(Arithmetic::Divide));
        match function {
            _ if CONVERSIONS.contains(&function) => {}
            _ if LENGTHS.contains(&function) && (node.value_type == Type::Entries || is_counted) => {
                node.value_type = Type::Number;
            }
            "term" | "getterm" if node.value_type == Type::Entry => {
                node.operation = Operation::EntryTerm;
                node.value_type = Type::Number;
            }
            "ceil" if node.operation == Operation::Calculate(Arithmetic::Divide) => {
                node.operation = Operation::Calculate(Arithmetic::DivideUp);
            }
            "ceil" if has_division => return Some(Err(Mistake::new(span, Problem::Rounding))),
            "unwrap" | "get" | "value" if is_optional => return Some(self.unwrap(node, start)),
            "issome" | "ispresent" | "hasvalue" if is_optional => {
                node.span = span;
                return Some(self.as_condition(node));
            }
            "isnone" | "isempty" | "empty" if is_optional || node.value_type == Type::Entries => {
                return Some(self.logic(Operation::Not, vec![node], start));
            }
            "last" | "back" | "getlast" if node.operation == Operation::Name(Name::Log) => {
                let length = Node::leaf(node.operation, Type::Number, span);
                return Some(self.entry(&node, vec![length], start));
            }
            _ => return None,
        }
        node.span = span;
        Some(Ok(node))
    }

    /// Parses a field or a method after its dot.
    fn member(&mut self, owner: Node, start: usize) -> Parsed {
        let may_be_missing = self.advance().is("?.") && owner.value_type == Type::Entry;
        let unknown = self.mistake(Problem::UnknownMember);
        let member = fold(&self.advance().text);
        if ["issomeand", "isnoneor", "mapor"].contains(&member.as_str()) {
            return self.apply_closure(owner, &member, start);
        }
        let mut arguments = vec![owner];
        if self.is_at(&["("]) && !self.peek(0).begins_line {
            // An unknown method, such as `map`, is the cause of whatever is wrong with its closure.
            if self.peek(1).is("|") || self.peek(2).is("=>") {
                return Err(unknown);
            }
            arguments.extend(self.bracketed(")")?);
        }
        let mut node = self.call(&member, arguments, start).unwrap_or(Err(unknown))?;
        if may_be_missing && node.operation == Operation::EntryTerm {
            node.operation = Operation::Entry;
            node.value_type = Type::NumberOrNull;
        }
        Ok(node)
    }

    /// Parses the arguments of Rust's `is_some_and`, `is_none_or` or `map_or`.
    fn apply_closure(&mut self, option: Node, method: &str, start: usize) -> Parsed {
        self.expect("(")?;
        let mut default = constant(Value::Bool(method == "isnoneor"), Type::Bool, self, start);
        if method == "mapor" {
            default = self.nested(Self::expression)?;
            self.expect(",")?;
        }
        self.expect("|")?;
        self.take(&["&"]);
        let parameter = self.advance().text;
        self.expect("|")?;
        self.variables.push((parameter, option.clone()));
        let body = self.nested(Self::expression)?;
        self.variables.pop();
        self.expect(")")?;
        self.choose(option, body, default, start)
    }

    /// Parses Python's `["term"]`.
    fn quoted_term(&mut self, entry: Node, start: usize) -> Parsed {
        for symbol in ["[", "\"", "term", "\"", "]"] {
            self.expect(symbol)?;
        }
        let unknown = || Err(Mistake::new(self.since(start), Problem::UnknownMember));
        self.call_with_one("term", entry, start).unwrap_or_else(unknown)
    }

    fn entry(&self, list: &Node, mut indexes: Vec<Node>, start: usize) -> Parsed {
        let span = self.since(start);
        let is_log = list.operation == Operation::Name(Name::Log) && list.value_type == Type::Entries;
        let Some(index) = indexes.pop().filter(|_| is_log && indexes.is_empty()) else {
            return Err(Mistake::new(span, Problem::UnknownMember));
        };
        if index.is_number(-1) {
            return Err(Mistake::new(index.span, Problem::CountsFromZero).suggest("len(log)"));
        }
        if let (Operation::Calculate(Arithmetic::Subtract), [left, right]) =
            (index.operation, &index.operands[..])
            && right.is_number(1)
        {
            let meant = &self.text[left.span.clone()];
            return Err(Mistake::new(index.span.clone(), Problem::CountsFromZero).suggest(meant));
        }
        Node::new(Operation::Entry, vec![self.as_number(index)?], Type::Entry, span)
    }

    fn unwrap(&self, node: Node, start: usize) -> Parsed {
        match node.value_type {
            Type::NumberOrNull | Type::ServerOrNull => {
                let value_type = node.value_type;
                Node::new(Operation::Unwrap, vec![node], value_type, self.since(start))
            }
            _ => Ok(node),
        }
    }
}

fn constant(value: Value, value_type: Type, parser: &Parser, start: usize) -> Node {
    Node::leaf(Operation::Constant(value), value_type, parser.since(start))
}
