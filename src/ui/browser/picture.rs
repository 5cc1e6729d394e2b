//! Exports the ring from the live page as SVG, with computed styles written as attributes.

use std::collections::BTreeMap;
use std::fmt::Write;

use js_sys::{Function, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, Document, DomRect, Element, HtmlCanvasElement, Node};

use crate::ui::browser::canvas::is_scrambled;
use crate::ui::state::features::pictures::state::View;
use crate::ui::state::features::pictures::{Drawing, escape_xml, portable};

/// Paint properties and their default values.
const PAINT_DEFAULTS: [(&str, &str); 11] = [
    ("fill", "rgb(0, 0, 0)"),
    ("fill-opacity", "1"),
    ("stroke", "none"),
    ("stroke-opacity", "1"),
    ("stroke-width", "1px"),
    ("stroke-dasharray", "none"),
    ("stroke-dashoffset", "0px"),
    ("stroke-linecap", "butt"),
    ("stroke-linejoin", "miter"),
    ("opacity", "1"),
    ("vector-effect", "none"),
];
/// Text properties and their default values.
const TEXT_STYLE: [(&str, &str); 6] = [
    ("font-family", ""),
    ("font-size", ""),
    ("font-weight", "400"),
    ("text-anchor", "start"),
    ("letter-spacing", "normal"),
    ("text-decoration-line", "none"),
];
/// Container elements, which paint nothing themselves.
const CONTAINERS: [&str; 4] = ["g", "svg", "defs", "pattern"];

/// Returns the ring or the history as shown, or `None` if it is not on the page.
pub fn capture_drawing(document: &Document, view: View) -> Option<Drawing> {
    let root =
        document.query_selector(if view == View::Ring { ".ring .field" } else { ".history" }).ok()??;
    Some(capture_element(&root))
}

/// Returns what an element draws with SVG and canvases.
pub(crate) fn capture_element(root: &Element) -> Drawing {
    let size = root.get_bounding_client_rect();
    let mut marks = String::new();
    write_layers(root, &size, None, &mut marks);
    Drawing { marks, width: size.width(), height: size.height() }
}

