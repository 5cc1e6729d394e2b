//! Encodes frames as an animated GIF that repeats for ever.
//!
//! Each frame holds only the pixels that have changed, with a palette of its own. The palette takes frequent colours
//! exactly. A general quantiser would shift the background's colour a little, and moving messages would leave trails.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

pub use gif::EncodingError;
use gif::{DisposalMethod, Encoder, Frame, Repeat};

type Colour = [u8; 3];

/// A palette has 256 places, and one of them is for the pixels that stay.
const MAX_COLOURS: usize = 255;
/// This many of the most frequent colours are exact. The others are mostly the smoothed edges of shapes and letters.
const EXACT_COLOURS: usize = 32;
/// Of the other colours, the palette gets only one from each cube with this edge, so that rare hues get a place too.
const CUBE_EDGE: u8 = 12;

pub struct Animation {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    /// The previous frame's pixels; empty before the first frame.
    shown: Vec<u8>,
}

impl Animation {
    pub fn new(width: u16, height: u16) -> Result<Animation, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Animation { encoder, width: width.into(), shown: Vec::new() })
    }

    /// Adds a frame that shows for `duration` hundredths of a second. Its pixels are opaque RGBA, row by row.
    pub fn add_frame(&mut self, pixels: Vec<u8>, duration: u16) -> Result<(), EncodingError> {
        let changes = self.list_changes(&pixels);
        let (palette, places) = choose_palette(&changes);
        let unchanged = palette.len() as u8;
        // A frame without a change is one transparent pixel.
        let left = changes.iter().map(|change| change.x).min().unwrap_or(0);
        let right = changes.iter().map(|change| change.x).max().unwrap_or(0);
        let top = changes.first().map_or(0, |change| change.y);
        let bottom = changes.last().map_or(0, |change| change.y);
        let width = right - left + 1;
        let height = bottom - top + 1;
        let mut buffer = vec![unchanged; usize::from(width) * usize::from(height)];
        for same in split_by_colour(&changes) {
            let place = places[&same[0].colour];
            for Change { x, y, .. } in same {
                buffer[usize::from(y - top) * usize::from(width) + usize::from(x - left)] = place;
            }
        }
        self.shown = pixels;
        self.encoder.write_frame(&Frame {
            delay: duration,
            dispose: DisposalMethod::Keep,
            transparent: Some(unchanged),
            left,
            top,
            width,
            height,
            palette: Some([palette.as_flattened(), &[0; 3]].concat()),
            buffer: Cow::Owned(buffer),
            ..Frame::default()
        })
    }

    /// Returns the file.
    pub fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.encoder.into_inner()
    }

    /// Returns the pixels that differ from the previous frame, row by row.
    fn list_changes(&self, pixels: &[u8]) -> Vec<Change> {
        // Comparing a run of pixels at once is much faster, and most runs are unchanged.
        const RUN_BYTES: usize = 256;
        let mut changes = Vec::new();
        for (nth, run) in pixels.chunks(RUN_BYTES).enumerate() {
            let start = nth * RUN_BYTES;
            if self.shown.get(start..start + run.len()) == Some(run) {
                continue;
            }
            for (pixel, at) in run.as_chunks::<4>().0.iter().zip((start..).step_by(4)) {
                if self.shown.get(at..at + 4) != Some(&pixel[..]) {
                    let x = (at / 4 % self.width) as u16;
                    let y = (at / 4 / self.width) as u16;
                    changes.push(Change { x, y, colour: [pixel[0], pixel[1], pixel[2]] });
                }
            }
        }
        changes
    }
}

/// A pixel with its new colour.
struct Change {
    x: u16,
    y: u16,
    colour: Colour,
}

/// Returns the stretches of pixels with one colour. A slide has a million pixels, and most have the colour of the one before.
fn split_by_colour(changes: &[Change]) -> impl Iterator<Item = &[Change]> {
    changes.chunk_by(|one, next| one.colour == next.colour)
}

