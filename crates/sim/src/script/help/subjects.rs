//! Help on a subject, such as hashes or servers: a short introduction, and lines to try.

use super::table;
use crate::words::language::{Phrase, phrase};

/// Builds a phrase, which a constant can't hold.
type Text = fn() -> Phrase;

/// A subject that several statements or commands belong to.
pub(super) struct Subject {
    /// The words that ask for it. The first is its name in lists.
    names: &'static [&'static str],
    /// Its heading in the stage's help, which asks for it too.
    heading: Text,
    introduction: Text,
    /// Lines that work in this order on a cluster of five, each with what it does.
    examples: &'static [(&'static str, Text)],
}

const SUBJECTS: [Subject; 8] = [
    Subject {
        names: &["strings", "string", "values", "value"],
        heading: || phrase!("help.values"),
        introduction: || phrase!("help.strings.intro"),
        examples: &[
            ("SET name Ada", || phrase!("help.strings.1")),
            ("GET name", || phrase!("help.strings.2")),
            ("SET city \"New York\"", || phrase!("help.strings.3")),
            ("INCR visits", || phrase!("help.strings.4")),
            ("DEL name", || phrase!("help.strings.5")),
        ],
    },
    Subject {
        names: &["hashes", "hash"],
        heading: || phrase!("help.hashes"),
        introduction: || phrase!("help.hashes.intro"),
        examples: &[
            ("HSET pet kind:cat age:3", || phrase!("help.hashes.1")),
            ("HGET pet kind", || phrase!("help.hashes.2")),
            ("HGETALL pet", || phrase!("help.hashes.3")),
            ("HDEL pet age", || phrase!("help.hashes.4")),
        ],
    },
    Subject {
        names: &["sets", "set type", "set types"],
        heading: || phrase!("help.sets"),
        introduction: || phrase!("help.sets.intro"),
        examples: &[
            ("SSET likes chess maths", || phrase!("help.sets.1")),
            ("SHAS likes chess", || phrase!("help.sets.2")),
            ("SMEMBERS likes", || phrase!("help.sets.3")),
            ("SDEL likes chess", || phrase!("help.sets.4")),
        ],
    },
    Subject {
        names: &["expiry", "expiration", "ttls", "time to live"],
        heading: || phrase!("help.expiry"),
        introduction: || phrase!("help.expiry.intro"),
        examples: &[
            ("SET code 1234 TTL 2s", || phrase!("help.expiry.1")),
            ("TTL code", || phrase!("help.expiry.2")),
            ("EXPIRE code 5s", || phrase!("help.expiry.3")),
            ("PERSIST code", || phrase!("help.expiry.4")),
        ],
    },
    Subject {
        names: &["locks", "lock", "fencing", "fence", "guard", "stall"],
        heading: || phrase!("help.locks"),
        introduction: || phrase!("help.locks.intro"),
        examples: &[
            ("c2: SET lock ada NX TTL 2s", || phrase!("help.expiry.lock")),
            ("c2: SET lock ada IFEQ ada TTL 2s", || phrase!("help.expiry.renew")),
            ("run 3s", || phrase!("help.locks.stall")),
            ("c3: SET lock bob NX TTL 30s", || phrase!("help.locks.second")),
            ("c2: MULTI CAS lock ada ada; SET report late EXEC", || phrase!("help.locks.guard")),
            ("c3: DELEX lock IFEQ bob", || phrase!("help.expiry.unlock")),
        ],
    },
    Subject {
        names: &["servers", "server", "members", "member"],
        heading: || phrase!("help.servers"),
        introduction: || phrase!("help.servers.intro"),
        examples: &[
            ("kill S2", || phrase!("help.servers.1")),
            ("start S2", || phrase!("help.servers.2")),
            ("add S6", || phrase!("help.servers.3")),
            ("transfer S6", || phrase!("help.servers.4")),
            ("remove S3", || phrase!("help.servers.5")),
        ],
    },
    Subject {
        names: &[
            "faults",
            "fault",
            "flapping",
            "rolling",
            "rolling restart",
            "random",
            "random faults",
            "chaos",
        ],
        heading: || phrase!("help.faults"),
        introduction: || phrase!("help.faults.intro"),
        examples: &[
            ("load c2 rate=5/s", || phrase!("help.faults.load")),
            ("flap S1 - S2", || phrase!("help.faults.flap")),
            ("set prevote=on stickiness=on", || phrase!("help.faults.prevote")),
            ("flap off", || phrase!("help.faults.off")),
            ("rolling-restart handover", || phrase!("help.faults.rolling")),
            ("random-faults", || phrase!("help.faults.random")),
            ("run 10s", || phrase!("help.faults.run")),
        ],
    },
    Subject {
        names: &["etcd", "like etcd"],
        heading: || phrase!("etcd.like"),
        introduction: || phrase!("etcd.differences"),
        examples: &[("like etcd", || phrase!("etcd.sets"))],
    },
];

/// Returns the name of each subject.
pub(crate) fn subject_names() -> [&'static str; SUBJECTS.len()] {
    SUBJECTS.map(|subject| subject.names[0])
}

impl Subject {
    /// Looks up a subject by any of its names, ignoring case.
    pub(super) fn named(topic: &str) -> Option<&'static Subject> {
        let fits = |name: &&str| name.eq_ignore_ascii_case(topic);
        SUBJECTS.iter().find(|subject| subject.names.iter().any(fits) || fits(&(subject.heading)().text()))
    }

    /// Returns the introduction, with the examples in a table below it.
    pub(super) fn help(&self) -> String {
        let rows: Vec<(String, String)> =
            self.examples.iter().map(|&(line, effect)| (line.into(), effect().to_string())).collect();
        format!("{}\n{}", (self.introduction)(), table(&rows))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::run::{NoObserver, run};
    use crate::script::{Script, help};

    #[test]
    fn each_name_gives_its_subject_and_nothing_else() {
        for subject in &SUBJECTS {
            for name in subject.names {
                assert_eq!(help(Some(&name.to_uppercase())), Ok(subject.help()), "{name}");
            }
        }
        assert!(help(Some("hash")).unwrap().contains("HGETALL pet"));
        assert!(help(Some("frob")).unwrap_err().contains("hashes"));
    }

    #[test]
    fn the_examples_work_in_their_order() {
        for subject in &SUBJECTS {
            let lines: String =
                subject.examples.iter().map(|(line, _)| format!("{line}\nrun 500ms\n")).collect();
            let script = Script::parse(&format!("cluster 5\nrun until leader\n{lines}"))
                .unwrap_or_else(|error| panic!("{}", error.explain(subject.names[0])));
            let failures = run(&script, &mut NoObserver).failures;
            assert!(failures.is_empty(), "{}", failures[0].explain(subject.names[0]));
        }
    }
}
