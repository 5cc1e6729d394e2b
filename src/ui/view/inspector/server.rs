//! Inspects a server: its persistent and volatile state, pending writes, links and store.

use yew::prelude::*;

use crate::raft::configuration::Configuration;
use crate::raft::log::Log;
use crate::raft::progress::Leader;
use crate::raft::server::{Durable, Effect, Role, Server, Write};
use crate::raft::{Index, Micros, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::Ends;
use crate::store::{self, Contents, Record, Store};
use crate::ui::base::selection::Selection;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::faults::machine::clock_and_disk;
use crate::ui::view::why;
use crate::why::Subject;
use crate::words;
use crate::words::language::phrase;

const MAX_FOLLOWERS_IN_A_ROW: usize = 6;
const MAX_LISTED_KEYS: usize = 50;
/// The number of fields or members that are listed for one key.
const MAX_LISTED_ITEMS: usize = 100;
/// The number of characters of a value, a field or a member. A key gets half as many.
const MAX_NAME_LETTERS: usize = 40;

/// Renders a server's details.
pub fn view(cluster: &Cluster, id: ServerId, machine: &Machine, send: &Callback<Msg>) -> Html {
    let running = machine.host.as_ref();
    html! {
        <>
            <div class="inspector" key={id.to_string()}>
                <h2>{ id.to_string() }{ " " }<span>{ words::name_role(cluster, id) }</span></h2>
                <div class="figure-2">
                    <div>{ persistent_state(id, machine, send) }</div>
                    <div>{ for running.map(|host| volatile_state(&host.server, send)) }</div>
                </div>
                <div>{ for running.and_then(|host| role_state(&host.server)) }</div>
                { pending_writes(cluster, machine) }
                <div>{ for running.map(|host| members(&host.server)) }</div>
                { links(cluster, id, send) }
                <h3><span>{ phrase!("inspector.clock_disk").text() }</span></h3>
                { clock_and_disk(id, machine, send) }
                <div>{ for running.map(|host| store_contents(&host.store)) }</div>
                <p>{ if running.is_none() { describe_down(machine) } else { "" } }</p>
            </div>
        </>
    }
}

/// Renders Figure 2's persistent state. Where memory and disk differ, both values are shown.
fn persistent_state(id: ServerId, machine: &Machine, send: &Callback<Msg>) -> Html {
    let disk = &machine.disk.durable;
    let memory = machine.host.as_ref().map(|host| &host.server);
    let same = memory.is_none_or(|server| {
        (server.current_term, server.voted_for) == (disk.current_term, disk.voted_for)
            && server.log == disk.log
    });
    let state =
        if same { phrase!("inspector.on_disk").text() } else { phrase!("inspector.memory_disk").text() };
    let fields = [
        (
            "currentTerm",
            Subject::Term(id),
            memory_and_disk(memory.map(|s| s.current_term), disk.current_term, |term: &Term| {
                term.to_string()
            }),
        ),
        (
            "votedFor",
            Subject::Vote(id),
            memory_and_disk(memory.map(|s| s.voted_for), disk.voted_for, |vote| server_or_dash(*vote)),
        ),
        ("log[]", Subject::Log(id), describe_log(memory, disk)),
    ];
    html! {
        <>
            <h3><span>{ phrase!("inspector.persistent_state").text() }</span><span>{ state }</span></h3>
            <dl class="fields">{ for fields.into_iter().map(|field| field_with_why(field, memory.is_some(), send)) }</dl>
        </>
    }
}

/// Renders the unfinished disk writes and the effects that are waiting for them.
fn pending_writes(cluster: &Cluster, machine: &Machine) -> Html {
    let pending = machine.disk.pending.iter().map(|write| {
        let left = if write.done > cluster.now { write.done - cluster.now } else { Micros(0) };
        (describe_write(&write.write), phrase!("disk.left", time = words::span(left)).to_string())
    });
    let held = machine
        .host
        .iter()
        .flat_map(|host| host.held_back())
        .filter_map(describe_held_effect)
        .collect::<Vec<_>>();
    let list = |heading: &'static str, rows: Vec<(String, String)>| match rows.is_empty() {
        true => html! {},
        false => html! {
            <>
                <h3><span>{ heading }</span></h3>
                <dl class="fields">{ for rows.into_iter().enumerate().map(|(index, (name, value))| html! { <><dt key={index}>{ name }</dt><dd>{ value }</dd></> }) }</dl>
            </>
        },
    };
    html! { <>{ list(phrase!("inspector.disk_writes").text(), pending.collect()) }{ list(phrase!("inspector.waiting_these").text(), held) }</> }
}

