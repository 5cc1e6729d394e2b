//! Tests that need a browser. `cargo xtask wasm` runs them in headless Chromium.
#![cfg(target_arch = "wasm32")]

#[path = "common/long_run.rs"]
mod long_run;
#[path = "web/page.rs"]
mod page;
#[path = "common/random_runs.rs"]
mod random_runs;
#[path = "common/released_link.rs"]
mod released_link;
#[path = "web/ring.rs"]
mod ring;

use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

/// Supplies the English phrases. The profile of these tests leaves them out, because the development page fetches them.
fn supply_english() {
    raftarium_sim::words::language::supply_english(|name| {
        let text = match name {
            "english-first.txt" => include_str!("../crates/sim/src/words/languages/english-first.txt"),
            "english.txt" => include_str!("../crates/sim/src/words/languages/english.txt"),
            "english-later.txt" => include_str!("../crates/sim/src/words/languages/english-later.txt"),
            "english-paper.txt" => include_str!("../crates/sim/src/words/languages/english-paper.txt"),
            other => panic!("the tests lack {other}"),
        };
        text.into()
    });
}

#[wasm_bindgen_test]
fn the_browser_provides_a_document() {
    let window = web_sys::window().expect("the tests run in a window");
    assert!(window.document().is_some());
}

#[wasm_bindgen_test]
fn a_run_with_faults_has_the_same_digest_as_natively() {
    assert_eq!(long_run::digest(), long_run::EXPECTED);
}

#[wasm_bindgen_test]
fn a_shared_link_has_the_same_digest_as_natively() {
    assert_eq!(released_link::digest(), released_link::EXPECTED);
}

#[wasm_bindgen_test]
fn random_runs_play_as_they_do_natively() {
    assert_eq!(random_runs::digest(), random_runs::EXPECTED);
}
