//! Starts chromedriver, geckodriver or WebKitWebDriver on a free port and stops it when dropped.

use std::ffi::{OsStr, OsString};
use std::io::{self, BufRead, BufReader, Read};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::Duration;

/// Number of attempts to start a driver or browser. Another process may take the port first.
pub const MAX_START_ATTEMPTS: usize = 5;

/// Time between two checks whether WebKitWebDriver listens.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The supported browsers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Browser {
    Chromium,
    Firefox,
    /// WebKitGTK, which has Safari's engine. It needs a display.
    WebKit,
}

impl Browser {
    /// Returns Firefox if `GECKODRIVER` is set, WebKit if `WEBKITDRIVER` is, and Chromium otherwise.
    pub fn from_environment() -> Browser {
        match (std::env::var_os("GECKODRIVER"), std::env::var_os("WEBKITDRIVER")) {
            (Some(_), _) => Browser::Firefox,
            (None, Some(_)) => Browser::WebKit,
            (None, None) => Browser::Chromium,
        }
    }

    fn driver(self) -> OsString {
        match self {
            Browser::Firefox => std::env::var_os("GECKODRIVER").unwrap_or_else(|| "geckodriver".into()),
            Browser::Chromium => std::env::var_os("CHROMEDRIVER").unwrap_or_else(|| "chromedriver".into()),
            Browser::WebKit => std::env::var_os("WEBKITDRIVER").unwrap_or_else(|| "WebKitWebDriver".into()),
        }
    }
}

pub struct Driver {
    process: Child,
    pub address: String,
}

impl Driver {
    /// Starts the driver. Retries, because chromedriver exits if its random port is already in use on IPv6.
    pub fn start() -> Driver {
        let browser = Browser::from_environment();
        let program = browser.driver();
        let mut output = String::new();
        for _ in 0..MAX_START_ATTEMPTS {
            let started = match browser {
                Browser::Chromium | Browser::Firefox => Driver::try_start(&program),
                Browser::WebKit => Driver::try_start_webkit(&program),
            };
            match started {
                Ok(driver) => return driver,
                Err(text) => output = text,
            }
        }
        panic!(
            "{} ended {MAX_START_ATTEMPTS} times before it listened on a port; last it said: {output}",
            program.display()
        );
    }

    /// Starts the driver once. If it exits without printing a port, the error is its output.
    fn try_start(program: &OsStr) -> Result<Driver, String> {
        let (reader, writer) = io::pipe().expect("a pipe");
        let mut process = Command::new(program)
            .arg("--port=0")
            .stdin(Stdio::null())
            .stdout(writer.try_clone().expect("a pipe's end"))
            .stderr(writer)
            .spawn()
            .unwrap_or_else(|error| panic!("{}: {error}", program.display()));
        let mut reader = BufReader::new(reader);
        let mut output = String::new();
        let port = reader.by_ref().lines().map_while(Result::ok).find_map(|line| {
            output += &format!("{line}\n");
            parse_port(&line)
        });
        let Some(port) = port else {
            let _ = process.wait();
            return Err(output);
        };
        // Keep draining the pipe, or the driver and the browser would stop when they write to it.
        thread::spawn(move || io::copy(&mut reader, &mut io::sink()));
        Ok(Driver { process, address: format!("http://127.0.0.1:{port}") })
    }

    /// Starts WebKitWebDriver once. It neither chooses a port nor says when it listens, so this does both.
    fn try_start_webkit(program: &OsStr) -> Result<Driver, String> {
        let free = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).and_then(|listener| listener.local_addr());
        let free = free.expect("a free port");
        let process = Command::new(program)
            .args(["--host=127.0.0.1".into(), format!("--port={}", free.port())])
            // Without a session bus, GTK would start one, and services on it that outlive the browser.
            .env("DBUS_SESSION_BUS_ADDRESS", "disabled:")
            .env("NO_AT_BRIDGE", "1")
            .stdin(Stdio::null())
            .spawn()
            .unwrap_or_else(|error| panic!("{}: {error}", program.display()));
        let mut driver = Driver { process, address: format!("http://{free}") };
        while TcpStream::connect(free).is_err() {
            if let Ok(Some(status)) = driver.process.try_wait() {
                return Err(status.to_string());
            }
            thread::sleep(POLL_INTERVAL);
        }
        Ok(driver)
    }
}

/// Parses the port from "ChromeDriver was started successfully on port 41675." or "Listening on
/// 127.0.0.1:41675".
fn parse_port(line: &str) -> Option<u16> {
    let (_, port) =
        line.split_once("successfully on port ").or_else(|| line.split_once("Listening on 127.0.0.1:"))?;
    port.trim_end_matches('.').parse().ok()
}

impl Drop for Driver {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_the_port_from_either_drivers_output() {
        assert_eq!(parse_port("ChromeDriver was started successfully on port 41675."), Some(41675));
        assert_eq!(parse_port("1763\tgeckodriver\tINFO\tListening on 127.0.0.1:4444"), Some(4444));
        assert_eq!(parse_port("IPv6 port not available. Exiting..."), None);
    }

    #[cfg(unix)]
    #[test]
    fn exit_without_a_port_returns_the_output() {
        assert_eq!(Driver::try_start(OsStr::new("echo")).err().as_deref(), Some("--port=0\n"));
    }
}
