//! Which component fills which region of the frame. A region that the layout lacks isn't drawn at all.

use yew::prelude::*;

use crate::facts::seated_servers;
use crate::story;
use crate::story::log::Purpose;
use crate::ui::base::emphasis::Emphasis;
use crate::ui::base::moment::Moment;
use crate::ui::page::App;
use crate::ui::state::features::guide;
use crate::ui::state::features::guide::alarm::{self, Alarm};
use crate::ui::state::features::guide::second_line::ShownLine;
use crate::ui::state::features::guide::stops::offer_figure_8;
use crate::ui::state::features::lessons::place::AnswerState;
use crate::ui::state::features::lessons::requests;
use crate::ui::state::features::lessons::{self, LessonAction, answers};
use crate::ui::state::features::slide;
use crate::ui::state::features::slide::{emphasis, log_notes};
use crate::ui::state::features::stage;
use crate::ui::state::features::stage::set_button::NextSetCommand;
use crate::ui::state::features::story::notes;
use crate::ui::state::model::layout::{Narrator, Picture, SurfaceKind, Tool};
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::state::model::run::Run;
use crate::ui::state::timeline::ring_frame::RingFrame;
use crate::ui::view::action_buttons::{self, ActionButtons, Seat};
use crate::ui::view::caption::Caption;
use crate::ui::view::header::is_modified;
use crate::ui::view::logs::{self, LogsForPurpose};
use crate::ui::view::ring::{FreePlay, Ring};
use crate::ui::view::stage::{data, field, mark_pointed_key, menu};
use crate::ui::view::{self, notice};
use crate::words::language::current::has_paper_words;
use crate::words::language::phrase;

/// The classes that say how many log rows the frame reserves, from three to seven. Further rows are shared or scroll.
const ROW_CLASSES: [&str; 5] = ["rows-3", "rows-4", "rows-5", "rows-6", "rows-7"];

/// The rows that the frame reserves while there is no run.
const USUAL_ROWS: usize = 5;

/// The parts of the stage that describe the whole cluster, as they were drawn last.
#[derive(Default)]
pub(super) struct Story {
    headline: AttrValue,
    is_troubled: bool,
    pub(super) line: ShownLine,
    status: Html,
    action_buttons: Html,
    guide: Html,
    harm: Html,
    emphasis: Emphasis,
}

impl App {
    fn moment(&self, run: &Run) -> Moment {
        Moment(run.timeline.frame().clone())
    }

    /// Returns whether a screen reader is about to hear an answer. It hears nothing about the way there.
    fn awaits_answer(&self, run: &Run) -> bool {
        run.timeline.playback().playing && run.commands.transcript().awaits_answer()
    }

    /// Returns the classes that `styles/frame.css` and `styles/grid.css` read, and those that only paint. `:has()` would restyle the page for
    /// every new element.
    pub(super) fn layout_classes(&self, page: &Page) -> Classes {
        let layout = page.layout();
        let slide = emphasis::find_slide_subject(page);
        let narrator = match layout.narrator {
            None => "tells-nothing",
            Some(Narrator::Card) => "tells-card",
            Some(Narrator::Notes) => "tells-notes",
            Some(Narrator::Script) => "tells-lines",
            Some(Narrator::Lesson) if page.surface.has_slides() && slide.is_none() => "tells-what-if",
            Some(Narrator::Lesson) => "tells-lesson",
            Some(Narrator::Puzzle) => "tells-puzzle",
            Some(Narrator::Case) => "tells-case",
        };
        let servers =
            page.run().map_or(USUAL_ROWS, |run| seated_servers(&run.timeline.frame().cluster).count());
        let subject = lessons::subject::of(page);
        let mut classes = choose_classes(&[
            ("app", true),
            ("frame", true),
            (narrator, true),
            (ROW_CLASSES[servers.clamp(3, 7) - 3], true),
            ("has-history", layout.picture.is_over_time()),
            ("prefers-logs", layout.picture == Picture::Logs),
            ("has-tool", layout.tool.is_some()),
            ("has-commands-cell", layout.has_commands_cell()),
            ("has-acts", has_action_row(page)),
            ("has-inside", layout.tool == Some(Tool::Inside)),
            ("has-commands", layout.tool == Some(Tool::Commands)),
            ("has-events", layout.tool == Some(Tool::Events)),
            ("is-bare", layout.surface != SurfaceKind::Page),
            ("embedded", layout.surface == SurfaceKind::Embedded),
            ("about-logs", subject.has_logs),
            ("has-row-letters", subject.has_letters),
            ("has-steps", !matches!(layout.narrator, None | Some(Narrator::Card | Narrator::Case))),
            ("has-notice", page.screen.notice.is_some()),
            ("paused", !page.is_playing()),
        ]);
        classes.extend(slide.map(view::slide::frame_classes));
        if let Some(open) = page.lesson() {
            classes.extend(choose_classes(&[
                ("has-feedback", matches!(open.at().answer, AnswerState::Told(..))),
                ("is-challenge", open.lesson().is_none() && open.sheet().is_some()),
                ("folds-logs", lessons::subject::folds_logs(open)),
                ("about-data", subject.has_data),
                ("quiz", open.is_asking()),
                ("answers-in-ring", open.asks_for_servers()),
            ]));
        }
        classes.extend(page.with_run().map(|page| self.run_classes(&page, subject.has_data)));
        classes
    }

