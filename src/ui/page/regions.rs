//! Which component fills which region of the frame. A region that the layout lacks isn't drawn at all.

use yew::prelude::*;

use crate::facts::seated_servers;
use crate::story;
use crate::story::log::Purpose;
use crate::ui::base::moment::Moment;
use crate::ui::page::App;
use crate::ui::state::activities::lesson;
use crate::ui::state::activities::lesson::{LessonAction, answers};
use crate::ui::state::first_screen::guide::alarm::{self, Alarm};
use crate::ui::state::first_screen::guide::second_line::ShownLine;
use crate::ui::state::first_screen::stops::offer_figure_8;
use crate::ui::state::first_screen::{guide, stage};
use crate::ui::state::model::Model;
use crate::ui::state::model::layout::{Host, Narrator, Picture, Tool};
use crate::ui::state::model::lesson::place::AnswerState;
use crate::ui::state::model::lesson::requests;
use crate::ui::state::run::set_button::NextSetCommand;
use crate::ui::state::time::notes;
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

/// The parts of the stage that describe the whole cluster, as they were drawn last.
#[derive(Default)]
pub(super) struct Story {
    headline: AttrValue,
    is_troubled: bool,
    pub(super) line: ShownLine,
    status: Html,
    action_buttons: Html,
    guide: Html,
}

impl App {
    fn moment(&self) -> Moment {
        Moment(self.model.run.frame.clone())
    }

    /// Returns whether a screen reader is about to hear an answer. It hears nothing about the way there.
    fn awaits_answer(&self) -> bool {
        self.model.run.playback.playing && self.model.run.transcript.awaits_answer()
    }

    /// Returns the classes that `styles/frame.css` and `styles/grid.css` read, and those that only paint. `:has()` would restyle the page for
    /// every new element.
    pub(super) fn layout_classes(&self) -> Classes {
        let model = &self.model;
        let layout = model.layout();
        let cluster = &model.run.frame.cluster;
        let narrator = match layout.narrator {
            None => "tells-nothing",
            Some(Narrator::Card) => "tells-card",
            Some(Narrator::Notes) => "tells-notes",
            Some(Narrator::Script) => "tells-lines",
            Some(Narrator::Lesson) => "tells-lesson",
            Some(Narrator::Puzzle) => "tells-puzzle",
            Some(Narrator::Case) => "tells-case",
        };
        let servers = seated_servers(cluster).count();
        let is_lesson = layout.narrator == Some(Narrator::Lesson);
        let told = &model.run.throttled_frame.told;
        let is_refusal = told.at.is_some() && told.event.is_none();
        let is_broken = matches!(Alarm::of(model), Alarm::Since(_));
        let awaits_play = !model.lesson.is_asking() && guide::awaits_play(model);
        let is_story = layout.narrator == Some(Narrator::Notes);
        let is_slide = is_lesson && model.screen.present;
        let slide = if is_slide { lesson::slide::frame_classes(&model.lesson) } else { "" };
        let subject = lesson::subject::of(model);
        let classes = [
            ("app", true),
            ("frame", true),
            (narrator, true),
            (slide, is_slide),
            (ROW_CLASSES[servers.clamp(3, 7) - 3], true),
            ("has-history", layout.picture == Picture::History),
            ("prefers-logs", layout.picture == Picture::Logs),
            ("has-tool", layout.tool.is_some()),
            ("has-commands-cell", layout.has_commands_cell()),
            ("has-acts", has_action_row(model)),
            ("has-inside", layout.tool == Some(Tool::Inside)),
            ("has-commands", layout.tool == Some(Tool::Commands)),
            ("has-events", layout.tool == Some(Tool::Events)),
            ("has-feedback", matches!(model.lesson.at.answer, AnswerState::Told(..))),
            ("has-transcript", field::shows_transcript(model)),
            ("has-mistake", model.run.stage.mistake.is_some()),
            ("is-challenge", is_lesson && model.lesson.lesson.is_none() && model.lesson.sheet.is_some()),
            ("folds-logs", lesson::subject::folds_logs(&model.lesson)),
            ("is-bare", layout.host != Host::Page),
            ("embedded", layout.host == Host::Embedded),
            ("about-data", is_lesson && subject.has_data),
            ("about-logs", subject.has_logs),
            ("has-row-letters", subject.has_letters),
            ("hides-data", !subject.has_data && lesson::subject::is_data_empty(cluster)),
            ("tells-harm", guide::is_about_harm(model)),
            ("needs-headline", is_refusal || is_broken || awaits_play || model.lesson.at.away),
            (
                "has-remark",
                is_story
                    && (is_broken
                        || awaits_play
                        || !guide::shows_headline(model)
                        || !offer_figure_8(model).is_empty()),
            ),
            ("has-steps", !matches!(layout.narrator, None | Some(Narrator::Card | Narrator::Case))),
            ("awaits-answer", self.awaits_answer()),
            ("awaits-play", awaits_play),
            ("has-notice", model.notice.is_some()),
            ("is-modified", is_modified(cluster)),
            ("quiz", model.lesson.is_asking()),
            ("answers-in-ring", model.lesson.asks_for_servers()),
            ("hectic", model.min_visible_flight().0 > 0 && !cluster.loads.is_empty()),
            ("paused", !model.run.playback.playing),
        ];
        classes.into_iter().filter(|(_, applies)| *applies).map(|(class, _)| class).collect()
    }

