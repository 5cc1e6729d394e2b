//! Builds the page with `xtask/page`, and renders the lessons.

use std::env;
use std::fs;
use std::path::{Component, Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use xtask::copied_files;

use crate::Outcome;
use crate::browser::Browser;
use crate::command::{built_program, cargo, command, executable_name, find, root, run, wrap};
use crate::job::Job;
use crate::tools::{self, Profile};
use crate::{finish, pins};

/// Makes the page's version name its commit.
pub(crate) const RELEASE_VARIABLES: &[(&str, &str)] = &[("RAFTARIUM_RELEASE", "1")];

/// How long the first rendering of the lessons takes.
pub(crate) const LESSONS_TIME: &str = "a few seconds, or without Node.js a minute, on two slow cores";

/// The profiles of the development page and of the release, as `index.html` names them.
const PAGE_PROFILE: &str = "page";
const RELEASE_PROFILE: &str = "web";

/// The page's programs, as `index.html` names them.
const PROGRAMS: [&str; 2] = ["app", "message_log"];

const TOOLS_PROFILE: &str = "tools";

const RENDERED_FOLDER: &str = "target/lessons";

/// A file that is as old as the start of the last successful rendering. So a source that changed meanwhile is newer.
const RENDERED_STAMP: &str = "target/lessons.stamp";

/// The folder that the renderer reads when it runs.
const LESSONS_FOLDER: &str = "lessons";

/// The English phrases. The renderer needs them for the plain pages, and to check translations.
const PHRASES_FOLDER: &str = "crates/sim/src/words/languages";

/// When the lessons are rendered again.
#[derive(Clone, Copy)]
enum Renewal {
    Always,
    IfChanged,
    /// For a page that is being served. A changed label alone doesn't count, because it would compile the renderer.
    IfMoreThanLabelsChanged,
}

/// The two builds of the lessons' renderer. They write the same files.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Renderer {
    Native,
    /// WebAssembly that Node.js runs. It shares its crates with the development page, which saves compiling them again.
    InNode,
}

impl Renderer {
    fn for_development() -> Renderer {
        if find("node").is_some() { Renderer::InNode } else { Renderer::Native }
    }

    /// Returns the folder into which cargo compiles it.
    fn folder(self) -> PathBuf {
        match self {
            Renderer::Native => xtask::target_folder().join(TOOLS_PROFILE),
            Renderer::InNode => xtask::wasm_folder(PAGE_PROFILE),
        }
    }

    /// Compiles the renderer, and creates a command that runs it.
    fn build(self) -> Outcome<Command> {
        if self == Renderer::Native {
            return build_tool("lessons");
        }
        run(compile_programs(PAGE_PROFILE, &["lessons"]).arg("--quiet"))?;
        let mut node = command("node");
        node.arg("crates/renderer/src/in_node.mjs").arg(self.folder().join("lessons.wasm"));
        Ok(node)
    }
}

/// Says how long the first build takes. `benches/README.md` has the measurements.
pub(crate) fn first_build_time(profile: Profile) -> &'static str {
    match profile {
        Profile::Dev => "about three minutes the first time, on two cores",
        Profile::Release => "about eight minutes the first time, on two cores",
    }
}

/// Builds the page into `dist/`.
pub fn build(profile: Profile) -> Outcome {
    let dist = root().join("dist");
    if profile == Profile::Release {
        return publish_into(&dist);
    }
    tools::add_target()?;
    println!("xtask: Building the page into dist/ ({})", first_build_time(profile));
    compile_with_builder(|mut compile| run(&mut compile))?;
    run(build_tool("page")?.args(["make", "--to"]).arg(&dist))?;
    render_lessons_into(&dist, Renewal::IfChanged)
}

/// Compiles the development page and its builder at once, because the page's crates often leave a core idle. The builder
/// then finds its compiling done. `run_cargo` runs the page's command.
pub(crate) fn compile_with_builder(run_cargo: impl FnOnce(Command) -> Outcome) -> Outcome {
    let mut programs = PROGRAMS.to_vec();
    if Renderer::for_development() == Renderer::InNode {
        programs.push("lessons");
    }
    let builder = compile_in_background(compile_tool("page"), "target/builder.log")?;
    let page = run_cargo(compile_programs(PAGE_PROFILE, &programs));
    builder.watch().outcome().and(page)
}

