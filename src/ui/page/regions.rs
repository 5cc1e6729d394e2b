//! Which component fills which region of the page. A pane that is closed isn't drawn at all.

use yew::prelude::*;

use crate::story;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::page::App;
use crate::ui::state::lesson::{LessonMsg, answers, requests};
use crate::ui::state::msg::Msg;
use crate::ui::state::picture::cells;
use crate::ui::state::run::set_button::NextSetCommand;
use crate::ui::state::screen::{Dialog, Rail};
use crate::ui::state::time::notes;
use crate::ui::state::types::panes::Pane;
use crate::ui::state::{guide, lesson, live, stage};
use crate::ui::view::action_buttons::{self, ActionButtons};
use crate::ui::view::caption::Caption;
use crate::ui::view::dialogs::Dialogs;
use crate::ui::view::dock::{self, Dock};
use crate::ui::view::header::{Header, is_modified};
use crate::ui::view::inspector::Inspector;
use crate::ui::view::legend::Legend;
use crate::ui::view::logs::{self, Logs, LogsWithTerms};
use crate::ui::view::rail::Rail as LeftRail;
use crate::ui::view::ring::{FreePlay, Ring};
use crate::ui::view::stage::data::DataSheet;
use crate::ui::view::stage::{field, mark_pointed_key, network};
use crate::ui::view::transport::{PlaybackButtons, branch_button, clock_and_slowdown};
use crate::ui::view::{self, embed, health, notice};
use crate::words::language::current::has_paper_words;
use crate::words::language::phrase;

/// The number of servers above which ring and logs need more height.
const MAX_FEW_SERVERS: usize = 5;

/// The parts of the stage that describe the whole cluster, as they were drawn last.
#[derive(Default)]
pub(super) struct Story {
    headline: AttrValue,
    is_troubled: bool,
    is_your_turn: bool,
    health: Html,
    faults: Html,
    action_buttons: Html,
    guide: Html,
}

impl App {
    fn moment(&self) -> Moment {
        Moment(self.model.frame.clone())
    }

    /// Returns the classes from which the stylesheets choose a layout. `:has()` would restyle the page for every new element.
    pub(super) fn layout_classes(&self) -> Classes {
        let model = &self.model;
        let (screen, panes, in_lesson) = (&model.screen, model.panes(), model.learning.link.is_some());
        let is_pinned = screen.open.has(Pane::Inspector) && !screen.folded && model.is_workbench();
        let is_empty = |machine| cells::log(machine).last_index().0 == 0;
        let subject = lesson::subject::of(model);
        let narrates = model.guide.unmodified_scenario().is_some() || model.guide.shows_notes;
        let classes = [
            ("app", true),
            ("has-console", panes.has(Pane::Console)),
            ("has-history", model.shows_history()),
            ("has-inspector", panes.has(Pane::Inspector)),
            ("has-legend", panes.has(Pane::Legend)),
            ("bench", model.is_workbench()),
            ("stacked", model.is_workbench()),
            ("has-field", model.has_stage_field()),
            ("has-script", model.stepping.is_some()),
            ("narrates", narrates),
            ("shows-note", narrates && model.guide.situation.is_none() && !model.guide.shows_events),
            ("has-menu", model.has_menu()),
            ("pinned", is_pinned),
            ("embedded", screen.embedded),
            ("asks", model.asked.is_some()),
            ("is-modified", is_modified(&model.frame.cluster)),
            ("teaches", in_lesson),
            ("has-puzzles", model.shows_puzzles()),
            ("no-entries", in_lesson && model.frame.cluster.machines.values().all(is_empty)),
            ("has-many-lanes", model.frame.cluster.machines.len() > MAX_FEW_SERVERS),
            ("about-logs", subject.has_logs),
            ("without-data", !subject.has_data),
            ("has-task", model.learning.task().is_some()),
            ("quiz", model.learning.is_asking()),
            ("hectic", model.min_visible_flight().0 > 0 && !model.frame.cluster.loads.is_empty()),
            ("paused", !model.playback.playing),
            ("awaits-play", guide::awaits_play(model)),
        ];
        classes.into_iter().filter(|(_, applies)| *applies).map(|(class, _)| class).collect()
    }

