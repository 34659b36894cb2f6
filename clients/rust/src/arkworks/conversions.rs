//! This file is compiled once for each version of arkworks, whose crates the parent module names.

use super::ark_ec::AffineRepr;
use super::ark_ec::pairing::Pairing;
use super::ark_ec::short_weierstrass::{Affine, SWCurveConfig};
use super::ark_ff::{Field, One, PrimeField, Zero};
use super::ark_groth16::{Proof, VerifyingKey};
use super::{ark_bls12_381, ark_bn254};
use serde_json::{Value, json};

use crate::{Error, Proved, Reason, Result};

/// A curve that both snarkjs and arkworks have.
pub trait Curve:
    Pairing<G1Affine = Affine<Self::G1Config>, G2Affine = Affine<Self::G2Config>>
{
    /// The parameters of the first group.
    type G1Config: SWCurveConfig;
    /// The parameters of the second group.
    type G2Config: SWCurveConfig;
    /// The names in the member `curve` of snarkjs' files. snarkjs writes the first.
    const NAMES: &[&str];
}

impl Curve for ark_bn254::Bn254 {
    type G1Config = ark_bn254::g1::Config;
    type G2Config = ark_bn254::g2::Config;
    const NAMES: &[&str] = &["bn128", "bn254", "altbn128"];
}

impl Curve for ark_bls12_381::Bls12_381 {
    type G1Config = ark_bls12_381::g1::Config;
    type G2Config = ark_bls12_381::g2::Config;
    const NAMES: &[&str] = &["bls12381"];
}

pub fn to_arkworks<C: Curve>(proved: &Proved) -> Result<(Proof<C>, Vec<C::ScalarField>)> {
    let file = JsonFile::new::<C>(&proved.proof, "proof")?;
    let proof = Proof { a: file.point("pi_a")?, b: file.point("pi_b")?, c: file.point("pi_c")? };
    let signals = proved.public_signals.iter().map(|text| number(text)).collect::<Option<_>>();
    let message = "a public signal is not a decimal number less than r";
    Ok((
        proof,
        signals
            .ok_or_else(|| Error::invalid(Reason::Malformed, Some("public_signals"), message))?,
    ))
}

pub fn from_arkworks<C: Curve>(proof: &Proof<C>, public_inputs: &[C::ScalarField]) -> Proved {
    Proved {
        proof: json!({
            "pi_a": json_of(&proof.a), "pi_b": json_of(&proof.b), "pi_c": json_of(&proof.c),
            "protocol": "groth16", "curve": C::NAMES[0],
        }),
        public_signals: public_inputs.iter().map(decimal).collect(),
    }
}

/// Converts the content of a `verification_key.json`. Fails with the reason `unsafe_key` if anyone
/// can forge proofs with the key, unless a test sets `ZKP_ALLOW_INSECURE_SETUP=true`.
pub fn verifying_key<C: Curve>(key: &Value) -> Result<VerifyingKey<C>> {
    let file = JsonFile::new::<C>(key, "verification_key")?;
    let bases = key["IC"]
        .as_array()
        .filter(|list| !list.is_empty())
        .and_then(|list| list.iter().map(point).collect());
    let converted = VerifyingKey {
        alpha_g1: file.point("vk_alpha_1")?,
        beta_g2: file.point("vk_beta_2")?,
        gamma_g2: file.point("vk_gamma_2")?,
        delta_g2: file.point("vk_delta_2")?,
        gamma_abc_g1: bases.ok_or_else(|| file.malformed("IC"))?,
    };
    refuse_unsafe_key(key)?;
    Ok(converted)
}

#[cfg(feature = "local")]
fn refuse_unsafe_key(key: &Value) -> Result<()> {
    crate::Verifier::new(key.to_string()).map(drop)
}

/// Without libzkp, only an export's mark and a missing phase 2 show.
#[cfg(not(feature = "local"))]
fn refuse_unsafe_key(key: &Value) -> Result<()> {
    let is_unsafe =
        key.get("anyone_can_forge_proofs").is_some() || key["vk_gamma_2"] == key["vk_delta_2"];
    if !is_unsafe || crate::switches::allows_insecure_setup() {
        return Ok(());
    }
    let message = "anyone can forge proofs with this key. For tests, accept it with \
                   ZKP_ALLOW_INSECURE_SETUP=true";
    Err(Error::invalid(Reason::UnsafeKey, Some("verification_key"), message))
}

struct JsonFile<'a> {
    json: &'a Value,
    subject: &'a str,
}

impl<'a> JsonFile<'a> {
    fn new<C: Curve>(json: &'a Value, subject: &'a str) -> Result<Self> {
        for (member, names, reason) in [
            ("protocol", &["groth16"][..], Reason::WrongFile),
            ("curve", C::NAMES, Reason::UnsupportedCurve),
        ] {
            let plain = |name: &Value| name.to_string().to_lowercase().replace(['"', '-', '_'], "");
            if let Some(actual) =
                json.get(member).filter(|&name| !names.contains(&plain(name).as_str()))
            {
                let expected = names[0];
                return Err(Error::invalid(
                    reason,
                    Some(subject),
                    format!("the {member} is {actual}, expected \"{expected}\""),
                ));
            }
        }
        Ok(Self { json, subject })
    }

    fn point<P: SWCurveConfig>(&self, member: &str) -> Result<Affine<P>> {
        point(&self.json[member]).ok_or_else(|| self.malformed(member))
    }

    fn malformed(&self, member: &str) -> Error {
        Error::invalid(
            Reason::Malformed,
            Some(self.subject),
            format!("{member} is missing, malformed or not in its group"),
        )
    }
}

/// snarkjs writes a point as x, y and z, where z is 1, or 0 for infinity.
fn point<P: SWCurveConfig>(json: &Value) -> Option<Affine<P>> {
    let [x, y, z] = json.as_array()?.as_slice() else { return None };
    let (point, z) =
        (Affine::new_unchecked(coordinate(x)?, coordinate(y)?), coordinate::<P::BaseField>(z)?);
    if z.is_zero() {
        return Some(Affine::identity());
    }
    (z.is_one()
        && !point.is_zero()
        && point.is_on_curve()
        && point.is_in_correct_subgroup_assuming_on_curve())
    .then_some(point)
}

fn coordinate<F: Field>(json: &Value) -> Option<F> {
    let parts = json.as_array().map_or(std::slice::from_ref(json), Vec::as_slice);
    F::from_base_prime_field_elems(
        parts.iter().map(|part| number(part.as_str()?)).collect::<Option<Vec<_>>>()?,
    )
}

/// arkworks reduces what it parses, so one proof would be valid for many different texts.
fn number<F: PrimeField>(text: &str) -> Option<F> {
    let is_short = text.len() <= F::MODULUS_BIT_SIZE as usize;
    is_short.then(|| text.parse().ok())?.filter(|value| decimal(value) == text)
}

fn decimal<F: PrimeField>(value: &F) -> String {
    value.into_bigint().to_string()
}

fn json_of<P: SWCurveConfig>(point: &Affine<P>) -> Value {
    let (zero, one) = (P::BaseField::zero(), P::BaseField::one());
    let coordinates = point.xy().map_or([zero, one, zero], |(x, y)| [x, y, one]);
    let parts = coordinates.map(|value| {
        value.to_base_prime_field_elements().map(|part| decimal(&part)).collect::<Vec<_>>()
    });
    if P::BaseField::extension_degree() == 1 { json!(parts.concat()) } else { json!(parts) }
}
