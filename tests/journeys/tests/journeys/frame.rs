//! Ring, logs and explanation are in sight together in every mode, in the windows that browsers really have.

use journeys::{Page, Screen, THEMES, journey, long_journey, sized};
use serde_json::json;

use crate::stage::ENTER;

const TOUR: &str =
    concat!(include_str!("frame/faults.js"), include_str!("frame/visitor.js"), include_str!("frame/tour.js"));
const RANDOM_VISIT: &str = concat!(
    include_str!("frame/faults.js"),
    include_str!("frame/visitor.js"),
    include_str!("frame/random_visit.js")
);
const LOW_VISION: &str = concat!(
    include_str!("frame/faults.js"),
    include_str!("frame/visitor.js"),
    include_str!("frame/low_vision.js")
);
const STEADY: &str = concat!(
    include_str!("frame/faults.js"),
    include_str!("frame/visitor.js"),
    include_str!("frame/steady.js")
);
const SCREENS_PER_VISIT: usize = 10;
/// The progress of a learner who has missed a question, and has left a lesson unfinished.
const PROGRESS: &str = "# Progress in the lessons of Raftarium
step 02-leader-election nobody-leads-yet wrong
left 02-leader-election make-one-lead
";

const fn window(size: (u32, u32), phone: bool) -> Screen {
    Screen { name: "window", size, phone, presenter_view: false }
}

const PROJECTOR: Screen = Screen { presenter_view: true, ..window((1280, 720), false) };
const MAIN_WINDOWS: [Screen; 4] =
    [window((1366, 650), false), PROJECTOR, window((390, 664), true), window((375, 553), true)];
const ZOOMED: Screen = window((683, 325), false);
/// The parts of `frame/tour.js`, each with the number of layouts that it must look at.
const EVERYTHING: &[(&str, usize)] =
    &[("play", 9), ("tools", 22), ("scenarios", 40), ("lessons", 12), ("puzzles", 3)];
const FOR_ZOOM: &[(&str, usize)] = &[("play", 9), ("lessons", 12)];
const FOR_EMBEDS: &[(&str, usize)] = &[("embed", 5)];

/// Opens the page with nothing stored but `progress`, and pauses it once all of it has loaded.
async fn open_paused(page: &Page, address: &str, screen: &Screen, progress: Option<&str>) {
    page.emulate_screen(screen, THEMES[0]).await;
    // The page saves its run as it unloads, so the storage is prepared from another document.
    let beside: String =
        page.eval("return new URL('boot.js', arguments[0]).href", vec![json!(address)]).await;
    page.navigate(&beside).await;
    let store = "localStorage.clear(); sessionStorage.clear();
        if (arguments[0]) localStorage[`raftarium:${new URL('.', location).pathname}:progress`] = arguments[0]";
    page.eval::<()>(store, vec![json!(progress)]).await;
    page.navigate(address).await;
    page.wait_until("document.querySelector('[data-whole] .hit[data-role=leader]')").await;
    page.send_shortcut(" ").await;
    page.wait_until("document.querySelector('.paused')").await;
    page.wait_until_idle().await;
    if screen.presenter_view {
        page.send_shortcut("p").await;
        page.wait_until("document.querySelector('.is-bare')").await;
    }
}

/// Returns the faults of the layouts in these parts of the tour.
async fn tour(page: &Page, address: &str, screen: &Screen, parts: &[(&str, usize)]) -> Vec<String> {
    open_paused(page, address, screen, None).await;
    let mut faults = Vec::new();
    for (part, min_looks) in parts {
        let (looks, found): (usize, Vec<String>) =
            page.eval_async(TOUR, vec![json!(part), json!(parts == FOR_ZOOM)]).await;
        assert!(looks >= *min_looks, "{:?}, {part}: only {looks} layouts; {found:?}", screen.size);
        faults.extend(found.iter().map(|fault| format!("{:?}, {fault}", screen.size)));
    }
    faults
}

#[test]
fn nothing_is_clipped_covered_or_out_of_sight_in_any_mode_or_window() {
    long_journey("the frame", async |page: Page| {
        let address = page.address().await;
        let others = [window((1920, 950), false), window((820, 1100), true), window((750, 342), true)];
        let mut faults = Vec::new();
        for screen in MAIN_WINDOWS.iter().chain(&others).take(sized(3, usize::MAX)) {
            faults.extend(tour(&page, &address, screen, EVERYTHING).await);
        }
        // A laptop at 200 % and at 400 %.
        for screen in [ZOOMED, window((341, 162), false)] {
            faults.extend(tour(&page, &address, &screen, FOR_ZOOM).await);
        }
        for size in [(480, 360), (350, 560), (700, 460)] {
            faults.extend(tour(&page, &format!("{address}?embed"), &window(size, false), FOR_EMBEDS).await);
        }
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    });
}

