//! Serves the page, and rebuilds it whenever a source file changes.

use std::net::TcpListener;
use std::path::Path;
use std::thread;

use crate::Outcome;
use crate::changes::{latest_change, wait_for_change};
use crate::children::Children;
use crate::make::{build_page, render_lessons};
use crate::settings::Settings;
use crate::site;

/// Builds and serves the page, and rebuilds it on every change until interrupted.
pub fn serve(settings: &Settings, to: &Path, port: u16, open: bool) -> Outcome {
    let children = Children::default();
    children.kill_on_signal()?;
    let listener = TcpListener::bind(("127.0.0.1", port))
        .map_err(|error| format!("port {port} can't be used ({error}); choose another with --port N"))?;
    let folder = settings.root.join(to);
    thread::spawn(move || site::serve(listener, move |path| site::read(&folder, path)));
    let mut is_shown = false;
    loop {
        let seen = latest_change(&settings.watched_paths);
        let made = build_page(settings, to, &children);
        if made.is_ok() && !is_shown {
            announce_address(port, open);
            is_shown = true;
        }
        // Render the lessons after the page, because they need the command line to be compiled first.
        if let Err(why) = made.and_then(|()| render_lessons(settings, to, &children)) {
            eprintln!("\npage: {why}; waiting for a change");
        }
        wait_for_change(&settings.watched_paths, seen);
    }
}

/// Prints the address, and opens a browser if asked to.
fn announce_address(port: u16, open: bool) {
    let address = format!("http://127.0.0.1:{port}/");
    println!("\nRaftarium is at {address} (Ctrl-C ends it)\n");
    if open && let Err(error) = open::that_detached(&address) {
        eprintln!("page: no browser could be opened ({error}); open the address by hand");
    }
}
