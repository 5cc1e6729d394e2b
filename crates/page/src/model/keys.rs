//! The table of actions and their shortcuts. Key handling, the list of shortcuts, tooltips and the command
//! palette are all derived from it.
//!
//! As WCAG 2.1.4 requires, single-letter shortcuts can be turned off. They are also inactive in text fields,
//! and a focused control keeps the keys that it handles itself.

use Group::{Between, Clusters, Console, Lessons, Screen, Servers, Time};

use crate::base::direction::Direction;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::{Command, FieldAction, UserAction};
use crate::features::commands::console::edit::Edit;
use crate::features::events::state::EventListAction;
use crate::features::history::scrubbing::HistoryAction;
use crate::features::lessons::state::LessonAction;
use crate::features::result_codes::state::MarksAction;
use crate::features::runs::state::RunsAction;
use crate::features::share::state::ShareAction;
use crate::features::why::state::ExplainAction;
use crate::model::action::{
    Action, DownloadAction, OpenAction, PageAction, RingAction, SeekAction, SelectableKind, TimeAction,
    ToolAction,
};
use crate::model::layout::{Section, Tool};
use crate::model::panes::Pane;
use crate::model::press::{Focus, KeyPress};
use crate::model::screen::Dialog;
use crate::words::language::{Phrase, phrase};

/// An action that a shortcut or the palette can run.
#[derive(Clone, Debug, PartialEq)]
pub struct NamedAction {
    /// The label shown to the user.
    pub name: Phrase,
    pub group: Group,
    /// The shortcuts, as DOM key names with an optional prefix `Shift+` or `Mod+` (Ctrl or ⌘).
    pub keys: &'static [&'static str],
    pub msg: Action,
}

/// A category of actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// Playback and seeking.
    Time,
    /// Lessons and challenges.
    Lessons,
    /// The selected server.
    Servers,
    /// All servers at once.
    Clusters,
    /// The selected link or message.
    Between,
    Console,
    /// Panes, dialogs and appearance.
    Screen,
}

impl Group {
    /// All groups, in display order.
    pub const ALL: [Group; 7] = [Time, Lessons, Servers, Clusters, Between, Console, Screen];

    pub fn title(self) -> &'static str {
        match self {
            Time => phrase!("message.time").text(),
            Lessons => phrase!("message.lessons").text(),
            Servers => phrase!("message.selected_server").text(),
            Clusters => phrase!("message.cluster").text(),
            Between => phrase!("message.links_messages").text(),
            Console => phrase!("message.console").text(),
            Screen => phrase!("message.screen").text(),
        }
    }
}

const fn action(group: Group, name: Phrase, keys: &'static [&'static str], msg: Action) -> NamedAction {
    NamedAction { name, group, keys, msg }
}

