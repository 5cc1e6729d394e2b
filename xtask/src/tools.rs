//! Installs external tools in their pinned versions.
//!
//! A missing tool goes where `cargo install` puts it. If another version is installed, ours goes into `.tools/`, which
//! git ignores. wasm-opt and esbuild always go there.

use std::env;
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use xtask::WASM_TARGET;

use crate::Outcome;
use crate::command::{built_program, cargo, command, executable_name, find, output_of};
use crate::command::{program_folders, root, run, tools_folder};
use crate::pins;

/// The version of Firefox's WebDriver.
const GECKODRIVER_VERSION: &str = "0.37.1";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    /// For development and tests.
    Dev,
    /// For publishing, shrunk by wasm-opt.
    Release,
}

/// Installs what plain `trunk serve` needs. Nothing else here needs Trunk.
pub fn set_up() -> Outcome {
    let pins = pins::read()?;
    add_target()?;
    add_wasm_opt()?;
    if !is_installed("wasm-bindgen", &pins.wasm_bindgen) {
        build_own_tools()?;
        copy_program(&built_program("bindgen"), "wasm-bindgen", install_root("wasm-bindgen").as_deref())?;
    }
    let version = output_of(command("trunk").arg("--version")).unwrap_or_default();
    if is_at_least(&version, &pins.trunk) {
        return Ok(());
    }
    install("trunk", &pins.trunk, "about 4 minutes")
}

/// Returns whether the output of `--version`, such as "trunk 0.22.1", names the minimum version or a later one.
fn is_at_least(output: &str, minimum: &str) -> bool {
    let parse =
        |version: &str| -> Vec<u32> { version.split(['.', '-']).map_while(|n| n.parse().ok()).collect() };
    output.split_whitespace().any(|word| parse(word) >= parse(minimum))
}

/// Creates a cargo command for all of our own tools but xtask itself. If each were built alone, cargo would choose other features for
/// each, and compile the dependencies that they share several times.
pub fn cargo_for_own_tools(action: &str) -> Command {
    cargo(&[action, "--locked", "--workspace", "--exclude", "raftarium*", "--exclude", "xtask"])
}

/// Builds `page`, `split`, `runner`, `bindgen` and the journeys' programs. See [`built_program`].
pub fn build_own_tools() -> Outcome {
    run(&mut cargo_for_own_tools("build"))
}

/// Creates the commands that build our tools, run their unit tests, and compile the journeys.
pub(crate) fn build_and_test_own_tools() -> Vec<Command> {
    let mut unit_tests = cargo_for_own_tools("test");
    unit_tests.args(["--no-fail-fast", "--lib", "--bins"]);
    let mut journeys = cargo_for_own_tools("test");
    journeys.args(["--test", "journeys", "--no-run"]);
    vec![cargo_for_own_tools("build"), unit_tests, journeys]
}

/// Creates the command that builds only the programs that make, split, picture and check a release page.
pub(crate) fn cargo_for_release_tools() -> Command {
    let mut build = cargo(&["build", "--locked"]);
    build.args(["page", "split", "journeys"].map(|name| format!("--package={name}")));
    build.args(
        ["page", "split", "needed", "first-picture", "check-start"].map(|name| format!("--bin={name}")),
    );
    build
}

/// Installs the WebAssembly target if it is missing.
pub fn add_target() -> Outcome {
    let mut rustc = command("rustc");
    let folder = output_of(rustc.args(["--print", "target-libdir", "--target", WASM_TARGET]));
    if folder.is_some_and(|folder| Path::new(&folder).is_dir()) {
        return Ok(());
    }
    report(&format!("Adding Rust's target {WASM_TARGET} (20 MB)"));
    run(command("rustup").args(["target", "add", WASM_TARGET]))
}

/// Installs a crate's program of the same name, if it is not there in this version.
fn install(program: &str, version: &str, time: &str) -> Outcome {
    if is_installed(program, version) {
        return Ok(());
    }
    let (wanted, install_root) = (format!("{program}@{version}"), install_root(program));
    let install_root = install_root.as_deref();
    let fetched = fetch_with_binstall(&wanted, install_root)
        .or_else(|| fetch_from_conda(program, version, install_root));
    if fetched.is_none() {
        report(&format!("Compiling {wanted}, once; takes {time} on two cores"));
        compile(&wanted, install_root)?;
    }
    match is_installed(program, version) {
        true => Ok(()),
        false => Err(format!("{wanted} was installed, yet `{program} --version` does not say {version}")),
    }
}

