//! The client with its settings, and its calls for circuits.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use reqwest::multipart::Form;
use serde::Deserialize;

use super::gateway::{Config, Gateway, wrong_argument};
use super::timing;
use super::uploads::{self, File, Progress, Upload};
use crate::{Result, Timing, switches};

/// The gateway checks all points of a key before it answers.
const REGISTRATION_TIMEOUT: Duration = Duration::from_secs(3600);

/// A connection to the gateway of a network. Clones share it.
#[derive(Clone)]
pub struct Client {
    pub(super) gateway: Arc<Gateway>,
    pub(super) labels: BTreeMap<String, String>,
    pub(super) timing: Option<Timing>,
    pub(super) reduce_inputs: Option<bool>,
    allow_insecure_setup: Option<bool>,
}

impl Client {
    /// Checks the configuration, but sends nothing.
    pub fn new(config: Config) -> Result<Self> {
        Ok(Self {
            gateway: Arc::new(Gateway::new(config)?),
            labels: BTreeMap::new(),
            timing: None,
            reduce_inputs: None,
            allow_insecure_setup: None,
        })
    }

    /// Returns a clone that also gives this label to each task that it submits. A task can have 16
    /// labels to be found by, which the network stores unencrypted.
    #[must_use]
    pub fn with_label(&self, key: impl Into<String>, value: impl Into<String>) -> Self {
        let mut client = self.clone();
        client.labels.insert(key.into(), value.into());
        client
    }

    /// Returns a clone for which this timing replaces `ZKP_TIMING`. With [`Timing::Uniform`], the
    /// network refuses a task unless its circuit has that timing, and the error has the code
    /// `unsupported`. Other timings ask for nothing.
    #[must_use]
    pub fn with_timing(&self, timing: Timing) -> Self {
        Self { timing: Some(timing), ..self.clone() }
    }

    /// Returns a clone that overrides `ZKP_REDUCE_INPUTS`. With `true`, the network takes an input with a
    /// magnitude of r or more modulo r. By default it is refused, because it would become another number.
    #[must_use]
    pub fn with_reduce_inputs(&self, reduce: bool) -> Self {
        Self { reduce_inputs: Some(reduce), ..self.clone() }
    }

    /// Returns a clone that overrides `ZKP_ALLOW_INSECURE_SETUP`. With `true`, it can register a key with
    /// which anyone can forge proofs. That is only for tests.
    #[must_use]
    pub fn with_allow_insecure_setup(&self, allow: bool) -> Self {
        Self { allow_insecure_setup: Some(allow), ..self.clone() }
    }

    /// Registers a circuit, and returns its version, such as `vote@1`. The same files get the same
    /// version again.
    pub async fn register(
        &self,
        name: &str,
        wasm: File<'_>,
        zkey: File<'_>,
        progress: Option<Progress<'_>>,
    ) -> Result<String> {
        self.register_with_timing(name, wasm, zkey, None, progress).await
    }

    /// Works like [`Self::register`], and sets the timing of all proofs of the version. Without a
    /// timing, a uniform one of [`Self::with_timing`] or `ZKP_TIMING` applies, and otherwise a new
    /// version is uniform.
    pub async fn register_with_timing(
        &self,
        name: &str,
        wasm: File<'_>,
        zkey: File<'_>,
        timing: Option<Timing>,
        progress: Option<Progress<'_>>,
    ) -> Result<String> {
        #[derive(Deserialize)]
        struct Warning {
            detail: String,
        }
        #[derive(Deserialize)]
        struct Registered {
            circuit: String,
            #[serde(default)]
            key_warnings: Vec<String>,
            #[serde(default)]
            warnings: Vec<Warning>,
        }
        let timing = timing::uniform_if_asked(timing.or(self.timing))?.or(timing);
        let mut url = self.circuit_url(name)?;
        if self.allow_insecure_setup.unwrap_or_else(switches::allows_insecure_setup) {
            url += "?allow_insecure_setup=true";
        }
        let registered: Registered = uploads::until_used(|| async {
            let mut parts =
                Vec::from_iter(timing.map(|timing| ("timing".into(), timing.to_string())));
            for (kind, file) in [("wasm", wasm), ("zkey", zkey)] {
                let mut upload = Upload::begin(&self.gateway, kind, None, file).await?;
                upload.send(progress).await?;
                parts.push((format!("{kind}_upload"), upload.id().to_owned()));
            }
            let form = || {
                parts.iter().cloned().fold(Form::new(), |form, (name, text)| form.text(name, text))
            };
            self.gateway
                .call(|http| http.put(&url).multipart(form()).timeout(REGISTRATION_TIMEOUT))
                .await
        })
        .await?;
        for warning in registered.key_warnings {
            log::warn!("{warning}");
        }
        for Warning { detail } in registered.warnings {
            log::warn!("{detail}");
        }
        Ok(registered.circuit)
    }

    /// Returns the timing of a circuit's proofs, or `None` while a built-in circuit has no key.
    pub async fn timing_of(&self, circuit: &str) -> Result<Option<Timing>> {
        #[derive(Deserialize)]
        struct Registered {
            timing: Option<Timing>,
        }
        let url = self.circuit_url(circuit)?;
        let Registered { timing } = self.gateway.call(|http| http.get(&url)).await?;
        Ok(timing)
    }

    /// Returns the verification key of a circuit, such as the one that a result names.
    pub async fn verification_key(&self, circuit: &str) -> Result<serde_json::Value> {
        #[derive(Deserialize)]
        struct Key {
            protocol: String,
            #[serde(flatten)]
            others: serde_json::Value,
        }
        let url = self.circuit_url(circuit)? + "/verification_key.json";
        let Key { protocol, others: mut key } = self.gateway.call(|http| http.get(&url)).await?;
        key["protocol"] = protocol.into();
        Ok(key)
    }

    /// A built-in circuit's sizes are a second part of the path, as in `merkle_tree/3,2`.
    fn circuit_url(&self, circuit: &str) -> Result<String> {
        let (name, sizes) = circuit.split_once('/').unwrap_or((circuit, ""));
        if name.starts_with(|first: char| first.is_ascii_alphabetic())
            && name.chars().all(|letter| letter.is_ascii_alphanumeric() || "_.@:-".contains(letter))
            && sizes.chars().all(|letter| letter.is_ascii_digit() || letter == ',')
        {
            return Ok(self.gateway.url(&format!("/circuits/{circuit}")));
        }
        let rule = "a name begins with a letter, and has only letters, digits, '_', '-' and '.'";
        Err(wrong_argument(format!("{circuit:?} cannot be the name of a circuit: {rule}")))
    }
}
