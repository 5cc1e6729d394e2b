//! A double press acts once, except on a button that is meant to be pressed repeatedly.

use journeys::{Page, journey};
use serde_json::json;

/// Presses the centre of the button whose text begins like this, twice.
async fn press_twice(page: &Page, text: &str) {
    let button = format!(
        "[...document.querySelectorAll('button')].find(it => it.offsetParent && it.innerText.trim().startsWith('{text}'))"
    );
    let [x, y] = page.centre_of(&button).await;
    press_at(page, x, [y, y]).await;
}

/// Makes a double press, whose halves may be at different heights.
async fn press_at(page: &Page, x: f64, heights: [f64; 2]) {
    for (count, y) in (1..).zip(heights) {
        for what in ["mousePressed", "mouseReleased"] {
            let event = json!({ "type": what, "x": x, "y": y, "button": "left", "clickCount": count });
            page.devtools("Input.dispatchMouseEvent", event).await;
        }
        page.eval_async::<()>("requestAnimationFrame(() => arguments[0](null))", vec![]).await;
    }
}

async fn wait_for_leader(page: &Page) {
    page.wait_until("'whole' in document.documentElement.dataset").await;
    page.wait_for("a leader", async |page| page.leader().await).await;
}

#[test]
fn write_writes_twice_and_split_does_not_heal() {
    journey("double presses on the actions", async |page: Page| {
        wait_for_leader(&page).await;
        press_twice(&page, "Write x = 1").await;
        page.wait_for_text("Write x = 3").await;
        press_twice(&page, "Split the network").await;
        page.wait_for_text("Heal the network").await;
        // A press that just misses a button doesn't cancel the next one.
        let corner =
            "const b = document.querySelector('.acts .split').getBoundingClientRect(); return [b.x, b.y]";
        let [x, y] = page.eval::<[f64; 2]>(corner, vec![]).await;
        press_at(&page, x + 20.0, [y - 3.0, y + 5.0]).await;
        page.wait_for_text("Split the network").await;
    });
}

#[test]
fn crash_stops_only_one_of_two_leaders() {
    journey("a double press with two leaders", async |page: Page| {
        wait_for_leader(&page).await;
        page.enter_line("run 100ms; partition S1 S2; run 1s").await;
        page.wait_until("document.querySelectorAll('.hit[data-role=leader]').length === 2").await;
        press_twice(&page, "Crash the leader").await;
        page.wait_for_text("again").await;
        assert_eq!(page.servers().await.iter().filter(|server| server.state != "running").count(), 1);
    });
}

#[test]
fn the_second_press_misses_what_a_menu_has_covered() {
    journey("a double press in a menu", async |page: Page| {
        page.set_viewport(390, 664).await;
        wait_for_leader(&page).await;
        page.select("S2").await;
        press_twice(&page, "Time out").await;
        page.open_tool("Commands").await;
        assert!(page.servers().await.iter().all(|server| server.state == "running"));
    });
}