    /// Returns the classes that depend on the run. `shows_data` says whether a step or a story is about the data.
    fn run_classes(&self, page: &RunPage, shows_data: bool) -> Classes {
        let cluster = &page.run.timeline.frame().cluster;
        let told = &page.run.timeline.throttled_frame().told;
        let is_refusal = told.at.is_some() && told.event.is_none();
        let is_broken = matches!(Alarm::of(page), Alarm::Since(_));
        let awaits_play = !page.is_asking() && guide::awaits_play(page.run);
        let has_remark = page.layout().narrator == Some(Narrator::Notes)
            && (is_broken || awaits_play || !guide::shows_headline(page) || !offer_figure_8(page).is_empty());
        choose_classes(&[
            ("has-transcript", field::shows_transcript(page)),
            ("has-mistake", page.run.commands.mistake().is_some()),
            ("hides-data", !shows_data && lessons::subject::is_data_empty(cluster, page.is_asking())),
            ("tells-harm", guide::is_about_harm(page)),
            ("needs-headline", is_refusal || is_broken || awaits_play || page.is_away()),
            ("is-stepping", page.run.timeline.shows_event()),
            ("guesses", page.run.inside.guesses_first()),
            ("has-remark", has_remark),
            ("awaits-answer", self.awaits_answer(page.run)),
            ("awaits-play", awaits_play),
            ("is-modified", is_modified(cluster)),
            ("hectic", page.run.timeline.min_visible_flight().0 > 0 && !cluster.loads.is_empty()),
        ])
    }

    /// Draws the notice, and the open tool or else the transcript.
    pub(super) fn tool(&self, page: &Page) -> Html {
        let layout = page.layout();
        let tool = match (page.with_run(), layout.tool) {
            (Some(page), Some(tool)) => {
                view::tool::view(tool, &page, &self.outer_regions.story.line.explanations, &self.send)
            }
            (Some(page), None) if layout.has_commands_cell() => view::commands::draw_cell(&page, &self.send),
            (None, Some(_)) => view::tool::of_puzzle(page, &self.send),
            (_, None) => Html::default(),
        };
        html! { <>{ tool }{ notice::view(page.screen.notice.as_ref(), &self.send) }</> }
    }

    /// Draws the guide of an activity without a run.
    pub(super) fn guide_only(&self, page: &Page) -> Story {
        Story { guide: view::guide::view(page, &Html::default(), &self.send), ..Story::default() }
    }

    /// Draws the controls that belong to the picture.
    pub(super) fn picture_controls(&self, page: &RunPage) -> Html {
        html! {
            <>
                if page.has_menu() { { menu::view(page, &self.send) } }
                if page.shows_history() {
                    <div class="picture-controls">{ view::history::tools::view(page.run.viewport.level(), &self.send) }</div>
                } else if page.shows_chart() {
                    <div class="picture-controls">{ view::chart::tools(&self.send) }</div>
                }
            </>
        }
    }

