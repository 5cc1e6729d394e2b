//! Only `init`, `restore` and `recover` found a cluster.

use std::fs;
use std::process::Command;

use crate::harness::{assert_contains, with_env};
use crate::listing::list_temporary_folder;
use crate::program::program;

#[test]
fn a_server_without_data_names_each_way_and_leaves_nothing_behind() {
    with_env(|env| {
        fs::create_dir(env.path("empty")).unwrap();
        for (options, init) in [
            ("", "`raftarium init --name S2 --dir data/s2`"),
            ("--dir empty --set reads=lease", "`raftarium init --name S2 --dir empty --set reads=lease`"),
        ] {
            let refusal = env.try_serve(2, options).ends_with(2);
            assert_contains(&refusal, "--join HOST:PORT");
            assert_contains(&refusal, init);
        }
        assert_eq!(list_temporary_folder(env.path("")), [env.path("empty")]);
        assert!(list_temporary_folder(env.path("empty")).is_empty());
    });
}

#[test]
fn the_founders_command_founds_nothing_after_its_folder_is_lost() {
    with_env(|env| {
        let mut servers = env.servers(3, "");
        env.run(1, "SET lock me NX");
        servers[0] = None;
        fs::remove_dir_all(env.path("data/s1")).unwrap();
        assert_contains(&env.try_serve(1, "").ends_with(2), "holds no server");
        assert_contains(&env.try_serve(1, &env.join(2)).ends_with(2), "new name");
        assert_eq!(env.run_until_done(2, "SET lock you NX"), "nil");
    });
}

#[test]
fn init_chooses_the_name_and_the_settings() {
    with_env(|env| {
        assert_contains(&env.raftarium("init --set loss=5%").ends_with(2), "can't use `loss=5%`");
        assert!(!env.path("data").exists());
        env.raftarium("init --name S3 --set reads=lease").ends_with(0);
        assert_contains(&env.try_serve(3, "--set reads=log").ends_with(2), "init --set");
        let _server = env.try_serve(3, "").wait_for("listens on");
        assert_eq!(env.run(3, "INCR n"), "1");
        assert_contains(&env.replay(3, "expect S3 holds n=1"), "reads=lease");

        let init = env.spawn(Command::new(program()).args(["init", "--dir", "my data"]));
        assert_contains(&init.ends_with(0), "`raftarium serve S1 --dir 'my data'`");
    });
}

#[test]
fn init_refuses_a_folder_that_has_or_had_a_server() {
    with_env(|env| {
        let server = env.serve(1, "");
        env.run(1, "SET x 1");
        assert_contains(&env.raftarium("init").ends_with(2), "in use");
        drop(server);
        assert_contains(&env.raftarium("init").ends_with(2), "holds a server already");
        fs::rename(env.path("data/s1/disk.redb"), env.path("disk")).unwrap();
        assert_contains(&env.raftarium("init").ends_with(2), "holds a server already");
        fs::rename(env.path("disk"), env.path("data/s1/disk.redb")).unwrap();
        let _server = env.serve(1, "");
        assert_eq!(env.run(1, "GET x"), "\"1\"");
    });
}

#[test]
fn a_failed_founding_advises_repeating_its_command() {
    with_env(|env| {
        let server = env.serve(1, "");
        env.run(1, "SET kept 1");
        env.raftarium(&format!("backup b --connect {}", env.address(1))).ends_with(0);
        drop(server);
        let cases = [
            ("init", "disk.new"),
            ("restore b", "disk.new"),
            ("restore b", "disk.clock.new"),
            ("recover data/s1", "disk.wal"),
        ];
        for (n, (command, file)) in cases.into_iter().enumerate() {
            let (command, obstacle) =
                (format!("{command} --dir new{n}"), env.path(&format!("new{n}/{file}")));
            fs::create_dir_all(&obstacle).unwrap();
            assert_contains(&env.raftarium(&command).ends_with(2), "run the same command again");
            assert_contains(&env.try_serve(1, &format!("--dir new{n}")).ends_with(2), "raftarium restore");
            fs::remove_dir(obstacle).unwrap();
            env.raftarium(&command).ends_with(0);
        }
    });
}
