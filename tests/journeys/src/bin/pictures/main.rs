//! Generates the README's pictures: `cargo xtask pictures`. There is an animation of a scenario's slides and
//! a screenshot for each screen size. They show recorded runs, so they are reproducible.

mod animation;

use std::path::{Path, PathBuf};

use animation::Animation;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use journeys::{Page, SCREENS, Screen, long_journey};
use serde_json::{Value, json};

/// The number of times that the animation presses *Next*.
const FILMED_STOPS: usize = 2;
/// How long a frame of the animation is shown, and how long a stop with its caption, in milliseconds.
const FRAME_MILLIS: u16 = 100;
const STOP_MILLIS: u16 = 3_000;
const MAX_FRAMES_BETWEEN_STOPS: usize = 200;
/// The factor by which the animation is scaled down, to 840 pixels.
const SCALE: f64 = 0.65625;

/// Closes the script, which would only clutter the picture.
const CLOSE_SCRIPT: &str = "document.querySelector('[aria-label=\"Close the script\"]')?.click()";

/// The screen for Figure 7 and the animation.
const LECTURE_SCREEN: Screen =
    Screen { name: "figure-7", size: (1280, 720), phone: false, presenter_view: true };

fn main() {
    long_journey("pictures", async |page: Page| {
        for screen in &SCREENS {
            open_fresh_page(&page, screen).await;
            page.open_run(screen).await;
            save_screenshot(&page, screen.name).await;
        }
        open_fresh_page(&page, &SCREENS[0]).await;
        show_commands(&page).await;
        save_screenshot(&page, "stage").await;
        label_parts(&page).await;
        save_screenshot(&page, "parts").await;

        open_fresh_page(&page, &SCREENS[0]).await;
        let _: Value = page.eval("location.hash = '#logs'", vec![]).await;
        page.wait_for_text("These logs can happen.").await;
        save_screenshot(&page, "puzzles").await;

        open_fresh_page(&page, &LECTURE_SCREEN).await;
        let _: Value = page.eval("location.hash = '#case=34'", vec![]).await;
        page.click_button("Grant").await;
        page.click_button("8").await;
        page.wait_for_text("The longest log wins").await;
        save_screenshot(&page, "practice").await;

        open_fresh_page(&page, &LECTURE_SCREEN).await;
        page.send_shortcut("p").await;
        let _: Value =
            page.eval("location.hash = '#lesson=08-repairing-logs&step=the-first-try'", vec![]).await;
        page.wait_for_text("Which followers can take it at once?").await;
        page.wait_until("document.querySelector('.paused [data-role=leader]')").await;
        save_screenshot(&page, LECTURE_SCREEN.name).await;

        open_fresh_page(&page, &SCREENS[0]).await;
        show_figure_8(&page).await;
        save_screenshot(&page, "history").await;

        open_fresh_page(&page, &LECTURE_SCREEN).await;
        show_refused_entries(&page).await;
        save_screenshot(&page, "inside").await;

        open_fresh_page(&page, &SCREENS[0]).await;
        show_homework_form(&page).await;
        save_screenshot(&page, "homework").await;

        open_fresh_page(&page, &SCREENS[0]).await;
        show_saved_score(&page).await;
        save_screenshot(&page, "platform").await;

        open_fresh_page(&page, &LECTURE_SCREEN).await;
        film_election(&page).await;
    });
}

fn docs_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs")
}

/// Opens the page as a first visit, so that nothing of the previous picture is left.
async fn open_fresh_page(page: &Page, screen: &Screen) {
    let forget_lesson = "history.replaceState(null, '', location.pathname); sessionStorage.clear()";
    let _: Value = page.eval(forget_lesson, vec![]).await;
    page.reload_on_screen(screen, "light").await;
    // Under the pointer, a slide's controls would stay in sight.
    if !screen.phone {
        page.devtools("Input.dispatchMouseEvent", json!({ "type": "mouseMoved", "x": 2, "y": 400 })).await;
    }
    assert_eq!(
        page.count(".tells-lesson, .tells-puzzle, .tells-case").await,
        0,
        "a lesson or a puzzle is still open"
    );
}