#[test]
fn nothing_moves_the_field_or_an_action_button() {
    long_journey("steady controls", async |page: Page| {
        let address = page.address().await;
        let screens = [
            MAIN_WINDOWS[0],
            PROJECTOR,
            MAIN_WINDOWS[2],
            window((1024, 700), false),
            window((1920, 950), false),
        ];
        let mut faults = Vec::new();
        for screen in &screens[..sized(3, 5)] {
            for fragment in ["", "scenario=split-brain", "lesson=05-replication&step=on-its-way"] {
                open_paused(&page, &address, screen, None).await;
                let (looks, found): (usize, Vec<String>) =
                    page.eval_async(STEADY, vec![json!(fragment), json!(screen.phone)]).await;
                assert!(looks >= 12, "{:?}, {fragment}: only {looks} layouts; {found:?}", screen.size);
                faults.extend(found.iter().map(|fault| format!("{:?}, {fragment}, {fault}", screen.size)));
            }
        }
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    });
}

#[test]
fn three_columns_hold_three_to_nine_servers_in_every_language() {
    long_journey("three columns", async |page: Page| {
        let address = page.address().await;
        let mut faults = Vec::new();
        for language in ["en", "es", "zh"] {
            for size in &[(1280, 600), (1366, 650)][..sized(1, 2)] {
                let address = format!("{address}?lang={language}");
                faults.extend(tour(&page, &address, &window(*size, false), &[("columns", 9)]).await);
            }
        }
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    });
}

#[test]
fn nothing_is_clipped_or_covered_on_random_visits() {
    long_journey("random visits", async |page: Page| {
        let address = page.address().await;
        let mut faults = Vec::new();
        // The periods 3, 4 and 5 have no common factor, so languages, windows and progress meet in all combinations.
        for seed in sized(1..4, 0..50) {
            let language = ["en", "zh", "es"][seed % 3];
            let screen = &MAIN_WINDOWS[seed % 4];
            let progress = matches!(seed % 5, 0 | 2).then_some(PROGRESS);
            open_paused(&page, &format!("{address}?lang={language}"), screen, progress).await;
            let is_sitting = seed % 7 == 0;
            let arguments = vec![json!(seed), json!(SCREENS_PER_VISIT), json!(is_sitting)];
            let (looks, found): (usize, Vec<String>) = page.eval_async(RANDOM_VISIT, arguments).await;
            assert_eq!(looks, SCREENS_PER_VISIT, "seed {seed}: {found:?}");
            faults.extend(
                found.iter().map(|fault| format!("seed {seed}, {language}, {:?}, {fault}", screen.size)),
            );
        }
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    });
}

/// Checks every tool, dialog and activity of the open page with `frame/low_vision.js`.
async fn check_for_low_vision(page: &Page) {
    let (looks, faults): (usize, Vec<String>) = page.eval_async(LOW_VISION, vec![]).await;
    assert!(looks >= 35 && faults.is_empty(), "{looks} layouts:\n{}", faults.join("\n"));
}

#[test]
fn every_tool_and_activity_is_legible_in_forced_colours() {
    long_journey("forced colours", async |page: Page| {
        let address = page.address().await;
        for theme in &THEMES[sized(1, 0)..] {
            open_paused(&page, &address, &MAIN_WINDOWS[0], None).await;
            page.emulate_media_feature(theme, "forced-colors", "active").await;
            page.wait_until("matchMedia('(forced-colors: active)').matches").await;
            check_for_low_vision(&page).await;
        }
    });
}

#[test]
fn every_tool_and_activity_is_usable_at_400_percent() {
    long_journey("400 % zoom", async |page: Page| {
        let address = page.address().await;
        for size in &[(320, 256), (320, 180)][..sized(1, 2)] {
            open_paused(&page, &address, &window(*size, false), None).await;
            check_for_low_vision(&page).await;
        }
    });
}

