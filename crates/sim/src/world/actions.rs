//! Generates actions that keep Raft's guarantees. Many are refused, which tests the refusals too.

use super::{Dice, schedule};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::load::{Kind, Load};
use crate::sim::machine::Machine;
use crate::sim::packet::{MessageId, Pattern};
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{ClientId, DiskFault as Fault, Ends, Operation, Party, ReadMode, Statement};
use crate::store::Command;

/// A kind of action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    ClientRequest,
    Kill,
    Start,
    Pause,
    Resume,
    Wipe,
    Clock,
    ClockJump,
    Partition,
    Cut,
    Heal,
    SlowLink,
    SlowDisk,
    DiskFault,
    RepairDisk,
    ChangeNetwork,
    Timeout,
    ClientTimeout,
    Heartbeat,
    Sync,
    Settle,
    Transfer,
    Add,
    Promote,
    Demote,
    Remove,
    Reconfigure,
    Snapshot,
    Deliver,
    Duplicate,
    Drop,
    Hold,
    Release,
    ChangeLoad,
    ChangeFlap,
    ChangeRollingRestart,
    ChangeRandomFaults,
}

use Action::*;

/// Actions that are chosen together, such as a fault and its repair.
pub(super) const ACTION_GROUPS: [&[Action]; 22] = [
    &[Kill, Start, Start],
    &[Kill, Start],
    &[Pause, Resume, Resume],
    &[Partition, Heal],
    &[Cut, Heal],
    &[Cut, Cut, Heal],
    &[Timeout],
    &[Heartbeat],
    &[Transfer],
    &[Add, Promote, Remove, Add],
    &[Reconfigure],
    &[Snapshot],
    &[Sync],
    &[Clock],
    &[Wipe, Start, Remove, Add],
    &[SlowLink, SlowDisk],
    &[ChangeNetwork],
    &[Settle, ClientTimeout],
    &[Deliver, Duplicate],
    &[Drop],
    &[Hold, Release],
    &[ChangeLoad],
];

/// Additional actions for one world in four.
pub(super) const RARE_ACTIONS: [&[Action]; 4] = [
    &[DiskFault, RepairDisk, Start],
    &[ClockJump],
    &[Demote, Promote],
    &[ChangeFlap, ChangeRollingRestart, ChangeRandomFaults],
];

/// A disk fault that blocks the server, sometimes for longer than an election timeout.
const BLOCKING_DISK: Fault = Fault::Blocks(Micros(0), Micros(500_000));

/// The maximum number of servers, including removed ones.
const MAX_SERVERS: u64 = 9;

/// Draws a statement of this kind, or `None` if none is possible now.
pub(super) fn random_statement(dice: &mut Dice, cluster: &Cluster, action: Action) -> Option<Statement> {
    let id = pick_server(dice, cluster, |_| true)?;
    let at = if dice.one_in(6) { pick_server(dice, cluster, Machine::is_running) } else { None };
    Some(match action {
        ClientRequest => random_request(dice, id),
        Kill => kill(dice, cluster)?,
        Start => Statement::Start(pick_server(dice, cluster, |machine| machine.host.is_none())?),
        Pause => Statement::Pause(pick_server(dice, cluster, Machine::is_running)?),
        Resume => Statement::Resume(pick_server(dice, cluster, |machine| machine.paused)?),
        Wipe => wipe(dice, cluster)?,
        Clock => change_clock_rate(dice, cluster, id),
        ClockJump => jump_clock(dice, cluster, id)?,
        Partition => partition(dice, cluster),
        Cut => Statement::Cut(pick_link(dice, cluster)?),
        Heal => Statement::Heal(None),
        SlowLink => Statement::Link(pick_link(dice, cluster)?, vec![random_latency(dice, 300_000)]),
        SlowDisk => Statement::Set(vec![Setting::Fsync(Micros(0), Micros(dice.throw(20_000)))]),
        // Leave out disks that lose confirmed writes, because Raft doesn't tolerate them.
        DiskFault => Statement::DiskFault(id, dice.pick(&[Fault::Fails, Fault::Full, BLOCKING_DISK])),
        RepairDisk => {
            Statement::Disk(pick_server(dice, cluster, |machine| machine.disk.fault.is_some())?, None)
        }
        ChangeNetwork => change_network(dice),
        Timeout => Statement::Timeout(Party::Server(id)),
        ClientTimeout => Statement::Timeout(Party::Client(random_client(dice))),
        Heartbeat => Statement::Beat(cluster.leader()?),
        Sync => Statement::Sync(pick_server(dice, cluster, |machine| !machine.disk.pending.is_empty())?),
        Settle => Statement::Settle(vec![id.into(), pick_server(dice, cluster, |_| true)?.into()]),
        Transfer => Statement::Transfer { to: id, at },
        Add => Statement::Add { server: random_server_id(dice), learner: dice.one_in(3), at },
        Promote => Statement::Promote { server: id, at },
        Demote => Statement::Demote { server: id, at },
        Remove => Statement::Remove { server: id, at },
        Reconfigure => reconfigure(dice, at),
        Snapshot => Statement::Snapshot(pick_server(dice, cluster, Machine::is_running)?),
        Deliver => Statement::Deliver(pick_message(dice, cluster)?),
        Duplicate => Statement::Duplicate(pick_message(dice, cluster)?),
        Drop => Statement::Drop(pick_message(dice, cluster)?),
        Hold => hold_messages(dice),
        Release => Statement::Release(None),
        ChangeLoad => change_load(dice),
        ChangeFlap => {
            let ends = pick_link(dice, cluster)?;
            schedule::change_flap(dice, ends)
        }
        ChangeRollingRestart => schedule::change_rolling_restart(dice, cluster),
        ChangeRandomFaults => schedule::change_random_faults(dice),
    })
}

