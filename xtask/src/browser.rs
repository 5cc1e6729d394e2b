//! Finds Chromium, chromedriver, Firefox and WebKit.
//!
//! `CHROME` and `CHROMEDRIVER` override the search on the path. The driver finds a standard installation by itself.

use std::env;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

use crate::Outcome;
use crate::command::{find, root};

pub struct Browser {
    driver: PathBuf,
    /// The browser from `CHROME`, or the headless shell. `None` lets the driver choose.
    program: Option<PathBuf>,
}

/// Debian's headless shell, which needs a fifth less CPU time. This is the binary: with the wrapper script, the driver
/// could not end the browser.
const HEADLESS_SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

const EXECUTABLE_NAMES: [&str; 4] = ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

const INSTALL_HINT: &str = "install Chromium and chromedriver (Debian: `apt-get install chromium chromium-driver`; \
    elsewhere: Chrome and the chromedriver of the same version on the path), or name them in CHROME and CHROMEDRIVER";

impl Browser {
    pub fn find() -> Outcome<Browser> {
        let program = env::var_os("CHROME").map(PathBuf::from);
        let driver = env::var_os("CHROMEDRIVER").map(PathBuf::from).or_else(|| find("chromedriver"));
        match driver {
            Some(driver) if driver.is_file() && is_installed(program.as_ref()) => {
                Ok(Browser { driver, program })
            }
            _ => Err(format!("no browser to test in: {INSTALL_HINT}")),
        }
    }

    /// Finds a browser for tests, preferring the headless shell.
    pub fn find_for_tests() -> Outcome<Browser> {
        let Browser { driver, program } = Browser::find()?;
        let program = program.or_else(|| Some(PathBuf::from(HEADLESS_SHELL)).filter(|light| light.is_file()));
        Ok(Browser { driver, program })
    }

    /// Passes the paths of browser and driver to a command.
    pub fn configure(&self, command: &mut Command) -> Outcome {
        command.env("CHROMEDRIVER", &self.driver);
        if let Some(program) = &self.program {
            command.env("CHROME", program);
            let settings = root().join("target/webdriver.json");
            let describe_error = |error| format!("{}: {error}", settings.display());
            let text = fs::read_to_string(root().join("webdriver.json")).map_err(describe_error)?;
            let text = with_binary(&text, &program.to_string_lossy());
            // Only write if it changed, because another test may be reading it.
            if fs::read_to_string(&settings).ok().as_ref() != Some(&text) {
                fs::create_dir_all(root().join("target")).map_err(describe_error)?;
                fs::write(&settings, text).map_err(describe_error)?;
            }
            command.env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", settings);
        }
        Ok(())
    }
}

/// Returns whether Firefox is installed.
pub fn has_firefox() -> bool {
    ["firefox", "firefox-esr"].iter().any(|name| find(name).is_some())
}

/// Returns WebKit's driver, or `None` unless it and `xvfb-run`, which gives it a display, are installed.
pub fn find_webkit_driver() -> Option<PathBuf> {
    find("xvfb-run").and(find("WebKitWebDriver"))
}

fn is_installed(named: Option<&PathBuf>) -> bool {
    match named {
        Some(program) => program.is_file(),
        None => EXECUTABLE_NAMES.iter().any(|name| find(name).is_some()) || may_be_installed_outside_path(),
    }
}

/// Returns whether Chrome can be expected outside the path, as on Windows and macOS.
fn may_be_installed_outside_path() -> bool {
    cfg!(windows) || PathBuf::from("/Applications/Google Chrome.app").is_dir()
}

/// Adds the browser's path to the driver's settings.
fn with_binary(settings: &str, program: &str) -> String {
    let program = program.replace('\\', "\\\\").replace('"', "\\\"");
    settings.replacen("\"args\"", &format!("\"binary\": \"{program}\",\n    \"args\""), 1)
}

#[cfg(test)]
mod tests {
    use super::with_binary;

    #[test]
    fn the_browser_path_is_added_to_the_settings() {
        let settings = with_binary(include_str!("../../webdriver.json"), r"C:\a b\chrome.exe");
        assert!(settings.contains(r#""binary": "C:\\a b\\chrome.exe","#), "{settings}");
    }
}
