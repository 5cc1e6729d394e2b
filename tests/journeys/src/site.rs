//! A minimal web server for the built page: one folder, GET only, one thread per request.
//!
//! It serves from a nested path to catch URLs that only work at the root, and allows caching for ten minutes
//! as GitHub Pages does. Tests can take it offline and bring it back with a newer version.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

use crate::file_sizes::gzipped;

const BASE_PATH: &str = "/some/sub/path/";

/// The caching and CORS headers sent with every file.
const HEADERS: &str = "Cache-Control: max-age=600\r\nAccess-Control-Allow-Origin: *\r\n";

/// File name prefixes before and after a simulated upgrade. The contents stay the same.
const ASSET_PREFIXES: [&str; 2] = ["app-", "app-later-"];

#[derive(Clone)]
pub struct Site {
    /// The page's URL.
    pub address: String,
    state: Arc<State>,
}

struct State {
    folder: PathBuf,
    offline: AtomicBool,
    upgraded: AtomicBool,
    /// Whether to compress responses with gzip.
    gzip: bool,
}

impl Site {
    /// Serves `RAFTARIUM_PAGE`, or `dist/` if that is unset, until the program exits.
    pub(crate) fn start(gzip: bool) -> Site {
        let folder = folder();
        assert!(
            folder.join("index.html").is_file(),
            "no page in {}: run `cargo xtask build`",
            folder.display()
        );
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = format!("http://{}{BASE_PATH}", listener.local_addr().expect("its own address"));
        let state = Arc::new(State {
            folder,
            offline: AtomicBool::new(false),
            upgraded: AtomicBool::new(false),
            gzip,
        });
        let serving = Arc::clone(&state);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let state = Arc::clone(&serving);
                thread::spawn(move || handle_request(stream, &state));
            }
        });
        Site { address, state }
    }

    /// Stops answering requests, as if the network were down.
    pub fn go_offline(&self) {
        self.state.offline.store(true, Ordering::SeqCst);
    }

    /// Resumes answering, with a simulated newer version of the page.
    pub fn resume_with_new_version(&self) {
        self.state.upgraded.store(true, Ordering::SeqCst);
        self.state.offline.store(false, Ordering::SeqCst);
    }
}

/// Returns the folder of the built page.
pub fn folder() -> PathBuf {
    match std::env::var_os("RAFTARIUM_PAGE") {
        Some(folder) => folder.into(),
        None => Path::new(env!("CARGO_MANIFEST_DIR")).join("../../dist"),
    }
}

fn handle_request(mut stream: TcpStream, state: &State) -> io::Result<()> {
    if state.offline.load(Ordering::SeqCst) {
        return Ok(());
    }
    let mut lines = BufReader::new(stream.try_clone()?).lines();
    let request = lines.next().transpose()?.unwrap_or_default();
    while lines.next().transpose()?.is_some_and(|header| !header.is_empty()) {}

    let path = request.split(' ').nth(1).unwrap_or_default();
    let upgraded = state.upgraded.load(Ordering::SeqCst);
    let path = if upgraded { path.replace(ASSET_PREFIXES[1], ASSET_PREFIXES[0]) } else { path.to_owned() };
    let file = file_at(&state.folder, &path);
    let (status, mut body) = match file.as_ref().and_then(|file| fs::read(file).ok()) {
        Some(body) => ("200 OK", body),
        None => ("404 Not Found", Vec::new()),
    };
    match file.as_ref().and_then(|file| file.file_name()?.to_str()).filter(|_| upgraded) {
        Some("index.html") => {
            body = String::from_utf8_lossy(&body).replace(ASSET_PREFIXES[0], ASSET_PREFIXES[1]).into_bytes()
        }
        // Simulate a lesson file that changed without being renamed.
        Some("glossary.json" | "files.txt") => body.push(b'\n'),
        _ => {}
    }
    let encoding = match file.as_ref().filter(|_| state.gzip) {
        Some(file) => {
            body = gzipped(file, &body);
            "Content-Encoding: gzip\r\n"
        }
        None => "",
    };
    let kind = file.as_deref().map_or("text/plain", content_type);
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\n{encoding}{HEADERS}Connection: close\r\n\r\n",
        body.len()
    )?;
    stream.write_all(&body)
}

/// Maps a request's path to a file, or returns `None` if it would leave the folder.
fn file_at(folder: &Path, path: &str) -> Option<PathBuf> {
    if path == "/favicon.ico" {
        return Some(folder.join("favicon.svg")); // Browsers ask for it where a document names none.
    }
    let path = path.strip_prefix(BASE_PATH)?.split('?').next()?;
    let path = Path::new(if path.is_empty() { "index.html" } else { path });
    let inside = path.components().all(|part| matches!(part, Component::Normal(_)));
    inside.then(|| folder.join(path))
}

fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|end| end.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("woff2") => "font/woff2",
        Some("json" | "webmanifest") => "application/json",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_stay_within_the_folder() {
        let at = |path| file_at(Path::new("dist"), path);
        assert_eq!(at("/some/sub/path/"), Some("dist/index.html".into()));
        assert_eq!(at("/some/sub/path/boot.js?x=1"), Some("dist/boot.js".into()));
        assert_eq!(at("/boot.js"), None);
        assert_eq!(at("/some/sub/path/../Cargo.toml"), None);
        assert_eq!(at("/some/sub/path//etc/passwd"), None);
    }
}
