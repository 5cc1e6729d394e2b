//! The one task that owns the node. It writes the journal, and only then releases what follows from it.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, mpsc as blocking};
use std::thread;
use std::time::{Duration, Instant};

use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::{sleep, sleep_until, timeout};

use super::journal_files::JournalWriter;
use super::links::Links;
use super::log;
use super::storage::Storage;
use crate::live::frame::{Contacts, Frame};
use crate::live::gateway::{Failure, MAX_COMMAND_BYTES, MAX_OPEN_REQUESTS, RequestName, Ticket};
use crate::live::node::{Node, Output};
use crate::raft::server::Write;
use crate::raft::{Micros, ServerId};
use crate::sim::settings::Reads;
use crate::sim::statement::{Operation, ReadMode};
use crate::store::{Code, Command, Response, Store};

/// The number of jobs that may wait for the loop. Their senders wait if there are more.
const MAX_WAITING_JOBS: usize = 1024;
/// How long a request waits for its turn when [`MAX_OPEN_REQUESTS`] are open.
const MAX_QUEUE_TIME: Duration = Duration::from_secs(5);
/// The size that counts as one more open request, so that about 1 MiB is open at a time. Every checkpoint copies
/// the open requests, and copying much more would block the server for an election timeout.
const BYTES_PER_REQUEST: usize = 5 << 10;
const MAX_CATCH_UP_TIME: Duration = Duration::from_secs(2);
/// How long the disk may finish no write before that is reported.
const MAX_SILENT_DISK_TIME: Duration = Duration::from_secs(5);
const RETRY_INTERVAL: Duration = Duration::from_millis(100);

type Job = Box<dyn FnOnce(&mut EventLoop) + Send>;
type DiskJob = (Vec<Write>, Option<Contacts>);
type Reply = oneshot::Sender<Result<Response, Failure>>;

/// How other tasks reach the node.
#[derive(Clone)]
pub struct Handle {
    id: ServerId,
    reads: Reads,
    jobs: mpsc::Sender<Job>,
    open_requests: Arc<Semaphore>,
}

impl Handle {
    /// Runs a store command on the cluster.
    pub async fn run(&self, command: Command) -> Result<Response, Failure> {
        self.request(Operation { command, at: None, how: ReadMode::AsSet, revision: None }, None).await
    }

    /// Runs an operation, under its client's own name if it has one.
    pub async fn request(
        &self,
        operation: Operation,
        name: Option<RequestName>,
    ) -> Result<Response, Failure> {
        let format = operation.command.log_format();
        if format > 1 && !self.call(move |node, _| node.has_log_format(format)).await {
            // A server that has just started may not know the format yet. A named request may have been sent before.
            self.catch_up()
                .await
                .map_err(|failure| if name.is_some() { Failure::Unknown } else { failure })?;
        }
        if !operation.command.reads_only() {
            return self.submit(operation, name).await;
        }
        let mut result = self.submit(operation.clone(), None).await;
        if result == Err(Failure::Busy) && operation.how == ReadMode::Follower {
            // The follower holds a key that has expired, and only the leader can advance log time.
            result = self.submit(Operation { at: None, ..operation.clone() }, None).await;
        }
        match result {
            Ok(Response::Error(error)) if error.code == Code::TooLong => {
                self.catch_up().await?;
                Ok(self
                    .call(move |node, _| node.host().store.read(&operation.command, operation.revision))
                    .await)
            }
            result => result,
        }
    }

