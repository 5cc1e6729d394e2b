//! The inspector: what is selected or hovered, and how the other views highlight it.

pub mod highlight;
pub mod selection;
