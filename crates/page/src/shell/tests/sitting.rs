//! What the headline, the line under it and *Why?* say to a visitor who stays for long.

use super::*;
use crate::facts::lost_entries;
use crate::features::guide::alarm::{self, Alarm};
use crate::features::guide::second_line::ShownLine;
use crate::features::guide::short_answer::ShortAnswer;
use crate::features::guide::{advise, shows_headline, write_headline};
use crate::model::action::OpenAction;
use crate::story::Action as Button;
use crate::story::data::{Data, Sight};
use crate::story::second_line::Topic;

const STALE_READ: &str = "set reads=local; isolate S1; run 1s; SET a 1 @S3; run 200ms; GET a @S1; run 100ms";
const TWO_LEADERS: &str = "break majority-commits; set timers=off; partition S1 S2 | S3 S4 S5; \
    timeout S3; run 100ms; SET x Ann @S1; run 100ms; SET x Bob @S3; run 200ms";

/// A paused page whose five servers have elected S1.
struct Page {
    model: Model,
    shown: ShownLine,
    /// The lines under the headline so far. A line that stays is listed once.
    lines: Vec<String>,
}

impl Page {
    fn new() -> Page {
        let mut page = Page { model: new_model(), shown: ShownLine::default(), lines: Vec::new() };
        page.enter("pause; timeout S1; run 500ms");
        page
    }

    fn look(&mut self) {
        let card = advise(&self.model.run_page()).and_then(|(_, card)| card);
        self.shown.update(&self.model.run_page(), &alarm::narrate(&self.model.run_page()), card.as_ref());
        if self.lines.last() != Some(&self.shown.line.text) {
            self.lines.push(self.shown.line.text.clone());
        }
    }

    fn send(&mut self, msg: impl Into<Msg>) {
        update(&mut self.model, msg);
        self.look();
    }

    fn enter(&mut self, lines: &str) {
        for line in lines.split("; ") {
            assert!(run_command_line(&mut self.model, line), "{line}");
            self.send(Msg::Frame(0.0));
        }
    }

    fn headline(&self) -> String {
        match shows_headline(&self.model.run_page()) {
            true => write_headline(&self.model.run_page(), &alarm::narrate(&self.model.run_page())),
            false => self.model.run().timeline.throttled_frame().told.text.clone(),
        }
    }

    /// Returns the headline and the line under it.
    fn read(&self) -> String {
        format!("{} / {}", self.headline(), self.shown.line.text)
    }
}

#[test]
fn a_tip_comes_once_and_only_when_it_fits() {
    let mut page = Page::new();
    for nth in 0..3 {
        page.enter(&format!(
            "SET key{nth} v; run 20ms; run 300ms; kill S4; run 100ms; SET a {nth}; run 200ms"
        ));
        page.enter("start S4; run 1ms");
        assert!(!page.read().contains("Why 5 servers?"), "{}", page.read());
        page.enter("run 300ms");
    }
    for tip in ["Each server copies a write", "survives a crash on its disk", "Why 5 servers?"] {
        assert_eq!(
            page.lines.iter().filter(|line| line.contains(tip)).count(),
            1,
            "{tip}: {:#?}",
            page.lines
        );
    }
    assert_eq!(page.shown.line.text, "");
}

#[test]
fn advice_ends_with_its_reason() {
    let mut page = Page::new();
    page.enter("set membership=joint; reconfigure S6 S7 S8; run 5ms");
    assert!(page.read().contains("Keep the old voters running"), "{}", page.read());
    page.enter("run 4s");
    assert!(page.shown.line.text.contains("can disturb the others"), "{}", page.read());
    page.enter(
        "kill S1; kill S2; kill S3; kill S4; kill S5; run 1s; reconfigure S6 S7; run 1s; kill S8; run 1s",
    );
    assert!(!page.read().contains("Keep the old voters"), "{}", page.read());
}

