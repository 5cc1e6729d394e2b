//! The Events panel: filters, the events around the playhead, and a field for adding notes.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::raft::rules::Rule;
use crate::raft::{ServerId, Term, Time};
use crate::sim::event::EventId;
use crate::ui::base::clock;
use crate::ui::base::ids::NOTE_FIELD_ID;
use crate::ui::base::moment::Moment;
use crate::ui::draw::icons;
use crate::ui::state::features::events::filter::Filter;
use crate::ui::state::features::events::kind::Kind;
use crate::ui::state::features::events::state::{
    EventList, EventListAction, ListedRow, RowPosition, ScanStatus,
};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::drop_down::{DropDown, list_options};
use crate::ui::view::typed_text::TypedText;
use crate::words::Weight;
use crate::words::language::{Phrase, TableText, phrase};
use crate::words::rule_order;

#[derive(Properties)]
pub struct Props {
    /// The event list's filter and rows.
    pub listing: Rc<EventList>,
    pub moment: Moment,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.listing, &other.listing)
            && (&self.moment, &self.send) == (&other.moment, &other.send)
    }
}

/// The Events panel.
#[component]
pub fn Events(props: &Props) -> Html {
    let EventList { rows, count: (found, before), within, farther, .. } = &*props.listing;
    let after = found.saturating_sub(before + rows.len());
    let here = rows.iter().find(|row| row.place == RowPosition::Here).map(|row| row.event);
    let ends = [rows.first(), rows.last()].map(|row| row.map(|row| row.event));
    let scroll = use_scroll_to_current(here, ends);
    let browse = |browse: EventListAction| props.send.reform(move |_: MouseEvent| browse.clone().into());
    html! {
        <div class={classes!("events", (props.listing.filter != Filter::default()).then_some("is-filtered"))}>
            { filters(props) }
            <p class="found" role="status">{ describe_count(*found, *within, *farther) }</p>
            <div class="event-scroll" ref={scroll}>
                <button class="btn small" disabled={*before == 0} onclick={browse(EventListAction::Earlier)}>{ phrase!("events.earlier", n = *before).to_string() }</button>
                <ol class="event-list">{ for rows.iter().map(|row| event_row(row, &props.send)) }</ol>
                <button class="btn small" disabled={after == 0} onclick={browse(EventListAction::Later)}>{ phrase!("events.later", n = after).to_string() }</button>
            </div>
            <NoteForm send={props.send.clone()} />
        </div>
    }
}

/// Scrolls the current event's row into view when it changes. Otherwise it keeps the visible rows in place
/// while rows are added or removed at either end.
#[hook]
fn use_scroll_to_current(here: Option<EventId>, ends: [Option<EventId>; 2]) -> NodeRef {
    let node = use_node_ref();
    let scroll = node.clone();
    let before = use_mut_ref(|| (None, Vec::new()));
    use_effect_with((here, ends), move |(here, ends)| {
        let Some(element) = scroll.cast::<HtmlElement>() else { return };
        let find = |what: &str| element.query_selector(what).ok()??.dyn_into::<HtmlElement>().ok();
        let top = |event: &EventId| Some(find(&format!("[data-event='{}']", event.0))?.offset_top());
        let tops = ends.iter().flatten().filter_map(|event| Some((*event, top(event)?))).collect();
        let (was_here, old_tops) = before.replace((*here, tops));
        if was_here == *here {
            let moved = old_tops.iter().find_map(|(event, old_top)| Some(top(event)? - old_top));
            return element.set_scroll_top(element.scroll_top() + moved.unwrap_or_default());
        }
        // The playhead is before the first row, so scroll to the top.
        let Some(row) = find("[aria-current]") else { return element.set_scroll_top(0) };
        let (top, height) = (row.offset_top() - element.scroll_top(), element.client_height());
        if top < 0 || top + row.offset_height() > height {
            element.set_scroll_top(row.offset_top() - height / 2);
        }
    });
    node
}

/// Describes the number of matches and, for a long run, the time range searched so far.
fn describe_count(found: usize, within: (Option<Time>, Option<Time>), farther: ScanStatus) -> String {
    let found = match found {
        0 if farther != ScanStatus::Enough => phrase!("events.none_yet"),
        0 => phrase!("events.none"),
        n => phrase!("events.count", n = n),
    };
    let time = clock::seconds_with_one_decimal;
    let found = match within {
        (None, None) => found,
        (Some(from), None) => phrase!("events.since", found = found, from = time(from)),
        (None, Some(to)) => phrase!("events.until", found = found, to = time(to)),
        (Some(from), Some(to)) => phrase!("events.between", found = found, from = time(from), to = time(to)),
    };
    match farther {
        ScanStatus::Enough => found.to_string(),
        ScanStatus::Looks => phrase!("events.searches", found = found).to_string(),
        ScanStatus::Waits => phrase!("events.waits", found = found).to_string(),
    }
}

fn event_row(row: &ListedRow, send: &Callback<Msg>) -> Html {
    let event = row.event;
    let choose = send.reform(move |_: MouseEvent| EventListAction::Choose(event).into());
    let class = classes!(
        (row.weight == Weight::Turning).then_some("turning"),
        (row.weight == Weight::Dull).then_some("dull"),
        (row.place == RowPosition::Ahead).then_some("ahead"),
        row.is_note.then_some("noted"),
    );
    let here = (row.place == RowPosition::Here).then_some("true");
    html! {
        <li key={event.0} {class} data-event={event.0.to_string()}>
            <button onclick={choose} aria-current={here}><time>{ clock::seconds(row.at) }</time><span>{ &row.text }</span></button>
            { for row.is_note.then(|| delete_note_button(row, send)) }
        </li>
    }
}

