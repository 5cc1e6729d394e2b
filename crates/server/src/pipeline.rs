//! A connection whose client may send many requests before it reads a reply.
//!
//! Such a client is stuck until all its requests are read, and some then give up and send them again. So the server
//! reads and writes whenever it waits for anything, and keeps what is waiting in either direction, up to a limit.

use std::collections::VecDeque;
use std::io::{self, Read};
use std::pin::pin;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::time::sleep;

use super::listener::{self, MAX_CLIENT_WAIT, MAX_REQUEST_BYTES};
use super::routes::Shared;
use super::stopping::Busy;

/// The maximum size of one connection's waiting replies, and of the requests that are read ahead.
const MAX_WAITING_BYTES: usize = 32 << 20;
/// Once all connections together keep this much, each gets only the room for one request.
const MAX_TOTAL_BYTES: usize = 256 << 20;
/// A request that is too large is skipped, so that the connection survives. A length beyond this is nonsense.
pub(crate) const MAX_SKIPPED_BYTES: usize = 512 << 20;
const CHUNK_BYTES: usize = 16 << 10;
/// How often the time limits are checked. A client that has read nothing for this long counts as not reading.
const TICK: Duration = Duration::from_secs(1);
/// A tick that takes this long shows that the process was paused.
const MIN_FREEZE: Duration = Duration::from_secs(3);

static TOTAL_BYTES: AtomicUsize = AtomicUsize::new(0);
/// `None` until [`watch_for_pauses`] runs.
static LAST_TICK: Mutex<Option<Tick>> = Mutex::new(None);

#[derive(Clone, Copy)]
struct Tick {
    ticked_at: Instant,
    /// Whether the process was paused just before that tick.
    was_paused: bool,
}

impl Tick {
    fn shows_pause(self) -> bool {
        self.was_paused || self.ticked_at.elapsed() > MIN_FREEZE
    }
}

/// Notes pauses of the process. The system accepts connections during one, and their clients may have given up.
pub async fn watch_for_pauses() {
    let mut was_paused = false;
    loop {
        let ticked_at = Instant::now();
        if let Ok(mut tick) = LAST_TICK.lock() {
            *tick = Some(Tick { ticked_at, was_paused });
        }
        sleep(TICK).await;
        was_paused = ticked_at.elapsed() > MIN_FREEZE;
    }
}

pub struct Pipeline {
    /// Whether the client may have more than one request's worth of memory.
    pub is_trusted: bool,
    stream: TcpStream,
    shared: Arc<Shared>,
    /// `None` while every request has been answered and no other has begun.
    busy: Option<Busy>,
    chunk: Vec<u8>,
    input: VecDeque<u8>,
    output: VecDeque<u8>,
    /// A reply that follows `output`, and how often. `output` is never empty before this is used up.
    refusals: (&'static [u8], usize),
    /// This connection's part of [`TOTAL_BYTES`].
    counted_bytes: usize,
    /// Whether the client has stopped sending.
    has_ended: bool,
    was_frozen: bool,
    received_at: Instant,
    /// When `output` last shrank, or began to wait.
    sent_at: Instant,
}

impl Pipeline {
    pub fn new(stream: TcpStream, shared: Arc<Shared>) -> Pipeline {
        Pipeline {
            is_trusted: true,
            stream,
            shared,
            busy: None,
            chunk: Vec::with_capacity(CHUNK_BYTES),
            input: VecDeque::new(),
            output: VecDeque::new(),
            refusals: (b"", 0),
            counted_bytes: 0,
            has_ended: false,
            was_frozen: LAST_TICK.lock().is_ok_and(|tick| tick.is_some_and(Tick::shows_pause)),
            received_at: Instant::now(),
            sent_at: Instant::now(),
        }
    }

    pub(crate) fn has_input(&self) -> bool {
        !self.input.is_empty()
    }

    /// Appends at least one byte and at most `max`. Returns false if the client has stopped sending.
    pub async fn receive(&mut self, bytes: &mut Vec<u8>, max: usize, may_idle: bool) -> io::Result<bool> {
        // What was read ahead must not keep the other tasks waiting.
        tokio::task::coop::consume_budget().await;
        while self.input.is_empty() && !self.has_ended {
            self.busy.take_if(|_| may_idle && self.output.is_empty());
            self.transfer(may_idle).await?;
        }
        self.busy.get_or_insert_with(|| self.shared.clients.busy_with_pipeline());
        Ok(Read::take(&mut self.input, max.min(CHUNK_BYTES) as u64).read_to_end(bytes)? > 0)
    }

