//! Renders the manuals for lecturers and authors as plain pages, for people who don't have the sources.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

use super::page::page;
use crate::lesson::markdown::slug;

/// Each document's file name, page name, title and text.
const DOCUMENTS: [(&str, &str, &str, &str); 4] = [
    ("lessons.md", "writing.html", "How to write a lesson", include_str!("../../../docs/lessons.md")),
    ("teaching.md", "teaching.html", "Teaching with Raftarium", include_str!("../../../docs/teaching.md")),
    ("script.md", "script.html", "The script", include_str!("../../../docs/script.md")),
    (
        "differences.md",
        "differences.html",
        "Where Raftarium differs",
        include_str!("../../../docs/differences.md"),
    ),
];

/// Returns the name and HTML of each page.
pub fn render_pages() -> impl Iterator<Item = (String, String)> {
    DOCUMENTS
        .into_iter()
        .map(|(_, file, title, text)| (file.to_owned(), page(file, title, &render_body(text))))
}

fn render_body(text: &str) -> String {
    let events: Vec<Event> = Parser::new_ext(text, Options::ENABLE_TABLES).collect();
    let mut is_linked = false;
    let linked = (0..events.len()).filter_map(|at| match &events[at] {
        Event::Start(Tag::Heading { level, classes, attrs, .. }) => {
            let id = Some(slug(&heading_text(&events[at + 1..])).into());
            let (classes, attrs) = (classes.clone(), attrs.clone());
            Some(Event::Start(Tag::Heading { level: *level, id, classes, attrs }))
        }
        Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
            let dest_url = link_url(dest_url)?.into();
            is_linked = true;
            Some(Event::Start(Tag::Link {
                link_type: *link_type,
                dest_url,
                title: title.clone(),
                id: id.clone(),
            }))
        }
        Event::End(TagEnd::Link) => std::mem::take(&mut is_linked).then_some(Event::End(TagEnd::Link)),
        event => Some(event.clone()),
    });
    let mut body = String::new();
    html::push_html(&mut body, linked);
    body
}

/// Returns the text of the heading that was opened just before these events.
fn heading_text(events: &[Event]) -> String {
    let within = events.iter().take_while(|event| !matches!(event, Event::End(TagEnd::Heading(_))));
    let word = |event: &Event| match event {
        Event::Text(text) | Event::Code(text) => text.to_string(),
        _ => String::new(),
    };
    within.map(word).collect()
}

/// Converts a link in a manual to the URL of a plain page, or of a step or challenge in the app. Returns `None` for any
/// other target.
fn link_url(to: &str) -> Option<String> {
    if let Some(address) = app_url(to) {
        return Some(address);
    }
    let (file, anchor) =
        to.split_once('#').map_or((to, String::new()), |(file, part)| (file, format!("#{part}")));
    let list =
        |file: &str| file.strip_prefix("../lessons/")?.strip_suffix(".md").map(|list| format!("{list}.html"));
    let document = DOCUMENTS.iter().find(|(name, ..)| *name == file).map(|(_, page, ..)| (*page).to_owned());
    let file = match file {
        "" => Some(String::new()),
        file if file.starts_with("https://") => Some(file.to_owned()),
        file => document.or_else(|| list(file)),
    };
    file.map(|file| file + &anchor)
}

/// Returns the address of a step or a challenge in the app, if a document links to its text.
fn app_url(to: &str) -> Option<String> {
    let path = to.strip_prefix("../lessons/")?;
    if let Some(challenge) = path.strip_prefix("challenges/") {
        return Some(format!("../#challenge={}", challenge.strip_suffix(".md")?));
    }
    let (lesson, step) = path.split_once("/lesson.md#")?;
    Some(format!("../#lesson={lesson}&step={step}"))
}
