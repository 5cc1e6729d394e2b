//! Names what a homework consists of: lessons and challenges.

use std::fmt::{self, Display, Formatter};

use super::Challenge;
use super::checklist::{self, Checklist};
use crate::words::language::phrase;

/// The maximum number of lessons and challenges in a homework.
pub const MAX_ITEMS: usize = 200;
/// What a lesson's name begins with in links and hand-ins. A challenge may have the same id, but no id has a colon.
const LESSON_PREFIX: &str = "lesson:";

/// A lesson or a challenge, by its id. It prints as its name: `lesson:02-leader-election`, or `elect-s3`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    Lesson(String),
    Challenge(String),
}

impl Item {
    pub fn parse(name: &str) -> Item {
        match name.strip_prefix(LESSON_PREFIX) {
            Some(id) => Item::Lesson(id.into()),
            None => Item::Challenge(name.into()),
        }
    }

    /// Returns the item for which a code claims to be. The code may be damaged.
    pub fn of_code(code: &str) -> Item {
        let id = code.split('.').next().unwrap_or_default().to_owned();
        if checklist::is_lesson_code(code) { Item::Lesson(id) } else { Item::Challenge(id) }
    }

    pub fn id(&self) -> &str {
        match self {
            Item::Lesson(id) | Item::Challenge(id) => id,
        }
    }
}

impl Display for Item {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Item::Lesson(id) => write!(f, "{LESSON_PREFIX}{id}"),
            Item::Challenge(id) => f.write_str(id),
        }
    }
}

/// An item with the title of its column in the marks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Titled {
    pub item: Item,
    pub title: String,
}

impl Titled {
    pub fn of_challenge(challenge: &Challenge) -> Titled {
        Titled { item: Item::Challenge(challenge.id.clone()), title: challenge.title.clone() }
    }

    /// The title says that it is a lesson, because a challenge may be called the same.
    pub fn of_lesson(lesson: &Checklist) -> Titled {
        let title = phrase!("homework.lesson", title = &lesson.title).to_string();
        Titled { item: Item::Lesson(lesson.id.clone()), title }
    }

    /// Lists all that a homework can have.
    pub fn list<'a>(challenges: impl Iterator<Item = &'a Challenge>, lessons: &[Checklist]) -> Vec<Titled> {
        challenges.map(Titled::of_challenge).chain(lessons.iter().map(Titled::of_lesson)).collect()
    }
}
