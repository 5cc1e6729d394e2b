//! The tiers of `cargo xtask test`, and the sections of each.

use std::fs;
use std::process::Command;

use crate::Outcome;
use crate::browser::{self, Browser};
use crate::command::{built_program, cargo, command, find, root, run};
use crate::journeys::{self, AXE, PLATFORM, RELEASE_FOLDER};
use crate::sections::Sections;
use crate::{installed, page, tools};

/// The journeys of the second and the third Chromium. The first runs all others, and all three take about equally long.
const IN_SECOND: [&str; 6] = [AXE, "classroom::", "first_visit::", "ring::", "screens::", "stage::"];
const IN_THIRD: [&str; 8] =
    ["deployment::", "frame::", "hostile::", "keyboard::", "navigation::", PLATFORM, "touch::", "what_if::"];

/// The tiers to run.
#[derive(Debug, PartialEq, Eq)]
pub struct Tiers {
    native: bool,
    browser: bool,
    trunk: bool,
    all: bool,
}

impl Tiers {
    pub fn parse(flags: &[&str]) -> Outcome<Tiers> {
        let has = |flag| flags.contains(&flag);
        let (all, native) = (has("--all"), !has("--no-native"));
        let trunk = all || has("--trunk");
        let browser = trunk || has("--browser");
        let is_known =
            |flag: &&str| ["--browser", "--no-browser", "--trunk", "--all", "--no-native"].contains(flag);
        if !flags.iter().all(is_known) || !(native || browser) || browser && has("--no-browser") {
            let flags = flags.join(" ");
            return Err(format!(
                "test takes --browser, --trunk or --all, and with these --no-native; not `{flags}`"
            ));
        }
        Ok(Tiers { native, browser, trunk, all })
    }

    /// Names the tiers that don't run, each with the command that runs it.
    fn left_out(&self) -> Vec<&'static str> {
        let tiers = [
            (self.native, "the native tests: `cargo xtask test`"),
            (
                self.browser,
                "the journeys, the lints of JavaScript and CSS, the npm package's examples, and the page builder's tests: `cargo xtask test --browser`",
            ),
            (self.trunk, "the WebAssembly tests, and building with Trunk: `cargo xtask test --trunk`"),
            (
                self.all,
                "the npm package's other tests, the main journeys in Firefox, the development page, installing \
                 with cargo, and a rehearsed release: `cargo xtask test --all`",
            ),
            (false, "the random runs and searches at their full size: `cargo xtask long-runs`"),
            (
                false,
                "installing from a git URL: `cargo xtask installed`; all journeys in Firefox: `cargo xtask firefox`",
            ),
            (false, "format, Clippy and the documentation: `.ci/run`"),
        ];
        tiers.into_iter().filter(|(runs, _)| !runs).map(|(_, what)| what).collect()
    }
}

/// Runs the tiers and prints the summary, which is the last output. Returns whether everything passed.
pub fn run_tiers(tiers: &Tiers) -> bool {
    let mut sections = Sections::new(tiers.left_out());
    if let Err(why) = run_sections(&mut sections, tiers) {
        sections.fail(why);
    }
    sections.print_summary()
}

fn run_sections(sections: &mut Sections, tiers: &Tiers) -> Outcome {
    let browser = tiers.browser.then(Browser::find_for_tests).transpose();
    let browser = browser.map_err(|why| format!("{why}. Plain `cargo xtask test` needs no browser"))?;
    if tiers.native {
        test_natively(sections)?;
    }
    match &browser {
        Some(browser) => test_in_browsers(sections, browser, tiers),
        None => Ok(()),
    }
}

