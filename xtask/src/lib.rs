//! What `cargo xtask` and the page's builder in `xtask/page` must agree on.

pub mod copied_files;
pub mod markup;

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

// Compiles our tools again in a copied checkout; see `.cargo/config.toml`.
const _: Option<&str> = option_env!("RAFTARIUM_CHECKOUT");

/// The target triple of browsers.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// Returns the checkout in which this program was started.
///
/// That needn't be the one in which it was compiled, because a target folder can be copied.
pub fn root() -> &'static Path {
    static ROOT: LazyLock<PathBuf> = LazyLock::new(|| {
        // `cargo run` names the package's folder, wherever the user is.
        let package = env::var_os("CARGO_MANIFEST_DIR").map(PathBuf::from);
        let found = package.into_iter().chain(env::current_dir()).find_map(|start| find_checkout(&start));
        found.unwrap_or_else(|| {
            eprintln!("xtask: This folder is in no checkout of Raftarium. Run `cargo xtask` inside one");
            std::process::exit(1)
        })
    });
    &ROOT
}

/// Returns the innermost checkout that contains a folder, or `None` if there is none.
fn find_checkout(start: &Path) -> Option<PathBuf> {
    start.ancestors().find(|folder| folder.join("xtask/page/Cargo.toml").is_file()).map(Path::to_owned)
}

/// Returns the target folder into which cargo has built this program, wherever a variable or a setting has moved it.
pub fn target_folder() -> PathBuf {
    let this = env::current_exe().expect("a program knows where it is");
    this.ancestors().nth(2).expect("cargo builds a program into its profile's folder").to_owned()
}

/// Returns the folder of the modules that [`compile_for_browser`] makes with a profile.
pub fn wasm_folder(profile: &str) -> PathBuf {
    target_folder().join(WASM_TARGET).join(profile)
}

/// Makes a cargo command compile WebAssembly, without the user's `RUSTFLAGS`. Those often name a linker or a processor
/// that WebAssembly lacks, and cargo would use them instead of our flags for the target, even if they are empty.
pub fn compile_for_browser(cargo: &mut Command) -> &mut Command {
    cargo.args(["--target", WASM_TARGET, "--target-dir"]).arg(target_folder());
    cargo.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS")
}

/// What `page watch` reports to `cargo xtask serve`, as a line of its output.
#[derive(Clone, Copy, Debug)]
pub enum BuildEvent {
    PageStarted,
    PageBuilt,
    PageFailed,
    LessonsStarted,
    LessonsBuilt,
    LessonsFailed,
}

impl BuildEvent {
    pub fn to_line(self) -> String {
        format!("page::event={self:?}\n")
    }

    /// Returns the event with which a line ends. A compiler that runs at the same time may have begun the line.
    pub fn from_line(line: &str) -> Option<BuildEvent> {
        use BuildEvent::*;
        let all = [PageStarted, PageBuilt, PageFailed, LessonsStarted, LessonsBuilt, LessonsFailed];
        all.into_iter().find(|event| line.ends_with(&event.to_line()))
    }
}
