//! Writes what `lesson build` has rendered into a folder that may hold an earlier build, and other files too.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Component, Path, PathBuf};

use raftarium_renderer::render::MANIFEST_FILE;

use super::SITE_LESSONS;
use crate::cli::destination::{Guard, resolve, write_all};
use crate::cli::file;
use crate::lesson::code::checksum;
use crate::lesson::data::OWN_COURSE_START;
use crate::script::error::escaped;

/// The size above which a file is not taken for one of ours.
const MAX_FILE_BYTES: usize = 256 << 20;

/// A part of each plain page, and of `404.html`.
const PAGE_MARK: &str = " · Raftarium</title>";
/// A part of the app's `index.html`.
const APP_MARK: &str = "<meta property=\"og:title\" content=\"Raftarium\">";

/// The folder that a build goes into.
pub struct OutFolder<'a> {
    pub path: &'a Path,
    pub is_site: bool,
    pub is_forced: bool,
}

impl OutFolder<'_> {
    /// Checks that the build neither lands among the texts in `source`, nor publishes those texts with a site.
    pub fn check_apart_from(&self, source: &Path) -> Result<(), String> {
        let (Ok(out), Ok(texts)) = (resolve(self.path), source.canonicalize()) else { return Ok(()) };
        let name = escaped(&self.path.display().to_string());
        let source = escaped(&source.display().to_string());
        if out.starts_with(&texts) {
            Err(format!(
                "{source} has the texts, which must stay apart from a build: choose a folder outside it"
            ))
        } else if self.is_site && texts.starts_with(&out) {
            Err(format!(
                "{name} has the texts, which would be published with the site: choose another folder"
            ))
        } else {
            Ok(())
        }
    }

    /// Writes the files in place of an earlier build. `texts` are the paths within `source` from which they were made.
    pub fn write<'a>(
        &self,
        files: Vec<(String, Vec<u8>)>,
        source: &Path,
        texts: impl Iterator<Item = &'a String>,
    ) -> Result<(), String> {
        let rendered = self.path.join(if self.is_site { SITE_LESSONS } else { "" });
        if resolve(&rendered).ok() == source.canonicalize().ok() {
            let name = escaped(&rendered.display().to_string());
            return Err(format!(
                "{name} has the texts, which the build would replace: choose another folder"
            ));
        }
        let is_in_site = resolve(self.path).is_ok_and(|path| path.ancestors().any(has_site));
        if is_in_site && !self.is_site {
            let name = escaped(&self.path.display().to_string());
            return Err(format!(
                "{name} is part of a site, which would publish these pages: choose another folder, or add --site"
            ));
        }
        let mut guard = Guard::new(texts.map(|path| source.join(path)), self.is_forced);
        let earlier = EarlierBuilds::read(self);
        let stale = earlier.list_stale_files(self.path, &files);
        let mut allowed = Vec::new();
        for (name, content) in files {
            let check = |path: &Path| {
                let old = file::read_bytes(path, MAX_FILE_BYTES)?;
                if old == content { Ok(()) } else { earlier.check(&name, &old) }
            };
            allowed.push((guard.allow(&self.path.join(&name), check)?, content));
        }
        // A stale file may be an input by now, or have the name of a new file in other capitals.
        let stale: Vec<PathBuf> =
            stale.into_iter().filter(|path| guard.allow(path, |_| Ok(())).is_ok()).collect();
        write_all(&allowed)?;
        for path in stale {
            let name = escaped(&path.display().to_string());
            fs::remove_file(path)
                .map_err(|error| format!("{name} of an earlier build cannot be removed: {error}"))?;
        }
        Ok(())
    }
}

/// Returns whether `lesson build --site` has written a site into this folder.
fn has_site(folder: &Path) -> bool {
    let index = folder.join(SITE_LESSONS).join("index.json");
    index.is_file()
        && file::read_bytes(&index, MAX_FILE_BYTES)
            .is_ok_and(|it| it.starts_with(OWN_COURSE_START.as_bytes()))
}

/// What the manifests say about the builds in a folder. It may have plain pages, a site, or from an earlier release
/// both. A manifest lists neither the manual nor the app.
struct EarlierBuilds {
    /// The checksum of each file that is known to be built, by its path in the folder. Empty if nothing was built there.
    checksums: BTreeMap<String, u32>,
    /// Whether the folder has a site, and the new build is one too.
    is_site_replaced: bool,
    is_building_site: bool,
}

impl EarlierBuilds {
    fn read(out: &OutFolder) -> EarlierBuilds {
        let read = |name: &str| {
            let path = out.path.join(name);
            path.is_file().then(|| file::read_bytes(&path, MAX_FILE_BYTES).ok()).flatten().unwrap_or_default()
        };
        let mut checksums = BTreeMap::new();
        for folder in ["", SITE_LESSONS] {
            let name = format!("{folder}{MANIFEST_FILE}");
            let manifest = read(&name);
            if let Some(listed) = parse_manifest(&manifest) {
                checksums.extend(listed.into_iter().map(|(name, sum)| (format!("{folder}{name}"), sum)));
                checksums.insert(name, checksum(&[&manifest]));
            }
        }
        // A site marks its index after the manifest is made.
        let index_name = format!("{SITE_LESSONS}index.json");
        let index = read(&index_name);
        let has_site = checksums.contains_key(&index_name) && index.starts_with(OWN_COURSE_START.as_bytes());
        if has_site {
            checksums.insert(index_name, checksum(&[&index]));
            let app = read("index.html");
            checksums.extend(contains(&app, APP_MARK).then(|| ("index.html".into(), checksum(&[&app]))));
        }
        EarlierBuilds { checksums, is_site_replaced: has_site && out.is_site, is_building_site: out.is_site }
    }