/// Returns a summary such as `term 3, vote S1, 2 entries from 5`.
fn describe_write(write: &Write) -> String {
    let term = write.term.map(|term| phrase!("label.term", term = term).to_string());
    let vote = write.vote.map(|vote| phrase!("disk.vote", s = server_or_dash(vote)).to_string());
    let entries = write.entries.as_ref().map(|(from, entries)| match entries.len() {
        1 => phrase!("entry", index = *from).to_string(),
        n => phrase!("disk.entries", n = n, from = *from).to_string(),
    });
    let snapshot = write.snapshot.as_ref().map(|_| phrase!("disk.snapshot").text().to_string());
    let state = write.state.as_ref().map(|_| phrase!("disk.state").text().to_string());
    let parts: Vec<String> = [term, vote, entries, snapshot, state].into_iter().flatten().collect();
    if parts.is_empty() { phrase!("disk.nothing").text().into() } else { parts.join(", ") }
}

/// Returns the name and target of an effect that is waiting for the disk.
fn describe_held_effect(effect: &Effect) -> Option<(String, String)> {
    Some(match effect {
        Effect::Send { to, message, .. } => {
            (message.kind().to_string(), phrase!("disk.to", s = *to).to_string())
        }
        Effect::Apply { index, .. } => {
            (phrase!("disk.apply").text().into(), phrase!("entry", index = *index).to_string())
        }
        Effect::Restore(snapshot) => (
            phrase!("disk.restore").text().into(),
            phrase!("disk.snapshot.until", index = snapshot.prefix.index).to_string(),
        ),
        Effect::Read { .. } => (phrase!("disk.read").text().into(), phrase!("disk.for_client").text().into()),
        Effect::Reject { .. } => {
            (phrase!("disk.refusal").text().into(), phrase!("disk.to_client").text().into())
        }
        Effect::Persist(..) | Effect::Note(_) => return None,
    })
}

