//! The data: each value once, under one verdict. Where servers disagree, a value names those that hold it.

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::facts::{self, TimeLeft};
use crate::raft::Time;
use crate::store::{Bytes, shown, text};
use crate::story::data::{Agreement, Data, DataLine, Sight};
use crate::story::log::key_name;
use crate::ui::base::moment::Moment;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::features::guide;
use crate::ui::state::features::slide::is_open as is_slide;
use crate::ui::state::features::story::notes;
use crate::ui::state::model::action::{Action, TimeAction, ToolAction};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::timeline::job::SkipTarget;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::send_on_click;
use crate::ui::view::stage::{
    count_fitting, mark_pointed_key, move_focus_with_arrows, tab_index, use_measure,
};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The number of characters that a key gets however little room there is, in the table and in the brief form.
const MIN_KEY_LETTERS: usize = 10;
const MIN_BRIEF_KEY_LETTERS: usize = 12;
/// The number of characters that a key and its value may take together in the brief form.
const MAX_BRIEF_PAIR_LETTERS: usize = 24;
/// The width of a line's padding, of its equals sign, and of the probe for text, in characters.
const PADDING_LETTERS: usize = 2;
const EQUALS_LETTERS: usize = 4;
const PROBE_LETTERS: f64 = 10.0;
/// The height of a row of text, and the height that a line with one such row has to spare, in hundredths of a line.
const TEXT_ROW_HEIGHT: usize = 60;
const SPARE_LINE_HEIGHT: usize = 15;
/// The number of lines that are drawn beyond those in sight, and added whenever the reader scrolls near the end.
const FURTHER_LINES: usize = 8;
/// The number of values in the brief form, and of the characters of those values and the verdict together.
const MAX_BRIEF_VALUES: usize = 3;
const MAX_BRIEF_LETTERS: usize = 38;
/// The height below which the table becomes one line, in pixels.
const MIN_TABLE_HEIGHT: f64 = 60.0;

pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let has_deadlines = facts::has_deadlines(&page.run.timeline.frame().cluster);
    let expiry = Expiry {
        now: if has_deadlines { page.run.timeline.player().now() } else { Time(0) },
        can_skip: has_deadlines && expires_by_itself(page),
        skip: page.run.timeline.skip().map(|skip| skip.target),
    };
    html! { <DataSheet moment={Moment(page.run.timeline.frame().clone())} quiz={page.is_asking()} is_slide={is_slide(page)} has_example={guide::begins_with_idle_write(page.run)} {expiry} send={send.clone()} /> }
}

/// Returns whether the keys of the visitor's own run expire while time passes. A leader needs its timers for that.
fn expires_by_itself(page: &RunPage) -> bool {
    let cluster = &page.run.timeline.frame().cluster;
    let settings = &cluster.settings;
    page.policy().leaves_time_to_visitor()
        && !notes::are_told(page)
        && settings.timers
        && settings.expiry
        && !cluster.is_replay()
}

/// What the lines of keys with a time to live need.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct Expiry {
    /// The time of the playhead. Zero while no key counts down, so that time alone draws nothing again.
    now: Time,
    can_skip: bool,
    skip: Option<SkipTarget>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub moment: Moment,
    /// Whether a lesson's question is open, so that the verdict might give its answer away.
    pub quiz: bool,
    pub is_slide: bool,
    /// Whether the page made the first write by itself.
    pub has_example: bool,
    pub expiry: Expiry,
    pub send: Callback<Msg>,
}

