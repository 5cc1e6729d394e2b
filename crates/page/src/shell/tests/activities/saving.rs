//! Single cases of saving: two tabs, a full storage, backups, and the kinds of files.

use std::rc::Rc;

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::lecture::item::Item;
use crate::features::lecture::state::{LectureAction, NamedRun};
use crate::features::lessons::course::progress_file;
use crate::features::lessons::progress::FILE_HEADER;
use crate::features::runs::file_kind::FileKind;
use crate::features::runs::state::RunsAction;
use crate::features::runs::storage::Storage;
use crate::model::action::OpenAction;
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::shell::storage;
use crate::shell::tests::lecture_link::pack_first_format;

const SPECIMEN: &str = include_str!("../../../../../../tests/specimens/backup-1.txt");

pub(super) fn type_line(tab: &mut Tab, line: &str) {
    run_command_line(&mut tab.model, line);
    tab.send(Input::ReducedMotion(false));
}

pub(super) fn solve(tab: &mut Tab, challenge: &str) {
    Rc::make_mut(&mut tab.model.visitor.course).own_progress_mut().solve(
        challenge,
        1,
        format!("{challenge}.AQ"),
    );
    progress_file::save(&mut tab.model.effects, &tab.model.visitor.course);
    tab.send(Input::ReducedMotion(false));
}

pub(super) fn edit_lecture(tab: &mut Tab, msg: LectureAction) {
    tab.send(msg);
}

pub(super) fn tell(tab: &mut Tab, msg: impl Into<Msg>) {
    tab.send(msg);
}

pub(super) fn notice(tab: &Tab) -> &str {
    tab.model.place.screen.notice.as_ref().map_or("", |notice| &notice.text)
}

pub(super) fn press_offer(tab: &mut Tab) {
    let (_, msg) = tab.model.place.screen.notice.clone().unwrap().offer.unwrap();
    tab.send(msg);
}

pub(super) fn drop_file(tab: &mut Tab, name: &str, text: &str) {
    tell(tab, OpenAction::File { name: name.into(), text: Ok(text.into()) });
}

fn stored_names(tab: &Tab) -> Vec<String> {
    tab.storage.runs().into_keys().collect()
}

pub(super) fn tab_with_a_run() -> Tab {
    let mut tab = Tab::open("");
    type_line(&mut tab, "run 10ms");
    type_line(&mut tab, "kill S1");
    tab
}

#[test]
fn a_run_that_makes_way_is_kept_and_a_notice_leads_back_to_it() {
    let ways: [fn(&mut Tab); 4] = [
        |tab| tab.send(OpenAction::FreshCluster(3)),
        |tab| type_line(tab, "cluster 3"),
        |tab| tab.click_link(&link_to_a_run()),
        |tab| drop_file(tab, "Run 1", "cluster 3\n"),
    ];
    for make_way in ways {
        let mut tab = tab_with_a_run();
        make_way(&mut tab);
        assert_eq!(notice(&tab), "“Run 1” is kept under Learn › Your runs.");
        press_offer(&mut tab);
        assert_eq!(statements(&tab.model), ["kill S1"]);
        assert_eq!(stored_names(&tab).len(), 2);
    }
}

#[test]
fn an_unchanged_file_opens_as_the_run_that_it_made_before() {
    let recording = saved_run::write(tab_with_a_run().model.run());
    for (file, name, text) in [
        ("mine.raft", "mine", "cluster 3\nrun 400ms\nnote one\nkill S1\n"),
        ("long.raft", "long", "cluster 7\nkill S1\nrun 20s\nSET x 1\n"),
        ("mine.txt", "mine.txt", &recording),
    ] {
        let open = |tab: &mut Tab| {
            drop_file(tab, file, text);
            while tab.model.run().timeline.runs_script() {
                tab.send(Msg::Frame(16.0));
            }
            tab.model.run().name.clone()
        };
        let mut tab = Tab::open("");
        assert_eq!([open(&mut tab), open(&mut tab)], [name, name]);
        assert_eq!(notice(&tab), "");
        type_line(&mut tab, "kill S2");
        let copy = open(&mut tab);
        assert_eq!(open(&mut tab.open_beside()), copy);
        assert_eq!(stored_names(&tab), [name, &copy]);
        assert!(tab.storage.runs()[name].contains("kill S2"), "the changed run stays");
    }
}

