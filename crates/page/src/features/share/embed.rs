//! URLs and HTML for embedding the page in another page.

use crate::lesson::html::escape_attribute;
use crate::model::panes::Pane;
use crate::raft::ServerId;
use crate::recording::link::{Link, MARK};

/// The sizes that are offered, in CSS pixels: a narrow column, a wider one, a slide.
pub const SIZES: [(u32, u32); 3] = [(480, 360), (640, 480), (960, 540)];

/// The query parameter that selects the embedded layout.
const EMBED: &str = "embed";

/// Returns whether a URL's query contains `embed`.
pub fn is_requested(query: &str) -> bool {
    let query = query.strip_prefix('?').unwrap_or(query);
    query.split('&').any(|pair| pair.split('=').next() == Some(EMBED))
}

/// Returns the value of `theme` in a URL's query.
pub fn requested_theme(query: &str) -> Option<&str> {
    query.split(['?', '&']).find_map(|pair| pair.strip_prefix("theme="))
}

/// Returns whether a URL's query asks for the paper's words or for everyday ones; `None` if it doesn't say.
pub fn requests_paper_words(query: &str) -> Option<bool> {
    query.split(['?', '&']).find_map(|pair| pair.strip_prefix("words=")).map(|words| words == "paper")
}

/// Returns the picture that a URL's query asks for in the ring's place, if any.
pub fn requested_picture(query: &str) -> Option<Pane> {
    let name = query.split(['?', '&']).find_map(|pair| pair.strip_prefix("view="))?;
    [Pane::History, Pane::Chart].into_iter().find(|pane| pane.id() == name)
}

/// Returns the server whose close-up a URL's query asks for.
pub fn requested_close_up(query: &str) -> Option<ServerId> {
    let name = query.split(['?', '&']).find_map(|pair| pair.strip_prefix("inside="))?;
    name.strip_prefix(['S', 's'])?.parse().ok().map(ServerId)
}

/// Adds the close-up of a server to a URL that has no fragment.
pub fn with_close_up(url: &str, server: &str) -> String {
    format!("{url}{}inside={server}", if url.contains('?') { '&' } else { '?' })
}

/// Returns the URL to share: `address` without its fragment and its query. A new query asks for the paper's words if
/// `has_paper_words` is set, and for `picture` if there is one.
pub fn shared_url(address: &str, has_paper_words: bool, picture: Option<Pane>) -> String {
    let pairs =
        [has_paper_words.then(|| "words=paper".into()), picture.map(|pane| format!("view={}", pane.id()))];
    let query = pairs.into_iter().flatten().collect::<Vec<_>>().join("&");
    format!("{}{}{query}", base_url(address), if query.is_empty() { "" } else { "?" })
}

/// Returns the `<raft-cluster>` element that embeds a link, after the script that defines it.
pub fn element_snippet(page: &str, fragment: &str) -> String {
    let folder = &page[..page.rfind('/').map_or(0, |slash| slash + 1)];
    let attribute = match fragment.strip_prefix("#scenario=").filter(|id| !id.contains('&')) {
        Some(id) => format!("scenario=\"{id}\""),
        None => format!("link=\"{}\"", escape_attribute(fragment)),
    };
    let words = if requests_paper_words(page) == Some(true) { " words=\"paper\"" } else { "" };
    let inside = requested_close_up(page).map(|id| format!(" inside=\"{id}\"")).unwrap_or_default();
    let view = requested_picture(page).map(|pane| format!(" view=\"{}\"", pane.id())).unwrap_or_default();
    format!(
        "<script src=\"{folder}raft-cluster.js\"></script>\n<raft-cluster {attribute}{words}{view}{inside}></raft-cluster>"
    )
}

/// Returns a URL without its query and fragment.
pub fn base_url(address: &str) -> &str {
    address.split(['?', '#']).next().unwrap_or_default()
}

