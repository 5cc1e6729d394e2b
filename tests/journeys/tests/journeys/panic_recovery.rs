//! After a panic, the page reports it, offers the run as a file, and resumes the run after a reload.

use journeys::{Page, journey_allowing_errors};
use serde_json::Value;

/// Makes creating elements fail, so that Yew panics.
const BREAK_RENDERING: &str = "const none = () => { throw new Error('no more elements') };
    document.createElement = document.createElementNS = none";

#[test]
fn after_a_panic_nothing_is_lost() {
    journey_allowing_errors("a panic", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.run_command("SET x 1").await;
        let console_has_line = async |page: Page| page.console_text().await.contains("SET x 1").then_some(());
        page.wait_for("what was said", console_has_line).await;
        let _: Value = page.eval(BREAK_RENDERING, vec![]).await; // the running cluster makes the page render again
        page.wait_for("that it broke", async |page| {
            (page.count("#broken:not([hidden])").await == 1).then_some(())
        })
        .await;
        assert_eq!(page.count("#app[hidden]").await, 1);
        let offered = page.count("#broken-run[href^='blob:'][download$='.raft']").await;
        assert_eq!(offered, 1, "the run is offered as a file");

        page.click_button("Open it again").await;
        page.wait_for("the run as it was", console_has_line).await;
    });
}
