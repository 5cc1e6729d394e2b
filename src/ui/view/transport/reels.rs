//! The clock. Each digit is a reel of 0 to 9 that is moved with a transform, because changing text in every
//! frame would force a layout.

use yew::prelude::*;

use crate::raft::Time;
use crate::ui::base::clock;
use crate::ui::draw::motion::{AnimatedStyles, Animation, DisplayTime, children, use_motion};
use crate::words::language::phrase;

/// Returns the animation of the last digit: one turn per 10 ms of the run.
fn last_digit_animation() -> Animation {
    let values = vec!["translateY(0%)".into(), "translateY(-100%)".into()];
    Animation { times: (Time(0), Time(10_000)), values, beyond: None, leaps: Some(10), again: true }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The time at rendering. Between events the clock is animated.
    pub now: Time,
}

#[component]
pub fn Clock(props: &Props) -> Html {
    let (whole, parts) = (use_node_ref(), use_node_ref());
    let marks = use_mut_ref(<[AnimatedStyles; 3]>::default);
    let seconds = clock::digits(props.now).len() - 3;
    let nodes = (whole.clone(), parts.clone());
    use_motion(DisplayTime { now: props.now, ..DisplayTime::default() }, move || {
        let [whole, parts, last] = &mut *marks.borrow_mut();
        whole.sync(children(&nodes.0), "transform");
        parts.sync(children(&nodes.1).take(2), "transform");
        last.sync(children(&nodes.1).skip(2), "transform");
        let marks = marks.clone();
        move |at: &DisplayTime| {
            let digits = clock::digits(at.now);
            let turned = |digit: char| format!("translateY(-{}%)", digit.to_digit(10).unwrap_or(0) * 10);
            let [whole, parts, last] = &*marks.borrow();
            let (seconds, parted) = digits.split_at(digits.len() - 3);
            whole.set(seconds.chars().map(turned));
            parts.set(parted.chars().map(turned));
            match at.course {
                Some(clock) => last.animate(clock, std::iter::once(last_digit_animation())),
                None => last.set(parted.chars().skip(2).map(turned)),
            }
        }
    });
    let reel = |index: usize| html! { <i key={index}></i> };
    html! {
        <output class="clock" data-time={props.now.0.to_string()} aria-label={phrase!("time.time_run").text()} aria-live="off">
            <span class="out-of-sight">{ clock::seconds(props.now) }</span>
            <span class="reels" aria-hidden="true">
                <span ref={whole}>{ for (0..seconds).map(reel) }</span><b></b><span ref={parts}>{ for (0..3).map(reel) }</span>
            </span>
        </output>
    }
}