    /// Reads this server's own store, which is as fresh then as for any other read.
    pub(crate) async fn read_store<T: Send + 'static>(
        &self,
        read: impl FnOnce(&Store) -> T + Send + 'static,
    ) -> Result<T, Failure> {
        // This waits for a leader, and lets overdue keys expire.
        self.run(probe()).await?;
        if self.reads != Reads::Local {
            self.catch_up().await?;
        }
        let is_local = self.reads == Reads::Local;
        let read = move |node: &mut Node, uptime| {
            let (store, now) = (&node.host().store, node.time(uptime).0);
            let is_overdue = is_local && store.next_deadline().is_some_and(|deadline| deadline <= now);
            if is_overdue { read(&store.data_at(now)) } else { read(store) }
        };
        Ok(self.call(read).await)
    }

    /// Waits until this server has applied everything that was committed before.
    pub async fn catch_up(&self) -> Result<(), Failure> {
        let read = Operation { command: probe(), at: Some(self.id), how: ReadMode::Follower, revision: None };
        let attempts = async {
            loop {
                match self.submit(read.clone(), None).await {
                    Err(Failure::NotLeader(_) | Failure::NoLeader | Failure::Busy) => {
                        sleep(RETRY_INTERVAL).await
                    }
                    result => return result.map(drop),
                }
            }
        };
        timeout(MAX_CATCH_UP_TIME, attempts).await.unwrap_or(Err(Failure::NoLeader))
    }

    async fn submit(&self, operation: Operation, name: Option<RequestName>) -> Result<Response, Failure> {
        let permits = self.open_requests.clone().acquire_many_owned(weight(&operation.command));
        let permit = timeout(MAX_QUEUE_TIME, permits).await;
        // A named request may have been sent before.
        let failure = if name.is_some() { Failure::Unknown } else { Failure::Busy };
        let permit = permit.ok().and_then(Result::ok).ok_or(failure)?;
        let (reply, answer) = oneshot::channel();
        self.send(move |owner| {
            owner.last_ticket += 1;
            owner.replies.insert(owner.last_ticket, (reply, permit));
            owner.node.submit(owner.last_ticket, operation, name, owner.uptime());
        })
        .await;
        answer.await.unwrap_or(Err(Failure::Unknown))
    }

    /// Passes on a frame, unless its sender's name has turned out to belong to another disk.
    pub async fn receive(&self, frame: Frame, disk: u64) {
        self.send(move |owner| {
            if owner.node.admit(frame.from, disk, false) {
                owner.node.receive(frame, owner.uptime());
            }
        })
        .await;
    }

    /// Ends the server with an error.
    pub async fn fail(&self, why: String) {
        self.send(|owner| owner.failure = Some(why)).await;
    }

    /// Calls the node with its uptime. If the loop has ended, this waits for the process to end too.
    pub async fn call<T: Send + 'static>(
        &self,
        call: impl FnOnce(&mut Node, Micros) -> T + Send + 'static,
    ) -> T {
        let (reply, result) = oneshot::channel();
        self.send(|owner| {
            let uptime = owner.uptime();
            let _ = reply.send(call(&mut owner.node, uptime));
        })
        .await;
        match result.await {
            Ok(result) => result,
            Err(_) => std::future::pending().await,
        }
    }

    async fn send(&self, job: impl FnOnce(&mut EventLoop) + Send + 'static) {
        let _ = self.jobs.send(Box::new(job)).await;
    }
}

/// Returns a read whose answer doesn't matter.
fn probe() -> Command {
    Command::Exists { keys: vec![b"ready".into()] }
}

/// Returns how many of the [`MAX_OPEN_REQUESTS`] a command takes.
fn weight(command: &Command) -> u32 {
    let bytes: usize = command.words().iter().map(Vec::len).sum();
    (1 + bytes.min(MAX_COMMAND_BYTES) / BYTES_PER_REQUEST) as u32
}

/// The node, and the ends of its disk, journal, links and clients.
pub struct EventLoop {
    node: Node,
    started: Instant,
    jobs: mpsc::Receiver<Job>,
    journal: JournalWriter,
    links: Links,
    disk: blocking::Sender<DiskJob>,
    /// The number of writes in each commit, or why it failed.
    commits: mpsc::UnboundedReceiver<Result<usize, String>>,
    /// The microseconds by which a slow disk delays each commit.
    disk_delay: Arc<AtomicU64>,
    unfinished_writes: usize,
    /// Since when the disk has had work and finished none; `None` if it is idle, or that was reported.
    disk_silent_since: Option<Instant>,
    replies: BTreeMap<Ticket, (Reply, OwnedSemaphorePermit)>,
    last_ticket: Ticket,
    /// Why another task wants the server to end, or `None` if none does.
    failure: Option<String>,
}

