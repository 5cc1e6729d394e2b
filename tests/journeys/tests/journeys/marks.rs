//! Tests that every symbol is drawn in each of its states, and in the right position.

use journeys::{Page, journey};

#[test]
fn each_mark_is_drawn_in_each_state() {
    journey("all marks", async |page: Page| {
        let address = page.address().await;
        page.navigate(&format!("{address}?marks#marks")).await;
        let seen = async |page: Page| (page.count(".marks-page").await == 1).then_some(());
        page.wait_for("the page of marks", seen).await;
        let check = async |selector: &str, min: usize| {
            let found = page.count(selector).await;
            assert!(found >= min, "{found} of {min} {selector}");
        };
        check("[data-mark] svg, [data-mark] table", 50).await;
        for role in ["leader", "follower", "candidate", "precandidate", "learner", "none"] {
            check(&format!("[data-server][data-role={role}]"), 1).await;
        }
        for mark in ["[data-waiting]", "[data-lease]", "[data-repeated]", "[data-region]"] {
            check(mark, 1).await;
        }
        for status in ["stored", "committed", "applied", "conflict"] {
            check(&format!("[data-entry][data-status={status}]"), 1).await;
        }
        check("[data-mark=cut-one-way] .blocked", 2).await;
        check("[data-mark=cut] .bars > *", 1).await;
        check("[data-mark=writing] .disk", 1).await;
        check("[data-mark=candidate] [data-count='1/3'] .cell", 5).await;
        check("[data-vote=yes]", 2).await;
        check("[data-vote=no]", 1).await;
        check("[data-snapshot]", 1).await;
        page.wait_for("the history", async |page| {
            (page.count("[data-mark=history] .lane-name").await >= 5).then_some(())
        })
        .await;
    });
}

/// Counts unpositioned messages, and messages visible in the corner, whenever the browser could paint. Yew yields after
/// 16 ms of work, so the script speeds up the clock to make it yield mid-update.
const WATCH_FRAMES: &str = "let time = Date.now(); window.Date.now = () => time += 9;
    const seen = window.seen = [0, 0];
    const look = () => {
        const field = document.querySelector('.field').getBoundingClientRect();
        for (const message of document.querySelectorAll('.field .message')) {
            const box = message.getBoundingClientRect();
            if (!message.style.transform) seen[0]++;
            if (box.left < field.left && box.top < field.top && getComputedStyle(message).visibility == 'visible') seen[1]++;
        }
    };
    new MutationObserver(look).observe(document.querySelector('.field'), { childList: true, subtree: true });
    const frame = () => (look(), requestAnimationFrame(frame));
    frame(); return true";

#[test]
fn no_frame_shows_a_message_in_the_corner() {
    journey("no flash", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        let _: bool = page.eval(WATCH_FRAMES, vec![]).await;
        let counted = async |page: Page| {
            let (unplaced, flashed): (u32, u32) = page.eval("return window.seen", vec![]).await;
            (unplaced >= 2).then_some(flashed)
        };
        assert_eq!(page.wait_for("frames between drawing a message and placing it", counted).await, 0);
    });
}

#[test]
fn a_partition_is_drawn_in_the_ring_and_in_the_logs() {
    journey("the wall", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        let marks = ".walls .wall, .log .walled, .sign";
        page.run_command("partition S1 S3 | S2 S4 S5").await;
        page.wait_for("two walls and two verdicts", async |page| {
            (page.count(marks).await == 4).then_some(())
        })
        .await;
        let rows = "return [...document.querySelectorAll('.log [data-of], .log .walled')].map(row => row.dataset.of ?? '|').join(' ')";
        assert_eq!(page.eval::<String>(rows, vec![]).await, "S1 S3 | S2 S4 S5");
        page.run_command("run 1s").await;
        let can_save = ".picture[aria-label*='S2, S4, S5. Can save: 3 of 5']";
        page.wait_for(can_save, async |page| (page.count(can_save).await == 1).then_some(())).await;
        page.run_command("heal").await;
        page.wait_for("no wall", async |page| (page.count(marks).await == 0).then_some(())).await;
    });
}
