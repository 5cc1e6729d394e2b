//! Splits a Markdown file into front matter and sections, and each section into prose and directives.
//!
//! A directive leaves empty lines in the prose, so that faults keep their line numbers.

use std::ops::Range;
use std::sync::Arc;

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

use super::sources::mark_sources;
use super::target::Target;
use super::{Fault, Passage};

/// The words that may follow a block's opening fence.
pub const DIRECTIVES: &[&str] = &["show", "ask", "reveal", "do", "solution", "challenge", "notes", "view"];

/// A Markdown file, split into its parts.
#[derive(Clone, Debug)]
pub struct Page {
    /// The keys and values of the front matter.
    pub head: Vec<(String, Passage)>,
    /// The text before the first heading.
    pub intro: Section,
    /// The sections, each from one `##` to the next.
    pub sections: Vec<Section>,
}

/// A heading and everything up to the next one.
#[derive(Clone, Debug)]
pub struct Section {
    /// The heading, without any `{#name}`.
    pub title: Passage,
    /// The section's anchor: the heading's `{#name}`, or else a slug of its title.
    pub id: String,
    /// Its prose, directives left out.
    pub prose: Passage,
    /// Its directives, in order.
    pub blocks: Vec<Block>,
}

/// A fenced block with a directive.
#[derive(Clone, Debug)]
pub struct Block {
    /// One of [`DIRECTIVES`].
    pub word: String,
    /// The rest of the opening fence's line.
    pub argument: String,
    pub body: Passage,
    /// Its lines with both fences, counted from 1.
    pub lines: Range<usize>,
}

impl Block {
    /// Returns the path of the script that the block names, which is beside the block's own file.
    pub(super) fn script_path(&self) -> String {
        match self.body.file.rsplit_once('/') {
            Some((folder, _)) => format!("{folder}/{}", self.argument),
            None => self.argument.clone(),
        }
    }
}

/// A link in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The link's destination and line number.
    pub target: Passage,
}

fn options() -> Options {
    Options::ENABLE_TABLES
}

/// Splits a text into its parts.
///
/// # Errors
/// Returns faults for HTML, images, unknown directives and headings other than `##`.
pub fn page(file: &Arc<str>, text: &str) -> (Page, Vec<Fault>) {
    let text = &normalize_markup_spaces(text);
    let all = Passage { file: file.clone(), line: 1, text: text.clone() };
    let mut faults = Vec::new();
    let (head, head_lines) = front_matter(&all, &mut faults);
    let starts: Vec<usize> =
        std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect();
    let body_at = starts.get(head_lines).copied().unwrap_or(text.len());
    let line_of = |at: usize| starts.partition_point(|start| *start <= at);
    let mut splitter = SectionSplitter { source: &all, line_starts: &starts, elements: Vec::new() };
    let mut depth = 0_usize;
    for (event, range) in Parser::new_ext(&text[body_at..], options()).into_offset_iter() {
        let range = range.start + body_at..range.end + body_at;
        let fault = |message: String| all.fault_at(line_of(range.start) - 1, message);
        match &event {
            Event::Start(Tag::Heading { level: HeadingLevel::H2, .. }) if depth == 0 => {
                splitter.elements.push(Element::Heading(line_of(range.start)));
            }
            Event::Start(Tag::Heading { level: HeadingLevel::H1, .. }) if head.is_empty() => {}
            Event::Start(Tag::Heading { .. }) => {
                faults.push(fault("expected no heading but `##`, which begins a step".into()));
            }
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if depth == 0 => {
                let lines = line_of(range.start)..line_of(range.end.max(range.start + 1) - 1) + 1;
                splitter.record_fenced_block(info, lines, &mut faults);
            }
            Event::Html(_) | Event::InlineHtml(_) => {
                faults.push(fault("expected no HTML; `<` as such is written `\\<`".into()));
            }
            Event::Start(Tag::Image { .. }) => faults.push(fault("expected no picture".into())),
            _ => {}
        }
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) => depth -= 1,
            _ => {}
        }
    }
    let (intro, sections) = splitter.split(head_lines + 1);
    (Page { head, intro, sections }, faults)
}

/// Replaces unusual spaces in the markup at the start of each line. On keyboards where `#` needs Alt, `##` is often
/// followed by a no-break space.
fn normalize_markup_spaces(text: &str) -> String {
    let is_mark =
        |c: char| "#`~-*+>[]xX.".contains(c) || c.is_ascii_digit() || c.is_whitespace() || c == '\u{200b}';
    let plain = |line: &str| {
        let marks = line.find(|c| !is_mark(c)).unwrap_or(line.len());
        let spaced = |c: char| if c.is_whitespace() && c != '\t' { ' ' } else { c };
        let begin: String = line[..marks].chars().filter(|c| *c != '\u{200b}').map(spaced).collect();
        begin + &line[marks..]
    };
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let ends = if text.ends_with('\n') { "\n" } else { "" };
    text.lines().map(plain).collect::<Vec<_>>().join("\n") + ends
}

