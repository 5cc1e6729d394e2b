//! Tests of the judge: small logs that are written by hand, and random runs of our own core.

mod checks;
mod hints;
mod own_core;
mod processes;
mod reading;
mod scenes;

use serde_json::{Value, json};

use super::{Corrections, Run, Verdict};

/// Writes a log of the servers a, b and c, with the paper's names.
#[derive(Clone)]
struct Script {
    lines: Vec<Value>,
    calls: usize,
    /// The milliseconds that pass before a line.
    waits: Vec<(usize, u64)>,
}

impl Script {
    fn new() -> Script {
        let mut script =
            Script { lines: vec![json!({"event": "run", "format": 1})], calls: 0, waits: Vec::new() };
        for server in ["a", "b", "c"] {
            script.line(json!({"event": "start", "server": server}));
        }
        script
    }

    /// Begins with a as leader of term 1, and two entries that b has confirmed.
    fn replicated() -> Script {
        let mut script = Script::new();
        // The second request shows that entries count from 1.
        script.vote("ab", 1, (0, 0), true).append("ab", 1, (0, 0), &[1], 0, true).append(
            "ab",
            1,
            (1, 1),
            &[1],
            0,
            true,
        );
        script
    }

    fn line(&mut self, line: Value) -> &mut Script {
        self.lines.push(line);
        self
    }

    fn restart(&mut self, server: &str) -> &mut Script {
        self.line(json!({"event": "crash", "server": server}))
            .line(json!({"event": "start", "server": server}))
    }

    fn apply(&mut self, server: &str, index: i64, command: i64) -> &mut Script {
        self.line(json!({"event": "apply", "server": server, "index": index, "command": command}))
    }

    /// Lets time pass before the next line.
    fn wait(&mut self, millis: u64) -> &mut Script {
        self.waits.push((self.lines.len(), millis));
        self
    }

    /// Sends a request between two servers, such as "ab".
    fn send(&mut self, ends: &str, rpc: &str, body: Value) -> &mut Script {
        self.calls += 1;
        self.line(json!({"event": "send", "id": self.calls, "from": &ends[..1], "to": &ends[1..], "rpc": rpc, "body": body}))
    }

    fn event(&mut self, event: &str, id: usize) -> &mut Script {
        self.line(json!({"event": event, "id": id}))
    }

    /// Delivers a request and its reply.
    fn answer(&mut self, id: usize, body: Value) -> &mut Script {
        self.event("receive", id).line(json!({"event": "reply", "id": id, "body": body})).event("return", id)
    }

    fn call(&mut self, ends: &str, rpc: &str, body: Value, reply: Value) -> &mut Script {
        self.send(ends, rpc, body);
        self.answer(self.calls, reply)
    }

    fn vote(&mut self, ends: &str, term: i64, last: (i64, i64), is_granted: bool) -> &mut Script {
        self.call(ends, "RequestVote", vote(term, last), json!({"Term": term, "VoteGranted": is_granted}))
    }

    fn append(
        &mut self,
        ends: &str,
        term: i64,
        previous: (i64, i64),
        terms: &[i64],
        commit: i64,
        is_ok: bool,
    ) -> &mut Script {
        self.call(
            ends,
            "AppendEntries",
            append(term, previous, terms, commit),
            json!({"Term": term, "Success": is_ok}),
        )
    }

    /// Returns the log with numbered lines.
    fn text(&self) -> String {
        let number = |(line, seq): (&Value, usize)| {
            let at = seq as u64
                + self
                    .waits
                    .iter()
                    .filter(|(line, _)| *line < seq)
                    .map(|(_, millis)| millis * 1_000)
                    .sum::<u64>();
            format!("{{\"at\":{at},\"seq\":{seq},{}\n", &line.to_string()[1..])
        };
        self.lines.iter().zip(1..).map(number).collect()
    }

    fn judge(&self) -> Run {
        judge(&self.text())
    }

    #[track_caller]
    fn breaks(&self, id: &str, text: &str) {
        let fault = self.judge().fault.expect("a fault");
        assert_eq!((fault.rule.info().id, fault.text.as_str()), (id, text));
        assert!((2..=3).contains(&fault.evidence.len()), "{:?}", fault.evidence);
    }

    #[track_caller]
    fn is(&self, verdict: Verdict) {
        let run = self.judge();
        assert_eq!(run.verdict(), verdict, "{:?} {:?} {:?}", run.fault, run.limits, run.unread());
    }
}

/// `last` is an index and a term.
fn vote(term: i64, last: (i64, i64)) -> Value {
    json!({"Term": term, "LastLogIndex": last.0, "LastLogTerm": last.1})
}

/// `previous` is an index and a term. An entry's command is its index.
fn append(term: i64, previous: (i64, i64), terms: &[i64], commit: i64) -> Value {
    let entries: Vec<Value> = terms
        .iter()
        .zip(previous.0 + 1..)
        .map(|(term, index)| json!({"Term": term, "Command": index}))
        .collect();
    json!({"Term": term, "PrevLogIndex": previous.0, "PrevLogTerm": previous.1, "Entries": entries, "LeaderCommit": commit})
}

fn decode_utf8(bytes: &[u8]) -> (String, bool) {
    (String::from_utf8_lossy(bytes).into(), str::from_utf8(bytes).is_err())
}

fn judge(text: &str) -> Run {
    Run::judge(text.into(), 1 << 30, decode_utf8, &Corrections::default()).unwrap()
}
