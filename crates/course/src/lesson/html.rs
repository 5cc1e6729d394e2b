//! Escapes text for the HTML that is put together as a string, and reads the text of such HTML.

use pulldown_cmark_escape::{escape_html, escape_html_body_text};

/// Escapes text that goes between tags.
pub fn escape_text(text: &str) -> String {
    let mut html = String::new();
    // Writing to a string can't fail.
    let _ = escape_html_body_text(&mut html, text);
    html
}

/// Escapes text for a quoted attribute. The result is also safe between tags.
pub fn escape_attribute(text: &str) -> String {
    let mut html = String::new();
    // Writing to a string can't fail.
    let _ = escape_html(&mut html, text);
    html
}

/// Turns text that was escaped for HTML back into text.
pub fn unescape(escaped: &str) -> String {
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")];
    entities.into_iter().fold(escaped.into(), |text, (entity, sign)| text.replace(entity, sign))
}

/// Removes the tags from a lesson's HTML. Every `<` there begins a tag, because a literal `<` is escaped.
pub fn plain_text(html: &str) -> String {
    let text: String =
        html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text)).collect();
    unescape(&text).split_whitespace().collect::<Vec<_>>().join(" ")
}
