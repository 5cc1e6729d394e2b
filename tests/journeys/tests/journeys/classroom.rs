//! A lecturer plays a plan with a clicker, and a student opens a lesson that a stranger wrote.

use journeys::{Page, Screen, THEMES, journey, long_journey};
use serde_json::{Value, json};

const FIND_FAULTS: &str = include_str!("stage/faults.js");
const VISIT_STEP: &str = concat!(include_str!("classroom/faults.js"), include_str!("classroom/visit.js"));
/// Returns what can't be read in the logs, and the fields of Figure 2 that the inspector doesn't show whole.
const INSPECT_FIELDS: &str = concat!(
    include_str!("classroom/faults.js"),
    "const room = document.querySelector('.tool-body').getBoundingClientRect();
    const isHidden = box => box.bottom > room.bottom;
    const hidden = all('.traffic:first-child, .checks li, .server-box tr').filter(it => isHidden(it.getBoundingClientRect()));
    return [...findFaults(), ...hidden.map(it => `${it.textContent} is out of sight`)];"
);
const SCENARIOS: [&str; 7] =
    ["crash", "split-brain", "six-hour-outage", "stale-read", "slow-disk", "regions", "figure-8"];

/// Returns the position in the plan, and what can't be read from the back of the room.
const INSPECT: &str = "const body = document.querySelector('.slots')?.closest('.guide-text'), faults = [];
    if (!body) return null;
    const size = element => parseFloat(getComputedStyle(element).fontSize);
    const isUnread = body.scrollHeight - body.clientHeight - body.scrollTop > 8;
    if (isUnread && document.querySelector('.onward').textContent !== 'Read on') faults.push('a part of the text is skipped');
    if (size(body) < innerWidth / 72) faults.push('the text is small');
    const closeUp = document.querySelector('.shows-close-up .tool-body');
    if (closeUp && closeUp.scrollHeight > closeUp.clientHeight + 2) faults.push('the close-up is cut off');
    return [document.querySelector('.place span').textContent, faults]";

/// Whether the open step has shown all that it has.
const IS_FINISHED: &str =
    "return !!document.querySelector('.is-told') && !document.querySelector('[data-playing]')";

const NEXT_FRAME: &str = "requestAnimationFrame(() => setTimeout(() => arguments[0](null)))";
const MAX_FRAMES: usize = 10;

/// Returns the position in the plan, and what is wrong with the title, the text, the headline or the tables.
async fn inspect(page: &Page) -> (String, Vec<String>) {
    let (position, mut faults): (String, Vec<String>) =
        page.wait_for("a step", async |page| page.eval(INSPECT, vec![]).await).await;
    let all = page.eval::<Vec<String>>(FIND_FAULTS, vec![]).await;
    // The close-up may scroll, as long as its deciding check is in sight.
    let is_allowed = |fault: &str| fault.ends_with(".air") || fault.ends_with(".tool-body");
    faults.extend(all.into_iter().filter(|fault| fault.contains("is cut off") && !is_allowed(fault)));
    (position, faults)
}

fn play_plan(minutes: u8, size: (u32, u32), stops: usize) {
    journey("a plan", async move |page: Page| {
        page.emulate_screen(
            &Screen { name: "projector", size, phone: false, presenter_view: true },
            THEMES[0],
        )
        .await;
        page.navigate(&format!("{}#plan={minutes}", page.address().await)).await;
        page.wait_for_text(&format!("1 of {stops}")).await;
        page.wait_for("the fonts", async |page| {
            let script = "return document.querySelector('#fonts').media === 'all' && document.fonts.status === 'loaded'";
            page.eval::<bool>(script, vec![]).await.then_some(())
        })
        .await;
        page.eval::<()>("document.querySelector('#command').focus()", vec![]).await;
        let (mut seen, mut faults) = (Vec::new(), Vec::new());
        for _ in 0..8 * stops {
            page.press_key("PageDown").await;
            let (mut position, mut found) = inspect(&page).await;
            // Text and tables are fitted some frames after they have changed.
            for _ in 0..MAX_FRAMES {
                if !found.is_empty() {
                    page.eval_async::<()>(NEXT_FRAME, vec![]).await;
                    (position, found) = inspect(&page).await;
                }
            }
            faults.extend(found.iter().map(|fault| format!("{position}: {fault}")));
            seen.push(position);
            seen.dedup();
            if seen.len() == stops && page.eval(IS_FINISHED, vec![]).await {
                break;
            }
        }
        assert_eq!(
            seen,
            Vec::from_iter((1..=stops).map(|n| format!("{minutes}-minute plan · {n} of {stops}")))
        );
        page.press_key("PageDown").await;
        page.wait_for_text("To take home").await;
        let is_whole = "const body = document.querySelector('.guide-text');
            return body.scrollHeight - body.clientHeight <= 8";
        assert!(page.eval::<bool>(is_whole, vec![]).await, "the summary doesn't fit its slide");
        faults.dedup();
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    });
}