/// Picks a random server that meets the condition.
pub(super) fn pick_server(
    dice: &mut Dice,
    cluster: &Cluster,
    condition: impl Fn(&Machine) -> bool,
) -> Option<ServerId> {
    let fits = || cluster.machines.iter().filter(|(_, machine)| condition(machine));
    let count = fits().count() as u64;
    let nth = (count > 0).then(|| dice.throw(count))?;
    fits().nth(nth as usize).map(|(id, _)| *id)
}

fn random_server_id(dice: &mut Dice) -> ServerId {
    ServerId(1 + dice.throw(MAX_SERVERS) as u16)
}

fn random_client(dice: &mut Dice) -> ClientId {
    ClientId(1 + dice.throw(4) as u32)
}

/// Crashes a server, but rarely if half are down already, because little happens then.
fn kill(dice: &mut Dice, cluster: &Cluster) -> Option<Statement> {
    let running = cluster.machines.values().filter(|machine| machine.host.is_some()).count();
    if running * 2 <= cluster.machines.len() && !dice.one_in(4) {
        return None;
    }
    pick_server(dice, cluster, |machine| machine.host.is_some()).map(Statement::Kill)
}

/// Wipes a server that is down, or else crashes one. A majority keeps its disks.
fn wipe(dice: &mut Dice, cluster: &Cluster) -> Option<Statement> {
    let wiped = cluster.machines.values().filter(|machine| machine.disk.wiped).count();
    if (wiped + 1) * 2 >= cluster.machines.len() {
        return None;
    }
    let down = pick_server(dice, cluster, |machine| machine.host.is_none() && !machine.disk.wiped);
    down.map(Statement::Wipe).or_else(|| kill(dice, cluster))
}

/// Changes a clock's rate. With leases it stays within `clock-drift`.
fn change_clock_rate(dice: &mut Dice, cluster: &Cluster, id: ServerId) -> Statement {
    let server = &cluster.settings.server;
    let off = if server.lease { u64::from(server.clock_drift) } else { 500_000 };
    Statement::Clock(id, Share((1_000_000 - off + dice.throw(2 * off + 1)) as u32))
}

/// Makes a clock jump, unless leases are on.
fn jump_clock(dice: &mut Dice, cluster: &Cluster, server: ServerId) -> Option<Statement> {
    let by = Micros(1 + dice.throw(2_000_000));
    let back = dice.one_in(2);
    (!cluster.settings.server.lease).then_some(Statement::ClockJump { server, by, back })
}

/// Splits the servers into random groups.
fn partition(dice: &mut Dice, cluster: &Cluster) -> Statement {
    let mut groups = vec![Vec::new(); 2 + dice.throw(2) as usize];
    for id in cluster.machines.keys() {
        let group = dice.throw(groups.len() as u64) as usize;
        groups[group].push(*id);
    }
    groups.retain(|group| !group.is_empty());
    Statement::Partition(groups)
}

/// Picks a link between two servers, or between a server and a client.
pub(super) fn pick_link(dice: &mut Dice, cluster: &Cluster) -> Option<Ends> {
    let (from, to) = (pick_server(dice, cluster, |_| true)?, pick_server(dice, cluster, |_| true)?);
    let to = if from == to { random_client(dice).into() } else { to.into() };
    Some(Ends { from: from.into(), to, both: dice.one_in(2) })
}