/// All actions that do not depend on the run.
pub const ACTIONS: &[NamedAction] = &[
    action(Time, phrase!("message.play_pause"), &["Space", "."], Action::Time(TimeAction::PlayOrPause)),
    action(
        Time,
        phrase!("message.next_event"),
        &["ArrowRight"],
        Action::Seek(SeekAction::Step(Direction::Onward)),
    ),
    action(
        Time,
        phrase!("message.previous_event"),
        &["ArrowLeft"],
        Action::Seek(SeekAction::Step(Direction::Back)),
    ),
    action(
        Time,
        phrase!("message.next_turning"),
        &["Shift+ArrowRight"],
        Action::Seek(SeekAction::GoToTurningPoint(Direction::Onward)),
    ),
    action(
        Time,
        phrase!("message.previous_turning"),
        &["Shift+ArrowLeft"],
        Action::Seek(SeekAction::GoToTurningPoint(Direction::Back)),
    ),
    action(Time, phrase!("message.slower"), &["["], Action::Time(TimeAction::Slower)),
    action(Time, phrase!("message.faster"), &["]"], Action::Time(TimeAction::Faster)),
    action(Time, phrase!("message.undo"), &["Mod+z"], Action::Branch(BranchAction::Undo)),
    action(Time, phrase!("message.redo"), &["Mod+Shift+z", "Mod+y"], Action::Branch(BranchAction::Redo)),
    action(Time, phrase!("message.branches_of"), &[], Action::Show(Dialog::Branches)),
    action(Time, phrase!("message.share_run"), &[], Action::Share(ShareAction::Show)),
    action(Time, phrase!("message.assignment_link"), &[], Action::Share(ShareAction::Assign)),
    action(
        Time,
        phrase!("message.zoom_into"),
        &["+", "="],
        Action::History(HistoryAction::Zoom { factor: 0.5, x: None }),
    ),
    action(
        Time,
        phrase!("message.zoom_out"),
        &["-"],
        Action::History(HistoryAction::Zoom { factor: 2.0, x: None }),
    ),
    action(Time, phrase!("message.show_whole"), &["0"], Action::History(HistoryAction::Whole)),
    action(Time, phrase!("message.scroll_history"), &["<", ","], Action::History(HistoryAction::Pan(-200.0))),
    action(Time, phrase!("message.scroll_history_right"), &[">"], Action::History(HistoryAction::Pan(200.0))),
    action(Time, phrase!("message.go_start"), &["Home"], Action::Seek(SeekAction::Start)),
    action(Time, phrase!("message.go_latest"), &["End"], Action::Seek(SeekAction::Latest)),
    action(Time, phrase!("message.add_note"), &["j"], Action::Events(EventListAction::Write)),
    action(Time, phrase!("message.before_violation"), &[], Action::Seek(SeekAction::BeforeViolation)),
    action(Lessons, phrase!("message.lessons_challenges"), &[], Action::Lesson(LessonAction::Show)),
    action(Lessons, phrase!("message.lecturer_notes"), &[], Action::Page(PageAction::OpenNotes)),
    action(Lessons, phrase!("message.verify_codes"), &[], Action::Marks(MarksAction::Show(None))),
    action(Lessons, phrase!("message.todays_challenge"), &[], Action::Lesson(LessonAction::OpenDaily)),
    action(Lessons, phrase!("message.next_step"), &["n"], Action::Lesson(LessonAction::Next)),
    action(Lessons, phrase!("message.previous_step"), &["b"], Action::Lesson(LessonAction::Back)),
    action(Lessons, phrase!("message.next_step_without"), &["PageDown"], Action::GoToStop(Direction::Onward)),
    action(Lessons, phrase!("message.step_before"), &["PageUp"], Action::GoToStop(Direction::Back)),
    action(
        Servers,
        phrase!("message.crash_start"),
        &["x"],
        Action::Command(Command::Shortcut(UserAction::CrashOrStart)),
    ),
    action(
        Servers,
        phrase!("message.time_out"),
        &["t"],
        Action::Command(Command::Shortcut(UserAction::TimeOut)),
    ),
    action(
        Servers,
        phrase!("message.isolate"),
        &["i"],
        Action::Command(Command::Shortcut(UserAction::Isolate)),
    ),
    action(
        Servers,
        phrase!("message.pause_it"),
        &[],
        Action::Command(Command::Shortcut(UserAction::PauseOrResume)),
    ),
    action(
        Servers,
        phrase!("message.slow_its_clock"),
        &[],
        Action::Command(Command::Shortcut(UserAction::SlowClock)),
    ),
    action(
        Servers,
        phrase!("message.take_snapshot"),
        &[],
        Action::Command(Command::Shortcut(UserAction::Snapshot)),
    ),
    action(
        Servers,
        phrase!("message.make_leader"),
        &[],
        Action::Command(Command::Shortcut(UserAction::MakeLeader)),
    ),
    action(
        Servers,
        phrase!("message.make_voter"),
        &[],
        Action::Command(Command::Shortcut(UserAction::Promote)),
    ),
    action(
        Servers,
        phrase!("message.remove_it"),
        &[],
        Action::Command(Command::Shortcut(UserAction::Remove)),
    ),
    action(
        Clusters,
        phrase!("message.heal_everything"),
        &["h"],
        Action::Command(Command::Shortcut(UserAction::Heal)),
    ),
    action(Clusters, phrase!("message.partition_group"), &["g"], Action::Ring(RingAction::StartGrouping)),
    action(
        Clusters,
        phrase!("message.add_server"),
        &[],
        Action::Command(Command::Shortcut(UserAction::AddServer)),
    ),
    action(Clusters, phrase!("message.set_x"), &[], Action::Command(Command::Shortcut(UserAction::SetX))),
    action(
        Between,
        phrase!("message.select_next"),
        &["l"],
        Action::Ring(RingAction::SelectNext(SelectableKind::Link)),
    ),
    action(
        Between,
        phrase!("message.select_next_message"),
        &["m"],
        Action::Ring(RingAction::SelectNext(SelectableKind::Message)),
    ),
    action(
        Between,
        phrase!("message.cut_link"),
        &["c"],
        Action::Command(Command::Shortcut(UserAction::CutOrCopy)),
    ),
    action(
        Between,
        phrase!("message.hold_release"),
        &["k"],
        Action::Command(Command::Shortcut(UserAction::Hold)),
    ),
    action(
        Between,
        phrase!("message.delay_message"),
        &["e"],
        Action::Command(Command::Shortcut(UserAction::Delay)),
    ),
    action(
        Between,
        phrase!("message.deliver_message"),
        &["r"],
        Action::Command(Command::Shortcut(UserAction::Deliver)),
    ),
    action(
        Between,
        phrase!("message.drop_message"),
        &["Delete"],
        Action::Command(Command::Shortcut(UserAction::Drop)),
    ),
    action(Between, phrase!("message.why_explain"), &["w"], Action::Explain(ExplainAction::Selected)),
    action(Console, phrase!("message.type_command"), &["/"], Action::Field(FieldAction::Focus)),
    action(Console, phrase!("message.copy_console"), &[], Action::Edit(Edit::Copy)),
    action(Console, phrase!("message.clear_console"), &[], Action::Edit(Edit::Clear)),
    action(Screen, phrase!("message.do_anything"), &["Mod+k"], Action::Show(Dialog::Palette)),
    action(Screen, phrase!("message.all_keys"), &["?"], Action::Show(Dialog::Keys)),
    action(Screen, phrase!("message.presenter_view"), &["p"], Action::Page(PageAction::Present)),
    action(Screen, phrase!("message.dark_light"), &["d"], Action::Page(PageAction::ChangeTheme)),
    action(Screen, phrase!("message.appearance"), &[], Action::Show(Dialog::Preferences)),
    action(Screen, phrase!("message.hide_show"), &["\\"], Action::Tool(ToolAction::Fold)),
    action(Screen, phrase!("message.close_deselect"), &["Escape"], Action::Escape),
    action(Screen, phrase!("message.show_console"), &[], Action::Tool(ToolAction::Open(Tool::Commands))),
    action(Screen, phrase!("message.show_history"), &["v"], Action::Tool(ToolAction::Toggle(Pane::History))),
    action(Screen, phrase!("message.show_chart"), &[], Action::Tool(ToolAction::Toggle(Pane::Chart))),
    action(Screen, phrase!("message.show_inspector"), &[], Action::Tool(ToolAction::Toggle(Pane::Inspector))),
    action(Screen, phrase!("message.show_legend"), &[], Action::Tool(ToolAction::Toggle(Pane::Legend))),
    action(Screen, phrase!("message.all_scenarios"), &[], Action::Show(Dialog::Scenarios)),
    action(Screen, phrase!("message.start_over"), &[], Action::Open(OpenAction::OpeningScreen)),
    action(Clusters, phrase!("message.health_of"), &[], Action::Show(Dialog::Health)),
    action(Clusters, phrase!("message.why_cause"), &[], Action::Tool(ToolAction::Explain)),
    action(Screen, phrase!("message.show_events"), &[], Action::Tool(ToolAction::Open(Tool::Events))),
    action(
        Screen,
        phrase!("message.show_faults"),
        &[],
        Action::Tool(ToolAction::OpenSection(Section::Faults)),
    ),
    action(
        Screen,
        phrase!("message.show_settings"),
        &[],
        Action::Tool(ToolAction::OpenSection(Section::AllSettings)),
    ),
    action(Screen, phrase!("message.show_figures"), &[], Action::Tool(ToolAction::Open(Tool::Figures))),
    action(Screen, phrase!("message.show_rules"), &[], Action::Tool(ToolAction::Open(Tool::Rules))),
    action(
        Screen,
        phrase!("message.show_clients"),
        &[],
        Action::Tool(ToolAction::OpenSection(Section::Clients)),
    ),
    action(Screen, phrase!("message.open_run"), &[], Action::Show(Dialog::Runs)),
    action(Screen, phrase!("message.new_run"), &[], Action::Open(OpenAction::New)),
    action(Screen, phrase!("message.new_run_of"), &[], Action::Show(Dialog::NewRun)),
    action(Screen, phrase!("message.export_run"), &[], Action::Runs(RunsAction::Export)),
    action(Screen, phrase!("message.save_figures"), &[], Action::Download(DownloadAction::Figures)),
    action(Screen, phrase!("offline.title"), &[], Action::Show(Dialog::Offline)),
    action(Screen, phrase!("message.about"), &[], Action::Show(Dialog::About)),
    action(Screen, phrase!("message.save_view"), &[], Action::Show(Dialog::Picture)),
    action(Screen, phrase!("message.export_history"), &[], Action::Runs(RunsAction::ExportHistory)),
];

