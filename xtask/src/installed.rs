//! Packages the command line with the page, and tests the ways to install it and the library, and to build with Trunk.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Outcome;
use crate::browser::Browser;
use crate::command::{cargo, command, executable_name, output_of, root, run};
use crate::tools::Profile;
use crate::{finish, journeys, npm, page, release, sources, tools};

/// The build folder for test installations. It is inside `target/`, so `cargo clean` removes it. It must not be `target/`
/// itself: cargo takes its git checkout and our sources for one package, and would mix up what it built from them.
const TARGET_FOLDER: &str = "target/installed";

/// The folder of the page that Trunk builds.
const TRUNK_FOLDER: &str = "target/trunk";

/// What the README writes in place of the repository's address.
const URL_PLACEHOLDER: &str = "URL";

/// How the README of 85a0f566 added the library.
const EARLIER_LIBRARY_LINE: &str = "cargo add raftarium --no-default-features --git URL";

/// Builds the page and packs it with the command line. Returns the packed crate.
pub fn package() -> Outcome<PathBuf> {
    page::publish_into(&root().join("dist"))?;
    pack()
}

/// Packs the workspace with `dist/`. It is not compiled until `cargo install`.
///
/// `cargo package` would pack each crate alone, and the top one would then look for the others on crates.io.
fn pack() -> Outcome<PathBuf> {
    let (folder, name) = (root().join(TARGET_FOLDER).join("package"), format!("raftarium-{}", version()?));
    let (top, file) = (folder.join(&name), format!("{name}.crate"));
    sources::copy_workspace(&top)?;
    page::copy(&root().join("dist"), &top.join("dist"))?;
    let _ = fs::remove_dir_all(top.join("dist/lessons")); // The program renders them itself.
    // By this file `build.rs` knows a packed crate, and its commit.
    let commit = output_of(command("git").args(["rev-parse", "HEAD"])).ok_or("git names no commit")?;
    let written =
        fs::write(top.join(".cargo_vcs_info.json"), format!(r#"{{"git": {{"sha1": "{commit}"}}}}"#));
    written.map_err(|error| format!("{}: {error}", top.display()))?;
    // Without the variable, macOS adds a `._` file for each file's attributes.
    run(command("tar").args(["-czf", &file, &name]).env("COPYFILE_DISABLE", "1").current_dir(&folder))?;
    println!("xtask: Packed {TARGET_FOLDER}/package/{file}");
    Ok(folder.join(file))
}

/// Adds the last commit's library to new projects, with the README's line and with the earlier one. Also packs it.
pub(crate) fn test_library() -> Outcome {
    let readme = read("README.md")?;
    let line =
        readme.lines().find(|line| line.starts_with("cargo add")).ok_or("README.md has no `cargo add`")?;
    in_empty_folder(|project| {
        run_counter(line, project)?;
        let tree = output_of(cargo(&["tree", "--prefix=none"]).current_dir(project)).unwrap_or_default();
        let names = tree.lines().filter_map(|line| line.split(' ').next());
        match names.filter(|name| name.starts_with("raftarium")).collect::<Vec<_>>()[..] {
            ["raftarium-raft"] => Ok(()),
            ref ours => Err(format!("the README's line should build only raftarium-raft, not {ours:?}")),
        }
    })?;
    in_empty_folder(|project| run_counter(EARLIER_LIBRARY_LINE, project))?;
    let mut pack = cargo(&["package", "--locked", "--package", "raftarium-raft", "--allow-dirty"]);
    run(pack.arg("--target-dir").arg(root().join(TARGET_FOLDER).join("library")))
}

/// Runs `examples/counter.rs` as a new project, which gets its dependency from this line.
fn run_counter(line: &str, project: &Path) -> Outcome {
    let url = format!("file://{}", root().display());
    let words = line.split_whitespace().skip(1).take_while(|word| *word != "#");
    let words = words.map(|word| if word == URL_PLACEHOLDER { &url } else { word });
    run(cargo(&["init", "--quiet", "--vcs=none", "--name=counter"]).current_dir(project))?;
    run(cargo(&[]).args(words).current_dir(project))?;
    let copied = fs::copy(root().join("examples/counter.rs"), project.join("src/main.rs"));
    copied.map_err(|error| format!("examples/counter.rs: {error}"))?;
    let target = root().join(TARGET_FOLDER).join("library");
    run(cargo(&["run", "--target-dir"]).arg(target).args(["--", "--init"]).current_dir(project))
}

/// Installs the last commit with the README's command, and tests the program. The browser starts on the page in `page`.
pub fn test_from_git(browser: &Browser, page: &str) -> Outcome {
    tools::add_target()?;
    let readme = read("README.md")?;
    let url = format!("file://{}", root().display());
    let words = install_arguments(&readme)?.map(|word| if word == URL_PLACEHOLDER { &url } else { word });
    in_empty_folder(|empty| {
        install(cargo(&[]).args(words), empty)?;
        open(browser, page, &empty.join("bin").join(executable_name("raftarium")))
    })
}

/// Returns the arguments of the README's `cargo install --git`.
fn install_arguments(readme: &str) -> Outcome<impl Iterator<Item = &str>> {
    let line = readme.split('`').find(|code| code.starts_with("cargo install") && code.contains("--git"));
    Ok(line.ok_or("README.md has no `cargo install --git`")?.split_whitespace().skip(1))
}

/// Rehearses a release up to publishing it, and tests the program in its download. The page is in the folder `page`, or is
/// built into it.
pub fn test_from_crate(browser: &Browser, page: &str) -> Outcome {
    let built = root().join(page);
    if !built.join("index.html").is_file() {
        page::build_release_into(&built)?;
    }
    page::replace(&built, &root().join("dist"))?;
    release::lint_workflows()?;
    let package = Some(npm::packed_file()?).filter(|file| file.is_file());
    release::gather(&pack()?, &package.map_or_else(npm::pack, Ok)?)?;
    in_empty_folder(|empty| {
        install(&mut release::install_command(empty)?, empty)?;
        open(browser, page, &release::pack_program("rehearsal", empty)?)
    })?;
    let (files, package) = (release::write_checksums()?, format!("raftarium-{}.tgz", version()?));
    let expected = [
        &*package,
        "raftarium-page.tar.gz",
        "raftarium-rehearsal.tar.gz",
        "raftarium.crate",
        "raftarium.html",
        "SHA256SUMS",
    ];
    if files == expected { Ok(()) } else { Err(format!("a release would publish {files:?}")) }
}

/// Checks that Trunk builds a page that opens, from `Trunk.toml`.
pub fn test_trunk(browser: &Browser, profile: Profile) -> Outcome {
    tools::set_up()?;
    let mut trunk = command("trunk");
    trunk.env("TRUNK_SKIP_VERSION_CHECK", "true").env_remove("NO_COLOR"); // trunk 0.21 refuses NO_COLOR=1
    trunk.args(["build", "--dist", TRUNK_FOLDER]);
    if profile == Profile::Release {
        // With the flags of our own release build, cargo has nothing to compile again.
        finish::add_splitting_flags(trunk.arg("--release"));
    }
    run(&mut trunk)?;
    let names = ["the_remaining_code_loads_when_idle", "a_saved_file_is_the_whole_page"];
    run(journeys::in_chromium(browser, TRUNK_FOLDER)?.args(names))
}

/// Runs a test in a folder outside the checkout, and deletes that afterwards.
pub fn in_empty_folder(test: impl FnOnce(&Path) -> Outcome) -> Outcome {
    let empty = env::temp_dir().join(format!("raftarium-installed-{}", std::process::id()));
    fs::create_dir_all(&empty).map_err(|error| format!("{}: {error}", empty.display()))?;
    let outcome = test(&empty);
    let _ = fs::remove_dir_all(&empty);
    outcome
}

/// Installs into a folder.
///
/// Variables choose the folders and the optimiser, so that the command stays the one that people type.
fn install(install: &mut Command, folder: &Path) -> Outcome {
    let target = root().join(TARGET_FOLDER);
    install.env("CARGO_INSTALL_ROOT", folder).env("CARGO_TARGET_DIR", &target);
    install.env("CARGO_PROFILE_WEB_CODEGEN_UNITS", "16");
    install.env("RAFTARIUM_PAGE_TARGET", target.join("page"));
    run(["RELEASE", "WEB"].into_iter().fold(install, unoptimised))
}

/// Checks that a program shows a simulated and a real cluster in a browser.
fn open(browser: &Browser, page: &str, program: &Path) -> Outcome {
    let mut journeys = journeys::in_chromium(browser, page)?;
    journeys.args(["--ignored", "installed::", "live::"]);
    run(journeys.env("RAFTARIUM_INSTALLED", program))
}

/// Switches the optimiser off in a profile. These tests check what goes into a build, not how fast it runs.
fn unoptimised<'a>(command: &'a mut Command, profile: &str) -> &'a mut Command {
    let settings = [("OPT_LEVEL", "0"), ("LTO", "off"), ("DEBUG", "false")];
    command.envs(settings.map(|(name, value)| (format!("CARGO_PROFILE_{profile}_{name}"), value)))
}

fn read(file: &str) -> Outcome<String> {
    fs::read_to_string(root().join(file)).map_err(|error| format!("{file}: {error}"))
}

/// Returns the version that `Cargo.toml` names.
pub fn version() -> Outcome<String> {
    let text = read("Cargo.toml")?;
    let line = text.lines().find_map(|line| line.strip_prefix("version = \""));
    line.map(|version| version.trim_end_matches('"').to_owned())
        .ok_or_else(|| "Cargo.toml has no version".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_readme_names_the_package_and_the_lock_file() {
        let readme = read("README.md").unwrap();
        let words: Vec<&str> = install_arguments(&readme).unwrap().collect();
        assert_eq!(words, ["install", "--locked", "--git", URL_PLACEHOLDER, "raftarium"]);
    }
}
