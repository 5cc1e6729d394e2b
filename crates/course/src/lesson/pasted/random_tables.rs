//! Tests random tables, from which cells, quotes and headings are removed.

use std::ops::Range;

use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::{Class, read_class};

const TABLES: u64 = 1_500;
const NAMES: [&str; 6] = ["Ann", "Bob", "Cy", "Di", "Ed", "Flo"];
/// No answer has a student's name.
const ANSWERS: [&str; 7] = [
    "yes",
    "it is lost",
    "well, maybe",
    "one\ntwo",
    "one, two\nthree, four",
    "one\n\ntwo\nthree",
    "a \"b\" c",
];

#[derive(Clone, Copy, PartialEq)]
enum Column {
    Name,
    Answer,
    Code,
}

const LAYOUTS: [&[Column]; 4] = [
    &[Column::Name, Column::Code],
    &[Column::Code, Column::Name],
    &[Column::Name, Column::Answer, Column::Code],
    &[Column::Name, Column::Code, Column::Answer],
];

/// What a row still has of its student.
struct Student {
    name: Option<&'static str>,
    code: Option<String>,
    lines: Range<usize>,
}

struct Table {
    text: String,
    students: Vec<Student>,
    has_lost_quote: bool,
}

fn pick<T: Copy>(random: &mut Pcg32, choices: &[T]) -> T {
    choices[random.next_u32() as usize % choices.len()]
}

fn is_one_in(random: &mut Pcg32, count: u32) -> bool {
    random.next_u32().is_multiple_of(count)
}

impl Table {
    fn new(random: &mut Pcg32) -> Table {
        let columns = pick(random, &LAYOUTS);
        let delimiter = pick(random, &["\t", ",", ";"]);
        let mut table = Table { text: String::new(), students: Vec::new(), has_lost_quote: false };
        let titles = [Some(["Name", "Answer", "Code"]), Some(["Matrikel", "Antwort", "Abgabe"]), None];
        if let Some(titles) = pick(random, &titles) {
            let cells: Vec<&str> = columns.iter().map(|column| titles[*column as usize]).collect();
            table.text = cells.join(delimiter) + "\n";
        }
        let loses_quotes = is_one_in(random, 2);
        for name in &NAMES[..pick(random, &[2, 3, 6])] {
            let code =
                (!is_one_in(random, 4)).then(|| format!("elect-s3.AWXFPk5xAlTrNDA{}", table.students.len()));
            let name = Some(*name).filter(|_| !is_one_in(random, 5));
            let mut cells = Vec::new();
            for column in columns {
                cells.push(match column {
                    Column::Name => name.unwrap_or_default().into(),
                    Column::Code => code.clone().unwrap_or_default(),
                    Column::Answer => table.write_answer(random, loses_quotes),
                });
            }
            let first = table.text.lines().count();
            table.text += &(cells.join(delimiter) + "\n");
            table.students.push(Student { name, code, lines: first..table.text.lines().count() });
            if is_one_in(random, 8) {
                table.text.push('\n');
            }
        }
        table
    }

    /// Returns a quoted answer, which may lack one of its quotes, or an empty cell.
    fn write_answer(&mut self, random: &mut Pcg32, loses_quotes: bool) -> String {
        if is_one_in(random, 6) {
            return String::new();
        }
        let answer = pick(random, &ANSWERS).replace('"', "\"\"");
        if !loses_quotes || is_one_in(random, 2) {
            return format!("\"{answer}\"");
        }
        self.has_lost_quote = true;
        if is_one_in(random, 2) { format!("\"{answer}") } else { format!("{answer}\"") }
    }
}

fn for_each_table(check: impl Fn(&Table, &Class)) {
    for seed in 0..TABLES {
        let table = Table::new(&mut Pcg32::seed_from_u64(seed));
        check(&table, &read_class(&table.text));
    }
}

fn list_names(label: &str) -> Vec<&str> {
    label.split(' ').filter(|word| NAMES.contains(word)).collect()
}

#[test]
fn every_student_is_mentioned() {
    for_each_table(|Table { text, students, .. }, class| {
        let labels = class.submissions.iter().map(|submission| &submission.label);
        let listed = class.skipped.iter().chain(&class.unclear).chain(&class.doubtful).map(|(_, line)| line);
        let report: Vec<&String> = labels.chain(listed).collect();
        for name in students.iter().filter_map(|student| student.name) {
            assert!(report.iter().any(|line| line.contains(name)), "{name} in\n{text}\n{class:#?}");
        }
    });
}

#[test]
fn a_code_has_its_own_name_or_is_called_unclear() {
    for_each_table(|Table { text, students, has_lost_quote }, class| {
        assert!(*has_lost_quote || class.unclear.is_empty(), "{text}\n{class:#?}");
        for Student { name, code, lines } in students {
            let Some(code) = code else { continue };
            let found: Vec<_> = class.submissions.iter().filter(|it| it.code == *code).collect();
            assert_eq!(found.len(), 1, "{code} in\n{text}");
            let label = &found[0].label;
            let is_unclear = class.unclear.iter().any(|(line, _)| lines.contains(&(line - 1)));
            let is_doubtful = class.doubtful.iter().any(|(_, record)| record.contains(code));
            match is_unclear {
                false if is_doubtful && *has_lost_quote => {}
                true => assert_eq!(label, "", "{text}\n{class:#?}"),
                false => assert_eq!(list_names(label), name.as_slice(), "{code} in\n{text}\n{class:#?}"),
            }
        }
    });
}
