//! Lightens what a caption doesn't name, and leaves out the marks that are drawn only on demand.

use std::rc::Rc;

use crate::facts::Trace;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::packet::Packet;
use crate::sim::statement::{ClientId, Party};
use crate::story::pointing::{Detail, Place};
use crate::ui::base::emphasis::Emphasis;
use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::message::Form;
use crate::ui::view::ring::scene::Scene;

/// What decides which marks are drawn, and how strongly.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Demand {
    pub emphasis: Emphasis,
    pub selection: Option<Selection>,
    /// The server that has the pointer or the keyboard's focus.
    pub pointed: Option<ServerId>,
}

impl Demand {
    /// Returns whether a server is pointed at or selected, which shows all its marks.
    fn is_on(&self, party: Party) -> bool {
        let Party::Server(id) = party else { return false };
        self.pointed == Some(id) || self.selection == Some(Selection::Server(id))
    }

    /// Returns whether heartbeats and their answers are left out, as on a slide that isn't about them.
    pub fn omits_heartbeats(&self, cluster: &Cluster) -> bool {
        let Emphasis { pointing, is_slide, .. } = &self.emphasis;
        // Without heartbeats, timers and indexes would seem to change for no reason.
        let details = [Detail::Heartbeats, Detail::Timers, Detail::Progress, Detail::Knowledge];
        // While the clock is off, each heartbeat is sent on purpose.
        *is_slide && cluster.settings.timers && !details.into_iter().any(|detail| pointing.asks_for(detail))
    }

    pub fn shows_message(&self, packet: &Packet, cluster: &Cluster) -> bool {
        !(self.omits_heartbeats(cluster) && Form::of(packet, &[]).is_quiet())
            || self.is_on(packet.from)
            || self.is_on(packet.to)
            || self.selection == Some(Selection::Message(packet.id))
    }

    /// Changes the scene of a cluster. Parts that stay the same keep their `Rc`.
    pub fn apply(&self, scene: &mut Scene, cluster: &Cluster) {
        let pointing = &self.emphasis.pointing;
        for nth in 0..scene.servers.len() {
            let mark = &scene.servers[nth];
            let shows_disk =
                mark.has_slow_disk || pointing.asks_for(Detail::Disks) || self.is_on(mark.id.into());
            let look = (mark.writing.filter(|_| shows_disk), pointing.dims_server(mark.id));
            if look != (mark.writing, mark.is_dim) {
                let mark = &mut Rc::make_mut(&mut scene.servers)[nth];
                (mark.writing, mark.is_dim) = look;
            }
        }
        if self.emphasis != Emphasis::default() {
            self.apply_to_clients(scene, cluster);
        }
        if self.emphasis.is_slide {
            let shows_timers = pointing.asks_for(Detail::Timers);
            Rc::make_mut(&mut scene.timers).retain(|mark| shows_timers || self.is_on(mark.server.into()));
            Rc::make_mut(&mut scene.flights)
                .retain(|mark| mark.held || self.shows_message(&mark.packet, cluster));
        }
    }

    fn apply_to_clients(&self, scene: &mut Scene, cluster: &Cluster) {
        let pointing = &self.emphasis.pointing;
        for mark in Rc::make_mut(&mut scene.clients) {
            mark.title = pointing.client_name(mark.id);
            if mark.title != mark.id.to_string() {
                mark.name = format!("{}, {}", mark.title, mark.name);
            }
            // The text speaks of an upcoming request, though its client may not exist yet.
            mark.is_dim = !mark.is_upcoming && pointing.dims_client(mark.id);
            mark.is_in_logs = !mark.is_upcoming && self.leaves_to_logs(mark.id, cluster);
        }
    }

    /// Returns whether a slide shows a client in the logs, at the entry of its latest request, and not in the ring.
    /// While one of the client's messages flies, the client stays in the ring.
    fn leaves_to_logs(&self, id: ClientId, cluster: &Cluster) -> bool {
        let Emphasis { pointing, is_slide, shows_logs, .. } = &self.emphasis;
        let is_wanted =
            self.selection == Some(Selection::Client(id)) || pointing.harm() == Some(Place::Client(id));
        if !(*is_slide && *shows_logs && cluster.loads.is_empty()) || is_wanted {
            return false;
        }
        let mut flights = cluster.network.in_flight.values();
        let has_message = flights.any(|it| [it.packet.from, it.packet.to].contains(&id.into()));
        let call = cluster.clients.get(&id).and_then(|client| client.latest());
        let write = call.filter(|call| !call.operation.command.reads_only());
        !has_message && write.is_some_and(|call| !Trace::of(cluster, id, call).copies().is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::story::pointing::Pointing;

    fn slide(cluster: &Cluster, caption: &str) -> Demand {
        let pointing = Rc::new(Pointing::find(caption, cluster, &[(ClientId(1), "Ann".into())]));
        Demand { emphasis: Emphasis { pointing, is_slide: true, ..Emphasis::default() }, ..Demand::default() }
    }

    fn draw(cluster: &Cluster, demand: &Demand) -> Scene {
        let mut scene = Scene::of(cluster, &Scene::default());
        demand.apply(&mut scene, cluster);
        scene
    }

    #[test]
    fn a_slide_has_timers_and_heartbeats_only_on_demand() {
        let cluster = cluster("set fsync=0ms\ntimeout S1\nsettle\nbeat S1\nSET x 1");
        let count = |demand: Demand| {
            let scene = draw(&cluster, &demand);
            (scene.timers.len(), scene.flights.len())
        };
        assert_eq!(count(Demand::default()), (2, 3), "free play has all");
        assert_eq!(count(slide(&cluster, "S1 leads.")), (0, 1), "the request still flies");
        assert_eq!(count(slide(&cluster, "Heartbeats fly.")), (0, 3));
        assert_eq!(count(slide(&cluster, "Watch the timers.")), (2, 3));
        assert_eq!(count(Demand { pointed: Some(ServerId(2)), ..slide(&cluster, "") }), (1, 2));
        assert_eq!(
            count(Demand { selection: Some(Selection::Server(ServerId(1))), ..slide(&cluster, "") }),
            (0, 3)
        );
    }

    #[test]
    fn a_caption_dims_the_servers_that_it_leaves_out_and_may_ask_for_disks() {
        let cluster = cluster("timeout S2");
        let look = |caption| {
            let scene = draw(&cluster, &slide(&cluster, caption));
            Vec::from_iter(scene.servers.iter().map(|mark| (mark.is_dim, mark.writing.is_some())))
        };
        assert_eq!(look("A candidate"), [(false, false); 3]);
        assert_eq!(look("S2 waits for its disk."), [(true, false), (false, true), (true, false)]);
    }

    #[test]
    fn a_slide_leaves_a_client_to_the_logs_once_its_write_is_there() {
        let is_in_logs = |lines: &str, shows_logs| {
            let cluster = cluster(&format!("set timers=off fsync=0ms\ntimeout S1\nsettle\n{lines}"));
            let mut demand = slide(&cluster, "");
            demand.emphasis.shows_logs = shows_logs;
            let scene = draw(&cluster, &demand);
            assert_eq!(scene.clients[0].title, "Ann");
            scene.clients[0].is_in_logs
        };
        assert!(is_in_logs("SET x 1\ndeliver c1 -> S1", true));
        assert!(!is_in_logs("SET x 1\ndeliver c1 -> S1", false));
        assert!(!is_in_logs("SET x 1", true), "its request is on the way");
        assert!(!is_in_logs("GET x\nsettle", true), "a read has no entry");
    }
}
