//! One task that confirms each write at once. It shows what the clients and their channels cost without Raft.

use std::sync::{Arc, Mutex};

use tokio::sync::{mpsc, oneshot};

use crate::clients::{Nodes, State};

pub struct Echo {
    inbox: mpsc::UnboundedSender<(u64, oneshot::Sender<()>)>,
    state: Arc<Mutex<State>>,
}

impl Nodes for Echo {
    async fn start() -> Echo {
        let (inbox, mut writes) = mpsc::unbounded_channel();
        let echo = Echo { inbox, state: Arc::default() };
        let state = echo.state.clone();
        tokio::spawn(async move {
            let mut batch = Vec::new();
            while writes.recv_many(&mut batch, usize::MAX).await > 0 {
                let mut state = state.lock().unwrap();
                for (number, client) in batch.drain(..) {
                    state.apply(number);
                    client.send(()).expect("the client waits");
                }
            }
        });
        echo
    }

    async fn write(&self, number: u64) {
        let (client, answer) = oneshot::channel();
        self.inbox.send((number, client)).expect("the task runs");
        answer.await.expect("the write is applied");
    }

    fn states(&self) -> Vec<State> {
        vec![*self.state.lock().unwrap()]
    }
}
