//! Measures the main thread's CPU time per frame, which a busy machine hardly changes.
//!
//! Frames are counted in a second pass, because counting forces frames that the page would skip. Screen updates are
//! counted in a third, because browser animations continue while the main thread is busy.

use std::time::Duration;

use journeys::{Page, long_journey};
use serde_json::{Value, json};

/// One benchmark case, printed as a table row.
#[derive(Clone, Copy)]
pub struct Row {
    /// The title. If it ends in `History`, the measurement is made with the History shown instead of the ring.
    /// If it ends in `transcript`, *Commands* is open, and if in `chart`, so is the clients' chart.
    pub title: &'static str,
    /// The position of the speed slider.
    pub speed: usize,
    /// Lines to run first.
    pub setup: &'static [&'static str],
}

/// The browser's performance counters since the page loaded.
struct Metrics {
    script: f64,
    task: f64,
    layouts: f64,
    styles: f64,
}

/// How long frames are counted.
const MEASURING_TIME: Duration = Duration::from_secs(4);
/// Time for the page to settle and for the browser to optimize its code.
const WARM_UP: Duration = Duration::from_secs(2);
/// A frame that takes longer than this many milliseconds has missed 60 Hz.
const FRAME_BUDGET_MS: f64 = 1_000.0 / 60.0 * 1.5;

pub const HEADING: &str = "\
| what | CPU | script ms | task ms | layouts | styles | frames/s | over budget | drawn/s | messages |
|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|";

/// The tool that costs the most in each frame. Loaded clusters are measured with this tool open.
const COSTLIEST_TOOL: &str = "Events";

/// Records the time of each frame.
const RECORD_FRAME_TIMES: &str = "const at = window.framesAt = []; let last = 0;
    const note = now => { at.push(now); last = requestAnimationFrame(note) };
    requestAnimationFrame(note); window.noteNoMore = () => cancelAnimationFrame(last)";

/// Measures one case on our page and prints its row.
pub fn measure(row: &'static Row, throttle: u32) {
    long_journey(row.title, move |page| async move {
        page.wait_for("a leader", async |page| page.leader().await).await;
        prepare(&page, row).await;
        print_frames(&page, row.title, throttle).await;
        assert_eq!(page.count(".tool").await, usize::from(choose_tool(row).is_some()), "the tool stays open");
    });
}

/// Measures another page in its initial state and prints its row.
pub fn measure_other_page(address: String, throttle: u32) {
    long_journey("another page", move |page| async move {
        page.navigate(&address).await;
        print_frames(&page, &address, throttle).await;
    });
}

/// Prints the work that our page does in one second while paused.
pub fn measure_paused() {
    long_journey("paused", |page| async move {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.click_button("Pause").await;
        page.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await;
        tokio::time::sleep(WARM_UP).await;
        let before = Metrics::read_from(&page).await;
        tokio::time::sleep(MEASURING_TIME).await;
        let spent = Metrics::read_from(&page).await.since(&before);
        let Metrics { script, task, layouts, styles } = spent.per_frame(MEASURING_TIME.as_secs_f64());
        println!(
            "| 5 servers, paused (in a second) | ÷1 | {script:.2} | {task:.2} | {layouts:.2} | {styles:.2} | – | – | – | – |"
        );
    });
}

/// Returns the tool that `RAFTARIUM_TOOL` names, or else the costliest tool for a loaded cluster; `None` for no tool.
fn choose_tool(row: &Row) -> Option<String> {
    let has_commands = row.title.ends_with("transcript") || row.title.ends_with("chart");
    let tool = if has_commands { "Commands" } else { COSTLIEST_TOOL };
    let has_tool = !row.setup.is_empty();
    std::env::var("RAFTARIUM_TOOL").ok().or_else(|| has_tool.then(|| tool.into()))
}

async fn prepare(page: &Page, row: &Row) {
    for line in row.setup {
        page.run_command(line).await;
    }
    if !row.setup.is_empty() {
        page.run_command("run until leader").await;
        // Reach the steady number of messages in flight.
        page.run_command("run 300ms").await;
        page.wait_for("a leader", async |page| page.leader().await).await;
    }
    if let Some(tool) = choose_tool(row) {
        page.open_tool(&tool).await;
    }
    if row.title.ends_with("History") {
        page.open_history().await;
    }
    if row.title.ends_with("chart") {
        page.run_palette_command("clients chart").await;
        page.wait_until("document.querySelector('.clients-chart svg')").await;
    }
    choose_speed(page, row.speed).await;
}

