//! Prints keys and values for people to look at. [`text`] prints them for the parser to read back.
//!
//! Every character that can be shown is shown as it is stored, including quotes and backslashes. A line break is `↵`, a
//! tab `⇥`, and a space at either end `␣`. Other invisible characters and bytes that aren't UTF-8 are escaped.
//!
//! Right-to-left text is wrapped in Unicode's isolates, so that it doesn't reorder its neighbours. Unlike markup, the
//! isolates also work in SVG and inside sentences. They take no room: `room` is always a number of other characters.

mod keys;
#[cfg(test)]
mod tests;

use super::{Bytes, Command, Response, text};

pub use keys::{KeyNames, key};

const ISOLATE: char = '\u{2068}';
const END_ISOLATE: char = '\u{2069}';
/// The number of parts that are left out at the beginning of a path, at most.
const MAX_FOLDERS: usize = 16;

/// The number of characters of a value that are read for a command's name.
const MAX_VALUE_CHARS: usize = 400;

/// Prints a whole key or value. An empty one is `""`, and the text nil is `"nil"`, so that neither looks like no value.
pub fn whole(bytes: &[u8]) -> String {
    isolate(make_visible(bytes))
}

/// Prints the beginning of a value, without reading the rest.
pub fn value(bytes: &[u8], room: usize) -> String {
    // A character has at most four bytes.
    cut(&whole(&bytes[..bytes.len().min(4 * (room + 2))]), room)
}

/// Prints `key = value` for a value that is printed already. A long key leaves the value a quarter of the room, and
/// stays different from the keys in `others`.
pub fn assignment(name: &[u8], value: &str, room: usize, others: &[Bytes]) -> String {
    let reserved = " = ".len() + count_chars(value).min(room / 4);
    cut(&format!("{} = {value}", key(name, room.saturating_sub(reserved), others)), room)
}

/// Prints a whole command for a picture or a sentence: a plain write as `x = 1`, and any other command as it is typed.
/// Of a very long value, only as much is read as [`abridge`] could ever keep.
pub fn name(whole_command: &Command) -> String {
    match whole_command {
        Command::Set { key, value: bytes, ttl: None } => {
            format!("{} = {}", whole(key), value(bytes, MAX_VALUE_CHARS))
        }
        other => command(other),
    }
}

/// Returns a printed text if it `fits`. Otherwise leaves out words at its end, and marks that with `…`. Returns `None` if
/// not even the first word fits, so that the caller can say something else, such as "entry 9".
///
/// Words end at spaces, and after each Chinese or Japanese character. An isolate that is open at the cut is closed. If the
/// first word is a path that doesn't fit, its first parts are left out too: `…/version = …`.
pub fn abridge(printed: &str, fits: &dyn Fn(&str) -> bool) -> Option<String> {
    match fits(printed) {
        true => Some(printed.into()),
        false => leave_out_words(printed, fits).or_else(|| leave_out_folders(printed, fits)),
    }
}

fn leave_out_folders(printed: &str, fits: &dyn Fn(&str) -> bool) -> Option<String> {
    // Only a key is followed by an equals sign, and a cut inside an isolate would leave it unbalanced.
    let key = printed.split_once(" = ")?.0;
    let slashes = key.match_indices('/').filter(|_| !key.contains(is_isolate) && !key.contains(' '));
    slashes.take(MAX_FOLDERS).find_map(|(at, _)| {
        let rest = format!("…{}", &printed[at..]);
        if fits(&rest) { Some(rest) } else { leave_out_words(&rest, fits) }
    })
}

fn leave_out_words(printed: &str, fits: &dyn Fn(&str) -> bool) -> Option<String> {
    let mut longest = None;
    let mut is_open = false;
    let mut previous = ' ';
    for (at, letter) in printed.char_indices() {
        if previous != ' ' && (letter == ' ' || is_ideograph(previous)) {
            let mut short = format!("{}{}…", &printed[..at], if letter == ' ' { " " } else { "" });
            short.extend(is_open.then_some(END_ISOLATE));
            if !fits(&short) {
                break;
            }
            longest = Some(short);
        }
        if is_isolate(letter) {
            is_open = letter == ISOLATE;
        }
        previous = letter;
    }
    longest
}

