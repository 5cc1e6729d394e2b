//! The table of statements, used by the parser, help, completion and the reference.
//!
//! Store commands are in [`crate::store::USAGES`], settings in [`SETTINGS`](super::settings::SETTINGS), and rules in
//! [`crate::raft::rules::RULES`].

use super::cursor::Cursor;
use super::error::Error;
use super::line::Line;
use super::parse::{fault, load, membership, message, schedule, setup, time};
use crate::sim::statement::Statement;
use crate::words::language::translate_row;

/// One statement of the language.
pub struct StatementInfo {
    /// Its first word.
    pub name: &'static str,
    /// The syntax, with optional parts in brackets.
    pub usage: &'static str,
    /// What it does, in one or two sentences.
    pub summary: &'static str,
    /// Example lines.
    pub examples: &'static [&'static str],
    /// Its chapter in the reference.
    pub chapter: Chapter,
    /// The kinds of argument, for completion.
    pub(super) arguments: &'static [ArgumentKind],
    pub(super) parse: fn(&mut Cursor) -> Result<Line, Error>,
}

/// The chapters of the reference.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chapter {
    /// The initial state.
    SetUp,
    /// Faults of servers, clocks and links.
    Faults,
    /// Changes of membership and leadership.
    Membership,
    /// Handling single messages.
    Messages,
    /// Advancing time.
    Time,
    /// Checking conditions.
    Expectations,
}

/// A kind of word that a statement takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ArgumentKind {
    /// A keyword that may appear once.
    Word(&'static str),
    /// A number or a duration, with sample values to offer.
    Sample(&'static [&'static str]),
    /// `S1`
    Server,
    /// A server that doesn't exist yet.
    NewServer,
    /// `c1`
    Client,
    /// A client that hasn't sent a request yet.
    NewClient,
    /// `->` or `-` after the first end of a link.
    Arrow,
    /// `@S1`
    At,
    /// A rule's id.
    Rule,
    /// `NAME=VALUE`
    Setting,
    /// `NAME=VALUE` of a link.
    LinkSetting,
    /// A field of `given`.
    Given,
    /// An option of `load`.
    Load,
    /// A kind of message and its fields.
    Message,
    /// A condition.
    Condition,
    /// A moment of the run.
    Moment,
    /// Another statement.
    Statement,
    /// A statement's name.
    Topic,
}

use ArgumentKind::{
    Arrow, At, Client, LinkSetting, NewClient, NewServer, Rule, Sample, Server, Setting, Word,
};

const PARTIES: &[ArgumentKind] = &[Server, Client];
const LINK: &[ArgumentKind] = &[Server, Client, Arrow];
const MESSAGE: &[ArgumentKind] = &[Server, Client, Arrow, ArgumentKind::Message];
const CHANGE: &[ArgumentKind] = &[Server, At];

