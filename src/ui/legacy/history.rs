//! The strip with a linear time axis, which was the History before it became a diagram (`view::diagram`).
//!
//! Its styles are in `styles/legacy.css`. Load that stylesheet after the others.

pub mod picture;
pub mod strip;
pub mod vertical;
pub mod view;
pub mod window;