#[test]
fn discarding_what_does_not_fit_keeps_the_version_that_was_stored() {
    let mut tab = tab_with_a_run();
    let stored = tab.storage.runs();
    tab.storage.leave_room(0);
    type_line(&mut tab, "kill S2");
    tab.click_link(QUESTION);
    press_offer(&mut tab);
    assert!(statements(&tab.model).is_empty() && !tab.model.page().has_unsaved_work());
    assert_eq!(tab.storage.runs(), stored);
}

#[test]
fn an_idle_tab_offers_the_newer_version_of_its_run_and_shows_it_after_a_reload() {
    let ways: [fn(&mut Tab); 2] = [press_offer, Tab::reload];
    for catch_up in ways {
        let mut idle = tab_with_a_run();
        type_line(&mut idle.open_beside(), "kill S2");
        tell(&mut idle, Input::StorageChanged);
        catch_up(&mut idle);
        assert_eq!(statements(&idle.model), ["kill S1", "kill S2"]);
        assert_eq!(stored_names(&idle), ["Run 1"]);
    }
}

#[test]
fn a_run_that_was_left_unsaved_survives_a_reload_and_is_saved_when_there_is_room() {
    let mut tab = tab_with_a_run();
    tab.send(OpenAction::OpeningScreen);
    tab.storage.leave_room(0);
    type_line(&mut tab, "kill S2");
    tab.go_back();
    press_offer(&mut tab);
    assert!(tab.download.contains("kill S2"), "the backup has the unsaved run");
    tab.reload();
    assert!(tab.model.page().has_unsaved_work());
    assert_eq!(tab.model.page().name_unsaved_work(), "Run 2");
    tab.storage.quota.set(None);
    tell(&mut tab, Input::StorageChanged);
    assert!(tab.storage.runs()["Run 2"].contains("kill S2") && !tab.model.page().has_unsaved_work());
}

#[test]
fn back_does_not_open_the_link_of_a_deleted_run_again() {
    let mut tab = Tab::open(&link_to_a_run());
    let name = tab.model.run().name.clone();
    tab.send(OpenAction::OpeningScreen);
    tab.send(RunsAction::Delete(name));
    tab.go_back();
    tab.reload();
    assert!(statements(&tab.model).is_empty() && stored_names(&tab).is_empty());
}

#[test]
fn the_only_statement_stays_undone() {
    let mut tab = tab_with_a_run();
    tab.send(BranchAction::Undo);
    assert!(statements(&tab.open_beside().model).is_empty());
}

#[test]
fn persistence_is_asked_for_at_a_lecture_a_result_code_a_caption_or_a_name() {
    let reasons: [fn(&mut Tab); 5] = [
        |tab| edit_lecture(tab, LectureAction::Add(Item::of_run("Run 1"))),
        |tab| solve(tab, "elect-s3"),
        |tab| type_line(tab, "note \"S2 is down\""),
        |tab| tab.send(RunsAction::Name("Mine".into())),
        |tab| tab.send(BranchAction::Name(0, "Mine".into())),
    ];
    for give_reason in reasons {
        // Other people's captions are no reason, because Firefox asks its user for permission.
        let mut tab = Tab::open("#scenario=crash");
        type_line(&mut tab, "kill S2");
        tab.send(BranchAction::Open(0));
        tab.send(OpenAction::OpeningScreen);
        for line in ["run 10ms", "kill S1", "go 5ms", "kill S2"] {
            type_line(&mut tab, line);
        }
        assert!(!tab.storage.is_persistent.get());
        give_reason(&mut tab);
        assert!(tab.storage.is_persistent.get());
    }
}

