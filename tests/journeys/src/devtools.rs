//! Sends Chrome DevTools Protocol commands through chromedriver.

use fantoccini::error::CmdError;
use fantoccini::wd::WebDriverCompatibleCommand;
use serde_json::{Value, json};

use crate::driver::Browser;
use crate::page::Page;

impl Page {
    /// Runs a DevTools command and returns its result.
    pub async fn devtools(&self, command: &str, parameters: Value) -> Value {
        self.try_devtools(command, parameters).await.unwrap_or_else(|error| panic!("{command}: {error}"))
    }

    /// Runs a DevTools command that the browser may refuse.
    pub async fn try_devtools(&self, command: &str, parameters: Value) -> Result<Value, CmdError> {
        assert!(
            Browser::from_environment() == Browser::Chromium,
            "only Chromium knows {command}: add this journey to NOT_IN_FIREFOX in xtask/src/journeys.rs"
        );
        let asked = DevTools(json!({ "cmd": command, "params": parameters }));
        self.client().issue_cmd(asked).await
    }

    /// Opens a URL with empty caches under Lighthouse's slow 4G profile: 1.6 Mbit/s down, 0.75 up, a 150 ms
    /// round trip and a 4× slower CPU. Each document runs `watch` before its own scripts.
    pub async fn visit_slowly(&self, address: &str, watch: &str) {
        self.navigate("about:blank").await;
        let origin = url::Url::parse(address).expect("an address").origin().ascii_serialization();
        let all = json!({ "origin": origin, "storageTypes": "all" });
        self.devtools("Storage.clearDataForOrigin", all).await;
        self.devtools("Network.enable", json!({})).await;
        self.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true })).await;
        let slow = json!({ "offline": false, "latency": 150, "downloadThroughput": 1_638_400 / 8,
            "uploadThroughput": 768_000 / 8, "connectionType": "cellular4g" });
        self.devtools("Network.emulateNetworkConditions", slow).await;
        self.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": 4 })).await;
        self.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": watch })).await;
        self.navigate(address).await;
    }
}

#[derive(Debug)]
struct DevTools(Value);

impl WebDriverCompatibleCommand for DevTools {
    fn endpoint(&self, base: &url::Url, session: Option<&str>) -> Result<url::Url, url::ParseError> {
        base.join(&format!("session/{}/goog/cdp/execute", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _: &url::Url) -> (http::Method, Option<String>) {
        (http::Method::POST, Some(self.0.to_string()))
    }
}