#[test]
fn page_down_plays_the_short_plan() {
    play_plan(45, (1280, 720), 23);
}

#[test]
fn page_down_plays_the_long_plan() {
    play_plan(90, (1024, 768), 41);
}

#[test]
fn a_slide_shows_its_point_once_and_in_words_that_the_class_knows() {
    /// Whether nothing covers the close-up's row for `votedFor`.
    const SHOWS_VOTE: &str = "[...document.querySelectorAll('.decision .named-value span')].filter(it => it.textContent === 'votedFor').some(it => {
        const box = it.getBoundingClientRect();
        return it.contains(document.elementFromPoint(box.left + 2, box.top + 0.8 * box.height));
    })";
    journey("three slides", async |page: Page| {
        let projector = Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true };
        page.emulate_screen(&projector, THEMES[0]).await;
        let address = page.address().await;
        let open = async |lesson: &str, step: &str, title: &str| {
            page.navigate(&format!("{address}#plan=90&lesson={lesson}&step={step}")).await;
            page.wait_for_text(title).await;
        };
        let press_until = async |selector: &str| {
            page.wait_for(selector, async |page| {
                // One query, because the stop could be reached between two, and the key would then leave it.
                let look = "return [arguments[0], '[data-playing]'].map(it => !!document.querySelector(it))";
                let [is_there, is_playing]: [bool; 2] = page.eval(look, vec![selector.into()]).await;
                if !is_there && !is_playing {
                    page.press_key("PageDown").await;
                }
                is_there.then_some(())
            })
            .await;
        };

        open("18-in-the-wild", "you-use-it-every-day", "So do Consul").await;
        page.wait_until("!document.querySelector('[data-playing]')").await;
        // The region for screen readers, which is outside the app, repeats new text for a moment.
        let shown: String = page.eval("return document.querySelector('.app').innerText", vec![]).await;
        assert_eq!(shown.matches("So do Consul").count(), 1);

        open("11-crash-and-disk", "a-server-writes-before-it-speaks", "A vote on a slow disk").await;
        press_until(".close-up").await;
        page.wait_until(SHOWS_VOTE).await;

        open("01-one-server", "a-second-server", "Buy a second server").await;
        page.click_button("Paper’s words").await;
        press_until(".is-told").await;
        page.wait_for_text("Two leaders have committed different entries").await;
        assert!(!page.text().await.contains("Leader Completeness"));
    });
}

#[test]
fn the_controls_of_a_slide_appear_on_demand_and_leave_the_subject_alone() {
    const CONTROLS: &str = "[...document.querySelectorAll('.time, .stage > .acts, .command')]";
    const SUBJECT: &str = "return JSON.stringify(document.querySelector('.logs').getBoundingClientRect())";
    journey("a slide's controls", async |page: Page| {
        let projector = Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true };
        page.emulate_screen(&projector, THEMES[0]).await;
        page.navigate(&format!("{}#plan=90&lesson=07-partitions&step=healed", page.address().await)).await;
        page.wait_until("document.querySelector('.shows-logs.paused .ask-card')").await;
        page.wait_until_idle().await;
        let wait_for_controls = async |count: usize| {
            let shown = format!("{CONTROLS}.filter(it => getComputedStyle(it).opacity === '1').length");
            page.wait_until(&format!("{shown} === {count}")).await;
        };
        wait_for_controls(0).await;
        let subject: String = page.eval(SUBJECT, vec![]).await;
        page.eval::<()>("document.querySelector('#play').focus()", vec![]).await;
        wait_for_controls(1).await;
        page.send_mouse_event("mouseMoved", page.centre_of("document.querySelector('.slide-title')").await)
            .await;
        wait_for_controls(page.count(".time, .stage > .acts, .command").await).await;
        assert_eq!(page.eval::<String>(SUBJECT, vec![]).await, subject);
    });
}

/// Returns the address and the title of each step of each lesson.
fn list_steps() -> Vec<(String, String)> {
    let index = std::fs::read(journeys::folder().join("lessons/index.json")).expect("the lessons");
    let index: Value = serde_json::from_slice(&index).expect("the list of lessons");
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let steps_of = |lesson: Value| {
        let place = format!("#lesson={}&step=", text(&lesson["id"]));
        list(&lesson["steps"])
            .into_iter()
            .map(move |step| (place.clone() + &text(&step["id"]), text(&step["title"])))
    };
    list(&index["lessons"]).into_iter().flat_map(steps_of).collect()
}

