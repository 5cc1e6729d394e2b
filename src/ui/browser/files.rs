//! Downloads: text files, and pictures with their fonts embedded.

use base64::prelude::{BASE64_STANDARD, Engine};
use gloo_timers::callback::Timeout;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use web_sys::{Blob, HtmlAnchorElement, HtmlImageElement, Url};
use yew::Callback;

use crate::ui::browser::canvas::{self, Canvas};
use crate::ui::browser::{clipboard, document, fetching, picture as page, site};
use crate::ui::state::features::history;
use crate::ui::state::features::pictures::palette::{self, Palette};
use crate::ui::state::features::pictures::state::{Format, View};
use crate::ui::state::features::pictures::{self, Drawing, Title};
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::state::model::reply::Reply;
use crate::ui::state::shell::film;
use crate::words::language::phrase;

/// The family and path of each of the page's fonts.
const FONTS: [(&str, &str); 2] =
    [("Inter", "fonts/inter.woff2"), ("JetBrains Mono", "fonts/jetbrains-mono.woff2")];
/// PNG pixels per CSS pixel.
const PNG_SCALE: f64 = 2.0;
/// How long a download's URL stays valid. Safari reads it only after the visitor has agreed to the download.
const DOWNLOAD_MILLIS: u32 = 120_000;

/// Downloads `text` as a file called `name`.
pub fn download_text(name: &str, text: &str) {
    url_of(name, text).into_iter().for_each(|url| download_and_revoke(name, url));
}

/// Downloads `bytes` as a file called `name`.
pub(crate) fn download_bytes(name: &str, bytes: &[u8]) {
    download_array(name, &Uint8Array::from(bytes));
}

/// Works like [`download_bytes`], for bytes that JavaScript holds.
pub(crate) fn download_array(name: &str, bytes: &Uint8Array) {
    let blob = Blob::new_with_u8_array_sequence(&Array::of1(bytes));
    blob.ok()
        .and_then(|blob| url_of_blob(name, &blob))
        .into_iter()
        .for_each(|url| download_and_revoke(name, url));
}

fn download_and_revoke(name: &str, url: String) {
    download(name, &url);
    // Revoking fails only for an invalid URL.
    Timeout::new(DOWNLOAD_MILLIS, move || drop(Url::revoke_object_url(&url))).forget();
}

/// Creates an object URL from which `text` can be downloaded as a file called `name`.
pub(crate) fn url_of(name: &str, text: &str) -> Option<String> {
    url_of_blob(name, &Blob::new_with_str_sequence(&Array::of1(&text.into())).ok()?)
}

fn url_of_blob(name: &str, blob: &Blob) -> Option<String> {
    let typed = blob.slice_with_f64_and_f64_and_content_type(0.0, blob.size(), media_type(name)).ok()?;
    Url::create_object_url_with_blob(&typed).ok()
}

/// Returns the media type of a download. Phones append `.txt` to the name of a file that is plain text or has no type, so
/// an extension that they don't know, such as `.raft`, gets the type of arbitrary bytes.
fn media_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("csv") => "text/csv",
        Some("gif") => "image/gif",
        Some("html") => "text/html",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("txt") => "text/plain",
        Some("zip") => "application/zip",
        _ => "application/octet-stream",
    }
}

/// Replaces path separators in `name` with hyphens.
pub(crate) fn file_name(name: &str) -> String {
    name.replace(['/', '\\', ':'], "-")
}

/// Downloads `url` as a file called `name` by clicking a temporary link.
fn download(name: &str, url: &str) {
    let link = document().create_element("a").ok().and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    if let Some(link) = link {
        link.set_href(url);
        link.set_download(&file_name(name));
        link.click();
    }
}

/// A picture that is ready to be saved.
struct Picture {
    title: Title,
    drawing: Drawing,
    palette: &'static Palette,
    /// The file's name without its extension.
    file_name: String,
    /// What the page calls the picture once it is copied.
    name: String,
}

/// Downloads or copies a picture of a run's view or of the open puzzle, or sends [`Reply::PictureFailed`] with the reason.
pub fn save_picture(page: &Page, view: View, format: Format, send: &Callback<Reply>) {
    let picture = match page.with_run() {
        _ if format != Format::Svg && canvas::is_scrambled() => Err(phrase!("picture.noise").to_string()),
        Some(page) => draw_view(&page, view),
        None => draw_puzzle(page).ok_or_else(|| phrase!("puzzle.unread").to_string()),
    };
    match picture {
        Ok(picture) => save(picture, format, send.clone()),
        Err(why) => send.emit(Reply::PictureFailed(why)),
    }
}

