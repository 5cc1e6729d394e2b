//! Runs the tiers of `cargo xtask test` in sections, continuing after a failed one.

use std::fs;
use std::process::Command;
use std::time::Instant;

use crate::Outcome;
use crate::browser::{self, Browser};
use crate::command::{BackgroundJob, built_program, cargo, command, find, root, run, run_in_background};
use crate::journeys::{self, AXE, RELEASE_FOLDER};
use crate::{installed, npm, page, tools};

/// The seeds for `raftarium fuzz` in every test run.
const FUZZ_SEEDS: &str = "0..20";

/// The journeys that a second Chromium runs after Firefox, with axe's, so that both finish at about the same time.
const IN_BACKGROUND: [&str; 5] = ["classroom::", "deployment::", "hostile::", "screens::", "stage::"];

/// The tiers to run.
#[derive(Debug, PartialEq, Eq)]
pub struct Tiers {
    native: bool,
    browser: bool,
    trunk: bool,
    installations: bool,
}

impl Tiers {
    pub fn parse(flags: &[&str]) -> Outcome<Tiers> {
        let has = |flag| flags.contains(&flag);
        let (installations, native) = (has("--all"), !has("--no-native"));
        let trunk = installations || has("--trunk");
        let browser = trunk || has("--browser");
        let is_known =
            |flag: &&str| ["--browser", "--no-browser", "--trunk", "--all", "--no-native"].contains(flag);
        if !flags.iter().all(is_known) || !(native || browser) || browser && has("--no-browser") {
            let flags = flags.join(" ");
            return Err(format!(
                "test takes --browser, --trunk or --all, and with these --no-native; not `{flags}`"
            ));
        }
        Ok(Tiers { native, browser, trunk, installations })
    }

    /// Names the tiers that don't run, each with the command that runs it.
    fn left_out(&self) -> Vec<&'static str> {
        let tiers = [
            (self.native, "the native tests: `cargo xtask test`"),
            (
                self.browser,
                "the WebAssembly tests, the npm package, the journeys and the page builder's tests: `cargo xtask test --browser`",
            ),
            (self.trunk, "building with Trunk: `cargo xtask test --trunk`"),
            (self.installations, "installing with cargo, and a rehearsed release: `cargo xtask test --all`"),
            (false, "the random runs and searches at their full size: `cargo xtask long-runs`"),
            (
                false,
                "installing from a git URL: `cargo xtask installed`; all journeys in Firefox: `cargo xtask firefox`",
            ),
            (false, "format, Clippy, the documentation and the tests of earlier releases: `.ci/run`"),
        ];
        tiers.into_iter().filter(|(runs, _)| !runs).map(|(_, what)| what).collect()
    }
}

pub fn run_tiers(tiers: &Tiers) -> Outcome {
    let browser = tiers.browser.then(Browser::find_for_tests).transpose();
    let browser = browser.map_err(|why| format!("{why}. Plain `cargo xtask test` needs no browser"))?;
    let mut sections = Sections { left_out: tiers.left_out(), ..Sections::default() };
    if tiers.native {
        test_natively(&mut sections);
    }
    if let Some(browser) = &browser {
        test_in_browsers(&mut sections, browser, tiers)?;
    }
    sections.print_summary()
}

fn test_natively(sections: &mut Sections) {
    sections.run_section("Compiling the library and its integration tests", || {
        run(&mut cargo(&["test", "--locked", "--bins", "--examples", "--test", "*", "--no-run"]))
    });
    // Real servers mostly wait, and compiling the unit tests leaves a core idle for a while. So all three run at once.
    let servers =
        run_in_background(vec![cargo(&["test", "--locked", "--test", "servers"])], "target/servers.log");
    let others = integration_commands().and_then(|commands| run_in_background(commands, "target/others.log"));
    sections.run_section("xtask", || run(&mut cargo(&["test", "--locked", "--package", "xtask"])));
    sections.run_section("Unit tests: core, store, simulator, script, the interface's logic", || {
        run(&mut cargo(&["unit", "--locked", "--no-fail-fast"]))
    });
    sections
        .run_section("Beside them: scripts, properties, the command line, random worlds", || others?.wait());
    sections.run_section("Beside them: real servers and the kill tests", || servers?.wait());
}

/// Creates the commands for the integration tests without real servers, the example, the doctests and the fuzzer.
fn integration_commands() -> Outcome<Vec<Command>> {
    let mut tests = cargo(&["test", "--locked", "--no-fail-fast", "--bins", "--examples"]);
    tests.args(other_integration_tests()?.iter().flat_map(|name| ["--test", name]));
    tests.args(["--test", "examples"]); // of the core's crate
    let fuzz = cargo(&["run", "--locked", "--", "fuzz", "--seeds", FUZZ_SEEDS]);
    Ok(vec![tests, cargo(&["test", "--locked", "--doc"]), fuzz])
}

