//! Finds where each mail begins and ends, in a mailbox or in a text into which mails were pasted. `mail_parser` then reads
//! each one.

use std::collections::BTreeSet;
use std::ops::Range;

use mail_parser::{Encoding, MessageParser};

use super::unpack::{MAX_FILES, has_marker};

/// The beginnings of the fields with which a header may begin. A line such as `Code: …` above a header is no part of it.
const FIRST_FIELDS: [&str; 18] = [
    "from:",
    "to:",
    "cc:",
    "date:",
    "subject:",
    "reply-to:",
    "received",
    "return-path:",
    "delivered-to:",
    "message-id:",
    "in-reply-to:",
    "references:",
    "mime-version:",
    "content-",
    "dkim-",
    "arc-",
    "authentication-",
    "x-",
];
/// What begins the line above each mail of a mailbox (RFC 4155).
const SEPARATOR: &[u8] = b"From ";

/// A mail, or the text between two mails.
pub(super) struct Section {
    pub span: Range<usize>,
    /// Whether it begins with a header that names a sender.
    pub is_mail: bool,
    /// Whether its header says how its body is encoded. One part of a mail may have been pasted alone.
    pub is_mime: bool,
}

/// Divides a whole text into sections.
pub(super) fn split(text: &[u8]) -> Vec<Section> {
    let mut splitter = Splitter { text, sections: Vec::new(), closings: BTreeSet::new() };
    let mut at = 0;
    for line in text.split_inclusive(|byte| *byte == b'\n') {
        let boundary = line.trim_ascii_end().strip_prefix(b"--").and_then(|rest| rest.strip_suffix(b"--"));
        at += line.len();
        splitter.closings.extend(boundary.map(|boundary| (boundary, at)));
    }
    splitter.split();
    splitter.sections
}

struct Splitter<'a> {
    text: &'a [u8],
    sections: Vec<Section>,
    /// Each line that may close a mail of several parts: its boundary, and where the line ends.
    closings: BTreeSet<(&'a [u8], usize)>,
}

impl<'a> Splitter<'a> {
    fn split(&mut self) {
        self.begin(0, false, false);
        let is_mailbox = self.text.starts_with(SEPARATOR);
        let mut has_open_parts = false;
        let mut at = 0;
        let mut previous: &[u8] = b"";
        while at < self.text.len() && self.sections.len() <= 2 * MAX_FILES {
            let line = self.get_line(at);
            let has_separator = line.starts_with(SEPARATOR);
            let may_begin = has_separator || !is_mailbox && is_first_field(line);
            let start = if has_separator { at + line.len() } else { at };
            let end = if may_begin { self.find_end_of_header(start) } else { at };
            let header = Header(&self.text[start.min(end)..end]);
            // A reply quotes the header of the mail that it answers.
            let is_quoted = introduces_quotation(previous)
                || header.has("sent:") && self.sections.last().is_some_and(|open| open.is_mime);
            let is_mail = match has_separator {
                true => header.has("from:") || header.has("subject:"),
                false => header.names_sender() && !is_quoted,
            };
            let is_mime = header.has("content-type:") || header.has("content-transfer-encoding:");
            previous = line;
            at = end.max(at + line.len());
            if is_mail || is_mime && !has_open_parts {
                self.begin(start, is_mail, is_mime);
                let body = self.find_end_of_body(header.0, end);
                has_open_parts = body == Body::Unclosed;
                if let Body::EndsAt(end) = body {
                    self.begin(end, false, false);
                    at = end;
                }
            }
        }
        self.sections.retain(|section| !section.span.is_empty());
    }

    /// Ends the open section, and begins one that reaches to the end of the text.
    fn begin(&mut self, at: usize, is_mail: bool, is_mime: bool) {
        if let Some(open) = self.sections.last_mut() {
            open.span.end = at;
        }
        self.sections.push(Section { span: at..self.text.len(), is_mail, is_mime });
    }

    fn get_line(&self, at: usize) -> &'a [u8] {
        self.text[at..].split_inclusive(|byte| *byte == b'\n').next().unwrap_or_default()
    }

    /// Returns the end of the lines from `at` on that pass a test.
    fn skip_lines(&self, at: usize, test: fn(&[u8]) -> bool) -> usize {
        let lines = self.text[at..].split_inclusive(|byte| *byte == b'\n');
        at + lines.take_while(|line| test(line)).map(<[u8]>::len).sum::<usize>()
    }

    fn find_end_of_header(&self, start: usize) -> usize {
        self.skip_lines(start, |line| {
            let name = line.iter().take_while(|byte| byte.is_ascii_graphic() && **byte != b':').count();
            line.get(name) == Some(&b':') || matches!(line, [b' ' | b'\t', ..]) && !is_blank(line)
        })
    }

    fn find_end_of_body(&self, header: &[u8], start: usize) -> Body {
        let Some(mail) = MessageParser::new().parse_headers(header) else { return Body::Open };
        if let Some(boundary) = mail.content_type().and_then(|it| it.attribute("boundary")) {
            let boundary = boundary.as_bytes();
            let closing = self.closings.range((boundary, start)..=(boundary, usize::MAX)).next();
            return closing.map_or(Body::Unclosed, |(_, end)| Body::EndsAt(*end));
        }
        if mail.root_part().encoding() != Encoding::Base64 {
            return Body::Open;
        }
        let start = self.skip_lines(start, is_blank);
        let end = self.skip_lines(start, is_base64);
        if end > start { Body::EndsAt(end) } else { Body::Open }
    }
}

/// What a header says about the end of its mail.
#[derive(PartialEq, Eq)]
enum Body {
    EndsAt(usize),
    /// It reaches to the next mail.
    Open,
    /// So does this one, which has several parts but is cut short.
    Unclosed,
}

struct Header<'a>(&'a [u8]);

impl Header<'_> {
    fn find(&self, field: &str) -> Option<&[u8]> {
        self.0.split(|byte| *byte == b'\n').find(|line| begins_with(line, field))
    }

    fn has(&self, field: &str) -> bool {
        self.find(field).is_some()
    }

    /// Returns whether it has more than a line such as `From: Ann`, which a list may have too.
    fn names_sender(&self) -> bool {
        let has_other_field = ["to:", "date:", "subject:", "content-"].iter().any(|field| self.has(field));
        self.find("from:").is_some_and(|line| has_other_field || line.contains(&b'@'))
    }
}

fn is_first_field(line: &[u8]) -> bool {
    FIRST_FIELDS.iter().any(|field| begins_with(line, field))
}

fn begins_with(line: &[u8], field: &str) -> bool {
    line.get(..field.len()).is_some_and(|start| start.eq_ignore_ascii_case(field.as_bytes()))
}

/// Returns whether a line is like `-----Original Message-----`, or like the rule that Outlook draws in its place.
fn introduces_quotation(line: &[u8]) -> bool {
    line.starts_with(b"____") || line.starts_with(b"--") && line.trim_ascii().contains(&b' ')
}

fn is_blank(line: &[u8]) -> bool {
    line.trim_ascii().is_empty()
}

/// Returns whether a line is in base64. A mail program may show the header above the decoded text.
fn is_base64(line: &[u8]) -> bool {
    let is_letter = |byte: &u8| byte.is_ascii_alphanumeric() || b"+/=".contains(byte);
    !is_blank(line) && line.trim_ascii().iter().all(is_letter) && !has_marker(line)
}
