//! What comes to the page from outside: files, the search's worker and real servers. Each reply waits for a step of its own,
//! so it can come late, out of order, or never.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::super::tab::Tab;
use crate::features::real_servers::state::{self as live, LiveReport};
use crate::features::rules::worker::{SearchRequest, WorkerReport};
use crate::live::memory::MemoryCluster;
use crate::live::settings::ClusterInfo;
use crate::model::msg::{Effect, Msg};
use crate::model::reply::{Reply as PageReply, Ticket};
use crate::raft::Micros;
use crate::raft::rules::Rule;
use crate::shell::tests::decide;
use crate::sim::statement::Statement;

/// The only rule for which the visitor starts a search, because a search takes long.
pub const SEARCHED_RULE: Rule = Rule::MajorityElects;

/// What the worker reports of that search.
static REPORTS: LazyLock<Vec<WorkerReport>> = LazyLock::new(|| {
    let request = SearchRequest { rule: SEARCHED_RULE, servers: Some(3), actions: 40, budget: 100, seed: 1 };
    let mut reports = Vec::new();
    request.run_search(|| false, |report| reports.push(report));
    reports
});

/// A real cluster's growing recording, at four moments. The cluster answers commands, but doesn't carry them out.
static RECORDINGS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let mut cluster = MemoryCluster::new(3, ClusterInfo::new(7, "").unwrap());
    cluster.run(Micros::millis(1_000));
    cluster.with_node(cluster.leader().unwrap(), |node, uptime| node.save(uptime));
    cluster.run(Micros::millis(700));
    let epoch = cluster.newest_epoch();
    let mut recordings = Vec::new();
    for _ in 0..4 {
        cluster.run(Micros::millis(300));
        let mut merger = cluster.merger(epoch);
        merger.advance(Micros::millis(80)).unwrap();
        recordings.push(merger.take_text());
    }
    recordings
});

/// The file that the visitor picks.
const SCRIPT: &str =
    "cluster 3\nrun 400ms\nSET lock me TTL 3600s\nrun 100ms\nkill S2\nexpect leader S2\nrun 100ms\n";

/// A reply that is on its way.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// A file of the course.
    Lesson(String),
    /// The cases of *Be a server*.
    Cases,
    PickedFile,
    /// The outcome of *Save as*.
    SavedFile,
    Clipboard,
    Search,
    /// The failure of a search or a connection that another one has replaced.
    Outdated(Box<Msg>),
    /// The real cluster's whole recording.
    Connection,
    /// The next lines of that recording.
    News,
    /// The real cluster's answer to a statement.
    Answer(Statement),
}

impl Reply {
    /// Returns the reply's name in a step.
    pub fn name(&self) -> String {
        match self {
            Reply::Lesson(file) => file.clone(),
            Reply::Answer(statement) => format!("the answer to {statement}"),
            other => format!("the {}", other.noun()),
        }
    }

    /// Returns the kind of the reply.
    pub fn noun(&self) -> &'static str {
        match self {
            Reply::Lesson(_) => "file of the course",
            Reply::Cases => "cases",
            Reply::PickedFile => "picked file",
            Reply::SavedFile => "saved file",
            Reply::Clipboard => "clipboard's answer",
            Reply::Outdated(_) => "outdated failure",
            Reply::Search => "search's result",
            Reply::Connection => "real servers' recording",
            Reply::News => "real servers' news",
            Reply::Answer(_) => "real servers' answer",
        }
    }
}

#[derive(Clone, Default)]
pub struct Replies {
    /// The replies on their way, oldest first.
    pub pending: Vec<Reply>,
    /// The position in [`RECORDINGS`] that the real cluster has reached.
    cluster_age: usize,
    /// The ticket of the latest request for each kind of reply, by its noun.
    tickets: BTreeMap<&'static str, Ticket>,
    /// The id of the place at which the file picker was opened last.
    pub picked_at: Option<u64>,
    /// The nouns of the replies that were requested after the visitor last used a control or the field.
    pub undisturbed: Vec<&'static str>,
}

