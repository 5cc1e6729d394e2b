//! Measures the download size and load time of a first visit on a slow phone: `cargo xtask bench-load`.
//!
//! [`Page::visit_slowly`] defines the throttling. Times are counted from the start of navigation.

use journeys::{File, Page, files, journey_from_blank_page};
use serde::Deserialize;
use serde_json::json;

/// A script that records when the picture of the first screen appears, when the timers start moving, when the rest of the page is rendered, and when the
/// first leader appears.
const RECORD_TIMINGS: &str = "window.seen = {};
    const look = () => {
        const now = performance.now();
        const left = [...document.querySelectorAll('.ring .left')].map(timer => timer.style.strokeDashoffset).join();
        if (left || document.getElementById('first-picture')) seen.picture ??= now;
        if (left) seen.timers ??= left;
        if (left !== (seen.timers ?? left)) seen.moves ??= now;
        if (document.querySelector('[data-verdict]')) seen.stands ??= now;
        if (document.querySelector('[data-server][data-role=leader]')) seen.leader ??= now;
        if (!seen.leader) requestAnimationFrame(look);
    };
    requestAnimationFrame(look)";

const READ_TIMINGS: &str =
    "const paint = performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0;
    const fetched = performance.getEntriesByType('resource');
    return { paint, picture: seen.picture, moves: seen.moves, stands: seen.stands, leader: seen.leader,
        fetched: fetched.filter(entry => entry.responseEnd < seen.moves).map(entry => entry.name) }";

#[derive(Debug, Deserialize)]
struct Timings {
    paint: f64,
    /// When the servers first appeared, in the picture or live.
    picture: f64,
    /// When an election timer first moved.
    moves: f64,
    /// When the verdict on the invariants first appeared.
    stands: f64,
    leader: f64,
    fetched: Vec<String>,
}

fn main() {
    let files = files();
    println!("{:>9} {:>9}", "raw", "gzip");
    for file in &files {
        println!("{:9} {:9}  {}", file.raw_size(), file.gzip_size(), file.name);
    }
    journey_from_blank_page("bench-load", async move |page: Page, site| {
        let url = &site.address;
        // The first visit's service worker may take over the second visit, and isn't throttled.
        page.devtools("Network.enable", json!({})).await;
        page.devtools("Network.setBypassServiceWorker", json!({ "bypass": true })).await;
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": RECORD_TIMINGS })).await;
        let cold = visit(&page, url).await;
        // Emptying the caches leaves the compiled code and the fonts in the browser's process.
        let warm = visit(&page, url).await;

        let is_early = |name: &str| name == "index.html" || warm.fetched.contains(&format!("{url}{name}"));
        let early = || files.iter().filter(|file| is_early(&file.name));
        let raw: usize = early().map(File::raw_size).sum();
        let gzip: usize = early().map(File::gzip_size).sum();
        println!("{raw:9} {gzip:9}  fetched until a cluster moves");
        println!("\nSeconds on slow 4G, with the processor throttled four times\n  cold   warm");
        for (what, cold, warm) in [
            ("first paint", cold.paint, warm.paint),
            ("the first screen, as a picture", cold.picture, warm.picture),
            ("a cluster moves", cold.moves, warm.moves),
            ("all else on the page stands", cold.stands, warm.stands),
            ("its first leader", cold.leader, warm.leader),
        ] {
            println!("{:6.2} {:6.2}  {what}", cold / 1000.0, warm / 1000.0);
        }
    });
}

/// Loads the page with empty caches and returns the timings.
async fn visit(page: &Page, url: &str) -> Timings {
    page.visit_slowly(url, "").await;
    page.wait_for("a leader", async |page| {
        page.eval::<bool>("return 'leader' in (window.seen ?? {})", vec![]).await.then_some(())
    })
    .await;
    page.eval(READ_TIMINGS, vec![]).await
}
