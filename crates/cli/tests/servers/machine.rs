//! What a server meets on its machine: terminals, and folders that it must not change.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs::{self, File, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use nix::sys::signal::Signal;

use crate::harness::{Process, TestEnv, assert_contains, is_under_nohup, with_env};
use crate::listing::list_temporary_folder;
use crate::program::program;

/// Starts a cluster without `--dir`, after a command for the shell. Its temporary folder is in `tmp`.
fn cluster(env: &TestEnv, before: &str) -> Process {
    fs::create_dir_all(env.path("tmp")).unwrap();
    let line = format!("{before}; exec \"$0\" cluster 1 --no-browser --page-port 0 --port {}", env.port(1));
    env.spawn(Command::new("sh").args(["-c", &line, program()]).env("TMPDIR", env.path("tmp")))
        .wait_for("Ctrl-C")
}

#[test]
fn a_closed_terminal_leaves_nothing_behind() {
    with_env(|env| {
        if is_under_nohup() {
            return eprintln!("skipped, because the tests run under nohup");
        }
        let cluster = cluster(env, "true");
        assert_eq!(list_temporary_folder(env.path("tmp")).len(), 1);
        cluster.signal(Signal::SIGHUP);
        cluster.ends_with(0);
        assert_eq!(list_temporary_folder(env.path("tmp")).len(), 0);
        assert!(env.try_get(1, "/status").unwrap_err().is_unreachable());
    });
}

#[test]
fn a_cluster_that_has_keys_keeps_its_folder_and_says_how_to_go_on() {
    with_env(|env| {
        let first = cluster(env, "true");
        env.run(1, "SET x 1");
        first.signal(Signal::SIGINT);
        let output = first.ends_with(0);
        assert_contents_are_private(&env.path("tmp"));
        let command = output.lines().find_map(|line| line.strip_prefix("  raftarium ")).expect(&output);
        let _second = env.raftarium(command).wait_for("Ctrl-C");
        assert_eq!(env.run(1, "GET x"), "\"1\"");
    });
}

#[test]
fn a_cluster_whose_keys_are_deleted_leaves_nothing_behind() {
    with_env(|env| {
        let cluster = cluster(env, "true");
        env.run(1, "SET x 1");
        env.run(1, "DEL x");
        cluster.signal(Signal::SIGINT);
        assert!(!cluster.ends_with(0).contains("To go on"));
        assert_eq!(list_temporary_folder(env.path("tmp")).len(), 0);
    });
}

#[test]
fn under_nohup_a_cluster_outlives_its_terminal() {
    with_env(|env| {
        let mut cluster = cluster(env, "trap '' HUP");
        cluster.signal(Signal::SIGHUP);
        // The server hands this to the cluster's own process.
        assert_eq!(env.run(1, "disk S1 1ms"), "OK");
        assert!(!cluster.has_ended());
    });
}

#[cfg(target_os = "linux")]
#[test]
fn no_thread_of_a_background_server_is_stopped_for_writing_to_the_terminal() {
    with_env(|env| {
        let _cluster = cluster(env, "true");
        for thread in crate::listing::list_folder(format!("/proc/{}/task", env.status(1).pid)) {
            let Ok(status) = fs::read_to_string(thread.join("status")) else { continue };
            let blocked = status.lines().find_map(|line| line.strip_prefix("SigBlk:")).unwrap();
            assert_eq!(
                u128::from_str_radix(blocked.trim(), 16).unwrap() >> (Signal::SIGTTOU as u32 - 1) & 1,
                1
            );
        }
    });
}

/// Returns the time and the contents of each file in a folder.
fn files(folder: &Path) -> BTreeMap<OsString, (SystemTime, Vec<u8>)> {
    let describe = |path: PathBuf| {
        let time = path.metadata().unwrap().modified().unwrap();
        (path.file_name().unwrap().to_owned(), (time, fs::read(&path).unwrap_or_default()))
    };
    list_temporary_folder(folder).into_iter().map(describe).collect()
}

