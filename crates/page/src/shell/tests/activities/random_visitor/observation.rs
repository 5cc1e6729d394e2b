//! What the visitor can see of the page between two steps.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use super::super::describe;
use super::super::tab::Tab;
use crate::features::commands::console::issued::{Listing, Source};
use crate::features::commands::console::line::{CommandReply, LineContent};
use crate::features::commands::console::output::Output;
use crate::features::commands::queue::state::Queue;
use crate::features::commands::transcript::state::ItemKey;
use crate::features::lessons::place::SolutionState;
use crate::features::lessons::state::LoadState;
use crate::features::{lessons, story};
use crate::lesson::data::Part;
use crate::lesson::{Challenge, Means};
use crate::model::activity::{Activity as PageActivity, Role};
use crate::model::layout::{Overlay, SurfaceKind};
use crate::model::run::Run as PageRun;
use crate::raft::Time;
use crate::recording::link::locks::Locks;
use crate::recording::{CommandLine, Frame, Moment, Player, Recording, Timed};
use crate::shell::model::Model;
use crate::shell::tests::find_reply;
use crate::sim::statement::Statement;
use crate::timeline::job::Job as PageJob;
use crate::words::language::phrase;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Activity {
    /// A lesson or real servers that aren't there yet.
    Loading,
    FreePlay,
    Script,
    Story,
    Lesson,
    /// A lesson's task, or a challenge.
    Task,
    Live,
    Puzzle,
    Practice,
}

impl Activity {
    pub const ALL: [Activity; 9] = {
        use Activity::*;
        [Loading, FreePlay, Script, Story, Lesson, Task, Live, Puzzle, Practice]
    };

    fn of(model: &Model) -> Activity {
        let (run, role) = match model.activity() {
            PageActivity::Run(run, role) => (run, role),
            PageActivity::Loading(_) | PageActivity::Connecting => return Activity::Loading,
            PageActivity::Puzzle(_) | PageActivity::Rule(_) => return Activity::Puzzle,
            PageActivity::Practice(_) => return Activity::Practice,
        };
        match role {
            Role::Live => Activity::Live,
            Role::Lesson(lesson) if lesson.is_staged() && lesson.task().is_some() => Activity::Task,
            Role::Lesson(_) => Activity::Lesson,
            Role::FreePlay | Role::Story(_) if run.script.is_some() => Activity::Script,
            Role::FreePlay => Activity::FreePlay,
            Role::Story(_) => Activity::Story,
        }
    }

    fn shows_run(self) -> bool {
        !matches!(self, Activity::Loading | Activity::Puzzle | Activity::Practice)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Surface {
    Page,
    Presenter,
    Embed,
}

/// One opening of an activity, and in a lesson one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    pub id: u64,
    pub step: usize,
}

/// Work that goes on over several frames.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    Seek,
    Skip,
    Script,
    FindStop,
    Compare,
}

impl Job {
    fn of(run: &PageRun) -> Option<Job> {
        run.timeline.job().map(|job| match job {
            PageJob::Seek(_) | PageJob::Line { .. } => Job::Seek,
            PageJob::Skip(_) => Job::Skip,
            PageJob::FindStop(_) => Job::FindStop,
            PageJob::Compare => Job::Compare,
            PageJob::Script { .. } => Job::Script,
        })
    }
}

/// Why the page says that it hasn't done something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refuser {
    Lock,
    Task,
    /// Real servers, or an activity that is still loading.
    Activity,
    /// The cluster or the parser.
    Other,
}

/// Where the page shows a [`Status`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spot {
    /// The line of *Commands* with this number.
    Line(usize),
    UnderField,
    Notice,
}

/// A refusal or a notice.
#[derive(Clone, Debug)]
pub struct Status {
    pub spot: Spot,
    pub text: String,
    /// `None` for a notice or a remark that refuses nothing.
    pub refuser: Option<Refuser>,
}

impl Status {
    fn new(spot: Spot, text: &str, is_refusal: bool) -> Status {
        let of_activity = [
            phrase!("live.real_servers_arent").text(),
            phrase!("live.real_cluster").text(),
            phrase!("lesson.awaited").text(),
        ];
        let refuser = if text.contains("Locked by this assignment") {
            Some(Refuser::Lock)
        } else if text.contains(phrase!("task.forbidden").text()) {
            Some(Refuser::Task)
        } else if of_activity.iter().any(|refusal| text.contains(refusal)) {
            Some(Refuser::Activity)
        } else {
            is_refusal.then_some(Refuser::Other)
        };
        Status { spot, text: text.into(), refuser }
    }

    pub fn is_in_transcript(&self) -> bool {
        matches!(self.spot, Spot::Line(_))
    }

