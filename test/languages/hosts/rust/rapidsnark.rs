//! Proves and verifies with the crate rust-rapidsnark. The argument is the folder test/data.

use std::{env, fs};

use rust_rapidsnark::{groth16_prover_zkey_file_wrapper, groth16_verify_wrapper};

fn main() {
    let data = env::args().nth(1).unwrap();
    let witness = fs::read(format!("{data}/product.wtns")).unwrap();
    let key = fs::read_to_string(format!("{data}/verification_key.json")).unwrap();
    let made = groth16_prover_zkey_file_wrapper(&format!("{data}/product.zkey"), witness).unwrap();
    assert!(groth16_verify_wrapper(&made.proof, &made.public_signals, &key).unwrap());
    assert!(!groth16_verify_wrapper(&made.proof, r#"["179"]"#, &key).unwrap_or(false));
}
