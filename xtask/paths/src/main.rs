//! `paths OUT SRC...` reads the folder `src` of each release, and writes a Rust file that imports every public path of `ui`.
//!
//! That covers modules, items, re-exports and the variants of enums. Methods and fields can't be imported. The sources
//! are parsed and not compiled, because compiling each release would take minutes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::{env, fs};

use syn::{Attribute, Item, UseTree, Visibility};

/// A name that a module or an enum declares or imports.
struct Member {
    /// `*` for a glob import.
    name: String,
    is_promised: bool,
    /// The path of an import, as it is written; empty for a declaration.
    source: Vec<String>,
}

/// The members of each module and enum, by its path, such as `crate::ui::state`.
struct Scopes<'a> {
    members: BTreeMap<String, Vec<Member>>,
    /// Returns the text of a file, such as `ui/state.rs`.
    read_file: &'a dyn Fn(&str) -> Result<String, String>,
}

fn main() -> Result<(), String> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [out, releases @ ..] = &arguments[..] else { return Err("expected: paths OUT SRC...".into()) };
    let mut paths = BTreeSet::new();
    for sources in releases {
        paths.extend(list_ui_paths(&|file| {
            fs::read_to_string(Path::new(sources).join(file))
                .map_err(|error| format!("{sources}/{file}: {error}"))
        })?);
    }
    println!("xtask: {} public paths in `ui`", paths.len());
    let mut program = String::from("#![allow(deprecated, unused_imports)]\n");
    for path in paths {
        program += &format!("use raftarium::{path} as _;\n");
    }
    fs::write(out, program).map_err(|error| format!("{out}: {error}"))
}

fn list_ui_paths(read_file: &dyn Fn(&str) -> Result<String, String>) -> Result<Vec<String>, String> {
    let mut scopes = Scopes { members: BTreeMap::new(), read_file };
    scopes.read_module("crate::ui")?;
    let mut paths = Vec::new();
    scopes.list_paths("crate::ui", "ui", &mut paths)?;
    Ok(paths)
}

impl Scopes<'_> {
    fn read_module(&mut self, scope: &str) -> Result<(), String> {
        let file = scope.trim_start_matches("crate::").replace("::", "/") + ".rs";
        // The parser drops comments, so the mark of an internal item becomes an attribute.
        let text = (self.read_file)(&file)?.replace("#[doc(hidden)] // internal", "#[internal] //");
        let module = syn::parse_file(&text).map_err(|error| format!("{file}: {error}"))?;
        self.read_items(scope, &module.items)
    }

    fn read_items(&mut self, scope: &str, items: &[Item]) -> Result<(), String> {
        let mut members = Vec::new();
        for item in items {
            let (attributes, visibility, name) = match item {
                Item::Const(it) => (&it.attrs, &it.vis, &it.ident),
                Item::Fn(it) => (&it.attrs, &it.vis, &it.sig.ident),
                Item::Static(it) => (&it.attrs, &it.vis, &it.ident),
                Item::Struct(it) => (&it.attrs, &it.vis, &it.ident),
                Item::Trait(it) => (&it.attrs, &it.vis, &it.ident),
                Item::Type(it) => (&it.attrs, &it.vis, &it.ident),
                Item::Enum(it) => {
                    let variants =
                        it.variants.iter().map(|variant| declare(&variant.attrs, &it.vis, &variant.ident));
                    self.members.insert(format!("{scope}::{}", it.ident), variants.collect());
                    (&it.attrs, &it.vis, &it.ident)
                }
                Item::Mod(it) if !it.attrs.iter().any(is_exempt) => {
                    let inner = format!("{scope}::{}", it.ident);
                    match &it.content {
                        Some((_, items)) => self.read_items(&inner, items)?,
                        None => self.read_module(&inner)?,
                    }
                    (&it.attrs, &it.vis, &it.ident)
                }
                Item::Use(it) => {
                    read_import(&it.tree, Vec::new(), is_promised(&it.attrs, &it.vis), &mut members);
                    continue;
                }
                _ => continue,
            };
            members.push(declare(attributes, visibility, name));
        }
        self.members.insert(scope.into(), members);
        Ok(())
    }

    /// Adds the promised paths in a scope that programs reach as `prefix`.
    fn list_paths(&self, scope: &str, prefix: &str, paths: &mut Vec<String>) -> Result<(), String> {
        for member in self.members.get(scope).into_iter().flatten().filter(|it| it.is_promised) {
            let target = match member.source[..] {
                [] => format!("{scope}::{}", member.name),
                _ => self.resolve(scope, &member.source),
            };
            if member.name == "*" {
                if !self.members.contains_key(&target) {
                    return Err(format!("{scope} re-exports all of {target}, which isn't declared in `ui`"));
                }
                self.list_paths(&target, prefix, paths)?;
            } else if !self.is_withheld(&target) {
                let path = format!("{prefix}::{}", member.name);
                paths.push(path.clone());
                if self.may_open(&target) {
                    self.list_paths(&target, &path, paths)?;
                }
            }
        }
        Ok(())
    }

    /// Returns whether each member at a path is promised. There may be two, such as a function and a module.
    fn promises(&self, path: &str) -> Vec<bool> {
        let (scope, name) = path.rsplit_once("::").unwrap_or_default();
        let members = self.members.get(scope).into_iter().flatten();
        members.filter(|it| it.name == name).map(|it| it.is_promised).collect()
    }

    /// Returns whether a path leads to an internal item, which stays internal where it is re-exported.
    fn is_withheld(&self, path: &str) -> bool {
        self.promises(path) == [false]
    }

    /// Returns false for a private module that shares its name with a public function.
    fn may_open(&self, path: &str) -> bool {
        !self.promises(path).contains(&false)
    }

    /// Returns where the item is declared that a path in `scope` names.
    fn resolve(&self, scope: &str, path: &[String]) -> String {
        let mut found = scope.to_owned();
        for segment in path {
            let inner = format!("{found}::{segment}");
            let mut members = self.members.get(&found).into_iter().flatten();
            let import = members.find(|it| it.name == *segment && !it.source.is_empty());
            found = match (segment.as_str(), import) {
                ("crate", _) => segment.clone(),
                ("self", _) => found,
                ("super", _) => found.rsplit_once("::").unwrap_or_default().0.into(),
                (_, Some(import)) if !self.members.contains_key(&inner) => {
                    self.resolve(&found, &import.source)
                }
                _ => inner,
            };
        }
        found
    }
}

