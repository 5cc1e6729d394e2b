//! A teacher hands out the one file with a run, a lecture or homework, and uses the site without a network.

use std::path::Path;

use journeys::{Mishap, Page, journey, journey_with_site};
use serde_json::json;

use super::one_file::{
    CATCH_DOWNLOAD, go_to, open, save_from_menu, wait_for_crash, wait_for_download, wait_until_whole, write,
};

const FOR_STUDENTS: &str = "Save one file for students";
const FOR_TEACHER: &str = "Save one file for me";
const CHALLENGE: &str = "---\ntitle: Stop the third\nlevel: 1\npar: 1\n---\nCrash a [follower](glossary:follower) (§5.2).\n\
    ```show\ncluster 3\n```\n```do\nS3 is down.\ngoal: S3 state=crashed\nhint: SECRET\n```\n\
    ```solution\nnote \"SECRET\"\nkill S3\n```\n";

const DROP_FILE: &str = "const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([arguments[1]], arguments[0]));
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }))";

/// Returns the paths of the file's lessons that have the text in the first argument.
const FIND_IN_LESSONS: &str = "return [...window.oneFile.files]
    .filter(([path, bytes]) => path.startsWith('lessons/') && new TextDecoder().decode(bytes).includes(arguments[0]))
    .map(([path]) => path)";

