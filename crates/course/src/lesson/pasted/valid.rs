//! Reads a valid table as the `csv` crate does, without any guess about its quotes.
//!
//! A table is valid if it is quoted as RFC 4180 says, and its rows are equally wide, with at least two cells.

use std::ops::Range;

use super::doubt::{could_be_rows, mark_unclear};
use super::rows::{Row, open_reader};

/// Returns the rows in a range of lines; `None` unless they are a valid table.
pub(super) fn read(lines: &[&str], range: Range<usize>, delimiter: char) -> Option<Vec<Row>> {
    let byte = u8::try_from(delimiter).ok()?;
    let text = lines[range.clone()].join("\n");
    if !is_well_quoted(&text, delimiter) {
        return None;
    }
    let mut rows: Vec<Row> = Vec::new();
    let mut next_line = range.start;
    for record in open_reader(&text, byte).records() {
        let record = record.ok()?;
        if record.len() < 2 || rows.first().is_some_and(|first| first.cells.len() != record.len()) {
            return None;
        }
        // The reader skips empty lines between records.
        let start = (next_line..range.end).find(|line| !lines[*line].is_empty())?;
        next_line = start + 1 + record.as_slice().matches('\n').count();
        let source = &lines[start..next_line];
        let mut row = Row::new(start..next_line, record.iter().map(String::from).collect(), byte);
        row.may_be_prose &= !source[0].contains('"');
        row.needs_check = could_be_rows(source, delimiter, record.len());
        rows.push(row);
    }
    mark_unclear(&mut rows);
    Some(rows)
}

/// Returns whether every quote encloses a whole cell, or is doubled within such a cell.
fn is_well_quoted(text: &str, delimiter: char) -> bool {
    let is_boundary = |letter: Option<char>| letter.is_none_or(|it| [delimiter, '\n', '"'].contains(&it));
    let mut is_quoted = false;
    for (at, _) in text.match_indices('"') {
        let outside = if is_quoted { text[at + 1..].chars().next() } else { text[..at].chars().next_back() };
        if !is_boundary(outside) {
            return false;
        }
        is_quoted = !is_quoted;
    }
    !is_quoted
}

#[cfg(test)]
mod tests {
    use csv::{QuoteStyle, WriterBuilder};
    use rand_core::{Rng, SeedableRng};
    use rand_pcg::Pcg32;

    use super::super::read_class;

    const NAMES: [&str; 5] = ["Ann", "Lee, Ann", "José \"Pepe\" Núñez", "王芳", "O'Neil; Jr"];
    const PIECES: [&str; 14] =
        ["S1 has", "1,1,2", "1.\t", ",", ";", "\t", "|", ":", "\"", "\n", "\n", "\r\n", " ", "Name"];
    const COLUMN_ORDERS: [[usize; 3]; 3] = [[0, 1, 2], [0, 2, 1], [1, 2, 0]];

    #[test]
    fn every_student_of_a_written_table_is_credited() {
        let mut random = Pcg32::seed_from_u64(1);
        let mut below = |limit: usize| random.next_u32() as usize % limit;
        for round in 0..600 {
            let style = [QuoteStyle::Always, QuoteStyle::Necessary, QuoteStyle::NonNumeric][round % 3];
            let mut writer = WriterBuilder::new()
                .delimiter(b",;\t|:"[round % 5])
                .quote_style(style)
                .from_writer(Vec::new());
            let order = COLUMN_ORDERS[below(COLUMN_ORDERS.len())];
            writer.write_record(order.map(|column| ["Name", "Answer", "Codes"][column])).unwrap();
            let mut expected = Vec::new();
            for student in 0..1 + below(4) {
                let codes = Vec::from_iter(
                    (0..1 + below(2)).map(|nth| format!("elect-s3.AWXFPk5xAlTrNDA{student}{nth}")),
                );
                let answer = String::from_iter((0..below(12)).map(|_| PIECES[below(PIECES.len())]));
                let cells = [format!("{} {student}", NAMES[below(NAMES.len())]), answer, codes.join("\n")];
                writer.write_record(order.map(|column| &cells[column])).unwrap();
                expected.extend(codes.into_iter().map(|code| (cells[0].replace(['"', ',', ';'], ""), code)));
            }
            let text = String::from_utf8(writer.into_inner().unwrap()).unwrap();
            let credited =
                Vec::from_iter(read_class(&text).submissions.into_iter().map(|it| (it.label, it.code)));
            assert_eq!(credited, expected, "{text}");
        }
    }
}