/// Starts a cargo command with a low priority. The page's crates depend on each other, so they take longest, and this
/// command should get only the time that they leave.
fn compile_in_background(compile: Command, log: &str) -> Outcome<Job> {
    let compile = if cfg!(unix) { wrap(command("nice"), &compile) } else { compile };
    Job::start(vec![compile], log)
}

/// Creates the command that compiles programs to WebAssembly, with the options that the builder reads from `index.html`.
fn compile_programs(profile: &str, programs: &[&str]) -> Command {
    let mut build = cargo(&["build", "--locked", "--features", "app", "--no-default-features"]);
    build.args(["--profile", profile]).args(programs.iter().flat_map(|name| ["--bin", name]));
    xtask::compile_for_browser(&mut build);
    build
}

/// Renders the lessons into Trunk's staging folder, or else into `dist/`. Debug builds reuse the output until a lesson
/// or the renderer's code changes, which avoids a native build after each edit of the page.
pub fn render_lessons() -> Outcome {
    if env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        println!(
            "xtask: This site works, but loads as a whole. `cargo xtask build --release` makes the one to publish: in parts, \
             with a security policy and an offline copy"
        );
    }
    let staging = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let is_served = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "debug");
    if let Some(page) = &staging {
        // Trunk knows nothing of this list, and this is its only hook.
        let list = page.join(copied_files::LIST_FILE);
        let files = copied_files::list(root(), !is_served)?;
        let written = fs::create_dir_all(page).and_then(|()| fs::write(&list, files));
        written.map_err(|error| format!("{}: {error}", list.display()))?;
    }
    let page = staging.unwrap_or_else(|| root().join("dist"));
    render_lessons_into(&page, if is_served { Renewal::IfMoreThanLabelsChanged } else { Renewal::Always })
}

/// Plays all lessons. It uses the small renderer, which compiles much faster than the command line.
pub(crate) fn check_lessons() -> Outcome {
    let checked = run(build_tool("lessons")?.args(["--check", LESSONS_FOLDER]));
    checked.map_err(|why| {
        format!("{why}. Correct the errors above; docs/lessons.md describes the format of lessons")
    })
}

fn render_lessons_into(page: &Path, renewal: Renewal) -> Outcome {
    let rendered = root().join(RENDERED_FOLDER);
    let stamp = root().join(RENDERED_STAMP);
    let renderer = match renewal {
        Renewal::Always => Renderer::Native,
        Renewal::IfChanged | Renewal::IfMoreThanLabelsChanged => Renderer::for_development(),
    };
    // Cargo's list of the files from which it last compiled the renderer.
    let dep_info = fs::read_to_string(renderer.folder().join("lessons.d")).unwrap_or_default();
    let sources = list_lesson_sources(&dep_info);
    if is_rendering_due(renewal, sources, latest_change(&stamp)) || !rendered.is_dir() {
        let start = SystemTime::now();
        println!("xtask: Rendering the lessons");
        let mut render = renderer.build()?;
        let _ = fs::remove_file(&stamp);
        let _ = fs::remove_dir_all(&rendered);
        run(render.args([LESSONS_FOLDER, RENDERED_FOLDER]))?;
        let stamped = fs::File::create(&stamp).and_then(|file| file.set_modified(start));
        stamped.map_err(|error| format!("{RENDERED_STAMP}: {error}"))?;
    }
    copy(&rendered, &page.join("lessons"))
}

/// Returns all that the rendered lessons depend on, or `None` if the dep-info isn't that of this checkout's renderer.
///
/// Dep-info has the form `PROGRAM: FILE FILE …`. It lists the code of all our crates in the program, and each included file.
fn list_lesson_sources(dep_info: &str) -> Option<Vec<PathBuf>> {
    let (_, files) = dep_info.lines().next()?.split_once(": ")?;
    let mut sources = [LESSONS_FOLDER, PHRASES_FOLDER, "Cargo.lock"].map(|name| root().join(name)).to_vec();
    // A backslash before a space makes the space part of a name.
    for file in files.replace("\\ ", "\0").split(' ') {
        sources.push(without_detours(&root().join(file.replace('\0', " "))));
    }
    sources.iter().all(|source| source.starts_with(root())).then_some(sources)
}

/// Turns `a/b/../c` into `a/c`.
fn without_detours(path: &Path) -> PathBuf {
    let mut direct = PathBuf::new();
    for component in path.components() {
        match component {
            Component::ParentDir => _ = direct.pop(),
            other => direct.push(other),
        }
    }
    direct
}

