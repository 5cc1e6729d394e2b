//! The steps of the workflows *release* and *pages*. They are here and not in YAML, so that the tests can rehearse them.
//!
//! Each job reads and writes the files of [`FOLDER`], which the workflow carries from one job to the next.

use std::fs;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use crate::command::{cargo, command, executable_name, output_of, root, run};
use crate::{Outcome, installed, npm, page, tools, upgrade};

pub(crate) const FOLDER: &str = "target/release-files";
const CRATE_FILE: &str = "raftarium.crate";
const PAGE_FOLDER: &str = "raftarium-page";
const ONE_FILE: &str = "raftarium.html";
/// Runs the page's own packer in its folder, and writes the file that the argument names. The source has the same name in
/// every release, so that a later download finds the work that was done in an earlier one.
const PACK_ONE_FILE: &str = "import { readFile, writeFile } from 'node:fs/promises'; import { pack } from './pack.js'; \
    await writeFile(process.argv[1], await pack({}, undefined, { name: 'release', read: (path) => readFile(path) }));";
const CHECKSUMS_FILE: &str = "SHA256SUMS";
const SCRIPT: &str = "cluster 3\nrun until leader\nSET x 1\nrun until reply OK\nexpect safe\n";
/// How often the page is asked for, ten times a second, until the program must have begun to serve it.
const MAX_PAGE_REQUESTS: u32 = 600;

/// Makes the files that are the same for every system. A run without a tag only rehearses.
pub(crate) fn pack(tag: Option<&str>) -> Outcome {
    tag.map_or(Ok(()), |tag| check_tag(tag, &installed::version()?))?;
    match upgrade::has_earlier_release()? {
        true => upgrade::test_upgrade()?,
        false => println!("xtask: Left out: the upgrade, because this history has no earlier release"),
    }
    gather(&installed::package()?, &npm::pack()?)
}

fn check_tag(tag: &str, version: &str) -> Outcome {
    match tag.strip_prefix('v') == Some(version) {
        true => Ok(()),
        false => Err(format!(
            "the tag is {tag}, but Cargo.toml has version {version}; tag it v{version}, or change the version"
        )),
    }
}

/// Fills [`FOLDER`] with the packed crate, the npm package, and the page of `dist/` as an archive and as one file.
pub(crate) fn gather(packed_crate: &Path, npm_package: &Path) -> Outcome {
    let page = root().join("dist");
    for input in [&page.join("index.html"), packed_crate, npm_package] {
        fs::metadata(input).map_err(|error| format!("{}: {error}", input.display()))?;
    }
    let folder = root().join(FOLDER);
    let _ = fs::remove_dir_all(&folder);
    page::copy(&page, &folder.join(PAGE_FOLDER))?;
    archive(PAGE_FOLDER)?;
    let mut node = command("node");
    run(node
        .args(["--input-type=module", "--eval", PACK_ONE_FILE])
        .arg(folder.join(ONE_FILE))
        .current_dir(&page))?;
    copy_file(packed_crate, &folder.join(CRATE_FILE))?;
    copy_file(npm_package, &folder.join(npm_package.file_name().unwrap_or_default()))
}

/// Makes one system's download from the packed crate, and tries it.
pub(crate) fn build_program(system: &str, target: &str) -> Outcome {
    run(command("rustup").args(["target", "add", target]))?;
    installed::in_empty_folder(|empty| {
        run(install_command(empty)?.args(["--target", target, "--root"]).arg(empty))?;
        pack_program(system, empty).map(drop)
    })
}

/// Unpacks the crate into a folder, and returns the command that installs it.
pub(crate) fn install_command(folder: &Path) -> Outcome<Command> {
    unpack(CRATE_FILE, folder)?;
    let mut install = cargo(&["install", "--locked", "--path"]);
    install.arg(folder.join(format!("raftarium-{}", installed::version()?)));
    Ok(install)
}

/// Archives the program that was installed below `folder`, unpacks the archive there, and tries it. Returns that program.
pub(crate) fn pack_program(system: &str, folder: &Path) -> Outcome<PathBuf> {
    let (name, program) = (format!("raftarium-{system}"), executable_name("raftarium"));
    let download = root().join(FOLDER).join(&name);
    copy_file(&folder.join("bin").join(&program), &download.join(&program))?;
    for licence in ["LICENSE-APACHE", "LICENSE-MIT"] {
        copy_file(&root().join(licence), &download.join(licence))?;
    }
    unpack(&archive(&name)?, folder)?;
    let program = folder.join(name).join(program);
    fs::write(folder.join("try.raft"), SCRIPT).map_err(|error| format!("try.raft: {error}"))?;
    run(Command::new(&program).args(["run", "try.raft"]).current_dir(folder))?;
    check_page(&program, folder).map(|()| program)
}

/// Checks that a program serves the page.
fn check_page(program: &Path, folder: &Path) -> Outcome {
    let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
    let address = free.map_err(|error| format!("no free port: {error}"))?;
    let mut open = Command::new(program);
    open.args(["open", "--no-browser", "--port", &address.port().to_string()]).current_dir(folder);
    let mut server = open.spawn().map_err(|error| format!("{}: {error}", program.display()))?;
    let fetch = |_| {
        std::thread::sleep(Duration::from_millis(100));
        let (mut stream, mut answer) = (TcpStream::connect(address).ok()?, Vec::new());
        stream.set_read_timeout(Some(Duration::from_secs(30))).ok()?;
        write!(stream, "GET / HTTP/1.1\r\nHost: {address}\r\nConnection: close\r\n\r\n").ok()?;
        let _ = stream.read_to_end(&mut answer); // What has arrived is judged below.
        Some(String::from_utf8_lossy(&answer).into_owned())
    };
    let answer = (0..MAX_PAGE_REQUESTS).find_map(fetch).unwrap_or_default();
    let _ = server.kill().and_then(|()| server.wait()); // It may have ended by itself.
    answer
        .contains("<title>Raftarium</title>")
        .then_some(())
        .ok_or(format!("`raftarium open` answers {answer:?}"))
}

