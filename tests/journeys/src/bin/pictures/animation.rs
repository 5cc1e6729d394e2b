//! Combines screenshots into an animated PNG in which each frame stores only the changed pixels.

use png::{BitDepth, BlendOp, ColorType, Compression, DisposeOp, Encoder, Transformations};

/// RGBA frames of equal size.
#[derive(Default)]
pub struct Animation {
    size: (u32, u32),
    /// Each frame's pixels, and how long it is shown, in milliseconds.
    frames: Vec<(Vec<u8>, u16)>,
}

impl Animation {
    /// Adds a PNG as the next frame, which is shown for `millis`.
    pub fn add(&mut self, picture: &[u8], millis: u16) {
        let mut decoder = png::Decoder::new(std::io::Cursor::new(picture));
        decoder.set_transformations(Transformations::ALPHA | Transformations::EXPAND);
        let mut reader = decoder.read_info().expect("a PNG");
        let mut pixels = vec![0; reader.output_buffer_size().expect("it fits into memory")];
        let info = reader.next_frame(&mut pixels).expect("a whole PNG");
        pixels.truncate(info.buffer_size());
        self.size = (info.width, info.height);
        self.frames.push((pixels, millis));
    }

    /// Encodes the frames as an APNG file.
    pub fn finish(self) -> Vec<u8> {
        let mut bytes = Vec::new();
        let mut encoder = Encoder::new(&mut bytes, self.size.0, self.size.1);
        encoder.set_color(ColorType::Rgba);
        encoder.set_depth(BitDepth::Eight);
        encoder.set_compression(Compression::High);
        encoder.set_animated(self.frames.len() as u32, 0).expect("there are frames");
        encoder.set_dispose_op(DisposeOp::None).expect("it is animated");
        encoder.set_blend_op(BlendOp::Over).expect("it is animated");
        let mut writer = encoder.write_header().expect("memory can be written");
        for (number, (frame, millis)) in self.frames.iter().enumerate() {
            let before = number.checked_sub(1).map(|before| &self.frames[before].0);
            writer.set_frame_delay(*millis, 1_000).expect("it is animated");
            writer.write_image_data(&changed_pixels(frame, before)).expect("memory can be written");
        }
        writer.finish().expect("memory can be written");
        bytes
    }
}

/// Returns the frame with its unchanged pixels made transparent.
fn changed_pixels(frame: &[u8], before: Option<&Vec<u8>>) -> Vec<u8> {
    let Some(before) = before else { return frame.to_vec() };
    let pixels = frame.as_chunks::<4>().0.iter().zip(before.as_chunks::<4>().0);
    pixels.flat_map(|(new, old)| if new == old { [0; 4] } else { [new[0], new[1], new[2], new[3]] }).collect()
}
