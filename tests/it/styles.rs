//! Rules for the stylesheets.

use std::fs;

use crate::listing::list_folder;

/// When anything is added below an element with `:has`, Chromium restyles all that ends any such selector. If that names
/// no class, tag or attribute, it is the whole page, which doubles a frame's cost.
#[test]
fn no_universal_selector_depends_on_has() {
    let is_universal =
        |part: &str| part.starts_with('*') || part.starts_with(':') && !part.starts_with(":is(");
    for line in all_styles().lines() {
        for after_has in line.split(":has(").skip(1) {
            let selector = without_arguments(after_has);
            let selector = selector.split([',', '{']).next().unwrap();
            assert!(!selector.split_whitespace().skip(1).last().is_some_and(is_universal), "{line}");
        }
    }
}

/// Chromium restyles an element with `:has` whenever anything is added below it, which takes half a millisecond for the
/// page's root. With `[style]` inside any `:has`, it does so whenever a mark moves.
#[test]
fn has_does_not_watch_what_changes_in_every_frame() {
    let roots = [".app", ".embedded", ".teaches", ".stacked", ".has-", ".stage:", ".store"];
    for line in all_styles().lines() {
        for (at, _) in line.match_indices(":has(") {
            let before = without_arguments(&format!("){}", &line[..=at]));
            let subject = before.rsplit([' ', ',']).next().unwrap();
            assert!(!roots.iter().any(|root| subject.contains(root)), "{line}");
            assert!(!line[at..].contains("[style]"), "{line}");
        }
    }
}

/// Firefox before 121 drops a whole rule if one of its selectors has `:has`.
#[test]
fn a_selector_with_has_shares_its_rule_with_no_other_kind() {
    let styles = all_styles();
    let heads = styles.split('{').filter_map(|before| before.rsplit(['}', ';', '/']).next());
    for head in heads.filter(|head| head.contains(":has(") && !head.contains("@supports")) {
        let marked = without_arguments(&format!("){}", head.replace(":not(:has(", ":has((")));
        assert!(marked.split(',').all(|selector| selector.contains(":has(")), "{head}");
    }
}

fn all_styles() -> String {
    let files = list_folder(concat!(env!("CARGO_MANIFEST_DIR"), "/styles"))
        .filter(|path| path.extension().is_some_and(|end| end == "css"));
    files.map(|file| fs::read_to_string(file).unwrap()).collect()
}

/// Empties all parentheses of a text that begins inside one.
fn without_arguments(text: &str) -> String {
    let mut depth = 1;
    let is_outside = |letter: &char| {
        let before = depth;
        depth += i32::from(*letter == '(') - i32::from(*letter == ')');
        before.min(depth) <= 0
    };
    text.chars().filter(is_outside).collect()
}
