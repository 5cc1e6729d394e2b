//! Tests the whole page: types and clicks, then checks what it shows.

use std::cell::Cell;
use std::rc::Rc;

use gloo_storage::{LocalStorage, Storage};
use js_sys::{Function, Promise, Reflect};
use raftarium::App;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{
    Document, Element, Event, EventInit, HtmlElement, HtmlInputElement, KeyboardEvent, KeyboardEventInit,
};
use yew::prelude::*;

/// The app, mounted in an element of its own.
struct Page {
    root: HtmlElement,
    handle: AppHandle<App>,
}

impl Page {
    /// Opens a fresh, paused page whose cluster has a leader.
    async fn new() -> Page {
        LocalStorage::clear();
        Page::open().await
    }

    /// Opens a page with the storage of earlier ones.
    async fn open() -> Page {
        crate::supply_english();
        let root: HtmlElement = document().create_element("div").expect("an element").unchecked_into();
        document().body().expect("a body").append_child(&root).expect("it has room");
        let handle = yew::Renderer::<App>::with_root(root.clone().into()).render();
        let page = Page { root, handle };
        page.wait_for_render().await;
        page.press("Escape").await;
        // Opens *Commands*, and lets the field run each line exactly as it is written.
        for selector in [".dock > :nth-child(2)[aria-pressed=false]", ".exactly input"] {
            page.all(selector).iter().for_each(|it| it.unchecked_ref::<HtmlElement>().click());
            page.wait_for_render().await;
        }
        if page.text(".transport .play").contains("Pause") {
            page.press(" ").await;
            page.type_in("run until leader").await;
        }
        page
    }

    async fn wait_for_render(&self) {
        yew::scheduler::flush().await;
    }

    fn all(&self, selector: &str) -> Vec<Element> {
        let found = self.root.query_selector_all(selector).expect("a selector");
        (0..found.length()).filter_map(|i| found.item(i)?.dyn_into().ok()).collect()
    }

    fn one(&self, selector: &str) -> Element {
        self.all(selector).into_iter().next().unwrap_or_else(|| panic!("there is no {selector}"))
    }

    fn text(&self, selector: &str) -> String {
        self.one(selector).text_content().unwrap_or_default()
    }

    /// Returns the console's last line.
    fn last_line(&self) -> String {
        let lines = self.all(".output > div:last-child > *");
        lines.last().and_then(|line| line.text_content()).expect("something was said")
    }

    /// Returns the statements that buttons and keys caused.
    fn clicked_statements(&self) -> Vec<String> {
        self.all(".output .clicked code").iter().filter_map(|line| line.text_content()).collect()
    }

    /// Types a line and presses Enter.
    async fn type_in(&self, line: &str) {
        let field: HtmlInputElement = self.one("#command").unchecked_into();
        field.set_value(line);
        let bubbles = EventInit::new();
        bubbles.set_bubbles(true);
        let input = Event::new_with_event_init_dict("input", &bubbles).expect("an event");
        field.dispatch_event(&input).expect("it is sent");
        self.wait_for_render().await;
        self.press_on(&field, "Enter").await;
    }

    /// Presses a key where nothing has the focus.
    async fn press(&self, key: &str) {
        self.press_on(&document().body().expect("a body"), key).await;
    }

    async fn press_on(&self, on: &Element, key: &str) {
        let init = KeyboardEventInit::new();
        init.set_bubbles(true);
        init.set_cancelable(true);
        init.set_key(key);
        let event = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &init).expect("an event");
        on.dispatch_event(&event).expect("it is sent");
        self.wait_for_render().await;
    }

    fn unmount(self) {
        self.handle.destroy();
        self.root.remove();
    }
}

fn document() -> Document {
    web_sys::window().and_then(|window| window.document()).expect("a page")
}

#[wasm_bindgen_test]
async fn a_command_is_typed_and_answered() {
    let page = Page::new().await;
    page.type_in("SET x 1").await;
    page.type_in("run 200ms").await;
    page.type_in("GET x").await;
    page.type_in("run 200ms").await;
    let answers: Vec<String> =
        page.all(".output .answer b").iter().filter_map(|line| line.text_content()).collect();
    assert_eq!(answers, ["OK.", "1"]);
    assert_eq!(page.all("[data-entry$=':2'][data-status=applied]").len(), 5, "it is applied everywhere");
    page.unmount();
}

#[wasm_bindgen_test]
async fn a_syntax_error_is_underlined_and_changes_nothing() {
    let page = Page::new().await;
    let before = page.text(".clock");
    page.type_in("kill S9").await;
    assert_eq!(page.text(".output mark"), "S9");
    assert!(page.last_line().contains("S9"), "{}", page.last_line());
    assert_eq!(page.text(".clock"), before);
    page.unmount();
}

