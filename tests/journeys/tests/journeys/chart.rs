//! An operator chooses a range in the clients' chart, presses an outage and a mark, and copies the picture.

use journeys::{Page, journey};
use serde_json::json;

const OUTAGE: &str = "cluster 3\ntimeout S1\nload c1 rate=4/s\nat 2s kill S1\nkill S2\nat 4s start S1\nat 5s\nc2: SET x 1 @S2\nat 6s";

/// Returns the centre of the first element that a selector finds in the chart, in the window's pixels.
const LOCATE: &str =
    "const box = document.querySelector('.chart-picture ' + arguments[0]).getBoundingClientRect();
    return [box.left + box.width / 2, box.top + box.height / 2]";

#[test]
fn a_range_is_dragged_a_mark_is_explained_and_the_picture_is_copied() {
    journey("the clients' chart", async |page: Page| {
        let address = page.address().await;
        let script: String = page.eval("return encodeURIComponent(arguments[0])", vec![json!(OUTAGE)]).await;
        page.navigate("about:blank").await;
        page.navigate(&format!("{}?view=chart#script={script}", address.split(['?', '#']).next().unwrap()))
            .await;
        page.wait_for_text("S2 crashed").await;
        let bar: [f64; 2] = page.eval(LOCATE, vec![json!("path[d*='v18'][fill]:not([opacity])")]).await;
        page.send_mouse_event("mousePressed", bar).await;
        page.send_mouse_event("mouseReleased", bar).await;
        page.wait_for_text("That began when S1 crashed.").await;
        let unknown = vec![json!("path[d*='m0-7l7 7']")];
        let [x, y]: [f64; 2] = page.eval(LOCATE, unknown.clone()).await;
        for (what, x) in [("mousePressed", x - 150.0), ("mouseMoved", x + 40.0), ("mouseReleased", x + 40.0)]
        {
            page.send_mouse_event(what, [x, y]).await;
        }
        page.wait_for_text("Whole run").await;
        let mark: [f64; 2] = page.eval(LOCATE, unknown).await;
        page.send_mouse_event("mousePressed", mark).await;
        page.send_mouse_event("mouseReleased", mark).await;
        page.wait_for_text("At 5 s, c2 entered SET x 1.").await;

        let permissions = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
        page.devtools("Browser.grantPermissions", permissions).await;
        page.click_element(".picture-controls [aria-label='Copy the picture']").await;
        page.wait_for_text("Copied as a picture").await;
        let read = "navigator.clipboard.read().then(([item]) => arguments[0](item.types[0]))";
        assert_eq!(page.eval_async::<String>(read, vec![]).await, "image/png");
    });
}
