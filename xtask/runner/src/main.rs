//! Runs WebAssembly tests in a browser. This is `wasm-bindgen-test-runner`, built here so that it need not be
//! installed. `.cargo/config.toml` names it.

use std::env;
use std::process::ExitCode;

fn main() -> ExitCode {
    match wasm_bindgen_cli::wasm_bindgen_test_runner::run_cli_with_args(env::args_os()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why:?}");
            ExitCode::FAILURE
        }
    }
}
