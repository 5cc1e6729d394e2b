//! A lecturer works in the History. What is drawn must stay in place, presses and keys must work, and a shared link
//! must keep the view.

use journeys::{Page, journey};
use serde_json::json;

const SPLIT_VOTE: &str =
    "cluster 4\nset timers=off fsync=0ms\ntimeout S1\ntimeout S4\ndeliver S1 -> S2\ndeliver S4 -> S3\nsettle";

/// Returns each label's text, left edge, top edge, width and height. The edges are relative to the figure.
const LABELS: &str = "const origin = document.querySelector('.history-scroll').getBoundingClientRect();
    return [...document.querySelectorAll('.history-label')].map(label => {
        const boxes = [...label.querySelectorAll('text')].map(text => text.getBoundingClientRect());
        const edge = (pick, side) => Math.round(pick(...boxes.map(box => box[side])));
        const [left, top] = [edge(Math.min, 'left'), edge(Math.min, 'top')];
        return [label.textContent.trim(), left - origin.left, top - origin.top, edge(Math.max, 'right') - left, edge(Math.max, 'bottom') - top];
    })";

type Label = (String, f64, f64, f64, f64);

async fn open_split_vote(page: &Page, query: &str) {
    let address = page.address().await;
    let script: String = page.eval("return encodeURIComponent(arguments[0])", vec![json!(SPLIT_VOTE)]).await;
    // Firefox's driver doesn't wait for the new page if only the query changes.
    page.navigate("about:blank").await;
    page.navigate(&format!(
        "{}?view=history{query}#script={script}",
        address.split(['?', '#']).next().unwrap()
    ))
    .await;
    page.wait_for("all arrows", async |page| (page.count("[data-fate=arrived]").await == 12).then_some(()))
        .await;
    page.wait_until("document.querySelector('#fonts').media === 'all' && document.fonts.status === 'loaded'")
        .await;
}

#[test]
fn what_is_drawn_stays_while_people_work_in_the_history() {
    journey("working in the history", async |page: Page| {
        page.set_viewport(1366, 768).await;
        open_split_vote(&page, "").await;
        let before: Vec<Label> = page.eval(LABELS, vec![]).await;
        assert!(before.iter().any(|label| label.0 == "voted for S4"), "{before:?}");
        assert_eq!(page.count(".history [data-of]").await, 4);

        page.select("S1").await;
        page.click_button("Time out").await;
        page.enter_line("settle").await;
        page.wait_for_text("elected").await;
        let arrow = page.centre_of("document.querySelector('[data-from=S1][data-to=S2]')").await;
        for what in ["mousePressed", "mouseReleased"] {
            page.send_mouse_event(what, arrow).await;
        }
        page.wait_for("the message", async |page| (page.count(".press-menu").await == 1).then_some(())).await;
        let after: Vec<Label> = page.eval(LABELS, vec![]).await;
        assert!(before.iter().all(|label| after.contains(label)), "{before:?} became {after:?}");

        page.click_button("List").await;
        let list: String =
            page.eval("return document.querySelector('.history-list').innerText", vec![]).await;
        assert!(
            list.contains("S3 → S4: gives its vote") && list.contains("S3 → S1: refuses its vote"),
            "{list}"
        );
        page.click_button("Share").await;
        let link: String = page.eval("return document.querySelector('#share-address').value", vec![]).await;
        assert!(link.contains("?view=history#"), "{link}");
    });
}

#[test]
fn labels_are_apart_with_real_fonts_in_every_language_and_on_a_phone() {
    journey("labels of the history", async |page: Page| {
        for (width, query) in [(1366, "&lang=es"), (1366, "&lang=zh&words=paper"), (390, "&lang=es")] {
            page.set_viewport(width, 800).await;
            open_split_vote(&page, query).await;
            let labels: Vec<Label> = page.eval(LABELS, vec![]).await;
            assert!(labels.len() >= 6, "{labels:?}");
            for (nth, one) in labels.iter().enumerate() {
                // A text's box is taller than its letters, so two boxes may overlap vertically by 3 pixels.
                let is_apart = |other: &Label| {
                    one.1 >= other.1 + other.3
                        || other.1 >= one.1 + one.3
                        || one.2 + 3.0 >= other.2 + other.4
                        || other.2 + 3.0 >= one.2 + one.4
                };
                assert!(labels[..nth].iter().all(is_apart), "{one:?} in {labels:?}");
            }
        }
    });
}

#[test]
fn a_key_switches_the_view_and_the_next_visit_begins_with_the_ring() {
    journey("switching views", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.send_shortcut("v").await;
        page.wait_for("the history", async |page| {
            (page.count("[data-view=history] .history").await == 1).then_some(())
        })
        .await;
        // An earlier release saved the History as an open pane.
        page.eval::<()>("localStorage.setItem('panes', 'history')", vec![]).await;
        // Opening the same address again would be a reload, which keeps the view.
        let address = page.address().await;
        page.navigate("about:blank").await;
        page.navigate(&address).await;
        page.wait_for("the ring", async |page| {
            (page.count("[data-view=ring] .field").await == 1).then_some(())
        })
        .await;
    });
}
