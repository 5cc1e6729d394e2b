//! The table of actions and their shortcuts. Key handling, the list of shortcuts, tooltips and the command
//! palette are all derived from it.
//!
//! As WCAG 2.1.4 requires, single-letter shortcuts can be turned off. They are also inactive in text fields,
//! and a focused control keeps the keys that it handles itself.

use Group::{Between, Clusters, Console, Lessons, Screen, Servers, Time};

use crate::base::direction::Direction;
use crate::model::action::{
    Action, Command, DownloadAction, FieldAction, HistoryAction, OpenAction, PageAction, RingAction,
    SeekAction, SelectableKind, TimeAction, ToolAction, UserAction,
};
use crate::model::branches::BranchAction;
use crate::model::editing::Edit;
use crate::model::event_list::EventListAction;
use crate::model::explain::ExplainAction;
use crate::model::layout::{Section, Tool};
use crate::model::lesson::LessonAction;
use crate::model::panes::Pane;
use crate::model::runs::RunsAction;
use crate::model::screen::Dialog;
use crate::model::sharing::ShareAction;

use crate::model::press::{Focus, KeyPress};

/// An action that a shortcut or the palette can run.
#[derive(Clone, Debug, PartialEq)]
pub struct NamedAction {
    /// The label shown to the user.
    pub name: &'static str,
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
            Time => "Time",
            Lessons => "Lessons",
            Servers => "The selected server",
            Clusters => "The cluster",
            Between => "Links and messages",
            Console => "Console",
            Screen => "Screen",
        }
    }
}