/// Like [`abridge`], for a room of this many characters. If no word fits, only `…` is left.
pub fn abridge_to(printed: &str, room: usize) -> String {
    abridge(printed, &|short| count_chars(short) <= room).unwrap_or_else(|| "…".into())
}

/// Breaks a text into lines. It breaks at a space where it can, and anywhere in Chinese or in a very long word.
pub fn wrap(text: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    for letter in text.chars().map(|letter| if letter.is_control() { ' ' } else { letter }) {
        let last = line.len();
        line.push(letter);
        // A line may end with a space or a Chinese punctuation mark that doesn't fit, so that no line begins with one.
        if " ，。：；？！、".contains(letter) || last == 0 || fits(&line) {
            continue;
        }
        let may_break = |(_, before): &(usize, char)| *before == ' ' || *before >= '\u{2e80}';
        let end =
            line[..last].char_indices().rfind(may_break).map_or(last, |(at, before)| at + before.len_utf8());
        let rest = line.split_off(end);
        lines.push(std::mem::replace(&mut line, rest).trim_end().to_string());
    }
    lines.push(line);
    lines
}

/// Names a command in whole words: `x = 1`, `x = …`, or `SET …` if not even the key fits.
pub fn label(command: &Command, room: usize) -> String {
    abridge(&name(command), &|short| count_chars(short) <= room)
        .unwrap_or_else(|| abridge_to(&format!("{} …", command.name()), room))
}

/// Prints a whole command, much as it is typed: `SET doc '{"a":1}'`.
pub fn command(whole: &Command) -> String {
    let typed = whole.to_string();
    if is_as_stored(&typed) { typed } else { print_without_escapes(whole) }
}

fn print_without_escapes(whole: &Command) -> String {
    let mut words = Vec::new();
    if let Command::Multi { commands, .. } = whole {
        words.extend(commands.iter().map(command));
        return whole.format_multi(&words);
    }
    if let Command::HSet { key, fields } = whole {
        words.extend([whole.name().into(), word(key)]);
        words.extend(fields.iter().map(|(field, value)| format!("{}:{}", word(field), word(value))));
    } else {
        words.extend(whole.words().iter().map(|bytes| word(bytes)));
    }
    words.join(" ")
}

/// Prints as many words of a command as fit.
pub fn short_command(whole: &Command, room: usize) -> String {
    abridge_to(&command(whole), room)
}

/// Prints a response. Its values are in quotes, so that they differ from `nil` and from counts. A time to live is
/// rounded up.
pub fn response(whole: &Response) -> String {
    match whole {
        Response::Value(value) => quote(value),
        Response::List(values) if !values.is_empty() => {
            values.iter().map(|it| quote(it)).collect::<Vec<_>>().join(" ")
        }
        Response::Each(parts) if !parts.is_empty() => {
            parts.iter().map(response).collect::<Vec<_>>().join("; ")
        }
        Response::Lasts(Some(micros)) => time_to_live(*micros),
        other => other.to_string(),
    }
}

/// Prints a time to live in milliseconds below a second, in tenths below ten seconds, and else in seconds. Rounding up
/// keeps a key that still lives from having no time left.
fn time_to_live(micros: u64) -> String {
    match (micros.div_ceil(1_000), micros.div_ceil(100_000)) {
        (millis @ ..1_000, _) => format!("{millis}ms"),
        (_, tenths @ ..100) if tenths % 10 != 0 => format!("{}.{}s", tenths / 10, tenths % 10),
        _ => format!("{}s", micros.div_ceil(1_000_000)),
    }
}

/// Isolates each word and each quotation of a typed line.
pub fn line(typed: &str) -> String {
    let (mut printed, mut word, mut quote) = (String::new(), String::new(), None);
    for letter in typed.chars() {
        match letter {
            ' ' if quote.is_none() => {
                printed += &isolate(std::mem::take(&mut word));
                printed.push(' ');
                continue;
            }
            '"' | '\'' if word.is_empty() => quote = Some(letter),
            _ if quote == Some(letter) && !word.ends_with('\\') => quote = None,
            _ => {}
        }
        word.push(letter);
    }
    printed + &isolate(word)
}

