//! Gestures on the stage: a press, a stroke, or a drag of a message or server.
//!
//! A [`Drag`] lasts from pointer down to pointer up and is interpreted at its end. Mouse, pen and touch behave
//! alike, except that a finger or a pen may slip farther during a press.

use crate::raft::{ServerId, Time};
use crate::sim::packet::MessageId;
use crate::sim::statement::{Ends, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::{Plan, Point};
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::zones::Zones;
use crate::ui::view::ring::{message_drag, stroke};
use crate::words;
use crate::words::language::{Slot, phrase};

/// Movement below this many pixels counts as a press.
const MIN_DRAG: f64 = 6.0;
/// The same limit for a finger or a pen. Chromium allows a tap as much.
const MIN_TOUCH_DRAG: f64 = 15.0;
/// A server dragged farther than this is cut off from the others.
const MIN_ISOLATING_DRAG: f64 = 44.0;

/// The context in which a gesture is interpreted.
#[derive(Clone, Copy)]
pub struct Stage<'a> {
    /// The marks to show.
    pub scene: &'a Scene,
    /// The positions of servers and clients.
    pub plan: &'a Plan,
    /// The time at the playhead.
    pub now: Time,
    /// The drop zones for a dragged message.
    pub zones: &'a Zones,
}

/// A gesture in progress.
#[derive(Clone, Debug, PartialEq)]
pub struct Drag {
    target: DragTarget,
    path: Vec<Point>,
    pointer: Pointer,
}

/// The mouse, finger or pen that makes a gesture.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Pointer {
    pub id: i32,
    /// Whether it is a finger or a pen.
    pub is_touch: bool,
}

/// A message being dragged.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DraggedMessage {
    /// The message.
    pub id: MessageId,
    /// The start of the drag.
    pub from: Point,
    /// The current position.
    pub to: Point,
}

/// What was under the pointer when it went down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DragTarget {
    /// The empty background.
    Stage,
    /// A link.
    Link(Ends),
    /// A message in flight.
    Message(MessageId),
    /// A server.
    Server(ServerId),
}

/// The result of a gesture.
#[derive(Clone, Debug, PartialEq)]
pub enum Gesture {
    /// Set or clear the selection.
    Select(Option<Selection>),
    /// Run these statements.
    Say(Vec<Statement>),
}

impl Drag {
    /// Starts a gesture that only this pointer may continue.
    pub(super) fn with_pointer(on: DragTarget, at: Point, pointer: Pointer) -> Drag {
        Drag { target: on, path: vec![at], pointer }
    }

    /// Returns whether the pointer with this id started the gesture.
    pub(super) fn has_pointer(&self, id: i32) -> bool {
        self.pointer.id == id
    }

    /// Returns the gesture extended to a new point.
    pub fn moved(&self, to: Point) -> Drag {
        let mut drag = self.clone();
        drag.path.push(to);
        drag
    }

    /// Returns the pointer's position.
    pub fn at(&self) -> Point {
        self.path[self.path.len() - 1]
    }

    /// Returns whether the gesture started on a message.
    pub fn holds_message(&self) -> bool {
        matches!(self.target, DragTarget::Message(_))
    }

    /// Returns the message being dragged.
    pub fn dragged_message(&self) -> Option<DraggedMessage> {
        match self.target {
            DragTarget::Message(id) if self.is_moving() => {
                Some(DraggedMessage { id, from: self.path[0], to: self.at() })
            }
            _ => None,
        }
    }

    /// Returns the server being dragged and its position.
    pub fn dragged_server(&self) -> Option<(ServerId, Point)> {
        match self.target {
            DragTarget::Server(id) if self.is_moving() => Some((id, self.at())),
            _ => None,
        }
    }

    /// Returns the stroke being drawn; empty if there is none.
    pub fn stroke(&self) -> &[Point] {
        match self.target {
            DragTarget::Stage | DragTarget::Link(_) | DragTarget::Server(_) if self.is_moving() => &self.path,
            _ => &[],
        }
    }

    /// Returns the target and the starting point.
    pub fn hold(&self) -> (DragTarget, Point) {
        (self.target, self.path[0])
    }

    /// Returns the result of releasing the pointer now.
    pub fn gesture(&self, stage: &Stage) -> Gesture {
        match self.target {
            DragTarget::Message(id) if self.is_moving() => {
                let mark = stage.scene.flights.iter().find(|mark| mark.packet.id == id);
                let statement =
                    mark.and_then(|mark| message_drag::drop_action(mark, self.path[0], self.at(), stage));
                Gesture::Say(statement.into_iter().collect())
            }
            // The server's button handles plain presses.
            DragTarget::Server(id) => {
                let statement = self.is_moving().then_some(id);
                let statement = statement.and_then(|id| self.partition_for(id, stage.scene, stage.plan));
                Gesture::Say(statement.into_iter().collect())
            }
            _ if self.is_moving() => {
                Gesture::Say(stroke::statements(&self.path, stage.plan, &stage.scene.links))
            }
            DragTarget::Message(id) => Gesture::Select(Some(Selection::Message(id))),
            DragTarget::Link(ends) => Gesture::Select(Some(Selection::Link(ends))),
            DragTarget::Stage => Gesture::Select(None),
        }
    }

