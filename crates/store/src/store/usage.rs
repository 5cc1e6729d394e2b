//! The table of commands, from which errors, help, completion and the reference are generated.

/// The documentation of one command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Usage {
    /// The name, in capitals.
    pub name: &'static str,
    /// The name and arguments. A final `…` means that the last argument may repeat; brackets mean optional.
    pub usage: &'static str,
    pub summary: &'static str,
    /// A description of the response.
    pub answer: &'static str,
    pub examples: &'static [&'static str],
}

impl Usage {
    /// Looks up a command by name, ignoring case.
    pub fn of(name: &[u8]) -> Option<&'static Usage> {
        USAGES.iter().find(|usage| usage.name.as_bytes().eq_ignore_ascii_case(name))
    }

    /// Returns the names of the arguments, such as `key` and `value`.
    pub fn arguments(&self) -> impl Iterator<Item = &'static str> {
        let words = self.usage.split(' ').skip(1).filter(|word| *word != "…");
        words.map(|word| word.trim_matches(['[', ']']))
    }
}

/// Every command the store knows.
pub const USAGES: &[Usage] = &[
    Usage {
        name: "SET",
        usage: "SET key value [TTL duration] [NX|XX|IFEQ old|IFNE old]",
        summary: "Sets a key to a value. With a TTL, the key expires after that much log time. With NX it is only set if \
                  it is new, with XX only if it exists, with IFEQ only if it holds the old value, and with IFNE only if \
                  it doesn't; otherwise the answer is nil.",
        answer: "OK",
        examples: &[
            "SET x 1",
            "SET greeting \"hello, world\"",
            "SET x 1 TTL 500ms",
            "SET lock me TTL 30s IFEQ me",
        ],
    },
    Usage {
        name: "GET",
        usage: "GET key",
        summary: "Reads the value of a key.",
        answer: "the value, or nil",
        examples: &["GET x"],
    },
    Usage {
        name: "DEL",
        usage: "DEL key …",
        summary: "Removes keys of any type.",
        answer: "how many keys were removed",
        examples: &["DEL x", "DEL x y"],
    },
    Usage {
        name: "HSET",
        usage: "HSET key field:value …",
        summary: "Sets fields of a hash; the first `:` of each word ends the field's name. If a word has no `:`, fields and \
                  values alternate.",
        answer: "how many fields are new",
        examples: &["HSET user name:ada", "HSET user name:ada \"home:12 St James's Square\""],
    },
    Usage {
        name: "HGET",
        usage: "HGET key field",
        summary: "Reads one field of a hash.",
        answer: "the value, or nil",
        examples: &["HGET user name"],
    },
    Usage {
        name: "HDEL",
        usage: "HDEL key field …",
        summary: "Removes fields of a hash. An empty hash is deleted.",
        answer: "how many fields were removed",
        examples: &["HDEL user name", "HDEL user name home"],
    },
    Usage {
        name: "SSET",
        usage: "SSET key member …",
        summary: "Adds members to a set.",
        answer: "how many members are new",
        examples: &["SSET tag a", "SSET tag a b c"],
    },
    Usage {
        name: "SHAS",
        usage: "SHAS key member",
        summary: "Asks whether a set has a member.",
        answer: "yes or no",
        examples: &["SHAS tag a"],
    },
    Usage {
        name: "SDEL",
        usage: "SDEL key member …",
        summary: "Removes members of a set. An empty set is deleted.",
        answer: "how many members were removed",
        examples: &["SDEL tag a", "SDEL tag a b"],
    },
    Usage {
        name: "EXPIRE",
        usage: "EXPIRE key duration",
        summary: "Makes a key of any type expire after that much log time.",
        answer: "1, or 0 if there is no such key",
        examples: &["EXPIRE x 500ms"],
    },
    Usage {
        name: "PERSIST",
        usage: "PERSIST key",
        summary: "Removes a key's time to live.",
        answer: "1, or 0 if it would not have expired",
        examples: &["PERSIST x"],
    },
    Usage {
        name: "TTL",
        usage: "TTL key",
        summary: "Asks how much log time a key has left.",
        answer: "a duration, none if it does not expire, or nil if there is no such key",
        examples: &["TTL x"],
    },
    Usage {
        name: "INCR",
        usage: "INCR key [n]",
        summary: "Adds n (default 1) to a key's number; a missing key counts as 0. A sum beyond 64 bits is refused.",
        answer: "the sum",
        examples: &["INCR visits", "INCR visits 10", "INCR visits -1"],
    },
    Usage {
        name: "APPEND",
        usage: "APPEND key value",
        summary: "Appends to a key's value.",
        answer: "the new length in bytes",
        examples: &["APPEND x 1"],
    },
    Usage {
        name: "CAS",
        usage: "CAS key expected new",
        summary: "Sets a key only if it holds the expected value. Expecting nil means that the key must not exist. It never deletes a key; DELEX does.",
        answer: "yes, or no if it holds something else",
        examples: &["CAS x 1 2", "CAS x nil 1"],
    },
    Usage {
        name: "GETDEL",
        usage: "GETDEL key",
        summary: "Removes a key and returns its value.",
        answer: "the value, or nil",
        examples: &["GETDEL x"],
    },
    Usage {
        name: "STRLEN",
        usage: "STRLEN key",
        summary: "Counts the bytes of a value.",
        answer: "how many, 0 if there is no such key",
        examples: &["STRLEN x"],
    },
    Usage {
        name: "EXISTS",
        usage: "EXISTS key …",
        summary: "Counts how many of the keys exist; a repeated key counts each time.",
        answer: "how many",
        examples: &["EXISTS x", "EXISTS x y"],
    },
    Usage {
        name: "TYPE",
        usage: "TYPE key",
        summary: "Reads the type of a key.",
        answer: "\"string\", \"hash\", \"set\", or none if there is no such key",
        examples: &["TYPE x"],
    },
    Usage {
        name: "KEYS",
        usage: "KEYS [prefix]",
        summary: "Lists all keys, or those with a prefix, in order; a `*` may end the prefix.",
        answer: "the keys, or none",
        examples: &["KEYS", "KEYS user"],
    },
    Usage {
        name: "HGETALL",
        usage: "HGETALL key",
        summary: "Lists the fields of a hash, each followed by its value.",
        answer: "fields and values, or none",
        examples: &["HGETALL user"],
    },
    Usage {
        name: "HKEYS",
        usage: "HKEYS key",
        summary: "Lists the fields of a hash.",
        answer: "the fields, or none",
        examples: &["HKEYS user"],
    },
    Usage {
        name: "HLEN",
        usage: "HLEN key",
        summary: "Counts the fields of a hash.",
        answer: "how many",
        examples: &["HLEN user"],
    },
    Usage {
        name: "SMEMBERS",
        usage: "SMEMBERS key",
        summary: "Lists the members of a set, in order.",
        answer: "the members, or none",
        examples: &["SMEMBERS tag"],
    },
    Usage {
        name: "SCARD",
        usage: "SCARD key",
        summary: "Counts the members of a set.",
        answer: "how many",
        examples: &["SCARD tag"],
    },
    Usage {
        name: "HISTORY",
        usage: "HISTORY key",
        summary: "Lists a key's past and present values, as far back as revisions are kept.",
        answer: "revisions, each followed by the new value (nil if the key was removed); or none",
        examples: &["HISTORY x"],
    },
    Usage {
        name: "MULTI",
        usage: "MULTI command; … EXEC",
        summary: "Runs several commands atomically, as one entry and one revision. If one fails, or a CAS \
                  doesn't hold, none takes effect. NX, XX, IFEQ and IFNE skip only their own command.",
        answer: "their results, separated by `;`, or the first error",
        examples: &["MULTI SET x 1; INCR visits EXEC", "MULTI CAS x 1 2; GET y EXEC"],
    },
    Usage {
        name: "WATCH",
        usage: "WATCH key | PREFIX prefix",
        summary: "Asks for every future change to a key, or to all keys with a prefix. Each arrives once, in order.",
        answer: "the revision at which the watch starts",
        examples: &["WATCH x", "WATCH PREFIX user"],
    },
    Usage {
        name: "UNWATCH",
        usage: "UNWATCH",
        summary: "Asks to stop watching.",
        answer: "OK",
        examples: &["UNWATCH"],
    },
    Usage {
        name: "DELEX",
        usage: "DELEX key [IFEQ value|IFNE value]",
        summary: "Removes a key only if it holds this value (IFEQ), or another one (IFNE). Use it to release a lock.",
        answer: "1, or 0 if nothing was removed",
        examples: &["DELEX lock IFEQ me", "DELEX x IFNE 1"],
    },
];
