//! A lesson on a phone shows what its step is about, and keeps its controls under the finger.

use journeys::{Page, Screen, THEMES, journey, long_journey, sized};
use serde_json::json;

const QUESTIONS: &str = concat!(include_str!("frame/faults.js"), include_str!("phone_lessons/questions.js"));
const PHONE: Screen = Screen { name: "phone", size: (390, 664), phone: true, presenter_view: false };

async fn open_step(page: &Page, place: &str, shows: &str) {
    page.emulate_screen(&PHONE, THEMES[0]).await;
    page.navigate(&format!("{}#lesson={place}", page.address().await)).await;
    page.wait_until(&format!(
        "document.querySelector('{shows}') && !document.querySelector('[data-playing]')"
    ))
    .await;
}

/// Returns the place and the size of every element that matches, in whole pixels.
async fn measure(page: &Page, selector: &str) -> Vec<[i32; 4]> {
    let script = "return [...document.querySelectorAll(arguments[0])].map(it => it.getBoundingClientRect())
        .map(({ x, y, width, height }) => [x, y, width, height].map(Math.round))";
    let boxes: Vec<[i32; 4]> = page.eval(script, vec![json!(selector)]).await;
    assert!(!boxes.is_empty(), "{selector}");
    boxes
}

#[test]
fn nine_in_ten_questions_are_in_sight_with_their_options_and_their_evidence() {
    long_journey("questions on a phone", async |page: Page| {
        open_step(&page, "01-one-server", ".slots").await;
        let (all, whole, exceptions): (usize, usize, Vec<String>) =
            page.eval_async(QUESTIONS, vec![json!(sized(11, 1))]).await;
        println!("{all} questions, {whole} with all their text. Exceptions: {exceptions:#?}");
        assert!(all >= sized(10, 100) && 10 * exceptions.len() <= all, "of {all}: {exceptions:#?}");
    });
}

#[test]
fn the_options_stay_in_place_while_servers_are_picked_the_logs_unfold_and_the_answer_is_told() {
    journey("options on a phone", async |page: Page| {
        open_step(&page, "02-leader-election&step=question-1", "[data-pick]").await;
        let controls = ".answers button, .guide-controls button, .hit[data-server=S1]";
        let before = measure(&page, controls).await;
        page.tap("document.querySelector('[data-pick=S4]')").await;
        page.wait_until("document.querySelector('[data-pick=S4][aria-pressed=true]')").await;
        assert_eq!(measure(&page, controls).await, before, "after a pick");
        page.tap("document.querySelector('.folded-logs')").await;
        page.wait_until("document.querySelector('.log [data-of=S5]')?.offsetParent").await;
        assert_eq!(measure(&page, controls).await, before, "with the logs");
        page.tap_button("Answer").await;
        page.wait_until("document.querySelector('.is-told') ?? document.querySelector('.onward').click()")
            .await;
        assert_eq!(measure(&page, controls).await, before, "with the feedback");
        let question: String = page.eval("return document.querySelector('.asked').textContent", vec![]).await;
        assert!(page.text().await.contains(question.trim()), "{question}");
    });
}

#[test]
fn a_press_on_a_server_turns_the_page_until_the_question_is_in_sight() {
    journey("an early answer", async |page: Page| {
        open_step(&page, "08-repairing-logs", ".unread .ask-card").await;
        page.tap("document.querySelector('.hit[data-server=S4]')").await;
        page.wait_until("document.querySelector('.guide-text').scrollTop > 0").await;
        assert_eq!(page.count("[data-pick][aria-pressed=true]").await, 0);
    });
}

#[test]
fn reading_on_past_the_end_skips_no_question_but_the_list_of_stops_does() {
    journey("Read on by touch", async |page: Page| {
        open_step(&page, "08-repairing-logs", ".unread .ask-card").await;
        let onward = "document.querySelector('.onward')";
        while page.count(".guide-text.unread").await > 0 {
            page.tap(onward).await;
        }
        for _ in 0..3 {
            page.tap(onward).await;
        }
        assert_eq!(page.count(".onward[aria-disabled=true]").await, 1);
        assert!(page.text().await.contains("1 / "), "the step was skipped");
        page.open_stops().await;
        page.tap_button("Skip this step").await;
        page.wait_for_text("2 / ").await;
    });
}
