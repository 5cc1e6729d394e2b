//! A student plays *Be a server*: on a phone, by keyboard, and offline.

use journeys::{Page, journey, journey_with_site, sized};

/// In case 3, S2 has given its vote to another candidate.
const SECOND_VOTE: &str = "#case=3";

const FITS: &str = "const stage = document.querySelector('.decide');
    const fits = it => it.scrollHeight <= it.clientHeight + 1 && it.scrollWidth <= it.clientWidth + 1;
    return fits(stage) && fits(document.documentElement)";

/// The font that is shown until ours has loaded is wider.
const HAS_FONT: &str =
    "[...document.fonts].some(it => it.family.includes('Inter') && it.status === 'loaded')";

async fn wait_for_selector(page: &Page, selector: &str) {
    page.wait_until(&format!("document.querySelector('{selector}')")).await;
}

#[test]
fn a_wrong_vote_by_keyboard_elects_two_leaders_and_is_remembered() {
    journey("be a server", async |page: Page| {
        let here = page.address().await;
        page.navigate("about:blank").await;
        page.navigate(&format!("{here}{SECOND_VOTE}")).await;
        page.wait_until("document.activeElement.textContent === 'Do you vote for S1?'").await;
        page.press_key("Tab").await;
        page.press_key("Enter").await;
        page.wait_until("document.activeElement.matches('[data-case=\"3\"] [data-marked=wrong] h2')").await;
        page.wait_for_text("✕ You said “Grant”.").await;
        page.wait_for_text("A server may change its vote").await;
        page.click_button("See what happens").await;
        page.wait_for_text("This is your case").await;
        page.send_shortcut("End").await;
        page.wait_until("document.querySelectorAll('[data-server][data-role=leader]').length >= 2").await;
        page.click_button("Back to the round").await;
        wait_for_selector(&page, "[data-marked=wrong]").await;

        page.eval::<()>("document.querySelector('.case-check a').click()", vec![]).await;
        wait_for_selector(&page, "[data-figure-rule=vote-2]:focus [data-mastery=begun]").await;

        page.navigate("about:blank").await;
        page.navigate(&format!("{here}#lessons")).await;
        page.click_button("Practice").await;
        page.wait_for_text("0 of 16 right answers").await;
        page.click_button("Play a round").await;
        page.wait_for_text("Do you vote for S1?").await;

        page.eval::<()>("location.hash = '#case=9999'", vec![]).await;
        page.wait_for_text("There is no case 9999").await;
    });
}

#[test]
fn a_refusal_asks_for_next_index_and_figure_2_leads_back_to_its_rule() {
    journey("the value of a case", async |page: Page| {
        page.eval::<()>("location.hash = '#figure-2'", vec![]).await;
        wait_for_selector(&page, "[data-figure-rule=leaders-retry] a").await;
        page.eval::<()>("document.querySelector('[href=\"#decide=leaders-retry\"]').click()", vec![]).await;
        wait_for_selector(&page, "[data-choice=no]").await;
        page.click_button("Back to Figure 2").await;
        wait_for_selector(&page, "[data-figure-rule=leaders-retry][aria-current]").await;

        page.eval::<()>("location.hash = '#case=662'", vec![]).await;
        wait_for_selector(&page, "[data-case=\"662\"] [data-choice]").await;
        page.press_key("n").await;
        page.wait_until("document.activeElement.textContent === 'What is nextIndex[S1] afterwards?'").await;
        page.press_key("2").await;
        page.wait_for_text("In Raft, nextIndex[S1] becomes 3.").await;

        page.eval::<()>("location.hash = '#case=101'", vec![]).await;
        page.click_button("Refuse").await;
        page.click_element("[data-value='9']").await;
        page.wait_for_text("✓ currentTerm becomes 9.").await;
        // The twin differs in three values, but only the last term in the voter's log changes the answer. So only it is marked.
        page.click_button("Compare its twin").await;
        wait_for_selector(&page, "[data-case=\"102\"] .own td.deciding").await;
        assert_eq!((page.count(".deciding").await, page.count(".case-values > span").await), (1, 2));
    });
}

#[test]
fn cases_and_their_verdicts_fit_a_phone_in_every_language() {
    journey("be a server on a phone", async |page: Page| {
        let here = page.address().await;
        page.set_viewport(390, 664).await;
        for language in ["en", "es", "zh"] {
            page.navigate(&format!("{here}?lang={language}{SECOND_VOTE}")).await;
            page.wait_until(HAS_FONT).await;
            for number in 1..=sized(12, 120) {
                page.eval::<()>(&format!("location.hash = '#case={number}'"), vec![]).await;
                wait_for_selector(&page, &format!("[data-case=\"{number}\"] [data-choice=yes]")).await;
                assert!(page.eval::<bool>(FITS, vec![]).await, "case {number} in {language}");
                // A revealed answer has the text of a wrong one, except for the line that repeats the choice.
                page.press_key("PageDown").await;
                wait_for_selector(&page, "[data-topic]").await;
                assert!(page.eval::<bool>(FITS, vec![]).await, "the verdict of case {number} in {language}");
            }
        }
    });
}

#[test]
fn the_cases_work_offline_after_a_visit_to_the_first_screen() {
    const IS_KEPT: &str = "caches.match(arguments[0]).then(hit => arguments[1](!!hit))";
    journey_with_site("be a server offline", async |page: Page, site| {
        let is_kept =
            async |page: &Page, file: &str| page.eval_async::<bool>(IS_KEPT, vec![file.into()]).await;
        page.wait_for("the offline copy", async |page| is_kept(&page, "./").await.then_some(())).await;
        site.go_offline();
        page.navigate("about:blank").await;
        page.navigate(&format!("{}#case=88", site.address)).await;
        wait_for_selector(&page, "[data-case=\"88\"] [data-choice=no]").await;
    });
}
