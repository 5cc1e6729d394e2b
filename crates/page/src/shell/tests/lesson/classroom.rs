//! Tests plans, lessons that are handed out, and links to runs with notes.

use super::*;
use crate::features::guide::awaits_play;
use crate::features::guide::stops::heading::{self, Heading};
use crate::features::lecture::item::{Item, Subject};
use crate::features::lecture::plan;
use crate::features::lecture::state::LectureAction;
use crate::features::share::state::ShareAction;
use crate::features::stage::way_on;
use crate::features::story::notes;
use crate::lesson::hand_out::Included;
use crate::lesson::parcel;
use crate::model::action::{Action, OpenAction};
use crate::model::input::Input;
use crate::model::keys::message_for;
use crate::model::msg::Msg;
use crate::model::press::{Focus, KeyPress};
use crate::model::reply::Reply;
use crate::recording::link::Link as RunLink;
use crate::shell::visit::{address, reload};

/// Has the name of one of ours, and a challenge whose name leads to another address.
const OWN_LESSON: &str = "---\ntitle: Mine\nminutes: 5 # about\nquestion: Who?\n---\n## First\nA [term](glossary:term).\n\
    ```show\ncluster 3\n```\n## Second\n```challenge\n/../../kv/x\n```\n";

/// Sends a message, and does what the page asks of the worker and the server. Returns the other side effects.
pub(super) fn send(model: &mut Model, msg: impl Into<Msg>) -> Vec<Effect> {
    update(model, msg);
    let mut all = Vec::new();
    for effect in std::mem::take(&mut model.effects) {
        all.push(effect.clone());
        if let Effect::Judge(texts) = effect {
            all.extend(send(model, Reply::DraftsJudged(Some(json::preview(&texts)))));
        } else if let Effect::Learn(LessonEffect::Fetch(file)) = effect {
            let text = files().get(&format!("{file}.json")).cloned().ok_or("404".to_string());
            all.extend(send(model, Reply::CourseFile { file, text }));
        }
    }
    all
}

/// Presses a key while the command field has the focus.
fn press_in_field(model: &mut Model, key: &str) -> Vec<Effect> {
    let press = KeyPress { key: key.into(), shift: false, command: false, on: Focus::Text, letters: true };
    send(model, message_for(&press).expect("the page takes it"))
}

fn stops(minutes: u8) -> Vec<Link> {
    let read =
        |item: Item| if let Subject::Address(address) = item.subject { Link::read(&address) } else { None };
    plan::list_items(minutes).into_iter().filter_map(read).collect()
}

#[test]
fn the_plans_are_those_of_the_manual() {
    let manual = include_str!("../../../../../../docs/plans.md");
    let linked = |text: &str| -> Vec<Link> {
        let rows = text.lines().filter(|line| line.starts_with('|'));
        let targets =
            rows.flat_map(|row| row.split("(../lessons/").skip(1)).filter_map(|it| it.split(')').next());
        let link = |to: &str| match to.split_once("/lesson.md#") {
            Some((lesson, step)) => Link::lesson(lesson, Some(step)),
            None => Link::challenge(to.trim_start_matches("challenges/").trim_end_matches(".md")),
        };
        targets.map(link).collect()
    };
    assert_eq!(stops(45), linked(manual.split("## 90 minutes").next().unwrap()));
    assert_eq!(stops(90), linked(manual));

    let mut model = new_model();
    send(&mut model, LectureAction::CopyPlan(90));
    let rows = manual.lines().filter(|line| line.contains("(../lessons/") && line.starts_with('|'));
    let rows: Vec<&str> = rows.collect();
    assert_eq!(model.visitor.lecture.items().len(), rows.len());
    for (position, row) in rows.iter().enumerate() {
        assert!(row.starts_with(&format!("| {} |", plan::start_time(position))), "{row}");
        assert!(row.ends_with(&format!("| {} |", model.visitor.lecture.items()[position].note)), "{row}");
    }
}