/// Sets the position of the speed slider.
pub async fn choose_speed(page: &Page, stop: usize) {
    let set = "const slider = document.querySelector('.speed input'); slider.value = arguments[0];
        slider.dispatchEvent(new InputEvent('input', { bubbles: true }))";
    let _: Value = page.eval(set, vec![json!(stop)]).await;
}

async fn print_frames(page: &Page, title: &str, throttle: u32) {
    page.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await;
    page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": throttle })).await;
    tokio::time::sleep(WARM_UP).await;
    let before = Metrics::read_from(page).await;
    let mut crowds = Vec::new();
    for _ in 0..4 {
        tokio::time::sleep(MEASURING_TIME / 4).await;
        crowds.push(messages_in_flight(page).await);
    }
    let spent = Metrics::read_from(page).await.since(&before);
    let _: Value = page.eval(RECORD_FRAME_TIMES, vec![]).await;
    tokio::time::sleep(MEASURING_TIME).await;
    let at: Vec<f64> = page.eval("window.noteNoMore(); return window.framesAt", vec![]).await;
    let frames = at.len().max(2) - 1;
    let seconds = (at.last().unwrap_or(&0.0) - at.first().unwrap_or(&0.0)) / 1_000.0;
    let rate = frames as f64 / seconds;
    let over = at.windows(2).filter(|pair| pair[1] - pair[0] > FRAME_BUDGET_MS).count();
    let Metrics { script, task, layouts, styles } = spent.per_frame(rate * MEASURING_TIME.as_secs_f64());
    let drawn = count_screen_updates(page).await as f64 / MEASURING_TIME.as_secs_f64();
    let messages = crowds.iter().sum::<u64>() / crowds.len() as u64;
    println!(
        "| {title} | ÷{throttle} | {script:.2} | {task:.2} | {layouts:.2} | {styles:.2} | {rate:.0} | {over} of {frames} | {drawn:.0} | {messages} |"
    );
}

/// Counts the screen updates in the browser's trace.
async fn count_screen_updates(page: &Page) -> usize {
    let of_what =
        json!({ "transferMode": "ReturnAsStream", "traceConfig": { "includedCategories": ["viz"] } });
    page.devtools("Tracing.start", of_what).await;
    tokio::time::sleep(MEASURING_TIME).await;
    page.devtools("Tracing.end", json!({})).await;
    let mut record = String::new();
    loop {
        // WebDriver doesn't pass on the event that announces the stream and its handle, but the first handle is always 1.
        let read = async |page: Page| page.try_devtools("IO.read", json!({ "handle": "1" })).await.ok();
        let part = page.wait_for("the trace", read).await;
        record += part["data"].as_str().unwrap_or_default();
        if part["eof"] == true {
            return record.matches(r#""Display::DrawAndSwap""#).count();
        }
    }
}

/// Returns the number of messages in flight; zero on other pages.
async fn messages_in_flight(page: &Page) -> u64 {
    page.eval("return Number(document.querySelector('[data-flights]')?.dataset.flights ?? 0)", vec![]).await
}

/// Returns the main thread's CPU time so far, in milliseconds.
pub async fn read_task_time(page: &Page) -> f64 {
    Metrics::read_from(page).await.task
}

impl Metrics {
    async fn read_from(page: &Page) -> Metrics {
        let counted = page.devtools("Performance.getMetrics", json!({})).await;
        let metrics = counted["metrics"].as_array().cloned().unwrap_or_default();
        let value = |name: &str| {
            let metric = metrics.iter().find(|metric| metric["name"] == name);
            metric.and_then(|metric| metric["value"].as_f64()).unwrap_or(f64::NAN)
        };
        Metrics {
            script: value("ScriptDuration") * 1_000.0,
            task: value("TaskDuration") * 1_000.0,
            layouts: value("LayoutCount"),
            styles: value("RecalcStyleCount"),
        }
    }

    fn since(self, before: &Metrics) -> Metrics {
        Metrics {
            script: self.script - before.script,
            task: self.task - before.task,
            layouts: self.layouts - before.layouts,
            styles: self.styles - before.styles,
        }
    }

    fn per_frame(self, frames: f64) -> Metrics {
        Metrics {
            script: self.script / frames,
            task: self.task / frames,
            layouts: self.layouts / frames,
            styles: self.styles / frames,
        }
    }
}