impl EventLoop {
    /// Starts the disk's thread. `started` is the moment at which the node's uptime was zero.
    pub fn new(
        node: Node,
        started: Instant,
        storage: Storage,
        journal: JournalWriter,
        links: Links,
    ) -> (EventLoop, Handle) {
        let (sender, jobs) = mpsc::channel(MAX_WAITING_JOBS);
        let (disk, disk_jobs) = blocking::channel();
        let (report, commits) = mpsc::unbounded_channel();
        let disk_delay = Arc::new(AtomicU64::new(0));
        let delay = disk_delay.clone();
        thread::spawn(move || run_disk(storage, &disk_jobs, &report, &delay));
        let (replies, id, reads) = (BTreeMap::new(), node.current().server, node.settings().reads);
        let owner = EventLoop {
            node,
            started,
            jobs,
            journal,
            links,
            disk,
            commits,
            disk_delay,
            unfinished_writes: 0,
            disk_silent_since: None,
            replies,
            last_ticket: 0,
            failure: None,
        };
        (
            owner,
            Handle { id, reads, jobs: sender, open_requests: Arc::new(Semaphore::new(MAX_OPEN_REQUESTS)) },
        )
    }

    /// Runs until the disk or the journal fails, or the log holds something that this release can't read.
    pub async fn run(mut self) -> Result<(), String> {
        loop {
            let output = self.node.poll(self.uptime());
            self.release(output)?;
            if self.disk_silent_since.take_if(|since| since.elapsed() > MAX_SILENT_DISK_TIME).is_some() {
                let (id, time) = (self.node.current().server, MAX_SILENT_DISK_TIME.as_secs());
                log(format_args!(
                    "{id}'s disk has finished no write for {time} s; what depends on it waits."
                ));
            }
            let deadline = self.started + Duration::from_micros(self.node.next_deadline().0);
            tokio::select! {
                biased;
                commit = self.commits.recv() => {
                    let writes = commit.ok_or("the disk has stopped working")??;
                    self.unfinished_writes -= writes;
                    self.disk_silent_since = (self.unfinished_writes > 0).then(Instant::now);
                    (0..writes).for_each(|_| self.node.write_finished(self.uptime()));
                }
                Some(job) = self.jobs.recv() => job(&mut self),
                () = sleep_until(deadline.into()) => {}
            }
            // Whatever else is waiting shares one write of the journal and one commit.
            for _ in 0..self.jobs.len() {
                self.jobs.try_recv().into_iter().for_each(|job| job(&mut self));
            }
        }
    }

    fn release(
        &mut self,
        Output { failure, journal, contacts, writes, frames, answers }: Output,
    ) -> Result<(), String> {
        failure.or(self.failure.take()).map_or(Ok(()), Err)?;
        journal.iter().try_for_each(|(epoch, bytes)| self.journal.append(*epoch, bytes))?;
        let current = self.node.current();
        let delay =
            current.faults.slow_disks.get(&current.server).map_or(0, |(low, high)| low.0.midpoint(high.0));
        self.disk_delay.store(delay, Ordering::Relaxed);
        if !writes.is_empty() && self.unfinished_writes == 0 {
            self.disk_silent_since = Some(Instant::now());
        }
        self.unfinished_writes += writes.len();
        if !writes.is_empty() || contacts.is_some() {
            // If the disk has failed, `commits` reports why.
            let _ = self.disk.send((writes, contacts));
        }
        frames.iter().for_each(|(to, frame)| self.links.send(&self.node, *to, frame));
        for (ticket, result) in answers {
            if let Some((reply, _permit)) = self.replies.remove(&ticket) {
                let _ = reply.send(result);
            }
        }
        Ok(())
    }

    fn uptime(&self) -> Micros {
        Micros(self.started.elapsed().as_micros() as u64)
    }
}

/// Commits all waiting writes together, again and again. It never writes after a failure.
fn run_disk(
    mut storage: Storage,
    jobs: &blocking::Receiver<DiskJob>,
    report: &mpsc::UnboundedSender<Result<usize, String>>,
    delay: &AtomicU64,
) {
    while let Ok((mut writes, mut contacts)) = jobs.recv() {
        for (more, newer) in jobs.try_iter() {
            writes.extend(more);
            contacts = newer.or(contacts);
        }
        let began = Instant::now();
        while began.elapsed() < Duration::from_micros(delay.load(Ordering::Relaxed)) {
            thread::sleep(Duration::from_millis(1));
        }
        let count = writes.len();
        let result = storage.write(writes, contacts).map(|()| count);
        let has_failed = result.is_err();
        if report.send(result).is_err() || has_failed {
            return;
        }
    }
}
