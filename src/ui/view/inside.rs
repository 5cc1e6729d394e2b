//! The tool *Inside*: a server as a box, with its input above and its output below.

mod checks;
mod memory;
mod mistake;
mod servers;
mod slide;
mod traffic;

use std::rc::Rc;

use yew::prelude::*;

use crate::facts::SavedEntries;
use crate::raft::Time;
use crate::raft::rules::Rule;
use crate::story::inside::memory::Memory;
use crate::story::inside::{Cause, CloseUp};
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::base::term::hue;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::inside::state::InsideAction;
use crate::ui::state::features::slide::shows_close_up;
use crate::ui::state::features::stage::action_list;
use crate::ui::state::model::activity::Role;
use crate::ui::state::model::layout::Section;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::run::Run;
use crate::ui::view::button::{button, listed_buttons, send_on_click};
use crate::ui::view::inspector::Details;
use crate::ui::view::inspector::annotated::AnnotatedMessage;
use crate::ui::view::tool::fold;
use crate::words::language::{Phrase, phrase};
use crate::{story, words};

pub(super) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let Some(close_up) = page.run.close_up() else {
        return match page.run.selection {
            Some(_) => details(page.run.selection, page, send),
            None => servers::view(&page.run.timeline.frame().cluster, page.is_asking(), send),
        };
    };
    let state = &page.run.inside;
    let flight =
        state.awaited_message().and_then(|id| page.run.timeline.frame().cluster.network.in_flight.get(&id));
    let more = || {
        html! {
            <>
                { details(page.run.selection.or(Some(Selection::Server(close_up.server))), page, send) }
                if let (Cause::Message(packet), None) = (&close_up.cause, flight) {
                    <div class="inspector"><h2>{ packet.kind() }</h2><AnnotatedMessage packet={packet.clone()} /></div>
                }
            </>
        }
    };
    let is_slide = shows_close_up(page);
    let is_earlier = close_up.event.as_ref().is_some_and(|event| event.at < page.run.timeline.now());
    html! {
        <>
            <div class="close-up" data-inside={close_up.server.to_string()} data-announce={(!page.run.timeline.playback().playing).then(|| close_up.event.as_ref().map_or(0, |it| it.id.0).to_string())}>
                if is_slide {
                    { slide::Decision { close_up, cluster: &page.run.timeline.frame().cluster, uncovered: state.uncovered(), mistake: state.mistake(), send }.view() }
                } else {
                <Decision close_up={close_up.clone()} moment={Moment(page.run.timeline.frame().clone())} uncovered={flight.map(|_| 0).or(state.uncovered())} mistake={state.mistake()} {is_earlier} is_quiet_since={state.is_quiet_since()} send={send.clone()} />
                }
            </div>
            if let Some(flight) = flight.filter(|_| page.screen.section().is_none()) {
                <div class="actions">{ listed_buttons(action_list::of_message(flight), &send.reform(|it| Command::Pressed(it).into())) }</div>
            }
            { fold(Section::More, phrase!("menu.more").text(), page, send, more) }
            <div class="decision-controls">
                if matches!(page.role, Role::FreePlay) && !is_slide { { button("link-button", phrase!("inside.all").text(), InsideAction::Show(None).into(), send) } }
                <button class="btn plain" role="switch" aria-checked={state.guesses_first().to_string()} onclick={send_on_click(InsideAction::SwitchGuessing.into(), send)}>
                    <i class="switch"></i>{ phrase!("inside.guess").text() }
                </button>
                // A slide's own Back and Next do the same.
                if !is_slide {
                    { button("btn", phrase!("dock.back").text(), InsideAction::Step(Direction::Back).into(), send) }
                    { button("btn primary", &name_next(page.run, close_up).to_string(), InsideAction::Step(Direction::Onward).into(), send) }
                }
            </div>
        </>
    }
}

