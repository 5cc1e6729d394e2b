//! Serves the page, and rebuilds it whenever a source file changes.

use std::net::TcpListener;
use std::path::Path;
use std::sync::mpsc::{self, Receiver};
use std::thread;

use crate::Outcome;
use crate::changes::Watcher;
use crate::children::Children;
use crate::make::{build_page, render_lessons, write_page};
use crate::programs::{Program, read_sources};
use crate::rebuild::{Rebuild, decide};
use crate::settings::Settings;
use crate::site;

/// Builds and serves the page, and rebuilds it on every change until interrupted.
pub fn serve(settings: &Settings, to: &Path, port: u16, open: bool) -> Outcome {
    let children = Children::default();
    children.kill_on_signal()?;
    let listener = TcpListener::bind(("127.0.0.1", port))
        .map_err(|error| format!("port {port} can't be used ({error}); choose another with --port N"))?;
    let folder = settings.root.join(to);
    thread::spawn(move || site::serve(listener, move |path| site::read(&folder, path)));
    thread::scope(|scope| {
        let (lessons, requests) = mpsc::channel();
        scope.spawn(|| render_lessons_on_request(settings, to, &children, requests));
        let mut builder = Builder { settings, to, children: &children, programs: None, sources: None };
        let mut watcher = Watcher::new(&settings.watched_paths);
        let mut rebuild = Rebuild::Everything;
        let mut is_shown = false;
        loop {
            match builder.build(rebuild) {
                Ok(()) => {
                    if !is_shown {
                        announce_address(port, open);
                        is_shown = true;
                    }
                    let _ = lessons.send(());
                }
                Err(why) => report_failure(&why),
            }
            let changed = watcher.wait_for_changes();
            rebuild = decide(&changed, &settings.root.join("styles"), builder.sources.as_deref());
        }
    })
}

/// Builds the page again and again.
struct Builder<'a> {
    settings: &'a Settings,
    to: &'a Path,
    children: &'a Children,
    /// The programs of the last successful build, or `None` before the first one.
    programs: Option<Vec<Program>>,
    /// Cargo's list of their sources, or `None` if a build has failed since.
    sources: Option<String>,
}

impl Builder<'_> {
    fn build(&mut self, rebuild: Rebuild) -> Outcome {
        match rebuild {
            Rebuild::Styles => self.write_styles(),
            Rebuild::StylesFirst => {
                let _ = self.write_styles(); // If the error lasts, the whole build reports it.
                self.build_everything()
            }
            Rebuild::Everything => self.build_everything(),
        }
    }

    fn write_styles(&self) -> Outcome {
        let Some(programs) = &self.programs else { return Ok(()) };
        write_page(self.settings, programs, self.to)?;
        println!("page: Updated the styles");
        Ok(())
    }

    fn build_everything(&mut self) -> Outcome {
        self.sources = None;
        let programs = build_page(self.settings, self.to, self.children)?;
        self.sources = read_sources(&programs);
        self.programs = Some(programs);
        Ok(())
    }
}

/// Renders the lessons after each build. That can take a minute, in which a changed stylesheet must not wait.
fn render_lessons_on_request(settings: &Settings, to: &Path, children: &Children, requests: Receiver<()>) {
    while requests.recv().is_ok() {
        requests.try_iter().for_each(drop); // One rendering serves all earlier builds.
        if let Err(why) = render_lessons(settings, to, children) {
            report_failure(&why);
        }
    }
}

fn report_failure(why: &str) {
    eprintln!("\npage: {why}; waiting for a change");
}

/// Prints the address, and opens a browser if asked to.
fn announce_address(port: u16, open: bool) {
    let address = format!("http://127.0.0.1:{port}/");
    println!("\nRaftarium is at {address} (Ctrl-C ends it)\n");
    if open && let Err(error) = open::that_detached(&address) {
        eprintln!("page: no browser could be opened ({error}); open the address by hand");
    }
}
