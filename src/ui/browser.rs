//! The browser layer: runs the model's side effects and turns global DOM events into messages.

pub(crate) mod address;
pub mod addresses;
pub(crate) mod announcer;
pub(crate) mod article;
pub(crate) mod canvas;
pub(crate) mod clipboard;
pub(crate) mod double_press;
pub(crate) mod dropped_files;
pub(crate) mod fetching;
pub(crate) mod files;
pub(crate) mod focus;
mod globals;
pub(crate) mod handout;
#[doc(hidden)]
pub mod language;
pub(crate) mod lectures;
pub(crate) mod lessons;
pub(crate) mod live;
pub(crate) mod message_log;
pub mod notes;
pub(crate) mod one_file;
pub mod picker;
pub mod picture;
pub(crate) mod platform;
pub(crate) mod presentation;
pub(crate) mod printing;
pub(crate) mod releases;
pub(crate) mod run_files;
pub(crate) mod site;
pub(crate) mod storage;
pub(crate) mod turns;
pub(crate) mod worker;
pub mod worker_side;
mod zoom;

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{
    DragEvent, Element, Event, FocusOptions, HtmlElement, HtmlInputElement, HtmlTextAreaElement,
    KeyboardEvent, UiEvent,
};
use yew::Callback;

use crate::recording::Bound;
use crate::ui::base::ids::{COMMAND_LINE_ID, NOTE_FIELD_ID, OPEN_TAB_ID};
pub(crate) use crate::ui::browser::globals::{document, window};
use crate::ui::browser::storage::Local;
use crate::ui::state::features::inspector::highlight::ATTRIBUTES;
use crate::ui::state::features::lessons::effects::LessonEffect;
use crate::ui::state::features::pictures::state::Format;
use crate::ui::state::features::runs::saved_run;
use crate::ui::state::features::runs::storage::{list_runs, load_last_open, load_progress, student};
use crate::ui::state::features::share::embed;
use crate::ui::state::model::action::{Action, ToolAction};
use crate::ui::state::model::input::Input;
use crate::ui::state::model::keys::{self, PhysicalKey};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::{Effect, Msg};
use crate::ui::state::model::page::Page;
use crate::ui::state::model::panes::Panes;
use crate::ui::state::model::press::{Focus, KeyPress};
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::ui::state::model::screen::{Preferences, TextSize, Theme};
use crate::ui::state::model::services::Services;
use crate::ui::state::model::tickets;
use crate::ui::state::model::visitor::Visitor;
use crate::ui::state::shell::model::{Model, StartupInput};
use crate::ui::state::shell::outgoing::Outgoing;
use crate::ui::state::shell::storage::{has_open_work, run_effect, run_requests, save_by_copy};
use crate::ui::state::shell::typing::WordTracker;

const THEME_KEY: &str = "theme";
const LETTER_SHORTCUTS_KEY: &str = "letters";
const INPUT_HISTORY_KEY: &str = "history";
const WORDS_KEY: &str = "words";
const TEXT_SIZE_KEY: &str = "text-size";
const EXAMPLE_KEY: &str = "example";
const DAILY_KEY: &str = "daily";
const PANES_KEY: &str = "panes";
const DARK_THEME_QUERY: &str = "(prefers-color-scheme: dark)";
pub(crate) const REDUCED_MOTION_QUERY: &str = "(prefers-reduced-motion: reduce)";

