//! A minimal web server for the built page: one folder, GET only, one thread per request.
//!
//! It serves from a nested path to catch URLs that only work at the root, and allows caching for ten minutes
//! as GitHub Pages does. Tests can take it offline, bring it back with a newer version, and make one request go wrong.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;

use crate::file_sizes::gzipped;

const BASE_PATH: &str = "/some/sub/path/";

/// The caching and CORS headers sent with every file.
const HEADERS: &str = "Cache-Control: max-age=600\r\nAccess-Control-Allow-Origin: *\r\n";

/// File name prefixes before and after a simulated upgrade. The contents stay the same.
const ASSET_PREFIXES: [&str; 2] = ["app-", "app-later-"];

/// What goes wrong with a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mishap {
    /// It is answered with 503, once.
    Fails,
    /// It is never answered, once.
    Hangs,
    /// The page names files that the host no longer has, once.
    IsStale,
    KeepsFailing,
    /// The page is a development build from now on.
    IsNoRelease,
}

/// What the host answers to every request, once it no longer serves the site.
#[derive(Clone, Debug)]
pub enum Replacement {
    NotFound,
    LoginPage,
    /// A redirect to this address.
    Redirect(String),
}

impl Replacement {
    /// Returns the whole response. It has no CORS header.
    fn to_response(&self) -> String {
        let (head, body) = match self {
            Replacement::NotFound => ("404 Not Found".to_owned(), ""),
            Replacement::LoginPage => ("200 OK\r\nContent-Type: text/html".to_owned(), "<h1>Log in</h1>"),
            Replacement::Redirect(address) => (format!("302 Found\r\nLocation: {address}"), ""),
        };
        format!("HTTP/1.1 {head}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{body}", body.len())
    }
}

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
    redirects: AtomicBool,
    /// The end of a file's name, and what will happen to it.
    mishap: Mutex<Option<(String, Mishap)>>,
    replacement: Mutex<Option<Replacement>>,
    /// Whether to compress responses with gzip.
    gzip: bool,
}

impl Site {
    /// Serves `RAFTARIUM_PAGE`, or `dist/` if that is unset, until the program exits.
    pub fn start(gzip: bool) -> Site {
        Site::listen(folder(), gzip)
    }

    /// Serves another folder, until the program exits.
    pub fn serve(folder: PathBuf) -> Site {
        Site::listen(folder, false)
    }

    fn listen(folder: PathBuf, gzip: bool) -> Site {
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
            redirects: AtomicBool::new(false),
            mishap: Mutex::default(),
            replacement: Mutex::default(),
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

    /// Makes the next request go wrong whose file's name ends with `name`.
    pub fn plan_mishap(&self, name: &str, mishap: Mishap) {
        *self.state.mishap.lock().expect("no request panics") = Some((name.into(), mishap));
    }

    pub fn end_mishap(&self) {
        *self.state.mishap.lock().expect("no request panics") = None;
    }

    /// Returns whether a mishap that happens once has happened.
    pub fn has_had_mishap(&self) -> bool {
        self.state.mishap.lock().expect("no request panics").is_none()
    }

    /// Redirects `x.html` to `x`, and `x/index.html` to `x/`, as Cloudflare Pages does.
    pub fn redirect_pages(&self) {
        self.state.redirects.store(true, Ordering::SeqCst);
    }

    /// Answers every request with something other than the site.
    pub fn replace(&self, replacement: Replacement) {
        *self.state.replacement.lock().expect("no request panics") = Some(replacement);
    }

    /// Serves the site again.
    pub fn end_replacement(&self) {
        *self.state.replacement.lock().expect("no request panics") = None;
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

impl State {
    fn take_mishap(&self, file: &Path) -> Option<Mishap> {
        let mut planned = self.mishap.lock().expect("no request panics");
        let (_, mishap) = planned.clone().filter(|(name, _)| file.to_string_lossy().ends_with(name))?;
        planned.take_if(|_| !matches!(mishap, Mishap::KeepsFailing | Mishap::IsNoRelease));
        Some(mishap)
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
    if let Some(replacement) = state.replacement.lock().expect("no request panics").clone() {
        return stream.write_all(replacement.to_response().as_bytes());
    }

    let path = request.split(' ').nth(1).unwrap_or_default();
    let upgraded = state.upgraded.load(Ordering::SeqCst);
    let path = if upgraded { path.replace(ASSET_PREFIXES[1], ASSET_PREFIXES[0]) } else { path.to_owned() };
    let mut file = file_at(&state.folder, &path);
    if state.redirects.load(Ordering::SeqCst) {
        if path.contains(".html") {
            let target = path.replace("index.html", "").replace(".html", "");
            return write!(stream, "HTTP/1.1 308 Moved\r\nLocation: {target}\r\nConnection: close\r\n\r\n");
        }
        file = file.and_then(|it| {
            [it.clone(), it.join("index.html"), it.with_extension("html")].into_iter().find(|it| it.is_file())
        });
    }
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
        // Mark the plain pages and their stylesheet, so that a journey can tell the versions apart.
        Some("teaching.html" | "cli.html") => body.extend(b"<p id=later></p>"),
        Some("lessons.css") => body.extend(b":root { --later: yes }"),
        _ => {}
    }
    let replaced = |from, to| String::from_utf8_lossy(&body).replace(from, to).into_bytes();
    match file.as_ref().and_then(|file| state.take_mishap(file)) {
        Some(Mishap::Fails | Mishap::KeepsFailing) => {
            return write!(
                stream,
                "HTTP/1.1 503 Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"
            );
        }
        // It ends when the browser gives up.
        Some(Mishap::Hangs) => return lines.next().transpose().map(drop),
        Some(Mishap::IsStale) => body = replaced(ASSET_PREFIXES[0], "app-earlier-"),
        Some(Mishap::IsNoRelease) => body = replaced("offline.js", "folder.js"),
        None => {}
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
        Some("xml") => "text/xml",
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
