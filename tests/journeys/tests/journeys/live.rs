//! Tests the page against a real cluster, started with the binary in `RAFTARIUM_INSTALLED`.

use std::io::{BufRead, BufReader};
use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::{env, thread};

use journeys::{Page, journey_allowing_errors};
use serde_json::json;
use tempfile::TempDir;

const SERVERS: u16 = 3;

/// A running `raftarium cluster`. Its servers end with it.
struct RealCluster {
    program: Child,
    _folder: TempDir,
}

impl RealCluster {
    /// Serves the page on `port`, and the servers on the next ones. An empty secret is none.
    fn start(port: u16, secret: &str) -> RealCluster {
        let folder = TempDir::new().expect("a temporary folder can be made");
        let program = env::var_os("RAFTARIUM_INSTALLED").expect("RAFTARIUM_INSTALLED names the program");
        let mut command = Command::new(program);
        command.env("RAFTARIUM_SECRET", secret);
        command.args(["cluster", &SERVERS.to_string(), "--no-browser", "--dir"]).arg(folder.path());
        command.args([format!("--page-port={port}"), format!("--port={}", port + 1)]);
        // With these timeouts a busy machine causes no election.
        command.args(["--set", "election-timeout=1000..2000ms"]);
        let mut cluster = RealCluster {
            program: command.stdout(Stdio::piped()).spawn().expect("it starts"),
            _folder: folder,
        };
        let mut lines =
            BufReader::new(cluster.program.stdout.take().expect("it prints")).lines().map_while(Result::ok);
        assert!(lines.any(|line| line.contains("http://")), "it prints the page's address");
        thread::spawn(move || lines.count());
        cluster
    }
}

impl Drop for RealCluster {
    fn drop(&mut self) {
        let _ = self.program.kill();
        let _ = self.program.wait();
    }
}

fn are_ports_free(first: u16) -> bool {
    (first..=first + SERVERS).all(|port| TcpListener::bind(("127.0.0.1", port)).is_ok())
}

async fn wait_for_bar(page: &Page, showing: &str) {
    let bar = &format!("[data-showing={showing}]");
    page.wait_for(bar, async |page| (page.count(bar).await == 1).then_some(())).await;
}

async fn wait_for_running_servers(page: &Page, count: usize) {
    page.wait_for("the running servers", async |page| {
        (page.servers().await.iter().filter(|server| server.state == "running").count() == count)
            .then_some(())
    })
    .await;
}

#[test]
#[ignore = "`cargo xtask test --all` installs the program first"]
fn a_double_click_kills_the_real_leader_except_in_a_simulated_branch() {
    journey_allowing_errors("real servers", async |page: Page| {
        let port =
            (21_000..22_000).step_by(10).find(|port| are_ports_free(*port)).expect("some ports are free");
        let cluster = RealCluster::start(port, "");
        page.navigate(&format!("http://127.0.0.1:{port}/")).await;
        wait_for_bar(&page, "live").await;
        let old = page.wait_for("a leader", async |page| page.leader().await).await;
        page.double_click(&old.id).await;
        page.wait_for_text(&format!("{} (process ", old.id)).await;
        page.wait_for("a new leader", async |page| page.leader().await.filter(|new| new.term > old.term))
            .await;
        wait_for_running_servers(&page, 2).await;
        page.double_click(&old.id).await;
        wait_for_running_servers(&page, 3).await;
        page.run_command_expecting("SET color blue", "→ OK").await;

        page.run_command("set loss=10%").await;
        wait_for_bar(&page, "simulated").await;
        page.run_command("kill S2").await;
        page.click_button("Back to live").await;
        wait_for_bar(&page, "live").await;
        page.run_command_expecting("GET color", "blue").await;
        wait_for_running_servers(&page, 3).await;

        drop(cluster);
        wait_for_bar(&page, "disconnected").await;
        page.wait_for("that the servers have ended", async |_| are_ports_free(port).then_some(())).await;
        let _cluster = RealCluster::start(port, "");
        wait_for_bar(&page, "live").await;
    });
}

#[test]
#[ignore = "`cargo xtask test --all` installs the program first"]
fn sixteen_tabs_work_and_the_next_is_told_why_it_does_not() {
    journey_allowing_errors("live tabs", async |page: Page| {
        let port =
            (21_500..22_000).step_by(10).find(|port| are_ports_free(*port)).expect("some ports are free");
        let _cluster = RealCluster::start(port, "0123456789abcdef");
        page.navigate(&format!("http://me:0123456789abcdef@127.0.0.1:{port}/")).await;
        wait_for_bar(&page, "live").await;
        // Seven pages are more than the browser has connections for. The other viewers need no page, which saves time.
        let open = "const [count, done] = arguments;
            window.sockets = Array.from({ length: count }, () => new WebSocket(`ws://${location.host}/run?follow`));
            Promise.all(sockets.map(it => new Promise(heard => { it.onmessage = heard; }))).then(() => done(true));";
        assert!(page.eval_async::<bool>(open, vec![json!(9)]).await);
        let open_tab = async |showing: &str| {
            page.eval::<bool>("return !!(window.tab = window.open(location.href))", vec![]).await;
            let bar = &format!(
                "return tab.document.querySelector('[data-showing={showing}]')?.textContent ?? null"
            );
            page.wait_for(showing, async |page| page.eval::<Option<String>>(bar, vec![]).await).await
        };
        for _ in 0..6 {
            open_tab("live").await;
        }
        assert!(open_tab("waiting").await.contains("Too many pages"));
        page.eval::<bool>("sockets[0].close(); return true", vec![]).await;
        let is_live = "return !!tab.document.querySelector('[data-showing=live]')";
        page.wait_for("the last tab", async |page| page.eval::<bool>(is_live, vec![]).await.then_some(()))
            .await;
        page.switch_to_window(0).await;
        page.run_command_expecting("SET color blue", "→ OK").await;
    });
}

#[test]
fn a_static_host_has_no_real_servers() {
    journey_allowing_errors("no real servers", async |page: Page| {
        page.navigate(&format!("{}#live", page.address().await)).await;
        page.wait_for_text("no real servers at this address").await;
        page.wait_for_text("Healthy.").await;
    });
}
