//! Help on a subject, such as hashes or servers: a short introduction, and lines to try.

use super::table;

/// A subject that several statements or commands belong to.
pub(super) struct Subject {
    /// The words that ask for it. The first is its name in lists.
    names: &'static [&'static str],
    introduction: &'static str,
    /// Lines that work in this order on a cluster of five, each with what it does.
    examples: &'static [(&'static str, &'static str)],
}

const SUBJECTS: [Subject; 5] = [
    Subject {
        names: &["strings", "string", "values", "value"],
        introduction: "A key holds one value: a text or a number.",
        examples: &[
            ("SET name Ada", "Writes a value."),
            ("GET name", "Reads it."),
            ("SET city \"New York\"", "A value with spaces goes in quotes."),
            ("INCR visits", "Adds 1 to a number."),
            ("DEL name", "Removes the key."),
        ],
    },
    Subject {
        names: &["hashes", "hash"],
        introduction: "A hash is a key that holds several fields, each with a value.",
        examples: &[
            ("HSET pet kind:cat age:3", "Writes two fields, and answers how many are new."),
            ("HGET pet kind", "Reads one field."),
            ("HGETALL pet", "Reads all fields."),
            ("HDEL pet age", "Removes a field."),
        ],
    },
    Subject {
        names: &["sets", "set type", "set types"],
        introduction: "A set is a key that holds several members, each only once.",
        examples: &[
            ("SSET likes chess maths", "Adds two members, and answers how many are new."),
            ("SHAS likes chess", "Asks whether it has this member."),
            ("SMEMBERS likes", "Reads all members."),
            ("SDEL likes chess", "Removes a member."),
        ],
    },
    Subject {
        names: &["expiry", "expiration", "ttls", "time to live"],
        introduction: "A key can have a time to live (TTL). When that is over, the next write deletes the key.",
        examples: &[
            ("SET code 1234 TTL 2s", "Writes a value that lives for two seconds."),
            ("TTL code", "Asks how much time it has left."),
            ("EXPIRE code 5s", "Gives a key a new time to live."),
            ("PERSIST code", "Lets it stay."),
        ],
    },
    Subject {
        names: &["servers", "server", "members", "member"],
        introduction: "Servers can fail, join and leave while the cluster works.",
        examples: &[
            ("kill S2", "Crashes a server. It keeps what is on its disk."),
            ("start S2", "Starts it again."),
            ("add S6", "Adds a server. It votes once it has caught up."),
            ("transfer S6", "Makes a server the leader."),
            ("remove S3", "Takes a server out of the cluster."),
        ],
    },
];

/// Returns the name of each subject.
pub(crate) fn subject_names() -> [&'static str; SUBJECTS.len()] {
    SUBJECTS.map(|subject| subject.names[0])
}

impl Subject {
    /// Looks up a subject by any of its names, ignoring case.
    pub(super) fn named(topic: &str) -> Option<&'static Subject> {
        SUBJECTS.iter().find(|subject| subject.names.iter().any(|name| name.eq_ignore_ascii_case(topic)))
    }

    /// Returns the introduction, with the examples in a table below it.
    pub(super) fn help(&self) -> String {
        let rows: Vec<(String, String)> =
            self.examples.iter().map(|&(line, effect)| (line.into(), effect.into())).collect();
        format!("{}\n{}", self.introduction, table(&rows))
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