#[test]
fn a_class_reads_the_last_two_commands_and_their_answers_whole_in_every_text_size() {
    /// Returns the text and the type size of each command and answer that is whole and in sight.
    const READ_ANSWERS: &str = "const room = document.querySelector('.replies').getBoundingClientRect();
        return [...document.querySelectorAll('.replies p > :is(code, span)')]
            .filter(it => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight + 3
                && it.getBoundingClientRect().top >= room.top && it.getBoundingClientRect().bottom <= room.bottom)
            .map(it => [it.textContent, parseFloat(getComputedStyle(it).fontSize)])";
    journey("answers on a projector", async |page: Page| {
        open_paused(&page, &page.address().await, &PROJECTOR, None).await;
        let split =
            ["cluster 5", "timeout S1", "run 300ms", "partition S1 S2 | S3 S4 S5", "timeout S3", "run 100ms"];
        let writes = ["SET user:42:email ada@new.example @S3", "SET user:42:email ada@old.example @S1"];
        for line in split.into_iter().chain([writes[0], "run 100ms", writes[1], "run 100ms", "kill S5"]) {
            page.eval_async::<()>(ENTER, vec![json!(line)]).await;
        }
        let mut smaller = 0.0;
        for size in ["normal", "large", "largest"] {
            page.wait_until(&format!("document.querySelector('[data-text-size={size}]')")).await;
            let read: Vec<(String, f64)> = page.eval(READ_ANSWERS, vec![]).await;
            let texts: Vec<&str> = read.iter().map(|(text, _)| text.as_str()).collect();
            assert_eq!(
                texts,
                [writes[0], "→ OK. Saved.", writes[1], "→ No answer yet. S1 hears from too few servers."]
            );
            assert!(read.iter().all(|(_, font)| *font > smaller), "{size}: {read:?}");
            smaller = read[0].1;
            page.send_shortcut("+").await;
        }
    });
}

#[test]
fn a_clicker_reads_on_before_it_leaves_a_step() {
    journey("Read on", async |page: Page| {
        page.emulate_screen(&ZOOMED, THEMES[0]).await;
        page.navigate(&format!("{}#lesson=01-one-server", page.address().await)).await;
        page.wait_for_text("Read on").await;
        page.press_key("PageDown").await;
        page.wait_for_text("Skip this step").await;
        assert!(page.text().await.contains("1 / 9"));
        page.press_key("PageDown").await;
        page.wait_for_text("2 / 9").await;
    });
}

#[test]
fn a_zoomed_page_reaches_the_data_the_menu_and_the_end_of_a_dialog() {
    journey("200 % zoom", async |page: Page| {
        page.emulate_screen(&ZOOMED, THEMES[0]).await;
        page.wait_for_text("Healthy.").await;
        page.click_button("Write x = 1").await;
        page.wait_until("document.querySelector('.sidebar > .data [data-key=x]')").await;
        page.open_tool("Data").await;
        page.wait_until("document.querySelector('.tool [data-key=x]')").await;
        page.click_button("Menu").await;
        page.wait_until("document.querySelector('.continues .languages')").await;
        page.wait_until(
            "(document.querySelector('dialog').scrollTop = 9999, !document.querySelector('.continues'))",
        )
        .await;
        page.press_key("Escape").await;
        page.run_palette_command("all scenarios").await;
        page.wait_until("document.querySelector('.continues .shelf')").await;
        assert_eq!(page.eval::<u32>("return document.querySelector('dialog').scrollTop", vec![]).await, 0);
    });
}

#[test]
fn an_explanation_comes_into_sight_with_reduced_motion_and_the_close_up_waits() {
    journey("an explanation on a phone", async |page: Page| {
        page.emulate_screen(&window((390, 664), true), THEMES[0]).await;
        let features = json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
        page.devtools("Emulation.setEmulatedMedia", features).await;
        page.navigate(&format!("{}#lesson=14-snapshots&step=what-else-is-in-it", page.address().await)).await;
        page.click_button("Just show me").await;
        page.wait_until("document.querySelector('.is-told')").await;
        page.wait_until_idle().await;
        assert_eq!(page.count(".has-inside").await, 0);
        let distance = "const top = (it) => document.querySelector(it).getBoundingClientRect().top;
            return top('.feedback') - top('.guide-text')";
        assert!(page.eval::<f64>(distance, vec![]).await.abs() < 2.0);
        // A focus ring after a click would make an answer look chosen.
        assert_eq!(page.count(".ask-card :focus-visible").await, 0);
    });
}
