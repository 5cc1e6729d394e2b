//! Checks the stylesheets: only terms and alarms have a hue, neighbouring terms are distinguishable with
//! every kind of colour vision, and text has enough contrast and size.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

mod perception;

use perception::{Rgb, Vision, contrast, difference};

use crate::listing::list_folder;

/// Minimum CIEDE2000 difference between the colours of neighbouring terms.
const MIN_TERM_DIFFERENCE: f64 = 20.0;
/// Minimum difference between a term's colour and a card's background. A saved entry is filled with its term's colour,
/// and must be distinguishable from an entry that is only copied, which is nearly as light as a card.
const MIN_STATE_DIFFERENCE: f64 = 20.0;
/// The minimum contrasts of WCAG 2.2.
const MIN_TEXT_CONTRAST: f64 = 4.5;
const MIN_GRAPHICS_CONTRAST: f64 = 3.0;
/// Maximum tint of a neutral colour; text and backgrounds are not pure grey.
const MAX_TINT: i32 = 20;

/// A token's colour in the light and in the dark theme.
type Tokens = BTreeMap<String, [Rgb; 2]>;

#[test]
fn adjacent_term_colours_differ_for_every_kind_of_colour_vision() {
    let tokens = tokens();
    for vision in Vision::ALL {
        for term in 0..10 {
            let of = |term: u32| tokens[&format!("--term-{}", term % 10)][0];
            let apart = difference(vision.simulate(of(term)), vision.simulate(of(term + 1)));
            assert!(
                apart >= MIN_TERM_DIFFERENCE,
                "{vision:?}: term {term} and the next differ by {apart:.1}"
            );
        }
    }
}

#[test]
fn no_term_colour_is_as_pale_as_a_card() {
    let tokens = tokens();
    for term in 0..10 {
        let apart = difference(tokens[&format!("--term-{term}")][0], tokens["--raised"][0]);
        assert!(apart >= MIN_STATE_DIFFERENCE, "term {term}: {apart:.1}");
    }
}

#[test]
fn text_on_term_colours_has_contrast() {
    let tokens = tokens();
    for term in 0..10 {
        let (fill, text) = (tokens[&format!("--term-{term}")], tokens[&format!("--term-{term}-on")]);
        for (fill, text) in fill.into_iter().zip(text) {
            let found = contrast(fill, text);
            assert!(found >= MIN_TEXT_CONTRAST, "term {term}: {found:.2}");
        }
    }
}

#[test]
fn text_and_edges_have_contrast_in_both_themes() {
    let tokens = tokens();
    let check = |name: &str, under: &str, min: f64| {
        for (theme, (front, back)) in tokens[name].into_iter().zip(tokens[under]).enumerate() {
            let found = contrast(front, back);
            assert!(found >= min, "{name} on {under}, theme {theme}: {found:.2} of {min}");
        }
    };
    for back in ["--surface", "--raised", "--sunk"] {
        for text in ["--ink", "--ink-2", "--ink-3", "--alarm"] {
            check(text, back, MIN_TEXT_CONTRAST);
        }
        check("--edge", back, MIN_GRAPHICS_CONTRAST);
    }
    check("--on-alarm", "--alarm", MIN_TEXT_CONTRAST);
}

/// The text colours that a rule may use without setting a background. They are checked on every background.
const TEXT_COLOURS: [&str; 4] = ["--ink", "--ink-2", "--ink-3", "--alarm"];

#[test]
fn every_text_and_background_pair_has_enough_contrast() {
    let tokens = tokens();
    let mut pairs = 0;
    for path in files("styles", "css").into_iter().filter(|path| !path.ends_with("tokens.css")) {
        let sheet = strip_comments(&fs::read_to_string(&path).expect("a stylesheet"));
        for rule in sheet.split('}').filter_map(|rule| rule.rsplit_once('{')).map(|(_, rule)| rule) {
            let (front, back) = (token(rule, "color"), token(rule, "background"));
            match (front.and_then(|name| tokens.get(name)), back.and_then(|name| tokens.get(name))) {
                (Some(front), Some(back)) => {
                    pairs += 1;
                    for (front, back) in front.iter().zip(back) {
                        let found = contrast(*front, *back);
                        assert!(found >= MIN_TEXT_CONTRAST, "{}: {rule}: {found:.2}", path.display());
                    }
                }
                (Some(_), None) if back.is_none() => {
                    let name = front.unwrap_or_default();
                    assert!(TEXT_COLOURS.contains(&name), "{}: {name} on nothing: {rule}", path.display());
                }
                _ => {}
            }
        }
    }
    assert!(pairs >= 10, "only {pairs} rules name both");
}

#[test]
fn term_colours_contrast_with_the_dark_background() {
    let tokens = tokens();
    for (term, back) in (0..10).flat_map(|term| ["--surface", "--raised"].map(|back| (term, back))) {
        let found = contrast(tokens[&format!("--term-{term}")][1], tokens[back][1]);
        assert!(found >= MIN_GRAPHICS_CONTRAST, "term {term} on {back}: {found:.2}");
    }
}

