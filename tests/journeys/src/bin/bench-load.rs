//! Measures the download size and load time of a first visit on a slow phone: `cargo xtask bench-load`.
//!
//! [`Page::visit_slowly`] defines the throttling. Times are counted from the start of navigation.

use journeys::{Page, files, journey_with_gzip};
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
    let all = files();
    println!("{:>9} {:>9} {:>9}", "raw", "gzip", "brotli");
    let all: Vec<(String, [usize; 3])> = all
        .iter()
        .map(|file| (file.name.clone(), [file.raw_size(), file.gzip_size(), file.brotli_size()]))
        .collect();
    all.iter().for_each(|(name, [raw, gzip, brotli])| println!("{raw:9} {gzip:9} {brotli:9}  {name}"));
    journey_with_gzip("bench-load", async move |page: Page| {
        let url = page.address().await;
        let timings = visit(&page, &url).await;
        let first = |name: &str| name == "index.html" || timings.fetched.contains(&format!("{url}{name}"));
        let sum = |which: usize| -> usize {
            all.iter().filter(|(name, _)| first(name)).map(|(_, bytes)| bytes[which]).sum()
        };
        println!("{:9} {:9} {:9}  fetched until a cluster moves", sum(0), sum(1), sum(2));
        println!("\nslow 4G, processor throttled four times, gzip");
        println!("{:6.2} s  first paint", timings.paint / 1000.0);
        println!("{:6.2} s  the first screen, as a picture", timings.picture / 1000.0);
        println!("{:6.2} s  a cluster moves", timings.moves / 1000.0);
        println!("{:6.2} s  all else on the page stands", timings.stands / 1000.0);
        println!("{:6.2} s  its first leader", timings.leader / 1000.0);
    });
}

/// Loads the page with empty caches and returns the timings.
async fn visit(page: &Page, url: &str) -> Timings {
    // The journey has opened the page once. The service worker of that visit may still take over, and isn't throttled.
    page.devtools("Network.enable", json!({})).await;
    page.devtools("Network.setBypassServiceWorker", json!({ "bypass": true })).await;
    page.visit_slowly(url, RECORD_TIMINGS).await;
    page.wait_for("a leader", async |page| {
        page.eval::<bool>("return 'leader' in (window.seen ?? {})", vec![]).await.then_some(())
    })
    .await;
    page.eval(READ_TIMINGS, vec![]).await
}
