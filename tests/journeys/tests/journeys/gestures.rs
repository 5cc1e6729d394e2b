//! Gestures on the stage by mouse and touch, and the same actions by keyboard.

use journeys::{Page, journey};
use serde_json::json;

#[test]
fn mouse_gestures_become_statements() {
    journey("what a hand draws is said", async |page: Page| {
        pause_with_messages_halfway(&page).await;
        escape_cancels_a_drag(&page).await;
        a_message_is_delayed_delivered_and_dropped(&page).await;
        servers_are_partitioned(&page).await;
    });
}

#[test]
fn touch_gestures_become_statements() {
    journey("a finger does the same", async |page: Page| {
        pause_with_messages_halfway(&page).await;
        page.click_button("Close the tool").await;
        page.emulate_phone().await;
        page.tap("document.querySelector('.field')").await;
        let (message, sender) = message_and_sender(&page).await;
        page.send_touch_event("touchStart", message).await;
        page.send_touch_event("touchMove", interpolate(message, sender, 0.3)).await;
        page.send_touch_event("touchMove", interpolate(message, sender, 0.5)).await;
        page.send_touch_event("touchEnd", message).await;
        page.wait_for("the delay in the caption", async |page| {
            page.text().await.contains(" later.").then_some(())
        })
        .await;
    });
}

#[test]
fn actions_keep_the_focus() {
    journey("the focus stays with what is done", async |page: Page| {
        pause_with_messages_halfway(&page).await;
        page.eval::<()>("document.activeElement.blur()", vec![]).await;
        for (key, words) in [("m", &["Hold", "Release", "Delay", "Copy", "Deliver"][..]), ("m", &["Drop"])] {
            page.press_key(key).await;
            page.click_button("Details").await;
            for word in words {
                press_in_the_inspector(&page, word).await;
            }
        }
    });
}

#[test]
fn mouse_strokes_cut_all_their_links_at_once() {
    journey("one stroke is one moment", async |page: Page| {
        // Neither loading nor the news of the election may take the caption's place.
        page.wait_until("document.querySelector('[data-whole]')").await;
        page.wait_until(
            r#"document.querySelectorAll('[data-entry$=":1"][data-status=applied]').length === 5"#,
        )
        .await;
        let server = |id| format!("document.querySelector('button[data-server=S{id}]')");
        let [x, y] = interpolate(page.centre_of(&server(3)).await, page.centre_of(&server(4)).await, 0.5);
        // The stroke begins between the link S2 – S5 and the place where the two diagonals cross.
        let [_, top] = page.centre_of(&server(2)).await;
        page.send_mouse_event("mousePressed", [x, y + 0.7 * (top - y)]).await;
        for offset in [-30.0, 0.0, 40.0] {
            page.send_mouse_event("mouseMoved", [x, y + offset]).await;
        }
        // The page collects its captions, because on a busy machine the next one would come before we look.
        let collect = "const now = document.querySelector('.now'); window.captions = '';
            new MutationObserver(() => window.captions += now.querySelector('.caption').textContent)
                .observe(now, { subtree: true, childList: true, characterData: true })";
        page.eval::<()>(collect, vec![]).await;
        page.send_mouse_event("mouseReleased", [x, y + 40.0]).await;
        page.wait_for("one sentence for all links, though time passes", async |page| {
            let captions: String = page.eval("return window.captions", vec![]).await;
            captions.contains("The links S2 – S4, S3 – S4 and S3 – S5 are cut.").then_some(())
        })
        .await;
    });
}

#[test]
fn mouse_right_click_opens_one_menu_and_ctrl_k_spares_a_message() {
    journey("a right click", async |page: Page| {
        pause_with_messages_halfway(&page).await;
        let [x, y] = page.centre_of("document.querySelector('.hit[data-server=S4]')").await;
        for what in ["mousePressed", "mouseReleased"] {
            let event = json!({ "type": what, "x": x, "y": y, "button": "right", "clickCount": 1 });
            page.devtools("Input.dispatchMouseEvent", event).await;
        }
        page.wait_until("document.querySelector('.press-menu [aria-expanded=true]')").await;
        assert_eq!(page.count(".context-menu").await, 0);
        page.press_key("Escape").await;
        page.select("S4").await;
        page.wait_until("document.querySelector('.press-menu [aria-expanded=false]')").await;

        page.eval::<()>("document.querySelector('.field [data-message]').focus()", vec![]).await;
        page.press_key("Ctrl+k").await;
        page.wait_until("document.querySelector('dialog[open]')").await;
    });
}

