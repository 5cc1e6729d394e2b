//! Drawing primitives: geometry, glyphs, icons, animation and measuring. They use Yew, but not the model or its
//! messages.

pub(crate) mod auto_scroll;
pub mod geometry;
pub mod glyph;
pub mod icons;
pub(crate) mod measure;
pub mod motion;