/// Renders a field, with a "Why?" button if the server is up.
fn field_with_why(
    (name, subject, value): (&'static str, Subject, String),
    running: bool,
    send: &Callback<Msg>,
) -> Html {
    let why = running.then(|| why::help_button(subject, name, send));
    html! { <><dt key={name}>{ name }</dt><dd>{ value }{ for why }</dd></> }
}

/// Formats one value, or `memory / disk` if the two differ.
fn memory_and_disk<T: PartialEq>(memory: Option<T>, disk: T, print: impl Fn(&T) -> String) -> String {
    match memory {
        Some(memory) if memory != disk => format!("{} / {}", print(&memory), print(&disk)),
        _ => print(&disk),
    }
}

fn server_or_dash(vote: Option<ServerId>) -> String {
    vote.map_or("–".into(), |id| id.to_string())
}

fn describe_log(memory: Option<&Server>, disk: &Durable) -> String {
    match memory {
        Some(server) if server.log != disk.log && entry_count(&server.log) == entry_count(&disk.log) => {
            phrase!("state.log.unsynced", entries = describe_entries(&server.log)).to_string()
        }
        Some(server) if server.log != disk.log => {
            phrase!("state.log.both", memory = entry_count(&server.log), disk = entry_count(&disk.log))
                .to_string()
        }
        _ => describe_entries(&disk.log),
    }
}

fn entry_count(log: &Log) -> u64 {
    log.last_index().0 - log.prefix.index.0
}

fn describe_entries(log: &Log) -> String {
    let entries = phrase!("count.entries", n = entry_count(log));
    match log.prefix.index {
        Index(0) => entries.to_string(),
        index => phrase!("state.log.after", entries = entries, index = index).to_string(),
    }
}

fn volatile_state(server: &Server, send: &Callback<Msg>) -> Html {
    let fields = [
        ("lastApplied", server.last_applied.to_string()),
        (phrase!("role.leader").text(), server_or_dash(server.leader())),
    ];
    html! {
        <>
            <h3><span>{ phrase!("inspector.volatile_state").text() }</span></h3>
            <dl class="fields">
                { field_with_why(("commitIndex", Subject::Commit(server.id), server.commit_index.to_string()), true, send) }
                { for fields.into_iter().map(field) }
            </dl>
        </>
    }
}

fn members(server: &Server) -> Html {
    let Configuration { voters, outgoing, learners } = server.configuration();
    let sets = [
        (phrase!("state.old_voters").text(), outgoing.as_ref()),
        (phrase!("state.voters").text(), Some(voters)),
        (phrase!("state.learners").text(), Some(learners)),
    ];
    let fields = sets.into_iter().filter_map(|(name, set)| {
        let names: Vec<String> = set?.iter().map(ServerId::to_string).collect();
        (!names.is_empty()).then(|| field((name, names.join(" "))))
    });
    html! { <><h3><span>{ phrase!("ring.servers").text() }</span></h3><dl class="fields">{ for fields }</dl></> }
}

fn role_state(server: &Server) -> Option<Html> {
    let (heading, state) = match &server.role {
        Role::Leader(leader) => (phrase!("inspector.volatile_state_on"), progress_table(leader)),
        Role::Candidate { votes } | Role::PreCandidate { votes } => {
            // A candidate votes for itself at once, but that vote is in `votes` only when it is on the disk. List the
            // vote from the start, as the ring does.
            let own =
                Some(&server.id).filter(|id| !votes.contains(id) && server.configuration().is_voter(**id));
            let names: Vec<String> = own.into_iter().chain(votes).map(ServerId::to_string).collect();
            let votes = field((names.len().to_string(), names.join(" ")));
            (phrase!("inspector.votes_so"), html! { <dl class="fields">{ votes }</dl> })
        }
        Role::Follower { .. } => return None,
    };
    Some(html! { <><h3><span>{ heading.text() }</span></h3>{ state }</> })
}

/// Renders nextIndex and matchIndex, with a column for each follower. Many followers take several tables.
fn progress_table(leader: &Leader) -> Html {
    let all: Vec<_> = leader.progress.iter().map(|(id, it)| (*id, it.next_index, it.match_index)).collect();
    let table = |followers: &[(ServerId, Index, Index)]| {
        html! {
            <table class="progress">
                <tr><td></td>{ for followers.iter().map(|it| html! { <th scope="col">{ it.0.to_string() }</th> }) }</tr>
                <tr><th scope="row">{ "nextIndex[]" }</th>{ for followers.iter().map(|it| html! { <td>{ it.1.to_string() }</td> }) }</tr>
                <tr><th scope="row">{ "matchIndex[]" }</th>{ for followers.iter().map(|it| html! { <td>{ it.2.to_string() }</td> }) }</tr>
            </table>
        }
    };
    let is_wide = all.iter().any(|(_, next, _)| next.0 > 99);
    all.chunks(if is_wide { MAX_FOLLOWERS_IN_A_ROW / 2 } else { MAX_FOLLOWERS_IN_A_ROW }).map(table).collect()
}

fn field((name, value): (impl Into<AttrValue>, String)) -> Html {
    let name: AttrValue = name.into();
    html! { <><dt key={name.to_string()}>{ &name }</dt><dd>{ value }</dd></> }
}

fn store_contents(store: &Store) -> Html {
    let listed = || store.records().take(MAX_LISTED_KEYS);
    let keys: Vec<store::Bytes> = listed().map(|(key, _)| key.to_vec()).collect();
    html! {
        <>
            <h3><span>{ phrase!("inspector.key_value").text() }</span><span>{ phrase!("state.revision", n = store.revision().to_string()).to_string() }</span></h3>
            <ul class="holdings">{ for listed().map(|(key, record)| record_row(key, record, &keys)) }</ul>
            <p>{ if store.records().next().is_none() { phrase!("state.empty").text() } else { "" } }</p>
        </>
    }
}

fn record_row(key: &[u8], record: &Record, keys: &[store::Bytes]) -> Html {
    let name = store::shown::key(key, MAX_NAME_LETTERS / 2, keys);
    html! {
        <li key={store::text::escaped(key)} title={full_value(&record.value)}>
            <span title={store::shown::whole(key)}>{ name }</span><b>{ short_value(&record.value) }</b><small>{ record_metadata(record) }</small>
        </li>
    }
}

/// Formats a record's revision and, if it has one, its expiry in log time.
fn record_metadata(record: &Record) -> String {
    match record.deadline.map(|deadline| words::format_rounded_time(Time(deadline))) {
        Some(time) => phrase!("record.until", n = record.revision, time = time).to_string(),
        None => phrase!("record.revision", n = record.revision).to_string(),
    }
}

fn short_value(value: &Contents) -> String {
    match value {
        Contents::String(bytes) => store::shown::value(bytes, MAX_NAME_LETTERS),
        Contents::Hash(fields) if fields.len() == 1 => full_value(value),
        Contents::Hash(fields) => format!("{{{}}}", phrase!("record.fields", n = fields.len())),
        Contents::Set(_) => full_value(value),
    }
}

fn full_value(value: &Contents) -> String {
    let name = |bytes: &store::Bytes| store::shown::value(bytes, MAX_NAME_LETTERS);
    match value {
        Contents::String(bytes) => name(bytes),
        Contents::Hash(fields) => list(
            fields.iter().take(MAX_LISTED_ITEMS).map(|(f, v)| format!("{}: {}", name(f), name(v))),
            fields.len(),
        ),
        Contents::Set(members) => list(members.names().take(MAX_LISTED_ITEMS).map(name), members.len()),
    }
}

/// Formats the first of `count` items.
fn list(first: impl Iterator<Item = String>, count: usize) -> String {
    let all: Vec<String> = first.chain((count > MAX_LISTED_ITEMS).then(|| "…".into())).collect();
    format!("{{{}}}", all.join(", "))
}

/// Renders a button for each of the server's links, which is easier to hit than the line in the ring.
fn links(cluster: &Cluster, id: ServerId, send: &Callback<Msg>) -> Html {
    let link = |other: &ServerId| {
        let (a, b) = (id.into(), (*other).into());
        let cut = cluster.network.is_cut(a, b) || cluster.network.is_cut(b, a);
        let select = Selection::Link(Ends { from: a, to: b, both: true });
        let press = send.reform(move |_: MouseEvent| Action::Select(Some(select)).into());
        let state = if cut { phrase!("links.is_cut") } else { phrase!("menu.works") };
        let name =
            format!("{}, {state}", phrase!("menu.link", one = id.to_string(), other = other.to_string()));
        html! {
            <button key={other.to_string()} class={classes!("btn", "small", cut.then_some("cut"))} aria-label={name.clone()} title={name}
                onclick={press}>{ other.to_string() }</button>
        }
    };
    let others = cluster.machines.keys().filter(|other| **other != id);
    html! {
        <>
            <h3><span>{ phrase!("ring.links").text() }</span></h3>
            <div class="links-of">{ for others.map(link) }</div>
        </>
    }
}

fn describe_down(machine: &Machine) -> &'static str {
    if machine.disk.wiped { phrase!("inspector.server_wiped") } else { phrase!("inspector.server_down") }
        .text()
}