    /// Draws the line under the headline, the action buttons and the guide.
    pub(super) fn story(&self, page: &RunPage) -> Story {
        let (send, frame) = (&self.send, page.run.timeline.frame());
        let narration = alarm::narrate(page);
        let narrator = page.layout().narrator;
        let (next, mut card) = guide::advise(page).map_or((None, None), |(next, card)| (Some(next), card));
        let mut line = self.outer_regions.story.line.clone();
        line.update(page, &narration, card.as_ref());
        card.iter_mut().for_each(|card| card.is_your_turn &= line.invitation.is_new());
        // The tour goes on only when the line about this moment is there to be read.
        let is_reading = line.is_overtaken && page.run.timeline.playback().playing;
        let next =
            next.filter(|_| !is_reading && !card.as_ref().is_some_and(|card| card.has_primary_button()));
        let mut offers = story::offers(&frame.cluster).map(|offer| guide::adapt_offer(page, offer));
        let side =
            story::describe_side(&frame.cluster, &offers[0]).map(|side| AttrValue::from(side.to_string()));
        let is_in_guide = matches!(narrator, Some(Narrator::Lesson | Narrator::Puzzle | Narrator::Case));
        let repairs = (!is_in_guide).then(|| action_buttons::separate_repairs(&mut offers, &frame.cluster));
        let action_buttons = html! { <ActionButtons {offers} {repairs} {side} {next} seat={Seat::of(page)} send={send.clone()} /> };
        Story {
            status: view::second_line::view(page, &line, &narration, card.as_ref(), send),
            line,
            guide: view::guide::view(page, &action_buttons, send),
            harm: view::harm::view(page),
            emphasis: Emphasis::of(page),
            action_buttons: if has_action_row(page) { action_buttons } else { Html::default() },
            is_troubled: !narration.is_healthy,
            headline: guide::write_headline(page, &narration).into(),
        }
    }

    /// Draws the regions between the two bars. All but the headline and the picture are cached.
    pub(super) fn stage(&self, page: &Page) -> Html {
        let regions = &self.outer_regions;
        html! {
            <main class="stage">
                if let Some(round) = page.practice() { { view::be_a_server::view(round, page, &self.send) } }
                if let Some(sheet) = page.rule_sheet() { { view::write_the_rule::view(sheet, page, &self.send) } }
                if let Some(puzzles) = page.puzzles() { { view::puzzles::view(puzzles, page, &self.send) } }
                if let Some((page, ring)) = page.with_run().filter(|_| page.comparison_shown().is_none()).zip(self.ring.as_ref()) { { self.headline_and_picture(&page, ring) } }
                { regions.picture_controls.clone() }
                { regions.story.action_buttons.clone() }
                { regions.story.guide.clone() }
                { regions.logs.clone() }
                { regions.story.harm.clone() }
                if slide::is_open(page) { <view::slide::ControlsOnDemand /> }
                <div class="sidebar">{ regions.data.clone() }{ regions.tool.clone() }{ regions.command.clone() }</div>
            </main>
        }
    }

    fn headline_and_picture(&self, page: &RunPage, ring: &RingFrame) -> Html {
        let (send, story) = (&self.send, &self.outer_regions.story);
        let quiet = page.is_asking()
            || self.awaits_answer(page.run)
            || page.run.timeline.playback().is_scenario && page.run.timeline.playback().playing;
        let suggestion =
            guide::suggestion(page.run).map(|leader| (leader, action_buttons::suggestion(leader, send)));
        let play = FreePlay {
            // The page's own write has no answer under the field, so its client stays and says what it did.
            omits_idle_clients: stage::is_free_play(page)
                && !page.run.guide.has_only_auto_write()
                && !page.run.timeline.playback().is_scenario,
            omits_waiting_clients: false,
            hides_fates: page.lesson().is_some_and(|lesson| lesson.hides_fates()),
            text_size: page.visitor.text_size,
            is_small: page.surface.is_small,
            has_hints: story.line.invitation.has_hints()
                && !page.has_menu()
                && ring.tallies.ballots.is_empty(),
            filling: stage::filling_servers(page.run),
            readings: page.lesson().map(|_| view::lessons::readings::list(page).into()),
        };
        let slide = emphasis::find_slide_subject(page);
        let (options, options_class) = page
            .lesson()
            .filter(|_| slide.is_none())
            .and_then(|_| view::lessons::options::view(page))
            .unzip();
        html! {
                    <>
                        <section class="now" aria-label={phrase!("stage.now").text()}>
                            if self.second_part_listener.is_none() {
                                <Caption told={page.run.timeline.throttled_frame().told.clone()} headline={guide::shows_headline(page).then(|| story.headline.clone())}
                                    troubled={story.is_troubled} {quiet} playing={page.run.timeline.playback().playing} send={send.clone()} />
                            }
                            { story.status.clone() }
                            if let Some(subject) = slide { { view::slide::footer::asides(page, subject, send) } }
                        </section>
                        <div class={classes!("cluster", options_class)} oncontextmenu={menu::expand_on_right_click(send)}>
                            if page.run.viewport.scene().is_some() { { view::history::view(page, send) } } else if page.run.chart.scene().is_some() { { view::chart::view(page, send) } } else {
                            <ContextProvider<FreePlay> context={play}>
                            <Ring frame={ring.frame.clone()} now={ring.now} selection={page.run.selection} select={self.select.clone()}
                                say={self.on_statement.clone()} reduced_motion={page.run.timeline.playback().reduced_motion} blink={page.run.timeline.min_visible_flight()} present={page.surface.has_large_type()}
                                lost={ring.lost.clone()} parting={page.screen.parting} part={self.on_partition_edit.clone()} on_drag={self.on_message_drag.clone()}
                                plain={!has_paper_words()} quiz={page.is_asking()} {suggestion}
                                playing={page.run.timeline.playback().playing} upcoming={page.lesson().map(|lesson| requests::upcoming(lesson, &page.run.timeline.frame().cluster)).unwrap_or_default()}
                                picked={answers::picked_servers(page)} options={answers::list_options(page)} pick={send.reform(|id| LessonAction::Sweep(id).into())}
                                next_set={NextSetCommand::of(page)} deed={self.on_action.clone()} tallies={ring.tallies.clone()} emphasis={story.emphasis.clone()} />
                            </ContextProvider<FreePlay>>
                            }
                            { for options }
                        </div>
                        </>
        }
    }

