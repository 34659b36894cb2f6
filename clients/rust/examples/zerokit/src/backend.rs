//! A backend for zerokit that proves with libzkp, from zerokit's own key and graph.

use rln::prelude::*;
use zkp_network::{Circuit, Inputs, Job};

pub struct ZkpBackend {
    circuit: Circuit,
    verifier: ArkGroth16Backend<PoseidonHash>,
}

impl ZkpBackend {
    /// Takes the contents of `graph.bin` and `rln_final.arkzkey`.
    pub fn new(graph: &[u8], key: &[u8]) -> Result<Self, Box<dyn std::error::Error>> {
        let verifier =
            ArkGroth16Backend::new(zkey_from_raw(key)?, graph_from_raw(graph, None, None)?);
        Ok(Self { circuit: Circuit::from_bytes(Some(graph), key)?, verifier })
    }
}

/// Unlike zerokit's `SecretFr`, these copies of the secret are not wiped when they are dropped.
fn inputs_of(witness: &RLNWitnessInput) -> zkp_network::Result<Inputs> {
    let message_ids =
        witness.message_ids().map_or_else(|| Vec::from_iter(witness.message_id()), Vec::from);
    let mut signals = vec![
        ("identitySecret", vec![*witness.identity_secret()]),
        ("userMessageLimit", vec![witness.user_message_limit()]),
        ("messageId", message_ids),
        ("pathElements", witness.path_elements().to_vec()),
        (
            "identityPathIndex",
            witness.identity_path_index().iter().map(|&side| side.into()).collect(),
        ),
        ("x", vec![witness.x()]),
        ("externalNullifier", vec![witness.external_nullifier()]),
    ];
    if let Some(used) = witness.selector_used() {
        signals.push(("selectorUsed", used.iter().map(|&is_used| is_used.into()).collect()));
    }
    Inputs::from_numbers::<Fr>(signals)
}

impl RLNZkProof for ZkpBackend {
    type Hasher = PoseidonHash;
    type Witness = RLNWitnessInput;
    type Values = RLNProofValues;
    type Proof = Proof;
    type GenerateProofError = zkp_network::Error;
    type VerifyProofError = VerifyProofError;

    fn generate_proof(
        &self,
        witness: &RLNWitnessInput,
    ) -> zkp_network::Result<(Proof, RLNProofValues)> {
        let proved = self.circuit.full_prove(&inputs_of(witness)?, &Job::new())?;
        Ok((proved.to_arkworks_05()?.0, RLNProofValues::from_witness::<PoseidonHash>(witness)))
    }

    fn verify(&self, proof: &Proof, values: &RLNProofValues) -> Result<bool, VerifyProofError> {
        self.verifier.verify(proof, values)
    }
}
