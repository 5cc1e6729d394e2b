//! A student types a table of logs, and watches how it came about.

use journeys::{Page, journey};

#[test]
fn typed_logs_are_answered_and_played() {
    journey("log puzzles", async |page: Page| {
        page.navigate(&format!("{}#logs=1,2/1,3/-", page.address().await)).await;
        page.wait_for_text("These logs can happen.").await;
        let focus = "const field = document.querySelector('#puzzle-logs'); field.focus(); field.setSelectionRange(99, 99)";
        page.eval::<()>(focus, vec![]).await;
        page.type_text(" 4").await;
        page.wait_for_text("These logs can't happen.").await;
        page.click_button("Watch it fail").await;
        page.wait_until("document.querySelector('[aria-label=\"Back to the puzzle\"]')").await;
        page.eval::<()>("history.back()", vec![]).await;
        page.wait_for_text("These logs can't happen.").await;
    });
}
