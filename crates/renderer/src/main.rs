//! `lessons DIR OUT` renders the lessons as `raftarium lesson build` does, without the rest of the command line.
//! `lessons --check DIR` plays them, and reports the errors that `raftarium lesson check` finds.
//!
//! Both accept a word or misconception that no lesson uses, so that a fork can shorten the course.

#[cfg(target_arch = "wasm32")]
mod in_node;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use raftarium_course::lesson::course::{Course, Files};
use raftarium_course::lesson::{self, Fault, languages};
use raftarium_renderer::disk::Disk;
use raftarium_renderer::{fallback, folder, render};

#[cfg(not(target_arch = "wasm32"))]
fn main() -> ExitCode {
    let arguments: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    run(&raftarium_renderer::disk::OwnDisk, &arguments, |why| eprintln!("{why}"))
}

#[cfg(target_arch = "wasm32")]
fn main() -> ExitCode {
    run(&in_node::NodeDisk, &in_node::start(), in_node::report)
}

fn run(disk: &dyn Disk, arguments: &[PathBuf], report: fn(&str)) -> ExitCode {
    let outcome = match arguments {
        [flag, folder] if flag.as_os_str() == "--check" => check(disk, folder),
        [folder, out] => build(disk, folder, out),
        _ => Err("Usage: lessons DIR OUT, or lessons --check DIR".into()),
    };
    if let Err(why) = outcome {
        report(&why);
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

/// Plays all lessons and challenges in `folder`. A text that isn't translated, or whose English has changed, is no fault.
fn check(disk: &dyn Disk, folder: &Path) -> Result<(), String> {
    let (course, _) = read_course(disk, folder)?;
    refuse_faults(folder, lesson::check::check(&course))?;
    println!("{} lessons, {} challenges, 0 faults", course.lessons.len(), course.challenges.len());
    Ok(())
}

/// Renders the lessons in `folder` into `out`, which belongs to the page's build. If the texts have faults, it writes nothing.
fn build(disk: &dyn Disk, folder: &Path, out: &Path) -> Result<(), String> {
    let (course, files) = read_course(disk, folder)?;
    for (name, text) in render::render(&course, &files) {
        let path = out.join(name);
        disk.write(&path, &text).map_err(|why| format!("{}: {why}", path.display()))?;
    }
    Ok(())
}

/// Reads a course and its translations, without running any script.
fn read_course(disk: &dyn Disk, folder: &Path) -> Result<(Course, Files), String> {
    let files = folder::read_with_languages(disk, folder)?;
    let (course, mut faults) = Course::read(&files, &fallback::lists());
    faults.retain(|fault| !fault.is_unused_entry());
    for translation in languages::read(&course, &files) {
        faults.extend(translation.faults);
    }
    refuse_faults(folder, faults)?;
    Ok((course, files))
}

/// Fails with a line for each fault, if there is any.
fn refuse_faults(folder: &Path, mut faults: Vec<Fault>) -> Result<(), String> {
    if faults.is_empty() {
        return Ok(());
    }
    faults.sort();
    let describe =
        |fault: &Fault| format!("{}:{}: {}", folder.join(&*fault.file).display(), fault.line, fault.message);
    Err(faults.iter().map(describe).collect::<Vec<_>>().join("\n"))
}