    fn list(model: &Model) -> Vec<Status> {
        let mut all = Vec::new();
        let run = model.activity().run();
        let listing = run.map(PageRun::listing);
        for listed in Vec::from_iter(listing.iter().flat_map(|listing| listing.list())).iter().rev() {
            if let (ItemKey::Printed(id), Some((text, is_error))) = (listed.key, find_reply(&listed.source))
                && !matches!(listed.source, Source::Output(LineContent::Help(_)))
            {
                // Trouble with the storage looks like a refusal, but the command has run.
                all.push(Status::new(
                    Spot::Line(id),
                    text,
                    is_error && model.run().save_error.as_ref() != Some(text),
                ));
            }
        }
        all.extend(
            model.place.screen.notice.iter().map(|notice| Status::new(Spot::Notice, &notice.text, false)),
        );
        all.extend(
            run.and_then(|run| run.commands.mistake())
                .map(|mistake| Status::new(Spot::UnderField, &mistake.reason, true)),
        );
        all
    }
}

/// What one branch of a run holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    pub recording: Recording,
    pub queue: Vec<Statement>,
    /// The commands that *Commands* lists.
    pub transcript: Vec<String>,
    /// The part of `transcript` that has left statements in the recording. It lacks captions, which a reopened run shows
    /// only in the guide.
    pub recorded_commands: Vec<String>,
    /// Who made each waiting command, how it was spelt, and when.
    pub waiting_lines: Vec<(CommandLine, Time)>,
}

impl Branch {
    fn new(model: &Model, recording: &Recording, queue: &Queue, output: &Output) -> Branch {
        let mut transcript = Vec::new();
        let mut recorded_commands = Vec::new();
        for listed in
            (Listing { recording, output, ..model.run().listing() }).list().filter(|it| !it.is_undone)
        {
            let is_about_page = matches!(listed.source, Source::Unrecorded(it) if it.is_for_page || matches!(it.reply, CommandReply::Mistake(..)));
            let text = listed.text().or(listed.statement().map(Statement::to_string));
            let is_caption = matches!(listed.statement(), Some(Statement::Note(_)));
            recorded_commands.extend(
                text.clone().filter(|_| !is_caption && !matches!(listed.source, Source::Unrecorded(_))),
            );
            transcript.extend(text.filter(|_| !is_about_page));
        }
        transcript.reverse();
        recorded_commands.reverse();
        let waiting_lines = queue.commands().map(|it| (it.line.clone(), it.entered_at)).collect();
        Branch {
            recording: recording.clone(),
            queue: queue.statements().cloned().collect(),
            transcript,
            recorded_commands,
            waiting_lines,
        }
    }

    pub fn recorded(&self) -> Vec<Statement> {
        self.recording.acts.iter().map(|act| act.statement.clone()).collect()
    }
}

/// Leaves out what real servers did after a branch's end. The page reads that ahead, but it isn't part of the branch yet.
fn drop_read_ahead(recording: &Recording, end: Time) -> Recording {
    let mut recording = recording.clone();
    let is_ahead = |act: &&Timed| act.at > end && matches!(act.statement, Statement::Real(_));
    let ahead = recording.acts.iter().rev().take_while(is_ahead).count();
    recording.acts.truncate(recording.acts.len() - ahead);
    recording
}

/// The run on screen.
#[derive(Clone)]
pub struct Run {
    pub branch: Branch,
    pub branch_id: u32,
    /// The branches that aren't open, by id.
    pub other_branches: BTreeMap<u32, Branch>,
    /// The statements that are on their way to real servers.
    pub sent: Vec<Statement>,
    /// The moment of `frame`.
    pub moment: Moment,
    pub frame: Rc<Frame>,
    /// The number of commands that *Commands* shows as waiting.
    pub shown_as_waiting: usize,
}

impl Run {
    fn of(model: &Model) -> Run {
        let mut other_branches = BTreeMap::new();
        for branch in model.run().branches.all.iter().filter(|branch| branch.id != model.run().branches.open)
        {
            let recording = drop_read_ahead(&branch.run, branch.latest);
            other_branches.insert(branch.id, Branch::new(model, &recording, &branch.queue, &branch.console));
        }
        let outbox = model.services.live.as_ref().map(|live| live.outbox().clone()).unwrap_or_default();
        Run {
            branch: Branch::new(
                model,
                &drop_read_ahead(model.run().timeline.player().recording(), model.run().timeline.latest()),
                model.run().commands.queue(),
                model.run().commands.output(),
            ),
            branch_id: model.run().branches.open,
            shown_as_waiting: model
                .run()
                .commands
                .transcript()
                .items
                .iter()
                .filter(|it| matches!(it.key, ItemKey::Waiting(_)) && it.answer().is_some())
                .count(),
            other_branches,
            sent: outbox.sent.into_iter().chain(outbox.queue).collect(),
            moment: model.run().timeline.player().moment(),
            frame: model.run().timeline.frame().clone(),
        }
    }

    /// Plays the recording up to the playhead, in a new player.
    pub fn replay(&self) -> Result<Player, String> {
        let mut player =
            Player::open(self.branch.recording.clone()).map_err(|refused| refused.to_string())?;
        player.go_to(self.moment);
        Ok(player)
    }
}

