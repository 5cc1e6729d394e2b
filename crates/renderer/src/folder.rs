//! Reads a folder of lessons from disk.

use std::fs;
use std::path::Path;

use super::languages::FOLDER;
use crate::lesson::course::Files;
use crate::lesson::parcel;
use crate::script::error::escaped;
use crate::text_file;

/// The maximum size of one file.
const MAX_FILE_BYTES: usize = 1 << 20;
/// The maximum nesting of folders.
const MAX_DEPTH: usize = 4;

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
        if path.is_dir() && depth > 0 {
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

/// Reads a folder of lessons, the folder of one lesson, or one lesson's text, as a course. Returns `None` if the path
/// is none of these kinds.
pub fn read_lessons(path: &Path) -> Option<Result<Files, String>> {
    let name = path.canonicalize().ok()?.file_name()?.to_string_lossy().into_owned();
    if !path.is_dir() {
        let text = match name.ends_with(".md").then(|| read_file(path))? {
            Ok(text) => text,
            Err(why) => return Some(Err(why)),
        };
        let files = parcel::of_text(&name, &text)?;
        // The scripts of a `lesson.md` are beside it.
        let is_in_folder = name == "lesson.md" && text.contains(".raft");
        return if is_in_folder {
            read_lessons(path.canonicalize().ok()?.parent()?)
        } else {
            Some(Ok(files))
        };
    }
    Some(read(path).and_then(|files| {
        if files.contains_key("lesson.md") {
            Ok(files
                .into_iter()
                .map(|(path, text)| (format!("{}/{path}", parcel::id_of(&name)), text))
                .collect())
        } else if files.keys().any(|path| path.ends_with("/lesson.md") || path.starts_with("challenges/")) {
            Ok(files)
        } else {
            let expected = "expected a folder with lesson.md, NAME/lesson.md or challenges/NAME.md in it";
            Err(format!("{}: {expected}", escaped(&path.display().to_string())))
        }
    }))
}
