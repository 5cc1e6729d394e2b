//! Runs the lines of a pipe or a paste up to the first that fails, because later lines may rely on it. After a failed
//! `CAS`, for example, a `DEL` could remove the only copy of a value.

use super::answer::Answer;
use super::{Flow, Interpreter, word};
use crate::script::{hint, parse_typed};

/// Lines that arrive together.
#[derive(Default)]
pub struct Batch {
    /// The number of lines so far.
    count: usize,
    /// The failed commands that the next statements must expect, each with the number of the line that brought its answer.
    failures: Vec<(usize, Answer)>,
}

/// Why no more lines are run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Exit,
    /// The line with this number is invalid, couldn't be carried out, or has a condition that doesn't hold.
    Failed(usize),
    /// The line with this number got an error or a no, which nothing expected.
    Unexpected(usize),
}

impl Batch {
    /// Runs the next line.
    pub fn run_line(&mut self, text: &str, prompt: &mut dyn Interpreter) -> Result<(), End> {
        self.count += 1;
        // Text copied from the prompt starts with its sign.
        let signs = [super::MODIFIED_PROMPT, super::PROMPT];
        let text = signs.iter().find_map(|sign| text.strip_prefix(sign)).unwrap_or(text);
        if let Some(command) = word::read(text) {
            self.finish()?;
            let flow = prompt.run_prompt_command(&command);
            return self.check_flow(flow);
        }
        let lines = match parse_typed(text) {
            Ok(lines) => lines,
            Err(error) => {
                self.finish()?;
                prompt.print(&error.explain("repl", text));
                return Err(End::Failed(self.count));
            }
        };
        for line in lines {
            match self.failures.iter().position(|(_, answer)| answer.is_expected_by(&line)) {
                Some(position) => drop(self.failures.remove(position)),
                None => self.finish()?,
            }
            let flow = prompt.run_statement(&line, text);
            let failures = prompt.take_answers().into_iter().filter(Answer::is_failure);
            self.failures.extend(failures.map(|answer| (self.count, answer)));
            self.check_flow(flow)?;
        }
        hint(text).into_iter().for_each(|hint| prompt.print(&hint));
        Ok(())
    }

    /// Fails if a failed command hasn't been expected.
    pub fn finish(&self) -> Result<(), End> {
        self.failures.first().map_or(Ok(()), |(number, _)| Err(End::Unexpected(*number)))
    }

    /// Returns the end for a next line that can't even be read.
    pub fn refuse_line(&self) -> End {
        self.finish().err().unwrap_or(End::Failed(self.count + 1))
    }

    fn check_flow(&self, flow: Flow) -> Result<(), End> {
        match flow {
            Flow::Continue => Ok(()),
            Flow::Failed => Err(End::Failed(self.count)),
            Flow::Exit => Err(End::Exit),
        }
    }
}
