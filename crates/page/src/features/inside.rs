//! Keeps the close-up on a server's latest decision, and steps from one decision to the next.

pub mod state;

use std::rc::Rc;

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::features::inside::state::{Inside, InsideAction, Viewpoint};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::ServerId;
use crate::raft::server::Effect;
use crate::recording::{Moment, Player};
use crate::sim::event::{Event, EventId};
use crate::sim::packet::{MessageId, Packet};
use crate::sim::statement::{Party, Statement};
use crate::story::inside::{Cause, CloseUp, decisions};
use crate::timeline::last_statement::last_event_id;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// The number of events that are searched for the latest decision, so that a long run opens as fast as a short one.
const MAX_SEARCHED_EVENTS: usize = 2_000;
/// The real microseconds for which a decision stays under load or in real time, where nobody could read them all.
const MIN_READING_TIME: f64 = 900_000.0;

/// Opens the tool at a server.
pub fn open(run: &mut Run, screen: &mut Screen, server: ServerId) {
    screen.open_tool(Tool::Inside);
    run.selection = None;
    run.inside.server = Some(server);
}

/// Opens the tool at the last input that a server has handled, even if that was only a heartbeat.
pub(crate) fn open_at_last_input(run: &mut Run, screen: &mut Screen, server: ServerId) {
    open(run, screen, server);
    let last =
        run.timeline.player().events().iter().rfind(|event| decisions::find_actor(event) == Some(server));
    if let Some(close_up) = last.and_then(|event| CloseUp::of(run.timeline.player(), event.id, server)) {
        run.inside.shown = Some(Rc::new(close_up));
        run.inside.valid_at = Some(find_viewpoint(run));
    }
}

/// Brings the close-up up to date. `wall` is the real time that has passed, if only time has.
pub fn sync(run: &mut Run, role: &Role, cx: &mut Context, wall: Option<f64>) {
    if cx.screen.tool() == Some(Tool::Inside) {
        refresh(run, role, wall);
    } else if run.inside.valid_at.is_some() {
        run.inside = Inside { guesses_first: run.inside.guesses_first, ..Inside::default() };
    }
}