/// Shows the three columns after a few ordinary commands, with a write on each side of a split.
async fn show_commands(page: &Page) {
    const SITTING: &str = "pause\ncluster 5\nat 300ms\nclear\nSET flags/checkout off\nINCR visits\n\
        HSET db/main host:pg-1 port:5432\nSSET on-call ada grace\nHGETALL db/main\n\npartition S1 S2 | S3 S4 S5\n\
        run 500ms\nSET flags/checkout beta @S1\nSET flags/checkout on\nrun 150ms";
    page.open_tool("Commands").await;
    for line in SITTING.lines() {
        page.enter_line(line).await;
    }
}

/// Frames and numbers the parts of the page, in the order of the list in `docs/page.md`.
async fn label_parts(page: &Page) {
    const CORNER: &str = "right: 4px; bottom: 3px";
    /// Each part's selector, and a place where its number covers nothing.
    const PARTS: [(&str, &str); 8] = [
        (".now", CORNER),
        (".cluster", CORNER),
        (".acts", CORNER),
        (".logs", CORNER),
        (".data", CORNER),
        (".tool", CORNER),
        (".command", "right: 4px; top: 0"),
        (".time", "right: 40%; bottom: 3px"),
    ];
    const DRAW: &str = "arguments[0].forEach(([selector, place], index) => {
        const { x, y, width, height } = document.querySelector(selector).getBoundingClientRect();
        const frame = document.body.appendChild(document.createElement('div'));
        frame.style.cssText = `position: fixed; z-index: 99; box-sizing: border-box; border: 2px solid #c2185b;
            left: ${x - 4}px; top: ${y - 2}px; width: ${width + 6}px; height: ${height + 2}px`;
        const number = frame.appendChild(document.createElement('b'));
        number.textContent = index + 1;
        number.style.cssText = `position: absolute; ${place}; width: 28px; border-radius: 50%;
            font: 700 18px/28px sans-serif; text-align: center; color: white; background: #c2185b`;
    })";
    let _: Value = page.eval(DRAW, vec![json!(PARTS)]).await;
}

/// Shows the whole scenario of Figure 8 in the History.
async fn show_figure_8(page: &Page) {
    let _: Value = page.eval("location.hash = '#scenario=figure-8'", vec![]).await;
    page.open_history().await;
    page.wait_for("the diagram", async |page| (page.count(".history-scroll").await == 1).then_some(())).await;
    page.send_shortcut("End").await;
    page.send_shortcut("0").await;
}

/// Shows a follower from the inside, while its refusal is on the way to a new leader.
async fn show_refused_entries(page: &Page) {
    const SCRIPT: &str = "cluster 3\ngiven S1 term=3 log=1,1,3 commit=2\ngiven S2 term=2 log=1,1,2,2 commit=2\n\
        given S3 term=3 log=1,1,3 commit=2\ntimeout S3\nrun 50ms";
    let _: Value =
        page.eval("location.hash = '#script=' + encodeURIComponent(arguments[0])", vec![json!(SCRIPT)]).await;
    page.wait_until("document.querySelectorAll('[data-server]').length === 3").await;
    page.send_shortcut("End").await;
    page.select("S2").await;
    page.click_button("Details").await;
    page.wait_for_text("no: refuse").await;
}

