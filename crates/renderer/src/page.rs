//! The HTML template of a plain page, and helpers for the parts that aren't Markdown.

use crate::lesson::code::checksum;
pub use crate::lesson::html::escape_attribute as escape_html;
use crate::lesson::target::Target;

const FONTS_CSS: &str = include_str!("../../../styles/fonts.css");
const TOKENS_CSS: &str = include_str!("../../../styles/tokens.css");
const PLAIN_PAGE_CSS: &str = include_str!("../../../styles/plain.css");

/// Returns the stylesheet, with the app's colours and fonts.
pub fn stylesheet() -> String {
    FONTS_CSS.replace("url(\"fonts/", "url(\"../fonts/") + TOKENS_CSS + PLAIN_PAGE_CSS
}

/// The content security policy. The pages run no scripts.
const CONTENT_SECURITY_POLICY: &str = "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'";

/// The navigation: each page's file and title.
const NAVIGATION_LINKS: [(&str, &str); 6] = [
    ("index.html", "Lessons"),
    ("challenges.html", "Challenges"),
    ("glossary.html", "Glossary"),
    ("misconceptions.html", "Misconceptions"),
    ("notes.html", "For lecturers"),
    ("manual/index.html", "Manual"),
];

/// Returns the path from a page to the folder of the lessons. No page is more than one folder below it.
pub(super) fn path_to_lessons(file: &str) -> &'static str {
    if file.contains('/') { "../" } else { "" }
}

/// Wraps a body in a complete page. The description is for search engines and for the preview of a link.
pub fn page(file: &str, title: &str, description: &str, body: &str) -> String {
    let title = escape_html(title);
    let description = escape_html(description);
    let up = path_to_lessons(file);
    let render_link = |(to, word): &(&str, &str)| {
        let here = if *to == file { " aria-current=\"page\"" } else { "" };
        format!(" <a href=\"{up}{to}\"{here}>{word}</a>")
    };
    let links: String = NAVIGATION_LINKS.iter().map(render_link).collect();
    // With another address for each version, no cache gives a new page the old stylesheet.
    let style_version = checksum(&[stylesheet().as_bytes()]);
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"{CONTENT_SECURITY_POLICY}\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n<title>{title} · Raftarium</title>\n\
         <meta name=\"description\" content=\"{description}\">\n\
         <meta property=\"og:type\" content=\"website\">\n\
         <meta property=\"og:site_name\" content=\"Raftarium\">\n\
         <meta property=\"og:title\" content=\"{title}\">\n\
         <meta property=\"og:description\" content=\"{description}\">\n\
         <link rel=\"icon\" href=\"{up}../favicon.svg\" type=\"image/svg+xml\">\n\
         <link rel=\"stylesheet\" href=\"{up}lessons.css?{style_version:08x}\">\n</head>\n<body>\n\
         <nav class=\"above\" aria-label=\"Raftarium\"><a class=\"brand\" href=\"{up}../\">Raftarium</a>{links}</nav>\n\
         <main>\n{body}</main>\n</body>\n</html>\n"
    )
}

/// Renders a collapsed section.
pub(crate) fn collapsed_section(summary: &str, body: &str) -> String {
    format!("<details>\n<summary>{}</summary>\n{body}\n</details>\n", escape_html(summary))
}

/// Renders a script as a code block.
pub(crate) fn render_script(script: &str) -> String {
    format!("<pre><code>{}</code></pre>\n", escape_html(script.trim_end()))
}

/// The fields for name and date on a printed sheet.
pub(crate) const NAME_AND_DATE_FIELDS: &str =
    "<p class=\"name on-paper\" aria-hidden=\"true\"><span>Name</span><span>Date</span></p>\n";

/// Renders blank lines to write on. They only appear in print.
pub(crate) fn render_blank_lines(count: usize) -> String {
    "<p class=\"line on-paper\" aria-hidden=\"true\"></p>\n".repeat(count)
}

/// Returns the address of a link's target in the plain pages.
pub fn link_url(to: &str) -> String {
    match Target::read(to) {
        Target::Lesson(lesson, Some(step)) => format!("{lesson}.html#{step}"),
        Target::Lesson(lesson, None) => format!("{lesson}.html"),
        Target::Challenge(name) => format!("challenges.html#{name}"),
        Target::Scenario(id) => format!("../#scenario={id}"),
        Target::Word(name) => format!("glossary.html#{name}"),
        Target::Misconception(name) => format!("misconceptions.html#{name}"),
        Target::Elsewhere(address) => address.to_owned(),
    }
}
