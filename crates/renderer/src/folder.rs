//! Reads a folder of lessons from disk.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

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
/// The folder of a course that has its challenges.
const CHALLENGES: &str = "challenges";

/// Reads the Markdown files and scripts of a folder, recursively.
///
/// # Errors
/// If one of them cannot be read.
pub fn read(folder: &Path) -> Result<Files, String> {
    let mut files = Files::new();
    collect_files(folder, "", MAX_DEPTH, &["md", "raft"], &mut files)?;
    Ok(files)
}

/// Like [`read`], with the translations.
pub fn read_with_languages(folder: &Path) -> Result<Files, String> {
    let (mut files, languages) = (read(folder)?, folder.join(FOLDER));
    if languages.is_dir() {
        collect_files(&languages, &format!("{FOLDER}/"), MAX_DEPTH, &["txt"], &mut files)?;
    }
    Ok(files)
}

fn collect_files(
    folder: &Path,
    prefix: &str,
    depth: usize,
    ends: &[&str],
    files: &mut Files,
) -> Result<(), String> {
    let failed = |why: String| format!("{}: {why}", escaped(&folder.display().to_string()));
    let entries = fs::read_dir(folder).map_err(|error| failed(format!("cannot be read: {error}")))?;
    for entry in entries {
        let entry = entry.map_err(|error| failed(format!("cannot be read: {error}")))?;
        let path = entry.path();
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        // A build in the course's folder has copies of the glossary and the misconceptions.
        let is_build = || path.join(MANIFEST_FILE).is_file() && path.join("index.json").is_file();
        if path.is_dir() && depth > 0 && !is_build() {
            collect_files(&path, &format!("{name}/"), depth - 1, ends, files)?;
        } else if path.extension().is_some_and(|end| ends.iter().any(|known| end == *known)) {
            files.insert(name, read_file(&path)?);
        }
    }
    Ok(())
}

fn read_file(path: &Path) -> Result<String, String> {
    text_file::read_text(path, MAX_FILE_BYTES)
        .map_err(|why| format!("{}: {why}", escaped(&path.display().to_string())))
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
    let text = match name.ends_with(".md").then(|| read_file(path))? {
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
        Err(format!("{}: {expected}", escaped(&path.display().to_string())))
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
        collect_files(&folder, &format!("{CHALLENGES}/"), MAX_DEPTH, &["md", "raft"], &mut files)?;
    }
    Ok(files)
}
