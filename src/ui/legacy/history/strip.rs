//! A layer of the history that is drawn once, scrolled as a whole and clipped at a moving edge.
//!
//! The moving edge belongs to a box that slides while its content slides back. The browser can animate that off the
//! main thread, unlike a clip path.

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::ui::base::history_offset::HistoryOffset;
use crate::ui::draw::glyph::px;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::draw::motion::scroll::ScrollAnimation;

/// Three nested elements: a fixed window, a sliding box and the drawing.
#[derive(Clone)]
pub struct Strip {
    window: NodeRef,
    sliding_box: NodeRef,
    drawing: NodeRef,
    marks: Rc<RefCell<Option<Rc<StripStyles>>>>,
}

/// The style properties that change in each frame.
pub struct StripStyles {
    window: AnimatedStyle,
    sliding_box: AnimatedStyle,
    drawing: AnimatedStyle,
}

/// Returns a strip that lives as long as the component.
#[hook]
pub fn use_strip() -> Strip {
    let (window, sliding_box, drawing) = (use_node_ref(), use_node_ref(), use_node_ref());
    Strip { window, sliding_box, drawing, marks: use_mut_ref(|| None) }
}

impl Strip {
    /// Wraps SVG content in the strip.
    pub fn view(&self, content: Html) -> Html {
        html! {
            <div class="strip" ref={self.window.clone()}>
                <div class="sash" ref={self.sliding_box.clone()}>
                    <svg class="reel" aria-hidden="true" ref={self.drawing.clone()}>{ content }</svg>
                </div>
            </div>
        }
    }

    /// Returns the style properties of the current elements, or `None` before the first render.
    pub fn marks(&self) -> Option<Rc<StripStyles>> {
        let find = || {
            let window = AnimatedStyle::of(&self.window, "clip-path")?;
            let (sliding_box, drawing) = (
                AnimatedStyle::of(&self.sliding_box, "transform")?,
                AnimatedStyle::of(&self.drawing, "transform")?,
            );
            Some(Rc::new(StripStyles { window, sliding_box, drawing }))
        };
        let mut marks = self.marks.borrow_mut();
        *marks = marks.take().filter(|marks| marks.window.is_of(&self.window)).or_else(find);
        marks.clone()
    }
}

impl StripStyles {
    /// Clips the strip to `left..right` and scrolls it. `sliding_box` gives the left edge of the sliding box, which is as
    /// wide as the history.
    pub fn place(
        &self,
        (left, right): (f64, f64),
        seen: HistoryOffset,
        scroll_animation: Option<ScrollAnimation>,
        sliding_box: impl Fn(HistoryOffset) -> f64,
    ) {
        self.window.set(format!("inset(0 calc(100% - {}px) 0 {}px)", px(right), px(left)));
        self.sliding_box.slide(seen, scroll_animation, &sliding_box);
        self.drawing.slide(seen, scroll_animation, |seen| seen.shift - sliding_box(seen));
    }
}