/// Draws the data. The stylesheet sizes three probes: the room for the lines, one line, and some text.
#[component]
pub(crate) fn DataSheet(Props { moment, quiz, is_slide, has_example, expiry, send }: &Props) -> Html {
    let (node, (_, height)) = use_measure();
    let is_brief = height > 0.0 && height < MIN_TABLE_HEIGHT;
    let ((room_probe, room), (line_probe, (_, line_height))) = (use_measure(), use_measure());
    let (text_probe, (text_width, _)) = use_measure();
    let (prefix, opened) = (use_state_eq(String::new), use_state_eq(|| None::<Bytes>));
    let further = use_state_eq(|| FURTHER_LINES);
    let lines = if is_brief { MAX_BRIEF_VALUES } else { count_fitting(room.1, line_height, 4).max(1) };
    let mut sight = Sight {
        lines,
        further_lines: *further,
        prefix: (*prefix).clone(),
        opened: (*opened).clone(),
        is_quiz: *quiz,
        // Under a load, the lines would change places too fast to be read.
        is_latest_first: moment.cluster.loads.is_empty(),
        now: expiry.now,
        whole_letters: 0,
        names_lag: moment.cluster.loads.is_empty(),
    };
    let mut data = Data::of(&moment.cluster, !moment.violations.is_empty(), &sight);
    let row_letters = count_fitting(room.0, text_width / PROBE_LETTERS, 0).saturating_sub(PADDING_LETTERS);
    let letters = row_letters.saturating_sub(EQUALS_LETTERS);
    if !is_brief && data.lines.iter().any(|line| line.is_old) {
        // Different values of a key get their whole text if the table has the lines for it.
        sight.whole_letters = row_letters * (lines / data.lines.len()).saturating_sub(1).max(1);
        data = Data::of(&moment.cluster, !moment.violations.is_empty(), &sight);
    }
    if *has_example {
        data.mark_example();
    }
    let latest = data.lines.first().filter(|_| sight.is_latest_first);
    let sheet = use_scroll_to_top(latest.map(|line| (line.key.clone(), line.value.clone())));
    let wrapped = choose_wrapped(&data, row_letters, count_fitting(100.0 * room.1, line_height, 0));
    let names = fit_keys(&data, letters);
    // The values begin in one column, unless a long key would leave them too little room.
    let key_letters =
        names.iter().map(|name| count_letters(name)).filter(|it| 5 * it <= 2 * letters).max().unwrap_or(0);
    use_effect_with((sheet.clone(), key_letters, is_brief), |(sheet, letters, _)| {
        AnimatedStyle::of(sheet, "--key").into_iter().for_each(|style| style.set(format!("{letters}ch")));
    });
    // The names of lagging servers say what the verdict would.
    let is_explained = data.agreement == Agreement::Behind
        && data.lines.first().is_some_and(|it| !data.is_shared(it))
        && data.lines.get(1).is_some_and(|it| it.is_lagging);
    let first_shared =
        data.lines.iter().rposition(|it| !data.is_shared(it)).map(|last| last + 1).filter(|_| is_explained);
    let toggle =
        Callback::from(move |key: Bytes| opened.set(Some(key).filter(|key| opened.as_ref() != Some(key))));
    let line = |(nth, (it, name)): (usize, (&DataLine, String))| {
        let is_open = sight.opened.as_ref() == Some(&it.key);
        let differs = it.is_old || data.lines.get(nth + 1).is_some_and(|next| next.is_old);
        let wraps = wrapped[nth] || differs || it.countdown.is_some() || !data.is_shared(it);
        let is_whole = is_open || wrapped[nth] || wraps && count_letters(&shown::whole(&it.key)) <= letters;
        let name = if is_whole { shown::whole(&it.key) } else { name };
        let class = classes!(is_open.then_some("open"), differs.then_some("rival"), wraps.then_some("wraps"));
        let head = html! {
            <td {class}><div>
                { value_button(it, name, is_open, tab_index(nth), &toggle) }
                if let Some(TimeLeft::Until(deadline)) = it.countdown.filter(|_| expiry.can_skip && !it.is_old) {
                    { skip_button(&it.key, deadline, expiry, send) }
                }
                { draw_holders(it, &data, *is_slide) }
            </div></td>
        };
        let heading = (first_shared == Some(nth)).then(|| draw_shared_heading(&data));
        heading.into_iter().chain([line(it, head)])
    };
    let title = phrase!("data.title").to_string();
    html! {
        <section class={classes!("data", is_slide.then_some("on-slide"), data.lines.is_empty().then_some("is-empty"))} ref={node} onpointerover={mark_pointed_key} onpointerout={mark_pointed_key}>
            <i class="room-probe" ref={room_probe}></i><i class="line-probe" ref={line_probe}></i><i class="text-probe" ref={text_probe}></i>
            if is_brief {
                { one_line(&data, *quiz, send) }
            } else {
                <header>
                    <h2>{ &title }</h2>
                    if data.has_more || !prefix.is_empty() {
                        { finder(&prefix, data.key_count) }
                    } else {
                        <span>{ phrase!("data.subtitle").to_string() }</span>
                    }
                </header>
                <div class="sheet" ref={sheet} onscroll={extend_at_end(further, data.lines.len() > lines)}>
                    <table aria-label={title}>
                        <thead class={is_explained.then_some("is-explained")}><tr>{ verdict(&data, *quiz, lines) }</tr></thead>
                        <tbody onkeydown={move_focus_with_arrows(".sheet tbody button")}>{ for data.lines.iter().zip(names).enumerate().flat_map(line) }</tbody>
                    </table>
                    if data.lines.is_empty() {
                        <p>{ describe_emptiness(&prefix, *quiz) }</p>
                    }
                </div>
            }
        </section>
    }
}