#[test]
fn a_backup_of_the_first_format_opens_and_is_written_again_with_its_unknown_lines() {
    let mut tab = Tab::open("");
    drop_file(&mut tab, "a.txt", &SPECIMEN.replace('\n', "\r\n"));
    assert_eq!(
        Vec::from_iter(tab.model.visitor.lecture.items().iter().filter_map(Item::run_name)),
        ["Élection", "Run 1"]
    );
    assert_eq!(tab.model.visitor.course.progress().solution("hand-over").map(|it| it.0), Some(2));
    tell(&mut tab, RunsAction::SaveBackup);
    assert_eq!(tab.download, SPECIMEN);
    tab.send(OpenAction::Saved("Run 1".into()));
    assert_eq!(tab.model.run().branches.all.len(), 3);
}

#[test]
fn a_backup_from_the_released_page_opens_whole() {
    let backup = include_str!("../../../../../../tests/specimens/f4dc7ca0/backup.txt");
    let mut tab = Tab::open("");
    drop_file(&mut tab, "a.txt", backup);
    assert_eq!((stored_names(&tab), tab.model.visitor.lecture.items().len()), (vec!["Run 1".into()], 4));
    tell(&mut tab, RunsAction::SaveBackup);
    assert_eq!(tab.download, backup);
}

#[test]
fn a_backup_overwrites_nothing_and_adds_nothing_twice() {
    let mut tab = tab_with_a_run();
    edit_lecture(&mut tab, LectureAction::AddOpenRun);
    solve(&mut tab, "hand-over");
    let own = tab.storage.runs()["Run 1"].clone();
    for added in [2, 0] {
        drop_file(&mut tab, "a.txt", SPECIMEN);
        assert!(notice(&tab).starts_with(&format!("Imported {added} new runs")), "{}", notice(&tab));
        assert_eq!(tab.storage.runs()["Run 1"], own);
        assert_eq!(
            Vec::from_iter(tab.model.visitor.lecture.items().iter().filter_map(Item::run_name)),
            ["Run 1", "Élection", "Run 1 (2)"]
        );
        assert_eq!(tab.model.visitor.course.progress().solution("hand-over").unwrap().1, "hand-over.AQ");
    }
    edit_lecture(&mut tab, LectureAction::Move(Item::of_run("Élection"), Direction::Onward));
    tab.send(RunsAction::Name("Mine".into()));
    assert_eq!(tab.storage.get("playlist").unwrap(), "Mine\n\tan item of another kind\nÉlection\nRun 1 (2)");
}

#[test]
fn the_notice_about_a_backup_names_only_what_it_had() {
    let mut tab = tab_with_a_run();
    tab.send(RunsAction::SaveBackup);
    let only_a_run = tab.download.clone();
    for (text, parts) in
        [(only_a_run, "1 new run"), (SPECIMEN.to_owned(), "2 new runs, the lecture and the progress")]
    {
        let mut other = Tab::open("");
        drop_file(&mut other, "a.txt", &text);
        assert_eq!(notice(&other), format!("Imported {parts}. Nothing of yours was overwritten."));
    }
}

