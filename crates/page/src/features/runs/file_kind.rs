//! Decides what an opened file is. A value, a caption or a comment in a run has no say in that.

use crate::features::lecture;
use crate::features::runs::storage::backup;
use crate::lesson::course::Files;
use crate::lesson::parcel;
use crate::recording::link::is_link;
use crate::recording::saved;
use crate::script::parse_lines;

#[derive(Debug, PartialEq)]
pub enum FileKind<'a> {
    /// A backup, or the progress file of an earlier release.
    Backup,
    Lesson(Files),
    /// A link to a run, a lecture or a lesson, which a mail may have wrapped.
    Link(&'a str),
    /// A saved run or a script. A file of no known kind counts as one, and gets the script parser's message.
    Run,
}

impl FileKind<'_> {
    pub fn parse<'a>(name: &str, text: &'a str) -> FileKind<'a> {
        if saved::has_header(text) {
            FileKind::Run
        } else if backup::has_header(text) {
            FileKind::Backup
        } else if let Some(files) = parcel::of_text(name, text) {
            FileKind::Lesson(files)
        } else if let Some(fragment) = find_packed_link(text).filter(|_| !is_script(text)) {
            FileKind::Link(fragment)
        } else if is_link(text) {
            FileKind::Link(text)
        } else {
            FileKind::Run
        }
    }
}

/// Returns the text from the fragment of a lecture or a lesson on. Statements and comments are skipped, so that a script
/// with a mistake is still reported as a script.
fn find_packed_link(text: &str) -> Option<&str> {
    let mut rest = text;
    for line in text.split_inclusive('\n') {
        if let Some(start) = [lecture::link::MARK, parcel::MARK].iter().find_map(|mark| line.find(mark))
            && !line.trim_start().starts_with("# ")
            && !is_statement(line)
        {
            return Some(&rest[start..]);
        }
        rest = &rest[line.len()..];
    }
    None
}

fn is_statement(line: &str) -> bool {
    parse_lines(line.trim_end()).is_ok_and(|lines| !lines.is_empty())
}

fn is_script(text: &str) -> bool {
    text.lines().all(|line| parse_lines(line).is_ok()) && text.lines().any(is_statement)
}
