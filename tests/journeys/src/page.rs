//! Reads and operates the page through WebDriver.
//!
//! State is read from `data-` attributes such as `data-server` and `data-entry`. Each query is one script, so
//! its results all come from the same frame.

use std::fmt::Debug;
use std::future::Future;
use std::time::{Duration, Instant};

use fantoccini::wd::{Capabilities, WebDriverCompatibleCommand};
use fantoccini::{Client, ClientBuilder, Locator};
use hyper_util::client::legacy::connect::HttpConnector;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::driver::{Browser, Driver, MAX_START_ATTEMPTS};
use crate::shared;

/// How long to wait for a condition. It is generous, to allow for slow or busy machines.
const WAIT_TIMEOUT: Duration = Duration::from_secs(90);
/// Time between two checks of a condition.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A server as drawn.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Server {
    pub id: String,
    pub role: String,
    pub state: String,
    pub term: u64,
}

impl Server {
    pub fn is_leader(&self) -> bool {
        self.role == "leader" && self.state == "running"
    }
}

/// An entry of a server's log as drawn.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Entry {
    pub index: u64,
    pub term: u64,
    pub status: String,
    pub text: String,
}

impl Entry {
    pub fn is_committed(&self) -> bool {
        self.status == "committed" || self.status == "applied"
    }
}

#[derive(Clone)]
pub struct Page {
    client: Client,
}

// Opening and closing.
impl Page {
    /// Opens `address` in a new window. Also returns the driver, unless the browser is shared.
    pub(crate) async fn open(address: &str, wasm: bool) -> (Option<Driver>, Page) {
        let shared = if wasm { shared::open_window().await } else { None };
        let (driver, client) = match shared {
            Some(client) => (None, client),
            None => {
                let (driver, client) = start(wasm).await;
                (Some(driver), client)
            }
        };
        let page = Page { client };
        page.set_viewport(1440, 900).await;
        // In a shared browser, the previous journey's page may have logged errors until its window was closed.
        page.console_errors().await;
        if std::env::var_os("RAFTARIUM_FEWER_FRAMES").is_some() {
            page.draw_fewer_frames().await;
        }
        page.navigate(address).await;
        (driver, page)
    }

    /// Opens another address in the same window.
    pub async fn navigate(&self, address: &str) {
        self.client.goto(address).await.expect("the address opens");
    }

    /// Reloads the page, as the browser's button does.
    pub async fn reload(&self) {
        self.client.refresh().await.expect("the page reloads");
    }

    /// Returns the current URL.
    pub async fn address(&self) -> String {
        self.client.current_url().await.expect("a page has an address").to_string()
    }

    /// Sets the size of the viewport.
    pub async fn set_viewport(&self, width: u32, height: u32) {
        let script = "return [outerWidth - innerWidth, outerHeight - innerHeight]";
        let [beside, above]: [u32; 2] = self.eval(script, vec![]).await;
        let sized = self.client.set_window_size(width + beside, height + above);
        sized.await.expect("the window can be sized");
    }

    pub(crate) fn client(&self) -> &Client {
        &self.client
    }

    /// Returns the errors in the browser's console. Always empty in Firefox and WebKit, whose drivers do not
    /// report them.
    pub(crate) async fn console_errors(&self) -> Vec<String> {
        if Browser::from_environment() != Browser::Chromium {
            return Vec::new();
        }
        let log = self.client.issue_cmd(ConsoleLog).await.expect("the console can be read");
        let entries = log.as_array().cloned().unwrap_or_default();
        let severe = entries.iter().filter(|entry| entry["level"] == "SEVERE");
        severe.map(|entry| entry["message"].to_string()).collect()
    }

    /// Saves a screenshot of a failed journey in the temporary directory.
    pub(crate) async fn save_failure_screenshot(&self, name: &str) {
        let file = std::env::temp_dir().join(format!("journey {name}.png"));
        if let Ok(picture) = self.client.screenshot().await
            && std::fs::write(&file, picture).is_ok()
        {
            eprintln!("the page as it was last: {}", file.display());
        }
    }
}