#[test]
fn touch_that_pans_or_has_a_second_finger_cuts_nothing() {
    journey("imprecise fingers", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.press_key("Space").await;
        page.emulate_phone().await;
        page.wait_until_idle().await;
        let [x, y] = page.centre_of("document.querySelector('.field')").await;
        let server = page.centre_of("document.querySelector('.hit[data-server=S3]')").await;
        let first = json!({ "id": 0, "x": server[0], "y": server[1] });
        for (what, points) in [
            ("touchStart", json!([first])),
            ("touchStart", json!([first, { "id": 1, "x": x, "y": y }])),
            ("touchMove", json!([first, { "id": 1, "x": x + 2.0, "y": y }])),
            ("touchEnd", json!([])),
        ] {
            page.devtools("Input.dispatchTouchEvent", json!({ "type": what, "touchPoints": points })).await;
        }
        assert!(page.text().await.contains("Split the network"));
        // The page has nothing to scroll, so a steep stroke draws a wall too.
        swipe(&page, [x + 10.0, y + 105.0], [x + 50.0, y - 110.0]).await;
        page.wait_for_text("Heal the network").await;

        page.click_button("Heal the network").await;
        page.devtools("Emulation.setPageScaleFactor", json!({ "pageScaleFactor": 1.3 })).await;
        page.wait_until("document.documentElement.hasAttribute('data-zoomed')").await;
        page.wait_until_idle().await;
        let left = page.eval::<f64>("return visualViewport.offsetLeft", vec![]).await;
        swipe(&page, [290.0, y + 20.0], [40.0, y + 20.0]).await;
        page.wait_until(&format!("visualViewport.offsetLeft > {left}")).await;
        assert!(page.text().await.contains("Split the network"));
        page.devtools("Emulation.setPageScaleFactor", json!({ "pageScaleFactor": 1 })).await;
    });
}

async fn swipe(page: &Page, from: [f64; 2], to: [f64; 2]) {
    page.send_touch_event("touchStart", from).await;
    for share in [0.25, 0.5, 0.75, 1.0] {
        page.send_touch_event("touchMove", interpolate(from, to, share)).await;
    }
    page.send_touch_event("touchEnd", to).await;
}

/// Returns the number of messages that the browser animates.
const COUNT_ANIMATED: &str = "return document.getAnimations()
    .filter(animation => animation.effect.target.matches('.message')).length";

#[test]
fn the_browser_animates_messages_at_slow_speeds() {
    journey("the browser leads messages along", async |page: Page| {
        let led = async |page: Page| page.eval::<u64>(COUNT_ANIMATED, vec![]).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_for("messages that are led", async |page| (led(page).await > 0).then_some(())).await;
        page.press_key("Space").await;
        page.wait_for("that time stands", async |page| (led(page).await == 0).then_some(())).await;
        page.press_key("Space").await;
        page.wait_for("that it goes on", async |page| (led(page).await > 0).then_some(())).await;
    });
}

/// Pauses with the leader's heartbeats halfway to the followers.
pub async fn pause_with_messages_halfway(page: &Page) {
    let leader = page.wait_for("a leader", async |page| page.leader().await).await;
    page.press_key("Space").await;
    page.run_command("set timers=off fsync=0ms latency=100ms").await;
    page.run_command("run 200ms").await;
    page.run_command(&format!("beat {}", leader.id)).await;
    page.run_command("run 50ms").await;
    page.wait_for("heartbeats", async |page| {
        (page.count("[data-kind=AppendEntries]").await > 0).then_some(())
    })
    .await;
}

