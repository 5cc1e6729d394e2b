//! The room that a server's label may take. It doesn't depend on the role, so that nothing moves during an election.

use crate::ui::draw::geometry::ellipse::MAX_LABEL_WIDTH_EM;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Anchor, Point, Scale, ServerPosition, Size};

/// The distance between two of a candidate's vote pips, in em.
pub(crate) const PIP_SPACING: f64 = 0.86;

/// Returns the box of the longest role and a candidate's votes, in a cluster of this many servers.
pub(super) fn label_box(ServerPosition { at, label }: &ServerPosition, scale: Scale, servers: usize) -> Rect {
    let word = scale.font * if scale.roles { MAX_LABEL_WIDTH_EM + 0.4 } else { 2.0 };
    let (right, below) = match label.anchor {
        _ if !(scale.roles && scale.beside) => (0.0, 0.0),
        Anchor::Middle => (scale.font * PIP_SPACING * (servers + 1) as f64, 0.0),
        Anchor::Start | Anchor::End => (0.0, 2.0 * label.line),
    };
    let x = at.x + label.at.x + word * (0.5 - label.anchor.share()) + right / 2.0;
    let y = at.y + label.at.y - scale.font * 0.3 + below / 2.0;
    Rect { center: Point { x, y }, size: Size { width: word + right, height: scale.font * 1.4 + below } }
}