/// The key label and description of the shortcuts that select a server.
pub const SELECT_SERVER_HELP: (&str, Phrase) = ("1 … 9", phrase!("message.select_server"));

/// Returns the message for a key press, or `None` if the browser should handle it.
pub fn message_for(press: &KeyPress) -> Option<Action> {
    let key = if press.key == " " { "Space" } else { &press.key };
    let ours = match press.on {
        // In a text field, undo and redo apply to the text.
        Focus::Text if press.command && matches!(key, "z" | "Z" | "y") => false,
        _ if press.command => press.on != Focus::Dialog,
        Focus::Dialog => false,
        // A clicker must keep working after a command was typed.
        Focus::Text => matches!(key, "Escape" | "PageDown" | "PageUp"),
        Focus::Button => !matches!(key, "Space" | "Enter"),
        Focus::Choice => !matches!(key, "Space" | "ArrowLeft" | "ArrowRight" | "Home" | "End"),
        Focus::Slider => !matches!(key, "ArrowLeft" | "ArrowRight" | "Home" | "End" | "PageUp" | "PageDown"),
        Focus::Wide => !matches!(key, "ArrowLeft" | "ArrowRight"),
        Focus::Page => true,
    };
    let off = !press.letters && !press.command && is_character(key);
    if !ours || off {
        return None;
    }
    if let (false, Ok(place @ 1..=9)) = (press.command, key.parse::<usize>()) {
        return Some(Action::Ring(RingAction::SelectNth(place - 1)));
    }
    let found =
        ACTIONS.iter().find(|action| action.keys.iter().any(|chord| matches_chord(chord, key, press)));
    found.map(|action| action.msg.clone())
}

