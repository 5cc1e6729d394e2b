//! Checks the layering rules of ARCHITECTURE.md against the source code.

use std::fs;
use std::path::{Path, PathBuf};

/// The top-level modules, and the modules that each may use.
const MODULES: &[(&str, &[&str])] = &[
    ("raft", &["raft"]),
    ("store", &["store"]),
    ("host", &["host", "raft", "store"]),
    ("sim", &["sim", "host", "raft", "store"]),
    ("check", &["check", "sim", "host", "raft", "store"]),
    ("words", &["words", "check", "sim", "host", "raft", "store"]),
    ("why", &["why", "words", "check", "sim", "host", "raft", "store"]),
    ("examples", &[]),
    ("figures", &["figures", "words", "sim", "host", "raft", "store"]),
    ("script", &["script", "words", "check", "sim", "host", "raft", "store"]),
    ("world", &["world", "sim", "host", "raft", "store"]),
    ("search", &["search", "world", "recording", "script", "words", "check", "sim", "host", "raft", "store"]),
    ("fuzz", &["fuzz", "world", "recording", "script", "words", "check", "sim", "host", "raft", "store"]),
    ("compare", &["compare", "recording", "script", "words", "check", "sim", "host", "raft", "store"]),
    ("export", &["export", "recording", "script", "words", "check", "sim", "host", "raft", "store"]),
    ("histories", &["histories", "export", "script", "check", "store"]),
    (
        "lesson",
        &["lesson", "examples", "recording", "script", "words", "check", "sim", "host", "raft", "store"],
    ),
    ("live", &["live", "recording", "script", "words", "sim", "host", "raft", "store"]),
    ("story", &["story", "why", "examples", "words", "check", "sim", "host", "raft", "store"]),
    ("recording", &["recording", "script", "figures", "words", "check", "sim", "host", "raft", "store"]),
];

/// The modules that use a browser, a socket, a file or a terminal. None of [`MODULES`] may use them.
const WITH_IO: [&str; 3] = ["ui", "cli", "service"];

/// The layers of the user interface, and which of them each may use.
const UI_LAYERS: &[(&str, &[&str])] = &[
    ("base", &["base"]),
    ("draw", &["draw", "base"]),
    ("state", &["state", "base"]),
    ("browser", &["browser", "state", "base"]),
    ("view", &["view", "browser", "state", "draw", "base"]),
    ("page", &["page", "view", "browser", "state", "draw", "base"]),
];

/// Sources of nondeterminism and platform dependencies, which are banned from [`MODULES`].
const BANNED: &[&str] = &[
    "HashMap",
    "HashSet",
    "std::time",
    "Instant::now",
    "SystemTime",
    "std::thread",
    "std::fs",
    "std::env",
    "println!",
    "web_sys",
    "js_sys",
    "wasm_bindgen",
    "yew::",
    "gloo_",
    "target_arch",
    "f32",
    "f64",
    "static mut",
    "thread_local!",
];

#[test]
fn layers_point_one_way() {
    for (module, may_use) in MODULES {
        for (file, text) in files_of(module) {
            for named in text.split("crate::").skip(1).map(first_word) {
                let known = MODULES.iter().any(|(module, _)| *module == named) || WITH_IO.contains(&named);
                let allowed = !known || may_use.contains(&named);
                assert!(allowed, "{}: {module} may not name {named}", file.display());
            }
        }
    }
}

#[test]
fn layers_of_the_user_interface_point_one_way() {
    let declared = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("src/ui.rs")).unwrap();
    let modules: Vec<&str> = declared.lines().filter_map(|line| line.strip_prefix("pub mod ")).collect();
    assert_eq!(modules.len(), UI_LAYERS.len(), "a module of `ui` belongs to no layer: {modules:?}");
    for (layer, may_use) in UI_LAYERS {
        assert!(modules.contains(&format!("{layer};").as_str()), "{layer}");
        for (file, text) in files_of(&format!("ui/{layer}")) {
            assert!(
                !text.contains("use super::super"),
                "{}: name the layer with `crate::ui::`",
                file.display()
            );
            for used in text.split("crate::ui::").skip(1).map(first_word) {
                assert!(may_use.contains(&used), "{}: {layer} may not use {used}", file.display());
            }
        }
    }
}

#[test]
fn state_types_do_not_depend_on_the_model() {
    for (file, text) in files_of("ui/state/types") {
        for banned in ["state::model", "state::msg", "state::update"] {
            assert!(!text.contains(banned), "{}: {banned}", file.display());
        }
    }
}

#[test]
fn ui_logic_does_not_depend_on_the_browser() {
    for (file, text) in files_of("ui/state").into_iter().chain(files_of("ui/base")) {
        for banned in ["yew::", "web_sys", "js_sys", "wasm_bindgen", "gloo_", "thread_local!"] {
            assert!(!text.contains(banned), "{}: {banned}", file.display());
        }
    }
}

#[test]
fn the_library_uses_no_clock_browser_or_environment() {
    for (module, _) in MODULES {
        for (file, text) in files_of(module) {
            for banned in BANNED {
                assert!(!text.contains(banned), "{}: {banned} is only allowed in ui and cli", file.display());
            }
        }
    }
}

#[test]
fn the_checker_counts_its_own_majorities() {
    for (file, text) in files_of("check") {
        assert!(!text.contains("Quorum"), "{}: the checker must not reuse the core's code", file.display());
    }
}

fn first_word(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len());
    &text[..end]
}

/// Returns the files of a module, without comments and tests.
fn files_of(module: &str) -> Vec<(PathBuf, String)> {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut paths = vec![source.join(format!("{module}.rs"))];
    collect(&source.join(module), &mut paths);
    let texts: Vec<(PathBuf, String)> = paths
        .into_iter()
        .filter_map(|path| fs::read_to_string(&path).ok().map(|text| (path, text)))
        .collect();
    let tests: Vec<String> = texts.iter().flat_map(|(_, text)| test_modules(text)).collect();
    let is_test = |path: &Path| {
        let named =
            |part: &Path| part.file_stem().is_some_and(|stem| tests.iter().any(|test| stem == test.as_str()));
        path.strip_prefix(&source).is_ok_and(|path| path.iter().any(|part| named(Path::new(part))))
    };
    texts.into_iter().filter(|(path, _)| !is_test(path)).map(|(path, text)| (path, code_of(&text))).collect()
}

/// Returns the names of the test-only modules that a file declares.
fn test_modules(text: &str) -> Vec<String> {
    let after = text.split("#[cfg(test)]\n").skip(1).filter_map(|rest| rest.lines().next());
    let named = after.filter_map(|line| line.split("mod ").nth(1)?.strip_suffix(';'));
    named.map(str::to_owned).collect()
}

fn collect(folder: &Path, paths: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() {
            collect(&path, paths);
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            paths.push(path);
        }
    }
}

fn code_of(text: &str) -> String {
    let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
    code.lines().filter(|line| !line.trim_start().starts_with("//")).map(|line| format!("{line}\n")).collect()
}
