//! Sends the viewer's statements to the real cluster, in order, and shows its answers.
//!
//! Links, files, lessons and scenarios never get here: each opens a run of its own, which ends the tracking.

use std::rc::Rc;

use crate::live::order::Order;
use crate::sim::statement::Statement;
use crate::ui::base::clock;
use crate::ui::state::console::state::line::LineContent;
use crate::ui::state::live::print;
use crate::ui::state::model::{LastKey, Model};
use crate::ui::state::msg::SideEffect;
use crate::ui::state::run::apply::refuse;
use crate::ui::state::types::live::{Live, Reply, Tracking};
use crate::words::language::phrase;

/// How long a shortcut's statement is held back, in microseconds, because its key may begin a word.
const SHORTCUT_DELAY: f64 = 600_000.0;
/// How long a statement waits for the answer to the one before. A stuck write must not hold up its remedy.
const MAX_WAIT: f64 = 1_000_000.0;

/// Takes a statement that is meant for the real cluster. Returns false if it is to be simulated.
#[inline(never)]
pub(crate) fn take(model: &mut Model, statement: &Statement) -> bool {
    let is_live = model.is_live();
    let Some(live) = &mut model.live else { return false };
    if live.tracking == Tracking::Soon {
        refuse(model, phrase!("live.real_servers_arent").text());
    } else if is_live && Order::of(statement).is_some() {
        live.outbox.queue.push_back(statement.clone());
        (live.answer, live.highlight) = (format!("{statement} …"), None);
        model.notice = None;
    } else if is_live && matches!(statement, Statement::Cut(_) | Statement::Heal(_)) {
        // One drag can cut many links. Simulating this one would open a branch, and the rest would be cut there.
        refuse(model, phrase!("live.real_cluster").text());
    } else {
        return false;
    }
    true
}

/// Sends the next statement if it is due.
#[inline(never)]
pub(crate) fn send_next(model: &mut Model) {
    let is_live = model.is_live();
    let Some(outbox) = model.live.as_mut().map(|live| &mut live.outbox) else { return };
    let may_be_word = matches!(model.last_key, Some(LastKey::Shortcut { .. }));
    let blocks = |sent| outbox.waited < MAX_WAIT || matches!(Order::of(sent), Some(Order::Process(..)));
    if is_live && may_be_word && outbox.waited < SHORTCUT_DELAY || outbox.sent.as_ref().is_some_and(blocks) {
        return;
    }
    let Some(statement) = outbox.queue.pop_front() else { return };
    (outbox.sent, outbox.waited) = (Some(statement.clone()), 0.0);
    model.last_key.take_if(|_| may_be_word);
    model.errands.push(SideEffect::Order(statement));
}

/// Keeps what the cluster has sent meanwhile, when the model from before a shortcut comes back.
pub(crate) fn take_back_shortcut(model: &mut Model, mut current: Box<Live>) {
    if let Some(before) = model.live.take() {
        (current.tracking, current.outbox.queue) = (before.tracking, before.outbox.queue);
        (current.answer, current.highlight) = (before.answer, before.highlight);
    }
    let is_other_run = current.feed.as_ref().is_some_and(|feed| !feed.continues(model.player.recording()));
    if is_other_run && current.tracking != Tracking::Off {
        current.load();
    }
    model.live = Some(current);
}

/// Shows the cluster's answer. If only the simulator can run the statement, returns it and those queued after it.
pub(super) fn on_reply(model: &mut Model, statement: Statement, reply: Reply) -> Option<Vec<Statement>> {
    let is_live = model.is_live();
    let live = model.live.as_mut()?;
    live.outbox.sent.take_if(|sent| *sent == statement);
    let line = match reply {
        Reply::OnlySimulated(why) if is_live => {
            let rest = std::mem::take(&mut live.outbox.queue);
            print(model, LineContent::Remark(why));
            return Some([statement].into_iter().chain(rest).collect());
        }
        Reply::Done(answer) => {
            Rc::make_mut(&mut model.talk).record_real_reply(&statement, &answer);
            let is_sentence = matches!(Order::of(&statement), Some(Order::Process(..)));
            live.answer = if is_sentence { answer } else { format!("{statement} → {answer}") };
            if is_live {
                model.guide.tried.record(&statement);
            }
            LineContent::Remark(live.answer.clone())
        }
        Reply::Failed(why) | Reply::OnlySimulated(why) => {
            Rc::make_mut(&mut model.talk).record_real_reply(&statement, &why);
            live.answer = format!("{statement} → {why}");
            LineContent::Refused(live.answer.clone())
        }
    };
    print(model, line);
    None
}

/// Says why a statement has opened a simulated branch of a real run.
pub(crate) fn describe_fork(model: &Model, statement: &Statement) -> String {
    let why = match model.tracks_real_time() {
        true => phrase!("live.impossible", statement = statement.to_string()).to_string(),
        false => phrase!("live.past_real").text().into(),
    };
    phrase!("live.branched", why = why, time = clock::seconds(model.now)).to_string()
}
