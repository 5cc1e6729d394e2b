//! `cargo xtask`: builds, serves, tests and measures the project. It only needs Rust.
//!
//! The alias is in `.cargo/config.toml`. This program has no dependencies, so it compiles in a second and needs no make
//! or shell scripts.
//!
//! Read on in this order: [`pins`] says which versions, [`tools`] gets them, [`page`] builds with the program in `xtask/page`,
//! [`serve`] serves the page, [`finish`] makes it smaller, [`browser`] finds Chromium, [`test`] and [`long_runs`] test,
//! [`sections`] runs the tests as [`job`]s and counts them in a [`tally`], [`journeys`] drives the page, [`cases`] runs scripts by the folder,
//! [`histories`] judges recorded histories, [`installed`] packs and installs the command line, [`npm`] the library, [`bench`] measures,
//! [`release`] has the workflows' steps, [`upgrade`] upgrades clusters of the latest release, and [`sources`] copies files for that and for packing.

mod bench;
mod browser;
mod cases;
mod command;
mod finish;
mod histories;
mod installed;
mod job;
mod journeys;
#[path = "../../tests/common/listing.rs"]
#[cfg(test)]
mod listing;
mod long_runs;
mod minify;
mod npm;
mod page;
mod pins;
mod release;
mod sections;
mod serve;
mod sources;
mod tally;
mod test;
mod tools;
mod upgrade;

use std::process::ExitCode;

use browser::Browser;
use command::root;
use tools::Profile;

/// The result of a task, with an error message for the user.
type Outcome<T = ()> = Result<T, String>;

const USAGE: &str = "\
cargo xtask serve [--release] [--port N] [--open]   set up what is missing, build the page, serve it
cargo xtask build [--release]                       set up what is missing, build the page into dist/
cargo xtask build --release --dist FOLDER           the same, into another folder
cargo xtask test                                    the native tests, which need only Rust
cargo xtask test --browser [--no-native]            also the lints of JavaScript and CSS, all journeys in Chromium, and some in Firefox and WebKit
cargo xtask test --trunk [--no-native]              also the WebAssembly tests, and the release page built by Trunk
cargo xtask test --all [--no-native]                also the npm package, more in Firefox, the installations and a rehearsed release
cargo xtask long-runs                               the random runs and searches of the native tests at their full size, optimised
cargo xtask long-runs --part                        the quicker part of them
cargo xtask wasm                                    the WebAssembly tests, in Chromium
cargo xtask firefox                                 all journeys that work in Firefox
cargo xtask screens [--update]                      compare screenshots with tests/screens, or update them
cargo xtask lessons                                 render the lessons into dist/
cargo xtask lessons --check                         play the lessons, and report each error with its file and line
cargo xtask pictures                                update the pictures in the README
cargo xtask package                                 pack the command line with the page, for `cargo install`
cargo xtask npm                                     pack the library for JavaScript into target/npm/
cargo xtask npm --test                              also lint it, install it elsewhere, and test it in Node and Chromium
cargo xtask npm --examples                          pack it, and run only its examples and those of the manual
cargo xtask npm --lint                              only lint the JavaScript and the stylesheets
cargo xtask installed [library|crate]               install the library and the command line in the ways that people do, or in one
cargo xtask upgrade [library]                       upgrade a running cluster of the latest release: servers, or the npm package
cargo xtask release pack [TAG]                      check the tag, try an upgrade, and pack crate, page and npm package into target/release-files/
cargo xtask release program SYSTEM TARGET           add one system's download, unpack it, and try it
cargo xtask release publish TAG                     publish those files on GitHub
cargo xtask release site                            build the site into dist/, without the browser if that fails
cargo xtask trunk [--release]                       install Trunk, and see that it makes a page that opens
cargo xtask setup                                   install what plain `trunk serve` needs, Trunk included
cargo xtask cases FOLDER                            run the scripts below FOLDER, judged by tests/cases.txt
cargo xtask histories FOLDER                        judge the recorded histories in FOLDER by its verdicts.json
cargo xtask bench [WORD...]                         measure the core beside raft-rs
cargo xtask bench openraft [THREADS]                measure the Rust library beside openraft
cargo xtask bench simulator                         measure the simulator in WebAssembly
cargo xtask bench seek [SECONDS]                    record an hour, and measure its memory and seek times
cargo xtask bench growth                            time a set or hash that keeps growing
cargo xtask bench servers [size]                    measure real servers beside etcd, or with ten times the data
cargo xtask bench library [size]                    measure the npm package beside two other libraries, or with large states
cargo xtask bench histories FOLDER                  time the judging of the recorded histories in FOLDER
cargo xtask bench-load                              measure what a first visit of the page weighs and how long it takes
cargo xtask bench-ui [WORD...] [ADDRESS...]         measure the page's frames and memory in headless Chromium";

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match run(&words) {
        Ok(status) => status,
        Err(why) => {
            eprintln!("\nxtask: {why}");
            ExitCode::FAILURE
        }
    }
}

