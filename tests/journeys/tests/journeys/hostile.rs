//! Tests that hostile input is harmless: markup, JavaScript's special names, invalid runs and huge texts.

use journeys::{Page, journey};
use serde_json::json;

/// Opens an alert if it is treated as HTML.
const MARKUP: &str = "<img src=x onerror=alert(1)><script>alert(2)</script>";

/// Imports a text as a run file, once the file input exists.
const OPEN_FILE: &str = "const [name, text] = arguments;
    const field = document.querySelector('#import');
    if (!field) return false;
    const files = new DataTransfer();
    files.items.add(new File([text], name));
    field.files = files.files;
    field.dispatchEvent(new Event('change', { bubbles: true }));
    return true";

async fn wait_until_running(page: &Page) {
    page.wait_for("a leader", async |page| page.leader().await).await;
    assert_intact(page).await;
}

async fn assert_intact(page: &Page) {
    assert_eq!(page.count("#broken:not([hidden])").await, 0, "nothing broke");
    assert_eq!(page.count("#app img, #app script").await, 0, "no markup was taken for markup");
}

#[test]
fn markup_and_special_names_are_text() {
    journey("hostile keys", async |page: Page| {
        wait_until_running(&page).await;
        page.switch_to_real_time().await;
        for key in ["__proto__", "constructor", "hasOwnProperty", "toString"] {
            page.run_command_expecting(&format!("SET {key} {key}"), "OK").await;
        }
        page.run_command_expecting(&format!("SET \"{MARKUP}\" \"{MARKUP}\""), "OK").await;
        page.run_command_expecting("GET __proto__", "__proto__").await;
        assert!(page.text().await.contains("<img"), "it is shown as what it is");
        wait_until_running(&page).await;
    });
}

#[test]
fn invalid_links_are_refused() {
    journey("hostile links", async |page: Page| {
        wait_until_running(&page).await;
        let here = page.address().await;
        let here = here.split('#').next().unwrap_or_default().to_owned();
        let long = "A".repeat(200_000);
        for link in [
            "#run=",
            "#run=__proto__",
            "#run=%3Cimg%20src=x%3E",
            "#run=AAAA",
            "#constructor",
            &format!("#run={long}"),
        ] {
            page.navigate("about:blank").await;
            page.navigate(&format!("{here}{link}")).await;
            page.wait_for("a cluster", async |page| (page.servers().await.len() == 5).then_some(())).await;
            assert_intact(&page).await;
        }
        wait_until_running(&page).await;
    });
}

#[test]
fn invalid_files_are_refused() {
    journey("hostile files", async |page: Page| {
        wait_until_running(&page).await;
        let huge = "\u{1f41a}".repeat(2_000_000);
        let nested = "[".repeat(100_000);
        let names = "{\"__proto__\": {\"polluted\": 1}, \"constructor\": {\"prototype\": {\"polluted\": 1}}}";
        for (name, text) in [
            ("__proto__.raft", "at 1s SET \"<img src=x onerror=alert(1)>\" 1"),
            ("<img src=x onerror=alert(1)>.raft", MARKUP),
            ("nothing.raft", ""),
            ("zeros.raft", "\0\0\0\u{feff}\u{202e}"),
            ("names.json", names),
            ("nested.json", &nested),
            ("huge.raft", &huge),
        ] {
            page.wait_for("the field for a file", async |page| {
                // The file before, or its Escape, may close the dialog only after it was found open.
                page.open_runs().await;
                page.eval::<bool>(OPEN_FILE, vec![json!(name), json!(text)]).await.then_some(())
            })
            .await;
            page.send_shortcut("Escape").await;
        }
        let polluted: bool = page.eval("return 'polluted' in {}", vec![]).await;
        assert!(!polluted);
        page.run_command_expecting("help", "SET").await;
        assert_eq!(page.count("#broken:not([hidden])").await, 0, "nothing broke");
        assert_eq!(page.count("#app img, #app script").await, 0, "no markup was taken for markup");
    });
}
