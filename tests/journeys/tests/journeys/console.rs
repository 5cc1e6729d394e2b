//! *Commands* as a terminal: where it scrolls to, and what is in sight beside it.

use journeys::{Page, Screen, THEMES, journey};
use serde_json::json;

/// A script that returns whether the last element that matches a selector is within the console's box.
const IS_IN_SIGHT: &str = "const box = document.querySelector('.output').getBoundingClientRect();
    const line = [...document.querySelectorAll(arguments[0])].at(-1)?.getBoundingClientRect();
    return Boolean(line) && line.top >= box.top - 1 && line.bottom <= box.bottom + 1";

async fn wait_until_in_sight(page: &Page, selector: &str) {
    page.wait_for(&format!("{selector} in sight"), async |page| {
        page.eval::<bool>(IS_IN_SIGHT, vec![json!(selector)]).await.then_some(())
    })
    .await;
}

#[test]
fn the_next_command_replaces_a_refused_line() {
    journey("a refused line", async |page: Page| {
        page.switch_to_real_time().await;
        page.enter_line("SADD tags").await;
        page.wait_until(
            "document.querySelector('.has-mistake') && document.activeElement.selectionStart === 0",
        )
        .await;
        page.type_text("SET a 1").await;
        assert_eq!(page.eval::<String>("return document.activeElement.value", vec![]).await, "SET a 1");
    });
}

#[test]
fn help_opens_at_its_beginning_and_enter_scrolls_to_the_answer() {
    journey("scrolling in the console", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.open_tool("Commands").await;
        page.eval::<()>("document.querySelector('.console-options summary').click()", vec![]).await;
        page.click_button("Help").await;
        wait_until_in_sight(&page, ".output .help > :first-child").await;
        page.run_command("expect leader").await;
        wait_until_in_sight(&page, ".output .answer").await;

        page.eval::<()>("document.querySelector('.output').scrollTop = 0", vec![]).await;
        page.run_command("kill S99").await;
        wait_until_in_sight(&page, ".output .error").await;
    });
}

/// A script that counts the elements that are wholly within a box, and not cut off themselves.
const COUNT_IN_SIGHT: &str =
    "const box = document.querySelector(arguments[0]), edge = box.getBoundingClientRect();
    return [...box.querySelectorAll(arguments[1])].filter(it => {
        const { top, bottom } = it.getBoundingClientRect();
        return top >= edge.top - 1 && bottom <= edge.bottom + 1 && it.scrollWidth <= it.clientWidth + 1;
    }).length";

const SITTING: [&str; 12] = [
    "SET deploy/version v2.14.1",
    "SET flags/checkout off",
    "SET stock/apples 35",
    "INCR visits",
    "GET visits",
    "SET /services/db '{\"host\":\"pg-1.internal\",\"port\":5432,\"pool\":20}'",
    "HSET db/main host:pg-1.internal port:5432",
    "SSET on-call ada grace",
    "GET /services/db",
    "HGETALL db/main",
    "SMEMBERS on-call",
    "GET deploy/version",
];

#[test]
fn a_laptop_shows_six_whole_answers_beside_five_keys_and_scrolling_up_holds_the_place() {
    journey("a dozen commands", async |page: Page| {
        let laptop = Screen { name: "laptop", size: (1366, 650), phone: false, presenter_view: false };
        page.emulate_screen(&laptop, THEMES[0]).await;
        page.wait_for_text("Healthy.").await;
        page.enter_line("pause").await;
        // Each command gets its answer before the next, because an overtaken answer is pointed out under the others.
        let count_answers = "document.querySelectorAll('.exchange:has(.answer b)').length";
        for line in SITTING {
            let before: usize = page.eval(&format!("return {count_answers}"), vec![]).await;
            page.type_text(line).await;
            page.press_key("Enter").await;
            // The empty line skips to the answer.
            page.press_key("Enter").await;
            page.wait_until(&format!("{count_answers} > {before}")).await;
        }
        for (region, parts, min_count) in
            [(".output", ".exchange", 6), (".data", "[data-key]", 5), (".logs", "[data-of]", 5)]
        {
            let count: usize = page.eval(COUNT_IN_SIGHT, vec![json!(region), json!(parts)]).await;
            assert!(count >= min_count, "only {count} of {parts}");
        }

        page.eval::<()>("document.querySelector('.output').scrollTop = 0", vec![]).await;
        page.wait_until_idle().await;
        page.click_button("Crash the leader").await;
        page.wait_for_text("You crashed").await;
        assert_eq!(page.eval::<u32>("return document.querySelector('.output').scrollTop", vec![]).await, 0);
    });
}
