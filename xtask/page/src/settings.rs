//! Build settings, from Trunk's configuration and the command line.

use std::fs;
use std::path::{Path, PathBuf};

use toml::{Table, Value};

use crate::Outcome;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Profile {
    /// Compiles quickly.
    Dev,
    /// Optimizes for size.
    Release,
}

pub struct Settings {
    pub root: PathBuf,
    pub profile: Profile,
    /// The path of wasm-opt, or `None` to skip it.
    pub wasm_opt: Option<PathBuf>,
    /// Whether the page reloads itself after a rebuild.
    pub auto_reload: bool,
    /// The HTML template that loads the script.
    pub script: String,
    /// The HTML template for preload links.
    pub preload: String,
    /// Files and folders whose changes trigger a rebuild.
    pub watched_paths: Vec<PathBuf>,
}

impl Settings {
    /// Reads `Trunk.release.toml` if `release_settings` is set, and otherwise `Trunk.toml`.
    pub fn read(
        root: &Path,
        profile: Profile,
        release_settings: bool,
        optimize: Option<PathBuf>,
    ) -> Outcome<Settings> {
        let name = if release_settings { "Trunk.release.toml" } else { "Trunk.toml" };
        let text = fs::read_to_string(root.join(name)).map_err(|error| format!("{name}: {error}"))?;
        let table: Table = text.parse().map_err(|error| format!("{name}: {error}"))?;
        let missing = |key: &str| format!("{name}: no `{key}`");
        let build = table.get("build").and_then(Value::as_table).ok_or_else(|| missing("build"))?;
        let pattern = |key: &str| {
            let text = build.get(key).and_then(Value::as_str).ok_or_else(|| missing(key))?;
            Ok::<_, String>(with_parameters(text, build))
        };
        let watched = table.get("watch").and_then(|watch| watch.get("watch")).and_then(Value::as_array);
        let watched = watched.ok_or_else(|| missing("watch"))?;
        Ok(Settings {
            root: root.to_owned(),
            profile,
            wasm_opt: optimize,
            auto_reload: false,
            script: pattern("pattern_script")?,
            preload: pattern("pattern_preload")?,
            watched_paths: watched.iter().filter_map(Value::as_str).map(|path| root.join(path)).collect(),
        })
    }
}

/// Fills in the parameters that the settings name, such as the policy.
fn with_parameters(pattern: &str, build: &Table) -> String {
    let parameters = build.get("pattern_params").and_then(Value::as_table);
    let parameters = parameters.into_iter().flatten();
    parameters.fold(pattern.to_owned(), |text, (name, value)| {
        text.replace(&format!("{{{name}}}"), value.as_str().unwrap_or_default())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_release_has_a_security_policy() {
        let script = |release_settings| {
            Settings::read(crate::root(), Profile::Dev, release_settings, None).unwrap().script
        };
        assert!(script(true).contains("default-src 'none'"), "{}", script(true));
        assert!(!script(false).contains("Content-Security-Policy"), "{}", script(false));
    }

    #[test]
    fn all_watched_paths_exist() {
        let settings = Settings::read(crate::root(), Profile::Dev, false, None).unwrap();
        assert!(settings.watched_paths.len() > 3);
        assert_eq!(settings.watched_paths.iter().find(|path| !path.exists()), None);
    }
}
