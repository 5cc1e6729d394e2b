//! The page saves itself as one HTML file, which opens from a disk. These journeys also run in Firefox and WebKit, so they use
//! nothing but WebDriver.

use std::path::Path;

use journeys::{Mishap, Page, journey, journey_with_site};
use serde_json::{Value, json};
use url::Url;

/// The maximum size of the release's plain file.
const MAX_BYTES: usize = 5_500_000;

/// Keeps the next download from starting, and puts its name and text into `window.saved`.
pub(super) const CATCH_DOWNLOAD: &str = "window.saved = null;
    const create = URL.createObjectURL;
    let last;
    URL.createObjectURL = blob => create(last = blob);
    HTMLAnchorElement.prototype.click = function () { last.text().then(text => window.saved = [this.download, text]); }";

/// Packs a file with the contents in the first argument, and returns its text.
const PACK: &str = "const [contents, done] = arguments;
    window.loadScript('pack.js').then(it => it.pack(contents)).then(bytes => done(new TextDecoder().decode(bytes)))";

/// Prints, and returns whether the rules that depend on the window's size were replaced meanwhile.
const FREEZES_FOR_PRINT: &str = "(() => {
    const read = () => [...document.styleSheets].flatMap(sheet => [...sheet.cssRules].map(rule => rule.cssText)).join();
    const before = read();
    dispatchEvent(new Event('beforeprint'));
    const during = read();
    dispatchEvent(new Event('afterprint'));
    return during !== before;
})()";

pub(super) async fn wait_until_whole(page: &Page) {
    page.wait_until("'whole' in document.documentElement.dataset").await;
}

pub(super) async fn wait_for_download(page: &Page) -> (String, String) {
    page.wait_until("window.saved").await;
    page.eval("return window.saved", vec![]).await
}

async fn press_save(page: &Page) {
    wait_until_whole(page).await;
    page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
    page.click_element(".open-menu").await;
    page.click_button("Save as one file").await;
}

/// Saves the plain file from the menu, and returns its text.
pub(super) async fn save_from_menu(page: &Page) -> String {
    press_save(page).await;
    let (name, html) = wait_for_download(page).await;
    assert_eq!(name, "raftarium.html");
    page.wait_for_text("Saved as raftarium.html").await;
    html
}

async fn pack(page: &Page, contents: Value) -> String {
    wait_until_whole(page).await;
    page.eval_async(PACK, vec![contents]).await
}

/// Writes a file, and returns its address.
pub(super) fn write(path: &Path, html: &str) -> String {
    std::fs::write(path, html).expect("the file can be written");
    Url::from_file_path(path).expect("the path is absolute").into()
}

pub(super) async fn open(page: &Page, address: &str) {
    page.navigate("about:blank").await;
    page.navigate(address).await;
    wait_until_whole(page).await;
}

pub(super) async fn go_to(page: &Page, fragment: &str) {
    page.eval::<()>("location.hash = arguments[0]", vec![json!(fragment)]).await;
}

pub(super) async fn wait_for_crash(page: &Page) {
    page.wait_until("document.querySelector('[data-server=S4][data-state=crashed]')").await;
}

#[test]
fn a_saved_file_is_the_whole_page() {
    journey("one file", async |page: Page| {
        let folder = tempfile::tempdir().unwrap();
        let address = write(&folder.path().join("my raft.html"), &save_from_menu(&page).await);
        open(&page, &address).await;
        keep_a_run(&page, &address).await;
        save_a_picture(&page).await;
        page.wait_until(FREEZES_FOR_PRINT).await;
        open_the_first_found_run(&page).await;
        go_to(&page, "case=3").await;
        page.wait_for_text("Do you vote for S1?").await;
        go_to(&page, "logs=1,2/1,3/-").await;
        page.wait_for_text("These logs can happen.").await;
        page.wait_until("document.querySelector('.puzzle-sheet').sheet.cssRules.length > 0").await;
        present_with_notes(&page).await;
        for (language, title) in [("es", "Un candidato pide votos"), ("zh", "候选人请求投票")] {
            page.click_element(".open-menu").await;
            page.click_element(&format!(".languages [lang={language}]")).await;
            page.wait_until(&format!("document.querySelector('html[lang={language}][data-whole]')")).await;
            page.wait_for_text(title).await;
        }
    });
}

/// Searches in a worker, and opens the first run that it finds. The search for a shorter one can take minutes on a busy machine.
pub(super) async fn open_the_first_found_run(page: &Page) {
    page.run_palette_command("find a run that breaks majority-elects").await;
    let opened = "(document.querySelector('.opens-run')?.click(),
        document.body.innerText.includes('This run does without one rule'))";
    page.wait_until(opened).await;
}

