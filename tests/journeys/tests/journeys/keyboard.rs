//! Tests that the page can be used with the keyboard alone.

use std::ops::RangeInclusive;

use journeys::{Page, journey};

#[test]
fn a_long_session_by_keyboard_alone() {
    journey("a long session by keyboard alone", async |page: Page| {
        let leader = page.wait_for("a leader", async |page| page.leader().await).await;
        every_control_is_reached_with_tab(&page).await;
        keys_move_through_time(&page).await;
        a_server_is_crashed_and_started(&page, &leader.id).await;
        a_command_is_completed_and_answered(&page).await;
        the_palette_finds_actions(&page).await;
        dialogs_keep_the_focus_and_give_it_back(&page).await;
        a_broken_rule_is_searched_for(&page).await;
    });
}

#[test]
fn more_focuses_its_actions_and_escape_closes_one_thing_at_a_time() {
    journey("More and Escape", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.click_button("Present").await;
        page.select("S2").await;
        page.wait_for_text("Details").await;
        page.eval::<()>("document.querySelector('.press-menu [aria-expanded]').focus()", vec![]).await;
        page.press_key("Enter").await;
        page.wait_until("document.activeElement.matches('.menu-items + .menu-items > :first-child')").await;
        page.press_key("Ctrl+k").await;
        for open in ["dialog[open]", ".press-menu", "[data-mode=present]"] {
            page.wait_until(&format!("document.querySelector('{open}')")).await;
            page.press_key("Escape").await;
            page.wait_until(&format!("!document.querySelector('{open}')")).await;
        }
    });
}

#[test]
fn the_keys_work_after_a_command_a_caption_and_the_list_of_stops() {
    journey("keys after clicks", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        for name in ["Pause", "Menu"] {
            page.click_button(name).await;
        }
        page.wait_until("document.querySelector('dialog[open]')").await;
        page.open_more_tools().await;
        page.click_button("Add a caption").await;
        page.wait_until("document.querySelector('.note-line input:focus')").await;
        page.type_text("one").await;
        for key in ["Enter", "Escape", "Escape"] {
            page.press_key(key).await;
        }
        page.wait_until("!document.querySelector('.note-line') && document.querySelector('.app.paused')")
            .await;
        page.press_key("Space").await;
        page.wait_until("!document.querySelector('.app.paused, dialog[open], .note-line')").await;

        page.click_button("Present").await;
        page.open_stops().await;
        page.wait_until("document.querySelector('.stop-list')").await;
        page.press_key("Escape").await;
        page.wait_until("!document.querySelector('.stop-list')").await;
        assert_eq!(page.count("[data-mode=present]").await, 1);

        page.press_key("/").await;
        page.wait_until("document.activeElement.matches('textarea')").await;
        page.enter_line("SET a 1").await;
        page.wait_until("document.activeElement.value === ''").await;
        page.press_key("Escape").await;
        page.wait_until("!document.activeElement.matches('textarea')").await;
        page.press_key("b").await;
        page.wait_until("document.querySelector('button.blank')").await;
    });
}

/// Checks that Tab reaches every focusable element and that nothing traps the focus.
async fn every_control_is_reached_with_tab(page: &Page) {
    page.press_key("Space").await;
    page.eval::<()>("document.activeElement.blur()", vec![]).await;
    // `boot.js` stops `focusin` while the last part of the page loads, but not `focus`.
    let script = "window.reached = new Set(); addEventListener('focus', e => reached.add(e.target), true)";
    page.eval::<()>(script, vec![]).await;
    let all: usize = page.eval(&format!("return {TABBABLE}.length"), vec![]).await;
    for _ in 0..all + 5 {
        page.press_key("Tab").await;
    }
    let missed =
        format!("return {TABBABLE}.filter(e => !reached.has(e)).map(e => e.outerHTML.slice(0, 120))");
    let missed: Vec<String> = page.eval(&missed, vec![]).await;
    assert!(missed.is_empty(), "never reached: {missed:#?}");
    page.press_key("Escape").await;
    page.eval::<()>("document.activeElement.blur()", vec![]).await;
}

const TABBABLE: &str =
    "[...document.querySelectorAll('a[href], button, input, select, textarea, summary, [tabindex]')]
    .filter(e => e.tabIndex >= 0 && !e.disabled && e.checkVisibility({ visibilityProperty: true })
        && !(e.type === 'radio' && !e.checked))";

