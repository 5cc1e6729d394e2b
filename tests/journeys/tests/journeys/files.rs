//! Bad files and links get a message and leave the open run alone. A very long script doesn't freeze the page.
//! Phones can choose our files, and keep their names.

use journeys::{Page, journey};
use serde_json::{Value, json};

/// Drops a file with a repeated text on the page.
const DROP_FILE: &str = "const [name, text, times] = arguments;
    const data = new DataTransfer();
    data.items.add(new File([new Blob(Array(times).fill(text))], name));
    window.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))";

/// Drops a file with these bytes on the page.
const DROP_BYTES: &str = "const [name, bytes] = arguments;
    const data = new DataTransfer();
    data.items.add(new File([Uint8Array.from(bytes)], name));
    window.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))";

/// Goes to another fragment, as by a link within the page.
const SET_FRAGMENT: &str = "location.hash = arguments[0]";

/// Renames the open run and closes the dialog.
const RENAME: &str = "const field = document.querySelector('#run-name');
    field.value = 'Mine';
    field.dispatchEvent(new Event('change', { bubbles: true }));
    document.querySelector('dialog[open]').close()";

/// Returns the text of the notice.
const NOTICE: &str = "return document.querySelector('.notice')?.innerText ?? ''";

/// The first bytes of a PNG file, as a string.
const PNG_HEADER: &str = "\u{89}PNG\r\n\u{1a}\n\0\0\0\rIHDR\0\0\0\u{1}";

async fn expect_notice(page: &Page, words: &str) {
    page.wait_for(words, async |page| {
        let text: String = page.eval(NOTICE, vec![]).await;
        text.contains(words).then_some(())
    })
    .await;
    page.wait_for("the run that was open", async |page| page.run_name().await.contains("Mine").then_some(()))
        .await;
    assert!(page.console_text().await.contains("SET x 1"), "{words}: what was said stands there");
    page.click_button("Dismiss").await;
}

async fn drop_file(page: &Page, name: &str, text: &str, times: usize) {
    let _: Value = page.eval(DROP_FILE, vec![json!(name), json!(text), json!(times)]).await;
}

#[test]
fn invalid_files_get_a_notice_and_the_run_stays_open() {
    journey("what is no run", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.run_command("SET x 1").await;
        page.open_runs().await;
        page.wait_for("its name", async |page| (page.count("#run-name").await == 1).then_some(())).await;
        let _: Value = page.eval(RENAME, vec![]).await;

        drop_file(&page, "picture.png", PNG_HEADER, 1).await;
        expect_notice(&page, "picture.png cannot be opened: line 3 of picture.png is not UTF-8 text").await;
        let _: Value = page.eval(DROP_BYTES, vec![json!("ansi.raft"), json!(b"heal\r\nSET x caf\xe9")]).await;
        expect_notice(&page, "line 2 of ansi.raft is not UTF-8 text; choose another file").await;
        let log = b"{\"event\":\"start\",\"server\":\"\xe9\"}";
        let _: Value = page.eval(DROP_BYTES, vec![json!("ansi.jsonl"), json!(log.as_slice())]).await;
        expect_notice(&page, "line 1 of ansi.jsonl is not UTF-8 text").await;
        let wide: Vec<u8> = "\u{feff}Dear Sir,".encode_utf16().flat_map(u16::to_be_bytes).collect();
        let _: Value = page.eval(DROP_BYTES, vec![json!("wide.raft"), json!(wide)]).await;
        expect_notice(&page, "wide.raft cannot be opened: it is neither a recording nor a script").await;
        drop_file(&page, "letter.raft", "Dear Sir,\n", 1).await;
        expect_notice(&page, "letter.raft cannot be opened: it is neither a recording nor a script").await;
        let run = "# A run of Raftarium, left at 7 us, speed 2, 2 statements\ncluster 5\nseed 1\n";
        drop_file(&page, "cut.raft", run, 1).await;
        expect_notice(&page, "cut.raft cannot be opened: it is cut short").await;
        drop_file(&page, "later.raft", &format!("{run}at 5us/1 teleport S1\nat 7us\n"), 1).await;
        expect_notice(
            &page,
            "later.raft cannot be opened: it was saved by a newer version, or altered since",
        )
        .await;
        drop_file(&page, "large.raft", &"# ten bytes\n".repeat(1000), 2_000).await;
        expect_notice(&page, "large.raft cannot be opened: it is larger than 16 MB").await;

        for (fragment, words) in [
            ("#run=", "This link is cut short"),
            (
                "#run=AVd42jM0NQABhdJiBa7knNLiktQiBVOu4tTUFAVDrsQSBSMDEwMTk9JifUOF4tQShZz84mJbU1UUGSOF",
                "cut short",
            ),
            ("#run=%3Cb%3E", "This link is cut short"),
            ("#run=DwAA", "This link is from a newer version"),
        ] {
            let _: Value = page.eval(SET_FRAGMENT, vec![json!(fragment)]).await;
            expect_notice(&page, words).await;
        }
    });
}

/// Returns the number of lines that ran, and of all lines.
const SCRIPT_PROGRESS: &str =
    "const said = document.querySelector('.place b')?.innerText.replaceAll(',', '').match(/\\d+/g) ?? [0, 1];
    return said.map(Number)";

/// Returns whether the script was stopped.
const IS_STOPPED: &str = "return [...document.querySelectorAll('.stepping button')].some(one => one.textContent === 'Run the rest')";

#[test]
fn the_page_stays_responsive_while_opening_a_huge_script() {
    journey("a long script", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        let asks = "SET a 1\nrun 1ms\nSET b 2\nrun 1ms\n";
        drop_file(&page, "long.raft", asks, 50_000).await;
        let progress = async |page: &Page| -> [u32; 2] { page.eval(SCRIPT_PROGRESS, vec![]).await };
        page.click_button("Run them all").await;
        page.wait_for("that it has begun", async |page| (progress(&page).await[0] > 0).then_some(())).await;
        page.click_button("Stop").await;
        let [executed, all] = progress(&page).await;
        assert!(executed < all && all == 200_000, "{executed} of {all}");
        page.wait_for("that it has stopped", async |page| {
            page.eval::<bool>(IS_STOPPED, vec![]).await.then_some(())
        })
        .await;
        page.click_button("Run the rest").await;
        let has_advanced = async |page: Page| (progress(&page).await[0] > executed).then_some(());
        page.wait_for("that it goes on", has_advanced).await;
        page.click_button("Close the script").await;
        page.run_command("SET x 1").await;
        assert!(page.console_text().await.contains("SET x 1"), "the page answers");
    });
}

/// Keeps the next download from starting, and notes its name and type.
const NOTE_DOWNLOAD: &str = "const create = URL.createObjectURL;
    let type;
    URL.createObjectURL = blob => (type = blob.type, create(blob));
    HTMLAnchorElement.prototype.click = function () { document.body.dataset.saved = `${this.download} ${type}`; }";

#[test]
fn any_file_can_be_chosen_and_a_download_states_its_type() {
    journey("files on a phone", async |page: Page| {
        page.wait_until("document.querySelector('[data-whole] .open-menu')").await;
        page.eval::<()>(NOTE_DOWNLOAD, vec![]).await;
        page.open_runs().await;
        page.wait_until("document.querySelector('#import:not([accept])')").await;
        page.eval::<()>("document.querySelector('#import ~ button').click()", vec![]).await;
        page.wait_until("document.body.dataset.saved?.endsWith('.raft application/octet-stream')").await;
    });
}
