//! A lecturer prepares two demos, and plays them with a clicker that sends the arrow keys.

use journeys::{Page, Screen, THEMES, journey};

const PROJECTOR: Screen = Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true };
/// Returns the texts of the comparison that are smaller than 18 pixels.
const SMALL_TEXTS: &str = "return [...document.querySelectorAll('.both :is(h3, p, [data-of], [data-server] text)')]
    .filter(it => it.textContent && parseFloat(getComputedStyle(it).fontSize) < 17.9).map(it => it.textContent)";

async fn wait_for_caption(page: &Page, text: &str) {
    page.wait_until(&format!(
        "document.querySelector('[data-mode=present] .paused .note')?.textContent === '{text}'"
    ))
    .await;
}

#[test]
fn two_demos_play_by_the_arrow_keys_and_survive_a_reload() {
    journey("a playlist", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        for captions in [["one", "two"], ["three", "four"]] {
            page.click_button("Pause").await;
            for caption in captions {
                page.run_command("run 500ms").await;
                page.click_button("Add caption").await;
                page.wait_until("document.querySelector('.note-line input:focus')").await;
                page.type_text(caption).await;
                page.press_key("Enter").await;
            }
            page.click_button("Start over").await;
        }
        page.open_runs().await;
        for name in ["Add “Run 1”", "Add “Run 2”", "Present the lecture"] {
            page.click_button(name).await;
        }
        wait_for_caption(&page, "one").await;
        page.press_key("ArrowRight").await;
        wait_for_caption(&page, "two").await;
        page.eval::<()>("document.body.replaceChildren(); location.reload()", vec![]).await;
        wait_for_caption(&page, "two").await;
        page.press_key("b").await;
        page.wait_until("document.querySelector('button.blank')").await;
        for (key, caption) in [("b", "two"), ("ArrowRight", "three"), ("ArrowLeft", "two")] {
            page.press_key(key).await;
            wait_for_caption(&page, caption).await;
        }
    });
}

async fn compare_with_pre_vote(page: &Page) {
    page.emulate_screen(&PROJECTOR, THEMES[0]).await;
    page.wait_for_text("Healthy.").await;
    open_comparison(page, 5).await;
}

async fn open_comparison(page: &Page, servers: usize) {
    page.open_tool("Branches").await;
    // The field can't take the focus until the menu has closed, and a click waits for that.
    page.click_element("#compare-with").await;
    page.type_text("prevote=on").await;
    page.press_key("Enter").await;
    page.wait_until(&format!(
        "document.querySelectorAll('.both .hit[data-server]').length === 2 * {servers}"
    ))
    .await;
}

#[test]
fn a_comparison_that_covers_a_challenge_keeps_its_rings_above_its_logs() {
    journey("with and without, in a challenge", async |page: Page| {
        page.set_viewport(1920, 950).await;
        page.navigate(&format!("{}#challenge=keep-the-leader", page.address().await)).await;
        page.wait_for_text("Friday evening.").await;
        open_comparison(&page, 3).await;
        let gaps = "return [...document.querySelectorAll('.both .cluster')].map(ring =>
            Math.round(ring.nextElementSibling.getBoundingClientRect().top - ring.getBoundingClientRect().bottom))";
        assert_eq!(page.eval::<Vec<i32>>(gaps, vec![]).await, [0, 0]);
    });
}

#[test]
fn the_long_logs_of_a_comparison_end_above_its_buttons() {
    journey("with and without, under load", async |page: Page| {
        page.set_viewport(1920, 950).await;
        page.wait_for_text("Healthy.").await;
        page.enter_line("load c1; run 3s").await;
        open_comparison(&page, 5).await;
        let to_end = "const slider = document.querySelector('.beside input[type=range]');
            slider.value = slider.max;
            slider.dispatchEvent(new Event('input', { bubbles: true }))";
        page.eval::<()>(to_end, vec![]).await;
        page.wait_until("document.querySelectorAll('.both .log-lines li').length > 4").await;
        let overlap = "const box = selector => document.querySelector(selector).getBoundingClientRect();
            return box('.both .log-lines').bottom - box('.beside > .row').top";
        assert!(page.eval::<f64>(overlap, vec![]).await <= 0.0);
    });
}

#[test]
fn four_lines_of_a_caption_fit_on_a_projector() {
    const CAPTION: &str = "The leader sends the entry to every follower, and each follower checks the previous entry before it \
        stores the new one. Only then does it answer, and the leader counts the receipts";
    journey("a long caption", async |page: Page| {
        page.emulate_screen(&PROJECTOR, THEMES[0]).await;
        page.wait_for_text("Healthy.").await;
        page.enter_line(&format!("note \"{CAPTION}\"")).await;
        page.wait_until("document.activeElement.value === ''").await;
        for key in ["p", "Home", "PageDown"] {
            page.send_shortcut(key).await;
        }
        wait_for_caption(&page, CAPTION).await;
        let hidden = "const text = document.querySelector('.guide-text'); return text.scrollHeight - text.clientHeight";
        assert!(page.eval::<u32>(hidden, vec![]).await <= 1);
    });
}

#[test]
fn a_comparison_has_two_large_rings_that_a_clicker_moves() {
    journey("with and without", async |page: Page| {
        compare_with_pre_vote(&page).await;
        page.press_key("ArrowRight").await;
        page.wait_for_text("are on their way").await;
        assert_eq!(page.eval::<Vec<String>>(SMALL_TEXTS, vec![]).await, [""; 0]);
        page.eval::<()>("document.querySelector('.beside > .row [aria-pressed]').click()", vec![]).await;
        page.wait_until("document.querySelectorAll('.beside-lanes > svg').length === 2").await;
        for shown in ["button.blank", "dialog[open] .beside-lanes"] {
            page.press_key("b").await;
            page.wait_until(&format!("document.querySelector('{shown}')")).await;
        }
    });
}

#[test]
fn a_press_or_a_command_changes_both_compared_clusters() {
    journey("what if, with and without", async |page: Page| {
        compare_with_pre_vote(&page).await;
        let press = "document.querySelector('[data-side=\"1\"] .hit[data-server=S2]').click()";
        let has_crashed = |count: usize| {
            format!("document.querySelectorAll('.both .hit[data-state=crashed]').length === {count}")
        };
        page.eval::<()>(press, vec![]).await;
        page.wait_until("document.querySelector('.comparison .press-menu')").await;
        page.press_key("Escape").await;
        page.wait_until("document.querySelector('.comparison[open]:not(:has(.press-menu))')").await;
        page.eval::<()>(press, vec![]).await;
        page.click_button("Crash").await;
        page.wait_until(&has_crashed(2)).await;
        page.eval::<()>("document.querySelector('.lecture-bar input').focus()", vec![]).await;
        page.type_text("kill S3").await;
        page.press_key("Enter").await;
        page.wait_until(&has_crashed(4)).await;
        page.press_key("ArrowLeft").await;
        page.wait_until(&has_crashed(0)).await;
    });
}
