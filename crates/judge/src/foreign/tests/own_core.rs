//! Judges random runs of our own core, written as other people would write them, and with their steps torn apart.
//!
//! The runs have crashes, partitions, snapshots and pre-votes, and a third of them have timeouts ten times as long. Their
//! lines are written early or late, as on a busy machine. The tests require that:
//!
//! - no correct run has a fault;
//! - no correct run gets a hint, except `handler-stuck` for a server that is paused or has a faulty disk;
//! - the judge names the right fault when a rule is switched off;
//! - it finds the same faults, and no others, when each server has its own file and a random clock.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::{Value, json};

use super::judge;
use crate::foreign::{Hint, Run, Symptom, Verdict};
use crate::long_runs::sized;
use crate::raft::message::Message;
use crate::raft::rules::Rule;
use crate::raft::{Index, Micros, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::machine::Machine;
use crate::sim::packet::{Body, MessageId, Packet};
use crate::sim::settings::Setting;
use crate::sim::statement::{Party, Statement};
use crate::world::{Dice, World};

const EVENTS: usize = 500;

/// One author's habits.
struct Style {
    /// What is added to each index, and the index of an empty log.
    offset: i64,
    empty: i64,
    /// What is added to each term.
    lift: i64,
    /// An index into the alternatives of [`Style::rename`].
    names: usize,
    has_codes: bool,
    has_items: bool,
    states_match: bool,
}

impl Style {
    fn random(dice: &mut Dice) -> Style {
        let (offset, empty) = dice.pick(&[(0, 0), (0, 0), (-1, -1), (1, 1), (0, -1), (-1, 0)]);
        let (lift, names) = (dice.pick(&[0, 0, -1, 1]), dice.throw(3) as usize);
        Style {
            offset,
            empty,
            lift,
            names,
            has_codes: dice.one_in(4),
            has_items: dice.one_in(2),
            states_match: dice.one_in(2),
        }
    }

    fn index(&self, index: Index) -> i64 {
        if index.0 == 0 { self.empty } else { index.0 as i64 + self.offset }
    }

    fn term(&self, term: Term) -> i64 {
        term.0 as i64 + self.lift
    }

    fn rename(&self, text: &str) -> String {
        let names = [
            ["AppendEntries", "append_entries", "AppendEntryHandler"],
            ["RequestVote", "request_vote", "RequestVoteHandler"],
            ["PrevLogIndex", "prev_log_index", "PreLogIndex"],
            ["LastLogIndex", "last_log_index", "LastIndex"],
            ["Entries", "entries", "LogEntries"],
            ["Term", "term", "CurrentTerm"],
        ];
        names.iter().fold(text.into(), |text, names| {
            text.replace(&format!("\"{}\"", names[0]), &format!("\"{}\"", names[self.names]))
        })
    }
}

/// Turns events into lines.
struct Writer {
    style: Style,
    lines: Vec<Value>,
    /// The requests that were written, and the request of each reply.
    calls: BTreeMap<MessageId, u64>,
    /// The requests that have arrived and wait for their reply, the oldest first.
    handlers: Vec<Packet>,
    items: BTreeMap<String, usize>,
    /// The latest message before each server's latest crash.
    crashes: BTreeMap<Party, MessageId>,
    /// The links that were written as up.
    links: BTreeSet<(ServerId, ServerId)>,
}

/// Whether a server is paused or its disk is at fault. Its messages are those of one that is deadlocked.
fn is_frozen(machine: &Machine) -> bool {
    machine.paused || machine.disk.fault.is_some() || machine.disk.is_blocking()
}

impl Writer {
    fn request(&mut self, message: &Message) -> Option<Value> {
        let style = &self.style;
        let mut body = match message {
            Message::RequestVote(m) | Message::PreVote(m) => {
                json!({"LastLogIndex": style.index(m.last_log_index), "LastLogTerm": style.term(m.last_log_term)})
            }
            Message::AppendEntries(m) => {
                let entry = |entry: &crate::raft::log::Entry| json!({"Term": style.term(entry.term), "Command": format!("{:?}", entry.payload)});
                let mut entries: Value = m.entries.iter().map(entry).collect();
                if let Some(list) = entries.as_array().filter(|list| style.has_items && list.len() > 1) {
                    let number = |entry: &Value| {
                        let next = self.items.len();
                        let n = *self.items.entry(entry.to_string()).or_insert(next);
                        self.lines
                            .extend((n == next).then(|| json!({"event": "item", "n": n, "value": entry})));
                        [n, n]
                    };
                    entries = json!({"$items": list.iter().flat_map(number).collect::<Vec<_>>()});
                }
                let (index, term) = (style.index(m.prev_log_index), style.term(m.prev_log_term));
                json!({"PrevLogIndex": index, "PrevLogTerm": term, "Entries": entries, "LeaderCommit": style.index(m.leader_commit)})
            }
            Message::InstallSnapshot(m) => {
                json!({"LastIncludedIndex": style.index(m.last_included_index), "LastIncludedTerm": style.term(m.last_included_term)})
            }
            _ => return None,
        };
        body["Term"] = style.term(message.term()).into();
        Some(body)
    }

    fn reply(&self, message: &Message) -> Option<Value> {
        let mut body = match message {
            Message::RequestVoteReply(m) | Message::PreVoteReply(m) => json!({"VoteGranted": m.vote_granted}),
            Message::AppendEntriesReply(m) if self.style.has_codes => {
                json!({"Success": u8::from(!m.success)})
            }
            Message::AppendEntriesReply(m) => json!({"Success": m.success}),
            Message::InstallSnapshotReply(_) => json!({}),
            _ => return None,
        };
        if let (Message::AppendEntriesReply(m), true) = (message, self.style.states_match) {
            body["MatchIndex"] = self.style.index(m.match_index).into();
        }
        body["Term"] = self.style.term(message.term()).into();
        Some(body)
    }

    fn send(&mut self, packet: &Packet) {
        let Body::Server(message) = &packet.body else { return };
        if let Some(body) = self.request(message) {
            let (from, to) = (packet.from.to_string(), packet.to.to_string());
            self.calls.insert(packet.id, packet.id.0);
            // A copy may be made after its sender has crashed.
            let is_ghost =
                packet.copy_of.is_some_and(|original| self.crashes.get(&packet.from) >= Some(&original));
            self.lines.push(json!({"event": "send", "id": packet.id.0, "from": from, "to": to, "rpc": message.kind(), "ghost": is_ghost, "body": body}));
        } else if let Some(original) = packet.copy_of {
            self.calls.extend(self.calls.get(&original).map(|call| (packet.id, *call)));
        } else if let Some(body) = self.reply(message) {
            let is_answered = |request: &Packet| {
                let Body::Server(asked) = &request.body else { return false };
                (request.from, request.to) == (packet.to, packet.from)
                    && message.kind().strip_suffix("Reply") == Some(asked.kind())
            };
            let request =
                self.handlers.remove(self.handlers.iter().position(is_answered).expect("a request"));
            self.calls.insert(packet.id, request.id.0);
            self.lines.push(json!({"event": "reply", "id": request.id.0, "body": body}));
        }
    }

    /// Writes the links that have changed. A frozen server is cut off.
    fn write_links(&mut self, cluster: &Cluster) {
        for (from, to) in
            cluster.machines.iter().flat_map(|from| cluster.machines.iter().map(move |to| (from, to)))
        {
            let ends = (*from.0, *to.0);
            let is_up = !is_frozen(from.1)
                && !is_frozen(to.1)
                && !cluster.network.is_cut(ends.0.into(), ends.1.into());
            if ends.0 != ends.1 && if is_up { self.links.insert(ends) } else { self.links.remove(&ends) } {
                self.lines.push(json!({"event": "link", "from": ends.0.to_string(), "to": ends.1.to_string(), "up": is_up}));
            }
        }
    }

    fn write(&mut self, event: &Event) {
        // The format has no line for meddling with a timer, so that is written as another change of the network.
        if let Trigger::Act(statement) = &event.trigger
            && matches!(
                **statement,
                Statement::Timeout(Party::Server(_))
                    | Statement::Transfer { .. }
                    | Statement::ClockJump { .. }
            )
        {
            self.links.pop_first();
        }
        let arrived = match &event.trigger {
            Trigger::Arrival(packet) => Some(packet),
            Trigger::Act(statement) if matches!(**statement, Statement::Deliver(_)) => event.handled.as_ref(),
            _ => None,
        };
        let is_lost = |packet: &Packet| {
            event.news.iter().any(|news| matches!(news, EventDetail::Lost(lost, _) if lost.id == packet.id))
        };
        if let Some((packet, call)) = arrived
            .filter(|packet| !is_lost(packet))
            .and_then(|packet| Some((packet, *self.calls.get(&packet.id)?)))
        {
            let is_request = call == packet.id.0;
            self.handlers.extend(is_request.then(|| (**packet).clone()));
            self.lines.push(json!({"event": if is_request { "receive" } else { "return" }, "id": call}));
        }
        for news in &event.news {
            match news {
                EventDetail::Sent(packet) => self.send(packet),
                EventDetail::Applied { server, index, payload, .. } => {
                    let command = format!("{payload:?}");
                    self.lines.push(json!({"event": "apply", "server": server.to_string(), "index": index.0, "command": command}));
                }
                EventDetail::Started { server } => {
                    self.links.retain(|(from, _)| from != server);
                    self.lines.push(json!({"event": "start", "server": server.to_string()}))
                }
                EventDetail::Crashed { server, .. } => {
                    self.crashes
                        .extend(self.calls.keys().next_back().map(|id| (Party::Server(*server), *id)));
                    self.handlers.retain(|request| request.to != Party::Server(*server));
                    self.lines.push(json!({"event": "crash", "server": server.to_string()}));
                }
                _ => {}
            }
        }
    }
}

/// Moves lines as a busy machine would: a `send` or `reply` is written late, a `receive` or `return` early.
fn tear(lines: &mut [Value], dice: &mut Dice) {
    let kinds = ["send", "reply", "receive", "return"];
    let kind = |line: &Value| kinds.iter().position(|kind| line["event"] == *kind);
    let mut order: Vec<_> =
        lines.iter_mut().map(|line| (kind(line), line["id"].as_u64(), line.take())).collect();
    for _ in 0..order.len() * dice.pick(&[0, 3, 12]) {
        let at = dice.throw(order.len() as u64 - 1) as usize;
        if let [(Some(first), one, _), (Some(second), other, _)] = &order[at..at + 2]
            && one != other
            && (*first < 2 || *second >= 2)
        {
            order.swap(at, at + 1);
        }
    }
    lines.iter_mut().zip(order).for_each(|(line, (.., torn))| *line = torn);
}

/// Returns statements to run after an event, the last one first. Most worlds are calm, and most mistakes need rival
/// candidates, or a crash at the wrong moment.
fn make_trouble(event: &Event, servers: u16, dice: &mut Dice) -> Vec<Statement> {
    use Statement::{Kill, Start, Timeout};
    let grants = |packet: &&Arc<Packet>| matches!(&packet.body, Body::Server(Message::RequestVoteReply(reply)) if reply.vote_granted);
    let [one, other] = [(); 2].map(|()| ServerId(1 + dice.throw(servers.into()) as u16));
    match (event.sent().find(grants).map(|packet| packet.from), dice.throw(125)) {
        (Some(Party::Server(voter)), ..25) => vec![Start(voter), Kill(voter)],
        (_, 0) => vec![Timeout(one.into())],
        (_, 1) => vec![Timeout(one.into()), Timeout(other.into())],
        (_, 2) => vec![Kill(one)],
        (_, 3 | 4) => vec![Start(one)],
        _ => Vec::new(),
    }
}

/// Plays a seed without changes of membership, which the format doesn't have. Returns its lines, and until when each
/// server was frozen.
fn play_seed(seed: u64, broken: Option<Rule>) -> (Writer, Dice, BTreeMap<String, u64>) {
    let (mut world, mut dice) = (World::new(seed), Dice::new(!seed));
    world.setup.servers = dice.pick(&[2, 3, 3, 3, 4, 5, 5]);
    broken.into_iter().for_each(|rule| world.setup.rules.break_rule(rule));
    if seed % 3 == 1 {
        let (options, slow) = (&world.setup.settings.server, |time: Micros| Micros(time.0 * 10));
        let (shortest, longest) = options.election_timeout;
        let timers = [
            Setting::ElectionTimeout(slow(shortest), slow(longest)),
            Setting::Heartbeat(slow(options.heartbeat)),
        ];
        world.setup.settings.set_all(&timers).unwrap();
    }
    let mut cluster = Cluster::new(&world.setup).unwrap();
    let starts = cluster.machines.keys().map(|id| json!({"event": "start", "server": id.to_string()}));
    let lines = [json!({"event": "run", "format": 1, "applies": true})].into_iter().chain(starts).collect();
    let mut writer = Writer {
        style: Style::random(&mut dice),
        lines,
        calls: BTreeMap::new(),
        handlers: Vec::new(),
        items: BTreeMap::new(),
        crashes: BTreeMap::new(),
        links: BTreeSet::new(),
    };
    writer.write_links(&cluster);
    let (mut trouble, mut times) = (Vec::new(), vec![0; writer.lines.len()]);
    // When each server was last frozen.
    let mut frozen = BTreeMap::new();
    for _ in 0..EVENTS {
        use Statement::{Add, Demote, Promote, Reconfigure, Remove, Settle, Wipe};
        match trouble.pop().or_else(|| world.statement(&cluster)) {
            Some(
                Add { .. }
                | Demote { .. }
                | Promote { .. }
                | Reconfigure { .. }
                | Remove { .. }
                | Settle(_)
                | Wipe(_),
            ) => {}
            Some(statement) => _ = cluster.act(&statement),
            None => _ = cluster.step(),
        }
        for event in cluster.take_events() {
            writer.write(&event);
            if seed.is_multiple_of(2) {
                trouble.extend(make_trouble(&event, world.setup.servers, &mut dice));
            }
        }
        writer.write_links(&cluster);
        frozen.extend(
            cluster
                .machines
                .iter()
                .filter(|(_, machine)| is_frozen(machine))
                .map(|(id, _)| (id.to_string(), cluster.now.0)),
        );
        times.resize(writer.lines.len(), cluster.now.0);
    }
    writer.lines.iter_mut().zip(times).for_each(|(line, at)| line["at"] = at.into());
    (writer, dice, frozen)
}

/// Judges a seed's messages. The hints about a server that really was frozen are left out.
fn judge_seed(seed: u64, broken: Option<Rule>) -> Run {
    let (mut writer, mut dice, frozen) = play_seed(seed, broken);
    let times: Vec<Value> = writer.lines.iter().map(|line| line["at"].clone()).collect();
    tear(&mut writer.lines, &mut dice);
    // A failed test gets hints most readily.
    writer.lines.push(json!({"event": "end", "outcome": "failed", "at": times.last()}));
    writer.lines.iter_mut().zip(times).for_each(|(line, at)| line["at"] = at);
    let mut run =
        judge(&writer.style.rename(&writer.lines.iter().map(|line| format!("{line}\n")).collect::<String>()));
    let is_right = |hint: &Hint| {
        hint.symptom == Symptom::HandlerStuck
            && frozen.get(&run.log.servers[hint.server]) >= Some(&run.log.steps[hint.step].at)
    };
    run.hints.retain(|hint| !is_right(hint));
    run
}

/// Judges a seed as the files of its processes. In every second one, answers are messages of their own.
fn judge_processes(seed: u64, broken: Option<Rule>) -> Run {
    let (writer, mut dice, _) = play_seed(seed, broken);
    let files = super::processes::split(&writer.lines, dice.one_in(2), &mut dice);
    judge(&writer.style.rename(&files.concat()))
}

fn check_seeds(seeds: std::ops::Range<u64>) {
    check_runs(seeds, judge_seed);
}

fn check_runs(seeds: std::ops::Range<u64>, judge_seed: fn(u64, Option<Rule>) -> Run) {
    let (mut alarms, mut doubts) = (Vec::new(), Vec::new());
    for seed in seeds.clone() {
        let run = judge_seed(seed, None);
        doubts.extend((run.verdict() != Verdict::Clean).then(|| (seed, run.limits.clone(), run.unread())));
        let evidence = |step: &usize| run.log.describe(*step).join("; ");
        alarms.extend(run.fault.as_ref().map(|fault| {
            (seed, fault.text.clone(), fault.evidence.iter().map(evidence).collect::<Vec<_>>())
        }));
        let describe = |hint: &Hint| (seed, hint.text.clone(), hint.evidence.iter().map(evidence).collect());
        alarms.extend(run.hints.iter().map(describe));
    }
    assert!(alarms.is_empty(), "{} false alarms: {:#?}", alarms.len(), &alarms[..alarms.len().min(8)]);
    assert!(
        doubts.len() * 5 < seeds.count(),
        "{} runs weren't read to their end: {:?}",
        doubts.len(),
        &doubts[..doubts.len().min(20)]
    );
}

#[test]
fn with_all_rules_on_there_is_no_alarm_and_no_hint() {
    check_seeds(0..sized(10, 500));
}

#[test]
fn with_all_rules_on_there_is_no_alarm_in_further_runs() {
    check_seeds(500..sized(510, 1_000));
}

#[test]
#[ignore = "takes a minute; `cargo xtask long-runs` runs it"]
fn with_all_rules_on_there_is_no_alarm_in_many_runs() {
    check_seeds(1_000..3_000);
}

#[test]
fn the_files_of_processes_raise_no_alarm() {
    check_runs(0..20, judge_processes);
}

#[test]
#[ignore = "takes two minutes; `cargo xtask long-runs` runs it"]
fn the_files_of_processes_raise_no_alarm_in_3000_runs() {
    check_runs(0..3_000, judge_processes);
}

#[test]
fn a_rule_that_is_off_is_named() {
    const MAX_SEEDS: u64 = 1_000;
    let revealed = [
        (Rule::RefuseStaleTerm, "stale-term-accepted"),
        (Rule::PersistTerm, "term-forgotten"),
        (Rule::PersistVote, "vote-forgotten"),
        (Rule::OneVoteATerm, "two-votes"),
        (Rule::KeepVote, "two-votes"),
        (Rule::VoteForFreshLog, "vote-for-stale-log"),
        (Rule::FreshByTerm, "vote-for-stale-log"),
        (Rule::FreshByLength, "vote-for-stale-log"),
        (Rule::MajorityElects, "leader-without-majority"),
        (Rule::CountAVoteOnce, "leader-without-majority"),
        (Rule::CountOwnTermVotes, "leader-without-majority"),
        (Rule::StepDown, "leader-without-majority"),
        (Rule::LogMatchingCheck, "accepted-mismatch"),
        (Rule::KeepMatching, "entry-dropped"),
        (Rule::PersistEntries, "log-forgotten"),
        (Rule::MatchWhatWasAcknowledged, "commit-without-majority"),
        (Rule::MajorityCommits, "commit-without-majority"),
        (Rule::CommitOwnTerm, "commit-of-old-term"),
    ];
    let is_missed = |(rule, id): &(Rule, &str)| {
        let names = |seed: &u64| {
            judge_seed(*seed, Some(*rule)).fault.is_some_and(|fault| fault.rule.info().id == *id)
        };
        // Each seed is judged as one log first, because few show the fault.
        let mut seeds = (0..MAX_SEEDS).map(|seed| seed * 2).filter(names);
        !seeds.any(|seed| {
            judge_processes(seed, Some(*rule)).fault.is_some_and(|fault| fault.rule.info().id == *id)
        })
    };
    assert_eq!(revealed.into_iter().take(sized(1, revealed.len())).filter(is_missed).collect::<Vec<_>>(), []);
}