/// Returns `.tools/` if another version of the program must not be replaced, or `None` for cargo's own folder.
fn install_root(program: &str) -> Option<PathBuf> {
    find(program).map(|_| tools_folder())
}

/// Returns whether this version of a program is installed.
pub(crate) fn is_installed(program: &str, version: &str) -> bool {
    let text = output_of(command(program).arg("--version")).unwrap_or_default();
    text.lines().next().unwrap_or_default().split_whitespace().any(|word| word == version)
}

/// Downloads prebuilt binaries, if `cargo binstall` is available.
fn fetch_with_binstall(wanted: &str, install_root: Option<&Path>) -> Option<()> {
    find("cargo-binstall")?;
    report(&format!("Downloading {wanted} with cargo binstall"));
    let mut binstall = cargo(&["binstall", "--no-confirm", "--disable-strategies", "compile"]);
    run(binstall.args(root_option(install_root)).arg(wanted)).ok()
}

/// Downloads conda-forge's build, if micromamba is available and the program runs outside its environment.
fn fetch_from_conda(program: &str, version: &str, install_root: Option<&Path>) -> Option<()> {
    find("micromamba")?;
    report(&format!("Downloading {program} {version} with micromamba"));
    let prefix = tools_folder().join("conda");
    let mut create = command("micromamba");
    create.args(["create", "--quiet", "--yes", "--channel", "conda-forge", "--prefix"]).arg(&prefix);
    let copy = run(create.arg(format!("{program}={version}"))).and_then(|()| {
        copy_program(&prefix.join("bin").join(executable_name(program)), program, install_root)
    });
    let _ = fs::remove_dir_all(&prefix);
    let copy = copy.ok()?;
    is_installed(program, version).then_some(()).or_else(|| {
        let _ = fs::remove_file(copy);
        None
    })
}

/// Copies a program to where `cargo install` would put it, and returns the copy.
fn copy_program(program: &Path, name: &str, install_root: Option<&Path>) -> Outcome<PathBuf> {
    let cargo_home = env::var_os("CARGO_HOME").map_or_else(tools_folder, PathBuf::from);
    let folder = install_root.unwrap_or(&cargo_home).join("bin");
    let copy = folder.join(executable_name(name));
    let copied = fs::create_dir_all(&folder).and_then(|()| fs::copy(program, &copy));
    copied.map_err(|error| format!("{}: {error}", copy.display()))?;
    Ok(copy)
}

/// Returns the `--root` option for an install folder, if one is given.
fn root_option(install_root: Option<&Path>) -> Vec<&OsStr> {
    install_root.map_or_else(Vec::new, |install_root| vec![OsStr::new("--root"), install_root.as_os_str()])
}

