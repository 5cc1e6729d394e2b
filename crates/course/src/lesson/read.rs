//! Parses a lesson or a challenge.

mod ask;
mod front_matter;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::attempt::Assignment;
use super::data::Dial;
use super::markdown::{Block, Page, Section, page};
use super::outline::Outline;
use super::parcel::outline_path;
use super::view::ViewBlock;
use super::{Challenge, Fault, Goal, Means, Passage};
use crate::raft::Micros;
use crate::script::parse_line;
use crate::store::duration;

pub use ask::{Ask, Choice};
use front_matter::FrontMatter;

/// The scripts beside the lessons, by their path.
pub type Scripts = BTreeMap<String, String>;

/// A parsed lesson.
#[derive(Clone, Debug)]
pub struct Lesson {
    /// The name of its folder.
    pub id: String,
    pub file: Arc<str>,
    pub title: String,
    pub minutes: u8,
    /// The question that it answers.
    pub question: String,
    /// The lesson's position in the course.
    pub position: u16,
    /// Whether the lesson is aimed at people who implement Raft. Others may skip it.
    pub for_builders: bool,
    /// Whether the cluster view and its caption avoid Raft jargon.
    pub for_beginners: bool,
    /// The text before the first step.
    pub intro: Passage,
    pub steps: Vec<Step>,
}

/// A step of a lesson.
#[derive(Clone, Debug)]
pub struct Step {
    pub title: Passage,
    /// Its name in links.
    pub id: String,
    pub prose: Passage,
    /// The script that is played when it begins.
    pub show: Option<Passage>,
    /// `None` if the step keeps the previous step's view.
    pub view: Option<ViewBlock>,
    pub part: Part,
    /// The speaker's notes.
    pub notes: Vec<Passage>,
    /// How long the step takes in a lecture, if its notes say so.
    pub time: Option<Micros>,
}

/// What the learner does in a step.
#[derive(Clone, Debug)]
pub enum Part {
    /// The learner only reads the text.
    Read,
    /// The learner predicts what will happen.
    Ask(Ask),
    /// The learner must reach a goal.
    Do(Task),
    /// The learner solves the challenge with this name.
    Challenge(Passage),
}

/// A goal to reach.
#[derive(Clone, Debug)]
pub struct Task {
    pub text: Passage,
    /// Conditions that must all hold at the same moment.
    pub goals: Vec<Goal>,
    /// The hints, ordered from vague to explicit.
    pub hints: Vec<Passage>,
    /// The explanation that is shown once the goal is reached.
    pub explanation: Option<Passage>,
    /// A slider for the setting that the task is about.
    pub dial: Option<Dial>,
    /// A script that reaches the goal; empty if it is withheld.
    pub solution: Passage,
    /// What takes the place of a withheld solution; `None` if the solution is there.
    pub outline: Option<Outline>,
    /// The statements that its text allows.
    pub means: Means,
}

impl Task {
    pub fn assignment<'a>(&'a self, challenge: Option<&'a Challenge>) -> Assignment<'a> {
        Assignment { goals: &self.goals, means: &self.means, solution: &self.solution.text, challenge }
    }
}

/// A challenge with its text.
#[derive(Clone, Debug)]
pub struct Sheet {
    /// The start, goals and limits used for grading.
    pub challenge: Challenge,
    pub prose: Passage,
    pub task: Task,
    /// The speaker's notes.
    pub notes: Vec<Passage>,
}

/// Reads a lesson. It continues after an error, to report all errors at once.
pub fn lesson(id: &str, file: &Arc<str>, text: &str, scripts: &Scripts) -> (Lesson, Vec<Fault>) {
    let (Page { head, intro, sections }, mut faults) = page(file, text);
    let mut head = FrontMatter::new(file, head, &mut faults);
    let (title, question) = (head.text("title"), head.text("question"));
    let minutes = head.number("minutes", 1, 60).unwrap_or(1) as u8;
    let place = head.optional_number("place", 1, 999).unwrap_or_else(|| position_from_name(id));
    let audience = head.audience();
    head.report_unknown_keys(&["title", "minutes", "question", "place", "for"]);
    if let Some(block) = intro.blocks.first() {
        faults.push(
            block.body.fault(format!("`{}` comes before the first step: expected `## …` first", block.word)),
        );
    }
    let mut reader = Reader { scripts, faults };
    let steps: Vec<Step> = sections.iter().map(|section| reader.read_step(section)).collect();
    if steps.is_empty() {
        reader.faults.push(intro.prose.fault("a lesson has at least one step: expected `## …`"));
    }
    for (at, step) in steps.iter().enumerate() {
        if steps[..at].iter().any(|other| other.id == step.id) {
            reader.faults.push(step.title.fault("another step of this lesson has the same title"));
        }
    }
    let lesson = Lesson {
        id: id.into(),
        file: file.clone(),
        title,
        minutes,
        question,
        position: place,
        for_builders: audience.as_deref() == Some("builders"),
        for_beginners: audience.as_deref() == Some("beginners"),
        intro: intro.prose,
        steps,
    };
    (lesson, reader.faults)
}

