//! What the page draws of a log.

use super::{Script, vote};
use crate::foreign::palette::Palette;
use crate::foreign::scene::Cell::{Held, Maybe, Unknown};

#[test]
fn the_fault_shows_the_entry_that_it_is_about() {
    let mut script = Script::replicated();
    script.send("bc", "RequestVote", vote(2, (0, 0))).restart("c");
    let run = script.judge();
    let fault = run.fault.as_ref().unwrap().step;
    let [at, after] = [fault, fault + 1].map(|step| run.scene(step, 0));
    assert_eq!((at.disputed, &at.servers[1].cells[..3]), (Some((1, 1)), &[Held(1), Held(1), Unknown][..]));
    assert_eq!((after.disputed, &after.servers[1].cells[..2]), (None, &[Maybe(1), Maybe(1)][..]));
}

#[test]
fn a_run_opens_at_its_evidence_whose_terms_differ_in_colour() {
    let mut script = Script::replicated();
    script.restart("c").send("bc", "RequestVote", vote(11, (0, 0)));
    let run = script.judge();
    assert_eq!(run.log.describe(run.opening_step())[0], "b answers AppendEntries from a");
    let palette = Palette::of(&run);
    assert_ne!(palette.hue(1), palette.hue(11));
    let run = Script::replicated().apply("a", 1, 1).apply("a", 1, 1).restart("c").judge();
    assert_eq!(run.log.steps[run.opening_step()].line, 18);
}

#[test]
fn an_entry_is_committed_once_its_leader_has_announced_that() {
    let mut script = Script::replicated();
    let list_committed = |script: &Script| {
        let run = script.judge();
        let scene = run.scene(run.log.steps.len() - 1, 0);
        [0, 1].map(|column| scene.is_committed(&scene.servers[1], column))
    };
    assert_eq!(list_committed(&script), [false, false]);
    script.append("ab", 1, (2, 1), &[], 1, true);
    assert_eq!(list_committed(&script), [true, false]);
}

#[test]
fn terms_never_fall_along_a_log() {
    let mut script = Script::replicated();
    script.append("ac", 1, (0, 0), &[1, 1, 1, 1], 0, true);
    // d and e are as far behind as b, so they elect it.
    script.restart("d").restart("e").vote("bd", 2, (2, 1), true).vote("be", 2, (2, 1), true);
    script.append("bc", 2, (2, 1), &[2], 0, true);
    let run = script.judge();
    assert_eq!(run.fault, None);
    let scene = run.scene(run.log.steps.len() - 1, 0);
    assert_eq!(scene.servers[2].cells[..4], [Held(1), Held(1), Held(2), Unknown]);
}
