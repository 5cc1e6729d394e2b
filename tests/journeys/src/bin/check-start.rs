//! Fails unless a first visit of the built site elects a leader, loads all parts, and saves a write, without an error in
//! the browser's console. It reads no text and no lesson, because a fork may change those.

use journeys::{Page, journey};

fn main() {
    journey("the site starts", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_until("'whole' in document.documentElement.dataset").await;
        page.click_element(".act").await;
        page.wait_until("document.querySelector('[data-committed-to]')?.dataset.committedTo > 1").await;
    });
}
