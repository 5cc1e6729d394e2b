//! Journeys: end-to-end tests that use the built page in a headless browser.
//!
//! A journey is an async function of a [`Page`]. It types and clicks like a user. Instead of sleeping, it
//! polls for what it expects until a deadline. The benchmarks in `src/bin` use the same helpers.
//!
//! `cargo xtask test --browser` builds the page and runs the journeys. To run only them, install Chromium and
//! chromedriver, then run `cargo xtask build` and `cargo test -p journeys`.

mod clock;
mod devtools;
mod driver;
mod file_sizes;
mod input;
#[path = "../../common/listing.rs"]
mod listing;
mod page;
mod screen;
mod shared;
mod site;

pub use file_sizes::{File, files};
pub use page::{Entry, Page, Server};
pub use screen::{SCREENS, Screen, THEMES, sample_run_path};
pub use shared::in_one_browser;
pub use site::{Mishap, Replacement, Site, folder};

use std::future::Future;
use std::panic::resume_unwind;
use std::time::Duration;

// Compiles the journeys again in a copied checkout; see `.cargo/config.toml`.
const _: Option<&str> = option_env!("RAFTARIUM_CHECKOUT");

/// A journey that takes longer than this is considered hung.
const TIMEOUT: Duration = Duration::from_secs(600);

/// Returns `all` under `cargo xtask test --all`, and otherwise `few`. It is for journeys that repeat one check many times.
pub fn sized<T>(few: T, all: T) -> T {
    if std::env::var_os("RAFTARIUM_LONG_RUNS").is_some() { all } else { few }
}

/// Runs a journey in a new window. Any error in the browser's console fails it, including a violation of the
/// content security policy.
pub fn journey<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(name, &Options::default(), |page, _| body(page));
}

/// Like [`journey`], with a longer timeout for benchmarks.
pub fn long_journey<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(name, &Options { timeout: 3 * TIMEOUT, ..Options::default() }, |page, _| body(page));
}

/// Like [`journey`], with WebAssembly disabled. Console errors are allowed.
pub fn journey_without_wasm<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(
        name,
        &Options { wasm: false, errors: AllowedErrors::Any, ..Options::default() },
        |page, _| body(page),
    );
}

/// Like [`journey`], but console errors are allowed, for tests that break the page on purpose.
pub fn journey_allowing_errors<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(name, &Options { errors: AllowedErrors::Any, ..Options::default() }, |page, _| body(page));
}

/// Like [`journey`], with control of the web server so that it can be taken offline. Console errors are
/// allowed.
pub fn journey_with_site<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page, Site) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(name, &Options { errors: AllowedErrors::Any, ..Options::default() }, body);
}

/// Like [`journey`], with gzip compression, so that load times match those of a real host.
pub fn journey_with_gzip<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(name, &Options { gzip: true, ..Options::default() }, |page, _| body(page));
}

/// Like [`journey_with_gzip`], but begins on a blank page, so that the browser has seen nothing of the site.
pub fn journey_from_blank_page<F, Body>(name: &str, body: F)
where
    F: FnOnce(Page, Site) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    run_journey(name, &Options { gzip: true, opens_site: false, ..Options::default() }, body);
}

#[derive(PartialEq, Eq)]
enum AllowedErrors {
    None,
    Any,
}

/// How to run a journey.
struct Options {
    wasm: bool,
    errors: AllowedErrors,
    timeout: Duration,
    gzip: bool,
    opens_site: bool,
}

impl Default for Options {
    fn default() -> Options {
        Options { wasm: true, errors: AllowedErrors::None, timeout: TIMEOUT, gzip: false, opens_site: true }
    }
}

fn run_journey<F, Body>(name: &str, options: &Options, body: F)
where
    F: FnOnce(Page, Site) -> Body + Send + 'static,
    Body: Future<Output = ()> + Send + 'static,
{
    let &Options { wasm, timeout: limit, .. } = options;
    let site = Site::start(options.gzip);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        let address = if options.opens_site { &site.address } else { "about:blank" };
        let (driver, page) = Page::open(address, wasm).await;
        let end = tokio::spawn(tokio::time::timeout(limit, body(page.clone(), site))).await;
        let errors = page.console_errors().await;
        if !matches!(end, Ok(Ok(()))) {
            page.save_failure_screenshot(name).await;
            eprintln!("the browser's console says {errors:#?}");
        }
        if driver.is_some() {
            let _ = page.client().clone().close().await;
        }
        match end {
            Ok(Ok(())) => assert!(
                options.errors == AllowedErrors::Any || errors.is_empty(),
                "the console says {errors:#?}"
            ),
            Ok(Err(_)) => panic!("the journey took more than {limit:?}"),
            Err(failure) => resume_unwind(failure.into_panic()),
        }
    });
}
