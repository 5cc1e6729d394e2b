//! Splits the page's WebAssembly into three parts: code that runs before the cluster moves, code that runs soon after,
//! and the rest.
//!
//! - `split trace IN OUT` instruments each function. The release build runs this module in a browser.
//! - `split divide IN LINKED RAN FIRST LATER...` writes the parts. RAN lists the functions that ran, one line for each
//!   part but the last. LINKED is the linker's output, with relocations.
//! - `split imports IN` prints the names of the imports, which the first part replaces by numbers.
//!
//! [`trace`] instruments the module. [`whole`] assigns functions to parts, [`order`] sorts them, and [`data`] assigns
//! data with the help of [`linked`]. [`first`] and [`rest`] write the parts.
//!
//! A [`stub`] stands for each function that loads later. It calls `rest.loadN`, which the page provides, and then calls
//! through the table. A later part imports memory, tables, globals and earlier functions from the module `first`, and
//! adds its own functions to the table. Binaryen's wasm-split works similarly, but doesn't divide data and is
//! not in npm's `binaryen`.

mod data;
mod first;
mod linked;
mod order;
mod rest;
mod stub;
#[cfg(test)]
mod tests;
mod trace;
mod whole;

use std::collections::BTreeMap;
use std::fs;
use std::process::ExitCode;

use linked::LinkerInfo;
use whole::SourceModule;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

const USAGE: &str = "split trace IN OUT | split imports IN | split divide IN LINKED RAN FIRST LATER...";

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match run(&words) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("split: {why}");
            ExitCode::FAILURE
        }
    }
}

fn run(words: &[&str]) -> Outcome {
    match words {
        ["trace", from, to] => {
            let bytes = fs::read(from)?;
            write(to, &trace::instrument(&SourceModule::read(&bytes)?)?)
        }
        ["imports", from] => {
            let bytes = fs::read(from)?;
            SourceModule::read(&bytes)?.imports.iter().for_each(|name| println!("{name}"));
            Ok(())
        }
        ["divide", from, linked, ran, to @ ..] => {
            let linked = LinkerInfo::read(&fs::read(linked)?)?;
            let parts = divide(&fs::read(from)?, &linked, &fs::read_to_string(ran)?)?;
            if parts.len() != to.len() {
                return Err(format!("{} parts, and names for {}", parts.len(), to.len()).into());
            }
            to.iter().zip(&parts).try_for_each(|(file, part)| write(file, part))
        }
        _ => Err(USAGE.into()),
    }
}

/// Returns the parts. Each line of `ran` lists the functions that one part needs; the last part gets the rest.
fn divide(bytes: &[u8], linked: &LinkerInfo, ran: &str) -> Outcome<Vec<Vec<u8>>> {
    let whole = SourceModule::read(bytes)?;
    let mut homes = BTreeMap::new();
    for (part, line) in ran.lines().enumerate() {
        for body in line.split_whitespace() {
            homes.entry(body.parse::<usize>()?).or_insert(part);
        }
    }
    let last = ran.lines().count();
    let mut homes: Vec<usize> =
        (0..whole.bodies.len()).map(|body| homes.get(&body).copied().unwrap_or(last)).collect();
    // Yew's scheduler yields with `setTimeout`. Its queues are B-trees, which a slow device fills and rebalances in
    // ways that no profile is sure to see.
    for user in whole.find_users_of_import("_setTimeout_")? {
        whole.keep_callees_in(homes[(user - whole.imported) as usize], &[user], &mut homes)?;
    }
    keep_destructors(&whole, linked, last, &mut homes)?;
    let plan = whole.plan(last + 1, &whole.keep_small_with_callers(&homes)?)?;
    let own: Vec<&[u32]> = plan.parts.iter().map(|part| &part.defined[..]).collect();
    let data = data::divide(&whole, &own, linked)?;
    let part = |(number, data): (usize, &Vec<data::Chunk>)| match number {
        0 => first::part(&whole, &plan, data),
        _ => rest::encode_part(&whole, &plan, number, data),
    };
    data.iter().enumerate().map(part).collect()
}

/// Moves the destructors of the trait objects that an early part creates into that part. Timing decides whether a closure is
/// called or dropped, as when Yew replaces an effect that hasn't run yet, so no profile is sure to see both.
///
/// What the destructors call only stays out of the last part, because it would make the first part a tenth larger.
fn keep_destructors(whole: &SourceModule, linked: &LinkerInfo, last: usize, homes: &mut [usize]) -> Outcome {
    let mut all = Vec::new();
    for part in 0..last {
        let own = (whole.imported..).zip(&*homes).filter(|(_, home)| **home == part);
        let own: Vec<u32> = own.map(|(function, _)| function).collect();
        for destructor in data::find_destructors(whole, &own, linked)? {
            let home = &mut homes[(destructor - whole.imported) as usize];
            *home = part.min(*home);
            all.push(destructor);
        }
    }
    whole.keep_callees_in(last - 1, &all, homes)
}

/// Validates a module and writes it.
fn write(file: &str, module: &[u8]) -> Outcome {
    wasmparser::validate(module).map_err(|error| format!("{file} would be no valid module: {error}"))?;
    Ok(fs::write(file, module)?)
}
