//! The one component that has a state: it owns the [`Model`], hands it the messages, and does what a
//! model cannot: frames, storage, the focus.
//!
//! There are two kinds of now. `frame` changes only when something happens, and only then is anything drawn;
//! everything that shows it is skipped while the pointer to it stays the same. `now` changes with every animation
//! frame, and what moves with it is placed past the virtual DOM ([`crate::ui::draw::motion`]): messages and timers in the
//! ring, the clock, the playhead. At a slow pace the browser leads all but the timers by itself, and frames are fewer
//! (`frames`). While time stands, none is asked for at all.
//!
//! At real time something happens in every frame. Then only the ring is drawn in each, and all else is taken as it was
//! drawn last, until it is time to read something else ([`reading`]).

pub mod black_box;
pub(crate) mod frames;
mod regions;

use std::rc::Rc;

use gloo_events::EventListener;
use yew::prelude::*;

use crate::recording::Bound;
use crate::sim::statement::Statement;
use crate::ui::base::selection::Selection;
use crate::ui::browser::notes::Prompter;
use crate::ui::browser::worker::Seeker;
use crate::ui::browser::{self, focus};
use crate::ui::draw::glyph::definitions;
use crate::ui::draw::motion::{At, Motion};
use crate::ui::page::frames::Frames;
use crate::ui::page::regions::Story;
use crate::ui::state::console::stepping;
use crate::ui::state::find::{linking, searching};
use crate::ui::state::learning::{drafting, presenting};
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Deed, Errand, Msg};
use crate::ui::state::picture::cells;
use crate::ui::state::run::runs;
use crate::ui::state::time::picture::parts::Picture;
use crate::ui::state::update::update;

/// The app.
pub struct App {
    model: Model,
    /// What stands around the ring.
    around: Around,
    send: Callback<Msg>,
    say: Callback<Statement>,
    select: Callback<Option<Selection>>,
    part: Callback<bool>,
    grasp: Callback<bool>,
    deed: Callback<Deed>,
    motion: Motion,
    /// When the run goes on.
    frames: Frames,
    /// Hears when more is here than the page begins with. Until then nothing happens, and only the ring and the logs stand.
    begins: Option<EventListener>,
    /// Searches, while it does.
    seeker: Option<Seeker>,
    /// Plays lessons that are being written, while it does.
    judge: Option<Seeker>,
    /// Tells the window of notes, while there is one.
    prompter: Option<Prompter>,
    /// What is lit in all views.
    lit: Vec<String>,
    /// Where the focus is, and where it goes.
    focus: focus::Keeper,
    /// Asks before the page is left with a run that is not kept.
    leaving: Option<EventListener>,
    _listeners: Vec<EventListener>,
}

/// How long a drawing of long logs stays while the playhead is dragged, in milliseconds.
const LOGS_STAY: f64 = 1_000.0;
/// How long a drawing of long logs or of the side panels stays in real time, in milliseconds.
const STAYS_IN_REAL_TIME: f64 = 400.0;

/// What stands around the ring, as it was drawn last.
#[derive(Default)]
struct Around {
    /// Which drawing each [`Part`] is.
    editions: [Option<u32>; 3],
    /// When each [`Part`] was drawn, in the time of frames.
    drawn_at: [f64; 3],
    /// The history's picture: what moves it along is reckoned from this one.
    picture: Rc<Picture>,
    story: Story,
    before: Html,
    time: Html,
    below: Html,
    after: Html,
}

/// What is drawn at once.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    /// The logs.
    Below,
    /// The transport and the history.
    Time,
    /// Header, health line, buttons, rail, inspector and dialogs.
    Sides,
}

/// What reaches the component.
pub enum Call {
    /// An animation frame, at this many milliseconds.
    Frame(f64),
    /// Something is about to change, and frames are to come again.
    Wake,
    /// What comes after the page's begin is here.
    More,
    /// Everything else.
    Send(Msg),
}

impl Component for App {
    type Message = Call;
    type Properties = ();