// Queries.
impl Page {
    /// Polls `probe` until it returns a value. Panics on timeout.
    pub async fn wait_for<T, Probe>(&self, what: &str, probe: impl Fn(Page) -> Probe) -> T
    where
        Probe: Future<Output = Option<T>>,
    {
        let start = Instant::now();
        loop {
            if let Some(seen) = probe(self.clone()).await {
                return seen;
            }
            assert!(
                start.elapsed() < WAIT_TIMEOUT,
                "{what}: not seen in {WAIT_TIMEOUT:?}; {}",
                self.summary().await
            );
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    pub async fn title(&self) -> String {
        self.client.title().await.expect("a page has a title")
    }

    /// Returns the page's visible text.
    pub async fn text(&self) -> String {
        self.eval("return document.body.innerText", vec![]).await
    }

    pub async fn count(&self, selector: &str) -> usize {
        self.eval("return document.querySelectorAll(arguments[0]).length", vec![json!(selector)]).await
    }

    pub async fn servers(&self) -> Vec<Server> {
        let script = "return [...document.querySelectorAll('[data-server][data-role]')].map(e => e.dataset)
            .map(d => ({ id: d.server, role: d.role, state: d.state, term: Number(d.term) }))";
        self.eval(script, vec![]).await
    }

    /// Returns the running leader with the highest term.
    pub async fn leader(&self) -> Option<Server> {
        let servers = self.servers().await;
        servers.into_iter().filter(Server::is_leader).max_by_key(|server| server.term)
    }

    pub async fn log_of(&self, server: &str) -> Vec<Entry> {
        let script = "return [...document.querySelectorAll(`[data-entry^=\"${arguments[0]}:\"]`)].map(e => ({
            index: Number(e.dataset.entry.split(':')[1]), term: Number(e.dataset.term),
            status: e.dataset.status, text: e.ariaLabel }))";
        self.eval(script, vec![json!(server)]).await
    }

    /// Returns the page's verdict on the invariants.
    pub async fn verdict(&self) -> String {
        self.eval("return document.querySelector('[data-verdict]')?.dataset.verdict ?? ''", vec![]).await
    }

    /// Returns the console's transcript.
    pub async fn console_text(&self) -> String {
        self.eval("return document.querySelector('[role=log]')?.innerText ?? ''", vec![]).await
    }

    /// Summarizes the page in one line for a failure message.
    async fn summary(&self) -> String {
        let console = self.console_text().await;
        let end = console.chars().rev().take(300).collect::<Vec<_>>();
        let end: String = end.into_iter().rev().collect();
        format!("servers {:?}, the console's end {end:?}", self.servers().await)
    }

    /// Like [`Page::eval`], but returns `None` if the page is replaced meanwhile.
    pub async fn try_eval<T: DeserializeOwned>(&self, script: &str) -> Option<T> {
        serde_json::from_value(self.client.execute(script, vec![]).await.ok()?).ok()
    }

    /// Leaves for another site, without waiting until that has loaded.
    pub async fn begin_navigation(&self, address: &str) {
        self.navigate("about:blank").await;
        self.eval::<()>(
            "setTimeout(address => location.assign(address), 0, arguments[0])",
            vec![json!(address)],
        )
        .await;
    }

    /// Runs a script in the page and returns its result.
    pub async fn eval<T: DeserializeOwned + Debug>(&self, script: &str, arguments: Vec<Value>) -> T {
        let answer = self.client.execute(script, arguments).await.expect("the page answers");
        serde_json::from_value(answer).expect("the marks are whole")
    }

    /// Runs an asynchronous script, which passes its result to the callback in its last argument.
    pub async fn eval_async<T: DeserializeOwned + Debug>(&self, script: &str, arguments: Vec<Value>) -> T {
        let answer = self.client.execute_async(script, arguments).await.expect("the page answers in time");
        serde_json::from_value(answer).expect("the answer is as expected")
    }
}

// Frames, windows, keys.
impl Page {
    /// Switches to the iframe with the given zero-based index.
    pub async fn enter_frame(&self, index: u16) {
        self.client.enter_frame(index).await.expect("there is such a frame");
    }

