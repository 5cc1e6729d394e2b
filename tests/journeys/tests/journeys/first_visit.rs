//! A first visit: the three buttons, scenarios, typing anywhere, and the presenter view.

use journeys::{Page, Screen, THEMES, journey};

const RING_BOUNDS: &str = "return JSON.stringify(document.querySelector('.field').getBoundingClientRect())";

#[test]
fn the_three_action_buttons_work_without_moving_the_ring() {
    journey("three buttons", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.send_shortcut("]").await;
        assert_eq!(page.count(".tool, .history").await, 0);
        assert_eq!(page.count(".guide, .conditions").await, 0);
        let ring: String = page.eval(RING_BOUNDS, vec![]).await;
        for (button, result) in [
            ("Write x = 1", "A write is saved once a majority"),
            ("Crash the leader", "S1 is down."),
            ("Start S1 again", "Healthy."),
            ("Split the network", "Only the side with"),
            ("Write x = 2", "it can serve an old value"),
            ("Write x = 3", "In a split, only a majority can save."),
            ("Heal the network", "Watch a scenario"),
        ] {
            page.click_button(button).await;
            page.wait_for_text(result).await;
            assert_eq!(page.eval::<String>(RING_BOUNDS, vec![]).await, ring, "{button}");
        }
        page.open_tool("Legend").await;
        assert_eq!(page.eval::<String>(RING_BOUNDS, vec![]).await, ring, "a tool has a column of its own");
        let heights = "return ['.logs', '.data'].map(it => document.querySelector(it).offsetHeight)";
        let heights: [u32; 2] = page.eval(heights, vec![]).await;
        assert!(heights.iter().all(|height| *height > 100), "the logs and the data stay: {heights:?}");
    });
}

/// Returns the line under the headline, if all of it is in sight above the ring.
const WHOLE_SECOND_LINE: &str = "const line = document.querySelector('.health');
    const isWhole = [...line.children].every(it => it.scrollHeight <= it.clientHeight + 2)
        && line.getBoundingClientRect().bottom <= document.querySelector('.cluster').getBoundingClientRect().top + 2;
    return isWhole ? line.innerText : ''";

#[test]
fn on_a_phone_the_black_buttons_lead_past_the_answers_to_a_newcomers_questions() {
    journey("the guided path", async |page: Page| {
        let phone = Screen { name: "phone", size: (390, 664), phone: true, presenter_view: false };
        page.emulate_screen(&phone, THEMES[0]).await;
        page.wait_for_text("Healthy.").await;
        page.send_shortcut("]").await;
        for (answer, button) in [
            ("See how Raft keeps data the same", "Write x = 1"),
            ("A write is saved once a majority", "Crash the leader"),
            ("One leader puts all writes in one order.", "Start S1 again"),
            ("Why 5 servers? Any 2 can fail", "Split the network"),
            ("Only one side can have that many", "Write x = 2"),
            ("But it can serve an old value, if it doesn't ask the others.", "Write x = 3"),
            ("In a split, only a majority can save.", "Heal the network"),
            ("x = 2 is gone. It was never saved", "Watch a scenario"),
        ] {
            let black = "document.querySelector(':is(.acts, .next-steps) .primary')";
            page.wait_until(&format!("{black}?.innerText.startsWith('{button}')")).await;
            page.wait_for(answer, async |page| {
                page.eval::<String>(WHOLE_SECOND_LINE, vec![]).await.contains(answer).then_some(())
            })
            .await;
            page.tap(black).await;
        }
        page.wait_until("document.querySelector('dialog[open] .scenario-card')").await;
    });
}

#[test]
fn a_visitor_who_only_watches_is_invited_to_crash_the_leader() {
    journey("only watching", async |page: Page| {
        page.wait_for_text("a = 5").await;
        page.click_button("Try it").await;
        page.wait_for_text("Start S1 again").await;
    });
}

#[test]
fn the_back_button_leads_out_of_a_scenario() {
    journey("a scenario", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.click_button("Crash the leader").await;
        page.click_button("Scenarios").await;
        page.click_button("An answer from the past").await;
        page.wait_for_text("1 / 5").await;
        assert!(page.address().await.ends_with("#scenario=stale-read"));
        // Every second press arrives at a stop.
        for _ in 0..8 {
            page.send_shortcut("PageDown").await;
        }
        page.wait_for_text("got a wrong answer to GET").await;
        page.click_button("Why?").await;
        page.wait_for_text("What helps: Set reads=index").await;
        page.send_shortcut("Escape").await;
        page.eval::<()>("history.back()", vec![]).await;
        page.wait_for_text("Start S1 again").await;
    });
}

#[test]
fn a_word_typed_anywhere_goes_to_the_field_and_the_run_is_kept() {
    journey("typing anywhere", async |page: Page| {
        page.wait_for("all of the page", async |page| (page.count("[data-whole]").await == 1).then_some(()))
            .await;
        // Send all keys from one script, so that they are less than half a second apart even on a slow machine.
        let keys = "[...'pa'].map(key => new KeyboardEvent('keydown', { key, bubbles: true }))
            .forEach(event => document.body.dispatchEvent(event))";
        page.eval::<()>(keys, vec![]).await;
        page.wait_for("the command line", async |page| {
            (page.focused_label().await == "Command").then_some(())
        })
        .await;
        page.type_text("rtition S1 S2 | S3 S4 S5").await;
        page.press_key("Enter").await;
        // What the headline says depends on whether a leader was elected before the split, so look for the button.
        page.wait_for_text("Heal the network").await;
        assert_eq!(page.count("[data-mode=present], .tool:not([data-tool=commands])").await, 0);
        let address = page.address().await;
        page.navigate("about:blank").await;
        page.navigate(&address).await;
        page.wait_for_text("Heal the network").await;
    });
}

#[test]
fn a_presenter_and_an_embedded_page_can_always_split_and_heal() {
    journey("split and heal", async |page: Page| {
        page.set_viewport(1280, 720).await;
        page.click_button("Present").await;
        split_and_heal_with_a_selection(&page).await;
        let size = "return parseFloat(getComputedStyle(document.querySelector('.health')).fontSize)";
        let small: f64 = page.eval(size, vec![]).await;
        page.set_viewport(1920, 1080).await;
        page.wait_for("larger type", async |page| {
            (page.eval::<f64>(size, vec![]).await > 1.25 * small).then_some(())
        })
        .await;
        page.set_viewport(960, 540).await;
        page.navigate(&format!("{}?embed", page.address().await)).await;
        split_and_heal_with_a_selection(&page).await;
    });
}

#[test]
fn buttons_fit_in_a_long_notice() {
    journey("room for buttons", async |page: Page| {
        let address = page.address().await;
        page.set_viewport(1280, 720).await;
        page.wait_for_text("Healthy.").await;
        page.navigate(&format!("{address}#scenario={}", "W".repeat(500))).await;
        page.wait_for_text("There is no scenario").await;
        let fits = "const notice = document.querySelector('.notice'); return notice.scrollWidth <= notice.clientWidth";
        assert!(page.eval::<bool>(fits, vec![]).await);
    });
}

async fn split_and_heal_with_a_selection(page: &Page) {
    page.wait_for_text("Healthy.").await;
    for (server, button) in [("S2", "Split the network"), ("S3", "Heal the network")] {
        page.select(server).await;
        page.wait_for("its actions", async |page| (page.count(".press-menu").await == 1).then_some(())).await;
        page.click_button(button).await;
    }
    page.wait_for_text("Split the network").await;
}
