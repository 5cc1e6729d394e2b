//! Starts servers and talks to them.

use std::fs::{self, File};
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::{Duration, Instant};

use nix::sys::resource::{Resource, getrlimit, setrlimit};
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use raftarium::service::client::{Client, HttpError, LONG_TIMEOUT};
use raftarium::service::status::Status;
use tempfile::{NamedTempFile, TempDir};

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_raftarium");
const PORTS_PER_TEST: u16 = 20;

/// Polls until there is a value, and fails after a minute.
#[track_caller]
pub fn eventually<T>(mut value: impl FnMut() -> Option<T>) -> T {
    let began = Instant::now();
    loop {
        match value() {
            Some(value) => return value,
            None => assert!(began.elapsed() < Duration::from_secs(60), "it never happened"),
        }
        std::thread::sleep(Duration::from_millis(20));
    }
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

    #[track_caller]
    pub fn wait_for(mut self, text: &str) -> Process {
        eventually(|| (self.has_ended() || self.output().contains(text)).then_some(()));
        assert_contains(&self.output(), text);
        self
    }

    /// Waits for its end, checks the exit status, and returns its output.
    #[track_caller]
    pub fn ends_with(mut self, code: i32) -> String {
        assert_eq!(eventually(|| self.child.try_wait().unwrap()).code(), Some(code));
        self.output()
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
        // These are below the ports that the system hands out, so a killed server finds its own still free.
        static NEXT: AtomicU16 = AtomicU16::new(21_000);
        let reserved = eventually(|| {
            let first = NEXT.fetch_add(PORTS_PER_TEST, Ordering::Relaxed);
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
        command.current_dir(&self.folder).env_remove("RAFTARIUM_SECRET");
        Process { child: command.stdin(Stdio::piped()).stdout(file()).stderr(file()).spawn().unwrap(), log }
    }

    pub fn raftarium(&self, arguments: &str) -> Process {
        self.spawn(Command::new(PROGRAM).args(arguments.split_whitespace()))
    }

    pub fn try_serve(&self, n: u16, options: &str) -> Process {
        self.raftarium(&format!("serve S{n} --listen {} {options}", self.address(n)))
    }

    #[track_caller]
    pub fn serve(&self, n: u16, options: &str) -> Process {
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
    pub fn unpack(self, name: &str) -> TestEnv {
        let specimens = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/specimens/real");
        self.spawn(Command::new("tar").arg("xzf").arg(specimens.join(name))).ends_with(0);
        self
    }

    pub fn copy_folder(&self, from: &str, to: &str) {
        self.spawn(Command::new("cp").args(["-R", from, to])).ends_with(0);
    }

    /// Waits until the server on a port has a leader and has caught up.
    #[track_caller]
    pub fn wait_until_ready(&self, port: u16) {
        eventually(|| self.get(port, "/readyz").ok());
    }

    /// Starts S1, and lets the others join it all at once.
    pub fn servers(&self, count: u16, options: &str) -> Vec<Option<Process>> {
        let first = self.serve(1, options);
        let others: Vec<_> =
            (2..=count).map(|n| self.serve(n, &format!("--join {}", self.address(1)))).collect();
        [first].into_iter().chain(others.into_iter().map(|it| it.wait_for("has joined"))).map(Some).collect()
    }

    pub fn try_run(&self, n: u16, line: &str) -> Result<String, HttpError> {
        self.client.post(&self.address(n), "/do", line.as_bytes())
    }

    #[track_caller]
    pub fn run(&self, n: u16, line: &str) -> String {
        self.try_run(n, line).unwrap()
    }

    pub fn get(&self, n: u16, path: &str) -> Result<String, HttpError> {
        self.client.get(&self.address(n), path, LONG_TIMEOUT).map(|body| String::from_utf8(body).unwrap())
    }

    pub fn status(&self, n: u16) -> Status {
        eventually(|| self.client.status(&self.address(n)).ok())
    }

    /// Returns the leader as server `n` knows it.
    pub fn leader(&self, n: u16) -> u16 {
        eventually(|| self.status(n).leader).0
    }

    pub fn connect(&self, n: u16) -> TcpStream {
        let stream = TcpStream::connect(self.address(n)).unwrap();
        stream.set_read_timeout(Some(LONG_TIMEOUT)).unwrap();
        stream
    }

    /// Sends bytes, and returns all that comes back until the server closes the connection.
    pub fn exchange(&self, n: u16, request: &[u8]) -> String {
        let (mut stream, mut response) = (self.connect(n), Vec::new());
        let _ = stream.write_all(request);
        if let Err(error) = stream.read_to_end(&mut response) {
            assert_eq!(error.kind(), std::io::ErrorKind::ConnectionReset);
        }
        String::from_utf8_lossy(&response).into()
    }

    /// Sends an HTTP request such as `GET /status`, and returns the status and the body.
    pub fn http(&self, n: u16, line: &str, headers: &str, body: &str) -> (u16, String) {
        let host =
            if headers.contains("Host:") { String::new() } else { format!("Host: {}\r\n", self.address(n)) };
        let length = body.len();
        let request = format!(
            "{line} HTTP/1.1\r\n{host}{headers}Connection: close\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        let response = self.exchange(n, request.as_bytes());
        (response[9..12].parse().unwrap(), response.split_once("\r\n\r\n").unwrap().1.into())
    }

    /// Downloads the run from a server and has `raftarium run` check it, with more expectations. Returns the run.
    #[track_caller]
    pub fn replay(&self, n: u16, expectations: &str) -> String {
        let run = self.get(n, "/run?oldest").unwrap();
        assert_eq!(run.lines().skip(1).find(|line| line.starts_with('#')), None);
        fs::write(self.path("run.raft"), format!("{run}{expectations}")).unwrap();
        self.raftarium("run run.raft").ends_with(0);
        run
    }
}
