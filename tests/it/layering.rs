//! Checks the layering rules of ARCHITECTURE.md against the source code. The compiler enforces those between crates.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use regex::Regex;

use crate::listing::list_folder;
use crate::sources::{find_test_files, source_folder_of, source_folders};

/// The crates that must behave the same everywhere.
const DETERMINISTIC_CRATES: [&str; 8] =
    ["raft", "store", "sim", "analysis", "judge", "narration", "course", "node"];

/// The top-level modules of [`DETERMINISTIC_CRATES`], and the other modules of the same crate that each may use.
const MODULES: &[(&str, &[&str])] = &[
    ("raft", &[]),
    ("replica", &["raft"]),
    ("store", &[]),
    ("host", &[]),
    ("sim", &["host"]),
    ("check", &["sim", "host"]),
    ("facts", &["sim", "host"]),
    ("words", &["facts", "check", "sim", "host"]),
    ("examples", &["words"]),
    ("figures", &["words", "facts", "check", "sim", "host"]),
    ("script", &["words", "check", "sim", "host"]),
    ("recording", &["script", "figures", "words", "check", "sim", "host"]),
    ("world", &["sim", "host"]),
    ("slices", &[]),
    ("search", &[]),
    ("fuzz", &[]),
    ("compare", &[]),
    ("export", &[]),
    ("log_file", &[]),
    ("foreign", &[]),
    ("puzzle", &[]),
    ("decide", &[]),
    ("written_rule", &["decide"]),
    ("histories", &[]),
    ("why", &[]),
    ("story", &["why"]),
    ("diagram", &["story"]),
    ("chart", &["diagram", "story"]),
    ("lesson", &[]),
    ("live", &[]),
];

/// The files at the top of those crates that belong to no layer. `binding` is the library's interface to JavaScript.
const WITHOUT_LAYER: [&str; 2] = ["lib", "binding"];

/// The layers of the user interface, and which of them each may use. `state` is `crates/page`, and `base` its first folder.
const UI_LAYERS: &[(&str, &[&str])] = &[
    ("draw", &["draw", "base"]),
    ("browser", &["browser", "state", "base"]),
    ("view", &["view", "browser", "state", "draw", "base"]),
    ("page", &["page", "view", "browser", "state", "draw", "base"]),
];

/// The folders of `crates/page` in their order. A folder may use only those in its own row and in earlier rows.
const STATE_FOLDERS: [&[&str]; 5] =
    [&["stored"], &["base"], &["timeline"], &["features", "model"], &["shell"]];

/// The maximum number of files that may all reach each other through their imports.
const MAX_CYCLE_FILES: usize = 20;

