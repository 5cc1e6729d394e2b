//! Transactions: `MULTI SET x 1; INCR n EXEC`.
//!
//! A transaction is one request, one entry and at most one revision. Each command sees the effects of the
//! earlier ones. If one fails, all are rolled back, and the error names the one that failed.
//!
//! This differs from Redis, which queues the commands one by one and continues after a failure.

use super::{Bytes, Command, CommandError, Error, Limits, text};

/// Maximum number of commands in a `MULTI`.
pub const MAX_COMMANDS: usize = 100;

/// The commands that are not allowed in a `MULTI`.
const FORBIDDEN_COMMANDS: [&str; 4] = ["MULTI", "HISTORY", "WATCH", "UNWATCH"];

impl Command {
    /// Combines commands into a `MULTI`.
    ///
    /// # Errors
    /// The position of the offending command, starting at 0, and the reason.
    pub fn multi(commands: Vec<Command>) -> Result<Command, (usize, String)> {
        if commands.is_empty() || commands.len() > MAX_COMMANDS {
            let found = commands.len();
            return Err((0, format!("`MULTI` takes 1 to {MAX_COMMANDS} commands, found {found}")));
        }
        let forbidden = commands.iter().position(|command| FORBIDDEN_COMMANDS.contains(&command.name()));
        match forbidden {
            Some(nth) => Err((nth, format!("`{}` is not allowed in a `MULTI`", commands[nth].name()))),
            None => Ok(Command::Multi { commands }),
        }
    }

    /// Returns the commands of a `MULTI`, or else the command itself.
    pub fn parts(&self) -> &[Command] {
        match self {
            Command::Multi { commands } => commands,
            one => std::slice::from_ref(one),
        }
    }
}

/// Parses words that begin with `MULTI`. Any word that ends in `;` ends a command, so an argument cannot end
/// in one. The script parser has quotes for that case, and calls [`Command::multi`] itself.
pub(super) fn parse(words: &[Bytes], limits: Limits) -> Result<Command, CommandError> {
    let body = match words {
        [_, body @ .., last] if last.eq_ignore_ascii_case(b"EXEC") => body,
        _ => return Err(CommandError { word: words.len(), message: syntax_help() }),
    };
    let (mut commands, mut starts) = (Vec::new(), Vec::new());
    let mut start = 1;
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
    match body.last() {
        Some(last) if last.ends_with(b";") => {
            Err(CommandError { word: words.len() - 1, message: syntax_help() })
        }
        _ => Command::multi(commands).map_err(|(nth, message)| CommandError { word: at(nth), message }),
    }
}

fn syntax_help() -> String {
    "`MULTI` is commands between `;`, and ends with `EXEC`: `MULTI SET x 1; INCR n EXEC`".into()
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
    format!(" (in {}; nothing of the MULTI was done)", text::cut(&part.to_string(), 40))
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
            "MULTI GET x; GET h EXEC",
            "error WRONGTYPE h holds a HASH, GET needs a STRING (in GET h; nothing of the MULTI was done)",
        );
    }

    #[test]
    fn parse_errors_give_position_and_reason() {
        let check = |line: &str, word: usize, message: &str| {
            let error = Command::parse(&random::words(line)).unwrap_err();
            assert_eq!((error.word, error.message.as_str()), (word, message), "{line}");
        };
        check("MULTI", 1, &syntax_help());
        check("MULTI SET x 1", 4, &syntax_help());
        check("MULTI EXEC", 1, "`MULTI` takes 1 to 100 commands, found 0");
        check("MULTI SET x 1; EXEC", 4, &syntax_help());
        check(
            "MULTI SET x 1; INCR y z EXEC",
            6,
            "expected a whole number of 64 bits, found z: `INCR key [n]`",
        );
        check("MULTI SET x EXEC", 3, "`SET` needs a value: `SET key value [TTL duration] [NX|XX]`");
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
