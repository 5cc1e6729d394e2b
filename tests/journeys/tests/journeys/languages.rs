//! The page in other languages: choosing one, reading it offline, typing with an input method, and that no English is left.
//!
//! These journeys find their way by classes, and take their words from the built page. So they pass whatever the
//! translations say, and also while one is stale.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use journeys::{Page, journey, journey_with_site};
use serde_json::{Value, json};

use crate::stage::ENTER;

const FIND_ENGLISH: &str = include_str!("languages/english.js");

/// The words that stay on the Chinese path besides those of the translation: names, units, keys and commands.
/// The columns `next` and `match` are short for names of Figure 2.
const NOT_ENGLISH: &str = "ms kB Ctrl Shift Space Esc Del Home End AppendEntries AppendEntriesReply RequestVote RequestVoteReply
    PreVote PreVoteReply ClientRequest ClientReply Espa ol English key value duration field hash run until name Ada add kill start heal timeout partition cut drop deliver leader nil development
    next match heartbeat prevote checkquorum sessions changes";

/// Returns the phrases of a file as keys and texts.
fn phrases(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(" = "))
}

fn words(text: &str) -> impl Iterator<Item = String> {
    text.split(|c: char| !c.is_ascii_alphabetic()).map(String::from)
}

async fn fetch(page: &Page, path: &str) -> String {
    let script = "fetch(arguments[0]).then(file => file.text()).then(arguments[1])";
    page.eval_async(script, vec![json!(format!("lessons/languages/{path}"))]).await
}

async fn wait_for(page: &Page, selector: &str) {
    page.wait_for(selector, async |page| (page.count(selector).await > 0).then_some(())).await;
}

/// Presses an element once it is there, and waits until the page is drawn again.
async fn press(page: &Page, selector: &str) {
    wait_for(page, selector).await;
    let script = "document.querySelector(arguments[0]).dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
        requestAnimationFrame(() => requestAnimationFrame(() => arguments[1](null)))";
    page.eval_async::<()>(script, vec![json!(selector)]).await;
}

const MENU_BUTTON: &str = ".open-menu";

/// Collects the English that a page shows.
struct Reader {
    page: Page,
    allowed: BTreeSet<String>,
    found: BTreeSet<String>,
}

impl Reader {
    /// Allows the Latin words of the Chinese phrases, and the English of the phrases that aren't translated at present.
    async fn new(page: &Page) -> Reader {
        let source = |path: &str| {
            fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).unwrap()
        };
        let chinese = fetch(page, "zh/phrases.txt").await;
        let keys: BTreeSet<&str> = phrases(&chinese).map(|(key, _)| key).collect();
        assert!(keys.len() > 1_000, "only {} phrases are translated", keys.len());
        let english = ["-first", "", "-later"]
            .map(|part| source(&format!("crates/sim/src/words/languages/english{part}.txt")))
            .concat();
        let untranslated = phrases(&english).filter(|(key, _)| !keys.contains(key));
        let without_slots =
            |(_, text): (&str, &str)| text.split(['{', '}']).step_by(2).collect::<Vec<_>>().join(" ");
        let mut texts: Vec<String> = phrases(&chinese).map(without_slots).collect();
        texts.extend(untranslated.map(|(_, text)| text.into()));
        if phrases(&source("lessons/languages/zh/phrases.txt"))
            .any(|(key, _)| key.starts_with("rule.") && !keys.contains(key))
        {
            texts.push(source("crates/raft/src/raft/rules.rs"));
        }
        let index: Value = serde_json::from_str(&fetch(page, "zh/index.json").await).unwrap();
        let listed = ["lessons", "challenges"].into_iter().flat_map(|list| index[list].as_array().unwrap());
        texts.extend(listed.map(|it| it["title"].to_string()));
        let allowed = texts.iter().flat_map(|text| words(text)).chain(words(NOT_ENGLISH)).collect();
        Reader { page: page.clone(), allowed, found: BTreeSet::new() }
    }

    async fn look(&mut self) {
        self.found.extend(self.page.eval::<Vec<String>>(FIND_ENGLISH, vec![json!(self.allowed)]).await);
    }

    async fn press(&mut self, selector: &str) {
        press(&self.page, selector).await;
        self.look().await;
    }

    async fn enter(&mut self, line: &str) {
        self.page.eval_async::<()>(ENTER, vec![json!(line)]).await;
        self.look().await;
    }

    async fn fill(&mut self, selector: &str, value: &str) {
        self.page.eval_async::<()>(FILL, vec![json!(selector), json!(value)]).await;
        self.look().await;
    }

    fn assert_none(&self) {
        assert!(self.found.is_empty(), "English is left: {:#?}", self.found);
    }
}