    fn create(ctx: &Context<App>) -> App {
        let send = ctx.link().callback(Call::Send);
        let link = ctx.link().clone();
        let left = Callback::from(move |()| link.get_component().iter().for_each(|app| app.leave()));
        let mut model = Model::new(browser::remembered());
        model.keep_within(Bound { taken: browser::memory, most: 62_000_000 });
        browser::paint(&model.screen);
        let mut app = App {
            model,
            around: Around::default(),
            say: send.reform(Msg::Say),
            select: send.reform(Msg::Select),
            part: send.reform(Msg::Part),
            grasp: send.reform(Msg::Grasp),
            deed: send.reform(Msg::Do),
            motion: Motion::default(),
            frames: Frames::default(),
            begins: browser::when_more_is_here(ctx.link().callback(|()| Call::More)),
            seeker: None,
            judge: None,
            prompter: Prompter::again(&send),
            lit: Vec::new(),
            focus: focus::Keeper::new(),
            leaving: None,
            _listeners: browser::listen(&send, left),
            send,
        };
        app.draw_around(false);
        // Time begins with the frame that shows the page, not with the one after it.
        app.ask_for_a_frame(ctx);
        app
    }

    fn update(&mut self, ctx: &Context<App>, call: Call) -> bool {
        let mut changed = false;
        let msg = match call {
            Call::Frame(at) => {
                let passed = self.frames.come(at);
                self.tick(passed)
            }
            Call::Wake => {
                self.frames.wake(ctx);
                return false;
            }
            Call::More => {
                self.begins = None;
                return self.draw_around(false);
            }
            Call::Send(msg) => {
                let passed = self.frames.catch_up();
                changed = passed.is_some_and(|wall| update(&mut self.model, Msg::Tick(wall)));
                msg
            }
        };
        let passes = matches!(msg, Msg::Tick(_) | Msg::Drag(_));
        let is_asked = msg == Msg::Notes(presenting::Wish::Tell);
        changed |= update(&mut self.model, msg);
        if let Some(prompter) = &mut self.prompter {
            prompter.tell(&self.model, is_asked);
        }
        black_box::note(&self.model);
        match (self.model.runs.trouble.is_some(), &self.leaving) {
            (true, None) => self.leaving = Some(browser::ask_before_leaving()),
            (false, Some(_)) => self.leaving = None,
            _ => {}
        }
        self.light();
        changed |= self.draw_around(passes && self.model.moves() && self.frames.course.is_none());
        self.ask_for_a_frame(ctx);
        // While a script is said, the next frame may come before this one is drawn whole.
        if !changed || stepping::goes(&self.model) {
            self.motion.go(self.at());
        }
        changed
    }

    fn view(&self, _ctx: &Context<App>) -> Html {
        html! {
            <ContextProvider<Motion> context={self.motion.clone()}>
            <div class={self.layout_classes()} data-panel={self.model.screen.panel.name()}>
                { definitions() }
                { self.around.before.clone() }
                { self.stage() }
                { self.around.after.clone() }
                { self.around.time.clone() }
            </div>
            </ContextProvider<Motion>>
        }
    }

    fn rendered(&mut self, _ctx: &Context<App>, _first_render: bool) {
        for errand in std::mem::take(&mut self.model.errands) {
            match errand {
                Errand::Search(order) => {
                    let told = self.send.reform(|news| Msg::Search(searching::Step::Told(news)));
                    self.seeker = Seeker::start(order, &told);
                    if self.seeker.is_none() {
                        told.emit(None);
                    }
                }
                Errand::EndSearch => self.seeker = None,
                Errand::Judge(texts) => {
                    let told = self.send.reform(|told| Msg::Draft(drafting::Draft::Judged(told)));
                    self.judge = Seeker::judge(&texts, &told);
                    if self.judge.is_none() {
                        told.emit(None);
                    }
                }
                Errand::OpenNotes => match Prompter::start(&self.send) {
                    Ok(prompter) => self.prompter = Some(prompter),
                    Err(why) => self.send.emit(Msg::NoNotes(why)),
                },
                Errand::LeaveLine => self.focus.leave_line(),
                errand => browser::run(errand, &self.model, &self.send),
            }
        }
        self.motion.go(self.at());
        self.focus.mend();
    }
}

