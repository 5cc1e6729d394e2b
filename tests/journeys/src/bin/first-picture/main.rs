//! Writes the first screen as the built page draws it at time zero into the given file, as JSON: its markup on each
//! screen, and the styles that apply to it. `public/picture.js` shows it while the page loads.

use journeys::{Page, Screen, THEMES, journey};
use serde_json::{Value, json};

/// The ring is laid out for its box, so each kind of screen has its own. It is scaled to other sizes.
const SCREENS: [Screen; 2] = [
    Screen { name: "phone", size: (390, 844), phone: true, presenter_view: false },
    Screen { name: "laptop", size: (1366, 768), phone: false, presenter_view: false },
];

/// Without frames the run stays at time zero, and without storage each visit is a first one.
const STOP_TIME: &str = "requestAnimationFrame = () => 0; Storage.prototype.setItem = () => {}";

/// Returns the markup once it has stopped changing. The policy forbids `style` in markup, so that is renamed.
const READ_MARKUP: &str = "const done = arguments[0], app = document.getElementById('app');
    let before;
    const look = () => {
        const isSettled = app.innerHTML === before && app.querySelector('.act') && app.querySelector('[data-server]');
        before = app.innerHTML;
        if (!isSettled) return setTimeout(look, 500);
        const field = app.querySelector('.cluster .field');
        for (const layer of field.querySelectorAll(':scope > svg'))
            layer.setAttribute('viewBox', `0 0 ${field.clientWidth} ${field.clientHeight}`);
        for (const input of app.querySelectorAll('input')) input.setAttribute('value', input.value);
        done(app.outerHTML.replaceAll(' style=', ' data-style='));
    };
    look()";

fn main() {
    let file = std::env::args().nth(1).expect("a file to write into");
    journey("the first picture", async move |page: Page| {
        let address = page.address().await + "?lang=en";
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": STOP_TIME })).await;
        let mut screens = Vec::new();
        for screen in &SCREENS {
            page.emulate_screen(screen, THEMES[0]).await;
            page.navigate(&address).await;
            let markup: String = page.eval_async(READ_MARKUP, vec![]).await;
            screens.push(json!({ "width": screen.size.0, "markup": markup }));
        }
        let styles: Value = page.eval_async(include_str!("styles.js"), vec![json!(screens)]).await;
        assert!(styles.is_array(), "the styles can't be read: {styles}");
        let picture = json!({ "screens": screens, "firstStyles": styles[0], "laterStyles": styles[1] });
        std::fs::write(&file, picture.to_string()).expect("the file can be written");
    });
}