impl Replies {
    /// Takes the page's new requests.
    pub fn take_requests(&mut self, tab: &mut Tab) {
        let files = tab.unanswered.replace(Vec::new()).unwrap_or_default();
        self.pending.extend(files.into_iter().map(Reply::Lesson));
        if tab.needs_cases() && !self.pending.contains(&Reply::Cases) {
            self.pending.push(Reply::Cases);
        }
        for (ticket, request) in std::mem::take(&mut tab.requests) {
            match request {
                Effect::Search(_) => self.replace(&[Reply::Search], ticket),
                Effect::EndSearch => self.pending.retain(|reply| *reply != Reply::Search),
                Effect::Connect { .. } => self.replace(&[Reply::Connection, Reply::News], ticket),
                Effect::Import => {
                    self.pending.retain(|reply| *reply != Reply::PickedFile);
                    self.picked_at = Some(tab.model.visit.place().0);
                    self.replace(&[Reply::PickedFile], ticket);
                }
                Effect::SaveAs => self.pending.push(Reply::SavedFile),
                Effect::Copy(_) | Effect::CopyAddress { .. } => self.pending.push(Reply::Clipboard),
                Effect::Order(statement) => self.pending.push(Reply::Answer(statement)),
                other => panic!("nothing answers {other:?}"),
            }
        }
    }

    /// Begins a request that has these replies, in order. An earlier one of its kind can now only report its failure.
    fn replace(&mut self, replies: &[Reply], ticket: Ticket) {
        if let Some(position) = self.pending.iter().position(|reply| replies.contains(reply)) {
            self.pending[position] =
                Reply::Outdated(Box::new(self.write_failure(self.pending[position].clone())));
        }
        self.tickets.extend(replies.iter().map(|reply| (reply.noun(), ticket)));
        self.undisturbed.push(replies[0].noun());
        self.pending.push(replies[0].clone());
    }

    fn find_ticket(&self, reply: &Reply) -> Ticket {
        self.tickets.get(reply.noun()).copied().unwrap_or(Ticket::Page)
    }

    /// Takes the oldest reply with this name; `None` if none is on its way.
    pub fn take(&mut self, name: &str) -> Option<Reply> {
        let position = self.pending.iter().position(|reply| reply.name() == name)?;
        Some(self.pending.remove(position))
    }

    pub fn deliver(&mut self, tab: &mut Tab, reply: Reply) {
        let ticket = self.find_ticket(&reply);
        let answers = match reply {
            Reply::Lesson(file) => return tab.serve(file),
            Reply::Cases => return tab.send(decide::deliver_bank()),
            Reply::Outdated(failure) => return tab.send(*failure),
            Reply::PickedFile => vec![read_file(Ok(SCRIPT.into()))],
            Reply::SavedFile => vec![PageReply::FileSaved("The file is saved.".into())],
            Reply::Clipboard => vec![PageReply::Copied(true)],
            Reply::Search => REPORTS.iter().map(|report| PageReply::Search(Some(report.clone()))).collect(),
            Reply::Connection => vec![self.stream(LiveReport::Run(RECORDINGS[self.cluster_age].clone()))],
            Reply::News => {
                // The last line of a recording only says where it ends.
                let sent = RECORDINGS[self.cluster_age].lines().count() - 1;
                self.cluster_age += 1;
                let lines = Vec::from_iter(RECORDINGS[self.cluster_age].lines().skip(sent));
                vec![self.stream(LiveReport::More(lines.join("\n")))]
            }
            Reply::Answer(statement) => {
                vec![PageReply::Live(LiveReport::Answered(statement, live::OrderReply::Done("OK".into())))]
            }
        };
        for answer in answers {
            tab.send(Msg::Reply(ticket, answer));
        }
    }

    fn stream(&mut self, report: LiveReport) -> PageReply {
        if self.cluster_age + 1 < RECORDINGS.len() {
            self.pending.push(Reply::News);
        }
        PageReply::Live(report)
    }

    /// Returns the message that the request for a reply has failed.
    pub fn write_failure(&self, reply: Reply) -> Msg {
        let ticket = self.find_ticket(&reply);
        let why = String::from("the network is down");
        let failure = match reply {
            Reply::Outdated(failure) => return *failure,
            Reply::Lesson(file) => PageReply::CourseFile { file, text: Err(why) },
            Reply::Cases => PageReply::Cases(Err(why)),
            Reply::PickedFile => read_file(Err(why)),
            Reply::SavedFile => PageReply::FileSaved(why),
            Reply::Clipboard => PageReply::Copied(false),
            Reply::Search => PageReply::Search(None),
            Reply::Connection | Reply::News => PageReply::Live(LiveReport::Disconnected { is_busy: false }),
            Reply::Answer(statement) => {
                PageReply::Live(LiveReport::Answered(statement, live::OrderReply::Failed(why)))
            }
        };
        Msg::Reply(ticket, failure)
    }
}

fn read_file(text: Result<String, String>) -> PageReply {
    PageReply::File { name: "lock.raft".into(), text }
}
