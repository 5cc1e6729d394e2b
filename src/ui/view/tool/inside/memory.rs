//! A server's memory above its disk, with what a decision has changed.

use yew::prelude::*;

use crate::raft::log::Log;
use crate::raft::observation::Check;
use crate::raft::progress::{Leader, Progress};
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId};
use crate::sim::machine::Machine;
use crate::sim::statement::{ClientId, DiskFault};
use crate::store::shown;
use crate::story::inside::CloseUp;
use crate::story::inside::rows::Row;
use crate::story::log::name_members;
use crate::ui::base::term::hue;
use crate::words::language::phrase;

const MAX_DRAWN_ENTRIES: u64 = 5;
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

fn name_vote(vote: Option<ServerId>) -> String {
    vote.map_or("–".into(), |id| id.to_string())
}

pub(super) fn view(before: &Machine, after: &Machine, is_just_written: bool) -> Html {
    let headings =
        [phrase!("inside.term"), phrase!("inside.vote"), phrase!("inside.log"), phrase!("inside.commit")];
    html! {
        <table class="memory" data-quiet="">
            <tr><td></td>{ for headings.iter().map(|it| html! { <th scope="col">{ it.text() }</th> }) }</tr>
            <tr><th scope="row">{ phrase!("inside.memory").text() }</th>{ memory(before, after) }</tr>
            <tr class="on-disk"><th scope="row">{ phrase!("inside.disk").text() }</th>{ disk(after, is_just_written) }</tr>
        </table>
    }
}

fn memory(before: &Machine, after: &Machine) -> Html {
    let Some(new) = server_of(after) else {
        return html! { <td colspan="4">{ phrase!("inside.memory.gone").text() }</td> };
    };
    let old = server_of(before).unwrap_or(new);
    html! {
        <>
            <td>{ change(&old.current_term, &new.current_term) }</td>
            <td>{ change(&name_vote(old.voted_for), &name_vote(new.voted_for)) }</td>
            <td>{ entries(&old.log, &new.log) }</td>
            <td>{ change(&old.commit_index, &new.commit_index) }</td>
        </>
    }
}

fn disk(machine: &Machine, is_just_written: bool) -> Html {
    let disk = &machine.disk;
    let kept = disk.after_a_crash();
    let end = |log: &Log| (log.prefix.index, log.last_index(), log.last_term());
    if server_of(machine).is_some_and(|it| {
        (it.current_term, it.voted_for, end(&it.log)) == (kept.current_term, kept.voted_for, end(&kept.log))
    }) {
        let words =
            if is_just_written { phrase!("inside.disk.written") } else { phrase!("inside.disk.same") };
        return html! { <><td colspan="3">{ words.text() }</td><td>{ "–" }</td></> };
    }
    let remark = match disk.fault {
        Some(DiskFault::Full) => phrase!("activity.disk.full").text(),
        Some(DiskFault::Forgets) => phrase!("activity.disk.lies.short").text(),
        Some(DiskFault::Fails | DiskFault::Blocks(..)) | None if disk.pending.is_empty() => "",
        Some(DiskFault::Fails | DiskFault::Blocks(..)) | None => phrase!("inside.disk.writing").text(),
    };
    html! {
        <><td>{ kept.current_term.to_string() }</td><td>{ name_vote(kept.voted_for) }</td><td>{ entries(&kept.log, &kept.log) }</td><td>if remark.is_empty() { { "–" } } else { <b>{ "← " }{ remark }</b> }</td></>
    }
}

/// Draws the terms of a log's last entries. Those that `old` lacks have a frame.
fn entries(old: &Log, new: &Log) -> Html {
    let hidden = new.last_index().0.saturating_sub(MAX_DRAWN_ENTRIES).max(new.prefix.index.0);
    let earlier = if hidden == new.prefix.index.0 {
        phrase!("log.snapshot.short")
    } else {
        phrase!("log.older", n = hidden)
    };
    let entry = |index: Index| {
        let term = new.term(index).unwrap_or_default();
        let what = phrase!("inside.entry", index = index, term = term).to_string();
        let is_new = old.term(index) != Some(term);
        html! { <span class={classes!("term-of", hue(term), is_new.then_some("added"))} role="img" aria-label={what.clone()} title={what}>{ term.to_string() }</span> }
    };
    html! {
        <>
            if new.last_index().0 == 0 { { "–" } }
            if hidden > 0 { <small>{ earlier.to_string() }{ " " }</small> }
            { for (hidden + 1..=new.last_index().0).map(Index).map(entry) }
        </>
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
