//! Transactions: `MULTI SET x 1; INCR n EXEC`.
//!
//! A transaction is one request, one entry and at most one revision. Each command sees the effects of the
//! earlier ones. If one fails, all are rolled back, and the error names the one that failed.
//!
//! A `CAS` guards its transaction: if it doesn't hold, that counts as a failure. Redis's own conditions, such as `NX`,
//! skip only their own command. So does a `CAS` in `MULTI UNGUARDED … EXEC`, which is what logs before format 3 and
//! older runs contain.
//!
//! This differs from Redis, which queues the commands one by one and continues after a failure.

use super::command::format_for_state;
use super::{Bytes, Command, CommandError, CommandProblem, Error, Limits, text};

/// Maximum number of commands in a `MULTI`.
pub const MAX_COMMANDS: usize = 100;

/// The word after `MULTI` with which a `CAS` undoes nothing.
pub(super) const UNGUARDED: &str = "UNGUARDED";

/// The commands that are not allowed in a `MULTI`.
const FORBIDDEN_COMMANDS: [&str; 4] = ["MULTI", "HISTORY", "WATCH", "UNWATCH"];

impl Command {
    /// Combines commands into a `MULTI`, which each `CAS` among them guards.
    ///
    /// # Errors
    /// The position of the offending command, starting at 0, and the reason.
    pub fn multi(commands: Vec<Command>) -> Result<Command, (usize, CommandProblem)> {
        if commands.is_empty() || commands.len() > MAX_COMMANDS {
            return Err((0, CommandProblem::MultiLength(commands.len())));
        }
        let forbidden = commands.iter().position(|command| FORBIDDEN_COMMANDS.contains(&command.name()));
        match forbidden {
            Some(nth) => Err((
                nth,
                CommandProblem::Other(format!("`{}` is not allowed in a `MULTI`", commands[nth].name())),
            )),
            None => Ok(Command::Multi { is_guarded: has_cas(&commands), commands }),
        }
    }

    /// Lets a `MULTI` go on after a `CAS` that doesn't hold. Leaves other commands as they are.
    pub fn remove_guard(&mut self) {
        if let Command::Multi { is_guarded, .. } = self {
            *is_guarded = false;
        }
    }

    /// Whether this is a `MULTI` that a `CAS` can undo.
    pub fn is_guarded(&self) -> bool {
        matches!(self, Command::Multi { is_guarded: true, .. })
    }

    /// Whether this is a `MULTI` that must be written with [`UNGUARDED`].
    pub(super) fn has_unguarded_cas(&self) -> bool {
        matches!(self, Command::Multi { commands, is_guarded: false } if has_cas(commands))
    }

    /// Prints this `MULTI` around its printed commands.
    pub(super) fn format_multi(&self, parts: &[String]) -> String {
        let remark = if self.has_unguarded_cas() { format!("{UNGUARDED} ") } else { String::new() };
        format!("MULTI {remark}{} EXEC", parts.join("; "))
    }

    /// Returns the commands of a `MULTI`, or else the command itself.
    pub fn parts(&self) -> &[Command] {
        match self {
            Command::Multi { commands, .. } => commands,
            one => std::slice::from_ref(one),
        }
    }
}

fn has_cas(commands: &[Command]) -> bool {
    commands.iter().any(|command| matches!(command, Command::Cas { .. }))
}

/// Parses words that begin with `MULTI`. Any word that ends in `;` ends a command, so an argument cannot end
/// in one. The script parser has quotes for that case, and calls [`Command::multi`] itself.
pub(super) fn parse(words: &[Bytes], limits: Limits) -> Result<Command, CommandError> {
    let is_unguarded = words.get(1).is_some_and(|word| word.eq_ignore_ascii_case(UNGUARDED.as_bytes()));
    let mut start = 1 + usize::from(is_unguarded);
    let body = match &words[start..] {
        [body @ .., last] if last.eq_ignore_ascii_case(b"EXEC") => body,
        _ => return Err(CommandError { word: words.len(), problem: CommandProblem::MalformedMulti }),
    };
    let (mut commands, mut starts) = (Vec::new(), Vec::new());
    for stretch in body.split_inclusive(|word| word.ends_with(b";")) {
        let mut part = stretch.to_vec();
        if let Some(last) = part.last_mut() {
            last.truncate(last.len() - usize::from(last.ends_with(b";")));
        }
        part.pop_if(|last| last.is_empty() && stretch.last().is_some_and(|word| word == b";"));
        let at_fault = |error: CommandError| CommandError { word: start + error.word, ..error };
        commands.push(Command::parse_within(&part, limits).map_err(at_fault)?);
        starts.push(start);
        start += stretch.len();
    }
    let at = |nth: usize| starts.get(nth).copied().unwrap_or(words.len() - 1);
    if body.last().is_some_and(|last| last.ends_with(b";")) {
        return Err(CommandError { word: words.len() - 1, problem: CommandProblem::MalformedMulti });
    }
    let mut multi =
        Command::multi(commands).map_err(|(nth, problem)| CommandError { word: at(nth), problem })?;
    if is_unguarded {
        multi.remove_guard();
    }
    Ok(multi)
}

/// Adds to an error which command of the `MULTI` failed.
pub(super) fn refused(part: &Command, error: Error) -> Error {
    Error { sentence: error.sentence + &name_part(part), ..error }
}

/// Removes the remark by which an error names the part that failed. Returns false if `part` isn't that one.
pub fn remove_part(error: &mut Error, part: &Command) -> bool {
    let length = error.sentence.strip_suffix(&name_part(part)).map(str::len);
    length.map(|length| error.sentence.truncate(length)).is_some()
}

