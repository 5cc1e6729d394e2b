//! A lecturer corrects a demo, carries a playlist to another browser, and makes an animation and a handout of a story.

use journeys::{Page, journey};
use serde_json::{Value, json};

/// Keeps the next download in `window.saved` in place of a file, and counts the dialogs for printing.
const CATCH_OUTPUT: &str = "window.saved = null; window.printed = 0;
    URL.createObjectURL = blob => (window.saved = blob, 'blob:caught');
    HTMLAnchorElement.prototype.click = () => {};
    window.print = () => window.printed++";
const CAPTION: &str = "<i>x</i> & y";

async fn open_demo(page: &Page) {
    page.wait_for("a leader", async |page| page.leader().await).await;
    let script = format!("cluster 5\nrun 400ms\nnote \"A leader\"\nSET x 1\nrun 200ms\nnote \"{CAPTION}\"");
    page.eval::<()>("location.hash = '#script=' + encodeURIComponent(arguments[0])", vec![script.into()])
        .await;
    page.wait_until("location.hash.startsWith('#script') && !document.querySelector('[data-playing=false]')")
        .await;
    page.press_key("PageDown").await;
    page.wait_for_text("A leader").await;
}

async fn list_lines(page: &Page) -> Vec<String> {
    let script = "return [...document.querySelectorAll('.demo-lines li:has(small)')]
        .map(li => li.querySelector('.line span')?.textContent + (li.matches('.is-marked') ? '!' : ''))";
    page.eval(script, vec![]).await
}

#[test]
fn an_inserted_action_keeps_the_rest_of_a_demo_and_can_be_undone() {
    journey("correcting a demo", async |page: Page| {
        open_demo(&page).await;
        page.open_stops().await;
        let before = list_lines(&page).await;
        page.click_button("Insert a line after “A leader”").await;
        page.wait_until("document.activeElement.matches('.demo-lines input')").await;
        page.type_text("kill S5").await;
        page.press_key("Enter").await;
        page.wait_for_text("At this caption, the servers now have other entries than before.").await;
        assert_eq!(list_lines(&page).await, ["A leader", "kill S5", &before[1], &format!("{CAPTION}!")]);
        page.click_button("Undo").await;
        page.wait_until("!document.querySelector('.demo-lines .is-marked')").await;
        assert_eq!(list_lines(&page).await, before);
        page.click_button("Redo").await;
        page.wait_until("document.querySelector('.demo-lines .is-marked')").await;
        assert_eq!(list_lines(&page).await[1], "kill S5");

        page.click_button("Edit “A leader”").await;
        page.wait_until("document.activeElement.matches('.demo-lines input')").await;
        assert_eq!(
            page.count(".demo-lines .draft.is-caption").await,
            1,
            "the later captions keep their numbers"
        );
    });
}

#[test]
fn a_playlist_arrives_in_another_browser_and_overwrites_nothing() {
    journey("carrying a playlist", async |page: Page| {
        open_demo(&page).await;
        page.click_button("Keep").await;
        page.wait_for_text("is now among your runs").await;
        page.open_runs().await;
        page.wait_until("document.querySelector('.playlist .row button')").await;
        page.tap("document.querySelector('.playlist .row button')").await;
        page.eval::<()>(CATCH_OUTPUT, vec![]).await;
        page.click_button("Save the lecture as a file").await;
        let link: String = page.eval_async("window.saved.text().then(arguments[0])", vec![]).await;

        // The other browser has a different run of the same name.
        let replace =
            "const key = Object.keys(localStorage).find(key => localStorage[key].includes('A leader'));
            localStorage.clear(); localStorage[key] = 'cluster 3\\nat 1s\\n'; return key";
        page.navigate("404.html").await;
        let key: String = page.eval(replace, vec![]).await;
        page.navigate(link.trim()).await;
        page.wait_for_text("You have opened a lecture with 1 item").await;
        page.click_button("Keep and present").await;
        page.wait_until(
            "document.querySelector('[data-mode=present]') && !document.querySelector('dialog[open]')",
        )
        .await;
        page.wait_for_text("A leader").await;
        let stored: Vec<String> = page
            .eval(
                "return [arguments[0], arguments[0] + ' 2'].map(key => localStorage[key])",
                vec![key.into()],
            )
            .await;
        assert!(stored[0].starts_with("cluster 3") && stored[1].contains(CAPTION), "{stored:?}");
    });
}

#[test]
fn no_picture_is_saved_from_a_canvas_that_returns_other_pixels() {
    const BLANK_PIXELS: &str = "CanvasRenderingContext2D.prototype.getImageData = (x, y, width, height) => new ImageData(width, height)";
    journey("a scrambled canvas", async |page: Page| {
        open_demo(&page).await;
        page.click_button("Share").await;
        page.eval::<()>(BLANK_PIXELS, vec![]).await;
        page.click_button("PNG").await;
        page.wait_for_text("scrambles its pixels").await;
        page.click_button("Save an animated GIF").await;
        page.wait_for_text("No GIF was made").await;
    });
}

#[test]
fn a_story_becomes_a_gif_that_the_browser_decodes_and_a_handout() {
    journey("an animation and a handout", async |page: Page| {
        open_demo(&page).await;
        page.click_button("Share").await;
        page.eval::<()>(CATCH_OUTPUT, vec![]).await;
        let place = "return document.querySelector('.guide-text').textContent + document.querySelector('.time').textContent";
        let before: String = page.eval(place, vec![]).await;
        page.click_button("Save an animated GIF").await;
        page.click_button("Cancel").await;
        page.wait_for_text("No file was made.").await;
        assert_eq!(page.count(".studio").await, 0);

        page.click_button("Save an animated GIF").await;
        page.wait_for_text("The GIF is among your downloads.").await;
        let script = concat!(include_str!("demos/decode.js"), "describeGif(window.saved).then(arguments[0])");
        let gif: Value = page.eval_async(script, vec![]).await;
        assert_eq!(
            [&gif["type"], &gif["size"], &gif["repeats"]],
            [&json!("image/gif"), &json!([1280, 720]), &json!(true)]
        );
        let frames = gif["frames"].as_array().expect("the GIF has frames");
        let (rests, moving): (Vec<_>, Vec<_>) = frames.iter().partition(|frame| frame["millis"] != 100);
        assert!(
            rests.len() >= 2 && rests.iter().all(|frame| frame["millis"].as_u64() >= Some(2_000)),
            "{rests:?}"
        );
        assert!(
            moving.iter().filter(|frame| frame["changed"].as_u64() > Some(200)).count() >= 10,
            "{moving:?}"
        );
        assert!(
            frames.iter().all(|frame| frame["leader"].as_u64() > Some(2_000)),
            "the leader's disc is missing: {frames:?}"
        );

        page.click_button("Print a handout").await;
        page.wait_until("window.printed == 1").await;
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;
        let printed: String = page.eval("return document.body.innerText", vec![]).await;
        assert!(!printed.contains("Share"), "{printed}");
        let captions: Vec<String> = page
            .eval("return [...document.querySelectorAll('.handout img')].map(it => it.alt)", vec![])
            .await;
        assert_eq!(captions[..2], ["1. A leader".to_string(), format!("2. {CAPTION}")]);
        let pictures: usize = page
            .eval(
                "return [...document.querySelectorAll('.handout img')].filter(it => it.width > 300).length",
                vec![],
            )
            .await;
        assert_eq!(pictures, rests.len());
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await;
        assert_eq!(page.eval::<String>(place, vec![]).await, before);
    });
}