fn declare(attributes: &[Attribute], visibility: &Visibility, name: &syn::Ident) -> Member {
    Member { name: name.to_string(), is_promised: is_promised(attributes, visibility), source: Vec::new() }
}

/// Adds a member for each name in a `use`. `source` is the part of the path before `tree`.
fn read_import(tree: &UseTree, mut source: Vec<String>, is_promised: bool, members: &mut Vec<Member>) {
    let name = match tree {
        UseTree::Path(it) => {
            source.push(it.ident.to_string());
            return read_import(&it.tree, source, is_promised, members);
        }
        UseTree::Group(group) => {
            for tree in &group.items {
                read_import(tree, source.clone(), is_promised, members);
            }
            return;
        }
        UseTree::Name(it) if it.ident == "self" => source.last().cloned().unwrap_or_default(),
        UseTree::Name(it) => {
            source.push(it.ident.to_string());
            it.ident.to_string()
        }
        UseTree::Rename(it) => {
            source.push(it.ident.to_string());
            it.rename.to_string()
        }
        UseTree::Glob(_) => "*".into(),
    };
    members.push(Member { name, is_promised, source });
}

fn is_promised(attributes: &[Attribute], visibility: &Visibility) -> bool {
    matches!(visibility, Visibility::Public(_)) && !attributes.iter().any(is_exempt)
}

/// Returns whether an attribute marks an item as internal, or as existing only in tests.
fn is_exempt(attribute: &Attribute) -> bool {
    let is_for_tests =
        attribute.path().is_ident("cfg") && attribute.parse_args::<syn::Ident>().is_ok_and(|it| it == "test");
    is_for_tests || attribute.path().is_ident("internal")
}

#[cfg(test)]
mod tests {
    use super::*;

    const UI: &str = "
        pub mod state;
        #[cfg(test)]
        pub mod tests;
        mod old {
            pub use crate::ui::state::{Choice, Msg as Call};
            pub mod app { pub use super::super::state::update; }
        }
        #[doc(hidden)]
        pub use old::*;";

    const STATE: &str = "
        mod update { pub fn update() {} pub fn helper() {} }
        pub use update::update;
        pub(crate) struct Private;
        #[doc(hidden)] // internal
        pub struct Choice;
        pub enum Msg {
            Play,
            #[doc(hidden)] // internal
            Choose(Choice),
        }";

    #[test]
    fn public_paths_are_listed_through_re_exports_but_internal_ones_are_not() {
        let files = BTreeMap::from([("ui.rs", UI), ("ui/state.rs", STATE)]);
        let expected = [
            "ui::state",
            "ui::state::update",
            "ui::state::Msg",
            "ui::state::Msg::Play",
            "ui::Call",
            "ui::Call::Play",
            "ui::app",
            "ui::app::update",
        ];
        assert_eq!(list_ui_paths(&|file| Ok(files[file].into())).unwrap(), expected);
    }
}
