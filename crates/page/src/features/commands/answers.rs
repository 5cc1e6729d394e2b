//! Puts what became of a command into words, as of the playhead.

use std::cmp::Reverse;

use crate::facts::{
    self, ChangeGoal, ChangeObstacle, ChangeState, LogTimeLag, Reply, TimeLeft, Trace, WatchProgress,
};
use crate::features::commands::action::{self, QueueAction};
use crate::features::commands::console::answer::{describe_watch, list_changes};
use crate::features::commands::console::issued::{Listed, Rank, RecordedLine, Source};
use crate::features::commands::console::line::{CommandReply, Unrecorded};
use crate::features::commands::console::mistakes;
use crate::features::commands::console::spelling::{self, print_operation};
use crate::features::commands::queue::state::Waiting;
use crate::features::commands::transcript::state::Answer;
use crate::features::commands::{order, waiting};
use crate::features::demo::state::Mark;
use crate::features::stage::network;
use crate::features::story::notes;
use crate::model::action::{Action, TimeAction};
use crate::model::activity::Role;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::membership::Change;
use crate::raft::{ServerId, Time};
use crate::recording::{Author, Player, Timed};
use crate::script::presets::LIKE_ETCD;
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::event::{EventId, Trigger};
use crate::sim::packet::{Body, Packet};
use crate::sim::settings::{Reads, Setting};
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::{Command, Kind, Response, shown};
use crate::story::answers::{self, AnswerState};
use crate::story::sides::is_gone;
use crate::story::{Scene, idle_client};
use crate::timeline::Timeline;
use crate::timeline::playback::REAL_TIME;
use crate::words::language::{Phrase, Slot, phrase};
use crate::{why, words};

/// The number of answers under the field.
const MAX_ANSWERS: usize = 2;
/// The number of a client's latest calls among which a request is looked for.
const MAX_SEARCHED_CALLS: usize = 256;
/// The write that moves the log's time. *Why?* suggests the same one where any write would do.
const ANY_WRITE: &str = "INCR writes";

/// Returns the answers to the newest commands, newest first. A command that still waits in the queue counts from when it was
/// entered.
pub fn latest(page: &RunPage) -> Vec<Answer> {
    let recording = page.run.timeline.player().recording();
    let mut answers = Vec::new();
    for waiting in page.run.commands.queue.entered(&page.run.timeline).rev().take(MAX_ANSWERS) {
        let rank = Rank::of_queued(recording, waiting.entered_at, waiting.line.turn);
        answers.push((rank, of_waiting(page.run, waiting)));
    }
    answers.extend(list_answered(page).take(MAX_ANSWERS).map(|it| (it.rank, of_command(page, &it))));
    answers.sort_by_key(|(rank, _)| Reverse(*rank));
    answers.into_iter().take(MAX_ANSWERS).map(|(_, answer)| answer).collect()
}

/// Returns the commands whose answers the field may show, newest first. A story's captions say what its own commands do.
fn list_answered<'a>(page: &'a RunPage) -> impl Iterator<Item = Listed<'a>> {
    let is_story = notes::are_told(page);
    page.run.listing().list_answered().take_while(move |command| !(command.is_reopened && is_story))
}

/// Returns the answers under the field, newest first, each with whether it is news. That is an older command whose answer
/// has changed since the newest command; it takes the second place.
pub fn under_field(page: &RunPage) -> Vec<(Answer, bool)> {
    if page.surface.asks_class() {
        return list_for_class(page).into_iter().map(|answer| (answer, false)).collect();
    }
    let mut answers = latest(page).into_iter().map(|answer| (answer, false));
    let Some(newest) = answers.next() else { return Vec::new() };
    let news = page
        .run
        .commands
        .transcript
        .news
        .last()
        .and_then(|line| page.run.commands.transcript.find_answer(*line));
    let older = news.map(|answer| (answer.clone(), true)).or(answers.next());
    let older = older.filter(|_| !newest.0.is_explained);
    [newest].into_iter().chain(older).collect()
}