/// Shows *Set homework* with two challenges, scrolled to the buttons that save it.
async fn show_homework_form(page: &Page) {
    const SHOW_LINK: &str = "const link = document.querySelector('.copy-field textarea');
        link.value = link.value.replace(/^[^#]*/, 'https://example.org/raftarium/');
        link.scrollIntoView({ block: 'center' })";
    page.enter_line("pause").await;
    let _: Value = page.eval("location.hash = '#lessons'", vec![]).await;
    page.click_button("Teaching").await;
    page.click_element(".homework-form summary").await;
    for challenge in ["make-logs-differ", "break-the-restriction"] {
        // The dialog's last row may cover the box.
        let tick = format!("document.querySelector('.homework-form [value={challenge}]').click()");
        let _: Value = page.eval(&tick, vec![]).await;
    }
    let _: Value = page.eval(SHOW_LINK, vec![]).await;
}

/// Shows a solved challenge whose score a learning platform has confirmed. The messages are those of a package's outer page.
async fn show_saved_score(page: &Page) {
    const HOMEWORK: &str = "#homework=everybody-wins,elect-s3";
    const TELL: &str = "dispatchEvent(new CustomEvent('platform', { detail: JSON.stringify(arguments[0]) }))";
    let opened = json!({ "opened": { "homework": HOMEWORK, "student_id": "1", "student_name": "Ann Lee", "credit": "credit",
        "score": "", "suspend_data": "", "interaction_count": "0", "is_in_doubt": false } });
    let _: Value = page.eval("location.hash = arguments[0]", vec![json!(HOMEWORK)]).await;
    page.wait_for_text("Get two leaders elected").await;
    let _: Value = page.eval(TELL, vec![opened]).await;
    for key in ["1", "t", "2", "t", "Escape"] {
        page.send_shortcut(key).await;
    }
    page.wait_for_text("Sending your work").await;
    let _: Value = page.eval(TELL, vec![json!("saved")]).await;
    page.wait_for_text("50 of 100").await;
}

async fn save_screenshot(page: &Page, name: &str) {
    let _: Value = page.eval(CLOSE_SCRIPT, vec![]).await;
    page.wait_until_idle().await;
    let _: Value = page.eval("scrollTo(0, 0)", vec![]).await;
    let file = docs_folder().join(format!("pictures/{name}.png"));
    std::fs::write(file, page.screenshot().await).expect("docs/ can be written");
}

/// Films the slides of a scenario while *Next* plays. The page's time is held, and moves on by one frame at a time.
async fn film_election(page: &Page) {
    page.send_shortcut("p").await;
    let _: Value = page.eval("location.hash = '#scenario=crash'", vec![]).await;
    page.wait_for_text("watch their timers run down").await;
    page.wait_until("document.querySelector('.is-slide.paused')").await;
    page.hold_time().await;
    let mut film = Animation::default();
    film.add(&capture_frame(page).await, STOP_MILLIS);
    for _ in 0..FILMED_STOPS {
        page.send_shortcut("PageDown").await;
        page.advance_time(0).await;
        let mut frames = 0;
        while page.count(".frame.paused").await == 0 {
            frames += 1;
            assert!(frames <= MAX_FRAMES_BETWEEN_STOPS, "the run doesn't reach its next stop");
            film.add(&capture_frame(page).await, FRAME_MILLIS);
            page.advance_time(FRAME_MILLIS).await;
        }
        assert!(frames > 0, "the run didn't play");
        film.add(&capture_frame(page).await, STOP_MILLIS);
    }
    let bytes = film.finish();
    assert!(bytes.len() < 1_500_000, "{} bytes are too many for a front page", bytes.len());
    std::fs::write(docs_folder().join("election.png"), bytes).expect("docs/ can be written");
}

/// Takes a scaled screenshot, once the controls are out of sight. The animations that follow the held time are paused.
async fn capture_frame(page: &Page) -> Vec<u8> {
    let _: Value = page
        .eval("document.activeElement?.blur(); delete document.documentElement.dataset.awake", vec![])
        .await;
    page.wait_until("document.getAnimations().every(it => it.playState !== 'running')").await;
    let (width, height) = LECTURE_SCREEN.size;
    let clip = json!({ "x": 0, "y": 0, "width": width, "height": height, "scale": SCALE });
    let answer = page.devtools("Page.captureScreenshot", json!({ "format": "png", "clip": clip })).await;
    STANDARD.decode(answer["data"].as_str().unwrap_or_default()).expect("a picture in base64")
}
