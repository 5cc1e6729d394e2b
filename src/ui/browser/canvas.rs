//! Reads the pixels of a canvas, and finds out whether they can be trusted.
//!
//! To prevent fingerprinting, a browser may return noise or a blank picture, without an error.

use js_sys::{Array, Function, Reflect, Uint8ClampedArray};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::ui::browser::globals::document;

/// The colour of the test picture, as RGBA.
const TEST_COLOUR: [u8; 4] = [40, 120, 200, 255];
const TEST_SIZE: u32 = 16;
/// Some browsers change only the lowest bits of a colour, which nobody sees.
const MAX_COLOUR_ERROR: u8 = 8;

/// A canvas that isn't on the page.
pub(super) struct Canvas {
    pub element: HtmlCanvasElement,
    pub context: CanvasRenderingContext2d,
}

impl Canvas {
    pub fn new(width: u32, height: u32) -> Result<Canvas, JsValue> {
        let element: HtmlCanvasElement = document().create_element("canvas")?.unchecked_into();
        element.set_width(width);
        element.set_height(height);
        let context = element.get_context("2d")?.ok_or(JsValue::NULL)?.unchecked_into();
        Ok(Canvas { element, context })
    }

    /// Returns the pixels as RGBA, row by row.
    pub fn into_pixels(self) -> Result<Vec<u8>, JsValue> {
        let Canvas { element, context } = self;
        let read: Function = Reflect::get(&context, &"getImageData".into())?.dyn_into()?;
        let area = Array::of4(&0.into(), &0.into(), &element.width().into(), &element.height().into());
        let pixels: Uint8ClampedArray =
            Reflect::get(&read.apply(&context, &area)?, &"data".into())?.dyn_into()?;
        // Safari limits the memory of all canvases together, and frees that of an unused one only late.
        element.set_width(0);
        Ok(pixels.to_vec())
    }
}

/// Returns whether the browser returns other pixels than were drawn.
pub(crate) fn is_scrambled() -> bool {
    let pixels = Canvas::new(TEST_SIZE, TEST_SIZE).and_then(|canvas| {
        let [red, green, blue, _] = TEST_COLOUR;
        canvas.context.set_fill_style_str(&format!("rgb({red},{green},{blue})"));
        canvas.context.fill_rect(0.0, 0.0, TEST_SIZE.into(), TEST_SIZE.into());
        canvas.into_pixels()
    });
    pixels.is_ok_and(|pixels| !is_test_picture(&pixels))
}

fn is_test_picture(pixels: &[u8]) -> bool {
    pixels
        .iter()
        .zip(TEST_COLOUR.iter().cycle())
        .all(|(read, drawn)| read.abs_diff(*drawn) <= MAX_COLOUR_ERROR)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_invisible_noise_is_accepted() {
        assert!(is_test_picture(&[TEST_COLOUR, TEST_COLOUR.map(|value| value ^ 3)].concat()));
        for wrong in [[255; 4], [0; 4], [40, 200, 120, 255]] {
            assert!(!is_test_picture(&[TEST_COLOUR, wrong].concat()), "{wrong:?}");
        }
    }
}
