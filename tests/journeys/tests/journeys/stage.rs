//! Free play on the stage: the field, the data, the seat and the menus, and that nothing there overlaps.

use journeys::{Page, Screen, THEMES, journey, sized};
use serde_json::json;

pub const FIND_FAULTS: &str = include_str!("stage/faults.js");

const SCREENS: [Screen; 3] = [
    Screen { name: "laptop", size: (1366, 768), phone: false, presenter_view: false },
    Screen { name: "small laptop", size: (1280, 720), phone: false, presenter_view: false },
    Screen { name: "phone", size: (390, 844), phone: true, presenter_view: false },
];

/// The language and the seed of each run. Seed 3 has seven servers.
const RUNS: [(&str, u32); 6] = [("en", 1), ("en", 2), ("en", 3), ("es", 1), ("es", 3), ("zh", 3)];
const ACTIONS_PER_RUN: u32 = 14;

async fn wait_for_data(page: &Page, text: &str) {
    let script = "return document.querySelector('table[aria-label=Data]').innerText.replace(/\\s+/g, ' ')";
    page.wait_for(text, async |page| page.eval::<String>(script, vec![]).await.contains(text).then_some(()))
        .await;
}

#[test]
fn a_name_is_stored_and_read_back() {
    journey("a name", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.send_shortcut("]").await;
        page.click_button("SET name Ada").await;
        page.type_text("Sam Lee").await;
        page.press_key("Enter").await;
        page.wait_for_text("Did you mean").await;
        page.click_button("SET name \"Sam Lee\"").await;
        wait_for_data(&page, "name = Sam Lee").await;
        page.wait_for_text("OK. Saved.").await;
        page.eval::<()>("document.querySelector('.output .offer').click()", vec![]).await;
        page.wait_until(
            "document.querySelector('.exchange:last-child .answer b')?.textContent === 'Sam Lee'",
        )
        .await;
        wait_for_data(&page, "All five agree").await;
        assert_eq!(page.count(".data .holders").await, 0);
        assert_eq!(page.count(".transcript .exchange:has(.typed)").await, 3);
    });
}

#[test]
fn the_cluster_grows_to_seven_and_loses_one_in_four_presses() {
    journey("members", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.send_shortcut("]").await;
        page.click_button("Add a server").await;
        page.click_button("Add a server").await;
        page.select("S3").await;
        page.click_button("Remove").await;
        page.wait_for_text("It is off.").await;
        wait_for_data(&page, "All six agree").await;
        assert_eq!(page.count("[data-server=S3][data-member=false][data-state=crashed]").await, 1);
    });
}

#[test]
fn a_menu_takes_the_keyboard_and_gives_it_back() {
    journey("a menu by keyboard", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.press_key("Tab").await;
        page.eval::<()>("document.querySelector('.hit[data-server=S2]').focus()", vec![]).await;
        for (key, label) in [("Enter", "Crash"), ("Escape", "S2"), ("Enter", "Crash"), ("Enter", "S2")] {
            page.press_key(key).await;
            page.wait_for(label, async |page| page.focused_label().await.starts_with(label).then_some(()))
                .await;
        }
        wait_for_data(&page, "All four running servers agree").await;
    });
}

#[test]
fn the_field_stays_the_same_element_while_help_opens_and_closes() {
    journey("typing after help", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.eval::<()>("document.querySelector('#command').dataset.first = ''", vec![]).await;
        page.enter_line("help").await;
        page.wait_for_text("Hashes").await;
        page.type_text("kill S2").await;
        page.press_key("Enter").await;
        wait_for_data(&page, "All four running servers agree").await;
        assert_eq!(page.count("#command[data-first]").await, 1);
    });
}