/// Returns the numeric prefix of a folder name such as `02-leader-election`. Folders without one sort last.
fn position_from_name(id: &str) -> u16 {
    id.split('-').next().and_then(|number| number.parse().ok()).unwrap_or(u16::MAX)
}

/// Reads a challenge. Returns `None` if it has no start or no task.
pub fn challenge(id: &str, file: &Arc<str>, text: &str, scripts: &Scripts) -> (Option<Sheet>, Vec<Fault>) {
    let (Page { head, intro, sections }, mut faults) = page(file, text);
    if let Some(section) = sections.first() {
        faults.push(section.title.fault("a challenge has no steps: expected no `##`"));
    }
    let mut head = FrontMatter::new(file, head, &mut faults);
    let title = head.text("title");
    let level = head.number("level", 1, 5).unwrap_or(1) as u8;
    let par = head.number("par", 1, 1000).unwrap_or(1) as usize;
    let most = head.optional_number("most", 1, 1000).map(|most| most as usize);
    let within = head.duration("within");
    let (only, without) = (head.comma_list("only"), head.comma_list("without").unwrap_or_default());
    head.report_unknown_keys(&["title", "level", "par", "most", "within", "only", "without"]);
    let mut reader = Reader { scripts, faults };
    let step = reader.read_step(&intro);
    let view = step.view;
    // A challenge with only a `view` block begins with the default cluster.
    let start =
        step.show.or_else(|| view.as_ref().map(|_| Passage { text: String::new(), ..intro.prose.clone() }));
    let (Part::Do(task), Some(start)) = (step.part, start) else {
        reader.faults.push(
            intro.prose.fault("a challenge has a `show` with which it begins, and a `do` with its goal"),
        );
        return (None, reader.faults);
    };
    let goals = task.goals.clone();
    let challenge = Challenge {
        id: id.into(),
        title,
        level,
        par,
        most,
        within,
        only,
        without,
        start,
        written_start: None,
        view,
        goals,
    };
    (Some(Sheet { challenge, prose: step.prose, task, notes: step.notes }), reader.faults)
}

/// Parses a goal.
///
/// # Errors
/// If the text is not a condition, or is a condition on the result of a single statement.
pub fn goal(value: Passage) -> Result<Goal, Fault> {
    Goal::try_from(value)
}

/// Reads what follows `dial:`, a setting and its values.
fn read_dial(passage: &Passage) -> Result<Dial, Fault> {
    let mut words = passage.text.split_whitespace().map(String::from);
    let dial = Dial { setting: words.next().unwrap_or_default(), values: words.collect() };
    if dial.values.len() < 2 {
        return Err(
            passage.fault("expected a setting and at least two values, as in `dial: loss 0% 20% 50%`")
        );
    }
    match dial.values.iter().find_map(|value| parse_line(&dial.line(value)).err()) {
        Some(error) => Err(passage.fault(error.message())),
        None => Ok(dial),
    }
}

/// Splits a line of a `do` block into its key, in lower case, and its value. Returns `None` if it has no colon.
pub(super) fn split_key(line: &str) -> Option<(String, &str)> {
    line.split_once(':').map(|(key, value)| (key.trim().to_lowercase(), value))
}

struct Reader<'a> {
    scripts: &'a Scripts,
    faults: Vec<Fault>,
}