/// Returns what a class sees, newest first: the two newest store commands. Another command comes before them only while it
/// is the newest, has more to say than "Done", and no mistake in the field needs its room.
fn list_for_class(page: &RunPage) -> Vec<Answer> {
    let is_request = |statement: Option<&Statement>| matches!(statement, Some(Statement::Ask { .. }));
    let waiting = page
        .run
        .commands
        .queue
        .entered(&page.run.timeline)
        .rev()
        .map(|it| (is_request(Some(&it.statement)), of_waiting(page.run, it)));
    let issued = list_answered(page)
        .enumerate()
        .filter(|(nth, command)| *nth == 0 || is_request(command.statement()))
        .map(|(_, command)| (is_request(command.statement()), of_command(page, &command)));
    let mut answers = Vec::new();
    let mut requests = 0;
    for (nth, (is_request, answer)) in waiting.chain(issued).enumerate() {
        let is_notable = nth == 0
            && page.run.commands.mistake.is_none()
            && (answer.has_failed || !answer.detail.is_empty());
        if is_request || is_notable {
            answers.push(answer);
        }
        requests += usize::from(is_request);
        if requests == MAX_ANSWERS {
            break;
        }
    }
    answers
}

/// Returns the newest command with its answer, for the empty field while presenting; `None` if `list_for_class` has it.
pub fn describe_unlisted(page: &RunPage) -> Option<String> {
    let newest = latest(page).into_iter().next().filter(|it| it.is_typed && !it.result.is_empty())?;
    let is_listed = list_for_class(page).first() == Some(&newest);
    (!is_listed).then(|| format!("{} → {}", newest.command, newest.result))
}

/// Describes a command that waits in the queue.
pub(crate) fn of_waiting(run: &Run, waiting: &Waiting) -> Answer {
    let Waiting { id, statement, .. } = waiting;
    let Answer { command, is_typed, .. } = spell_waiting(waiting);
    let cluster = &run.timeline.frame().cluster;
    let scene = Scene::of(cluster);
    let detail = waiting::describe(&run.commands, cluster, statement);
    Answer {
        command,
        is_typed,
        is_stuck: scene.working_leader().is_none(),
        offer: Some((phrase!("result.cancel").to_string(), Action::Queue(QueueAction::Cancel(*id)))),
        send_now: matches!(statement, Statement::Ask { .. })
            .then_some(Action::Queue(QueueAction::SendNow(*id))),
        ..pending(detail)
    }
}

/// Returns a waiting command without an answer.
pub(super) fn spell_waiting(Waiting { statement, line, .. }: &Waiting) -> Answer {
    let command = line.text.as_deref().map_or_else(|| print_statement(statement), shown::line);
    Answer { command, is_typed: line.author == Author::Typed, ..Answer::default() }
}

/// Prints a statement as it could have been typed, without the client and the server that the page chooses.
fn print_statement(statement: &Statement) -> String {
    match statement {
        Statement::Ask { operation, .. } => print_operation(operation).replacen(
            &operation.command.to_string(),
            &shown::command(&operation.command),
            1,
        ),
        other => shown::line(&spelling::print(other)),
    }
}

/// Describes a command that was run or refused. It has no outcome if it comes after the playhead, or was undone.
pub(super) fn of_command(page: &RunPage, command: &Listed) -> Answer {
    let cluster = &page.run.timeline.frame().cluster;
    let has_outcome = command.has_answer() && !command.is_later && !command.is_undone;
    let mut answer = if has_outcome { describe_outcome(page.run, command) } else { Answer::default() };
    answer.is_typed = command.is_typed();
    if let Some(entered_at) = command.queued_at.filter(|at| *at < command.at && !answer.took.is_empty()) {
        answer.held = words::span(command.at - entered_at);
    }
    let text = command.text();
    answer.command = text
        .as_deref()
        .map(shown::line)
        .or_else(|| command.statement().map(print_statement))
        .unwrap_or_default();
    if let Source::Unrecorded(Unrecorded { reply: CommandReply::Mistake(Some(fault), _), .. }) =
        command.source
    {
        answer.command = text.unwrap_or_default();
        answer.fault = Some(*fault);
    }
    // The field gives this reason, until its text is edited.
    if command.is_newest && page.run.commands.mistake.as_ref().is_some_and(|it| it.reason == answer.detail) {
        answer.result = phrase!("result.not_done").to_string();
        answer.detail.clear();
    }
    if answer.has_failed && is_sent_again(page.run, command) {
        answer.offer = None;
    }
    // In a lesson or a story, the button would give the answer away.
    // An older line that has ended gets no button for a fault that came after it.
    if matches!(page.role, Role::FreePlay) && (answer.is_pending || command.is_newest) {
        offer_unchecked_read(&mut answer, cluster);
    }
    answer
}