/// Reads the saved state and the system's preferences.
pub fn startup_input() -> StartupInput {
    let query = window().location().search().unwrap_or_default();
    let embedded = embed::is_requested(&query);
    let theme = embed::requested_theme(&query).filter(|_| embedded).map(String::from);
    // An embed neither restores nor saves the user's runs.
    let here = if embedded { None } else { storage::load_last_open_in_tab() };
    let mut panes =
        load_setting(PANES_KEY).filter(|_| !embedded).map(|panes| Panes::read(&panes)).unwrap_or_default();
    // Only the URL decides which picture takes the ring's place. Ignore the value that an earlier release may have saved.
    panes.set_picture(embed::requested_picture(&query));
    StartupInput {
        preferences: Preferences {
            theme: theme
                .or_else(|| load_setting(THEME_KEY))
                .map_or(Theme::System, |theme| Theme::named(&theme)),
            letters: load_letter_shortcuts(),
        },
        dark_system: matches_media(DARK_THEME_QUERY),
        history: load_setting(INPUT_HISTORY_KEY)
            .map_or_else(Vec::new, |lines| lines.lines().map(String::from).collect()),
        reduced_motion: matches_media(REDUCED_MOTION_QUERY),
        runs: list_runs(&Local),
        progress: load_progress(&Local),
        student: student::load_current(&Local),
        returns: here.is_some(),
        left_open: if embedded { None } else { here.or_else(|| load_last_open(&Local)) },
        panes,
        embedded,
        fragment: current_fragment(),
        wants_paper_words: wants_paper_words(),
        text_size: TextSize::named(&load_setting(TEXT_SIZE_KEY).unwrap_or_default()),
        close_up: embed::requested_close_up(&query),
        has_seen_example: storage::get(EXAMPLE_KEY).is_some(),
        daily_challenge: storage::get(DAILY_KEY),
        services: Services {
            stopwatch: live::page_time_ms,
            memory_limit: Some(Bound { taken: wasm_memory_bytes, most: 62_000_000 }),
            is_one_file: one_file::is_running(),
            ..Services::default()
        },
    }
}

/// Returns whether the address asks for the paper's words, or else whether the visitor has chosen them before.
/// Returns `None` if neither has chosen any words.
pub(crate) fn wants_paper_words() -> Option<bool> {
    let query = window().location().search().unwrap_or_default();
    match embed::requests_paper_words(&query) {
        None if !embed::is_requested(&query) => load_setting(WORDS_KEY).map(|words| words == "paper"),
        requested => requested,
    }
}

/// Returns whether the command field has text. The model may not have heard of it yet.
pub(crate) fn has_typed_text() -> bool {
    let field = document().get_element_by_id(COMMAND_LINE_ID);
    field.is_some_and(|field| !field.unchecked_ref::<HtmlTextAreaElement>().value().is_empty())
}

/// Saves the choice of words. An address that names other words would undo it at a reload, so they are taken out.
fn save_words(visitor: &Visitor) {
    let Some(wants) = visitor.wants_paper_words.filter(|it| Some(*it) != wants_paper_words()) else { return };
    save_setting(WORDS_KEY, if wants { "paper" } else { "everyday" });
    if let Ok(url) = window().location().href().and_then(|address| web_sys::Url::new(&address)) {
        url.search_params().delete("words");
        // A sandboxed iframe may refuse, which is harmless.
        let _ =
            window().history().and_then(|it| it.replace_state_with_url(&it.state()?, "", Some(&url.href())));
    }
}

/// Returns whether an input method takes a key. Safari ends the composition before it reports Enter, and then only the
/// key code tells.
pub(crate) fn is_for_input_method(event: &KeyboardEvent) -> bool {
    const INPUT_METHOD_KEY_CODE: u32 = 229;
    event.is_composing() || event.key_code() == INPUT_METHOD_KEY_CODE
}

fn current_fragment() -> String {
    window().location().hash().unwrap_or_default()
}

