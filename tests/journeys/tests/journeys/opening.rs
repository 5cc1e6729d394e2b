//! Tests that the page loads from any path under its content security policy, or shows why it cannot.

use journeys::{Page, journey, journey_without_wasm};

#[test]
fn the_page_opens() {
    journey("the page opens", async |page: Page| {
        assert_eq!(page.title().await, "Raftarium");
        page.wait_for("the app", async |page| (page.count("#app > :not(.boot)").await > 0).then_some(()))
            .await;
    });
}

#[test]
fn the_page_has_no_inline_code() {
    journey("nothing is inline", async |page: Page| {
        assert_eq!(page.count("meta[http-equiv=Content-Security-Policy]").await, 1);
        // Scripts may set styles. A style in the markup would violate the policy, which the console reports.
        assert_eq!(page.count("script:not([src], [type='application/json']), style").await, 0);
    });
}

/// How far the run is, in microseconds.
const TIME: &str = "return Number(document.querySelector('[data-time]')?.dataset.time ?? 0)";

/// Returns whether the veil that dims the future in the History begins at the playhead.
const MEETS_AT_PLAYHEAD: &str =
    "const [line, veil] = ['.history .playhead', '.history-veil'].map(it => document.querySelector(it)?.getBoundingClientRect());
    // In Firefox, a line's box has room for its stroke on both sides.
    return Math.abs((line?.left + line?.right) / 2 - veil?.left) < 2;";

#[test]
fn a_run_resumes_where_it_was_left() {
    journey("a run goes on", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.run_command("SET x 1").await;
        // This keeps the page busy for seconds.
        page.run_command("run 3600s").await;
        let has_advanced =
            async |page: Page| (page.eval::<u64>(TIME, vec![]).await > 3_000_000).then_some(());
        page.wait_for("that it is on its way", has_advanced).await;
        let address = page.address().await;
        page.navigate("about:blank").await;
        page.navigate(&address).await;
        page.wait_for("the same moment", has_advanced).await;
        page.open_history().await;
        page.wait_for("lanes that end at the playhead", async |page| {
            page.eval::<bool>(MEETS_AT_PLAYHEAD, vec![]).await.then_some(())
        })
        .await;
    });
}

#[test]
fn without_webassembly_the_page_says_so() {
    journey_without_wasm("without WebAssembly", async |page: Page| {
        page.wait_for("the reason", async |page| {
            let reason = [
                "This page needs WebAssembly, which this browser has turned off.",
                "The lessons can be read without.",
            ];
            let text = page.text().await;
            reason.iter().all(|sentence| text.contains(sentence)).then_some(())
        })
        .await;
        let lessons = page.address().await + "lessons/index.html";
        page.navigate(&lessons).await;
        assert!(page.count(".contents a").await >= 16, "all lessons are there");
    });
}