fn name_part(part: &Command) -> String {
    // Sessions store this text.
    let printed = format_for_state(part);
    format!(" (in {}; nothing of the MULTI was done)", text::cut(&printed, 40))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::{Guarantee, Kind, Request, Store, random};

    #[test]
    fn an_error_can_be_told_in_the_names_of_another_protocol() {
        let [failed, other] =
            ["SSET h a", "SSET h b"].map(|line| Command::parse(&random::words(line)).unwrap());
        let error_of = |name| Error::wrong_type(b"h, SSET needs a ", Kind::Hash, name, Kind::Set);
        let mut error = refused(&failed, error_of("SSET"));
        assert!(!remove_part(&mut error, &other) && remove_part(&mut error, &failed));
        error.rename_command("SSET", "SADD");
        assert_eq!(error, error_of("SADD"));
    }

    #[test]
    fn a_multi_is_one_revision() {
        let mut store = Store::new();
        let mut check = |line: &str, answer: &str, revision: u64| {
            let request = random::request_of(line, store.applied() + 1);
            let applied = store.apply(request.sequence, 0, &request, Guarantee::ExactlyOnce);
            assert_eq!(
                (applied.response.to_string().as_str(), store.revision()),
                (answer, revision),
                "{line}"
            );
        };
        check("MULTI SET x 1; INCR x; GET x EXEC", "OK; 2; \"2\"", 1);
        check("multi SET y 1 ; DEL x y exec", "OK; 2", 2);
        check("HISTORY x", "1; \"2\"; 2; nil", 2);
        check("MULTI SET z 1; DEL z EXEC", "OK; 1", 2);
        check("MULTI GET x; KEYS EXEC", "nil; none", 2);
        check("MULTI HSET h k:1; HDEL h k; SSET h a EXEC", "1; 1; 1", 3);
        check("MULTI CAS k nil a; INCR n EXEC", "yes; 1", 4);
        check(
            "MULTI CAS k a a; SET k b NX; SET k b IFEQ c; DELEX k IFNE a; INCR n EXEC",
            "yes; nil; nil; 0; 2",
            5,
        );
        check("MULTI UNGUARDED CAS k b c; INCR n EXEC", "no; 3", 6);
    }

    #[test]
    fn a_failure_rolls_back_all_commands() {
        let mut store = Store::new();
        let before = "MULTI SET x 1 TTL 1s; HSET h k:1; SET n a EXEC";
        store.apply(1, 0, &random::request_of(before, 1), Guarantee::AtLeastOnce);
        let mut check = |line: &str, answer: &str| {
            let before = store.clone();
            let applied = store.apply(1, 0, &random::request_of(line, 1), Guarantee::AtLeastOnce);
            assert_eq!(applied.response.to_string(), answer, "{line}");
            assert_eq!(store, before, "{line}");
        };
        check(
            "MULTI PERSIST x; DEL h; SET y 1; INCR n EXEC",
            "error NOTANUMBER n holds no whole number of 64 bits (in INCR n; nothing of the MULTI was done)",
        );
        check(
            "MULTI SET x 2; HSET h k:2 l:1; SSET h a; SET x 3 EXEC",
            "error WRONGTYPE h holds a HASH, SSET needs a SET (in SSET h a; nothing of the MULTI was done)",
        );
        check(
            "MULTI DEL h; CAS x 1 2; CAS x 1 3; DEL x EXEC",
            "error CASFAILED x doesn't hold the expected value (in CAS x 1 3; nothing of the MULTI was done)",
        );
        check(
            "MULTI CAS x nil 2 EXEC",
            "error CASFAILED x doesn't hold the expected value (in CAS x nil 2; nothing of the MULTI was done)",
        );
        check(
            "MULTI UNGUARDED DEL x; CAS h 1 nil EXEC",
            "error WRONGTYPE h holds a HASH, CAS needs a STRING (in CAS h 1 nil; nothing of the MULTI was done)",
        );
        check(
            "MULTI GET x; GET h EXEC",
            "error WRONGTYPE h holds a HASH, GET needs a STRING (in GET h; nothing of the MULTI was done)",
        );
    }

    #[test]
    fn parse_errors_give_position_and_reason() {
        let check = |line: &str, word: usize, message: &str| {
            let error = Command::parse(&random::words(line)).unwrap_err();
            assert_eq!((error.word, error.to_string().as_str()), (word, message), "{line}");
        };
        let syntax = "`MULTI` is commands between `;`, and ends with `EXEC`: `MULTI SET x 1; INCR n EXEC`";
        check("MULTI", 1, syntax);
        check("MULTI SET x 1", 4, syntax);
        check("MULTI EXEC", 1, "`MULTI` takes 1 to 100 commands, found 0");
        check("MULTI SET x 1; EXEC", 4, syntax);
        check(
            "MULTI SET x 1; INCR y z EXEC",
            6,
            "expected a whole number of 64 bits, found z: `INCR key [n]`",
        );
        check(
            "MULTI SET x EXEC",
            3,
            "`SET` needs a value: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check("MULTI GET x; HISTORY x EXEC", 3, "`HISTORY` is not allowed in a `MULTI`");
        let many = format!("MULTI {} EXEC", vec!["GET x"; MAX_COMMANDS + 1].join("; "));
        check(&many, 1, "`MULTI` takes 1 to 100 commands, found 101");
    }

    #[test]
    fn it_prints_as_one_would_type_it() {
        let request =
            Request::without_session(Command::parse(&random::words("multi set x a=b; get x exec")).unwrap());
        assert_eq!(request.command.to_string(), "MULTI SET x \"a=b\"; GET x EXEC");
        assert_eq!(request.command.short(), "[x a=…");
    }
}
