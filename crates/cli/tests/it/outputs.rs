//! Checks that an output replaces only an earlier output of the same kind.

use std::fs::{self, File};
use std::process::Command;

use tempfile::TempDir;

use crate::classroom::CODE;
use crate::invocation::text;
use crate::program::program;

const LESSON: &str = "---\ntitle: Mine\nminutes: 5\nquestion: Who?\n---\n\n## A step\n\nS1 leads (§5.2).\n";

/// A folder with a script and a class's table, in which commands run.
struct Folder(TempDir);

impl Folder {
    fn new() -> Folder {
        let folder = Folder(tempfile::tempdir().unwrap());
        folder.write("a.raft", "SET x 1\nrun 1s\n");
        folder.write("codes.csv", &format!("Name,=Room,Code\nAnn,A,{CODE}\n"));
        folder.write("input", "");
        folder
    }

    fn write(&self, name: &str, content: &str) {
        let path = self.0.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.path().join(name)).unwrap()
    }

    fn has(&self, name: &str) -> bool {
        self.0.path().join(name).exists()
    }

    /// Runs a command line on the file `input`, checks its exit status, and returns all that it printed.
    #[track_caller]
    fn run(&self, line: &str, status: i32) -> String {
        let input = File::open(self.0.path().join("input")).unwrap();
        let output =
            Command::new(program()).args(line.split(' ')).current_dir(&self.0).stdin(input).output().unwrap();
        let printed = text(&output.stdout) + &text(&output.stderr);
        assert_eq!(output.status.code(), Some(status), "{line}: {printed}");
        printed
    }

    /// Checks that a command line is refused for this reason, and leaves a file alone. Returns all that it printed.
    #[track_caller]
    fn expect_refusal(&self, line: &str, name: &str, why: &str) -> String {
        let before = self.read(name);
        let printed = self.run(line, 2);
        assert!(printed.contains(name) && printed.contains(why), "{line}: {printed}");
        assert_eq!(self.read(name), before, "{line}");
        printed
    }
}

/// Command lines that end with an option for an output file.
const WRITERS: [&str; 3] = ["run a.raft --figures", "run a.raft --history", "verify codes.csv --marks"];

#[test]
fn an_option_replaces_its_own_output_and_others_only_by_force() {
    let folder = Folder::new();
    for writer in WRITERS {
        folder.write("own", "");
        folder.run(&format!("{writer} own"), 0);
        let first = folder.read("own");
        folder.write("own", &format!("{first}\n"));
        folder.run(&format!("{writer} own"), 0);
        assert_eq!(folder.read("own"), first);
        for other in WRITERS.into_iter().filter(|other| *other != writer) {
            folder.expect_refusal(&format!("{other} own"), "own", "add --force");
        }
        folder.write("mine", "Name,Grade\nAnn,A\n");
        let printed = folder.expect_refusal(&format!("{writer} mine"), "mine", "add --force");
        assert!(!printed.contains("passed") && !printed.contains("goal"), "no work is done: {printed}");
        folder.run(&format!("{writer} mine --force"), 0);
        assert_eq!(folder.read("mine"), first);
        for impossible in ["no/file", "new/", "."] {
            assert!(!folder.run(&format!("{writer} {impossible}"), 2).contains("passed"));
        }
    }
}

#[test]
fn an_output_is_never_an_input_or_another_output() {
    let folder = Folder::new();
    folder.expect_refusal("run ./a.raft --figures a.raft --force", "a.raft", "is an input");
    folder.expect_refusal("verify codes.csv --marks codes.csv --force", "codes.csv", "is an input");
    assert!(folder.run("run a.raft --figures out --history ./out", 2).contains("two outputs"));
    assert!(!folder.has("out"));
    if cfg!(target_os = "linux") {
        folder.write("input", "run 1s");
        folder.expect_refusal("run - --history input --force", "input", "is an input");
    }
}

#[test]
fn a_mistyped_script_costs_no_earlier_result() {
    let folder = Folder::new();
    folder.run("run a.raft --figures out", 0);
    let figures = folder.read("out");
    folder.run("run b.raft --figures out", 2);
    assert_eq!(folder.read("out"), figures);
}

#[cfg(unix)]
#[test]
fn links_permissions_and_streams_stay_what_they_are() {
    use std::os::unix::fs::{PermissionsExt, symlink};
    let folder = Folder::new();
    let path = |name| folder.0.path().join(name);
    symlink("a.raft", path("script")).unwrap();
    folder.expect_refusal("run a.raft --figures script --force", "script", "is an input");
    symlink("table", path("link")).unwrap();
    folder.run("run a.raft --figures link", 0);
    assert_eq!(
        path("table").metadata().unwrap().permissions(),
        path("a.raft").metadata().unwrap().permissions()
    );
    fs::set_permissions(path("table"), PermissionsExt::from_mode(0o440)).unwrap();
    folder.expect_refusal("run a.raft --figures link", "link", "is read-only");
    folder.run("run a.raft --figures link --force", 0);
    assert!(path("link").is_symlink());
    assert_eq!(path("table").metadata().unwrap().permissions().mode() & 0o777, 0o440);
    assert!(
        folder
            .run("run a.raft --figures /dev/stdout --history /dev/null", 0)
            .starts_with(&folder.read("table"))
    );
}

