//! Rebuilds the page whenever a source file changes, and reports each build to `cargo xtask serve`.

use std::path::Path;
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;

use xtask::BuildEvent;

use crate::Outcome;
use crate::changes::Watcher;
use crate::children::Children;
use crate::make::{build_page, render_lessons, write_page};
use crate::programs::{Program, read_sources};
use crate::rebuild::{Rebuild, decide};
use crate::settings::Settings;

/// Builds the page, and rebuilds it on every change, until interrupted or until the standard input closes.
pub fn watch(settings: &Settings, to: &Path) -> Outcome {
    let children = Children::default();
    children.kill_on_signal()?;
    children.kill_when_input_closes();
    thread::scope(|scope| {
        let (lessons, requests) = mpsc::channel();
        scope.spawn(|| render_lessons_on_request(settings, to, &children, requests));
        let mut builder =
            Builder { settings, to, children: &children, lessons, programs: None, sources: None };
        let mut watcher = Watcher::new(&settings.watched_paths);
        let mut rebuild = Rebuild::Everything;
        loop {
            report(BuildEvent::PageStarted);
            match builder.build(rebuild) {
                Ok(()) => report(BuildEvent::PageBuilt),
                Err(why) => report_failure(&why, BuildEvent::PageFailed),
            }
            let changed = watcher.wait_for_changes();
            rebuild = decide(&changed, &settings.root, builder.sources.as_deref());
        }
    })
}

/// Builds the page again and again.
struct Builder<'a> {
    settings: &'a Settings,
    to: &'a Path,
    children: &'a Children,
    /// Asks for the lessons to be rendered.
    lessons: Sender<()>,
    /// The programs of the last successful build, or `None` before the first one.
    programs: Option<Vec<Program>>,
    /// Cargo's list of their sources, or `None` if a build has failed since.
    sources: Option<String>,
}

impl Builder<'_> {
    fn build(&mut self, rebuild: Rebuild) -> Outcome {
        match rebuild {
            Rebuild::Files => self.write_files().inspect(|()| self.request_lessons()),
            Rebuild::FilesFirst => {
                let _ = self.write_files(); // If the error lasts, the whole build reports it.
                self.build_everything()
            }
            Rebuild::Everything => self.build_everything(),
        }
    }

    fn request_lessons(&self) {
        let _ = self.lessons.send(());
    }

    fn write_files(&self) -> Outcome {
        let Some(programs) = &self.programs else { return Ok(()) };
        write_page(self.settings, programs, self.to)?;
        println!("page: Updated without compiling");
        Ok(())
    }

    fn build_everything(&mut self) -> Outcome {
        self.sources = None;
        let programs = build_page(self.settings, self.to, self.children, || self.request_lessons())?;
        self.sources = read_sources(&programs);
        self.programs = Some(programs);
        Ok(())
    }
}

/// Renders the lessons beside each build, so that a changed stylesheet or label doesn't wait for them.
fn render_lessons_on_request(settings: &Settings, to: &Path, children: &Children, requests: Receiver<()>) {
    while requests.recv().is_ok() {
        requests.try_iter().for_each(drop); // One rendering serves all earlier builds.
        report(BuildEvent::LessonsStarted);
        match render_lessons(settings, to, children) {
            Ok(()) => report(BuildEvent::LessonsBuilt),
            Err(why) => report_failure(&why, BuildEvent::LessonsFailed),
        }
    }
}

fn report(event: BuildEvent) {
    print!("{}", event.to_line());
}

fn report_failure(why: &str, event: BuildEvent) {
    eprintln!("\npage: {why}\nCorrect the error and save. The build then starts again by itself.");
    report(event);
}
