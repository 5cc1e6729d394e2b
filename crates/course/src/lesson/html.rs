//! Escapes text for the HTML that is put together as a string.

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
