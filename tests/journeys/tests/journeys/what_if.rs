//! Situations that learners ask about, each set up with presses alone. The presses are counted.

use std::sync::atomic::{AtomicUsize, Ordering};

use journeys::{Page, journey};

/// A visitor who uses the page only by pressing things, and counts the presses.
struct Visitor {
    page: Page,
    presses: AtomicUsize,
}

impl Visitor {
    /// Waits until the leader's first entry is committed on S5. The leader is S1, because the first run is always the
    /// same.
    async fn arrive(page: Page) -> Visitor {
        let is_ready = async |page: Page| page.log_of("S5").await.first()?.is_committed().then_some(());
        page.wait_for("the first entry", is_ready).await;
        assert_eq!(page.leader().await.unwrap().id, "S1");
        Visitor { page, presses: AtomicUsize::new(0) }
    }

    /// Presses buttons by their names, and servers by their ids.
    async fn press(&self, names: &[&str]) {
        for name in names {
            self.presses.fetch_add(1, Ordering::Relaxed);
            let is_server = name.len() == 2 && name.starts_with('S');
            let id = serde_json::json!(name);
            match is_server && self.page.count(".tool").await == 0 {
                true => self.page.select(name).await,
                false => self.click(&format!("{FIND_BUTTON}({id})")).await,
            }
        }
    }

    /// Presses a message of this kind, as soon as it has left its sender. Hold the time before the message is sent, or
    /// it may have arrived by now.
    async fn press_message(&self, kind: &str, from: &str, to: &str) {
        self.presses.fetch_add(1, Ordering::Relaxed);
        let message = format!(
            "document.querySelector('.message[data-kind={kind}][data-from={from}][data-to={to}] .form')"
        );
        self.page.hold_time_when(&format!("{IS_UNCOVERED}({message})")).await;
        self.click(&message).await;
        self.page.release_time().await;
        self.page
            .wait_for("its menu", async |page| (page.count(".press-menu").await == 1).then_some(()))
            .await;
    }

    async fn click(&self, element: &str) {
        let at = self
            .page
            .centre_of(&format!(
                "(it => (it?.closest('.tool') && it.scrollIntoView({{ block: 'nearest' }}), it))({element})"
            ))
            .await;
        self.page.send_mouse_event("mousePressed", at).await;
        self.page.send_mouse_event("mouseReleased", at).await;
    }

    /// Waits until a server has this role in this term.
    async fn see(&self, id: &str, role: &str, term: u64) {
        let has_it = async |page: Page| {
            page.servers().await.into_iter().find(|it| (&*it.id, &*it.role, it.term) == (id, role, term))
        };
        self.page.wait_for(&format!("{id} as {role} in term {term}"), has_it).await;
    }

    async fn see_entries(&self, id: &str, count: usize) {
        let has_them = async |page: Page| (page.log_of(id).await.len() == count).then_some(());
        self.page.wait_for(&format!("{count} entries on {id}"), has_them).await;
    }

    /// Returns the number of presses so far.
    fn count(&self) -> usize {
        self.presses.load(Ordering::Relaxed)
    }
}

/// A JavaScript function that finds a visible button by its name. It looks in open tools and menus first.
const FIND_BUTTON: &str = "(name => [...document.querySelectorAll('.tool button, .press-menu button'),
    ...document.querySelectorAll('button')].find(e => e.checkVisibility({ visibilityProperty: true }) && !e.disabled
        && [e.ariaLabel, e.innerText.trim(), e.querySelector('b')?.innerText.trim()].includes(name)))";

/// A JavaScript function that tells whether a press on this part of a message would hit that message.
const IS_UNCOVERED: &str = "(e => { if (!e) return false; const b = e.getBoundingClientRect();
    return document.elementFromPoint(b.x + b.width / 2, b.y + b.height / 2)?.closest('.message') === e.closest('.message') })";

#[test]
fn two_candidates_at_once_take_five_presses() {
    journey("two candidates", async |page: Page| {
        let visitor = Visitor::arrive(page).await;
        visitor.press(&["Pause", "S2", "Time out", "S3", "Time out"]).await;
        visitor.see("S2", "candidate", 2).await;
        visitor.see("S3", "candidate", 2).await;
        visitor.page.wait_for_text("Press Play").await;
        assert_eq!(visitor.count(), 5);
    });
}

#[test]
fn a_leader_that_crashes_after_reaching_one_follower_takes_seven_presses() {
    journey("one follower", async |page: Page| {
        let visitor = Visitor::arrive(page).await;
        visitor.press(&["Network and size", "S1", "S4", "Split off", "Write x = 1"]).await;
        visitor.see_entries("S4", 2).await;
        visitor.press(&["S1", "Crash"]).await;
        let has_crashed = async |page: Page| (page.servers().await[0].state == "crashed").then_some(());
        visitor.page.wait_for("the crash of S1", has_crashed).await;
        for other in ["S2", "S3", "S5"] {
            assert!(
                visitor.page.log_of(other).await.iter().all(|entry| (entry.index, entry.term) != (2, 1)),
                "{other}"
            );
        }
        assert_eq!(visitor.count(), 7);
    });
}

