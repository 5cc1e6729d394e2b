//! A visitor's work survives a reload, and reaches another browser as a link or a backup. These journeys also run in Firefox
//! and WebKit, so they use nothing but WebDriver.

use journeys::{Page, journey};

/// Keeps the next download from starting, and puts its text into `window.savedText`.
const CATCH_DOWNLOAD: &str = "const create = URL.createObjectURL;
    URL.createObjectURL = blob => (blob.text().then(text => window.savedText = text), create(blob));
    HTMLAnchorElement.prototype.click = () => {}";

/// Saves a write, and crashes a follower.
async fn make_run(page: &Page) {
    page.switch_to_real_time().await;
    page.run_command_expecting("SET city Zurich", "OK").await;
    page.run_command("kill S4").await;
    expect_run(page).await;
}

/// Waits until the page shows the run of [`make_run`].
async fn expect_run(page: &Page) {
    page.wait_for("the write and the crash", async |page| {
        let log = page.log_of("S1").await;
        let is_saved = log.iter().any(|entry| entry.is_committed() && entry.text.contains("city = Zurich"));
        let has_crashed = page.servers().await.iter().any(|it| it.id == "S4" && it.state != "running");
        (is_saved && has_crashed).then_some(())
    })
    .await;
}

#[test]
fn a_run_survives_a_reload_and_opens_from_its_link() {
    journey("a reload and a link", async |page: Page| {
        make_run(&page).await;
        page.reload().await;
        expect_run(&page).await;

        page.click_button("Share").await;
        page.wait_until("document.querySelector('#share-address')?.value.includes('#run=')").await;
        let link: String = page.eval("return document.querySelector('#share-address').value", vec![]).await;
        page.open_as_new_visitor(&link).await;
        expect_run(&page).await;
    });
}

#[test]
fn a_backup_brings_a_run_into_an_empty_browser() {
    journey("a backup", async |page: Page| {
        let address = page.address().await;
        make_run(&page).await;
        page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
        page.click_button("Learn").await;
        page.click_button("Save everything").await;
        page.wait_until("window.savedText").await;
        let backup = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&backup, page.eval::<String>("return savedText", vec![]).await).unwrap();

        page.open_as_new_visitor(&address).await;
        page.click_button("Learn").await;
        page.choose_file(".kept input[type=file]", backup.path()).await;
        page.wait_for_text("Imported 1 new run").await;
        page.click_button("Your runs").await;
        page.click_button("Open").await;
        expect_run(&page).await;
    });
}
