//! Every kind of control shows the value in force, after a change by pointer, by key or by a typed line, and after a refusal.

use journeys::{Page, journey};
use serde_json::json;

const SLIDER: &str = ".dial [aria-label=loss]";
const NUMBER: &str = "[aria-label='loss in %']";
const SWITCH: &str = "#rule-one-vote-a-term";

fn find(selector: &str) -> String {
    format!("document.querySelector({})", json!(selector))
}

/// Waits until a control shows a value, and checks that it still does when the page has been drawn again.
async fn expect(page: &Page, selector: &str, value: &str) {
    let read = "it => it && String(it.ariaPressed ?? it.ariaValueText ?? (/checkbox|radio/.test(it.type) ? it.checked : it.value))";
    let condition = format!("({read})({}) === {}", find(selector), json!(value));
    page.wait_until(&condition).await;
    let two_frames =
        "const done = arguments[0]; requestAnimationFrame(() => requestAnimationFrame(() => done()))";
    page.eval_async::<()>(two_frames, vec![]).await;
    page.wait_until(&condition).await;
}

async fn press(page: &Page, selector: &str, key: &str) {
    page.wait_until(&format!("!!{}", find(selector))).await;
    page.eval::<()>(&format!("{}.focus()", find(selector)), vec![]).await;
    page.press_key(key).await;
}

async fn replace_text(page: &Page, field: &str, text: &str) {
    page.wait_until(&format!("!!{}", find(field))).await;
    page.eval::<()>(&format!("const field = {}; field.focus(); field.select()", find(field)), vec![]).await;
    page.type_text(text).await;
    page.press_key("Enter").await;
}

#[test]
fn every_kind_of_control_shows_the_value_in_force() {
    journey("controls", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.click_button("Pause").await;
        page.open_tool("Settings").await;
        page.click_button("All settings").await;
        change_list(&page, "#set-prevote", ["on", "off"], "set prevote=on").await;
        // Leases are refused without stickiness.
        page.click_element("#set-reads [value=lease]").await;
        expect(&page, "#set-reads", "index").await;
        change_slider_and_number(&page).await;
        change_pressed_button(&page).await;
        page.click_button("Every link and machine").await;
        change_list(&page, ".clock-and-disk select", ["150%", "100%"], "clock S1 70%").await;
        page.open_tool("Rules").await;
        page.click_element(SWITCH).await;
        expect(&page, SWITCH, "false").await;
        press(&page, SWITCH, "Space").await;
        expect(&page, SWITCH, "true").await;
        page.enter_line("break one-vote-a-term").await;
        expect(&page, SWITCH, "false").await;
        change_radio_button_and_text(&page).await;
    });
}

async fn change_radio_button_and_text(page: &Page) {
    let [light, dark] = [2, 3].map(|nth| format!("label:nth-of-type({nth}) > [name=theme]"));
    page.click_button("Menu").await;
    page.click_element("details:has([name=theme]) > summary").await;
    page.click_element(&dark).await;
    expect(page, &dark, "true").await;
    press(page, &dark, "ArrowUp").await;
    expect(page, &light, "true").await;
    expect(page, &dark, "false").await;
    page.press_key("Escape").await;
    page.open_runs().await;
    // A name of nothing but spaces is refused.
    for name in ["Week 3", " "] {
        replace_text(page, "#run-name", name).await;
        expect(page, "#run-name", "Week 3").await;
    }
}

/// Chooses one option by pointer and the one above it by key, and then types a line that ends with a value.
async fn change_list(page: &Page, list: &str, [first, above]: [&str; 2], line: &str) {
    page.click_element(&format!("{list} [value='{first}']")).await;
    expect(page, list, first).await;
    press(page, list, "ArrowUp").await;
    expect(page, list, above).await;
    page.enter_line(line).await;
    expect(page, list, line.rsplit([' ', '=']).next().unwrap()).await;
}

async fn change_slider_and_number(page: &Page) {
    page.click_element(SLIDER).await;
    let both = format!("{0}.value > 0 && {0}.value + '%' === {1}.ariaValueText", find(NUMBER), find(SLIDER));
    page.wait_until(&both).await;
    press(page, SLIDER, "End").await;
    expect(page, NUMBER, "100").await;
    replace_text(page, NUMBER, "7").await;
    expect(page, SLIDER, "7%").await;
    replace_text(page, NUMBER, "700").await;
    expect(page, NUMBER, "7").await;
    page.enter_line("set loss=3%").await;
    expect(page, SLIDER, "3%").await;
    expect(page, NUMBER, "3").await;
}

async fn change_pressed_button(page: &Page) {
    let [first, second] = [".presets button:nth-of-type(1)", ".presets button:nth-of-type(2)"];
    page.click_element(first).await;
    expect(page, first, "true").await;
    press(page, second, "Enter").await;
    expect(page, first, "false").await;
    expect(page, second, "true").await;
    page.enter_line("set latency=11ms").await;
    expect(page, second, "false").await;
}
