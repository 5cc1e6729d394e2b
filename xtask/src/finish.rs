//! Post-processes a release: names the picture for previews of links, joins the stylesheets, splits the WebAssembly
//! into three parts, renders the first picture, minifies the scripts, and checks that the result starts.
//!
//! Splitting, rendering and checking need a browser. Without one, the module stays in one part, and the page begins
//! with an outline.

#[allow(dead_code, reason = "the renderer of the manual uses the rest")]
#[path = "../../crates/renderer/src/hosting.rs"]
mod hosting;

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::Outcome;
use crate::browser::Browser;
use crate::command::{built_program, command, output_of, root, run};
use crate::minify::minify_scripts;
use crate::page::copy;

/// The compiler's flags for a page that is split.
const SPLITTING_FLAGS: [&str; 4] = [
    // Splitting the data needs relocations. wasm-opt's warning about them is harmless: they are read from the linker's output
    // and not shipped.
    "-Clink-arg=--emit-relocs",
    // Each function belongs to one part. LLVM inlines almost any function that has only one caller, which would carry code
    // into that caller's part. Its bonus for such a function is fixed, so all other costs and limits are multiplied by 160.
    "-Cllvm-args=--inline-instr-cost=800",
    "-Cllvm-args=--inline-call-penalty=4000",
    "-Cllvm-args=--inline-threshold=800",
];

pub(crate) fn add_splitting_flags(build: &mut Command) {
    const VARIABLE: &str = "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS";
    let given = std::env::var(VARIABLE).unwrap_or_default();
    build.env(VARIABLE, format!("{given} {}", SPLITTING_FLAGS.join(" ")));
}

pub fn post_process(page: &Path, browser: Outcome<Browser>) -> Outcome {
    let index = page.join("index.html");
    write(&index, &hosting::Hosting::from_environment()?.set_preview_picture(&read(&index)?))?;
    join_styles(page)?;
    let judge = page.join("message_log_bg.wasm");
    let stripped = fs::read(&judge).and_then(|module| fs::write(&judge, without_custom_sections(&module)));
    stripped.map_err(|error| format!("{}: {error}", judge.display()))?;
    match browser {
        Ok(browser) => {
            split_wasm(page, &browser)?;
            add_first_picture(page, &browser)?;
            minify_scripts(page)?;
            check_start(page, &browser)
        }
        Err(why) => {
            println!("xtask: The WebAssembly stays in one part, five times as large to begin with: {why}");
            minify_scripts(page)
        }
    }
}

fn read(file: &Path) -> Outcome<String> {
    fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))
}

fn write(file: &Path, text: &str) -> Outcome {
    fs::write(file, text).map_err(|error| format!("{}: {error}", file.display()))
}

/// Returns a WebAssembly module without its custom sections, such as the relocations, which are larger than its code.
fn without_custom_sections(module: &[u8]) -> Vec<u8> {
    let (header, mut rest) = module.split_at(8);
    let mut kept = header.to_vec();
    // A section is its id, its size in LEB128, and its content. The id of a custom one is 0.
    while let [id, after @ ..] = rest {
        let digits = &after[..=after.iter().take_while(|byte| **byte >= 0x80).count()];
        let size = digits.iter().rev().fold(0, |size, byte| size << 7 | usize::from(byte & 0x7f));
        let (section, later) = rest.split_at(1 + digits.len() + size);
        kept.extend_from_slice(if *id == 0 { &[] } else { section });
        rest = later;
    }
    kept
}

/// The last stylesheet that the loading screen and the ring need. The first picture brings what it needs of the later ones.
const LAST_EARLY_STYLESHEET: &str = "stage-";

/// Joins the stylesheets into a small one for the start and a second one that makes the styles whole. This saves requests
/// and compresses better. Both keep the order of `index.html`, in which rules override each other.
fn join_styles(page: &Path) -> Outcome {
    let index = page.join("index.html");
    let html = read(&index)?;
    let (links, others): (Vec<&str>, Vec<&str>) =
        html.lines().partition(|line| linked_stylesheet(line).is_some());
    let (mut first, mut whole) = (String::new(), String::new());
    for name in links.iter().filter_map(|line| linked_stylesheet(line)) {
        whole += &without_spaces(&without_comments(&read(&page.join(name))?));
        if name.starts_with(LAST_EARLY_STYLESHEET) {
            first = std::mem::take(&mut whole);
        }
        fs::remove_file(page.join(name)).map_err(|error| format!("{name}: {error}"))?;
    }
    let [first, whole] = [("first", first), ("whole", whole)].map(|(part, style)| {
        let name = format!("{part}-{}.css", digest(&style));
        write(&page.join(&name), &style).map(|()| name)
    });
    let link = format!("  <link id=\"first\" rel=\"stylesheet\" href=\"./{}\">\n</head>", first?);
    let html = (others.join("\n") + "\n").replace("</head>", &link);
    write(&index, &html.replace(" data-wasm=", &format!(" data-style=\"./{}\" data-wasm=", whole?)))
}

