//! Takes a paste back when one of its lines is refused.

use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::model::screen::Screen;

/// All that a handler can change, as it was before a paste.
pub(super) struct Checkpoint {
    run: Run,
    role: Role,
    screen: Screen,
    effect_count: usize,
    request_count: usize,
}

impl Checkpoint {
    pub fn of(run: &Run, role: &Role, cx: &Context) -> Checkpoint {
        Checkpoint {
            run: run.clone(),
            role: role.clone(),
            screen: cx.screen.clone(),
            effect_count: cx.effects.len(),
            request_count: cx.requests.len(),
        }
    }

    /// Returns to the state before the paste. The paste's effects and requests are dropped, because none has run yet.
    pub fn restore(self, run: &mut Run, role: &mut Role, cx: &mut Context) {
        (*run, *role, *cx.screen) = (self.run, self.role, self.screen);
        cx.effects.truncate(self.effect_count);
        cx.requests.truncate(self.request_count);
    }
}
