//! Builds the page from `index.html`, once or after every change.
//!
//! `index.html` and Trunk's settings say what belongs to the page. This program reads them as Trunk does, so plain
//! `trunk serve` makes the same page. It exists because it compiles in a minute and Trunk in four, and because
//! `cargo install` can run it where no other tool is installed.

mod changes;
mod children;
mod make;
mod programs;
mod rebuild;
mod settings;
mod watch;

use std::path::PathBuf;
use std::process::ExitCode;

use children::Children;
use settings::{Profile, Settings};
use xtask::root;

/// The result of a step: nothing, or why it failed.
type Outcome<T = ()> = Result<T, String>;

const USAGE: &str = "\
page make --to FOLDER [--release] [--given] [--optimize WASM-OPT]
page watch --to FOLDER [--release] [--optimize WASM-OPT]

--release    compile it small, as it is published
--given      with the content security policy, and working offline
--optimize   let this program make it smaller";

/// The command-line arguments.
#[derive(Default)]
struct Arguments {
    output_folder: PathBuf,
    release: bool,
    release_settings: bool,
    optimize: Option<PathBuf>,
}

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match run(&words) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("\npage: {why}");
            ExitCode::FAILURE
        }
    }
}

fn run(words: &[&str]) -> Outcome {
    let [action, flags @ ..] = words else { return Err(USAGE.to_owned()) };
    let asked = parse(flags)?;
    let profile = if asked.release { Profile::Release } else { Profile::Dev };
    let mut settings =
        Settings::read(root(), profile, asked.release_settings || asked.release, asked.optimize)?;
    match *action {
        "make" => make::build_page(&settings, &asked.output_folder, &Children::default(), || {}).map(drop),
        "watch" => {
            // A release is served from the service worker's cache, so reloading would not show the change.
            settings.auto_reload = !asked.release;
            watch::watch(&settings, &asked.output_folder)
        }
        _ => Err(USAGE.to_owned()),
    }
}

fn parse(flags: &[&str]) -> Outcome<Arguments> {
    let mut asked = Arguments::default();
    let mut flags = flags.iter();
    while let Some(flag) = flags.next() {
        match *flag {
            "--to" => asked.output_folder = flags.next().ok_or(USAGE)?.into(),
            "--release" => asked.release = true,
            "--given" => asked.release_settings = true,
            "--optimize" => asked.optimize = Some(flags.next().ok_or(USAGE)?.into()),
            _ => return Err(USAGE.to_owned()),
        }
    }
    if asked.output_folder.as_os_str().is_empty() { Err(USAGE.to_owned()) } else { Ok(asked) }
}
