//! Proves with zerokit and with our backend in turn, and has zerokit verify each proof.
//!
//!   RUSTFLAGS="-C target-cpu=native" cargo run --release -- FOLDER [ROUNDS]
//!
//! FOLDER is `resources/tree_depth_20` in the crate rln, with the key and the graph.

mod backend;

use std::time::Instant;
use std::{env, error::Error, fs};

use rln::prelude::*;

use crate::backend::ZkpBackend;

fn example_witness() -> Result<RLNWitnessInput, Box<dyn Error>> {
    let siblings = (0..20).map(|level| hash_to_field_le(&[level])).collect();
    Ok(RLNWitnessInput::new_single()
        .identity_secret(SecretFr::from(&mut hash_to_field_le(b"an example")))
        .user_message_limit(100.into())
        .merkle_proof(RLNMerkleProof::new(siblings, [0, 1].repeat(10)))
        .x(hash_to_field_le(b"a message"))
        .external_nullifier(hash_to_field_le(b"an epoch"))
        .message_id(1.into())
        .build()?)
}

fn main() -> Result<(), Box<dyn Error>> {
    let folder = env::args().nth(1).ok_or("want the folder of zerokit's key and graph")?;
    let rounds = env::args().nth(2).map_or(Ok(21), |text| text.parse())?;
    let [graph, key] =
        ["graph.bin", "rln_final.arkzkey"].map(|name| fs::read(format!("{folder}/{name}")));
    let (ours, zerokit) = (ZkpBackend::new(&graph?, &key?)?, RLNBuilder::stateless().build());
    let witness = example_witness()?;
    let partial = zerokit.generate_partial_proof(&(&witness).into())?;

    let mut times = [const { Vec::new() }; 3];
    for prover in (0..3).cycle().take(3 * rounds) {
        let start = Instant::now();
        let (proof, values) = match prover {
            0 => ours.generate_proof(&witness)?,
            1 => zerokit.generate_proof(&witness)?,
            _ => zerokit.finish_proof(&partial, &witness)?,
        };
        times[prover].push(1e3 * start.elapsed().as_secs_f64());
        assert!(zerokit.verify(&proof, &values)? && ours.verify(&proof, &values)?);
    }
    times.iter_mut().for_each(|list| list.sort_by(f64::total_cmp));
    for (name, list) in ["zkp", "zerokit", "zerokit, from a partial proof"].iter().zip(&times) {
        let [first, median, third] = [1, 2, 3].map(|quartile| list[quartile * rounds / 4]);
        let ratio = median / times[0][rounds / 2];
        println!(
            "{name}: {median:.1} ms (quartiles {first:.1} to {third:.1}), time ratio {ratio:.2}"
        );
    }
    Ok(())
}
