//! A pasted text or a file, and the parts of it that may have codes.

use serde::{Deserialize, Serialize};

use super::outline::{Item, Outline, clean};
use super::{hand_ins, mail};
use crate::script::plain_text::{NotText, accept_decoded};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Source {
    /// The file's name; empty for a pasted text.
    pub name: String,
    pub text: String,
    /// Whether the file has bytes that aren't UTF-8.
    pub is_damaged: bool,
}

/// A source's own text, or a part that a mail has in base64.
pub(super) struct Part {
    /// The line of the source on which the part begins; `None` for the source's own text.
    pub line: Option<usize>,
    /// Whether names can be read from it.
    pub check: Result<(), NotText>,
    pub outline: Outline,
}

impl Source {
    pub fn pasted(text: String) -> Source {
        Source { text, ..Source::default() }
    }

    /// Returns whether it has a hand-in, which may be damaged.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn has_hand_in(&self) -> bool {
        self.list_parts()
            .iter()
            .flat_map(|part| &part.outline.items)
            .any(|item| matches!(item, Item::HandIn(_)))
    }

    /// Drops the text around the codes, if all of them are intact hand-ins. A mail with attachments is then small enough to
    /// be kept over a reload.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn condense(self) -> Source {
        let mut codes = Vec::new();
        for item in self.list_parts().into_iter().flat_map(|part| part.outline.items) {
            let Item::HandIn(Ok(hand_in)) = item else { return self };
            codes.push(hand_in.print());
        }
        Source { name: self.name, text: codes.join("\n"), is_damaged: false }
    }

    pub(super) fn list_parts(&self) -> Vec<Part> {
        let (text, encoded) = mail::split(&self.text);
        let mut parts = vec![Part::read(None, &text, self.is_damaged)];
        for (line, bytes) in encoded {
            parts.push(Part::read(
                Some(line),
                &String::from_utf8_lossy(&bytes),
                str::from_utf8(&bytes).is_err(),
            ));
        }
        parts
    }
}

impl Part {
    fn read(line: Option<usize>, text: &str, is_damaged: bool) -> Part {
        let cleaned = clean(text);
        let mut outline = Outline::new(&cleaned, hand_ins::find(&cleaned));
        let check = accept_decoded(text, is_damaged).map(drop);
        // The bytes of a file that is no text can look like a damaged code.
        if is_damaged && text.contains('\0') {
            outline.forget_damaged_codes();
        }
        Part { line, check, outline }
    }
}