/// Returns `--name` if the rule sets the property to exactly `var(--name)`.
fn token<'a>(rule: &'a str, property: &str) -> Option<&'a str> {
    let declared = rule.split(';').filter_map(|line| line.split_once(':'));
    let value =
        declared.filter(|(name, _)| name.trim() == property).map(|(_, value)| value.trim()).next_back()?;
    value.strip_prefix("var(")?.strip_suffix(')').filter(|name| !name.contains(','))
}

#[test]
fn only_terms_and_the_alarm_have_a_hue() {
    for (name, colours) in tokens() {
        let coloured = colours.iter().any(|colour| colour.tint() > MAX_TINT);
        let is_allowed = name.starts_with("--term-") || name == "--alarm";
        assert!(is_allowed || !coloured, "{name} has a hue: {colours:?}");
    }
}

#[test]
fn colours_are_defined_only_as_tokens() {
    let functions = ["hsl", "hwb", "lab(", "lch(", "oklab", "oklch", "color("];
    let names = ["red", "green", "blue", "orange", "purple", "yellow", "teal", "pink", "brown", "gold"];
    let sheets = files("styles", "css").into_iter().filter(|path| !path.ends_with("tokens.css"));
    for path in sheets {
        let text = strip_comments(&fs::read_to_string(&path).expect("a stylesheet"));
        for value in text.split(['{', ';']).filter_map(|line| line.split_once(':')).map(|(_, value)| value) {
            let words: Vec<&str> = value.split(|c: char| !c.is_alphanumeric() && c != '-').collect();
            let function = functions.iter().find(|function| value.contains(**function));
            let named = words.iter().find(|word| names.contains(word));
            assert!(function.is_none() && named.is_none(), "{}: {value}", path.display());
            for colour in colours(value) {
                assert!(colour.tint() <= MAX_TINT, "{}: {value} has a hue", path.display());
            }
        }
    }
    let known: Vec<Rgb> = tokens().into_values().flatten().collect();
    for path in ["src/ui", "crates/page/src", "crates/viewer/src"].into_iter().flat_map(|it| files(it, "rs"))
    {
        let text = fs::read_to_string(&path).expect("a source file");
        for colour in colours(&text) {
            // An exported picture cannot use the stylesheet, so it has copies of the tokens' colours.
            let is_allowed = path.ends_with("pictures/palette.rs") && known.contains(&colour);
            assert!(is_allowed, "{} names {colour:?}: that is for tokens.css", path.display());
        }
    }
}

#[test]
fn no_text_is_smaller_than_12_pixels() {
    for path in files("styles", "css") {
        let text = strip_comments(&fs::read_to_string(&path).expect("a stylesheet"));
        let declarations = text.split(['{', ';', '}']).filter_map(|line| line.split_once(':'));
        for (name, value) in declarations.map(|(name, value)| (name.trim(), value.trim())) {
            let sizes = matches!(name, "font" | "font-size") || name.starts_with("--text-");
            let first = value.split([' ', '/']).filter_map(|word| word.strip_suffix("px")).next();
            if let Some(size) = first.and_then(|size| size.parse::<f64>().ok()).filter(|_| sizes) {
                assert!(size >= 12.0, "{}: {name}: {value}", path.display());
            }
        }
    }
}

/// Reads the colours of tokens.css.
fn tokens() -> Tokens {
    let sheet = Path::new(env!("CARGO_MANIFEST_DIR")).join("styles/tokens.css");
    let text = strip_comments(&fs::read_to_string(sheet).expect("the tokens"));
    let declared = text.split(['{', ';', '}']).filter_map(|line| line.split_once(':'));
    let coloured = declared.filter_map(|(name, value)| match colours(value)[..] {
        [one] => Some((name.trim().to_string(), [one, one])),
        [light, dark] => Some((name.trim().to_string(), [light, dark])),
        _ => None,
    });
    let tokens: Tokens = coloured.collect();
    assert!(tokens.len() >= 20, "there are tokens: {tokens:?}");
    tokens
}

/// Finds all colours written as `#rrggbb`.
fn colours(text: &str) -> Vec<Rgb> {
    let hex = |rest: &str| {
        let digits = rest.get(..6)?;
        let ends = !rest[6..].starts_with(|c: char| c.is_ascii_alphanumeric());
        (ends && digits.bytes().all(|byte| byte.is_ascii_hexdigit())).then(|| Rgb::from_hex(digits))
    };
    text.split('#').skip(1).filter_map(hex).collect()
}

fn strip_comments(text: &str) -> String {
    let mut parts = text.split("/*");
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |text, part| text + part.split_once("*/").map_or("", |(_, rest)| rest))
}

fn files(folder: &str, ending: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut folders = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)];
    while let Some(folder) = folders.pop() {
        for path in list_folder(folder) {
            match path.is_dir() {
                true => folders.push(path),
                false if path.extension().is_some_and(|own| own == ending) => found.push(path),
                false => {}
            }
        }
    }
    assert!(!found.is_empty());
    found
}
