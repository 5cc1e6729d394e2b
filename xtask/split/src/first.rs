//! Writes the first part: the original module, with stubs for the functions that load later.

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{
    CodeSection, DataSection, ElementSection, EntityType, ExportKind, ExportSection, FunctionSection,
    GlobalSection, ImportSection, Module, TableSection, TypeSection,
};

use crate::Outcome;
use crate::data::{Chunk, section};
use crate::stub::{
    add_globals, called_slot, copy_noting_slots, element_section, loaded_flag, shared_stubs, stubs,
};
use crate::whole::{Part, Plan, SourceModule};

struct FirstPartEncoder<'a> {
    whole: &'a SourceModule<'a>,
    plan: &'a Plan,
    data: &'a [Chunk],
}

pub fn part(whole: &SourceModule, plan: &Plan, data: &[Chunk]) -> Outcome<Vec<u8>> {
    let mut module = Module::new();
    FirstPartEncoder { whole, plan, data }.parse_core_module(
        &mut module,
        wasmparser::Parser::new(0),
        whole.bytes,
    )?;
    Ok(module.finish())
}

type WriteResult = Result<(), Error>;

impl FirstPartEncoder<'_> {
    /// Returns the type index of the loaders `rest.loadN`, which is the last one.
    fn loader_type_index(&self) -> u32 {
        self.whole.types.len() as u32
    }

    fn part(&self) -> &Part {
        &self.plan.parts[0]
    }

    /// Returns the numbers of the later parts.
    fn later_parts(&self) -> std::ops::Range<usize> {
        1..self.plan.parts.len()
    }
}

impl Reencode for FirstPartEncoder<'_> {
    type Error = std::convert::Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.part().local_indexes[&function])
    }

    fn parse_type_section(
        &mut self,
        types: &mut TypeSection,
        section: wasmparser::TypeSectionReader<'_>,
    ) -> WriteResult {
        utils::parse_type_section(self, types, section)?;
        types.ty().function([], []);
        Ok(())
    }

    fn parse_import_section(
        &mut self,
        imports: &mut ImportSection,
        section: wasmparser::ImportSectionReader<'_>,
    ) -> WriteResult {
        for (number, import) in section.into_imports().enumerate() {
            let import = import?;
            imports.import(import.module, &format!("i{number}"), self.entity_type(import.ty)?);
        }
        for part in self.later_parts() {
            imports.import("rest", &format!("load{part}"), EntityType::Function(self.loader_type_index()));
        }
        Ok(())
    }

    fn parse_function_section(
        &mut self,
        functions: &mut FunctionSection,
        _: wasmparser::FunctionSectionReader<'_>,
    ) -> WriteResult {
        for function in self.part().defined.iter().chain(&self.part().stubs) {
            functions.function(self.whole.functions[*function as usize]);
        }
        for (_, ty) in &self.plan.shared_stubs {
            functions.function(*ty);
        }
        Ok(())
    }

    /// Grows the table for calls between parts. Hundreds of exports would be slower to instantiate.
    fn parse_table_section(
        &mut self,
        tables: &mut TableSection,
        section: wasmparser::TableSectionReader<'_>,
    ) -> WriteResult {
        for (number, table) in section.into_iter().enumerate() {
            let mut table = table?;
            if number == 0 {
                let more = self.plan.table_slots.len() as u64;
                table.ty.initial += more;
                table.ty.maximum = table.ty.maximum.map(|max| max + more);
            }
            self.parse_table(tables, table)?;
        }
        Ok(())
    }

    fn parse_global_section(
        &mut self,
        globals: &mut GlobalSection,
        section: wasmparser::GlobalSectionReader<'_>,
    ) -> WriteResult {
        utils::parse_global_section(self, globals, section)?;
        // A flag for each later part, and the called slot.
        add_globals(globals, self.later_parts().len() + 1);
        Ok(())
    }

    fn parse_export_section(
        &mut self,
        exports: &mut ExportSection,
        section: wasmparser::ExportSectionReader<'_>,
    ) -> WriteResult {
        utils::parse_export_section(self, exports, section)?;
        for part in self.later_parts() {
            exports.export(&format!("here{part}"), ExportKind::Global, loaded_flag(self.whole, part));
        }
        exports.export("slot0", ExportKind::Global, called_slot(self.whole, self.plan));
        let mut all = |letter: &str, kind, count: usize| {
            for number in 0..count as u32 {
                exports.export(&format!("{letter}{number}"), kind, number);
            }
        };
        all("m", ExportKind::Memory, self.whole.memories.len());
        all("t", ExportKind::Table, self.whole.tables.len());
        all("g", ExportKind::Global, self.whole.globals.len());
        Ok(())
    }

    fn parse_element_section(
        &mut self,
        elements: &mut ElementSection,
        _: wasmparser::ElementSectionReader<'_>,
    ) -> WriteResult {
        *elements = element_section(&self.plan.table_entries(self.whole, 0));
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        code: &mut CodeSection,
        _: wasmparser::CodeSectionReader<'_>,
    ) -> WriteResult {
        let (whole, plan) = (self.whole, self.plan);
        for &function in &plan.parts[0].defined {
            code.function(&copy_noting_slots(self, whole.body(function), called_slot(whole, plan))?);
        }
        for stub in stubs(whole, plan, 0).into_iter().chain(shared_stubs(whole, plan)) {
            code.function(&stub);
        }
        Ok(())
    }

    fn data_count(&mut self, _: u32) -> Result<u32, Error> {
        Ok(self.data.len() as u32)
    }

    fn parse_data_section(
        &mut self,
        data: &mut DataSection,
        _: wasmparser::DataSectionReader<'_>,
    ) -> WriteResult {
        *data = section(self.data);
        Ok(())
    }

    /// Drops custom sections, such as debug names.
    fn parse_custom_section(
        &mut self,
        _: &mut Module,
        _: wasmparser::CustomSectionReader<'_>,
    ) -> WriteResult {
        Ok(())
    }
}
