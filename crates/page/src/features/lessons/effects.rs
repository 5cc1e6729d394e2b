//! The side effects of lessons.

use crate::features::lessons::student::{Student, StudentId};

/// Something that only the browser can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonEffect {
    /// Load a file of the lessons.
    Fetch(String),
    /// Save this student's progress, merged with what other tabs have saved.
    SaveProgress(Box<(StudentId, String)>),
    /// Load the student, who is this one if none is stored.
    LoadStudent(Box<Student>),
    /// Save an identity under its label, which comes first.
    SaveIdentity(Box<(String, String)>),
}
