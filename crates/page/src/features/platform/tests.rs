//! Tests the page against a platform that behaves like Moodle.

use std::collections::BTreeMap;

use super::package;
use super::record::{self, Record};
use super::report::{Report, Score};
use super::state::{Opening, PlatformMsg, Standing};
use crate::features::lessons::course::{Achievement, Course};
use crate::features::lessons::homework::{Status, list_statuses, make_hand_in};
use crate::features::lessons::progress::StepOutcome;
use crate::features::one_file::Contents;
use crate::lesson::code::checksum;
use crate::lesson::hand_in::{HandIn, Sender};
use crate::lesson::homework::{Item, MAX_ITEMS};
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::model::reply::{Reply, Ticket};
use crate::page_fixture::{at_address, in_new_tab, learn, serve_requested_files};
use crate::shell::model::{Model, StartupInput};

const HOMEWORK: &str = "#homework=elect-s3,two-leaders,lesson:02-leader-election";
const LESSON: &str = "02-leader-election";
const CODES: &str = include_str!("../../../../../tests/specimens/codes.txt");
const SCORE: &str = "cmi.core.score.raw";
const STATUS: &str = "cmi.core.lesson_status";
const SUSPEND_DATA: &str = "cmi.suspend_data";

type Values = BTreeMap<String, String>;

/// A tab with the platform's page and ours.
struct Tab {
    model: Model,
    /// What the platform's server has.
    server: Values,
    /// What the platform's page has last tried to send. It sends only the values that differ.
    tried: Values,
    is_online: bool,
}

impl Tab {
    fn open(server: &Values, progress: &str) -> Tab {
        Tab::open_with(server, progress, Opening::default())
    }

    fn open_with(server: &Values, progress: &str, opening: Opening) -> Tab {
        let input =
            StartupInput { fragment: HOMEWORK.into(), progress: progress.into(), ..Default::default() };
        let mut model = in_new_tab(input);
        serve_requested_files(&mut model);
        let mut tab = Tab { model, server: server.clone(), tried: server.clone(), is_online: true };
        let opening = Opening {
            homework: HOMEWORK.into(),
            student_id: "ann".into(),
            student_name: "Lee, Ann".into(),
            score: tab.get(SCORE).into(),
            suspend_data: tab.get(SUSPEND_DATA).into(),
            ..opening
        };
        tab.tell(PlatformMsg::Opened(Box::new(opening)));
        tab
    }

    fn get(&self, element: &str) -> &str {
        self.server.get(element).map_or("", String::as_str)
    }

    fn tell(&mut self, msg: PlatformMsg) {
        learn(&mut self.model, Input::Platform(msg));
        self.deliver();
    }

    /// Carries out the page's commits, and checks that each stays within the standard and lowers no score.
    fn deliver(&mut self) {
        let commits = self.model.take_outgoing().platform_commits;
        if commits.is_empty() {
            return;
        }
        for (element, value) in commits.into_iter().flat_map(|it| it.required.into_iter().chain(it.optional))
        {
            assert!(value.is_ascii() && value.len() <= if element == SUSPEND_DATA { 4096 } else { 255 });
            assert!(element != SCORE || Score::read(&value) >= Score::read(self.get(SCORE)));
            if self.tried.insert(element.clone(), value.clone()).as_ref() != Some(&value) && self.is_online {
                self.server.insert(element, value);
            }
        }
        self.tell(if self.is_online { PlatformMsg::Saved } else { PlatformMsg::Failed });
    }

    fn achieve(&mut self, achievement: Achievement) {
        let mut course = Course::default();
        course.record(achievement);
        learn(&mut self.model, Msg::Reply(Ticket::Page, Reply::ProgressFile(Ok(course.progress().write()))));
        self.deliver();
    }

    fn solve(&mut self, id: &str) {
        self.achieve(Achievement::Challenge { id: id.into(), actions: 1, code: find_code(id) });
    }

    /// Gets up to this number of the lesson's missing steps right.
    fn answer(&mut self, count: usize) {
        let missing = self.model.page().visitor.course.list_missing(LESSON);
        let steps: Vec<String> = missing.iter().take(count).map(|step| step.id.clone()).collect();
        for step in steps {
            self.achieve(Achievement::Step { lesson: LESSON.into(), step, outcome: StepOutcome::Right });
        }
    }

