//! The picture of the first screen that a release shows while it loads.

use journeys::{Page, SCREENS, THEMES, journey_with_gzip};
use serde_json::{Value, json};

/// Withholds the WebAssembly until `release()`, and notes where the app draws the parts of the screen that `boxes` measures.
const WITHHOLD_CODE: &str = "if (!window.release) {
    const held = new Promise(then => window.release = then), plain = fetch;
    fetch = (url, ...more) => String(url).endsWith('.wasm') ? held.then(() => plain(url, ...more)) : plain(url, ...more);
    window.picture = () => document.getElementById('first-picture')?.shadowRoot;
    window.boxes = root => [...root.querySelectorAll('.top, .cluster, .act, #command, .time')]
        .map(it => it.getBoundingClientRect()).flatMap(box => [box.left, box.top, box.width, box.height]);
    addEventListener('more', function note() {
        const isWhole = ['.act', '#command', '.time'].every(part => document.querySelector(part));
        isWhole ? window.drawn = boxes(document) : requestAnimationFrame(note);
    });
}";

async fn open_picture(page: &Page, address: &str) {
    page.visit_slowly(address, WITHHOLD_CODE).await;
    page.wait_for("the picture", async |page| (page.count("#first-picture").await == 1).then_some(())).await;
}

#[test]
fn on_a_slow_network_the_picture_comes_first_and_matches_the_app() {
    journey_with_gzip("the first picture", async |page: Page| {
        let here = page.address().await;
        for screen in &SCREENS {
            page.emulate_screen(screen, THEMES[0]).await;
            open_picture(&page, &here).await;
            let read = "return [picture().getElementById('app').innerText, boxes(picture())]";
            let (text, pictured): (String, Vec<f64>) = page.eval(read, vec![]).await;
            assert!(["No leader yet.", "S5", "Write"].iter().all(|part| text.contains(part)), "{text}");
            let _: Value = page.eval("release()", vec![]).await;
            let drawn: Vec<f64> =
                page.wait_for("the app", async |page| page.eval("return window.drawn", vec![]).await).await;
            assert_eq!((pictured.len(), page.count("#first-picture").await), (drawn.len(), 0));
            let is_near = pictured.iter().zip(&drawn).all(|(one, other)| (one - other).abs() < 2.0);
            assert!(is_near, "{}: {pictured:?}, then {drawn:?}", screen.name);
        }
    });
}

#[test]
fn on_a_slow_network_what_is_pressed_and_typed_in_the_picture_is_carried_out() {
    journey_with_gzip("a press in the picture", async |page: Page| {
        open_picture(&page, &page.address().await).await;
        let centre =
            "const box = picture().querySelectorAll(arguments[0])[arguments[1]].getBoundingClientRect();
            return [box.left + box.width / 2, box.top + box.height / 2]";
        for (selector, nth) in [(".act", 1), ("#command", 0)] {
            let at: [f64; 2] = page.eval(centre, vec![json!(selector), json!(nth)]).await;
            page.send_mouse_event("mousePressed", at).await;
            page.send_mouse_event("mouseReleased", at).await;
        }
        page.devtools("Input.insertText", json!({ "text": "SET early 7" })).await;
        page.press_key("Enter").await;
        let _: Value = page.eval("release()", vec![]).await;
        page.wait_for_text("SET early 7").await;
        page.wait_for_text("Start S1 again").await;
    });
}

#[test]
fn on_a_slow_network_the_live_ring_stays_in_the_picture_when_a_server_is_pointed_at() {
    const KEEP_PICTURE: &str = "addEventListener('more', event => event.stopImmediatePropagation(), true)";
    const POINT: &str = "document.querySelector('[data-server]').dispatchEvent(new PointerEvent('pointerover', { bubbles: true }))";
    journey_with_gzip("pointing in the picture", async |page: Page| {
        page.visit_slowly(&page.address().await, KEEP_PICTURE).await;
        page.wait_until("document.querySelector('[data-server]')").await;
        page.eval::<()>(POINT, vec![]).await;
        page.wait_until("document.adoptedStyleSheets[0].cssRules[0]?.cssText.includes('--lit')").await;
        let read = "return getComputedStyle(document.getElementById('app')).position";
        assert_eq!(page.eval::<String>(read, vec![]).await, "fixed");
    });
}

#[test]
fn on_a_slow_network_another_first_screen_gets_no_picture() {
    journey_with_gzip("no picture", async |page: Page| {
        let here = page.address().await;
        open_picture(&page, &here).await;
        // The browser has run the page's scripts when a navigation ends.
        for end in ["?embed", "?lang=de", "#live"] {
            page.visit_slowly(&format!("{here}{end}"), "").await;
            assert_eq!(page.count("#first-picture").await, 0, "{end}");
        }
        page.visit_slowly(&here, "try { localStorage.setItem('raftarium:/:open', 'Run 1') } catch {}").await;
        assert_eq!(page.count("#first-picture").await, 0, "with a saved run");
    });
}
