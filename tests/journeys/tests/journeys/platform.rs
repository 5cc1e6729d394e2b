//! A teacher saves a SCORM package, and two students solve it in one browser, with scorm-again as the platform.

use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::read::DeflateDecoder;
use journeys::{Page, Site, journey};
use rawzip::ZipArchive;
use serde_json::{Value, json};

/// Keeps the next download in `window.saved`, as a data URL.
const CATCH_DOWNLOAD: &str = "const create = URL.createObjectURL, blobs = new Map();
    URL.createObjectURL = blob => { const url = create(blob); blobs.set(url, blob); return url; };
    HTMLAnchorElement.prototype.click = function () {
        const reader = new FileReader();
        reader.onload = () => window.saved = reader.result;
        reader.readAsDataURL(blobs.get(this.href));
    }";
/// Removes the package's local and session storage, as Moodle does after a login.
const LOG_IN: &str = "sessionStorage.clear();
    Object.keys(localStorage).filter(key => !key.startsWith('server:')).forEach(key => localStorage.removeItem(key))";
const PASTE: &str = "const field = document.querySelector('textarea[wrap=off]');
    field.value = arguments[0];
    field.dispatchEvent(new InputEvent('input', { bubbles: true }))";

#[test]
fn two_students_solve_a_saved_package_in_one_browser() {
    journey("a package", async |page: Page| {
        let home = page.address().await;
        let folder = tempfile::tempdir().unwrap();
        set_up_platform(folder.path(), &save_package(&page).await);
        let platform = Site::serve(folder.path().into()).address;

        // Ann solves one challenge, and closes her tab.
        page.navigate(&format!("{platform}package/imsmanifest.xml")).await;
        assert_eq!(page.count("parsererror").await, 0);
        page.eval::<()>("open(arguments[0])", vec![json!(format!("{platform}?ann"))]).await;
        page.switch_to_window(1).await;
        enter_package(&page).await;
        page.wait_for_text("has your score: 0 of 100 (<b>ann</b>)").await;
        assert_eq!(read_grade(&page, "ann").await, ["", "incomplete"]);
        time_out(&page, &["1", "2"]).await;
        page.wait_for_text("50 of 100").await;
        assert_eq!(page.count(".hand-in").await, 0);
        page.eval::<()>("setTimeout(() => top.close())", vec![]).await;
        page.switch_to_window(0).await;

        // Bob gets nothing of hers. His save fails, and stays unconfirmed when another language reloads the frame.
        page.navigate(&format!("{platform}?bob")).await;
        enter_package(&page).await;
        page.wait_for_text("has your score: 0 of 100 (<b>bob</b>)").await;
        assert_eq!(read_grade(&page, "ann").await, ["50", "incomplete"]);
        page.eval::<()>("top.isDown = true", vec![]).await;
        time_out(&page, &["1", "2"]).await;
        page.wait_for_text("hasn't confirmed").await;
        page.wait_for_text("hand in this code for “<b>bob</b>”").await;
        page.click_button("Menu").await;
        page.wait_until("document.querySelector('.main-menu [lang=es]')?.click() ?? document.documentElement.lang === 'es'").await;
        page.wait_for_text("no ha confirmado").await;
        assert_eq!(read_grade(&page, "bob").await, ["", "incomplete"]);

        // His next visit sends what the browser has kept, and a reload changes nothing.
        page.navigate(&format!("{platform}runtime.js")).await;
        page.eval::<()>(LOG_IN, vec![]).await;
        page.navigate(&format!("{platform}?bob")).await;
        enter_package(&page).await;
        page.wait_for_text("50 de 100").await;
        page.reload().await;
        enter_package(&page).await;
        page.wait_for_text("50 de 100").await;
        assert_eq!(read_grade(&page, "bob").await, ["50", "incomplete"]);

        // Ann finishes at another computer, where the network is away for a while.
        page.navigate(&format!("{platform}runtime.js")).await;
        page.eval::<()>(LOG_IN, vec![]).await;
        page.eval_async::<()>(
            "indexedDB.deleteDatabase('raftarium').onsuccess = () => arguments[0](null)",
            vec![],
        )
        .await;
        page.navigate(&format!("{platform}?ann")).await;
        enter_package(&page).await;
        page.wait_for_text("has your score: 50 of 100 (<b>ann</b>)").await;
        page.click_button("Back to your run").await;
        page.click_button("Learn").await;
        page.click_link("#homework=everybody-wins,elect-s3").await;
        page.wait_for_text("50 of 100").await;
        page.send_shortcut("n").await;
        page.wait_until("document.querySelector('.lesson h2')?.innerText === 'Elect S3'").await;
        page.eval::<()>("top.isDown = true", vec![]).await;
        time_out(&page, &["3"]).await;
        page.wait_for_text("hasn't confirmed").await;
        page.eval::<()>("top.isDown = false; parent.dispatchEvent(new Event('online'))", vec![]).await;
        page.wait_for_text("100 of 100").await;
        assert_eq!(read_grade(&page, "ann").await, ["100", "completed"]);
        let stored: Value = page.eval("return JSON.parse(localStorage['server:ann'])", vec![]).await;
        assert!(stored["suspend_data"].as_str().unwrap().len() <= 4096);

        page.navigate(&platform).await;
        enter_package(&page).await;
        page.wait_for_text("No learning platform").await;
        page.wait_for_text("Hand in: 0 of 2 solved").await;

        // The teacher checks the platform's table of responses.
        let interactions = stored["interactions"].as_object().unwrap().values();
        let responses: Vec<&str> = interactions.map(|it| it["student_response"].as_str().unwrap()).collect();
        page.navigate(&format!("{home}#verify")).await;
        page.wait_for_text("Add files").await;
        page.eval::<()>(PASTE, vec![json!(format!("ann\t100\t{}", responses.join("\t")))]).await;
        page.wait_for_text("<b>ann</b>").await;
        page.wait_until("document.querySelector('.mark-list').textContent.match(/✓/g)?.length === 2").await;
    });
}

