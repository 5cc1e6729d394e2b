//! Builds and runs the benchmarks of the core and the library (`benches/`) and of the page (`tests/journeys/src/bin`).

use std::env;
use std::path::{Path, PathBuf};

use crate::Outcome;
use crate::browser::Browser;
use crate::command::{built_program, cargo, command, output_of, root, run};
use crate::{npm, page};

const MANIFEST: [&str; 3] = ["--locked", "--manifest-path", "benches/Cargo.toml"];

/// A separate target folder, because the benchmarks have their own profiles and lock file.
const TARGET_FOLDER: &str = "target/benches";

/// Measures the core beside raft-rs, in the rows whose title contains all of these words.
pub fn measure_core(words: &[&str]) -> Outcome {
    run(build(&["--bin", "against-raft-rs", "--features", "raft-rs"]).env("PROTOC", protoc()?))?;
    run(command(artifact_path("release/against-raft-rs")).args(words))
}

/// Measures the Rust library beside openraft. A word is the number of threads for the nodes.
pub fn measure_replica(words: &[&str]) -> Outcome {
    run(&mut build(&["--bin", "against-openraft", "--features", "openraft"]))?;
    run(command(artifact_path("release/against-openraft")).args(words))
}

/// Measures real servers beside etcd, or with `size` at two amounts of data.
pub fn measure_servers(words: &[&str]) -> Outcome {
    run(&mut cargo(&["build", "--locked", "--release"]))?;
    let mut bench = cargo(&["run", "--locked", "--release", "--target-dir", "target"]);
    bench.args(["--manifest-path", "benches/servers/Cargo.toml", "--"]);
    run(bench.arg(root().join("target/release/raftarium")).args(words))
}

/// Measures the npm package beside other libraries for JavaScript.
pub fn measure_library(words: &[&str]) -> Outcome {
    npm::pack()?;
    npm::install_dependencies("benches/library")?;
    run(command("node").arg("benches/library/main.js").args(words))
}

/// Measures the frames of the release page, and of other pages given by address.
pub fn measure_page(others: &[&str]) -> Outcome {
    let browser = Browser::find()?;
    let folder = root().join("target/given");
    page::build_release_into(&folder)?;
    let mut bench = command(built_program("bench-ui"));
    browser.configure(bench.args(others).env("RAFTARIUM_PAGE", folder))?;
    run(&mut bench)
}

/// Measures the size and duration of a first visit to the release page.
pub fn measure_page_load() -> Outcome {
    let browser = Browser::find()?;
    let folder = root().join("target/given");
    page::build_release_into(&folder)?;
    let mut bench = command(built_program("bench-load"));
    browser.configure(bench.env("RAFTARIUM_PAGE", folder))?;
    run(&mut bench)
}

/// Runs a script of `benches/` on the WebAssembly build. `size` is its number of events, seconds or additions.
pub fn measure_in_node(script: &str, size: &str) -> Outcome {
    run(&mut build(&["--lib", "--target", "wasm32-unknown-unknown"]))?;
    let mut node = command("node");
    node.arg(root().join("benches").join(script));
    node.arg(artifact_path("wasm32-unknown-unknown/release/raftarium_benches.wasm")).arg(size);
    run(&mut node)
}

fn build(what: &[&str]) -> std::process::Command {
    let mut build = cargo(&["build", "--release", "--target-dir", TARGET_FOLDER]);
    build.args(MANIFEST).args(what);
    build
}

fn artifact_path(file: &str) -> String {
    root().join(TARGET_FOLDER).join(file).display().to_string()
}

/// Finds protoc, which raft-rs needs: from `PROTOC`, or the copy in the crate protobuf-build.
fn protoc() -> Outcome<PathBuf> {
    if let Some(named) = env::var_os("PROTOC") {
        return Ok(named.into());
    }
    let metadata =
        output_of(cargo(&["metadata", "--format-version", "1", "--features", "raft-rs"]).args(MANIFEST));
    let metadata = metadata.ok_or("cargo metadata failed for benches/Cargo.toml")?;
    let is_carrier = |word: &&str| word.contains("protobuf-build-") && word.ends_with("Cargo.toml");
    let carrier = metadata.split('"').find(is_carrier).ok_or("no protobuf-build under raft-rs")?;
    let carrier = carrier.replace(r"\\", "/");
    let folder = Path::new(&carrier).parent().ok_or("a crate in no folder")?.join("bin");
    let name = match (env::consts::OS, env::consts::ARCH) {
        ("linux", "x86_64") => "protoc-linux-x86_64",
        ("linux", "aarch64") => "protoc-linux-aarch_64",
        ("macos", _) => "protoc-osx-x86_64",
        ("windows", _) => "protoc-win32.exe",
        (os, arch) => return Err(format!("no protoc for {os} on {arch}: name one in PROTOC")),
    };
    let protoc = folder.join(name);
    protoc.is_file().then_some(protoc).ok_or("no protoc: name one in PROTOC".into())
}
