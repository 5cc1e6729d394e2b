//! Sends real keyboard, mouse and touch input, rather than synthetic DOM events.

use std::time::Duration;

use fantoccini::actions::{InputSource, KeyAction, KeyActions};
use fantoccini::key::Key;
use serde_json::{Value, json};

use crate::driver::Browser;
use crate::page::Page;

/// A function that returns for how many milliseconds a press on an element would count as a double press on something new.
/// An element that is out of sight or still to come may end up anywhere.
const TIME_UNTIL_SINGLE: &str = "element => {
    const describe = button => [button?.textContent, button?.ariaLabel, button?.ariaPressed, button?.ariaExpanded].join();
    window.noteClick ??= event => window.lastClick = { event, button: describe(event.target.closest?.('button, a, summary')) };
    addEventListener('click', window.noteClick, true);
    if (!window.lastClick || lastClick.button === describe(element)) return 0;
    const { x, y, timeStamp } = lastClick.event, box = element?.getBoundingClientRect();
    const centre = box && [box.x + box.width / 2, box.y + box.height / 2];
    const isElsewhere = box && element.contains(document.elementFromPoint(...centre)) && Math.hypot(centre[0] - x, centre[1] - y) > 30;
    return isElsewhere ? 0 : Math.max(0, Math.ceil(timeStamp + 520 - new Event('now').timeStamp));
}";

/// The DOM name, legacy key code and WebDriver key of each non-printing key.
const SPECIAL_KEYS: [(&str, u32, Key); 10] = [
    ("Tab", 9, Key::Tab),
    ("Enter", 13, Key::Enter),
    ("Escape", 27, Key::Escape),
    ("PageDown", 34, Key::PageDown),
    ("End", 35, Key::End),
    ("Home", 36, Key::Home),
    ("ArrowLeft", 37, Key::Left),
    ("ArrowUp", 38, Key::Up),
    ("ArrowRight", 39, Key::Right),
    ("ArrowDown", 40, Key::Down),
];

/// A script that waits for the next paint.
const WAIT_FOR_FRAME: &str =
    "const done = arguments[arguments.length - 1]; requestAnimationFrame(() => setTimeout(done, 0))";

impl Page {
    /// Presses a key such as `x` or `ArrowLeft`, optionally prefixed with `Shift+` or `Ctrl+`.
    pub async fn press_key(&self, chord: &str) {
        let (held, key) = chord.rsplit_once('+').unwrap_or(("", chord));
        let key = if key == "Space" { " " } else { key };
        match Browser::from_environment() {
            Browser::Chromium => self.press_via_devtools(held, key).await,
            Browser::Firefox | Browser::WebKit => self.press_via_webdriver(held, key).await,
        }
        // Wait for a frame, because a dialog's `close` event fires after the dialog has gone.
        self.eval_async::<()>(WAIT_FOR_FRAME, vec![]).await;
    }

    /// Presses a key through DevTools, because chromedriver loses keys while the page is busy.
    async fn press_via_devtools(&self, held: &str, key: &str) {
        let modifiers = match held {
            "Ctrl" => 2,
            "Shift" => 8,
            _ => 0,
        };
        let number = SPECIAL_KEYS.iter().find(|(name, ..)| *name == key).map(|(_, number, _)| *number);
        let code = if key == " " { "Space" } else { key };
        let letter = key.chars().next().map_or(0, |letter| letter.to_ascii_uppercase() as u32);
        let text = match key {
            "Enter" => Some("\r"),
            key if number.is_none() && modifiers != 2 => Some(key),
            _ => None,
        };
        let mut event = json!({
            "type": "keyDown", "key": key, "code": code, "modifiers": modifiers,
            "windowsVirtualKeyCode": number.unwrap_or(letter),
        });
        if let Some(text) = text {
            event["text"] = json!(text);
        }
        self.devtools("Input.dispatchKeyEvent", event.clone()).await;
        event["type"] = json!("keyUp");
        event["text"] = json!("");
        self.devtools("Input.dispatchKeyEvent", event).await;
    }

    /// Presses a key through WebDriver.
    async fn press_via_webdriver(&self, held: &str, key: &str) {
        let named = SPECIAL_KEYS.iter().find(|(name, ..)| *name == key).map(|(_, _, key)| char::from(*key));
        let key = named.or_else(|| key.chars().next()).expect("a key");
        let held = match held {
            "Ctrl" => Some(Key::Control.into()),
            "Shift" => Some(Key::Shift.into()),
            _ => None,
        };
        let down = held.into_iter().chain([key]).map(|value| KeyAction::Down { value });
        let up = [key].into_iter().chain(held).map(|value| KeyAction::Up { value });
        self.perform_key_actions(down.chain(up)).await;
    }

