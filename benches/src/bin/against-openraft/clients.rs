//! The clients and the state machine, which are the same for every library.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::time::{Duration, Instant};

use tokio::runtime::{Builder, Runtime};
use tokio::time::{sleep, timeout};

/// The number of writes between two snapshots, which is openraft's default.
pub const SNAPSHOT_EVERY: u64 = 5000;

const WARM_UP_WRITES: u64 = 1024;
const DURATION: Duration = Duration::from_millis(600);

/// The time after which a cluster counts as hanging.
const PATIENCE: Duration = Duration::from_secs(30);

/// A cluster of one library.
pub trait Nodes: Send + Sync + Sized + 'static {
    /// Starts the nodes as tasks of the current runtime, and waits for their leader.
    async fn start() -> Self;
    /// Writes a number at the leader, and waits until the leader has applied it.
    fn write(&self, number: u64) -> impl Future<Output = ()> + Send;
    /// Returns what each node has applied.
    fn states(&self) -> Vec<State>;
}

/// The state machine: a digest of distinct numbers. It changes if a number is lost or repeated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct State {
    pub count: u64,
    pub checksum: u64,
}

impl State {
    pub fn apply(&mut self, number: u64) {
        // The product keeps one lost and one repeated number from cancelling out another such pair.
        let hash = number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.add(State { count: 1, checksum: hash.wrapping_mul(hash >> 32 | 1) });
    }

    fn add(&mut self, other: State) {
        self.count += other.count;
        self.checksum = self.checksum.wrapping_add(other.checksum);
    }
}

/// Returns the writes a second of a new cluster. The clients share one thread, and the nodes share `threads` others.
///
/// # Panics
/// Unless every node has applied every write once.
pub fn measure<N: Nodes>(clients: u64, threads: usize) -> f64 {
    let node_runtime = runtime(threads);
    let nodes = Arc::new(node_runtime.block_on(N::start()));
    let rate = runtime(1).block_on(async { timeout(PATIENCE, run_clients(&nodes, clients)).await });
    rate.unwrap_or_else(|_| panic!("a write hangs, or isn't applied once on each node: {:?}", nodes.states()))
}

fn runtime(threads: usize) -> Runtime {
    Builder::new_multi_thread().worker_threads(threads).enable_time().build().expect("threads start")
}

async fn run_clients<N: Nodes>(nodes: &Arc<N>, clients: u64) -> f64 {
    let mut written = State::default();
    for number in 0..WARM_UP_WRITES {
        nodes.write(number).await;
        written.apply(number);
    }
    let is_over = Arc::new(AtomicBool::new(false));
    let began = Instant::now();
    let spawn = |client: u64| tokio::spawn(run_client(nodes.clone(), client << 32, is_over.clone()));
    let tasks: Vec<_> = (1..=clients).map(spawn).collect();
    sleep(DURATION).await;
    is_over.store(true, Relaxed);
    for task in tasks {
        written.add(task.await.expect("every write succeeds"));
    }
    let rate = (written.count - WARM_UP_WRITES) as f64 / began.elapsed().as_secs_f64();
    while nodes.states().iter().any(|state| *state != written) {
        sleep(Duration::from_millis(5)).await;
    }
    rate
}

/// Writes the numbers from `first` on, one at a time, and returns their digest.
async fn run_client<N: Nodes>(nodes: Arc<N>, first: u64, is_over: Arc<AtomicBool>) -> State {
    let mut written = State::default();
    while !is_over.load(Relaxed) {
        let number = first + written.count;
        nodes.write(number).await;
        written.apply(number);
    }
    written
}
