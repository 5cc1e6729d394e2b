//! The sessions of all clients, indexed by when they expire. An entry costs the same however many clients there are.

use std::hash::{Hash, Hasher};

use super::{Session, SharedMap};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Sessions {
    by_client: SharedMap<u32, Session>,
    /// The [end](Session::end) and the client of each session that hasn't expired.
    by_end: SharedMap<(u64, u32), ()>,
}

impl Sessions {
    pub fn get(&self, client: u32) -> Option<&Session> {
        self.by_client.get(&client)
    }

    /// Iterates over the sessions, sorted by client.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (u32, &Session)> {
        self.by_client.iter().map(|(client, session)| (*client, session))
    }

    /// Adds the session of a client that has none.
    pub fn add(&mut self, client: u32, session: Session) {
        self.move_end(client, None, session.end());
        self.by_client.insert(client, session);
    }

    /// Changes a client's session, if it has one.
    pub fn update(&mut self, client: u32, change: &mut dyn FnMut(&mut Session)) {
        let ends = self.by_client.update(&client, |session| {
            let before = session.end();
            change(session);
            (before, session.end())
        });
        if let Some((before, after)) = ends.filter(|(before, after)| before != after) {
            self.move_end(client, before, after);
        }
    }

    fn move_end(&mut self, client: u32, from: Option<u64>, to: Option<u64>) {
        if let Some(end) = from {
            self.by_end.remove(&(end, client));
        }
        if let Some(end) = to {
            self.by_end.insert((end, client), ());
        }
    }

    /// Drops the answers of the sessions whose timeout has run out.
    pub fn expire(&mut self, now: u64) {
        if self.by_end.first_key().is_some_and(|(end, _)| *end <= now) {
            self.update_ending(0, now, &mut |session| session.expire_if_due(now));
        }
    }

    /// Makes all sessions that have answers expire at the time `latest`, or earlier.
    pub fn shorten(&mut self, latest: u64) {
        if self.by_end.last_key().is_some_and(|(end, _)| *end > latest || *end == u64::MAX) {
            self.update_ending(latest, u64::MAX, &mut |session| session.shorten(latest));
        }
    }

    /// Changes the sessions whose end is between two times, inclusive.
    pub fn update_ending(&mut self, from: u64, to: u64, change: &mut dyn FnMut(&mut Session)) {
        let ending = self.by_end.iter_from((from, 0)).take_while(|((end, _), ())| *end <= to);
        let clients: Vec<u32> = ending.map(|((_, client), ())| *client).collect();
        for client in clients {
            self.update(client, change);
        }
    }
}

impl FromIterator<(u32, Session)> for Sessions {
    fn from_iter<I: IntoIterator<Item = (u32, Session)>>(all: I) -> Sessions {
        let mut sessions = Sessions::default();
        for (client, session) in all {
            sessions.add(client, session);
        }
        sessions
    }
}

impl Hash for Sessions {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.by_client.hash(state);
    }
}
