//! Tests of the warnings about a run: that another version recorded it, and that it takes too much memory.

use std::sync::atomic::{AtomicUsize, Ordering};

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::runs::saved_run;
use crate::model::action::{Action, OpenAction, PageAction, SeekAction};
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::recording::{Bound, CORE, DigestTrail, Origin};
use crate::timeline::playback;

/// Rewrites a saved run as if another version had recorded it with the digests in `trail`.
fn as_other_version(text: &str, trail: DigestTrail) -> String {
    let (first, rest) = text.split_once('\n').unwrap();
    let rest: Vec<&str> = rest.lines().filter(|line| !line.starts_with("# Core ")).collect();
    format!("{first}\n{}{}\n", Origin { core_version: CORE + 1, trail }.comment(), rest.join("\n"))
}

fn open(text: String) -> Model {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "theirs".into(), text: Ok(text) });
    assert_eq!(model.place.screen.status, "theirs is open.");
    model
}

fn sample_run(last: &str) -> Model {
    let (mut model, _) = with_a_leader();
    for line in ["SET x 1", "run 300ms", last, "run 1s"] {
        run_command_line(&mut model, line);
    }
    model
}

#[test]
fn difference_is_reported_once_with_a_link_to_the_original_release() {
    let (theirs, ours) = (sample_run("kill S2"), sample_run("kill S3"));
    let mut model =
        open(as_other_version(&saved_run::write(ours.run()), theirs.run().timeline.player().origin().trail));
    let notice = model.place.screen.notice.clone().unwrap();
    assert!(notice.text.contains("This one plays it differently, beginning between "), "{}", notice.text);
    assert!(console_lines(&model).contains(&notice.text));
    let address = "https://example.org/v/0.1.0/#run=AQ".to_string();
    update(&mut model, Reply::ReleaseFound(address.clone()));
    assert_eq!(
        model.place.screen.notice.as_ref().unwrap().offer,
        Some(("Open it there", Action::Page(PageAction::Visit(address))))
    );
    update(&mut model, PageAction::Dismiss);
    update(&mut model, SeekAction::Start);
    assert_eq!(model.place.screen.notice, None, "it is said once");

    let text = saved_run::write(model.run());
    assert!(
        text.contains(&format!("\n# Core {} ", CORE + 1)),
        "as it is, it is still a run of that version: {text}"
    );
    run_command_line(&mut model, "SET y 1");
    assert!(
        saved_run::write(model.run()).contains(&format!("\n# Core {CORE} ")),
        "{}",
        saved_run::write(model.run())
    );
}

#[test]
fn run_that_plays_the_same_opens_without_a_notice() {
    let ours = sample_run("kill S3");
    let text = as_other_version(&saved_run::write(ours.run()), ours.run().timeline.player().origin().trail);
    assert_eq!(open(text).place.screen.notice, None);
}

#[test]
fn each_branch_keeps_its_origin() {
    let mut model = sample_run("kill S3");
    let before = Time(model.run().timeline.now().0 - 1_200_000);
    update(&mut model, SeekAction::ToTime(before));
    run_command_line(&mut model, "SET y 1");
    let text = saved_run::write(model.run());
    assert_eq!(text.matches("# Core ").count(), 2, "{text}");
    let other = text.replacen(&format!("#| # Core {CORE} "), &format!("#| # Core {} ", CORE + 1), 1);
    let mut again = open(other);
    assert_eq!(again.place.screen.notice, None);
    assert!(saved_run::write(again.run()).contains(&format!("#| # Core {} ", CORE + 1)));
    let left =
        again.run().branches.all.iter().find(|branch| branch.id != again.run().branches.open).unwrap().id;
    update(&mut again, BranchAction::Open(left));
    assert!(again.run().timeline.player().is_foreign());
    assert_eq!(again.place.screen.notice, None, "it plays alike");
}

#[test]
fn the_warning_about_memory_outlasts_the_lines_that_took_it() {
    static TAKEN: AtomicUsize = AtomicUsize::new(1);
    let (mut model, _) = with_a_leader();
    model
        .run_mut()
        .timeline
        .set_memory_limit(Bound { taken: || TAKEN.fetch_add(1, Ordering::Relaxed), most: 0 });
    let lines: String = (0..80).map(|number| format!("SET key{number} value\n")).collect();
    update(&mut model, Command::Typed(lines));
    model.run_mut().timeline.playback_mut().choose_speed(playback::REAL_TIME);
    model.run_mut().timeline.playback_mut().play();
    for _ in 0..200 {
        update(&mut model, Msg::Frame(50_000.0));
    }
    assert!(model.run().timeline.player().exceeds_memory_limit());
    assert!(model.place.screen.notice.as_ref().is_some_and(|notice| notice.text.contains("MB of memory")));
}
