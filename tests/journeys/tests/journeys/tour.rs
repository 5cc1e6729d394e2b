//! The five-minute tour of `docs/page.md` is true at any pace.

use std::time::Duration;

use journeys::{Page, journey, sized};

use crate::gestures::{drag, interpolate, message_and_sender, pause_with_messages_halfway};

#[test]
fn the_tour_works_without_waits_and_with_long_ones() {
    for &seconds in sized(&[0][..], &[0, 15]) {
        let pause = Duration::from_secs(seconds);
        journey("the tour", async move |page: Page| {
            press_the_buttons(&page, pause).await;
            use_gestures(&page, pause).await;
            break_a_rule_and_go_back(&page, pause).await;
        });
    }
}

/// Plays steps 1 to 5.
async fn press_the_buttons(page: &Page, pause: Duration) {
    let press = async |name: &str| {
        tokio::time::sleep(pause).await;
        page.click_button(name).await;
    };
    let first = page.wait_for("a leader", async |page| page.leader().await).await;
    press("Write x = 1").await;
    wait_until_saved(page, &first.id, "x = 1").await;

    press("Crash the leader").await;
    let second = page
        .wait_for("another leader", async |page| page.leader().await.filter(|it| it.term > first.term))
        .await;
    press(&format!("Start {} again", first.id)).await;

    press("Split the network").await;
    press("Write x = 2").await;
    press("Write x = 3").await;
    let third = page
        .wait_for("a leader of the larger side", async |page| {
            page.servers().await.into_iter().find(|it| it.is_leader() && it.term > second.term)
        })
        .await;
    wait_until_saved(page, &third.id, "x = 3").await;
    press("Heal the network").await;
    wait_until_saved(page, &second.id, "x = 3").await;
    assert!(!is_saved(page, &second.id, "x = 2").await, "only the larger side saves");

    page.enter_line("SET name Ada").await;
    tokio::time::sleep(pause).await;
    page.enter_line("GET name").await;
    page.wait_for("the value", async |page| {
        let console = page.console_text().await;
        let answer = console.rsplit_once("GET name")?.1;
        (answer.contains("Ada") && !answer.contains("SET name")).then_some(())
    })
    .await;

    press("Add a server").await;
    wait_until_saved(page, "S6", "name = Ada").await;
}

/// Plays step 6.
async fn use_gestures(page: &Page, pause: Duration) {
    tokio::time::sleep(pause).await;
    page.double_click("S6").await;
    page.wait_for("the crash", async |page| {
        page.servers().await.into_iter().find(|it| it.id == "S6" && it.state != "running")
    })
    .await;

    tokio::time::sleep(pause).await;
    page.press_key("Escape").await;
    page.eval::<()>("document.activeElement.blur()", vec![]).await;
    pause_with_messages_halfway(page).await;
    let (message, sender) = message_and_sender(page).await;
    drag(page, message, interpolate(message, sender, 0.4)).await;
    page.wait_until("document.querySelector('[role=log]').innerText.includes('delay m')").await;

    let server =
        async |id| page.centre_of(&format!("document.querySelector('button[data-server=S{id}]')")).await;
    let link = interpolate(server(3).await, server(4).await, 0.5);
    let centre = page.centre_of("document.querySelector('.field')").await;
    drag(page, interpolate(link, centre, -0.25), interpolate(link, centre, 0.25)).await;
    page.wait_for_text("Heal the network").await;
}

/// Plays steps 7 and 8.
async fn break_a_rule_and_go_back(page: &Page, pause: Duration) {
    tokio::time::sleep(pause).await;
    page.open_tool("Rules").await;
    page.click_element(".rules li .try").await;
    page.wait_until("document.querySelector('.guide-controls .onward')").await;
    page.wait_for("the harm", async |page| {
        let has_harm = page.count(".health.broken, .caption.broken").await > 0;
        if !has_harm {
            page.send_shortcut("PageDown").await;
        }
        has_harm.then_some(())
    })
    .await;

    tokio::time::sleep(pause).await;
    page.send_shortcut("ArrowLeft").await;
    page.enter_line("kill S1").await;
    page.open_tool("Branches").await;
    page.wait_until("document.querySelectorAll('.branches li').length === 2").await;
    page.click_button("Share").await;
    page.wait_until("document.querySelector('#share-address')?.value.includes('#run=')").await;
}

async fn is_saved(page: &Page, server: &str, write: &str) -> bool {
    page.log_of(server).await.iter().any(|entry| entry.is_committed() && entry.text.contains(write))
}

async fn wait_until_saved(page: &Page, server: &str, write: &str) {
    page.wait_for(&format!("{write} at {server}"), async |page| {
        is_saved(&page, server, write).await.then_some(())
    })
    .await;
}