/// Returns what a key does differently while presenting; `None` if it does the same as always.
///
/// Clickers send Page Down and Page Up or the arrows, and B or a full stop to blank the screen. They must work whichever
/// control was used last. `has_text` says whether the focus is in a field with text, which needs its arrows.
pub fn message_while_presenting(press: &KeyPress, has_text: bool) -> Option<Action> {
    if press.command || has_text || press.on == Focus::Dialog {
        return None;
    }
    // Fields, lists and sliders keep the vertical arrows, so that they can still be used by keyboard.
    let is_free = !matches!(press.on, Focus::Text | Focus::Choice | Focus::Slider);
    let direction = match &*press.key {
        "ArrowRight" | "PageDown" => Direction::Onward,
        "ArrowLeft" | "PageUp" => Direction::Back,
        "ArrowDown" if is_free => Direction::Onward,
        "ArrowUp" if is_free => Direction::Back,
        "b" | "B" | "o" | "O" | "+" | "=" | "-" if press.on == Focus::Text => return None,
        "+" | "=" => return press.letters.then_some(Action::Page(PageAction::EnlargeText)),
        "-" => return press.letters.then_some(Action::Page(PageAction::ShrinkText)),
        "o" | "O" => return press.letters.then_some(Action::Lesson(LessonAction::SwitchProse)),
        "b" | "B" | "." => return press.letters.then_some(Action::Page(PageAction::Blank)),
        _ => return None,
    };
    Some(if press.shift { Action::Seek(SeekAction::Step(direction)) } else { Action::GoToStop(direction) })
}