fn test_natively(sections: &mut Sections) -> Outcome {
    let compile = cargo(&["test", "--locked", "--examples", "--test", "*", "--no-run"]);
    if !sections.run("Compiling the library and its integration tests", vec![compile]) {
        sections.leave_out("all native tests, because they don't compile");
        return Ok(());
    }
    // Real servers mostly wait, and compiling the unit tests leaves a core idle for a while. So all three run at once.
    let others = sections.start("Scripts, properties, the command line, doctests", integration_commands()?);
    let servers = sections
        .start("Real servers and the kill tests", vec![cargo(&["test", "--locked", "--test", "servers"])]);
    sections.run("xtask", vec![cargo(&["test", "--locked", "--package", "xtask"])]);
    sections.run(
        "Unit tests: the page's logic, and all other crates",
        vec![cargo(&["unit", "--locked", "--no-fail-fast"])],
    );
    sections.finish(others);
    sections.finish(servers);
    Ok(())
}

/// Creates the commands for the integration tests without real servers, the example and the doctests.
fn integration_commands() -> Outcome<Vec<Command>> {
    let mut tests = cargo(&["test", "--locked", "--no-fail-fast", "--examples"]);
    tests.args(list_integration_tests()?.iter().flat_map(|name| ["--test", name]));
    tests.args(["--test", "examples"]); // of the core's crate
    Ok(vec![tests, cargo(&["test", "--locked", "--no-fail-fast", "--doc"])])
}

/// Returns the names of the test programs in `tests/`, as cargo finds them. The name `it` also selects the command line's.
fn list_integration_tests() -> Outcome<Vec<String>> {
    let entries = fs::read_dir(root().join("tests")).map_err(|error| format!("tests: {error}"))?;
    let paths = entries.flatten().map(|entry| entry.path());
    let programs = paths
        .filter(|path| path.extension().is_some_and(|end| end == "rs") || path.join("main.rs").is_file());
    Ok(programs.filter_map(|path| Some(path.file_stem()?.to_string_lossy().into_owned())).collect())
}

fn test_in_browsers(sections: &mut Sections, browser: &Browser, tiers: &Tiers) -> Outcome {
    tools::add_target()?;
    let is_optimized = tools::add_wasm_opt()?.is_some() && tools::add_esbuild()?.is_some();
    sections.run("The page builder and the other tools", tools::build_and_test_own_tools());

    // The linker and wasm-opt use one core, so other sections run meanwhile.
    let _ = fs::remove_dir_all(root().join(RELEASE_FOLDER));
    let page = sections.start("Building the release page", vec![xtask(&["build-for-tests"])]);
    match (find("npm"), tiers.all) {
        (None, _) => {
            sections.leave_out("the lints of JavaScript and CSS, and the npm package, which need npm")
        }
        (Some(_), false) => {
            sections.run("The lints of JavaScript and CSS", vec![xtask(&["npm", "--lint"])]);
            sections.run("The npm package: its examples", vec![xtask(&["npm", "--examples"])]);
        }
        (Some(_), true) => {
            sections.run("The npm package: lints, Node, bundlers, examples", vec![xtask(&["npm", "--test"])]);
        }
    }
    if tiers.trunk {
        sections.run("Chromium: the WebAssembly build", vec![xtask(&["wasm"])]);
    }
    if tiers.all {
        sections.run("The development page, built by Trunk", vec![xtask(&["trunk"])]);
        sections.run("The library for Rust, in a project of its own", vec![xtask(&["installed", "library"])]);
    }
    if !sections.finish(page) {
        sections.leave_out("everything that needs the release page, which couldn't be built");
        return Ok(());
    }

    test_journeys(sections, browser, tiers, is_optimized)?;
    if tiers.all {
        sections.run(
            "A release, rehearsed: installed from the packed crate",
            vec![xtask(&["installed", "crate"])],
        );
    }
    Ok(())
}

/// Creates a command for another task of this program. As a process of its own, the task's output can be counted.
fn xtask(arguments: &[&str]) -> Command {
    let mut xtask = command(built_program("xtask"));
    xtask.args(arguments);
    xtask
}