    /// Checks that a build wrote a file, and as far as a manifest shows, that nobody has edited the file since.
    fn check(&self, name: &str, content: &[u8]) -> Result<(), String> {
        let is_built = match self.checksums.get(name) {
            Some(sum) if *sum == checksum(&[content]) => true,
            Some(_) => return Err("has been changed since it was built".into()),
            None if name.ends_with(".html") => !self.checksums.is_empty() && contains(content, PAGE_MARK),
            // The app's scripts, fonts and pictures.
            None => self.is_site_replaced && !name.starts_with(SITE_LESSONS),
        };
        if is_built { Ok(()) } else { Err("exists and is not from an earlier build".into()) }
    }

    /// Returns the unchanged files that the new build doesn't have, such as those of a deleted lesson. A site also
    /// replaces plain pages, which would otherwise be published with it.
    fn list_stale_files(&self, folder: &Path, new: &[(String, Vec<u8>)]) -> Vec<PathBuf> {
        let new: BTreeSet<&String> = new.iter().map(|(name, _)| name).collect();
        let is_replaced = |name: &&String| self.is_building_site || !name.starts_with(SITE_LESSONS);
        let mut stale = Vec::new();
        for name in self.checksums.keys().filter(is_replaced).filter(|name| !new.contains(name)) {
            let path = folder.join(name);
            if path.is_file()
                && file::read_bytes(&path, MAX_FILE_BYTES).is_ok_and(|old| self.check(name, &old).is_ok())
            {
                stale.push(path);
            }
        }
        stale
    }
}

/// Returns the checksum of each listed file, or `None` if the bytes are no manifest.
fn parse_manifest(bytes: &[u8]) -> Option<BTreeMap<&str, u32>> {
    let mut listed = BTreeMap::new();
    for line in str::from_utf8(bytes).ok()?.lines() {
        let (name, sum) = line.rsplit_once(' ')?;
        let stays_inside = Path::new(name).components().all(|part| matches!(part, Component::Normal(_)));
        listed.insert(name, u32::from_str_radix(sum, 16).ok().filter(|_| stays_inside)?);
    }
    listed.contains_key("index.json").then_some(listed)
}

fn contains(content: &[u8], mark: &str) -> bool {
    str::from_utf8(content).is_ok_and(|html| html.contains(mark))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Writes a small build, in whose files `release` appears.
    fn build(path: &Path, is_site: bool, release: &str) -> Result<(), String> {
        let folder = if is_site { SITE_LESSONS } else { "" };
        let page = format!("{release}{PAGE_MARK}");
        let listed = [("index.json", "{}"), ("index.html", &page), ("notes.html", &page)];
        let manifest =
            listed.map(|(name, text)| format!("{name} {:08x}\n", checksum(&[text.as_bytes()]))).concat();
        let lessons =
            listed.into_iter().chain([(MANIFEST_FILE, manifest.as_str()), ("manual/cli.html", &page)]);
        let mut files: BTreeMap<_, _> =
            lessons.map(|(name, text)| (format!("{folder}{name}"), text.to_owned())).collect();
        if is_site {
            files.insert("lessons/index.json".into(), OWN_COURSE_START.into());
            files.insert("index.html".into(), format!("{release}{APP_MARK}"));
            files.insert("404.html".into(), page.clone());
            files.insert("app.js".into(), release.into());
        }
        let files = files.into_iter().map(|(name, text)| (name, text.into_bytes())).collect();
        OutFolder { path, is_site, is_forced: false }.write(files, Path::new("."), [].iter())
    }

    #[test]
    fn a_site_replaces_plain_pages_but_never_gets_any() {
        let out = tempfile::tempdir().unwrap();
        for (release, is_site) in [false, false, true, true].into_iter().enumerate() {
            assert_eq!(build(out.path(), is_site, &release.to_string()), Ok(()), "{release}");
            assert_eq!(out.path().join("notes.html").exists(), !is_site);
        }
        for within in ["", "lessons", "print/today"] {
            assert!(build(&out.path().join(within), false, "4").unwrap_err().contains("is part of a site"));
        }
        assert!(!out.path().join("notes.html").exists());
        assert_eq!(fs::read_to_string(out.path().join("app.js")).unwrap(), "3");
    }

    #[test]
    fn a_site_spares_the_files_of_its_owner() {
        for (name, has_site) in
            [("index.html", false), ("app.js", false), ("index.html", true), ("404.html", true)]
        {
            let out = tempfile::tempdir().unwrap();
            if has_site {
                build(out.path(), true, "old").unwrap();
            }
            fs::write(out.path().join(name), "mine").unwrap();
            assert!(build(out.path(), true, "new").unwrap_err().contains(&format!("{name} exists")));
            assert_eq!(fs::read_to_string(out.path().join(name)).unwrap(), "mine");
        }
    }
}