#[test]
fn page_down_visits_every_stop_of_a_plan_and_solves_its_tasks() {
    let mut model = new_model();
    send(&mut model, Msg::linked("#plan=90".into()));
    assert!(model.surface.is_presenting);
    let stops = stops(90);
    for (position, stop) in stops.iter().enumerate() {
        assert_eq!(
            (model.page().lesson().map(|lesson| lesson.link()), model.open_lesson().error()),
            (Some(stop), None),
            "it must exist"
        );
        assert_eq!(model.page().lecture_position(), Some(position));
        let mut last = model.open_lesson().clone();
        for _ in 0..8 {
            if model.page().lesson().map(|lesson| lesson.link()) == Some(stop) {
                last = model.open_lesson().clone();
                press_in_field(&mut model, "PageDown");
            }
        }
        assert!(!last.is_asking() && (last.task().is_none() || last.at().reached.is_some()), "{stop:?}");
    }
    assert_eq!(
        (model.open_lesson().has_ended_plan(), model.surface.is_presenting),
        (true, true),
        "further presses stay on the summary"
    );
}

#[test]
fn a_presenter_who_improvises_gets_the_field_and_the_timers() {
    let mut model = new_model();
    send(&mut model, Msg::linked(stops(45)[12].append_to("#plan=45")));
    let offered = |model: &Model| {
        (model.open_lesson().at().is_improvised, way_on(&model.run_page()).map(|(label, _)| label))
    };
    while model.page().is_asking() {
        press_in_field(&mut model, "PageDown");
    }
    assert_eq!(offered(&model), (false, None));
    enter_line(&mut model, "kill S1");
    assert_eq!(offered(&model), (true, Some("Start the timers")));
}

#[test]
fn the_clicker_starts_the_timers_when_a_what_if_leaves_no_leader() {
    let crash_and_press = |server: &str| {
        let mut model = new_model();
        update(&mut model, Input::ReducedMotion(true));
        send(&mut model, Msg::linked(stops(45)[11].append_to("#plan=45")));
        learn(&mut model, LessonAction::Skip);
        enter_line(&mut model, &format!("kill {server}"));
        press_in_field(&mut model, "PageDown");
        model
    };
    assert!(!crash_and_press("S5").run().timeline.frame().cluster.settings.timers);

    let mut model = crash_and_press("S1");
    assert!(
        model.run().timeline.frame().cluster.settings.timers
            && !model.run().timeline.playback().playing
            && !awaits_play(model.run())
    );
    assert_eq!(
        model.run().timeline.caption().told.text,
        "The timers were off, so nobody could take over. They are running now."
    );
    let mut has_elected = false;
    for _ in 0..60 {
        if model.page().is_away() {
            has_elected |= model.run().timeline.frame().cluster.leader().is_some();
            press_in_field(&mut model, "PageDown");
        }
    }
    assert!(has_elected && !model.page().is_away());
}

#[test]
fn a_plan_lists_its_topics_and_times() {
    let mut model = new_model();
    send(&mut model, Msg::linked("#plan=90".into()));
    let Heading { items, topics, .. } = heading::of(&model.page()).unwrap();
    let above =
        |position| Vec::from_iter(topics.iter().filter(|it| it.0 == position).map(|it| it.1.as_str()));
    assert_eq!((above(5), items[5].result.0), (vec!["Leader election"], "7:15"));
    assert!(above(6).is_empty());
    assert_eq!(above(21), ["In pairs"]);
    assert_eq!(above(23)[0], "Questions, then a five-minute break");
}

#[test]
fn a_plan_survives_a_reload_and_a_detour() {
    let (mut model, stops) = (new_model(), stops(45));
    let address = stops[5].append_to("#plan=45");
    send(&mut model, Msg::linked(address.clone()));
    assert_eq!(address::derive(&model.page()), address);
    send(&mut model, Msg::linked("#lesson=03-split-votes".into()));
    for stop in [&stops[5], &stops[4]] {
        press_in_field(&mut model, "PageUp");
        assert_eq!(model.page().lesson().map(|lesson| lesson.link()), Some(stop));
    }
    send(&mut model, Msg::linked("#plan=60".into()));
    assert!(model.place.screen.notice.unwrap().text.contains("#plan=45"));
}

fn own_link() -> String {
    parcel::encode(&parcel::of_text("01-one-server.md", OWN_LESSON).unwrap()).unwrap()
}