/// Runs the journeys on the release page, with its security policy, parts and service worker. A journey often waits for
/// the simulated time to pass, so several browsers run in parallel.
fn test_journeys(sections: &mut Sections, browser: &Browser, tiers: &Tiers, is_optimized: bool) -> Outcome {
    let mut first = journeys::in_chromium(browser, RELEASE_FOLDER)?;
    journeys::skip(journeys::skip(&mut first, &IN_SECOND), &IN_THIRD);
    if !is_optimized {
        sections.leave_out("the size limits, which need wasm-opt and esbuild");
        journeys::skip(&mut first, &["bytes"]);
    }
    let mut second = journeys::in_chromium(browser, RELEASE_FOLDER)?;
    second.args(IN_SECOND);
    match tools::install_axe()? {
        Some(axe) => _ = second.env("RAFTARIUM_AXE", axe),
        None => {
            sections.leave_out("axe, which needs npm on the path");
            journeys::skip(&mut second, &[AXE]);
        }
    }
    let mut third = journeys::in_chromium(browser, RELEASE_FOLDER)?;
    third.args(IN_THIRD);
    match tools::install_scorm_runtime()? {
        Some(runtime) => _ = third.env("RAFTARIUM_SCORM_RUNTIME", runtime),
        None => {
            sections.leave_out("the SCORM package, which needs npm on the path");
            journeys::skip(&mut third, &[PLATFORM]);
        }
    }
    for journeys in [&mut first, &mut second, &mut third] {
        journeys.env(if tiers.all { "RAFTARIUM_LONG_RUNS" } else { "RAFTARIUM_FEWER_FRAMES" }, "1");
    }
    let others = other_browser_commands(sections, tiers)?;

    let second = sections.start("A second Chromium: journeys", vec![journeys::in_one_browser(&second)]);
    let third = sections.start("A third Chromium: journeys", vec![journeys::in_one_browser(&third)]);
    let others = (!others.is_empty()).then(|| sections.start("Firefox and WebKit: journeys", others));
    sections.run("Chromium: journeys on the release page", vec![journeys::in_one_browser(&first)]);
    if tiers.trunk {
        sections.run("The release page, built by Trunk", vec![xtask(&["trunk", "--release"])]);
    }
    for started in [others, Some(second), Some(third)].into_iter().flatten() {
        sections.finish(started);
    }
    Ok(())
}