/// Shortens a printed text, so that it ends in `…`, even within a word. An isolate that is open there is closed. This is
/// for tables of values; pictures and sentences use [`abridge`].
pub fn cut(printed: &str, room: usize) -> String {
    if count_chars(printed) <= room {
        return printed.into();
    }
    let (mut kept, mut left, mut is_open) = (String::new(), room, false);
    for letter in printed.chars() {
        match letter {
            ISOLATE | END_ISOLATE => is_open = letter == ISOLATE,
            _ if left <= 1 => break,
            _ => left -= 1,
        }
        kept.push(letter);
    }
    kept.push('…');
    kept.extend(is_open.then_some(END_ISOLATE));
    kept
}

/// Returns the longest text that `fits`, of those that `print` makes for a room of at most `max_room`.
pub fn fit(max_room: usize, print: &dyn Fn(usize) -> String, fits: &dyn Fn(&str) -> bool) -> String {
    (1..=max_room).rev().map(print).find(|printed| fits(printed)).unwrap_or_default()
}

/// Returns whether something that [`text`] has printed can be drawn as it is.
pub fn is_as_stored(printed: &str) -> bool {
    !printed.contains(|letter| letter == '\\' || is_right_to_left(letter) || is_zero_width(letter))
}

/// Returns whether a character begins or ends an isolate, and so takes no room.
pub fn is_isolate(letter: char) -> bool {
    matches!(letter, ISOLATE | END_ISOLATE)
}

fn count_chars(printed: &str) -> usize {
    printed.chars().filter(|letter| !is_isolate(*letter)).count()
}

fn word(bytes: &[u8]) -> String {
    if text::word(bytes).as_bytes() == bytes { whole(bytes) } else { quote(bytes) }
}

/// Puts a value in quotes. In the script language, double quotes and backslashes need no escapes within single quotes.
fn quote(bytes: &[u8]) -> String {
    let mark = if bytes.contains(&b'"') || bytes.contains(&b'\\') { '\'' } else { '"' };
    if looks_absent(bytes) { whole(bytes) } else { format!("{mark}{}{mark}", whole(bytes)) }
}

fn looks_absent(bytes: &[u8]) -> bool {
    matches!(bytes, b"" | b"nil")
}

fn make_visible(bytes: &[u8]) -> String {
    if looks_absent(bytes) {
        return text::quoted(bytes);
    }
    let mut printed = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        for letter in chunk.valid().chars() {
            match letter {
                '\n' => printed.push('↵'),
                '\t' => printed.push('⇥'),
                ' ' if printed.is_empty() => printed.push('␣'),
                _ if text::is_invisible(letter) || is_zero_width(letter) => {
                    printed.extend(letter.escape_unicode())
                }
                _ => printed.push(letter),
            }
        }
        printed += &text::escaped(chunk.invalid());
    }
    if printed.ends_with(' ') {
        printed.pop();
        printed.push('␣');
    }
    printed
}

fn isolate(printed: String) -> String {
    if printed.contains(is_right_to_left) { format!("{ISOLATE}{printed}{END_ISOLATE}") } else { printed }
}

/// Returns whether a character is in one of the ranges that Unicode reserves for right-to-left scripts.
fn is_right_to_left(letter: char) -> bool {
    matches!(u32::from(letter), 0x590..=0x8ff | 0xfb1d..=0xfdff | 0xfe70..=0xfefe | 0x10800..=0x10fff | 0x1e800..=0x1efff)
}

/// Returns whether a character belongs to a script that puts no spaces between its words.
fn is_ideograph(letter: char) -> bool {
    matches!(u32::from(letter), 0x2e80..=0x9fff | 0xff01..=0xff60)
}

/// Returns whether a character leaves no trace on the screen. Joiners do, because they shape emoji and Persian words.
fn is_zero_width(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{2060}')
}
