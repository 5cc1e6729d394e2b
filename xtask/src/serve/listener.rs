//! Answers a browser on this machine, with one request for each connection. It uses no library, because it must run
//! before any library has been compiled.

use std::fs;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::thread::{self, JoinHandle};

use super::progress::Progress;
use crate::command::root;

const MAX_REQUEST_BYTES: u64 = 1 << 20;

/// The README's animation, which the waiting page shows.
const ANIMATION: &str = "docs/election.png";

const HTML: &str = "text/html; charset=utf-8";
const TEXT: &str = "text/plain; charset=utf-8";

/// Serves the files of `folder` once they are built, until the program ends.
pub(super) fn start(socket: TcpListener, folder: PathBuf, progress: Arc<Progress>) -> JoinHandle<()> {
    thread::spawn(move || {
        for stream in socket.incoming().flatten() {
            let folder = folder.clone();
            let progress = Arc::clone(&progress);
            // A browser opens connections that it never uses. An error only means that it has closed one.
            thread::spawn(move || answer(&stream, &folder, &progress));
        }
    })
}

fn answer(mut stream: &TcpStream, folder: &Path, progress: &Progress) -> io::Result<()> {
    let mut lines = BufReader::new(stream.take(MAX_REQUEST_BYTES)).split(b'\n').map_while(Result::ok);
    let request = lines.next().unwrap_or_default();
    // Closing a connection with unread headers would reset it.
    lines.take_while(|line| !line.trim_ascii().is_empty()).for_each(drop);
    let request = String::from_utf8_lossy(&request);
    let (status, content_type, body) = match request.split([' ', '?']).collect::<Vec<_>>()[..] {
        ["GET" | "HEAD", path, ..] => respond(path, folder, progress),
        _ => ("501 Not Implemented", TEXT, "Only GET and HEAD are answered.\n".into()),
    };
    // A browser must ask again even for a built file, because the next version has the same address.
    let caching = if status == "200 OK" { "no-cache" } else { "no-store" };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {}\r\n\
         Cache-Control: {caching}\r\nConnection: close\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes())?;
    if request.starts_with("HEAD ") { Ok(()) } else { stream.write_all(&body) }
}

/// Returns the status, the content type and the body for a path.
fn respond(path: &str, folder: &Path, progress: &Progress) -> (&'static str, &'static str, Vec<u8>) {
    let index = if path.ends_with('/') { "index.html" } else { "" };
    let path = format!("{}{index}", path.trim_start_matches('/'));
    let folder = match progress.waiting_page(&path) {
        _ if path == ANIMATION => root(),
        Some(page) => return ("503 Service Unavailable", HTML, page.into()),
        None => folder,
    };
    let is_inside = Path::new(&path).components().all(|part| matches!(part, Component::Normal(_)));
    match is_inside.then(|| fs::read(folder.join(&path))) {
        Some(Ok(content)) => ("200 OK", content_type(&path), content),
        _ => ("404 Not Found", TEXT, format!("There is no {path} here.\n").into()),
    }
}

fn content_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => HTML,
        "txt" | "md" => TEXT,
        "css" => "text/css; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "json" | "webmanifest" => "application/json",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        _ => "application/octet-stream", // Browsers recognise fonts and other pictures by their content.
    }
}