    /// Switches to the parent frame.
    pub async fn leave_frame(&self) {
        self.client.enter_parent_frame().await.expect("it stands in a page");
    }

    /// Waits for the window with the given index, in opening order, and switches to it.
    pub async fn switch_to_window(&self, index: usize) {
        let window = self
            .wait_for("the window", |page| async move {
                page.client.windows().await.expect("there are windows").get(index).cloned()
            })
            .await;
        self.client.switch_to_window(window).await.expect("the window is open");
    }
}

// Actions.
impl Page {
    /// Waits for a leader and switches to real-time speed, so that answers arrive quickly.
    pub async fn switch_to_real_time(&self) {
        self.wait_for("a leader", async |page| page.leader().await).await;
        for _ in 0..3 {
            self.send_shortcut("]").await;
        }
    }

    /// Switches to the History, unless it is shown.
    pub async fn open_history(&self) {
        self.wait_until("'whole' in document.documentElement.dataset").await;
        self.wait_until("document.querySelector('.has-history') ?? document.querySelector('.dock [aria-pressed]')?.click()").await;
    }

    /// Opens a tool through the menu, by its English name, unless it is open.
    pub async fn open_tool(&self, name: &str) {
        let find = "const name = arguments[0];
        const named = (selector, text) => [...document.querySelectorAll(selector)].find(it => it.textContent === text);
        const entry = named('.main-menu button b', name === 'Settings' ? 'Network and size' : name);
        if (document.querySelector(`.tool[aria-label='${name}']`)) return true;
        (entry ?? named('.dock button', name) ?? document.querySelector('.open-menu'))?.click();
        return false";
        self.wait_until("'whole' in document.documentElement.dataset").await;
        self.wait_for(name, async |page| page.eval::<bool>(find, vec![json!(name)]).await.then_some(()))
            .await;
    }

    /// Unfolds *More tools* in the open menu.
    pub async fn open_more_tools(&self) {
        self.click(Locator::Css(".more-tools:not([open]) summary")).await;
    }

    /// Clicks the first element that matches a selector, which may be an option of a drop-down list.
    pub async fn click_element(&self, selector: &str) {
        self.click(Locator::Css(selector)).await;
    }

    /// Opens the list of stops.
    pub async fn open_stops(&self) {
        self.click(Locator::Css(".place > [aria-expanded=false]")).await;
    }

    /// Waits until the page shows this text.
    pub async fn wait_for_text(&self, text: &str) {
        self.wait_for(text, async |page| page.text().await.contains(text).then_some(())).await;
    }

    /// Waits until a JavaScript expression is true.
    pub async fn wait_until(&self, condition: &str) {
        let script = format!("return Boolean({condition})");
        // Firefox answers null if the page is replaced while the script runs.
        self.wait_for(condition, async |page| {
            page.eval::<Option<bool>>(&script, vec![]).await?.then_some(())
        })
        .await;
    }

    /// Opens *Commands*, and runs a line exactly as it is written.
    pub async fn run_command(&self, line: &str) {
        self.open_tool("Commands").await;
        self.eval::<()>("document.querySelector('.exactly input:not(:checked)')?.click()", vec![]).await;
        self.enter_line(line).await;
    }

    /// Types a line into the command line, wherever that is, and presses Enter.
    pub async fn enter_line(&self, line: &str) {
        let input = self.client.find(Locator::Css("[aria-label=Command]")).await;
        let typed = input.expect("there is a command line").send_keys(line).await;
        typed.expect("it takes keys");
        self.wait_for(&format!("{line} in the command line"), async |page| {
            let value: String = page.eval("return document.activeElement.value ?? ''", vec![]).await;
            (value == line).then_some(())
        })
        .await;
        self.press_key("Enter").await;
    }

    /// Types a line and waits until the console has answered with these words.
    pub async fn run_command_expecting(&self, line: &str, answer: &str) {
        self.run_command(line).await;
        self.wait_for(&format!("the answer {answer} to {line}"), |page| async move {
            let console = page.console_text().await;
            let (_, after) = console.rsplit_once(line)?;
            after.contains(answer).then_some(())
        })
        .await;
    }