const fn action(group: Group, name: &'static str, keys: &'static [&'static str], msg: Action) -> NamedAction {
    NamedAction { name, group, keys, msg }
}

/// All actions that do not depend on the run.
pub const ACTIONS: &[NamedAction] = &[
    action(Time, "Play or pause", &["Space", "."], Action::Time(TimeAction::PlayOrPause)),
    action(Time, "Next event", &["ArrowRight"], Action::Seek(SeekAction::Step(Direction::Onward))),
    action(Time, "Previous event", &["ArrowLeft"], Action::Seek(SeekAction::Step(Direction::Back))),
    action(
        Time,
        "Next turning point",
        &["Shift+ArrowRight"],
        Action::Seek(SeekAction::GoToTurningPoint(Direction::Onward)),
    ),
    action(
        Time,
        "Previous turning point",
        &["Shift+ArrowLeft"],
        Action::Seek(SeekAction::GoToTurningPoint(Direction::Back)),
    ),
    action(Time, "Slower", &["["], Action::Time(TimeAction::Slower)),
    action(Time, "Faster", &["]"], Action::Time(TimeAction::Faster)),
    action(Time, "Undo", &["Mod+z"], Action::Branch(BranchAction::Undo)),
    action(Time, "Redo", &["Mod+Shift+z", "Mod+y"], Action::Branch(BranchAction::Redo)),
    action(Time, "Branches of this run, to open and compare", &[], Action::Show(Dialog::Branches)),
    action(Time, "Share this run", &[], Action::Share(ShareAction::Show)),
    action(
        Time,
        "Assignment: a link that locks settings, faults or solutions",
        &[],
        Action::Share(ShareAction::Assign),
    ),
    action(
        Time,
        "Zoom into the history",
        &["+", "="],
        Action::History(HistoryAction::Zoom { factor: 0.5, x: None }),
    ),
    action(
        Time,
        "Zoom out of the history",
        &["-"],
        Action::History(HistoryAction::Zoom { factor: 2.0, x: None }),
    ),
    action(Time, "Show the whole run, or zoom back in", &["0"], Action::History(HistoryAction::Whole)),
    action(Time, "Scroll the history left", &["<", ","], Action::History(HistoryAction::Pan(-200.0))),
    action(Time, "Scroll the history right", &[">"], Action::History(HistoryAction::Pan(200.0))),
    action(Time, "Go to the start", &["Home"], Action::Seek(SeekAction::Start)),
    action(Time, "Go to the latest moment", &["End"], Action::Seek(SeekAction::Latest)),
    action(Time, "Add a caption (a note) at this moment", &["j"], Action::Events(EventListAction::Write)),
    action(Time, "Go to the moment before the violation", &[], Action::Seek(SeekAction::BeforeViolation)),
    action(Lessons, "Lessons and challenges", &[], Action::Lesson(LessonAction::Show)),
    action(Lessons, "Notes for the lecturer, in a separate window", &[], Action::Page(PageAction::OpenNotes)),
    action(Lessons, "Verify a class's result codes", &[], Action::Lesson(LessonAction::ShowResults(None))),
    action(Lessons, "Today's challenge: a rule to break", &[], Action::Lesson(LessonAction::OpenDaily)),
    action(Lessons, "Next step", &["n"], Action::Lesson(LessonAction::Next)),
    action(Lessons, "Previous step", &["b"], Action::Lesson(LessonAction::Back)),
    action(
        Lessons,
        "Play to the next stop (also a clicker’s →)",
        &["PageDown"],
        Action::GoToStop(Direction::Onward),
    ),
    action(
        Lessons,
        "Back to the stop before (also a clicker’s ←)",
        &["PageUp"],
        Action::GoToStop(Direction::Back),
    ),
    action(
        Servers,
        "Crash it, or start it again",
        &["x"],
        Action::Command(Command::Do(UserAction::CrashOrStart)),
    ),
    action(
        Servers,
        "Time out now (a leader sends heartbeats)",
        &["t"],
        Action::Command(Command::Do(UserAction::TimeOut)),
    ),
    action(Servers, "Isolate it", &["i"], Action::Command(Command::Do(UserAction::Isolate))),
    action(Servers, "Pause or resume it", &[], Action::Command(Command::Do(UserAction::PauseOrResume))),
    action(
        Servers,
        "Slow its clock to half speed, or reset it",
        &[],
        Action::Command(Command::Do(UserAction::SlowClock)),
    ),
    action(Servers, "Take a snapshot", &[], Action::Command(Command::Do(UserAction::Snapshot))),
    action(Servers, "Make it leader", &[], Action::Command(Command::Do(UserAction::MakeLeader))),
    action(Servers, "Make it a voter or a learner", &[], Action::Command(Command::Do(UserAction::Promote))),
    action(Servers, "Remove it from the cluster", &[], Action::Command(Command::Do(UserAction::Remove))),
    action(Clusters, "Heal everything", &["h"], Action::Command(Command::Do(UserAction::Heal))),
    action(
        Clusters,
        "Partition: group the servers, then press again to split",
        &["g"],
        Action::Ring(RingAction::StartGrouping),
    ),
    action(Clusters, "Add a server", &[], Action::Command(Command::Do(UserAction::AddServer))),
    action(Clusters, "Set x to the next number", &[], Action::Command(Command::Do(UserAction::SetX))),
    action(
        Between,
        "Select the next link",
        &["l"],
        Action::Ring(RingAction::SelectNext(SelectableKind::Link)),
    ),
    action(
        Between,
        "Select the next message in flight",
        &["m"],
        Action::Ring(RingAction::SelectNext(SelectableKind::Message)),
    ),
    action(
        Between,
        "Cut the link (repeat to change direction or heal), or copy the message",
        &["c"],
        Action::Command(Command::Do(UserAction::CutOrCopy)),
    ),
    action(Between, "Hold or release the message", &["k"], Action::Command(Command::Do(UserAction::Hold))),
    action(
        Between,
        "Delay the message: it takes twice as long",
        &["e"],
        Action::Command(Command::Do(UserAction::Delay)),
    ),
    action(Between, "Deliver the message now", &["r"], Action::Command(Command::Do(UserAction::Deliver))),
    action(Between, "Drop the message", &["Delete"], Action::Command(Command::Do(UserAction::Drop))),
    action(
        Between,
        "Why? Explain the selection, or what just happened",
        &["w"],
        Action::Explain(ExplainAction::Selected),
    ),
    action(Console, "Type a command", &["/"], Action::Field(FieldAction::Focus)),
    action(Console, "Copy the console", &[], Action::Edit(Edit::Copy)),
    action(Console, "Clear the console", &[], Action::Edit(Edit::Clear)),
    action(Screen, "Do anything: search all actions", &["Mod+k"], Action::Show(Dialog::Palette)),
    action(Screen, "All keys", &["?"], Action::Show(Dialog::Keys)),
    action(Screen, "Presenter view, for a projector", &["p"], Action::Page(PageAction::Present)),
    action(Screen, "Dark or light", &["d"], Action::Page(PageAction::ChangeTheme)),
    action(Screen, "Appearance and shortcuts", &[], Action::Show(Dialog::Look)),
    action(Screen, "Hide or show the tool", &["\\"], Action::Tool(ToolAction::Fold)),
    action(Screen, "Close or deselect", &["Escape"], Action::Escape),
    action(Screen, "Show the console", &[], Action::Tool(ToolAction::Open(Tool::Commands))),
    action(Screen, "Show or hide the history", &["v"], Action::Tool(ToolAction::Toggle(Pane::History))),
    action(
        Screen,
        "Show or hide Inside, the inspector",
        &[],
        Action::Tool(ToolAction::Toggle(Pane::Inspector)),
    ),
    action(Screen, "Show or hide the legend", &[], Action::Tool(ToolAction::Toggle(Pane::Legend))),
    action(Screen, "All scenarios", &[], Action::Show(Dialog::Scenarios)),
    action(Screen, "Start over", &[], Action::Open(OpenAction::OpeningScreen)),
    action(Clusters, "Health: term, leader, majority and invariants", &[], Action::Show(Dialog::Health)),
    action(
        Clusters,
        "Why? The cause of repeated elections, or of a write that hangs",
        &[],
        Action::Tool(ToolAction::Explain),
    ),
    action(Screen, "Show the events", &[], Action::Tool(ToolAction::Open(Tool::Events))),
    action(Screen, "Show the faults", &[], Action::Tool(ToolAction::OpenSection(Section::Faults))),
    action(Screen, "Show the settings", &[], Action::Tool(ToolAction::OpenSection(Section::AllSettings))),
    action(Screen, "Show the figures", &[], Action::Tool(ToolAction::Open(Tool::Figures))),
    action(Screen, "Show the rules", &[], Action::Tool(ToolAction::Open(Tool::Rules))),
    action(Screen, "Show the clients", &[], Action::Tool(ToolAction::OpenSection(Section::Clients))),
    action(Screen, "Open a run or a file; name, export, import", &[], Action::Show(Dialog::Runs)),
    action(Screen, "New run", &[], Action::Open(OpenAction::New)),
    action(Screen, "New run of another size, with clients or a seed", &[], Action::Show(Dialog::NewRun)),
    action(Screen, "Export the run as a .raft file", &[], Action::Runs(RunsAction::Export)),
    action(Screen, "Save the figures as CSV", &[], Action::Download(DownloadAction::Figures)),
    action(Screen, "About Raftarium: version and licence", &[], Action::Show(Dialog::About)),
    action(Screen, "Save a view as a picture, SVG or PNG", &[], Action::Show(Dialog::Picture)),
    action(Screen, "Export the clients' history as JSON", &[], Action::Runs(RunsAction::ExportHistory)),
];

/// The key label and description of the shortcuts that select a server.
pub const SELECT_SERVER_HELP: (&str, &str) = ("1 … 9", "Select a server");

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
        "o" | "O" => return press.letters.then_some(Action::Page(PageAction::SwitchProse)),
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
pub fn may_be_text(press: &KeyPress) -> bool {
    is_free_character(press) && (press.key.chars().all(char::is_alphanumeric) || message_for(press).is_some())
}

/// Returns whether a key is a character that no field and no dialog takes.
pub fn is_free_character(press: &KeyPress) -> bool {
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
        check("x", Focus::Page, Some(Action::Command(Command::Do(UserAction::CrashOrStart))));
        check("X", Focus::Button, Some(Action::Command(Command::Do(UserAction::CrashOrStart))));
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
        let names: Vec<&str> = ACTIONS.iter().map(|action| action.name).collect();
        for all in [keys, names] {
            let mut once = all.clone();
            once.sort_unstable();
            once.dedup();
            assert_eq!(once.len(), all.len());
        }
    }

    #[test]
    fn a_tooltip_names_the_key() {
        assert_eq!(tooltip("Heal", &Action::Command(Command::Do(UserAction::Heal))), "Heal (H)");
        assert_eq!(
            tooltip("Next event", &Action::Seek(SeekAction::Step(Direction::Onward))),
            "Next event (→)"
        );
        assert_eq!(tooltip("Add server", &Action::Command(Command::Do(UserAction::AddServer))), "Add server");
        assert_eq!(label("Mod+k"), "Ctrl/⌘ K");
        assert_eq!(label("+"), "+");
        assert_eq!(label("Shift+ArrowLeft"), "Shift ←");
    }
}
