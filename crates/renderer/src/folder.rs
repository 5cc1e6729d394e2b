//! Reads a folder of lessons from disk.

use std::collections::BTreeSet;
use std::path::Path;

use super::disk::{Disk, OwnDisk};
use super::render::MANIFEST_FILE;
use crate::lesson::course::Files;
use crate::lesson::languages::FOLDER;
use crate::lesson::parcel;
use crate::script::error::escaped;
use crate::text_file;

/// The maximum size of one file.
const MAX_FILE_BYTES: usize = 1 << 20;
/// The maximum nesting of folders.
const MAX_DEPTH: usize = 4;
/// The extensions of lessons and of their scripts.
const TEXTS: &[&str] = &["md", "raft"];
/// The folder of a course that has its challenges.
const CHALLENGES: &str = "challenges";

/// Reads the Markdown files and scripts of a folder, recursively.
///
/// # Errors
/// If one of them cannot be read.
pub fn read(folder: &Path) -> Result<Files, String> {
    let mut files = Files::new();
    collect_files(&OwnDisk, folder, "", MAX_DEPTH, TEXTS, &mut files)?;
    Ok(files)
}

/// Like [`read`], with the translations.
pub fn read_with_languages(disk: &dyn Disk, folder: &Path) -> Result<Files, String> {
    let mut files = Files::new();
    collect_files(disk, folder, "", MAX_DEPTH, TEXTS, &mut files)?;
    let languages = folder.join(FOLDER);
    if disk.is_folder(&languages) {
        collect_files(disk, &languages, &format!("{FOLDER}/"), MAX_DEPTH, &["txt"], &mut files)?;
    }
    Ok(files)
}

fn collect_files(
    disk: &dyn Disk,
    folder: &Path,
    prefix: &str,
    depth: usize,
    ends: &[&str],
    files: &mut Files,
) -> Result<(), String> {
    for path in disk.list(folder).map_err(|why| describe_failure(folder, &why))? {
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        if disk.is_folder(&path) && depth > 0 && !is_build(disk, &path) {
            collect_files(disk, &path, &format!("{name}/"), depth - 1, ends, files)?;
        } else if path.extension().is_some_and(|end| ends.iter().any(|known| end == *known)) {
            files.insert(name, read_file(disk, &path)?);
        }
    }
    Ok(())
}

/// Returns whether a folder holds rendered lessons. Those have copies of the glossary and the misconceptions.
fn is_build(disk: &dyn Disk, folder: &Path) -> bool {
    let paths = disk.list(folder).unwrap_or_default();
    [MANIFEST_FILE, "index.json"].iter().all(|name| paths.contains(&folder.join(name)))
}

fn read_file(disk: &dyn Disk, path: &Path) -> Result<String, String> {
    let text = disk.read(path, MAX_FILE_BYTES).and_then(|bytes| text_file::to_text(bytes, MAX_FILE_BYTES));
    text.map_err(|why| describe_failure(path, &why))
}

fn describe_failure(path: &Path, why: &str) -> String {
    format!("{}: {why}", escaped(&path.display().to_string()))
}

/// Reads a folder of lessons, the folder of one lesson, or the text of one lesson or challenge, as a course. Returns `None`
/// if the path is none of these kinds.
pub fn read_lessons(path: &Path) -> Option<Result<Files, String>> {
    let whole = path.canonicalize().ok()?;
    let name = whole.file_name()?.to_string_lossy();
    let parent = whole.parent()?;
    if path.is_dir() {
        return Some(read_folder_of_lessons(path, &name, parent));
    }
    let text = match name.ends_with(".md").then(|| read_file(&OwnDisk, path))? {
        Ok(text) => text,
        Err(why) => return Some(Err(why)),
    };
    let files = parcel::of_text(&name, &text)?;
    if name == "lesson.md" {
        // The scripts of a `lesson.md` are beside it.
        return match text.contains(".raft") {
            true => read_lessons(parent),
            false => Some(add_challenges(files, parent.parent().unwrap_or(parent))),
        };
    }
    if parent.ends_with(CHALLENGES) {
        let challenges = read_challenges(parent.parent()?);
        return Some(challenges.map(|all| parcel::select(&all, &format!("{CHALLENGES}/{name}"))));
    }
    Some(add_challenges(files, parent))
}

fn read_folder_of_lessons(path: &Path, name: &str, parent: &Path) -> Result<Files, String> {
    let files = read(path)?;
    if files.contains_key("lesson.md") {
        let id = parcel::id_of(name);
        add_challenges(files.into_iter().map(|(path, text)| (format!("{id}/{path}"), text)).collect(), parent)
    } else if files.keys().any(|path| path.ends_with("/lesson.md") || path.starts_with("challenges/")) {
        Ok(files)
    } else {
        let expected = "expected a folder with lesson.md, NAME/lesson.md or challenges/NAME.md in it";
        Err(describe_failure(path, expected))
    }
}

/// Adds the challenges that one lesson names, from the folder of its course.
///
/// # Errors
/// If a challenge cannot be read.
pub fn add_challenges(mut lesson: Files, course: &Path) -> Result<Files, String> {
    let named = list_missing_challenges(&lesson);
    if !named.is_empty() {
        let all = read_challenges(course)?;
        named.iter().for_each(|path| lesson.extend(parcel::select(&all, path)));
    }
    Ok(lesson)
}

/// Returns the paths of the challenges that the lessons name and the files lack.
pub fn list_missing_challenges(files: &Files) -> BTreeSet<String> {
    let lessons = files.iter().filter(|(path, _)| path.ends_with("/lesson.md"));
    let named = lessons.flat_map(|(path, text)| parcel::list_named_files(path, text));
    named.filter(|path| path.starts_with("challenges/") && !files.contains_key(path)).collect()
}

fn read_challenges(course: &Path) -> Result<Files, String> {
    let mut files = Files::new();
    let folder = course.join(CHALLENGES);
    if folder.is_dir() {
        collect_files(&OwnDisk, &folder, &format!("{CHALLENGES}/"), MAX_DEPTH, TEXTS, &mut files)?;
    }
    Ok(files)
}
