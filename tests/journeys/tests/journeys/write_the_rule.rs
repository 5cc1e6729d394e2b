//! A student writes a rule, watches their bug do harm, and corrects it.

use journeys::{Page, journey};

async fn type_rule(page: &Page, text: &str) {
    page.eval::<()>(
        "const field = document.querySelector('#rule-text'); field.focus(); field.select()",
        vec![],
    )
    .await;
    page.type_text(text).await;
    page.click_button("Check my rule").await;
}

#[test]
fn a_wrong_rule_is_played_and_corrected() {
    journey("write the rule", async |page: Page| {
        page.navigate(&format!("{}#rule=win", page.address().await)).await;
        page.wait_for_text("Have you won the election?").await;
        type_rule(&page, "return votes >= len(rf.peers) / 2").await;
        page.wait_until("document.querySelector('.rule-field mark')?.textContent == 'rf.peers'").await;
        page.click_button("Use servers").await;
        page.wait_until("document.querySelector('[data-rule-answer=unsafe]')").await;
        page.click_button("Watch the run").await;
        page.wait_for_text("Every server uses your rule.").await;
        page.click_button("Back to the rule").await;
        page.wait_until("document.querySelector('[data-rule-answer=unsafe]')").await;
        type_rule(&page, "votes > servers // 2").await;
        page.wait_until("document.querySelector('[data-rule-answer=agrees]')").await;
        page.reload().await;
        page.wait_until("document.querySelector('#rule-text')?.value == 'votes > servers // 2'").await;
        page.wait_until("document.querySelector('.rule-list [aria-label=solved]')").await;
    });
}
