//! Runs the journeys, the end-to-end tests in `tests/journeys`, on a built page.

use std::path::Path;
use std::process::Command;

use crate::Outcome;
use crate::browser::Browser;
use crate::command::{built_program, command, root, run, wrap};
use crate::{page, tools};

/// The folder of the release page that the journeys test.
pub const RELEASE_FOLDER: &str = "target/given";

/// The accessibility journeys.
pub const AXE: &str = "axe::";
/// The journeys that run a package in a SCORM runtime.
pub const PLATFORM: &str = "platform::";

/// Journeys that need Chromium's DevTools (axe, screen sizes, touch, dragging, throttling, languages) or a SCORM runtime,
/// or only count bytes or words.
const NOT_IN_FIREFOX: [&str; 35] = [
    "handout::once_the_menu",
    "console::a_laptop",
    "double_press::",
    "embed::each_control",
    "tour::",
    "demos::a_playlist_arrives",
    "first_visit::on_a_phone",
    "frame::",
    "history::what_is_drawn",
    "inside::a_projector",
    "phone_lessons::",
    "pictures::librsvg",
    "screen_reader::the_history",
    "story::a_comparison",
    "story::a_press",
    "what_if::",
    "demos::a_story",
    "deployment::",
    "embed::an_embed_of_another",
    "classroom::",
    "languages::no_english",
    "languages::the_browsers",
    "ring::",
    "room::",
    "stage::a_crowded_ring",
    "stage::a_long_verdict",
    AXE,
    PLATFORM,
    "screens::",
    "touch::",
    "gestures::touch_",
    "gestures::mouse_",
    "slow",
    "bytes",
    "stage::no_text",
];

/// The short journeys that always run in Firefox and WebKit too.
pub(crate) const IN_EVERY_BROWSER: [&str; 4] = [
    "free_play::",
    "saved_work::",
    "one_file::a_saved_file_is_the_whole_page",
    "lessons::homework_is_handed_in",
];

/// The journeys of the one file. `cargo xtask test --all` runs them all in Firefox and WebKit.
pub(crate) const ONE_FILE: &str = "one_file::";

/// The further journeys that `cargo xtask test --all` repeats in Firefox: those that depend most on the browser.
pub(crate) const MORE_IN_FIREFOX: [&str; 6] =
    ["release_build::", "embed::", "files::", "notes::", "keyboard::", "gestures::"];

/// Creates the command for the journeys. They run in sequence, because they may share one browser.
fn on_page(page: &str) -> Command {
    let mut cargo = tools::cargo_for_own_tools("test");
    cargo.args(["--test", "journeys", "--", "--test-threads", "1"]).env("RAFTARIUM_PAGE", root().join(page));
    cargo
}

pub fn in_chromium(browser: &Browser, page: &str) -> Outcome<Command> {
    let mut journeys = on_page(page);
    browser.configure(&mut journeys).map(|()| journeys)
}

/// Creates the command for these journeys in Firefox, on the release page; without names, for all that work there.
pub fn in_firefox(names: &[&str]) -> Outcome<Command> {
    let mut journeys = on_page(RELEASE_FOLDER);
    skip(journeys.args(names), &NOT_IN_FIREFOX).env("GECKODRIVER", tools::install_geckodriver()?);
    Ok(in_one_browser(&journeys))
}

/// Creates the command for these journeys in WebKit, on the release page. WebKit has no headless mode, so it
/// gets a virtual display.
pub fn in_webkit(driver: &Path, names: &[&str]) -> Command {
    let mut journeys = on_page(RELEASE_FOLDER);
    skip(journeys.args(names), &["bytes"]).env("WEBKITDRIVER", driver).env("GDK_BACKEND", "x11");
    let mut display = command("xvfb-run");
    display.args(["--auto-servernum", "--server-args=-screen 0 1600x1200x24"]);
    wrap(display, &journeys)
}

/// Leaves out the journeys whose names contain one of these texts.
pub fn skip<'a>(journeys: &'a mut Command, names: &[&str]) -> &'a mut Command {
    journeys.args(names.iter().flat_map(|name| ["--skip", name]))
}

/// Makes the journeys share one browser, because starting it takes longer than most of them.
pub fn in_one_browser(journeys: &Command) -> Command {
    wrap(command(built_program("in-one-browser")), journeys)
}

/// Builds the release page, and runs all journeys that work in Firefox.
pub fn test_in_firefox() -> Outcome {
    page::build_release_into(&root().join(RELEASE_FOLDER))?;
    run(&mut in_firefox(&[])?)
}

/// Compares screenshots with those in `tests/screens`, or updates them.
pub fn compare_screenshots(update: bool) -> Outcome {
    let browser = Browser::find_for_tests()?;
    page::build_for_journeys(&root().join("target/journeys"))?;
    let mut journeys = in_chromium(&browser, "target/journeys")?;
    if update {
        journeys.env("RAFTARIUM_UPDATE_SCREENS", "1");
    }
    run(journeys.arg("screens::"))
}

/// Takes the README's pictures.
pub fn take_readme_pictures() -> Outcome {
    let browser = Browser::find()?;
    let folder = root().join("target/journeys");
    page::build_for_journeys(&folder)?;
    let mut pictures = command(built_program("pictures"));
    browser.configure(pictures.env("RAFTARIUM_PAGE", folder))?;
    run(&mut pictures)
}
