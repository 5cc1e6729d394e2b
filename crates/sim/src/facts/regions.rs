//! Which servers are near each other, judged by the delays of their links.

use super::SavedEntries;
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;

/// Every message between two regions takes at least this many times as long as any message within a region.
const MIN_DELAY_RATIO: u64 = 2;

/// The shortest and the longest time that a message can take.
type Latency = (Micros, Micros);

/// A division of the members into two or more groups of near servers, of which at least one has several servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Regions {
    /// The servers of each region in order. The regions are in the order of their first servers.
    pub groups: Vec<Vec<ServerId>>,
    /// One for each pair of regions.
    pub delays: Vec<RegionDelay>,
}

/// How long a message takes between two regions, in either direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RegionDelay {
    /// The positions of the two regions in [`Regions::groups`].
    pub between: (usize, usize),
    pub shortest: Micros,
    pub longest: Micros,
}

impl Regions {
    /// Returns the finest division that the links' delays make, or `None` if they make none. Cuts and crashes don't matter.
    pub fn of(cluster: &Cluster) -> Option<Regions> {
        cluster.network.own_settings().next()?;
        divide(cluster)
    }
}

fn divide(cluster: &Cluster) -> Option<Regions> {
    let servers = SavedEntries::of(cluster).members();
    let mut links = Vec::new();
    for (nth, one) in servers.iter().enumerate() {
        links.extend(servers[..nth].iter().map(|other| find_latency(cluster, &[*one], &[*other])));
    }
    // Try each delay as the longest within a region, beginning with the shortest.
    let mut limit = links.iter().map(|link| link.1).min()?;
    loop {
        let far = || links.iter().filter(|link| link.1 > limit);
        let (nearest, next) = far().map(|link| link.0).min().zip(far().map(|link| link.1).min())?;
        if nearest > limit
            && nearest.0 >= limit.0.saturating_mul(MIN_DELAY_RATIO)
            && let Some(groups) = group_within(cluster, &servers, limit)
        {
            return Some(Regions { delays: list_delays(cluster, &groups), groups });
        }
        limit = next;
    }
}

/// Returns the range of the delays between two sets of servers, in both directions.
fn find_latency(cluster: &Cluster, some: &[ServerId], others: &[ServerId]) -> Latency {
    let mut range = (Micros(u64::MAX), Micros(0));
    for one in some {
        for (from, to) in others.iter().flat_map(|other| [(*one, *other), (*other, *one)]) {
            let own = cluster.network.link_settings(from.into(), to.into());
            let (shortest, longest) = own.unwrap_or(&cluster.settings.link).latency;
            range = (range.0.min(shortest), range.1.max(longest));
        }
    }
    range
}

/// Groups the servers whose links take at most `limit`. Returns `None` if a server is near two that aren't near each other.
fn group_within(cluster: &Cluster, servers: &[ServerId], limit: Micros) -> Option<Vec<Vec<ServerId>>> {
    let mut groups: Vec<Vec<ServerId>> = Vec::new();
    for (nth, id) in servers.iter().enumerate() {
        let is_near = |other: &ServerId| find_latency(cluster, &[*id], &[*other]).1 <= limit;
        let near: Vec<ServerId> = servers[..nth].iter().copied().filter(is_near).collect();
        match near.is_empty() {
            true => groups.push(vec![*id]),
            false => groups.iter_mut().find(|group| **group == near)?.push(*id),
        }
    }
    Some(groups)
}

fn list_delays(cluster: &Cluster, groups: &[Vec<ServerId>]) -> Vec<RegionDelay> {
    let mut delays = Vec::new();
    for one in 0..groups.len() {
        for other in one + 1..groups.len() {
            let (shortest, longest) = find_latency(cluster, &groups[one], &groups[other]);
            delays.push(RegionDelay { between: (one, other), shortest, longest });
        }
    }
    delays
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::run_line;
    use crate::recording::Player;
    use crate::sim::statement::Setup;

    /// Returns five servers whose links take 1 ms, except those in `links`, such as `1-3:30ms` or `1>3:30ms`.
    fn with_links(links: &str) -> Cluster {
        let mut player = Player::new(Setup { servers: 5, ..Setup::default() }).unwrap();
        let to_line = |link: &str| {
            format!("link S{}", link.replace('-', " - S").replace('>', " -> S").replace(':', " latency="))
        };
        for line in ["set latency=1ms".to_owned()].into_iter().chain(links.split_whitespace().map(to_line)) {
            run_line(&mut player, &line);
        }
        player.checked().cluster.clone()
    }

    /// Returns the regions as `12|34|5`.
    fn print_groups(links: &str) -> Option<String> {
        let print = |group: &Vec<ServerId>| group.iter().map(|id| id.0.to_string()).collect::<String>();
        Some(Regions::of(&with_links(links))?.groups.iter().map(print).collect::<Vec<_>>().join("|"))
    }

    #[test]
    fn three_regions_have_three_delays() {
        let links = "1-3:30ms 1-4:30ms 2-3:30ms 2-4:30ms 1-5:70ms 2-5:60..80ms 3-5:100ms 4-5:100ms";
        assert_eq!(print_groups(links).unwrap(), "12|34|5");
        let delays = Regions::of(&with_links(links)).unwrap().delays;
        let millis = delays.iter().map(|it| (it.between, it.shortest.0 / 1_000, it.longest.0 / 1_000));
        assert_eq!(millis.collect::<Vec<_>>(), [((0, 1), 30, 30), ((0, 2), 60, 80), ((1, 2), 100, 100)]);
    }

    #[test]
    fn a_region_may_be_one_server_or_servers_that_are_not_neighbours() {
        assert_eq!(print_groups("1-3:2ms 2-3:2ms 3-4:2ms 3-5:2ms").unwrap(), "1245|3");
        assert_eq!(print_groups("1-2:9ms 1-4:9ms 2-3:9ms 2-5:9ms 3-4:9ms 4-5:9ms").unwrap(), "135|24");
    }

    #[test]
    fn delays_that_separate_no_group_make_no_regions() {
        let cases = [
            ("", "all links are equal"),
            ("1-2:50ms", "S3 is near both ends of the slow link"),
            ("1-5:50ms 2-5:50ms 3-5:50ms", "S5 is still near S4"),
            ("1>5:50ms 2>5:50ms 3>5:50ms 4>5:50ms", "the way back is fast"),
            ("1-5:1900us 2-5:1900us 3-5:1900us 4-5:1900us", "the difference is small"),
            ("1-5:1..50ms 2-5:1..50ms 3-5:1..50ms 4-5:1..50ms", "some messages are fast"),
        ];
        for (links, reason) in cases {
            assert_eq!(print_groups(links), None, "{reason}");
        }
    }
}
