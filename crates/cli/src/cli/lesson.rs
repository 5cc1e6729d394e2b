//! `raftarium lesson`: checks lessons, renders them, and prepares their translations.

mod out_folder;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Args, Subcommand};
use raftarium_renderer::disk::OwnDisk;
use raftarium_renderer::{fallback, folder, hosting};

use super::destination::{Destination, write_all};
use super::output::Output;
use crate::lesson::Fault;
use crate::lesson::check::{
    check, find_guessable_answers, find_redundant_statements, find_unclear_wording, try_attempts,
};
use crate::lesson::course::{Course, Files};
use crate::lesson::data::OWN_COURSE_START;
use crate::lesson::hand_out::Included;
use crate::lesson::languages;
use crate::script::error::escaped;
use out_folder::OutFolder;

pub use raftarium_renderer::fallback::lists;
pub use raftarium_renderer::folder::read;
pub(super) use raftarium_renderer::folder::read_lessons;
pub(super) use raftarium_renderer::render::render;

/// The folder of a site that has its lessons.
const SITE_LESSONS: &str = "lessons/";

#[derive(Debug, Subcommand)]
pub enum Lesson {
    /// Plays all lessons and challenges in a folder, and reports each error with its file and line.
    ///
    /// Warns of goals that are still reached when a statement of the solution is left out. Also plays each task in
    /// other orders, from the default client and with the page's buttons, and warns of dead ends.
    /// Warns of answers that can be guessed from the length, form or position of their options.
    /// Lists what each language in languages/ has yet to translate, which is no error.
    ///
    /// Exit status: 0 if there is no error, 1 if there is one, 2 if the folder cannot be read.
    Check {
        /// The folder that contains NAME/lesson.md for each lesson, and challenges/NAME.md for each challenge.
        #[arg(value_name = "DIR")]
        folder: PathBuf,
    },
    /// Renders all lessons and challenges of a folder: data for the app, and plain pages.
    ///
    /// Leaves out the speaker's notes, and the challenges' hints and solutions, unless you ask for them.
    ///
    /// If `RAFTARIUM_SITE` holds the site's address, the previews of its links get a picture.
    ///
    /// Exit status: 0 on success, 1 if a text has an error, 2 if a file cannot be read or written.
    Build {
        /// The folder of the lessons.
        #[arg(value_name = "DIR")]
        folder: PathBuf,
        /// The output folder. It is created if necessary.
        #[arg(value_name = "OUT")]
        out: PathBuf,
        /// Write a complete site for any static host: the app, with these lessons as its course.
        #[arg(long)]
        site: bool,
        #[command(flatten)]
        extras: Extras,
        /// Also replace files in OUT that aren't from an earlier build, or that have been changed since.
        #[arg(long)]
        force: bool,
    },
    /// Writes a language's files in DIR/languages/CODE, with an empty place for each text that needs translating.
    ///
    /// Keeps what is translated. If its English has changed, it becomes a comment above the new place.
    ///
    /// Exit status: 0 on success, 2 if a name is unknown, or a file cannot be read or written.
    Translate {
        /// The folder of the lessons.
        #[arg(value_name = "DIR")]
        folder: PathBuf,
        /// The language, such as de or pt-BR.
        code: String,
        /// Further files to begin: a lesson's name, challenges/NAME, glossary or misconceptions.
        names: Vec<String>,
    },
}

/// The options that give students what only their teacher reads by default.
#[derive(Clone, Copy, Debug, Args)]
pub struct Extras {
    /// Include the lessons' speaker's notes.
    #[arg(long)]
    with_notes: bool,
    /// Include the challenges' hints.
    #[arg(long)]
    with_hints: bool,
    /// Include the challenges' solutions.
    #[arg(long)]
    with_solutions: bool,
}

impl Extras {
    pub(super) fn included(self) -> Included {
        Included { notes: self.with_notes, hints: self.with_hints, solutions: self.with_solutions }
    }

    /// Returns a sentence for each thing that this course has, and that students don't get.
    pub(super) fn describe_omissions(self, course: &Course) -> Vec<&'static str> {
        let has_notes = course.lessons.iter().flat_map(|it| &it.steps).any(|step| !step.notes.is_empty());
        let has_challenges = !course.challenges.is_empty();
        let omissions = [
            (has_notes && !self.with_notes, "The speaker's notes are left out; --with-notes includes them."),
            (
                has_challenges && !self.with_hints,
                "The challenges' hints are left out; --with-hints includes them.",
            ),
            (
                has_challenges && !self.with_solutions,
                "The challenges' solutions are left out; --with-solutions includes them.",
            ),
        ];
        omissions.into_iter().filter(|(applies, _)| *applies).map(|(_, sentence)| sentence).collect()
    }
}

