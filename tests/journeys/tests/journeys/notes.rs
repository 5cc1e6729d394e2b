//! Tests that the speaker notes window stays in sync with the presentation and can control it.

use journeys::{Page, journey};

async fn wait_for_title(page: &Page, expected: &'static str) {
    page.wait_for(expected, move |page| async move {
        let title: String =
            page.eval("return document.querySelector('.desk h1')?.innerText ?? ''", vec![]).await;
        (title == expected).then_some(())
    })
    .await;
}

async fn wait_for_step(page: &Page, expected: &'static str) {
    page.wait_for(expected, move |page| async move {
        let step: String =
            page.eval("return document.querySelector('.lesson-text h2')?.innerText ?? ''", vec![]).await;
        (step == expected).then_some(())
    })
    .await;
}

#[test]
fn the_notes_stay_in_step_with_the_lesson() {
    journey("the notes stay in step", async |page: Page| {
        let home = page.address().await;
        page.navigate(&format!("{home}?x#lesson=02-leader-election")).await;
        wait_for_step(&page, "Nobody leads yet").await;
        page.open_stops().await;
        page.click_button("Notes").await;
        page.switch_to_window(1).await;
        wait_for_title(&page, "Nobody leads yet").await;
        let notes = page.text().await;
        assert!(
            notes.contains("Step 1 of 8") && notes.contains("There is no order among servers."),
            "{notes}"
        );
        page.click_button("Next").await;
        wait_for_title(&page, "A candidate asks for votes").await;
        page.press_key("PageDown").await;
        wait_for_title(&page, "Why a majority").await;
        page.switch_to_window(0).await;
        wait_for_step(&page, "Why a majority").await;
        page.press_key("b").await;
        wait_for_step(&page, "A candidate asks for votes").await;
        page.switch_to_window(1).await;
        wait_for_title(&page, "A candidate asks for votes").await;
        page.press_key("ArrowDown").await;
        wait_for_title(&page, "Why a majority").await;
        for (key, screen) in [
            ("b", "document.querySelector('button.blank')"),
            (".", "!document.querySelector('button.blank')"),
        ] {
            page.switch_to_window(1).await;
            page.press_key(key).await;
            page.switch_to_window(0).await;
            page.wait_until(screen).await;
        }
    });
}
