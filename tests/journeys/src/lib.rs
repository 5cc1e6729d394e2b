//! Journeys: end-to-end tests that use the built page in a headless browser.
//!
//! A journey is an async function of a [`Page`]. It types and clicks like a user. Instead of sleeping, it
//! polls for what it expects until a deadline. The benchmarks in `src/bin` use the same helpers.
//!
//! `cargo xtask test` builds the page and runs the journeys. To run only them, install Chromium and
//! chromedriver, then run `cargo xtask build` and `cargo test -p journeys`.

mod devtools;
mod driver;
mod hands;
mod page;
mod screen;
mod shared;
mod site;
mod weight;

pub use page::{Entry, Page, Server};
pub use screen::{SCREENS, Screen, THEMES, recorded};
pub use shared::in_one_browser;
pub use site::Site;
pub use weight::{File, files};

use std::future::Future;
use std::panic::resume_unwind;
use std::time::Duration;

/// A journey that takes longer than this is considered hung.
const LIMIT: Duration = Duration::from_secs(600);

/// Runs a journey in a new window. Any error in the browser's console fails it, including a violation of the
/// content security policy.
pub fn journey<F, Walk>(name: &str, walk: F)
where
    F: FnOnce(Page) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    travel(name, &Way::default(), |page, _| walk(page));
}

/// Like [`journey`], with a longer timeout for benchmarks.
pub fn long_journey<F, Walk>(name: &str, walk: F)
where
    F: FnOnce(Page) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    travel(name, &Way { limit: 3 * LIMIT, ..Way::default() }, |page, _| walk(page));
}

/// Like [`journey`], with WebAssembly disabled. Console errors are allowed.
pub fn journey_without_wasm<F, Walk>(name: &str, walk: F)
where
    F: FnOnce(Page) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    travel(name, &Way { wasm: false, errors: Errors::Any, ..Way::default() }, |page, _| walk(page));
}

/// Like [`journey`], but console errors are allowed, for tests that break the page on purpose.
pub fn journey_that_breaks<F, Walk>(name: &str, walk: F)
where
    F: FnOnce(Page) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    travel(name, &Way { errors: Errors::Any, ..Way::default() }, |page, _| walk(page));
}

/// Like [`journey`], with control of the web server so that it can be taken offline. Console errors are
/// allowed.
pub fn journey_at<F, Walk>(name: &str, walk: F)
where
    F: FnOnce(Page, Site) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    travel(name, &Way { errors: Errors::Any, ..Way::default() }, walk);
}

/// Like [`journey`], with gzip compression, so that load times match those of a real host.
pub fn journey_packed<F, Walk>(name: &str, walk: F)
where
    F: FnOnce(Page) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    travel(name, &Way { packs: true, ..Way::default() }, |page, _| walk(page));
}

#[derive(PartialEq, Eq)]
enum Errors {
    None,
    Any,
}

/// How to run a journey.
struct Way {
    wasm: bool,
    errors: Errors,
    limit: Duration,
    packs: bool,
}

impl Default for Way {
    fn default() -> Way {
        Way { wasm: true, errors: Errors::None, limit: LIMIT, packs: false }
    }
}

fn travel<F, Walk>(name: &str, way: &Way, walk: F)
where
    F: FnOnce(Page, Site) -> Walk + Send + 'static,
    Walk: Future<Output = ()> + Send + 'static,
{
    let &Way { wasm, limit, .. } = way;
    let site = Site::start(way.packs);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        let (driver, page) = Page::open(&site.address, wasm).await;
        let end = tokio::spawn(tokio::time::timeout(limit, walk(page.clone(), site))).await;
        let said = page.errors().await;
        if !matches!(end, Ok(Ok(()))) {
            page.leave_a_picture(name).await;
            eprintln!("the browser's console says {said:#?}");
        }
        if driver.is_some() {
            let _ = page.client().clone().close().await;
        }
        match end {
            Ok(Ok(())) => assert!(way.errors == Errors::Any || said.is_empty(), "the console says {said:#?}"),
            Ok(Err(_)) => panic!("the journey took more than {limit:?}"),
            Err(failure) => resume_unwind(failure.into_panic()),
        }
    });
}
