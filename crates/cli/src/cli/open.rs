//! `raftarium open`: serves the page on this machine and opens it in the browser.

mod log;
mod site;

use std::borrow::Cow;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::OnceLock;
use std::{fs, io};

use clap::Args;
use serde_json::json;

use super::{file, lesson};
use crate::lesson::course::{Course, Files};
use crate::lesson::parcel;
use crate::recording::Moment;
use crate::recording::link::{Link, MAX_LINK_LENGTH, Options};
use crate::script::error::escaped;
use crate::script::file::MAX_SCRIPT_BYTES;
use site::Content;

/// Where the page comes from. For the program `raftarium`, the top crate's `build.rs` decides.
#[derive(Clone, Copy)]
pub enum Page {
    /// The page is part of this program.
    Carried {
        /// The path and content of each file.
        files: &'static [(&'static str, &'static [u8])],
        /// The path and source of each lesson. They are rendered on the first request.
        lessons: &'static [(&'static str, &'static str)],
    },
    /// This program was compiled in a checkout, where `cargo xtask build` puts the page into this folder.
    Folder(&'static str),
    /// There is no page, for this reason.
    Missing(&'static str),
}

/// The page that the program has passed to [`run_with_page`](super::run_with_page).
pub(super) static PAGE: OnceLock<Page> = OnceLock::new();

/// The query that makes the page ask for a folder of lessons, and the file that it asks for.
const FOLDER_QUERY: &str = "?folder";
const FOLDER_FILE: &str = "folder.json";

/// The default port, which spells RAFT on a phone keypad. It is fixed because the browser stores runs and progress per
/// origin.
const PORT: u16 = 7238;

/// How many ports after [`PORT`] are tried when it is taken.
const FALLBACK_PORTS: u16 = 10;

/// The arguments of `raftarium open`.
#[derive(Debug, Args)]
pub struct Open {
    /// A recording, script or link to play from its beginning; `-` is the standard input. Or a lesson, or a
    /// folder of lessons, which is read again whenever you save. Or a message log of your own Raft, as `judge`
    /// reads it. Default: a new cluster.
    #[arg(value_name = "FILE")]
    file: Option<PathBuf>,
    /// The case to play, if the script has several.
    #[arg(long, value_name = "NAME", requires = "file")]
    case: Option<String>,
    /// The port to serve the page on; 0 picks a free one. The browser saves runs and progress per port.
    #[arg(long, value_name = "N")]
    port: Option<u16>,
    /// Only print the address.
    #[arg(long)]
    no_browser: bool,
}

/// Serves the page until interrupted, or says why it can't.
pub fn open(arguments: &Open) -> ExitCode {
    match serve(arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

fn serve(arguments: &Open) -> Result<(), String> {
    check_own_page()?;
    let path = arguments.file.as_deref();
    let log = path.map_or(Ok(None), log::read)?;
    let folder = path
        .filter(|_| log.is_none())
        .and_then(lesson::read_lessons)
        .transpose()?
        .and(arguments.file.clone());
    let fragment = match (&log, &folder) {
        (Some(log), _) => log.fragment.clone(),
        (None, Some(_)) => FOLDER_QUERY.into(),
        (None, None) => {
            path.map_or(Ok(String::new()), |path| encode_fragment(path, arguments.case.as_deref()))?
        }
    };
    let listener = listen(arguments.port)?;
    let address = listener.local_addr().map_err(|error| error.to_string())?;
    let address = format!("http://{address}/{fragment}");
    println!("Raftarium is at {address}\nCtrl-C ends it.");
    if !arguments.no_browser && open::that_detached(&address).is_err() {
        println!("No browser could be started: open the address yourself.");
    }
    let find = move |path: &str| match (&log, &folder) {
        (Some(log), _) if path == crate::log_file::SERVED_LOG_PATH => Some(log.bytes.clone().into()),
        (_, Some(folder)) if path == FOLDER_FILE => Some(describe_folder(folder).into_bytes().into()),
        _ => find_file(path),
    };
    site::serve(listener, find).map_err(|error| format!("the page can't be served: {error}"))
}

/// Returns a folder's name and texts as JSON. The page renders them, as it does a folder that is dropped on it.
fn describe_folder(folder: &Path) -> String {
    let whole = folder.canonicalize().unwrap_or_default();
    let name = whole.file_name().unwrap_or_default().to_string_lossy();
    match lesson::read_lessons(folder).unwrap_or(Err("it is gone".into())) {
        Ok(texts) => json!({ "name": name, "texts": texts }).to_string(),
        Err(why) => json!({ "name": name, "error": why }).to_string(),
    }
}

/// Returns the path and content of each of the page's files but the lessons, or says why there is no page.
pub(super) fn app_files() -> Result<Vec<(String, Vec<u8>)>, String> {
    check_own_page()?;
    match own_page() {
        Page::Carried { files, .. } => {
            Ok(files.iter().map(|(name, content)| ((*name).into(), content.to_vec())).collect())
        }
        Page::Folder(folder) => {
            read_app(Path::new(folder), "").map_err(|error| format!("{folder}: cannot be read: {error}"))
        }
        Page::Missing(_) => Ok(Vec::new()),
    }
}

fn read_app(folder: &Path, prefix: &str) -> io::Result<Vec<(String, Vec<u8>)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        match path.is_dir() {
            true if name == "lessons" => {}
            true => files.extend(read_app(&path, &format!("{name}/"))?),
            false => files.push((name, fs::read(path)?)),
        }
    }
    Ok(files)
}

fn own_page() -> Page {
    PAGE.get().copied().unwrap_or(Page::Missing("it wasn't given one"))
}

/// Checks that this program has a page.
pub(super) fn check_own_page() -> Result<(), String> {
    check_page(&own_page())
}

/// Returns the response for one of the page's files, or says why there is no page.
pub(super) fn page_file(path: &str) -> axum::response::Response {
    use axum::response::IntoResponse;
    let missing = |why| (axum::http::StatusCode::NOT_FOUND, why);
    check_own_page().map(|()| site::respond(path, &find_file)).map_err(missing).into_response()
}

/// Checks that there is a page to serve.
fn check_page(page: &Page) -> Result<(), String> {
    match page {
        Page::Carried { .. } => Ok(()),
        Page::Folder(folder) if Path::new(folder).join("index.html").is_file() => Ok(()),
        Page::Folder(folder) => Err(format!(
            "There is no page in {folder} yet. `cargo xtask build` makes it; `cargo xtask serve` makes and shows it."
        )),
        Page::Missing(why) => Err(format!("This program has no page to show: {why}.")),
    }
}

/// Encodes the run in a file as a URL fragment.
fn encode_fragment(path: &Path, case: Option<&str>) -> Result<String, String> {
    let failed = |why: String| format!("{}: {why}", escaped(&path.display().to_string()));
    let text = file::read_script(path, MAX_SCRIPT_BYTES).map_err(failed)?;
    if let Some(files) = text.lines().next().and_then(parcel::decode) {
        return files.and_then(|files| parcel::encode(&files)).map_err(|why| failed(why.into()));
    }
    let mut run = file::record_run(&text, case).map_err(failed)?;
    run.open.now = Moment::default();
    let options = Options { playing: true, ..Options::default() };
    let mut whole = Link { run, options, ..Link::default() };
    let mut link = whole.encode();
    if link.len() > MAX_LINK_LENGTH && whole.run.count_other_branches() > 0 {
        eprintln!(
            "{}",
            failed(
                "an address has no room for the other branches; to see them, drop the file on the page"
                    .into()
            )
        );
        whole.run.branches.clear();
        link = whole.encode();
    }
    match link.len() {
        0..=MAX_LINK_LENGTH => Ok(link),
        _ => Err(failed(
            "is too long for an address; run `raftarium open` and drop the file on the page".to_owned(),
        )),
    }
}

/// Listens on the requested port of 127.0.0.1, or else on the first free one from [`PORT`].
fn listen(requested: Option<u16>) -> Result<TcpListener, String> {
    let bind = |port| TcpListener::bind(("127.0.0.1", port));
    if let Some(port) = requested {
        return bind(port)
            .map_err(|error| format!("port {port} can't be used ({error}); choose another with --port N"));
    }
    let mut failure = None;
    for port in PORT..=PORT + FALLBACK_PORTS {
        match bind(port) {
            Ok(listener) => {
                if port != PORT {
                    println!(
                        "Port {PORT} is taken, perhaps by another `raftarium open`. Runs that you saved are there, not here."
                    );
                }
                return Ok(listener);
            }
            Err(error) if error.kind() == io::ErrorKind::AddrInUse => failure = Some(error),
            Err(error) => return Err(format!("port {port} can't be used ({error})")),
        }
    }
    let why = failure.map_or(String::new(), |error| format!(" ({error})"));
    Err(format!("ports {PORT} to {} are taken{why}; choose another with --port N", PORT + FALLBACK_PORTS))
}

/// Returns the content of one of the page's files.
fn find_file(path: &str) -> Option<Content> {
    match own_page() {
        Page::Carried { files, lessons } => match path.strip_prefix("lessons/") {
            Some(name) => rendered_lessons(lessons).get(name).map(|text| Cow::Borrowed(text.as_bytes())),
            None => files.iter().find(|(name, _)| *name == path).map(|(_, content)| Cow::Borrowed(*content)),
        },
        Page::Folder(folder) => site::read(Path::new(folder), path),
        Page::Missing(_) => None,
    }
}

/// Returns the lessons' pages by name. The first call renders them.
fn rendered_lessons(texts: &[(&str, &str)]) -> &'static Files {
    static RENDERED: OnceLock<Files> = OnceLock::new();
    RENDERED.get_or_init(|| {
        let texts: Files =
            texts.iter().map(|(path, text)| ((*path).to_owned(), (*text).to_owned())).collect();
        let (course, _) = Course::read(&texts, &lesson::lists());
        lesson::render(&course, &texts)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::lesson::lists;

    #[test]
    fn a_missing_page_is_explained() {
        let no_folder = check_page(&Page::Folder("/no/such/folder")).unwrap_err();
        assert!(no_folder.contains("no page in /no/such/folder yet. `cargo xtask build`"), "{no_folder}");
        let why = "Run `rustup target add wasm32-unknown-unknown`";
        assert!(check_page(&Page::Missing(why)).unwrap_err().contains(why));
        assert_eq!(check_page(&Page::Carried { files: &[], lessons: &[] }), Ok(()));
    }

    #[test]
    fn a_busy_port_is_reported_or_a_free_one_is_chosen() {
        let taken = listen(Some(0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        let why = listen(Some(port)).unwrap_err();
        assert!(why.starts_with(&format!("port {port} can't be used")), "{why}");
        assert!(why.ends_with("choose another with --port N"), "{why}");
        let usual =
            [listen(None).unwrap(), listen(None).unwrap()].map(|found| found.local_addr().unwrap().port());
        assert!(PORT <= usual[0] && usual[0] < usual[1], "{usual:?}");
    }

    #[test]
    fn a_run_is_encoded_in_the_url() {
        let script = tempfile::NamedTempFile::new().unwrap();
        fs::write(&script, "timeout S1\nrun 1s").unwrap();
        let link = Link::decode(&encode_fragment(script.path(), None).unwrap()).unwrap();
        assert_eq!((link.run.open.now, link.options.playing), (Moment::default(), true));
        assert!(link.run.open.recording.to_script(link.run.open.end).contains("timeout S1"));
        assert!(
            encode_fragment(Path::new("no-such.raft"), None)
                .unwrap_err()
                .starts_with("no-such.raft: cannot be read")
        );
    }

    #[test]
    fn a_folder_is_served_as_its_texts_and_the_app_is_copied_without_our_lessons() {
        let folder = tempfile::tempdir().unwrap();
        for path in
            ["index.html", "fonts/a.woff2", "lessons/My first/lesson.md"].map(|it| folder.path().join(it))
        {
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, "a").unwrap();
        }
        let describe = |path: &str| describe_folder(&folder.path().join(path));
        assert_eq!(describe("lessons/My first"), r#"{"name":"My first","texts":{"My-first/lesson.md":"a"}}"#);
        assert!(describe("fonts").contains("expected a folder with lesson.md"));
        let mut names: Vec<String> =
            read_app(folder.path(), "").unwrap().into_iter().map(|(name, _)| name).collect();
        names.sort();
        assert_eq!(names, ["fonts/a.woff2", "index.html"]);
    }

    #[test]
    fn lessons_are_rendered_from_their_texts() {
        let texts = [("01-a/lesson.md", include_str!("../../../../lessons/glossary.md"))];
        let files = rendered_lessons(&texts);
        assert!(files.contains_key("index.json") && files.contains_key("01-a.html"), "{:?}", files.keys());
        assert!(lists().keys().all(|list| files.contains_key(list) || list == "figure-2.md"));
    }
}