/// Publishes all files as the release of a tag.
pub(crate) fn publish(tag: &str) -> Outcome {
    let files = write_checksums()?;
    let mut create = command("gh");
    create.args(["release", "create", tag, "--verify-tag", "--generate-notes"]);
    run(create.args(files).current_dir(root().join(FOLDER)))
}

/// Adds a file with the checksums of the others, and returns the names of all.
pub(crate) fn write_checksums() -> Outcome<Vec<String>> {
    let folder = root().join(FOLDER);
    let entries = fs::read_dir(&folder).map_err(|error| format!("{FOLDER}: {error}"))?;
    let mut names: Vec<String> =
        entries.flatten().map(|it| it.file_name().to_string_lossy().into()).collect();
    names.retain(|name| name != CHECKSUMS_FILE);
    names.sort();
    let sums = output_of(command("shasum").args(["--algorithm", "256"]).args(&names).current_dir(&folder));
    let written = fs::write(folder.join(CHECKSUMS_FILE), sums.ok_or("`shasum` failed")? + "\n");
    written.map_err(|error| format!("{CHECKSUMS_FILE}: {error}"))?;
    Ok([names, vec![CHECKSUMS_FILE.into()]].concat())
}

/// Builds the site into `dist/`. If the browser fails, or the divided page doesn't start in it, the site is made in one part.
pub(crate) fn build_site() -> Outcome {
    let dist = root().join("dist");
    page::publish_into(&dist).or_else(|why| {
        eprintln!("xtask: {why}. Trying again without a browser");
        let no_browser = Err("the browser has failed".into());
        page::build_release(&dist, page::RELEASE_VARIABLES, no_browser, page::compile_tool("page"))
    })
}

/// Lints the workflows, if actionlint can be had.
pub(crate) fn lint_workflows() -> Outcome {
    let Some(actionlint) = tools::find_actionlint() else {
        println!("xtask: Left out: actionlint, which is not on the path; micromamba would install it");
        return Ok(());
    };
    run(&mut command(actionlint))
}

/// Replaces a folder in [`FOLDER`] by its archive, and returns the archive's name.
fn archive(name: &str) -> Outcome<String> {
    let (folder, file) = (root().join(FOLDER), format!("{name}.tar.gz"));
    // Without the variable, macOS adds a `._` file for each file's attributes.
    run(command("tar").args(["-czf", &file, name]).env("COPYFILE_DISABLE", "1").current_dir(&folder))?;
    fs::remove_dir_all(folder.join(name)).map_err(|error| format!("{name}: {error}"))?;
    Ok(file)
}

/// Unpacks a file of [`FOLDER`]. It is tar's input, because Git's tar on Windows takes `C:` in a name for a host.
fn unpack(file: &str, into: &Path) -> Outcome {
    let input = fs::File::open(root().join(FOLDER).join(file)).map_err(|error| format!("{file}: {error}"))?;
    run(command("tar").args(["-xzmf", "-"]).stdin(input).current_dir(into))
}

fn copy_file(from: &Path, to: &Path) -> Outcome {
    let copied = to.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::copy(from, to));
    copied.map(drop).map_err(|error| format!("{}: {error}", from.display()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::listing::list_folder;

    #[test]
    fn a_tag_must_name_the_version() {
        assert_eq!(check_tag("v0.2.0", "0.2.0"), Ok(()));
        assert!(check_tag("v0.3.0", "0.2.0").unwrap_err().contains("tag it v0.2.0"));
        assert!(check_tag("0.2.0", "0.2.0").is_err());
    }

    /// GitHub disables all triggers of a scheduled workflow in a quiet repository.
    #[test]
    fn no_check_of_a_change_shares_its_workflow_with_a_schedule() {
        for path in list_folder(root().join(".github/workflows")) {
            let workflow = fs::read_to_string(&path).unwrap();
            let has = |trigger| workflow.contains(&format!("\n  {trigger}:"));
            let checks_changes = has("pull_request") || has("push") || has("workflow_call");
            assert!(!(has("schedule") && checks_changes), "{}", path.display());
        }
    }

    fn read_workflow(name: &str) -> String {
        fs::read_to_string(root().join(format!(".github/workflows/{name}.yml"))).unwrap()
    }

    #[test]
    fn the_workflow_of_a_release_only_calls_xtask() {
        let workflow = read_workflow("release");
        let lines = workflow.lines().filter_map(|line| Some(line.split_once("run: ")?.1));
        let lines: Vec<&str> = lines.filter(|line| *line != "rustup toolchain install").collect();
        assert_eq!((lines.len(), lines.iter().find(|line| !line.starts_with("cargo xtask "))), (3, None));
        assert!(workflow.contains(&format!("path: {FOLDER}")));
    }

    /// Further steps are allowed, because `docs/publishing.md` suggests one.
    #[test]
    fn the_site_waits_for_its_lessons_and_for_no_test_or_other_workflow() {
        let workflow = read_workflow("pages");
        let (_, after_check) = workflow.split_once("run: cargo xtask lessons --check\n").unwrap();
        assert!(after_check.contains("run: cargo xtask release site\n"));
        for blocker in ["xtask test", "cargo test", ".ci/run", ".github/workflows/", "workflow_run"] {
            assert!(!workflow.contains(blocker), "{blocker}");
        }
        assert!(read_workflow("check").contains("\n  push:\n    branches: [main]\n"));
    }
}
