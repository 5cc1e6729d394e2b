//! Holds the page's time, so that a journey can aim at something that moves or soon disappears.
//!
//! On a busy machine, a second may pass between two commands to the browser. Unlike *Pause*, holding is invisible to the
//! page, which still counts as playing.

use serde_json::json;

use crate::page::Page;

const CLOCK: &str = include_str!("clock.js");

impl Page {
    /// Stops the page's time.
    pub async fn hold_time(&self) {
        self.hold_time_when("true").await;
    }

    /// Lets the time pass, and stops it in the first frame in which a JavaScript expression is true.
    pub async fn hold_time_when(&self, condition: &str) {
        let script = format!("{CLOCK} return journeyClock.holdWhen(() => {condition})");
        let held = self.client().execute(&script, vec![]).await;
        held.unwrap_or_else(|error| panic!("{condition}: {error}"));
    }

    /// Moves the held time on, and waits until the page has drawn that moment.
    pub async fn advance_time(&self, millis: u16) {
        self.eval::<()>("return journeyClock.advance(arguments[0])", vec![json!(millis)]).await;
    }

    /// Lets the time pass again.
    pub async fn release_time(&self) {
        self.eval::<()>("journeyClock.release()", vec![]).await;
    }

    /// Makes later documents move their messages about ten times a second instead of sixty, because drawing without a
    /// GPU is expensive. Their time passes as usual.
    pub(crate) async fn draw_fewer_frames(&self) {
        self.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": CLOCK })).await;
    }
}
