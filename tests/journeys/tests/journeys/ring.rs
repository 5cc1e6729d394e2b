//! Tests what the ring shows of elections and commits, and that the servers have enough room beside a tool.

use journeys::{Page, Screen, THEMES, journey};
use serde_json::json;

use crate::stage::{ENTER, FIND_FAULTS};

const SCREENS: [Screen; 4] = [
    Screen { name: "laptop", size: (1366, 768), phone: false, presenter_view: false },
    Screen { name: "small laptop", size: (1280, 720), phone: false, presenter_view: false },
    Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true },
    Screen { name: "phone", size: (390, 844), phone: true, presenter_view: false },
];

const VOTES: &str = "return [...document.querySelectorAll('[data-vote]')].map(({ dataset: it }) => `${it.voter} ${it.vote} ${it.candidate}`)";
const COUNTS: &str = "return [...document.querySelectorAll('[data-count]')]
    .map(it => `${it.closest('[data-labels]')?.dataset.labels ?? it.closest('tr').querySelector('[data-of]').dataset.of} ${it.dataset.count} ${it.dataset.voters ?? ''}`.trim())";
/// Returns the smallest disc's diameter and the smallest gap between two discs.
const DISCS: &str = "const discs = [...document.querySelectorAll('.stage .server > .disc')].map(it => it.getBoundingClientRect());
    const gap = (a, b) => Math.hypot(a.x + a.width / 2 - b.x - b.width / 2, a.y + a.height / 2 - b.y - b.height / 2) - (a.width + b.width) / 2;
    return [Math.min(...discs.map(it => it.width)), Math.min(...discs.flatMap((one, nth) => discs.slice(0, nth).map(other => gap(one, other))))]";

const FIND_FALSE_CAPTIONS: &str = include_str!("ring/captions.js");

/// Opens a script in a fresh page, paused at its end.
async fn open(page: &Page, screen: &Screen, language: &str, script: &str) {
    page.eval::<()>("history.replaceState(null, '', location.pathname)", vec![]).await;
    page.reload_on_screen(screen, THEMES[0]).await;
    let mut address = url::Url::parse(&page.address().await).expect("an address");
    address.set_query(Some(&format!("lang={language}")));
    address.set_fragment(Some(&format!("script={}", script.replace("; ", "%0A"))));
    page.navigate(address.as_str()).await;
    let field = format!("html[lang={language}] #command");
    page.wait_for("the field", async |page| (page.count(&field).await == 1).then_some(())).await;
    page.eval_async::<()>(ENTER, vec![json!("pause")]).await;
    page.send_shortcut("End").await;
    if screen.presenter_view {
        page.send_shortcut("p").await;
    }
    page.wait_until_idle().await;
}

async fn enter(page: &Page, lines: &str) {
    for line in lines.split("; ") {
        page.eval_async::<()>(ENTER, vec![json!(line)]).await;
    }
}

async fn list(page: &Page, script: &str) -> Vec<String> {
    page.eval(script, vec![]).await
}

#[test]
fn a_split_vote_shows_each_answer_and_a_majority_stays_for_a_moment() {
    journey("votes and counts", async |page: Page| {
        let split = "cluster 5; kill S1; timeout S2; timeout S4; run 4ms; deliver S2 -> S3 RequestVote; deliver S4 -> S5 RequestVote; run 45ms";
        open(&page, &SCREENS[0], "en", split).await;
        let votes = ["S3 yes S2", "S4 no S2", "S5 no S2", "S2 no S4", "S3 no S4", "S5 yes S4"];
        assert_eq!(list(&page, VOTES).await, votes);
        assert_eq!(list(&page, COUNTS).await, ["S2 2/3", "S4 2/3"]);
        enter(&page, "timeout S3; run until leader").await;
        assert_eq!(list(&page, COUNTS).await, ["S3 3/3"]);
        assert_eq!(list(&page, VOTES).await, ["S2 yes S3", "S4 yes S3", "S5 yes S3"]);
        enter(&page, "run 5ms").await;
        assert_eq!(
            [page.count("[data-vote]").await, page.count("[data-count]").await],
            [0, 1],
            "entries fly on those links"
        );
        enter(&page, "run 100ms").await;
        assert_eq!(page.count("[data-vote], [data-count]").await, 0);
    });
}

#[test]
fn a_joint_change_has_two_counts() {
    journey("two counts", async |page: Page| {
        let joint = "cluster 3; set membership=joint; timeout S1; run 80ms; SET x 1; run 80ms; reconfigure S3 S4 S5; run 75ms";
        open(&page, &SCREENS[3], "en", joint).await;
        assert_eq!(list(&page, COUNTS).await, ["S1 1/2 Old: S1–3", "S1 0/2 New: S3–5"]);
    });
}

