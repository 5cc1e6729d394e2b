//! Emulates screen sizes and themes, and takes reproducible screenshots.

use std::path::{Path, PathBuf};

use fantoccini::Locator;
use serde_json::{Value, json};

use crate::page::Page;

/// An emulated screen.
#[derive(Clone, Copy, Debug)]
pub struct Screen {
    pub name: &'static str,
    /// In CSS pixels.
    pub size: (u32, u32),
    /// Whether it is a touch screen.
    pub phone: bool,
    /// Whether to use the presenter view.
    pub presenter_view: bool,
}

pub const SCREENS: [Screen; 3] = [
    Screen { name: "desk", size: (1440, 900), phone: false, presenter_view: false },
    Screen { name: "projector", size: (1280, 720), phone: false, presenter_view: true },
    Screen { name: "phone", size: (390, 844), phone: true, presenter_view: false },
];

/// The values of `prefers-color-scheme`.
pub const THEMES: [&str; 2] = ["light", "dark"];

/// Returns the path of the run shown in screenshots.
pub fn sample_run_path() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../screens/run.raft")
}

impl Page {
    /// Emulates a screen and a system theme.
    pub async fn emulate_screen(&self, screen: &Screen, theme: &str) {
        let (width, height) = screen.size;
        let metrics =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": screen.phone });
        self.devtools("Emulation.setDeviceMetricsOverride", metrics).await;
        self.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": screen.phone })).await;
        self.prefer_theme(theme).await;
    }

    /// Emulates a system theme.
    pub async fn prefer_theme(&self, theme: &str) {
        let feature = json!({ "features": [{ "name": "prefers-color-scheme", "value": theme }] });
        self.devtools("Emulation.setEmulatedMedia", feature).await;
    }

    /// Reloads the page on the given screen with empty local storage.
    pub async fn reload_on_screen(&self, screen: &Screen, theme: &str) {
        self.emulate_screen(screen, theme).await;
        self.open_as_new_visitor(&self.address().await).await;
    }

    /// Opens an address of the site with nothing stored in the browser.
    pub async fn open_as_new_visitor(&self, address: &str) {
        // Clear storage from another document of the same origin, because the page saves its run as it
        // unloads.
        let beside = url::Url::parse(address).and_then(|address| address.join("boot.js"));
        self.navigate(beside.expect("an address").as_str()).await;
        let _: Value = self.eval("localStorage.clear(); sessionStorage.clear()", vec![]).await;
        self.navigate(address).await;
        self.wait_for("the page", async |page| (page.count(".open-menu").await == 1).then_some(())).await;
    }

    /// Opens the recorded run, with Commands where there is room, and waits until nothing moves any more.
    pub async fn open_run(&self, screen: &Screen) {
        self.import(&sample_run_path()).await;
        if !screen.phone {
            self.open_tool("Commands").await;
        }
        self.settle_on(screen).await;
    }

    /// Imports a run from a file, paused at its saved position.
    pub async fn open_file(&self, file: &Path, screen: &Screen) {
        self.import(file).await;
        self.settle_on(screen).await;
    }

    /// Opens the list of saved runs through the menu, in any layout.
    pub async fn open_runs(&self) {
        let entry = "[...document.querySelectorAll('.main-menu button')].find(it => it.textContent.startsWith('Saved runs'))";
        let press = format!("({entry} ?? document.querySelector('.open-menu'))?.click()");
        self.wait_until(&format!("document.querySelector('#import') ?? {press}")).await;
    }

    /// Returns the name of the open run.
    pub async fn run_name(&self) -> String {
        self.eval("return document.querySelector('[data-run]').dataset.run", vec![]).await
    }

    /// Gives a file to the field that matches a selector. The path must be absolute.
    pub async fn choose_file(&self, selector: &str, file: &Path) {
        let field =
            self.wait_for(selector, async |page| page.client().find(Locator::Css(selector)).await.ok());
        field.await.send_keys(&file.to_string_lossy()).await.expect("it takes a file");
    }

    async fn import(&self, file: &Path) {
        let file = file.canonicalize().unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        self.open_runs().await;
        self.choose_file("#import", &file).await;
        let name = file.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        self.wait_for("the imported run", async |page| page.run_name().await.contains(&name).then_some(()))
            .await;
        if self.count("dialog[open]").await > 0 {
            self.send_shortcut("Escape").await;
        }
    }

    async fn settle_on(&self, screen: &Screen) {
        if screen.presenter_view {
            self.send_shortcut("p").await;
        }
        self.wait_until_idle().await;
    }

    /// Clears the focus and waits until loading and animations have finished.
    pub async fn wait_until_idle(&self) {
        let still = "document.activeElement?.blur();
            delete document.documentElement.dataset.awake;
            return 'whole' in document.documentElement.dataset
                && document.getElementById('fonts').media === 'all' && document.fonts.check('1em Inter')
                && document.fonts.status === 'loaded' && document.getAnimations().length === 0";
        self.wait_for("the page at rest", async |page| {
            let rests: bool = page.eval(still, vec![]).await;
            rests.then_some(())
        })
        .await;
    }

    /// Sends a synthetic shortcut as if nothing were focused. Use [`Page::press_key`] for a real key press.
    pub async fn send_shortcut(&self, key: &str) {
        let press = "const key = arguments[0];
            (document.querySelector('dialog[open]') ?? document.body).dispatchEvent(
                new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
            if (key === 'Escape') document.querySelector('dialog[open]')?.close()";
        let _: Value = self.eval(press, vec![json!(key)]).await;
    }

    /// Runs the palette's best match for `words`.
    pub async fn run_palette_command(&self, words: &str) {
        self.press_key("Ctrl+k").await;
        self.wait_for("the palette", async |page| {
            (page.focused_label().await == "Search all actions").then_some(())
        })
        .await;
        self.type_text(words).await;
        self.press_key("Enter").await;
    }

    /// Emulates a system theme and one other media feature, such as `prefers-contrast`.
    pub async fn emulate_media_feature(&self, theme: &str, feature: &str, value: &str) {
        let wishes = json!({ "features": [
            { "name": "prefers-color-scheme", "value": theme }, { "name": feature, "value": value } ] });
        self.devtools("Emulation.setEmulatedMedia", wishes).await;
    }

    /// Returns a screenshot as a PNG.
    pub async fn screenshot(&self) -> Vec<u8> {
        self.client().screenshot().await.expect("a picture can be taken")
    }
}
