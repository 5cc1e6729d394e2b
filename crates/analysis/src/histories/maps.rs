//! Reads a history of maps, as Jepsen, Knossos, Maelstrom and porcupine write it: `{:process 0, :type :invoke, :f :read}`.
//!
//! The maps may be in a list, have tags, span several lines and have comments between them. Unknown keys are ignored.
//! The same maps are accepted in JSON.

use super::edn::{Edn, Reader, excerpt};
use super::steps::{Step, value_of};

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
        Some(map) => (map.contains("\"process\"") && !map.contains("\"raftarium-history\""))
            .then(|| Reader::json(text)),
        None => (reader.peek() == Some('#')).then_some(reader),
    }
}

/// Reads all steps, or reports the first line that cannot be read. A step of the nemesis is `None`.
pub fn read(text: &str, mut reader: Reader) -> Result<Vec<Option<Step>>, String> {
    let (mut line, mut counted) = (1, 0);
    let mut steps = Vec::new();
    loop {
        reader.skip_space();
        let start = reader.offset;
        line += text[counted..start].matches('\n').count();
        counted = start;
        match reader.peek() {
            None => return Ok(steps),
            // Skip the brackets of an enclosing list, and any tag before a map.
            Some('[' | ']' | '(' | ')') => reader.offset += 1,
            Some('#') => {
                reader.read_word();
            }
            Some(_) => {
                let step =
                    reader.read_value(0).and_then(|map| parse_step(&map, &text[start..reader.offset], line));
                steps.push(step.map_err(|why| format!("line {line}: {why}"))?);
            }
        }
    }
}

fn parse_step(map: &Edn, source: &str, line: usize) -> Result<Option<Step>, String> {
    let pairs = match map {
        Edn::Map(pairs) if pairs.len() % 2 == 0 => pairs,
        _ => {
            return Err(format!("{} is not a map such as {{:process 0, :type :invoke, …}}", excerpt(source)));
        }
    };
    let find = |name: &str| pairs.chunks_exact(2).find(|pair| pair[0].name() == name).map(|pair| &pair[1]);
    let word = |name: &str| find(name).map(Edn::name).ok_or_else(|| format!("a step without :{name}"));
    if word("process")? == "nemesis" {
        return Ok(None);
    }
    let mut step = Step::new(line, word("process")?, word("type")?, word("f")?, find("value"))?;
    step.key = find("key").and_then(value_of);
    Ok(Some(step))
}