    fn progress(&self) -> String {
        self.model.page().visitor.course.progress().write()
    }

    fn statuses(&self) -> Vec<Status> {
        list_statuses(self.model.page().lesson().unwrap().homework(), &self.model.page().visitor.course)
    }

    fn standing(&self) -> Standing {
        self.model
            .page()
            .visitor
            .platform
            .find_standing(self.model.page().lesson().unwrap().homework())
            .unwrap()
    }

    /// Returns the hand-in that a report of the interactions shows.
    fn read_responses(&self) -> Option<HandIn> {
        let read = |number| self.get(&format!("cmi.interactions.{number}.student_response"));
        HandIn::parse(&(0..20).map(read).collect::<String>())
    }
}

fn find_code(id: &str) -> String {
    CODES.split_whitespace().find(|word| word.starts_with(&format!("{id}."))).unwrap().into()
}

fn saved(score: &str) -> Standing {
    Standing::Saved { score: Score::read(score), left_out: 0 }
}

#[test]
fn each_solution_is_committed_and_another_computer_continues() {
    let mut first = Tab::open(&Values::new(), "");
    assert_eq!((first.server.len(), first.standing()), (0, saved("0")));
    first.solve("elect-s3");
    assert_eq!((first.get(SCORE), first.get(STATUS)), ("33.33", "incomplete"));
    assert_eq!(first.read_responses().unwrap().items.len(), 3, "the unsolved ones are listed too");
    first.answer(2);

    let mut second = Tab::open(&first.server, "");
    assert_eq!(second.statuses(), first.statuses());
    assert_eq!(second.statuses()[2].right_steps.len(), 2);
    assert_eq!((&second.server, second.standing()), (&first.server, saved("33.33")));
    second.solve("two-leaders");
    assert_eq!(second.get(SCORE), "66.67");
    second.answer(usize::MAX);
    assert_eq!(
        (second.get(SCORE), second.get(STATUS), second.standing()),
        ("100", "completed", saved("100"))
    );

    let own =
        make_hand_in(second.model.page().lesson().unwrap().homework(), &second.model.page().visitor.course)
            .unwrap();
    let reported = second.read_responses().unwrap();
    assert_eq!((own.sender.identity.as_str(), &reported.sender), ("Lee, Ann", &own.sender));
    assert!(own.items.iter().all(|item| item.1.is_some() && reported.items.contains(item)));
}

#[test]
fn a_failed_save_is_shown_and_sent_again_whole() {
    let mut tab = Tab::open(&Values::new(), "");
    tab.solve("elect-s3");
    tab.is_online = false;
    tab.solve("two-leaders");
    tab.answer(usize::MAX);
    tab.tell(PlatformMsg::Retry);
    assert_eq!((tab.get(SCORE), tab.standing()), ("33.33", Standing::Unconfirmed));

    let next_visit = Tab::open(&tab.server, &tab.progress());
    assert_eq!((next_visit.get(SCORE), next_visit.get(STATUS)), ("100", "completed"));
    tab.is_online = true;
    tab.tell(PlatformMsg::Retry);
    assert_eq!(tab.standing(), saved("100"));
    for element in [SCORE, STATUS, SUSPEND_DATA] {
        assert_eq!(tab.get(element), next_visit.get(element));
    }
    assert_eq!(tab.read_responses().unwrap().items.len(), 3);
}

#[test]
fn values_that_a_reloaded_frame_finds_unconfirmed_are_sent_again() {
    let mut before = Tab::open(&Values::new(), "");
    before.solve("elect-s3");
    let mut tab = Tab { model: in_new_tab(StartupInput::default()), server: Values::new(), ..before };
    let opening = Opening {
        homework: HOMEWORK.into(),
        score: tab.tried[SCORE].clone(),
        suspend_data: tab.tried[SUSPEND_DATA].clone(),
        student_id: "ann".into(),
        is_in_doubt: true,
        ..Opening::default()
    };
    tab.tell(PlatformMsg::Opened(Box::new(opening)));
    assert_eq!(tab.get(SCORE), "33.33");
    assert_eq!(tab.read_responses().unwrap().sender.identity, "ann");
}