/// What the author of the open task has ruled out.
#[derive(Clone)]
pub struct Task {
    pub means: Means,
    pub challenge: Option<Challenge>,
    pub is_solved: bool,
    pub hints_shown: usize,
    pub shows_solution: bool,
}

impl Task {
    fn of(model: &Model) -> Option<Task> {
        let lesson = model.page().lesson()?;
        Some(Task {
            means: lesson.task().filter(|_| lesson.is_staged())?.means.clone(),
            challenge: lesson.sheet().map(|sheet| sheet.challenge.clone()),
            is_solved: lesson.at().reached.is_some(),
            hints_shown: lesson.at().hints,
            shows_solution: lesson.at().solution != SolutionState::Closed,
        })
    }
}

/// The close-up that a lesson's question offers.
#[derive(Clone)]
pub struct CloseUp {
    /// The address of the question's step.
    pub address: String,
    pub is_in_review: bool,
    pub server: String,
    /// The positions of the words in the step's text and question that name the close-up's server.
    pub mentions: Vec<usize>,
}

impl CloseUp {
    fn of(model: &Model) -> Option<CloseUp> {
        let lesson = model.page().lesson()?;
        let step = lesson.step()?;
        let Part::Ask(ask) = &step.part else { return None };
        let server = lesson.offered_close_up()?.to_string();
        let text = format!("{} {}", step.html, ask.html);
        let words = text.split(|letter: char| !letter.is_alphanumeric()).enumerate();
        let mentions = words.filter(|(_, word)| *word == server).map(|(position, _)| position).collect();
        Some(CloseUp {
            address: lesson.link().fragment(),
            is_in_review: lesson.is_review(),
            server,
            mentions,
        })
    }
}

#[derive(Clone)]
pub struct Observation {
    pub place: Place,
    pub activity: Activity,
    pub surface: Surface,
    pub locks: Locks,
    pub task: Option<Task>,
    pub close_up: Option<CloseUp>,
    /// `None` in an activity that shows no run.
    pub run: Option<Run>,
    pub now: Time,
    pub is_playing: bool,
    /// Whether *Next* is still playing towards its stop.
    pub is_between_stops: bool,
    pub job: Option<Job>,
    /// The text in the command field.
    pub field: String,
    pub runs_lines_exactly: bool,
    pub statuses: Vec<Status>,
    /// Whether a dialog, a comparison or a blank screen covers the page.
    pub is_covered: bool,
    /// Whether a dialog is open. A comparison is none.
    pub has_dialog: bool,
    pub is_in_lecture: bool,
    /// Whether the visitor is grouping servers for a partition, which brings up the ring meanwhile.
    pub is_grouping: bool,
    /// Whether a round of *Be a server* is open without its cases.
    pub lacks_cases: bool,
    /// The texts of the runs in the browser's storage.
    pub stored_runs: Vec<String>,
    /// Whether the page says that something isn't saved, and warns before it closes.
    pub has_unsaved_work: bool,
    /// What Back and a reload must restore.
    pub description: String,
}

impl Observation {
    pub fn of(tab: &Tab) -> Observation {
        let model = &tab.model;
        let activity = Activity::of(model);
        let run = model.activity().run();
        let layout = model.page().layout();
        Observation {
            place: Place {
                id: model.visit.place().0,
                step: model.page().lesson().map_or(0, |lesson| lesson.at().step),
            },
            activity,
            surface: match layout.surface {
                SurfaceKind::Page => Surface::Page,
                SurfaceKind::Presenting => Surface::Presenter,
                SurfaceKind::Embedded => Surface::Embed,
            },
            locks: model.visitor.locks,
            task: Task::of(model),
            close_up: CloseUp::of(model),
            run: activity.shows_run().then(|| Run::of(model)),
            now: run.map_or(Time(0), |run| run.timeline.now()),
            is_playing: model.page().is_playing(),
            is_between_stops: run
                .is_some_and(|run| story::is_under_way(run) || lessons::show::is_under_way(run)),
            job: run.and_then(Job::of),
            field: model.place.screen.field.input.clone(),
            runs_lines_exactly: model.visitor.runs_lines_exactly,
            statuses: Status::list(model),
            is_covered: layout.overlay.is_some() || model.place.screen.is_blank,
            has_dialog: layout.overlay.is_some_and(|overlay| overlay != Overlay::Comparison),
            is_in_lecture: model.place.lecture.is_on(),
            is_grouping: model.place.screen.parting,
            lacks_cases: model.page().practice().is_some()
                && !matches!(model.visitor.course.bank(), LoadState::Here(_)),
            stored_runs: tab.storage.runs().into_values().collect(),
            has_unsaved_work: model.page().has_unsaved_work(),
            description: describe(model),
        }
    }
}

impl fmt::Display for Observation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:?} at {:?}, job {:?}, field {:?}", self.activity, self.place, self.job, self.field)?;
        writeln!(f, "says {:?}", Vec::from_iter(self.statuses.iter().map(|it| &it.text)))?;
        f.write_str(&self.description)
    }
}
