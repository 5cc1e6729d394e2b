//! The first screen: the stage with its command field and menus, and the guide with its buttons and stops.

pub mod demo_editor;
pub mod guide;
pub mod stage;
pub mod stops;
