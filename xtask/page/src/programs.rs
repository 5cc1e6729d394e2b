//! Compiles the page's WebAssembly programs, which is the slow part of a build.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;

use xtask::markup::{Link, links};
use xtask::{compile_for_browser, target_folder, wasm_folder};

use crate::Outcome;
use crate::children::Children;
use crate::make::{cargo, hash, read, read_text};
use crate::settings::{Profile, Settings};

/// A compiled program, with the script that binds it to the browser.
#[derive(Default)]
pub struct Program {
    /// The name of its binary in `Cargo.toml`.
    pub name: String,
    pub script: Vec<u8>,
    pub wasm: Vec<u8>,
    /// A hash of the script and the WebAssembly.
    pub hash: String,
    /// Cargo's dep-info file, which lists the program's sources.
    pub dep_info: PathBuf,
}

/// Compiles the programs that `index.html` names. One cargo command compiles them all, so that they are linked side by side.
pub fn compile_programs(settings: &Settings, children: &Children) -> Outcome {
    let html = read_text(&settings.root.join("index.html"))?;
    let links = list_program_links(&html)?;
    let first = links.first().ok_or("index.html names no program")?;
    let mut cargo = cargo(settings);
    cargo.args(["build", "--locked", "--profile", profile_of(settings, first)?]);
    cargo.args(["--features", first.attribute("data-cargo-features")?]);
    if first.has("data-cargo-no-default-features") {
        cargo.arg("--no-default-features");
    }
    for link in &links {
        cargo.args(["--bin", link.attribute("data-bin")?]);
    }
    children.run(compile_for_browser(&mut cargo))
}

/// Generates the script of each compiled program, and shrinks its WebAssembly. Each program gets a thread.
pub fn finish_programs(settings: &Settings, children: &Children) -> Outcome<Vec<Program>> {
    let html = read_text(&settings.root.join("index.html"))?;
    let links = list_program_links(&html)?;
    thread::scope(|scope| {
        let start = |link| scope.spawn(move || finish_program(settings, link, children));
        let threads: Vec<_> = links.iter().map(start).collect();
        threads.into_iter().map(|thread| thread.join().map_err(|_| "wasm-bindgen has panicked")?).collect()
    })
}

fn list_program_links(html: &str) -> Outcome<Vec<Link<'_>>> {
    let mut programs = Vec::new();
    for link in links(html) {
        if link.attribute("rel")? == "rust" {
            programs.push(link);
        }
    }
    Ok(programs)
}

fn profile_of<'a>(settings: &Settings, link: &'a Link) -> Outcome<&'a str> {
    link.attribute(match settings.profile {
        Profile::Dev => "data-cargo-profile-dev",
        Profile::Release => "data-cargo-profile-release",
    })
}

/// Returns the dep-info of all programs, or `None` if cargo wrote none.
pub fn read_sources(programs: &[Program]) -> Option<String> {
    programs.iter().map(|program| read_text(&program.dep_info).ok()).collect()
}

fn finish_program(settings: &Settings, link: &Link, children: &Children) -> Outcome<Program> {
    let name = link.attribute("data-bin")?;
    let compiled = wasm_folder(profile_of(settings, link)?).join(format!("{name}.wasm"));
    let work = target_folder().join("page-parts").join(name);
    let _ = fs::remove_dir_all(&work);
    // The functions' names only help to debug, and are three times as large as their code.
    let keeps_names = settings.profile == Profile::Dev && env::var_os("CARGO_PROFILE_DEV_DEBUG").is_some();
    run_wasm_bindgen(&compiled, &work, keeps_names, children)?;
    let mut wasm = work.join(format!("{name}_bg.wasm"));
    if let Some(wasm_opt) = &settings.wasm_opt {
        wasm = run_wasm_opt(wasm_opt, link, &wasm, children)?;
    }
    let script = read(&work.join(format!("{name}.js")))?;
    let wasm = read(&wasm)?;
    let hash = hash(&[&script, &wasm]);
    Ok(Program { name: name.to_owned(), script, wasm, hash, dep_info: compiled.with_extension("d") })
}

/// Writes `NAME.js` and `NAME_bg.wasm` into a folder, for the module `NAME.wasm`.
#[cfg(feature = "bindgen")]
fn run_wasm_bindgen(compiled: &Path, folder: &Path, keeps_names: bool, _: &Children) -> Outcome {
    let mut bindgen = wasm_bindgen_cli_support::Bindgen::new();
    bindgen.input_path(compiled).typescript(false).demangle(keeps_names).remove_name_section(!keeps_names);
    let generated = bindgen.web(true).and_then(|bindgen| bindgen.generate(folder));
    generated.map_err(|why| format!("wasm-bindgen: {why:#}"))
}

#[cfg(not(feature = "bindgen"))]
fn run_wasm_bindgen(compiled: &Path, folder: &Path, keeps_names: bool, children: &Children) -> Outcome {
    let mut bindgen = Command::new("wasm-bindgen");
    if !keeps_names {
        bindgen.args(["--no-demangle", "--remove-name-section"]);
    }
    bindgen.args(["--target", "web", "--no-typescript", "--omit-default-module-path", "--out-dir"]);
    children.run(bindgen.arg(folder).arg(compiled))
}

/// Shrinks the module with wasm-opt.
fn run_wasm_opt(wasm_opt: &Path, link: &Link, wasm: &Path, children: &Children) -> Outcome<PathBuf> {
    let smaller = wasm.with_extension("opt.wasm");
    let mut wasm_opt = Command::new(wasm_opt);
    wasm_opt.arg(format!("-O{}", link.attribute("data-wasm-opt")?));
    wasm_opt.args(link.attribute("data-wasm-opt-params")?.split_whitespace());
    children.run(wasm_opt.arg(wasm).arg("--output").arg(&smaller)).map(|()| smaller)
}
