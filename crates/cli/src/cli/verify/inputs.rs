//! Reads the arguments of `raftarium verify`: codes, files and folders.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use crate::cli::file;
use crate::lesson::marks::SavedList;
use crate::lesson::pasted::{MAX_FILE_BYTES, MAX_PART_BYTES, Obstacle, Rejection, Source, Unpacker};
use crate::script::error::escaped;
use crate::slices::finish;

/// The sources, and the files that they were read from.
#[derive(Default)]
pub(super) struct Inputs {
    pub sources: Vec<Source>,
    pub files: Vec<PathBuf>,
    /// The list of marks that is about to be replaced. It may lie in a folder of hand-ins.
    marks: Option<PathBuf>,
}

impl Inputs {
    /// Reads all arguments. `marks` is the file of `--marks`.
    pub fn read(arguments: &[String], marks: Option<&Path>) -> Result<Inputs, String> {
        let marks =
            marks.filter(|path| read_saved_list(path).is_some()).and_then(|path| path.canonicalize().ok());
        let mut inputs = Inputs { marks, ..Inputs::default() };
        for argument in arguments {
            let source =
                inputs.read_argument(argument).map_err(|why| format!("{}: {why}", escaped(argument)))?;
            inputs.sources.push(source);
        }
        Ok(inputs)
    }

    fn read_argument(&mut self, argument: &str) -> Result<Source, String> {
        let path = Path::new(argument);
        let describe = |rejection: Rejection| format!("is not read, because {}", rejection.describe());
        match fs::metadata(path) {
            Ok(found) if argument != "-" && found.is_dir() => {
                let name = name_path(argument.trim_end_matches(std::path::is_separator));
                let mut unpacker = Unpacker::new(&name, file::decode);
                self.add_folder(&mut unpacker, path, &name).map_err(describe)?;
                Ok(unpacker.finish())
            }
            Err(error) if argument != "-" => match Source::from_text("", argument) {
                Ok(source) if source.has_code() => Ok(source),
                _ if error.kind() == ErrorKind::NotFound => {
                    Err("there is no such file or folder, and it is no code either".into())
                }
                _ => Err(format!("cannot be read: {error}")),
            },
            Ok(_) | Err(_) => {
                self.files.push(path.into());
                let bytes = file::read_bytes(path, MAX_FILE_BYTES)?;
                let name = if argument == "-" { String::new() } else { name_path(argument) };
                Source::from_file(&name, &bytes, file::decode).map_err(describe)
            }
        }
    }

    /// Adds a folder's files in the order of their names. It follows no link to a folder, which might lead in a circle.
    fn add_folder(&mut self, unpacker: &mut Unpacker, folder: &Path, name: &str) -> Result<(), Rejection> {
        let Ok(mut entries) = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>) else {
            return finish(unpacker.add_file(name, Err(Obstacle::Broken)));
        };
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            let path = entry.path();
            let name = format!("{name}/{}", entry.file_name().to_string_lossy());
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                unpacker.add_folder(&name)?;
                self.add_folder(unpacker, &path, &name)?;
            } else if self.marks.is_none() || path.canonicalize().ok() != self.marks {
                finish(unpacker.add_file(&name, read_file(&path).as_deref().map_err(|why| *why)))?;
                self.files.push(path);
            }
        }
        Ok(())
    }
}

/// Returns `None` if the file is no list of marks.
pub(super) fn read_saved_list(path: &Path) -> Option<SavedList> {
    path.is_file().then(|| SavedList::read(&file::read_text(path, MAX_PART_BYTES).ok()?))?
}

fn name_path(path: &str) -> String {
    path.replace(std::path::MAIN_SEPARATOR, "/")
}

fn read_file(path: &Path) -> Result<Vec<u8>, Obstacle> {
    match fs::metadata(path).map_err(|_| Obstacle::Broken)? {
        found if !found.is_file() => Err(Obstacle::NoText),
        found if found.len() > MAX_FILE_BYTES as u64 => Err(Obstacle::TooLarge),
        _ => file::read_bytes(path, MAX_FILE_BYTES).map_err(|_| Obstacle::Broken),
    }
}
