//! Gives the browser turns during long work, in which it draws and handles input.

use std::pin::pin;

use gloo_timers::callback::Timeout;
use js_sys::{Date, Function, Promise};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

use crate::slices::run_slice;
use crate::ui::browser::document;

/// The time after which the browser gets its next turn.
const MAX_WORK_MILLIS: f64 = 50.0;

/// Waits until the browser has had a turn.
pub(crate) async fn let_browser_work() {
    let turn = Promise::new(&mut |resolve: Function, _| {
        _ = Timeout::new(0, move || drop(resolve.call0(&JsValue::NULL))).forget()
    });
    // This promise is never rejected.
    let _ = JsFuture::from(turn).await;
}

/// Runs work that has [slices](crate::slices) to its end.
pub(super) async fn finish_in_turns<T>(work: impl Future<Output = T>) -> T {
    let mut work = pin!(work);
    let mut start = Date::now();
    loop {
        if let Some(outcome) = run_slice(work.as_mut()) {
            return outcome;
        }
        // Nobody uses a hidden tab, and its timers wait for a second or longer.
        if (Date::now() - start).abs() >= MAX_WORK_MILLIS && !document().hidden() {
            let_browser_work().await;
            start = Date::now();
        }
    }
}