fn random_latency(dice: &mut Dice, max: u64) -> Setting {
    Setting::Latency(Micros(0), Micros(dice.throw(max)))
}

/// Changes the loss, duplication or latency of all links.
fn change_network(dice: &mut Dice) -> Statement {
    let max = dice.pick(&[1, 10, 40]);
    let settings = [
        vec![Setting::Loss(dice.percent(max))],
        vec![Setting::Duplicate(dice.percent(max))],
        vec![random_latency(dice, 60_000)],
    ];
    Statement::Set(dice.pick(&settings))
}

fn reconfigure(dice: &mut Dice, at: Option<ServerId>) -> Statement {
    let one = random_server_id(dice);
    let voters = (1..=7).map(ServerId).filter(|id| *id == one || dice.one_in(2)).collect();
    Statement::Reconfigure { voters, at }
}

/// Picks a message in flight.
fn pick_message(dice: &mut Dice, cluster: &Cluster) -> Option<Pattern> {
    let numbers: Vec<MessageId> = cluster.network.in_flight.keys().copied().collect();
    (!numbers.is_empty()).then(|| Pattern::Number(dice.pick(&numbers)))
}

fn hold_messages(dice: &mut Dice) -> Statement {
    let kinds = ["AppendEntries", "AppendEntriesReply", "RequestVote", "InstallSnapshot"];
    Statement::Hold(Pattern::Fits { between: None, kind: Some(dice.pick(&kinds)), fields: Vec::new() })
}

/// Starts or stops a load generator.
fn change_load(dice: &mut Dice) -> Statement {
    let kinds = Kind::ALL.map(|(kind, _)| kind);
    let mix = vec![(dice.pick(&kinds[..5]), 2), (dice.pick(&kinds[5..]), 1)];
    let load = Load { rate: 1 + dice.throw(40) as u32, mix, keys: 1 + dice.throw(2) as u32 };
    Statement::Load { client: random_client(dice), load: (!dice.one_in(3)).then_some(load) }
}

fn random_request(dice: &mut Dice, id: ServerId) -> Statement {
    let command = random_command(dice);
    let how = match command.reads_only() {
        true if dice.one_in(3) => dice.pick(&[ReadMode::Local, ReadMode::Follower]),
        _ => ReadMode::AsSet,
    };
    let at = (how != ReadMode::AsSet || dice.one_in(5)).then_some(id);
    let revision = (command.reads_only() && dice.one_in(6)).then(|| dice.throw(30));
    Statement::Ask { client: random_client(dice), operation: Operation { command, at, how, revision } }
}

/// Commands on few keys, so that calls conflict. Each group is equally likely.
const COMMANDS: [&[&str]; 9] = [
    &["SET x 1", "SET x 2", "SET y 1", "SET y 2"],
    &["GET x", "GET x", "GET y", "GET z"],
    &["DEL x y", "SSET s a", "SSET s b", "SDEL s a b", "SHAS s a", "SMEMBERS s", "SCARD s"],
    &["HSET h k:1", "HSET h l:2", "HDEL h k", "HGET h l", "HGETALL h", "HLEN h"],
    &[
        "INCR n",
        "INCR n 5",
        "APPEND y 1",
        "CAS x 1 2",
        "CAS x nil 1",
        "GETDEL y",
        "SET x 2 IFEQ 1",
        "SET y 1 IFNE 1",
        "DELEX x IFEQ 2",
        "DELEX y IFNE 1",
        "MULTI CAS x 1 2 ; INCR n EXEC",
    ],
    &["EXISTS x y", "TYPE x", "STRLEN x", "TTL z", "GET n", "HISTORY x"],
    &["MULTI SET x 1 ; INCR n EXEC", "MULTI GET x ; GET y EXEC", "MULTI DEL x ; SSET y a EXEC"],
    &["WATCH x", "WATCH PREFIX z", "UNWATCH"],
    &["SET z 1 TTL 60ms", "SET z 2 TTL 1s", "EXPIRE z 90ms", "EXPIRE z 2s", "PERSIST z", "SET z 3"],
];

fn random_command(dice: &mut Dice) -> Command {
    let lines = dice.pick(&COMMANDS);
    let line = dice.pick(lines);
    let words: Vec<Vec<u8>> = line.split(' ').map(Into::into).collect();
    Command::parse(&words).expect("all of these are commands")
}
