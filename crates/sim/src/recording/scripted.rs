//! Turns a script into a recording by running it. Expectations are left out.

use super::{Digest, Moment, Player, ReadError, Recording, Timed};
use crate::raft::Time;
use crate::script::run::{NoObserver, Report, run_case};
use crate::script::{Script, Session};
use crate::sim::cluster::Cluster;

impl Recording {
    /// Tries the set-up, so that an impossible one is refused before it replaces an open run.
    pub fn check_setup(&self) -> Result<(), String> {
        Player::new(self.setup.clone()).map(drop).map_err(|refused| refused.to_string())
    }

    /// Reads a recording or records a script, and returns it with its end time.
    ///
    /// # Errors
    /// If it is neither, or a script that cannot be recorded.
    pub fn of_text(text: &str) -> Result<(Recording, Time), String> {
        match Recording::from_script(text) {
            Ok(recorded) => Ok(recorded),
            Err(ReadError::NoScript(why)) => Err(why),
            Err(ReadError::OnlyScript(_)) => {
                let script = Script::parse(text).map_err(|_| "is no script".to_string())?;
                Recording::of_script(&script)
            }
        }
    }

    /// Records the last case of a script, and returns it with its end time.
    ///
    /// # Errors
    /// If the set-up is invalid, or the replay differs.
    pub fn of_script(script: &Script) -> Result<(Recording, Time), String> {
        let Some(case) = script.cases.last() else { return Ok(Default::default()) };
        // A session ignores an impossible `given`, but for a recording it is an error.
        let mut start = Recording::default();
        let lines = case.lines.iter().filter_map(|at| script.lines[*at].line.as_ref().ok());
        for line in lines.take_while(|line| !Session::default().needs_cluster(line)) {
            start.apply_setup_line(line);
        }
        start.check_setup()?;
        let (session, acts) = run_case(script, case, &mut Report::default(), &mut NoObserver);
        Recording::of_session(&session, &acts)
    }

    /// Returns the recording of a session that executed `acts`, and the time at which it ends.
    ///
    /// # Errors
    /// If a replay would not end where the session is.
    pub fn of_session(session: &Session, acts: &[Timed]) -> Result<(Recording, Time), String> {
        let recording = Recording { setup: session.setup.clone(), acts: acts.iter().cloned().collect() };
        let mut player = Player::open(recording.clone()).map_err(|refused| refused.to_string())?;
        if let Some(watched) = &session.watched {
            let position = |cluster: &Cluster| (cluster.now, cluster.events_now(), Digest::of(cluster));
            player.go_to(Moment { at: session.now(), after: Some(watched.cluster.events_now()) });
            if position(&player.checked().cluster) != position(&watched.cluster) {
                return Err("this run cannot be recorded: its replay ends differently".into());
            }
        }
        Ok((recording, session.now()))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::script::random;

    /// Checks the statements recorded for a script, and that the recording can be printed and parsed.
    fn check(text: &str, acts: &[&str]) {
        let script = Script::parse(text).unwrap();
        let (recording, end) = Recording::of_script(&script).unwrap();
        let description: Vec<String> = recording.acts.iter().map(|act| act.statement.to_string()).collect();
        assert_eq!(description, acts, "{text}");
        let again = Recording::from_script(&recording.to_script(end));
        assert_eq!(again, Ok((recording, end)));
    }

    #[test]
    fn a_script_is_recorded_as_its_statements() {
        check("cluster 3\nrun 1s\nkill S1\nexpect safe\n", &["kill S1"]);
        check(
            "cluster 3\nbreak pre-vote\nmend pre-vote\ntimeout S2\nsettle\nSET x 1\nrun 50ms\nsettle\nrun 1s\n",
            &["timeout S2", "settle", "SET x 1", "settle"],
        );
        check("cluster 3\ntimeout S2\nat 5ms settle\nat 5ms settle\nrun 1s", &["timeout S2", "settle"]);
        check(
            "cluster 3\ntimeout S2\nsettle\nsettle\nkill leader\nkill leader",
            &["timeout S2", "settle", "kill S2"],
        );
        check("cluster 3\nset latency=10ms\ntimeout S2\nstep 2", &["timeout S2"]);
        check("case \"one\"\nkill S1\ncase \"two\"\ncluster 5\nkill S2\nrun 1s\n", &["kill S2"]);
    }

    proptest! {
        #[test]
        fn any_setup_round_trips(setup in random::setup(), end in 0..9_000_000u64) {
            let recording = Recording { setup, ..Recording::default() };
            let text = recording.to_script(Time(end));
            prop_assert_eq!(Recording::from_script(&text), Ok((recording, Time(end))));
        }
    }

    #[test]
    fn an_invalid_set_up_cannot_be_recorded() {
        let script = Script::parse("cluster 3\ngiven S1 term=1 log=3\nkill S1\n").unwrap();
        assert!(Recording::of_script(&script).is_err());
    }
}
