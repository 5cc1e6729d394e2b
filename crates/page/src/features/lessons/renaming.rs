//! Renames the servers of a question, so that remembering "it was S3" doesn't answer it a second time.
//!
//! Timers and latencies are random for each server, so a renamed script may play differently. A renaming is only used if
//! a run confirms it: each server is in the same state as the one it replaces, before and after the answer, and the
//! same choice comes true.

use crate::features::lessons::show;
use crate::features::lessons::stage;
use crate::lesson::Goal;
use crate::lesson::data::{Ask, Choice, Lesson, Part, Step};
use crate::lesson::stage::begins_new_run;
use crate::lesson::view::{View, ViewBlock};
use crate::raft::ServerId;
use crate::recording::Player;
use crate::words::language::phrase;

/// How many seeds are tried before the question keeps its names.
const MAX_SEEDS: u32 = 16;

/// Moves each name on by `shift` places around a ring of `servers`. Servers that join later keep their names.
#[derive(Clone, Copy)]
struct Rotation {
    servers: u16,
    shift: u16,
}

/// Returns the lesson up to the question at `step`, with the servers of that question's run renamed. `variant` picks
/// among the possible names. `None` if no renaming is confirmed.
pub(crate) fn rename_servers(lesson: &Lesson, step: usize, variant: u32) -> Option<Lesson> {
    let (original, servers) = play_question(lesson, step, None)?;
    if servers < 2 || names_a_range(&lesson.steps[step]) {
        return None;
    }
    let rotation = Rotation { servers, shift: 1 + (variant % u32::from(servers - 1)) as u16 };
    let first = lesson.steps[..=step].iter().rposition(|step| begins_new_run(&step.show)).unwrap_or(0);
    let mut renamed = lesson.clone();
    renamed.steps.truncate(step + 1);
    renamed.steps[first..].iter_mut().try_for_each(|step| rotation.rename_step(step))?;
    renamed
        .steps
        .iter_mut()
        .filter_map(|step| step.view.as_mut())
        .for_each(|view| rotation.rename_view(view));
    for seed in 1..=MAX_SEEDS {
        renamed.steps[first].show = with_seed(&renamed.steps[first].show, seed);
        if play_question(&renamed, step, Some(rotation)).is_some_and(|(outcome, _)| outcome == original) {
            return Some(renamed);
        }
    }
    None
}

/// What a learner sees of a question's run.
#[derive(PartialEq)]
struct Outcome {
    /// The servers before and after the answer, in the order of their original names. `None` for one that is down.
    summaries: [Vec<Option<ServerSummary>>; 2],
    /// For each choice, whether it came true.
    came_true: Vec<bool>,
}

#[derive(PartialEq)]
struct ServerSummary {
    is_leader: bool,
    term: u64,
    last_index: u64,
    commit_index: u64,
}

/// Plays a question. Returns its outcome and the size of its cluster, or `None` if a script fails.
fn play_question(lesson: &Lesson, step: usize, rotation: Option<Rotation>) -> Option<(Outcome, u16)> {
    let Part::Ask(ask) = &lesson.steps[step].part else { return None };
    let mut before = stage::earlier_scripts(lesson, step);
    before.push(&lesson.steps[step].show);
    let staged = stage::stage(&before, &ask.reveal).ok()?;
    let servers = staged.recording.setup.servers;
    let mut player = Player::open(staged.recording).ok()?;
    let summaries = [staged.begin, staged.end].map(|moment| {
        show::play_to(&mut player, moment);
        let ids = (1..=servers).map(|number| rotation.map_or(number, |rotation| rotation.apply(number)));
        ids.map(|number| summarize_server(&player, ServerId(number))).collect()
    });
    let holds = |goal: &Goal| player.holds(&goal.condition);
    let came_true = ask.choices.iter().map(|choice| choice.when.iter().all(holds)).collect();
    Some((Outcome { summaries, came_true }, servers))
}

fn summarize_server(player: &Player, id: ServerId) -> Option<ServerSummary> {
    let server = &player.checked().cluster.machines.get(&id)?.host.as_ref()?.server;
    Some(ServerSummary {
        is_leader: server.is_leader(),
        term: server.current_term.0,
        last_index: server.log.last_index().0,
        commit_index: server.commit_index.0,
    })
}