    /// Describes that result, or returns `None` for a plain press.
    pub fn hint(&self, stage: &Stage) -> Option<String> {
        let Gesture::Say(statements) = self.gesture(stage) else { return None };
        if !self.is_moving() {
            return None;
        }
        let hint = match (self.target, &statements[..]) {
            (DragTarget::Message(_), []) => phrase!("drag.message"),
            (DragTarget::Server(id), []) => phrase!("drag.server", s = id),
            (_, []) => phrase!("drag.stroke"),
            (DragTarget::Message(id), [only]) => {
                phrase!("drag.drop", what = message_drag::describe_drop(only, stage.scene.receiver(id)))
            }
            (DragTarget::Server(id), [Statement::Partition(groups)]) => {
                let own = groups.iter().filter(|group| group.contains(&id)).flatten();
                match own.filter(|other| **other != id).collect::<Vec<_>>() {
                    others if others.is_empty() => phrase!("drag.isolates", s = id),
                    others => phrase!("drag.joins", s = id, others = Slot::list(others)),
                }
            }
            (_, [only]) => phrase!("drag.does", what = words::act(only).text),
            (_, cuts) => {
                let ends = cuts.iter().filter_map(|cut| match cut {
                    Statement::Cut(ends) => Some(format!("{} – {}", ends.from, ends.to)),
                    _ => None,
                });
                phrase!("drag.cuts", links = Slot::list(ends))
            }
        };
        Some(hint.to_string())
    }

    /// Returns the partition for a dragged server. On another server, or beyond the line of a split, it joins that
    /// group; away from its own group it is isolated.
    fn partition_for(&self, id: ServerId, scene: &Scene, plan: &Plan) -> Option<Statement> {
        let reach = plan.scale.hit_radius();
        let is_under = |at: Point| at.distance(self.at()) < reach;
        let onto = plan.servers.iter().find(|(other, place)| **other != id && is_under(place.at));
        let home = plan.servers.get(&id)?.at;
        if onto.is_none() && home.distance(self.at()) <= MIN_ISOLATING_DRAG.max(reach) {
            return None;
        }
        let side = stroke::find_side_at(id, self.at(), plan, &scene.links).unwrap_or_default();
        if onto.is_none() && side.contains(&id) {
            return None;
        }
        let host = onto.map(|(other, _)| other).or(side.first());
        let before = stroke::groups(plan, &scene.links);
        let mut groups: Vec<Vec<ServerId>> = before.clone();
        groups.iter_mut().for_each(|group| group.retain(|other| *other != id));
        match host.and_then(|other| groups.iter_mut().find(|group| group.contains(other))) {
            Some(group) => group.push(id),
            None => groups.push(vec![id]),
        }
        groups.retain(|group| !group.is_empty());
        groups.iter_mut().for_each(|group| group.sort());
        groups.sort();
        match groups.len() {
            _ if groups == before => None,
            1 => Some(Statement::Heal(None)),
            _ => Some(Statement::Partition(groups)),
        }
    }

    /// Returns whether it is a drag rather than a press.
    pub fn is_moving(&self) -> bool {
        self.max_distance() > if self.pointer.is_touch { MIN_TOUCH_DRAG } else { MIN_DRAG }
    }