fn matches_media(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Returns the callback for the replies to an effect, which adds their ticket.
pub(crate) fn reply_to(effect: &Effect, page: &Page, send: &Callback<Msg>) -> Callback<Reply> {
    let ticket = tickets::issue(page, effect);
    send.reform(move |reply| Msg::Reply(ticket, reply))
}

/// Does what can't wait until the page is drawn. If the storage is full, the next visit merely chooses again.
pub(crate) fn send_out(outgoing: Outgoing) {
    outgoing.announcements.into_iter().for_each(announcer::add_answer);
    outgoing.history_changes.into_iter().for_each(address::change_history);
    outgoing.article_events.iter().for_each(|event| article::post(event));
    if !outgoing.platform_commits.is_empty() {
        platform::send(&outgoing.platform_commits);
    }
    if outgoing.has_written_example {
        storage::set(EXAMPLE_KEY, "true");
    }
    if let Some(challenge) = outgoing.daily_challenge {
        storage::set(DAILY_KEY, &challenge);
    }
}

/// Runs a side effect that the model requested.
pub fn run(effect: Effect, model: &mut Model, send: &Callback<Msg>) {
    use Effect::{Download, Export, ExportHistory, SaveAs, SavePicture};
    let reply = reply_to(&effect, &model.page(), send);
    // A browser blocks such a download without a word. A page on a disk has no origin either, but may download.
    if matches!(
        effect,
        Download { .. } | SavePicture(_, Format::Png | Format::Svg) | SaveAs | Export | ExportHistory
    ) && window().origin() == "null"
        && !one_file::is_running()
    {
        reply.emit(Reply::Failed("If no file arrives, this frame's sandbox lacks allow-downloads.".into()));
    }
    match effect {
        Effect::FillLine => {
            with_element(COMMAND_LINE_ID, |line| {
                line.unchecked_ref::<HtmlTextAreaElement>().set_value(&model.page().screen.field.input);
                Ok(())
            });
        }
        Effect::SelectLine => with_element(COMMAND_LINE_ID, |line| {
            line.unchecked_ref::<HtmlTextAreaElement>().select();
            Ok(())
        }),
        Effect::FocusCommand => focus_command(&model.page(), send),
        Effect::FocusNote => with_element(NOTE_FIELD_ID, HtmlElement::focus),
        // The list of tools keeps the focus while the arrow keys go through it.
        Effect::FocusRail if matches!(document().query_selector(".tool-head :focus"), Ok(Some(_))) => {}
        Effect::FocusRail => with_element(OPEN_TAB_ID, HtmlElement::focus),
        Effect::Paint => apply_preferences(&model.page()),
        // If copying is forbidden, the user can still select the text.
        Effect::Copy(text) => copy_text(&text, send),
        Effect::SavePreferences => {
            save_setting(THEME_KEY, model.page().visitor.preferences.theme.name());
            save_setting(LETTER_SHORTCUTS_KEY, letter_shortcuts_value(model.page().visitor));
            save_setting(TEXT_SIZE_KEY, model.page().visitor.text_size.name());
            save_words(model.page().visitor);
        }
        Effect::CopyAddress { fragment, frame } => copy_page_url(&fragment, frame, send),
        Effect::SaveInputHistory => {
            save_setting(INPUT_HISTORY_KEY, &model.page().visitor.input_history.lines.join("\n"))
        }
        Effect::Download { name, text } => files::download_text(&name, &text),
        Effect::SaveOneFile(file) => spawn_local(handout::save(Ok(file), reply)),
        Effect::SavePicture(view, format) => files::save_picture(&model.page(), view, format, &reply),
        Effect::SaveRun
        | Effect::RenameRun(_)
        | Effect::SaveClosedRun { .. }
        | Effect::OpenNoRun
        | Effect::FetchRun(_)
        | Effect::DeleteRun(_)
        | Effect::TrashRun { .. }
        | Effect::Learn(
            LessonEffect::SaveProgress(_) | LessonEffect::LoadStudent(_) | LessonEffect::SaveIdentity(_),
        ) => send_all(run_effect(&Local, model, &effect), send),
        Effect::SavePanes => {
            save_setting(PANES_KEY, &model.page().screen.panes_to_save(model.page().surface).write())
        }
        Effect::CloseDrafts => {
            // Dispatching our own event cannot fail.
            let closed = Event::new("close-folder").map(|event| window().dispatch_event(&event));
            drop(closed);
        }
        Effect::Learn(chore) => lessons::run(chore, send),
        Effect::FindRelease { name, fragment } => releases::find(name, fragment, reply),
        Effect::Import => run_files::choose_and_open(tickets::issue(&model.page(), &effect), send.clone()),
        Effect::SaveAs => {
            model.activity().run().into_iter().for_each(|run| run_files::save_as(run, send.clone()))
        }
        Effect::Export => {
            if let Some(run) = model.activity().run() {
                files::download_text(&format!("{}.raft", run.name), &saved_run::write(run));
            }
        }
        Effect::ExportHistory => model.activity().run().into_iter().for_each(run_files::export_history),
        Effect::Order(statement) => live::send_statement(statement, reply),
        // `App` runs these itself, because it owns the workers and connections.
        Effect::Search(_)
        | Effect::EndSearch
        | Effect::Connect { .. }
        | Effect::Judge(_)
        | Effect::OpenNotes
        | Effect::LeaveLine => {}
    }
}

/// Saves the open run and what the tab keeps over a reload, because the page closes or is hidden.
pub(crate) fn save_before_closing(model: &Model, send: &Callback<Msg>) {
    if !has_open_work(&model.page()) {
        return presentation::save_tab_memory(&model.page());
    }
    let (saved, replies) = save_by_copy(&Local, model);
    presentation::save_tab_memory(&saved.page());
    send_all(replies, send);
}

/// Runs what the model has requested of the storage.
pub(crate) fn run_storage_requests(model: &mut Model, send: &Callback<Msg>) {
    send_all(run_requests(&Local, model), send);
}

fn send_all(messages: Vec<Msg>, send: &Callback<Msg>) {
    messages.into_iter().for_each(|msg| send.emit(msg));
}

/// Reports that another tab has written to the storage. A page misses that while it is in the back-forward cache.
pub(crate) fn listen_to_other_tabs(send: &Callback<Msg>) -> [EventListener; 2] {
    ["storage", "pageshow"].map(|name| {
        let send = send.clone();
        on_window(name, move |event| {
            if name == "storage" || Reflect::get(event, &"persisted".into()).is_ok_and(|it| it.is_truthy()) {
                send.emit(Input::StorageChanged.into());
            }
        })
    })
}

/// The value of a disabled option, in storage and in attributes.
const OFF: &str = "off";

fn letter_shortcuts_value(visitor: &Visitor) -> &'static str {
    if visitor.preferences.letters { "on" } else { OFF }
}

