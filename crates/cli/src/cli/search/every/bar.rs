//! The progress bar of `--every`, shown only on a terminal.

use std::io::{IsTerminal, stderr};

use indicatif::{ProgressBar, ProgressStyle};

use crate::search::every::Progress;

const STYLE: &str = "{bar:32} {human_pos} of {human_len} · {elapsed} · {msg}";

/// A progress bar for the current search depth. The size of the next depth isn't known in advance.
pub struct Bar(Option<ProgressBar>);

impl Bar {
    /// Returns an empty bar; nothing is shown if standard error is not a terminal.
    pub fn new() -> Bar {
        let style = || ProgressStyle::with_template(STYLE).expect("the template is valid");
        Bar(stderr().is_terminal().then(|| ProgressBar::new(1).with_style(style())))
    }

    /// Shows how far the exploration is.
    pub fn update(&self, progress: Progress) {
        let Some(bar) = &self.0 else { return };
        bar.set_length(progress.total as u64);
        bar.set_position(progress.done as u64);
        bar.set_message(format!("runs of {} steps, {} states so far", progress.steps, progress.states));
    }

    /// Removes the bar.
    pub fn finish(&self) {
        self.0.iter().for_each(ProgressBar::finish_and_clear);
    }
}
