//! Tests that what the page of commit 1884b4c1 stored plays as it did there, also after it is saved again.

use super::tabs::reload;
use super::*;
use crate::features::lessons::link::Link as LessonLink;
use crate::features::lessons::place::AnswerState;
use crate::features::runs::pending::Request;
use crate::features::runs::state::hash_text;
use crate::lesson::json;
use crate::model::action::{Action, OpenAction, SeekAction};
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::page_fixture;
use crate::recording::Player;
use crate::shell::tests::stage::enter;

/// Returns the digest that commit 1884b4c1 had at the end of a run.
fn find_digest(name: &str) -> String {
    let digests = specimen("1884b4c1/digests.txt");
    digests.lines().find_map(|line| line.strip_prefix(&format!("{name} "))).unwrap()[..16].into()
}

/// Checks each branch of a run, before and after it is saved again.
fn check_run(name: &str, text: String) {
    let first = open("run.raft", text);
    let second = open("run.raft", saved_run::write(first.run()));
    for mut model in [first, second] {
        update(&mut model, SeekAction::Latest);
        model.with_run(|run, _, _| {
            run.timeline.move_to(crate::recording::Moment::end_of(run.timeline.latest()))
        });
        assert_eq!(model.run().timeline.player().digest().to_string(), find_digest(name), "{name}");
        assert!(!model.run().timeline.player().is_foreign());
        for branch in model.run().branches.all.iter().filter(|branch| branch.id != model.run().branches.open)
        {
            let mut player = Player::open((*branch.run).clone()).unwrap();
            player.run_to(branch.latest);
            assert_eq!(player.digest().to_string(), find_digest(&format!("{name}#{}", branch.id)));
            assert!(branch.origin.is_current());
        }
    }
}

#[test]
fn saved_runs_keep_the_digests_of_all_their_branches() {
    for name in ["runs/demo.raft", "runs/prompt.raft", "runs/waiting-sent.raft"] {
        check_run(name, specimen(&format!("1884b4c1/{name}")));
    }
}

#[test]
fn the_runs_of_a_lecture_keep_their_digests() {
    let link = specimen("1884b4c1/lecture-link.txt");
    let mut model = new_model();
    update(&mut model, Msg::linked(link[link.find('#').unwrap()..].trim().into()));
    let runs = &model.place.lecture.received().unwrap().runs;
    assert_eq!(runs.len(), 2);
    for run in runs {
        check_run(&format!("stored/{}", run.name.replace(' ', "-")), run.text.clone());
    }
}

#[test]
fn waiting_commands_do_what_they_would_have_done() {
    let mut model = reload("branches");
    assert_eq!(model.run().timeline.player().digest().to_string(), find_digest("stored/Run-2"));
    enter(&mut model, "heal");
    enter(&mut model, "run 3s");
    assert_eq!(model.run().timeline.player().digest().to_string(), find_digest("runs/waiting-sent.raft"));
}

#[test]
fn lines_that_are_added_to_an_old_run_have_the_new_meanings() {
    let mut model = open("old.raft", "# Core 4\ncluster 3\nat 1s\n".into());
    for line in ["SET lock me TTL 100ms", "run 1s", "partition S1"] {
        enter(&mut model, line);
    }
    assert_eq!(statements(&model).last().unwrap(), "partition S1 | S2 S3");
    assert!(model.run().commands.transcript().to_text().contains("lock = me has expired"));
}

#[test]
fn a_converted_run_is_a_copy_of_the_old_one_and_keeps_its_deleted_ending() {
    let header = "# A run of Raftarium, left at 0 us, speed 2, 1 statements\n# Core 4\n";
    let ending = format!("# No stop after: {}\n", hash_text("partition S1"));
    let old = format!("{header}{ending}cluster 3\nseed 1\nat 1s/0 partition S1\nat 2s\n");
    let model = open("old.raft", old.clone());
    assert_eq!(model.run().demo.no_ending_after(), Some(hash_text("partition S1 | S2 | S3")));
    let converted = saved_run::write(model.run());
    assert!(saved_run::is_copy_of(&old, &converted));
    assert!(!saved_run::is_copy_of(&old.replace("S1", "S2"), &converted));
}

#[test]
fn links_keep_their_digests() {
    for name in ["commands", "deadline", "demo", "locked", "partition"] {
        let name = format!("links/{name}.txt");
        let mut model = page_fixture::at_address(specimen(&format!("1884b4c1/{name}")).trim());
        model.with_run(|run, _, _| run.timeline.play_until(run.timeline.latest()));
        assert_eq!(model.run().timeline.player().digest().to_string(), find_digest(&name), "{name}");
    }
}

#[test]
fn the_runs_of_a_backup_keep_their_digests() {
    let mut model = new_model();
    let text = Ok(specimen("1884b4c1/backup.txt"));
    update(&mut model, OpenAction::Text { name: "a.txt".into(), text });
    let Some(Request::MergeBackup(backup)) = model.services.pending.requests.pop() else { panic!() };
    assert_eq!((backup.playlist.len(), backup.runs.len()), (3, 2));
    assert!(backup.progress.contains("solved elect-s3 1 "));
    for run in backup.runs {
        check_run(&format!("stored/{}", run.name.replace(' ', "-")), run.text);
    }
}

#[test]
fn a_tab_reopens_with_its_other_branch() {
    check_run("stored/Run-2", saved_run::write(reload("branches").run()));
}

#[test]
fn an_own_lesson_plays_as_its_author_saw_it() {
    let mut model = page_fixture::at_address(specimen("1884b4c1/own-lesson.txt").trim());
    for effect in std::mem::take(&mut model.effects) {
        if let Effect::Judge(texts) = effect {
            update(&mut model, Reply::DraftsJudged(Some(json::preview(&texts))));
        }
    }
    // Its scripts expect the old meanings. It was handed out without a list of misconceptions.
    assert_eq!(model.services.drafts.as_ref().unwrap().faults(), []);
    let question = LessonAction::Open(LessonLink::lesson("locks", Some("a-split")));
    for msg in [question, LessonAction::Skip, LessonAction::Answer(Some(0)), LessonAction::Skip] {
        update(&mut model, Action::Lesson(msg));
    }
    assert_eq!(model.open_lesson().at().answer, AnswerState::Told(Some(0), vec![true, false]));
}

#[test]
fn the_links_for_homework_a_result_and_a_puzzle_open() {
    let addresses = specimen("1884b4c1/addresses.txt");
    let visit =
        |name| open_address(addresses.lines().find_map(|line| line.strip_prefix(name)).unwrap().trim());
    assert_eq!(visit("homework").open_lesson().homework().fragment(), "#homework=elect-s3,stop-the-service");
    let mut result = visit("result");
    update(&mut result, Input::JudgeNext);
    assert!(result.visitor.marking.results().unwrap().judgements[0].verdict.is_ok());
    assert_eq!(
        visit("puzzle").page().puzzles().unwrap().solution().table.logs,
        [&[1, 2, 4][..], &[1, 2], &[1, 3]]
    );
}