#[test]
fn the_back_row_can_read_every_step_of_every_lesson_and_scenario() {
    long_journey("every step", async |page: Page| {
        let projector = Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true };
        page.emulate_screen(&projector, THEMES[0]).await;
        page.click_button("Present").await;
        let scenarios = SCENARIOS.map(|id| (format!("#scenario={id}"), String::new()));
        let places = [scenarios.into(), list_steps()].concat();
        assert!(places.len() > 170, "{}", places.len());
        let mut faults = Vec::new();
        let (scenarios, steps) = places.split_at(SCENARIOS.len());
        for (place, title) in scenarios.iter().chain(steps.iter().step_by(journeys::sized(3, 1))) {
            let (looks, found): (usize, Vec<String>) =
                page.eval_async(VISIT_STEP, vec![json!(place), json!(title)]).await;
            assert!(looks > 3 || !title.is_empty(), "{place} had {looks} notes");
            faults.extend(found.iter().map(|fault| format!("{place}: {fault}")));
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    });
}

#[test]
fn the_inspector_leaves_all_of_figure_7_in_sight() {
    journey("Figure 7 with the inspector", async |page: Page| {
        let projector = Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true };
        page.emulate_screen(&projector, THEMES[0]).await;
        page.wait_for_text("Healthy.").await;
        page.run_palette_command("Situation: Figure 7").await;
        for step in ["2 / 6", "3 / 6"] {
            page.click_button("Next").await;
            page.wait_for_text(step).await;
        }
        page.click_button("Present").await;
        let inspect = async |text: &str| {
            page.wait_for_text(text).await;
            for _ in 0..MAX_FRAMES {
                page.eval_async::<()>(NEXT_FRAME, vec![]).await;
            }
            assert_eq!(page.eval::<Vec<String>>(INSPECT_FIELDS, vec![]).await, [""; 0], "{text}");
        };
        for (server, text) in [("S7", "votedFor"), ("S1", "matchIndex[]")] {
            page.select(server).await;
            page.click_button("Details").await;
            inspect(text).await;
            page.press_key("Escape").await;
        }
        page.run_palette_command("Next turning point").await;
        page.wait_until("document.querySelector('.paused')").await;
        page.wait_for_text("S7 rejects").await;
        let middle = page.centre_of("[...document.querySelectorAll('[data-message]')].at(-1)").await;
        for what in ["mousePressed", "mouseReleased"] {
            page.send_mouse_event(what, middle).await;
        }
        page.click_button("Details").await;
        inspect("prevLogIndex").await;
        page.press_key("Escape").await;
        page.send_shortcut("p").await;
        page.wait_for_text("Scenarios").await;
        page.select("S1").await;
        page.click_button("Details").await;
        page.wait_for_text("matchIndex[]").await;
        let is_hidden = |fault: &String| fault.contains("out of sight");
        page.wait_for("all logs outside the presenter view", async |page| {
            (!page.eval::<Vec<String>>(INSPECT_FIELDS, vec![]).await.iter().any(is_hidden)).then_some(())
        })
        .await;
    });
}

pub(super) const LESSON: &str = "---\ntitle: Mine\nminutes: 5 # about\nquestion: <b>Who?</b>\n---\n## A first step\n\n\
    <img src=a onerror=\"document.title='hit'\"> ![a picture](a.png) [a link](javascript:void(0))\n\n```show\ncluster 3\n```\n";

pub(super) const CHOOSE_A_FILE: &str = "const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([arguments[0]], 'mine.md'));
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));";

#[test]
fn a_strangers_lesson_stays_text_and_travels_in_its_link() {
    journey("an own lesson", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.eval::<()>(CHOOSE_A_FILE, vec![json!(LESSON)]).await;
        page.wait_for_text("A first step").await;
        page.wait_for("its link", async |page| page.address().await.contains("#own-lesson=").then_some(()))
            .await;
        page.reload_on_screen(
            &Screen { name: "phone", size: (390, 844), phone: true, presenter_view: false },
            THEMES[0],
        )
        .await;
        for text in ["isn't part of Raftarium", "<b>Who?</b>", "<img src=a", "a picture a link"] {
            page.wait_for_text(text).await;
        }
        assert_eq!(page.count(".lesson-text :is(img, a, b)").await, 0);
        page.click_button("Close it").await;
        page.wait_for_text("Challenges").await;
        assert!(!page.address().await.contains("own-lesson"));
    });
}