/// Makes a run, and finds it again after a reload and after Back.
async fn keep_a_run(page: &Page, address: &str) {
    page.wait_for("a leader", async |page| page.leader().await).await;
    page.run_command("kill S4").await;
    wait_for_crash(page).await;
    page.reload().await;
    wait_for_crash(page).await;
    go_to(page, "lesson=02-leader-election").await;
    page.wait_for_text("Nobody leads yet").await;
    page.eval::<()>("history.back()", vec![]).await;
    wait_for_crash(page).await;
    assert_eq!(page.address().await, address);
}

async fn save_a_picture(page: &Page) {
    page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
    page.click_button("Share").await;
    page.click_element(".for-slides ~ :last-child").await;
    let (_, svg) = wait_for_download(page).await;
    assert!(svg.contains("data:font/woff2;base64,d09GMg"), "the picture lacks its fonts");
    page.press_key("Escape").await;
    assert!(!page.text().await.contains("sandbox"));
}

/// Switches to the notes, or back. WebKit's driver lists the windows in any order.
async fn switch_window(page: &Page, to_notes: bool) {
    page.switch_to_window(1).await;
    if page.eval::<bool>("return Boolean(window.opener)", vec![]).await != to_notes {
        page.switch_to_window(0).await;
    }
}

async fn present_with_notes(page: &Page) {
    go_to(page, "lesson=02-leader-election").await;
    page.wait_for_text("Nobody leads yet").await;
    page.open_stops().await;
    page.click_button("Notes").await;
    switch_window(page, true).await;
    page.wait_for_text("There is no order among servers.").await;
    page.click_button("Next").await;
    switch_window(page, false).await;
    page.wait_until("document.querySelector('.lesson-text h2').innerText === 'A candidate asks for votes'")
        .await;
}

#[test]
fn a_file_opens_on_its_address_keeps_its_own_work_and_saves_further_files() {
    journey("two files", async |page: Page| {
        let folder = tempfile::tempdir().unwrap();
        let markup = "</title></script><!--<script>$&<b id=injected>";
        let contents = json!({
            "title": markup,
            "address": format!("?words=paper&storage=teacher&x={markup}#lesson=02-leader-election"),
            "files": { "lessons/own.txt": markup, "cases.txt": null },
        });
        let html = pack(&page, contents).await;
        let first = write(&folder.path().join("first.html"), &html);
        open(&page, &first).await;
        page.wait_for_text("Nobody leads yet").await;
        let address = page.address().await;
        assert!(address.contains("?words=paper&x=") && !address.contains("teacher"), "{address}");
        assert_eq!(page.count("#injected").await, 0);

        let plain = save_from_menu(&page).await;
        let other = write(&folder.path().join("other.html"), &pack(&page, json!({ "title": "Other" })).await);
        let second = write(&folder.path().join("second.html"), &plain);
        open(&page, &second).await;
        let read = "const [path, done] = arguments; window.download(path).then(it => it.text()).then(done)";
        assert_eq!(page.eval_async::<String>(read, vec![json!("lessons/own.txt")]).await, markup);
        assert_eq!(page.eval::<String>("return window.locate('cases.txt')", vec![]).await, "about:invalid");

        page.run_command("kill S4").await;
        wait_for_crash(&page).await;
        for address in [other, format!("{second}?storage=ann")] {
            open(&page, &address).await;
            page.wait_for("a leader", async |page| page.leader().await).await;
            assert_eq!(page.count("[data-server][data-state=crashed]").await, 0, "{address}");
        }
        // Firefox gives each path on a disk a storage of its own.
        let is_firefox: bool = page.eval("return navigator.userAgent.includes('Firefox')", vec![]).await;
        let elsewhere = tempfile::tempdir().unwrap();
        let moved = write(&elsewhere.path().join("renamed.html"), &plain);
        open(&page, if is_firefox { &second } else { &moved }).await;
        wait_for_crash(&page).await;
    });
}

#[test]
fn a_failed_save_and_an_incomplete_file_say_what_is_wrong_and_no_inline_script_runs() {
    journey_with_site("a file that fails", async |page: Page, site| {
        // The offline copy has no translation until the menu has been opened.
        site.plan_mishap("phrases.txt", Mishap::KeepsFailing);
        press_save(&page).await;
        page.wait_for_text("The file wasn’t saved, because lessons/languages/").await;
        site.end_mishap();
        let html = save_from_menu(&page).await;

        let folder = tempfile::tempdir().unwrap();
        let changed = html.replace("<body>", "<body><script>document.body.id = 'injected'</script>");
        let (half, _) = changed.split_at(changed.len() / 2);
        page.navigate(&write(&folder.path().join("half.html"), half)).await;
        page.wait_for_text("This file is damaged or incomplete.").await;
        assert_eq!((page.count("body > script:not([type])").await, page.count("#injected").await), (1, 0));
    });
}

#[test]
fn the_file_has_at_most_the_budgeted_bytes() {
    journey("the bytes of one file", async |page: Page| {
        let bytes = save_from_menu(&page).await.len();
        println!("{bytes} of {MAX_BYTES} bytes");
        assert!(bytes <= MAX_BYTES, "{bytes} bytes, {MAX_BYTES} may be");
    });
}
