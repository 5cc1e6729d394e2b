//! Downloads: text files, and pictures with their fonts embedded.

use gloo_timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Blob, CanvasRenderingContext2d, HtmlAnchorElement, HtmlCanvasElement, HtmlImageElement, Url};
use yew::Callback;

use crate::lesson::parcel;
use crate::ui::browser::{document, fetching, picture as page};
use crate::ui::state::history;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::picture::{self, Format, Title, View, palette};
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
    if let Some(url) = url_of(name, text) {
        download(name, &url);
        // Revoking fails only for an invalid URL.
        Timeout::new(DOWNLOAD_MILLIS, move || drop(Url::revoke_object_url(&url))).forget();
    }
}

/// Creates an object URL from which `text` can be downloaded as a file called `name`.
pub(crate) fn url_of(name: &str, text: &str) -> Option<String> {
    let blob = Blob::new_with_str_sequence(&Array::of1(&text.into())).ok()?;
    let typed = blob.slice_with_f64_and_f64_and_content_type(0.0, blob.size(), media_type(name)).ok()?;
    Url::create_object_url_with_blob(&typed).ok()
}

/// Returns the media type of a download. Phones append `.txt` to the name of a file that is plain text or has no type, so
/// an extension that they don't know, such as `.raft`, gets the type of arbitrary bytes.
fn media_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("csv") => "text/csv",
        Some("json") => "application/json",
        Some("svg") => "image/svg+xml",
        Some("txt") => "text/plain",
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

/// Downloads a view as a picture, or sends [`Msg::Unsaved`] with the reason.
pub fn save_picture(model: &Model, view: View, format: Format, send: &Callback<Msg>) {
    let is_history = matches!(view, View::History | picture::WHOLE_HISTORY);
    let palette = if is_history { &palette::PAPER } else { palette::for_theme(model.screen.is_dark()) };
    let capture =
        || page::capture_drawing(&document(), View::Ring).ok_or(phrase!("picture.no_ring").to_string());
    let drawing = match view {
        _ if is_history => history::draw(model, view == picture::WHOLE_HISTORY),
        View::Stage => capture().map(|ring| picture::stage::drawing(&ring, model, palette)),
        _ => picture::drawing(model, view, palette).map_or_else(capture, Ok),
    };
    let drawing = match drawing {
        Ok(drawing) => drawing,
        Err(why) => return send.emit(Msg::Unsaved(why)),
    };
    let title = Title::of(model, run_link());
    let name = format!("{} {}", model.runs.name, view.word());
    let send = send.clone();
    spawn_local(async move {
        let file = picture::svg_document(&title, &drawing, palette, &font_face_rules().await);
        match format {
            Format::Svg => download_text(&format!("{name}.svg"), &file),
            Format::Png => match render_png(&file).await {
                Ok(url) => download(&format!("{name}.png"), &url),
                Err(_) => send.emit(Msg::Unsaved(phrase!("picture.no_png").to_string())),
            },
        }
    });
}

/// Returns the page's URL if it has a fragment, which is where a shared run is stored.
fn run_link() -> Option<String> {
    let location = web_sys::window()?.location();
    location.hash().ok().filter(|hash| hash.len() > 1 && !hash.starts_with(parcel::MARK))?;
    location.href().ok()
}

/// Returns CSS that embeds the fonts. A font that cannot be fetched falls back to a system font.
async fn font_face_rules() -> String {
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
    let window = web_sys::window()?;
    let response = fetching::fetch(path).await.ok()?;
    let buffer = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    let bytes: String = Uint8Array::new(&buffer).to_vec().into_iter().map(char::from).collect();
    window.btoa(&bytes).ok()
}

/// Rasterizes an SVG and returns it as a data URL.
async fn render_png(svg: &str) -> Result<String, JsValue> {
    let image = HtmlImageElement::new()?;
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{}", js_sys::encode_uri_component(svg)));
    JsFuture::from(image.decode()).await?;
    let canvas: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
    let (width, height) = (f64::from(image.width()) * PNG_SCALE, f64::from(image.height()) * PNG_SCALE);
    canvas.set_width(width as u32);
    canvas.set_height(height as u32);
    let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    context.draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)?;
    // A canvas that is too large for the device gives an empty URL. On an iPhone, the limit is 16 million pixels.
    let url = canvas.to_data_url_with_type("image/png")?;
    if url.starts_with("data:image/png") { Ok(url) } else { Err(JsValue::NULL) }
}