/// Returns whether a line is `---`, even if an editor turned that into a long dash.
fn is_fence(line: &str) -> bool {
    let line = line.trim();
    line == "---" || !line.is_empty() && line.chars().all(|c| "-–—".contains(c)) && line.contains('—')
}

/// Returns the front matter, and the number of lines up to and including its closing fence.
fn front_matter(all: &Passage, faults: &mut Vec<Fault>) -> (Vec<(String, Passage)>, usize) {
    let mut lines = all.text.lines().enumerate().skip_while(|(_, line)| line.trim().is_empty());
    if lines.next().is_none_or(|(_, first)| !is_fence(first)) {
        return (Vec::new(), 0);
    }
    let mut head: Vec<(String, Passage)> = Vec::new();
    for (number, line) in lines {
        if is_fence(line) {
            return (head, number + 1);
        }
        match line.split_once(':') {
            _ if line.trim().is_empty() || line.trim().starts_with('#') => {}
            Some((key, _)) if head.iter().any(|(known, _)| *known == key.trim().to_lowercase()) => {
                faults.push(all.fault_at(number, format!("`{}` appears twice", key.trim())));
            }
            Some((key, value)) => {
                let text = without_quotes(without_comment(key, value).trim()).into();
                let value = Passage { file: all.file.clone(), line: number + 1, text };
                head.push((key.trim().to_lowercase(), value));
            }
            None => faults.push(all.fault_at(number, "expected `key: value`, or `---` at the end")),
        }
    }
    faults.push(all.fault("the front matter has no end: expected a second line `---`"));
    (head, 0)
}

/// Removes a comment after a value. In a title or a question it must follow two spaces or a closing quote, so that
/// `Lesson # 3` stays whole.
fn without_comment<'a>(key: &str, value: &'a str) -> &'a str {
    let is_prose = ["title", "question"].contains(&&*key.trim().to_lowercase());
    let is_comment = |at: &usize| {
        let (before, after) = (&value[..*at], &value[*at + 1..]);
        let is_quoted = |quote: char| {
            before.trim().strip_prefix(quote).is_some_and(|rest| !rest.contains(quote))
                && after.contains(quote)
        };
        before.ends_with(char::is_whitespace)
            && !['"', '\''].into_iter().any(is_quoted)
            && (!is_prose || before.ends_with("  ") || without_quotes(before.trim()) != before.trim())
    };
    value.match_indices('#').map(|(at, _)| at).find(is_comment).map_or(value, |at| &value[..at])
}

/// Removes YAML-style quotes around a value.
fn without_quotes(value: &str) -> &str {
    let within =
        |quote: char| value.strip_prefix(quote)?.strip_suffix(quote).filter(|text| !text.contains(quote));
    within('"').or_else(|| within('\'')).unwrap_or(value)
}

/// A heading or directive, with its line numbers.
enum Element {
    Heading(usize),
    Block(Block),
}

struct SectionSplitter<'a> {
    source: &'a Passage,
    line_starts: &'a [usize],
    elements: Vec<Element>,
}

impl SectionSplitter<'_> {
    /// Records the fenced block on these lines, if it is a directive.
    fn record_fenced_block(&mut self, info: &str, lines: Range<usize>, faults: &mut Vec<Fault>) {
        let (word, argument) = info.trim().split_once(char::is_whitespace).unwrap_or((info.trim(), ""));
        let small = word.to_lowercase();
        match small.as_str() {
            "" | "text" => return,
            word if DIRECTIVES.contains(&word) => {}
            word => {
                let known = DIRECTIVES.join(", ");
                let message =
                    format!("unknown directive `{word}`; there are {known}, and text for what is only shown");
                faults.push(self.source.fault_at(lines.start - 1, message));
                return;
            }
        }
        let is_closed = self.line(lines.end - 1).trim_start().starts_with("```") && lines.len() > 1;
        if !is_closed {
            faults.push(
                self.source
                    .fault_at(lines.start - 1, format!("this `{word}` block has no end: expected ```")),
            );
        }
        let body = lines.start + 1..lines.end - usize::from(is_closed);
        let body = Passage { line: body.start, text: self.text(body), file: self.source.file.clone() };
        let block = Block { word: small, argument: argument.trim().into(), body, lines };
        self.elements.push(Element::Block(block));
    }

    /// Returns the introduction and the sections, starting at line `from`.
    fn split(self, from: usize) -> (Section, Vec<Section>) {
        let headings: Vec<usize> = self.elements.iter().filter_map(Element::heading).collect();
        let end = self.line_starts.len() + 1;
        let ends = headings.iter().skip(1).copied().chain([end]);
        let intro = self.section(None, from..headings.first().copied().unwrap_or(end));
        let sections = headings.iter().zip(ends).map(|(at, end)| self.section(Some(*at), at + 1..end));
        (intro, sections.collect())
    }

    fn section(&self, heading: Option<usize>, lines: Range<usize>) -> Section {
        let within =
            |mark: &&Element| matches!(mark, Element::Block(block) if lines.contains(&block.lines.start));
        let blocks: Vec<&Element> = self.elements.iter().filter(within).collect();
        let is_cut = |line: usize| blocks.iter().any(|mark| mark.contains_line(line));
        let kept = lines.clone().map(|line| if is_cut(line) { "" } else { self.line(line) });
        let prose = kept.collect::<Vec<_>>().join("\n");
        let heading_text = heading.map_or("", |line| self.line(line).trim_start_matches('#').trim());
        let (title, id) = split_name(heading_text);
        let passage = |line: usize, text: String| Passage { file: self.source.file.clone(), line, text };
        Section {
            title: passage(heading.unwrap_or(lines.start), title.into()),
            id: id.map_or_else(|| slug(title), |id| id.replace(['<', '>', '"'], "")),
            prose: passage(lines.start, prose),
            blocks: blocks.into_iter().filter_map(Element::block).cloned().collect(),
        }
    }

    /// Returns a line, counted from 1.
    fn line(&self, number: usize) -> &str {
        let Some(start) = self.line_starts.get(number.wrapping_sub(1)) else { return "" };
        self.source.text[*start..].lines().next().unwrap_or("")
    }

    fn text(&self, lines: Range<usize>) -> String {
        lines.map(|line| self.line(line)).collect::<Vec<_>>().join("\n")
    }
}

