//! One build: from `index.html` and the sources to a folder that any web server can serve.

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::process::Command;
use std::time::Instant;

use xtask::copied_files;
use xtask::markup::{Link, links};

use crate::Outcome;
use crate::children::Children;
use crate::programs::{Program, compile_programs, finish_programs};
use crate::settings::{Profile, Settings};

/// Compiles the programs and writes the page into the folder `to`. Returns the programs.
///
/// It calls `on_compiled` as soon as cargo has ended, which leaves a core idle.
pub fn build_page(
    settings: &Settings,
    to: &Path,
    children: &Children,
    on_compiled: impl FnOnce(),
) -> Outcome<Vec<Program>> {
    let start = Instant::now();
    compile_programs(settings, children)?;
    on_compiled();
    let programs = finish_programs(settings, children)?;
    write_page(settings, &programs, to)?;
    println!("page: Made in {} s", start.elapsed().as_secs());
    Ok(programs)
}

/// Writes the page with these programs. Files that an earlier build left in `to` are removed, other folders stay.
pub fn write_page(settings: &Settings, programs: &[Program], to: &Path) -> Outcome {
    let to = &settings.root.join(to);
    let html = read_text(&settings.root.join("index.html"))?;
    fs::create_dir_all(to).map_err(|error| format!("{}: {error}", to.display()))?;
    let mut made = BuildOutput::new(to);
    html.hash(&mut made.all_but_styles);
    let mut page = html.clone();
    for link in links(&html) {
        let instead = match link.attribute("rel")? {
            "copy-dir" if link.has("data-only-in-development") && settings.profile == Profile::Release => {
                made.leave_out_folder(&link)?
            }
            "rust" => made.add_program(settings, &link, programs)?,
            "css" => {
                format!("<link rel=\"stylesheet\" href=\"./{}\"/>", made.copy_with_hash(settings, &link)?)
            }
            "icon" => {
                let (icon, kind) = (made.copy_with_hash(settings, &link)?, link.attribute("type")?);
                format!("<link rel=\"icon\" href=\"./{icon}\" type=\"{kind}\"/>")
            }
            "copy-file" => made.copy(settings, &link)?,
            "copy-dir" => made.copy_folder(settings, &link)?,
            other => return Err(format!("index.html: rel=\"{other}\" is unknown to xtask/page")),
        };
        page = page.replacen(link.element, &instead, 1);
    }
    let copied = copied_files::list(&settings.root, settings.profile == Profile::Release)?;
    made.write(copied_files::LIST_FILE, copied.as_bytes())?;
    if settings.auto_reload {
        made.add_development_scripts()?;
    }
    page = page.replacen("</head>", &format!("{}</head>", made.end_of_head), 1);
    // Write the HTML last, so that it never refers to a file that doesn't exist yet.
    made.write("index.html", page.as_bytes())?;
    made.remove_stale_files()
}

/// Renders the lessons into the page's folder, with the environment variables that Trunk gives its hook.
pub fn render_lessons(settings: &Settings, to: &Path, children: &Children) -> Outcome {
    let profile = if settings.profile == Profile::Dev { "debug" } else { "release" };
    let mut render = cargo(settings);
    render.args(["xtask", "lessons"]).env("TRUNK_PROFILE", profile);
    children.run(render.env("TRUNK_STAGING_DIR", settings.root.join(to)))
}

pub fn cargo(settings: &Settings) -> Command {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.current_dir(&settings.root);
    cargo
}

/// The output of the build so far.
struct BuildOutput<'a> {
    folder: &'a Path,
    /// The names of the files written.
    files: BTreeSet<String>,
    /// HTML to insert before `</head>`.
    end_of_head: String,
    /// An address for each stylesheet, which changes with its content.
    styles: Vec<String>,
    /// A hash of the other files. If it changes, an open page must reload.
    all_but_styles: DefaultHasher,
}

