//! Tests that the installed binary (`RAFTARIUM_INSTALLED`) serves the page without a source checkout.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};

use journeys::{Page, journey};

/// A running `raftarium open`, which ends when this is dropped.
struct OpenProcess {
    program: Child,
    address: String,
}

impl OpenProcess {
    fn start() -> OpenProcess {
        let program = std::env::var_os("RAFTARIUM_INSTALLED").expect("RAFTARIUM_INSTALLED names the program");
        let mut open = Command::new(program);
        open.args(["open", "--no-browser", "--port", "0"]).current_dir(std::env::temp_dir());
        let mut program = open.stdout(Stdio::piped()).spawn().expect("it starts");
        let mut lines =
            BufReader::new(program.stdout.take().expect("it prints")).lines().map_while(Result::ok);
        let address = lines.find_map(|line| Some(line.split_once("http://")?.1.to_owned()));
        OpenProcess { program, address: format!("http://{}", address.expect("it prints the address")) }
    }
}

impl Drop for OpenProcess {
    fn drop(&mut self) {
        let _ = self.program.kill();
        let _ = self.program.wait();
    }
}

#[test]
#[ignore = "`cargo xtask test --all` installs the program first"]
fn a_leader_is_elected_and_the_lessons_are_there() {
    journey("installed", async |page: Page| {
        let opened = OpenProcess::start();
        page.navigate(&opened.address).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.navigate(&format!("{}lessons/index.html", opened.address)).await;
        assert!(page.count("ol.contents li").await > 10, "{}", page.text().await);
    });
}
