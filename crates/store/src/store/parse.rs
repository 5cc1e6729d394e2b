//! Parses words into commands. Errors point at the offending word.

use std::fmt;

use super::command::ABSENT;
use super::phrase::phrase;
use super::{
    Bytes, Command, CommandProblem, Comparison, Lifetime, Limits, MAX_LENGTH, USAGES, Usage, WatchTarget,
    duration, multi, text,
};

/// A parse error in a command.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CommandError {
    /// The position of the offending word; the command's name is 0. For a missing word, the number of words.
    pub word: usize,
    pub problem: CommandProblem,
}

impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.problem.fmt(f)
    }
}

impl std::error::Error for CommandError {}

impl Command {
    /// Parses a command. The first word is its name, in upper or lower case.
    pub fn parse(words: &[Bytes]) -> Result<Command, CommandError> {
        Command::parse_within(words, Limits::SCRIPT)
    }

    /// Like [`Command::parse`], with other limits.
    pub fn parse_within(words: &[Bytes], limits: Limits) -> Result<Command, CommandError> {
        let usage = find_usage(words.first())?;
        if usage.name == "MULTI" {
            return multi::parse(words, limits);
        }
        let mut rest = Words { usage, words, position: 1, limits };
        let command = match usage.name {
            "SET" => rest.set()?,
            "GET" => Command::Get { key: rest.name()? },
            "DEL" => Command::Del { keys: rest.one_or_more(Words::name)? },
            "DELEX" => rest.delete_if()?,
            "HSET" => Command::HSet { key: rest.name()?, fields: rest.fields()? },
            "HGET" => Command::HGet { key: rest.name()?, field: rest.name()? },
            "HDEL" => Command::HDel { key: rest.name()?, fields: rest.one_or_more(Words::name)? },
            "SSET" => Command::SSet { key: rest.name()?, members: rest.one_or_more(Words::value)? },
            "SHAS" => Command::SHas { key: rest.name()?, member: rest.value()? },
            "SDEL" => Command::SDel { key: rest.name()?, members: rest.one_or_more(Words::value)? },
            "EXPIRE" => Command::Expire { key: rest.name()?, ttl: rest.duration()? },
            "PERSIST" => Command::Persist { key: rest.name()? },
            "TTL" => Command::Ttl { key: rest.name()? },
            "INCR" => Command::Incr { key: rest.name()?, by: rest.amount()? },
            "APPEND" => Command::Append { key: rest.name()?, value: rest.value()? },
            "CAS" => {
                let (key, expected, new) = (rest.name()?, rest.value()?, rest.value()?);
                Command::Cas { key, expected: Some(expected).filter(|expected| expected != ABSENT), new }
            }
            "GETDEL" => Command::GetDel { key: rest.name()? },
            "STRLEN" => Command::StrLen { key: rest.name()? },
            "EXISTS" => Command::Exists { keys: rest.one_or_more(Words::name)? },
            "TYPE" => Command::Type { key: rest.name()? },
            "KEYS" => Command::Keys { prefix: if rest.is_at_end() { Bytes::new() } else { rest.name()? } },
            "HGETALL" => Command::HGetAll { key: rest.name()? },
            "HKEYS" => Command::HKeys { key: rest.name()? },
            "HLEN" => Command::HLen { key: rest.name()? },
            "SMEMBERS" => Command::SMembers { key: rest.name()? },
            "SCARD" => Command::SCard { key: rest.name()? },
            "WATCH" => Command::Watch { watched: rest.watch_target()? },
            "UNWATCH" => Command::Unwatch,
            "HISTORY" => Command::History { key: rest.name()? },
            name => unreachable!("{name} is in USAGES but is not parsed"),
        };
        rest.expect_end()?;
        Ok(command)
    }
}

fn find_usage(name: Option<&Bytes>) -> Result<&'static Usage, CommandError> {
    name.and_then(|name| Usage::of(name)).ok_or_else(|| {
        let found = name.map_or("no command".into(), |name| format!("unknown command {}", text::name(name)));
        let known: Vec<&str> = USAGES.iter().map(|usage| usage.name).collect();
        CommandError {
            word: 0,
            problem: CommandProblem::Other(format!("{found}; the store knows {}", known.join(", "))),
        }
    })
}

/// Parses an integer in canonical form: no `+` and no leading zeros.
pub(super) fn whole_number(text: &[u8]) -> Option<i64> {
    let number: i64 = str::from_utf8(text).ok()?.parse().ok()?;
    (number.to_string().as_bytes() == text).then_some(number)
}

