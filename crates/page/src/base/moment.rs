//! A frame as a property of a component.

use std::ops::Deref;
use std::rc::Rc;

use crate::recording::Frame;

/// A frame that is compared by pointer, so that components re-render only after an event.
#[derive(Clone, Debug)]
pub struct Moment(pub Rc<Frame>);

impl PartialEq for Moment {
    fn eq(&self, other: &Moment) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Deref for Moment {
    type Target = Frame;
    fn deref(&self) -> &Frame {
        &self.0
    }
}