/// Strips comments and indentation from a stylesheet.
fn without_comments(style: &str) -> String {
    let mut parts = style.split("/*");
    let begin = parts.next().unwrap_or_default().to_owned();
    let text = parts.fold(begin, |text, part| text + part.split_once("*/").map_or("", |(_, after)| after));
    text.lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .fold(String::new(), |all, line| all + line + "\n")
}

/// Removes the white space around a stylesheet's punctuation. Strings stay, and so does the space of an empty value such as
/// `--dark: ;`, with which the themes switch colours.
fn without_spaces(style: &str) -> String {
    let mut short = String::new();
    let mut quote = None;
    let mut letters = style.chars().peekable();
    while let Some(letter) = letters.next() {
        let next = letters.peek().copied();
        match letter {
            '\\' => {
                short.push(letter);
                short.extend(letters.next());
                continue;
            }
            _ if quote == Some(letter) => quote = None,
            _ if quote.is_some() => {}
            '"' | '\'' => quote = Some(letter),
            ' ' | '\n' if matches!(next, Some(';' | ')')) => {}
            ' ' | '\n' if next == Some('{') || short.ends_with(['{', '}', ';', ',', ':']) => continue,
            '}' if short.ends_with(';') && !short.ends_with(" ;") => _ = short.pop(),
            _ => {}
        }
        short.push(letter);
    }
    short
}

/// Returns the file that a line of the page links as a stylesheet.
fn linked_stylesheet(line: &str) -> Option<&str> {
    let rest = line.trim().strip_prefix("<link rel=\"stylesheet\" href=\"./")?;
    rest.split('"').next()
}

/// Splits the WebAssembly, and adds the later parts to `index.html`.
fn split_wasm(page: &Path, browser: &Browser) -> Outcome {
    let html = read(&page.join("index.html"))?;
    let built =
        attribute(&html, "data-js").and_then(|js| js.strip_suffix(".js")).ok_or("no data-js in the page")?;
    let work = root().join("target/split");
    let (whole, needed) = (work.join("whole.wasm"), work.join("needed"));
    let wasm = page.join(format!("{built}_bg.wasm"));
    let _ = fs::remove_dir_all(&work);
    copy(page, &work.join("page"))?;
    // Renaming would fail if the two folders are on different disks.
    let moved = fs::copy(&wasm, &whole).and_then(|_| fs::remove_file(&wasm));
    moved.map_err(|error| format!("{}: {error}", wasm.display()))?;

    println!("xtask: Profiling the page's start, to split its WebAssembly");
    run(split_command("trace").arg(&whole).arg(work.join("page").join(format!("{built}_bg.wasm"))))?;
    let mut look = command(built_program("needed"));
    browser.configure(look.env("RAFTARIUM_PAGE", work.join("page")))?;
    run(look.arg(&needed))?;

    // The name must change with the contents, or a browser might mix parts of two builds.
    let name = format!("app-{}", digest(&format!("{built} {}", read(&needed)?)));
    let part = |end: &str| page.join(format!("{name}_{end}.wasm"));
    let linked = xtask::wasm_folder("web").join("app.wasm");
    run(split_command("divide").arg(&whole).arg(linked).arg(&needed).args(["bg", "more", "rest"].map(part)))?;
    let imports = output_of(split_command("imports").arg(&whole)).ok_or("`split imports` failed")?;
    let js = page.join(format!("{built}.js"));
    write(&page.join(format!("{name}.js")), &adapt_bindings(&read(&js)?, &imports)?)?;
    fs::remove_file(&js).map_err(|error| format!("{built}.js: {error}"))?;
    let later = format!(" data-rest=\"./{name}_more.wasm ./{name}_rest.wasm\" data-wasm=");
    let html = html.replace(" data-wasm=", &later);
    write(&page.join("index.html"), &html.replace(built, &name))
}

/// Renders the first screen, which `public/picture.js` shows while the page loads.
fn add_first_picture(page: &Path, browser: &Browser) -> Outcome {
    let rendered = root().join("target/split/picture.json");
    let mut render = command(built_program("first-picture"));
    browser.configure(render.env("RAFTARIUM_PAGE", page))?;
    run(render.arg(&rendered))?;
    let index = page.join("index.html");
    write(&index, &with_picture(&read(&index)?, &read(&rendered)?))
}

