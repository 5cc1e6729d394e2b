//! A lecture room's equipment: the printer, the projector and the clicker.

use journeys::{Page, Screen, THEMES, journey};
use serde_json::json;

const FIND_FRAME_FAULTS: &str = include_str!("frame/faults.js");

async fn open(page: &Page, link: &str, size: (u32, u32)) {
    let screen = Screen { name: "room", size, phone: false, presenter_view: false };
    page.emulate_screen(&screen, THEMES[0]).await;
    page.wait_until("document.querySelector('[data-whole]')").await;
    page.eval::<()>("location.hash = arguments[0]", vec![json!(link)]).await;
    page.wait_until("document.querySelector('.guide-text')").await;
}

/// Notes what the printer gets. The browser tells this listener when it has laid the page out for the paper.
const WATCH_PRINTING: &str = "const field = document.querySelector('.field');
    window.readSize = () => `${field.offsetWidth} ${field.offsetHeight}`;
    const paper = matchMedia('print');
    paper.onchange = () => {
        if (!paper.matches) return;
        const { right, bottom } = document.querySelector('.frame').getBoundingClientRect();
        const { webkitPrintColorAdjust, colorScheme } = getComputedStyle(field);
        const fits = matchMedia(`(min-width: ${right - 1}px) and (min-height: ${bottom - 1}px)`).matches;
        window.printed = [readSize(), fits, webkitPrintColorAdjust, colorScheme];
    };
    window.paper = paper";
const READ_RULES: &str =
    "return [...document.styleSheets].flatMap(sheet => [...sheet.cssRules].map(rule => rule.cssText)).join()";

#[test]
fn the_printer_gets_the_picture_of_the_window_with_its_fills() {
    journey("printing", async |page: Page| {
        open(&page, "#scenario=split-brain", (1366, 768)).await;
        page.wait_until("performance.getEntriesByType('resource').some(it => it.name.endsWith('print.js'))")
            .await;
        page.press_key("d").await;
        page.wait_until_idle().await;
        page.eval::<()>(WATCH_PRINTING, vec![]).await;
        let size: String = page.eval("return readSize()", vec![]).await;
        let rules: String = page.eval(READ_RULES, vec![]).await;
        for landscape in [true, false] {
            page.eval::<()>("window.printed = null", vec![]).await;
            page.devtools("Page.printToPDF", json!({ "landscape": landscape })).await;
            let printed: serde_json::Value = page.eval("return printed", vec![]).await;
            assert_eq!(printed, json!([size, true, "exact", "light"]), "landscape: {landscape}");
        }
        assert!(page.eval::<String>(READ_RULES, vec![]).await == rules, "the window's rules are restored");
    });
}

const READ_TEXT_SIZES: &str = "return ['.note', '.log .entry > span'].map(selector =>
    parseFloat(getComputedStyle(document.querySelector(selector)).fontSize))";

#[test]
fn larger_text_fits_the_projector() {
    journey("larger text", async |page: Page| {
        open(&page, "#scenario=split-brain", (1280, 720)).await;
        page.press_key("p").await;
        page.wait_for("the fourth stop", async |page| {
            page.press_key("PageDown").await;
            page.text().await.contains("4 / 5").then_some(())
        })
        .await;
        page.wait_until("document.querySelector('.paused')").await;
        let normal: Vec<f64> = page.eval(READ_TEXT_SIZES, vec![]).await;
        page.press_key("=").await;
        page.press_key("=").await;
        page.wait_until("document.querySelector('[data-text-size=largest]')").await;
        page.wait_until_idle().await;
        let largest: Vec<f64> = page.eval(READ_TEXT_SIZES, vec![]).await;
        // The logs fill the room that the caption leaves them.
        assert!(largest[0] > 1.25 * normal[0] && largest[1] >= 18.0, "{normal:?} {largest:?}");
        let fits = format!("(() => {{ {FIND_FRAME_FAULTS}; return findFrameFaults().length === 0 }})()");
        page.wait_until(&fits).await;
    });
}

#[test]
fn figure_7_keeps_its_boxes_and_next_index_at_every_text_size() {
    const IS_WHOLE: &str = "document.querySelectorAll('[data-entry^=S5] .entry').length === 12
        && document.querySelector('[data-of=S7]').closest('tr').querySelector('.number')?.textContent === '4'";
    journey("Figure 7", async |page: Page| {
        open(&page, "#situation=figure-7", (1280, 720)).await;
        page.press_key("p").await;
        page.wait_for("the fourth stop", async |page| {
            page.press_key("PageDown").await;
            page.wait_until("document.querySelector('.paused')").await;
            page.text().await.contains("4 / 6").then_some(())
        })
        .await;
        page.wait_until(IS_WHOLE).await;
        for size in ["large", "largest"] {
            page.press_key("=").await;
            page.wait_until(&format!("document.querySelector('[data-text-size={size}]')")).await;
            page.wait_until_idle().await;
            page.wait_until(IS_WHOLE).await;
        }
    });
}

#[test]
fn a_french_clicker_blanks_the_screen_and_leaves_no_focus_ring() {
    const HAS_RING: &str = "return getComputedStyle(document.activeElement).outlineStyle !== 'none'";
    journey("a French clicker", async |page: Page| {
        page.devtools("Emulation.setFocusEmulationEnabled", json!({ "enabled": true })).await;
        open(&page, "#lesson=01-one-server", (1280, 720)).await;
        page.press_key("p").await;
        page.wait_until("document.querySelector('.slide h2')").await;
        page.eval::<()>("document.querySelector('.slide h2').focus()", vec![]).await;
        page.eval::<()>("location.hash = '#scenario=crash'", vec![]).await;
        page.wait_until("document.querySelector('.note')").await;
        page.press_key("PageDown").await;
        assert!(!page.eval::<bool>(HAS_RING, vec![]).await);
        page.eval::<()>("document.querySelector('.guide-text').focus()", vec![]).await;
        page.press_key("PageDown").await;
        assert!(!page.eval::<bool>(HAS_RING, vec![]).await);

        let colon = json!({ "type": "keyDown", "key": ":", "code": "Period" });
        page.devtools("Input.dispatchKeyEvent", colon).await;
        page.wait_until("document.querySelector('button.blank')").await;
    });
}