    /// Draws the header and the left rail.
    pub(super) fn header_and_rail(&self) -> Html {
        let (model, send) = (&self.model, &self.send);
        let has_other_runs = model.runs.kept.iter().any(|run| run.name != model.runs.name);
        let plain = model.learning.link.is_some() || !(has_other_runs || model.is_workbench());
        html! {
            <>
                <Header moment={self.moment()} assigned={!model.locks.is_empty()} run={model.runs.name.clone()} {plain}
                    kept={model.runs.trouble.is_none()} send={send.clone()} />
                if model.panes().has(Pane::Console) {
                    <LeftRail tab={model.screen.rail} locks={model.locks} moment={self.moment()} learning={model.learning.clone()}
                        drafts={model.drafts.clone()} showing={lesson::show::is_under_way(model)} talk={model.talk.clone()}
                        trails={model.trails.clone()} comparison={model.comparison.clone()} searching={model.searching.clone()}
                        listing={model.listing.clone()} send={send.clone()} />
                }
                if let Some(puzzles) = &model.puzzles { { view::puzzles::view(puzzles, model, send) } }
            </>
        }
    }

    /// Draws the inspector, the legend, dialogs and notices.
    pub(super) fn inspector_and_overlays(&self) -> Html {
        let (model, send, panes) = (&self.model, &self.send, self.model.panes());
        let open = model.screen.dialog;
        let server = model.selected_server().filter(|id| model.selection == Some(Selection::Server(*id)));
        let portrait = server
            .filter(|_| panes.has(Pane::Inspector) && !model.has_paper_words() && !model.is_workbench())
            .map(|id| story::portrait(&model.frame.cluster, model.player.events(), id));
        html! {
            <>
                <div class="right">
                    if panes.has(Pane::Inspector) {
                        <Inspector moment={self.moment()} trails={model.trails.clone()} selection={model.selection}
                            asked={model.asked.clone()} {portrait} send={send.clone()} />
                    }
                    if panes.has(Pane::Legend) && model.shows_history() { { view::legend::of_history(&model.frame.cluster) } }
                    else if panes.has(Pane::Legend) { <Legend moment={self.moment()} plain={!has_paper_words()} /> }
                </div>
                <Dialogs {open} runs={model.runs.clone()} palette={model.palette.clone()} look={model.screen.look}
                    branches={model.branches.clone()} beside={model.beside.clone()} said={model.said_beside.clone()}
                    sharing={model.sharing.clone()} in_lesson={model.learning.link.is_some() || model.guide.unmodified_scenario().is_some()}
                    hides_log_editor={!stage::network::is_offered(model)}
                    moment={matches!(open, Some(Dialog::Health | Dialog::Why)).then(|| self.moment())} reason={model.guide.reason.clone()} send={send.clone()} />
                { notice::view(model.notice.as_ref(), model.stepping.as_deref(), send) }
            </>
        }
    }

    /// Draws the cluster's health summary, the action buttons and the guide below them.
    pub(super) fn story(&self) -> Story {
        let (model, send, frame) = (&self.model, &self.send, &self.model.frame);
        let telling = story::narrate_run(&frame.cluster, &frame.violations, model.player.events());
        let is_on_stage = !(model.is_workbench() || model.screen.present || model.screen.embedded);
        let is_guided = is_on_stage
            && !is_modified(&frame.cluster)
            && model.guide.unmodified_scenario().is_none()
            && model.stepping.is_none();
        let next =
            is_guided.then(|| live::adapt_suggestion(model, story::next(&frame.cluster, &model.guide.tried)));
        let card = next.as_ref().and_then(|next| guide::card(model, next));
        let next = next
            .map(|next| next.step)
            .filter(|_| !card.as_ref().is_some_and(|card| card.has_primary_button()));
        let offers = story::offers(&frame.cluster).map(|offer| guide::adapt_offer(model, offer));
        let side =
            story::describe_side(&frame.cluster, &offers[0]).map(|side| AttrValue::from(side.to_string()));
        Story {
            health: health::line(
                (!model.learning.is_asking()).then_some(&telling),
                frame,
                model.learning.is_for_beginners(),
                send,
            ),
            faults: network::fault_buttons(model, send),
            action_buttons: html! { <ActionButtons {offers} {side} {next} send={send.clone()} /> },
            guide: view::guide::view(model, is_guided, card.as_ref(), send),
            is_your_turn: card.as_ref().is_some_and(|card| card.is_your_turn),
            is_troubled: !telling.is_healthy,
            headline: if model.learning.is_asking() {
                phrase!("story.question").to_string().into()
            } else if is_modified(&frame.cluster) {
                // The headline assumes that all of Raft's rules are on.
                telling.verdict.into()
            } else {
                telling.headline.into()
            },
        }
    }

