//! Logs, dialogs and controls stay in sight in the windows that browsers really have, and when they zoom.

use journeys::{Page, Screen, THEMES, journey};

const FIND_HIDDEN_ROWS: &str = include_str!("small_screens/rows.js");

async fn resize(page: &Page, size: (u32, u32)) {
    page.emulate_screen(&Screen { name: "window", size, phone: false, presenter_view: false }, THEMES[0])
        .await;
}

async fn wait_for_whole_rows(page: &Page, place: &str) {
    page.wait_for(&format!("a whole log row for each server, {place}"), async |page| {
        page.eval::<Vec<String>>(FIND_HIDDEN_ROWS, vec![]).await.is_empty().then_some(())
    })
    .await;
}

#[test]
fn figures_7_and_8_have_a_whole_row_for_each_server() {
    journey("whole rows", async |page: Page| {
        page.navigate(&format!("{}#scenario=figure-8", page.address().await)).await;
        page.wait_for_text("Copied, yet lost").await;
        while !page.text().await.contains("Step 6 of 9") {
            assert!(!page.text().await.contains("Step 9 of 9"));
            page.press_key("PageDown").await;
        }
        for size in [(390, 664), (750, 342), (1366, 650), (1280, 720)] {
            resize(&page, size).await;
            wait_for_whole_rows(&page, &format!("at {size:?}")).await;
        }
        page.click_button("Present").await;
        wait_for_whole_rows(&page, "presenting Figure 8").await;
        page.run_palette_command("Situation: Figure 7").await;
        page.wait_for_text("six followers").await;
        wait_for_whole_rows(&page, "presenting Figure 7").await;
    });
}

#[test]
fn a_zoomed_page_reaches_the_data_the_menu_and_the_end_of_a_dialog() {
    journey("200 % zoom", async |page: Page| {
        let edge = |selector: &str| format!("document.querySelector('{selector}').getBoundingClientRect()");
        resize(&page, (683, 330)).await;
        page.wait_for_text("Healthy.").await;
        page.click_button("Write x = 1").await;
        page.wait_for_text("x = 1 is saved.").await;
        page.click_button("Data").await;
        page.wait_until(&format!("{}.bottom <= {}.top", edge("[data-key=x]"), edge(".action-card"))).await;

        page.click_button("History").await;
        page.click_button("Menu").await;
        page.wait_until("document.querySelector('.continues .languages')").await;
        page.wait_until(
            "(document.querySelector('dialog').scrollTop = 9999, !document.querySelector('.continues'))",
        )
        .await;
        page.click_button("New run with other settings").await;
        page.wait_until("document.querySelector('.continues .new-run')").await;
        assert_eq!(page.eval::<u32>("return document.querySelector('dialog').scrollTop", vec![]).await, 0);
    });
}