#[test]
fn a_lesson_arrives_in_a_link_or_a_file_and_can_be_passed_on() {
    let file =
        |name: &str, text: &str| Action::Open(OpenAction::Text { name: name.into(), text: Ok(text.into()) });
    for arrival in [
        Msg::linked(own_link()),
        file("01-one-server.md", OWN_LESSON).into(),
        file("a.txt", &own_link()).into(),
    ] {
        let mut model = new_model();
        send(&mut model, arrival);
        let address = address::derive(&model.page());
        assert_eq!(address, own_link() + "&lesson=01-one-server&step=first");
        assert_eq!(
            (
                &*model.open_lesson().lesson().unwrap().title,
                model.run().timeline.frame().cluster.machines.len()
            ),
            ("Mine", 3)
        );
        send(&mut model, Action::Lesson(LessonAction::Explain("glossary", "term".into())));
        assert!(
            matches!(model.visitor.course.glossary(), LoadState::Here(words) if words.contains_key("term"))
        );
        send(&mut model, Action::Share(ShareAction::Show));
        assert_eq!(model.place.screen.sharing.fragment(), address);
    }
}

#[test]
fn neither_share_nor_the_address_gives_students_what_is_private() {
    let lesson = OWN_LESSON.replace("/../../kv/x\n```", "crash\n```\n```notes\nNOTE\n```");
    let challenge = "---\ntitle: Crash\nlevel: 1\npar: 1\n---\n```show\ncluster 3\n```\n\
        ```do\nDown.\ngoal: S3 state=crashed\nhint: HINT\n```\n```solution\nkill S3 # SOLUTION\n```\n";
    let texts = [("a/lesson.md".into(), lesson), ("challenges/crash.md".into(), challenge.into())].into();
    let find_secrets = |link: &str| {
        let texts = format!("{:?}", parcel::decode(link).unwrap().unwrap());
        ["NOTE", "HINT", "SOLUTION"].map(|secret| texts.contains(secret))
    };
    let mut teacher = new_model();
    send(&mut teacher, Msg::linked(parcel::encode(&texts).unwrap() + "&lesson=a&step=second"));
    assert!(!find_secrets(&address::derive(&teacher.page()))[0]);
    assert!(find_secrets(&reload::write(&teacher.page()).unwrap())[0], "a reload keeps the notes");
    send(&mut teacher, ShareAction::Show);
    let link = teacher.place.screen.sharing.fragment().to_string();
    assert_eq!(find_secrets(&link), [false; 3]);
    for (nth, (option, ..)) in teacher.place.screen.sharing.list_private_choices().into_iter().enumerate() {
        send(&mut teacher, ShareAction::Switch(option));
        assert_eq!(find_secrets(teacher.place.screen.sharing.fragment()), [0, 1, 2].map(|it| it <= nth));
    }
    assert_eq!(teacher.place.screen.sharing.included(), Included::ALL);

    let mut student = new_model();
    send(&mut student, Msg::linked(link));
    assert!(!student.open_lesson().has_solution());
    enter_line(&mut student, "kill S3");
    assert!(student.open_lesson().earned_code().is_some());
}

#[test]
fn a_strangers_lesson_reaches_neither_real_servers_nor_progress_nor_other_addresses() {
    let mut model = new_model();
    send(&mut model, Msg::linked("#lesson=02-leader-election".into()));
    let progress = model.visitor.course.progress().write();
    send(&mut model, Msg::linked("#live".into()));
    assert!(model.services.live.is_some());
    let effects = send(&mut model, Msg::linked(own_link() + "&lesson=01-one-server&step=second"));
    assert_eq!((model.services.live.is_none(), model.open_lesson().at().step), (true, 1));
    for effect in effects {
        assert!(!matches!(&effect, Effect::Learn(LessonEffect::Fetch(_))), "{effect:?}");
        assert!(
            !matches!(&effect, Effect::Learn(LessonEffect::SaveProgress(saved)) if saved.1 != progress),
            "{effect:?}"
        );
    }
    send(&mut model, Msg::linked("#live".into()));
    assert!(model.services.drafts.is_none() && model.page().lesson().is_none());
    assert_eq!(model.visitor.course.progress().write(), progress);
}