/// Writes the theme, mode, text size and shortcut setting to the root element, where CSS and the key handler read them.
pub fn apply_preferences(page: &Page) {
    let visitor = page.visitor;
    let mode = if page.surface.has_large_type() { "present" } else { "desk" };
    if let Some(root) = document().document_element() {
        for (name, value) in [
            ("data-theme", visitor.preferences.theme.name()),
            ("data-mode", mode),
            ("data-text-size", visitor.text_size.name()),
            ("data-letters", letter_shortcuts_value(page.visitor)),
        ] {
            // This fails only for invalid attribute names.
            let _ = root.set_attribute(name, value);
        }
    }
}

fn with_element(id: &str, handler: impl FnOnce(&HtmlElement) -> Result<(), JsValue>) {
    let line = document().get_element_by_id(id).and_then(|line| line.dyn_into::<HtmlElement>().ok());
    if let Some(line) = line {
        // None of the operations fails for an element in the document.
        let _ = handler(&line);
    }
}

/// Returns whether the browser allows the page to use local storage.
pub(crate) fn can_use_storage() -> bool {
    Reflect::get(&window(), &"localStorage".into()).is_ok_and(|storage| storage.is_object())
}

/// Reads a setting, which is kept as JSON.
fn load_setting(name: &str) -> Option<String> {
    serde_json::from_str(&storage::get(name)?).ok()
}

fn save_setting(name: &str, value: &str) {
    // If storage is full, only a preference is lost.
    storage::set(name, &serde_json::Value::from(value).to_string());
}

