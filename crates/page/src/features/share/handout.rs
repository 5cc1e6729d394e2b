//! What the one file holds when it is handed out: what it opens on, the teacher's own lessons, and how much of the help.

use std::collections::BTreeMap;
use std::rc::Rc;

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::features::lessons::drafts::LessonPreview;
use crate::features::one_file::Contents;
use crate::lesson::course::Files;
use crate::lesson::hand_out::Included;
use crate::lesson::rendered::{self, Damaged};
use crate::recording::link::locks::{Lock, Locks};
use crate::words::language::phrase;

/// The site's folder with the rendered course.
pub const LESSONS_FOLDER: &str = "lessons/";
/// Where a file has a run that is too large for an address.
pub const ATTACHED_RUN_PATH: &str = "attached.raft";
/// The fragment that opens that run. The run's name follows it.
const ATTACHED_RUN_MARK: &str = "#attached=";

/// Whom a file is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// They get neither the speaker's notes, nor the challenges' hints and solutions.
    Students,
    /// The teacher gets all that the page has.
    Teacher,
}

/// What a file shows first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Opening {
    /// A query and a fragment, either of which may be missing.
    Address(String),
    /// A saved run.
    Run { name: String, text: String },
}

/// The description of a file to save.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handout {
    title: String,
    opening: Opening,
    included: Included,
    /// The lessons that are open in place of the course. They join the course in the file.
    drafts: Option<Rc<LessonPreview>>,
}

impl Handout {
    /// Describes a file. That of a teacher says so in its name, so that it isn't handed out by mistake.
    pub fn new(
        title: &str,
        opening: Opening,
        audience: Audience,
        drafts: Option<Rc<LessonPreview>>,
    ) -> Handout {
        let (title, included) = match audience {
            Audience::Students => (title.into(), Included::default()),
            Audience::Teacher => (phrase!("handout.teachers_copy", title = title).to_string(), Included::ALL),
        };
        Handout { title, opening, included, drafts }
    }

    /// Describes the students' file of a homework, whose fragment has these locks. It lacks what they would only hide.
    pub fn of_homework(fragment: &str, locks: Locks, drafts: Option<Rc<LessonPreview>>) -> Handout {
        Handout {
            title: phrase!("homework.title").to_string(),
            opening: Opening::Address(fragment.into()),
            included: Included {
                notes: false,
                hints: !locks.has(Lock::Hints),
                solutions: !locks.has(Lock::Solutions),
            },
            drafts,
        }
    }

    /// Describes the file that the menu saves: a copy of the page. With drafts, it is for students, because nobody was asked.
    pub(crate) fn of_page(drafts: Option<Rc<LessonPreview>>) -> Handout {
        let included = if drafts.is_some() { Included::default() } else { Included::ALL };
        Handout { title: String::new(), opening: Opening::Address(String::new()), included, drafts }
    }

    /// Returns whether the file's course differs from the page's. If it doesn't, [`Handout::to_contents`] needs no files.
    pub fn changes_course(&self) -> bool {
        self.drafts.is_some() || self.included != Included::ALL
    }

    /// Returns how the file differs from the page that saves it. `course` has that page's data in [`LESSONS_FOLDER`].
    /// The work has [pauses](crate::slices).
    ///
    /// # Errors
    /// If the drafts have faults, or a file of the course is damaged. The error is a sentence.
    pub async fn to_contents(&self, course: &Files) -> Result<Contents, String> {
        let describe = |Damaged { path }| phrase!("handout.damaged", name = path).to_string();
        let mut prepared = course.clone();
        if let Some(drafts) = &self.drafts {
            rendered::add(&mut prepared, drafts.files_to_hand_out()?).map_err(describe)?;
        }
        if self.included != Included::ALL {
            rendered::withhold(&mut prepared, self.included).await.map_err(describe)?;
        }
        let mut files = BTreeMap::new();
        for (path, text) in prepared {
            if course.get(&path) != Some(&text) {
                files.insert(format!("{LESSONS_FOLDER}{path}"), Some(text));
            }
        }
        let (address, run) = match &self.opening {
            Opening::Address(address) => (address.clone(), None),
            Opening::Run { name, text } => {
                let name = utf8_percent_encode(name, NON_ALPHANUMERIC);
                (format!("{ATTACHED_RUN_MARK}{name}"), Some(text.clone()))
            }
        };
        // Without a run, this leaves out the one of the file that saves this file.
        files.insert(ATTACHED_RUN_PATH.into(), run);
        Ok(Contents { title: self.title.clone(), address, files, package: BTreeMap::new() })
    }
}

/// Returns the name of the attached run, if that is what the fragment opens.
pub fn read_attached_name(fragment: &str) -> Option<String> {
    Some(percent_decode_str(fragment.strip_prefix(ATTACHED_RUN_MARK)?).decode_utf8_lossy().into())
}
