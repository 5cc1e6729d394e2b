//! Renders the manual in `docs/` as plain pages, for people who don't have the sources.
//!
//! Its pictures aren't rendered here: `index.html` has `docs/pictures` copied beside the app.

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

use super::hosting::Hosting;
use super::page::{collapsed_section, escape_html, page, path_to_lessons};
use crate::lesson::course::Course;
use crate::lesson::markdown::slug;

/// The manual's folder among the lessons' files. A page in there can't have the address of somebody's lesson.
pub(super) const FOLDER: &str = "manual/";

/// The number of sections from which a page lists them.
const MIN_LISTED_SECTIONS: usize = 5;

macro_rules! documents {
    ($($name:literal)*) => {
        &[$(($name, include_str!(concat!("../../../docs/", $name, ".md")))),*]
    };
}

/// The name and text of each file in `docs/`. The pages in `docs/contributing/` aren't part of the manual.
const DOCUMENTS: &[(&str, &str)] = documents! {
    "README" "accessibility" "cli" "clients" "differences" "exports" "first-lesson" "formats" "history"
    "installing" "languages" "lessons" "library" "library-operations" "links" "page" "picture" "plans"
    "practice" "publishing" "puzzles" "script" "search" "server-reference" "servers" "store" "teaching"
    "your-own-raft"
};

/// Returns the path of a document's page. Four pages are outside [`FOLDER`], because people have links to them there.
fn page_path(document: &str) -> String {
    match document {
        "lessons" => "writing.html".to_owned(),
        "teaching" | "script" | "differences" => format!("{document}.html"),
        "README" => format!("{FOLDER}index.html"),
        _ => format!("{FOLDER}{document}.html"),
    }
}

/// Returns the path and HTML of each page.
pub(super) fn render_pages(course: &Course, hosting: &Hosting) -> Vec<(String, String)> {
    let mut pages = Vec::new();
    for (document, text) in DOCUMENTS {
        let path = page_path(document);
        let links = Links { up: path_to_lessons(&path), course, hosting };
        let mut events: Vec<Event> = Parser::new_ext(text, Options::ENABLE_TABLES).collect();
        let title = block_text(&events);
        let description = first_sentence(&events);
        add_anchors_and_contents(&mut events);
        let mut body = "<div class=\"manual\">\n".to_owned();
        html::push_html(&mut body, links.convert_all(events).into_iter());
        // The security policy forbids the inline styles with which a table's columns are aligned.
        let body = body.replace(" style=\"text-align: ", " class=\"align-");
        let html = page(&path, &title, &description, &(body + "</div>\n"));
        pages.push((path, html));
    }
    pages
}

/// Returns the text of the heading or paragraph with which these events begin.
fn block_text(events: &[Event]) -> String {
    let mut text = String::new();
    for event in events {
        match event {
            Event::Text(words) | Event::Code(words) => text.push_str(words),
            Event::SoftBreak => text.push(' '),
            Event::End(TagEnd::Heading(_) | TagEnd::Paragraph) => break,
            _ => {}
        }
    }
    text
}

fn first_sentence(events: &[Event]) -> String {
    let start = events.iter().position(|event| matches!(event, Event::Start(Tag::Paragraph)));
    let paragraph = block_text(&events[start.unwrap_or_default()..]);
    paragraph.split_inclusive(". ").next().unwrap_or_default().trim_end().to_owned()
}

/// Gives each heading an id, and lists the sections of a long page under its title.
fn add_anchors_and_contents(events: &mut Vec<Event>) {
    let mut sections = Vec::new();
    let mut rest = &mut events[..];
    while let [event, later @ ..] = rest {
        if let Event::Start(Tag::Heading { level, id, .. }) = event {
            let title = block_text(later);
            let anchor = slug(&title);
            if *level == HeadingLevel::H2 {
                sections.push(format!("<li><a href=\"#{anchor}\">{}</a></li>\n", escape_html(&title)));
            }
            *id = Some(anchor.into());
        }
        rest = later;
    }
    if sections.len() >= MIN_LISTED_SECTIONS {
        let contents = collapsed_section("On this page", &format!("<ul>\n{}</ul>", sections.concat()));
        let title_end = events.iter().position(|event| matches!(event, Event::End(TagEnd::Heading(_))));
        events.insert(title_end.map_or(0, |at| at + 1), Event::Html(contents.into()));
    }
}

/// Converts the links of one document, which are paths in the repository, to addresses on the site.
struct Links<'a> {
    /// The path from the document's page to the folder of the lessons.
    up: &'static str,
    course: &'a Course,
    hosting: &'a Hosting,
}

impl Links<'_> {
    /// Converts all links and pictures. A link to a file that has no address becomes its text and the file's path.
    fn convert_all<'e>(&self, events: Vec<Event<'e>>) -> Vec<Event<'e>> {
        let mut converted = Vec::new();
        let mut unlinked_path = None;
        for mut event in events {
            match &mut event {
                Event::Start(Tag::Image { dest_url, .. }) => {
                    *dest_url = format!("{}../{dest_url}", self.up).into();
                }
                Event::Start(Tag::Link { dest_url, .. }) => {
                    let Some(url) = self.convert(dest_url) else {
                        unlinked_path = Some(escape_html(&repository_path(split_anchor(dest_url).0)));
                        continue;
                    };
                    *dest_url = url.into();
                }
                Event::End(TagEnd::Link) => {
                    if let Some(path) = unlinked_path.take() {
                        event = Event::InlineHtml(format!(" (<code>{path}</code> in the repository)").into());
                    }
                }
                _ => {}
            }
            converted.push(event);
        }
        converted
    }

    /// Returns a link's address, or `None` if its file is only in the repository, and the repository's address is unknown.
    fn convert(&self, to: &str) -> Option<String> {
        if to.starts_with('#') || to.contains("://") {
            return Some(to.to_owned());
        }
        match self.find_on_site(to) {
            Some(url) => Some(format!("{}{url}", self.up)),
            None => self.hosting.source_url(&repository_path(to)),
        }
    }

    /// Returns the address of a plain page, or of a step or challenge in the app, relative to the folder of the lessons.
    /// A site with a course of its own lacks the lessons that the manual names.
    fn find_on_site(&self, to: &str) -> Option<String> {
        let (file, anchor) = split_anchor(to);
        if file == "../lessons" {
            return Some("index.html".to_owned());
        }
        let parts: Vec<&str> = file.strip_suffix(".md")?.split('/').collect();
        match parts[..] {
            [document] => Some(page_path(document) + anchor),
            ["..", "lessons", list] => Some(format!("{list}.html{anchor}")),
            ["..", "lessons", "challenges", id] => {
                self.course.title_of(&format!("challenge:{id}"))?;
                Some(format!("../#challenge={id}"))
            }
            ["..", "lessons", id, "lesson"] => {
                self.course.title_of(&format!("lesson:{id}"))?;
                Some(format!("../#lesson={id}{}", anchor.replace('#', "&step=")))
            }
            _ => None,
        }
    }
}

/// Splits a link before its `#`. The second part is empty if there is none.
fn split_anchor(to: &str) -> (&str, &str) {
    to.split_at(to.find('#').unwrap_or(to.len()))
}

/// Converts a path that is relative to `docs/` into one that is relative to the repository.
fn repository_path(to: &str) -> String {
    to.strip_prefix("../").map_or_else(|| format!("docs/{to}"), str::to_owned)
}