fn delete_note_button(row: &ListedRow, send: &Callback<Msg>) -> Html {
    let event = row.event;
    let forget = send.reform(move |_: MouseEvent| EventListAction::Forget(event).into());
    html! { <button class="forget" aria-label={format!("{}: {}", phrase!("captions.delete"), row.text)} title={phrase!("captions.delete").text()} onclick={forget}>{ icons::close() }</button> }
}

/// Returns a callback that writes a control's value into the filter.
fn on_filter_change(props: &Props, apply: fn(&mut Filter, &str)) -> Callback<String> {
    let filter = props.listing.filter.clone();
    props.send.reform(move |value: String| {
        let mut filter = filter.clone();
        apply(&mut filter, &value);
        EventListAction::Filter(filter).into()
    })
}

fn filters(props: &Props) -> Html {
    let filter = &props.listing.filter;
    let search = {
        let filter = filter.clone();
        props.send.reform(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            EventListAction::Filter(Filter { text, ..filter.clone() }).into()
        })
    };
    let servers = list_options(props.moment.cluster.machines.keys());
    let term = {
        let filter = filter.clone();
        props.send.reform(move |event: InputEvent| {
            let term = event.target_unchecked_into::<HtmlInputElement>().value().parse().ok().map(Term);
            EventListAction::Filter(Filter { term, ..filter.clone() }).into()
        })
    };
    let kinds = Kind::ALL.map(|(kind, name)| (name.to_string(), label_kind(kind).to_string()));
    let label_rule = |rule: Rule| (rule.id().to_string(), TableText::RuleName(rule).text().to_string());
    let rules = Vec::from_iter(rule_order::list_all().map(label_rule));
    let kind = filter
        .kind
        .and_then(|kind| Kind::ALL.iter().find(|(other, _)| *other == kind))
        .map(|(_, name)| name.to_string());
    html! {
        <div class="filters" role="search" aria-label={phrase!("rail.events").text()}>
            <input type="search" aria-label={phrase!("events.words").text()} placeholder={phrase!("events.words.hint").text()} value={filter.text.clone()} oninput={search} autocomplete="off" spellcheck="false" />
            { select(phrase!("events.kind").text(), phrase!("events.kind.all").text(), &kinds, kind, on_filter_change(props, |filter, value| {
                filter.kind = Kind::ALL.iter().find(|(_, name)| *name == value).map(|(kind, _)| *kind);
            })) }
            { select(phrase!("events.server").text(), phrase!("events.server.all").text(), &servers, filter.server.map(|id| id.to_string()), on_filter_change(props, |filter, value| {
                filter.server = value.strip_prefix('S').and_then(|id| id.parse().ok()).map(ServerId);
            })) }
            <input type="number" aria-label={phrase!("events.term").text()} placeholder={phrase!("events.term.all").text()} min="0" class={classes!(filter.term.is_some().then_some("set"))}
                value={filter.term.map(|term| term.to_string())} oninput={term} />
            { select(phrase!("events.rule").text(), phrase!("events.rule.all").text(), &rules, filter.rule.map(|rule| rule.id().to_string()), on_filter_change(props, |filter, value| {
                filter.rule = Rule::named(value);
            })) }
        </div>
    }
}

fn label_kind(kind: Kind) -> Phrase {
    match kind {
        Kind::TurningPoints => phrase!("events.kind.turning"),
        Kind::Elections => phrase!("events.kind.elections"),
        Kind::Replication => phrase!("events.kind.replication"),
        Kind::Clients => phrase!("events.kind.clients"),
        Kind::Faults => phrase!("events.kind.faults"),
        Kind::Disks => phrase!("events.kind.disks"),
        Kind::Membership => phrase!("events.kind.membership"),
        Kind::ByHand => phrase!("events.kind.by_hand"),
        Kind::Notes => phrase!("events.kind.notes"),
    }
}

/// Renders a filter's drop-down list. Its first option matches everything.
fn select(
    name: &'static str,
    any_label: &'static str,
    choices: &[(String, String)],
    now: Option<String>,
    on_choose: Callback<String>,
) -> Html {
    let mut options = choices.to_vec();
    options.insert(0, (String::new(), any_label.into()));
    let class = classes!(now.is_some().then_some("set"));
    html! { <DropDown label={name} {class} {options} value={now.unwrap_or_default()} {on_choose} /> }
}

#[derive(Properties, PartialEq)]
struct NoteProps {
    send: Callback<Msg>,
}

/// Renders the form that adds a note at the current time. Notes are saved with the run.
#[component]
fn NoteForm(NoteProps { send }: &NoteProps) -> Html {
    let node = use_node_ref();
    let typed = TypedText::of(NOTE_FIELD_ID);
    let oninput = typed.record();
    use_effect_with((typed.clone(), node.clone()), |(typed, node)| typed.restore(node, ""));
    let field = node.clone();
    let onsubmit = send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        typed.forget();
        let field = field.cast::<HtmlInputElement>();
        let text = field.as_ref().map(HtmlInputElement::value).unwrap_or_default();
        field.iter().for_each(|field| field.set_value(""));
        EventListAction::Note(text).into()
    });
    html! {
        <form class="note-line" {onsubmit}>
            <input ref={node} {oninput} id={NOTE_FIELD_ID} type="text" aria-label={phrase!("captions.field").text()} placeholder={phrase!("captions.field").text()} maxlength="300" autocomplete="off" />
            <button class="btn">{ phrase!("captions.set").text() }</button>
        </form>
    }
}
