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
    // Emptying the caches is not enough: a browser that has shown the page may keep its compiled code.
    journey_from_blank_page("bench-load", async move |page: Page, site| {
        let url = &site.address;
        let timings = visit(&page, url).await;
        let is_early = |name: &str| name == "index.html" || timings.fetched.contains(&format!("{url}{name}"));
        let early = || files.iter().filter(|file| is_early(&file.name));
        let raw: usize = early().map(File::raw_size).sum();
        let gzip: usize = early().map(File::gzip_size).sum();
        println!("{raw:9} {gzip:9}  fetched until a cluster moves");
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
    // The service worker may take over during the visit, and isn't throttled.
    page.devtools("Network.enable", json!({})).await;
    page.devtools("Network.setBypassServiceWorker", json!({ "bypass": true })).await;
    page.visit_slowly(url, RECORD_TIMINGS).await;
    page.wait_for("a leader", async |page| {
        page.eval::<bool>("return 'leader' in (window.seen ?? {})", vec![]).await.then_some(())
    })
    .await;
    page.eval(READ_TIMINGS, vec![]).await
}