fn find_viewpoint(run: &Run) -> Viewpoint {
    let mut now = Viewpoint {
        revision: run.timeline.player().edition(),
        event: last_event_id(run.timeline.player()),
        server: run.selected_server().or(run.inside.server),
        message: None,
    };
    if let Some(Selection::Message(id)) = run.selection
        && let Some(flight) = run.timeline.frame().cluster.network.in_flight.get(&id)
        && let Party::Server(receiver) = flight.packet.to
    {
        now.server = Some(receiver);
        now.message = Some(id);
    }
    now
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn refresh(run: &mut Run, role: &Role, wall: Option<f64>) {
    let now = find_viewpoint(run);
    run.inside.age += wall.unwrap_or(0.0);
    let is_hectic = run.timeline.min_visible_flight().0 > 0 || !run.timeline.frame().cluster.loads.is_empty();
    let is_moving = wall.is_some()
        && (run.timeline.playback().playing && is_hectic || run.timeline.seek_goal().is_some());
    if run.inside.valid_at == Some(now)
        || is_moving && run.inside.valid_at.is_some() && run.inside.age < MIN_READING_TIME
    {
        return;
    }
    let events = run.timeline.player().events();
    let cluster = &run.timeline.player().checked().cluster;
    let Some(server) = now.server.filter(|id| cluster.machines.contains_key(id)) else {
        // With no server chosen, the tool shows all of them.
        run.inside =
            Inside { valid_at: Some(now), guesses_first: run.inside.guesses_first, ..Inside::default() };
        return;
    };
    let unseen = count_unseen_events(&run.inside, now);
    let searched = unseen.unwrap_or(MAX_SEARCHED_EVENTS);
    // The message that was selected in flight is shown when it arrives, even if it is only a heartbeat.
    let awaited = run.inside.valid_at.filter(|before| now.message.is_none() && before.server == now.server);
    let arrival = awaited.and_then(|before| decisions::find_arrival(events, searched, before.message?));
    let latest = arrival.or_else(|| decisions::find_latest(events, searched, Some(server)));
    let own =
        || events.iter().rev().take(searched).filter(|event| decisions::find_actor(event) == Some(server));
    let event = latest
        .map(|(event, _)| event)
        .or_else(|| own().find(|it| it.sent().next().is_some()).map(|it| it.id));
    let is_quiet_since = own().next().is_some_and(|it| Some(it.id) != latest.map(|(event, _)| event));
    let inside = &mut run.inside;
    if latest.is_some() || unseen.is_none() {
        let shown = match now.message {
            Some(message) => CloseUp::of_flight(run.timeline.player(), message),
            None => event.and_then(|event| CloseUp::of(run.timeline.player(), event, server)),
        };
        let shown = shown.or_else(|| CloseUp::at_rest(cluster, server));
        *inside =
            Inside { shown: shown.map(Rc::new), guesses_first: inside.guesses_first, ..Inside::default() };
    }
    inside.is_quiet_since |= is_quiet_since && now.message.is_none();
    // A selected server is shown only while it is selected. A lesson always shows some server.
    let is_selected = matches!(run.selection, Some(Selection::Server(_))) && role.lesson().is_none();
    inside.server = now.server.filter(|_| !is_selected);
    inside.valid_at = Some(now);
}

/// Returns the number of events since the close-up was checked; `None` if more than that has changed.
fn count_unseen_events(inside: &Inside, now: Viewpoint) -> Option<usize> {
    let is_past = inside.uncovered.is_none()
        && inside.shown.as_ref().is_some_and(|it| it.event.is_some() && Some(it.server) == now.server);
    let before =
        inside.valid_at.filter(|before| is_past && Viewpoint { event: now.event, ..*before } == now)?;
    Some(now.event.0.checked_sub(before.event.0)? as usize).filter(|count| *count <= MAX_SEARCHED_EVENTS)
}

/// Returns the close-up that the tool shows; `None` if the tool is closed, or shows a link, an entry or a client.
pub fn current(run: &Run) -> Option<&Rc<CloseUp>> {
    let is_of_server =
        matches!(run.selection, None | Some(Selection::Server(_))) || find_viewpoint(run).message.is_some();
    run.inside.shown.as_ref().filter(|_| is_of_server)
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(run: &mut Run, cx: &mut Context, msg: InsideAction) {
    match msg {
        InsideAction::Step(direction) => step(run, cx.screen, direction),
        InsideAction::Follow(message) => follow(run, cx.screen, message),
        InsideAction::FollowWaiting(position) => follow_waiting(run, cx.screen, position),
        InsideAction::Visit(server, event) => visit(run, cx.screen, server, event),
        InsideAction::Show(server) => {
            run.selection = server.map(Selection::Server);
            cx.screen.hides_menu = true;
            run.inside.server = None;
        }
        InsideAction::SwitchGuessing => {
            run.inside.guesses_first ^= true;
            if run.inside.guesses_first && run.timeline.playback().playing && !run.timeline.is_live() {
                run.timeline.playback_mut().pause(Pause::Waiting);
            }
            if run.inside.uncovered.take().is_some() {
                run.inside.valid_at = None;
            }
        }
    }
}

fn step(run: &mut Run, screen: &mut Screen, direction: Direction) {
    let Some(shown) = run.inside.shown.clone() else { return };
    let server = shown.server;
    let event = shown.event.as_ref().map(|event| event.id);
    let selected = find_viewpoint(run).message;
    match (direction, run.inside.uncovered.zip(event), selected) {
        (Direction::Onward, Some((count, _)), _) if count < shown.count_answers() => {
            run.inside.uncovered = Some(count + 1)
        }
        (Direction::Onward, Some((_, event)), _) => visit(run, screen, server, event),
        (Direction::Onward, None, Some(message)) => follow(run, screen, message),
        (Direction::Onward, None, None) => match decisions::find_next(run.timeline.player(), server) {
            Some(next) => approach(run, screen, server, next),
            None => run.timeline.remark(phrase!("inside.no_next", s = server).to_string()),
        },
        (Direction::Back, Some((count @ 1.., _)), _) => run.inside.uncovered = Some(count - 1),
        (Direction::Back, ..) => match find_previous(run.timeline.player(), &shown) {
            Some(previous) => visit(run, screen, server, previous),
            None => run.timeline.remark(phrase!("inside.no_previous", s = server).to_string()),
        },
    }
}

/// Returns the server's decision before the one that is shown.
fn find_previous(player: &Player, shown: &CloseUp) -> Option<EventId> {
    let events = player.events();
    let count = events.partition_point(|it| shown.event.as_ref().is_none_or(|event| it.id < event.id));
    decisions::find_latest(&events[..count], count, Some(shown.server)).map(|(event, _)| event)
}

/// Returns whether *Guess first* is on, and has a check or a decision left in this direction.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn has_more_to_guess(run: &Run, direction: Direction) -> bool {
    let Some(shown) = current(run).filter(|_| run.inside.guesses_first) else { return false };
    match (direction, run.inside.uncovered) {
        (Direction::Onward, Some(_)) | (Direction::Back, Some(1..)) => true,
        (Direction::Onward, None) => {
            find_viewpoint(run).message.is_some()
                || decisions::find_next(run.timeline.player(), shown.server).is_some()
        }
        (Direction::Back, _) => find_previous(run.timeline.player(), shown).is_some(),
    }
}

fn follow(run: &mut Run, screen: &mut Screen, message: MessageId) {
    let sent_in = run.inside.shown.as_ref().and_then(|it| it.event.as_ref()).map(|event| event.id);
    let Some(end) = decisions::find_end(
        run.timeline.player(),
        sent_in.unwrap_or(last_event_id(run.timeline.player())),
        message,
    ) else {
        return run.timeline.remark(phrase!("inside.no_arrival").to_string());
    };
    match decisions::find_actor(&end) {
        Some(receiver) => approach(run, screen, receiver, end.id),
        // The headline says that the message was lost, or waits at a paused server.
        None => run.timeline.go_to_event_id(end.id),
    }
}

/// Follows a message that waits for its sender's disk. If the sender crashes first, goes to that crash.
fn follow_waiting(run: &mut Run, screen: &mut Screen, position: usize) {
    let Some(shown) = run.inside.shown.clone() else { return };
    let effect = shown.after.host.as_ref().and_then(|host| host.held_back().nth(position));
    let Some(Effect::Send { to, message, .. }) = effect else { return };
    let is_message = |it: &Packet| {
        it.from == shown.server.into() && it.to == (*to).into() && it.message() == Some(message)
    };
    let since = shown.event.as_ref().map_or(last_event_id(run.timeline.player()), |event| event.id);
    let Some(release) = decisions::find_release(run.timeline.player(), since, shown.server, &is_message)
    else {
        return run.timeline.remark(phrase!("inside.no_release", s = shown.server).to_string());
    };
    match release.sent().find(|packet| is_message(packet)) {
        Some(packet) => follow(run, screen, packet.id),
        None => visit(run, screen, shown.server, release.id),
    }
}

/// With *Guess first*, takes playback back to just before the first decision that the server has made since the event
/// `seen`. The decision that the class was already guessing may happen. Call it before the frame is drawn.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn stop_before_decision(run: &mut Run, screen: &mut Screen, seen: EventId) {
    let Some(server) = current(run).map(|shown| shown.server) else { return };
    let guessed = run.inside.shown.as_ref().and_then(|it| Some(it.event.as_ref()?.id));
    let events = run.timeline.player().events();
    let mut new = events.partition_point(|event| event.id <= seen)..events.len();
    let has_checks = |event| {
        run.timeline.player().observe(event, server).is_some_and(|it| CloseUp::from(it).count_answers() > 0)
    };
    let decision = new.find_map(|at| {
        let (event, _) = decisions::find_latest(&events[..=at], 1, Some(server))?;
        (Some(event) != guessed && has_checks(event)).then_some(event)
    });
    if let Some(event) = decision {
        approach(run, screen, server, event);
    }
}

