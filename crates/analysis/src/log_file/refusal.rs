//! Why a file isn't judged.

/// Each text continues a sentence that begins with the file's name.
#[derive(Debug)]
pub enum Refusal {
    TooLarge(String),
    /// Reading stopped before the first event.
    Stopped(String),
    /// The file is damaged or has another encoding, which first shows in this line.
    NotText {
        line: usize,
    },
    Other(String),
}

impl Refusal {
    pub fn larger_than(max_bytes: usize) -> Refusal {
        Refusal::TooLarge(format!("has more than {} MiB", max_bytes >> 20))
    }

    /// Returns the text, and adds for a large log that the command line has a higher limit than the page.
    pub fn name_page_limit(self) -> String {
        match self {
            Refusal::TooLarge(why) => {
                format!("{why}, the limit of the page; `raftarium judge` reads up to 200 MiB")
            }
            Refusal::Stopped(_) | Refusal::NotText { .. } | Refusal::Other(_) => self.into(),
        }
    }

    /// Returns the clause that the page shows, which has a subject of its own.
    pub fn into_clause(self) -> String {
        let subject = if matches!(self, Refusal::Stopped(_)) { "reading" } else { "it" };
        format!("{subject} {}", self.name_page_limit())
    }
}

impl From<Refusal> for String {
    fn from(refusal: Refusal) -> String {
        match refusal {
            Refusal::TooLarge(why) | Refusal::Stopped(why) | Refusal::Other(why) => why,
            Refusal::NotText { line } => {
                format!("is not UTF-8 text: see line {line}. Write the log in UTF-8")
            }
        }
    }
}
