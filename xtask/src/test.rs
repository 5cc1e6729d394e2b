//! Runs all tests in sections, continuing after a failed one.

use std::env;
use std::fs;
use std::process::Command;
use std::time::Instant;

use crate::Outcome;
use crate::browser;
use crate::command::{BackgroundJob, cargo, command, root, run, run_in_background};
use crate::installed;
use crate::page;
use crate::tools;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Browser {
    Needed,
    Skipped,
}

/// The seeds for `raftarium fuzz` in every test run.
const FUZZ_SEEDS: &str = "0..2000";

const BROWSER_SECTIONS: [&str; 2] = [
    "the WebAssembly build's tests (tests/web.rs)",
    "the journeys over the page, its looks and axe (tests/journeys)",
];

pub fn run_all(browser: Browser) -> Outcome {
    let mut sections = Sections::default();
    match browser {
        Browser::Skipped => {
            test_scripts(&mut sections);
            unit_tests(&mut sections);
            BROWSER_SECTIONS.iter().for_each(|what| println!("\n== Skipped: {what}"));
        }
        Browser::Needed => {
            let found = browser::Browser::find_for_tests().map_err(|why| {
                let [tests, journeys] = BROWSER_SECTIONS;
                format!("{why}. `--no-browser` tests without it and skips {tests} and {journeys}")
            })?;
            tools::add_target()?;
            let is_optimized = tools::add_wasm_opt()?.is_some();
            // The linker and wasm-opt use one core, so tests can run meanwhile.
            let page = start_release_build();
            test_scripts(&mut sections);
            sections.run_section("Chromium: the WebAssembly build", || run(&mut web_tests(&found)?));
            // Run the unit tests last, when the page build no longer occupies a CPU core.
            unit_tests(&mut sections);
            sections.run_section("The release page, built in the background", || page?.wait());
            // A browser is idle much of the time, so run two in parallel.
            let beside = start_parallel_tests(&found);
            sections
                .run_section("Chromium: journeys on the release page", || test_release(&found, is_optimized));
            sections.run_section("Beside them: the same in Firefox, then axe in Chromium", || beside?.wait());
            sections.run_section("Installed from the packed crate, and from a git URL", || {
                installed::test(&found, RELEASE_FOLDER)
            });
        }
    }
    sections.print_summary()
}

fn test_scripts(sections: &mut Sections) {
    // Build the command line first, because the page build needs it too. Leave out the UI, which is slowest to compile.
    sections.run_section("Native: scripts, properties, the command line", || {
        run(&mut cargo(&["test", "--locked", "--bins", "--test", "*"]))?;
        run(&mut cargo(&["test", "--locked", "--doc"]))
    });
    sections.run_section("Native: random worlds", || {
        run(&mut cargo(&["run", "--locked", "--", "fuzz", "--seeds", FUZZ_SEEDS]))
    });
}

fn unit_tests(sections: &mut Sections) {
    sections.run_section("xtask", || {
        let packages = ["--package", "xtask", "--package", "page", "--package", "split"];
        run(cargo(&["test", "--locked"]).args(packages))
    });
    sections.run_section("Native: core, store, simulator, script, the interface's logic", || {
        run(unoptimised(&mut cargo(&["test", "--locked", "--features", "app", "--lib"])))
    });
}

/// Turns off optimisation for our crate, which then compiles five times as fast.
fn unoptimised(cargo: &mut Command) -> &mut Command {
    cargo.args(["opt-level=0", "debug=0"].map(|set| format!("--config=profile.test.package.raftarium.{set}")))
}

/// The folder of the page that the journeys test.
const RELEASE_FOLDER: &str = "target/given";

/// Deletes the previous page, and starts the release build in the background.
fn start_release_build() -> Outcome<BackgroundJob> {
    let _ = fs::remove_dir_all(root().join(RELEASE_FOLDER));
    let this = env::current_exe().map_err(|error| format!("where xtask is: {error}"))?;
    let mut build = command(&this.to_string_lossy());
    build.args(["build", "--release", "--dist", RELEASE_FOLDER]);
    run_in_background(vec![build], "target/given.log")
}

/// Runs the journeys on the release page, with its security policy, parts and service worker.
fn test_release(browser: &browser::Browser, is_optimized: bool) -> Outcome {
    let mut journeys = journeys(browser, RELEASE_FOLDER)?;
    journeys.args(AXE_IN_BACKGROUND.iter().flat_map(|journey| ["--skip", journey]));
    match tools::install_axe()? {
        Some(axe) => drop(journeys.env("RAFTARIUM_AXE", axe)),
        None => {
            println!("\nxtask: Skipped: axe, which npm would fetch, and there is no npm on the path");
            journeys.args(["--skip", AXE]);
        }
    }
    if !is_optimized {
        println!("xtask: Skipped: the size limits, which need wasm-opt");
        journeys.args(["--skip", "bytes"]);
    }
    run(&mut in_one_browser(&journeys))
}

/// The accessibility journeys. Some run after Firefox, so that both browsers finish at about the same time.
const AXE: &str = "axe::";
const AXE_IN_BACKGROUND: [&str; 2] = ["axe::the_desktop_layout", "axe::the_presenter_view"];

/// Starts the tests that run in parallel with the Chromium journeys.
fn start_parallel_tests(browser: &browser::Browser) -> Outcome<BackgroundJob> {
    let mut commands = Vec::new();
    match browser::has_firefox() {
        true => commands.push(firefox_command()?),
        false => println!("\n== Skipped: the journeys in Firefox, which is not on the path"),
    }
    if let Some(axe) = tools::install_axe()? {
        let mut journeys = journeys(browser, RELEASE_FOLDER)?;
        journeys.args(AXE_IN_BACKGROUND).env("RAFTARIUM_AXE", axe);
        commands.push(in_one_browser(&journeys));
    }
    run_in_background(commands, "target/beside.log")
}

