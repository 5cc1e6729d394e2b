//! Branches of a run. Changing the past keeps the original future as a branch.
//!
//! A branch is a recording and a playhead position. To open one, the player replays it from the last point
//! that it shares with the current recording.

pub mod notes;
pub mod state;
pub mod tree;
pub mod undo;

use std::rc::Rc;

pub(crate) use crate::features::branches::undo::{discard_step, push_step, record_playhead, replace_run};

use crate::base::clock;
use crate::chart::words::name_choice;
use crate::facts;
use crate::features::branches::state::{Branch, BranchAction, Branches, UndoStep, branch, unique_name};
use crate::features::branches::undo::{load_state, redo, undo};
use crate::features::commands::console::line::LineContent;
use crate::features::compare::state::OtherRun;
use crate::features::runs::state::{MAIN_BRANCH, show_name};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::{ServerId, Time};
use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// Applies a user action to the branches.
pub fn change(run: &mut Run, role: &Role, cx: &mut Context, fork: BranchAction) {
    match fork {
        BranchAction::Undo => undo(run, role, cx),
        BranchAction::Redo => redo(run, role, cx),
        BranchAction::Open(id) => open(run, role, cx, id),
        BranchAction::Name(id, name) => replace_all(run, role, cx, with_name(&run.branches, id, name.trim())),
        BranchAction::Delete(id) => replace_all(run, role, cx, without(&run.branches, id)),
    }
}

/// Like [`fork`], with the state that the old branch keeps. The waiting commands stay with that branch.
pub(crate) fn fork_from(
    run: &mut Run,
    role: &Role,
    cx: &mut Context,
    before: &UndoStep,
    statement: &Statement,
) -> String {
    let leaving = list_leaving(run, before);
    run.commands.begin_branch(leaving);
    if run.branches.all.is_empty() {
        let trunk = branch(before, 0, MAIN_BRANCH.into(), None);
        run.branches.all = Rc::new(vec![trunk]);
        run.branches.open = 0;
    }
    let open = run.branches.open;
    save_branch(&mut run.branches, before, open);
    let from = run.branches.parent_for(open, run.timeline.player().recording(), run.timeline.now());
    let old = run.branches.name().to_string();
    let id = find_free_id(&cx.page(run, role));
    let name = name_choice(statement).unwrap_or_else(|| statement.to_string());
    let name = unique_name(run.branches.all.iter(), &name);
    let new = branch(before, id, name, Some((from, run.timeline.now())));
    Rc::make_mut(&mut run.branches.all).push(new);
    run.branches.open = id;
    old
}

/// Renames the open branch, which a press has just begun with a load, after the fault that the press was for.
pub(crate) fn name_after_fault(branches: &mut Branches, fault: &Statement) {
    let renamed = name_choice(fault).and_then(|name| with_name(branches, branches.open, &name));
    if let Some(all) = renamed {
        branches.all = Rc::new(all);
    }
}

/// Returns the servers whose removal is under way at the playhead, and that the branch `before` switches off afterwards.
fn list_leaving(run: &Run, before: &UndoStep) -> Vec<ServerId> {
    let cluster = &run.timeline.player().checked().cluster;
    let is_under_way = |id: ServerId| facts::latest_removal(cluster, id).is_some_and(|it| it.state.is_open());
    let is_switched_off = |id: ServerId| {
        let mut later = before.run.acts.iter().rev().take_while(|act| act.at >= run.timeline.now());
        before.queue.reopened_at.is_some()
            || before.queue.leaving.contains(&id)
            || later.any(|act| act.statement == Statement::Kill(id))
    };
    cluster.machines.keys().copied().filter(|id| is_under_way(*id) && is_switched_off(*id)).collect()
}

/// Returns the id for a new branch. A deleted branch's id stays taken while an item of the lecture names it.
fn find_free_id(page: &RunPage) -> u32 {
    let items = page.visitor.lecture.items().iter().filter(|item| item.run_name() == Some(&page.run.name));
    let mut taken: Vec<u32> = page.run.branches.all.iter().map(|branch| branch.id).collect();
    let mut id = taken.iter().copied().max().unwrap_or(0);
    for item in items {
        if let OtherRun::Branches(one, other) = OtherRun::from_change(&item.change) {
            taken.extend([one, other]);
        }
    }
    while taken.contains(&id) {
        id = id.wrapping_add(1);
    }
    id
}

/// Stores `state` in the branch that is being closed.
fn save_branch(branches: &mut Branches, state: &UndoStep, open: u32) {
    let UndoStep { run, now, latest, origin, console, queue, .. } = state.clone();
    if let Some(branch) = branches.get_mut(open) {
        (branch.run, branch.now, branch.latest, branch.console) = (run, now, latest, console);
        branch.origin = origin;
        branch.queue = queue;
    }
}

fn open(run: &mut Run, role: &Role, cx: &mut Context, id: u32) {
    let Some(wanted) = run.branches.get(id).cloned().filter(|_| id != run.branches.open) else {
        return;
    };
    push_step(run, role, cx);
    let before = UndoStep::of(run, role);
    let old = run.branches.open;
    save_branch(&mut run.branches, &before, old);
    run.branches.open = id;
    let Branch { run: recording, now, latest, origin, console, queue, name, .. } = wanted;
    let all = run.branches.all.clone();
    load_state(
        run,
        cx,
        &UndoStep { branches: all, open: id, run: recording, now, latest, origin, console, queue, ..before },
    );
    run.print(LineContent::Remark(phrase!("message.open", run = show_name(&name)).to_string()));
}

/// Replaces the list of branches, as a step that can be undone. `None` changes nothing.
fn replace_all(run: &mut Run, role: &Role, cx: &mut Context, all: Option<Vec<Branch>>) {
    let Some(all) = all else { return };
    push_step(run, role, cx);
    run.branches.all = Rc::new(all);
}

/// Returns the branches with one of them renamed; `None` if the name is empty or changes nothing.
fn with_name(branches: &Branches, id: u32, name: &str) -> Option<Vec<Branch>> {
    let name: String = name.chars().filter(|letter| !letter.is_control()).take(60).collect();
    let new = unique_name(branches.all.iter().filter(|branch| branch.id != id), &name);
    let mut all = branches.all.to_vec();
    let branch = all.iter_mut().find(|branch| branch.id == id && branch.name != new && !name.is_empty())?;
    branch.name = new;
    Some(all)
}

/// Returns the branches without one of them, whose children are kept; `None` if that branch is open or doesn't exist.
fn without(branches: &Branches, id: u32) -> Option<Vec<Branch>> {
    branches.get(id).filter(|_| id != branches.open)?;
    let mut all = branches.all.to_vec();
    tree::remove_branch(&mut all, id);
    Some(all)
}

/// Returns the message shown after the past was changed.
pub(crate) fn describe_fork(now: Time, old: &str) -> String {
    phrase!("branches.forked", time = clock::seconds(now), name = show_name(old)).to_string()
}