/// Returns the `<iframe>` element that embeds a link.
pub fn snippet(page: &str, fragment: &str, (width, height): (u32, u32)) -> String {
    let [page, fragment] = [page, fragment].map(escape_attribute);
    let separator = if page.contains('?') { "&amp;" } else { "?" };
    format!(
        "<iframe src=\"{page}{separator}{EMBED}{fragment}\" width=\"{width}\" height=\"{height}\" title=\"Raftarium: a live Raft cluster\" \
         loading=\"lazy\" allow=\"clipboard-write\"></iframe>"
    )
}

/// Clears the embedded option in a run's link. Other fragments are returned unchanged.
pub fn without_embed_option(fragment: &str) -> String {
    match Link::decode(fragment) {
        Ok(mut link) if fragment.starts_with(MARK) && link.options.embedded => {
            link.options.embedded = false;
            link.encode()
        }
        _ => fragment.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::link::Options;

    #[test]
    fn only_the_embed_option_is_cleared() {
        let embedded = Link { options: Options { embedded: true, ..Options::default() }, ..Link::default() };
        assert_eq!(without_embed_option(&embedded.encode()), Link::default().encode());
        for other in ["", "#lessons", "#run=AQ", &Link::default().encode()] {
            assert_eq!(without_embed_option(other), other);
        }
    }

    #[test]
    fn the_papers_words_travel_with_a_link_and_an_element() {
        let shared = shared_url("https://example.org/raft/?lang=es#run=AQ", true, None);
        assert_eq!(shared, "https://example.org/raft/?words=paper");
        assert!(element_snippet(&shared, "#scenario=crash").contains(r#"scenario="crash" words="paper">"#));
        let asked = ["?embed&words=paper", "?words=everyday", "?keywords=paper"].map(requests_paper_words);
        assert_eq!(asked, [Some(true), Some(false), None]);
    }

    #[test]
    fn the_history_travels_with_a_link_and_an_element() {
        let shared = shared_url("https://example.org/?lang=es#run=AQ", true, Some(Pane::History));
        assert_eq!(shared, "https://example.org/?words=paper&view=history");
        assert!(element_snippet(&shared, "#scenario=crash").contains(r#" words="paper" view="history">"#));
        assert!(snippet(&shared, "", SIZES[0]).contains("?words=paper&amp;view=history&amp;embed"));
        let pictures = ["?embed&view=history", "?view=chart", "?preview=history"].map(requested_picture);
        assert_eq!(pictures, [Some(Pane::History), Some(Pane::Chart), None]);
    }

    #[test]
    fn detects_the_embed_parameter() {
        for query in ["?embed", "embed", "?a=1&embed", "?embed=1"] {
            assert!(is_requested(query), "{query}");
        }
        for query in ["", "?", "?embedded", "?a=embed"] {
            assert!(!is_requested(query), "{query}");
        }
    }

    #[test]
    fn the_element_names_its_scenario_or_link_and_loads_from_the_page_s_folder() {
        let element = |fragment| element_snippet("https://example.org/raft/index.html", fragment);
        let script = "<script src=\"https://example.org/raft/raft-cluster.js\"></script>\n";
        assert_eq!(
            element("#scenario=crash"),
            format!("{script}<raft-cluster scenario=\"crash\"></raft-cluster>")
        );
        assert!(element("#lesson=a&step=b").contains(" link=\"#lesson=a&amp;step=b\">"));
    }

    #[test]
    fn snippet_has_the_escaped_link_and_the_size() {
        let page = base_url("https://example.org/raftarium/?embed#run=old");
        assert_eq!(page, "https://example.org/raftarium/");
        let html = snippet(page, "#lesson=a&step=b", SIZES[0]);
        assert!(html.contains("src=\"https://example.org/raftarium/?embed#lesson=a&amp;step=b\""), "{html}");
        assert!(html.contains("width=\"480\" height=\"360\"") && html.contains(" title="), "{html}");
    }
}
