//! The terminal in which servers and `raftarium cluster` run.

use std::path::Path;

/// Returns a path as one word of a command that the user can paste into a shell.
pub fn quote(path: &Path) -> String {
    let text = path.to_string_lossy();
    shlex::try_quote(&text).map_or_else(|_| text.to_string(), Into::into)
}

/// Returns a future that waits until the terminal is closed. Under `nohup` it waits for ever.
#[cfg(unix)]
pub(super) fn closed() -> Result<impl Future<Output = ()>, String> {
    use tokio::signal::unix::{SignalKind, signal};
    // Only unsafe code can ask whether a signal is ignored, but a child process inherits that.
    let probe = std::process::Command::new("/bin/sh").args(["-c", "kill -HUP $$"]).output();
    let is_ignored = probe.is_ok_and(|child| child.status.success());
    let hangup = (!is_ignored).then(|| signal(SignalKind::hangup()));
    let hangup = hangup.transpose().map_err(|error| error.to_string())?;
    Ok(async move {
        match hangup {
            Some(mut hangup) => hangup.recv().await.unwrap_or_default(),
            None => std::future::pending().await,
        }
    })
}

/// Returns a future that waits until the console is closed.
#[cfg(windows)]
pub(super) fn closed() -> Result<impl Future<Output = ()>, String> {
    let mut close = tokio::signal::windows::ctrl_close().map_err(|error| error.to_string())?;
    Ok(async move { close.recv().await.unwrap_or_default() })
}

/// Keeps `stty tostop` from stopping this process when it writes from the background. Call it before other threads run.
pub fn allow_background_output() {
    #[cfg(unix)]
    let _ = nix::sys::signal::SigSet::from(nix::sys::signal::SIGTTOU).thread_block();
}

/// Makes a write beyond `ulimit -f` fail like a write to a full disk. Otherwise a signal would end the process without a
/// message. Call it before other threads run.
pub fn survive_file_size_limit() {
    #[cfg(unix)]
    let _ = nix::sys::signal::SigSet::from(nix::sys::signal::SIGXFSZ).thread_block();
}
