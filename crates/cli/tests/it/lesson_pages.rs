//! Checks that the plain pages of the lessons and the manual have previews, and no dead links, missing anchors or scripts.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use std::sync::LazyLock;

use raftarium_course::lesson::markdown::slug;
use raftarium_sim::examples::scenarios::SCENARIOS;

use crate::invocation::text;
use crate::listing::list_folder;
use crate::program::program;

/// All that `lesson build` writes, by name.
pub(crate) static FILES: LazyLock<BTreeMap<String, String>> =
    LazyLock::new(|| build_pages(&root().join("lessons"), "", ""));

const SOURCES: &str = "https://example.org/sources/";

/// The same for a course of one lesson, built for a known address. The lesson has the name of a page of the manual.
static HOSTED_FILES: LazyLock<BTreeMap<String, String>> =
    LazyLock::new(|| build_pages(write_own_course().path(), "https://example.org/raft/", SOURCES));

fn root() -> &'static Path {
    Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."))
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap()
}

fn write_own_course() -> tempfile::TempDir {
    let course = tempfile::tempdir().unwrap();
    let lesson =
        "---\ntitle: Mine\nminutes: 5\nquestion: Is \"x\" < 2?\n---\n\n## A step\n\nS1 leads (§5.2).\n";
    fs::create_dir(course.path().join("store")).unwrap();
    fs::write(course.path().join("store/lesson.md"), lesson).unwrap();
    course
}

fn run_build(lessons: &Path, out: &Path, site: &str, sources: &str) -> Output {
    let mut build = Command::new(program());
    build.args(["lesson", "build", "--with-notes", "--with-hints", "--with-solutions"]).args([lessons, out]);
    build.env("RAFTARIUM_SITE", site).env("RAFTARIUM_SOURCES", sources).output().unwrap()
}

fn build_pages(lessons: &Path, site: &str, sources: &str) -> BTreeMap<String, String> {
    let out = tempfile::tempdir().unwrap();
    let output = run_build(lessons, out.path(), site, sources);
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stdout));
    read_folder(out.path())
}

/// Returns the text of each file below a folder, by its path.
fn read_folder(folder: &Path) -> BTreeMap<String, String> {
    let (mut files, mut names) = (BTreeMap::new(), vec![String::new()]);
    while let Some(name) = names.pop() {
        if folder.join(&name).is_dir() {
            let inside = list_folder(folder.join(&name))
                .map(|path| format!("{name}/{}", path.file_name().unwrap().display()));
            names.extend(inside.map(|path| path.trim_start_matches('/').to_owned()));
        } else {
            files.insert(name.clone(), fs::read_to_string(folder.join(name)).unwrap());
        }
    }
    files
}

/// Returns all values of an attribute.
fn attribute_values<'a>(page: &'a str, attribute: &str) -> Vec<&'a str> {
    let begins = format!(" {attribute}=\"");
    // Only tags count, and not the HTML that the manual quotes.
    let tags = page.split('<').filter_map(|rest| rest.split('>').next());
    tags.filter_map(|tag| tag.split_once(&begins)?.1.split('"').next()).collect()
}

/// Returns the link targets that the app can open, and its files.
fn app_link_targets(files: &BTreeMap<String, String>) -> BTreeSet<String> {
    let index: serde_json::Value = serde_json::from_str(&files["index.json"]).unwrap();
    let mut known = BTreeSet::from(["../".to_owned(), "../#lessons".to_owned(), "../favicon.svg".to_owned()]);
    for lesson in index["lessons"].as_array().unwrap() {
        let id = lesson["id"].as_str().unwrap();
        let steps = lesson["steps"].as_array().unwrap().iter();
        known.extend(steps.map(|step| format!("../#lesson={id}&amp;step={}", step["id"].as_str().unwrap())));
    }
    let challenges = index["challenges"].as_array().unwrap().iter();
    known.extend(challenges.map(|is| format!("../#challenge={}", is["id"].as_str().unwrap())));
    known.extend(SCENARIOS.iter().map(|scenario| format!("../#scenario={}", scenario.id)));
    assert!(read("index.html").contains("rel=\"copy-dir\" href=\"docs/pictures\""));
    let pictures = list_folder(root().join("docs/pictures"));
    known.extend(pictures.map(|picture| format!("../pictures/{}", picture.file_name().unwrap().display())));
    known
}

/// Returns a link's target relative to the folder of the lessons.
fn resolve(page: &str, link: &str) -> String {
    match (page.split_once('/'), link.strip_prefix("../")) {
        _ if link.starts_with('#') => format!("{page}{link}"),
        (None, _) => link.to_owned(),
        (Some(_), Some(above)) => above.to_owned(),
        (Some((folder, _)), None) => format!("{folder}/{link}"),
    }
}