    /// Draws the logs. The History has its own, and gets only their text for screen readers here.
    pub(super) fn logs(&self, page: &RunPage) -> Html {
        let quiz = page.is_asking();
        let emphasis = Emphasis::of(page);
        let logs = logs::Props {
            moment: self.moment(page.run),
            selection: page.run.selection,
            plain: !has_paper_words(),
            quiz,
            notes: log_notes::of(page, &emphasis),
            emphasis,
            has_commands: shows_commands(page) && page.run.timeline.frame().cluster.loads.is_empty(),
            send: self.send.clone(),
        };
        let has_terms = lessons::subject::of(page).has_terms
            || page.role.is_mistake()
            || notes::are_told(page) && is_modified(&page.run.timeline.frame().cluster);
        let purpose = if has_terms
            || page.lesson().and_then(|lesson| lesson.step()).is_some()
            || notes::are_told(page)
            || page.surface.is_presenting
        {
            Purpose::Explanation
        } else {
            Purpose::Play
        };
        match page.layout().picture {
            _ if page.comparison_shown().is_some() => Html::default(),
            Picture::Puzzle | Picture::Chart => Html::default(),
            Picture::History => view::history::holdings::view(page.run.timeline.frame(), quiz),
            Picture::Ring | Picture::Logs => html! {
                <div class="logs" onpointerover={mark_pointed_key} onpointerout={mark_pointed_key}>
                    if page.lesson().is_some_and(|open| lessons::subject::folds_logs(open)) { { view::lessons::folded_logs::view(&page.run.timeline.frame().cluster, &self.send) } }
                    <LogsForPurpose {logs} {purpose} {has_terms} run={page.run.name.clone()} />
                </div>
            },
        }
    }

    pub(super) fn data(&self, page: &RunPage) -> Html {
        let layout = page.layout();
        let has_data = match layout.tool {
            Some(Tool::Commands) => true,
            _ if layout.picture.is_over_time() => false,
            Some(tool) => layout.has_commands_cell() && !matches!(tool, Tool::Data | Tool::Inside),
            None => true,
        };
        html! { if has_data { { data::view(page, &self.send) } } }
    }

    pub(super) fn command(&self, page: &RunPage) -> Html {
        let layout = page.layout();
        let is_wanted = layout.tool == Some(Tool::Commands) || layout.surface != SurfaceKind::Embedded;
        html! { if is_wanted { { field::view(page, &self.send) } } }
    }
}

/// Returns whether *Commands* is in sight, as the open tool or in a cell of its own.
fn shows_commands(page: &Page) -> bool {
    let layout = page.layout();
    layout.tool.map_or(layout.has_commands_cell() && !page.surface.is_small, |tool| tool == Tool::Commands)
}

/// Returns whether the action buttons are under the ring. A lesson that isn't presented has them in its text.
fn has_action_row(page: &Page) -> bool {
    match page.layout().narrator {
        Some(Narrator::Lesson) => {
            page.surface.asks_class() && page.lesson().is_some_and(|open| lessons::slide::has_actions(open))
        }
        Some(Narrator::Puzzle | Narrator::Case) => false,
        Some(Narrator::Card | Narrator::Notes | Narrator::Script) | None => true,
    }
}

/// Returns the classes that apply.
fn choose_classes(all: &[(&'static str, bool)]) -> Classes {
    all.iter().filter(|(_, applies)| *applies).map(|(class, _)| *class).collect()
}