/// Returns the names of the test programs in `tests/`, as cargo finds them, except `servers`.
fn other_integration_tests() -> Outcome<Vec<String>> {
    let entries = fs::read_dir(root().join("tests")).map_err(|error| format!("tests: {error}"))?;
    let paths = entries.flatten().map(|entry| entry.path());
    let programs = paths
        .filter(|path| path.extension().is_some_and(|end| end == "rs") || path.join("main.rs").is_file());
    let names = programs.filter_map(|path| Some(path.file_stem()?.to_string_lossy().into_owned()));
    Ok(names.filter(|name| name != "servers").collect())
}

fn test_in_browsers(sections: &mut Sections, browser: &Browser, tiers: &Tiers) -> Outcome {
    tools::add_target()?;
    let is_optimized = tools::add_wasm_opt()?.is_some();
    sections.run_section("The page builder and the other tools", || {
        tools::build_own_tools()?;
        run(tools::cargo_for_own_tools("test").args(["--lib", "--bins"]))?;
        run(tools::cargo_for_own_tools("test").args(["--test", "journeys", "--no-run"]))
    });
    // The linker and wasm-opt use one core, so other sections run meanwhile.
    let page = start_release_build();
    sections.run_section("Chromium: the WebAssembly build", || run(&mut web_tests(browser)?));
    if tiers.trunk {
        sections.run_section("The page, built by Trunk", || installed::test_trunk(browser));
    }
    if tiers.installations {
        sections.run_section("The library for Rust, in a project of its own", installed::test_library);
    }
    sections.run_section("The release page, built in the background", || page?.wait());
    match find("npm") {
        Some(_) => {
            sections.run_section("The npm package: lints, Node, bundlers, examples", || npm::test(browser))
        }
        None => sections.left_out.push("the npm package, which needs npm on the path"),
    }
    test_journeys(sections, browser, is_optimized)?;
    if tiers.installations {
        sections.run_section("A release, rehearsed: installed from the packed crate", || {
            installed::test_from_crate(browser, RELEASE_FOLDER)
        });
    }
    Ok(())
}

/// Deletes the previous page, and starts the release build in the background.
fn start_release_build() -> Outcome<BackgroundJob> {
    let _ = fs::remove_dir_all(root().join(RELEASE_FOLDER));
    let mut build = command(built_program("xtask"));
    build.arg("build-for-tests");
    run_in_background(vec![build], "target/given.log")
}

/// Runs the journeys on the release page, with its security policy, parts and service worker. A browser is idle much of
/// the time, so two run in parallel.
fn test_journeys(sections: &mut Sections, browser: &Browser, is_optimized: bool) -> Outcome {
    let mut chromium = journeys::in_chromium(browser, RELEASE_FOLDER)?;
    let mut beside = Vec::new();
    match browser::has_firefox() {
        true => beside.push(journeys::in_firefox(&journeys::ALWAYS_IN_FIREFOX)?),
        false => sections.left_out.push("the journeys in Firefox, which is not on the path"),
    }
    match browser::find_webkit_driver() {
        Some(driver) => beside.push(journeys::in_webkit(&driver)),
        None => sections
            .left_out
            .push("free play in WebKit, which needs Debian's webkit2gtk-driver, xvfb and xauth"),
    }
    let mut second = journeys::in_chromium(browser, RELEASE_FOLDER)?;
    match tools::install_axe()? {
        Some(axe) => _ = second.arg(AXE).env("RAFTARIUM_AXE", axe),
        None => sections.left_out.push("axe, which needs npm on the path"),
    }
    beside.push(journeys::in_one_browser(second.args(IN_BACKGROUND)));
    journeys::skip(journeys::skip(&mut chromium, &IN_BACKGROUND), &[AXE]);
    if !is_optimized {
        sections.left_out.push("the size limits, which need wasm-opt");
        journeys::skip(&mut chromium, &["bytes"]);
    }
    let beside = run_in_background(beside, "target/beside.log");
    sections.run_section("Chromium: journeys on the release page", || {
        run(&mut journeys::in_one_browser(&chromium))
    });
    sections.run_section(
        "Beside them: the main ones in Firefox, free play in WebKit, then a second Chromium",
        || beside?.wait(),
    );
    Ok(())
}