async fn keys_move_through_time(page: &Page) {
    let clock = "return Number(document.querySelector('[data-time]').dataset.time)";
    let reaches = async |what: &str, there: RangeInclusive<u64>| {
        page.wait_for(what, async |page| {
            Some(page.eval::<u64>(clock, vec![]).await).filter(|at| there.contains(at))
        })
        .await
    };
    let before: u64 = page.eval(clock, vec![]).await;
    page.press_key("ArrowRight").await;
    let after = reaches("the next event", before + 1..=u64::MAX).await;
    page.press_key("Home").await;
    reaches("the start", 0..=0).await;
    page.press_key("End").await;
    reaches("the end", after..=after).await;
}

async fn a_server_is_crashed_and_started(page: &Page, id: &str) {
    page.press_key(&id[1..]).await;
    for state in ["crashed", "running"] {
        page.press_key("x").await;
        page.wait_for(&format!("{id} {state}"), async |page| {
            page.servers().await.iter().any(|server| server.id == id && server.state == state).then_some(())
        })
        .await;
    }
}

async fn a_command_is_completed_and_answered(page: &Page) {
    page.open_tool("Commands").await;
    page.wait_for("the command line with the focus", async |page| {
        (page.focused_label().await == "Command").then_some(())
    })
    .await;
    page.type_text("run until lea").await;
    page.press_key("Tab").await;
    page.press_key("Enter").await;
    page.type_text("SET greeting hello").await;
    page.press_key("Enter").await;
    page.type_text("run 1s").await;
    page.press_key("Enter").await;
    page.type_text("GET gre").await;
    page.wait_for("the key that the store holds", async |page| {
        (page.eval::<String>("return document.querySelector('#offers').innerText", vec![]).await
            == "greeting")
            .then_some(())
    })
    .await;
    page.press_key("Tab").await;
    page.press_key("Enter").await;
    page.type_text("run 1s").await;
    page.press_key("Enter").await;
    page.wait_for("the answer", async |page| page.console_text().await.contains("\nhello\n").then_some(()))
        .await;
    page.press_key("ArrowUp").await;
    page.press_key("ArrowUp").await;
    page.wait_for("the command before, recalled", async |page| {
        let recalled: String = page.eval("return document.querySelector('#command').value", vec![]).await;
        (recalled.trim() == "GET greeting").then_some(())
    })
    .await;
    page.press_key("Ctrl+r").await;
    page.press_key("Escape").await;
    page.press_key("Escape").await;
}

async fn the_palette_finds_actions(page: &Page) {
    page.open_tool("Commands").await;
    let do_it = async |words: &str| {
        page.run_palette_command(words).await;
        page.wait_for("the palette closed", async |page| {
            (page.count("dialog[open]").await == 0).then_some(())
        })
        .await;
    };
    do_it("isolate s4").await;
    page.wait_for("S4 isolated", async |page| {
        page.console_text().await.contains("partition S4 | S1").then_some(())
    })
    .await;
    do_it("heal everything").await;
    do_it("help on kill").await;
    page.wait_for("the help", async |page| page.console_text().await.contains("kill S1").then_some(())).await;
    do_it("dark or light").await;
    do_it("go to the start").await;
    do_it("index 2").await;
}

async fn dialogs_keep_the_focus_and_give_it_back(page: &Page) {
    page.eval::<()>("document.querySelector('#play').focus()", vec![]).await;
    for (opener, closer) in [("?", "Escape"), ("Ctrl+k", "Escape")] {
        page.press_key(opener).await;
        page.wait_for("a dialog", async |page| (page.count("dialog[open]").await == 1).then_some(())).await;
        for _ in 0..6 {
            page.press_key("Tab").await;
            let within =
                "const e = document.activeElement; return e === document.body || !!e.closest('dialog')";
            assert!(
                page.eval::<bool>(within, vec![]).await,
                "{opener}: the focus is on {}",
                page.focused_label().await
            );
        }
        page.press_key(closer).await;
        page.wait_for("no dialog", async |page| (page.count("dialog[open]").await == 0).then_some(())).await;
        page.wait_for("the focus where it was", async |page| {
            (page.eval::<String>("return document.activeElement.id", vec![]).await == "play").then_some(())
        })
        .await;
    }
}

async fn a_broken_rule_is_searched_for(page: &Page) {
    page.run_palette_command("find a run that breaks majority-elects").await;
    page.wait_for_text("This run does without one rule").await;
    assert_eq!(page.verdict().await, "safe", "the story opens at its beginning");
    page.wait_for("what it is", async |page| page.title().await.contains("Modified Raft").then_some(()))
        .await;
    for caption in ["is the mistake", "The network drops", "Two leaders!"] {
        page.press_key("PageDown").await;
        page.wait_for_text(caption).await;
        let has_close_up = caption.contains("the mistake");
        page.wait_until(&format!("!!document.querySelector('[data-inside]') == {has_close_up}")).await;
    }
    page.wait_for("the violation", async |page| (page.verdict().await == "election-safety").then_some(()))
        .await;
}