/// Returns the links that leave the file but not for the web, and every text that names its folder or offers a link.
const FIND_DEAD_ENDS: &str = "const all = selector => [...document.querySelectorAll(selector)];
    const folder = location.pathname.replace(/[^/]*$/, '');
    const links = all('#app a[href]').map(it => it.getAttribute('href')).filter(it => !/^(#|https:)/.test(it));
    const texts = all('#app, #app input, #app textarea').map(it => it.value ?? it.innerHTML);
    const buttons = all('#app button, #app summary').map(it => it.textContent);
    return [...links, ...texts.filter(it => it.includes(folder)), ...buttons.filter(it => /^Copy.* link|Embed/.test(it))]";

/// Presses a button that saves a file, and returns the file's name and its address in `folder`.
async fn save(page: &Page, button: &str, folder: &Path) -> (String, String) {
    page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
    page.click_button(button).await;
    let (name, html) = wait_for_download(page).await;
    page.wait_for_text(&format!("Saved as {name}")).await;
    let address = write(&folder.join(&name), &html);
    (name, address)
}

async fn drop_file(page: &Page, name: &str, text: &str) {
    page.eval::<()>(DROP_FILE, vec![json!(name), json!(text)]).await;
}

async fn find_in_lessons(page: &Page, text: &str) -> Vec<String> {
    page.eval(FIND_IN_LESSONS, vec![json!(text)]).await
}

async fn open_library(page: &Page, tab: &str) {
    page.click_element(".open-menu").await;
    page.click_element("dialog [data-opens=learn]").await;
    page.click_button(tab).await;
}

async fn expect_no_dead_end(page: &Page, text: &str) {
    page.wait_for_text(text).await;
    assert_eq!(page.eval::<Vec<String>>(FIND_DEAD_ENDS, vec![]).await, [""; 0], "beside {text}");
}

#[test]
fn a_teachers_own_challenge_is_solved_in_the_students_file_and_gets_its_mark() {
    journey("own homework", async |page: Page| {
        let folder = tempfile::tempdir().unwrap();
        wait_until_whole(&page).await;
        drop_file(&page, "third.md", &CHALLENGE.replace("kill S3", "kil S3")).await;
        page.wait_for_text("challenges/third.md:17").await;
        drop_file(&page, "third.md", CHALLENGE).await;
        page.wait_until("document.querySelector('.lesson .drafts:not(:has(li))')").await;
        page.wait_for_text("S3 is down.").await;
        open_library(&page, "Teaching").await;
        page.click_element(".homework-form summary").await;
        page.click_element(".homework-form [value=third]").await;
        assert_eq!(page.count(".homework-form .copy-field").await, 0, "a link can't name this challenge");
        let (_, students) = save(&page, FOR_STUDENTS, folder.path()).await;
        let (name, teachers) = save(&page, FOR_TEACHER, folder.path()).await;
        assert!(name.contains("not for students"), "{name}");

        open(&page, &students).await;
        expect_no_dead_end(&page, "S3 is down.").await;
        for secret in ["SECRET", "\"notes\":"] {
            assert_eq!(find_in_lessons(&page, secret).await, [""; 0]);
        }
        page.run_command("kill S3").await;
        page.wait_for_text("1 of 1 solved").await;
        page.reload().await;
        page.wait_for_text("1 of 1 solved").await;
        page.click_element(".hand-in input").await;
        page.type_text("Ann Lee").await;
        expect_no_dead_end(&page, "this code for “Ann Lee”").await;
        let code: String =
            page.eval("return document.querySelector('.hand-in textarea').value", vec![]).await;

        open(&page, &teachers).await;
        assert!(find_in_lessons(&page, "SECRET").await.contains(&"lessons/challenge-third.json".into()));
        go_to(&page, &format!("verify={code}")).await;
        expect_no_dead_end(&page, "Ann Lee").await;
        page.wait_until("document.querySelector('.mark-list')?.innerText.includes('✓')").await;
    });
}

#[test]
fn a_file_opens_on_a_run_or_a_lecture_and_nothing_in_it_leads_nowhere() {
    journey("no dead ends", async |page: Page| {
        let folder = tempfile::tempdir().unwrap();
        wait_until_whole(&page).await;
        page.run_command("kill S4").await;
        page.click_button("Share").await;
        page.click_element("details:has(.save-buttons) summary").await;
        let (_, run) = save(&page, FOR_TEACHER, folder.path()).await;
        open(&page, &run).await;
        wait_for_crash(&page).await;
        look_for_dead_ends(&page).await;

        open_library(&page, "Teaching").await;
        page.click_button("Copy and edit").await;
        page.click_element(".playlist li textarea").await;
        page.type_text("SECRET").await;
        expect_no_dead_end(&page, "Save the lecture as a file").await;
        page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
        page.click_button("Save the lecture as a file").await;
        assert!(wait_for_download(&page).await.1.starts_with("#playlist="));
        let mut lectures = Vec::new();
        for (nth, has_notes) in [(1, false), (2, true)] {
            page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
            page.click_element(&format!(".playlist .save-buttons button:nth-child({nth})")).await;
            let (name, html) = wait_for_download(&page).await;
            lectures.push((write(&folder.path().join(name), &html), has_notes));
        }
        for (address, has_notes) in lectures {
            open(&page, &address).await;
            page.click_button("Keep").await;
            page.wait_until("document.querySelector('.playlist li textarea')").await;
            let note: String =
                page.eval("return document.querySelector('.playlist li textarea').value", vec![]).await;
            assert_eq!(note.contains("SECRET"), has_notes);
            assert_eq!(find_in_lessons(&page, "\"notes\":").await.is_empty(), !has_notes);
        }
    });
}

/// Walks through the menus and dialogs of a file.
async fn look_for_dead_ends(page: &Page) {
    page.click_button("Share").await;
    expect_no_dead_end(page, "Send a file instead.").await;
    page.press_key("Escape").await;
    page.run_palette_command("offline").await;
    expect_no_dead_end(page, "This page is one file").await;
    page.click_element(".side-by-side > :last-child summary").await;
    page.wait_for_text("The manual isn't in this file.").await;
    page.press_key("Escape").await;
    open_library(page, "Lessons").await;
    expect_no_dead_end(page, "Save everything").await;
    page.click_button("Teaching").await;
    page.click_element(".homework-form summary").await;
    page.click_element(".homework-form [value=elect-s3]").await;
    expect_no_dead_end(page, "opens on this homework").await;
    page.press_key("Escape").await;

    drop_file(page, "raft.jsonl", super::message_log::CLEAN).await;
    page.wait_for_text("this one file lacks their judge").await;
    go_to(page, "live").await;
    page.wait_for_text("There are no real servers").await;
    for (fragment, text) in [
        ("puzzle=4", "Puzzle"),
        ("case=3", "Do you vote for S1?"),
        ("figure-2", "Figure 2"),
        ("lesson=02-leader-election", "Nobody leads yet"),
    ] {
        go_to(page, fragment).await;
        expect_no_dead_end(page, text).await;
    }
    page.click_element(".lesson a[data-page]").await;
    page.wait_until("document.querySelector('.lesson-aside')").await;

    // On a site, the picture of a scenario has its link.
    go_to(page, "scenario=crash").await;
    page.wait_for_text("watch their timers run down").await;
    page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
    page.click_button("Share").await;
    page.click_element(".for-slides ~ :last-child").await;
    let (_, svg) = wait_for_download(page).await;
    assert!(!svg.contains("file:") && !svg.contains("#scenario="));
    page.press_key("Escape").await;
}

#[test]
fn once_the_menu_says_ready_everything_but_the_manual_works_offline() {
    journey_with_site("ready for offline use", async |page: Page, site| {
        wait_until_whole(&page).await;
        site.plan_mishap("message_log_bg.wasm", Mishap::KeepsFailing);
        page.run_palette_command("offline").await;
        page.wait_for_text("Not ready for use without a network").await;
        site.end_mishap();
        page.click_button("Try again").await;
        page.wait_for_text("Ready for use without a network").await;

        site.go_offline();
        for (language, title) in [("es", "Un candidato pide votos"), ("zh", "候选人请求投票")] {
            let step = "#lesson=02-leader-election&step=a-candidate-asks-for-votes";
            page.navigate(&format!("{}?lang={language}{step}", site.address)).await;
            page.wait_for_text(title).await;
        }
        open(&page, &format!("{}?lang=en#case=3", site.address)).await;
        page.wait_for_text("Do you vote for S1?").await;
        open(&page, &format!("{}?lang=en", site.address)).await;
        super::one_file::open_the_first_found_run(&page).await;
        assert!(save_from_menu(&page).await.contains("lessons/languages/zh/phrases.txt"));
        drop_file(&page, "raft.jsonl", super::message_log::CLEAN).await;
        page.wait_until("document.querySelector('.message-log')").await;

        page.navigate(&format!("{}lessons/manual/index.html", site.address)).await;
        page.wait_for_text("This page needs the network").await;
    });
}