#[test]
fn no_english_is_left_in_free_play_and_the_dialogs() {
    journey("Chinese play", async |page: Page| {
        page.navigate(&format!("{}?lang=zh", page.address().await)).await;
        wait_for(&page, "html[lang=zh] #command").await;
        let mut reader = Reader::new(&page).await;
        page.eval::<()>("document.querySelector('.purpose').append('Forgotten')", vec![]).await;
        reader.look().await;
        assert!(reader.found.remove("Forgotten"), "English must be noticed");
        page.eval::<()>("document.querySelector('.purpose').lastChild.remove()", vec![]).await;
        reader.press(".open-legend").await;
        for line in [
            "pause",
            "run 1s",
            "SET",
            "GET",
            "SET x 1 2",
            "x = 1",
            "GTE x",
            "kill S9",
            "kill",
            "start S1",
            "帮助",
        ] {
            reader.enter(line).await;
        }
        for line in [
            "SET x 1",
            "HSET x 1:2",
            "kill leader",
            "start S1",
            "partition S1 S2 | S3 S4 S5",
            "heal",
            "add S6",
        ] {
            reader.enter(line).await;
            for wait in ["run 20ms", "run 600ms"] {
                reader.enter(wait).await;
            }
        }
        for opener in [".health", ".why-button", ".network-control", ".fold:last-of-type button"] {
            reader.press(opener).await;
        }
        for entry in ["scenarios", "share", "runs"] {
            reader.press(MENU_BUTTON).await;
            for fold in 1..=3 {
                reader.press(&format!(".main-menu details:nth-of-type({fold}) summary")).await;
            }
            reader.press(&format!("[data-opens={entry}]")).await;
            reader.press("dialog .last button").await;
        }
        page.select("S2").await;
        reader.look().await;
        reader.assert_none();
    });
}

/// Gives a field or a list a value, and waits until the page is drawn again.
const FILL: &str = "const [selector, value, done] = arguments;
    const field = Object.assign(document.querySelector(selector), { value });
    field.dispatchEvent(new Event(field.matches('select') ? 'change' : 'input', { bubbles: true }));
    requestAnimationFrame(() => requestAnimationFrame(() => done(null)))";

#[test]
fn no_english_is_left_in_a_challenges_tools_and_the_search() {
    journey("Chinese tools", async |page: Page| {
        page.navigate(&format!("{}?lang=zh#challenge=stop-the-service", page.address().await)).await;
        wait_for(&page, "html[lang=zh][data-whole] .exercise").await;
        let mut reader = Reader::new(&page).await;
        // The systems that shipped without a rule have the same name in every language. They end a rule's row.
        let rows = include_str!("../../../../crates/raft/src/raft/rules.rs").lines();
        let systems = rows.filter_map(|line| line.strip_suffix("\";")?.rsplit('"').next());
        reader.allowed.extend(systems.flat_map(words));
        page.press_key("Ctrl+k").await;
        wait_for(&page, "#palette-list").await;
        for query in ["关闭", "跳到", "导出", "预设", "显示规则"] {
            reader.fill("[role=combobox]", query).await;
        }
        page.press_key("Enter").await;
        wait_for(&page, ".tool-head select").await;
        for (tool, presses) in [
            ("rules", &[][..]),
            ("settings", &[".fold h3 button", ".fold + .fold h3 button"]),
            ("events", &[".tool .tabs button:last-child", ".reads button", ".client-head button"]),
            ("figures", &[]),
            ("inside", &[]),
            ("why", &[".fold h3 button"]),
            ("branches", &[]),
        ] {
            reader.fill(".tool-head select", tool).await;
            for selector in presses {
                reader.press(selector).await;
            }
        }
        reader.assert_none();
    });
}

#[test]
fn no_english_is_left_in_the_scenarios_and_the_plan() {
    journey("Chinese lessons", async |page: Page| {
        let here = format!("{}?lang=zh", page.address().await);
        page.navigate(&format!("{here}#scenario=stale-read")).await;
        wait_for(&page, "html[lang=zh] .note").await;
        let mut reader = Reader::new(&page).await;
        for _ in 0..5 {
            page.press_key("PageDown").await;
            reader.look().await;
        }
        page.navigate(&format!("{here}#lessons")).await;
        wait_for(&page, ".lesson-list").await;
        reader.look().await;
        let common = reader.allowed.clone();
        for (lesson, step, presses) in [
            ("01-one-server", "it-crashes", &[".choice"][..]),
            (
                "02-leader-election",
                "make-one-lead",
                &[".exercise .quiet", ".exercise .quiet:last-child", ".exercise .quiet:last-child"],
            ),
            ("06-committed", "two-of-five", &[".ask-card .quiet"]),
            ("challenge-two-leaders", "", &[".exercise .quiet"]),
        ] {
            // `lesson check` lists a lesson's own English. Here only what surrounds it counts.
            let own = fetch(&page, &format!("zh/{lesson}.json")).await;
            reader.allowed = common.iter().cloned().chain(words(&own)).collect();
            let fragment = lesson
                .strip_prefix("challenge-")
                .map_or_else(|| format!("lesson={lesson}&step={step}"), |id| format!("challenge={id}"));
            page.navigate("about:blank").await;
            page.navigate(&format!("{here}#{fragment}")).await;
            for selector in presses {
                reader.press(selector).await;
            }
        }
        reader.assert_none();
    });
}