/// Goes to a decision. With *Guess first*, stops just before the decision, so that no other view gives its outcome away.
fn approach(run: &mut Run, screen: &mut Screen, server: ServerId, event: EventId) {
    let coming = run
        .inside
        .guesses_first
        .then(|| run.timeline.player().observe(event, server))
        .flatten()
        .map(CloseUp::from);
    let Some(coming) = coming.filter(|it| it.count_answers() > 0) else {
        return visit(run, screen, server, event);
    };
    run.timeline.go_to_event_id(EventId(event.0 - 1));
    // A timer must be seen to have run out. A message is easier to see on its way.
    if let (Some(Event { at, .. }), Cause::Input(_)) = (&coming.event, &coming.cause)
        && *at > run.timeline.now()
    {
        run.timeline.move_to(Moment { at: *at, after: Some(0) });
    }
    pin(run, screen, coming);
    run.inside.uncovered = Some(0);
}

fn visit(run: &mut Run, screen: &mut Screen, server: ServerId, event: EventId) {
    if let Some(close_up) = CloseUp::of(run.timeline.player(), event, server) {
        run.timeline.go_to_event_id(event);
        pin(run, screen, close_up);
    }
}

/// Shows this close-up until its server decides something else.
fn pin(run: &mut Run, screen: &mut Screen, close_up: CloseUp) {
    run.selection = Some(Selection::Server(close_up.server));
    screen.hides_menu = true;
    run.timeline.set_shows_event(true);
    let valid_at = Some(find_viewpoint(run));
    run.inside = Inside {
        server: run.inside.server,
        shown: Some(Rc::new(close_up)),
        valid_at,
        guesses_first: run.inside.guesses_first,
        ..Inside::default()
    };
}

/// Shows the checks by which a server has refused a statement, if the tool is open.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn show_refusal(run: &mut Run, screen: &mut Screen, statement: &Statement) {
    if screen.tool() == Some(Tool::Inside)
        && let Some(refusal) = run.timeline.player().observe_refusal(statement)
    {
        pin(run, screen, refusal.into());
    }
}
