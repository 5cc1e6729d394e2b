//! The one way in which a server renames a file.

use std::path::Path;
use std::time::Duration;
use std::{fs, io, thread};

const MAX_ATTEMPTS: u32 = 50;
const PAUSE: Duration = Duration::from_millis(20);

/// Like [`fs::rename`], but tries for a second. Windows refuses a rename while a virus scanner has the file open, and
/// so do its shared folders on other systems.
pub(crate) fn rename(from: &Path, to: &Path) -> io::Result<()> {
    retry(|| fs::rename(from, to), || thread::sleep(PAUSE))
}

/// The systems report a busy file with many different errors, so only a missing file is final.
fn retry(mut attempt: impl FnMut() -> io::Result<()>, mut pause: impl FnMut()) -> io::Result<()> {
    for _ in 1..MAX_ATTEMPTS {
        match attempt() {
            Err(error) if error.kind() != io::ErrorKind::NotFound => pause(),
            result => return result,
        }
    }
    attempt()
}

#[cfg(test)]
mod tests {
    use std::io::ErrorKind::{NotFound, PermissionDenied};

    use super::*;

    #[test]
    fn a_rename_is_tried_again_but_not_for_ever() {
        let run = |failures, kind: io::ErrorKind| {
            let mut attempts = 0;
            let attempt = || {
                attempts += 1;
                if attempts > failures { Ok(()) } else { Err(kind.into()) }
            };
            (retry(attempt, || {}).is_ok(), attempts)
        };
        assert_eq!(run(3, PermissionDenied), (true, 4));
        assert_eq!(run(u32::MAX, PermissionDenied), (false, MAX_ATTEMPTS));
        assert_eq!(run(u32::MAX, NotFound), (false, 1));
    }
}
