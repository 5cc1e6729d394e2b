//! Checks and marks citations of the Raft paper and the dissertation.

use super::html::escape_attribute;
use super::{Fault, Passage};
use crate::words::language::{Language, phrase};
use crate::words::name_citation;

/// The sections of *In Search of an Understandable Consensus Algorithm (Extended Version)*.
const PAPER_SECTIONS: &[&str] = &[
    "1", "2", "3", "4", "5", "5.1", "5.2", "5.3", "5.4", "5.4.1", "5.4.2", "5.4.3", "5.5", "5.6", "6", "7",
    "8", "9", "9.1", "9.2", "9.3", "10", "11",
];

/// The number of figures in the paper.
const PAPER_FIGURE_COUNT: u32 = 16;

/// The sections of Ongaro's dissertation that are numbered.
const DISSERTATION_SECTIONS: &[&str] = &[
    "1", "2", "2.1", "2.2", "2.3", "3", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.6.1", "3.6.2", "3.6.3",
    "3.7", "3.8", "3.9", "3.10", "3.11", "4", "4.1", "4.2", "4.2.1", "4.2.2", "4.2.3", "4.2.4", "4.3", "4.4",
    "4.5", "5", "5.1", "5.1.1", "5.1.2", "5.1.3", "5.2", "5.3", "5.3.1", "5.3.2", "5.4", "5.4.1", "5.4.2",
    "5.5", "6", "6.1", "6.2", "6.3", "6.4", "6.4.1", "6.5", "7", "8", "9", "9.1", "9.2", "9.3", "9.4", "9.5",
    "9.6", "9.7", "10", "10.1", "10.2", "10.2.1", "10.2.2", "10.3", "11", "12",
];

/// Returns the number of citations in a text, and a fault for each whose source doesn't exist.
pub fn sources(passage: &Passage) -> (usize, Vec<Fault>) {
    // A citation may wrap onto the next line.
    let text = passage.text.replace('\n', " ");
    let (mut count, mut faults) = (0, Vec::new());
    let mut check = |at: usize, name: String, exists: bool| {
        count += 1;
        if !exists {
            let below = passage.text[..at].matches('\n').count();
            faults.push(passage.fault_at(below, format!("there is no {name}")));
        }
    };
    for (at, section) in numbers_after(&text, "§") {
        check(at, format!("section {section} in the paper"), PAPER_SECTIONS.contains(&section));
    }
    for (at, figure) in numbers_after(&text, "Figure ") {
        let exists = figure.parse().is_ok_and(|number: u32| (1..=PAPER_FIGURE_COUNT).contains(&number));
        check(at, format!("Figure {figure} in the paper"), exists);
    }
    for before in ["(D ", ", D ", "; D "] {
        for (at, section) in numbers_after(&text, before) {
            check(
                at,
                format!("section {section} in the dissertation"),
                DISSERTATION_SECTIONS.contains(&section),
            );
        }
    }
    (count, faults)
}

/// Wraps each parenthesized list of citations in markup that explains what it refers to.
pub fn mark_sources(html: &str) -> String {
    let mut marked = String::with_capacity(html.len());
    let mut rest = html;
    while let Some(open) = rest.find('(') {
        let (before, from) = rest.split_at(open);
        marked += before;
        let inner =
            from[1..].split_once(')').map(|(inner, _)| inner).filter(|inner| contains_only_citations(inner));
        match inner {
            Some(inner) => {
                marked += &source_markup(inner, inner, Language::english());
                rest = &from[inner.len() + 2..];
            }
            None => {
                marked.push('(');
                rest = &from[1..];
            }
        }
    }
    marked + rest
}

/// How the markup of a list of citations begins.
const SOURCE_START: &str = "<small class=\"source\" title=\"";

fn source_markup(bracket: &str, shown: &str, language: &Language) -> String {
    let title = escape_attribute(&describe_sources(bracket, language));
    format!("{SOURCE_START}{title}\">({})</small>", escape_attribute(shown))
}

/// Translates what [`mark_sources`] has marked up.
pub fn translate_sources(html: &str, language: &Language) -> String {
    let translate = |marked: &str| {
        let (bracket, after) = marked.split_once("\">(")?.1.split_once(")</small>")?;
        let shown: Vec<String> = split_citations(bracket).map(|it| name_citation(language, &it)).collect();
        Some(source_markup(bracket, &shown.join(", "), language) + after)
    };
    let mut parts = html.split(SOURCE_START);
    let before = parts.next().unwrap_or_default().to_owned();
    parts
        .fold(before, |text, part| text + &translate(part).unwrap_or_else(|| format!("{SOURCE_START}{part}")))
}

/// Splits a list of citations into its items, such as `§5.2`, `Figure 8` and `D 6.4`.
fn split_citations(bracket: &str) -> impl Iterator<Item = String> {
    bracket.split([',', ';']).map(|part| part.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn contains_only_citations(bracket: &str) -> bool {
    split_citations(bracket).all(|part| {
        let number = ["§", "Figure ", "D "].iter().find_map(|mark| part.strip_prefix(mark));
        number.is_some_and(|number| {
            number.starts_with(|c: char| c.is_ascii_digit())
                && number.chars().all(|c| c.is_ascii_digit() || c == '.')
        })
    })
}

fn describe_sources(bracket: &str, language: &Language) -> String {
    let describe = |part: String| match (part.strip_prefix('§'), part.strip_prefix("D ")) {
        (Some(number), _) => phrase!("source.section", n = number),
        (None, Some(number)) => phrase!("source.dissertation", n = number),
        (None, None) => phrase!("source.figure", n = part.trim_start_matches("Figure ")),
    };
    let sources: Vec<String> =
        split_citations(bracket).map(|part| language.render(&describe(part))).collect();
    language.render(&phrase!("source.title", sources = sources.join(", ")))
}

/// Finds each occurrence of `mark` followed by a section number. Yields its position and the number.
fn numbers_after<'a>(text: &'a str, mark: &'a str) -> impl Iterator<Item = (usize, &'a str)> {
    text.match_indices(mark).filter_map(move |(at, _)| {
        let rest = &text[at + mark.len()..];
        let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
        let number = rest[..end].trim_end_matches('.');
        (!number.is_empty()).then_some((at, number))
    })
}

#[cfg(test)]
mod tests {
    use super::mark_sources;

    #[test]
    fn only_brackets_of_citations_are_marked_up() {
        let marked = mark_sources("<p>It leads (really) (§5.2, Figure\n8; D 6.4).</p>");
        let title = "Source: section 5.2 of the Raft paper, Figure 8 of the Raft paper, \
                     section 6.4 of Diego Ongaro&#39;s dissertation";
        let expected = format!(
            "<p>It leads (really) <small class=\"source\" title=\"{title}\">(§5.2, Figure\n8; D 6.4)</small>.</p>"
        );
        assert_eq!(marked, expected);
        for text in ["f(x) (§5.2 says so) (", "(a) (Figure)", "((§)"] {
            assert_eq!(mark_sources(text), text);
        }
    }
}