/// Returns a palette for the changed pixels, and for each of their colours the place of the nearest colour in it.
fn choose_palette(changes: &[Change]) -> (Vec<Colour>, BTreeMap<Colour, u8>) {
    let mut counts: BTreeMap<Colour, usize> = BTreeMap::new();
    for same in split_by_colour(changes) {
        *counts.entry(same[0].colour).or_default() += same.len();
    }
    let by_frequency: BTreeSet<(usize, Colour)> =
        counts.iter().map(|(colour, count)| (*count, *colour)).collect();
    let mut cubes = BTreeSet::new();
    let mut palette = Vec::new();
    for (_, colour) in by_frequency.into_iter().rev() {
        let is_new = cubes.insert(colour.map(|channel| channel / CUBE_EDGE));
        if palette.len() < EXACT_COLOURS || is_new && palette.len() < MAX_COLOURS {
            palette.push(colour);
        }
    }
    let places = counts.into_keys().map(|colour| (colour, find_nearest(colour, &palette))).collect();
    (palette, places)
}

fn find_nearest(colour: Colour, palette: &[Colour]) -> u8 {
    let square = |one: u8, other: u8| u32::from(one.abs_diff(other)).pow(2);
    let distance = |[red, green, blue]: Colour| {
        square(red, colour[0]) + square(green, colour[1]) + square(blue, colour[2])
    };
    (0..palette.len()).min_by_key(|place| distance(palette[*place])).unwrap_or(0) as u8
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIDE: u16 = 40;

    /// Returns each frame as a viewer shows it, with its duration and the number of pixels that it holds.
    fn decode(file: &[u8]) -> Vec<(Vec<u8>, u16, usize)> {
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let mut decoder = options.read_info(file).unwrap();
        let mut screen = vec![0; 4 * usize::from(SIDE * SIDE)];
        let mut frames = Vec::new();
        while let Some(frame) = decoder.read_next_frame().unwrap() {
            for (nth, pixel) in frame.buffer.chunks(4).enumerate().filter(|(_, pixel)| pixel[3] > 0) {
                let nth = nth as u16;
                let at =
                    4 * usize::from((frame.top + nth / frame.width) * SIDE + frame.left + nth % frame.width);
                screen[at..at + 4].copy_from_slice(pixel);
            }
            frames.push((screen.clone(), frame.delay, frame.buffer.len() / 4));
        }
        frames
    }

    fn paint(colour_at: impl Fn(u16, u16) -> Colour) -> Vec<u8> {
        (0..SIDE * SIDE).flat_map(|nth| colour_at(nth % SIDE, nth / SIDE).into_iter().chain([255])).collect()
    }

    #[test]
    fn flat_colours_are_exact_and_a_frame_holds_only_what_has_changed() {
        let dot_at = |left| {
            paint(
                |x, y| if (left..left + 3).contains(&x) && y == 7 { [0, 114, 178] } else { [250, 249, 246] },
            )
        };
        let mut animation = Animation::new(SIDE, SIDE).unwrap();
        for (left, duration) in [(2, 200), (6, 10), (6, 30)] {
            animation.add_frame(dot_at(left), duration).unwrap();
        }
        let frames = decode(&animation.finish().unwrap());
        assert!(frames == [(dot_at(2), 200, 1_600), (dot_at(6), 10, 7), (dot_at(6), 30, 1)]);
    }

    #[test]
    fn a_rare_hue_survives_among_many_shades() {
        let shade = |x: u16, y: u16| [(x * 6) as u8, (x * 6 + y / 4) as u8, (x * 6) as u8];
        let pixels = paint(|x, y| if (x, y) == (0, 0) { [230, 159, 0] } else { shade(x, y) });
        let mut animation = Animation::new(SIDE, SIDE).unwrap();
        animation.add_frame(pixels.clone(), 10).unwrap();
        let (shown, ..) = decode(&animation.finish().unwrap()).remove(0);
        assert_eq!(shown[..3], [230, 159, 0]);
        assert!(shown.iter().zip(pixels).all(|(shown, wanted)| shown.abs_diff(wanted) < 2 * CUBE_EDGE));
    }
}
