//! A caption that points: the names in it are bold, and an entry that it names is a small cell, as in the logs.

use std::rc::Rc;

use yew::prelude::*;

use crate::lesson::html::{escape_text, unescape};
use crate::story::pointing::{Mention, Pointing};
use crate::ui::base::term::hue;
use crate::ui::state::features::slide::is_open as is_slide;
use crate::ui::state::features::slide::pointing;
use crate::ui::state::features::story::notes;
use crate::ui::state::model::page::Page;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The caption as a lesson's HTML. Escape plain text first.
    pub html: AttrValue,
}

/// Lets the captions in `content` point. A lesson's text points only on a slide, where it is short.
pub(crate) fn provide(page: &Page, content: Html) -> Html {
    let page = page.with_run().filter(|page| is_slide(page) || notes::are_told(page));
    let context = page.map(|page| Rc::new(pointing::of(&page)));
    html! { <ContextProvider<Option<Rc<Pointing>>> {context}>{ content }</ContextProvider<Option<Rc<Pointing>>>> }
}

/// Draws a caption, which points if it is inside [`provide`].
#[component]
pub(crate) fn Pointed(Props { html }: &Props) -> Html {
    let pointing = use_context::<Option<Rc<Pointing>>>().flatten();
    let marked = pointing.map_or_else(|| html.clone(), |pointing| mark_names(html, &pointing).into());
    Html::from_html_unchecked(marked)
}

/// Draws a caption that is plain text.
pub(crate) fn text(caption: &str) -> Html {
    html! { <Pointed html={escape_text(caption)} /> }
}

/// Returns a caption's HTML with its names marked. Tags, links and code stay as they are.
fn mark_names(html: &str, pointing: &Pointing) -> String {
    let mut html = html.to_string();
    // Lessons write an entry as `x = 1` or as `x` = 1.
    for cell in pointing.cells() {
        let label = escape_text(&cell.label);
        html = html.replace(&format!("<code>{label}</code>"), &label);
        if let Some((key, value)) = label.split_once(" = ") {
            html = html.replace(&format!("<code>{key}</code> = {value}"), &label);
        }
    }
    let mut marked = String::new();
    let mut depth = 0;
    for part in html.split_inclusive('>') {
        let (words, tag) = part.split_at(part.find('<').unwrap_or(part.len()));
        marked += &if depth == 0 { mark_words(words, pointing) } else { words.to_string() };
        marked += tag;
        if tag.starts_with("<code") || tag.starts_with("<a ") {
            depth += 1;
        } else if tag == "</code>" || tag == "</a>" {
            depth -= 1;
        }
    }
    marked
}

/// Marks the names in escaped text between two tags.
fn mark_words(escaped: &str, pointing: &Pointing) -> String {
    let words = unescape(escaped);
    let mut marked = String::new();
    for piece in pointing.split(&words) {
        let text = escape_text(piece.text);
        marked += &match piece.mention {
            Some(Mention::Entry(cell)) => {
                let fill = if cell.is_saved { " is-saved" } else { "" };
                format!("<span class=\"named-entry {}{fill}\">{text}</span>", hue(cell.term))
            }
            Some(Mention::Servers(..) | Mention::Client(_) | Mention::Index(_)) => {
                format!("<b class=\"named\">{text}</b>")
            }
            None => keep_equations_whole(&text),
        };
    }
    marked
}

/// Keeps a line from breaking inside `x = 4`, which may name an entry that doesn't exist yet.
fn keep_equations_whole(escaped: &str) -> String {
    let mut html = String::new();
    let mut rest = escaped;
    while let Some((before, after)) = rest.split_once(" = ") {
        let start = before.trim_end_matches(|letter: char| letter.is_ascii_alphanumeric()).len();
        let tail = after.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric());
        let equation = &rest[start..rest.len() - tail.len()];
        html.extend([&rest[..start], "<span class=\"equation\">", equation, "</span>"]);
        rest = tail;
    }
    html + rest
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::lesson::html::plain_text;

    fn mark(html: &str) -> String {
        let cluster = cluster("timeout S1\nrun 100ms\nSET x <1>\nrun 100ms\nSET y 2");
        mark_names(html, &Pointing::find(&plain_text(html), &cluster, &[]))
    }

    #[test]
    fn names_are_marked_and_the_text_stays_text() {
        assert_eq!(
            mark("<p>S1 has <code>x</code> = &lt;1&gt; &amp; <code>kill S2</code></p>"),
            "<p><b class=\"named\">S1</b> has <span class=\"named-entry hue-1 is-saved\">x = &lt;1&gt;</span> &amp; \
             <code>kill S2</code></p>"
        );
    }

    #[test]
    fn links_and_their_addresses_stay_as_they_are() {
        let link = "<a href=\"#a-S1\">S1</a> &lt;script&gt;";
        assert_eq!(mark(link), link);
    }
}
