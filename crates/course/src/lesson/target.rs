//! Where a link in the text of a lesson leads.

/// What a link leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target<'a> {
    /// A lesson, or a step of it.
    Lesson(&'a str, Option<&'a str>),
    Challenge(&'a str),
    /// One of the app's scenarios.
    Scenario(&'a str),
    /// A word of the glossary.
    Word(&'a str),
    Misconception(&'a str),
    /// Any other address.
    Elsewhere(&'a str),
}

impl<'a> Target<'a> {
    /// Parses `lesson:NAME#STEP`, `challenge:NAME`, `scenario:NAME`, `glossary:NAME` or `misconception:NAME`.
    pub fn read(to: &'a str) -> Target<'a> {
        match to.split_once(':') {
            Some(("lesson", name)) => match name.split_once('#') {
                Some((lesson, step)) => Target::Lesson(lesson, Some(step)),
                None => Target::Lesson(name, None),
            },
            Some(("challenge", name)) => Target::Challenge(name),
            Some(("scenario", id)) => Target::Scenario(id),
            Some(("glossary", name)) => Target::Word(name),
            Some(("misconception", name)) => Target::Misconception(name),
            _ => Target::Elsewhere(to),
        }
    }
}
