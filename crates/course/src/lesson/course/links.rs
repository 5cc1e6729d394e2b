//! Checks that every link has a target, every source exists and every glossary entry is used.

use std::collections::BTreeSet;

use super::{Course, Entry};
use crate::examples::scenarios::Scenario;
use crate::lesson::markdown;
use crate::lesson::read::{Lesson, Part, Sheet, Step, Task};
use crate::lesson::sources::sources;
use crate::lesson::target::Target;
use crate::lesson::{Fault, Passage};

/// How the fault of a word or misconception that no lesson uses begins. Programs build [`Fault`], so it can't get a
/// field for its kind.
const UNUSED_ENTRY: &str = "nothing links to it";

impl Fault {
    fn unused_entry(title: &Passage, link: &str) -> Fault {
        title.fault(format!("{UNUSED_ENTRY}: expected {link} somewhere in the lessons"))
    }

    /// Returns whether the fault only says that no lesson uses a word or a misconception. Such a course still works.
    pub fn is_unused_entry(&self) -> bool {
        self.message.starts_with(UNUSED_ENTRY)
    }
}

impl Course {
    /// Returns the title of a link's target, or `None` if it is external or doesn't exist.
    pub fn title_of(&self, target: &str) -> Option<&str> {
        let of = |entries: &'_ [Entry], name: &str| entries.iter().position(|entry| entry.id == name);
        match Target::read(target) {
            Target::Word(name) => of(&self.glossary, name).map(|at| &*self.glossary[at].title.text),
            Target::Misconception(name) => {
                of(&self.misconceptions, name).map(|at| &*self.misconceptions[at].title.text)
            }
            Target::Challenge(name) => {
                let mut sheets = self.challenges.iter().map(|sheet| &sheet.challenge);
                sheets.find(|challenge| challenge.id == name).map(|challenge| &*challenge.title)
            }
            Target::Lesson(name, step) => {
                let lesson = self.lessons.iter().find(|lesson| lesson.id == name)?;
                let Some(step) = step else { return Some(&lesson.title) };
                lesson.steps.iter().find(|is| is.id == step).map(|step| &*step.title.text)
            }
            Target::Scenario(id) => Scenario::find_by_id(id).map(|scenario| scenario.title),
            Target::Elsewhere(_) => None,
        }
    }

    /// Returns faults for dead links, unknown sources and unused entries.
    pub(crate) fn check_links(&self) -> Vec<Fault> {
        let mut links = LinkChecker { course: self, used: BTreeSet::new(), faults: Vec::new() };
        self.lessons.iter().for_each(|lesson| links.check_lesson(lesson));
        self.challenges.iter().for_each(|sheet| links.check_sheet(sheet));
        if !self.is_fallback("glossary.md") {
            links.check_glossary(&self.glossary);
            links.report_unused("glossary", &self.glossary);
        }
        if !self.is_fallback("misconceptions.md") {
            links.check_glossary(&self.misconceptions);
            self.misconceptions.iter().for_each(|entry| links.check_misconception(entry));
            links.report_unused("misconception", &self.misconceptions);
        }
        links.faults
    }

    fn is_fallback(&self, list: &str) -> bool {
        self.fallback_files.iter().any(|path| path == list)
    }
}

/// Walks through a course and checks its links.
struct LinkChecker<'a> {
    course: &'a Course,
    /// The targets seen so far.
    used: BTreeSet<String>,
    faults: Vec<Fault>,
}

impl LinkChecker<'_> {
    fn check_lesson(&mut self, lesson: &Lesson) {
        self.check_passage(&lesson.intro);
        lesson.steps.iter().for_each(|step| self.check_step(step));
    }

    fn check_step(&mut self, step: &Step) {
        let mut cited = self.check_passage(&step.prose);
        for passage in texts_of_part(&step.part).into_iter().chain(&step.notes) {
            cited += self.check_passage(passage);
        }
        if let Part::Challenge(id) = &step.part {
            return self.resolve(id, &format!("challenge:{}", id.text));
        }
        if cited == 0 {
            self.faults.push(step.title.fault(
                "a step says where what it claims is written: expected a source, as (§5.2), (Figure 8) or (D 6.4)",
            ));
        } else if let Part::Ask(ask) = &step.part {
            for misconception in ask.choices.iter().filter_map(|choice| choice.misconception.as_ref()) {
                self.resolve(misconception, &format!("misconception:{}", misconception.text));
            }
        }
    }

    fn check_sheet(&mut self, sheet: &Sheet) {
        let mut cited = self.check_passage(&sheet.prose);
        for passage in texts_of_task(&sheet.task).into_iter().chain(&sheet.notes) {
            cited += self.check_passage(passage);
        }
        if cited == 0 {
            self.faults.push(sheet.prose.fault("expected a source in the text of a challenge, as (§5.2)"));
        }
    }

    fn check_glossary(&mut self, entries: &[Entry]) {
        for entry in entries {
            if self.check_passage(&entry.prose) == 0 {
                self.faults.push(entry.title.fault("expected a source, as (§5.2)"));
            }
        }
    }

    fn check_misconception(&mut self, entry: &Entry) {
        let leads = markdown::links(&entry.prose);
        let to_run = |to: &str| matches!(Target::read(to), Target::Lesson(..) | Target::Challenge(_));
        if !leads.iter().any(|link| to_run(&link.target.text)) {
            self.faults.push(entry.title.fault("expected a link to a step or a challenge that refutes it"));
        }
    }

    fn report_unused(&mut self, kind: &str, entries: &[Entry]) {
        for entry in entries {
            let link = format!("{kind}:{}", entry.id);
            if !self.used.contains(&link) {
                self.faults.push(Fault::unused_entry(&entry.title, &link));
            }
        }
    }

    /// Checks a passage's links and sources, and returns the number of sources.
    fn check_passage(&mut self, passage: &Passage) -> usize {
        let (mut cited, wrong) = sources(passage);
        self.faults.extend(wrong);
        for link in markdown::links(passage) {
            let to = link.target.text.clone();
            cited += usize::from(to.starts_with("https://"));
            self.resolve(&link.target, &to);
        }
        cited
    }

    fn resolve(&mut self, at: &Passage, to: &str) {
        if to.starts_with("https://") {
            return;
        }
        self.used.insert(to.to_owned());
        if self.course.title_of(to).is_some() {
            return;
        }
        let message = match Target::read(to) {
            Target::Elsewhere(_) => format!(
                "a link to {to}: expected https://…, lesson:NAME, challenge:NAME, scenario:NAME, glossary:WORD or misconception:NAME"
            ),
            _ => format!("there is no {to}"),
        };
        self.faults.push(at.fault(message));
    }
}

/// Returns the texts of a question or task.
fn texts_of_part(part: &Part) -> Vec<&Passage> {
    match part {
        Part::Read | Part::Challenge(_) => Vec::new(),
        Part::Do(task) => texts_of_task(task),
        Part::Ask(ask) => {
            let choices = ask.choices.iter().flat_map(|choice| [Some(&choice.text), choice.why.as_ref()]);
            std::iter::once(&ask.question).chain(choices.flatten()).collect()
        }
    }
}

fn texts_of_task(task: &Task) -> Vec<&Passage> {
    std::iter::once(&task.text).chain(&task.hints).chain(&task.explanation).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unused_entry_is_told_from_other_faults() {
        let title = Passage { file: "glossary.md".into(), line: 1, text: "Term".into() };
        assert!(Fault::unused_entry(&title, "glossary:term").is_unused_entry());
        assert!(!title.fault(format!("unknown source: {UNUSED_ENTRY}")).is_unused_entry());
    }
}