/// Returns whether the same request was entered again after this one had ended.
fn is_sent_again(run: &Run, command: &Listed) -> bool {
    let (Source::Recorded(line), Some(Statement::Ask { operation, .. })) =
        (&command.source, command.statement())
    else {
        return false;
    };
    let call =
        find_call(&run.timeline, line.positions.start, find_event(run.timeline.player(), line.first()));
    let ended_at = call.and_then(|call| Some(call.end.as_ref()?.at));
    let count = run.timeline.player().executed_statement_count().saturating_sub(line.positions.end);
    let later = run.timeline.player().recording().acts.from(line.positions.end).take(count);
    let later = later.filter(|act| Some(act.at) >= ended_at).map(|act| &act.statement);
    later
        .chain(run.commands.queue.commands().map(|waiting| &waiting.statement))
        .any(|it| matches!(it, Statement::Ask { operation: other, .. } if other.command == operation.command))
}

/// Offers the same read without the leader's check, if the leader has too few servers to confirm that it still leads.
fn offer_unchecked_read(answer: &mut Answer, cluster: &Cluster) {
    let Some((client, sequence)) = answer.call else { return };
    let Some(call) = cluster.clients.get(&client).and_then(|it| it.call(sequence)) else { return };
    let command = &call.operation.command;
    let is_unconfirmed = command.reads_only()
        && !matches!(command, Command::Watch { .. } | Command::Unwatch)
        && call.read_mode != Reads::Local
        && matches!(Reply::of(call), Reply::Awaited | Reply::TimedOut(_))
        && asks_lonely_leader(cluster, call)
        && find_message(cluster, client, call).is_none();
    if !is_unconfirmed {
        return;
    }
    let read = Operation { at: Some(call.asked), how: ReadMode::Local, ..Operation::clone(&call.operation) };
    // A line that names its client doesn't wait for the requests that are stuck at this leader.
    let line = format!("{}: {read}", idle_client(cluster));
    answer.offer =
        Some((phrase!("result.read_unchecked").to_string(), Action::Command(action::Command::Offered(line))));
    answer.can_change = true;
}

/// Returns whether an ordinary request has gone to a leader that reaches no majority.
fn asks_lonely_leader(cluster: &Cluster, call: &Call) -> bool {
    call.operation.how == ReadMode::AsSet
        && facts::running_server(cluster, call.asked).is_some_and(|server| server.is_leader())
        && !facts::reaches_majority(cluster, call.asked)
}

fn describe_outcome(run: &Run, command: &Listed) -> Answer {
    let outcome = match &command.source {
        Source::Recorded(line) => of_recorded(run, line, command),
        Source::Unrecorded(unrecorded) => of_unrecorded(&run.timeline, unrecorded, command.at),
        Source::Output(_) => None,
    };
    outcome.unwrap_or_else(|| result(phrase!("result.done")))
}

/// Looks up in the run what became of a recorded line; `None` if it was simply done.
fn of_recorded(run: &Run, line: &RecordedLine, command: &Listed) -> Option<Answer> {
    if let Some(why) = line.positions.clone().find_map(|position| find_refusal(run, position)) {
        return Some(refusal(phrase!("result.refused"), &why));
    }
    let cluster = &run.timeline.frame().cluster;
    let statement = command.statement()?;
    let event = find_event(run.timeline.player(), line.first());
    if let Statement::Ask { client, .. } = statement {
        let call = find_call(&run.timeline, line.positions.start, event);
        return Some(
            call.map_or_else(|| pending(phrase!("result.none")), |call| of_call(cluster, *client, call)),
        );
    }
    let newest = command.is_newest.then_some(statement);
    change(&run.timeline, statement, command.at, event)
        .or_else(|| newest.filter(|it| **it == Statement::Heal(None)).and_then(|_| lasting_loss(cluster)))
        .or_else(|| clock_limit(cluster, statement, line.first().at))
        .or_else(|| lasting_disk_speeds(cluster, newest?))
        .or_else(|| etcd_differences(newest?))
        .or_else(|| scheduled_fault(&run.timeline, newest?))
}

