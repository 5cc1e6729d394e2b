//! The browser's Back and Forward buttons, and a reload.

use journeys::{Page, journey};

/// Opens the last step of the first lesson from the list of stops.
async fn open_last_step(page: &Page) {
    page.wait_for_text("1 / 9").await;
    page.open_stops().await;
    page.eval::<()>("document.querySelector('.stop-list li:last-child button').click()", vec![]).await;
    page.wait_for_text("9 / 9").await;
}

#[test]
fn back_leaves_a_lesson_and_forward_returns_to_its_step() {
    journey("Back and Forward", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.click_button("Crash the leader").await;
        page.run_palette_command("Today's challenge").await;
        page.wait_until("location.hash.startsWith('#challenge=')").await;
        page.eval::<()>("history.back()", vec![]).await;
        page.wait_for_text("Start S1 again").await;
        assert_eq!(page.count(".lesson, dialog[open]").await, 0);

        page.click_button("Learn").await;
        page.click_link("#lesson=01-one-server").await;
        open_last_step(&page).await;
        let step = page.address().await;
        page.eval::<()>("history.back()", vec![]).await;
        page.wait_until("document.querySelector('.lesson-list')").await;
        page.eval::<()>("history.forward()", vec![]).await;
        page.wait_for_text("9 / 9").await;
        assert_eq!(page.address().await, step);
    });
}

#[test]
fn back_closes_a_dialog_first_and_restores_a_what_if_even_after_a_reload() {
    journey("Back after a reload", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.run_palette_command("Two leaders, one truth").await;
        page.wait_until("location.hash === '#scenario=split-brain'").await;
        page.run_command("kill S5").await;
        page.wait_for_text("Back to the scenario").await;
        page.click_button("Menu").await;
        page.wait_until("document.querySelector('dialog[open]')").await;
        page.eval::<()>("history.back()", vec![]).await;
        page.wait_until("!document.querySelector('dialog[open]')").await;
        page.wait_for_text("Back to the scenario").await;

        // This dialog is closed by its button, so it costs no press of Back.
        page.eval::<()>("location.hash = '#lesson=01-one-server'", vec![]).await;
        page.wait_for_text("1 / 9").await;
        page.click_button("Menu").await;
        page.click_button("Close").await;
        page.eval::<()>("document.body.replaceChildren(); location.reload()", vec![]).await;
        page.wait_for_text("1 / 9").await;
        page.eval::<()>("history.back()", vec![]).await;
        page.click_button("Back to the scenario").await;
        page.wait_until("location.hash === '#scenario=split-brain' && document.querySelector('.note')").await;
    });
}

#[test]
fn an_embed_adds_no_entry_to_the_history() {
    journey("the history of an embed", async |page: Page| {
        page.navigate(&format!("{}?embed#lesson=01-one-server", page.address().await)).await;
        let length: u32 = page.eval("return history.length", vec![]).await;
        open_last_step(&page).await;
        page.run_palette_command("Two leaders, one truth").await;
        page.wait_until("location.hash === '#scenario=split-brain'").await;
        assert_eq!(page.eval::<u32>("return history.length", vec![]).await, length);
    });
}