#[test]
fn a_link_to_a_run_with_notes_opens_at_the_first_one() {
    let mut model = new_model();
    for line in ["run 100ms", "note \"one\"", "run 100ms", "note \"two\"", "run 100ms"] {
        enter_line(&mut model, line);
    }
    send(&mut model, Action::Share(ShareAction::Show));
    assert_eq!(
        model.place.screen.sharing.digest().unwrap().1.at,
        RunLink::decode(model.place.screen.sharing.fragment()).unwrap().run.open.now.at
    );
    let mut reader = new_model();
    update(&mut reader, Input::ReducedMotion(true));
    send(&mut reader, Msg::linked(model.place.screen.sharing.fragment().to_string()));
    for text in ["one", "two"] {
        assert_eq!(
            (notes::slide(reader.run()).text.as_deref(), notes::are_told(&reader.run_page())),
            (Some(text), true)
        );
        press_in_field(&mut reader, "PageDown");
    }
}

#[test]
fn back_hides_the_answer_that_next_has_shown() {
    let mut model = open(Link::lesson("08-repairing-logs", None));
    model.set_presenting(true);
    learn(&mut model, LessonAction::Skip);
    let stop = |it: &Model| {
        (
            it.run().timeline.player().time_and_event_count(),
            it.open_lesson().is_asking(),
            it.run().timeline.playback().playing,
        )
    };
    let question = stop(&model);
    press_in_field(&mut model, "PageDown");
    assert_ne!(stop(&model), question);
    press_in_field(&mut model, "PageUp");
    assert_eq!(stop(&model), question);
}

#[test]
fn the_clicker_submits_the_servers_that_are_picked() {
    for (picks, choice) in [(&[4, 5][..], Some(2)), (&[4, 4], None), (&[], None)] {
        let mut model = open(Link::lesson("08-repairing-logs", None));
        model.set_presenting(true);
        learn(&mut model, LessonAction::Skip);
        picks.iter().for_each(|id| learn(&mut model, LessonAction::Pick(ServerId(*id))));
        press_in_field(&mut model, "PageDown");
        learn(&mut model, LessonAction::Skip);
        assert_eq!(model.open_lesson().at().answer, AnswerState::Told(choice, vec![false, false, true]));
        assert_eq!(model.open_lesson().at().picked.is_some(), choice.is_some(), "an empty pick is no answer");
    }
}

fn open_own(steps: &[&str], place: &str) -> Model {
    let lesson = |(nth, steps)| {
        (format!("l{nth}/lesson.md"), format!("---\ntitle: Mine\nminutes: 5\nquestion: Who?\n---\n{steps}"))
    };
    let link = parcel::encode(&steps.iter().enumerate().map(lesson).collect()).unwrap();
    let mut model = new_model();
    send(&mut model, Msg::linked(link + place));
    model
}

#[test]
#[ignore = "plays 200,000 events; `cargo xtask long-runs` runs it"]
fn all_lessons_of_a_link_have_one_budget() {
    let steps = "## Long\n```show\ncluster 5\nrun 300s\n```\n";
    assert_eq!(open_own(&[steps], "").place.screen.notice, None);
    let refused = open_own(&[steps, steps], "");
    let notice = refused.place.screen.notice.unwrap().text;
    assert!(notice.contains("l1/lesson.md:9: the scripts take more than 100000 events"), "{notice}");
    assert!(refused.services.drafts.is_none());
}

#[test]
fn a_link_finds_a_step_in_any_script() {
    let steps =
        "## One\n```show\ncluster 3\n```\n## Elección\nA.\n## Cafe\u{301}\u{a0}noir\nB.\n## 选举\nC.\n";
    for (name, step) in
        [("elecci%C3%B3n", 1), ("cafe%CC%81-noir", 2), ("cafenoir", 2), ("%E9%80%89%E4%B8%BE", 3)]
    {
        assert_eq!(
            open_own(&[steps], &format!("&lesson=l0&step={name}")).open_lesson().at().step,
            step,
            "{name}"
        );
    }
}
