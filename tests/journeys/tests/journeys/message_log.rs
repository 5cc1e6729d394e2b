//! The message log of another Raft, dropped on the page.

use journeys::{Page, journey};
use serde_json::json;

const DROP_FILE: &str = "const [name, text, times] = arguments;
    const data = new DataTransfer();
    data.items.add(new File([new Blob(Array(times).fill(text))], name));
    window.dispatchEvent(new DragEvent('drop', { dataTransfer: data, bubbles: true, cancelable: true }))";

/// Counts the fetched files that only message logs need.
const COUNT_JUDGE_FILES: &str = "return performance.getEntriesByType('resource').filter(entry => /message[-_]log[^/]*$/.test(entry.name)).length";

/// A leader with one entry, which the server `<b>` confirms.
pub(super) const CLEAN: &str = r#"=== RUN TestSomething
{"at":0,"event":"run","format":1}
{"at":1,"event":"start","server":"a"}
{"at":2,"event":"start","server":"<b>"}
{"at":3,"event":"start","server":"c"}
{"at":4,"event":"send","id":1,"from":"a","to":"<b>","rpc":"RequestVote","body":{"Term":1,"LastLogIndex":-1,"LastLogTerm":0}}
{"at":5,"event":"receive","id":1}
{"at":6,"event":"reply","id":1,"body":{"Term":1,"VoteGranted":true}}
{"at":7,"event":"return","id":1}
{"at":8,"event":"send","id":2,"from":"a","to":"<b>","rpc":"AppendEntries","body":{"Term":1,"PrevLogIndex":-1,"PrevLogTerm":0,"Entries":[{"Term":1}],"LeaderCommit":-1}}
{"at":9,"event":"receive","id":2}
{"at":10,"event":"reply","id":2,"body":{"Term":1,"Success":true}}
"#;
const FAULT: &str = r#"{"at":11,"event":"send","id":3,"from":"<b>","to":"c","rpc":"RequestVote","body":{"Term":2,"LastLogIndex":-1,"LastLogTerm":0}}"#;
const STALL: &str = r#"{"at":11,"event":"send","id":3,"from":"a","to":"c","rpc":"AppendEntries","body":{"Term":1,"PrevLogIndex":-1,"PrevLogTerm":0,"Entries":[],"LeaderCommit":-1}}
{"at":12,"event":"receive","id":3}
{"at":9000000,"event":"end","outcome":"failed"}"#;

async fn drop_file(page: &Page, name: &str, text: &str, times: usize) {
    page.eval::<()>(DROP_FILE, vec![json!(name), json!(text), json!(times)]).await;
}

async fn wait_for_line(page: &Page, line: usize) {
    let selector = format!(".message-log[open][data-line='{line}']");
    page.wait_for(&selector, async |page| (page.count(&selector).await == 1).then_some(())).await;
}

#[test]
fn a_dropped_log_opens_just_before_its_fault() {
    journey("a message log", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_for("the rest", async |page| (page.count("[data-whole]").await == 1).then_some(())).await;
        assert_eq!(page.eval::<usize>(COUNT_JUDGE_FILES, vec![]).await, 0);
        drop_file(&page, "output.txt", &format!("{CLEAN}{FAULT}"), 1).await;
        wait_for_line(&page, 12).await;
        assert_eq!(page.eval::<usize>(COUNT_JUDGE_FILES, vec![]).await, 3);
        page.wait_for_text(
            "Server <b> confirmed entry 0 of term 1, but now says that its log ends at index -1",
        )
        .await;
        let column = "return [...document.querySelectorAll('.log-table tr > :nth-child(2)')].map(cell => cell.textContent)";
        assert_eq!(page.eval::<Vec<String>>(column, vec![]).await, ["0", "t1", "t1", "?"]);
        assert_eq!(page.count(".log-ring .unknown[data-log-server=c]").await, 1);
        assert_eq!(page.count(".log-why a[href$='#lesson=08-repairing-logs']").await, 1);
        page.click_button("Show the fault").await;
        wait_for_line(&page, 13).await;
        assert_eq!(page.count("[data-log-server='<b>'] .blamed").await, 1);
        assert_eq!(page.count("tbody tr:nth-child(2) td:nth-child(2) .entry.disputed:not(.is-dim)").await, 1);
        page.eval::<()>("document.querySelector('.log-transport [aria-pressed]').click()", vec![]).await;
        assert_eq!(page.count(".log-history [data-fate=arrived]").await, 3);
        assert_eq!(page.count(".log-history .violated, .log-history [data-of='<b>']").await, 2);
        page.press_key("ArrowLeft").await;
        wait_for_line(&page, 12).await;

        drop_file(&page, "stalled.jsonl", &format!("{CLEAN}{STALL}"), 1).await;
        wait_for_line(&page, 14).await;
        page.wait_for_text("Hint: c receives AppendEntries from a, and answers nothing").await;
        assert_eq!(page.count(".log-why a[href$='#lesson=04-heartbeats']").await, 1);

        drop_file(&page, "clean.jsonl", CLEAN, 1).await;
        page.wait_for_text("No leader announced a commit.").await;
        assert_eq!(page.count(".message-log").await, 1);
        page.eval::<()>("document.querySelector('.message-log .leave').click()", vec![]).await;
        page.wait_for("the simulator", async |page| (page.count(".message-log").await == 0).then_some(()))
            .await;

        drop_file(&page, "large.jsonl", CLEAN, 96_000).await;
        page.wait_for_text("it has more than 64 MiB, the limit of the page").await;

        // An open log doesn't hide why the next file can't be opened.
        drop_file(&page, "clean.jsonl", CLEAN, 1).await;
        wait_for_line(&page, 12).await;
        drop_file(&page, "output.txt", "Test (3A): initial election ...\n", 1).await;
        page.wait_for_text("To make a lab's tests write one").await;
        assert_eq!(page.count(".message-log[open]").await, 0);
    });
}
