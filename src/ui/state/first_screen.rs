//! The first screen: the stage with its command field and menus, and the guide with its buttons and stops.

pub(crate) mod demo_editor;
pub(crate) mod guide;
pub(crate) mod stage;
pub(crate) mod stops;
