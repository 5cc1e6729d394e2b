//! A cluster elects a leader, answers, survives a crash and a split, grows and shrinks.

use journeys::{Entry, Page, Server, journey};

#[test]
fn a_cluster_survives_faults_and_membership_changes() {
    journey("a cluster lives", async |page: Page| {
        let first = page.wait_for("a leader", async |page| page.leader().await).await;
        page.switch_to_real_time().await;
        a_value_is_written_and_read_back(&page).await;
        let second = a_new_leader_is_elected_after_a_crash(&page, &first).await;
        only_the_majority_commits(&page, &second).await;
        logs_converge_after_healing(&page).await;
        a_sixth_server_catches_up_and_leaves(&page).await;
        assert_eq!(page.verdict().await, "safe");
    });
}

async fn a_value_is_written_and_read_back(page: &Page) {
    page.run_command_expecting("SET x 1", "OK").await;
    page.run_command_expecting("GET x", "\n1\n").await;
}

async fn a_new_leader_is_elected_after_a_crash(page: &Page, old: &Server) -> Server {
    page.select(&old.id).await;
    page.click_button("Crash").await;
    page.wait_for(&format!("{} crashed", old.id), async |page| {
        let servers = page.servers().await;
        servers.iter().any(|server| server.id == old.id && server.state == "crashed").then_some(())
    })
    .await;
    page.run_command("run until leader").await;
    let new = page.wait_for("another leader", async |page| page.leader().await).await;
    assert!(new.id != old.id && new.term > old.term, "{new:?} after {old:?}");
    page.run_command(&format!("start {}", old.id)).await;
    new
}

/// The leader is left with one other server; the three others elect a leader of their own.
async fn only_the_majority_commits(page: &Page, old: &Server) {
    let others = page.servers().await.into_iter().map(|server| server.id).filter(|id| *id != old.id);
    let others: Vec<String> = others.collect();
    let (few, many) = (format!("{} {}", old.id, others[0]), others[1..].join(" "));
    page.run_command(&format!("partition {few} | {many}")).await;
    page.run_command(&format!("c1: SET lonely 1 @{}", old.id)).await;
    page.run_command("run 2s").await;
    let new = page
        .wait_for("a leader of the majority", async |page| {
            page.leader().await.filter(|new| many.contains(&new.id))
        })
        .await;
    page.run_command_expecting(&format!("c2: SET together 2 @{}", new.id), "OK").await;

    let lonely = entry(page, &old.id, "lonely").await.expect("the old leader keeps its entry");
    assert!(!lonely.is_committed(), "a minority committed {lonely:?}");
    let together = entry(page, &new.id, "together").await.expect("the new leader has its entry");
    assert!(together.is_committed(), "the majority answered OK before committing {together:?}");
}

async fn logs_converge_after_healing(page: &Page) {
    page.run_command("heal").await;
    page.run_command("run 1s").await;
    page.wait_for("all logs equal and committed", async |page| all_logs_are_equal(&page).await.then_some(()))
        .await;
    assert_eq!(entry(page, "S1", "lonely").await, None);
}

async fn a_sixth_server_catches_up_and_leaves(page: &Page) {
    page.run_command("add S6").await;
    page.run_command("run 2s").await;
    page.wait_for("S6 with the log of all others", async |page| {
        (page.servers().await.len() == 6 && all_logs_are_equal(&page).await).then_some(())
    })
    .await;
    page.run_command("remove S6").await;
    page.run_command("run 1s").await;
    page.wait_for("S6 outside the cluster", async |page| {
        (page.count("[data-server=S6][data-member=false]").await == 1).then_some(())
    })
    .await;
}

async fn all_logs_are_equal(page: &Page) -> bool {
    let mut logs = Vec::new();
    for server in page.servers().await {
        logs.push(page.log_of(&server.id).await);
    }
    let terms = |log: &[Entry]| log.iter().map(|entry| (entry.index, entry.term)).collect::<Vec<_>>();
    let first = terms(&logs[0]);
    !first.is_empty() && logs.iter().all(|log| terms(log) == first && log.iter().all(Entry::is_committed))
}

async fn entry(page: &Page, server: &str, key: &str) -> Option<Entry> {
    let log = page.log_of(server).await;
    log.into_iter().find(|entry| entry.text.contains(key))
}

/// Returns the number of frames watched, and in how many of them the dots, the ring's elements and the clock changed.
/// The script watches at least 40 frames, and continues until each of the three has changed.
///
/// On a busy machine Yew interrupts a slow render, and the page then skips frames on purpose. So the script stops the
/// clock by which Yew times a render, and gives each frame 16 ms.
const COUNT_CHANGES: &str =
    "const done = arguments[0], counts = [0, 0, 0], find = name => document.querySelector(name);
    const requestFrame = requestAnimationFrame, date = Date.now();
    let realTime, frameTime;
    Date.now = () => date;
    window.requestAnimationFrame = callback => requestFrame(time => {
        if (time !== realTime) [realTime, frameTime] = [time, (frameTime ?? time) + 16];
        callback(frameTime);
    });
    const read = () => [
        find('canvas.crowd').toDataURL(),
        find('[data-flights]').dataset.flights + find('.hits').innerHTML,
        find('.reels').innerHTML,
    ];
    let before = read(), frames = 0;
    requestAnimationFrame(function count() {
        const now = read();
        now.forEach((value, nth) => { counts[nth] += value !== before[nth] });
        before = now;
        if (++frames < 40 || counts.includes(0)) requestAnimationFrame(count); else done([frames, ...counts]);
    })";

#[test]
fn in_real_time_dots_move_in_every_frame_and_the_rest_less_often() {
    journey("real time", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.run_command("load c1 rate=50/s").await;
        page.run_command("run 2s").await;
        page.switch_to_real_time().await;
        page.wait_for("the dots", async |page| (page.count("canvas.crowd").await == 1).then_some(())).await;
        let [frames, dots, others @ ..]: [u32; 4] = page.eval_async(COUNT_CHANGES, vec![]).await;
        assert!(8 * dots >= 7 * frames, "the dots moved in {dots} of {frames} frames");
        assert!(others.iter().all(|count| 8 * count < 5 * frames), "ring and clock: {others:?} of {frames}");
    });
}