/// Names a clicker's blank keys as an American keyboard does; other keys stay as they are.
///
/// A clicker sends the position of B or of the full stop, which `code` names, and the layout may put any character there:
/// a French one has a colon in the full stop's place. In a field, a letter from a to z may begin a command, and so stays.
pub fn name_blank_key(press: KeyPress, code: &str, is_in_field: bool) -> KeyPress {
    let american = match code {
        "KeyB" => "b",
        "Period" => ".",
        _ => return press,
    };
    let is_text =
        is_in_field && is_character(&press.key) && press.key.starts_with(|it: char| it.is_ascii_alphabetic());
    if press.shift || press.command || is_text {
        return press;
    }
    KeyPress { key: american.into(), ..press }
}

/// Returns whether a field holds more than a clicker's key B may have typed, which is one letter, once or repeatedly: a b,
/// or the letter of another alphabet. Such a letter must not take the arrows away from the clicker.
pub fn is_typed_text(text: &str) -> bool {
    let stray = text.chars().next().filter(|first| !first.is_ascii()).unwrap_or('b');
    text.chars().any(|letter| letter != stray)
}

/// Returns what a key does in a comparison, which has the presenter view's keys although it is a dialog. `press.on` is the
/// kind of the control that has the focus.
pub fn message_in_comparison(press: &KeyPress) -> Option<Action> {
    let plays = press.key == " " && press.on != Focus::Button;
    message_while_presenting(press, false).or(plays.then_some(Action::Time(TimeAction::PlayOrPause)))
}

/// The key that was pressed, whichever character the keyboard's layout gives it.
#[derive(Clone, Copy, Default)]
pub struct PhysicalKey<'a> {
    /// The name of the American key in its place, such as `KeyK`.
    pub code: &'a str,
    /// The event's `keyCode`.
    pub number: u32,
    pub has_shift: bool,
    pub has_alt: bool,
}

/// Returns a key as the shortcuts name it, on any layout; `None` if Alt makes it the browser's. A symbol may need Alt to be
/// typed, and a letter of another script counts as the American key in its place.
pub fn normalise(key: String, physical: PhysicalKey) -> Option<String> {
    const LAST_LATIN_LETTER: char = '\u{24f}';
    const PERIOD_NUMBER: u32 = 190;
    /// The American symbols, without and with Shift.
    const SYMBOLS: [(&str, [&str; 2]); 5] = [
        ("BracketLeft", ["[", "{"]),
        ("BracketRight", ["]", "}"]),
        ("Comma", [",", "<"]),
        ("Period", [".", ">"]),
        ("Slash", ["/", "?"]),
    ];
    let PhysicalKey { code, number, has_shift, has_alt } = physical;
    let character = key.chars().next().filter(|_| is_character(&key));
    if has_alt {
        return character.filter(char::is_ascii_punctuation).and(Some(key));
    }
    let level = usize::from(has_shift);
    let symbol = || SYMBOLS.iter().find(|(name, _)| *name == code).map(|(_, symbols)| symbols[level]);
    // A Russian keyboard has its full stop and comma on the American slash. A Turkish keyboard has its full stop there
    // too, but numbers the key as a full stop.
    let is_russian_stop = code == "Slash" && key == [".", ","][level] && number != PERIOD_NUMBER;
    let is_foreign =
        is_russian_stop || character.is_some_and(|it| it.is_alphabetic() && it > LAST_LATIN_LETTER);
    let american = code.strip_prefix("Key").or_else(symbol).filter(|_| is_foreign);
    Some(american.map_or(key, str::to_ascii_lowercase))
}

