//! A replica for JavaScript, which `js/src` wraps. It never calls back, so a listener may call any method.
//!
//! Ids, commands and snapshots are JSON text. Packets and records are base64, with a few readable fields beside them.
//! Times are microseconds. `js/src/core.d.ts` declares the same interface.
//!
//! Packets and records cross into JavaScript as bytes in postcard's encoding, and not as objects, for two reasons. The
//! protocol's request numbers exceed 2⁵³, which a JavaScript number can't hold exactly, and the WebAssembly is a fifth
//! smaller this way.
//!
//! In `js/src`, `raft.ts` is the public class, `node.ts` carries out the replica's events, and `driver.ts` has the
//! clock and the only timer. `cargo xtask npm` compiles this crate as a `cdylib`. `js/build.js` then embeds the
//! compressed WebAssembly in the package's ES module, and in the copy of that module for CommonJS.

mod event;
mod extended;
mod failure;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use crate::raft::{Micros, Time};
use crate::replica::{FormatError, Goal, Kind, Packet, Record, Replica, Settings};
use event::{JsEvent, Pieces};
use failure::Failure;

/// One node. Its methods throw a [`Failure`].
#[wasm_bindgen]
pub struct Core(Replica, Pieces);

#[wasm_bindgen]
impl Core {
    #[wasm_bindgen(constructor)]
    #[expect(
        clippy::too_many_arguments,
        reason = "an object of options would need a deserializer in the package"
    )]
    pub fn new(
        id: &str,
        founders: Vec<String>,
        heartbeat: f64,
        min_timeout: f64,
        max_timeout: f64,
        snapshot_every: f64,
        max_command_bytes: f64,
        joins: bool,
        recovers: bool,
        records: Vec<String>,
        seed: f64,
        now: f64,
    ) -> Result<Core, Failure> {
        let settings = Settings::default()
            .founders(founders)
            .heartbeat(Micros(heartbeat as u64))
            .election_timeout(Micros(min_timeout as u64), Micros(max_timeout as u64))
            .snapshot_every(snapshot_every as u64)
            .max_command_bytes(max_command_bytes as usize);
        let settings = if joins { settings.join() } else { settings };
        let mut decoded = Vec::new();
        for text in records {
            decoded.push(Record::from_bytes(&decode(&text)?)?);
        }
        let start = if recovers { Replica::recover } else { Replica::start };
        Ok(Core(start(id, settings, &decoded, seed as u64, Time(now as u64))?, Pieces::default()))
    }

    pub fn initialize(&mut self) -> Result<(), Failure> {
        Ok(self.0.initialize()?)
    }

    pub fn receive(&mut self, packet: &str, now: f64) -> Result<(), Failure> {
        Ok(self.0.receive(Packet::from_bytes(&decode(packet)?)?, Time(now as u64))?)
    }

    pub fn propose(&mut self, ticket: f64, command: &str) {
        self.0.propose(ticket as u64, command.as_bytes());
    }

    #[wasm_bindgen(js_name = proposeHere)]
    pub fn propose_here(&mut self, ticket: f64, command: &str) {
        self.0.propose_here(ticket as u64, command.as_bytes());
    }

    /// Proposes a command that is applied only if it is the first of the cluster.
    #[wasm_bindgen(js_name = proposeInitial)]
    pub fn propose_initial(&mut self, ticket: f64, command: &str) {
        self.0.propose_as(Kind::Initial, ticket as u64, command.as_bytes());
    }

    pub fn read(&mut self, ticket: f64) {
        self.0.read(ticket as u64);
    }

    pub fn cancel(&mut self, ticket: f64) {
        self.0.cancel(ticket as u64);
    }

    /// Asks that a node becomes a member or stops being one, without an answer.
    pub fn wish(&mut self, id: &str, is_member: bool) -> Result<(), Failure> {
        Ok(self.0.wish(id, if is_member { Goal::Member } else { Goal::Removed }, None)?)
    }

    #[wasm_bindgen(js_name = addNode)]
    pub fn add_node(&mut self, ticket: f64, id: &str) {
        self.0.add_node(ticket as u64, id);
    }

    #[wasm_bindgen(js_name = removeNode)]
    pub fn remove_node(&mut self, ticket: f64, id: &str) {
        self.0.remove_node(ticket as u64, id);
    }

    #[wasm_bindgen(js_name = transferLeadership)]
    pub fn transfer_leadership(&mut self, ticket: f64, to: Option<String>) {
        self.0.transfer_leadership(ticket as u64, to.as_deref());
    }

    /// Returns the arguments of the event `status`, as of now.
    pub fn status(&self) -> JsValue {
        to_js(&event::describe_status(&self.0.status()))
    }

    pub fn written(&mut self) {
        self.0.written();
    }

    #[wasm_bindgen(js_name = writeFailed)]
    pub fn write_failed(&mut self) {
        self.0.write_failed();
    }

    pub fn snapshot(&mut self, state: &str) {
        self.0.snapshot(state.as_bytes());
    }

    #[wasm_bindgen(js_name = stepDown)]
    pub fn step_down(&mut self) {
        self.0.step_down();
    }

    pub fn deadline(&self) -> f64 {
        self.0.next_deadline().0 as f64
    }

    /// Returns the events as an array, or `undefined` if there are none.
    pub fn poll(&mut self, now: f64) -> JsValue {
        let events = self.0.poll(Time(now as u64)).into_iter();
        let events: Vec<JsEvent> = events.map(|event| JsEvent::new(event, &mut self.1)).collect();
        if events.is_empty() { JsValue::UNDEFINED } else { to_js(&events) }
    }
}

fn decode(text: &str) -> Result<Vec<u8>, FormatError> {
    BASE64_STANDARD.decode(text).map(extended::unflag).map_err(|_| FormatError::Damaged)
}

/// Converts a value of strings, floats and booleans, which can't fail.
fn to_js(value: &impl Serialize) -> JsValue {
    value.serialize(&Serializer::json_compatible()).unwrap_or(JsValue::UNDEFINED)
}