    async fn perform_key_actions(&self, actions: impl Iterator<Item = KeyAction>) {
        let all = actions.fold(KeyActions::new("keyboard".into()), KeyActions::then);
        self.client().perform_actions(all).await.expect("the keys can be pressed");
    }

    /// Types text into the focused element.
    pub async fn type_text(&self, text: &str) {
        match Browser::from_environment() {
            Browser::Chromium => drop(self.devtools("Input.insertText", json!({ "text": text })).await),
            Browser::Firefox | Browser::WebKit => {
                let down = |value| [KeyAction::Down { value }, KeyAction::Up { value }];
                self.perform_key_actions(text.chars().flat_map(down)).await;
            }
        }
    }

    /// Returns the label of the focused element.
    pub async fn focused_label(&self) -> String {
        let script = "const e = document.activeElement;
            return e === document.body ? 'the page' : e.ariaLabel ?? (e.innerText || e.id || e.tagName)";
        self.eval(script, vec![]).await
    }

    /// Emulates a 390 × 844 touch screen.
    pub async fn emulate_phone(&self) {
        let screen = json!({ "width": 390, "height": 844, "deviceScaleFactor": 2, "mobile": true });
        self.devtools("Emulation.setDeviceMetricsOverride", screen).await;
        self.devtools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })).await;
    }

    /// Sends `mousePressed`, `mouseMoved` or `mouseReleased` with the left button.
    pub async fn send_mouse_event(&self, what: &str, [x, y]: [f64; 2]) {
        let buttons = u8::from(what != "mouseReleased");
        let event =
            json!({ "type": what, "x": x, "y": y, "button": "left", "buttons": buttons, "clickCount": 1 });
        self.devtools("Input.dispatchMouseEvent", event).await;
        self.eval_async::<()>(WAIT_FOR_FRAME, vec![]).await;
    }

    /// Double-clicks a server in the ring.
    pub async fn double_click(&self, server: &str) {
        let [x, y] =
            self.centre_of(&format!("document.querySelector('.field [data-server={server}]')")).await;
        for (what, count) in
            [("mousePressed", 1), ("mouseReleased", 1), ("mousePressed", 2), ("mouseReleased", 2)]
        {
            let event = json!({ "type": what, "x": x, "y": y, "button": "left", "clickCount": count });
            self.devtools("Input.dispatchMouseEvent", event).await;
        }
    }

    /// Sends `touchStart`, `touchMove` or `touchEnd`.
    pub async fn send_touch_event(&self, what: &str, [x, y]: [f64; 2]) {
        let points = if what == "touchEnd" { json!([]) } else { json!([{ "x": x, "y": y }]) };
        self.devtools("Input.dispatchTouchEvent", json!({ "type": what, "touchPoints": points })).await;
        self.eval_async::<()>(WAIT_FOR_FRAME, vec![]).await;
    }

    /// Returns the centre of the element that a JavaScript expression evaluates to. In a menu, this waits until the menu
    /// has faded in, because the menu may still move during its first frames.
    pub async fn centre_of(&self, element: &str) -> [f64; 2] {
        let script = format!(
            "const e = {element}; if (!e || e.closest('.press-menu')?.getAnimations().length) return null;
             const b = e.getBoundingClientRect(); return [b.x + b.width / 2, b.y + b.height / 2]"
        );
        self.wait_for(element, async |page| page.eval(&script, vec![]).await).await
    }

    /// Waits for as long as a press on this element would be the second half of a double press, as a person does who
    /// reads a button that has just appeared.
    pub(crate) async fn avoid_double_press(&self, element: &str, arguments: Vec<Value>) {
        let script = format!("return ({TIME_UNTIL_SINGLE})({element})");
        // The element may have gone, which the press itself will find out.
        let wait = self.client().execute(&script, arguments).await.ok().and_then(|it| it.as_u64());
        tokio::time::sleep(Duration::from_millis(wait.unwrap_or(0))).await;
    }

    /// Taps the element that a JavaScript expression evaluates to.
    pub async fn tap(&self, element: &str) {
        self.avoid_double_press(element, vec![]).await;
        let scrolled = format!("(e => (e?.scrollIntoView({{ block: 'nearest' }}), e))({element})");
        let [x, y] = self.centre_of(&scrolled).await;
        let down = json!({ "type": "touchStart", "touchPoints": [{ "x": x, "y": y }] });
        self.devtools("Input.dispatchTouchEvent", down).await;
        self.devtools("Input.dispatchTouchEvent", json!({ "type": "touchEnd", "touchPoints": [] })).await;
    }

    /// Taps the visible button whose label starts with `name`.
    pub async fn tap_button(&self, name: &str) {
        let name = json!(name);
        self.tap(&format!(
            "[...document.querySelectorAll('button, [role=tab], [role=option]')].find(e => e.offsetParent
                && ((e.ariaLabel ?? '').startsWith({name}) || e.innerText.trim().startsWith({name})))"
        ))
        .await;
    }
}