/// Creates the commands for the journeys in Firefox and WebKit, as far as these browsers are installed.
fn other_browser_commands(sections: &mut Sections, tiers: &Tiers) -> Outcome<Vec<Command>> {
    let mut commands = Vec::new();
    let mut in_both = journeys::IN_EVERY_BROWSER.to_vec();
    in_both.extend(tiers.all.then_some(journeys::ONE_FILE));
    let mut in_firefox = in_both.clone();
    if tiers.all {
        in_firefox.extend(journeys::MORE_IN_FIREFOX);
    }
    match browser::has_firefox() {
        true => commands.push(journeys::in_firefox(&in_firefox)?),
        false => sections.leave_out("the journeys in Firefox, which is not on the path"),
    }
    match browser::find_webkit_driver() {
        Some(driver) => commands.push(journeys::in_webkit(&driver, &in_both)),
        None => sections
            .leave_out("the journeys in WebKit, which need Debian's webkit2gtk-driver, xvfb and xauth"),
    }
    Ok(commands)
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

/// Runs the WebAssembly tests in Chromium. The command omits `--quiet`, which the runner rejects.
pub(crate) fn test_wasm(browser: &Browser) -> Outcome {
    tools::add_target()?;
    tools::build_own_tools()?;
    let mut cargo = cargo(&["test", "--locked"]);
    xtask::compile_for_browser(&mut cargo);
    cargo.args(["--no-default-features", "--features", "app", "--test", "web"]);
    // Trunk uses this profile too, so its dependencies are compiled once.
    cargo.args(["--profile", "page"]);
    // The runner of `.cargo/config.toml` would compile its dependencies again.
    let runner = built_program("runner");
    let runner = runner.strip_prefix(root()).unwrap_or(&runner);
    cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner);
    cargo.env("WASM_BINDGEN_TEST_TIMEOUT", "600"); // seconds; it only ends tests that hang
    browser.configure(&mut cargo)?;
    run(&mut cargo)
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

    #[test]
    fn what_a_change_leaves_out_runs_weekly_and_before_a_release() {
        let read =
            |name: &str| fs::read_to_string(root().join(format!(".github/workflows/{name}.yml"))).unwrap();
        assert!(read("check").contains("run: .ci/run ${{ inputs.all && '--all' || '' }}"));
        for name in ["weekly", "release"] {
            assert!(read(name).contains("check.yml\n    with:\n      all: true"), "{name}");
        }
    }

    /// Returns a line for each package in the output of `cargo tree`, with its features.
    fn list_packages(arguments: &[&str]) -> String {
        let mut tree =
            cargo(&["tree", "--locked", "--color=never", "--prefix=none", "--no-dedupe", "--format={p} {f}"]);
        output_of(tree.args(arguments)).unwrap()
    }

    /// Returns the dependencies of each crate that does no I/O, as `cargo run` compiles them.
    fn list_deterministic_trees() -> Vec<String> {
        let all = list_packages(&["--edges=normal,build"]);
        let crates = ["raft", "store", "sim", "analysis", "judge", "narration", "course", "node"];
        let find = |name| all.split("\n\n").find(|tree| tree.starts_with(&format!("raftarium-{name} ")));
        crates.map(|name| find(name).unwrap().to_owned()).into()
    }

    /// If the page's dependencies added a feature to one of theirs, they would be compiled twice after each edit.
    #[test]
    fn tests_and_the_command_line_share_the_deterministic_crates() {
        let for_program = list_deterministic_trees().join("\n");
        let for_tests = list_packages(&["--edges=normal,build,dev"]);
        let is_shared = |line: &&str| for_tests.lines().any(|other| other == *line);
        assert_eq!(for_program.lines().find(|line| !is_shared(line)), None);

        // A macro's dependency is also compiled again if the program itself begins to use it.
        let before = list_packages(&["--edges=normal,no-proc-macro"]);
        let after = list_packages(&["--edges=normal,no-proc-macro", "--features=app"]);
        let mut added = after.lines().map(str::trim).filter(|line| !before.contains(line));
        assert_eq!(added.find(|line| for_program.contains(line)), None);
    }

    #[test]
    fn a_program_with_the_default_features_gets_no_page() {
        let has_yew = |edges| list_packages(&["--package=raftarium", edges]).contains("\nyew ");
        assert!(!has_yew("--edges=normal") && has_yew("--edges=normal,dev"));
    }

    /// Trunk can't select a package, so cargo selects the command line and real servers too.
    #[test]
    fn the_crates_with_sockets_add_nothing_to_the_page() {
        let page =
            ["--target=wasm32-unknown-unknown", "--no-default-features", "--features=app", "--edges=normal"];
        let packages = list_packages(&page);
        assert!(packages.contains("\nyew ") && !packages.contains("\naxum "));
    }

    /// Trunk compiles the viewer by itself. If that chose other features, it would compile the page's crates a second time.
    #[test]
    fn only_the_viewer_needs_the_judge_and_it_shares_the_rest_with_the_page() {
        let list = |packages: &[&str]| {
            let page = ["--target=wasm32-unknown-unknown", "--no-default-features", "--features=app"];
            list_packages(&[&page, packages, &["--edges=normal"]].concat())
        };
        assert!(!list(&["--package=raftarium"]).contains("raftarium-judge"));
        let all = list(&[]);
        let is_shared = |line: &&str| all.lines().any(|other| other == *line);
        assert_eq!(list(&["--package=raftarium-viewer"]).lines().find(|line| !is_shared(line)), None);
    }
}