/// Returns the key of an event as the shortcuts name it; `None` if a control, an input method or the browser takes the key.
pub(crate) fn read_key(event: &KeyboardEvent) -> Option<KeyPress> {
    if event.default_prevented() || is_for_input_method(event) {
        return None;
    }
    let (alt, control) = (event.alt_key(), event.ctrl_key());
    let physical = PhysicalKey {
        code: &event.code(),
        number: event.key_code(),
        has_shift: event.shift_key(),
        has_alt: alt,
    };
    let key = keys::normalise(event.key(), physical)?;
    // Windows reports AltGr as Ctrl and Alt.
    let (command, letters) = (control && !alt || event.meta_key(), are_letter_shortcuts_on());
    Some(KeyPress { key, shift: event.shift_key(), command, on: focus_of(event), letters })
}

/// Returns whether the visitor allows single letters as shortcuts, according to the saved preferences.
pub(crate) fn load_letter_shortcuts() -> bool {
    load_setting(LETTER_SHORTCUTS_KEY).is_none_or(|letters| letters != OFF)
}

/// Installs the global event listeners. `on_close` is called when the page is closed.
pub fn listen(send: &Callback<Msg>, on_close: Callback<()>) -> Vec<EventListener> {
    let keeper = send.clone();
    let double_press = double_press::listen(send.clone());
    let send = send.clone();
    let mut word = WordTracker::default();
    let pressed = move |event: &Event| {
        let event: &KeyboardEvent = event.unchecked_ref();
        let Some(press) = read_key(event) else { return };
        let press = presentation::name_clicker_key(press, event);
        let shortcut = presentation::message_for(&press, event).or_else(|| keys::message_for(&press));
        // What Escape closes depends on the focus. A key that is held down must not close one thing after another.
        let is_escape = matches!(shortcut, Some(Action::Escape)) && !event.repeat();
        let is_text = word.is_text(&press, event.time_stamp());
        let msg = match is_escape || is_text {
            true => Some(Msg::Input(Input::Key { press, at: event.time_stamp() })),
            false => shortcut.map(Msg::from),
        };
        if let Some(msg) = msg {
            event.prevent_default();
            send.emit(msg);
        }
    };
    let mut listeners = vec![
        double_press,
        on_window("keydown", pressed),
        on_window("click", address::on_click),
        on_window("mousedown", blur_after_click),
        on_window("whole", |_| announcer::start().unwrap_or_default()),
        on_window("pagehide", move |_| on_close.emit(())),
        on_media_change(REDUCED_MOTION_QUERY, keeper.reform(|it| Input::ReducedMotion(it).into())),
        on_media_change(DARK_THEME_QUERY, keeper.reform(|it| Input::DarkSystem(it).into())),
    ];
    listeners.extend(["pointerover", "focusin"].map(|name| on_hover(name, keeper.clone())));
    let folder = keeper.clone();
    listeners.push(on_window("folder", move |event| {
        let report = Reflect::get(event, &"detail".into()).ok().and_then(|report| report.as_string());
        report.into_iter().for_each(|report| folder.emit(Input::FolderRead(report).into()));
    }));
    listeners.extend(address::listen(&keeper));
    listeners.extend(zoom::listen());
    listeners.extend(listen_for_dropped_files(&keeper));
    listeners
}

/// Reports whether a media query matches, whenever that changes. A change while the page loads is reported afterwards,
/// because its handler would freeze the page until the last part of the WebAssembly has arrived.
fn on_media_change(query: &'static str, report: Callback<bool>) -> EventListener {
    let matched_at_start = matches_media(query);
    let mut listener = None;
    on_window("whole", move |_| {
        let Ok(Some(list)) = window().match_media(query) else { return };
        if list.matches() != matched_at_start {
            report.emit(list.matches());
        }
        let report = report.clone();
        listener.replace(EventListener::new(&list, "change", move |_| report.emit(matches_media(query))));
    })
}

fn are_letter_shortcuts_on() -> bool {
    let root = document().document_element();
    root.and_then(|root| root.get_attribute("data-letters")).is_none_or(|letters| letters != OFF)
}

