//! Finds servers that stop answering or sending.

use std::collections::{BTreeMap, BTreeSet};

use super::Sighting;
use super::window::Window;
use crate::foreign::log::{Event, Outcome, Rpc, ServerId, StepId};
use crate::foreign::progress::count;
use crate::foreign::text::seconds;

/// The number of waiting requests that shows a stuck server although it still sends.
const MIN_WAITING: usize = 3;
/// No shorter silence counts, in microseconds, because a tester may stop its servers without a line and end a moment
/// later. A run without any request shows no pace, so this is long for it if its test failed, and else five times as much.
const MIN_SILENCE: u64 = 2_000_000;

/// What a running server did last.
#[derive(Default)]
struct Activity {
    replied: Option<StepId>,
    sent: Option<StepId>,
    /// The `receive` of each request that came after its last reply and never got one.
    waiting: Vec<StepId>,
    is_down: bool,
}

impl Activity {
    /// Returns whether the server has sent nothing since about the time of a step.
    fn is_silent_since(&self, window: &Window, step: StepId) -> bool {
        self.sent.is_none_or(|sent| window.between(step, sent) < window.pace.timeout)
    }

    /// Returns the number of unanswered requests that failed at once, if that shows that the server's process has died.
    /// A stuck handler would keep its callers waiting.
    fn count_requests_after_death(&self, window: &Window) -> Option<usize> {
        let fails_within = |step: StepId, time: u64| {
            let ended = window.log.call_at(step).and_then(|call| call.ended);
            ended.is_some_and(|ended| ended > step && window.between(step, ended) < time)
        };
        let (first, later) = self.waiting.split_first()?;
        let failed = later.iter().filter(|step| fails_within(**step, window.pace.timeout / 8)).count();
        // The first request lasts until the panic has been printed.
        let has_died =
            fails_within(*first, window.pace.max_normal_delay()) && self.is_silent_since(window, *first);
        (has_died && failed >= MIN_WAITING && 2 * failed > later.len()).then_some(failed)
    }
}

fn find_activities(window: &Window) -> BTreeMap<ServerId, Activity> {
    let mut servers: BTreeMap<ServerId, Activity> = BTreeMap::new();
    for (step, event, call) in window.events() {
        match (event, call) {
            (Event::Start(id) | Event::Crash(id), _) if step < window.end => {
                servers.insert(id, Activity { is_down: event == Event::Crash(id), ..Activity::default() });
            }
            (Event::Send(_), Some(call)) if !call.is_ghost => {
                servers.entry(call.from).or_default().sent = Some(step)
            }
            // A message that isn't understood may be an answer itself.
            (Event::Receive(_), Some(call))
                if call.replied.is_none() && call.rpc != Rpc::Unknown && step < window.end =>
            {
                servers.entry(call.to).or_default().waiting.push(step);
            }
            (Event::Reply(_), Some(call)) => {
                let server = servers.entry(call.to).or_default();
                server.replied = Some(step);
                server.waiting.clear();
            }
            _ => {}
        }
    }
    servers.retain(|_, server| !server.is_down);
    servers
}

pub(super) fn find_interrupted_handler(window: &Window) -> Option<Sighting> {
    find_dead_process(window).or_else(|| find_panic(window))
}

/// Finds a server whose own process has died, while the tester went on.
fn find_dead_process(window: &Window) -> Option<Sighting> {
    let find_death = |(id, server): (ServerId, Activity)| {
        let failed = server.count_requests_after_death(window)?;
        Some((server.waiting[0], id, failed))
    };
    let (first, id, failed) = find_activities(window).into_iter().filter_map(find_death).min()?;
    // A tester that tidies up may kill a process just before it tells the network.
    let call = window.log.call_at(first).filter(|_| window.since(first) >= window.pace.max_normal_delay())?;
    let text = format!(
        "{} receives {} from {}, and never answers again. That request fails, and {failed} later ones fail at once, so its process has probably died",
        window.name(id),
        window.log.rpc_at(call.sent),
        window.name(call.from)
    );
    Some(Sighting::new(id, first, [Some(call.sent), call.ended], text))
}

