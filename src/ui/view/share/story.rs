//! The part of *Share* that saves a story as an animated GIF, or prints it as a handout.

use std::ops::RangeInclusive;
use std::rc::Rc;
use std::task::Poll;

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::browser::turns::let_browser_work;
use crate::ui::browser::{canvas, files, printing};
use crate::ui::state::features::guide::stops;
use crate::ui::state::features::pictures::animation::{self, Animation};
use crate::ui::state::features::pictures::palette::{self, Palette};
use crate::ui::state::features::pictures::slide::{SLIDE_HEIGHT, SLIDE_WIDTH, Slide};
use crate::ui::state::model::page::RunPage;
use crate::ui::state::shell::film::{self, Film, Medium, Shot};
use crate::ui::view::drop_down::{DropDown, list_options};
use crate::ui::view::share::handout::{Handout, HandoutPage};
use crate::ui::view::share::studio::Studio;
use crate::words::language::phrase;

/// Draws the buttons for the open story, or says how a run becomes a story.
pub(crate) fn view(page: &RunPage) -> Html {
    if film::count_stops(page) > 0 {
        html! { <StoryExport story={Story(Rc::new(film::copy_story(page)))} is_dark={page.is_dark()} /> }
    } else if page.role.is_own() {
        html! { <p class="story-range">{ phrase!("film.needs_captions").text() }</p> }
    } else {
        Html::default()
    }
}

/// A copy of the open story. The story can't change while the dialog is open, so all copies count as equal.
#[derive(Clone)]
struct Story(Rc<film::Story>);

impl PartialEq for Story {
    fn eq(&self, _: &Story) -> bool {
        true
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    story: Story,
    /// Whether the page is dark. The ring of an animation is copied with the page's colours.
    is_dark: bool,
}

/// Why nothing was made.
enum Failure {
    Cancelled,
    /// The browser couldn't draw a picture, as when it is short of memory.
    Browser,
    /// A privacy setting scrambles the pixels of a canvas.
    Noise,
}

impl From<JsValue> for Failure {
    fn from(_: JsValue) -> Failure {
        Failure::Browser
    }
}

impl From<animation::EncodingError> for Failure {
    fn from(_: animation::EncodingError) -> Failure {
        Failure::Browser
    }
}

#[component]
fn StoryExport(Props { story, is_dark }: &Props) -> Html {
    let (list, _) = stops::of_notes(&story.0.page());
    let count = list.list.len();
    let first = use_state(|| 1);
    let last = use_state(|| count);
    let studio = use_state(|| None::<Studio>);
    let status = use_state(String::new);
    let handout = use_state(|| None::<Rc<Vec<HandoutPage>>>);
    // Closing the dialog cancels the work too.
    use_effect_with((*studio).clone(), |studio| {
        let studio = studio.clone();
        move || studio.iter().for_each(Studio::close)
    });

    let range = (*first).min(*last)..=(*first).max(*last);
    let palette = palette::for_theme(*is_dark);
    let start = |medium: Medium| {
        let (story, range) = (story.0.clone(), range.clone());
        let (open, status, handout) = (studio.setter(), status.setter(), handout.setter());
        move |_: MouseEvent| {
            if range.clone().count() > medium.max_stops() {
                return status.set(describe_limit(medium));
            }
            let job = Job { story: story.clone(), stops: range.clone(), count, studio: Studio::default() };
            let (open, status, handout) = (open.clone(), status.clone(), handout.clone());
            open.set(Some(job.studio.clone()));
            status.set(String::new());
            handout.set(None);
            spawn_local(async move {
                let outcome = match medium {
                    Medium::Animation => job.save_animation(palette).await,
                    Medium::Handout => job.draw_handout().await.map(|pages| {
                        handout.set(Some(Rc::new(pages)));
                        phrase!("film.printing").to_string()
                    }),
                };
                match outcome {
                    Ok(text) => status.set(text),
                    Err(Failure::Browser) => status.set(phrase!("film.failed").to_string()),
                    Err(Failure::Noise) => status.set(phrase!("film.noise").to_string()),
                    Err(Failure::Cancelled) => return,
                }
                open.set(None);
            });
        }
    };
    let (open, cancelled) = (studio.setter(), status.setter());
    let cancel = move |_| {
        open.set(None);
        cancelled.set(phrase!("film.cancelled").to_string());
    };
    let is_busy = studio.is_some();
    let choose = |label: &'static str, stop: &UseStateHandle<usize>| {
        let setter = stop.setter();
        let on_choose = Callback::from(move |number: String| setter.set(number.parse().unwrap_or(1)));
        html! { <label>{ label }{ " " }<DropDown options={list_options(1..=count)} value={stop.to_string()} {on_choose} disabled={is_busy} /></label> }
    };
    html! {
        <div class="story-export">
            <div class="row" role="group" aria-label={phrase!("film.title").text()}>
                <span class="story-range">{ choose(phrase!("film.from").text(), &first) }{ choose(phrase!("film.to").text(), &last) }</span>
                <button class="btn" disabled={is_busy} onclick={start(Medium::Animation)}>{ phrase!("film.animation").text() }</button>
                <button class="btn" disabled={is_busy} onclick={start(Medium::Handout)}>{ phrase!("film.handout").text() }</button>
            </div>
            if let Some(studio) = &*studio {
                <div class="row">
                    { studio.view(range.clone()) }
                    <button class="btn" onclick={cancel}>{ phrase!("result.cancel").text() }</button>
                </div>
            }
            <p role="status">
                if status.is_empty() && count > Medium::Animation.max_stops() { { describe_limit(Medium::Animation) } } else { { (*status).clone() } }
            </p>
            if let Some(pages) = &*handout { <Handout pages={pages.clone()} /> }
        </div>
    }
}