#[test]
fn arrows_move_among_the_examples_and_a_key_marks_its_entries() {
    journey("arrows and pointing", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.eval::<()>("document.querySelector('.examples [tabindex=\"0\"]').focus()", vec![]).await;
        for (key, start) in [("ArrowRight", "GET name"), ("ArrowRight", "HSET")] {
            page.press_key(key).await;
            assert!(page.focused_label().await.starts_with(start), "{start}");
        }
        for line in ["SET x 1", "run 100ms", "SET y 2", "run 100ms"] {
            page.eval_async::<()>(ENTER, vec![json!(line)]).await;
        }
        wait_for_data(&page, "y = 2").await;
        assert_eq!(page.count(".chips button").await, 0, "the examples leave after a typed command");
        let point = "document.querySelector('[data-key=x] b').dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
            return [...document.querySelectorAll('.log [data-pointed]')].map(cell => cell.textContent)";
        assert_eq!(page.eval::<Vec<String>>(point, vec![]).await, ["t1x = 1"; 5]);
    });
}

#[test]
fn a_phone_counts_hidden_keys_has_room_for_events_and_keeps_its_step_arrows() {
    const EVENTS_SHARE: &str = "const height = selector => document.querySelector(selector).clientHeight;
        return height('.event-scroll') / height('.tool')";
    journey("little room", async |page: Page| {
        let phone = Screen { size: (390, 664), ..SCREENS[2] };
        page.emulate_screen(&phone, THEMES[0]).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.open_tool("Commands").await;
        for line in ["SET name Ada", "SET a 1", "SET b 2", "run 1s"] {
            page.eval_async::<()>(ENTER, vec![json!(line)]).await;
        }
        wait_for_data(&page, "+1 key").await;

        page.open_tool("Events").await;
        assert!(page.eval::<f64>(EVENTS_SHARE, vec![]).await > 0.5);

        page.click_button("Close the tool").await;
        for size in [(320, 568), (664, 340)] {
            page.emulate_screen(&Screen { size, ..phone }, THEMES[0]).await;
            page.click_button("Previous event").await;
        }
    });
}

#[test]
fn a_crowded_ring_on_a_phone_can_be_read() {
    journey("a crowded phone", async |page: Page| {
        page.reload_on_screen(&SCREENS[2], THEMES[0]).await;
        page.wait_for("the field", async |page| (page.count("#command").await == 1).then_some(())).await;
        let enter = async |line: &str| page.eval_async::<()>(ENTER, vec![json!(line)]).await;
        enter("pause").await;
        page.wait_until_idle().await;
        let lines =
            ["at 1s add S6", "at 1200ms add S7", "at 1400ms remove S2", "at 1600ms SET name Ada @leader"];
        let mut words = String::new();
        for line in lines {
            enter(line).await;
            for _ in 0..8 {
                enter("run 7ms").await;
                assert_eq!(page.eval::<Vec<String>>(FIND_FAULTS, vec![]).await, [""; 0], "{line}");
                words +=
                    &page.eval::<String>("return document.querySelector('.log').textContent", vec![]).await;
            }
        }
        assert!(
            words.contains("S6 may vote") && words.contains("S2 leaves") && !words.contains("voters"),
            "{words}"
        );
        assert_eq!(page.count(".hit[data-member=false]").await, 1);
        for (line, text) in [("kill S3", "Start S3 again"), ("help", "add S8")] {
            enter(line).await;
            page.wait_for_text(text).await;
        }
    });
}

#[test]
fn a_long_verdict_is_whole_in_spanish() {
    journey("a long verdict", async |page: Page| {
        page.emulate_screen(&SCREENS[1], THEMES[0]).await;
        page.navigate(&format!("{}?lang=es", page.address().await)).await;
        page.wait_for_text("Todo bien.").await;
        for line in ["break one-vote-a-term", "break apply-in-order", "SET x 1", "run 100ms"] {
            page.eval_async::<()>(ENTER, vec![json!(line)]).await;
        }
        page.wait_for_text("Se rompió una garantía.").await;
        let is_whole = "const ring = document.querySelector('.field').getBoundingClientRect();
            return [...document.querySelectorAll('.told, .health > :first-child')].map(it => it.scrollWidth <= it.clientWidth
                && it.scrollHeight <= it.clientHeight + 2 && it.getBoundingClientRect().bottom <= ring.top)";
        assert_eq!(page.eval::<Vec<bool>>(is_whole, vec![]).await, [true; 2]);
    });
}