#[test]
fn the_menu_chooses_a_language_which_then_works_offline() {
    journey_with_site("a language", async |page: Page, site| {
        let here = page.address().await;
        let cached = "caches.keys().then(names => Promise.all(names.map(async name => (await caches.open(name)).keys())))
            .then(all => arguments[0](navigator.serviceWorker.controller ? all.flat().map(request => request.url).join(' ') : ''))";
        let wait_until_cached = async |file: &str| {
            page.wait_for(file, async |page| {
                Some(page.eval_async::<String>(cached, vec![]).await).filter(|all| all.contains(file))
            })
            .await
        };
        assert!(
            !wait_until_cached(".woff2").await.contains("/languages/es/"),
            "English needs no translation"
        );
        choose_language(&page, "es").await;
        assert!(!wait_until_cached("/languages/es/phrases.txt").await.contains("/languages/zh/"));
        let lesson: Value = serde_json::from_str(&fetch(&page, "es/01-one-server.json").await).unwrap();
        site.go_offline();
        page.navigate("about:blank").await;
        page.navigate(&format!("{here}#lesson=01-one-server")).await;
        page.wait_for_text(lesson["steps"][0]["title"].as_str().unwrap()).await;
        assert_eq!(page.count("html[lang=es]").await, 1);
        page.navigate(&format!("{here}?lang=zh")).await;
        page.wait_for_text("couldn't be loaded").await;
    });
}

async fn choose_language(page: &Page, code: &str) {
    let button = format!(".languages [lang={code}]");
    press(page, MENU_BUTTON).await;
    wait_for(page, &button).await;
    page.eval::<()>("document.querySelector(arguments[0]).click()", vec![json!(button)]).await;
    wait_for(page, &format!("html[lang={code}][data-whole]")).await;
}

#[test]
fn changing_the_language_keeps_an_attempt_a_round_and_the_way_back() {
    journey("a change of language", async |page: Page| {
        page.navigate(&format!("{}?lang=en#challenge=stop-the-service", page.address().await)).await;
        wait_for(&page, ".exercise").await;
        page.run_command("kill S2").await;
        wait_for(&page, "[data-server=S2][data-state=crashed]").await;
        choose_language(&page, "es").await;
        wait_for(&page, "[data-server=S2][data-state=crashed]").await;

        page.eval::<()>("location.hash = 'decide=1'", vec![]).await;
        wait_for(&page, "[data-case]").await;
        let read_case = "return document.querySelector('[data-case]').dataset.case";
        let first: String = page.eval(read_case, vec![]).await;
        while page.eval::<String>(read_case, vec![]).await == first {
            page.press_key("PageDown").await;
        }
        let second: String = page.eval(read_case, vec![]).await;
        choose_language(&page, "zh").await;
        wait_for(&page, &format!("[data-case='{second}']")).await;

        page.eval::<()>("history.back()", vec![]).await;
        wait_for(&page, "[data-server=S2][data-state=crashed]").await;
        assert_eq!(page.eval::<String>("return location.search", vec![]).await, "?lang=zh");
    });
}

#[test]
fn the_browsers_language_is_the_default_and_a_missing_one_gets_a_notice() {
    journey("preferred languages", async |page: Page| {
        let here = page.address().await;
        page.navigate(&format!("{here}?lang=tlh")).await;
        page.wait_for_text("isn't available yet").await;
        wait_for(&page, "html[lang=en] #command").await;
        let source = "Object.defineProperty(navigator, 'languages', { value: ['tlh', 'es-MX', 'en'] })";
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await;
        page.navigate(&here).await;
        wait_for(&page, "html[lang=es] #command").await;
        page.navigate(&format!("{here}?lang=en")).await;
        wait_for(&page, "html[lang=en] #command").await;
    });
}

#[test]
fn the_enter_of_an_input_method_sends_nothing() {
    journey("an input method", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        // Chromium and Firefox say that the text is being composed. Safari only gives this key code.
        let script = "const field = document.querySelector('#command');
            return [{ isComposing: true }, { keyCode: 229 }, {}].map(how => {
                field.value = 'SET x ni';
                field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true, ...how }));
                return field.value;
            })";
        assert_eq!(page.eval::<Vec<String>>(script, vec![]).await, ["SET x ni", "SET x ni", ""]);
    });
}