/// Returns the answer to a statement at this time that has put a clock back as far as it goes; `None` for any other.
fn clock_limit(cluster: &Cluster, statement: &Statement, at: Time) -> Option<Answer> {
    let Statement::ClockJump { server, back: true, .. } = statement else { return None };
    let mut named = cluster.machines.iter().filter(|(id, _)| *id == server || *server == ServerId::LEADER);
    named.any(|(_, machine)| machine.clock.was_set_to_zero(at)).then(|| Answer {
        detail: phrase!("result.clock_limit", span = words::span(at - Time(0))).to_string(),
        ..result(phrase!("result.done"))
    })
}

/// Returns the answer to `like etcd`; `None` for any other statement.
fn etcd_differences(statement: &Statement) -> Option<Answer> {
    matches!(statement, Statement::Set(settings) if *settings == LIKE_ETCD).then(|| Answer {
        detail: network::describe_etcd(),
        is_explained: true,
        ..result(phrase!("result.done"))
    })
}

/// Returns the answer to a statement that starts a fault that comes and goes, which takes minutes in slow motion.
fn scheduled_fault(timeline: &Timeline, statement: &Statement) -> Option<Answer> {
    let speed_up = || (phrase!("result.real_time").to_string(), Action::Time(TimeAction::Speed(REAL_TIME)));
    statement.starts_schedule().then(|| Answer {
        detail: words::act(statement).text,
        offer: (timeline.playback().slowdown() > 1).then(speed_up),
        can_change: true,
        ..result(phrase!("result.done"))
    })
}

/// Returns why the cluster refuses the statement at this position of an edited run; `None` if it doesn't.
fn find_refusal(run: &Run, position: usize) -> Option<String> {
    if let Some(Mark::Impossible(why)) = run.demo.marks().get(&position) {
        return Some(why.clone());
    }
    let (at, statement, why) = run.timeline.player().timeline().refused.as_ref()?;
    let act = &run.timeline.player().recording().acts[position];
    let is_refused =
        (*at, statement) == (act.at, &act.statement) && find_event(run.timeline.player(), act).is_none();
    is_refused.then(|| why.to_string())
}

/// Describes a command that has left no statement; `None` if it was simply done.
fn of_unrecorded(timeline: &Timeline, command: &Unrecorded, at: Time) -> Option<Answer> {
    let remark = |text: &str| Answer { detail: text.into(), ..Answer::default() };
    match (&command.reply, &command.statement) {
        (CommandReply::None | CommandReply::Done, _) => None,
        (CommandReply::Remark(text), _) => Some(remark(text)),
        (CommandReply::Table(rows, text), _) => Some(Answer { table: rows.clone(), ..remark(text) }),
        (CommandReply::Refused(why) | CommandReply::Mistake(_, why), _) => {
            Some(refusal(phrase!("result.refused"), why))
        }
        (CommandReply::PartlyRefused(why), _) => Some(refusal(phrase!("result.partly"), why)),
        (CommandReply::Sent(None), Some(Statement::Ask { .. })) => Some(pending(phrase!("result.none"))),
        (CommandReply::Sent(Some(reply)), Some(Statement::Ask { .. })) => {
            Some(Answer { result: reply.clone(), ..Answer::default() })
        }
        (CommandReply::Sent(_), statement) => change(timeline, statement.as_ref()?, at, None),
    }
}

/// Returns the event of a recorded statement; `None` if it has none of its own, or that event is no longer in memory.
pub(super) fn find_event(player: &Player, act: &Timed) -> Option<EventId> {
    let events = player.kept_events();
    let event = events.get(events.partition_point(|event| event.at < act.at) + act.nth as usize)?;
    let is_own = matches!(&event.trigger, Trigger::Act(statement) if **statement == act.statement);
    (is_own && event.at == act.at).then_some(event.id)
}

/// Returns the answer to `heal` if the network is still set to lose messages, with a button that stops the loss; `None`
/// if the network loses no messages.
fn lasting_loss(cluster: &Cluster) -> Option<Answer> {
    let remedy = Vec::from_iter(why::stop_loss(cluster).iter().map(Statement::to_string));
    (!remedy.is_empty()).then(|| Answer {
        detail: phrase!("story.loss").to_string(),
        offer: Some((
            phrase!("card.stop_loss").to_string(),
            Action::Command(action::Command::Offered(remedy.join("\n"))),
        )),
        ..result(phrase!("result.done"))
    })
}

