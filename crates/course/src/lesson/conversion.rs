//! Applies the [conversion of old scripts](crate::script::conversion) to challenges, and to lessons from old links.

use super::stage::begins_new_run;
use super::{Challenge, Passage};
use crate::script::conversion::{Conversion, EXPIRY_OFF};
use crate::script::meanings::Meanings;
use crate::script::{Line, parse_line};

impl Challenge {
    /// Returns the challenge with its start read in these meanings, and the conversion for the lines that follow.
    pub(super) fn read_in(&self, meanings: Meanings) -> (Challenge, Conversion) {
        let written = self.written_start.clone().unwrap_or_else(|| self.start.text.clone());
        let mut challenge = Challenge { written_start: None, ..self.clone() };
        challenge.start.text.clone_from(&written);
        let mut conversion = Conversion::default();
        if meanings == Meanings::Old {
            convert_first_script(&mut challenge.start, &mut conversion);
            challenge.written_start = Some(written);
        }
        (challenge, conversion)
    }
}

/// Converts the script that begins a run.
fn convert_first_script(script: &mut Passage, conversion: &mut Conversion) {
    let text = conversion.convert_text(&script.text);
    let mut lines: Vec<&str> = text.lines().collect();
    let is_case = |line: &&str| matches!(parse_line(line), Ok(Some(Line::Case(_))));
    let case = lines.iter().position(is_case).filter(|_| begins_new_run(&text));
    lines.insert(case.map_or(0, |position| position + 1), EXPIRY_OFF);
    script.text = lines.join("\n") + "\n";
}

#[cfg(feature = "texts")]
impl super::course::Course {
    /// Converts all scripts, which were written for the old meanings.
    pub(super) fn convert(&mut self) {
        use super::read::Part;

        for sheet in self.challenges.iter_mut().chain(&mut self.earlier_editions) {
            let (challenge, mut conversion) = sheet.challenge.read_in(Meanings::Old);
            sheet.challenge = challenge;
            sheet.task.solution.text = conversion.convert_text(&sheet.task.solution.text);
        }
        for lesson in &mut self.lessons {
            let mut run: Option<Conversion> = None;
            for step in &mut lesson.steps {
                let answer = match &mut step.part {
                    Part::Ask(ask) => Some(&mut ask.reveal),
                    Part::Do(task) => Some(&mut task.solution),
                    Part::Read | Part::Challenge(_) => None,
                };
                for script in step.show.iter_mut().chain(answer) {
                    match run.as_mut().filter(|_| !begins_new_run(&script.text)) {
                        Some(conversion) => script.text = conversion.convert_text(&script.text),
                        None => convert_first_script(script, run.insert(Conversion::default())),
                    }
                }
            }
        }
    }
}