/// Sets a homework of two challenges, and returns its package.
async fn save_package(page: &Page) -> Vec<u8> {
    page.wait_until("'whole' in document.documentElement.dataset").await;
    page.click_button("Learn").await;
    page.click_button("Teaching").await;
    page.click_element(".homework-form:not([open]) summary").await;
    for id in ["everybody-wins", "elect-s3"] {
        page.click_element(&format!(".homework-form input[value={id}]")).await;
    }
    page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
    // The driver doesn't scroll to a button that is under the dialog's last row.
    page.wait_until("document.querySelector('.homework-form .save-buttons')").await;
    let scroll = "document.querySelector('.homework-form .save-buttons').scrollIntoView({ block: 'center' })";
    page.eval::<()>(scroll, vec![]).await;
    page.click_button("Save a SCORM package for Moodle and others").await;
    page.wait_until("window.saved").await;
    let encoded: String = page.eval("return saved.slice(saved.indexOf(',') + 1)", vec![]).await;
    BASE64_STANDARD.decode(encoded).unwrap()
}

fn set_up_platform(folder: &Path, package: &[u8]) {
    fs::write(folder.join("index.html"), include_str!("platform/index.html")).unwrap();
    fs::write(folder.join("favicon.svg"), "<svg xmlns='http://www.w3.org/2000/svg'/>").unwrap();
    fs::copy(find_runtime(), folder.join("runtime.js"))
        .expect("`cargo xtask test --browser` installs scorm-again");
    fs::create_dir(folder.join("package")).unwrap();
    let archive = ZipArchive::from_slice(package).unwrap();
    for record in archive.entries() {
        let record = record.unwrap();
        let entry = archive.get_entry(record.wayfinder()).unwrap();
        let mut content = Vec::new();
        entry.verifying_reader(DeflateDecoder::new(entry.data())).read_to_end(&mut content).unwrap();
        let name = String::from_utf8(record.file_path().as_bytes().to_vec()).unwrap();
        fs::write(folder.join("package").join(name), content).unwrap();
    }
    let manifest = fs::read_to_string(folder.join("package/imsmanifest.xml")).unwrap();
    assert_eq!(manifest.matches("<file ").count() + 1, archive.entries().count());
}

fn find_runtime() -> PathBuf {
    let installed = "../../.tools/npm/node_modules/scorm-again/dist/scorm12.min.js";
    let installed = Path::new(env!("CARGO_MANIFEST_DIR")).join(installed);
    std::env::var_os("RAFTARIUM_SCORM_RUNTIME").map_or(installed, Into::into)
}

/// Goes from the platform's page through the outer page into the one file.
async fn enter_package(page: &Page) {
    page.wait_until("frames[0]?.frames[0]?.document.documentElement?.hasAttribute('data-whole')").await;
    page.enter_frame(0).await;
    page.enter_frame(0).await;
}

/// Lets the timers of these servers run out, once the challenge's start has played.
async fn time_out(page: &Page, servers: &[&str]) {
    crate::lessons::skip_to_the_end(page).await;
    for server in servers {
        page.send_shortcut(server).await;
        page.send_shortcut("t").await;
    }
}

/// Returns the score and the status that the platform's server has.
async fn read_grade(page: &Page, student: &str) -> [String; 2] {
    let script = "const { core } = JSON.parse(localStorage['server:' + arguments[0]]);
        return [core.score.raw, core.lesson_status]";
    page.eval(script, vec![json!(student)]).await
}