/// Sends a message whenever the hovered or focused item changes.
fn on_hover(name: &'static str, send: Callback<Msg>) -> EventListener {
    let mut before = Some(None);
    on_window(name, move |event| {
        let at = hovered_item(event);
        if at.is_none() && is_within(event, ".history") {
            // The history's marks are not separate elements, so it reports hovering itself.
            before = None;
        } else if before.as_ref() != Some(&at) {
            before = Some(at.clone());
            send.emit(Input::PointAt(at).into());
        }
    })
}

/// Copies the page's URL with `fragment`, or an `<iframe>` of that URL if `frame` gives a size.
fn copy_page_url(fragment: &str, frame: Option<(u32, u32)>, send: &Callback<Msg>) {
    let Some(page) = &site::shared_url() else { return };
    let text = match frame {
        Some(size) => embed::snippet(page, fragment, size),
        None => format!("{page}{fragment}"),
    };
    copy_text(&text, send);
}

fn copy_text(text: &str, send: &Callback<Msg>) {
    let send = send.clone();
    clipboard::copy(text, move |done| send.emit(Msg::Reply(Ticket::Page, Reply::Copied(done))));
}

/// Opens the files that are dropped anywhere on the page.
fn listen_for_dropped_files(send: &Callback<Msg>) -> [EventListener; 2] {
    let send = send.clone();
    let dropped = move |event: &Event| {
        event.prevent_default();
        if let Some(data) = event.dyn_ref::<DragEvent>().and_then(DragEvent::data_transfer) {
            dropped_files::open_dropped(&data, send.clone());
        }
    };
    [on_window("dragover", |event| event.prevent_default()), on_window("drop", dropped)]
}

/// Returns the size of the WebAssembly memory in bytes. It never shrinks.
pub fn wasm_memory_bytes() -> usize {
    let memory: js_sys::WebAssembly::Memory = wasm_bindgen::memory().unchecked_into();
    js_sys::ArrayBuffer::from(memory.buffer()).byte_length() as usize
}

/// Returns the milliseconds since the page loaded. Inside an event handler it returns the event's timestamp,
/// so that all statements of one gesture get the same time.
pub fn now() -> f64 {
    let Some(window) = web_sys::window() else { return 0.0 };
    let event = window.event().dyn_into().ok().map(|event: Event| event.time_stamp());
    event.or_else(|| Some(window.performance()?.now())).unwrap_or_default()
}

/// Makes the browser ask for confirmation before the page is closed.
pub fn ask_before_leaving() -> EventListener {
    on_window("beforeunload", |event| {
        event.prevent_default();
        // Chrome before 119 asks only if this is set. Setting it can't fail.
        let _ = Reflect::set(event, &"returnValue".into(), &JsValue::TRUE);
    })
}

/// Highlights exactly the elements that match these selectors.
pub fn highlight(highlighted: &[String]) {
    let rule = if highlighted.is_empty() {
        String::new()
    } else {
        format!(":is({}) {{ --lit: 1; {HIGHLIGHT_STYLE} }}", highlighted.join(","))
    };
    // A browser without constructable stylesheets shows no highlights.
    let replaced = own_stylesheet().and_then(|sheet| {
        let replace: Function = Reflect::get(&sheet, &"replaceSync".into())?.dyn_into()?;
        replace.call1(&sheet, &rule.into())
    });
    drop(replaced);
}

/// Returns a stylesheet that belongs to the app. In a sandboxed frame it is the only one that may be changed, and the page's
/// policy allows it, unlike a `<style>` element.
fn own_stylesheet() -> Result<JsValue, JsValue> {
    let sheets: Array = Reflect::get(&document(), &"adoptedStyleSheets".into())?.dyn_into()?;
    if sheets.length() == 0 {
        let class: Function = Reflect::get(&window(), &"CSSStyleSheet".into())?.dyn_into()?;
        sheets.push(&Reflect::construct(&class, &Array::new())?);
    }
    Ok(sheets.get(0))
}