/// Returns the reference for the sheet, which scrolls to its top whenever the key or the value there changes.
#[hook]
fn use_scroll_to_top(first_line: Option<(Bytes, Option<String>)>) -> NodeRef {
    let sheet = use_node_ref();
    use_effect_with((sheet.clone(), first_line), |(sheet, first_line)| {
        if let Some(sheet) = sheet.cast::<Element>().filter(|_| first_line.is_some()) {
            sheet.set_scroll_top(0);
        }
    });
    sheet
}

/// Returns the handler that asks for more lines when the reader scrolls near the last one.
fn extend_at_end(further: UseStateHandle<usize>, has_more: bool) -> impl Fn(Event) {
    move |event| {
        let sheet: Element = event.target_unchecked_into();
        if has_more && sheet.scroll_top() + 2 * sheet.client_height() >= sheet.scroll_height() {
            further.set(*further + FURTHER_LINES);
        }
    }
}

/// Draws the newest values and the verdict as a button that opens the table.
fn one_line(data: &Data, quiz: bool, send: &Callback<Msg>) -> Html {
    let (values, verdict) = summarize(data, quiz);
    let other_keys = count_other_keys(data, values.len());
    let value = |(line, words): (&DataLine, String)| {
        let class = line.holders.is_empty().then_some("unapplied");
        html! { <code {class} data-key={text::escaped(&line.key)}>{ words }</code> }
    };
    let agreement = if quiz { "hidden" } else { name_agreement(data.agreement) };
    html! {
        <ActionButton class="brief-data" msg={Action::Tool(ToolAction::Open(Tool::Data))} send={send.clone()}>
            <b>{ phrase!("data.title").text() }</b><>{ for values.into_iter().map(value) }</>
            { other_keys }
            <span class="agreement" data-agreement={agreement}>{ verdict }</span>{ OutlineIcon::CHEVRON.view() }
        </ActionButton>
    }
}

/// Returns the newest values that fit into one line, each with its words, and the verdict. Without a key there is nothing
/// to agree on. A saved value that no running server has applied is listed too, and its remark replaces the verdict.
/// So does the countdown of the newest value.
fn summarize(data: &Data, quiz: bool) -> (Vec<(&DataLine, String)>, &str) {
    let newest = data.lines.iter().filter(|line| !line.is_old);
    let mut values = Vec::new();
    let mut letters = if quiz { 0 } else { count_letters(&data.verdict) };
    for line in newest.take(MAX_BRIEF_VALUES) {
        let value_letters = count_letters(line.value.as_ref().unwrap_or(&line.remark));
        let room = MAX_BRIEF_PAIR_LETTERS.saturating_sub(value_letters).max(MIN_BRIEF_KEY_LETTERS);
        let name = shown::key(&line.key, room, &data.keys());
        let words = match &line.value {
            Some(value) => format!("{name} = {value}"),
            None => format!("{name} {}", line.remark),
        };
        letters += count_letters(&words);
        if letters > MAX_BRIEF_LETTERS && !values.is_empty() {
            break;
        }
        values.push((line, words));
        if values[0].0.countdown.is_some() {
            break;
        }
    }
    let has_unapplied = values.iter().any(|(line, _)| line.holders.is_empty());
    let verdict = match (values.is_empty(), quiz) {
        (_, false) if data.agreement == Agreement::Disagree => &data.verdict,
        (true, _) => describe_emptiness("", quiz),
        (false, true) => "",
        (false, false) if has_unapplied => phrase!("data.only_saved").text(),
        (false, false) if values[0].0.countdown.is_some() => &values[0].0.remark,
        (false, false) => &data.verdict,
    };
    (values, verdict)
}

fn name_agreement(agreement: Agreement) -> &'static str {
    match agreement {
        Agreement::Agree => "agree",
        Agreement::Behind => "behind",
        Agreement::Disagree => "disagree",
    }
}

/// During a question, values that are saved but not applied are hidden, and "No keys" could give the answer away.
fn describe_emptiness(prefix: &str, quiz: bool) -> &'static str {
    if !prefix.is_empty() {
        phrase!("data.not_found").text()
    } else if quiz {
        phrase!("data.unapplied").text()
    } else {
        phrase!("data.empty").text()
    }
}

