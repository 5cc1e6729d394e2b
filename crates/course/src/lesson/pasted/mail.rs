//! Unpacks the parts of a saved mail that are in base64 (RFC 2045): its attachments, and often its text.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// The number of bytes at the start of a part that show whether it is text.
const SAMPLE_BYTES: usize = 1024;

/// Returns a text with empty lines in place of such parts. Also returns the bytes of each part that is text, and no picture or
/// archive, with the number of its header's line.
pub(super) fn split(text: &str) -> (String, Vec<(usize, Vec<u8>)>) {
    let mut lines: Vec<&str> = text.split('\n').collect();
    let mut parts = Vec::new();
    let mut done = 0;
    while let Some(header) = (done..lines.len()).find(|at| announces_base64(lines[*at])) {
        let find = |from: usize, test: fn(&str) -> bool| {
            (from..lines.len()).find(|at| test(lines[*at].trim())).unwrap_or(lines.len())
        };
        let start = find(find(header, str::is_empty), |line| !line.is_empty());
        done = find(start, |line| !is_base64(line));
        let mut letters: String = lines[start..done].iter().map(|line| line.trim()).collect();
        // A mail program may show the header above the decoded text, and a hand-in has only one case.
        if !letters.contains(char::is_uppercase) || !letters.contains(char::is_lowercase) {
            continue;
        }
        // A part that is cut short still gives its beginning.
        letters.truncate(letters.len() / 4 * 4);
        let Ok(bytes) = STANDARD.decode(letters) else { continue };
        lines[start..done].fill("");
        parts.extend(is_text(&bytes).then_some((header + 1, bytes)));
    }
    (lines.join("\n"), parts)
}

/// Returns whether the bytes begin as UTF-16 does, or without control characters.
fn is_text(bytes: &[u8]) -> bool {
    matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..])
        || !bytes.iter().take(SAMPLE_BYTES).any(|byte| (1..b'\t').contains(byte))
}

fn announces_base64(line: &str) -> bool {
    line.split_once(':').is_some_and(|(name, value)| {
        name.eq_ignore_ascii_case("content-transfer-encoding") && value.trim().eq_ignore_ascii_case("base64")
    })
}

fn is_base64(line: &str) -> bool {
    !line.is_empty() && line.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte))
}