fn run(words: &[&str]) -> Outcome<ExitCode> {
    let has_passed = match words {
        // The tests report their own failures, so that their total is the last line.
        ["test", flags @ ..] => test::run_tiers(&test::Tiers::parse(flags)?),
        _ => run_task(words).map(|()| true)?,
    };
    Ok(if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run_task(words: &[&str]) -> Outcome {
    match words {
        [] | ["help" | "--help" | "-h"] => {
            println!("{USAGE}");
            Ok(())
        }
        ["serve", flags @ ..] => serve::serve(&serve::ServeOptions::parse(flags)?),
        ["build"] => page::build(Profile::Dev),
        ["build", "--release"] => page::build(Profile::Release),
        ["build", "--release", "--dist", folder] => page::publish_into(&root().join(folder)),
        ["build-for-tests"] => page::build_release_into(&root().join(journeys::RELEASE_FOLDER)),
        ["long-runs"] => long_runs::test(),
        ["long-runs", "--part"] => long_runs::test_part(),
        ["wasm"] => test::test_wasm(&Browser::find_for_tests()?),
        ["firefox"] => journeys::test_in_firefox(),
        ["screens"] => journeys::compare_screenshots(false),
        ["screens", "--update"] => journeys::compare_screenshots(true),
        ["lessons"] => page::render_lessons(),
        ["lessons", "--check"] => page::check_lessons(),
        ["pictures"] => journeys::take_readme_pictures(),
        ["package"] => installed::package().map(drop),
        ["npm"] => npm::pack().map(drop),
        ["npm", "--test"] => npm::test(&Browser::find_for_tests()?),
        ["npm", "--examples"] => npm::test_examples(&Browser::find_for_tests()?),
        ["npm", "--lint"] => npm::lint(),
        ["installed"] => test::test_installation(),
        ["installed", "library"] => installed::test_library(),
        ["installed", "crate"] => {
            installed::test_from_crate(&Browser::find_for_tests()?, journeys::RELEASE_FOLDER)
        }
        ["upgrade"] => upgrade::test_upgrade(),
        ["upgrade", "library"] => upgrade::test_library_upgrade(),
        ["release", "pack"] | ["release", "pack", ""] => release::pack(None),
        ["release", "pack", tag] => release::pack(Some(tag)),
        ["release", "program", system, target] => release::build_program(system, target),
        ["release", "publish", tag] => release::publish(tag),
        ["release", "site"] => release::build_site(),
        ["trunk"] => installed::test_trunk(&Browser::find_for_tests()?, Profile::Dev),
        ["trunk", "--release"] => installed::test_trunk(&Browser::find_for_tests()?, Profile::Release),
        ["setup"] => {
            tools::set_up()?;
            tools::print_path_hint();
            Ok(())
        }
        ["bench", "servers", words @ ..] => bench::measure_servers(words),
        ["bench", "library", words @ ..] => bench::measure_library(words),
        ["bench", "histories", folder] => histories::measure_folder(folder.as_ref()),
        ["bench", "openraft", words @ ..] => bench::measure_replica(words),
        ["bench", "simulator"] => bench::measure_in_node("simulator.mjs", "200000"),
        ["bench", "seek"] => bench::measure_in_node("seek.mjs", "3600"),
        ["bench", "seek", seconds] => bench::measure_in_node("seek.mjs", seconds),
        ["bench", "growth"] => bench::measure_in_node("growth.mjs", "20000"),
        ["bench", words @ ..] => bench::measure_core(words),
        ["bench-load"] => bench::measure_page_load(),
        ["bench-ui", others @ ..] => bench::measure_page(others),
        ["cases", folder] => cases::run_folder(folder.as_ref()),
        ["histories", folder] => histories::check_folder(folder.as_ref()),
        _ => Err(format!("`{}` is not among\n{USAGE}", ["cargo xtask", &words.join(" ")].join(" "))),
    }
}
