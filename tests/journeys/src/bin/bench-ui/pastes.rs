//! Measures the main thread's CPU time for pasting writes and running all of them.

use journeys::{Page, long_journey};
use serde_json::json;

use crate::frames::read_task_time;

const PASTE: &str = "const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', arguments[0]);
    document.querySelector('#command').dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))";

/// The simulated time that each write is given, in milliseconds. It needs about 13.
const MILLIS_PER_WRITE: usize = 15;

/// Prints a row for each number of writes.
pub fn measure() {
    println!("\n| pasted writes | task ms |\n|--:|--:|");
    for writes in [500, 2_000] {
        long_journey("pasted writes", move |page| async move { print_row(&page, writes).await });
    }
}

async fn print_row(page: &Page, writes: usize) {
    page.wait_for("a leader", async |page| page.leader().await).await;
    page.click_button("Pause").await;
    page.wait_until("document.querySelector('[data-whole]')").await;
    let mut lines = Vec::from_iter((1..=writes).map(|n| format!("SET k{n} {n}")));
    lines.push(format!("run {}ms", writes * MILLIS_PER_WRITE));
    lines.push(format!("expect all holds k{writes}={writes}"));
    page.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await;
    let before = read_task_time(page).await;
    page.eval::<()>(PASTE, vec![json!(lines.join("\n"))]).await;
    // A failed `expect` would be back in the field.
    page.wait_until(
        "document.body.innerText.includes('expect all') && !document.querySelector('#command').value",
    )
    .await;
    println!("| {writes} | {:.0} |", read_task_time(page).await - before);
}
