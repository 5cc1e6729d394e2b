//! Tests that no profile strips a procedural macro. `Cargo.toml` says why.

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
