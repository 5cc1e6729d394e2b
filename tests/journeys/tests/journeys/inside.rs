//! A lecturer looks inside a server, and the marks show disks, leases and repeats.

use journeys::{Page, Screen, THEMES, journey};
use serde_json::json;

const OUTCOMES: &str =
    "return [...document.querySelectorAll('[data-check]')].map(it => it.dataset.outcome ?? '?').join(' ')";

async fn open_script(page: &Page, query: &str, script: &str) {
    let address = page.address().await;
    let script: String = page.eval("return encodeURIComponent(arguments[0])", vec![json!(script)]).await;
    page.navigate(&format!("{}?{query}#script={script}", address.split(['?', '#']).next().unwrap())).await;
    page.wait_until("document.querySelector('.transport') && document.querySelector('[data-server]')").await;
    page.send_shortcut("End").await;
}

async fn wait_for_outcomes(page: &Page, expected: &str) {
    page.wait_for(expected, async |page| {
        (page.eval::<String>(OUTCOMES, vec![]).await == expected).then_some(())
    })
    .await;
}

#[test]
fn all_servers_are_side_by_side_until_a_row_is_pressed() {
    journey("all servers", async |page: Page| {
        open_script(
            &page,
            "",
            "cluster 3\nset timers=off\ntimeout S1\nsettle\npartition S1 | S2 S3\ntimeout S2\nsettle",
        )
        .await;
        page.open_tool("Inside").await;
        page.wait_until("document.querySelectorAll('.all-servers tbody tr').length === 3").await;
        let marked = "return [...document.querySelectorAll('.all-servers tbody tr')].map(it => it.querySelectorAll('mark').length)";
        // S3 lacks only the news that entry 2 is committed.
        assert_eq!(page.eval::<Vec<usize>>(marked, vec![]).await, [5, 0, 2]);
        page.eval::<()>("document.querySelector('.all-servers tbody tr:last-child td').click()", vec![])
            .await;
        page.wait_until("document.querySelector('[data-inside=S3]')").await;
        page.click_button("All servers").await;
        page.wait_until("document.querySelector('.all-servers')").await;
    });
}

#[test]
fn a_class_guesses_a_vote_that_then_waits_for_the_disk() {
    journey("guess first", async |page: Page| {
        open_script(&page, "inside=S2", "cluster 3\nset timers=off\nkill S3\ntimeout S1").await;
        page.send_shortcut("Home").await;
        page.click_button("Guess first").await;
        for expected in ["? ? ? ?", "passed ? ? ?", "passed passed ? ?"] {
            page.press_key("PageDown").await;
            wait_for_outcomes(&page, expected).await;
            assert_eq!(
                page.count("[data-decides], [data-waiting], [data-server=S2][data-term='1']").await,
                0
            );
        }
        // The memory has the new term already, although the ring hasn't.
        page.wait_until("document.querySelector('.server-state .memory').textContent.includes('0 → 1')")
            .await;
        page.eval::<()>("document.querySelector('.covered b').click()", vec![]).await;
        wait_for_outcomes(&page, "passed passed passed ?").await;
        page.click_button("Uncover").await;
        page.click_button("Let it happen").await;
        page.wait_for_text("not sent: waits for the disk").await;
        assert_eq!([page.count("[data-waiting]").await, page.count("[data-vote]").await], [1, 0]);
        page.click_button("Guess first").await;
        page.click_button("Next at S2").await;
        page.click_button("Follow it to S1").await;
        page.wait_for_text("yes: I win").await;
        assert_eq!(page.count("[data-vote=yes]").await, 1);
        page.click_button("Next at S1").await;
        page.wait_until(
            "document.querySelector('[data-kind=AppendEntries]') && !document.querySelector('[data-vote]')",
        )
        .await;
        page.click_button("Share").await;
        page.wait_until("document.querySelector('#share-address')?.value.includes('?inside=S1#')").await;
    });
}

#[test]
fn a_projector_shows_what_a_conflict_deleted_and_the_reply() {
    const SCRIPT: &str = "cluster 3\nset timers=off fsync=0ms\ngiven S1 term=3 log=1,1\ngiven S2 log=1,1,2,2,2,2\n\
        given S3 term=3 log=1,1\ntimeout S1\nrun until S2 log=1,1,4\nrun 2ms";
    const IS_REPLY_IN_SIGHT: &str =
        "document.querySelector('.server-box + .traffic').getBoundingClientRect().bottom
        <= document.querySelector('.decision-controls').getBoundingClientRect().top + 1";
    journey("aligned logs", async |page: Page| {
        let projector = Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true };
        page.emulate_screen(&projector, THEMES[0]).await;
        open_script(&page, "inside=S2", SCRIPT).await;
        page.send_shortcut("p").await;
        page.wait_until("document.documentElement.dataset.mode === 'present'").await;
        page.wait_for_text("no: delete 3 to 6").await;
        page.wait_for_text("earlier, at").await;
        assert_eq!(page.count("[data-line=before] .deleted").await, 4);
        assert_eq!(page.count("[data-line=entries] .named, [data-line=after] .added").await, 2);
        page.wait_until(IS_REPLY_IN_SIGHT).await;
    });
}

#[test]
fn a_lease_and_a_repeat_are_marked_in_an_embed_and_in_the_history() {
    const SCRIPT: &str = "cluster 3\nset stickiness=on reads=lease\ntimeout S1\nrun 90ms\nINCR n @S1\nduplicate c1 -> S1\nrun 300ms";
    journey("marks", async |page: Page| {
        open_script(&page, "embed&inside=S1", SCRIPT).await;
        page.wait_until(
            "document.querySelector('[data-lease=S1]') && document.querySelector('[data-inside=S1]')",
        )
        .await;
        page.wait_until(r#"document.querySelectorAll('.log [data-repeated="2"]').length === 3"#).await;
        open_script(&page, "view=history", SCRIPT).await;
        page.wait_until("document.querySelectorAll('.history [data-repeated]').length === 3").await;
    });
}