/// Returns whether the repository has a file, and the heading that the link names in it.
fn is_in_repository(link: &str) -> bool {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let has_anchor = |line: &str| {
        line.starts_with('#')
            && (slug(line.trim_start_matches('#')) == anchor || line.ends_with(&format!("{{#{anchor}}}")))
    };
    root().join(file).exists() && (anchor.is_empty() || read(file).lines().any(has_anchor))
}

/// The links and pictures of a page that lead nowhere.
fn dead_links(
    files: &BTreeMap<String, String>,
    known: &BTreeSet<String>,
    name: &str,
    page: &str,
) -> Vec<String> {
    let leads = |link: &&str| {
        if let Some(source) = link.strip_prefix(SOURCES) {
            return is_in_repository(source);
        }
        let target = resolve(name, link);
        let (file, part) = target.split_once('#').unwrap_or((&target, ""));
        let file = file.split_once('?').map_or(file, |(file, _version)| file);
        let is_there = || {
            files
                .get(file)
                .is_some_and(|page| part.is_empty() || attribute_values(page, "id").contains(&part))
        };
        link.starts_with("https://") || known.contains(&target) || is_there()
    };
    let mut dead = [attribute_values(page, "href"), attribute_values(page, "src")].concat();
    dead.retain(|target| !leads(target));
    dead.into_iter().map(|target| format!("{name}: {target}")).collect()
}

#[test]
fn the_plain_pages_have_no_dead_links() {
    for files in [&*FILES, &*HOSTED_FILES] {
        let known = app_link_targets(files);
        let pages = files.iter().filter(|(name, _)| name.ends_with(".html"));
        let found: Vec<String> =
            pages.flat_map(|(name, page)| dead_links(files, &known, name, page)).collect();
        assert!(found.is_empty(), "{found:#?}");
        let broken = "<a href=\"glossary.html#no-such-word\"> <a href=\"../#lesson=01-one-server&amp;step=no-such-step\"> <a href=\"no.html\">";
        assert_eq!(dead_links(files, &known, "index.html", broken).len(), 3);
    }
}

#[test]
fn the_links_from_the_app_lead_to_plain_pages() {
    let mut code = read("index.html");
    code.extend(read_folder(&root().join("src/ui/view")).into_values());
    let code = code.replace("plain_page(\"", "href=\"lessons/");
    let targets = code.split("href=\"lessons/").skip(1).filter_map(|rest| rest.split('"').next());
    let links: Vec<String> = targets.map(|target| format!("<a href=\"{target}\">")).collect();
    assert!(links.concat().contains("manual/index.html"));
    assert_eq!(dead_links(&FILES, &BTreeSet::new(), "index.html", &links.concat()), [""; 0]);
}

#[test]
fn the_documents_outside_the_manual_have_no_dead_links() {
    let documents = [
        "README.md",
        "CHANGELOG.md",
        "ARCHITECTURE.md",
        "CONTRIBUTING.md",
        "benches/README.md",
        "docs/contributing/extending.md",
        "docs/contributing/faults.md",
        "docs/contributing/releases.md",
    ];
    for document in documents {
        let folder = document.rsplit_once('/').map_or(".", |(folder, _)| folder);
        for link in read(document).split("](").skip(1).filter_map(|rest| rest.split(')').next()) {
            let target =
                if link.starts_with('#') { format!("{document}{link}") } else { format!("{folder}/{link}") };
            assert!(link.contains("://") || is_in_repository(&target), "{document}: {link}");
        }
    }
}

#[test]
fn the_index_of_the_manual_leads_to_every_document() {
    let index = read("docs/README.md");
    for path in list_folder(root().join("docs")) {
        let name = path.file_name().unwrap().to_string_lossy();
        if name.ends_with(".md") && name != "README.md" {
            assert!(index.contains(&format!("]({name})")), "{name}");
        }
    }
}

#[test]
fn the_index_of_the_manual_leads_to_the_lessons_and_the_glossary() {
    for link in [
        "<a href=\"../index.html\">The lessons</a></td>",
        "<a href=\"../glossary.html\">The glossary</a></td>",
    ] {
        assert!(FILES["manual/index.html"].contains(link), "{link}");
    }
}

#[test]
fn published_anchors_keep_working() {
    for line in read("tests/it/published_anchors.txt").lines() {
        let (page, anchor) = line.split_once('#').unwrap();
        assert!(attribute_values(&FILES[page], "id").contains(&anchor), "{line}");
    }
}

