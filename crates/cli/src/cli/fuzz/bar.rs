//! Shows progress: a bar on a terminal, otherwise an occasional line.

use std::io::{IsTerminal, stderr};
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressStyle};

use super::Results;

/// The interval between progress lines without a terminal.
const LINE_INTERVAL: Duration = Duration::from_secs(30);

const STYLE: &str = "{bar:32} {percent}% · {human_pos} of {human_len} seeds · {per_sec} · {eta} left · {msg}";

/// Counts and shows the finished seeds.
pub struct Bar {
    bar: Option<ProgressBar>,
    total_seeds: u64,
    finished_seeds: AtomicU64,
    events: AtomicU64,
    start: Instant,
    last_line: Mutex<Instant>,
}

impl Bar {
    pub fn new(total_seeds: u64) -> Bar {
        let style = || ProgressStyle::with_template(STYLE).expect("the template is valid");
        let bar = stderr().is_terminal().then(|| ProgressBar::new(total_seeds).with_style(style()));
        let (done, events, start) = (AtomicU64::new(0), AtomicU64::new(0), Instant::now());
        Bar { bar, total_seeds, finished_seeds: done, events, start, last_line: Mutex::new(start) }
    }

    /// Counts a finished seed.
    pub(crate) fn record_seed(&self, results: &Results) {
        let done = self.finished_seeds.fetch_add(1, Ordering::Relaxed) + 1;
        let events = self.events.fetch_add(results.counts.events, Ordering::Relaxed) + results.counts.events;
        let rate = (events as u128 * 1_000) / self.start.elapsed().as_millis().max(1);
        if let Some(bar) = &self.bar {
            bar.inc(1);
            if done.is_multiple_of(64) {
                bar.set_message(format!("{rate} events/s"));
            }
        } else if let Ok(mut last) = self.last_line.try_lock()
            && last.elapsed() >= LINE_INTERVAL
        {
            *last = Instant::now();
            let left = self.start.elapsed().as_secs() * (self.total_seeds - done) / done;
            eprintln!("{done} of {} seeds, {rate} events/s, {left} s left", self.total_seeds);
        }
    }

    pub fn finish(&self) {
        self.bar.iter().for_each(ProgressBar::finish_and_clear);
    }
}
