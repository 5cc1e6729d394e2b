//! Running other programs: always from the repository's root, with our tools first on the path.

use std::env;
use std::ffi::OsString;
use std::io::{self, IsTerminal};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

pub use xtask::root;

use crate::Outcome;

/// Returns the folder of the tools that only this repository uses; git ignores it.
pub fn tools_folder() -> PathBuf {
    root().join(".tools")
}

/// Returns the folders in [`tools_folder`] that hold programs.
pub fn program_folders() -> [PathBuf; 2] {
    let tools = tools_folder();
    [tools.join("bin"), tools.join("npm/node_modules/.bin")]
}

/// Creates a command that runs in the repository's root, with our tools first on the path.
pub fn command(program: impl AsRef<Path>) -> Command {
    let program = program.as_ref();
    let mut command = Command::new(find(&program.to_string_lossy()).unwrap_or_else(|| program.into()));
    command.current_dir(root()).env("PATH", search_path());
    // A relative folder would mean another one in the root than where the user is.
    if let Some(Ok(folder)) = env::var_os("CARGO_TARGET_DIR").map(std::path::absolute) {
        command.env("CARGO_TARGET_DIR", folder);
    }
    command
}

/// Creates a command for the cargo that started this program.
pub fn cargo(arguments: &[&str]) -> Command {
    let mut cargo = command(env::var("CARGO").unwrap_or_else(|_| "cargo".into()));
    cargo.args(arguments);
    // With huge pages for its allocator, jemalloc, the compiler is about 7 % faster.
    if cfg!(target_os = "linux") && env::var_os("MALLOC_CONF").is_none() {
        cargo.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    cargo
}

/// Makes `wrapper` run another command, with its arguments and environment.
pub(crate) fn wrap(mut wrapper: Command, inner: &Command) -> Command {
    wrapper.arg(inner.get_program()).args(inner.get_args());
    wrapper.envs(inner.get_envs().filter_map(|(name, value)| Some((name, value?))));
    wrapper
}

/// Returns the path of a program of this workspace. Cargo builds them all next to this one.
pub fn built_program(name: &str) -> PathBuf {
    let this = env::current_exe().expect("a program knows where it is");
    this.with_file_name(executable_name(name))
}

/// Builds the program `raftarium` with the features that it has in the tests, so that nothing is compiled again after them.
pub(crate) fn build_command_line() -> Outcome {
    run(&mut cargo(&["it", "--locked", "--no-run"]))
}

pub fn executable_name(program: &str) -> String {
    format!("{program}{}", env::consts::EXE_SUFFIX)
}

/// Runs a command with visible output.
pub fn run(command: &mut Command) -> Outcome {
    let name = describe_command(command);
    let status = command.status().map_err(|error| format!("{name}: {error}"))?;
    if status.success() {
        return Ok(());
    }
    Err(format!("`{name}` failed ({status})"))
}

/// Lets cargo colour output that we capture, and then pass on to a terminal.
pub(crate) fn keep_colours(command: &mut Command) {
    if io::stdout().is_terminal()
        && ["CARGO_TERM_COLOR", "NO_COLOR"].iter().all(|name| env::var_os(name).is_none())
    {
        command.env("CARGO_TERM_COLOR", "always");
    }
}

/// Returns a command's output, or `None` if it is missing or fails.
pub fn output_of(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    output.status.success().then_some(text)
}

/// Finds a program in our tool folders or on the path.
pub fn find(program: &str) -> Option<PathBuf> {
    let endings: &[&str] = if cfg!(windows) { &[".exe", ".cmd"] } else { &[""] };
    env::split_paths(&search_path())
        .flat_map(|folder| endings.iter().map(move |end| folder.join(format!("{program}{end}"))))
        .find(|path| path.is_file())
}

fn search_path() -> OsString {
    let given = env::var_os("PATH").unwrap_or_default();
    let folders = program_folders().into_iter().chain(env::split_paths(&given));
    env::join_paths(folders).unwrap_or(given)
}

/// Formats a command for messages.
pub(crate) fn describe_command(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let name = program.file_stem().unwrap_or_default().to_string_lossy();
    command.get_args().fold(name.into_owned(), |line, word| line + " " + &word.to_string_lossy())
}