impl BuildOutput<'_> {
    fn new(folder: &Path) -> BuildOutput<'_> {
        BuildOutput {
            folder,
            files: BTreeSet::new(),
            end_of_head: String::new(),
            styles: Vec::new(),
            all_but_styles: DefaultHasher::new(),
        }
    }

    /// Writes a file in one step, because a browser may be asking for it.
    fn write(&mut self, name: &str, content: &[u8]) -> Outcome {
        let path = self.folder.join(name);
        self.files.insert(name.to_owned());
        if fs::read(&path).is_ok_and(|old| old == content) {
            return Ok(());
        }
        let unfinished = self.folder.join("unfinished");
        let written = fs::write(&unfinished, content).and_then(|()| fs::rename(&unfinished, &path));
        written.map_err(|error| format!("{}: {error}", path.display()))
    }

    /// Writes a copy of a source file, and records its version for the reload script.
    fn write_copy(&mut self, name: &str, content: &[u8]) -> Outcome {
        match name.ends_with(".css") {
            true => self.styles.push(format!("./{name}?{}", hash(&[content]))),
            false => content.hash(&mut self.all_but_styles),
        }
        self.write(name, content)
    }

    /// Writes the program that a link names. Returns the HTML that replaces the link.
    fn add_program(&mut self, settings: &Settings, link: &Link, programs: &[Program]) -> Outcome<String> {
        let name = link.attribute("data-bin")?;
        let program = programs.iter().find(|program| program.name == name);
        let program = program.ok_or_else(|| format!("the program {name} has not been compiled"))?;
        program.hash.hash(&mut self.all_but_styles);
        let is_main = link.attribute("data-type")? == "main";
        let name = if is_main { format!("{name}-{}", program.hash) } else { name.to_owned() };
        let (js, bg) = (format!("{name}.js"), format!("{name}_bg.wasm"));
        self.write(&js, &program.script)?;
        self.write(&bg, &program.wasm)?;
        if !is_main {
            return Ok(String::new());
        }
        let named =
            |pattern: &str| pattern.replace("{base}", "./").replace("{js}", &js).replace("{wasm}", &bg);
        self.end_of_head += &named(&settings.preload);
        Ok(named(&settings.script))
    }

    /// Adds `pending-lessons.js`, and `reload.js` with the attributes by which it compares two builds.
    fn add_development_scripts(&mut self) -> Outcome {
        self.end_of_head += r#"<script src="./pending-lessons.js"></script>"#;
        self.write("pending-lessons.js", include_bytes!("pending-lessons.js"))?;
        self.end_of_head += &format!(
            r#"<script type="module" src="./reload.js" data-build="{:016x}" data-styles="{}"></script>"#,
            self.all_but_styles.finish(),
            self.styles.join(" ")
        );
        self.write("reload.js", include_bytes!("reload.js"))
    }

    /// Copies the file that a link names, and puts a hash of its content into its name.
    fn copy_with_hash(&mut self, settings: &Settings, link: &Link) -> Outcome<String> {
        let path = settings.root.join(link.attribute("href")?);
        let content = read(&path)?;
        let part = |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
        let name = format!("{}-{}.{}", part(path.file_stem()), hash(&[&content]), part(path.extension()));
        self.write_copy(&name, &content).map(|()| name)
    }

    /// Copies the file that a link names. Returns an empty replacement for the link.
    fn copy(&mut self, settings: &Settings, link: &Link) -> Outcome<String> {
        let path = settings.root.join(link.attribute("href")?);
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        self.write_copy(&name, &read(&path)?).map(|()| String::new())
    }

    fn copy_folder(&mut self, settings: &Settings, link: &Link) -> Outcome<String> {
        let from = settings.root.join(link.attribute("href")?);
        let name = from.file_name().unwrap_or_default().to_string_lossy();
        let failed = |error: std::io::Error| format!("{}: {error}", from.display());
        fs::create_dir_all(self.folder.join(&*name)).map_err(failed)?;
        for entry in fs::read_dir(&from).map_err(failed)? {
            let entry = entry.map_err(failed)?;
            let content = read(&entry.path())?;
            content.hash(&mut self.all_but_styles);
            self.write(&format!("{name}/{}", entry.file_name().to_string_lossy()), &content)?;
        }
        Ok(String::new())
    }

    /// Removes the copy of a link's folder that a development build may have left.
    fn leave_out_folder(&self, link: &Link) -> Outcome<String> {
        if let Some(name) = Path::new(link.attribute("href")?).file_name() {
            let _ = fs::remove_dir_all(self.folder.join(name)); // Usually there is none.
        }
        Ok(String::new())
    }

    fn remove_stale_files(&self) -> Outcome {
        let failed = |error: std::io::Error| format!("{}: {error}", self.folder.display());
        for entry in fs::read_dir(self.folder).map_err(failed)? {
            let entry = entry.map_err(failed)?;
            let is_ours = self.files.contains(&*entry.file_name().to_string_lossy());
            if !is_ours && entry.path().is_file() {
                fs::remove_file(entry.path()).map_err(failed)?;
            }
        }
        Ok(())
    }
}

pub fn read(path: &Path) -> Outcome<Vec<u8>> {
    fs::read(path).map_err(|error| format!("{}: {error}", path.display()))
}

pub fn read_text(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))
}

/// Returns a content hash for a file name.
pub fn hash(contents: &[&[u8]]) -> String {
    let mut hasher = DefaultHasher::new();
    contents.iter().for_each(|content| hasher.write(content));
    format!("{:016x}", hasher.finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    const HTML: &str = r#"<head><link data-trunk rel="css" href="a.css"><link data-trunk rel="copy-file" href="b.css">
        <link data-trunk rel="copy-file" href="c.js"><link data-trunk rel="rust" data-type="worker" data-bin="d"></head>"#;

    #[test]
    fn an_open_page_reloads_for_every_change_but_a_stylesheets() {
        let root = env::temp_dir().join(format!("raftarium-page-{}", std::process::id()));
        let defaults = Settings::read(crate::root(), Profile::Dev, false, None).unwrap();
        let settings = Settings { root: root.clone(), auto_reload: true, ..defaults };
        fs::create_dir_all(&root).unwrap();
        // Returns `data-build` and `data-styles` of a page in which one source differs from the usual one.
        let build_with = |changed: &str| {
            for (name, text) in [("index.html", HTML), ("a.css", ""), ("b.css", ""), ("c.js", "")] {
                fs::write(root.join(name), text.to_owned() + if name == changed { " " } else { "" }).unwrap();
            }
            let program =
                Program { name: "d".into(), hash: (changed == "d").to_string(), ..Program::default() };
            write_page(&settings, &[program], Path::new("dist")).unwrap();
            let page = read_text(&root.join("dist/index.html")).unwrap();
            ["data-build=\"", "data-styles=\""]
                .map(|start| page.split_once(start).unwrap().1.split_once('"').unwrap().0.to_owned())
        };
        let [usual_build, usual_styles] = build_with("");
        for changed in ["a.css", "b.css", "c.js", "d", "index.html"] {
            let [build, styles] = build_with(changed);
            let is_stylesheet = changed.ends_with(".css");
            assert_eq!(build == usual_build, is_stylesheet, "{changed}");
            assert_eq!(styles != usual_styles, is_stylesheet, "{changed}");
        }
        fs::remove_dir_all(root).unwrap();
    }
}
