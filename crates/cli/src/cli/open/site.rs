//! A static web server for this machine.

use std::borrow::Cow;
use std::fs;
use std::io;
use std::net::TcpListener;
use std::path::{Component, Path};
use std::sync::Arc;

use axum::Router;
use axum::http::{HeaderMap, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;

use crate::service::access::check_host;

/// The bytes of a file.
pub type Content = Cow<'static, [u8]>;

/// Serves files until the program ends. `find` returns the content for a path, or `None` for a 404.
///
/// # Errors
/// If the runtime or the listener cannot be set up.
pub fn serve(
    listener: TcpListener,
    find: impl Fn(&str) -> Option<Content> + Send + Sync + 'static,
) -> io::Result<()> {
    listener.set_nonblocking(true)?;
    let find = Arc::new(find);
    let respond = move |uri: Uri, headers: HeaderMap| {
        let find = Arc::clone(&find);
        async move { check_host(&headers).map(|()| respond(uri.path(), &*find)) }
    };
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(async {
        let listener = tokio::net::TcpListener::from_std(listener)?;
        axum::serve(listener, Router::new().fallback_service(get(respond))).await
    })
}

/// Reads a file inside `folder`. Returns `None` if it is missing or the path leaves the folder.
pub fn read(folder: &Path, path: &str) -> Option<Content> {
    let is_inside = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
    is_inside.then(|| fs::read(folder.join(path)).ok()).flatten().map(Cow::Owned)
}

/// Returns the response for a path.
pub fn respond(path: &str, find: &dyn Fn(&str) -> Option<Content>) -> Response {
    let path = path.trim_start_matches('/');
    let path =
        if path.is_empty() || path.ends_with('/') { format!("{path}index.html") } else { path.to_owned() };
    match find(&path) {
        Some(content) => {
            let content_type = mime_guess::from_path(&path).first_or_octet_stream();
            let content_type = if content_type.type_() == "text" {
                format!("{content_type}; charset=utf-8")
            } else {
                content_type.to_string()
            };
            // The browser must revalidate, because the next version has the same address.
            ([(header::CONTENT_TYPE, content_type), (header::CACHE_CONTROL, "no-cache".to_owned())], content)
                .into_response()
        }
        None => (StatusCode::NOT_FOUND, format!("There is no {path} here.\n")).into_response(),
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::TcpStream;

    use super::*;

    #[test]
    fn only_this_machines_own_host_names_are_answered() {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        std::thread::spawn(|| serve(listener, |_| Some(Cow::Borrowed(&b"solutions"[..]))));
        for (host, is_answered) in [
            ("Host: 127.0.0.1:7238\r\n", true),
            ("Host: LOCALHOST\r\n", true),
            ("Host: [::1]:7238\r\n", true),
            ("Host: other.example:7238\r\n", false),
            ("Host: localhost.other.example\r\n", false),
            ("Host: 127.0.0.1.other.example\r\n", false),
            ("", false),
        ] {
            let mut stream = TcpStream::connect(address).unwrap();
            stream.write_all(format!("GET /folder.json HTTP/1.0\r\n{host}\r\n").as_bytes()).unwrap();
            let mut response = String::new();
            stream.read_to_string(&mut response).unwrap();
            assert_eq!(&response[9..12], if is_answered { "200" } else { "403" }, "{host}");
            assert_eq!(response.contains("solutions"), is_answered, "{host}");
        }
    }

    #[test]
    fn paths_stay_within_the_folder() {
        let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        assert!(read(&sources, "main.rs").or_else(|| read(&sources, "lib.rs")).is_some());
        assert_eq!(read(&sources, "../Cargo.toml"), None);
        assert_eq!(read(&sources, "/etc/hosts"), None);
        assert_eq!(read(&sources, ""), None);
    }

    #[test]
    fn a_folder_serves_its_index_with_a_content_type() {
        let find = |path: &str| (path == "lessons/index.html").then_some(Cow::Borrowed(&b"x"[..]));
        let found = respond("/lessons/", &find);
        assert_eq!(
            (found.status(), &found.headers()["content-type"]),
            (StatusCode::OK, &"text/html; charset=utf-8".parse().unwrap())
        );
        assert_eq!(respond("/other", &find).status(), StatusCode::NOT_FOUND);
    }
}