#[test]
fn a_file_of_the_repository_is_linked_or_else_named() {
    assert!(HOSTED_FILES["manual/index.html"].contains(&format!("href=\"{SOURCES}ARCHITECTURE.md\"")));
    assert!(
        FILES["manual/index.html"].contains("Architecture (<code>ARCHITECTURE.md</code> in the repository)")
    );
}

/// Returns the value of one of a page's Open Graph properties.
fn preview<'a>(page: &'a str, property: &str) -> Option<&'a str> {
    page.split_once(&format!("<meta property=\"og:{property}\" content=\""))?.1.split('"').next()
}

#[test]
fn every_page_has_a_preview_and_a_picture_if_its_address_is_known() {
    let picture = "https://example.org/raft/pictures/projector.png";
    assert!(is_in_repository("docs/pictures/projector.png"));
    let app = BTreeMap::from([("index.html".to_owned(), read("index.html"))]);
    for (files, picture) in [(&app, None), (&*FILES, None), (&*HOSTED_FILES, Some(picture))] {
        for (name, page) in files.iter().filter(|(name, _)| name.ends_with(".html")) {
            for property in ["title", "description"] {
                assert!(preview(page, property).is_some_and(|value| !value.is_empty()), "{name}: {property}");
            }
            assert_eq!(preview(page, "image"), picture, "{name}");
        }
    }
    assert_eq!(preview(&HOSTED_FILES["store.html"], "description"), Some("Is &quot;x&quot; &lt; 2?"));
    let manual = &HOSTED_FILES["manual/store.html"];
    assert_eq!(preview(manual, "title"), Some("The key-value store"));
    assert!(preview(manual, "description").unwrap().ends_with("strings, hashes and sets."));
}

#[test]
fn a_wrong_address_of_the_site_is_refused() {
    let course = write_own_course();
    let elsewhere = tempfile::tempdir().unwrap();
    let out = elsewhere.path().join("out");
    for site in ["example.org", "https://", "https://example.org/#lessons", "https://example.org/\">"] {
        let output = run_build(course.path(), &out, site, "");
        assert_eq!(output.status.code(), Some(2), "{site}");
        assert!(text(&output.stderr).starts_with("RAFTARIUM_SITE: expected the address of a folder"));
        assert!(!out.exists());
    }
}

#[test]
fn every_step_has_a_unique_anchor() {
    let files = &*FILES;
    let index: serde_json::Value = serde_json::from_str(&files["index.json"]).unwrap();
    for lesson in index["lessons"].as_array().unwrap() {
        let page = &files[&format!("{}.html", lesson["id"].as_str().unwrap())];
        for step in lesson["steps"].as_array().unwrap() {
            assert!(attribute_values(page, "id").contains(&step["id"].as_str().unwrap()), "{step}");
        }
    }
    for (name, page) in files.iter().filter(|(name, _)| name.ends_with(".html")) {
        let ids = attribute_values(page, "id");
        assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "{name}");
        assert!(!page.contains(" style=") && !page.contains("<script"), "{name}");
    }
}

#[test]
fn the_manifest_lists_every_file_outside_the_folder_of_the_manual() {
    let listed: Vec<&str> = FILES["files.txt"].lines().filter_map(|line| line.split(' ').next()).collect();
    let others =
        FILES.keys().map(String::as_str).filter(|name| *name != "files.txt" && !name.starts_with("manual/"));
    assert_eq!(listed.into_iter().collect::<BTreeSet<_>>(), others.collect());
}

#[test]
fn every_page_names_the_version_of_its_stylesheet() {
    let listed = FILES["files.txt"].lines().find_map(|line| line.strip_prefix("lessons.css ")).unwrap();
    for (name, page) in FILES.iter().filter(|(name, _)| name.ends_with(".html")) {
        assert!(page.contains(&format!("lessons.css?{listed}\"")), "{name}");
    }
}

#[test]
fn the_pages_have_the_typefaces_of_the_app() {
    let style = &FILES["lessons.css"];
    for font in ["inter", "jetbrains-mono"] {
        assert!(style.contains(&format!("url(\"../fonts/{font}.woff2\")")), "{font}");
    }
}

#[test]
fn the_pages_include_the_author_and_lecturer_manuals() {
    assert!(FILES["notes.html"].contains("href=\"teaching.html\""));
    assert!(FILES["teaching.html"].contains("href=\"../#lesson=07-partitions&amp;step=healed\""));
    assert!(FILES["notes.html"].contains("href=\"writing.html\""));
    assert!(FILES["writing.html"].contains("href=\"script.html#expectations\""));
    assert!(
        FILES["script.html"].contains("<h2 id=\"expectations\">") && !FILES["script.html"].contains(".md\"")
    );
}