/// Returns the answer to a change of `fsync` if some disks have a speed of their own, which overrides that setting.
fn lasting_disk_speeds(cluster: &Cluster, statement: &Statement) -> Option<Answer> {
    let Statement::Set(settings) = statement else { return None };
    let sets_fsync = settings.iter().any(|setting| matches!(setting, Setting::Fsync(..)));
    let unchanged = cluster.machines.iter().filter(|(_, machine)| machine.disk.own.is_some());
    let servers = Vec::from_iter(unchanged.map(|(id, _)| *id));
    (sets_fsync && !servers.is_empty()).then(|| Answer {
        detail: phrase!("result.own_disks", servers = Slot::list(&servers), n = servers.len()).to_string(),
        ..result(phrase!("result.done"))
    })
}

fn result(phrase: Phrase) -> Answer {
    Answer { result: phrase.to_string(), ..Answer::default() }
}

fn pending(phrase: Phrase) -> Answer {
    Answer { detail: phrase.to_string(), is_pending: true, ..Answer::default() }
}

fn refusal(verdict: Phrase, why: &str) -> Answer {
    Answer { detail: why.into(), has_failed: true, ..result(verdict) }
}

/// Finds the call of the request at this position of the recording, which has this event. Returns `None` while its client
/// is busy with an earlier request.
fn find_call(timeline: &Timeline, position: usize, event: Option<EventId>) -> Option<&Call> {
    let acts = &timeline.player().recording().acts;
    let Timed { at, statement: Statement::Ask { client: id, operation }, .. } = &acts[position] else {
        return None;
    };
    let client = timeline.frame().cluster.clients.get(id)?;
    let is_since = |call: &&Call| call.invoked_at >= *at && Some(call.invoked_in) >= event;
    let is_same = |call: &&Call| call.operation.command == operation.command;
    let calls = client.open.iter().chain(client.closed.iter().rev().map(|call| &**call));
    let mut calls = calls.take(MAX_SEARCHED_CALLS).take_while(is_since).filter(is_same);
    if let Some(call) = calls.clone().find(|call| Some(call.invoked_in) == event) {
        return Some(call);
    }
    // The request had to wait at its client, which numbers its requests in order.
    let later = acts
        .from(position + 1)
        .take(timeline.player().executed_statement_count().saturating_sub(position + 1));
    let later = later.filter(|act| matches!(&act.statement, Statement::Ask { client, .. } if client == id));
    let counted = client.call(order::last_sequence(client).checked_sub(later.count() as u64)?)?;
    // An automatic load uses sequence numbers too.
    Some(counted).filter(is_since).filter(is_same).or_else(|| calls.by_ref().last())
}

/// Says what keeps a request from being answered; `None` if nothing obvious does.
pub(super) fn describe_obstacle(cluster: &Cluster, client: ClientId, call: &Call) -> Option<Phrase> {
    let id = call.asked;
    let network = &cluster.network;
    if cluster.machines.get(&id).is_none_or(|machine| machine.host.is_none()) {
        let is_misled = call.operation.at.is_none() && facts::is_removed(cluster, id);
        Some(if is_misled {
            phrase!("console.stuck.removed", s = id)
        } else {
            phrase!("result.why.off", s = id)
        })
    } else if cluster.machines[&id].paused {
        Some(phrase!("result.why.paused", s = id))
    } else if network.is_cut(client.into(), id.into()) || network.is_cut(id.into(), client.into()) {
        Some(phrase!("console.stuck.cut", s = id))
    } else if asks_lonely_leader(cluster, call) && find_message(cluster, client, call).is_none() {
        Some(phrase!("console.stuck.majority", s = id))
    } else {
        None
    }
}

/// Returns a call's request or its answer, if one of them is in flight.
fn find_message<'a>(cluster: &'a Cluster, client: ClientId, call: &Call) -> Option<&'a Body> {
    let is_of_call = |packet: &&Packet| {
        matches!(&packet.body, Body::Request(it) if it.client_id == client && it.sequence_num == call.sequence)
            || matches!(&packet.body, Body::Reply(it) if packet.to == client.into() && it.sequence_num == call.sequence)
    };
    cluster
        .network
        .in_flight
        .values()
        .map(|flight| &*flight.packet)
        .find(is_of_call)
        .map(|packet| &packet.body)
}

