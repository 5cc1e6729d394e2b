//! Runs three replicas, each in a task with a channel for its packets and its clients' writes.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use raftarium_raft::raft::Time;
use raftarium_raft::replica::{Event, Packet, Record, Replica, Role, Settings};
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::oneshot;
use tokio::time::{Instant, sleep, sleep_until};

use crate::clients::{Nodes, SNAPSHOT_EVERY, State};

const IDS: [&str; 3] = ["0", "1", "2"];

/// The maximum number of inputs between two polls.
const MAX_INPUTS: usize = 4096;

/// With `EXACTLY_ONCE`, writes use `propose`, which repeats them across changes of leader. Otherwise they use
/// `propose_here`, which fails then, as openraft's `client_write` does.
pub struct OurNodes<const EXACTLY_ONCE: bool> {
    leader: UnboundedSender<Input>,
    shared: Vec<Arc<Mutex<Shared>>>,
}

enum Input {
    Packet(Packet),
    Write { number: u64, client: oneshot::Sender<()> },
}

/// What can be seen of a node from outside its task.
#[derive(Default)]
struct Shared {
    state: State,
    leads: bool,
}

struct Node {
    replica: Replica,
    propose: fn(&mut Replica, u64, &[u8]),
    inboxes: Vec<UnboundedSender<Input>>,
    disk: Vec<Record>,
    /// The clients that wait. A node's commands are applied in order, so their tickets aren't needed.
    clients: VecDeque<oneshot::Sender<()>>,
    shared: Arc<Mutex<Shared>>,
}

impl<const EXACTLY_ONCE: bool> Nodes for OurNodes<EXACTLY_ONCE> {
    async fn start() -> Self {
        let (inboxes, receivers): (Vec<_>, Vec<_>) = IDS.map(|_| unbounded_channel()).into_iter().unzip();
        let shared: Vec<Arc<Mutex<Shared>>> = IDS.map(|_| Arc::default()).into();
        for (place, receiver) in receivers.into_iter().enumerate() {
            let settings = Settings::default().founders(IDS).snapshot_every(SNAPSHOT_EVERY);
            let mut replica = Replica::start(IDS[place], settings, &[], 7, Time(0)).expect("good settings");
            if place == 0 {
                replica.initialize().expect("a new cluster");
            }
            let (inboxes, shared) = (inboxes.clone(), shared[place].clone());
            let propose = if EXACTLY_ONCE { Replica::propose } else { Replica::propose_here };
            let node = Node { replica, propose, inboxes, disk: Vec::new(), clients: VecDeque::new(), shared };
            tokio::spawn(node.run(receiver));
        }
        loop {
            if let Some(place) = shared.iter().position(|node| node.lock().unwrap().leads) {
                return OurNodes { leader: inboxes[place].clone(), shared };
            }
            sleep(Duration::from_millis(5)).await;
        }
    }

    async fn write(&self, number: u64) {
        let (client, answer) = oneshot::channel();
        self.leader.send(Input::Write { number, client }).expect("the leader runs");
        answer.await.expect("the write is applied");
    }

    fn states(&self) -> Vec<State> {
        self.shared.iter().map(|node| node.lock().unwrap().state).collect()
    }
}

impl Node {
    async fn run(mut self, mut receiver: UnboundedReceiver<Input>) {
        let began = Instant::now();
        let mut timer = std::pin::pin!(sleep_until(began));
        let mut inputs = Vec::new();
        loop {
            tokio::select! {
                biased;
                _ = receiver.recv_many(&mut inputs, MAX_INPUTS) => {}
                () = &mut timer => {}
            }
            let now = Time(began.elapsed().as_micros() as u64);
            inputs.drain(..).for_each(|input| self.receive(input, now));
            let deadline = began + Duration::from_micros(self.poll_until_idle(now).0);
            // A timer that fires early does no harm, and setting it is costly.
            if timer.is_elapsed() || deadline < timer.deadline() {
                timer.as_mut().reset(deadline);
            }
        }
    }

    fn receive(&mut self, input: Input, now: Time) {
        match input {
            Input::Packet(packet) => self.replica.receive(packet, now).expect("a packet of this cluster"),
            Input::Write { number, client } => {
                (self.propose)(&mut self.replica, 0, &number.to_le_bytes());
                self.clients.push_back(client);
            }
        }
    }

    /// Carries out all that is due, and returns the next deadline.
    fn poll_until_idle(&mut self, now: Time) -> Time {
        loop {
            let events = self.replica.poll(now);
            self.carry_out(events);
            let deadline = self.replica.next_deadline();
            if deadline > now {
                return deadline;
            }
        }
    }

    fn carry_out(&mut self, events: Vec<Event>) {
        let Shared { state, leads } = &mut *self.shared.lock().unwrap();
        for event in events {
            match event {
                Event::Send { to, packet } => {
                    // It fails only while the runtime shuts down.
                    _ = self.inboxes[to.parse::<usize>().expect("an id")].send(Input::Packet(packet));
                }
                Event::Write { record } => {
                    if record.replaces_all() {
                        self.disk.clear();
                    }
                    self.disk.push(record);
                    self.replica.written();
                }
                Event::Apply { data, ticket, .. } => {
                    state.apply(read_number(&data));
                    if let Some(client) = self.clients.pop_front_if(|_| ticket.is_some()) {
                        client.send(()).expect("the client waits");
                    }
                }
                Event::SnapshotDue => {
                    self.replica.snapshot([state.count, state.checksum].map(u64::to_le_bytes).as_flattened());
                }
                Event::Restore { data, .. } => {
                    *state = State { count: read_number(&data[..8]), checksum: read_number(&data[8..]) };
                }
                Event::Status(status) => *leads = status.role() == Role::Leader,
                Event::Refused { reason, .. } => panic!("refused: {reason:?}"),
                _ => {}
            }
        }
    }
}

fn read_number(bytes: &[u8]) -> u64 {
    u64::from_le_bytes(bytes.try_into().expect("eight bytes"))
}