    /// Returns the pointer's greatest distance from the start.
    fn max_distance(&self) -> f64 {
        let start = self.path[0];
        self.path.iter().map(|at| start.distance(*at)).fold(0.0, f64::max)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::cluster::Cluster;
    use crate::sim::packet::Pattern;
    use crate::sim::statement::Setup;
    use crate::story::sides::sides;
    use crate::ui::draw::geometry::Size;
    use crate::ui::draw::geometry::layout::{Layout, LayoutInput};

    /// A cluster in which messages are in flight.
    fn stage() -> (Scene, Plan) {
        let mut cluster = Cluster::new(&Setup::default()).expect("it begins");
        while cluster.network.in_flight.is_empty() {
            cluster.step();
        }
        let scene = Scene::of(&cluster, &Scene::default());
        let plan = Plan::new(Size { width: 600.0, height: 300.0 }, false, &scene.server_ids(), &[]);
        (scene, plan)
    }

    fn at(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    fn gesture_of(drag: &Drag, scene: &Scene, plan: &Plan) -> Gesture {
        drag.gesture(&Stage { scene, plan, now: Time(0), zones: &Zones::default() })
    }

    fn press_at(on: DragTarget, at: Point) -> Drag {
        Drag::with_pointer(on, at, Pointer::default())
    }

    #[test]
    fn a_press_selects_an_item_or_clears_the_selection() {
        let (scene, plan) = stage();
        let id = scene.flights[0].packet.id;
        let press = |on| gesture_of(&press_at(on, at(5.0, 5.0)).moved(at(7.0, 6.0)), &scene, &plan);
        assert_eq!(press(DragTarget::Message(id)), Gesture::Select(Some(Selection::Message(id))));
        assert_eq!(press(DragTarget::Stage), Gesture::Select(None));
        let ends = Ends { from: ServerId(1).into(), to: ServerId(2).into(), both: true };
        assert_eq!(press(DragTarget::Link(ends)), Gesture::Select(Some(Selection::Link(ends))));
    }

    #[test]
    fn a_finger_may_slip_farther_than_a_mouse() {
        for (is_touch, pixels, is_drag) in [(false, 8.0, true), (true, 14.0, false), (true, 16.0, true)] {
            let press = Drag::with_pointer(DragTarget::Stage, at(0.0, 0.0), Pointer { id: 1, is_touch });
            assert_eq!(press.moved(at(pixels, 0.0)).is_moving(), is_drag, "{pixels}");
        }
    }

    #[test]
    fn a_message_dragged_away_and_back_flies_on() {
        let (scene, plan) = stage();
        let packet = &scene.flights[0].packet;
        let start = plan.lane(packet.from, packet.to).expect("both stand").at(0.0);
        let drag = press_at(DragTarget::Message(packet.id), start);
        let far = drag.moved(at(start.x, start.y - 200.0));
        assert_eq!(far.dragged_message().map(|carried| carried.id), Some(packet.id));
        assert_eq!(
            gesture_of(&far, &scene, &plan),
            Gesture::Say(vec![Statement::Drop(Pattern::Number(packet.id))])
        );
        assert_eq!(gesture_of(&far.moved(start), &scene, &plan), Gesture::Say(vec![]));
    }

    /// Where a server is dropped.
    enum Place {
        Outside,
        On(u16),
        Between(u16, u16),
        /// Two thirds of the way from one server to another.
        Towards(u16, u16),
    }

    #[test]
    fn dragging_a_server_isolates_it_or_joins_it_to_a_group() {
        let mut cluster = Cluster::new(&Setup { servers: 5, ..Setup::default() }).expect("it begins");
        let mut drag = |id: u16, to: Place| {
            let scene = Scene::of(&cluster, &Scene::default());
            let input = LayoutInput {
                size: Size { width: 808.0, height: 480.0 },
                servers: scene.server_ids(),
                groups: sides(&cluster).into_iter().map(|side| side.servers).collect(),
                ..LayoutInput::default()
            };
            let plan = Layout::new(&input).plan;
            let place = |id: u16| plan.servers[&ServerId(id)].at;
            let to = match to {
                Place::Outside => at(-50.0, -50.0),
                Place::Towards(one, other) => place(one).toward(place(other), 0.67),
                Place::On(other) => place(other),
                Place::Between(one, other) => place(one).toward(place(other), 0.5),
            };
            let grip = press_at(DragTarget::Server(ServerId(id)), place(id)).moved(to);
            let Gesture::Say(action) = gesture_of(&grip, &scene, &plan) else {
                panic!("{id} is not pressed")
            };
            action.iter().for_each(|statement| cluster.act(statement).expect("it can be done"));
            action.iter().map(Statement::to_string).collect::<String>()
        };
        assert_eq!(drag(2, Place::Between(1, 3)), "partition S1 S3 S4 S5 | S2", "there is no split yet");
        assert_eq!(drag(4, Place::Between(1, 3)), "", "it is on that side already");
        assert_eq!(drag(4, Place::Outside), "partition S1 S3 S5 | S2 | S4");
        assert_eq!(drag(4, Place::Outside), "");
        assert_eq!(drag(5, Place::On(2)), "partition S1 S3 | S2 S5 | S4");
        assert_eq!(drag(4, Place::Between(1, 3)), "partition S1 S3 S4 | S2 S5");
        assert_eq!(drag(2, Place::On(3)), "partition S1 S2 S3 S4 | S5");
        assert_eq!(drag(5, Place::Between(1, 3)), "heal");
        assert_eq!(drag(1, Place::Outside), "partition S1 | S2 S3 S4 S5");
        assert_eq!(drag(3, Place::Towards(2, 1)), "partition S1 S3 | S2 S4 S5", "it is beyond the line");
    }

    #[test]
    fn a_stroke_shows_a_hint_before_it_is_released() {
        let (scene, plan) = stage();
        let drag = press_at(DragTarget::Stage, at(0.0, 150.0)).moved(at(600.0, 150.0));
        let stage = Stage { scene: &scene, plan: &plan, now: Time(0), zones: &Zones::default() };
        assert_eq!(drag.hint(&stage).as_deref(), Some("Let go: S1 is cut off from S2 and S3."));
    }
}
