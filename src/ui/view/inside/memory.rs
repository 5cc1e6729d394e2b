//! A server's logs, and its memory beside its disk, with what a decision has changed.

use yew::prelude::*;

use crate::facts::SavedEntries;
use crate::raft::observation::Check;
use crate::raft::progress::{Leader, Progress};
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Term};
use crate::sim::machine::Machine;
use crate::sim::statement::{ClientId, DiskFault};
use crate::store::shown;
use crate::story::inside::CloseUp;
use crate::story::inside::logs::AlignedLogs;
use crate::story::inside::memory::Memory;
use crate::story::inside::rows::Row;
use crate::story::log::name_members;
use crate::ui::view::aligned_logs;
use crate::words::language::{Phrase, phrase};

const MAX_FOLLOWERS_IN_A_ROW: usize = 6;
const MAX_LISTED_ANSWERS: usize = 3;
const MAX_ANSWER_LETTERS: usize = 12;

/// Draws a value, or `3 → 4` if it has changed.
pub(super) fn change(before: &dyn ToString, after: &dyn ToString) -> Html {
    let [before, after] = [before, after].map(ToString::to_string);
    if before == after {
        html! { { after } }
    } else {
        html! { <>{ before }<b>{ " → " }{ after }</b></> }
    }
}

fn server_of(machine: &Machine) -> Option<&Server> {
    machine.host.as_ref().map(|host| &host.server)
}

pub(super) fn name_vote(vote: Option<ServerId>) -> String {
    vote.map_or("–".into(), |id| id.to_string())
}

/// Draws the logs and the other state. `now` is the memory so far, or `None` if the server is down. The disk is shown as it
/// was before the decision until `has_happened`.
pub(super) fn view(
    close_up: &CloseUp,
    now: Option<&Memory>,
    has_happened: bool,
    saved: &SavedEntries,
) -> Html {
    let machine = if has_happened { &close_up.after } else { &close_up.before };
    let disk = machine.disk.after_a_crash();
    // While the class guesses, new entries are not on their way to the disk yet, so the disk's log would only repeat the
    // first line.
    let logs = AlignedLogs::of(close_up, now, has_happened.then_some(&disk.log));
    let before = Memory::of(&close_up.before);
    let row = |name: Phrase, read: fn(&Memory) -> String, on_disk: String| {
        let value = match now {
            Some(now) => change(&read(before.as_ref().unwrap_or(now)), &read(now)),
            None => html! { { phrase!("inside.memory.lost").text() } },
        };
        html! { <tr><th scope="row">{ name.text() }</th><td>{ value }</td><td class="on-disk">{ on_disk }</td></tr> }
    };
    html! {
        <div class="server-state">
            { draw_logs(close_up, &logs, saved) }
            <table class="memory" data-quiet="">
                <tr>
                    <td></td>
                    <th scope="col">{ phrase!("inside.memory").text() }</th>
                    <th scope="col" class="on-disk">{ disk_heading(machine, has_happened && close_up.ends_write()) }</th>
                </tr>
                { row(phrase!("inside.term"), |it| it.term.to_string(), disk.current_term.to_string()) }
                { row(phrase!("inside.vote"), |it| name_vote(it.vote), name_vote(disk.voted_for)) }
                { row(phrase!("inside.commit"), |it| it.commit_index.to_string(), phrase!("inside.disk.not_kept").to_string()) }
            </table>
        </div>
    }
}

/// Draws the lines of the server's log.
pub(super) fn draw_logs(close_up: &CloseUp, logs: &AlignedLogs, saved: &SavedEntries) -> Html {
    // What a leader commits in this very decision isn't committed in the line before it, nor while the class guesses.
    let leader = server_of(&close_up.before).filter(|it| it.is_leader()).zip(server_of(&close_up.after));
    let truth = |index: Index, term: Term, is_believed: bool| match leader {
        Some((before, after)) if before.commit_index < index && index <= after.commit_index => is_believed,
        Some(_) | None => saved.contains(index, term),
    };
    aligned_logs::draw(logs, &[], Some(&truth))
}

