//! Gives the tests a path of the command line that stays valid while they run.
//!
//! On macOS, every cargo command deletes and recreates `target/debug/raftarium`, and `cargo xtask test` runs several
//! commands at once. A hard link to the program isn't affected by that.

use std::path::Path;
use std::sync::LazyLock;
use std::time::Duration;
use std::{fs, io, process, thread};

/// A test can only run a program of its own package, which has the package's name.
const BUILT_PROGRAM: &str = env!(concat!("CARGO_BIN_EXE_", env!("CARGO_PKG_NAME")));
const MAX_ATTEMPTS: usize = 100;

/// Returns the path of the command line. On a file system without hard links, that is cargo's own path.
pub(crate) fn program() -> &'static str {
    static PATH: LazyLock<String> = LazyLock::new(|| {
        for _ in 0..MAX_ATTEMPTS {
            match link_program() {
                Ok(link) => return link,
                Err(error) if error.kind() == io::ErrorKind::NotFound => {
                    thread::sleep(Duration::from_millis(50))
                }
                Err(_) => break,
            }
        }
        BUILT_PROGRAM.into()
    });
    &PATH
}

/// Links the program into a folder of this test program, and replaces an earlier link atomically.
fn link_program() -> io::Result<String> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(concat!(
        env!("CARGO_PKG_NAME"),
        "-of-",
        env!("CARGO_CRATE_NAME")
    ));
    fs::create_dir_all(&folder)?;
    let draft = folder.join(process::id().to_string());
    let link = folder.join("raftarium").with_extension(std::env::consts::EXE_EXTENSION);
    fs::hard_link(BUILT_PROGRAM, &draft)?;
    let renamed = fs::rename(&draft, &link);
    // The draft is still there if both names already meant the same file.
    let _ = fs::remove_file(&draft);
    renamed.map(|()| link.display().to_string())
}
