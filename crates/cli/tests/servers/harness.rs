//! Starts servers and talks to them.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};

use nix::sys::resource::{Resource, getrlimit, setrlimit};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use raftarium_raft::raft::ServerId;
use raftarium_server::client::{Client, HttpError};
use raftarium_server::status::Status;
use tempfile::{NamedTempFile, TempDir};

use crate::program::program;
use crate::timing::{MAX_WAIT, assume, assume_in_time, eventually, repeat_while_too_slow};

/// The option with which the founder of two servers stays their leader: it never steps down, and the other needs its vote.
pub const SAME_LEADER: &str = "--set checkquorum=off";
/// The tests' ports are below those that the system hands out, so a killed server finds its own still free.
const FIRST_PORT: u16 = 21_000;
const PORT_RANGES: u16 = 500;
const PORTS_PER_TEST: u16 = 20;

/// Runs a test in a folder and on ports of its own, and in new ones if it [starts over](crate::timing).
#[track_caller]
pub fn with_env(test: impl Fn(&TestEnv)) {
    repeat_while_too_slow(|| test(&TestEnv::new()));
}

#[track_caller]
pub fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "expected {part:?} in {text:?}");
}

/// Whether SIGHUP is ignored here, and so in every child.
pub fn is_under_nohup() -> bool {
    Command::new("sh").args(["-c", "kill -HUP $$"]).status().unwrap().success()
}

/// A process that is killed when it is dropped.
pub struct Process {
    child: Child,
    /// The command line.
    name: String,
    log: NamedTempFile,
}

impl Process {
    pub fn signal(&self, signal: Signal) {
        kill(Pid::from_raw(self.child.id().cast_signed()), signal).unwrap();
    }

    /// Returns everything that it has printed.
    pub fn output(&self) -> String {
        fs::read_to_string(self.log.path()).unwrap()
    }

    pub fn has_ended(&mut self) -> bool {
        self.child.try_wait().unwrap().is_some()
    }

    /// Waits until it has printed a text or has ended, and returns its output.
    #[track_caller]
    fn output_up_to(&mut self, text: &str) -> String {
        eventually(&format!("{} to print {text:?}", self.name), || {
            self.has_ended() || self.output().contains(text)
        });
        self.checked_output()
    }

    /// Returns its output. If it is a client that gave up waiting for a server, the test starts over.
    fn checked_output(&self) -> String {
        let output = self.output();
        if self.name.contains("--connect") {
            assume_in_time(&output);
        }
        output
    }

    #[track_caller]
    pub fn wait_for(mut self, text: &str) -> Process {
        assert_contains(&self.output_up_to(text), text);
        self
    }

    /// Waits for its end, and returns its exit status and its output.
    #[track_caller]
    fn end(mut self) -> (Option<i32>, String) {
        let status = eventually(&format!("{} to end", self.name), || self.child.try_wait().unwrap());
        (status.code(), self.checked_output())
    }

    /// Waits for its end, checks the exit status, and returns its output.
    #[track_caller]
    pub fn ends_with(self, code: i32) -> String {
        let (found, output) = self.end();
        assert_eq!(found, Some(code), "{output}");
        output
    }

    /// Returns the output of a server that must not start because of what other servers tell it.
    #[track_caller]
    pub fn ends_refused_by_others(mut self) -> String {
        // A starting server waits only briefly for them.
        let has_started = self.output_up_to("listens on").contains("listens on");
        assume(!has_started, &format!("the others' answers keep {} from starting", self.name));
        self.ends_with(2)
    }

    pub fn with_input(mut self, text: &str) -> Process {
        self.child.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
        self
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
        if std::thread::panicking() {
            eprintln!("{}", self.output());
        }
    }
}

/// The folder and the ports of one test. Server `n` has port `n` of them.
pub struct TestEnv {
    folder: TempDir,
    /// Port 0, which keeps other test programs out of this range.
    reserved: TcpListener,
    pub client: Client,
}