/// Puts the picture's JSON at the end of the page. It then arrives during the round trip for the other files, while the
/// network would be idle.
fn with_picture(html: &str, json: &str) -> String {
    let json = json.replace('<', "\\u003c");
    html.replace(
        "</body>",
        &format!("<script type=\"application/json\" id=\"picture-data\">{json}</script>\n</body>"),
    )
}

/// Fails unless the finished site works in the browser. The parts differ from build to build, and *pages* runs no tests.
fn check_start(page: &Path, browser: &Browser) -> Outcome {
    println!("xtask: Checking that the divided page starts");
    let mut visit = command(built_program("check-start"));
    browser.configure(visit.env("RAFTARIUM_PAGE", page))?;
    run(&mut visit)
}

/// Adapts wasm-bindgen's script to the first part: numbers the imports and adds the loaders.
fn adapt_bindings(script: &str, imports: &str) -> Outcome<String> {
    let mut script = script.to_owned();
    for (number, name) in imports.lines().enumerate() {
        let (long, short) = (format!(" {name}: "), format!(" i{number}: "));
        if script.matches(&long).count() != 1 {
            return Err(format!("wasm-bindgen no longer writes `{name}` once"));
        }
        script = script.replace(&long, &short);
    }
    let imports = "\"./app_bg.js\": import0,";
    match script.matches(imports).count() {
        1 => Ok(script.replace(imports, &format!("{imports} rest: globalThis.rest,"))),
        _ => Err(format!("wasm-bindgen no longer writes `{imports}` once")),
    }
}

/// Creates a command for `xtask/split`.
fn split_command(what: &str) -> Command {
    let mut split = command(built_program("split"));
    split.arg(what);
    split
}

/// Returns the file that an attribute of the page names.
fn attribute<'a>(html: &'a str, name: &str) -> Option<&'a str> {
    html.split_once(&format!(" {name}=\"./"))?.1.split('"').next()
}

/// Returns the FNV-1a hash of a text, for a file name.
fn digest(text: &str) -> String {
    let fold = |sum: u64, byte: u8| (sum ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    format!("{:016x}", text.bytes().fold(0xcbf2_9ce4_8422_2325, fold))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_names_are_read_from_the_html() {
        let line = "  <link rel=\"stylesheet\" href=\"./base-1f.css\"/>";
        assert_eq!(linked_stylesheet(line), Some("base-1f.css"));
        assert_eq!(linked_stylesheet("<link rel=\"icon\" href=\"./base-1f.css\"/>"), None);
        assert_eq!(attribute("<script data-js=\"./app-1f.js\">", "data-js"), Some("app-1f.js"));
    }

    #[test]
    fn comments_are_stripped() {
        assert_eq!(without_comments("/* a */\np { b: c; /* d\n */ }\n\n  q {}"), "p { b: c;  }\nq {}\n");
    }

    #[test]
    fn only_spaces_without_a_meaning_are_removed() {
        let style =
            "a :is(b, c) {\ntop: calc(1px + 2px);\ncontent: '\\', {';\n}\nd { e: var(--f, ); --dark: ; }\n";
        let short = "a :is(b,c){top:calc(1px + 2px);content:'\\', {'}d{e:var(--f, );--dark: ;}";
        assert_eq!(without_spaces(style), short);
    }

    #[test]
    fn only_custom_sections_are_stripped() {
        let (header, code) = (&b"\0asm\x01\0\0\0"[..], &[10, 2, 0, 0][..]);
        let custom = [&[0, 0x82, 1][..], &[7; 130]].concat();
        assert_eq!(
            without_custom_sections(&[header, &custom, code, &custom].concat()),
            [header, code].concat()
        );
    }

    #[test]
    fn the_pictures_markup_cannot_end_its_element() {
        let page = with_picture("<body></body>", r#""</script>""#);
        assert!(page.ends_with(">\"\\u003c/script>\"</script>\n</body>"), "{page}");
    }

    #[test]
    fn import_names_are_replaced_by_numbers() {
        let script = "const import0 = {\n  say_1f: function() {},\n  hear_2f: h,\n};\nreturn { \"./app_bg.js\": import0, };\n";
        let joined = adapt_bindings(script, "hear_2f\nsay_1f").unwrap();
        assert!(joined.contains("  i1: function() {},\n  i0: h,"), "{joined}");
        assert!(joined.contains("import0, rest: globalThis.rest,"), "{joined}");
        assert!(adapt_bindings(script, "see_3f").unwrap_err().contains("see_3f"));
    }

    #[test]
    fn a_digest_is_fnv() {
        assert_eq!((&*digest(""), &*digest("a")), ("cbf29ce484222325", "af63dc4c8601ec8c"));
    }
}
