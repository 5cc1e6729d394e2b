//! Recovers links that mails, chats and web pages have wrapped, escaped or surrounded with text.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::MARK;
use crate::script::parse::exact_line;

/// Escapes that mails and redirecting services put into a link, in the order in which they are undone.
const ESCAPES: [(&str, &str); 9] = [
    ("%25", "%"),
    ("%23", "#"),
    ("%3D", "="),
    ("%3d", "="),
    ("#run=3D", MARK),
    ("%20", ""),
    ("%0D", ""),
    ("%0A", ""),
    ("%E2%80%8B", ""),
];

/// Returns whether a text contains a link.
pub fn has_link(text: &str) -> bool {
    remove_wrapping(text).contains(MARK)
}

/// Returns whether a text is a link or a message that contains one. Returns false for a script that only mentions a
/// link.
pub fn is_link(text: &str) -> bool {
    let first = text.lines().map(strip_mail_quotes).find(|line| !line.is_empty()).unwrap_or_default();
    let is_address = ["http://", "https://", "<http", MARK].iter().any(|start| first.starts_with(start));
    (is_address || !text.lines().any(|line| matches!(exact_line(line), Ok(Some(_))))) && has_link(text)
}

/// Returns the base64 of the first link in a text, or `None` if it has no link.
pub(super) fn find_base64(text: &str) -> Option<String> {
    let text = remove_wrapping(text);
    let (_, rest) = text.split_once(MARK)?;
    // Quoted-printable mails end a wrapped line with `=`.
    let mut letters: String = rest.chars().filter(|c| *c != '=').take_while(|c| is_base64_char(*c)).collect();
    letters.truncate(declared_length(&letters).unwrap_or(usize::MAX));
    Some(letters)
}

/// Removes line breaks, quote marks, spaces, invisible characters and escapes.
fn remove_wrapping(text: &str) -> String {
    let is_noise = |c: &char| {
        c.is_whitespace() || matches!(c, '\\' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
    };
    let joined = text
        .split(['\n', '\r'])
        .map(strip_mail_quotes)
        .flat_map(str::chars)
        .filter(|c| !is_noise(c))
        .collect();
    ESCAPES.iter().fold(joined, |text: String, (escape, meant)| text.replace(escape, meant))
}

/// Strips a mail's quote marks and surrounding spaces from a line.
fn strip_mail_quotes(line: &str) -> &str {
    line.trim_start_matches(|c: char| c.is_whitespace() || c == '>').trim_end()
}

fn is_base64_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || c == '-' || c == '_'
}

/// Returns how many characters the link has according to its header, or `None` if the header is incomplete.
fn declared_length(letters: &str) -> Option<usize> {
    let head = URL_SAFE_NO_PAD.decode(letters.get(..8)?).ok()?;
    let digits = head[1..].iter().position(|byte| byte & 0x80 == 0)? + 1;
    let length = head[1..=digits].iter().rev().fold(0_u64, |sum, byte| sum << 7 | u64::from(byte & 0x7f));
    usize::try_from(((1 + digits as u64 + length) * 4).div_ceil(3)).ok()
}