    /// Draws the notice, and the open tool or else the transcript.
    pub(super) fn tool(&self) -> Html {
        let model = &self.model;
        html! {
            <>
                if let Some(tool) = model.layout().tool {
                    { view::tool::view(tool, model, &self.outer_regions.story.line.explanations, &self.send) }
                } else if model.layout().has_commands_cell() {
                    { view::console::draw_cell(model, &self.send) }
                }
                { notice::view(model.notice.as_ref(), None, &self.send) }
            </>
        }
    }

    /// Draws the controls that belong to the picture.
    pub(super) fn picture_controls(&self) -> Html {
        let model = &self.model;
        html! {
            <>
                if model.has_menu() && !model.shows_puzzles() { { menu::view(model, &self.send) } }
                if model.shows_history() {
                    <div class="picture-controls">{ view::diagram::tools::view(model.run.viewport.level, &self.send) }</div>
                }
            </>
        }
    }

    /// Draws the line under the headline, the action buttons and the guide.
    pub(super) fn story(&self) -> Story {
        let (model, send, frame) = (&self.model, &self.send, &self.model.run.frame);
        let telling = alarm::narrate(model);
        let narrator = model.layout().narrator;
        let (next, mut card) = guide::advise(model).map_or((None, None), |(next, card)| (Some(next), card));
        let mut line = self.outer_regions.story.line.clone();
        line.update(model, &telling, card.as_ref());
        card.iter_mut().for_each(|card| card.is_your_turn &= line.invitation.is_new());
        // The tour goes on only when the line about this moment is there to be read.
        let is_reading = line.is_overtaken && model.run.playback.playing;
        let next =
            next.filter(|_| !is_reading && !card.as_ref().is_some_and(|card| card.has_primary_button()));
        let mut offers = story::offers(&frame.cluster).map(|offer| guide::adapt_offer(model, offer));
        let side =
            story::describe_side(&frame.cluster, &offers[0]).map(|side| AttrValue::from(side.to_string()));
        let is_in_guide = matches!(narrator, Some(Narrator::Lesson | Narrator::Puzzle | Narrator::Case));
        let repairs = (!is_in_guide).then(|| action_buttons::separate_repairs(&mut offers, &frame.cluster));
        let action_buttons = html! { <ActionButtons {offers} {repairs} {side} {next} seat={Seat::of(model)} send={send.clone()} /> };
        Story {
            status: view::second_line::view(model, &line, &telling, card.as_ref(), send),
            line,
            guide: view::guide::view(model, &action_buttons, send),
            action_buttons: if has_action_row(model) { action_buttons } else { Html::default() },
            is_troubled: !telling.is_healthy,
            headline: guide::write_headline(model, &telling).into(),
        }
    }

    /// Draws the regions between the two bars. All but the headline and the picture are cached.
    pub(super) fn stage(&self) -> Html {
        let regions = &self.outer_regions;
        html! {
            <main class="stage">
                if let Some(round) = &self.model.practice { { view::decide::view(round, &self.model, &self.send) } }
                if let Some(puzzles) = &self.model.puzzles { { view::puzzles::view(puzzles, &self.model, &self.send) } }
                if !self.model.shows_puzzles() && self.model.comparison_shown().is_none() { { self.headline_and_picture() } }
                { regions.picture_controls.clone() }
                { regions.story.action_buttons.clone() }
                { regions.story.guide.clone() }
                { regions.logs.clone() }
                <div class="sidebar">{ regions.data.clone() }{ regions.tool.clone() }{ regions.command.clone() }</div>
            </main>
        }
    }