#[test]
fn a_refused_backup_names_its_cause_and_changes_nothing() {
    let mut tab = tab_with_a_run();
    tab.storage.leave_room(include_str!("../../../../../../tests/specimens/runs/Membership.raft").len() + 50);
    let before = tab.storage.items.clone();
    for (text, cause) in [
        (SPECIMEN[..30].to_owned(), "cut short"),
        (SPECIMEN[..SPECIMEN.len() - 3].to_owned(), "cut short"),
        (SPECIMEN.replacen("cluster", "clutter", 1), "altered"),
        (SPECIMEN.replacen("format 1", "format 3", 1), "newer version"),
        (SPECIMEN.to_owned() + &" ".repeat(16 << 20), "at most 16 MB"),
        (format!("{FILE_HEADER}\nstep a b right\nsolved elect-s3 1 elect-s3.A"), "cut short"),
        (FILE_HEADER.to_owned() + &"\n".repeat(1 << 20), "at most 1 MB"),
        (SPECIMEN.to_owned(), "storage is full"),
    ] {
        drop_file(&mut tab, "a.txt", &text);
        assert!(notice(&tab).contains(cause), "{cause}: {}", notice(&tab));
        assert_eq!(tab.storage.items, before);
        assert!(tab.model.visitor.course.progress().is_empty());
    }
}

#[test]
fn a_received_playlist_overwrites_no_run_and_stores_each_once() {
    let mut tab = Tab::open("");
    let own = story::demo();
    let other = own.replace("kill S1", "kill S2");
    tab.storage.set("run.A", &own);
    tab.storage.set("run.B", &own);
    let runs = [("A", &other), ("B", &own), ("Run 1", &own), ("Run 1", &other)];
    let runs = runs.map(|(name, text)| NamedRun { name: name.into(), text: text.clone() });
    tab.click_link(&pack_first_format(&runs));
    edit_lecture(&mut tab, LectureAction::Keep { presents: false });
    assert_eq!(tab.storage.get("playlist").unwrap(), "A 2\nB\nRun 1\nRun 1 (2)");
    assert_eq!(tab.model.run().name, "Run 2", "the fresh cluster makes room");
}

#[test]
fn a_script_that_mentions_a_link_is_a_script() {
    for mark in ["#playlist=AQ", "#own-lesson=AQ", "#run=AQ"] {
        for text in [
            format!("SET url \"x{mark}\"\n"),
            format!("# From https://example.org/{mark}\ncluster 3\n"),
            format!("cluster 3\n{mark}\n"),
            format!("SET url \"{mark}\"\nteleport S1\n"),
        ] {
            assert_eq!(FileKind::parse("a", &text), FileKind::Run, "{text}");
        }
        let mail = format!("Please note this link:\nhttps://example.org/{mark}");
        assert!(matches!(FileKind::parse("a", &mail), FileKind::Link(link) if link.ends_with(mark)));
    }
}

#[test]
fn news_from_another_tab_does_not_hide_that_a_run_was_left_unsaved() {
    let mut tab = Tab::open("");
    type_line(&mut tab, "kill S2");
    tab.click_link("#scenario=crash");
    type_line(&mut tab.open_beside(), "kill S3");
    tab.storage.leave_room(0);
    type_line(&mut tab, "kill S4");
    tab.go_back();
    assert!(notice(&tab).contains("couldn't store “A crashed leader”"), "{}", notice(&tab));
}

#[test]
fn leaving_an_unsaved_what_if_for_another_step_gives_a_warning() {
    let mut tab = Tab::open(QUESTION);
    tab.storage.leave_room(0);
    type_line(&mut tab, "SET x 1");
    tab.reload();
    assert!(tab.model.page().has_unsaved_work());
    tab.click_link("#lesson=02-leader-election");
    assert!(notice(&tab).contains("couldn't store “Leader election, step 3”"), "{}", notice(&tab));
}

#[test]
fn a_page_that_stays_after_its_last_save_goes_on_with_the_same_run() {
    let mut tab = tab_with_a_run();
    run_command_line(&mut tab.model, "kill S2");
    tab.model.effects.clear();
    let (_, replies) = storage::save_by_copy(&*tab.storage, &tab.model);
    assert!(tab.storage.runs()["Run 1"].contains("kill S2"));
    replies.into_iter().for_each(|reply| tab.send(reply));
    type_line(&mut tab, "kill S3");
    assert_eq!(stored_names(&tab), ["Run 1"]);
}
