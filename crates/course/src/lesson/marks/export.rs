//! Writes the list of marks as a CSV file.

use super::spelling::{fold, to_half_width};
use super::{Mark, Marks, Row};

/// Without this at the start of a file, Excel doesn't read the file as UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";

impl Marks {
    /// Returns the list as a CSV file. A mark is 1 or 0, so that a spreadsheet can weigh it, or `?` if it is undecided. The
    /// pasted columns follow, except for one that only repeats the names.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn to_csv(&self) -> String {
        let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(Vec::new());
        let mut write = |cells: Vec<&str>| {
            // A dash or a negative number is harmless, except at the start of a line, which may be read as one cell.
            let cells =
                cells.into_iter().enumerate().map(|(at, cell)| match at > 0 && is_dash_or_number(cell) {
                    true => cell.into(),
                    false => escape_formulas(cell),
                });
            writer.write_record(cells).expect("all rows are equally wide");
        };
        let adds_text = |at: &usize| self.rows.iter().any(|row| !row.repeats_name(*at));
        let carried: Vec<usize> = (0..self.pasted_titles.len()).filter(adds_text).collect();
        let mut headings: Vec<String> = self.list_headings().into_iter().map(String::from).collect();
        for title in carried.iter().map(|at| &self.pasted_titles[*at]) {
            headings.push(if headings.contains(title) {
                number_repeated_title(title)
            } else {
                title.clone()
            });
        }
        write(headings.iter().map(String::as_str).collect());
        for row in &self.rows {
            let solved = row.count_solved().to_string();
            let mut cells = vec![row.name.as_str()];
            cells.extend(row.marks.iter().map(|mark| match mark {
                Mark::Solved { .. } => "1",
                Mark::Undecided => "?",
                Mark::Refused | Mark::Missing => "0",
            }));
            cells.extend([solved.as_str(), row.missing.as_str(), row.remarks.as_str()]);
            cells.extend(carried.iter().map(|at| row.get_cell(*at)));
            write(cells);
        }
        writer.flush().expect("writing to memory can't fail");
        format!("{BYTE_ORDER_MARK}{}", String::from_utf8_lossy(writer.get_ref()))
    }
}

impl Row {
    fn get_cell(&self, column: usize) -> &str {
        self.cells.get(&column).map_or("", String::as_str)
    }

    fn repeats_name(&self, column: usize) -> bool {
        self.get_cell(column).is_empty() || fold(self.get_cell(column)) == fold(&self.name)
    }
}

/// Returns the title of a pasted column whose own title is taken.
pub(super) fn number_repeated_title(title: &str) -> String {
    format!("{title} (2)")
}

fn is_dash_or_number(text: &str) -> bool {
    text.strip_prefix('-').is_some_and(|rest| rest.chars().all(|it| it.is_ascii_digit() || it == '.'))
}

/// Puts an apostrophe before each sign that would begin a formula. A spreadsheet that splits at another delimiter than ours
/// ignores our quotes, so a cell may begin after any delimiter or line break in the text.
pub fn escape_formulas(text: &str) -> String {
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