#[test]
fn marks_spare_a_list_from_which_anything_would_be_lost() {
    let folder = Folder::new();
    folder.run("verify codes.csv --marks marks.csv", 0);
    let list = folder.read("marks.csv");
    for (edited, why) in [
        (list.replacen("\r\n", ",Grade\r\n", 1), "“Grade”"),
        (list.replacen(",Solved", ",Oral exam,Solved", 1), "“Oral exam”"),
        (list.replacen("Name", "No.,Name", 1), "“No.”"),
        (list.replace("\r\n", ",\r\n"), "without a title"),
        (list.trim_end().to_owned() + ",late\r\n", "without a title"),
        (list.replacen(",,,", ",,extension granted,", 1), "“extension granted”"),
        (list.clone() + "Cy,1,1\r\n", "the student “Cy”"),
    ] {
        folder.write("marks.csv", &edited);
        folder.expect_refusal("verify codes.csv --marks marks.csv", "marks.csv", why);
    }
    // More students and more challenges change no column of the teacher's.
    folder.write("marks.csv", &list);
    folder.write("codes.csv", &(folder.read("codes.csv") + &format!("Bo,B,{CODE}\n")));
    folder.run("verify codes.csv --marks marks.csv --homework outlive-two,elect-s3", 0);
    assert!(folder.read("marks.csv").contains("\nBo,0,1,"));
    folder.expect_refusal(
        "verify codes.csv --marks marks.csv --homework outlive-two",
        "marks.csv",
        "“Elect S3”",
    );
}

#[test]
fn figures_spare_a_table_with_a_further_column() {
    let folder = Folder::new();
    folder.run("run a.raft --figures out", 0);
    let table = folder.read("out");
    for edited in [table.replace('\n', ",mine\n"), table.trim_end().to_owned() + ",mine\n"] {
        folder.write("out", &edited);
        folder.expect_refusal("run a.raft --figures out", "out", "other columns");
    }
}

#[test]
fn save_replaces_only_a_run_that_this_prompt_has_used() {
    let folder = Folder::new();
    folder.write("input", "run 1s\nsave keep\n");
    folder.run("repl", 0);
    folder.run("repl", 0);
    folder.write("input", "run 2s\nsave keep\n");
    folder.expect_refusal("repl", "keep.raft", "hasn't opened or saved");
    folder.write("input", "open a.raft\nsave a.raft\n");
    folder.expect_refusal("repl", "a.raft", "is no saved run");
    for (line, input) in [
        ("repl", "open ./keep.raft\nrun 1s\nsave keep\nrun 1s\nsave keep.raft\n"),
        ("repl", "run 4s\nsave keep --force\n"),
        ("repl --force", "run 5s\nsave keep\n"),
    ] {
        let before = folder.read("keep.raft");
        folder.write("input", input);
        folder.run(line, 0);
        assert_ne!(folder.read("keep.raft"), before, "{input}");
    }
}

#[test]
fn a_build_replaces_an_earlier_build_and_nothing_else() {
    let folder = Folder::new();
    folder.write("course/mine/lesson.md", LESSON);
    folder.write("course/old/lesson.md", LESSON);
    for name in ["index.html", "files.txt", "manual/cli.html"] {
        let path = format!("other-{}/{name}", name.len());
        folder.write(&path, "<title>My page</title>");
        folder.expect_refusal(
            &format!("lesson build course other-{}", name.len()),
            &path,
            "not from an earlier build",
        );
        assert!(!folder.has(&format!("other-{}/index.json", name.len())), "nothing is written");
    }
    folder.write("out/CNAME", "example.org");
    folder.run("lesson build course out", 0);
    folder.write("course/mine/lesson.md", &LESSON.replace("A step", "Another step"));
    folder.write("out/manual/cli.html", "<title>Of an earlier release · Raftarium</title>");
    fs::remove_dir_all(folder.0.path().join("course/old")).unwrap();
    folder.run("lesson build course out", 0);
    assert!(folder.read("out/mine.html").contains("Another step"));
    assert!(folder.has("out/CNAME") && !folder.has("out/old.html"));
    folder.write("out/mine.html", &(folder.read("out/mine.html") + "My remark"));
    folder.expect_refusal("lesson build course out", "out/mine.html", "has been changed");
    folder.run("lesson build course out --force", 0);
    assert!(!folder.read("out/mine.html").contains("My remark"));
    assert!(folder.run("lesson build course ./course --force", 2).contains("has the texts"));
}
