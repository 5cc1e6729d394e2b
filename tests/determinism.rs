//! The same run gives the same events on every machine. `web.rs` checks this in WebAssembly.

#[path = "common/long_run.rs"]
mod long_run;
#[path = "common/program.rs"]
mod program;
#[path = "common/released_link.rs"]
mod released_link;

use std::process::Command;

#[test]
fn a_link_has_the_same_digest_on_every_machine() {
    assert_eq!(
        released_link::digest(),
        released_link::EXPECTED,
        "if the cluster has changed, write the new one there"
    );
    let output =
        Command::new(crate::program::program()).args(["digest", released_link::LINK]).output().unwrap();
    assert_eq!(
        String::from_utf8(output.stdout).unwrap(),
        format!("{}  1500000 us\n", released_link::EXPECTED)
    );
}

#[test]
fn a_long_run_has_the_same_digest_on_every_machine() {
    assert_eq!(
        long_run::digest(),
        long_run::EXPECTED,
        "if what the cluster does has changed, write the new one there"
    );
}

#[test]
fn a_run_is_repeatable() {
    assert_eq!(long_run::digest(), long_run::digest());
}