/// Returns whether a key may be part of a word that is typed outside the command line.
pub(crate) fn may_be_text(press: &KeyPress) -> bool {
    is_free_character(press) && (press.key.chars().all(char::is_alphanumeric) || message_for(press).is_some())
}

/// Returns whether a key is a character that no field and no dialog takes.
pub(crate) fn is_free_character(press: &KeyPress) -> bool {
    is_free(press) && is_character(&press.key)
}

/// Returns whether no field and no dialog takes a key.
pub fn is_free(press: &KeyPress) -> bool {
    press.letters && !press.command && !matches!(press.on, Focus::Text | Focus::Dialog)
}

/// Returns whether a key press matches `chord`. Shift is ignored for characters, which may need it to be
/// typed.
fn matches_chord(chord: &str, key: &str, press: &KeyPress) -> bool {
    let (command, chord) = chord.strip_prefix("Mod+").map_or((false, chord), |rest| (true, rest));
    let (shift, chord) = chord.strip_prefix("Shift+").map_or((false, chord), |rest| (true, rest));
    let shifts = is_character(key) && !command || shift == press.shift || key == "Escape";
    command == press.command && shifts && chord.eq_ignore_ascii_case(key)
}

fn is_character(key: &str) -> bool {
    key.chars().count() == 1
}

/// Formats a shortcut for display: `Shift →`, `X`.
pub fn label(chord: &str) -> String {
    let (prefix, key) = chord.rsplit_once('+').filter(|(_, key)| !key.is_empty()).unwrap_or(("", chord));
    let key = match key {
        "ArrowRight" => "→".into(),
        "ArrowLeft" => "←".into(),
        "PageDown" => "Page Down".into(),
        "PageUp" => "Page Up".into(),
        "Escape" => "Esc".into(),
        "Delete" => "Del".into(),
        key if is_character(key) => key.to_uppercase(),
        key => key.into(),
    };
    match prefix {
        "" => key,
        "Mod" => format!("Ctrl/⌘ {key}"),
        "Mod+Shift" => format!("Ctrl/⌘ Shift {key}"),
        prefix => format!("{prefix} {key}"),
    }
}

