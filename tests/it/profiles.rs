//! Tests what our build profiles must ensure. `Cargo.toml` gives the reasons.

use std::process::Command;

use serde_json::Value;

/// Returns cargo's plan for a build in this profile: one unit for each run of the compiler.
fn plan_build(profile: &str) -> Vec<Value> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--frozen", "--features", "app", "--profile", profile]);
    // The plan is an unstable feature.
    cargo.args(["--unit-graph", "-Zunstable-options"]).env("RUSTC_BOOTSTRAP", "1");
    let output = cargo.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let plan: Value = serde_json::from_slice(&output.stdout).unwrap();
    plan["units"].as_array().unwrap().clone()
}

#[test]
fn only_the_development_page_leaves_the_english_phrases_out() {
    for profile in ["page", "web", "test", "release"] {
        let plan = plan_build(profile);
        let sim = plan.iter().find(|unit| unit["target"]["name"] == "raftarium_sim").unwrap();
        assert_eq!(sim["features"], serde_json::json!(["page"]));
        assert_eq!(sim["profile"]["debug_assertions"], profile == "page", "{profile}");
    }
}