/// Renders an answer. If its command has failed, `retry` gives the label and the line of the button that repeats it.
fn render(answer: answers::Answer, retry: &dyn Fn() -> (Phrase, String)) -> Answer {
    let text = |phrase: Option<Phrase>| phrase.map_or_else(String::new, |phrase| phrase.to_string());
    let has_failed = answer.state == AnswerState::Failed;
    Answer {
        result: text(answer.result),
        detail: text(answer.detail),
        took: answer.took.filter(|time| time.0 > 0).map_or_else(String::new, words::span),
        is_pending: answer.state == AnswerState::Pending,
        has_failed,
        offer: has_failed
            .then(retry)
            .map(|(label, line)| (label.to_string(), Action::Command(action::Command::Offered(line)))),
        ..Answer::default()
    }
}

/// Describes a request, with its server and its entry.
fn of_call(cluster: &Cluster, client: ClientId, call: &Call) -> Answer {
    let mut answer = match WatchProgress::of(cluster, client, call) {
        Some(watch) => of_watch(&watch),
        None => of_read_or_write(cluster, client, call),
    };
    answer.call = Some((client, call.sequence));
    answer.server = Some(call.asked);
    if call.operation.command.reads_only() {
        // Only a read that went through the log has an entry.
        answer.entry = call.applied;
    } else {
        let write = Trace::of(cluster, client, call);
        answer.entry = write.committed_at.or(write.copies().first().map(|(_, index)| *index));
        // A lost write leaves the logs later. Without Raft's guarantees, a saved write can leave them too.
        answer.can_change |= answer.has_failed && answer.entry.is_some() || cluster.committed().is_suspect();
    }
    if answer.is_pending {
        answer.obstacle =
            describe_obstacle(cluster, client, call).map(|it| it.to_string()).unwrap_or_default();
        answer.is_stuck = !answer.obstacle.is_empty() || call.end.is_some() || call.attempts > 2;
        // Beside a leader that is cut off, a bare "No answer yet" would seem to blame the cut.
        let is_undelivered = matches!(find_message(cluster, client, call), Some(Body::Request(_)));
        if answer.obstacle.is_empty() && is_undelivered && asks_lonely_leader(cluster, call) {
            answer.obstacle = phrase!("console.stuck.undelivered", s = call.asked).to_string();
        }
    }
    if let (Command::HGetAll { .. }, Reply::Answered(Response::List(items), _)) =
        (&call.operation.command, Reply::of(call))
        && !items.is_empty()
    {
        let fields = items
            .as_chunks::<2>()
            .0
            .iter()
            .map(|it| format!("{}: {}", shown::whole(&it[0]), shown::whole(&it[1])));
        answer.result = fields.collect::<Vec<_>>().join("\n");
    }
    answer
}

/// Describes the outcome of a request. A write that has succeeded offers to read its value back.
fn of_read_or_write(cluster: &Cluster, client: ClientId, call: &Call) -> Answer {
    let command = &call.operation.command;
    let answer = answers::Answer::of_call(cluster, client, call);
    let written = match command {
        _ if answer.took.is_none() => None,
        Command::Set { .. } => Some(Kind::String),
        Command::HSet { .. } => Some(Kind::Hash),
        Command::SSet { .. } => Some(Kind::Set),
        _ => None,
    };
    let is_answered = answer.took.is_some();
    let mut answer = render(answer, &|| (phrase!("result.again"), print_operation(&call.operation)));
    if is_answered {
        add_expiry(&mut answer, cluster, call);
    }
    if let Some(read) = written.map(|kind| mistakes::read_of(kind, command.key()).to_string()) {
        answer.offer = Some((read.clone(), Action::Command(action::Command::Offered(read))));
    }
    answer
}

/// Offers a write if a read has found a key that waits for nothing else.
fn add_expiry(answer: &mut Answer, cluster: &Cluster, call: &Call) {
    let Some(LogTimeLag::Overdue(key)) = LogTimeLag::of(cluster, call) else { return };
    answer.is_explained = true;
    answer.can_change = true;
    if TimeLeft::of_key(cluster, &key) == Some(TimeLeft::AwaitsEntry) {
        let lines = format!("{ANY_WRITE}\n{}", print_operation(&call.operation));
        answer.offer = Some((
            phrase!("result.write_and_read").to_string(),
            Action::Command(action::Command::Offered(lines)),
        ));
    }
}