/// Returns a button's tooltip: `name`, with the shortcut for `msg` if there is one.
pub fn tooltip(name: &str, msg: &Action) -> String {
    let action = ACTIONS.iter().find(|action| action.msg == *msg);
    match action.and_then(|action| action.keys.first()) {
        Some(chord) => format!("{name} ({})", label(chord)),
        None => name.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn press(key: &str, on: Focus) -> KeyPress {
        KeyPress { key: key.into(), shift: false, command: false, on, letters: true }
    }

    fn check(key: &str, on: Focus, expected: Option<Action>) {
        assert_eq!(message_for(&press(key, on)), expected, "{key} on {on:?}");
    }

    #[test]
    fn keys_of_other_layouts_have_the_names_of_the_shortcuts() {
        for (key, code, has_alt, expected) in [
            ("л", "KeyK", false, Some("k")),
            ("х", "BracketLeft", false, Some("[")),
            ("a", "KeyQ", false, Some("a")),
            ("ü", "BracketLeft", false, Some("ü")),
            ("[", "Digit5", true, Some("[")),
            ("d", "KeyD", true, None),
            ("ArrowLeft", "ArrowLeft", true, None),
        ] {
            let physical = PhysicalKey { code, has_alt, ..PhysicalKey::default() };
            assert_eq!(normalise(key.into(), physical).as_deref(), expected, "{key}");
        }
    }

    #[test]
    fn a_russian_keyboard_has_the_american_symbols() {
        for (key, code, number, has_shift, expected) in [
            ("ю", "Period", 190, false, "."),
            ("Ю", "Period", 190, true, ">"),
            (".", "Slash", 191, false, "/"),
            (",", "Slash", 191, true, "?"),
            // Turkish and German keyboards keep their own symbols.
            (".", "Slash", 190, false, "."),
            ("-", "Slash", 189, false, "-"),
        ] {
            let physical = PhysicalKey { code, number, has_shift, has_alt: false };
            assert_eq!(normalise(key.into(), physical).as_deref(), Some(expected), "{key}");
        }
    }

    #[test]
    fn letters_are_shortcuts_except_in_text_fields() {
        check("x", Focus::Page, Some(Action::Command(Command::Shortcut(UserAction::CrashOrStart))));
        check("X", Focus::Button, Some(Action::Command(Command::Shortcut(UserAction::CrashOrStart))));
        check("x", Focus::Text, None);
        check("3", Focus::Page, Some(Action::Ring(RingAction::SelectNth(2))));
        check("0", Focus::Page, Some(Action::History(HistoryAction::Whole)));
        check("F1", Focus::Page, None);
        let shifted = |key: &str| message_for(&KeyPress { shift: true, ..press(key, Focus::Page) });
        assert_eq!(shifted("?"), Some(Action::Show(Dialog::Keys)));
        assert_eq!(
            shifted("ArrowRight"),
            Some(Action::Seek(SeekAction::GoToTurningPoint(Direction::Onward)))
        );
    }

    #[test]
    fn ctrl_matches_only_its_own_shortcuts() {
        let with_ctrl = |key: &str, on| message_for(&KeyPress { command: true, ..press(key, on) });
        assert_eq!(with_ctrl("k", Focus::Text), Some(Action::Show(Dialog::Palette)));
        assert_eq!(with_ctrl("K", Focus::Page), Some(Action::Show(Dialog::Palette)));
        assert_eq!(with_ctrl("k", Focus::Dialog), None);
        for key in ["x", "1", "ArrowLeft", "c"] {
            assert_eq!(with_ctrl(key, Focus::Page), None, "{key} is the browser's");
        }
    }

    #[test]
    fn single_letters_can_be_turned_off() {
        let off = |key: &str| message_for(&KeyPress { letters: false, ..press(key, Focus::Page) });
        for key in ["x", "3", "/", "?", ".", "["] {
            assert!(message_for(&press(key, Focus::Page)).is_some(), "{key} does something else");
            assert_eq!(off(key), None, "{key}");
        }
        for key in [" ", "ArrowLeft", "PageDown", "Home", "Escape"] {
            assert!(off(key).is_some(), "{key} is no letter");
        }
    }

    #[test]
    fn a_control_keeps_the_keys_it_understands() {
        check(" ", Focus::Page, Some(Action::Time(TimeAction::PlayOrPause)));
        check(" ", Focus::Button, None);
        check("ArrowLeft", Focus::Button, Some(Action::Seek(SeekAction::Step(Direction::Back))));
        check("ArrowLeft", Focus::Choice, None);
        check("ArrowLeft", Focus::Slider, None);
        check("ArrowLeft", Focus::Wide, None);
        check("End", Focus::Wide, Some(Action::Seek(SeekAction::Latest)));
        check(" ", Focus::Slider, Some(Action::Time(TimeAction::PlayOrPause)));
        check("Escape", Focus::Text, Some(Action::Escape));
        check("Escape", Focus::Dialog, None);
    }

    #[test]
    fn shortcuts_and_names_are_unique() {
        let keys: Vec<&str> = ACTIONS.iter().flat_map(|action| action.keys).copied().collect();
        let names: Vec<&str> = ACTIONS.iter().map(|action| action.name.text()).collect();
        for all in [keys, names] {
            let mut once = all.clone();
            once.sort_unstable();
            once.dedup();
            assert_eq!(once.len(), all.len());
        }
    }

    #[test]
    fn a_tooltip_names_the_key() {
        assert_eq!(tooltip("Heal", &Action::Command(Command::Shortcut(UserAction::Heal))), "Heal (H)");
        assert_eq!(
            tooltip("Next event", &Action::Seek(SeekAction::Step(Direction::Onward))),
            "Next event (→)"
        );
        assert_eq!(
            tooltip("Add server", &Action::Command(Command::Shortcut(UserAction::AddServer))),
            "Add server"
        );
        assert_eq!(label("Mod+k"), "Ctrl/⌘ K");
        assert_eq!(label("+"), "+");
        assert_eq!(label("Shift+ArrowLeft"), "Shift ←");
    }
}