    /// Waits until there is room for another reply. Returns false if a queue is full and the client isn't reading.
    pub async fn wait_for_room(&mut self) -> io::Result<bool> {
        while self.is_full(&self.output) && self.refusals.1 == 0 && self.sent_at.elapsed() < TICK {
            self.transfer(false).await?;
        }
        // Such a client can't finish sending before its timeout, and would then send everything again.
        let is_stuck = self.input.len() > MAX_WAITING_BYTES - 2 * MAX_REQUEST_BYTES
            && !self.output.is_empty()
            && self.sent_at.elapsed() > 2 * TICK;
        Ok(!self.is_full(&self.output) && self.refusals.1 == 0 && !is_stuck)
    }

    /// Queues a reply, after [`wait_for_room`](Pipeline::wait_for_room) returned true.
    pub fn send(&mut self, reply: &[u8]) {
        if self.output.is_empty() {
            self.sent_at = Instant::now();
        }
        self.output.extend(reply);
    }

    /// Queues a reply that takes no room, after `wait_for_room` returned false. It must be the same each time.
    pub fn refuse(&mut self, reply: &'static [u8]) {
        self.refusals = (reply, self.refusals.1 + 1);
    }

    /// Does some work, and reads and writes meanwhile. The work isn't begun if the connection is known to be broken.
    pub async fn during<T>(&mut self, work: impl Future<Output = T>) -> io::Result<T> {
        let mut work = pin!(work);
        loop {
            tokio::select! {
                biased;
                result = self.transfer(true) => result?,
                done = &mut work => return Ok(done),
            }
        }
    }

    /// Returns true, once, if the client left while this process was paused. It may have sent its requests again.
    pub(crate) async fn was_abandoned(&mut self) -> io::Result<bool> {
        if !std::mem::take(&mut self.was_frozen) {
            return Ok(false);
        }
        self.during(sleep(Duration::from_millis(10))).await.map(|()| self.has_ended)
    }

    /// Sends the waiting replies and a last one, and closes the connection. Further requests are dropped.
    pub async fn close(mut self, last: &[u8]) -> io::Result<()> {
        self.flush().await?;
        self.send(last);
        self.flush().await?;
        self.busy = None;
        listener::close(&mut self.stream).await;
        Ok(())
    }

    async fn flush(&mut self) -> io::Result<()> {
        while !self.output.is_empty() {
            self.input.clear();
            self.transfer(false).await?;
        }
        Ok(())
    }

    fn is_full(&self, queue: &VecDeque<u8>) -> bool {
        let has_share = self.is_trusted && TOTAL_BYTES.load(Ordering::Relaxed) < MAX_TOTAL_BYTES;
        queue.len() > if has_share { MAX_WAITING_BYTES } else { MAX_REQUEST_BYTES }
    }

    /// Writes or reads once, or waits for one [`TICK`]. Fails if the client has stalled. It is safe to cancel.
    async fn transfer(&mut self, may_idle: bool) -> io::Result<()> {
        self.count_memory();
        let (began, may_read) = (Instant::now(), !self.has_ended && !self.is_full(&self.input));
        let (mut reader, mut writer) = self.stream.split();
        tokio::select! {
            biased;
            length = writer.write(self.output.as_slices().0), if !self.output.is_empty() => self.on_sent(length?),
            length = reader.read_buf(&mut self.chunk), if may_read => {
                (self.has_ended, self.received_at) = (length? == 0, Instant::now());
                self.input.extend(&self.chunk);
                self.chunk.clear();
            }
            () = sleep(TICK) => {
                let is_waited_for = !may_idle || !self.output.is_empty();
                if is_waited_for && began - self.sent_at.max(self.received_at) > MAX_CLIENT_WAIT {
                    return Err(io::ErrorKind::TimedOut.into());
                }
            }
        }
        self.was_frozen |= began.elapsed() > MIN_FREEZE;
        Ok(())
    }

    fn on_sent(&mut self, length: usize) {
        self.sent_at = Instant::now();
        self.output.drain(..length);
        while self.output.len() < CHUNK_BYTES && self.refusals.1 > 0 {
            self.output.extend(self.refusals.0);
            self.refusals.1 -= 1;
        }
    }

    fn count_memory(&mut self) {
        for queue in [&mut self.input, &mut self.output] {
            if queue.capacity() > 4 * queue.len().max(CHUNK_BYTES) {
                queue.shrink_to(2 * queue.len());
            }
        }
        let bytes = self.input.len() + self.output.len();
        TOTAL_BYTES.fetch_add(bytes, Ordering::Relaxed);
        TOTAL_BYTES.fetch_sub(std::mem::replace(&mut self.counted_bytes, bytes), Ordering::Relaxed);
    }
}

impl Drop for Pipeline {
    fn drop(&mut self) {
        TOTAL_BYTES.fetch_sub(self.counted_bytes, Ordering::Relaxed);
    }
}
