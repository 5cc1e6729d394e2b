//! Finds the lines that play in a lesson, so that old links keep working, although they have two readings.

use crate::lesson::course::Course;
use crate::lesson::read::Part;
use crate::lesson::{Fault, Passage};
use crate::script::find_late_refusal;

/// Returns a fault for each such line. Earlier editions are left out, because their text must stay as it was.
pub(super) fn find_two_readings(course: &Course) -> Vec<Fault> {
    let mut scripts: Vec<&Passage> = Vec::new();
    for step in course.lessons.iter().flat_map(|lesson| &lesson.steps) {
        scripts.extend(&step.show);
        match &step.part {
            Part::Ask(ask) => scripts.push(&ask.reveal),
            Part::Do(task) => scripts.push(&task.solution),
            Part::Read | Part::Challenge(_) => {}
        }
    }
    for sheet in &course.challenges {
        scripts.extend([&sheet.challenge.start, &sheet.task.solution]);
    }
    let mut faults = Vec::new();
    for script in scripts {
        for (offset, line) in script.text.lines().enumerate() {
            if let Some(error) = find_late_refusal(line) {
                faults.push(Fault {
                    file: script.file.clone(),
                    line: script.line + offset,
                    message: error.message(),
                });
            }
        }
    }
    faults
}