/// An outline, because it does not affect the layout.
const HIGHLIGHT_STYLE: &str = "outline: 2px solid var(--ink-2); outline-offset: -1px";

fn is_within(event: &Event, selector: &str) -> bool {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    element.and_then(|element| element.closest(selector).ok().flatten()).is_some()
}

/// Returns the identifying attribute and value of the event's target or its nearest ancestor that has one.
fn hovered_item(event: &Event) -> Option<(&'static str, String)> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let named = ATTRIBUTES.map(|attribute| format!("[{attribute}]")).join(",");
    let element = element.closest(&named).ok().flatten()?;
    ATTRIBUTES.iter().find_map(|attribute| Some((*attribute, element.get_attribute(attribute)?)))
}

/// Calls back when `boot.js` has loaded the second WebAssembly part. Returns `None` if there is nothing to
/// wait for.
pub fn on_second_part_loaded(report: Callback<()>) -> Option<EventListener> {
    let begins = document().document_element()?.has_attribute("data-begins");
    begins.then(|| EventListener::once(&window(), "more", move |_| report.emit(())))
}

/// Calls back once all of the WebAssembly has loaded.
pub(crate) fn on_fully_loaded(loaded: Callback<()>) -> EventListener {
    EventListener::once(&window(), "whole", move |_| loaded.emit(()))
}

fn on_window(event: &'static str, handler: impl FnMut(&Event) + 'static) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(&window(), event, options, handler)
}

/// Removes the focus from a clicked button or log, so that Space and the arrows keep controlling playback.
/// Activation by a screen reader keeps the focus, as does a button that has prevented the default.
fn blur_after_click(event: &Event) {
    if event.unchecked_ref::<UiEvent>().detail() == 0 || event.default_prevented() {
        return;
    }
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let button = target.and_then(|target| target.closest("button, .log-scroll").ok().flatten());
    if let Some(button) = button {
        event.prevent_default();
        // Focus it briefly, so that Tab continues from here. Scrolling would take the button from under the pointer.
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = button.dyn_into::<HtmlElement>().map(|button| button.focus_with_options(&options));
        // An iframe receives no keys until its window has the focus.
        let _ = window().focus();
        let focused = document().active_element().and_then(|focused| focused.dyn_into::<HtmlElement>().ok());
        let _ = focused.map(|focused| focused.blur());
    }
}

fn focus_of(event: &KeyboardEvent) -> Focus {
    let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if document().query_selector("dialog[open]").is_ok_and(|dialog| dialog.is_some()) {
        return Focus::Dialog;
    }
    match element {
        Some(element) if element.has_type::<HtmlInputElement>() => focus_of_input(element.unchecked_ref()),
        Some(element) => match element.tag_name().as_str() {
            "BUTTON" if element.get_attribute("role").is_some_and(|role| role == "tab") => Focus::Choice,
            "BUTTON" | "A" | "SUMMARY" => Focus::Button,
            "SELECT" => Focus::Choice,
            "TEXTAREA" => Focus::Text,
            _ if element.class_list().contains("log-scroll") => Focus::Wide,
            _ => Focus::Page,
        },
        None => Focus::Page,
    }
}

fn focus_of_input(input: &HtmlInputElement) -> Focus {
    match input.type_().as_str() {
        "range" => Focus::Slider,
        "radio" | "checkbox" => Focus::Choice,
        _ => Focus::Text,
    }
}

/// Focuses the command field. Where the frame has no room for the field, opens the tool that brings it along.
fn focus_command(page: &Page, send: &Callback<Msg>) {
    let is_visible =
        document().get_element_by_id(COMMAND_LINE_ID).is_some_and(|field| field.client_width() > 0);
    if is_visible {
        with_element(COMMAND_LINE_ID, HtmlElement::focus);
    } else if page.screen.tool() != Some(Tool::Commands) {
        send.emit(ToolAction::Open(Tool::Commands).into());
    }
}
