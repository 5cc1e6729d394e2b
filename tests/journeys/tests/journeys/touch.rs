//! Tests that the page can be used on a phone by touch alone.

use journeys::{Page, Screen, THEMES, journey};
use serde_json::json;

const PHONE_WINDOW: Screen = Screen { name: "phone", size: (390, 664), phone: true, presenter_view: false };

#[test]
fn a_session_by_touch_on_a_phone() {
    journey("a session by touch on a phone", async |page: Page| {
        page.emulate_phone().await;
        let leader = page.wait_for("a leader", async |page| page.leader().await).await;
        nothing_is_wider_than_the_phone(&page).await;

        page.tap_button("Write x = 1").await;
        page.tap(&format!("document.querySelector('button[data-server={0}], [data-server={0}]')", leader.id))
            .await;
        page.tap("[...document.querySelectorAll('button')].find(e => /^Crash(?! the)/.test(e.innerText))")
            .await;
        page.wait_for("the leader crashed", async |page| {
            page.servers()
                .await
                .iter()
                .any(|server| server.id == leader.id && server.state == "crashed")
                .then_some(())
        })
        .await;

        page.tap(&format!("document.querySelector('.hit[data-server]:not([data-server={}])')", leader.id))
            .await;
        page.tap_button("Details").await;
        page.wait_for_text("Memory").await;

        page.tap_button("Commands").await;
        a_command_is_built_from_completions(&page).await;
        a_rule_is_switched_off(&page).await;
        the_palette_finds_actions(&page).await;
        nothing_is_wider_than_the_phone(&page).await;
    });
}

#[test]
fn one_press_reaches_the_field_and_its_answer_and_the_data_stay_above_the_keyboard() {
    journey("an example by touch", async |page: Page| {
        page.emulate_phone().await;
        page.wait_for_text("Healthy.").await;
        page.tap_button("Write x = 1").await;
        page.wait_for_text("A write is saved once a majority").await;

        page.tap_button("Commands").await;
        page.tap_button("SET name Ada").await;
        page.tap_button("Send").await;
        page.wait_for_text("OK. Saved.").await;
        // A keyboard leaves about this much of the window.
        page.wait_until("document.querySelector('[data-key=name]')?.getBoundingClientRect().bottom < 300")
            .await;
        let shown = "return ['.cluster', '.logs', '.console']
            .map(it => document.querySelector(it).checkVisibility({ checkVisibilityCSS: true }))";
        assert_eq!(page.eval::<[bool; 3]>(shown, vec![]).await, [true, true, false]);
        page.tap_button("Earlier").await;
        page.wait_until("document.querySelector('.has-transcript')").await;
        assert_eq!(page.eval::<[bool; 3]>(shown, vec![]).await, [false, false, true]);
        assert!(page.console_text().await.contains("SET name Ada"));
    });
}

#[test]
fn a_tablet_keeps_its_field_when_a_keyboard_lowers_the_window_and_no_field_makes_it_zoom() {
    journey("fields on a tablet", async |page: Page| {
        page.emulate_screen(&Screen { size: (800, 1200), ..PHONE_WINDOW }, THEMES[0]).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.tap("document.querySelector('#command')").await;
        page.emulate_screen(&Screen { size: (800, 800), ..PHONE_WINDOW }, THEMES[0]).await;
        page.type_text("SET y 2").await;
        page.press_key("Enter").await;
        // The field gives up the focus, so the keyboard closes.
        page.wait_until("document.activeElement.id !== 'command'").await;
        page.emulate_screen(&Screen { size: (800, 1200), ..PHONE_WINDOW }, THEMES[0]).await;
        page.wait_for_text("OK. Saved.").await;

        page.open_tool("Events").await;
        let sizes = "return [...document.querySelectorAll('.tool :is(input, select)')]
            .map(it => parseFloat(getComputedStyle(it).fontSize))";
        let sizes: Vec<f64> = page.eval(sizes, vec![]).await;
        assert!(sizes.len() > 2 && sizes.iter().all(|size| *size >= 16.0), "{sizes:?}");
    });
}

#[test]
fn a_tap_on_the_timeline_seeks_and_the_list_under_the_history_shows_that_event() {
    journey("the timeline by touch", async |page: Page| {
        page.emulate_screen(&PHONE_WINDOW, THEMES[0]).await;
        page.wait_for_text("Healthy.").await;
        page.tap_button("History").await;
        page.tap("document.querySelector('.overview .reign')").await;
        page.wait_for_text("Back to now").await;
        page.open_tool("Events").await;
        page.wait_until(
            "[...document.querySelectorAll('.event-list [aria-current]')].some(row => {
                const { x, y } = row.getBoundingClientRect();
                return row.contains(document.elementFromPoint(x + 20, y + 10));
            })",
        )
        .await;
    });
}

#[test]
fn a_setting_stays_under_the_finger_when_it_ends_a_scenario() {
    journey("a setting by touch", async |page: Page| {
        page.emulate_screen(&PHONE_WINDOW, THEMES[0]).await;
        page.navigate(&format!("{}#scenario=crash", page.address().await)).await;
        page.wait_until("document.querySelector('.tells-notes')").await;
        page.open_tool("Settings").await;
        let top = "return document.querySelector('.tool').getBoundingClientRect().top";
        let before: f64 = page.eval(top, vec![]).await;
        page.tap_button("30").await;
        page.wait_until("!document.querySelector('.tells-notes')").await;
        assert!((page.eval::<f64>(top, vec![]).await - before).abs() < 1.0);
    });
}