/// Enters a line at once, and waits until it is drawn.
pub const ENTER: &str = "const [line, done] = arguments, field = document.querySelector('#command');
    const drawn = () => new Promise(then => requestAnimationFrame(() => setTimeout(then)));
    field.value = line;
    field.dispatchEvent(new Event('input', { bubbles: true }));
    drawn().then(() => field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true })))
        .then(drawn).then(drawn).then(() => done(document.getAnimations().forEach(it => it.playState === 'running' && it.effect.getComputedTiming().endTime < Infinity && it.finish()) ?? null))";

/// Returns a statement that the stage's buttons or its field can run.
fn random_action(below: &mut impl FnMut(u32) -> u32, servers: usize) -> String {
    let (one, step) = (1 + below(5), 1 + below(4));
    let other = 1 + (one + step - 1) % 5;
    let rest: Vec<String> = (1..=7).filter(|n| *n != one && *n != other).map(|n| format!("S{n}")).collect();
    match below(12) {
        0 => format!("c{}: SET x {step} @leader", 1 + below(3)),
        1 => "c1: HSET pet kind:cat age:3 @leader".into(),
        2 => "c2: SET a-rather-long-key \"and a value that is longer still\" TTL 9s @leader".into(),
        3 => "c1: GET x @leader".into(),
        4 => "kill leader".into(),
        5 => format!("start S{one}"),
        6 => format!("partition S{one} S{other} | {}", rest[..servers - 2].join(" ")),
        7 => format!("cut S{one} - S{other}"),
        8 => "heal".into(),
        9 => format!("add S{}", 6 + below(2)),
        10 => format!("remove S{one}"),
        _ => format!("pause S{one}"),
    }
}

/// Time is paused and moved by commands, so that every machine sees the same pictures.
#[test]
fn no_text_is_cut_off_or_crossed_in_random_play() {
    journey("random play", async |page: Page| {
        let mut faults = Vec::new();
        let here = page.address().await;
        let runs = SCREENS.iter().flat_map(|screen| RUNS.map(|run| (screen, run)));
        // Every fifth run still has each screen and each language.
        for (screen, (language, seed)) in runs.step_by(sized(5, 1)) {
            let address = if language == "en" { here.clone() } else { format!("{here}?lang={language}") };
            page.eval::<()>("history.replaceState(null, '', arguments[0])", vec![json!(address)]).await;
            page.reload_on_screen(screen, THEMES[0]).await;
            let field = format!("html[lang={language}] #command");
            page.wait_for("the field", async |page| (page.count(&field).await == 1).then_some(())).await;
            page.eval_async::<()>(ENTER, vec![json!("pause")]).await;
            page.wait_until_idle().await;
            for line in ["at 400ms add S6", "at 600ms add S7"].into_iter().filter(|_| seed == 3) {
                page.eval_async::<()>(ENTER, vec![json!(line)]).await;
            }
            let mut state = seed;
            let mut below = move |limit: u32| {
                state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
                (state >> 16) % limit
            };
            for nth in 0..ACTIONS_PER_RUN {
                let servers = page.count(".hit[data-server]").await.clamp(5, 7);
                let line = format!("at {}ms {}", 1_000 + 400 * nth, random_action(&mut below, servers));
                for line in [&line, &format!("run {}ms", 5 + below(390))] {
                    page.eval_async::<()>(ENTER, vec![json!(line)]).await;
                }
                let mut found: Vec<String> = page.eval(FIND_FAULTS, vec![]).await;
                // The tables measure their room a frame after they have changed.
                if !found.is_empty() {
                    page.eval_async::<()>(ENTER, vec![json!("pause")]).await;
                    found = page.eval(FIND_FAULTS, vec![]).await;
                }
                faults.extend(
                    found
                        .iter()
                        .map(|fault| format!("{}, {language}, seed {seed}, {line}: {fault}", screen.name)),
                );
            }
        }
        assert!(faults.is_empty(), "{} faults:\n{}", faults.len(), faults.join("\n"));
    });
}