#[test]
fn a_late_vote_request_takes_nine_presses() {
    journey("a late vote request", async |page: Page| {
        let visitor = Visitor::arrive(page).await;
        visitor.page.hold_time().await;
        visitor.press(&["S2", "Time out"]).await;
        visitor.press_message("RequestVote", "S2", "S4").await;
        visitor.press(&["Hold", "Play"]).await;
        visitor.see("S2", "leader", 2).await;
        visitor.see_entries("S3", 2).await;
        visitor.press(&["S3", "Time out"]).await;
        visitor.see("S4", "follower", 3).await;
        visitor.page.hold_time().await;
        visitor.press(&["1 message is held", "Undo: 1 message is held"]).await;
        let refusal = ".message[data-kind=RequestVoteReply][data-from=S4][data-to=S2]";
        visitor.page.hold_time_when(&format!("document.querySelector('{refusal}')")).await;
        visitor.see("S4", "follower", 3).await;
        assert_eq!(visitor.count(), 9);
    });
}

#[test]
fn a_lost_reply_takes_four_presses() {
    journey("a lost reply", async |page: Page| {
        let visitor = Visitor::arrive(page).await;
        visitor.page.hold_time().await;
        visitor.press(&["Write x = 1"]).await;
        visitor.page.hold_time_when("document.querySelector(`[data-entry='S3:2']`)").await;
        visitor.press_message("AppendEntriesReply", "S3", "S1").await;
        visitor.press(&["Drop"]).await;
        visitor.page.wait_for_text("drop m").await;
        visitor.press(&["Play"]).await;
        visitor.page.wait_for_text("Saved.").await;
        assert_eq!(visitor.count(), 4);
    });
}

#[test]
fn a_leader_that_can_send_but_not_hear_takes_four_presses() {
    journey("a deaf leader", async |page: Page| {
        let visitor = Visitor::arrive(page).await;
        visitor.press(&["S1", "More", "Can't hear", "Write x = 1"]).await;
        visitor.see_entries("S5", 2).await;
        visitor.page.wait_for_text("Nothing can be saved now").await;
        visitor.see("S1", "leader", 1).await;
        assert_eq!(visitor.count(), 4);
    });
}

#[test]
fn on_a_phone_the_network_the_size_and_the_logs_are_a_few_presses_away() {
    journey("network and size", async |page: Page| {
        page.set_viewport(390, 844).await;
        let visitor = Visitor::arrive(page).await;
        visitor.press(&["Menu", "Network and size", "S2", "S4", "Split off"]).await;
        visitor.page.wait_for_text("S2 and S4 are cut off").await;
        visitor.press(&["Menu", "Network and size", "30 %"]).await;
        visitor.click("document.querySelector('.conditions > .btn')").await;
        visitor.press(&["Undo: 30 % of messages get lost"]).await;
        visitor
            .page
            .wait_for("no fault", async |page| (page.count(".conditions").await == 0).then_some(()))
            .await;
        visitor.press(&["3"]).await;
        visitor
            .page
            .wait_for("three servers", async |page| (page.servers().await.len() == 3).then_some(()))
            .await;

        visitor.see_entries("S3", 1).await;
        visitor.press(&["Menu", "Network and size", "Edit the logs"]).await;
        visitor.page.wait_for_text("These logs can happen").await;
        visitor
            .press(&["t3", "S2, entry 2: none", "S3, entry 3: none", "t1", "t3 S3, entry 2: term 3"])
            .await;
        visitor.page.wait_for_text("These logs can't happen").await;
        visitor.press(&["Erase", "t3 S3, entry 3: term 3", "Start from these logs"]).await;
        visitor.see("S1", "follower", 3).await;
        let terms: Vec<u64> = visitor.page.log_of("S2").await.iter().map(|entry| entry.term).collect();
        assert_eq!((terms, visitor.page.count(".app.paused").await), (vec![1, 3], 1));
    });
}

#[test]
fn the_second_half_of_a_double_press_never_reaches_the_menu() {
    journey("a double press", async |page: Page| {
        let visitor = Visitor::arrive(page).await;
        visitor.press(&["S3"]).await;
        let [x, y] = visitor.page.centre_of(&format!("{FIND_BUTTON}('Remove')")).await;
        for what in ["mousePressed", "mouseReleased"] {
            let second =
                serde_json::json!({ "type": what, "x": x, "y": y, "button": "left", "clickCount": 2 });
            visitor.page.devtools("Input.dispatchMouseEvent", second).await;
        }
        visitor.page.wait_for_text("kill S3").await;
        assert!(!visitor.page.text().await.contains("remove S3"));
    });
}
