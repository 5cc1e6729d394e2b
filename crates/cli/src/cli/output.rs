//! Standard output that survives a closed pipe (`raftarium run … | head`): further output is dropped, and the
//! scripts keep running.

use std::io::{BufWriter, Stdout, Write, stdout};

use crate::script::error::for_terminal;

/// Buffered standard output. The writer is `None` after the first error.
pub struct Output {
    writer: Option<BufWriter<Stdout>>,
}

impl Output {
    pub fn new() -> Output {
        Output { writer: Some(BufWriter::new(stdout())) }
    }

    /// Writes a line, or several, with their control characters escaped.
    pub fn line(&mut self, text: impl std::fmt::Display) {
        if let Some(writer) = &mut self.writer
            && writeln!(writer, "{}", for_terminal(&text.to_string())).is_err()
        {
            self.writer = None;
        }
    }

    pub fn flush(&mut self) {
        if let Some(writer) = &mut self.writer
            && writer.flush().is_err()
        {
            self.writer = None;
        }
    }
}

impl Drop for Output {
    fn drop(&mut self) {
        self.flush();
    }
}
