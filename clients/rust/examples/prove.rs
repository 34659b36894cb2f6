//! Prints a proof, and on standard error its public signals.

use std::process::ExitCode;
use std::{env, error::Error, fs, path::PathBuf};

use zkp_network::{Circuit, Code, Inputs, Job};

fn main() -> ExitCode {
    if let Err(error) = run() {
        eprintln!("prove: {error}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}

fn run() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [input, wasm, zkey] = &arguments[..] else {
        return Err("usage: prove INPUT WASM ZKEY".into());
    };
    let inputs = Inputs::from_json(
        fs::read(input).map_err(|error| format!("{}: {error}", input.display()))?,
    );
    let circuit = Circuit::open(wasm, zkey)?;
    if let Err(flaw) = circuit.check_safety()
        && flaw.code == Code::UnsafeKey
    {
        eprintln!("warning: {flaw}");
    }
    let proved = circuit.full_prove(&inputs, &Job::new())?;
    println!("{}", proved.proof);
    eprintln!("public signals: {:?}", proved.public_signals);
    Ok(())
}