    /// Draws the caption and the ring, together with the cached views around them.
    pub(super) fn stage(&self) -> Html {
        let (model, send, story) = (&self.model, &self.send, &self.outer_regions.story);
        let quiet = model.learning.is_asking()
            || model.guide.unmodified_scenario().is_some() && model.playback.playing;
        let suggestion =
            guide::suggestion(model).map(|leader| (leader, action_buttons::suggestion(leader, send)));
        let play = FreePlay {
            cleared: stage::cleared_servers(model),
            // The page's own write has no answer under the field, so its client stays and says what it did.
            omits_idle_clients: stage::is_free_play(model) && !model.guide.has_only_auto_write,
            has_hints: story.is_your_turn && !model.has_menu() && self.ring.tallies.ballots.is_empty(),
            filling: stage::filling_servers(model),
        };
        html! {
            <main class="stage">
                <section class="now" aria-label={phrase!("stage.now").text()}>
                    if self.second_part_listener.is_none() {
                        <Caption told={model.reading.told.clone()} headline={guide::shows_headline(model).then(|| story.headline.clone())}
                            troubled={story.is_troubled} {quiet} playing={model.playback.playing} send={send.clone()} />
                    }
                    { story.health.clone() }
                    { story.faults.clone() }
                </section>
                <div class="cluster" oncontextmenu={view::stage::members::expand_on_right_click(send)}>
                    if model.viewport.scene.is_some() { { view::diagram::view(model, send) } } else {
                    <ContextProvider<FreePlay> context={play}>
                    <Ring frame={self.ring.frame.clone()} now={self.ring.now} selection={model.selection} select={self.select.clone()}
                        say={self.on_statement.clone()} still={model.playback.still} blink={model.min_visible_flight()} present={model.screen.present}
                        lost={self.ring.lost.clone()} parting={model.screen.parting} part={self.on_partition_edit.clone()} grasp={self.on_message_drag.clone()}
                        plain={!has_paper_words()} quiz={model.learning.is_asking()} {suggestion}
                        playing={model.playback.playing} upcoming={requests::upcoming(&model.learning, &model.frame.cluster)}
                        picked={answers::picked_servers(model)} pick={send.reform(|id| Msg::Learn(LessonMsg::Sweep(id)))}
                        next_set={NextSetCommand::of(model)} deed={self.on_action.clone()} tallies={self.ring.tallies.clone()} />
                    </ContextProvider<FreePlay>>
                    }
                </div>
                { self.outer_regions.members.clone() }
                { story.action_buttons.clone() }
                { story.guide.clone() }
                { self.outer_regions.store.clone() }
            </main>
        }
    }

    /// Draws the store: command, log and data. The History draws logs and data by itself.
    pub(super) fn store(&self) -> Html {
        let (model, send, quiz) = (&self.model, &self.send, self.model.learning.is_asking());
        let subject = lesson::subject::of(model);
        let (moment, selection, plain) = (self.moment(), model.selection, !has_paper_words());
        let logs = logs::Props { moment, selection, fresh: false, plain, quiz, send: send.clone() };
        html! {
            <>
            <div class={classes!("store", model.has_stage_field().then_some("has-field"))} onpointerover={mark_pointed_key} onpointerout={mark_pointed_key}>
                { field::view(model, send) }
                if !model.shows_history() {
                    if subject.has_terms { <LogsWithTerms ..logs /> } else { <Logs ..logs /> }
                    <DataSheet moment={self.moment()} {quiz} has_example={guide::begins_with_idle_write(model)}
                        is_brief={!subject.has_data} />
                }
            </div>
            if model.shows_history() { { view::diagram::holdings::view(&model.frame, quiz) } }
            </>
        }
    }

    /// Draws the bottom bar, and the strip of the whole run.
    pub(super) fn time(&self) -> Html {
        let (model, send, screen) = (&self.model, &self.send, &self.model.screen);
        let mut panes = model.panes();
        panes.set(Pane::Console, panes.has(Pane::Console) && screen.rail != Rail::Learn);
        let has_history = panes.has(Pane::History);
        html! {
            <section class="time" aria-label={phrase!("stage.time").text()}>
                <div class="transport">
                    <PlaybackButtons playing={model.playback.playing} send={send.clone()} />
                    if guide::awaits_play(model) { <p class="play-hint" data-announce="">{ phrase!("time.awaits_play").text() }</p> }
                    { clock_and_slowdown(model.now, model.pace(), (model.playback.stop, model.playback.slowdown()), send) }
                    if screen.embedded {
                        { dock::view_switch(has_history, send) }{ embed::full_page_link() }
                    } else {
                        if screen.present {
                            { dock::presenter(&notes::slide(model), has_history, send) }
                        } else if has_history && model.learning.link.is_none() {
                            { branch_button(model.branches.name(), send) }
                        }
                        <Dock {panes} panel={screen.panel} in_lesson={model.learning.link.is_some()} send={send.clone()} />
                    }
                </div>
                if has_history || screen.has_strip { { view::overview::view(model, send) } }
            </section>
        }
    }
}
