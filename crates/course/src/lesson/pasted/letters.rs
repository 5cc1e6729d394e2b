//! Reads the letters and digits of a text, without those that mails and exports add when they break a line.
//!
//! | left out | comes from |
//! |---|---|
//! | `=20`, `=0D=0A` | quoted-printable, in a saved mail |
//! | `<br>`, `</div>`, `&gt;` | HTML |
//! | `%0A` | a link |
//! | `\n`, `\r\n` | JSON |

/// The elements with which HTML breaks a line or a long word.
const BREAKING_TAGS: [&str; 10] = ["br", "wbr", "p", "div", "span", "font", "pre", "blockquote", "o:p", "u"];
/// The maximum length of the name of a tag or an entity.
const MAX_NAME_BYTES: usize = 16;

/// An iterator over the ASCII letters and digits, in lower case, each with its position in the text.
#[derive(Clone)]
pub(super) struct Letters<'a> {
    text: &'a [u8],
    offset: usize,
}

impl Letters<'_> {
    /// Begins to read a text whose lines end with `\n`.
    pub fn new(text: &str) -> Letters<'_> {
        Letters { text: text.as_bytes(), offset: 0 }
    }

    /// Returns the next byte. Quoted-printable may break a line anywhere with `=`, even within a tag.
    fn take_byte(&mut self) -> Option<u8> {
        while self.text[self.offset..].starts_with(b"=\n") {
            self.offset += 2;
        }
        let byte = *self.text.get(self.offset)?;
        self.offset += 1;
        Some(byte)
    }

    /// Skips the markup that `first` begins. Returns `None` if it begins none.
    fn skip_markup(&mut self, first: u8) -> Option<()> {
        let is_markup = match first {
            // Hand-ins are in lower case, and these digits in upper case.
            b'=' | b'%' => [self.take_byte()?, self.take_byte()?]
                .iter()
                .all(|it| matches!(it, b'0'..=b'9' | b'A'..=b'F')),
            b'\\' => match self.take_byte()? {
                b'r' => self.take_byte()? == b'\\' && self.take_byte()? == b'n',
                other => other == b'n',
            },
            b'&' => self.take_name()?.1 == b';',
            b'<' => return self.skip_tag(),
            _ => false,
        };
        is_markup.then_some(())
    }

    fn skip_tag(&mut self) -> Option<()> {
        let (name, mut next) = self.take_name()?;
        if !BREAKING_TAGS.contains(&name.trim_matches('/')) || !b"> \n".contains(&next) {
            return None;
        }
        while next != b'>' {
            next = self.take_byte().filter(|byte| *byte != b'<')?;
        }
        Some(())
    }

    /// Returns the name of a tag or an entity, and the byte after it.
    fn take_name(&mut self) -> Option<(String, u8)> {
        let mut name = String::new();
        while name.len() <= MAX_NAME_BYTES {
            let byte = self.take_byte()?;
            if !byte.is_ascii_alphanumeric() && !b"#:/".contains(&byte) {
                return Some((name, byte));
            }
            name.push(char::from(byte.to_ascii_lowercase()));
        }
        None
    }
}

impl Iterator for Letters<'_> {
    type Item = (usize, u8);

    fn next(&mut self) -> Option<(usize, u8)> {
        loop {
            let byte = self.take_byte()?;
            if byte.is_ascii_alphanumeric() {
                return Some((self.offset - 1, byte.to_ascii_lowercase()));
            }
            let mut ahead = self.clone();
            if ahead.skip_markup(byte).is_some() {
                *self = ahead;
            }
        }
    }
}