#[test]
fn recover_leaves_its_source_as_it_is_and_reads_a_read_only_one() {
    with_env(|env| {
        let (server, old) = (env.serve(1, "--dir old"), env.path("old"));
        env.run(1, "SET x 1");
        assert_contains(&env.raftarium("recover old --dir new").ends_with(2), "in use");
        drop(server);
        let before = files(&old);
        assert_contains(&env.raftarium("recover old --dir new").ends_with(0), "1 key");
        assert_eq!(
            Vec::from_iter(files(&env.path("new")).into_keys()),
            ["disk.clock", "disk.redb", "disk.wal", "lock"]
        );
        for inside in ["old", "old/new", "./old/../old/a/b", "missing/../old"] {
            assert_contains(&env.raftarium(&format!("recover old --dir {inside}")).ends_with(2), "outside");
        }
        assert!(files(&old) == before);

        fs::remove_file(old.join("lock")).unwrap();
        let (before, set_mode) =
            (files(&old), |path, mode| fs::set_permissions(path, Permissions::from_mode(mode)));
        for name in ["disk.redb", "disk.wal", ""] {
            set_mode(old.join(name), 0o500).unwrap();
        }
        assert_contains(&env.raftarium("recover old --dir second").ends_with(0), "1 key");
        assert!(files(&old) == before);
        set_mode(old.clone(), 0o700).unwrap();

        fs::remove_file(old.join("disk.wal")).unwrap();
        File::create(old.join("disk.wal")).unwrap();
        assert_contains(&env.raftarium("recover old --dir third").ends_with(2), "old is damaged");
    });
}

/// Returns a folder's files and folders, also the nested ones.
fn walk(folder: &Path) -> Vec<PathBuf> {
    let mut paths = list_temporary_folder(folder);
    let nested: Vec<_> = paths.iter().filter(|path| path.is_dir()).flat_map(|path| walk(path)).collect();
    paths.extend(nested);
    paths
}

fn is_private(path: &Path) -> bool {
    path.metadata().unwrap().permissions().mode() & 0o077 == 0
}

#[track_caller]
fn assert_contents_are_private(folder: &Path) {
    let paths = walk(folder);
    assert!(paths.iter().any(|path| path.ends_with("disk.wal")), "{paths:?}");
    assert_eq!(paths.iter().find(|path| !is_private(path)), None);
}

#[test]
fn data_is_private_also_in_a_folder_that_everybody_may_read() {
    with_env(|env| {
        let run = |arguments: &str| {
            let line = format!("umask 0; mkdir -p first second restored recovered; exec \"$0\" {arguments}");
            env.spawn(Command::new("sh").args(["-c", &line, program()]))
        };
        run("init --dir first").ends_with(0);
        assert_contents_are_private(&env.path("first"));
        let first = run(&format!("serve S1 --dir first --listen {}", env.address(1)));
        let second = run(&format!("serve S2 --dir second --listen {} {}", env.address(2), env.join(1)));
        let second = second.wait_for("has joined");
        env.run(1, "SET x 1");
        env.run(1, "snapshot S1");
        run(&format!("backup b --connect {}", env.address(1))).ends_with(0);
        drop((first, second));
        run("restore b --dir restored").ends_with(0);
        run("recover first --dir recovered").ends_with(0);
        assert!(is_private(&env.path("b")));
        for folder in ["first", "second", "restored", "recovered"] {
            assert_contents_are_private(&env.path(folder));
        }
    });
}

#[test]
fn a_server_makes_its_readable_files_private_and_leaves_other_files_alone() {
    with_env(|env| {
        env.unpack("disk-2.tar.gz");
        drop(env.servers(1, ""));
        let notes = env.path("data/s1/journal-notes.txt");
        fs::write(&notes, "").unwrap();
        env.spawn(Command::new("chmod").args(["-R", "a+rX", "data"])).ends_with(0);
        let server = env.serve(1, "");
        assert_eq!(env.run(1, "GET color"), "\"blue\"");
        drop(server);
        assert!(!is_private(&notes) && !is_private(&env.path("data/s1")));
        fs::remove_file(notes).unwrap();
        assert_contents_are_private(&env.path("data/s1"));
    });
}