#[test]
fn a_lone_server_is_not_said_to_ask_the_others() {
    let mut page = Page::new();
    page.enter("cluster 1; pause; run 500ms; SET a 1; run 11ms; run 100ms; GET a; run 100ms");
    assert!(page.shown.line.text.starts_with("The only voter has nobody to ask"), "{}", page.read());
    assert!(!page.lines.iter().any(|line| line.contains("receipt")), "{:#?}", page.lines);
}

#[test]
fn after_a_jump_back_the_headline_describes_the_situation_and_after_a_step_the_event() {
    let mut page = Page::new();
    page.send(SeekAction::ToTime(Time(400_000)));
    assert_eq!(page.headline(), "S1 leads. The other servers copy what it writes.");
    page.send(SeekAction::Step(Direction::Onward));
    assert!(!shows_headline(&page.model.run_page()));
    page.enter("cut S2 -> S1; cut S3 -> S1; cut S4 -> S1; SET b 2; run 1s");
    assert_eq!(page.headline(), "S1 leads, but too few servers can answer it.");
    page.enter("heal; break pre-vote; run 1s");
    assert_eq!(page.headline(), "S1 leads, with a rule switched off.");
}

#[test]
fn a_tie_on_the_larger_side_is_named() {
    let mut page = Page::new();
    page.enter("partition S1 S2 | S3 S4 S5; timeout S3; timeout S4; timeout S5; run 15ms");
    assert_eq!(page.headline(), "S3, S4 and S5 compete for votes.");
    page.enter("timeout S2; run 30ms; timeout S2; run 15ms");
    assert_eq!(page.headline(), "A tie: S3, S4 and S5 split the votes, and none won.");
}

#[test]
fn the_red_line_tells_the_harm_once_and_shrinks_when_the_visitor_has_gone_on() {
    let mut page = Page::new();
    page.enter(STALE_READ);
    let cause = "A changed setting allowed this: servers answer reads without asking the others.";
    assert_eq!(page.read(), format!("✕ Client c1 got a wrong answer to GET a. / {cause}"));
    page.enter("run 1s");
    assert_eq!(page.shown.line.topic, Topic::BrokenGuarantee);
    page.enter("set reads=index; heal; run 1s; remove S1; run 2s");
    assert_eq!(Alarm::of(&page.model.run_page()), Alarm::Shrunk);
    assert!(page.shown.line.text.starts_with("The removed server asks for votes"), "{}", page.read());
    page.send(RingAction::ReopenAlarm);
    assert_eq!(page.shown.line.text, format!("Client c1 got a wrong answer to GET a. {cause}"));
    page.enter("SET b 2; run 100ms");
    assert_eq!(Alarm::of(&page.model.run_page()), Alarm::Shrunk);
}

#[test]
fn a_write_is_lost_only_when_no_leader_holds_it_as_saved() {
    let mut page = Page::new();
    page.enter(TWO_LEADERS);
    page.enter("GET y; run 100ms");
    let verdict =
        |page: &Page| Data::of(&page.model.run().timeline.frame().cluster, true, &Sight::default()).verdict;
    assert!(lost_entries(&page.model.run().timeline.frame().cluster).is_empty());
    let said = page.read();
    assert_eq!(
        said.matches("Two leaders have saved different entries: S1 has x = Ann, but").count(),
        1,
        "{said}"
    );
    assert!(said.ends_with("Skipping a rule allowed this."), "{said}");
    assert!(!(said + &verdict(&page)).contains("lost"));

    page.enter("heal; beat S3; run 500ms");
    assert_eq!(lost_entries(&page.model.run().timeline.frame().cluster).len(), 1);
    assert_eq!(page.read().matches("x = Ann was saved, and then lost.").count(), 1, "{}", page.read());

    page.enter("mend majority-commits; set timers=on; SET x Cy; run 300ms; snapshot S3; kill S3; run 1s; start S3; isolate S2; run 1s");
    assert_eq!(Alarm::of(&page.model.run_page()), Alarm::Shrunk, "{}", page.read());
    page.enter("heal; run 1s");
    assert!(!page.read().contains(['✕']) && !page.read().contains("saved write"), "{}", page.read());
}