impl App {
    /// The page is left. What is sent as a message now may come too late: while the page is busy they wait.
    fn leave(&self) {
        if runs::is_to_be_kept(&self.model) {
            browser::run(Errand::KeepRun, &self.model, &self.send);
        }
        self.prompter.iter().for_each(Prompter::leave);
    }

    /// So many microseconds of the wall's time passed.
    fn tick(&self, passed: f64) -> Msg {
        match self.begins {
            // Ever slower towards the next event, which waits.
            Some(_) => {
                Msg::Tick(passed.min((self.model.playback.until_next(&self.model.player) / 2.0).floor()))
            }
            None => Msg::Tick(passed),
        }
    }

    fn ask_for_a_frame(&mut self, ctx: &Context<App>) {
        let edition = Some(self.model.reading.edition);
        let is_drawn = self.around.editions.iter().all(|drawn| *drawn == edition);
        let glides = self.model.glides().filter(|_| self.begins.is_none());
        self.frames.ask(ctx, &self.model, glides, is_drawn);
    }

    /// The moment that is seen, for what moves.
    fn at(&self) -> At {
        let Model { now, latest, window, stretch, player, .. } = &self.model;
        let next = self.frames.course.and_then(|_| self.model.player.next_at());
        At {
            now: *now,
            seen: window.shows(*now),
            course: self.frames.course,
            next: next.map(|next| (next, window.ahead(next, *latest).shows(next))),
            travelling: stretch.as_ref().and_then(|stretch| stretch.travelling(player)),
        }
    }

    /// Lights up what is selected or pointed at. While nothing is, this costs nothing.
    fn light(&mut self) {
        let lit = linking::lit(&self.model);
        if lit != self.lit {
            browser::light(&lit);
            self.lit = lit;
        }
    }

    /// Draws what stands around the ring, if there is something else to read: all of it, or, while other frames follow, a
    /// part in each, so that none takes long. Whether there was any.
    fn draw_around(&mut self, in_parts: bool) -> bool {
        let edition = Some(self.model.reading.edition);
        let picture = self.model.window.picture.clone();
        let is_moved = !Rc::ptr_eq(&picture, &self.around.picture);
        let mut due = vec![Part::Below, Part::Time, Part::Sides];
        due.retain(|part| self.around.editions[*part as usize] != edition);
        let now = self.frames.reached();
        if in_parts {
            due.retain(|part| (now - self.around.drawn_at[*part as usize]).abs() >= self.min_interval(*part));
        }
        // What stands longest, but a new picture first: by it the history is moved along from now on.
        due.sort_by_key(|part| (!(is_moved && *part == Part::Time), self.around.editions[*part as usize]));
        if self.begins.is_some() {
            due.retain(|part| *part == Part::Below);
        }
        // On a long way each frame has a new picture, and the others are to have their turn, too.
        let is_on_its_way = self.model.goal.is_some() && !self.model.window.is_dragged();
        due.truncate(match (in_parts, is_on_its_way) {
            (false, _) => 3,
            (true, true) => 2,
            (true, false) => 1,
        });
        for part in &due {
            match part {
                Part::Below => self.around.below = self.below_the_ring(),
                Part::Time => (self.around.picture, self.around.time) = (picture.clone(), self.time()),
                Part::Sides => {
                    self.around.story = self.story();
                    (self.around.before, self.around.after) =
                        (self.before_the_stage(), self.after_the_stage())
                }
            }
            self.around.editions[*part as usize] = edition;
            self.around.drawn_at[*part as usize] = now;
        }
        !due.is_empty()
    }

    /// Returns the minimum time between two drawings of a part while time moves, in milliseconds. Long logs and the
    /// panels take longer than a frame to draw, and change faster than anybody can read.
    fn min_interval(&self, part: Part) -> f64 {
        match part {
            Part::Below if !cells::are_long(&self.model.frame.cluster) => 0.0,
            Part::Below if self.model.window.is_dragged() => LOGS_STAY,
            Part::Below | Part::Sides if self.model.blink().0 > 0 => STAYS_IN_REAL_TIME,
            Part::Below | Part::Sides | Part::Time => 0.0,
        }
    }
}
