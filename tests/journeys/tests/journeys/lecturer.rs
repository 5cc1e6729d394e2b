//! A lecturer previews a lesson, gives an assignment, and imports progress.

use journeys::{Page, journey};
use serde_json::json;

/// Drops a mock folder on the page, because a script can't create real directory entries.
const DROP_A_FOLDER: &str = "
    const [text] = arguments;
    const file = { isFile: true, name: 'lesson.md', file: done => done(new File([window.draft], 'lesson.md')) };
    const folder = { isDirectory: true, name: 'mine', createReader() {
        const parts = [[file], []];
        return { readEntries: done => done(parts.shift()) };
    } };
    window.draft = text;
    const drop = new Event('drop', { bubbles: true, cancelable: true });
    drop.dataTransfer = { items: [{ webkitGetAsEntry: () => folder }] };
    document.body.dispatchEvent(drop);";

const DROP_A_FILE: &str = "
    const [name, text] = arguments;
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));";

const LESSON: &str = "---\ntitle: Mine\nminutes: 5\nquestion: Who leads?\n---\n\n## A first step\n\nS1 leads (§5.2).\n\n\
    ```show\ncluster 3\nrun until leader S1\n```\n";

#[test]
fn a_dropped_folder_is_previewed_and_reloads_on_changes() {
    journey("a preview", async |page: Page| {
        page.wait_for("what reads folders", async |page| {
            (page.count("[data-folders]").await == 1).then_some(())
        })
        .await;
        run_drop_script(&page, DROP_A_FOLDER, vec![json!(LESSON)]).await;
        wait_until_shown(&page, "Nothing is wrong").await;
        wait_until_shown(&page, "A first step").await;
        run_drop_script(&page, "window.draft = Uint8Array.of(0x0a, 0xe9)", vec![]).await;
        wait_until_shown(&page, "line 2 of lesson.md is not UTF-8 text").await;
        let other = LESSON.replace("A first", "Another").replace("(§5.2)", "(§5.99)");
        run_drop_script(&page, "window.draft = arguments[0]", vec![json!(other)]).await;
        wait_until_shown(&page, "there is no section 5.99 in the paper").await;
        wait_until_shown(&page, "Another step").await;
        page.click_button("Back to the course").await;
        wait_until_shown(&page, "Challenges").await;
    });
}

#[test]
fn an_assignment_locks_settings_and_solutions() {
    journey("an assignment", async |page: Page| {
        let address = page.address().await;
        page.navigate(&format!("{address}#challenge=elect-s3&locks=settings,hints,solutions")).await;
        wait_until_shown(&page, "Elect S3").await;
        page.wait_for("what is not locked", async |page| {
            (page.count(".exercise .task-controls").await == 1).then_some(())
        })
        .await;
        let script = "return [...document.querySelectorAll('.exercise button')].map(b => b.innerText).join()";
        let words: String = page.eval(script, vec![]).await;
        assert!(!words.contains("Hint") && !words.contains("Solution"), "{words}");
        page.run_command("set loss=100%").await;
        wait_until_shown(&page, "Locked by this assignment").await;
        let locks = "locks=settings,hints,solutions";
        page.wait_for("that a reload keeps them", async |page| {
            page.address().await.contains(locks).then_some(())
        })
        .await;
    });
}

#[test]
fn a_dropped_progress_file_is_imported() {
    journey("progress", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        let text = "# Progress in the lessons of Raftarium\nstep 02-leader-election why-a-majority right\n";
        run_drop_script(&page, DROP_A_FILE, vec![json!("raftarium progress.txt"), json!(text)]).await;
        wait_until_shown(&page, "Imported.").await;
        page.send_shortcut("n").await;
        wait_until_shown(&page, "1 of 8 right").await;
    });
}

#[test]
fn present_leads_to_the_lectures() {
    journey("choosing a lecture", async |page: Page| {
        page.click_button("Present").await;
        page.click_button("Choose a lecture").await;
        page.wait_for_text("Your own lecture").await;
        page.click_link("#plan=45").await;
        page.wait_until("!document.querySelector('dialog[open], .open-lectures')").await;
        page.click_button("Menu").await;
        page.click_button("Lectures").await;
        page.wait_for_text("Prepared lectures").await;
    });
}

async fn run_drop_script(page: &Page, script: &str, arguments: Vec<serde_json::Value>) {
    let _: Option<bool> = page.eval(script, arguments).await;
}

async fn wait_until_shown(page: &Page, text: &str) {
    page.wait_for(text, |page| async move { page.text().await.contains(text).then_some(()) }).await;
}
