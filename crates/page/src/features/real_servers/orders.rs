//! Sends the viewer's statements to the real cluster, in order, and shows its answers.
//!
//! Links, files, lessons and scenarios never get here: each opens a run of its own, which ends the tracking.

use crate::base::clock;
use crate::features::commands::console::line::LineContent;
use crate::features::real_servers::state::{Live, OrderReply};
use crate::live::order::Order;
use crate::model::activity::Activity;
use crate::model::run::Run;

use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// How long a shortcut's statement is held back, in microseconds, because its key may begin a word.
const SHORTCUT_DELAY: f64 = 600_000.0;
/// How long a statement waits for the answer to the one before. A stuck write must not hold up its remedy.
const MAX_WAIT: f64 = 1_000_000.0;

/// Queues a statement for the real cluster.
pub fn send(live: &mut Live, statement: Statement) {
    (live.answer, live.highlight) = (format!("{statement} …"), None);
    live.outbox.queue.push_back(statement);
}

/// Returns the next statement to send, if it is due. `may_be_word` says whether the latest shortcut may yet be taken back.
pub(crate) fn take_due(live: &mut Live, may_be_word: bool, is_live: bool) -> Option<Statement> {
    let outbox = &mut live.outbox;

    let blocks = |sent| outbox.waited < MAX_WAIT || matches!(Order::of(sent), Some(Order::Process(..)));
    if is_live && may_be_word && outbox.waited < SHORTCUT_DELAY || outbox.sent.as_ref().is_some_and(blocks) {
        return None;
    }
    let statement = outbox.queue.pop_front()?;
    (outbox.sent, outbox.waited) = (Some(statement.clone()), 0.0);

    Some(statement)
}

/// Keeps what the cluster has sent meanwhile, when the model from before a shortcut comes back.
pub(crate) fn take_back_shortcut(current: &mut Live, before: Option<Box<Live>>, activity: &Activity) {
    if let Some(before) = before {
        current.outbox.queue = before.outbox.queue;
        (current.answer, current.highlight) = (before.answer, before.highlight);
    }
    let is_outdated = |run: &Run| {
        let is_other_run =
            current.feed.as_ref().is_some_and(|feed| !feed.continues(run.timeline.player().recording()));
        is_other_run && run.timeline.tracks_real_time()
    };
    if activity.is_connecting() || activity.run().is_some_and(is_outdated) {
        current.load();
    }
}

fn join_answer(asked: impl std::fmt::Display, answer: &str) -> String {
    format!("{asked} → {answer}")
}

/// Returns whether the bar's line is the answer to `asked`.
pub(super) fn is_answer_to(line: &str, asked: &str) -> bool {
    line.starts_with(&join_answer(asked, ""))
}

/// Shows the cluster's answer. If only the simulator can run the statement, returns it and those queued after it.
pub(crate) fn on_reply(
    run: &mut Run,
    live: &mut Live,

    statement: Statement,
    reply: OrderReply,
) -> Option<Vec<Statement>> {
    let is_live = run.timeline.is_live();
    let line = match reply {
        OrderReply::OnlySimulated(why) if is_live => {
            let rest = std::mem::take(&mut live.outbox.queue);
            run.print(LineContent::Remark(why));
            return Some([statement].into_iter().chain(rest).collect());
        }
        OrderReply::Done(answer) => {
            run.output_mut().record_real_reply(&statement, &answer);
            let is_sentence = matches!(Order::of(&statement), Some(Order::Process(..)));
            live.answer = if is_sentence { answer } else { join_answer(&statement, &answer) };
            if is_live {
                run.guide.tried.record(&statement);
            }
            LineContent::Remark(live.answer.clone())
        }
        OrderReply::Failed(why) | OrderReply::OnlySimulated(why) => {
            run.output_mut().record_real_reply(&statement, &why);
            live.answer = join_answer(&statement, &why);
            LineContent::Refused(live.answer.clone())
        }
    };
    run.print(line);
    None
}

/// Says why a statement has opened a simulated branch of a real run.
pub(crate) fn describe_fork(run: &Run, statement: &Statement) -> String {
    let why = match run.timeline.tracks_real_time() {
        true => phrase!("live.impossible", statement = statement.to_string()).to_string(),
        false => phrase!("live.past_real").text().into(),
    };
    phrase!("live.branched", why = why, time = clock::seconds(run.timeline.now())).to_string()
}
