//! Plays a student's result code as a story, with a stop at each action.

use crate::features::result_codes::state::Results;
use crate::lesson::Stage;
use crate::lesson::code::Code;
use crate::lesson::marks::name_or_number;
use crate::lesson::verdict::{Accepted, Confirmed};
use crate::model::activity::{Activity, Role, Story};
use crate::model::context::{Context, Request};
use crate::model::run::Run;
use crate::recording::{Player, Recording, Timed};
use crate::script::print_span;
use crate::sim::statement::Statement;
use crate::timeline::seek::BEGINNING;
use crate::words::language::{Phrase, phrase};

/// Opens the submission at this position, if it is a confirmed solution of a challenge.
pub(super) fn open(results: &Results, cx: &mut Context, position: usize) {
    let Some(Ok(Accepted::Challenge(confirmed))) = results.judgements.get(position).map(|it| &it.verdict)
    else {
        return;
    };
    let Some(Ok(code)) = results.class.submissions[position].code().map(Code::read) else { return };
    let student = name_or_number(results.roster.get_name(position), position);
    let Ok(player) = Player::open(record_with_captions(confirmed, &code)) else { return };
    let mut run = Box::new(Run::new(player));
    run.timeline.restore(BEGINNING, code.end.0);
    run.name = cx.visitor.saved_runs.unique_name(&format!("{student} · {}", confirmed.challenge.title));
    cx.request(Request::Open(Activity::Run(run, Role::Story(Story::Solution))));
}

fn record_with_captions(Confirmed { challenge, grade }: &Confirmed, code: &Code) -> Recording {
    let caption = |(at, nth), text: Phrase| Timed::new(at, nth, Statement::Note(text.to_string()));
    let (challenge, own_acts) = code.prepare(challenge);
    let mut stage = Stage::default();
    stage.play(&challenge.start);
    // Each line comes with whether it is an added caption.
    let mut lines = vec![(caption(stage.now(), phrase!("codes.solution.start")), true)];
    let mut actions: usize = 0;
    for act in &own_acts {
        lines.push((act.clone(), false));
        if !matches!(act.statement, Statement::Note(_)) {
            actions += 1;
            let text = phrase!(
                "codes.solution.action",
                n = actions,
                all = grade.actions,
                line = act.statement.to_string()
            );
            lines.push((caption((act.at, act.nth + 1), text), true));
        }
    }
    lines.push((caption(code.end, phrase!("codes.solution.end", time = print_span(grade.took))), true));

    // A caption is an event, so it shifts the later events of the same microsecond.
    let mut acts = stage.acts().to_vec();
    for simultaneous in lines.chunk_by(|(one, _), (other, _)| one.at == other.at) {
        let mut shift = 0;
        for (line, is_added) in simultaneous {
            acts.push(Timed { nth: line.nth + shift, ..line.clone() });
            shift += u32::from(*is_added);
        }
    }
    Recording { acts: acts.into_iter().collect(), ..stage.recording() }
}
