//! Asks a listener for the repository's own files, while builds are reported to it.

use std::fs;
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};

use xtask::BuildEvent::{self, *};

use super::*;
use crate::command::cargo;

struct Server {
    address: SocketAddr,
    progress: Arc<Progress>,
}

impl Server {
    fn start(profile: Profile) -> Server {
        let socket = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = socket.local_addr().unwrap();
        let progress = Arc::new(Progress::new(profile, ""));
        listener::start(socket, root().to_owned(), Arc::clone(&progress));
        Server { address, progress }
    }

    fn report(&self, output: &str, event: BuildEvent) {
        self.progress.read(format!("{output}{}", event.to_line()).as_bytes());
    }

    #[track_caller]
    fn expect(&self, request: &str, status: u16, text: &str) {
        let mut stream = TcpStream::connect(self.address).unwrap();
        write!(stream, "{request} HTTP/1.1\r\nHost: localhost\r\n\r\n").unwrap();
        let mut answer = Vec::new();
        stream.read_to_end(&mut answer).unwrap();
        let answer = String::from_utf8_lossy(&answer);
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")) && answer.contains(text), "{answer}");
    }
}

#[test]
fn the_address_waits_for_the_first_good_build_and_then_keeps_it() {
    let server = Server::start(Profile::Dev);
    let _unused_connection = TcpStream::connect(server.address).unwrap();
    server.expect("GET /", 503, "Cache-Control: no-store");
    server.expect("GET /docs/election.png", 200, "image/png");
    server.progress.read("\x1b[K\x1b[1m    Building\x1b[0m [==>   ] 45/120: yew, serde   \r".as_bytes());
    server.expect("GET /", 503, "45 of 120");
    server.expect("GET /", 503, "Compiling yew, serde</code>");
    server.report("\x1b[91merror\x1b[0m: expected &Vec<b>\n", PageFailed);
    server.expect("GET /", 503, "<pre id=\"error\">error: expected &amp;Vec&lt;b>\n</pre>");
    server.report("", PageStarted);
    server.expect("GET /", 503, "<title>Building Raftarium</title>");
    for event in [PageBuilt, PageStarted, PageFailed] {
        server.report("", event);
        server.expect("GET /?lang=es", 200, "<title>Raftarium</title>");
    }
    server.expect("HEAD /public/boot.js", 200, "text/javascript");
    server.expect("GET /public/../index.html", 404, "There is no");
    server.expect("PUT /", 501, "Only GET");
}

#[test]
fn lessons_and_a_release_wait_for_the_rendering() {
    for (profile, request) in [(Profile::Dev, "GET /lessons/glossary.md"), (Profile::Release, "GET /")] {
        let server = Server::start(profile);
        server.report("", PageBuilt);
        server.report("lesson.md:14: no such step\n", LessonsFailed);
        server.expect(request, 503, "lesson.md:14: no such step");
        server.report("", LessonsStarted);
        server.expect(request, 503, "<title>Rendering the lessons</title>");
        server.report("", LessonsBuilt);
        server.expect(request, 200, "");
    }
}

#[test]
fn a_port_in_use_is_reported() {
    let port = Server::start(Profile::Dev).address.port();
    let why = serve(&ServeOptions { profile: Profile::Dev, port: Some(port), open: false }).unwrap_err();
    assert!(why.starts_with(&format!("port {port} can't be used")), "{why}");
}

#[test]
fn cargo_gets_our_flags_for_the_browser_whatever_the_users_are() {
    let folder = root().join("target/flags test");
    fs::create_dir_all(folder.join("src")).unwrap();
    fs::write(folder.join("Cargo.toml"), "[package]\nname = 'flags'\nedition = '2024'\n[workspace]\n")
        .unwrap();
    fs::write(folder.join("src/lib.rs"), "#[cfg(ours)] compile_error!(\"has our flags\");").unwrap();
    let mut build = cargo(&["build", "--offline"]);
    build.current_dir(folder).env("RUSTFLAGS", "-Dwarnings").env("CARGO_ENCODED_RUSTFLAGS", "");
    xtask::compile_for_browser(&mut build).env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", "--cfg ours");
    let server = Server::start(Profile::Dev);
    server.progress.fail(&server.progress.run(build).unwrap_err());
    server.expect("GET /", 503, "error: has our flags");
}