/// Draws the open puzzle; `None` if its text can't be read.
fn draw_puzzle(page: &Page) -> Option<Picture> {
    let marked = page.puzzles()?.marked_table(page.surface.asks_class(), page.visitor.locks)?;
    let palette = &palette::PAPER;
    // A link would lead a student from an exam's sheet to the answers.
    let title = Title { text: marked.heading.into(), modified: None, link: None };
    let name = phrase!("message.logs").to_string();
    let file_name = View::Logs.word().into();
    Some(Picture { title, drawing: pictures::puzzle::draw(&marked, palette), palette, file_name, name })
}

fn draw_view(page: &RunPage, view: View) -> Result<Picture, String> {
    let is_history = matches!(view, View::History | View::WholeHistory);
    let palette =
        if is_history || view == View::Chart { &palette::PAPER } else { palette::for_theme(page.is_dark()) };
    let capture =
        || page::capture_drawing(&document(), View::Ring).ok_or(phrase!("picture.no_ring").to_string());
    let drawing = match view {
        _ if is_history => history::draw(page, view == View::WholeHistory),
        View::Stage => capture()
            .map(|ring| pictures::stage::drawing(&ring, page, film::find_caption(page).as_deref(), palette)),
        _ => pictures::drawing(page, view, palette).map_or_else(capture, Ok),
    }?;
    let title = Title::of_view(page, view, run_link(page));
    let file_name = format!("{} {}", page.run.name, view.word());
    Ok(Picture { title, drawing, palette, file_name, name: pictures::name_view(page, view) })
}

fn save(
    Picture { title, drawing, palette, file_name, name }: Picture,
    format: Format,
    send: Callback<Reply>,
) {
    let file = async move { pictures::svg_document(&title, &drawing, palette, &font_face_rules().await) };
    match format {
        Format::Svg => spawn_local(async move { download_text(&format!("{file_name}.svg"), &file.await) }),
        Format::Png => spawn_local(async move {
            match render_png(&file.await).await.and_then(|png| Url::create_object_url_with_blob(&png)) {
                Ok(url) => download_and_revoke(&format!("{file_name}.png"), url),
                Err(_) => send.emit(Reply::PictureFailed(phrase!("picture.no_png").to_string())),
            }
        }),
        Format::Clipboard => {
            let png = future_to_promise(async move { render_png(&file.await).await.map(Into::into) });
            clipboard::copy_png(&png, move |is_copied| {
                let refusal = || Reply::PictureFailed(phrase!("picture.no_clipboard").to_string());
                send.emit(if is_copied { Reply::PictureCopied(name) } else { refusal() });
            });
        }
    }
}

/// Returns an address that opens the run in the picture; `None` if there is no short one, or no site.
fn run_link(page: &RunPage) -> Option<String> {
    Some(site::address()? + &pictures::find_fragment(page)?)
}

/// Returns CSS that embeds the fonts. A font that cannot be fetched falls back to a system font.
pub(crate) async fn font_face_rules() -> String {
    let mut rules = String::new();
    for (family, path) in FONTS {
        if let Some(data) = fetch_base64(path).await {
            rules += &format!(
                "@font-face{{font-family:\"{family}\";font-weight:100 900;src:url(data:font/woff2;base64,{data})}}"
            );
        }
    }
    rules
}

/// Fetches a file and encodes it as base64.
async fn fetch_base64(path: &str) -> Option<String> {
    let response = fetching::fetch(path).await.ok()?;
    let buffer = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    Some(BASE64_STANDARD.encode(Uint8Array::new(&buffer).to_vec()))
}

/// Returns an address that holds an SVG file.
pub(crate) fn svg_address(svg: &str) -> String {
    format!("data:image/svg+xml;charset=utf-8,{}", js_sys::encode_uri_component(svg))
}

/// Draws an SVG file on a new canvas, with this many pixels for each CSS pixel.
async fn rasterize(svg: &str, scale: f64) -> Result<Canvas, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&svg_address(svg));
    JsFuture::from(image.decode()).await?;
    let (width, height) = (f64::from(image.width()) * scale, f64::from(image.height()) * scale);
    let canvas = Canvas::new(width as u32, height as u32)?;
    canvas.context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    Ok(canvas)
}

/// Returns the pixels of an SVG file as RGBA, row by row.
pub(crate) async fn read_pixels(svg: &str) -> Result<Vec<u8>, JsValue> {
    rasterize(svg, 1.0).await?.into_pixels()
}

/// Rasterizes an SVG.
async fn render_png(svg: &str) -> Result<Blob, JsValue> {
    let canvas = rasterize(svg, PNG_SCALE).await?;
    let png = Promise::new(&mut |resolve, reject| {
        if let Err(why) = canvas.element.to_blob(&resolve) {
            _ = reject.call1(&JsValue::NULL, &why);
        }
    });
    // A canvas that is too large for the device gives `null`. On an iPhone, the limit is 16 million pixels.
    JsFuture::from(png).await?.dyn_into()
}