#[wasm_bindgen_test]
async fn a_server_a_link_and_a_message_are_reached_by_key() {
    let page = Page::new().await;
    page.press("2").await;
    assert!(page.text(".menu-head").starts_with("S2 "), "{}", page.text(".menu-head"));
    page.press("l").await;
    page.press("c").await;
    page.press("c").await;
    assert_eq!(page.clicked_statements(), ["cut S2 -> S1", "cut S1 -> S2"]);
    page.type_in("run 3ms").await;
    page.press("m").await;
    let message = page.one(".message.selected").get_attribute("data-message").expect("its id");
    page.press("k").await;
    page.press("Delete").await;
    assert_eq!(page.clicked_statements()[2..], [format!("hold {message}"), format!("drop {message}")]);
    page.unmount();
}

#[wasm_bindgen_test]
async fn typed_letters_are_not_shortcuts() {
    let page = Page::new().await;
    let field = page.one("#command");
    page.press_on(&field, "x").await;
    page.press_on(&field, "2").await;
    assert!(page.all(".press-menu").is_empty());
    page.unmount();
}

#[wasm_bindgen_test]
async fn modified_raft_is_marked_on_the_page_and_in_the_window() {
    let page = Page::new().await;
    assert_eq!((document().title(), page.all(".is-modified").len()), ("Raftarium".to_string(), 0));
    page.type_in("break commit-own-term").await;
    page.type_in("step").await; // The sentence about that event says it too.
    assert_eq!(page.text(".status .modified"), "Modified Raft without “count only this term's entries”");
    assert_eq!(page.text(".app").to_lowercase().matches("modified raft").count(), 1);
    assert_eq!(
        (document().title(), page.all(".is-modified").len()),
        ("Modified Raft · Raftarium".to_string(), 1)
    );
    page.type_in("mend commit-own-term").await;
    assert_eq!((document().title(), page.all(".is-modified").len()), ("Raftarium".to_string(), 0));
    page.unmount();
}

#[wasm_bindgen_test]
async fn no_animation_frame_is_requested_while_paused() {
    let asked = Rc::new(Cell::new(0));
    let window = web_sys::window().expect("a window");
    let real: Function =
        Reflect::get(&window, &"requestAnimationFrame".into()).expect("it is there").unchecked_into();
    let count = {
        let (asked, real, window) = (asked.clone(), real.clone(), window.clone());
        Closure::<dyn Fn(JsValue) -> JsValue>::new(move |frame| {
            asked.set(asked.get() + 1);
            real.call1(&window, &frame).expect("it can be asked")
        })
    };
    Reflect::set(&window, &"requestAnimationFrame".into(), count.as_ref()).expect("it can be replaced");
    let page = Page::new().await;
    let before = asked.get();
    assert!(before > 0, "the page asked while it played");
    for _ in 0..5 {
        frame(&window, &real).await;
    }
    assert_eq!(asked.get(), before, "and does not while time stands");
    page.press(" ").await;
    frame(&window, &real).await;
    assert!(asked.get() > before, "until it plays again");
    Reflect::set(&window, &"requestAnimationFrame".into(), &real).expect("it can be put back");
    page.unmount();
}

/// Waits for the browser's next frame.
async fn frame(window: &web_sys::Window, real: &Function) {
    let next = Promise::new(&mut |resolve, _| {
        real.call1(window, &resolve).expect("it can be asked");
    });
    JsFuture::from(next).await.expect("a frame comes");
}

#[wasm_bindgen_test]
async fn a_run_survives_a_reload() {
    let page = Page::new().await;
    page.type_in("set loss=20%").await;
    page.type_in("SET x 1").await;
    page.type_in("run 2s").await;
    page.press("x").await;
    page.type_in("kill S2").await;
    let clock = page.text(".clock");
    page.unmount();

    let page = Page::open().await;
    assert_eq!(page.text(".clock"), clock);
    let verdict = page.text(".status .second-line");
    assert!(verdict.starts_with("Messages are being lost."), "{verdict}");
    assert_eq!(page.all("[data-run='Run 1']").len(), 1);
    let commands = page.text(".output");
    assert!(["set loss=20%", "SET x 1", "kill S2"].iter().all(|line| commands.contains(line)), "{commands}");
    page.unmount();
}

#[wasm_bindgen_test]
async fn an_unreadable_saved_run_is_reported_and_kept() {
    LocalStorage::clear();
    let storage = LocalStorage::raw();
    storage.set_item("raftarium.open", "Mine").expect("there is room");
    storage.set_item("raftarium.run.Mine", "\u{0}not a run").expect("there is room");
    let page = Page::open().await;
    assert!(page.text(".output").contains("The run Mine cannot be read"), "{}", page.text(".output"));
    page.type_in("kill S2").await;
    let kept = storage.get_item("raftarium.run.Mine").expect("it can be asked");
    assert_eq!(kept.as_deref(), Some("\u{0}not a run"));
    let mut names = (0..LocalStorage::length()).filter_map(|place| storage.key(place).ok().flatten());
    assert!(names.any(|name| name.starts_with("raftarium:/") && name.ends_with(":run.Run 1")));
    page.unmount();
}

#[wasm_bindgen_test]
async fn the_caption_describes_single_events_only_while_stepping() {
    let page = Page::new().await;
    page.press("ArrowRight").await;
    assert_eq!(page.all(".caption.is-event").len(), 1);
    page.press(" ").await;
    assert_eq!(page.all(".caption.is-event").len(), 0);
    page.unmount();
}