/// Draws whether the servers agree, and counts the keys after the first `lines` lines.
fn verdict(data: &Data, quiz: bool, lines: usize) -> Html {
    let icon = match data.agreement {
        _ if quiz => OutlineIcon::QUESTION,
        Agreement::Agree => OutlineIcon::EQUAL,
        Agreement::Behind => OutlineIcon::CLOCK,
        Agreement::Disagree => OutlineIcon::WARNING,
    };
    let state = if quiz { "hidden" } else { name_agreement(data.agreement) };
    let text = if quiz { phrase!("data.quiz").to_string() } else { data.verdict.clone() };
    let keys_in_sight = data.lines.iter().take(lines).filter(|line| !line.is_old).count();
    html! {
        <th scope="col" class="agreement" data-agreement={state}>
            <div>{ icon.view() }<b>{ text }</b>{ count_other_keys(data, keys_in_sight) }</div>
        </th>
    }
}

/// Draws "+2 keys", or nothing if all keys are in sight.
fn count_other_keys(data: &Data, keys_in_sight: usize) -> Html {
    let others = data.key_count.saturating_sub(keys_in_sight);
    html! { if others > 0 { <small>{ format!("+{}", phrase!("data.keys", n = others)) }</small> } }
}

/// Draws the heading of the values that come after those on which servers disagree.
fn draw_shared_heading(data: &Data) -> Html {
    let words = if data.down.is_empty() { phrase!("data.same") } else { phrase!("data.same.up") };
    html! { <tr key="shared" class="shared"><td>{ words.text() }</td></tr> }
}

/// Draws the names of a value's holders; nothing if all servers that are up hold it.
fn draw_holders(line: &DataLine, data: &Data, is_slide: bool) -> Html {
    let groups = data.name_holders(line);
    if let [(names, reason)] = &groups[..]
        && reason.is_empty()
        && !is_slide
    {
        return html! { <span class="holders">{ phrase!("data.holders", servers = names).to_string() }</span> };
    }
    let draw =
        |(names, reason): &(String, String)| html! { <span><b>{ names }</b>{ " " }{ reason }{ " " }</span> };
    html! {
        if !groups.is_empty() {
            <span class="holders"><i class="out-of-sight">{ phrase!("data.held_by").text() }{ " " }</i>{ for groups.iter().map(draw) }</span>
        }
    }
}

fn line(line: &DataLine, head: Html) -> Html {
    let (name, value) = (text::escaped(&line.key), line.value.as_deref().unwrap_or_default());
    html! {
        // A new value is a new row, which lights up.
        <tr key={format!("{name} {value} {}", if line.is_old { line.holders[0].0 } else { 0 })}
            class={line.is_old.then_some("old")} data-key={name.clone()} data-about={key_name(&line.key)}>
            { head }
        </tr>
    }
}

/// Returns for each line whether it wraps, so that it is whole. Every line gets its own height first, and the long lines
/// share the rest, from the top down. The table's `height` is in hundredths of a line.
fn choose_wrapped(data: &Data, letters: usize, height: usize) -> Vec<bool> {
    let mut spare = height.saturating_sub(100 * data.lines.len());
    let mut wrapped = Vec::new();
    for line in &data.lines {
        let key = count_letters(&shown::whole(&line.key)) + EQUALS_LETTERS;
        let value = line.value.as_deref().map_or(0, count_letters);
        let remark = count_letters(&line.remark);
        let count_rows = |length: usize| length.div_ceil(letters.max(MIN_KEY_LETTERS));
        let further = (count_rows(key) + count_rows(value + remark)).saturating_sub(1);
        let cost = (further * TEXT_ROW_HEIGHT).saturating_sub(SPARE_LINE_HEIGHT);
        let wraps = key + value + remark > letters && cost <= spare;
        spare -= if wraps { cost } else { 0 };
        wrapped.push(wraps);
    }
    wrapped
}

/// Shortens the key of each line to fit a line of this many letters. A key's values and their remarks keep up to a third
/// of the line.
fn fit_keys(data: &Data, letters: usize) -> Vec<String> {
    let keys = data.keys();
    let names = shown::KeyNames::new(&keys);
    let width =
        |line: &DataLine| line.value.as_deref().map_or(0, count_letters) + count_letters(&line.remark);
    let mut fitted = Vec::new();
    for lines in data.lines.chunk_by(|one, next| one.key == next.key) {
        let key = &lines[0].key;
        let wanted = lines.iter().map(width).max().unwrap_or(0);
        let room = (letters - wanted.min(letters / 3)).max(MIN_KEY_LETTERS);
        let mut name = shown::whole(key);
        if count_letters(&name) > room {
            name = shown::fit(room, &|room| names.print(key, room), &|name| count_letters(name) <= room);
        }
        fitted.extend(std::iter::repeat_n(name, lines.len()));
    }
    fitted
}

