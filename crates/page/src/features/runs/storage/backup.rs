//! The format of the file that holds runs, lecture and progress. `docs/formats.md` describes it.
//!
//! Opening a backup overwrites nothing. A run is skipped if the browser has the same run under that name, and gets a number
//! if a different run has the name. Missing lecture items are appended. Progress is merged: the browser's first answers
//! stay, and so do the result code with fewer actions, the topic with more answers and the rule's draft with more edits.

use crate::features::lecture::state::NamedRun;
use crate::features::lessons::progress::Progress;
use crate::features::lessons::student::StudentWork;
use crate::features::runs::pending::Backup;
use crate::features::runs::state::hash_text;
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::stored::backup::{StoredBackup, StoredStudent};
use crate::words::language::phrase;

pub(crate) const FILE_NAME: &str = "raftarium backup.txt";
const HEADER_PREFIX: &str = "# A backup of Raftarium";
/// New lines of progress and new kinds of lecture items need no new version, because they pass through unread.
const VERSION: u32 = 1;
/// The format with several students. Earlier releases would drop them without a word.
const VERSION_WITH_STUDENTS: u32 = 2;
const MAX_STUDENTS: usize = 1_000;
const MAX_RUNS: usize = 10_000;
/// The limit for a progress file, whose unknown lines are kept and could otherwise fill the storage.
const MAX_PROGRESS_BYTES: usize = 1 << 20;

/// Returns whether a text's first line says that it is a backup, or the progress file of an earlier release.
pub(crate) fn has_header(text: &str) -> bool {
    text.starts_with(HEADER_PREFIX) || Progress::is_progress_file(text)
}

/// Returns the file's text, or says that it would be too large to open again.
pub fn write(Backup { runs, playlist, progress, students }: Backup) -> Result<String, String> {
    let count = runs.len();
    let runs = runs.into_iter().map(|run| [run.name, run.text]).collect();
    let version = if students.is_empty() { VERSION } else { VERSION_WITH_STUDENTS };
    let students = students
        .into_iter()
        .map(|StudentWork { identities, progress }| StoredStudent { identities, progress })
        .collect();
    let body = serde_json::to_string(&StoredBackup { runs, playlist, progress, students })
        .map_err(|why| why.to_string())?;
    let text = format!("{HEADER_PREFIX}, format {version}, checksum {:016x}\n{body}\n", hash_text(&body));
    check_size(&text, count)?;
    Ok(text)
}

/// Reads a backup or a progress file, or says why it is refused.
///
/// The runs aren't parsed. One that this release can't play must neither be dropped nor keep the others out.
pub fn read(text: &str) -> Result<Backup, String> {
    if Progress::is_progress_file(text) {
        return read_progress(text);
    }
    check_size(text, 0)?;
    let damaged = || phrase!("backup.damaged").to_string();
    let rest = text.strip_prefix(HEADER_PREFIX).ok_or_else(|| phrase!("backup.other_kind").to_string())?;
    let (version, rest) =
        rest.strip_prefix(", format ").and_then(|it| it.split_once(',')).ok_or_else(damaged)?;
    match version.parse() {
        Ok(VERSION | VERSION_WITH_STUDENTS) => {}
        Ok(0) | Err(_) => return Err(damaged()),
        Ok(_) => return Err(phrase!("backup.newer").to_string()),
    }
    let (checksum, body) = rest.split_once('\n').ok_or_else(damaged)?;
    if checksum.trim() != format!("checksum {:016x}", hash_text(body.trim())) {
        return Err(damaged());
    }
    let StoredBackup { mut runs, playlist, progress, students } =
        serde_json::from_str(body).map_err(|_| damaged())?;
    check_size(text, runs.len())?;
    runs.sort();
    let has_bad_run =
        runs.iter().flatten().any(String::is_empty) || runs.windows(2).any(|pair| pair[0][0] == pair[1][0]);
    let has_bad_students =
        students.len() > MAX_STUDENTS || students.iter().any(|it| !Progress::is_progress_file(&it.progress));
    if has_bad_run || has_bad_students || !Progress::is_progress_file(&progress) {
        return Err(damaged());
    }
    let runs = runs.into_iter().map(|[name, text]| NamedRun { name, text }).collect();
    let students = students
        .into_iter()
        .map(|StoredStudent { identities, progress }| StudentWork { identities, progress })
        .collect();
    Ok(Backup { runs, playlist, progress, students })
}

fn read_progress(text: &str) -> Result<Backup, String> {
    if text.len() > MAX_PROGRESS_BYTES {
        return Err(phrase!("backup.long_progress", size = MAX_PROGRESS_BYTES >> 20).to_string());
    }
    if Progress::is_cut_short(text) {
        return Err(phrase!("open.cut_short").to_string());
    }
    Ok(Backup { progress: text.into(), ..Backup::default() })
}

fn check_size(text: &str, runs: usize) -> Result<(), String> {
    if text.len() > MAX_SCRIPT_BYTES || runs > MAX_RUNS {
        return Err(phrase!("backup.too_large", size = MAX_SCRIPT_BYTES >> 20, runs = MAX_RUNS).to_string());
    }
    Ok(())
}