/// Journeys that need Chromium's DevTools (axe, screen sizes, touch, dragging, throttling) or only count bytes.
const NOT_IN_FIREFOX: [&str; 7] =
    [AXE, "screens::", "touch::", "gestures::touch_", "gestures::mouse_", "slow", "bytes"];

/// Creates the command that runs the journeys in Firefox.
fn firefox_command() -> Outcome<Command> {
    let mut journeys = journeys_command(RELEASE_FOLDER);
    journeys.args(NOT_IN_FIREFOX.iter().flat_map(|journey| ["--skip", journey]));
    journeys.env("GECKODRIVER", tools::install_geckodriver()?);
    Ok(in_one_browser(&journeys))
}

/// Makes the journeys share one browser, because starting it takes longer than most of them.
fn in_one_browser(journeys: &Command) -> Command {
    let mut one =
        cargo(&["run", "--locked", "--quiet", "--package", "journeys", "--bin", "in-one-browser", "--"]);
    one.arg(journeys.get_program()).args(journeys.get_args());
    one.envs(journeys.get_envs().filter_map(|(name, value)| Some((name, value?))));
    one
}

/// Runs all journeys that work in Firefox.
pub fn all_in_firefox() -> Outcome {
    page::build_release_into(&root().join(RELEASE_FOLDER))?;
    run(&mut firefox_command()?)
}

/// Tests installing the command line, with the last release page.
pub fn test_installation() -> Outcome {
    if !root().join(RELEASE_FOLDER).join("index.html").is_file() {
        page::build_release_into(&root().join(RELEASE_FOLDER))?;
    }
    installed::test(&browser::Browser::find_for_tests()?, RELEASE_FOLDER)
}

/// Checks that Trunk can build the page from `Trunk.toml`.
pub fn test_trunk_build() -> Outcome {
    tools::set_up()?;
    let mut trunk = command("trunk");
    trunk.env("TRUNK_SKIP_VERSION_CHECK", "true").env_remove("NO_COLOR"); // trunk 0.21 refuses NO_COLOR=1
    run(trunk.args(["build", "--dist", "target/trunk"]))?;
    let browser = browser::Browser::find_for_tests()?;
    run(journeys(&browser, "target/trunk")?.arg("the_remaining_code_loads_when_idle"))
}

/// Compares screenshots with those in `tests/screens`, or updates them.
pub fn compare_screenshots(update: bool) -> Outcome {
    let browser = browser::Browser::find_for_tests()?;
    page::build_for_journeys(&root().join("target/journeys"))?;
    let mut journeys = journeys(&browser, "target/journeys")?;
    if update {
        journeys.env("RAFTARIUM_UPDATE_SCREENS", "1");
    }
    run(journeys.arg("screens::"))
}

/// Takes the README's pictures.
pub fn take_readme_pictures() -> Outcome {
    let browser = browser::Browser::find()?;
    let folder = root().join("target/journeys");
    page::build_for_journeys(&folder)?;
    let mut pictures = cargo(&["run", "--locked", "--package", "journeys", "--bin", "pictures"]);
    browser.configure(pictures.env("RAFTARIUM_PAGE", folder))?;
    run(&mut pictures)
}

/// Creates the command for the browser tests. It omits `--quiet`, which the runner rejects.
fn web_tests(browser: &browser::Browser) -> Outcome<Command> {
    let mut cargo = cargo(&["test", "--locked", "--target", "wasm32-unknown-unknown"]);
    cargo.args(["--no-default-features", "--features", "app", "--test", "web"]);
    unoptimised(&mut cargo).env("WASM_BINDGEN_TEST_TIMEOUT", "300"); // seconds; the default of 20 is too short on a busy machine
    browser.configure(&mut cargo).map(|()| cargo)
}

/// Creates the command for the journeys. They run in sequence, because parallel browsers cause timeouts.
fn journeys_command(page: &str) -> Command {
    let mut cargo = cargo(&["test", "--locked", "--package", "journeys", "--", "--test-threads", "1"]);
    cargo.env("RAFTARIUM_PAGE", root().join(page));
    cargo
}

fn journeys(browser: &browser::Browser, page: &str) -> Outcome<Command> {
    let mut journeys = journeys_command(page);
    browser.configure(&mut journeys).map(|()| journeys)
}

/// The sections run so far, and their failures.
#[derive(Default)]
struct Sections {
    passed: usize,
    times: Vec<String>,
    failed: Vec<String>,
}

impl Sections {
    fn run_section(&mut self, title: &str, section: impl FnOnce() -> Outcome) {
        println!("\n== {title}");
        let start = Instant::now();
        let outcome = section();
        self.times.push(format!("{:5} s  {title}", start.elapsed().as_secs()));
        match outcome {
            Ok(()) => self.passed += 1,
            Err(why) => {
                eprintln!("xtask: {why}");
                self.failed.push(format!("{title}: {why}"));
            }
        }
    }

    fn print_summary(self) -> Outcome {
        println!("\n== All sections\n{}", self.times.join("\n"));
        println!("sections: {} passed, {} failed", self.passed, self.failed.len());
        match self.failed.is_empty() {
            true => Ok(()),
            false => Err(self.failed.join("\n       ")),
        }
    }
}
