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
fn no_profile_strips_a_procedural_macro() {
    let manifest = include_str!("../../Cargo.toml");
    let mut profiles: Vec<&str> = manifest
        .lines()
        .filter_map(|line| line.strip_prefix("[profile.")?.split(['.', ']']).next())
        .collect();
    profiles.dedup();
    assert!(profiles.contains(&"dev") && profiles.contains(&"release"), "{profiles:?}");
    for profile in profiles {
        let mut macros = plan_build(profile);
        macros.retain(|unit| unit["target"]["kind"][0] == "proc-macro");
        assert!(!macros.is_empty(), "{profile}");
        for unit in macros {
            let strip = unit["profile"]["strip"].to_string();
            assert!(strip.contains("None"), "{profile} strips {}: {strip}", unit["target"]["name"]);
        }
    }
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
