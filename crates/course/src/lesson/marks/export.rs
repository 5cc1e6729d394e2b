//! Writes the list of marks as a CSV file.

use super::saved::seal;
use super::spelling::{fold, to_half_width};
use super::{JOINER, Mark, Marks, Row};
use crate::words::language::phrase;

/// Without this at the start of a file, Excel doesn't read the file as UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";

impl Marks {
    /// Returns the list as a CSV file.
    pub fn to_csv(&self) -> String {
        let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(Vec::new());
        for line in self.to_table() {
            writer.write_record(line).expect("all rows are equally wide");
        }
        writer.flush().expect("writing to memory can't fail");
        format!("{BYTE_ORDER_MARK}{}", String::from_utf8_lossy(writer.get_ref()))
    }

    /// Returns the cells of the file: the heading, a line for each row, and one for each file that belongs to no row. The
    /// pasted columns are kept, except for one that only repeats the names.
    pub(super) fn to_table(&self) -> Vec<Vec<String>> {
        let adds_text = |at: &usize| self.rows.iter().any(|row| !row.repeats_name(*at));
        let carried: Vec<usize> = (0..self.pasted_titles.len()).filter(adds_text).collect();
        let has_unused = self.rows.iter().any(|row| !row.unused.is_empty());
        let unused_title = phrase!("codes.unused.column").text();
        let checksum_title = phrase!("codes.checksum").text();
        let mut headings: Vec<String> = self.list_headings().into_iter().map(String::from).collect();
        let remarks_column = headings.len() - 1;
        headings.push(phrase!("codes.origin").text().into());
        for title in carried.iter().map(|at| &self.pasted_titles[*at]) {
            let is_taken = headings.contains(title) || title == unused_title || title == checksum_title;
            headings.push(if is_taken { format!("{title} (2)") } else { title.clone() });
        }
        headings.extend(has_unused.then(|| unused_title.into()));
        let width = headings.len();
        headings.push(checksum_title.into());
        let mut table = vec![escape_cells(headings)];
        for row in &self.rows {
            let mut cells = row.list_own_cells();
            cells.extend(carried.iter().map(|at| row.get_cell(*at).into()));
            cells.extend(has_unused.then(|| row.unused.join(JOINER)));
            table.push(seal(escape_cells(cells), row.browser_marks.first().copied()));
        }
        for file in &self.unused {
            let mut cells = vec![String::new(); width];
            cells[remarks_column] = file.describe();
            cells[remarks_column + 1].clone_from(&file.name);
            table.push(seal(escape_cells(cells), None));
        }
        table
    }
}

impl Row {
    /// Returns the cells before the pasted ones. A mark is 1 or 0, so that a spreadsheet can weigh it, or `?` if it is undecided.
    fn list_own_cells(&self) -> Vec<String> {
        let solved = self.count_solved().to_string();
        let mut cells = vec![self.name.as_str()];
        cells.extend(self.marks.iter().map(|mark| match mark {
            Mark::Solved { .. } | Mark::Finished => "1",
            Mark::Undecided => "?",
            Mark::Refused | Mark::Missing => "0",
        }));
        cells.extend([&solved, &self.missing, &self.remarks, &self.origins].map(String::as_str));
        cells.into_iter().map(String::from).collect()
    }

    fn get_cell(&self, column: usize) -> &str {
        self.cells.get(&column).map_or("", String::as_str)
    }

    fn repeats_name(&self, column: usize) -> bool {
        self.get_cell(column).is_empty() || fold(self.get_cell(column)) == fold(&self.name)
    }
}

fn escape_cells(mut cells: Vec<String>) -> Vec<String> {
    for (at, cell) in cells.iter_mut().enumerate() {
        // A dash or a negative number is harmless, except at the start of a line, which may be read as one cell.
        if at == 0 || !is_dash_or_number(cell) {
            *cell = escape_formulas(cell);
        }
    }
    cells
}

fn is_dash_or_number(text: &str) -> bool {
    text.strip_prefix('-').is_some_and(|rest| rest.chars().all(|it| it.is_ascii_digit() || it == '.'))
}

/// Puts an apostrophe before each sign that would begin a formula. A spreadsheet that splits at another delimiter than ours
/// ignores our quotes, so a cell may begin after any delimiter or line break in the text.
pub(super) fn escape_formulas(text: &str) -> String {
    let mut escaped = String::new();
    let mut may_begin_cell = true;
    for letter in text.chars() {
        if may_begin_cell && "=+-@".contains(to_half_width(letter)) {
            escaped.push('\'');
        }
        escaped.push(letter);
        may_begin_cell =
            ",;\t\n\r".contains(letter) || may_begin_cell && (letter.is_whitespace() || letter == '"');
    }
    escaped
}
