//! What a screen reader announces, and where its focus goes.

use journeys::{Page, journey};

/// Starts recording announcements.
async fn record_announcements(page: &Page) {
    page.wait_for("the live region", async |page| (page.count("#announcer").await == 1).then_some(())).await;
    let script = "const region = document.querySelector('#announcer'); region.dataset.all = '';
        new MutationObserver(() => region.dataset.all += region.textContent).observe(region, { childList: true })";
    page.eval::<()>(script, vec![]).await;
}

/// Waits until a text is announced, and returns all announcements so far.
async fn wait_for_announcement(page: &Page, text: &str) -> String {
    let script = "return document.querySelector('#announcer').dataset.all";
    page.wait_for(text, async |page| {
        Some(page.eval::<String>(script, vec![]).await).filter(|all| all.contains(text))
    })
    .await
}

#[test]
fn results_are_announced_and_tab_skips_flying_messages() {
    journey("announcements", async |page: Page| {
        record_announcements(&page).await;
        page.wait_for_text("Healthy.").await;
        page.click_button("Write x = 1").await;
        let script = "return document.querySelector('.field [data-message]')?.tabIndex ?? null";
        assert_eq!(
            page.wait_for("a message", async |page| page.eval::<Option<i32>>(script, vec![]).await).await,
            -1
        );
        let all = wait_for_announcement(&page, "x = 1 is saved.").await;
        assert!(!all.contains("not saved yet") && !all.contains("See how Raft"), "{all}");
        assert!(!all.contains("Each server copies"), "{all}");
        page.click_button("Present").await;
        page.click_button("Crash the leader").await;
        wait_for_announcement(&page, "Servers that hear it").await;
    });
}

#[test]
fn sides_terms_and_whole_cases_are_announced() {
    journey("sides and cases, announced", async |page: Page| {
        record_announcements(&page).await;
        page.wait_for_text("Healthy.").await;
        page.click_button("Pause").await;
        for line in
            ["cluster 3", "set timers=off", "partition S1 | S2 S3", "timeout S2", "timeout S2", "settle"]
        {
            page.enter_line(line).await;
        }
        wait_for_announcement(&page, "Side 1: S1. Side 2: S2 and S3.").await;
        wait_for_announcement(&page, "S2 leads term 2.").await;

        // These cases have the same message title, term and question.
        for number in [102, 101] {
            let open = format!("announcer.dataset.all = ''; location.hash = '#case={number}'");
            page.eval::<()>(&open, vec![]).await;
            let all = wait_for_announcement(&page, &format!("Case {number}.")).await;
            for fact in
                ["3 servers", "votedFor", "your log", "term 9", "lastLogTerm 2", "Do you vote for S1?"]
            {
                assert!(all.contains(fact), "{fact}: {all}");
            }
        }
        let title = page.title().await;
        assert!(title.starts_with("Be a server") && title.ends_with(" · Raftarium"), "{title}");
    });
}

#[test]
fn copying_without_the_clipboard_api_keeps_the_focus() {
    journey("the focus after copying", async |page: Page| {
        page.click_button("Share").await;
        let button =
            "[...document.querySelectorAll('dialog button')].find(it => it.innerText.startsWith('Copy'))";
        page.wait_until(button).await;
        let copy = format!(
            "Object.defineProperty(navigator, 'clipboard', {{ value: undefined }});
            document.execCommand = () => window.hasCopied = true;
            (window.pressed = {button}).focus()"
        );
        page.eval::<()>(&copy, vec![]).await;
        page.press_key("Enter").await;
        page.wait_until("window.hasCopied && document.activeElement === pressed").await;
    });
}

#[test]
fn hints_and_feedback_are_announced_in_order() {
    journey("a lesson, announced", async |page: Page| {
        record_announcements(&page).await;
        page.navigate(&format!("{}#lesson=01-one-server", page.address().await)).await;
        page.wait_for_text("Sell a seat").await;
        page.eval::<()>("document.querySelector('.exercise .quiet').focus()", vec![]).await;
        for hint in ["and type it after", "Time runs by itself"] {
            page.press_key("Enter").await;
            wait_for_announcement(&page, hint).await;
            assert_eq!(page.focused_label().await, "Hint");
        }
        page.click_button("Skip this step").await;
        wait_for_announcement(&page, "What does it hear").await;
        page.click_button("Only silence").await;
        let all = wait_for_announcement(
            &page,
            "Correct! That's what happened. The answer: Only silence. The client",
        )
        .await;
        assert!(!all.contains("Skip to the end") && !all.contains("Try it again"), "{all}");
    });
}

#[test]
fn the_history_has_logs_and_data_in_words_and_a_dialog_shows_its_refusal() {
    journey("the History in words", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        for line in ["SET x 1", "run 200ms"] {
            page.enter_line(line).await;
        }
        page.open_history().await;
        for text in ["index 2, term 1, x = 1", "held by S1, S2, S3, S4, S5"] {
            page.wait_until(&format!(
                "document.querySelector('.history-holdings').textContent.includes('{text}')"
            ))
            .await;
        }
        page.click_button("Share").await;
        page.tap("document.querySelector('.pictures')?.previousElementSibling").await;
        page.tap("document.querySelector('[open] > .pictures button')").await;
        page.wait_until(
            "document.querySelector('dialog .last [role=status]').innerText.includes('not on the screen')",
        )
        .await;
    });
}