    fn headline_and_picture(&self) -> Html {
        let (model, send, story) = (&self.model, &self.send, &self.outer_regions.story);
        let quiet = model.lesson.is_asking()
            || self.awaits_answer()
            || model.run.playback.is_scenario && model.run.playback.playing;
        let suggestion =
            guide::suggestion(model).map(|leader| (leader, action_buttons::suggestion(leader, send)));
        let play = FreePlay {
            // The page's own write has no answer under the field, so its client stays and says what it did.
            omits_idle_clients: stage::is_free_play(model)
                && !model.run.guide.has_only_auto_write
                && !model.run.playback.is_scenario,
            omits_waiting_clients: false,
            text_size: model.screen.text_size,
            has_hints: story.line.invitation.has_hints()
                && !model.has_menu()
                && self.ring.tallies.ballots.is_empty(),
            filling: stage::filling_servers(model),
            readings: model.lesson.link.as_ref().map(|_| view::lesson::readings::list(model).into()),
        };
        let (options, options_class) =
            model.lesson.link.as_ref().and_then(|_| view::lesson::options::view(model)).unzip();
        html! {
                    <>
                        <section class="now" aria-label={phrase!("stage.now").text()}>
                            if self.second_part_listener.is_none() {
                                <Caption told={model.run.throttled_frame.told.clone()} headline={guide::shows_headline(model).then(|| story.headline.clone())}
                                    troubled={story.is_troubled} {quiet} playing={model.run.playback.playing} send={send.clone()} />
                            }
                            { story.status.clone() }
                        </section>
                        <div class={classes!("cluster", options_class)} oncontextmenu={menu::expand_on_right_click(send)}>
                            if model.run.viewport.scene.is_some() { { view::diagram::view(model, send) } } else {
                            <ContextProvider<FreePlay> context={play}>
                            <Ring frame={self.ring.frame.clone()} now={self.ring.now} selection={model.run.selection} select={self.select.clone()}
                                say={self.on_statement.clone()} still={model.run.playback.still} blink={model.min_visible_flight()} present={model.screen.present}
                                lost={self.ring.lost.clone()} parting={model.screen.parting} part={self.on_partition_edit.clone()} grasp={self.on_message_drag.clone()}
                                plain={!has_paper_words()} quiz={model.lesson.is_asking()} {suggestion}
                                playing={model.run.playback.playing} upcoming={requests::upcoming(&model.lesson, &model.run.frame.cluster)}
                                picked={answers::picked_servers(model)} pick={send.reform(|id| LessonAction::Sweep(id).into())}
                                next_set={NextSetCommand::of(model)} deed={self.on_action.clone()} tallies={self.ring.tallies.clone()} />
                            </ContextProvider<FreePlay>>
                            }
                            { for options }
                        </div>
                        </>
        }
    }

    /// Draws the logs. The History has its own, and gets only their text for screen readers here.
    pub(super) fn logs(&self) -> Html {
        let model = &self.model;
        let quiz = model.lesson.is_asking();
        let logs = logs::Props {
            moment: self.moment(),
            selection: model.run.selection,
            plain: !has_paper_words(),
            quiz,
            send: self.send.clone(),
        };
        let has_terms = lesson::subject::of(model).has_terms
            || model.activity().is_mistake()
            || notes::are_told(model) && is_modified(&model.run.frame.cluster);
        let purpose =
            if has_terms || model.lesson.step().is_some() || notes::are_told(model) || model.screen.present {
                Purpose::Explanation
            } else {
                Purpose::Play
            };
        match model.layout().picture {
            _ if model.comparison_shown().is_some() => Html::default(),
            Picture::Puzzle => Html::default(),
            Picture::History => view::diagram::holdings::view(&model.run.frame, quiz),
            Picture::Ring | Picture::Logs => html! {
                <div class="logs" onpointerover={mark_pointed_key} onpointerout={mark_pointed_key}>
                    if lesson::subject::folds_logs(&model.lesson) { { view::lesson::folded_logs::view(&model.run.frame.cluster, &self.send) } }
                    <LogsForPurpose {logs} {purpose} {has_terms} run={model.runs.name.clone()} />
                </div>
            },
        }
    }

    pub(super) fn data(&self) -> Html {
        let layout = self.model.layout();
        let has_data = match layout.tool {
            _ if layout.picture == Picture::Puzzle => false,
            Some(Tool::Commands) => true,
            _ if layout.picture == Picture::History => false,
            Some(tool) => layout.has_commands_cell() && !matches!(tool, Tool::Data | Tool::Inside),
            None => true,
        };
        html! { if has_data { { data::view(&self.model, &self.send) } } }
    }

    pub(super) fn command(&self) -> Html {
        let layout = self.model.layout();
        let is_wanted = layout.tool == Some(Tool::Commands) || layout.host != Host::Embedded;
        html! { if is_wanted && layout.picture != Picture::Puzzle { { field::view(&self.model, &self.send) } } }
    }
}

/// Returns whether the action buttons are under the ring. A lesson that isn't presented has them in its text.
fn has_action_row(model: &Model) -> bool {
    match model.layout().narrator {
        Some(Narrator::Lesson) => model.screen.present && lesson::slide::has_actions(&model.lesson),
        Some(Narrator::Puzzle | Narrator::Case) => false,
        Some(Narrator::Card | Narrator::Notes | Narrator::Script) | None => true,
    }
}