#[test]
fn only_servers_that_have_a_write_are_said_to_have_it_to_apply() {
    let mut page = Page::new();
    page.enter("cut S1 -> S5; SET a 1; run until S1 holds a=1");
    let verdict =
        |page: &Page| Data::of(&page.model.run().timeline.frame().cluster, false, &Sight::default()).verdict;
    assert_eq!(verdict(&page), "S5 is one write behind; 3 servers have yet to apply");
    page.enter("heal; run 300ms; SET a 2; run until S1 holds a=2");
    assert_eq!(verdict(&page), "4 servers have one write to apply");
}

#[test]
fn the_invitation_ends_the_tour_keeps_its_place_for_a_while_and_never_returns() {
    let press = |page: &mut Page, action| {
        page.send(Command::Button(action));
        page.enter("run 1s");
    };
    let tour = [Button::Write, Button::Crash, Button::Start, Button::Split, Button::Heal];
    let mut page = Page::new();
    tour.iter().for_each(|action| press(&mut page, *action));
    assert!(page.shown.invitation.is_new());
    assert!(!page.shown.invitation.has_hints(), "the visitor has made S1 lead, and so knows the menu");
    page.enter("SET q 1; run 1s");
    assert!(page.shown.invitation.is_shown() && !page.shown.invitation.is_new());
    tour.iter().for_each(|action| press(&mut page, *action));
    assert!(!page.shown.invitation.is_shown());

    let mut experiment = Page::new();
    experiment.enter("SET a 1; run 1s; kill S2; run 1s; start S2; run 1s; isolate S3; run 100ms");
    press(&mut experiment, Button::Heal);
    assert!(advise(&experiment.model.run_page()).unwrap().1.unwrap().is_your_turn);
    assert!(!experiment.shown.invitation.is_shown());
}

#[test]
fn why_lists_the_earlier_explanations_and_says_nothing_twice() {
    let mut page = Page::new();
    for lines in [
        "SET a 1; run 20ms",
        "run 300ms; kill S5; run 50ms",
        "partition S1 S2 | S3 S4 S5; run 1s",
        "heal; run 1s",
    ] {
        page.enter(lines);
        let ShortAnswer { action, diagnosis, earlier } =
            ShortAnswer::of(&page.model.run_page(), &page.shown.explanations);
        let reason = diagnosis.into_iter().flat_map(|it| [it.reason.cause, it.reason.consequence]);
        let all: Vec<String> = action.into_iter().chain(reason).chain(earlier).collect();
        for text in &all {
            assert_eq!(all.iter().filter(|other| other.contains(text)).count(), 1, "{text}: {all:#?}");
        }
        assert!(all.iter().any(|text| text.starts_with("Each server copies a write")), "{all:#?}");
    }
}

#[test]
fn a_new_run_has_no_earlier_explanations() {
    let mut page = Page::new();
    page.enter("SET a 1; run 20ms");
    assert!(!page.shown.explanations.is_empty());
    page.send(OpenAction::OpeningScreen);
    assert!(page.shown.explanations.is_empty(), "{:?}", page.shown.explanations);
}

#[test]
fn no_explanation_from_the_future_is_listed_in_the_past() {
    let mut page = Page::new();
    page.enter("SET a 1; run 20ms");
    page.enter("run 300ms");
    let later = page.shown.explanations.to_vec();
    assert!(!later.is_empty());
    page.send(SeekAction::Start);
    assert!(
        later.iter().all(|text| !page.shown.explanations.contains(text)),
        "{:?}",
        page.shown.explanations
    );
}

#[test]
fn a_write_without_a_leader_is_said_to_wait() {
    let mut page = Page::new();
    page.enter("kill S1; kill S2; kill S3; run 1s");
    super::stage::enter(&mut page.model, "SET x 1");
    page.send(TimeAction::PlayOrPause);
    assert_eq!(page.shown.line.text, "1 command is not sent yet. The page waits until a server leads.");
}
