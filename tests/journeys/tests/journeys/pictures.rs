//! Tests that a saved picture looks the same in librsvg as in the browser. It needs the program `rsvg-convert`.

use std::path::Path;
use std::process::Command;

use base64::prelude::{BASE64_STANDARD, Engine};
use journeys::{Page, SCREENS, journey};

/// The scripts in `pictures/`, each with the marks that it puts on the page.
const SCENES: [(&str, &[&str]); 2] = [
    ("waiting", &["[data-waiting]", "[data-repeated]", "[data-snapshot]", ".ring .voters", ".unsynced"]),
    ("split", &["[data-lease]", ".timers .left", ".sign", ".candidate", ".crashed"]),
];
/// What librsvg, Inkscape or LibreOffice draws wrongly.
const FORBIDDEN: [&str; 6] = ["color(", "rgba(", "var(", "pathLength", "dashoffset", "paint-order"];
/// The two programs smooth edges differently. One wrong timer already has several hundred pixels.
const MAX_DIFFERENT_PIXELS: u32 = 100;

/// Keeps the text of the next download in `window.saved`, in place of a file.
const CATCH_DOWNLOAD: &str = "window.saved = null;
    URL.createObjectURL = blob => (blob.text().then(text => window.saved = text), 'blob:caught');
    HTMLAnchorElement.prototype.click = () => {}";

#[test]
fn librsvg_draws_a_saved_picture_as_the_browser_does() {
    journey("saved pictures", async |page: Page| {
        page.emulate_screen(&SCREENS[0], "light").await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        for (scene, marks) in SCENES {
            let script = format!("{}/tests/journeys/pictures/{scene}.raft", env!("CARGO_MANIFEST_DIR"));
            page.open_file(Path::new(&script), &SCREENS[0]).await;
            for mark in marks {
                page.wait_until(&format!("document.querySelector('{mark}') != null")).await;
            }
            let svg = save_picture(&page).await;
            let different = count_differences(&page, scene, &svg).await;
            assert!(different <= MAX_DIFFERENT_PIXELS, "{scene}: {different} pixels differ");
            assert_eq!(FORBIDDEN.iter().find(|form| svg.contains(**form)), None, "{scene}");
            assert!(
                svg.split("font-weight=\"").skip(1).all(|weight| weight[1..].starts_with("00")),
                "{scene}"
            );
        }
    });
}

async fn save_picture(page: &Page) -> String {
    page.eval::<()>(CATCH_DOWNLOAD, vec![]).await;
    page.click_button("Share").await;
    page.tap("document.querySelector('.for-slides ~ :last-child')").await;
    let svg = page
        .wait_for("the file", async |page| page.eval::<Option<String>>("return window.saved", vec![]).await)
        .await;
    page.press_key("Escape").await;
    svg
}

/// Returns the number of pixels that librsvg and the browser draw differently. Text is left out, because librsvg uses other fonts.
async fn count_differences(page: &Page, scene: &str, svg: &str) -> u32 {
    let shapes = svg.replace("<text ", "<text display=\"none\" ");
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{scene}.svg"));
    std::fs::write(&file, &shapes).expect("the picture can be written");
    let drawn = Command::new("rsvg-convert")
        .arg(&file)
        .output()
        .expect("rsvg-convert is installed (Debian: librsvg2-bin)");
    assert!(drawn.status.success(), "{}", String::from_utf8_lossy(&drawn.stderr));
    let address = |kind: &str, bytes: &[u8]| {
        format!("data:image/{kind};base64,{}", BASE64_STANDARD.encode(bytes)).into()
    };
    let script = concat!(
        include_str!("pictures/compare.js"),
        "countDifferences(arguments[0], arguments[1]).then(arguments[2])"
    );
    page.eval_async(script, vec![address("svg+xml", shapes.as_bytes()), address("png", &drawn.stdout)]).await
}
