//! Analyses a function body for outlining: block ends, stack heights and basic blocks.

use wasmparser::{
    FuncToValidate, FuncType, FuncValidatorAllocations, FunctionBody, Operator, ValType, ValidatorResources,
};

use crate::Outcome;

/// Returns whether this instruction ends a stretch. A stretch is a basic block: it runs completely or not at all.
pub fn ends_stretch(operator: &Operator) -> bool {
    matches!(operator, Operator::If { .. } | Operator::Else | Operator::End | Operator::BrIf { .. })
}

/// An instruction and the state before it.
pub struct Place<'a> {
    pub operator: Operator<'a>,
    /// The index of its basic block within the body.
    pub stretch: u32,
    /// Values on the stack, counted from where the block around it began.
    pub height: usize,
    /// Whether it follows an unconditional branch.
    pub dead: bool,
    /// For an instruction that opens a block, the index of the `End`.
    pub end: usize,
    /// For an `If`, the index of its `Else` or `End`.
    pub middle: usize,
    /// Where its bytes begin.
    pub offset: usize,
}

pub struct Body<'a> {
    pub places: Vec<Place<'a>>,
    /// The types of the locals, parameters first.
    pub locals: Vec<ValType>,
    /// How many of the locals are parameters.
    pub params: usize,
    pub results: Vec<ValType>,
}

impl<'a> Body<'a> {
    pub fn read(
        function: FuncToValidate<ValidatorResources>,
        body: &FunctionBody<'a>,
        ty: &FuncType,
    ) -> Outcome<Body<'a>> {
        let mut validator = function.into_validator(FuncValidatorAllocations::default());
        validator.read_locals(&mut body.get_binary_reader())?;
        let mut places: Vec<Place> = Vec::new();
        let (mut open, mut stretch) = (Vec::new(), 0);
        for operator in body.get_operators_reader()?.into_iter_with_offsets() {
            let (operator, offset) = operator?;
            let frame = validator.get_control_frame(0).ok_or("an instruction after the body's end")?;
            let height = (validator.operand_stack_height() as usize).saturating_sub(frame.height);
            let here = places.len();
            match operator {
                Operator::Block { .. } | Operator::Loop { .. } | Operator::If { .. } => open.push(here),
                Operator::Else => places[*open.last().expect("validated")].middle = here,
                Operator::End => {
                    if let Some(opener) = open.pop() {
                        places[opener].end = here;
                        if places[opener].middle == 0 {
                            places[opener].middle = here;
                        }
                    }
                }
                _ => {}
            }
            let dead = frame.unreachable;
            validator.op(offset, &operator)?;
            let next = stretch + u32::from(ends_stretch(&operator));
            places.push(Place { operator, stretch, height, dead, end: 0, middle: 0, offset });
            stretch = next;
        }
        let locals = (0..validator.len_locals()).filter_map(|local| validator.get_local_type(local));
        let (locals, params, results) = (locals.collect(), ty.params().len(), ty.results().to_vec());
        Ok(Body { places, locals, params, results })
    }

    /// Returns the index of the next instruction in the same block.
    pub fn next(&self, place: usize) -> usize {
        match self.places[place].end {
            0 => place + 1,
            end => end + 1,
        }
    }

    /// Returns the instruction ranges directly inside the block that opens here.
    pub fn within(&self, place: usize) -> Vec<(usize, usize)> {
        let Place { end, middle, .. } = self.places[place];
        match end {
            0 => Vec::new(),
            _ if middle == end => vec![(place + 1, end)],
            _ => vec![(place + 1, middle), (middle + 1, end)],
        }
    }
}
