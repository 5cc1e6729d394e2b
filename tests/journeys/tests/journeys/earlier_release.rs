//! Tests that the page opens what an earlier release kept in the browser, and leaves the items of release 0.1.0 unchanged.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use journeys::{Page, journey_allowing_errors, journey_with_site};
use serde_json::{Value, json};

/// Everything that release 0.1.0 kept in a browser.
const OLD_STORAGE: &str = include_str!("../../../specimens/browser.json");

/// Replaces the page's storage with that release's items and a cache.
const INSTALL_OLD_STORAGE: &str = "const [items, done] = arguments;
    localStorage.clear();
    sessionStorage.clear();
    for (const [name, text] of Object.entries(items)) localStorage.setItem(name, text);
    caches.open('raftarium 1 old').then(() => done(true))";

/// Returns the items under that release's names.
const OLD_ITEMS: &str = "return Object.fromEntries(Object.entries(localStorage).filter(([name]) => name.startsWith('raftarium.')))";

/// The names under which this page keeps runs.
const OWN_RUN_NAMES: &str = "const runs = `raftarium:${new URL('./', location.href).pathname}:run.`;
    return Object.keys(localStorage).filter(name => name.startsWith(runs)).map(name => name.slice(runs.length))";

const LIST_CACHES: &str = "caches.keys().then(arguments[0])";

#[test]
fn runs_of_an_earlier_release_open_and_stay_unchanged() {
    // The page may probe for the earlier release, which logs an error in the console.
    journey_with_site("beside an earlier release", async |page: Page, _| {
        let stored: Value = serde_json::from_str(OLD_STORAGE).expect("JSON");
        let items = &stored["localStorage"];
        let here = page.address().await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        // Use a plain file of the same origin, because the page would save its run when it is left.
        page.navigate(&format!("{here}boot.js")).await;
        page.eval_async::<bool>(INSTALL_OLD_STORAGE, vec![items.clone()]).await;

        page.navigate(&here).await;
        page.open_tool("Commands").await;
        page.wait_for("the run that was left open", async |page| {
            page.console_text().await.contains("start S2").then_some(())
        })
        .await;
        page.run_command("SET new 1").await;
        page.wait_for("its own copy", async |page| {
            (page.eval::<Vec<String>>(OWN_RUN_NAMES, vec![]).await == ["Run 1"]).then_some(())
        })
        .await;
        page.wait_for("its own cache", async |page| {
            let names: Vec<String> = page.eval_async(LIST_CACHES, vec![]).await;
            names.iter().any(|name| name.starts_with("raftarium:/")).then_some(())
        })
        .await;
        let names: Vec<String> = page.eval_async(LIST_CACHES, vec![]).await;
        assert!(names.contains(&"raftarium 1 old".to_owned()), "{names:?}");
        let old: BTreeMap<String, String> = page.eval(OLD_ITEMS, vec![]).await;
        assert_eq!(json!(old), *items);
    });
}

/// Replaces the storage and the address with those of a tab, and reloads. Only a reload returns to a bookmark. The items'
/// names contain the page's folder, which was `/` for the specimens.
const RELOAD_AS_TAB: &str = "const [tab] = arguments;
    const moved = name => name.replace(':/:', `:${new URL('./', location.href).pathname}:`);
    for (const kind of ['localStorage', 'sessionStorage']) {
        window[kind].clear();
        for (const [name, text] of Object.entries(tab[kind])) window[kind].setItem(moved(name), text);
    }
    history.replaceState(tab.state ?? null, '', `./${tab.address}`);
    location.reload()";

/// Reloads a tab that an earlier release left behind, and waits until it shows these texts.
async fn reload_tab(page: &Page, name: &str, texts: &[&str]) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../specimens/tabs/{name}.json"));
    let tab: Value = serde_json::from_str(&fs::read_to_string(file).expect("a specimen")).expect("JSON");
    // Use a plain file of the same origin, because the page would save its own state when it is left.
    let plain_file: String = page.eval("return new URL('boot.js', location.href).href", vec![]).await;
    page.navigate(&plain_file).await;
    page.eval::<()>(RELOAD_AS_TAB, vec![tab]).await;
    let is_loaded = "return 'whole' in document.documentElement.dataset";
    page.wait_for(name, async |page| page.try_eval(is_loaded).await.filter(|it: &bool| *it)).await;
    for text in texts {
        page.wait_for_text(text).await;
    }
}

#[test]
fn stories_reopen_at_their_stops_and_the_playlist_goes_on() {
    // Here and below, a later core may probe for the release that recorded a run.
    journey_allowing_errors("earlier stories", async |page: Page| {
        reload_tab(&page, "situation", &["Figure 7", "2 / 6"]).await;
        reload_tab(&page, "marked-demo", &["The write", "Everybody has “x”"]).await;
        reload_tab(&page, "playlist", &["The crash", "Everybody has “x”", "Presenting"]).await;
        for caption in ["Another server leads", "Five servers"] {
            page.press_key("PageDown").await;
            page.wait_until(&format!("document.querySelector('.paused .note')?.textContent === '{caption}'"))
                .await;
        }
    });
}

#[test]
fn lessons_reopen_with_their_answers() {
    journey_allowing_errors("earlier lessons", async |page: Page| {
        reload_tab(&page, "plan", &["6 of 23", "Nobody leads yet"]).await;
        page.wait_until("document.querySelector('.choice[aria-pressed=true]')?.textContent === '✕ S1'").await;
        reload_tab(&page, "solution", &["Elect S3", "one way to do it"]).await;
    });
}

#[test]
fn settings_and_progress_are_kept() {
    journey_allowing_errors("earlier settings", async |page: Page| {
        reload_tab(&page, "settings", &["Oslo"]).await;
        for chosen in ["[data-theme=dark]", "[data-letters=off]", "[data-words=paper]", "[data-tool=legend]"]
        {
            page.wait_until(&format!("document.querySelector('{chosen}')")).await;
        }
        page.open_tool("Commands").await;
        page.eval::<()>("document.querySelector('#command').focus()", vec![]).await;
        page.press_key("ArrowUp").await;
        page.wait_until("document.querySelector('#command').value === 'GET city'").await;
        page.eval::<()>("location.hash = '#lessons'", vec![]).await;
        page.wait_for_text("1 of 8 right").await;
        page.click_button("Practice").await;
        page.wait_until("document.querySelector('a[href=\"#puzzle=7\"]')").await;

        reload_tab(&page, "language", &[]).await;
        page.wait_until("document.documentElement.lang === 'es'").await;
    });
}