/// Tests installing the command line, with the last release page.
pub fn test_installation() -> Outcome {
    let browser = Browser::find_for_tests()?;
    if !root().join(RELEASE_FOLDER).join("index.html").is_file() {
        page::build_release_into(&root().join(RELEASE_FOLDER))?;
    }
    installed::test_library()?;
    installed::test_from_crate(&browser, RELEASE_FOLDER)?;
    installed::test_from_git(&browser, RELEASE_FOLDER)
}

/// Creates the command for the WebAssembly tests. It omits `--quiet`, which the runner rejects.
fn web_tests(browser: &Browser) -> Outcome<Command> {
    let mut cargo = cargo(&["test", "--locked", "--target", "wasm32-unknown-unknown"]);
    cargo.args(["--no-default-features", "--features", "app", "--test", "web"]);
    // Trunk and Clippy use this profile too, so its dependencies are compiled once.
    cargo.args(["--profile", "page"]);
    // The runner of `.cargo/config.toml` would compile its dependencies again.
    let runner = built_program("runner");
    let runner = runner.strip_prefix(root()).unwrap_or(&runner);
    cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner);
    cargo.env("WASM_BINDGEN_TEST_TIMEOUT", "600"); // seconds; it only ends tests that hang
    browser.configure(&mut cargo).map(|()| cargo)
}

/// The sections run so far, and their failures.
#[derive(Default)]
struct Sections {
    passed: usize,
    times: Vec<String>,
    failed: Vec<String>,
    left_out: Vec<&'static str>,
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
        println!("\n== Left out\n{}", self.left_out.join("\n"));
        match self.failed.is_empty() {
            true => Ok(()),
            false => Err(self.failed.join("\n       ")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::output_of;

    #[test]
    fn each_tier_names_the_ones_that_it_leaves_out() {
        let left_out = |flags: &[&str]| Tiers::parse(flags).unwrap().left_out().join("\n");
        assert!(left_out(&[]).contains("test --browser") && left_out(&[]).contains("test --all"));
        assert!(
            !left_out(&["--browser"]).contains("test --browser")
                && left_out(&["--browser"]).contains("--all")
        );
        assert!(!left_out(&["--all"]).contains("xtask test"));
        assert!(!left_out(&["--trunk"]).contains("Trunk") && left_out(&["--trunk"]).contains("--all"));
        assert!(left_out(&["--all", "--no-native"]).contains("native"));
        assert_eq!(Tiers::parse(&["--no-browser"]), Tiers::parse(&[]));
        assert!(Tiers::parse(&["--no-native"]).is_err());
    }

    #[test]
    fn ci_runs_the_test_command_of_the_readme() {
        let lines = |file: &str| -> Vec<String> {
            let text = fs::read_to_string(root().join(file)).unwrap();
            text.lines().filter_map(|line| Some(line.split('#').next()?.trim().to_owned())).collect()
        };
        let command = lines("README.md").into_iter().find(|line| line.starts_with("cargo xtask test"));
        assert!(lines(".ci/run").contains(&command.unwrap()));
    }

    /// Returns a line for each package in the output of `cargo tree`, with its features.
    fn list_packages(arguments: &[&str]) -> String {
        let mut tree = cargo(&["tree", "--locked", "--prefix=none", "--no-dedupe", "--format={p} {f}"]);
        output_of(tree.args(arguments)).unwrap()
    }

    /// If a dev-dependency added a feature to a dependency, the library would be compiled twice after each edit.
    #[test]
    fn tests_and_the_command_line_share_their_dependencies() {
        let (for_program, for_tests) =
            (list_packages(&["--edges=normal"]), list_packages(&["--edges=normal,dev"]));
        let is_shared = |line: &&str| for_tests.lines().any(|other| other.trim() == line.trim());
        assert_eq!(for_program.lines().find(|line| !is_shared(line)), None);
    }

    #[test]
    fn the_feature_app_changes_nothing_below_the_top_crate() {
        let below_the_top = |features: &str| {
            let all = list_packages(&["--edges=normal,build", features]);
            let trees = all.split("\n\n").filter(|tree| tree.starts_with("raftarium-"));
            trees.map(str::to_owned).collect::<Vec<_>>()
        };
        let without_app = below_the_top("--features=default");
        assert_eq!(without_app.len(), 5);
        assert_eq!(without_app, below_the_top("--features=app"));

        // A macro's dependency is also compiled again if the program itself begins to use it.
        let linked = |features| list_packages(&["--edges=normal,no-proc-macro", features]);
        let (before, after, below) =
            (linked("--features=default"), linked("--features=app"), without_app.concat());
        let added = after.lines().map(str::trim).filter(|line| !before.contains(line));
        assert_eq!({ added }.find(|line| below.contains(line)), None);
    }
}
