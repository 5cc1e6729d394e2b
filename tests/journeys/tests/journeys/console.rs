//! Where the console scrolls to after a line is entered.

use journeys::{Page, journey};
use serde_json::json;

/// A script that returns whether the last element that matches a selector is within the console's box.
const IS_IN_SIGHT: &str = "const box = document.querySelector('.output').getBoundingClientRect();
    const line = [...document.querySelectorAll(arguments[0])].at(-1)?.getBoundingClientRect();
    return Boolean(line) && line.top >= box.top - 1 && line.bottom <= box.bottom + 1";

async fn wait_until_in_sight(page: &Page, selector: &str) {
    page.wait_for(&format!("{selector} in sight"), async |page| {
        page.eval::<bool>(IS_IN_SIGHT, vec![json!(selector)]).await.then_some(())
    })
    .await;
}

#[test]
fn help_opens_at_its_beginning_and_enter_scrolls_to_the_answer() {
    journey("scrolling in the console", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.open_tool("Commands").await;
        page.click_button("Help").await;
        wait_until_in_sight(&page, ".output .help > :first-child").await;
        page.run_command("expect leader").await;
        wait_until_in_sight(&page, ".output .remark").await;

        page.eval::<()>("document.querySelector('.output').scrollTop = 0", vec![]).await;
        page.run_command("kill S99").await;
        wait_until_in_sight(&page, ".output .error").await;
    });
}
