//! Compiles the page's WebAssembly programs, which is the slow part of a build.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use wasm_bindgen_cli_support::Bindgen;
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

/// Compiles the programs that `index.html` names.
pub fn compile_programs(settings: &Settings, children: &Children) -> Outcome<Vec<Program>> {
    let html = read_text(&settings.root.join("index.html"))?;
    let mut programs = Vec::new();
    for link in links(&html) {
        if link.attribute("rel")? == "rust" {
            programs.push(build_program(settings, &link, children)?);
        }
    }
    Ok(programs)
}

/// Returns the dep-info of all programs, or `None` if cargo wrote none.
pub fn read_sources(programs: &[Program]) -> Option<String> {
    programs.iter().map(|program| read_text(&program.dep_info).ok()).collect()
}

/// Compiles the program that a link names, and generates its script.
fn build_program(settings: &Settings, link: &Link, children: &Children) -> Outcome<Program> {
    let name = link.attribute("data-bin")?;
    let compiled = compile(settings, link, name, children)?;
    let work = target_folder().join("page-parts");
    let _ = fs::remove_dir_all(&work);
    let mut bindgen = Bindgen::new();
    bindgen.input_path(&compiled).out_name(name).typescript(false);
    bindgen
        .web(true)
        .and_then(|bindgen| bindgen.generate(&work))
        .map_err(|why| format!("wasm-bindgen: {why:#}"))?;
    let mut wasm = work.join(format!("{name}_bg.wasm"));
    if let Some(wasm_opt) = &settings.wasm_opt {
        wasm = run_wasm_opt(wasm_opt, link, &wasm, children)?;
    }
    let script = read(&work.join(format!("{name}.js")))?;
    let wasm = read(&wasm)?;
    let hash = hash(&[&script, &wasm]);
    Ok(Program { name: name.to_owned(), script, wasm, hash, dep_info: compiled.with_extension("d") })
}

/// Runs cargo with the link's options. Returns the path of the WebAssembly file.
fn compile(settings: &Settings, link: &Link, name: &str, children: &Children) -> Outcome<PathBuf> {
    let profile = link.attribute(match settings.profile {
        Profile::Dev => "data-cargo-profile-dev",
        Profile::Release => "data-cargo-profile-release",
    })?;
    let mut cargo = cargo(settings);
    cargo.args(["build", "--locked"]);
    cargo.args(["--bin", name, "--profile", profile, "--features", link.attribute("data-cargo-features")?]);
    if link.has("data-cargo-no-default-features") {
        cargo.arg("--no-default-features");
    }
    children.run(compile_for_browser(&mut cargo))?;
    Ok(wasm_folder(profile).join(format!("{name}.wasm")))
}

/// Shrinks the module with wasm-opt.
fn run_wasm_opt(wasm_opt: &Path, link: &Link, wasm: &Path, children: &Children) -> Outcome<PathBuf> {
    let smaller = wasm.with_extension("opt.wasm");
    let mut wasm_opt = Command::new(wasm_opt);
    wasm_opt.arg(format!("-O{}", link.attribute("data-wasm-opt")?));
    wasm_opt.args(link.attribute("data-wasm-opt-params")?.split_whitespace());
    children.run(wasm_opt.arg(wasm).arg("--output").arg(&smaller)).map(|()| smaller)
}
