//! Free play on the first screen. It also runs in WebKit, Safari's engine, so it uses nothing but WebDriver.

use journeys::{Page, journey};

/// A script that returns where each reel of the clock stands, in digits. It measures the lines as they are laid out,
/// because WebKit rounds their height down to whole pixels.
const REEL_POSITIONS: &str = "const top = document.querySelector('.reels').getBoundingClientRect().top;
    return [...document.querySelectorAll('.reels i')].map(reel => {
        const digits = reel.parentNode.appendChild(document.createElement('i'));
        Object.assign(digits.style, { position: 'absolute', height: 'auto' });
        const line = digits.getBoundingClientRect().height / 10;
        digits.remove();
        return (top - reel.getBoundingClientRect().top) / line;
    })";

/// How far a reel may be from a digit, as a fraction of one. It is less than half a pixel.
const MAX_REEL_OFFSET: f64 = 0.02;

/// Returns the number that the clock shows, in milliseconds. Panics if a reel stands between two digits.
async fn read_clock(page: &Page) -> u64 {
    let reels: Vec<f64> = page.eval(REEL_POSITIONS, vec![]).await;
    assert!(reels.iter().all(|at| (at - at.round()).abs() < MAX_REEL_OFFSET), "the reels stand at {reels:?}");
    reels.iter().fold(0, |number, at| 10 * number + at.round() as u64)
}

#[test]
fn a_write_survives_the_leaders_crash_and_the_clock_shows_whole_digits() {
    journey("free play", async |page: Page| {
        let first = page.wait_for("a leader", async |page| page.leader().await).await;
        page.click_button("Write x = 1").await;
        page.wait_for_text("A write is saved once a majority").await;
        let before_crash = read_clock(&page).await;

        page.click_button("Crash the leader").await;
        let second = page
            .wait_for("another leader", async |page| page.leader().await.filter(|next| next.id != first.id))
            .await;
        assert!(second.term > first.term, "{first:?}, then {second:?}");
        assert!(read_clock(&page).await > before_crash);

        page.click_button("Pause").await;
        page.wait_for("the time of the run on the clock", async |page| {
            let script = "return Number(document.querySelector('.clock').dataset.time)";
            (read_clock(&page).await == page.eval::<u64>(script, vec![]).await / 1_000).then_some(())
        })
        .await;
    });
}