/// Runs the subcommand and returns its exit status.
pub fn lesson(arguments: &Lesson) -> ExitCode {
    let (Lesson::Check { folder: given }
    | Lesson::Build { folder: given, .. }
    | Lesson::Translate { folder: given, .. }) = arguments;
    let read =
        folder::read_with_languages(&OwnDisk, given).and_then(|files| nest_single_lesson(given, files));
    let (folder, files) = match read {
        Ok(course) => course,
        Err(why) => {
            eprintln!("{why}");
            return ExitCode::from(2);
        }
    };
    let (mut course, mut faults) = Course::read(&files, &fallback::lists());
    let mut output = Output::new();
    if matches!(arguments, Lesson::Check { .. }) {
        faults.extend(check(&course));
    }
    if course.lessons.is_empty() && course.challenges.is_empty() {
        eprintln!(
            "{}: expected a folder with NAME/lesson.md or challenges/NAME.md in it",
            escaped(&folder.display().to_string())
        );
        return ExitCode::from(2);
    }
    let is_translating = matches!(arguments, Lesson::Translate { .. });
    let translations = if is_translating { Vec::new() } else { languages::read(&course, &files) };
    faults.extend(translations.iter().flat_map(|translation| translation.faults.clone()));
    faults.sort();
    let location = |fault: &Fault| {
        format!("{}:{}", escaped(&folder.join(&*fault.file).display().to_string()), fault.line)
    };
    for fault in &faults {
        output.line(format!("{}: {}", location(fault), fault.message));
    }
    // Skip the warnings after an error, because they could just be consequences of it.
    let is_played = matches!(arguments, Lesson::Check { .. }) && faults.is_empty();
    let mut warnings = Vec::new();
    if is_played {
        let attempts = try_attempts(&course);
        output.line(attempts.to_string());
        warnings = [
            find_redundant_statements(&course),
            attempts.warnings,
            find_guessable_answers(&course),
            find_unclear_wording(&course),
        ]
        .concat();
    }
    for warning in &warnings {
        output.line(format!("{}: warning: {}", location(warning), warning.message));
    }
    for translation in translations.iter().filter(|_| matches!(arguments, Lesson::Check { .. })) {
        for remark in &translation.remarks {
            output.line(format!("{}: to translate: {}", location(remark), remark.message));
        }
        output.line(&translation.summary);
    }
    let (lessons, challenges) = (course.lessons.len(), course.challenges.len());
    let warned = match warnings.len() {
        0 => String::new(),
        1 => ", 1 warning".into(),
        many => format!(", {many} warnings"),
    };
    output.line(format!("{lessons} lessons, {challenges} challenges, {} faults{warned}", faults.len()));
    if !faults.is_empty() {
        return ExitCode::FAILURE;
    }
    let written = match arguments {
        Lesson::Check { .. } => Ok(()),
        Lesson::Build { out, site, force, extras, .. } => {
            let omissions = extras.describe_omissions(&course);
            course.withhold(extras.included());
            let out = OutFolder { path: out, is_site: *site, is_forced: *force };
            out.check_apart_from(given)
                .and_then(|()| build(&course, &files, *site))
                .and_then(|built| out.write(built, &folder, files.keys()))
                .map(|()| omissions.into_iter().for_each(|sentence| output.line(sentence)))
        }
        Lesson::Translate { code, names, .. } => {
            languages::prepare(&course, &files, code, names).and_then(|files| {
                update_translation(&folder, &files)?;
                files.keys().for_each(|path| output.line(folder.join(path).display().to_string()));
                Ok(())
            })
        }
    };
    match written {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::from(2)
        }
    }
}

/// Treats a folder that holds a `lesson.md` as one lesson of its parent folder, with the challenges that it names.
fn nest_single_lesson(folder: &Path, files: Files) -> Result<(PathBuf, Files), String> {
    let name =
        folder.canonicalize().ok().and_then(|whole| Some(whole.file_name()?.to_string_lossy().into_owned()));
    match name.filter(|_| files.contains_key("lesson.md")) {
        Some(name) => {
            let files = files.into_iter().map(|(path, text)| (format!("{name}/{path}"), text)).collect();
            let above = folder.parent().filter(|_| folder.file_name().is_some());
            let course = above.map_or_else(|| folder.join(".."), Path::to_path_buf);
            let files = folder::add_challenges(files, &course)?;
            Ok((course, files))
        }
        None => Ok((folder.to_path_buf(), files)),
    }
}

/// Writes a language's files. Each keeps all that the file of its name had, so they need no guard.
fn update_translation(folder: &Path, texts: &Files) -> Result<(), String> {
    let mut files = Vec::new();
    for (path, text) in texts {
        files.push((Destination::new(&folder.join(path))?, text.as_bytes().to_vec()));
    }
    write_all(&files)
}

/// Returns the path and content of each file of a build. A site has the app, and the lessons in [`SITE_LESSONS`].
fn build(course: &Course, texts: &Files, is_site: bool) -> Result<Vec<(String, Vec<u8>)>, String> {
    if let Some(path) = texts.keys().find(|path| path.contains(['<', '>', '"', ':'])) {
        return Err(format!(
            "{}: expected a name without <, >, \" or :, because it becomes an address",
            escaped(path)
        ));
    }
    let hosting = hosting::Hosting::from_environment()?;
    let mut lessons = render(course, texts);
    let mut files = Vec::new();
    if is_site {
        files = super::open::app_files()?;
        if let Some((_, html)) = files.iter_mut().find(|(name, _)| name == "index.html") {
            *html = hosting.set_preview_picture(&String::from_utf8_lossy(html)).into_bytes();
        }
        lessons.entry("index.json".into()).and_modify(|index| index.replace_range(..1, OWN_COURSE_START));
    }
    let folder = if is_site { SITE_LESSONS } else { "" };
    files.extend(lessons.into_iter().map(|(name, text)| (format!("{folder}{name}"), text.into_bytes())));
    Ok(files)
}