/// `ui::view::ring::labels::tests` tries many more runs, but only with estimated widths of texts.
#[test]
fn no_texts_overlap_in_contested_elections() {
    journey("contested elections", async |page: Page| {
        let mut faults = Vec::new();
        let cases = SCREENS.iter().flat_map(|screen| ["en", "es", "zh"].map(|language| (screen, language)));
        for ((screen, language), servers) in cases.zip([5, 7, 9, 3, 4, 6, 8].into_iter().cycle()) {
            let script = format!(
                "cluster {servers}; timeout S1; run 80ms; kill S3; SET x 1; run 80ms; start S3; kill S1; timeout S2; timeout S3"
            );
            open(&page, screen, language, &script).await;
            for _ in 0..3 {
                enter(&page, "run 13ms").await;
                let case = format!("{}, {language}, {servers} servers", screen.name);
                let found = list(&page, FIND_FAULTS)
                    .await
                    .into_iter()
                    .filter(|fault| fault.contains("is crossed by"));
                faults.extend(found.map(|fault| format!("{case}: {fault}")));
                assert!(
                    page.count("[data-count]").await >= page.count(".hit[data-role=candidate]").await.max(1),
                    "{case}"
                );
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    });
}

#[test]
fn nine_servers_keep_their_room_beside_a_tool() {
    journey("room for the ring", async |page: Page| {
        let writes = "cluster 9; timeout S1; run 80ms; SET x 1; run 80ms";
        for script in [
            writes.into(),
            format!("{writes}; partition S1 S2 | S3 S4 S5 | S6 S7 S8 S9; SET x 2 @S1; run 900ms"),
        ] {
            open(&page, &SCREENS[1], "en", &script).await;
            page.send_shortcut("ArrowLeft").await;
            assert_eq!(page.count(".has-history").await, 0, "going back opens no pane");
            for tool in ["Commands", "Inside"] {
                page.open_tool(tool).await;
                page.wait_until_idle().await;
                let [size, gap]: [f64; 2] = page.eval(DISCS, vec![]).await;
                assert!(size >= 40.0 && gap > 2.0, "{tool}: discs of {size} pixels, {gap} apart");
            }
        }
    });
}

#[test]
fn the_line_bounds_exactly_the_saved_entries_and_a_count_covers_none() {
    journey("the line and the counts", async |page: Page| {
        let waiting = "cluster 3; set timers=off fsync=0ms; timeout S1; settle; partition S1 | S2 S3; SET x 1 @S1; settle";
        for (screen, language) in [(&SCREENS[3], "en"), (&SCREENS[3], "es"), (&SCREENS[2], "en")] {
            open(&page, screen, language, waiting).await;
            for lines in ["pause", "timeout S2; settle; c2: SET y 2 @S2; settle", "heal"] {
                enter(&page, lines).await;
                page.wait_until_idle().await;
                assert_eq!(page.count(".log [data-count='1/2'] circle").await, 3, "{language}, {lines}");
                assert_eq!(
                    list(&page, FIND_FALSE_CAPTIONS).await,
                    [""; 0],
                    "{}, {language}, {lines}",
                    screen.name
                );
            }
        }
    });
}

#[test]
fn any_entry_of_a_long_log_can_be_looked_up() {
    journey("a long log", async |page: Page| {
        let writes: String = (2..=30).map(|nth| format!("; SET deploy/version v{nth}; settle")).collect();
        let script = format!("cluster 3; set timers=off fsync=0ms; timeout S1; settle; kill S3{writes}");
        open(&page, &SCREENS[0], "en", &script).await;
        page.wait_for_text("deploy/version = v30").await;
        page.wait_for_text("ends at entry 1, term 1").await;
        assert_eq!(list(&page, FIND_FALSE_CAPTIONS).await, [""; 0]);

        let past = page.centre_of("document.querySelector('td[data-fold]')").await;
        for what in ["mousePressed", "mouseReleased"] {
            page.send_mouse_event(what, past).await;
        }
        page.wait_until("document.querySelector(`[data-entry='S1:9']:not([data-fold])`)").await;
        page.click_button("Back to the newest").await;
        page.wait_until("document.querySelector(`[data-entry='S1:30']:not([data-fold])`)").await;

        page.eval::<()>("document.querySelector('.log-rows').focus()", vec![]).await;
        for (key, text) in [
            ("Home", "S1: index 1, term 1"),
            ("ArrowRight", "S1: index 2, term 1, deploy/version = v2"),
            ("End", "deploy/version = v30"),
        ] {
            page.press_key(key).await;
            page.wait_for_text(text).await;
        }
    });
}

#[test]
fn near_servers_are_outlined_as_regions() {
    journey("regions", async |page: Page| {
        let far = "cluster 3; link S1 - S2 latency=70ms; link S2 - S3 latency=70ms; timeout S1";
        open(&page, &SCREENS[3], "en", far).await;
        let regions = "return [...document.querySelectorAll('[data-region], .delay')].map(it => it.dataset.region ?? it.textContent)";
        assert_eq!(list(&page, regions).await, ["S1 S3", "S2", "70 ms"]);
        assert_eq!(page.count(".tallies[aria-label*='A region: S1, S3.']").await, 1);
        enter(&page, "link S1 - S3 latency=70ms").await;
        assert_eq!(list(&page, regions).await, [""; 0]);
    });
}

#[test]
fn crash_the_leader_keeps_its_place_and_a_removed_server_gives_up_its_seat() {
    journey("places and seats", async |page: Page| {
        let find_crash = "const buttons = [...document.querySelectorAll('.acts .act')];
            const box = buttons.find(it => it.innerText.startsWith('Crash')).getBoundingClientRect();
            return [box.left, box.right].map(Math.round)";
        for screen in [&SCREENS[0], &SCREENS[3]] {
            open(&page, screen, "en", "cluster 5; timeout S1; run 100ms").await;
            let place: [i64; 2] = page.eval(find_crash, vec![]).await;
            page.click_button("Crash the leader").await;
            page.wait_for_text("Start S1 again").await;
            assert_eq!(page.eval::<[i64; 2]>(find_crash, vec![]).await, place, "{}", screen.name);
        }
        enter(&page, "run 1s; remove S1; run 200ms").await;
        page.wait_until("document.querySelector('.removed-servers [data-server=S1]')").await;
        assert_eq!(page.count(".stage .server > .disc").await, 4);
        page.select("S1").await;
        page.click_button("Switch on").await;
        page.wait_until("document.querySelectorAll('.stage .server > .disc').length === 5").await;
    });
}