/// Compiles a tool without optimisation, which would take several times as long. The tools mostly wait for other programs.
fn compile(wanted: &str, install_root: Option<&Path>) -> Outcome {
    run(cargo(&["install", "--locked"])
        .args(root_option(install_root))
        .arg(wanted)
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"))
}

/// Installs wasm-opt from the npm package `binaryen`, and returns its path. Returns `None` if it is unavailable;
/// releases also build without it.
pub fn add_wasm_opt() -> Outcome<Option<PathBuf>> {
    let version = &pins::read()?.binaryen;
    let there = is_installed("wasm-opt", version)
        || (install_binaryen(version).is_some() && is_installed("wasm-opt", version));
    if !there {
        report(&format!(
            "No wasm-opt: the release goes on without it, and its WebAssembly is half as large again \
             (a third more to download). To have it, install Node.js, or put Binaryen's wasm-opt, \
             version {version}, on the path"
        ));
    }
    Ok(there.then(|| find("wasm-opt")).flatten())
}

/// Installs esbuild, which minifies a release's scripts, and returns its path. Returns `None` if it is unavailable;
/// releases also build without it.
pub(crate) fn add_esbuild() -> Outcome<Option<PathBuf>> {
    let version = &pins::read()?.esbuild;
    if !is_installed("esbuild", version) {
        npm_install(&format!("esbuild@{version}"), "esbuild from npm into .tools/ (11 MB)");
    }
    if !is_installed("esbuild", version) {
        report(&format!(
            "No esbuild: the release goes on without it, and its scripts are not minified. \
             To have it, install Node.js, or put esbuild {version} on the path"
        ));
        return Ok(None);
    }
    Ok(find("esbuild"))
}

/// Installs geckodriver if necessary, and returns its path.
pub fn install_geckodriver() -> Outcome<PathBuf> {
    install("geckodriver", GECKODRIVER_VERSION, "2 to 4 minutes")?;
    find("geckodriver").ok_or_else(|| "geckodriver was installed, yet is not found".to_owned())
}

/// Returns the linter of workflows, from the path or installed with micromamba; `None` without both.
pub(crate) fn find_actionlint() -> Option<PathBuf> {
    let prefix = tools_folder().join("actionlint");
    let own = Some(prefix.join("bin/actionlint"));
    let found = find("actionlint").or(own.clone().filter(|own| own.is_file()));
    found.or_else(|| install_with_micromamba("actionlint", &prefix).and(own))
}

fn install_with_micromamba(package: &str, prefix: &Path) -> Option<()> {
    find("micromamba")?;
    report(&format!("Downloading {package} with micromamba"));
    let mut create = command("micromamba");
    create.args(["create", "--quiet", "--yes", "--channel", "conda-forge", "--prefix"]).arg(prefix);
    run(create.arg(package)).ok()
}

/// Installs the accessibility checker axe-core and returns its path, or `None` without npm.
pub fn install_axe() -> Outcome<Option<PathBuf>> {
    Ok(install_npm_library("axe-core", &pins::read()?.axe, 3).map(|package| package.join("axe.min.js")))
}

/// Installs the SCORM runtime scorm-again and returns its path, or `None` without npm.
pub fn install_scorm_runtime() -> Outcome<Option<PathBuf>> {
    let package = install_npm_library("scorm-again", &pins::read()?.scorm_again, 18);
    Ok(package.map(|package| package.join("dist/scorm12.min.js")))
}

/// Returns the folder of an npm package, and installs the package if it lacks this version.
fn install_npm_library(name: &str, version: &str, megabytes: u32) -> Option<PathBuf> {
    let package = tools_folder().join("npm/node_modules").join(name);
    let is_there = || {
        let described = fs::read_to_string(package.join("package.json")).unwrap_or_default();
        described.contains(&format!("\"version\": \"{version}\""))
    };
    if !is_there() {
        npm_install(&format!("{name}@{version}"), &format!("{name} from npm into .tools/ ({megabytes} MB)"));
    }
    is_there().then_some(package)
}

fn install_binaryen(version: &str) -> Option<()> {
    npm_install(&format!("binaryen@{version}"), "wasm-opt from npm into .tools/ (105 MB), a few seconds")
}

fn npm_install(package: &str, what: &str) -> Option<()> {
    find("npm")?;
    report(&format!("Installing {what}"));
    let mut npm = command("npm");
    npm.args(["install", "--no-audit", "--no-fund", "--prefix"]).arg(tools_folder().join("npm"));
    run(npm.arg(package)).ok()
}

/// Prints how to add the installed tools to the path, if that is needed.
pub fn print_path_hint() {
    let given = env::var_os("PATH").unwrap_or_default();
    let [bin, npm] = program_folders();
    let reached = env::split_paths(&given).any(|folder| folder == bin);
    let is_ours = |program: &&str| find(program).is_some_and(|path| path.starts_with(&bin));
    if reached || !["trunk", "wasm-bindgen"].iter().any(is_ours) {
        return;
    }
    let from_here =
        |folder: &Path| format!("$PWD/{}", folder.strip_prefix(root()).unwrap_or(folder).display());
    report("The tools are in .tools/. For plain `trunk serve` put them on this shell's path:");
    println!("    export PATH=\"{}:{}:$PATH\"", from_here(&bin), from_here(&npm));
}

fn report(what: &str) {
    println!("xtask: {what}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_trunk_is_kept() {
        let outputs =
            ["trunk 0.21.14", "trunk 0.22.1", "trunk 1.0.0-rc.1", "trunk 0.21.9", "trunk 0.9.20", ""];
        assert_eq!(
            outputs.map(|output| is_at_least(output, "0.21.14")),
            [true, true, true, false, false, false]
        );
    }
}