impl Reader<'_> {
    fn read_step(&mut self, section: &Section) -> Step {
        let blocks = &section.blocks;
        let show = self.unique_block(blocks, "show").and_then(|block| self.read_script(block));
        let view = self.unique_block(blocks, "view").and_then(|block| self.read_view(block));
        let found = ["ask", "do", "challenge"].map(|word| self.unique_block(blocks, word));
        if found.iter().flatten().count() > 1 {
            self.faults.push(
                section
                    .title
                    .fault("a step has a question, a task or a challenge: expected one of the three"),
            );
        }
        let (reveal, solution) = (self.unique_block(blocks, "reveal"), self.unique_block(blocks, "solution"));
        for (block, with, word) in [(reveal, found[0], "ask"), (solution, found[1], "do")] {
            if let (Some(block), None) = (block, with) {
                self.faults.push(block.body.fault(format!("`{}` without `{word}`", block.word)));
            }
        }
        let part = match found {
            [Some(block), ..] => self.read_question(block, reveal).map(Part::Ask),
            [_, Some(block), _] => self.read_task(block, solution).map(Part::Do),
            [.., Some(block)] => {
                Some(Part::Challenge(Passage { text: block.body.text.trim().into(), ..block.body.clone() }))
            }
            _ => None,
        };
        let notes = blocks.iter().filter(|block| block.word == "notes").map(|block| block.body.clone());
        Step {
            id: section.id.clone(),
            title: section.title.clone(),
            prose: section.prose.clone(),
            show,
            view,
            part: part.unwrap_or(Part::Read),
            notes: notes.collect(),
            time: self.lecture_duration(blocks),
        }
    }

    fn read_view(&mut self, Block { argument, body, .. }: &Block) -> Option<ViewBlock> {
        let view = ViewBlock::try_from(format!("{argument} {}", body.text));
        view.map_err(|expected| self.faults.push(body.fault_above(expected))).ok()
    }

    /// Returns the sum of the durations that the notes give.
    fn lecture_duration(&mut self, blocks: &[Block]) -> Option<Micros> {
        let mut all = None;
        for block in blocks.iter().filter(|block| block.word == "notes" && !block.argument.is_empty()) {
            match duration::parse(&block.argument) {
                Some(time) => all = Some(Micros(all.map_or(0, |all: Micros| all.0) + time)),
                None => self.faults.push(block.body.fault_above(format!(
                    "`notes {}`: expected nothing after `notes`, or the step's duration in class, such as 90s",
                    block.argument
                ))),
            }
        }
        all
    }

    /// Returns the block with this directive, and reports any further one.
    fn unique_block<'b>(&mut self, blocks: &'b [Block], word: &str) -> Option<&'b Block> {
        let mut all = blocks.iter().filter(|block| block.word == word);
        let first = all.next();
        self.faults.extend(all.map(|block| block.body.fault(format!("a second `{word}` in one step"))));
        first
    }

    /// Returns the script in a block, or in the file that the block names.
    fn read_script(&mut self, block: &Block) -> Option<Passage> {
        let body = &block.body;
        if block.argument.is_empty() {
            return Some(body.clone());
        }
        if !body.text.trim().is_empty() {
            self.faults
                .push(body.fault(format!("expected an empty block, because it names {}", block.argument)));
        }
        let path = block.script_path();
        match self.scripts.get(&path) {
            Some(text) => Some(Passage { file: path.into(), line: 1, text: text.clone() }),
            None => {
                self.faults
                    .push(Fault { line: body.line - 1, ..body.fault(format!("there is no script {path}")) });
                None
            }
        }
    }

    fn read_task(&mut self, block: &Block, solution: Option<&Block>) -> Option<Task> {
        let body = &block.body;
        let (mut goals, mut hints, mut then, mut text) = (Vec::new(), Vec::new(), None, Vec::new());
        let (mut dial, mut means) = (None, Means::default());
        let list = |value: &str| value.split(',').map(|words| words.trim().to_owned()).collect();
        for (below, line) in body.text.lines().enumerate() {
            let passage = |text: &str| Passage {
                file: body.file.clone(),
                line: body.line + below,
                text: text.trim().into(),
            };
            match split_key(line).as_ref().map(|(key, value)| (key.as_str(), *value)) {
                Some(("goal", value)) => {
                    goals.extend(goal(passage(value)).map_err(|fault| self.faults.push(fault)));
                }
                Some(("hint", value)) => hints.push(passage(value)),
                Some(("then", value)) => then = Some(passage(value)),
                Some(("dial", value)) => {
                    dial = read_dial(&passage(value)).map_err(|fault| self.faults.push(fault)).ok()
                }
                // With a capital letter, these words begin a sentence of the text.
                Some(("only", value)) if line.starts_with("only") => means.only = list(value),
                Some(("without", value)) if line.starts_with("without") => means.without = list(value),
                _ => text.push(line),
            }
        }
        if goals.is_empty() {
            self.faults.push(body.fault("a task has a goal: expected `goal: CONDITION`"));
        }
        let outline =
            self.scripts.get(&outline_path(&body.file)).and_then(|it| serde_json::from_str(it).ok());
        if hints.is_empty() && outline.is_none() {
            self.faults.push(body.fault("a task has a hint: expected `hint: …`"));
        }
        let withheld = outline.is_some().then(|| Passage { text: String::new(), ..body.clone() });
        let Some(solution) = withheld.or_else(|| self.read_script(solution?)) else {
            self.faults.push(body.fault("a task has a solution: expected a block ```solution"));
            return None;
        };
        let text = Passage { text: text.join("\n").trim().into(), ..body.clone() };
        Some(Task { text, goals, hints, explanation: then, dial, solution, outline, means })
    }

    fn read_question(&mut self, block: &Block, reveal: Option<&Block>) -> Option<Ask> {
        let Some(reveal) = reveal.and_then(|block| self.read_script(block)) else {
            self.faults.push(
                block.body.fault("the run answers: expected a block ```reveal with the script that does"),
            );
            return None;
        };
        Some(ask::read(&block.body, reveal, &mut self.faults))
    }
}