/// Returns the label of the button that goes on.
pub(crate) fn name_next(run: &Run, close_up: &CloseUp) -> Phrase {
    match run.inside.uncovered() {
        _ if run.inside.awaited_message().is_some() => phrase!("inside.arrive"),
        Some(count) if count < close_up.count_answers() => phrase!("inside.uncover"),
        Some(_) => phrase!("inside.happen"),
        None if run.inside.guesses_first() => phrase!("inside.guess.next"),
        None => phrase!("inside.next", s = close_up.server),
    }
}

/// Draws everything about a server, a message, a link, an entry or a client.
fn details(selection: Option<Selection>, page: &RunPage, send: &Callback<Msg>) -> Html {
    let portrait = match selection {
        Some(Selection::Server(id)) if !page.has_paper_words() && !page.is_asking() => {
            Some(story::portrait(&page.run.timeline.frame().cluster, page.run.timeline.player().events(), id))
        }
        Some(_) | None => None,
    };
    html! { <Details moment={Moment(page.run.timeline.frame().clone())} operation_log={page.run.timeline.operation_log().clone()} {selection} {portrait} send={send.clone()} /> }
}

#[derive(Properties)]
struct Props {
    close_up: Rc<CloseUp>,
    moment: Moment,
    /// The number of answers to show; `None` shows all, and what follows from them.
    uncovered: Option<usize>,
    /// The rule whose breach is to be marked.
    mistake: Option<Rule>,
    /// Whether time has passed since the decision, so that the other views show a later moment.
    is_earlier: bool,
    is_quiet_since: bool,
    send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.close_up, &other.close_up)
            && self.moment.cluster.committed().last_index() == other.moment.cluster.committed().last_index()
            && self.mistake == other.mistake
            && (self.uncovered, self.is_earlier, self.is_quiet_since)
                == (other.uncovered, other.is_earlier, other.is_quiet_since)
    }
}

#[component]
fn Decision(
    Props { close_up, moment, uncovered, mistake, is_earlier, is_quiet_since, send }: &Props,
) -> Html {
    use_effect_with(*uncovered, |_| scroll_into_view(checks::NEXT_CHECK_ID));
    let has_happened = uncovered.is_none();
    let before = &close_up.before;
    let after = if has_happened { &close_up.after } else { before };
    let memory = uncovered.map_or_else(|| Memory::of(after), |count| close_up.memory_after(count));
    let term = memory.as_ref().map_or(after.disk.durable.current_term, |it| it.term);
    let role = memory.as_ref().map_or(words::role(after), |it| it.role);
    let remarks = [
        close_up.event.as_ref().map(|event| describe_moment(event.at, has_happened, *is_earlier)),
        is_quiet_since.then(|| phrase!("inside.quiet").to_string()),
    ];
    let checks = match *uncovered {
        Some(count) => checks::partly_covered(
            close_up,
            count,
            &send_on_click(InsideAction::Step(Direction::Onward).into(), send),
            send,
        ),
        None if let Some(rule) = *mistake => mistake::view(close_up, rule, send),
        None => checks::all(close_up, send),
    };
    html! {
        <>
            if mistake.is_some() { <mistake::MistakeStyles /> }
            { traffic::input(close_up, send) }
            <div class={classes!("server-box", hue(term))} data-mistake={mistake.map(Rule::id)}>
                <h3>
                    { close_up.server.to_string() }{ " " }<span>{ memory::change(&words::name_state(words::role(before)), &words::name_state(role)) }</span>{ " " }
                    <small data-quiet="">{ remarks.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</small>
                </h3>
                { checks }
                { memory::view(close_up, memory.as_ref(), has_happened, &SavedEntries::of(&moment.cluster)) }
                if has_happened { { memory::tray(close_up) }{ traffic::waiting(close_up, send) } }
            </div>
            if has_happened { { traffic::output(close_up, send) } }
            { memory::followers(before, after) }
        </>
    }
}

/// Says when a decision was made, or that it comes next.
fn describe_moment(at: Time, has_happened: bool, is_earlier: bool) -> String {
    match (has_happened, is_earlier) {
        (false, _) => phrase!("inside.guess.how").to_string(),
        (true, true) => phrase!("inside.earlier", time = clock::seconds(at)).to_string(),
        (true, false) => clock::seconds(at),
    }
}