    /// Clicks a server, which selects it.
    pub async fn select(&self, server: &str) {
        // Without the ring, a slide has the servers' discs beside their logs.
        let name =
            if self.count(".is-slide.shows-logs:not(.shows-ring)").await > 0 { "of" } else { "server" };
        self.click(Locator::Css(&format!("[data-{name}={server}]"))).await;
    }

    /// Clicks the button of that name.
    pub async fn click_button(&self, name: &str) {
        let button =
            format!("//button[normalize-space(.)='{name}' or @aria-label='{name}' or .//b//text()='{name}']");
        self.click(Locator::XPath(&button)).await;
    }

    /// Clicks the first link to `target`.
    pub async fn click_link(&self, target: &str) {
        self.click(Locator::Css(&format!("a[href='{target}']"))).await;
    }

    /// Clicks the first visible match, skipping those hidden at this screen size. Retries while something
    /// covers it.
    async fn click(&self, what: Locator<'_>) {
        self.wait_for(&format!("{what:?} to click"), async |page| {
            // A slide's controls come into sight as the pointer moves towards them.
            let wake = "if (document.querySelector('.is-slide')) dispatchEvent(new Event('mousemove'))";
            page.eval::<()>(wake, vec![]).await;
            for element in page.client.find_all(what).await.ok()? {
                if element.is_displayed().await.unwrap_or(false) {
                    page.avoid_double_press("arguments[0]", vec![json!(element)]).await;
                    if element.click().await.is_ok() {
                        return Some(());
                    }
                }
            }
            None
        })
        .await;
    }
}

/// Starts a driver and a browser, with retries.
pub(crate) async fn start(wasm: bool) -> (Driver, Client) {
    let mut refused = None;
    for _ in 0..MAX_START_ATTEMPTS {
        let driver = Driver::start();
        let mut builder = ClientBuilder::new(HttpConnector::new());
        match builder.capabilities(capabilities(wasm)).connect(&driver.address).await {
            Ok(client) => return (driver, client),
            Err(error) => refused = Some(error),
        }
    }
    panic!("the driver opens no window: {refused:?}");
}

/// Returns the browser's startup options.
fn capabilities(wasm: bool) -> Capabilities {
    let mut settings = match Browser::from_environment() {
        Browser::Firefox => firefox_capabilities(wasm),
        Browser::Chromium => chromium_capabilities(wasm),
        // The driver knows where its browser is.
        Browser::WebKit => Capabilities::new(),
    };
    // One script may look at dozens of layouts.
    settings.insert("timeouts".into(), json!({ "script": 3 * WAIT_TIMEOUT.as_millis() as u64 }));
    settings
}

fn firefox_capabilities(wasm: bool) -> Capabilities {
    let preferences = json!({
        "dom.serviceWorkers.testing.enabled": true,
        "javascript.options.wasm": wasm,
        // Rendering without a GPU is expensive, and these journeys do not measure frames.
        "layout.frame_rate": 20,
    });
    let options = json!({ "args": ["-headless"], "prefs": preferences });
    Capabilities::from_iter([("moz:firefoxOptions".to_owned(), options)])
}

fn chromium_capabilities(wasm: bool) -> Capabilities {
    let text = include_str!("../../../webdriver.json");
    let mut settings: Capabilities = serde_json::from_str(text).expect("webdriver.json is JSON");
    let chrome = &mut settings["goog:chromeOptions"];
    if !wasm {
        let arguments = chrome["args"].as_array_mut().expect("it lists arguments");
        arguments.push(json!("--js-flags=--jitless"));
    }
    if let Ok(program) = std::env::var("CHROME") {
        chrome["binary"] = json!(program);
    }
    settings.insert("goog:loggingPrefs".into(), json!({ "browser": "ALL" }));
    settings
}

/// The chromedriver command that reads the browser's console.
#[derive(Debug)]
struct ConsoleLog;

impl WebDriverCompatibleCommand for ConsoleLog {
    fn endpoint(&self, base: &url::Url, session: Option<&str>) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/se/log", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(json!({ "type": "browser" }).to_string()))
    }
}