/// A cursor over a command's arguments.
struct Words<'a> {
    usage: &'static Usage,
    words: &'a [Bytes],
    position: usize,
    limits: Limits,
}

impl<'a> Words<'a> {
    /// Reads `key value [TTL duration] [NX | XX]`, or `key value [TTL duration | KEEPTTL]` and a comparison.
    fn set(&mut self) -> Result<Command, CommandError> {
        let (key, value, ttl) = (self.name()?, self.value()?, self.ttl()?);
        let start = self.position;
        let keeps_ttl = ttl.is_none() && self.keyword("KEEPTTL");
        if let Some(comparison) = self.comparison()? {
            let lifetime =
                if keeps_ttl { Lifetime::Kept } else { ttl.map_or(Lifetime::Unlimited, Lifetime::Limited) };
            return Ok(Command::SetIfValue { key, value, lifetime, comparison });
        }
        self.position = start;
        let exists = self.keyword("XX");
        if exists || self.keyword("NX") {
            return Ok(Command::SetIf { key, value, ttl, exists });
        }
        Ok(Command::Set { key, value, ttl })
    }

    /// Reads the arguments of `DELEX`. Without a comparison it is a `DEL`.
    fn delete_if(&mut self) -> Result<Command, CommandError> {
        let key = self.name()?;
        match (self.comparison()?, self.words.get(self.position)) {
            (Some(comparison), _) => Ok(Command::DelEx { key, comparison }),
            (None, None) => Ok(Command::Del { keys: vec![key] }),
            (None, Some(word)) => {
                self.position += 1;
                Err(self.other_error(format!("expected IFEQ or IFNE, found {}", text::name(word))))
            }
        }
    }

    /// Reads an optional `IFEQ value` or `IFNE value`, which ends the command.
    fn comparison(&mut self) -> Result<Option<Comparison>, CommandError> {
        let must_equal = self.keyword("IFEQ");
        if !must_equal && !self.keyword("IFNE") {
            return Ok(None);
        }
        let word = self.words.get(self.position);
        self.position += 1;
        let word = word.ok_or_else(|| self.missing("expected"))?;
        let value = self.check_value("value", word)?;
        if !self.is_at_end() {
            self.position += 1;
            return Err(self.extra_word(Some("condition")));
        }
        Ok(Some(if must_equal { Comparison::Equal(value) } else { Comparison::NotEqual(value) }))
    }

    /// Skips the next word if it is this keyword, in either case. Returns whether it was.
    fn keyword(&mut self, keyword: &str) -> bool {
        let is_next =
            self.words.get(self.position).is_some_and(|word| word.eq_ignore_ascii_case(keyword.as_bytes()));
        self.position += usize::from(is_next);
        is_next
    }

    /// Reads a key or field, which must not be empty.
    fn name(&mut self) -> Result<Bytes, CommandError> {
        let word = self.next()?;
        self.check_name(self.argument(), word)
    }

    /// Reads a value or member, which may be empty.
    fn value(&mut self) -> Result<Bytes, CommandError> {
        let word = self.next()?;
        self.check_value(self.argument(), word)
    }

    /// Reads the fields of a hash as `field:value` words. Fields and values alternate instead if the number
    /// of words is even and one has no colon, or if an empty word comes first.
    fn fields(&mut self) -> Result<Vec<(Bytes, Bytes)>, CommandError> {
        let rest = self.words.get(self.position..).unwrap_or_default();
        let is_marked = rest.len() > 1 && rest[0].is_empty() && rest.len() % 2 == 1;
        let has_plain = rest.iter().any(|word| !word.contains(&b':'));
        if !is_marked && (!has_plain || rest.len() % 2 == 1) {
            return self.one_or_more(Words::pair);
        }
        self.position += usize::from(is_marked);
        self.one_or_more(|words| {
            let field = words.next()?;
            let field = words.check_name("field", field)?;
            let value = words.next()?;
            Ok((field, words.check_value("value", value)?))
        })
    }

    /// Reads a `field:value` word.
    fn pair(&mut self) -> Result<(Bytes, Bytes), CommandError> {
        let word = self.next()?;
        let Some(colon) = word.iter().position(|byte| *byte == b':') else {
            return Err(self.error(CommandProblem::NoColon { usage: self.usage, word: word.clone() }));
        };
        let field = self.check_name("field", &word[..colon])?;
        let value = self.check_value("value", &word[colon + 1..])?;
        Ok((field, value))
    }

