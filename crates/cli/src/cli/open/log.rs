//! The message log of another Raft, which `raftarium open` serves beside the page.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use crate::cli::file::decode;
use crate::cli::judge::processes::Files;
use crate::foreign::{Corrections, Run};
use crate::log_file::{MAX_PAGE_BYTES, SERVED_LOG_PREFIX, SNIFFED_BYTES, is_log};
use crate::script::error::escaped;

pub(super) struct ServedLog {
    /// The end of the address that opens it.
    pub fragment: String,
    pub bytes: Vec<u8>,
}

/// Reads a file that is meant as a message log. Returns `None` for any other argument.
///
/// # Errors
/// If the page would refuse the log.
pub(super) fn read(path: &Path) -> Result<Option<ServedLog>, String> {
    let (name, mut head) = (path.file_name().unwrap_or_default().to_string_lossy(), Vec::new());
    // A pipe can be read only once.
    let file = path.is_file().then(|| File::open(path).ok()).flatten();
    if file.is_none_or(|file| file.take(SNIFFED_BYTES as u64).read_to_end(&mut head).is_err())
        || !is_log(&name, &head, decode)
    {
        return Ok(None);
    }
    let failed = |why: String| format!("{}: {why}", escaped(&path.display().to_string()));
    let bytes = Files::around(path).read(MAX_PAGE_BYTES).map_err(failed)?;
    Run::judge(bytes.clone(), MAX_PAGE_BYTES, decode, &Corrections::default())
        .map_err(|why| failed(why.name_page_limit()))?;
    let encode = |byte: u8| match byte {
        b'.' | b'-' | b'_' | b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    Ok(Some(ServedLog {
        fragment: format!("{SERVED_LOG_PREFIX}{}", name.bytes().map(encode).collect::<String>()),
        bytes,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_is_told_from_a_script_by_its_content() {
        let folder = tempfile::tempdir().unwrap();
        let open = |name: &str, text: &str| {
            std::fs::write(folder.path().join(name), text).unwrap();
            read(&folder.path().join(name)).map(|log| log.map(|log| log.fragment))
        };
        let line = r#"{"event":"start","server":"a"}"#;
        assert_eq!(open("my run.txt", line), Ok(Some("#log=my%20run.txt".into())));
        assert_eq!(open("a.raft", &format!("# {line}\nrun 1s")), Ok(None));
        for server in ["b", "c"] {
            open(&format!("{server}.jsonl"), &format!(r#"{{"event":"run","server":"{server}"}}"#)).unwrap();
        }
        let joined = read(&folder.path().join("b.jsonl")).unwrap().unwrap().bytes;
        assert_eq!(
            Run::judge(joined, MAX_PAGE_BYTES, decode, &Corrections::default()).unwrap().log.servers,
            ["b", "c"]
        );
        assert!(open("a.jsonl", "run 1s").unwrap_err().contains("a.jsonl: is no message log"));
    }
}
