use std::ffi::{CStr, CString};
use std::path::Path;
use std::ptr;

use super::ffi::{self, Owned, check};
use super::job::Job;
use crate::{Code, Error, Inputs, Proved, Reason, Result, Timing};

/// A proving key and a witness program, loaded and checked once for many proofs.
///
/// Threads may share it. Its calls block, so in async code they belong in `spawn_blocking`. Each
/// proof is verified before it is returned.
pub struct Circuit {
    key: Owned<ffi::Key>,
    program: Owned<ffi::Program>,
}

impl Circuit {
    /// Loads a `.wasm` and a `.zkey`, and the key's cache if it is prepared.
    pub fn open(wasm: impl AsRef<Path>, zkey: impl AsRef<Path>) -> Result<Self> {
        let (path, mut program) = (c_path(wasm.as_ref())?, Owned::default());
        // SAFETY: The path ends with a zero, and the output is a valid place.
        unsafe { check(ffi::zkp_program_open(path.as_ptr(), ptr::null(), &mut program.0)) }?;
        Ok(Self { program, ..Self::open_key(zkey)? })
    }

    /// Loads only a `.zkey`, for proofs from witnesses.
    pub fn open_key(zkey: impl AsRef<Path>) -> Result<Self> {
        let (path, mut key) = (c_path(zkey.as_ref())?, Owned::default());
        // SAFETY: The path ends with a zero, and the output is a valid place.
        unsafe { check(ffi::zkp_key_open(path.as_ptr(), ptr::null(), &mut key.0)) }?;
        Ok(Self { key, program: Owned::default() }.with_warnings())
    }

    /// Takes the contents of the files, which it copies. Proofs from witnesses need no `wasm`.
    pub fn from_bytes(wasm: Option<&[u8]>, zkey: &[u8]) -> Result<Self> {
        let (mut key, mut program) = (Owned::default(), Owned::default());
        // SAFETY: The library reads only the slices, and the outputs are valid places.
        unsafe {
            if let Some(wasm) = wasm {
                check(ffi::zkp_program_from_memory(
                    wasm.as_ptr(),
                    wasm.len(),
                    ptr::null(),
                    &mut program.0,
                ))?;
            }
            check(ffi::zkp_key_from_memory(zkey.as_ptr(), zkey.len(), ptr::null(), &mut key.0))?;
        }
        Ok(Self { key, program }.with_warnings())
    }

    /// Makes `ZKP_TIMING=fastest` have no effect on this circuit, and translates its witness program
    /// now, which the first uniform call would do otherwise. Logs a warning if the time of that
    /// program can still reveal its inputs.
    pub fn uniform(self) -> Result<Self> {
        // SAFETY: The key is alive.
        unsafe { ffi::zkp_key_make_uniform(self.key.0) };
        if self.program.0.is_null() {
            return Ok(self);
        }
        // SAFETY: The program is alive, and so is the error until check() frees it.
        let outcome = unsafe {
            let failure = ffi::zkp_program_make_uniform(self.program.0, ptr::null());
            (ffi::zkp_error_code(failure), check(failure))
        };
        match outcome {
            (ffi::VARIABLE_TIME, Err(warning)) => log::warn!("{warning}"),
            (_, result) => result?,
        }
        Ok(self)
    }

    /// Returns the timing of calls whose jobs choose none.
    pub fn timing(&self) -> Timing {
        // SAFETY: The key is alive, and the name is a static text that ends with a zero.
        let name = unsafe { CStr::from_ptr(ffi::zkp_key_timing(self.key.0)) };
        name.to_string_lossy().parse().unwrap_or(Timing::Uniform)
    }

    /// Fails with [`Code::UnsafeKey`] or [`Code::DevelopmentKey`] if the key has a known flaw. An
    /// unsafe key proves like any other, and loading it only logs a warning.
    pub fn check_safety(&self) -> Result<()> {
        // SAFETY: The key is alive.
        unsafe { check(ffi::zkp_key_check_safety(self.key.0)) }
    }

    /// Calculates the witness and proves it.
    pub fn full_prove(&self, inputs: &Inputs, job: &Job) -> Result<Proved> {
        let (program, text) = (self.program()?, inputs.json()?);
        // SAFETY: The handles are alive, the library reads only the slice, and the outputs are valid.
        proved(job, |job, proof, signals| unsafe {
            check(ffi::zkp_full_prove(
                self.key.0,
                program,
                text.as_ptr(),
                text.len(),
                job,
                proof,
                signals,
            ))
        })
    }

    /// Proves the content of a `.wtns`.
    pub fn prove(&self, witness: &[u8], job: &Job) -> Result<Proved> {
        // SAFETY: The handles are alive, the library reads only the slice, and the outputs are valid.
        proved(job, |job, proof, signals| unsafe {
            check(ffi::zkp_prove(self.key.0, witness.as_ptr(), witness.len(), job, proof, signals))
        })
    }

    /// Returns the content of a `.wtns`, which is as secret as the inputs.
    pub fn calculate_witness(&self, inputs: &Inputs, job: &Job) -> Result<Vec<u8>> {
        let (program, text, mut witness) = (self.program()?, inputs.json()?, Owned::default());
        // SAFETY: The handles are alive, the library reads only the slice, and the output is valid.
        job.run(|job| unsafe {
            check(ffi::zkp_calculate_witness(
                program,
                text.as_ptr(),
                text.len(),
                job,
                &mut witness.0,
            ))
        })?;
        Ok(witness.bytes().to_vec())
    }

    /// Returns the content of snarkjs' `verification_key.json`.
    pub fn verification_key(&self) -> Result<serde_json::Value> {
        let mut json = Owned::default();
        // SAFETY: The key is alive, and the output is a valid place.
        unsafe { check(ffi::zkp_key_export_verification_key(self.key.0, &mut json.0)) }?;
        json.parse()
    }

    fn with_warnings(self) -> Self {
        // SAFETY: The key is alive.
        let cache = unsafe { check(ffi::zkp_key_check_cache(self.key.0)) };
        for flaw in [self.check_safety(), cache].into_iter().filter_map(Result::err) {
            if !matches!(flaw.code, Code::DevelopmentKey | Code::NotFound) {
                log::warn!("{flaw}");
            }
        }
        self
    }

    fn program(&self) -> Result<*const ffi::Program> {
        if self.program.0.is_null() {
            return Err(Error::invalid(
                Reason::MissingFile,
                Some("wasm"),
                "the circuit was loaded without its .wasm",
            ));
        }
        Ok(self.program.0)
    }
}

fn proved(
    job: &Job,
    prove: impl FnOnce(*const ffi::Job, &mut *mut ffi::Buffer, &mut *mut ffi::Buffer) -> Result<()>,
) -> Result<Proved> {
    let (mut proof, mut signals) = (Owned::default(), Owned::default());
    job.run(|job| prove(job, &mut proof.0, &mut signals.0))?;
    Ok(Proved { proof: proof.parse()?, public_signals: signals.parse()? })
}

/// On Windows, these bytes are UTF-8, as libzkp wants them.
fn c_path(path: &Path) -> Result<CString> {
    CString::new(path.as_os_str().as_encoded_bytes())
        .map_err(|_| Error::invalid(Reason::WrongArguments, None, "a path contains a zero byte"))
}