    /// Reads an optional `TTL 500ms`.
    fn ttl(&mut self) -> Result<Option<u64>, CommandError> {
        self.keyword("TTL").then(|| self.duration()).transpose()
    }

    /// Reads a time to live, such as `500ms`.
    fn duration(&mut self) -> Result<u64, CommandError> {
        let word = self.next()?;
        let micros = str::from_utf8(word).ok().and_then(duration::parse);
        micros.filter(|micros| (1..=self.limits.max_ttl).contains(micros)).ok_or_else(|| {
            self.error(CommandProblem::NotADuration {
                usage: self.usage,
                word: word.clone(),
                max: self.limits.max_ttl,
            })
        })
    }

    /// Reads the amount of an `INCR`, which defaults to 1.
    fn amount(&mut self) -> Result<i64, CommandError> {
        if self.is_at_end() {
            return Ok(1);
        }
        let word = self.next()?;
        whole_number(word)
            .ok_or_else(|| self.error(CommandProblem::NotANumber { usage: self.usage, word: word.clone() }))
    }

    /// Reads `x` or `PREFIX x`.
    fn watch_target(&mut self) -> Result<WatchTarget, CommandError> {
        let prefix = self.words.len() == 3 && self.words[1].eq_ignore_ascii_case(b"PREFIX");
        self.position += usize::from(prefix);
        Ok(WatchTarget { name: self.name()?, prefix })
    }

    fn is_at_end(&self) -> bool {
        self.position >= self.words.len()
    }

    /// Reads all remaining items. There must be at least one.
    fn one_or_more<T>(
        &mut self,
        one: fn(&mut Self) -> Result<T, CommandError>,
    ) -> Result<Vec<T>, CommandError> {
        let mut all = vec![one(self)?];
        while self.position < self.words.len() {
            all.push(one(self)?);
        }
        Ok(all)
    }

    fn expect_end(&mut self) -> Result<(), CommandError> {
        match self.words.get(self.position) {
            None => Ok(()),
            Some(_) => {
                if self.position == 1 {
                    self.position += 1;
                    return Err(self.extra_word(None));
                }
                let last = self.argument();
                self.position += 1;
                if self.usage.name == "SET" && last == "value" {
                    let found = text::name(&self.words[self.position - 1]);
                    return Err(
                        self.other_error(format!("`SET` ends with its value or a TTL, found {found}"))
                    );
                }
                let has_condition = self.usage.name == "SET" && (self.position - 1).is_multiple_of(2);
                let last = if has_condition { "condition" } else { last };
                Err(self.extra_word(Some(last)))
            }
        }
    }

    fn next(&mut self) -> Result<&'a Bytes, CommandError> {
        let word = self.words.get(self.position);
        self.position += 1;
        word.ok_or_else(|| self.missing(self.argument()))
    }

    fn check_name(&self, what: &str, word: &[u8]) -> Result<Bytes, CommandError> {
        match word {
            [] => Err(self.other_error(format!("a {what} may not be empty"))),
            _ => self.check_length(what, word, MAX_LENGTH),
        }
    }

    fn check_value(&self, what: &str, word: &[u8]) -> Result<Bytes, CommandError> {
        self.check_length(what, word, self.limits.max_value)
    }

    fn check_length(&self, what: &str, word: &[u8], max: usize) -> Result<Bytes, CommandError> {
        if word.len() <= max {
            return Ok(word.to_vec());
        }
        let (length, kib) = (word.len(), max >> 10);
        Err(self
            .other_error(format!("this {what} has {length} bytes, at most {max} ({kib} KiB) are allowed")))
    }

    /// Returns the usage's name for the word that was read last.
    fn argument(&self) -> &'static str {
        self.usage.arguments().take(self.position - 1).last().unwrap_or("argument")
    }

    /// Creates an error at the word that was read last.
    fn error(&self, problem: CommandProblem) -> CommandError {
        CommandError { word: self.position - 1, problem }
    }

    fn missing(&self, argument: &'static str) -> CommandError {
        self.error(CommandProblem::Missing { usage: self.usage, argument })
    }

    fn extra_word(&self, last: Option<&'static str>) -> CommandError {
        self.error(CommandProblem::ExtraWord { usage: self.usage, last })
    }

    fn other_error(&self, english: String) -> CommandError {
        let message = phrase!("mistake.with_usage", why = english, usage = self.usage.usage);
        self.error(CommandProblem::Other(message.to_string()))
    }
}