/// Returns the positions of a message and of its sender.
pub async fn message_and_sender(page: &Page) -> ([f64; 2], [f64; 2]) {
    let message = "document.querySelector('[data-kind=AppendEntries]')";
    let sender = format!("document.querySelector(`button[data-server=${{{message}.dataset.from}}]`)");
    (page.centre_of(message).await, page.centre_of(&sender).await)
}

pub fn interpolate([x, y]: [f64; 2], [to_x, to_y]: [f64; 2], share: f64) -> [f64; 2] {
    [x + (to_x - x) * share, y + (to_y - y) * share]
}

async fn escape_cancels_a_drag(page: &Page) {
    let (message, _) = message_and_sender(page).await;
    let before = page.console_text().await;
    page.send_mouse_event("mousePressed", message).await;
    page.send_mouse_event("mouseMoved", [message[0] + 30.0, message[1] + 90.0]).await;
    page.wait_for("where to let go", async |page| (page.count(".zone").await == 5).then_some(())).await;
    page.press_key("Escape").await;
    page.wait_for("an empty hand", async |page| (page.count(".zone").await == 0).then_some(())).await;
    page.send_mouse_event("mouseReleased", [message[0] + 30.0, message[1] + 90.0]).await;
    assert_eq!(page.console_text().await, before, "nothing is said");
}

async fn a_message_is_delayed_delivered_and_dropped(page: &Page) {
    let shows = async |words: &str| {
        page.wait_for(words, async |page| page.console_text().await.contains(words).then_some(())).await;
    };
    let (message, sender) = message_and_sender(page).await;
    drag(page, message, interpolate(message, sender, 0.4)).await;
    shows("delay m").await;

    for (word, statement) in [("Deliver", "deliver m"), ("Drop", "drop m")] {
        let (message, _) = message_and_sender(page).await;
        page.send_mouse_event("mousePressed", message).await;
        page.send_mouse_event("mouseMoved", [message[0] + 12.0, message[1] + 12.0]).await;
        let zone = format!("[...document.querySelectorAll('.zone')].find(e => e.textContent === '{word}')");
        let zone = page.centre_of(&zone).await;
        page.send_mouse_event("mouseMoved", zone).await;
        page.send_mouse_event("mouseReleased", zone).await;
        shows(statement).await;
    }
}

async fn servers_are_partitioned(page: &Page) {
    let [from, onto] = ["S2", "S4"].map(|id| format!("document.querySelector('button[data-server={id}]')"));
    let field = page.centre_of("document.querySelector('.field')").await;
    drag(page, page.centre_of(&from).await, field).await;
    page.wait_for("S2 alone", async |page| page.console_text().await.contains("| S2").then_some(())).await;
    // The split may have moved the servers.
    page.wait_until(
        "document.querySelector('.wall') && !document.getAnimations().some(it => it.effect.target.matches('.server'))",
    )
    .await;
    drag(page, page.centre_of(&from).await, page.centre_of(&onto).await).await;
    page.wait_for("S2 together again", async |page| page.console_text().await.contains("heal").then_some(()))
        .await;
}

pub async fn drag(page: &Page, from: [f64; 2], to: [f64; 2]) {
    page.send_mouse_event("mousePressed", from).await;
    page.send_mouse_event("mouseMoved", interpolate(from, to, 0.5)).await;
    page.send_mouse_event("mouseMoved", to).await;
    page.send_mouse_event("mouseReleased", to).await;
}

/// Presses a button of the inspector by key, and checks that the focus isn't lost.
async fn press_in_the_inspector(page: &Page, word: &str) {
    let script =
        "const b = [...document.querySelectorAll('.tool button')].find(e => e.innerText === arguments[0]);
        if (b) b.focus(); return !!b";
    page.wait_for(&format!("{word} in the inspector"), async |page| {
        page.eval::<bool>(script, vec![word.into()]).await.then_some(())
    })
    .await;
    page.press_key("Enter").await;
    page.wait_for(&format!("the focus after {word}"), async |page| {
        (page.focused_label().await != "the page").then_some(())
    })
    .await;
}
