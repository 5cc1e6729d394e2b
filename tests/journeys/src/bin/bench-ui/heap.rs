//! Measures the memory use of a long session. To play half an hour in a few minutes, the page gets frames as fast as it
//! can handle them, with timestamps 1/60 s apart. Only the browser's painting is left out.

use journeys::{Page, long_journey};
use serde_json::{Value, json};

use crate::frames::choose_speed;

/// When to measure, in minutes.
const MINUTES: [u64; 4] = [1, 10, 20, 30];
const FRAMES_PER_MINUTE: u64 = 60 * 60;

/// A script that runs frames back to back and exposes the WebAssembly memory.
const FAST_FRAMES: &str = "
    let now = 0, last = 0, wanted = new Map();
    const { port1, port2 } = new MessageChannel();
    window.framesDone = 0; window.framesWanted = 0;
    const one = () => {
        if (!wanted.size || window.framesDone >= window.framesWanted) return;
        const due = wanted; wanted = new Map(); now += 1000 / 60; window.framesDone += 1;
        due.forEach(callback => callback(now)); port2.postMessage(0) };
    port1.onmessage = one;
    window.requestAnimationFrame = callback => { wanted.set(++last, callback); return last };
    window.cancelAnimationFrame = id => wanted.delete(id);
    window.hasten = until => { window.framesWanted = until; port2.postMessage(0) };
    for (const name of ['instantiate', 'instantiateStreaming']) {
        const real = WebAssembly[name];
        WebAssembly[name] = async (...given) => {
            const made = await real(...given);
            window.compiled = (made.instance ?? made).exports.memory; return made } }
    setInterval(() => { if (window.framesDone < 300) { window.framesWanted += 6; port2.postMessage(0) } }, 100)";

pub fn measure() {
    long_journey("half an hour", async |page: Page| {
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": FAST_FRAMES })).await;
        let address = page.address().await;
        page.navigate(&address).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.run_command("load c1 rate=20/s").await;
        // Speed 1/30. At slower speeds the page requests fewer frames and waits in real time.
        choose_speed(&page, 3).await;
        page.devtools("Performance.enable", json!({})).await;
        println!("| minutes | JS heap MB | WebAssembly MB | DOM nodes | listeners |\n|--:|--:|--:|--:|--:|");
        for minutes in MINUTES {
            play_until(&page, minutes * FRAMES_PER_MINUTE).await;
            print_memory(&page, minutes).await;
        }
    });
}

async fn play_until(page: &Page, frames: u64) {
    let _: Value = page.eval("window.hasten(arguments[0])", vec![json!(frames)]).await;
    loop {
        tokio::time::sleep(std::time::Duration::from_millis(200)).await;
        let done: u64 = page.eval("return window.framesDone", vec![]).await;
        if done >= frames {
            return;
        }
    }
}

async fn print_memory(page: &Page, minutes: u64) {
    page.devtools("HeapProfiler.collectGarbage", json!({})).await;
    let counted = page.devtools("Performance.getMetrics", json!({})).await;
    let metrics = counted["metrics"].as_array().cloned().unwrap_or_default();
    let value = |name: &str| {
        metrics.iter().find(|m| m["name"] == name).and_then(|m| m["value"].as_f64()).unwrap_or(f64::NAN)
    };
    let compiled: u64 = page.eval("return window.compiled?.buffer.byteLength ?? 0", vec![]).await;
    let mega = |bytes: f64| bytes / 1e6;
    println!(
        "| {minutes} | {:.1} | {:.1} | {} | {} |",
        mega(value("JSHeapUsedSize")),
        mega(compiled as f64),
        value("Nodes"),
        value("JSEventListeners"),
    );
}
