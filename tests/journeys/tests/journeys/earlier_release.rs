//! Tests that runs saved by an earlier release on the same origin can be opened, and that its storage is left
//! unchanged.

use std::collections::BTreeMap;

use journeys::{Page, journey_with_site};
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
