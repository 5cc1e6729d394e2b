//! `cargo xtask serve`: takes the port at once, and then has `xtask/page` build the page after every change.
//!
//! [`progress`] reads the builds' output, and [`listener`] answers with a waiting page or with the built files.

mod listener;
mod progress;
#[cfg(test)]
mod tests;

use std::net::TcpListener;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::thread;

use crate::command::root;
use crate::page::{add_wasm_opt_argument, build_tool, compile_tool, compile_with_builder, first_build_time};
use crate::tools::{self, Profile};
use crate::{Outcome, pins};
use progress::Progress;

/// The options of `cargo xtask serve`.
pub struct ServeOptions {
    profile: Profile,
    port: Option<u16>,
    open: bool,
}

impl ServeOptions {
    pub fn parse(words: &[&str]) -> Outcome<ServeOptions> {
        let mut serve = ServeOptions { profile: Profile::Dev, port: None, open: false };
        let mut words = words.iter();
        while let Some(word) = words.next() {
            match *word {
                "--release" => serve.profile = Profile::Release,
                "--open" => serve.open = true,
                "--port" => serve.port = Some(parse_port(words.next().copied())?),
                _ => match word.strip_prefix("--port=") {
                    Some(number) => serve.port = Some(parse_port(Some(number))?),
                    None => return Err(format!("serve takes --release, --port N and --open, not `{word}`")),
                },
            }
        }
        Ok(serve)
    }
}

fn parse_port(word: Option<&str>) -> Outcome<u16> {
    word.and_then(|word| word.parse().ok())
        .filter(|port| *port != 0)
        .ok_or_else(|| "--port needs a number from 1 to 65535".to_owned())
}

/// Serves the page, and builds it again at every change, until interrupted.
pub fn serve(options: &ServeOptions) -> Outcome {
    let port = options.port.map_or_else(|| pins::read().map(|pins| pins.port), Ok)?;
    let socket = TcpListener::bind(("127.0.0.1", port))
        .map_err(|error| format!("port {port} can't be used ({error}); choose another with --port N"))?;
    let address = format!("http://127.0.0.1:{port}/");
    let progress = Arc::new(Progress::new(options.profile, &address));
    let listening = listener::start(socket, root().join("dist"), Arc::clone(&progress));
    println!("xtask: Building the page ({}). Watch it at {address}", first_build_time(options.profile));
    if options.open {
        thread::spawn(move || open_browser(&address));
    }
    let outcome = build_and_watch(options.profile, &progress);
    if let Err(why) = &outcome
        && progress.waiting_page("index.html").is_some()
    {
        // The address must go on answering, to show the error.
        progress.fail(&format!("\nxtask: {why}\nPress Ctrl-C, correct this, and start again.\n"));
        let _ = listening.join();
    }
    outcome
}

fn build_and_watch(profile: Profile, progress: &Progress) -> Outcome {
    tools::add_target()?;
    if profile == Profile::Dev {
        // Errors reach the waiting page below: the builder's own at once, and the page's when the builder runs.
        let _ = compile_with_builder(|compile| progress.run(compile));
    }
    progress.run(compile_tool("page"))?;
    let mut watch = build_tool("page")?;
    // The builder ends when its input closes, so it never outlives this process.
    watch.args(["watch", "--to", "dist"]).stdin(Stdio::piped());
    if profile == Profile::Release {
        add_wasm_opt_argument(watch.arg("--release"))?;
    }
    progress.run(watch)
}

/// Opens an address with the first of the system's programs that succeeds.
fn open_browser(address: &str) {
    let openers: &[&[&str]] = match std::env::consts::OS {
        "windows" => &[&["cmd", "/c", "start"]],
        "macos" => &[&["open"]],
        _ => &[&["wslview"], &["xdg-open"], &["gio", "open"]],
    };
    for words in openers {
        let mut open = Command::new(words[0]);
        open.args(&words[1..]).arg(address).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        #[cfg(unix)] // Ctrl-C must not close the browser.
        std::os::unix::process::CommandExt::process_group(&mut open, 0);
        if open.status().is_ok_and(|status| status.success()) {
            return;
        }
    }
    eprintln!("xtask: No browser could be opened; open {address} by hand");
}
