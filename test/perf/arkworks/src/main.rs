//! Times ark-groth16 and our Groth16 in turn, each proof in a process of its own, and compares their proofs.
//!
//!   RUSTFLAGS="-C target-cpu=native" cargo run --release -- bn254|bls12-381 poseidon|sha256 POWER ROUNDS
//!
//! It needs an installed libzkp. `--no-default-features --features v05` selects arkworks 0.5.

#[cfg(feature = "v05")]
macro_rules! renamed {
    ($($old:ident as $new:ident),*) => {$(extern crate $old as $new;)*};
}
#[cfg(feature = "v05")]
renamed!(
    ark_bls12_381_05 as ark_bls12_381,
    ark_bn254_05 as ark_bn254,
    ark_crypto_primitives_05 as ark_crypto_primitives,
    ark_ec_05 as ark_ec,
    ark_ff_05 as ark_ff,
    ark_groth16_05 as ark_groth16,
    ark_r1cs_std_05 as ark_r1cs_std,
    ark_serialize_05 as ark_serialize,
    ark_snark_05 as ark_snark,
    ark_std_05 as ark_std
);

mod circuits;

use std::fs::{self, File};
use std::io::{BufReader, BufWriter};
use std::process::{self, Command};
use std::time::Instant;

use ark_ec::pairing::Pairing;
use ark_groth16::{Groth16 as Original, Proof, ProvingKey};
use ark_serialize::{CanonicalDeserialize, CanonicalSerialize};
use ark_snark::SNARK;
use ark_std::UniformRand;
use ark_std::rand::{SeedableRng, rngs::StdRng};
#[cfg(not(feature = "v05"))]
use {ark_relations::gr1cs as relations, zkp_network::arkworks::Groth16};
#[cfg(feature = "v05")]
use {ark_relations_05::r1cs as relations, zkp_network::arkworks_05::Groth16};

use crate::circuits::Chain;
use crate::relations::{ConstraintSynthesizer, ConstraintSystem, OptimizationGoal};

unsafe extern "C" {
    safe fn malloc_trim(pad: usize) -> i32;
}

/// Prints the seconds of the proof, the peak memory of the process meanwhile in MiB, and the proof.
fn measure<E: Pairing>(prove: impl FnOnce() -> relations::Result<Proof<E>>) {
    malloc_trim(0);
    fs::write("/proc/self/clear_refs", "5").unwrap();
    let start = Instant::now();
    let proof = prove().unwrap();
    let seconds = start.elapsed().as_secs_f64();
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let peak = status.split_whitespace().skip_while(|&word| word != "VmHWM:").nth(1).unwrap();
    println!("{seconds} {} {proof:?}", peak.parse::<f64>().unwrap() / 1024.0);
}

fn prove_once<E: Pairing>(circuit: Chain, key: &str, from_matrices: bool, is_ours: bool) {
    let file = BufReader::new(File::open(key).unwrap());
    let key = ProvingKey::<E>::deserialize_uncompressed_unchecked(file).unwrap();
    let mut random = StdRng::seed_from_u64(2);
    if !from_matrices {
        let prove = if is_ours { Groth16::<E>::prove } else { Original::<E>::prove };
        return measure(|| prove(&key, circuit, &mut random));
    }
    let system = ConstraintSystem::new_ref();
    system.set_optimization_goal(OptimizationGoal::Constraints);
    circuit.generate_constraints(system.clone()).unwrap();
    system.finalize();
    let (matrices, count) = (system.to_matrices().unwrap(), system.num_constraints());
    let system = system.into_inner().unwrap();
    #[cfg(not(feature = "v05"))]
    let (matrices, system) = (&matrices[relations::R1CS_PREDICATE_LABEL], { system }.assignments);
    let values = [&system.instance_assignment[..], &system.witness_assignment].concat();
    drop(system);
    let [r, s] = [(); 2].map(|()| UniformRand::rand(&mut random));
    let prove = if is_ours {
        Groth16::<E>::create_proof_with_reduction_and_matrices
    } else {
        Original::<E>::create_proof_with_reduction_and_matrices
    };
    let matrices = &matrices;
    measure(|| prove(&key, r, s, matrices, 2, count, &values));
}

/// Returns the median, and the range as a percentage of it.
fn median_of(mut values: Vec<f64>) -> (f64, f64) {
    values.sort_by(f64::total_cmp);
    let median = values[values.len() / 2];
    (median, 100.0 * (values[values.len() - 1] - values[0]) / median)
}

fn compare<E: Pairing>(circuit: Chain, arguments: &[String], rounds: usize) {
    let key =
        Original::<E>::circuit_specific_setup(circuit, &mut StdRng::seed_from_u64(1)).unwrap().0;
    let path = std::env::temp_dir().join(format!("arkworks-key-{}", process::id()));
    key.serialize_uncompressed(BufWriter::new(File::create(&path).unwrap())).unwrap();
    println!("{}: {} variables", arguments[1..4].join(" "), { key }.a_query.len());
    for start in ["circuit", "matrices"] {
        let mut runs = [Vec::new(), Vec::new()];
        for (side, name) in ["arkworks", "zkp"].into_iter().enumerate().cycle().take(2 * rounds) {
            let mut command = Command::new(&arguments[0]);
            let output =
                command.args(&arguments[1..]).arg(&path).args([start, name]).output().unwrap();
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
            let text = String::from_utf8(output.stdout).unwrap();
            runs[side].push(text.splitn(3, ' ').map(String::from).collect::<Vec<_>>());
        }
        assert_eq!(runs[0][0][2], runs[1][0][2], "the proofs differ");
        let [theirs, ours] = runs.map(|runs| {
            [0, 1].map(|column| {
                median_of(runs.iter().map(|run| run[column].parse().unwrap()).collect())
            })
        });
        let [their_text, our_text] = [theirs, ours].map(|[(seconds, spread), (mib, _)]| {
            format!("{seconds:.3} s (spread {spread:.0} %), {mib:.0} MiB")
        });
        println!(
            "  from the {start}: arkworks {their_text}; zkp {our_text}; time ratio {:.2}",
            theirs[0].0 / ours[0].0
        );
    }
    fs::remove_file(path).unwrap();
}

fn run<E: Pairing>(arguments: &[String]) {
    let circuit = Chain {
        is_sha256: arguments[2] == "sha256",
        rows: 1 << arguments[3].parse::<u32>().unwrap(),
    };
    match &arguments[5..] {
        [key, start, side] => prove_once::<E>(circuit, key, start == "matrices", side == "zkp"),
        _ => compare::<E>(circuit, arguments, arguments[4].parse().unwrap()),
    }
}

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    assert!(arguments.len() >= 5, "want bn254|bls12-381 poseidon|sha256 POWER ROUNDS");
    match arguments[1].as_str() {
        "bn254" => run::<ark_bn254::Bn254>(&arguments),
        _ => run::<ark_bls12_381::Bls12_381>(&arguments),
    }
}