/// Draws the heading of the disk's column, with what the disk is doing.
fn disk_heading(machine: &Machine, is_just_written: bool) -> Html {
    let remark = match machine.disk.fault {
        Some(DiskFault::Full) => Some(phrase!("activity.disk.full")),
        Some(DiskFault::Forgets) => Some(phrase!("activity.disk.lies.short")),
        Some(DiskFault::Fails | DiskFault::Blocks(..)) | None if machine.disk.pending.is_empty() => {
            is_just_written.then(|| phrase!("inside.disk.written"))
        }
        Some(DiskFault::Fails | DiskFault::Blocks(..)) | None => Some(phrase!("inside.disk.writing")),
    };
    match remark {
        Some(remark) => html! { <b>{ remark.text() }</b> },
        None => html! { { phrase!("inside.disk").text() } },
    }
}

/// Draws what else is in play: a snapshot that is arriving, a joint change, or the answers that recognise a repeat.
pub(super) fn tray(close_up: &CloseUp) -> Html {
    let Some(host) = &close_up.after.host else { return Html::default() };
    if let Some((_, bytes)) = host.server.incoming_snapshot() {
        return html! { <p>{ phrase!("activity.snapshot.open", n = bytes).to_string() }</p> };
    }
    let counts = |row: &Row| {
        row.made.is_some()
            && matches!(
                row.check,
                Check::MajorityHolds | Check::HasMajorityOfVotes | Check::LeadershipIsConfirmed
            )
    };
    if let Some(joint) = server_of(&close_up.before).map(Server::configuration).filter(|it| it.is_joint())
        && close_up.rows.iter().any(counts)
    {
        return html! { <p>{ phrase!("inside.joint", members = name_members(joint)).to_string() }</p> };
    }
    let Some(asked) = close_up.rows.iter().find_map(|row| {
        row.made.as_ref().filter(|it| it.check == Check::RequestIsNew && it.skipped_by.is_none())
    }) else {
        return Html::default();
    };
    let (own, others): (Vec<_>, Vec<_>) =
        host.store.sessions().partition(|(client, _)| asked.values.get(1) == Some(&u64::from(*client)));
    let mut answers = Vec::new();
    for (client, session) in own.into_iter().chain(others).take(MAX_LISTED_ANSWERS) {
        if let Some((number, answer)) = session.answers.last_key_value() {
            answers.push(format!(
                "{} #{number} → {}",
                ClientId(client),
                shown::cut(&shown::response(answer), MAX_ANSWER_LETTERS)
            ));
        }
    }
    html! { <p><b>{ phrase!("inside.answers").text() }</b>{ " " }{ answers.join(", ") }</p> }
}

fn leader_of(machine: &Machine) -> Option<&Leader> {
    if let Role::Leader(leader) = &server_of(machine)?.role { Some(leader) } else { None }
}

/// Draws a leader's nextIndex and matchIndex for each follower.
pub(super) fn followers(before: &Machine, after: &Machine) -> Html {
    let Some(leader) = leader_of(after) else { return Html::default() };
    let cell = |id: &ServerId, read: fn(&Progress) -> Index| {
        let new = &leader.progress[id];
        let old = leader_of(before).and_then(|it| it.progress.get(id)).unwrap_or(new);
        html! { <td>{ change(&read(old), &read(new)) }</td> }
    };
    let table = |ids: &[ServerId]| {
        html! {
            <table class="memory" data-quiet="">
                <tr><td></td>{ for ids.iter().map(|id| html! { <th scope="col">{ id.to_string() }</th> }) }</tr>
                <tr><th scope="row">{ phrase!("inside.next_index").text() }</th>{ for ids.iter().map(|id| cell(id, |it| it.next_index)) }</tr>
                <tr><th scope="row">{ phrase!("inside.match_index").text() }</th>{ for ids.iter().map(|id| cell(id, |it| it.match_index)) }</tr>
            </table>
        }
    };
    leader.progress.keys().copied().collect::<Vec<_>>().chunks(MAX_FOLLOWERS_IN_A_ROW).map(table).collect()
}
