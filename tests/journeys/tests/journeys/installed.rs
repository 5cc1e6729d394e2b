//! Tests that the installed binary (`RAFTARIUM_INSTALLED`) serves the page without a source checkout.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Stdio};

use journeys::{Page, journey};

fn installed() -> Command {
    Command::new(std::env::var_os("RAFTARIUM_INSTALLED").expect("RAFTARIUM_INSTALLED names the program"))
}

/// A running `raftarium open`, which ends when this is dropped.
struct OpenProcess {
    program: Child,
    address: String,
}

impl OpenProcess {
    fn start() -> OpenProcess {
        let mut open = installed();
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

#[test]
#[ignore = "`cargo xtask test --all` installs the program first"]
fn a_site_has_the_app_and_only_its_owners_lessons() {
    let temporary = tempfile::tempdir().unwrap();
    let folder = temporary.path();
    let lesson = "---\ntitle: Mine\nminutes: 5\nquestion: Who leads?\n---\n## Three servers\n\nWatch them (§5.2).\n\n```show\ncluster 3\n```\n\n```notes\nWait for hands.\n```\n";
    let challenge = "---\ntitle: Crash\nlevel: 1\npar: 1\n---\nCrash one (§5.2).\n\n```show\ncluster 3\n```\n\n\
        ```do\nS2 is down.\ngoal: S2 state=crashed\nhint: Press it.\n```\n\n```solution\nkill S2\n```\n";
    fs::create_dir_all(folder.join("course/mine")).unwrap();
    fs::write(folder.join("course/mine/lesson.md"), lesson).unwrap();
    fs::create_dir_all(folder.join("course/challenges")).unwrap();
    fs::write(folder.join("course/challenges/crash.md"), challenge).unwrap();
    let read = |name: &str| fs::read_to_string(folder.join("out").join(name)).unwrap();
    for (flags, expected) in [
        (&["--with-solutions"][..], [true, false, false]),
        (&["--with-notes"], [false, true, false]),
        (&["--with-hints"], [false, false, true]),
        (&[], [false; 3]),
    ] {
        let mut build = installed();
        build.args(["lesson", "build", "course", "out", "--site"]).args(flags).current_dir(folder);
        let built = build.output().unwrap();
        assert!(built.status.success(), "{built:?}");
        let has_solution = read("lessons/challenge-crash.json").contains(r#""kill S2""#);
        let has_notes = read("lessons/notes.html").contains("Wait for hands");
        let has_hint = read("lessons/challenges.html").contains("Press it.");
        assert_eq!([has_solution, has_notes, has_hint], expected, "{flags:?}");
    }
    let contents: serde_json::Value = serde_json::from_str(&read("lessons/index.json")).unwrap();
    let titles: Vec<_> =
        contents["lessons"].as_array().unwrap().iter().map(|lesson| &lesson["title"]).collect();
    assert!(contents["own"] == true && titles == ["Mine"], "{contents}");
    let page = read("index.html");
    let wasm = page.split("data-wasm=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap();
    assert!(fs::read(folder.join("out").join(wasm)).unwrap().starts_with(b"\0asm"));
}
