//! Homework on a learning platform such as Moodle, as a SCORM 1.2 package.
//!
//! ```text
//! the platform's page     has the object `API`, with the student's name, score and suspend data
//!   └ index.html          the outer page, whose `session.js` keeps the session, and `mirror.js` the student's storage
//!       └ raftarium.html  the one file, whose storage belongs to the platform's id of the student
//! ```
//!
//! [`package`] describes the ZIP. Within it, a [`Platform`] adds the platform's `record` to the student's progress, and
//! sends a [`report`] whenever that progress has grown. Nothing is queued: work that the platform lacks is simply in the
//! browser's progress, and so the next visit reports it.

pub mod package;
mod record;
pub mod report;
pub mod state;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use crate::features::lessons::course::{Course, progress_file};
use crate::features::platform::state::{Platform, PlatformMsg};
use crate::model::context::{Context, Request};

/// Handles a message of the outer page.
pub(crate) fn receive(platform: &mut Platform, course: &mut Rc<Course>, cx: &mut Context, msg: PlatformMsg) {
    let is_opening = matches!(msg, PlatformMsg::Opened(_));
    platform.apply(course, msg);
    if is_opening {
        progress_file::save(cx.effects, course);
        cx.request(Request::FetchIndex);
    }
}
