//! Compares what a pasted `redis-cli` line stores with what bash and a real Redis make of it.
//!
//! `.ci/run --all` runs this test, and installs Debian's `redis-server` for it.

#![cfg(unix)]

use std::collections::{BTreeMap, BTreeSet};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use raftarium::script::{Line, parse_line, paste};
use raftarium_sim::sim::statement::Statement;
use raftarium_sim::store::{self, Bytes, Value};
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg64;
use tempfile::TempDir;

const LINES: usize = 3_000;

/// The server ends after this many seconds, even if the test was killed.
const MAX_SERVER_SECONDS: &str = "600";

/// The characters of values. The letters spell no command, and without `/` and `.` no path leaves the test's folder.
const LETTERS: &str = "antantanté1 :: '\"\\$`!#*?[]{},~=@;&|<>()-\n";

/// Prints the type of the key `k` and its contents, and empties the server.
const READ_AND_CLEAR: &str = "
    local kind = redis.call('TYPE', 'k').ok
    local read = ({ string = 'MGET', set = 'SMEMBERS', hash = 'HGETALL' })[kind]
    local all = read and redis.call(read, 'k') or {}
    table.insert(all, 1, kind)
    redis.call('FLUSHALL')
    return cjson.encode(all)";

/// A Redis of our own on 127.0.0.1, with an empty folder for it and for bash.
struct Redis {
    process: Child,
    port: String,
    folder: TempDir,
}

impl Redis {
    fn start() -> Redis {
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port().to_string();
        let folder = tempfile::tempdir().unwrap();
        // With these files, a pattern such as `*` expands.
        ["a", "tan"].iter().for_each(|name| std::fs::write(folder.path().join(name), "file").unwrap());
        let mut server = Command::new("timeout");
        server.args([
            MAX_SERVER_SECONDS,
            "redis-server",
            "--bind",
            "127.0.0.1",
            "--port",
            &port,
            "--save",
            "",
        ]);
        let process = server.current_dir(&folder).stdout(Stdio::null()).spawn().unwrap();
        let mut redis = Redis { process, port, folder };
        let name = redis.folder.path().file_name().unwrap().to_str().unwrap().to_owned();
        while !redis.ask(&["CONFIG", "GET", "dir"]).contains(&name) {
            assert_eq!(
                redis.process.try_wait().unwrap(),
                None,
                "redis-server didn't start; is it installed?"
            );
            std::thread::sleep(Duration::from_millis(20));
        }
        redis
    }

    fn ask(&self, words: &[&str]) -> String {
        let output =
            Command::new("redis-cli").args(["-h", "127.0.0.1", "-p", &self.port]).args(words).output();
        String::from_utf8(output.expect("redis-cli is installed").stdout).unwrap()
    }

    /// Runs a line in a bash that finds no other program, and returns what it has stored.
    fn run_in_bash(&self, line: &str) -> Option<Value> {
        let setup = format!(
            "cli=$(command -v redis-cli); PATH=$PWD; redis-cli() {{ \"$cli\" -h 127.0.0.1 -p {} \"$@\"; }}",
            self.port
        );
        let mut bash = Command::new("bash");
        bash.args(["-c", &format!("{setup}\n{line}")])
            .current_dir(&self.folder)
            .env("HOME", self.folder.path());
        bash.stdin(Stdio::null()).output().unwrap();
        let words: Vec<String> = serde_json::from_str(&self.ask(&["EVAL", READ_AND_CLEAR, "0"])).unwrap();
        let items: Vec<Bytes> = words[1..].iter().map(|word| word.as_bytes().into()).collect();
        match &*words[0] {
            "string" => Some(Value::String(items[0].clone())),
            "set" => Some(Value::Set(items.into_iter().collect())),
            "hash" => Some(Value::Hash(items.chunks(2).map(|it| (it[0].clone(), it[1].clone())).collect())),
            _ => None,
        }
    }
}

impl Drop for Redis {
    fn drop(&mut self) {
        // `timeout` passes this signal on to the server.
        if matches!(self.process.try_wait(), Ok(None)) {
            let _ = Command::new("bash").args(["-c", &format!("kill {}", self.process.id())]).status();
            let _ = self.process.wait();
        }
    }
}

fn below(random: &mut Pcg64, limit: usize) -> usize {
    random.next_u32() as usize % limit
}

/// Returns a word of up to three pieces, each quoted in one of the shell's ways or not at all.
fn generate_word(random: &mut Pcg64) -> String {
    let letters: Vec<char> = LETTERS.chars().collect();
    let mut word = String::new();
    for _ in 0..=below(random, 3) {
        let text: String = (0..=below(random, 3)).map(|_| letters[below(random, letters.len())]).collect();
        let escape = |is_special: fn(char) -> bool| -> String {
            text.chars().map(|it| if is_special(it) { format!("\\{it}") } else { it.into() }).collect()
        };
        word += &match below(random, 6) {
            0 | 1 => format!("'{}'", text.replace('\'', r"'\''")),
            2 => format!("\"{}\"", escape(|it| "\"\\$`".contains(it))),
            3 => escape(|it| !it.is_alphanumeric()),
            4 => format!("\"{text}\""),
            _ => text.replace('\n', ""),
        };
    }
    word
}

/// Returns what the page would store for one of its lines; `None` if the parser refuses the line.
fn read_stored_value(line: &str) -> Option<Value> {
    let Line::Act(Statement::Ask { operation, .. }) = parse_line(line).ok()?? else { panic!("{line}") };
    Some(match operation.command {
        store::Command::Set { value, .. } => Value::String(value),
        store::Command::SSet { members, .. } => Value::Set(BTreeSet::from_iter(members)),
        store::Command::HSet { fields, .. } => Value::Hash(BTreeMap::from_iter(fields)),
        other => panic!("{line} is read as {other}"),
    })
}

#[test]
#[ignore = "needs bash and redis-server"]
fn a_pasted_line_stores_what_bash_and_redis_store() {
    let redis = Redis::start();
    let mut random = Pcg64::seed_from_u64(1);
    let mut compared = 0;
    for nth in 0..LINES {
        let (name, values) = [("SET", 1), ("SADD", 2), ("HSET", 2)][nth % 3];
        let words: Vec<String> = (0..values).map(|_| generate_word(&mut random)).collect();
        let line = format!("redis-cli {name} k {}", words.join(" "));
        let lines = match paste::read(&line) {
            Ok(paste) => paste.lines.into_iter().map(|line| line.text).collect(),
            // Of a hash's two readings, the first must be that of Redis.
            Err(problem) if problem.reason.starts_with("Redis takes") && problem.offers.len() == 2 => {
                vec![problem.offers[0].clone()]
            }
            Err(_) => continue,
        };
        // If the parser refuses any line, the page runs none.
        let Some(stored) = lines.iter().map(|line| read_stored_value(line)).collect::<Option<Vec<_>>>()
        else {
            continue;
        };
        assert_eq!(stored, Vec::from_iter(redis.run_in_bash(&line)), "{line}");
        compared += 1;
    }
    println!("{compared} of {LINES} lines were compared, and the others refused");
    assert!(compared > LINES / 3, "only {compared} lines were accepted");
}
