//! Packs the library for JavaScript, and tests the packed file outside the checkout. The sources are in `js/`.

use std::fs;
use std::path::{Path, PathBuf};

use crate::browser::Browser;
use crate::command::{built_program, cargo, command, find, root, run};
use crate::{Outcome, installed, page, tools};

/// The tests that run the manual's code and `js/examples`, and that compile a program with the package's types.
const EXAMPLE_TESTS: [&str; 5] = [
    "test/manual.test.js",
    "test/recipes.test.js",
    "test/http-example.test.js",
    "test/projects/tabs-example.test.js",
    "test/projects/package.test.js",
];

/// The features of WebAssembly that Rust uses.
const WASM_FEATURES: [&str; 6] = [
    "bulk-memory",
    "multivalue",
    "mutable-globals",
    "nontrapping-float-to-int",
    "reference-types",
    "sign-ext",
];

/// Builds `target/npm/raftarium-VERSION.tgz`, and returns its path.
pub fn pack() -> Outcome<PathBuf> {
    find("npm").ok_or("the npm package needs Node.js 26 or later, with npm, on the path")?;
    let (folder, version) = (root().join("target/npm"), installed::version()?);
    let (core, package) = (folder.join("core"), folder.join("package"));
    install_dependencies("js")?;
    let wasm_opt = compile_core()?;
    let _ = fs::remove_dir_all(&folder);
    bind_core(&core, &wasm_opt)?;
    run(command("node").arg("js/build.js").arg(&core).arg(&package).arg(&version))?;
    run(command("npm").args(["pack", "--silent", "--pack-destination"]).arg(&folder).current_dir(&package))?;
    println!("xtask: Packed target/npm/raftarium-{version}.tgz");
    packed_file()
}

/// Returns the path that [`pack`] writes.
pub(crate) fn packed_file() -> Outcome<PathBuf> {
    Ok(root().join(format!("target/npm/raftarium-{}.tgz", installed::version()?)))
}

/// Installs what a folder's lock file names, unless that was done since the file changed.
pub fn install_dependencies(folder: &str) -> Outcome {
    let folder = root().join(folder);
    let changed = |name: &str| fs::metadata(folder.join(name)).and_then(|file| file.modified()).ok();
    if changed("node_modules/.package-lock.json") >= changed("package-lock.json") {
        return Ok(());
    }
    run(command("npm").args(["ci", "--no-audit", "--no-fund"]).current_dir(&folder))
}

/// Compiles the binding and the tools that [`bind_core`] needs. Returns the path of wasm-opt.
fn compile_core() -> Outcome<PathBuf> {
    tools::add_target()?;
    let wasm_opt = tools::add_wasm_opt()?.ok_or("the npm package needs wasm-opt to keep to its size")?;
    tools::build_own_tools()?;
    // For a `cdylib`, rustc generates only the code that the binding reaches.
    let mut compile = cargo(&["rustc", "--locked", "--lib", "--crate-type", "cdylib", "--profile", "web"]);
    compile.args(["--package", "raftarium-raft", "--features", "js"]);
    run(xtask::compile_for_browser(&mut compile))?;
    Ok(wasm_opt)
}

/// Makes `core.js` and `core_bg.wasm` of the compiled binding.
fn bind_core(folder: &Path, wasm_opt: &Path) -> Outcome {
    let mut bindgen = command(built_program("bindgen"));
    bindgen.arg(xtask::wasm_folder("web").join("raftarium_raft.wasm"));
    bindgen.args(["--target", "web", "--out-name", "core"]);
    // Bundlers would look for a `.wasm` file at the default path.
    bindgen.args(["--omit-default-module-path", "--no-typescript", "--remove-producers-section"]);
    run(bindgen.arg("--out-dir").arg(folder))?;
    let (mut shrink, wasm) = (command(wasm_opt), folder.join("core_bg.wasm"));
    shrink.args(["-Oz", "--strip-debug"]).args(WASM_FEATURES.map(|feature| format!("--enable-{feature}")));
    run(shrink.arg(&wasm).arg("--output").arg(&wasm))
}

/// Lints the package's sources, and the page's scripts and stylesheets.
pub(crate) fn lint() -> Outcome {
    install_dependencies("js")?;
    run(command("npm").args(["run", "--silent", "lint"]).current_dir(root().join("js")))
}

/// Packs the package, lints its sources, and runs the tests in a project that has installed it.
pub fn test(browser: &Browser) -> Outcome {
    let packed = pack()?;
    lint()?;
    installed::in_empty_folder(|project| {
        install(&packed, project)?;
        run_files(project, ["test/*.test.js"], browser)?;
        run_files(project, ["test/projects/*.test.js"], browser)
    })
}

/// Packs the package, and runs only its examples and those of the manual, in a project that has installed it.
pub(crate) fn test_examples(browser: &Browser) -> Outcome {
    let packed = pack()?;
    installed::in_empty_folder(|project| {
        install(&packed, project)?;
        run_files(project, EXAMPLE_TESTS, browser)
    })
}

/// Tests the packed file together with the module of an earlier release.
pub(crate) fn test_upgrade(old_module: &Path) -> Outcome {
    let packed = pack()?;
    installed::in_empty_folder(|project| {
        install(&packed, project)?;
        let mut test = command("node");
        test.args(["--test", "--test-reporter=spec", "test/upgrade/upgrade.test.js"]).current_dir(project);
        run(test.env("RAFTARIUM_CHECKOUT", root()).env("RAFTARIUM_OLD", old_module))
    })
}

/// Installs the packed file as the README says, and puts the tests and the examples beside it.
fn install(packed: &Path, project: &Path) -> Outcome {
    let manifest = fs::write(project.join("package.json"), "{ \"private\": true, \"type\": \"module\" }\n");
    manifest.map_err(|error| format!("{}: {error}", project.display()))?;
    run(command("npm")
        .args(["install", "--offline", "--no-audit", "--no-fund"])
        .arg(packed)
        .current_dir(project))?;
    ["test", "examples"]
        .iter()
        .try_for_each(|name| page::copy(&root().join("js").join(name), &project.join(name)))
}

/// Runs test files, which may be given as patterns.
fn run_files<const N: usize>(project: &Path, files: [&str; N], browser: &Browser) -> Outcome {
    let mut tests = command("node");
    tests.args(["--test", "--test-reporter=spec"]).args(files).current_dir(project);
    browser.configure(tests.env("RAFTARIUM_CHECKOUT", root()))?;
    run(&mut tests)
}