fn is_rendering_due(renewal: Renewal, sources: Option<Vec<PathBuf>>, rendered_at: SystemTime) -> bool {
    let Some(sources) = sources else { return true };
    let mut changed = sources.iter().filter(|source| latest_change(source) >= rendered_at);
    match renewal {
        Renewal::Always => true,
        Renewal::IfChanged => changed.next().is_some(),
        Renewal::IfMoreThanLabelsChanged => {
            changed.any(|source| !source.starts_with(root().join(PHRASES_FOLDER)))
        }
    }
}

/// Returns the latest modification time in a folder, or the epoch if it is missing.
fn latest_change(path: &Path) -> SystemTime {
    let changed = fs::metadata(path).and_then(|about| about.modified()).unwrap_or(SystemTime::UNIX_EPOCH);
    let within = fs::read_dir(path).into_iter().flatten().flatten();
    within.map(|entry| latest_change(&entry.path())).chain([changed]).max().unwrap_or(changed)
}

/// Replaces a folder by a copy of another one. If `from` can't be read, `to` stays as it is.
pub(crate) fn replace(from: &Path, to: &Path) -> Outcome {
    list_entries(from)?;
    let _ = fs::remove_dir_all(to);
    copy(from, to)
}

fn list_entries(folder: &Path) -> Outcome<fs::ReadDir> {
    fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))
}

/// Copies a folder recursively.
pub fn copy(from: &Path, to: &Path) -> Outcome {
    let entries = list_entries(from)?;
    let describe_error = |error: std::io::Error| format!("{}: {error}", to.display());
    fs::create_dir_all(to).map_err(describe_error)?;
    for entry in entries {
        let entry = entry.map_err(describe_error)?;
        let (from, to) = (entry.path(), to.join(entry.file_name()));
        match from.is_dir() {
            true => copy(&from, &to)?,
            false => drop(fs::copy(from, to).map_err(describe_error)?),
        }
    }
    Ok(())
}

/// Builds the page with release settings but the debug profile, for screenshots.
pub fn build_for_journeys(folder: &Path) -> Outcome {
    tools::add_target()?;
    tools::build_own_tools()?;
    run(command(built_program("page")).args(["make", "--given", "--to"]).arg(folder))?;
    render_lessons_into(folder, Renewal::IfChanged)
}

/// Builds the release page for publishing: its version names the commit.
pub fn publish_into(folder: &Path) -> Outcome {
    let browser = Browser::find_for_tests();
    let tools = if browser.is_ok() { tools::cargo_for_release_tools() } else { compile_tool("page") };
    build_release(folder, RELEASE_VARIABLES, browser, tools)
}

/// Builds the release page for tests and benchmarks. It doesn't name the commit, so a commit doesn't recompile it.
pub fn build_release_into(folder: &Path) -> Outcome {
    build_release(folder, &[], Browser::find_for_tests(), tools::cargo_for_own_tools("build"))
}

/// Builds the release page with these environment variables, and with this browser or the reason why there is none.
/// `compile_tools` must compile the builder, and also the programs that [`finish`] runs if there is a browser.
///
/// Most steps use one core, so the tools are compiled beside the page, and the lessons' renderer beside wasm-opt.
pub(crate) fn build_release(
    folder: &Path,
    variables: &[(&str, &str)],
    browser: Outcome<Browser>,
    compile_tools: Command,
) -> Outcome {
    tools::add_target()?;
    println!("xtask: Building the release page ({})", first_build_time(Profile::Release));
    let configure = |command: &mut Command| {
        command.envs(variables.iter().copied());
        if browser.is_ok() {
            finish::add_splitting_flags(command);
        }
    };
    let tools = compile_in_background(compile_tools, "target/release-tools.log")?;
    let mut compile = compile_programs(RELEASE_PROFILE, &PROGRAMS);
    configure(&mut compile);
    let compiled = run(&mut compile);
    tools.watch().outcome().and(compiled)?;

    let mut make = if browser.is_ok() { command(built_program("page")) } else { build_tool("page")? };
    configure(make.args(["make", "--release", "--to"]).arg(folder));
    add_wasm_opt_argument(&mut make)?;
    let renderer = compile_in_background(compile_tool("lessons"), "target/renderer.log")?;
    let made = run(&mut make);
    renderer.watch().outcome().and(made)?;
    render_lessons_into(folder, Renewal::Always)?;
    finish::post_process(folder, browser)
}

