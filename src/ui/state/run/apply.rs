//! Applies statements to the cluster, whether they were typed or clicked.

use std::rc::Rc;

use crate::sim::event::{EventId, Trigger};
use crate::sim::real::RealEvent;
use crate::sim::statement::Statement;
use crate::ui::state::console::command::LastStatement;
use crate::ui::state::console::state::line::LineContent;
use crate::ui::state::guide;
use crate::ui::state::lesson;
use crate::ui::state::live::orders;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, UserAction};
use crate::ui::state::notice::Notice;
use crate::ui::state::run::{actions, assignment, branches, notes, runs};
use crate::ui::state::screen::Dialog;
use crate::ui::state::time::seek::{finish_seek, sync_with_player};

/// Applies a statement from a button or gesture, and echoes it in the console.
pub(crate) fn apply_from_ui(model: &mut Model, statement: Statement) {
    let text = statement.to_string();
    model.heard = LastStatement { asker: model.heard.asker, ..LastStatement::since(&model.player) };
    Rc::make_mut(&mut model.talk).append(model.now, LineContent::Clicked(text));
    apply_statement(model, statement);
}

/// Applies a statement to the real cluster if the page shows one live, and else to the simulated one.
pub(crate) fn apply_statement(model: &mut Model, statement: Statement) {
    let allowed = assignment::allows(model, &statement);
    if let Err(why) = allowed.and_then(|()| lesson::sync::before_action(model, &statement)) {
        return refuse(model, &why);
    }
    if !(model.live.is_some() && orders::take(model, &statement)) {
        simulate(model, statement);
    }
}

/// Applies a statement at the playhead. In the past or in a real run this creates a branch, unless it is a note.
pub(crate) fn simulate(model: &mut Model, statement: Statement) {
    finish_seek(model);
    let was_real = model.player.checked().cluster.is_replay();
    if was_real
        && model.stepping.is_none()
        && matches!(&statement, Statement::Real(event) if **event != RealEvent::Off)
    {
        return refuse(model, "only real servers write `real` lines");
    }
    let is_note = matches!(statement, Statement::Note(_));
    let forked = !is_note
        && (was_real && model.stepping.is_none()
            || model.now < model.latest
            || has_simultaneous_statement_ahead(model));
    branches::push_step(model);
    let name = statement.clone();
    let asking_client = match &statement {
        Statement::Ask { client, .. } => Some(*client),
        _ => None,
    };
    let before = model.player.events().last().map_or(EventId(0), |event| event.id);
    let done = match &statement {
        Statement::Note(text) => notes::insert(model, text),
        _ => model.player.act(statement),
    };
    let old = (forked && done.is_ok()).then(|| branches::fork(model, &name));
    let description = old.map(|old| match was_real {
        true => orders::describe_fork(model, &name),
        false => branches::describe_fork(model.now, &old),
    });
    if done.is_ok() {
        guide::record_statement(model, &name);
    }
    runs::schedule_save(model);
    model.notice = None;
    let console = Rc::make_mut(&mut model.talk);
    match done {
        Ok(()) => {
            model.heard.asker = asking_client.or(model.heard.asker);
            if let Some(description) = description {
                console.undo_after(model.now);
                model.asked = None;
                console.append(model.now, LineContent::Remark(description.clone()));
                model.notice = Some(Notice::new(description, "Undo", Msg::Fork(branches::BranchMsg::Undo)));
                model.latest = model.now;
            }
            console.link_to_event(model.player.events().last().map_or(EventId(0), |event| event.id));
            if let Some(client) = asking_client {
                console.await_answer(model.now, &model.player.checked().cluster, client);
            }
            branches::record_playhead(model);
        }
        Err(why) => {
            branches::discard_step(model);
            return refuse(model, &why.to_string());
        }
    }
    sync_with_player(model);
    lesson::sync::after_action(model, &name, before);
}

/// Returns whether the next event is a statement with the same timestamp as the playhead.
fn has_simultaneous_statement_ahead(model: &Model) -> bool {
    let next = model.player.kept_events().get(model.player.events().len());
    next.is_some_and(|next| next.at == model.now && matches!(next.trigger, Trigger::Act(_)))
}

/// Shows why a statement was refused, in the console and the caption.
pub(crate) fn refuse(model: &mut Model, why: &str) {
    model.heard.refused = Some(why.into());
    Rc::make_mut(&mut model.talk).append(model.now, LineContent::Refused(why.into()));
    model.telling.refuse(model.now, why);
    sync_with_player(model);
}

pub(crate) fn perform(model: &mut Model, action: UserAction) {
    model.screen.dialog.take_if(|dialog| *dialog == Dialog::Menu);
    match actions::statement(model, action) {
        Ok(statement) => apply_from_ui(model, statement),
        Err(why) => {
            Rc::make_mut(&mut model.talk).append(model.now, LineContent::Remark(why.into()));
            model.telling.refuse(model.now, why);
        }
    }
}