fn find_panic(window: &Window) -> Option<Sighting> {
    window.log.outcome.filter(|outcome| *outcome == Outcome::Panic)?;
    let (log, end) = (window.log, window.end_line()?);
    let is_recent = |step: &StepId| window.between(*step, end) < window.pace.timeout;
    // Each running server's first unanswered request. Its other handlers may go on while the panic unwinds.
    let (mut handlers, mut down) = (BTreeMap::new(), BTreeSet::new());
    for (step, event, call) in window.events() {
        match (event, call) {
            (Event::Start(id), _) => _ = (handlers.remove(&id), down.remove(&id)),
            (Event::Crash(id), _) => _ = (handlers.remove(&id), down.insert(id)),
            (Event::Receive(_), Some(call))
                if call.replied.is_none() && is_recent(&step) && !down.contains(&call.to) =>
            {
                handlers.entry(call.to).or_insert(step);
            }
            _ => {}
        }
    }
    // A server that has been stuck for longer didn't cause the panic; a test's time limit did.
    let activities = find_activities(window);
    handlers
        .retain(|id, _| activities.get(id).and_then(|server| server.waiting.first()).is_none_or(is_recent));
    let (server, step) = handlers.iter().map(|(id, step)| (*id, *step)).min_by_key(|(_, step)| *step)?;
    let call = log.call_at(step)?;
    let others = match handlers.len() - 1 {
        0 => String::new(),
        others => format!(". {} had an unanswered request too", count(others, "other server")),
    };
    let text = format!(
        "The program panicked after {} had received {} from {}, and before it answered{others}",
        window.name(server),
        log.rpc_at(call.sent),
        window.name(call.from)
    );
    Some(Sighting::new(server, step, [Some(call.sent), Some(end)], text))
}

pub(super) fn find_stuck_handler(window: &Window) -> Option<Sighting> {
    // Where answers are messages that weren't understood, every handler seems stuck.
    let hides_answers = window.calls.iter().any(|call| call.rpc == Rpc::Unknown && call.replied.is_none())
        && window.calls.iter().all(|call| call.replied.is_none());
    let is_stuck = |(id, server): (ServerId, Activity)| {
        let first =
            *server.waiting.first().filter(|_| server.count_requests_after_death(window).is_none())?;
        let is_silent = server.is_silent_since(window, first);
        // A server with a leader may ignore candidates (dissertation, §4.2.3).
        let is_leaders = |step: &StepId| {
            window.log.call_at(*step).is_some_and(|call| matches!(call.rpc, Rpc::Append | Rpc::Snapshot))
        };
        let is_asked = server.waiting.len() >= MIN_WAITING && server.waiting.iter().any(is_leaders);
        let is_long = window.since(first) >= window.pace.max_normal_delay();
        (is_long && !hides_answers && (is_silent || is_asked)).then_some((first, id, server))
    };
    let (first, id, server) =
        find_activities(window).into_iter().filter_map(is_stuck).min_by_key(|(first, ..)| *first)?;
    let call = window.log.call_at(first)?;
    let text = format!(
        "{} receives {} from {}, and answers nothing in the {} that follow, with {} waiting",
        window.name(id),
        window.log.rpc_at(call.sent),
        window.name(call.from),
        seconds(window.since(first)),
        count(server.waiting.len(), "request")
    );
    let later = server.waiting[1..].last().copied().or_else(|| window.end_line());
    Some(Sighting::new(id, first, [server.replied.or(Some(call.sent)), later], text))
}

pub(super) fn find_silent_majority(window: &Window) -> Option<Sighting> {
    let (log, first) = (window.log, *window.connected.first().filter(|_| window.connected.len() > 1)?);
    // A leader outside may reach them in one direction.
    let heard =
        window.calls.iter().filter(|call| window.is_connected(call.to) && window.shown.may_reset_timer(call));
    let heard = heard.filter_map(|call| call.received).filter(|step| *step < window.end).max();
    let last = window.recent.last().map(|call| call.sent).max(heard).max(window.change)?;
    let long = match (window.calls.is_empty(), log.outcome) {
        (_, Some(Outcome::Passed)) => return None,
        (true, Some(Outcome::Failed | Outcome::Panic)) => MIN_SILENCE,
        (true, None) => 5 * MIN_SILENCE,
        (false, Some(Outcome::Failed | Outcome::Panic)) => window.pace.longest_timeout(),
        (false, None) => 2 * window.pace.longest_timeout(),
    };
    if window.since(last) < long.max(MIN_SILENCE) {
        return None;
    }
    let request = window.calls.iter().rfind(|call| window.is_connected(call.from) && call.sent < window.end);
    let names: Vec<String> = window.connected.iter().map(|id| window.name(*id)).collect();
    let (names, time) = (
        format!("{} and {}", names[..names.len() - 1].join(", "), names.last()?),
        seconds(window.since(last)),
    );
    let text = match log.calls.is_empty() {
        true => format!("{names} are running, but nobody sent anything in {time}"),
        false => {
            format!("{names} are running and a majority, but send each other no request in the last {time}")
        }
    };
    let (server, step) = request.map_or((first, last), |call| (call.from, call.sent));
    Some(Sighting::new(
        server,
        step,
        [Some(last).filter(|last| *last != step).or(window.change), window.end_line()],
        text,
    ))
}
