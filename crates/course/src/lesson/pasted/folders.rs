//! Says which files of a folder or an archive come from the same student.
//!
//! | from | a file's path | its student's folder |
//! |---|---|---|
//! | Moodle | `Ann Lee_71_assignsubmission_file/a.txt` | `Ann Lee_71` |
//! | Canvas | `leeann_LATE_340934_2084902_a.txt` | `leeann_LATE_340934` |
//! | Blackboard | `Week 3_alee_attempt_2027-01-04-10-00-00_a.txt` | `Week 3_alee` |
//! | elsewhere | `Ann/answers/a.txt` | `Ann` |

/// The files and folders that an operating system adds by itself.
const SYSTEM_NAMES: [&str; 4] = ["__MACOSX", ".DS_Store", "Thumbs.db", "desktop.ini"];
/// The minimum length of the numbers that Canvas gives to users and files.
const MIN_CANVAS_DIGITS: usize = 3;

pub(super) fn is_system_file(path: &str) -> bool {
    path.split('/').any(|name| SYSTEM_NAMES.contains(&name) || name.starts_with("._"))
}

/// Returns the student's folder for each path; `None` for one that lies beside those folders. A folder's path ends with `/`.
pub(super) fn find_students<'a>(paths: &[&'a str]) -> Vec<Option<&'a str>> {
    let top = measure_top_folder(paths);
    let find_subfolder = |path: &'a str| Some(&path[..top + path.get(top..)?.find('/')?]);
    paths.iter().map(|path| find_on_platform(path).or_else(|| find_subfolder(path))).collect()
}

/// Returns the length of the path of the innermost folder that has everything, with its last `/`.
fn measure_top_folder(paths: &[&str]) -> usize {
    let mut sorted = paths.to_vec();
    sorted.sort_unstable();
    // An archive may also list the folders around that one.
    let is_around = |pair: &&[&str]| pair[0].ends_with('/') && pair[1].starts_with(pair[0]);
    let first = sorted.windows(2).take_while(is_around).count();
    let Some((first, last)) = sorted.get(first).zip(sorted.last()) else { return 0 };
    let shared = first.bytes().zip(last.bytes()).take_while(|(one, other)| one == other).count();
    first.as_bytes()[..shared].iter().rposition(|byte| *byte == b'/').map_or(0, |slash| slash + 1)
}

fn find_on_platform(path: &str) -> Option<&str> {
    let mut start = 0;
    for name in path.split('/') {
        if let Some(length) = name.find("_assignsubmission_").or_else(|| measure_blackboard(name)) {
            return Some(&path[..start + length]);
        }
        if let Some(length) = measure_canvas(name) {
            return Some(&path[..start + length]);
        }
        start += name.len() + 1;
    }
    None
}

fn measure_blackboard(name: &str) -> Option<usize> {
    let (student, time) = name.split_once("_attempt_")?;
    let numbers = time.split(['-', '_', '.']).take_while(|word| is_number(word, 2));
    (numbers.count() >= 6).then_some(student.len())
}

fn measure_canvas(name: &str) -> Option<usize> {
    let (student, rest) = name.split_once('_')?;
    let rest = rest.strip_prefix("LATE_").or(rest.strip_prefix("late_")).unwrap_or(rest);
    let (user, rest) = rest.split_once('_')?;
    let is_upload =
        rest.split_once('_').is_some_and(|(id, file)| is_number(id, MIN_CANVAS_DIGITS) && file.contains('.'));
    let is_submission = is_upload || ["text.html", "link.html"].contains(&rest);
    (is_submission && is_number(user, MIN_CANVAS_DIGITS) && !student.contains(char::is_uppercase))
        .then(|| name.len() - rest.len() - 1)
}

fn is_number(word: &str, min_digits: usize) -> bool {
    word.len() >= min_digits && word.bytes().all(|byte| byte.is_ascii_digit())
}