impl CommandError {
    /// Returns the message without the store's syntax at its end.
    pub fn without_usage(&self) -> String {
        let mut message = self.to_string();
        message.truncate(message.rfind(": `").unwrap_or(message.len()));
        message
    }
}

/// Puts the name that a client sent at the beginning of a message. Returns `None` if no command's name is there.
pub fn rename_command(message: &str, sent: &str) -> Option<String> {
    let (name, rest) = message.strip_prefix('`')?.split_once('`')?;
    Usage::of(name.as_bytes()).map(|_| format!("`{sent}`{rest}"))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::random;

    #[test]
    fn an_error_can_lose_its_usage_and_name_another_command() {
        let error = Command::parse(&random::words("SSET s")).unwrap_err();
        assert_eq!(rename_command(&error.without_usage(), "SADD").unwrap(), "`SADD` needs a member");
        assert_eq!(rename_command("`kill` needs a server", "SADD"), None);
    }

    #[test]
    fn every_example_parses() {
        for usage in USAGES {
            assert!(!usage.examples.is_empty(), "{}", usage.name);
            for example in usage.examples {
                let command = Command::parse(&random::words(example)).unwrap();
                assert_eq!(command.name(), usage.name);
                assert_eq!(command.to_string(), example.replace("home:\"St", "\"home:St"));
            }
        }
    }

    #[test]
    fn an_error_names_the_word_and_the_usage() {
        let check = |line: &str, word: usize, message: &str| {
            let error = Command::parse(&random::words(line)).unwrap_err();
            assert_eq!((error.word, error.to_string().as_str()), (word, message), "{line}");
        };
        check("SET", 1, "`SET` needs a key: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`");
        check("set x", 2, "`SET` needs a value: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`");
        check(
            "SET x 1 2",
            3,
            "`SET` ends with its value or a TTL, found 2: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check(
            "SET x 1 TTL",
            4,
            "`SET` needs a duration: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check(
            "SET x 1 TTL 5ms 6",
            5,
            "`SET` ends with its duration: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check(
            "SET x 1 IFEQ",
            4,
            "`SET` needs the expected value: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check(
            "SET x 1 IFEQ a NX",
            5,
            "`SET` ends with its condition: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check(
            "SET x 1 XX IFNE a",
            4,
            "`SET` ends with its condition: `SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]`",
        );
        check("DELEX x y", 2, "expected IFEQ or IFNE, found y: `DELEX key [IFEQ value|IFNE value]`");
        check("DELEX x IFEQ", 3, "`DELEX` needs the expected value: `DELEX key [IFEQ value|IFNE value]`");
        check("DELEX x IFEQ a b", 4, "`DELEX` ends with its condition: `DELEX key [IFEQ value|IFNE value]`");
        check("GET x y z", 2, "`GET` ends with its key: `GET key`");
        check("DEL", 1, "`DEL` needs a key: `DEL key …`");
        check("DEL x \"\" y", 2, "a key may not be empty: `DEL key …`");
        check("INCR n x", 2, "expected a whole number of 64 bits, found x: `INCR key [n]`");
        check("INCR n 01", 2, "expected a whole number of 64 bits, found 01: `INCR key [n]`");
        check("INCR n 1 2", 3, "`INCR` ends with its n: `INCR key [n]`");
        check(
            "INCR n 9223372036854775808",
            2,
            "expected a whole number of 64 bits, found 9223372036854775808: `INCR key [n]`",
        );
        check("APPEND x", 2, "`APPEND` needs a value: `APPEND key value`");
        check("CAS x", 2, "`CAS` needs the expected value: `CAS key expected new`");
        check("CAS x 1", 3, "`CAS` needs the new value: `CAS key expected new`");
        check("EXISTS", 1, "`EXISTS` needs a key: `EXISTS key …`");
        check("KEYS a b", 2, "`KEYS` ends with its prefix: `KEYS [prefix]`");
        check("WATCH", 1, "`WATCH` needs a key: `WATCH key | PREFIX prefix`");
        check("WATCH x y", 2, "`WATCH` ends with its key: `WATCH key | PREFIX prefix`");
        check("UNWATCH x", 1, "`UNWATCH` ends here: `UNWATCH`");
        check("SCARD s t", 2, "`SCARD` ends with its key: `SCARD key`");
        check("HSET h", 2, "`HSET` needs a field:value: `HSET key field:value …`");
        check("HSET h a:1 b c:2", 3, "b has no `:`: `HSET key field:value …`");
        check("HSET h :1", 2, "a field may not be empty: `HSET key field:value …`");
        check("HGET h", 2, "`HGET` needs a field: `HGET key field`");
        check("HDEL h", 2, "`HDEL` needs a field: `HDEL key field …`");
        check("SSET s", 2, "`SSET` needs a member: `SSET key member …`");
        check("SHAS s a b", 3, "`SHAS` ends with its member: `SHAS key member`");
    }

    #[test]
    fn fields_and_values_may_alternate() {
        let check = |line: &str, fields: &[(&str, &str)]| {
            let fields = fields.iter().map(|(field, value)| ((*field).into(), (*value).into())).collect();
            let command = Command::HSet { key: b"h".into(), fields };
            assert_eq!(Command::parse(&random::words(line)), Ok(command.clone()), "{line}");
            assert_eq!(Command::parse(&command.words()), Ok(command), "{line}");
        };
        check("HSET h a 1 b 2", &[("a", "1"), ("b", "2")]);
        check("HSET h at 12:30", &[("at", "12:30")]);
        check("HSET h a:1 b", &[("a:1", "b")]);
        check("HSET h a:1 b:2", &[("a", "1"), ("b", "2")]);
        check("HSET h \"\" a:1 b:2", &[("a:1", "b:2")]);
    }

    #[test]
    fn a_ttl_must_be_a_positive_duration() {
        let check = |duration: &str| {
            let error = Command::parse(&random::words(&format!("EXPIRE x {duration}"))).unwrap_err();
            let expected = "expected a duration such as 500ms, from 1us to 3600s, found ";
            assert_eq!(error.to_string(), format!("{expected}{duration}: `EXPIRE key duration`"));
        };
        let wrong = ["0", "0ms", "-5ms", "5", "ms", "0.5us", "3601s", "9999999999999999999s", "1.2.3s"];
        wrong.into_iter().for_each(check);
    }

    #[test]
    fn an_unknown_command_is_answered_with_the_known_ones() {
        let check = |words: &[Bytes], message: &str| {
            let error = Command::parse(words).unwrap_err();
            let known = "; the store knows SET, GET, DEL, HSET, HGET, HDEL, SSET, SHAS, SDEL, EXPIRE, PERSIST, TTL, \
                         INCR, APPEND, CAS, GETDEL, STRLEN, EXISTS, TYPE, KEYS, HGETALL, HKEYS, HLEN, SMEMBERS, SCARD, HISTORY, MULTI, \
                         WATCH, UNWATCH, DELEX";
            assert_eq!((error.word, error.to_string()), (0, message.to_owned() + known));
        };
        check(&[], "no command");
        check(&[b"FROB".to_vec()], "unknown command FROB");
        check(&[b"".to_vec()], "unknown command \"\"");
        check(&[b"\x00\xff".to_vec()], "unknown command \"\\u{0}\\xff\"");
    }

    #[test]
    fn overlong_arguments_are_rejected() {
        let long = |length: usize| "a".repeat(length);
        let check = |line: String, refused: Option<&str>| {
            let error = Command::parse(&random::words(&line)).err().map(|error| error.to_string());
            let start = error.as_ref().map(|message| message.split(':').next().unwrap());
            assert_eq!(start, refused);
        };
        let key = "this key has 4097 bytes, at most 4096 (4 KiB) are allowed";
        check(format!("SET {} {}", long(MAX_LENGTH), long(MAX_LENGTH)), None);
        check(format!("SET {} 1", long(MAX_LENGTH + 1)), Some(key));
        check(
            format!("SET x {}", long(1 << 20)),
            Some("this value has 1048576 bytes, at most 4096 (4 KiB) are allowed"),
        );
        check(format!("HSET h {}:{}", long(MAX_LENGTH), long(MAX_LENGTH)), None);
        check(format!("HSET h {}:1", long(MAX_LENGTH + 1)), Some(&key.replace("key", "field")));
        check(format!("HSET h k:{}", long(MAX_LENGTH + 1)), Some(&key.replace("key", "value")));
        check(format!("SHAS s {}", long(MAX_LENGTH + 1)), Some(&key.replace("key", "member")));
    }

    proptest! {
        #[test]
        fn arbitrary_words_parse_or_give_a_valid_error_position(words in random::command_like_words()) {
            match Command::parse(&words) {
                Ok(command) if !["MULTI", "HSET"].contains(&command.name()) => {
                    prop_assert_eq!(&command.words()[1..], &words[1..]);
                }
                Ok(command) => prop_assert_eq!(Command::parse(&command.words()), Ok(command)),
                Err(error) => prop_assert!(error.word <= words.len()),
            }
        }
    }
}