/// Returns whether any text of a step has words like "S2 to S7" or "S1–3", which a rotation would turn into nonsense.
fn names_a_range(step: &Step) -> bool {
    let mut texts = vec![&step.html];
    if let Part::Ask(ask) = &step.part {
        texts.push(&ask.html);
        texts.extend(ask.choices.iter().flat_map(|choice| choice.why.iter().chain([&choice.html])));
    }
    let ends_with_server = |text: &str| text.rsplit(is_separator).next().and_then(server_number).is_some();
    let has_dash = |text: &&String| text.match_indices('–').any(|(at, _)| ends_with_server(&text[..at]));
    let words: Vec<&str> = texts.iter().flat_map(|text| text.split(is_separator)).collect();
    let is_range = |words: &[&str]| {
        ["to", phrase!("lesson.range").text()].contains(&words[1])
            && server_number(words[0]).and(server_number(words[2])).is_some()
    };
    texts.iter().any(has_dash) || words.windows(3).any(is_range)
}

/// Returns the first script of a run with another seed.
fn with_seed(script: &str, seed: u32) -> String {
    let seed = format!("seed {seed}");
    let mut lines: Vec<&str> = script.lines().filter(|line| !line.starts_with("seed ")).collect();
    let after_case = lines.iter().position(|line| line.starts_with("case ")).map_or(0, |case| case + 1);
    lines.insert(after_case, &seed);
    lines.join("\n")
}

fn is_separator(c: char) -> bool {
    !c.is_alphanumeric()
}

fn server_number(word: &str) -> Option<u16> {
    word.strip_prefix('S')?.parse().ok()
}

impl Rotation {
    fn apply(self, number: u16) -> u16 {
        if (1..=self.servers).contains(&number) {
            (number - 1 + self.shift) % self.servers + 1
        } else {
            number
        }
    }

    fn rename_text(self, text: &mut String) {
        let rename = |piece: &str| {
            let word = piece.trim_end_matches(is_separator);
            match server_number(word) {
                Some(number) => format!("S{}{}", self.apply(number), &piece[word.len()..]),
                None => piece.to_owned(),
            }
        };
        *text = text.split_inclusive(is_separator).map(rename).collect();
    }

    /// Also shortens the wait for a leader: with most seeds another server wins, and that should fail fast.
    fn rename_script(self, script: &mut String) {
        self.rename_text(script);
        let limit = |line: &str| match line.strip_prefix("run until leader ").and_then(server_number) {
            Some(_) => format!("{line} within 1s\n"),
            None => format!("{line}\n"),
        };
        *script = script.lines().map(limit).collect();
    }

    /// Names every field, so that the compiler asks whether a new one can hold a server's name.
    fn rename_step(self, step: &mut Step) -> Option<()> {
        // The caller renames the views, because a step can keep the view of an earlier run.
        let Step { id: _, title, html, show, view: _, cues, part, notes, seconds: _ } = step;
        [title, html, notes]
            .into_iter()
            .chain(cues.iter_mut().flatten())
            .for_each(|text| self.rename_text(text));
        self.rename_script(show);
        match part {
            Part::Read | Part::Challenge(_) => {}
            // A review plays only the solution of an earlier task.
            Part::Do(task) => self.rename_script(&mut task.solution),
            Part::Ask(Ask { html, by: _, choices, reveal, cues }) => {
                cues.iter_mut().chain([html]).for_each(|text| self.rename_text(text));
                self.rename_script(reveal);
                for Choice { html, is_right: _, when, misconception: _, why } in choices {
                    why.iter_mut().chain([html]).for_each(|text| self.rename_text(text));
                    for goal in when {
                        self.rename_text(&mut goal.said.text);
                        *goal = Goal::try_from(goal.said.clone()).ok()?;
                    }
                }
            }
        }
        Some(())
    }

    fn rename_view(self, block: &mut ViewBlock) {
        self.rename_text(&mut block.point);
        match &mut block.view {
            View::Inside(server) => server.0 = self.apply(server.0),
            View::Ring | View::History => {}
        }
    }
}