fn describe_limit(medium: Medium) -> String {
    let sentence = match medium {
        Medium::Animation => phrase!("film.limit.animation", n = medium.max_stops()),
        Medium::Handout => phrase!("film.limit.handout", n = medium.max_stops()),
    };
    sentence.to_string()
}

/// The making of one animation or handout.
struct Job {
    story: Rc<film::Story>,
    stops: RangeInclusive<usize>,
    /// The number of stops in the whole story.
    count: usize,
    studio: Studio,
}

impl Job {
    /// Downloads the animation, and returns a sentence about it.
    async fn save_animation(&self, palette: &Palette) -> Result<String, Failure> {
        if canvas::is_scrambled() {
            return Err(Failure::Noise);
        }
        let faces = files::font_face_rules().await;
        let mut film = Film::new(&self.story, self.stops.clone(), Medium::Animation);
        let mut animation = Animation::new(SLIDE_WIDTH, SLIDE_HEIGHT)?;
        let mut duration = 0;
        while let Some(shot) = self.next_shot(&mut film).await? {
            let picture = self.draw_slide(&film, &shot, palette, &faces).await?;
            animation.add_frame(files::read_pixels(&picture).await?, shot.duration)?;
            duration += usize::from(shot.duration);
        }
        let file = animation.finish()?;
        files::download_bytes(&format!("{}.gif", stops::of_notes(&self.story.page()).0.title), &file);
        Ok(phrase!("film.saved", seconds = duration / 100, size = file.len().div_ceil(1_000)).to_string())
    }

    /// Returns a film's next picture; `None` after the last. The browser gets turns on the way, so that *Cancel* works.
    async fn next_shot(&self, film: &mut Film) -> Result<Option<Shot>, Failure> {
        loop {
            let_browser_work().await;
            if self.studio.is_closed() {
                return Err(Failure::Cancelled);
            }
            match film.next_shot() {
                Some(Poll::Pending) => {}
                Some(Poll::Ready(shot)) => return Ok(Some(shot)),
                None => return Ok(None),
            }
        }
    }

    async fn draw_handout(&self) -> Result<Vec<HandoutPage>, Failure> {
        let _light = printing::LightTheme::begin();
        let faces = files::font_face_rules().await;
        let mut film = Film::new(&self.story, self.stops.clone(), Medium::Handout);
        let mut pages = Vec::new();
        while let Some(shot) = self.next_shot(&mut film).await? {
            let picture = self.draw_slide(&film, &shot, &palette::PAPER, &faces).await?;
            pages.push(HandoutPage {
                caption: format!("{}. {}", shot.stop, shot.caption).into(),
                picture: files::svg_address(&picture).into(),
            });
        }
        Ok(pages)
    }

    /// Returns the SVG file of a film's latest shot.
    async fn draw_slide(
        &self,
        film: &Film,
        shot: &Shot,
        palette: &Palette,
        faces: &str,
    ) -> Result<String, Failure> {
        let page = film.page();
        let slide = Slide::of(&page);
        self.studio.show(&page, &slide, shot).await.ok_or(Failure::Cancelled)?;
        let ring = self.studio.capture_ring(slide.emphasis.pointing.harm());
        Ok(slide.draw(ring, &format!("{} / {}", shot.stop, self.count), palette, faces))
    }
}