/// Describes a watch. The newest change comes first, because the end of a long answer is folded.
fn of_watch(watch: &WatchProgress) -> Answer {
    let lines: Vec<String> = list_changes(watch).into_iter().rev().chain([describe_watch(watch)]).collect();
    Answer { result: lines.join("\n"), can_change: watch.is_active, ..Answer::default() }
}

/// Describes a change of members or of the leader that was entered at this time; `None` for other statements.
fn change(timeline: &Timeline, statement: &Statement, at: Time, event: Option<EventId>) -> Option<Answer> {
    let cluster = &timeline.frame().cluster;
    if let Statement::Kill(server) = statement {
        // In `kill leader`, the id is a placeholder that belongs to no server.
        let was_removed = cluster.machines.contains_key(server)
            && facts::is_removed(cluster, *server)
            && facts::latest_removal(cluster, *server)
                .is_none_or(|removal| Some(removal.event) < event || removal.asked_at < at);
        return was_removed.then(|| result(phrase!("result.off")));
    }
    let goal = ChangeGoal::of(statement)?;
    let request = match event {
        Some(event) => facts::change_in(cluster, event),
        // The journals of real servers show the request some events later.
        None if cluster.is_replay() => {
            facts::recent_changes(cluster).filter(|it| it.asked_at >= at && it.goal == goal).last()
        }
        None => facts::recent_changes(cluster).find(|it| it.asked_at == at && it.goal == goal),
    };
    let Some(request) = request else {
        // A simulated cluster remembers only its latest changes.
        return Some(if cluster.is_replay() { pending(phrase!("result.none")) } else { Answer::default() });
    };
    let mut answer = render(answers::Answer::of_change(cluster, request), &|| {
        (phrase!("result.retry"), goal.statement().to_string())
    });
    answer.server = Some(request.leader);
    // The latest change may still get another button, or have its server switched off.
    answer.can_change = facts::recent_changes(cluster).next().is_some_and(|it| it.event == request.event);
    if let Statement::Add { server, .. } = statement
        && request.has_admitted_learner() != Some(false)
    {
        answer.can_change |= request.has_admitted_learner().is_none()
            || cluster.leader().is_none()
            || facts::list_learners(cluster).contains(server);
        let mut later = facts::recent_changes(cluster).take_while(|it| it.event != request.event);
        let is_superseded = later.any(|it| concerns(&it.goal, *server));
        let promotion = answers::offer_promotion(cluster, request).filter(|_| !is_superseded);
        answer.offer = promotion.map(|(label, statement)| {
            (label.to_string(), Action::Command(action::Command::Offered(statement.to_string())))
        });
    }
    let obstacle = ChangeObstacle::of(cluster, request);
    // Another try would fail in the same way.
    answer.offer.take_if(|_| answer.has_failed && obstacle.is_some());
    if let Some(obstacle) = obstacle
        && let Some(remedy) = obstacle.remedy(cluster)
        // A change that has ended offers to repair only the fault that it met, and only once.
        && (request.state.is_open()
            || request.obstacle == Some(obstacle) && !has_run_since(timeline.player(), request.updated_at, &remedy))
    {
        let retry = if answer.has_failed { goal.statement().to_string() } else { String::new() };
        let label = answers::name_remedy(obstacle).to_string();
        answer.offer = Some((label, Action::Command(action::Command::Offered(format!("{remedy}\n{retry}")))));
    }
    if matches!(statement, Statement::Remove { server, .. } if request.state == ChangeState::Done && is_gone(cluster, *server))
    {
        answer.detail = phrase!("result.off").to_string();
    }
    Some(answer)
}

/// Returns whether a change names this server as a member.
fn concerns(goal: &ChangeGoal, id: ServerId) -> bool {
    match goal {
        ChangeGoal::Members(
            Change::Add { server, .. }
            | Change::Promote(server)
            | Change::Demote(server)
            | Change::Remove(server),
        ) => *server == id,
        ChangeGoal::Members(Change::Reconfigure(voters)) => voters.contains(&id),
        ChangeGoal::Handover(_) => false,
    }
}

/// Returns whether a statement has run between this time and the playhead.
fn has_run_since(player: &Player, time: Time, statement: &Statement) -> bool {
    let start = player.recording().count_before(time);
    let count = player.executed_statement_count().saturating_sub(start);
    player.recording().acts.from(start).take(count).any(|act| act.statement == *statement)
}