/// Draws the key and its value, as a button that shows them whole.
fn value_button(
    line: &DataLine,
    name: String,
    is_open: bool,
    tabindex: &'static str,
    toggle: &Callback<Bytes>,
) -> Html {
    let key = line.key.clone();
    html! {
        <button class="key-value" {tabindex} aria-expanded={is_open.to_string()} onclick={toggle.reform(move |_| key.clone())}>
            <span class="key">{ name }</span>
            if let Some(value) = &line.value { <i>{ " = " }</i><b>{ value }</b> }
            { " " }<small>{ &line.remark }</small>
        </button>
    }
}

/// Draws the button that skips to a key's deadline, or stops that skip.
fn skip_button(key: &[u8], deadline: Time, expiry: &Expiry, send: &Callback<Msg>) -> Html {
    let (text, name, msg) = if expiry.skip == Some(SkipTarget::Deadline(deadline)) {
        (phrase!("data.skip.stop"), None, Action::Time(TimeAction::StopSkip))
    } else {
        let name = phrase!("data.skip.named", key = shown::whole(key)).to_string();
        (phrase!("data.skip"), Some(name), Action::Time(TimeAction::SkipToDeadline(deadline)))
    };
    let onclick = send_on_click(msg, send);
    html! { <button class="btn to-deadline" aria-label={name.clone()} title={name} {onclick}>{ text.text() }</button> }
}

fn finder(prefix: &UseStateHandle<String>, key_count: usize) -> Html {
    let (name, set) = (phrase!("data.find").to_string(), prefix.setter());
    let oninput = move |event: InputEvent| set.set(event.target_unchecked_into::<HtmlInputElement>().value());
    html! {
        <label class="key-finder">
            <span>{ phrase!("data.keys", n = key_count).to_string() }</span>
            { OutlineIcon::SEARCH.view() }
            <input aria-label={name.clone()} placeholder={name} value={(**prefix).clone()} autocapitalize="off" spellcheck="false" {oninput} />
        </label>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::{Player, Recording};

    #[test]
    fn every_key_gets_a_line_before_a_value_gets_a_second() {
        let long = "a-value-that-needs-a-line-of-its-own";
        let script =
            format!("cluster 3\ntimeout S1\nrun 100ms\nSET a {long}\nSET b {long}\nSET c {long}\nrun 1s");
        let (recording, end) = Recording::of_text(&script).unwrap();
        let mut player = Player::open(recording).unwrap();
        player.seek(end);
        let data = Data::of(&player.checked().cluster, false, &Sight { lines: 9, ..Sight::default() });
        let wrapped = [300, 400, 500].map(|height| choose_wrapped(&data, long.len(), height));
        assert_eq!(wrapped, [[false; 3], [true, true, false], [true; 3]]);
    }

    #[test]
    fn one_line_gives_a_key_the_room_that_its_value_leaves() {
        let script = "cluster 3\ntimeout S1\nrun 100ms\nSET deploy/version 1.4.2\nrun 1s";
        let (recording, end) = Recording::of_text(script).unwrap();
        let mut player = Player::open(recording).unwrap();
        player.seek(end);
        let data = Data::of(&player.checked().cluster, false, &Sight { lines: 3, ..Sight::default() });
        assert_eq!(summarize(&data, false).0[0].1, "deploy/version = 1.4.2");
    }

    #[test]
    fn one_line_keeps_a_saved_value_when_the_only_server_that_applied_it_crashes() {
        let script =
            "cluster 3\nset timers=off\ntimeout S1\nrun 100ms\nSET x 1\nrun until S1 holds x=1\nkill S1";
        let (recording, end) = Recording::of_text(script).unwrap();
        let mut player = Player::open(recording).unwrap();
        player.seek(end);
        let sight = Sight { lines: MAX_BRIEF_VALUES, ..Sight::default() };
        let data = Data::of(&player.checked().cluster, false, &sight);
        let (values, verdict) = summarize(&data, false);
        assert_eq!(Vec::from_iter(values.into_iter().map(|(_, words)| words)), ["x = 1"]);
        assert_eq!(verdict, "saved, but only in the log");
    }
}