async fn nothing_is_wider_than_the_phone(page: &Page) {
    assert_eq!(page.eval::<u32>("return document.scrollingElement.scrollWidth", vec![]).await, 390);
}

/// Taps a completion, because an on-screen keyboard has no Tab key.
async fn a_command_is_built_from_completions(page: &Page) {
    page.tap("document.querySelector('#command')").await;
    page.wait_for("the command line with the focus", async |page| {
        (page.focused_label().await == "Command").then_some(())
    })
    .await;
    page.type_text("star").await;
    page.wait_for("what could be meant", async |page| {
        (page.count("#offers [role=option]").await > 0).then_some(())
    })
    .await;
    page.tap_button("start").await;
    page.wait_for("whom to start", async |page| {
        (page.count("#offers [role=option]").await >= 5).then_some(())
    })
    .await;
    let line: String = page.eval("return document.querySelector('#command').value", vec![]).await;
    assert_eq!(line, "start ");
    page.press_key("Escape").await;
    page.eval::<()>("document.querySelector('#command').select()", vec![]).await;
    page.type_text("run until leader").await;
    page.press_key("Enter").await;
    page.wait_for("a leader", async |page| page.leader().await).await;
}

/// Checks that the rule is named without shifting the ring.
async fn a_rule_is_switched_off(page: &Page) {
    const SERVER_TOP: &str = "return document.querySelector('[data-server]').getBoundingClientRect().top";
    page.tap_button("Menu").await;
    page.tap("document.querySelector('.more-tools summary')").await;
    page.wait_until("document.querySelector('.more-tools[open]')").await;
    page.tap_button("Rules").await;
    let before: f64 = page.eval(SERVER_TOP, vec![]).await;
    page.tap("document.querySelector('#rule-one-vote-a-term')").await;
    page.tap("document.querySelector('.conditions > .btn')").await;
    page.wait_until(
        "document.querySelector('.not-normal')?.innerText.includes('Rule off: “vote once a term”')",
    )
    .await;
    page.tap("document.querySelector('.conditions > .btn')").await;
    assert_eq!(page.eval::<f64>(SERVER_TOP, vec![]).await, before);
    page.tap_button("Switch all on").await;
    page.wait_for("no mark", async |page| (!page.title().await.contains("Modified Raft")).then_some(()))
        .await;
}

async fn the_palette_finds_actions(page: &Page) {
    page.tap_button("Menu").await;
    page.tap_button("Search").await;
    page.wait_for("the palette", async |page| {
        (page.focused_label().await == "Search all actions").then_some(())
    })
    .await;
    page.type_text("isolate s2").await;
    page.tap_button("Isolate S2").await;
    page.wait_for("S2 isolated", async |page| {
        (page.count("dialog[open]").await == 0 && page.text().await.contains("S2")).then_some(())
    })
    .await;
}

#[test]
fn pausing_does_not_scroll_the_page() {
    journey("a still page", async |page: Page| {
        page.emulate_phone().await;
        page.wait_for_text("Healthy.").await;
        let focus = "document.body.style.minHeight = '1000px'; document.querySelector('#play').focus(); return scrollY";
        assert_eq!(page.eval::<u32>(focus, vec![]).await, 0);
    });
}

#[test]
fn servers_are_picked_by_dragging_across_them() {
    journey("dragging across servers", async |page: Page| {
        page.emulate_phone().await;
        page.navigate(&format!("{}#lesson=02-leader-election&step=question-1", page.address().await)).await;
        page.wait_for_text("A dead candidate").await;
        page.wait_for("a still picture", async |page| (page.count(".paused").await == 1).then_some(())).await;
        let server = async |id: &str| {
            page.centre_of(&format!("document.querySelector('.hit[data-server={id}]')")).await
        };
        for (event, id) in
            [("touchStart", "S4"), ("touchMove", "S5"), ("touchMove", "S4"), ("touchEnd", "S4")]
        {
            page.send_touch_event(event, server(id).await).await;
        }
        page.wait_for("two picked servers", async |page| {
            (page.count(".hit[aria-pressed=true]").await == 2).then_some(())
        })
        .await;
        page.click_button("Answer").await;
        page.wait_for_text("Correct! That's what happened.").await;
    });
}

#[test]
fn a_slow_phone_keeps_the_newest_events_in_view_in_real_time() {
    journey("the newest events", async |page: Page| {
        page.switch_to_real_time().await;
        page.enter_line("load c1 rate=50/s").await;
        page.emulate_phone().await;
        page.tap_button("History").await;
        page.wait_for("the diagram", async |page| {
            (page.count(".history.is-upright").await == 1).then_some(())
        })
        .await;
        page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 3 })).await;
        let time = "return Number(document.querySelector('[data-time]').dataset.time)";
        let end = page.eval::<u64>(time, vec![]).await + 3_000_000;
        page.wait_for("three seconds", async |page| {
            (page.eval::<u64>(time, vec![]).await > end).then_some(())
        })
        .await;
        let is_at_end = "const box = name => document.querySelector(name).getBoundingClientRect();
            return box('.history .playhead').top < box('.history-past').bottom";
        page.wait_for("the end", async |page| page.eval::<bool>(is_at_end, vec![]).await.then_some(())).await;
    });
}