/// Sources of nondeterminism and platform dependencies, which are banned from [`MODULES`].
const BANNED: &[&str] = &[
    "HashMap",
    "HashSet",
    "std::time",
    "Instant::now",
    "SystemTime",
    "std::thread",
    "std::fs",
    "std::net",
    "std::process",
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
fn layers_within_a_crate_point_one_way() {
    for (module, may_use) in MODULES {
        let source = source_folder_of(module);
        for (file, text) in files_of(module) {
            for named in modules_named(&file, &text) {
                let is_in_same_crate = source.join(format!("{named}.rs")).is_file();
                let is_allowed = !is_in_same_crate || named == *module || may_use.contains(&named.as_str());
                assert!(is_allowed, "{}: {module} may not name {named}", file.display());
            }
        }
    }
}

/// A mistake of our own Raft would otherwise count as correct in other people's.
#[test]
fn the_judge_of_other_rafts_uses_none_of_our_modules() {
    let own = ["foreign", "log_file"];
    for (file, text) in own.into_iter().flat_map(files_of) {
        assert!(
            modules_named(&file, &text).iter().all(|named| own.contains(&named.as_str())),
            "{}",
            file.display()
        );
    }
}

/// A mistake in `facts` would otherwise be in both the sentence and its check.
#[test]
fn the_audits_work_out_what_is_true_without_the_module_facts() {
    // These only fetch or name what is being checked.
    let allowed = ["crate::facts::label;", "crate::facts::change_in;"];
    for (file, text) in files_of("story/audit").into_iter().chain(files_of("diagram/audit")) {
        let rest = allowed.iter().fold(text, |text, import| text.replace(import, ""));
        assert!(!rest.contains("crate::facts"), "{}", file.display());
    }
}

#[test]
fn every_module_has_a_layer() {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("crates");
    let entries = DETERMINISTIC_CRATES.iter().flat_map(|name| list_folder(crates.join(name).join("src")));
    let found: BTreeSet<String> =
        entries.map(|path| path.file_stem().unwrap().to_string_lossy().into_owned()).collect();
    let listed = MODULES.iter().map(|(module, _)| *module).chain(WITHOUT_LAYER);
    assert_eq!(found, listed.map(String::from).collect());
}

#[test]
fn modules_are_found_in_every_spelling() {
    let code = "use crate::{a, b::C};\nuse super::super::d;\nuse raftarium_sim::{e};\nfn f() { raftarium_raft::g::h() }";
    assert_eq!(Vec::from_iter(modules_named(Path::new("src/m/n.rs"), code)), ["a", "b", "d", "e", "g"]);
}

/// Then the linker leaves the library out of the page.
#[test]
fn the_page_and_the_npm_package_share_only_the_core() {
    let named: BTreeSet<String> =
        files_of_the_page().flat_map(|(file, text)| modules_named(&file, &text)).collect();
    assert!(named.contains("raft") && !named.contains("replica"), "{named:?}");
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
fn folders_of_the_state_use_only_earlier_ones() {
    let mut faults = Vec::new();
    for (file, text) in files_of_the_state() {
        let module = module_of(&file);
        if module == "lib" {
            continue;
        }
        let own = folder_position(&module).unwrap_or_else(|| panic!("{module} is in no listed folder"));
        for used in paths_in(&module, &text) {
            if folder_position(&used).is_some_and(|position| position > own) {
                faults.push(format!("{module} may not use {used}"));
            }
        }
    }
    assert!(faults.is_empty(), "return what changed, and let a later folder act:\n{}", faults.join("\n"));
}

#[test]
fn import_cycles_are_small() {
    for source in source_folders() {
        let imports = imports_in(&source);
        let reach: BTreeMap<&str, BTreeSet<&str>> =
            imports.keys().map(|module| (module.as_str(), reachable(&imports, module))).collect();
        for (module, reached) in &reach {
            let cycle: Vec<_> = reached.iter().filter(|other| reach[*other].contains(module)).collect();
            assert!(cycle.len() <= MAX_CYCLE_FILES, "{} files import each other: {cycle:#?}", cycle.len());
        }
    }
}

#[test]
fn only_tests_are_left_out_of_the_imports() {
    let imports = imports_in(&source_folder_of("facts"));
    assert!(imports.contains_key("facts::faults") && !imports.contains_key("check::faults"));
    assert_eq!(code_of("a\n#[cfg(test)]\nmod tests {\n    b\n}\nc\n"), "a\nc\n");
}

#[test]
fn imports_are_found_in_every_spelling() {
    let code = "use crate::a::{self, b::{C, d as e}};\npub use super::f;\nfn g() { e::h(); crate::i::J::new(); k::l() }";
    let paths = paths_in("m::n", code);
    for path in ["a", "a::b::C", "a::b::d", "m::f", "a::b::d::h", "i::J::new", "m::n::k::l"] {
        assert!(paths.iter().any(|found| found == path), "{path} is not among {paths:?}");
    }
}

/// The fields are visible in the whole crate, because their type and the code that changes them are in different folders.
#[test]
fn only_the_visits_own_modules_use_its_fields() {
    let field = Regex::new(r"\bvisit\s*\.(here|left|latest_id|undone|bar)\b").unwrap();
    for (file, text) in files_of_the_page() {
        let is_owner = module_of(&file).contains("::visit");
        assert!(is_owner || !field.is_match(&text), "{}: use a method of `Visit`", file.display());
    }
}

/// The fields are public, so the compiler can't protect them.
#[test]
fn only_playback_starts_and_stops_time() {
    for (file, text) in files_of_the_page().filter(|(file, _)| !file.ends_with("timeline/playback.rs")) {
        let assigned =
            ["playback.playing", "playback.stop"].into_iter().find(|field| is_changed(&text, field));
        assert_eq!(assigned, None, "{}: use a method of `Playback`", file.display());
    }
}

#[test]
fn changes_of_a_field_are_found_in_every_spelling() {
    for code in [
        "a.b = 1;",
        "a.b |= c;",
        "a.b &= c;",
        "(x, a.b) = (1, 2);",
        "(a.b, x) =\n(1, 2);",
        "take(&mut m.a.b)",
    ] {
        assert!(is_changed(code, "a.b"), "{code}");
    }
    for code in ["a.b == 1", "x = a.b;", "f(a.b, x) == 1", "a.bc = 1;", "if a.b { x = 1; }", "_ if a.b => x"]
    {
        assert!(!is_changed(code, "a.b"), "{code}");
    }
}

#[test]
fn the_library_uses_no_clock_browser_or_environment() {
    for (module, _) in MODULES {
        // Only tests read the counter in `work.rs`.
        for (file, text) in files_of(module).into_iter().filter(|(file, _)| !file.ends_with("store/work.rs"))
        {
            // A reader of JSON must accept a fraction, which it cuts off at once.
            let text = text.replace("visit_f64<E>(self, number: f64)", "");
            for banned in BANNED {
                assert!(!text.contains(banned), "{}: {banned} would make runs differ", file.display());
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

/// Returns the files of the user interface.
fn files_of_the_page() -> impl Iterator<Item = (PathBuf, String)> {
    UI_LAYERS.iter().flat_map(|(layer, _)| files_of(&format!("ui/{layer}"))).chain(files_of_the_state())
}

/// Returns the files of `crates/page`.
fn files_of_the_state() -> Vec<(PathBuf, String)> {
    let mut paths = Vec::new();
    collect(&Path::new(env!("CARGO_MANIFEST_DIR")).join("crates/page/src"), &mut paths);
    read_code(paths)
}

/// Returns whether code assigns a field or borrows it mutably. `field` is the end of the field's path.
fn is_changed(code: &str, field: &str) -> bool {
    if !code.contains(field) {
        return false;
    }
    let path = field.replace('.', r"\.");
    let assignment =
        format!(r"{path} [|&^+-]?= |(?m)^\s*\([\w., ]*{path}\b[\w., ]*\) =\s|&mut [\w.]*{path}\b");
    Regex::new(&assignment).unwrap().is_match(code)
}

/// Returns the position in [`STATE_FOLDERS`] of a path's folder; `None` for a path outside them.
fn folder_position(path: &str) -> Option<usize> {
    STATE_FOLDERS.iter().position(|names| names.contains(&first_word(path)))
}

/// Returns the path of a file's module in its crate, such as `ui::view`.
fn module_of(file: &Path) -> String {
    let source = file.ancestors().find(|folder| folder.ends_with("src")).unwrap();
    let path = file.strip_prefix(source).unwrap().with_extension("");
    path.iter().map(|part| part.to_str().unwrap()).collect::<Vec<_>>().join("::")
}

/// Returns the top-level modules that a file's code names, in any of our crates.
fn modules_named(file: &Path, code: &str) -> BTreeSet<String> {
    paths_in(&module_of(file), code).iter().map(|path| first_word(path).into()).collect()
}

/// For each module that has a file, the others that it names.
type Imports = BTreeMap<String, BTreeSet<String>>;

/// Returns the imports among the files in a crate's folder `src`.
fn imports_in(source: &Path) -> Imports {
    let mut paths = Vec::new();
    collect(source, &mut paths);
    let files: BTreeMap<String, String> =
        read_code(paths).into_iter().map(|(file, code)| (module_of(&file), code)).collect();
    let file_of = |path: &String| {
        let mut outwards = std::iter::successors(Some(path.as_str()), |path| parent(path));
        outwards.find(|module| files.contains_key(*module)).map(String::from)
    };
    let used = |module: &str, code: &str| paths_in(module, code).iter().filter_map(file_of).collect();
    files.iter().map(|(module, code)| (module.clone(), used(module, code))).collect()
}

/// Returns `from` and all modules that it imports, directly or through others.
fn reachable<'a>(imports: &'a Imports, from: &'a str) -> BTreeSet<&'a str> {
    let (mut seen, mut waiting) = (BTreeSet::new(), vec![from]);
    while let Some(module) = waiting.pop() {
        if seen.insert(module) {
            waiting.extend(imports[module].iter().map(String::as_str));
        }
    }
    seen
}

/// Returns the paths that a module's code names, each from the root of the crate. A path of a dependency looks like
/// an item of the module itself.
fn paths_in(module: &str, code: &str) -> Vec<String> {
    let (mut imported, mut other_code) = (Vec::new(), String::new());
    let is_visibility = |text: &str| matches!(text, "" | "pub" | "pub(crate)" | "pub(super)");
    let mut lines = code.lines();
    while let Some(line) = lines.next() {
        match line.split_once("use ").filter(|(before, _)| is_visibility(before.trim())) {
            Some((_, start)) => {
                let mut tree = start.to_owned();
                while !tree.contains(';') {
                    tree += lines.next().expect("an import ends with a semicolon");
                }
                imported.extend(flatten_import(&tree));
            }
            None => other_code.extend([line, "\n"]),
        }
    }
    let mut names: BTreeMap<String, String> = BTreeMap::new();
    let mut paths = Vec::new();
    for import in &imported {
        let path = resolve(module, &names, import.split(" as ").next().unwrap());
        names.insert(import.rsplit([':', ' ']).next().unwrap().into(), path.clone());
        paths.push(path);
    }
    let words = other_code.split(|c: char| !c.is_alphanumeric() && c != '_' && c != ':');
    paths.extend(words.filter(|word| word.contains("::")).map(|path| resolve(module, &names, path)));
    paths
}

/// Turns `a::{self, b::C};` into `a` and `a::b::C`.
fn flatten_import(tree: &str) -> Vec<String> {
    let (mut prefixes, mut paths) = (Vec::new(), Vec::new());
    for piece in tree.split_inclusive(['{', '}', ',', ';']) {
        let name = piece.trim_end_matches(['{', '}', ',', ';']).trim();
        if piece.ends_with('{') {
            prefixes.push(name);
        } else if !name.is_empty() {
            paths.push((prefixes.concat() + name).replace("::self ", " ").trim_end_matches("::self").into());
        }
        if piece.ends_with('}') {
            prefixes.pop();
        }
    }
    paths
}

/// Returns a path from the root of the crate. `names` has the paths of the names that `module` imports.
fn resolve(module: &str, names: &BTreeMap<String, String>, path: &str) -> String {
    match path.split_once("::") {
        Some(("crate", rest)) => rest.into(),
        Some((first, rest)) if first.starts_with("raftarium_") => rest.into(),
        Some(("self", rest)) => format!("{module}::{rest}"),
        Some(("super", rest)) => resolve(parent(module).unwrap_or_default(), &BTreeMap::new(), rest),
        Some((first, rest)) if names.contains_key(first) => format!("{}::{rest}", names[first]),
        _ if module.is_empty() => path.into(),
        _ => format!("{module}::{path}"),
    }
}

fn parent(path: &str) -> Option<&str> {
    path.rsplit_once("::").map(|(parent, _)| parent)
}

fn first_word(text: &str) -> &str {
    let end = text.find(|c: char| !c.is_alphanumeric() && c != '_').unwrap_or(text.len());
    &text[..end]
}

/// Returns the files of a module, without comments and tests.
fn files_of(module: &str) -> Vec<(PathBuf, String)> {
    let source = source_folder_of(module);
    let mut paths = vec![source.join(format!("{module}.rs"))];
    collect(&source.join(module), &mut paths);
    read_code(paths)
}

/// Returns these files without comments and tests.
fn read_code(paths: Vec<PathBuf>) -> Vec<(PathBuf, String)> {
    let texts: Vec<(PathBuf, String)> = paths
        .into_iter()
        .filter_map(|path| fs::read_to_string(&path).ok().map(|text| (path, text)))
        .collect();
    let tests = find_test_files(&texts);
    texts
        .into_iter()
        .filter(|(path, _)| !tests.contains(path))
        .map(|(path, text)| (path, code_of(&text)))
        .collect()
}

fn collect(path: &Path, paths: &mut Vec<PathBuf>) {
    if path.is_dir() {
        list_folder(path).for_each(|inner| collect(&inner, paths));
    } else if path.extension().is_some_and(|ending| ending == "rs") {
        paths.push(path.to_owned());
    }
}

fn code_of(text: &str) -> String {
    let (before, tests) = text.split_once("#[cfg(test)]\nmod tests {").unwrap_or((text, ""));
    let code = [before, tests.split_once("\n}\n").map_or("", |(_, after)| after)].concat();
    code.lines().filter(|line| !line.trim_start().starts_with("//")).map(|line| format!("{line}\n")).collect()
}
