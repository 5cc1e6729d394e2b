//! Reads a history of maps, as Jepsen, Knossos, Maelstrom and porcupine write it: `{:process 0, :type :invoke, :f :read}`.
//!
//! The maps may be in a list, have tags, span several lines and have comments between them. Unknown keys are ignored.
//! The same maps are accepted in JSON.

use super::edn::{Edn, Reader, excerpt};
use super::place::Place;
use super::steps::{Kind, Step, UNNAMED_PROCESS, value_of};

/// Returns a reader if the text is a history of EDN or JSON maps.
pub fn detect(text: &str) -> Option<Reader<'_>> {
    let mut reader = Reader::new(text);
    reader.skip_space();
    if text[reader.offset..].starts_with(['[', '(']) {
        reader.offset += 1;
        reader.skip_space();
    }
    match text[reader.offset..].strip_prefix('{') {
        Some(map) if map.trim_start().starts_with(':') => Some(reader),
        Some(map) => ((map.contains("\"process\"") || map.contains("\"type\""))
            && !map.contains("\"raftarium-history\""))
        .then(|| Reader::json(text)),
        None => (reader.peek() == Some('#')).then_some(reader),
    }
}

/// A step, and the ways to find it other than by its position.
struct Located {
    /// `None` for a step of the nemesis.
    step: Option<Step>,
    line: usize,
    /// Its field `:index`, if that is a natural number.
    index: Option<usize>,
}

/// Reads all steps, or reports the first that cannot be read. A step of the nemesis is `None`.
pub fn read(text: &str, mut reader: Reader) -> Result<Vec<Option<Step>>, String> {
    let (mut line, mut counted) = (1, 0);
    let mut all: Vec<Located> = Vec::new();
    loop {
        reader.skip_space();
        let start = reader.offset;
        line += text[counted..start].matches('\n').count();
        counted = start;
        match reader.peek() {
            None => return Ok(choose_places(all)),
            // Skip the brackets of an enclosing list, and any tag before a map.
            Some('[' | ']' | '(' | ')') => reader.offset += 1,
            Some('#') => {
                reader.read_word();
            }
            Some(_) => {
                let step =
                    reader.read_value(0).and_then(|map| parse_step(&map, &text[start..reader.offset], line));
                let shares_line = all.last().is_some_and(|previous| previous.line == line);
                all.push(step.map_err(|why| match shares_line {
                    true => format!("line {line}, {}: {why}", Place::Position(all.len() + 1)),
                    false => format!("line {line}: {why}"),
                })?);
            }
        }
    }
}

/// Gives the steps their indexes or positions as places, if lines can't tell the calls apart.
fn choose_places(mut all: Vec<Located>) -> Vec<Option<Step>> {
    let is_invocation = |it: &&Located| it.step.as_ref().is_some_and(|step| step.kind == Kind::Invoke);
    let each_call_has_a_line = all.iter().filter(is_invocation).is_sorted_by(|a, b| a.line < b.line);
    let is_one_line = all.len() > 1 && all[0].line == all[all.len() - 1].line;
    if is_one_line || !each_call_has_a_line {
        let has_indexes = all.is_sorted_by(|a, b| a.index.is_some() && a.index < b.index);
        for (position, Located { step, index, .. }) in (1..).zip(&mut all) {
            if let Some(step) = step {
                step.place = index.filter(|_| has_indexes).map_or(Place::Position(position), Place::Index);
            }
        }
    }
    all.into_iter().map(|it| it.step).collect()
}

fn parse_step(map: &Edn, source: &str, line: usize) -> Result<Located, String> {
    let pairs = match map {
        Edn::Map(pairs) if pairs.len() % 2 == 0 => pairs,
        _ => {
            return Err(format!("{} is not a map such as {{:process 0, :type :invoke, …}}", excerpt(source)));
        }
    };
    let find =
        |name: &str| pairs.as_chunks::<2>().0.iter().find(|pair| pair[0].name() == name).map(|pair| &pair[1]);
    let index = find("index").and_then(|index| index.name().parse().ok());
    let process = find("process").map_or(UNNAMED_PROCESS, Edn::name);
    if process == "nemesis" {
        return Ok(Located { step: None, line, index });
    }
    let kind = find("type").ok_or("a step without :type")?.name();
    let action = find("f").filter(|action| !action.is_nil()).map(Edn::name);
    let mut step = Step::new(Place::Line(line), process, kind, action, find("value"))?;
    step.key = find("key").and_then(value_of);
    Ok(Located { step: Some(step), line, index })
}