impl TestEnv {
    pub fn new() -> TestEnv {
        // macOS allows 256 open files at first, and the tests that run side by side hold more sockets than that.
        let (soft, hard) = getrlimit(Resource::RLIMIT_NOFILE).unwrap();
        setrlimit(Resource::RLIMIT_NOFILE, soft.max(hard.min(4096)), hard).unwrap();
        static NEXT: AtomicU16 = AtomicU16::new(0);
        let reserved = eventually("a range of free ports", || {
            let first = FIRST_PORT + NEXT.fetch_add(1, Ordering::Relaxed) % PORT_RANGES * PORTS_PER_TEST;
            let is_free = (1..PORTS_PER_TEST).all(|n| TcpStream::connect(("127.0.0.1", first + n)).is_err());
            TcpListener::bind(("127.0.0.1", first)).ok().filter(|_| is_free)
        });
        TestEnv { folder: TempDir::new().unwrap(), reserved, client: Client::new(None) }
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn port(&self, n: u16) -> u16 {
        self.reserved.local_addr().unwrap().port() + n
    }

    pub fn address(&self, n: u16) -> String {
        format!("127.0.0.1:{}", self.port(n))
    }

    pub fn spawn(&self, command: &mut Command) -> Process {
        let log = NamedTempFile::new().unwrap();
        let file = || File::options().append(true).open(log.path()).unwrap();
        let name = format!("{command:?}");
        command.current_dir(&self.folder).env_remove("RAFTARIUM_SECRET");
        let child = command.stdin(Stdio::piped()).stdout(file()).stderr(file()).spawn().unwrap();
        Process { child, name, log }
    }

    pub fn raftarium(&self, arguments: &str) -> Process {
        self.spawn(Command::new(program()).args(arguments.split_whitespace()))
    }

    pub fn try_serve(&self, n: u16, options: &str) -> Process {
        self.raftarium(&format!("serve S{n} --listen {} {options}", self.address(n)))
    }

    /// Starts server `n`. If its folder doesn't exist and it joins nobody, a cluster with its `--set` options is founded first.
    #[track_caller]
    pub fn serve(&self, n: u16, options: &str) -> Process {
        let words: Vec<&str> = options.split_whitespace().collect();
        let values = |option| words.windows(2).filter(move |pair| pair[0] == option).map(|pair| pair[1]);
        let folder = values("--dir").next().map_or(format!("data/s{n}"), String::from);
        if !words.contains(&"--join") && !self.path(&folder).exists() {
            let settings: String = values("--set").map(|setting| format!(" --set {setting}")).collect();
            self.raftarium(&format!("init --name S{n} --dir {folder}{settings}")).ends_with(0);
        }
        self.try_serve(n, options).wait_for("listens on")
    }

    /// Starts server `n` on another port than its own, without waiting for it.
    pub fn try_serve_at(&self, n: u16, port: u16, options: &str) -> Process {
        self.raftarium(&format!("serve S{n} --listen {} {options}", self.address(port)))
    }

    /// Returns the option that joins the server on a port.
    pub fn join(&self, port: u16) -> String {
        format!("--join {}", self.address(port))
    }

    /// Unpacks an archive of `tests/specimens/real` into the folder.
    pub fn unpack(&self, name: &str) {
        let specimens = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/specimens/real");
        self.spawn(Command::new("tar").arg("xzf").arg(specimens.join(name))).ends_with(0);
    }

    pub fn copy_folder(&self, from: &str, to: &str) {
        self.spawn(Command::new("cp").args(["-R", from, to])).ends_with(0);
    }

    /// Waits until the server on a port has a leader and has caught up.
    #[track_caller]
    pub fn wait_until_ready(&self, port: u16) {
        eventually(&format!("port {port} to be ready"), || self.try_get(port, "/readyz"));
    }

    /// Starts S1, lets the others join it all at once, and waits until each knows all.
    #[track_caller]
    pub fn servers(&self, count: u16, options: &str) -> Vec<Option<Process>> {
        let first = self.serve(1, options);
        let others: Vec<_> = (2..=count).map(|n| self.serve(n, &self.join(1))).collect();
        let others: Vec<_> = others.into_iter().map(|it| it.wait_for("has joined")).collect();
        for n in 1..=count {
            self.wait_for_status(n, "all voters and their disks", |it| {
                [it.voters.len(), it.disks.len()] == [usize::from(count); 2] && !it.changing
            });
        }
        [first].into_iter().chain(others).map(Some).collect()
    }

    pub fn try_run(&self, n: u16, line: &str) -> Result<String, HttpError> {
        self.client.post(&self.address(n), "/do", line.as_bytes())
    }

    /// Runs a line, and sends it again for as long as it is answered with 503, which means that it was not done.
    #[track_caller]
    pub fn run(&self, n: u16, line: &str) -> String {
        let answer = eventually(&format!("port {n} to take `{line:.80}`"), || match self.try_run(n, line) {
            Err(error) if error.0 == 503 => Err(error),
            answer => Ok(answer),
        });
        answer.inspect_err(|error| assume_in_time(&error.1)).unwrap()
    }

    /// Runs a line that does no harm if it is done twice, until it succeeds.
    #[track_caller]
    pub fn run_until_done(&self, n: u16, line: &str) -> String {
        eventually(&format!("port {n} to do `{line:.80}`"), || self.try_run(n, line))
    }

    #[track_caller]
    pub fn add(&self, n: u16, server: u16) {
        self.administer(n, &format!("add S{server}"), |it| it.voters.contains(&ServerId(server)));
    }

    #[track_caller]
    pub fn remove(&self, n: u16, server: u16) {
        self.administer(n, &format!("remove S{server}"), |it| !it.is_member(ServerId(server)));
    }

    #[track_caller]
    pub fn transfer(&self, n: u16, server: u16) {
        self.administer(n, &format!("transfer S{server}"), |it| it.leader == Some(ServerId(server)));
    }

    /// Repeats a change until it is confirmed, or until the status shows that an unconfirmed attempt has made it.
    #[track_caller]
    fn administer(&self, n: u16, line: &str, is_done: impl Fn(&Status) -> bool) {
        let is_settled = |status: Status| !status.changing && is_done(&status);
        eventually(&format!("port {n} to do `{line}`"), || match self.try_run(n, line) {
            Err(_) if self.try_get(n, "/readyz").is_ok() && is_settled(self.status(n)) => Ok(()),
            answer => answer.map(drop),
        });
    }

    pub fn try_get(&self, n: u16, path: &str) -> Result<String, HttpError> {
        self.client.get(&self.address(n), path, MAX_WAIT).map(|body| String::from_utf8(body).unwrap())
    }

    /// Returns the body of a path, and asks again for as long as the answer is 503 or 504.
    #[track_caller]
    pub fn get(&self, n: u16, path: &str) -> String {
        let answer = eventually(&format!("port {n} to serve {path}"), || match self.try_get(n, path) {
            Err(error) if error.0 == 503 || error.0 == 504 => Err(error),
            answer => Ok(answer),
        });
        answer.unwrap()
    }

    #[track_caller]
    pub fn status(&self, n: u16) -> Status {
        let body = eventually(&format!("the status of port {n}"), || self.try_get(n, "/status"));
        serde_json::from_str(&body).unwrap()
    }

    /// Waits for a status for which a condition holds. `what` says what the status must show.
    #[track_caller]
    pub fn wait_for_status(&self, n: u16, what: &str, holds: impl Fn(&Status) -> bool) -> Status {
        eventually(&format!("the status of port {n} to show {what}"), || {
            let status = self.status(n);
            if holds(&status) { Ok(status) } else { Err(Box::new(status)) }
        })
    }

    /// Returns the leader as server `n` knows it.
    #[track_caller]
    pub fn leader(&self, n: u16) -> u16 {
        self.wait_for_status(n, "a leader", |it| it.leader.is_some()).leader.unwrap().0
    }

    pub fn connect(&self, n: u16) -> TcpStream {
        let stream = TcpStream::connect(self.address(n)).unwrap();
        stream.set_read_timeout(Some(MAX_WAIT)).unwrap();
        stream.set_write_timeout(Some(MAX_WAIT)).unwrap();
        stream
    }

    /// Sends bytes, and returns all that comes back until the server closes the connection.
    #[track_caller]
    fn try_exchange(&self, n: u16, request: &[u8]) -> String {
        let (mut stream, mut response) = (self.connect(n), Vec::new());
        let _ = stream.write_all(request);
        if let Err(error) = stream.read_to_end(&mut response) {
            let is_reset = error.kind() == std::io::ErrorKind::ConnectionReset;
            assert!(is_reset, "Gave up waiting for port {n} to close the connection: {error}");
        }
        String::from_utf8_lossy(&response).into()
    }

    /// Like `try_exchange`, but starts the test over if the server gave up waiting.
    #[track_caller]
    pub fn exchange(&self, n: u16, request: &[u8]) -> String {
        let response = self.try_exchange(n, request);
        assume_in_time(&response);
        response
    }

    /// Like [`try_http`](TestEnv::try_http), but sends the request again for as long as it is answered with 503.
    #[track_caller]
    pub fn http(&self, n: u16, line: &str, headers: &str, body: &str) -> (u16, String) {
        let answer =
            eventually(&format!("port {n} to take {line}"), || match self.try_http(n, line, headers, body) {
                (503, why) => Err(why),
                answer => Ok(answer),
            });
        assume_in_time(&answer.1);
        answer
    }

    /// Sends an HTTP request such as `GET /status`, and returns the status and the body.
    #[track_caller]
    pub fn try_http(&self, n: u16, line: &str, headers: &str, body: &str) -> (u16, String) {
        let host =
            if headers.contains("Host:") { String::new() } else { format!("Host: {}\r\n", self.address(n)) };
        let length = body.len();
        let request = format!(
            "{line} HTTP/1.1\r\n{host}{headers}Connection: close\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        let response = self.try_exchange(n, request.as_bytes());
        (response[9..12].parse().unwrap(), response.split_once("\r\n\r\n").unwrap().1.into())
    }

    /// Downloads the whole run from a server and has `raftarium run` check it, with more expectations. Returns the run.
    #[track_caller]
    pub fn replay(&self, n: u16, expectations: &str) -> String {
        self.replay_path(n, "/run?oldest", expectations)
    }

    /// Like [`replay`](TestEnv::replay), for the run at any path.
    #[track_caller]
    pub fn replay_path(&self, n: u16, path: &str, expectations: &str) -> String {
        let check = |script: String| self.raftarium("run -").with_input(&script);
        // A run ends where the slowest journal ends, which may be before the test's last request.
        eventually(&format!("the run of port {n} to pass {expectations:?}"), || {
            let run = self.get(n, path);
            assert_eq!(run.lines().skip(1).find(|line| line.starts_with('#')), None);
            let (code, output) = check(format!("{run}{expectations}")).end();
            if code == Some(0) {
                return Ok(run);
            }
            // The run's own expectations, that it is safe and linearizable, must hold wherever it ends.
            check(run).ends_with(0);
            Err(output)
        })
    }
}