/// Passes the path of wasm-opt, if it is available.
pub(crate) fn add_wasm_opt_argument(page: &mut Command) -> Outcome<&mut Command> {
    if let Some(wasm_opt) = tools::add_wasm_opt()? {
        page.arg("--optimize").arg(wasm_opt);
    }
    Ok(page)
}

/// Creates the command that compiles `page` or `lessons`. It names both packages, so that their common dependencies get
/// the same features and are compiled once. The builder gets its own wasm-bindgen only if the machine lacks the right one.
pub(crate) fn compile_tool(name: &str) -> Command {
    let mut build = cargo(&["build", "--locked", "--quiet", "--profile", TOOLS_PROFILE, "--bin", name]);
    build.args(["--package", "page", "--package", "raftarium-renderer"]);
    if pins::read().is_ok_and(|pins| tools::is_installed("wasm-bindgen", &pins.wasm_bindgen)) {
        build.arg("--no-default-features");
    }
    build
}

/// Compiles `page` or `lessons`, and creates a command that runs it.
pub(crate) fn build_tool(name: &str) -> Outcome<Command> {
    run(&mut compile_tool(name))?;
    Ok(command(xtask::target_folder().join(TOOLS_PROFILE).join(executable_name(name))))
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    /// Cargo builds a profile in a folder of its name, which would then be published with the lessons.
    #[test]
    fn no_profile_builds_into_the_rendered_lessons() {
        let manifest = fs::read_to_string(root().join("Cargo.toml")).unwrap();
        assert!(!manifest.contains(&RENDERED_FOLDER.replace("target/", "[profile.")));
    }

    #[test]
    fn the_readme_the_benchmarks_and_the_message_agree_on_the_first_start() {
        let find_line = |file: &str, start: &str| {
            let text = fs::read_to_string(root().join(file)).unwrap();
            text.lines().find(|line| line.starts_with(start)).unwrap().to_owned()
        };
        let message = first_build_time(Profile::Dev);
        assert!(find_line("README.md", "cargo xtask serve").contains(message));
        let row = find_line("benches/README.md", "| `cargo xtask serve`");
        let seconds: usize = row.split('|').nth(2).unwrap().trim().parse().unwrap();
        let mut numbers = "zero one two three four five six seven eight nine ten".split(' ');
        let minutes = numbers.nth((seconds + 30) / 60).unwrap();
        assert!(message.starts_with(&format!("about {minutes} minutes")), "{row}");
    }

    #[test]
    fn a_folder_is_replaced_only_if_its_replacement_is_there() {
        let folder = env::temp_dir().join(format!("raftarium-replace-{}", std::process::id()));
        let from = folder.join("from");
        let to = folder.join("to");
        fs::create_dir_all(&to).unwrap();
        fs::write(to.join("old"), "").unwrap();
        assert!(replace(&from, &to).unwrap_err().starts_with(&from.display().to_string()));
        assert!(to.join("old").is_file());

        fs::create_dir(&from).unwrap();
        fs::write(from.join("new"), "").unwrap();
        replace(&from, &to).unwrap();
        assert_eq!(["old", "new"].map(|name| to.join(name).is_file()), [false, true]);
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn the_lessons_depend_on_every_file_of_the_renderer() {
        let sources =
            list_lesson_sources("target/lessons: crates/a/src/../../../styles/my\\ own.css crates/b.rs\n");
        let expected = ["lessons", PHRASES_FOLDER, "Cargo.lock", "styles/my own.css", "crates/b.rs"];
        assert_eq!(sources.unwrap(), expected.map(|name| root().join(name)));
        assert_eq!(list_lesson_sources(""), None);
        assert_eq!(list_lesson_sources("target/lessons: ../original/crates/b.rs"), None);
    }

    #[test]
    fn only_a_served_page_keeps_its_lessons_after_a_change_of_labels() {
        let is_due = |source: &str, rendered_at| {
            [Renewal::IfChanged, Renewal::IfMoreThanLabelsChanged]
                .map(|renewal| is_rendering_due(renewal, Some(vec![root().join(source)]), rendered_at))
        };
        let long_ago = SystemTime::UNIX_EPOCH + Duration::from_secs(1);
        assert_eq!(is_due("crates/course/src/lesson.rs", long_ago), [true, true]);
        assert_eq!(is_due(PHRASES_FOLDER, long_ago), [true, false]);
        assert_eq!(is_due(LESSONS_FOLDER, SystemTime::now() + Duration::from_secs(60)), [false, false]);
        assert!(is_rendering_due(Renewal::IfChanged, None, SystemTime::now()));
    }
}
