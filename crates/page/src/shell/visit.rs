//! Changes the activity, and handles the address, the browser's Back button and a reload.

pub mod address;
mod bookmark;
mod first_bookmark;
mod moves;
mod named_run;
pub mod reload;
