//! Changes a demo in the middle without losing its later lines, and marks the lines that a change has put in doubt.
//!
//! A demo is a run of the visitor's own that has captions. Its lines are the statements of its recording. An edit
//! replaces the recording, as one step that can be undone. `demo/editor.rs` turns the list's buttons into edits.

pub mod editor;
pub mod lines;
pub mod state;
pub mod winner;

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::features::branches::state::{BranchAction, Branches, UndoStep};
use crate::features::branches::{self, tree, undo};
use crate::features::demo::lines::{MAX_EDITED_EVENTS, Take};
use crate::features::demo::state::{Demo, Mark};
use crate::features::story::notes;
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::raft::Time;
use crate::recording::{Moment, Origin, Player, Timed};
use crate::words::language::phrase;

/// The list would be of no use with more lines.
pub(crate) const MAX_EDITED_LINES: usize = 200;

/// Returns whether the run is short enough to be edited.
pub(crate) fn is_short(player: &Player) -> bool {
    let acts = &player.recording().acts;
    let is_known = acts.last().is_none_or(|last| last.at <= player.timeline().until());
    acts.len() <= MAX_EDITED_LINES && (is_known || player.timeline().last().0 <= MAX_EDITED_EVENTS)
}

/// Finds the marks again if the run has changed.
pub(crate) fn update_marks(demo: &mut Demo, player: &Player) {
    if demo.marks_revision.replace(player.edition()) == Some(player.edition()) {
        return;
    }
    let may_have_marks = !demo.backdrops.is_empty() || player.timeline().refused.is_some();
    let take = (may_have_marks && is_short(player)).then(|| Take::of_recording(player.recording())).flatten();
    demo.marks = take.map(|take| find_marks(demo, &take)).unwrap_or_default();
}

fn find_marks(demo: &Demo, take: &Take) -> BTreeMap<usize, Mark> {
    let mut marks: BTreeMap<_, _> =
        take.refusals.iter().map(|(at, why)| (*at, Mark::Impossible(why.clone()))).collect();
    for (position, (caption, now)) in &take.captions {
        if let Some(before) = demo.backdrops.get(caption).filter(|before| before.differs_from(now)) {
            marks.insert(*position, Mark::Changed { caption: *caption, before: *before, now: *now });
        }
    }
    marks
}

/// Remembers what the captions stand over before an edit. A caption that is marked already keeps its first backdrop.
pub(crate) fn remember_backdrops(demo: &mut Demo, before: &Take) {
    // A caption that was deleted must not mark a new one with the same text.
    demo.backdrops.retain(|caption, _| before.captions.values().any(|(other, _)| other == caption));
    for (caption, backdrop) in before.captions.values() {
        demo.backdrops.entry(*caption).or_insert(*backdrop);
    }
}

/// Makes `take` the run, and goes to the moment after the line at `position`. The caller has pushed the undo step.
pub(crate) fn replace_run(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    take: &Take,
    latest: Time,
    position: Option<usize>,
) {
    let now = position
        .and_then(|position| take.acts.get(position))
        .map_or(Moment { at: Time(0), after: Some(0) }, moment_after);
    let latest = latest.max(take.player.now());
    let state = UndoStep {
        run: Rc::new(take.recording()),
        now,
        latest,
        origin: Origin::current(),
        // What the console has printed is about the run before the edit.
        console: Rc::default(),
        ..UndoStep::of(run, role)
    };
    // The marks come first, because loading the run also saves it.
    run.demo.marks = find_marks(&run.demo, take);
    undo::load_state(run, cx, &state);
    run.demo.marks_revision = Some(run.timeline.player().edition());
    run.guide.extends_demo = false;
    notes::show_as_story(run, role, cx);
    branches::record_playhead(&mut run.branches, &run.timeline);
}

pub(crate) fn moment_after(act: &Timed) -> Moment {
    Moment { at: act.at, after: Some(act.nth + 1) }
}

/// Makes a "what if" that has just got a caption part of the demo, which is the branch `story`. The visitor left that
/// branch at `left_at`. The demo's later lines follow the new ones, delayed by the time that those take.
pub(crate) fn adopt_what_if(run: &mut Run, role: &mut Role, cx: &mut Context, story: u32, left_at: Time) {
    let Some(branch) = run.branches.get(story).cloned() else { return };
    let own = run.timeline.player().recording();
    let shared = own.acts.iter().zip(branch.run.acts.iter()).take_while(|(own, other)| own == other).count();
    let later_count = branch.run.acts.len() - shared;
    if later_count == 0 {
        return close_what_if(&mut run.branches, story);
    }
    let caption = run.timeline.player().executed_statement_count().checked_sub(1);
    let before = Take::of_recording(&branch.run).filter(|_| branch.run.acts.len() <= MAX_EDITED_LINES);
    let joined = before.as_ref().zip(Take::of_recording(own)).and_then(|(before, mut take)| {
        let delay = take.player.now().max(left_at) - left_at;
        for mut line in before.lines[shared..].iter().cloned() {
            line.postpone(delay);
            take.play(line)?;
        }
        Some((take, delay))
    });
    let Some((before, (take, delay))) = before.zip(joined) else {
        let text = phrase!("demo.left_in_branch", n = later_count, name = branch.name).to_string();
        cx.screen.notice =
            Some(Notice::new(text, phrase!("branches.undo").text(), Action::Branch(BranchAction::Undo)));
        return;
    };
    close_what_if(&mut run.branches, story);
    remember_backdrops(&mut run.demo, &before);
    replace_run(run, role, cx, &take, branch.latest + delay, caption);
    let text = match run.demo.marks.len() {
        0 => phrase!("demo.inserted", n = later_count),
        marked => phrase!("demo.inserted.marked", n = marked),
    };
    cx.screen.notice = Some(Notice::new(
        text.to_string(),
        phrase!("branches.undo").text(),
        Action::Branch(BranchAction::Undo),
    ));
}

/// Lets the branch `story` go on with the open branch's run, and removes the open branch.
fn close_what_if(branches: &mut Branches, story: u32) {
    let what_if = std::mem::replace(&mut branches.open, story);
    tree::remove_branch(Rc::make_mut(&mut branches.all), what_if);
}