impl Element {
    fn heading(&self) -> Option<usize> {
        if let Element::Heading(line) = self { Some(*line) } else { None }
    }

    fn block(&self) -> Option<&Block> {
        if let Element::Block(block) = self { Some(block) } else { None }
    }

    fn contains_line(&self, line: usize) -> bool {
        matches!(self, Element::Block(block) if block.lines.contains(&line))
    }
}

/// Returns the links of a text, in order.
pub fn links(passage: &Passage) -> Vec<Link> {
    let events = Parser::new_ext(&passage.text, options()).into_offset_iter();
    let link = |(event, range): (Event, Range<usize>)| {
        let Event::Start(Tag::Link { dest_url, .. }) = event else { return None };
        let below = passage.text[..range.start].matches('\n').count();
        let target =
            Passage { file: passage.file.clone(), line: passage.line + below, text: dest_url.to_string() };
        Some(Link { target })
    };
    events.filter_map(link).collect()
}

/// Renders a text as HTML. `to` maps each link's destination.
///
/// The text may be a stranger's, and is rendered even if it has faults. So raw HTML is escaped, and of a picture or a
/// link that a lesson may not have only the words stay.
pub fn html(text: &str, to: &dyn Fn(&str) -> String) -> String {
    // For each open link, whether it is kept.
    let mut links = Vec::new();
    let events = Parser::new_ext(text, options()).filter_map(|event| match event {
        Event::Start(Tag::Link { link_type, dest_url, id, .. }) => {
            let is_allowed =
                dest_url.starts_with("https://") || !matches!(Target::read(&dest_url), Target::Elsewhere(_));
            links.push(is_allowed);
            let (dest_url, title) = (to(&dest_url).into(), "".into());
            is_allowed.then_some(Event::Start(Tag::Link { link_type, dest_url, title, id }))
        }
        Event::End(TagEnd::Link) => links.pop()?.then_some(event),
        Event::Start(Tag::Image { .. }) | Event::End(TagEnd::Image) => None,
        Event::Html(raw) | Event::InlineHtml(raw) => Some(Event::Text(raw)),
        event => Some(event),
    });
    let mut html = String::new();
    html::push_html(&mut html, events);
    mark_sources(&html)
}

/// Splits a heading into title and explicit name: `The cable {#the-other-side}`.
fn split_name(heading: &str) -> (&str, Option<&str>) {
    let named = heading.strip_suffix('}').and_then(|rest| rest.rsplit_once("{#"));
    named.map_or((heading, None), |(title, id)| (title.trim_end(), Some(id)))
}

/// Renders a single paragraph as HTML, without the `<p>`.
pub fn html_inline(text: &str, to: &dyn Fn(&str) -> String) -> String {
    let html = html(text, to);
    let inner = html.trim().strip_prefix("<p>").and_then(|rest| rest.strip_suffix("</p>"));
    inner.filter(|inner| !inner.contains("<p>")).map_or_else(|| html.trim().to_owned(), str::to_owned)
}

/// Returns a heading's name in links: lower case, `-` for spaces, no punctuation.
pub fn slug(title: &str) -> String {
    let small = title.trim().to_lowercase();
    let spaced = small.chars().map(|c| if c.is_whitespace() { '-' } else { c });
    spaced.filter(|c| c.is_alphanumeric() || *c == '-' || super::ACCENTS.contains(c)).collect()
}