#[test]
fn a_score_never_falls_whatever_the_record_says() {
    for damaged in ["", "raftarium-9 ¿ %% 02-leader-election/../x,%ff", "raftarium-1 raftwork0xaaaax0raftend"]
    {
        let server = Values::from([(SCORE.into(), "66.67".into()), (SUSPEND_DATA.into(), damaged.into())]);
        let mut tab = Tab::open(&server, "");
        assert_eq!(tab.server, server);
        tab.solve("elect-s3");
        assert_eq!((tab.get(SCORE), tab.standing()), ("66.67", saved("66.67")));
        assert!(Tab::open(&tab.server, "").statuses()[0].is_solved);
    }
}

#[test]
fn a_preview_sends_nothing_and_the_next_attempt_gets_its_work() {
    let mut preview =
        Tab::open_with(&Values::new(), "", Opening { credit: "no-credit".into(), ..Opening::default() });
    preview.solve("elect-s3");
    assert_eq!((preview.server.len(), preview.standing()), (0, Standing::NoCredit));
    assert_eq!(Tab::open(&Values::new(), &preview.progress()).get(SCORE), "33.33");
}

#[test]
fn the_longest_homework_fits_and_solutions_without_room_still_count() {
    let sender = Sender { identity: "王".repeat(100), browser_mark: 1 };
    let noise =
        |seed: usize| (0..40u8).map(move |n| format!("{:08x}", checksum(&[&seed.to_be_bytes(), &[n]])));
    let mut statuses = Vec::new();
    for number in 0..MAX_ITEMS {
        let id: String = noise(number).take(8).collect();
        let code = Some(format!("{id}.{}", noise(number + MAX_ITEMS).collect::<String>()));
        let item = Item::Challenge(id);
        statuses.push(Status { item, title: String::new(), is_solved: true, code, right_steps: Vec::new() });
    }
    for count in (1..20).chain([MAX_ITEMS]) {
        let record = Record::new(&statuses[..count], &sender);
        let items: Vec<Item> = statuses.iter().map(|status| status.item.clone()).collect();
        assert_eq!(record::read(&record.text, &items).len(), count);
        assert_eq!(HandIn::parse(&record.hand_in).unwrap().items.len() + record.left_out, count);
        assert!(count > 4 || record.left_out == 0);
        assert!(count < 19 || record.left_out > 0);
        let variant = Report { score: Score::FULL, record }.to_variant(Score::default(), 0);
        assert!(variant.required.iter().all(|(_, value)| value.len() <= 4096));
    }
}

#[test]
fn a_record_of_version_1_opens() {
    let record = include_str!("../../../../../tests/specimens/suspend-data-1.txt");
    let homework = "#homework=everybody-wins,elect-s3,lesson:02-leader-election";
    let mut model = at_address(homework);
    let opening = Opening { homework: homework.into(), suspend_data: record.into(), ..Opening::default() };
    learn(&mut model, Input::Platform(PlatformMsg::Opened(Box::new(opening))));
    let statuses = list_statuses(model.page().lesson().unwrap().homework(), &model.page().visitor.course);
    assert!(statuses[0].is_solved && statuses[0].code.is_some());
    assert!(!statuses[1].is_solved);
    assert_eq!(statuses[2].right_steps, ["nobody-leads-yet", "challenge"]);
}

#[test]
fn the_manifest_lists_the_files_and_the_title_stays_text() {
    let title = "</title> & \u{1}é".into();
    let mut contents = Contents { title, address: "#homework=a&ask=\"".into(), ..Contents::default() };
    package::wrap(&mut contents);
    let mut files = contents.package;
    let manifest = files.remove("imsmanifest.xml").unwrap();
    let listed: Vec<&str> =
        manifest.split("<file href=\"").skip(1).flat_map(|it| it.split('"').next()).collect();
    assert_eq!(listed, ["index.html", "mirror.js", "session.js", "raftarium.html"]);
    let title = "<title>&lt;/title&gt; &amp; \u{fffd}é</title>";
    assert!(manifest.contains(title) && files["index.html"].contains(title));
    assert!(files["index.html"].contains(r##"data-homework="#homework=a&amp;ask=&quot;""##));
}
