//! Shares one browser between journeys, because starting a browser takes longer than most journeys do.

use std::process::{Command, ExitStatus};

use fantoccini::Client;
use hyper_util::client::legacy::connect::HttpConnector;

use crate::page::start;

/// The environment variable that holds the shared driver's address and session id.
const SHARED_BROWSER_VARIABLE: &str = "RAFTARIUM_BROWSER";

/// Runs a command whose journeys share a browser.
pub fn in_one_browser(command: &mut Command) -> ExitStatus {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.expect("a runtime").block_on(async {
        let (driver, client) = start(true).await;
        let session = client.session_id().await.ok().flatten().expect("a session has a name");
        let ended = command.env(SHARED_BROWSER_VARIABLE, format!("{} {session}", driver.address)).status();
        let _ = client.close().await;
        ended.unwrap_or_else(|error| panic!("{}: {error}", command.get_program().display()))
    })
}

/// Opens a new window in the shared browser and closes the others. Returns `None` if no browser is shared.
pub(crate) async fn open_window() -> Option<Client> {
    let shared = std::env::var(SHARED_BROWSER_VARIABLE).ok()?;
    let (address, session) = shared.split_once(' ').expect("an address and a session");
    let client = Client::with_existing_session(address, session, HttpConnector::new()).await;
    let client = client.expect("the driver is there");
    client.persist().await.expect("the session can stay");
    let left = client.windows().await.expect("there are windows");
    for window in left.iter().skip(1) {
        client.switch_to_window(window.clone()).await.expect("the window is open");
        client.close_window().await.expect("a window closes");
    }
    client.switch_to_window(left[0].clone()).await.expect("the window is open");
    let fresh = client.new_window(true).await.expect("a window opens").handle;
    client.close_window().await.expect("a window closes");
    client.switch_to_window(fresh).await.expect("the window is open");
    Some(client)
}
