//! Gives the files of `zkp export --output` to a real verifier, and prints whether it accepts them.
//!
//!     verifiers solana|arkworks|sui bn128|bls12381 FOLDER

// run.mjs copies these two modules out of docs/guides/chains.md.
#[rustfmt::skip]
mod arkworks;
#[rustfmt::skip]
mod solana;

use std::{env, fs, path::Path};

/// Solana's verifier has the number of signals in its type.
fn solana_with<const N: usize>(key: &[u8], proof: &[u8], signals: &[u8]) -> Option<()> {
    let signals: &[[u8; 32]; N] = signals.as_chunks().0.try_into().ok()?;
    solana::verify(key, proof.try_into().ok()?, signals)
}

/// Makes the two calls behind `prepare_verifying_key` and `verify_groth16_proof` of `sui::groth16`.
macro_rules! sui {
    ($curve:ident, $key:expr, $proof:expr, $signals:expr) => {{
        use fastcrypto_zkp::$curve::api::{prepare_pvk_bytes, verify_groth16_in_bytes};
        let key = prepare_pvk_bytes($key).expect("the key is well-formed");
        let verdict = verify_groth16_in_bytes(&key[0], &key[1], &key[2], &key[3], $signals, $proof);
        matches!(verdict, Ok(true)).then_some(())
    }};
}

fn main() {
    let arguments: Vec<String> = env::args().collect();
    let read = |name| fs::read(Path::new(&arguments[3]).join(name)).expect(name);
    let [key, proof, signals] = &["verification_key.bin", "proof.bin", "public.bin"].map(read);
    let verdict = match (arguments[1].as_str(), arguments[2].as_str()) {
        ("solana", "bn128") => {
            solana_with::<1>(key, proof, signals).or_else(|| solana_with::<8>(key, proof, signals))
        }
        ("arkworks", "bn128") => arkworks::verify::<ark_bn254::Bn254>(key, proof, signals),
        ("arkworks", "bls12381") => {
            arkworks::verify::<ark_bls12_381::Bls12_381>(key, proof, signals)
        }
        ("sui", "bn128") => sui!(bn254, key, proof, signals),
        ("sui", "bls12381") => sui!(bls12381, key, proof, signals),
        unknown => panic!("there is no verifier for {unknown:?}"),
    };
    println!("{}", verdict.is_some());
}