/// Every statement, in reading order.
pub const STATEMENTS: &[StatementInfo] = &[
    StatementInfo {
        name: "case",
        usage: "case \"name\"",
        summary: "Starts a new run. The lines before a file's first case apply to every case.",
        examples: &["case \"the leader crashes\""],
        chapter: Chapter::SetUp,
        arguments: &[],
        parse: setup::case,
    },
    StatementInfo {
        name: "cluster",
        usage: "cluster 5",
        summary: "Creates servers S1 to S5: all voters, term 0, empty disks. The default is 3.",
        examples: &["cluster 5"],
        chapter: Chapter::SetUp,
        arguments: &[Sample(&["3", "5", "7"])],
        parse: setup::cluster,
    },
    StatementInfo {
        name: "seed",
        usage: "seed 42",
        summary: "Seeds the random numbers of the run. The default is 1.",
        examples: &["seed 42"],
        chapter: Chapter::SetUp,
        arguments: &[Sample(&["42"])],
        parse: setup::seed,
    },
    StatementInfo {
        name: "set",
        usage: "set NAME=VALUE …",
        summary: "Changes settings, before or during a run. Without an `=`, the line is the store's SET command.",
        examples: &["set loss=20%", "set timers=off fsync=0ms", "set election-timeout=300..600ms"],
        chapter: Chapter::SetUp,
        arguments: &[Setting],
        parse: fault::set,
    },
    StatementInfo {
        name: "like",
        usage: "like etcd",
        summary: "Sets the timeouts and options that etcd 3.7 has by default. Sessions stay on, because our clients retry writes and etcd's don't. `help etcd` says what else differs.",
        examples: &["like etcd"],
        chapter: Chapter::SetUp,
        arguments: &[Word("etcd")],
        parse: fault::like,
    },
    StatementInfo {
        name: "given",
        usage: "given S1 [term=6] [log=1,1,4] [vote=S2] [commit=2] [snapshot=5:2]",
        summary: "Sets a server's initial state. In a log, 2*99 is ninety-nine entries of term 2 and \"1:SET x 1\" is an entry of term 1 with a command. Entries without a command are no-ops.",
        examples: &[
            "given S1 term=6 log=1,1,4 vote=S2 commit=2",
            "given S2 log=1*3,\"2:SET x 1\"",
            "given S3 snapshot=5:2 log=2,3",
        ],
        chapter: Chapter::SetUp,
        arguments: &[Server, ArgumentKind::Given],
        parse: setup::given,
    },
    StatementInfo {
        name: "break",
        usage: "break RULE …",
        summary: "Switches rules of the protocol off. Servers then skip the check or action that the rule requires.",
        examples: &["break commit-own-term", "break persist-term persist-vote"],
        chapter: Chapter::SetUp,
        arguments: &[Rule],
        parse: |words| fault::rules(words, Statement::Break),
    },
    StatementInfo {
        name: "mend",
        usage: "mend RULE …",
        summary: "Switches rules on again.",
        examples: &["mend commit-own-term"],
        chapter: Chapter::SetUp,
        arguments: &[Rule],
        parse: |words| fault::rules(words, Statement::Mend),
    },
    StatementInfo {
        name: "kill",
        usage: "kill S1",
        summary: "Crashes a server: it loses its memory and unfinished writes, and keeps its disk.",
        examples: &["kill S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Kill),
    },
    StatementInfo {
        name: "start",
        usage: "start S1",
        summary: "Restarts a crashed server from its disk.",
        examples: &["start S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Start),
    },
    StatementInfo {
        name: "wipe",
        usage: "wipe S1",
        summary: "Erases a crashed server's disk.",
        examples: &["wipe S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Wipe),
    },
    StatementInfo {
        name: "pause",
        usage: "pause S1",
        summary: "Stalls a server, as a closed laptop does: messages queue up and its timers go stale.",
        examples: &["pause S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: fault::pause,
    },
    StatementInfo {
        name: "resume",
        usage: "resume S1",
        summary: "Resumes a paused server.",
        examples: &["resume S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Resume),
    },
    StatementInfo {
        name: "clock",
        usage: "clock S1 50% | +5s | -5s",
        summary: "Sets the speed of a server's clock, or makes it jump. Its timers then fire earlier or later, and leases are not safe.",
        examples: &["clock S1 50%", "clock S2 100%", "clock S1 +5s", "clock S3 -200ms"],
        chapter: Chapter::Faults,
        arguments: &[Server, Sample(&["50%", "100%", "200%", "+5s", "-5s"])],
        parse: fault::clock,
    },
    StatementInfo {
        name: "disk",
        usage: "disk S1 200ms | usual | fails | full | forgets | blocks [500ms]",
        summary: "Makes a server's disk slow or faulty. A time or a range sets how long a write takes; `usual` goes back to the fsync setting. Both also clear any fault. With `fails`, the server crashes at its next write. With `full`, writes wait. With `forgets`, a crash loses all writes made since this statement, which voids Raft's guarantees. With `blocks`, the whole server waits for each write (500 ms by default) \
                  and handles no message or timer.",
        examples: &[
            "disk S1 100..200ms",
            "disk S2 3600s",
            "disk S1 usual",
            "disk S1 fails",
            "disk S2 full",
            "disk S3 forgets",
            "disk S1 blocks 300..800ms",
        ],
        chapter: Chapter::Faults,
        arguments: &[
            Server,
            Sample(&["200ms"]),
            Word("usual"),
            Word("fails"),
            Word("full"),
            Word("forgets"),
            Word("blocks"),
        ],
        parse: fault::disk,
    },
    StatementInfo {
        name: "partition",
        usage: "partition S1 S2 | S3 …",
        summary: "Splits the servers into groups that cannot reach each other. This replaces earlier cuts between \
                  servers. The servers that are not named form one more group.",
        examples: &["partition S1 S2 | S3 S4 S5", "partition S1"],
        chapter: Chapter::Faults,
        arguments: &[Server, Word("|")],
        parse: fault::partition,
    },
    StatementInfo {
        name: "cut",
        usage: "cut S1 -> S2",
        summary: "Cuts one direction of a link, or both with - instead of ->. One end may be a client.",
        examples: &["cut S1 -> S2", "cut S1 - S2", "cut c1 - S2"],
        chapter: Chapter::Faults,
        arguments: LINK,
        parse: fault::cut,
    },
    StatementInfo {
        name: "heal",
        usage: "heal [S1 - S2]",
        summary: "Undoes all partitions, cuts and flapping, or those of one link.",
        examples: &["heal", "heal S1 - S2", "heal S1 -> S2"],
        chapter: Chapter::Faults,
        arguments: LINK,
        parse: fault::heal,
    },
    StatementInfo {
        name: "link",
        usage: "link S1 -> S2 NAME=VALUE …",
        summary: "Sets latency, loss or duplicate for one direction of a link, or for both with -.",
        examples: &["link S1 -> S2 latency=100ms loss=20%", "link S1 - S3 duplicate=10%"],
        chapter: Chapter::Faults,
        arguments: &[Server, Client, Arrow, LinkSetting],
        parse: fault::link,
    },
    StatementInfo {
        name: "flap",
        usage: "flap S1 - S2 [down=2s] [up=2s] | off",
        summary: "Cuts and heals a link again and again, beginning with a cut. `flap off` or `heal` ends that.",
        examples: &["flap S1 - S2", "flap S1 -> S2 down=500ms up=1s", "flap S1 - S2 off", "flap off"],
        chapter: Chapter::Faults,
        arguments: &[Server, Client, Arrow, Sample(&["down=2s", "up=2s"]), Word("off")],
        parse: schedule::flap,
    },
    StatementInfo {
        name: "rolling-restart",
        usage: "rolling-restart [handover] [down=1s] [up=1s] | off",
        summary: "Stops and starts each server in turn. The next turn waits until that server has caught up, and a majority would remain. With `handover`, a leader first hands over, and stays up for a second to redirect its clients.",
        examples: &["rolling-restart", "rolling-restart handover down=3s", "rolling-restart off"],
        chapter: Chapter::Faults,
        arguments: &[Word("handover"), Sample(&["down=1s", "up=1s"]), Word("off")],
        parse: schedule::rolling_restart,
    },
    StatementInfo {
        name: "random-faults",
        usage: "random-faults [crash] [split] [every=4s] | off",
        summary: "Crashes and restarts servers, and splits and heals the network, at random. Name one kind to get only that. The run's seed decides the times and the victims.",
        examples: &["random-faults", "random-faults split every=10s", "random-faults off"],
        chapter: Chapter::Faults,
        arguments: &[Word("crash"), Word("split"), Sample(&["every=4s"]), Word("off")],
        parse: schedule::random_faults,
    },
    StatementInfo {
        name: "timeout",
        usage: "timeout S1",
        summary: "A server's election timer fires now, or a client stops waiting and asks the next server.",
        examples: &["timeout S3", "timeout c1"],
        chapter: Chapter::Faults,
        arguments: PARTIES,
        parse: fault::timeout,
    },
    StatementInfo {
        name: "beat",
        usage: "beat S1",
        summary: "A leader's heartbeat timer fires now.",
        examples: &["beat S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Beat),
    },
    StatementInfo {
        name: "sync",
        usage: "sync S1",
        summary: "Finishes a server's pending write now.",
        examples: &["sync S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Sync),
    },
    StatementInfo {
        name: "snapshot",
        usage: "snapshot S1",
        summary: "A server compacts its log up to its applied index.",
        examples: &["snapshot S1"],
        chapter: Chapter::Faults,
        arguments: &[Server],
        parse: |words| fault::server(words, Statement::Snapshot),
    },
    StatementInfo {
        name: "load",
        usage: "load c2 [rate=5/s] [mix=get:4,set:1] [keys=3] | off",
        summary: "Makes a client send random commands. Set the rate, the mix of commands, and the number of keys \
                  per type. The client skips a turn while it waits for an answer. Commands: get set del incr \
                  append cas hset hget sset shas multi. The default is rate=10/s mix=get:1,set:1 keys=3.",
        examples: &[
            "load c2 rate=5/s mix=get:4,set:1",
            "load c3 rate=2/s mix=incr,multi:2 keys=1",
            "load c2 off",
        ],
        chapter: Chapter::Faults,
        arguments: &[Client, NewClient, Word("off"), ArgumentKind::Load],
        parse: load::load,
    },
    StatementInfo {
        name: "transfer",
        usage: "transfer S2 [@S1]",
        summary: "Asks the leader, or S1, to hand its leadership to S2.",
        examples: &["transfer S2", "transfer S2 @S1"],
        chapter: Chapter::Membership,
        arguments: CHANGE,
        parse: membership::transfer,
    },
    StatementInfo {
        name: "add",
        usage: "add S6 [learner] [@S1]",
        summary: "Starts a new server with an empty disk as a learner, and promotes it once it has caught up. With `learner`, it is not promoted.",
        examples: &["add S6", "add S6 learner", "add S6 @S1"],
        chapter: Chapter::Membership,
        arguments: &[NewServer, Server, Word("learner"), At],
        parse: membership::add,
    },
    StatementInfo {
        name: "promote",
        usage: "promote S6 [@S1]",
        summary: "Makes a learner a voter. Refused while it lacks a committed entry.",
        examples: &["promote S6"],
        chapter: Chapter::Membership,
        arguments: CHANGE,
        parse: membership::promote,
    },
    StatementInfo {
        name: "demote",
        usage: "demote S2 [@S1]",
        summary: "Makes a voter a learner: it still gets the log but does not count towards a majority.",
        examples: &["demote S2"],
        chapter: Chapter::Membership,
        arguments: CHANGE,
        parse: membership::demote,
    },
    StatementInfo {
        name: "remove",
        usage: "remove S2 [@S1]",
        summary: "Takes a server out of the configuration. It keeps running and is not told.",
        examples: &["remove S2", "remove S1 @S1"],
        chapter: Chapter::Membership,
        arguments: CHANGE,
        parse: membership::remove,
    },
    StatementInfo {
        name: "reconfigure",
        usage: "reconfigure S1 S2 S6 … [@S1]",
        summary: "Changes to any set of voters; new ones catch up as learners first. With membership=single, only one voter may change.",
        examples: &["reconfigure S1 S2 S6", "reconfigure S2 S3 @S1"],
        chapter: Chapter::Membership,
        arguments: &[Server, NewServer, At],
        parse: membership::reconfigure,
    },
    StatementInfo {
        name: "hold",
        usage: "hold [MSG]",
        summary: "Holds matching messages from now on, until you deliver or release them. Give a message's number to hold one that is already in flight.",
        examples: &["hold AppendEntries", "hold S1 -> S2", "hold m17", "hold"],
        chapter: Chapter::Messages,
        arguments: MESSAGE,
        parse: |words| message::pattern_statement(words, Statement::Hold),
    },
    StatementInfo {
        name: "release",
        usage: "release [MSG]",
        summary: "Releases matching held messages, or all of them.",
        examples: &["release", "release S1 -> S2"],
        chapter: Chapter::Messages,
        arguments: MESSAGE,
        parse: message::release,
    },
    StatementInfo {
        name: "drop",
        usage: "drop [MSG]",
        summary: "Drops the oldest matching message in flight.",
        examples: &["drop S1 -> S2 AppendEntries", "drop m17"],
        chapter: Chapter::Messages,
        arguments: MESSAGE,
        parse: |words| message::pattern_statement(words, Statement::Drop),
    },
    StatementInfo {
        name: "deliver",
        usage: "deliver [MSG]",
        summary: "Delivers the oldest matching message now.",
        examples: &["deliver S1 -> S2 AppendEntries term=2", "deliver c1 -> S1", "deliver"],
        chapter: Chapter::Messages,
        arguments: MESSAGE,
        parse: |words| message::pattern_statement(words, Statement::Deliver),
    },
    StatementInfo {
        name: "delay",
        usage: "delay [MSG] 20ms",
        summary: "Delays the oldest matching message. Later messages may overtake it.",
        examples: &["delay m17 20ms", "delay S1 -> S2 AppendEntries 20ms", "delay 5ms"],
        chapter: Chapter::Messages,
        arguments: &[Server, Client, Arrow, ArgumentKind::Message, Sample(&["20ms"])],
        parse: message::delay,
    },
    StatementInfo {
        name: "duplicate",
        usage: "duplicate [MSG]",
        summary: "Duplicates the oldest matching message.",
        examples: &["duplicate S1 -> S2 AppendEntries entries!=none"],
        chapter: Chapter::Messages,
        arguments: MESSAGE,
        parse: |words| message::pattern_statement(words, Statement::Duplicate),
    },
    StatementInfo {
        name: "send",
        usage: "send S2 -> S1 KIND [FIELD=VALUE …]",
        summary: "Delivers a handmade message now. By default `term` is the receiver's, ids are the sender's, and \
                  other fields are 0, false or empty.",
        examples: &[
            "send S2 -> S1 RequestVote term=5 lastLogIndex=3",
            "send S2 -> S1 AppendEntries term=2 entries=1,2",
        ],
        chapter: Chapter::Messages,
        arguments: MESSAGE,
        parse: message::send,
    },
    StatementInfo {
        name: "run",
        usage: "run 500ms | run until CONDITION [within 5s]",
        summary: "Advances time, by a duration or until a condition holds. The default limit is 10 s.",
        examples: &["run 500ms", "run until leader", "run until c2 reply OK within 5s"],
        chapter: Chapter::Time,
        arguments: &[Sample(&["500ms", "5s"]), Word("until"), ArgumentKind::Condition, Word("within")],
        parse: time::run,
    },
    StatementInfo {
        name: "step",
        usage: "step [10]",
        summary: "Plays the next event, or several: a message arrives, a write ends or a timer fires.",
        examples: &["step", "step 10"],
        chapter: Chapter::Time,
        arguments: &[Sample(&["10"])],
        parse: time::step,
    },
    StatementInfo {
        name: "settle",
        usage: "settle [S1 S2 c1 …]",
        summary: "Finishes all writes and delivers all messages that are not held, without advancing time. You can \
                  limit it to some servers and clients.",
        examples: &["settle", "settle S1 S2 c1"],
        chapter: Chapter::Time,
        arguments: PARTIES,
        parse: fault::settle,
    },
    StatementInfo {
        name: "at",
        usage: "at 1500ms [STATEMENT]",
        summary: "Runs a statement at this time, after all events due then. With 1500ms/2 it runs after the first two of those events. Without a statement it only advances time.",
        examples: &["at 1500ms kill S1", "at 1500ms/2 SET x 1", "at 1862ms"],
        chapter: Chapter::Time,
        arguments: &[ArgumentKind::Moment, ArgumentKind::Statement],
        parse: time::at,
    },
    StatementInfo {
        name: "note",
        usage: "note \"text\"",
        summary: "Adds a remark at the current time, without changing anything.",
        examples: &["note \"here the vote is split\""],
        chapter: Chapter::Time,
        arguments: &[],
        parse: fault::note,
    },
    StatementInfo {
        name: "expect",
        usage: "expect [not] CONDITION",
        summary: "Checks at this moment whether a condition holds.",
        examples: &["expect leader S2", "expect S1 role=follower term=3", "expect not violated log-matching"],
        chapter: Chapter::Expectations,
        arguments: &[ArgumentKind::Condition],
        parse: time::expect,
    },
    StatementInfo {
        name: "help",
        usage: "help [STATEMENT]",
        summary: "Describes all statements, one of them, or `conditions`, `fields`, `messages`, `settings`, `rules` or `invariants`.",
        examples: &["help", "help kill", "help SET", "help rules"],
        chapter: Chapter::Expectations,
        arguments: &[ArgumentKind::Topic],
        parse: time::help,
    },
];

impl StatementInfo {
    /// Returns the summary in the current language.
    pub fn describe(&self) -> &'static str {
        translate_row(&format!("statement.{}", self.name), self.summary)
    }

    /// Finds a statement by name, ignoring case.
    pub fn named(name: &str) -> Option<&'static StatementInfo> {
        STATEMENTS.iter().find(|info| info.name.eq_ignore_ascii_case(name))
    }
}