/// Writes every SVG and canvas inside an element, clipped as on the page.
fn write_layers(element: &Element, root: &DomRect, window: Option<(f64, f64)>, to: &mut String) {
    let Some(style) = style(element).filter(|style| !is_hidden(style)) else { return };
    let rect = element.get_bounding_client_rect();
    let (x, y) = (rect.left() - root.left(), rect.top() - root.top());
    let (width, height) = (rect.width(), rect.height());
    let value = |name: &str| style.get_property_value(name).unwrap_or_default();
    if let Some(canvas) = element.dyn_ref::<HtmlCanvasElement>() {
        // The picture is better without the dots of a crowd of messages than under a layer of noise.
        if is_scrambled() {
            return;
        }
        let image = canvas.to_data_url().unwrap_or_default();
        let _ = write!(to, r#"<image x="{x}" y="{y}" width="{width}" height="{height}" href="{image}"/>"#);
    } else if element.tag_name() != "svg" {
        let clipped = parse_clip_edges(&value("clip-path"), width).map(|(left, right)| (x + left, x + right));
        let shown = clipped.or_else(|| (value("overflow-x") == "hidden").then_some((x, x + width)));
        let both = |(left, right): (f64, f64), (from, to): (f64, f64)| (left.max(from), right.min(to));
        let window = shown.map(|shown| window.map_or(shown, |window| both(window, shown))).or(window);
        let all = element.children();
        let mut children: Vec<Element> = (0..all.length()).filter_map(|place| all.item(place)).collect();
        // An SVG file has no `z-index`, so what lies on top must come last.
        children.sort_by_key(|child| z_index(child).unwrap_or(0));
        children.iter().for_each(|child| write_layers(child, root, window, to));
    } else if !element.class_list().contains("hits") {
        let window = window.unwrap_or((0.0, root.width()));
        write_layer(
            element,
            &value("transform"),
            LayerBounds { x, y, width, height },
            window,
            root.height(),
            to,
        );
    }
}

/// The bounding box of a layer.
struct LayerBounds {
    x: f64,
    y: f64,
    width: f64,
    height: f64,
}

/// Writes one SVG layer, clipped to the range from `left` to `right`.
fn write_layer(
    element: &Element,
    transform: &str,
    place: LayerBounds,
    (left, right): (f64, f64),
    whole: f64,
    to: &mut String,
) {
    let (breadth, LayerBounds { x, y, width, height }) = ((right - left).max(0.0), place);
    let _ = write!(to, r#"<svg x="{left}" width="{breadth}" height="{whole}">"#);
    if let Some(form) = without_translation(transform) {
        // CSS transforms around the centre of the untransformed box.
        let (middle, across, down) =
            (x - left + width / 2.0, element.client_width(), element.client_height());
        let _ = write!(
            to,
            r#"<g transform="translate({middle} {}) {form} translate({} {})">"#,
            y + height / 2.0,
            -0.5 * f64::from(across),
            -0.5 * f64::from(down)
        );
        write_children(element, true, to);
        to.push_str("</g></svg>");
    } else {
        let _ = write!(
            to,
            r#"<svg x="{}" y="{y}" width="{width}" height="{height}" overflow="visible">"#,
            x - left
        );
        write_children(element, true, to);
        to.push_str("</svg></svg>");
    }
}

/// Returns the left and right edges of a clip path such as `inset(0px calc(100% - 900px) 0px 64px)`.
fn parse_clip_edges(clip: &str, width: f64) -> Option<(f64, f64)> {
    let inset = clip.strip_prefix("inset(")?;
    let numbers: Vec<f64> = inset
        .split(|letter: char| !letter.is_ascii_digit() && letter != '.')
        .filter_map(|number| number.parse().ok())
        .collect();
    match numbers[..] {
        [_, _, right, _, left] => Some((left, right)),
        [_, right, _, left] => Some((left, width - right)),
        _ => None,
    }
}

/// Returns a CSS matrix without its translation, or `None` if it only translates.
fn without_translation(transform: &str) -> Option<String> {
    let form = transform.strip_prefix("matrix(")?.rsplitn(3, ", ").last()?;
    (form != "1, 0, 0, 1").then(|| format!("matrix({form}, 0, 0)"))
}

fn is_hidden(style: &CssStyleDeclaration) -> bool {
    let value = |name: &str| style.get_property_value(name).unwrap_or_default();
    value("display") == "none" || value("visibility") == "hidden" || value("opacity") == "0"
}

fn write_children(node: &Node, has_stroke: bool, to: &mut String) {
    let mut child = node.first_child();
    while let Some(node) = child {
        match node.dyn_ref::<Element>() {
            Some(element) => write_element(element, has_stroke, to),
            None => to.push_str(&escape_xml(&node.text_content().unwrap_or_default())),
        }
        child = node.next_sibling();
    }
}

/// Writes an element with its children. Unless `has_stroke`, they are only filled.
fn write_element(element: &Element, has_stroke: bool, to: &mut String) {
    let Some(style) = style(element) else { return };
    let value = |name: &str| style.get_property_value(name).unwrap_or_default();
    let tag = element.tag_name();
    let is_container = CONTAINERS.contains(&tag.as_str());
    let within = element.closest("defs").ok().flatten().is_some();
    let hidden = is_hidden(&style);
    let invisible = !is_container && is_transparent(&value("fill")) && is_transparent(&value("stroke"));
    if tag == "foreignObject" || !within && (hidden || invisible) {
        return;
    }
    let _ = write!(to, "<{tag}");
    write_attributes(element, is_container, to);
    if !is_container {
        for (name, value) in list_paint(element, &style) {
            if has_stroke || !name.starts_with("stroke") {
                let _ = write!(to, r#" {}="{}""#, name.trim_end_matches("-line"), escape_xml(&value));
            }
        }
    } else if value("opacity") != "1" {
        let _ = write!(to, r#" opacity="{}""#, value("opacity"));
    }
    to.push('>');
    write_children(element, has_stroke, to);
    let _ = write!(to, "</{tag}>");
    // LibreOffice ignores `paint-order`, so a halo would cover its text. A second copy puts the text on top.
    if has_stroke && !is_container && tag != "tspan" && value("paint-order").starts_with("stroke") {
        write_element(element, false, to);
    }
}

/// Returns the properties of a shape or text that differ from their defaults, in portable forms.
fn list_paint(element: &Element, style: &CssStyleDeclaration) -> BTreeMap<&'static str, String> {
    let value = |name: &str| style.get_property_value(name).unwrap_or_default();
    let is_text = matches!(element.tag_name().as_str(), "text" | "tspan");
    let mut paint = BTreeMap::new();
    for (name, usual) in PAINT_DEFAULTS.iter().chain(TEXT_STYLE.iter().filter(|_| is_text)) {
        let found = value(name);
        if !found.is_empty() && found != *usual {
            paint.insert(*name, portable_value(&found));
        }
    }
    for (name, opacity) in [("fill", "fill-opacity"), ("stroke", "stroke-opacity")] {
        let Some((colour, alpha)) = portable::split_colour(&value(name)) else { continue };
        paint.insert(name, colour);
        if alpha < 1.0 {
            paint.insert(opacity, (alpha * value(opacity).parse().unwrap_or(1.0)).to_string());
        }
    }
    if let Some(weight) = paint.get_mut("font-weight")
        && let Ok(exact) = weight.parse()
    {
        *weight = portable::round_weight(exact).to_string();
    }
    let offset = paint.remove("stroke-dashoffset").and_then(|offset| offset.parse().ok()).unwrap_or(0.0);
    if let Some(dashes) = paint.get_mut("stroke-dasharray")
        && let Some(scaled) =
            portable::scale_dashes(dashes, offset, measure_path_unit(element).unwrap_or(1.0))
    {
        *dashes = scaled;
    }
    paint
}

/// Returns the real length of one unit of a shape's `pathLength`; `None` if the shape doesn't have that attribute.
fn measure_path_unit(shape: &Element) -> Option<f64> {
    let units: f64 = shape.get_attribute("pathLength")?.parse().ok()?;
    let measure: Function = Reflect::get(shape, &"getTotalLength".into()).ok()?.dyn_into().ok()?;
    Some(measure.call0(shape).ok()?.as_f64()? / units)
}

fn style(element: &Element) -> Option<CssStyleDeclaration> {
    web_sys::window()?.get_computed_style(element).ok()?
}

fn z_index(element: &Element) -> Option<i32> {
    style(element)?.get_property_value("z-index").ok()?.parse().ok()
}

fn is_transparent(paint: &str) -> bool {
    matches!(paint, "none" | "transparent" | "rgba(0, 0, 0, 0)")
}

/// Copies an element's geometry attributes.
fn write_attributes(element: &Element, is_container: bool, to: &mut String) {
    for name in element.get_attribute_names() {
        let name = name.as_string().unwrap_or_default();
        let paints = PAINT_DEFAULTS.iter().chain(&TEXT_STYLE).any(|(paint, _)| *paint == name);
        let own = ["class", "role", "tabindex", "style", "xmlns", "pathLength"].contains(&name.as_str());
        if own || paints || name.starts_with("data-") || name.starts_with("aria-") {
            continue;
        }
        let value = element.get_attribute(&name).unwrap_or_default();
        let _ = write!(to, r#" {name}="{}""#, escape_xml(&value));
    }
    // Without a height, a nested SVG would take its parent's.
    if is_container && element.tag_name() == "svg" && !element.has_attribute("height") {
        let _ = write!(to, r#" height="{}""#, element.get_bounding_client_rect().height());
    }
}

/// Removes units, quotation marks and the page's address, which other programs can't read.
fn portable_value(value: &str) -> String {
    if let Some((_, name)) = value.split_once('#').filter(|_| value.starts_with("url(")) {
        return format!("url(#{})", name.trim_end_matches([')', '"', '\'']));
    }
    value.replace("px", "")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clip_edges_are_parsed_from_the_clip_path() {
        assert_eq!(parse_clip_edges("inset(0px calc(100% - 900.5px) 0px 64px)", 1440.0), Some((64.0, 900.5)));
        assert_eq!(parse_clip_edges("inset(0px 40px 0px 64px)", 1440.0), Some((64.0, 1400.0)));
        assert_eq!(parse_clip_edges("none", 1440.0), None);
    }

    #[test]
    fn translation_is_removed_from_a_transform() {
        assert_eq!(without_translation("matrix(1, 0, 0, 1, -20.5, 3)"), None);
        assert_eq!(without_translation("none"), None);
        assert_eq!(
            without_translation("matrix(0.5, 0, 0, 1, 20, 0)"),
            Some("matrix(0.5, 0, 0, 1, 0, 0)".into())
        );
    }

    #[test]
    fn exported_paint_values_are_portable() {
        assert_eq!(portable_value("url(\"#hatch\")"), "url(#hatch)");
        assert_eq!(portable_value("url(https://example.org/#hatch)"), "url(#hatch)");
        assert_eq!(portable_value("1.5px, 3px"), "1.5, 3");
    }
}
