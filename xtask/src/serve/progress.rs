//! Reads the output of the builds, and describes on a waiting page how far they are.

use std::io::{self, BufReader, IsTerminal, Read};
use std::process::Command;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use xtask::BuildEvent;

use crate::Outcome;
use crate::command::{describe_command, keep_colours};
use crate::page::{LESSONS_TIME, first_build_time};
use crate::tally::without_colours;
use crate::tools::Profile;

/// How far the first builds of the page and of the lessons are.
pub(super) struct Progress {
    profile: Profile,
    address: String,
    start: Instant,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    page: Stage,
    lessons: Stage,
    /// Cargo's latest progress bar in the current build, or `None` before the first.
    bar: Option<Bar>,
    /// The current build's other output.
    output: String,
}

#[derive(Default, PartialEq)]
enum Stage {
    #[default]
    Building,
    /// Holds the build's output.
    Failed(String),
    /// This stage is final, so the last good files are served during a rebuild, and after a failed one.
    Built,
}

struct Bar {
    done: u32,
    total: u32,
    /// The crates that are being compiled.
    crates: String,
}

impl Bar {
    /// Parses a line such as `Building [==>   ] 45/120: yew, serde`.
    fn parse(line: &str) -> Option<Bar> {
        let (_, rest) = line.strip_suffix('\r')?.trim().split_once("] ")?;
        let (count, crates) = rest.split_once(": ").unwrap_or((rest, ""));
        let (done, total) = count.trim().split_once('/')?;
        Some(Bar { done: done.parse().ok()?, total: total.parse().ok()?, crates: crates.to_owned() })
    }
}

impl Progress {
    pub(super) fn new(profile: Profile, address: &str) -> Progress {
        Progress { profile, address: address.to_owned(), start: Instant::now(), state: Mutex::default() }
    }

    /// Runs a command that builds the page, and reads its output.
    pub(super) fn run(&self, mut command: Command) -> Outcome {
        self.record(BuildEvent::PageStarted);
        let name = describe_command(&command);
        let failed = |error: io::Error| format!("{name}: {error}");
        let (reader, writer) = io::pipe().map_err(failed)?;
        keep_colours(&mut command);
        command.env("CARGO_TERM_PROGRESS_WHEN", "always").env("CARGO_TERM_PROGRESS_WIDTH", "80");
        command.stdout(writer.try_clone().map_err(failed)?).stderr(writer);
        let mut child = command.spawn().map_err(failed)?;
        drop(command); // It holds the pipe open.
        self.read(reader);
        let status = child.wait().map_err(failed)?;
        if status.success() { Ok(()) } else { Err(format!("`{name}` failed ({status})")) }
    }

    /// Records output, and passes it on to the terminal. A progress bar ends with a carriage return.
    pub(super) fn read(&self, output: impl Read) {
        let mut line = Vec::new();
        for byte in BufReader::new(output).bytes().map_while(Result::ok) {
            line.push(byte);
            if matches!(byte, b'\n' | b'\r') {
                self.read_line(&String::from_utf8_lossy(&line));
                line.clear();
            }
        }
    }

    fn read_line(&self, line: &str) {
        if let Some(event) = BuildEvent::from_line(line) {
            return self.record(event);
        }
        let text = without_colours(line);
        let is_bar = line.ends_with('\r');
        if io::stderr().is_terminal() {
            eprint!("\x1b[K{line}"); // Erases the previous bar.
        } else if !is_bar {
            eprint!("{line}");
        }
        match is_bar {
            true => self.state().bar = Bar::parse(&text),
            false => self.state().output += &text,
        }
    }

    /// Reports an error that has ended all building.
    pub(super) fn fail(&self, why: &str) {
        self.read(why.as_bytes());
        self.record(BuildEvent::PageFailed);
    }

    fn record(&self, event: BuildEvent) {
        let state = &mut *self.state();
        let output = std::mem::take(&mut state.output);
        state.bar = None;
        if matches!(event, BuildEvent::PageBuilt) && state.page != Stage::Built {
            println!("\nRaftarium is at {} (Ctrl-C ends it)\n", self.address);
        }
        let (stage, next) = match event {
            BuildEvent::PageStarted => (&mut state.page, Stage::Building),
            BuildEvent::PageBuilt => (&mut state.page, Stage::Built),
            BuildEvent::PageFailed => (&mut state.page, Stage::Failed(output)),
            BuildEvent::LessonsStarted => (&mut state.lessons, Stage::Building),
            BuildEvent::LessonsBuilt => (&mut state.lessons, Stage::Built),
            BuildEvent::LessonsFailed => (&mut state.lessons, Stage::Failed(output)),
        };
        if *stage != Stage::Built {
            *stage = next;
        }
    }

    /// Returns the page to show instead of a file of the site, or `None` once that file has been built.
    pub(super) fn waiting_page(&self, path: &str) -> Option<String> {
        let state = self.state();
        // A release makes its offline copy when it starts, and that copy includes the lessons.
        let needs_lessons = path.starts_with("lessons/") || self.profile == Profile::Release;
        let (stage, title, duration) = match state.page == Stage::Built && needs_lessons {
            true => (&state.lessons, "Rendering the lessons", LESSONS_TIME),
            false => (&state.page, "Building Raftarium", first_build_time(self.profile)),
        };
        let status = match (stage, &state.bar) {
            (Stage::Built, _) => return None,
            (Stage::Failed(output), _) => format!("<pre id=\"error\">{}</pre>", escape(output)),
            (Stage::Building, Some(Bar { done, total, crates })) => format!(
                "<label><progress value=\"{done}\" max=\"{total}\"></progress>\
                 {done} of {total} parts are compiled; the last ones take longest. <code>Compiling {}</code></label>",
                escape(crates)
            ),
            (Stage::Building, None) => format!(
                "<label><progress></progress>Working… <code>{}</code></label>",
                escape(state.output.lines().last().unwrap_or_default())
            ),
        };
        let title = if *stage == Stage::Building { title.to_owned() } else { format!("{title} failed") };
        let seconds = self.start.elapsed().as_secs();
        let page = include_str!("waiting.html").replace("{title}", &title).replace("{duration}", duration);
        let page = page.replace("{elapsed}", &format!("{}:{:02}", seconds / 60, seconds % 60));
        Some(page.replace("{status}", &status))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
