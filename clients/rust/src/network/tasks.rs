//! A task from its submission to its end.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use reqwest::header::CONTENT_TYPE;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::client::Client;
use super::gateway::{Cleanup, Detail, Identity, wrong_argument};
use super::timing::{uniform_if_asked, warn_of_varying_time};
use super::uploads::{self, File, Progress, Upload};
use crate::{Code, Error, Inputs, Proved, Reason, Result, Stage, Timing, switches};

/// The settings of one task.
#[derive(Clone, Copy, Default)]
pub struct Options<'a> {
    /// Calls with the same key and arguments get the same task, also after a crash.
    pub idempotency_key: Option<&'a str>,
    /// The priority, from 0 to 9. The default is 5, and higher ones come first.
    pub priority: Option<u8>,
    /// The network fails the task after this time, even if this process has ended.
    pub deadline: Option<Duration>,
    /// Gets the progress of the upload and of the task.
    pub progress: Option<Progress<'a>>,
}

/// A proof from a network.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Completed {
    /// The proof and its public signals.
    #[serde(flatten)]
    pub proved: Proved,
    /// The public signals by their names, if the circuit was registered with its `.sym`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub named_signals: Option<BTreeMap<String, String>>,
    /// The version that the proof is for, such as `vote@2`.
    pub circuit: String,
    /// The id of the task.
    pub task_id: String,
    /// What the worker has signed, if it signs receipts.
    pub receipt: Option<String>,
    /// If the circuit's key was revoked, do not rely on the proof.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub key_revoked: bool,
    /// When the network may delete the task and its proof, in RFC 3339, or `None` if it keeps them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<String>,
}

#[derive(Serialize)]
struct Submission<'a> {
    circuit_type: &'a str,
    #[serde(flatten)]
    secret: Secret<'a>,
    #[serde(skip_serializing_if = "serde_json::Map::is_empty")]
    options: serde_json::Map<String, serde_json::Value>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    labels: &'a BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    timing: Option<Timing>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    reduce_inputs: bool,
}

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Secret<'a> {
    Inputs(&'a RawValue),
    UploadId(&'a str),
}

#[derive(Deserialize)]
pub(super) struct Task {
    pub task_id: String,
    pub status: String,
    pub circuit: String,
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    #[serde(default)]
    pub key_revoked: bool,
    pub expires_at: Option<String>,
    #[serde(default)]
    witness_time_varies: bool,
    witness_time_warning: Option<String>,
    progress: f64,
    result: Option<Outcome>,
    error: Option<Error>,
    #[serde(default)]
    warnings: Vec<Detail>,
}

#[derive(Deserialize)]
struct Outcome {
    /// The answer to a share of private proving has no proof.
    #[serde(flatten)]
    proved: Option<Proved>,
    named_signals: Option<BTreeMap<String, String>>,
    receipt: Option<String>,
}

impl Task {
    pub fn completed(&self) -> Option<Completed> {
        let outcome = self.result.as_ref()?;
        Some(Completed {
            proved: outcome.proved.clone()?,
            named_signals: outcome.named_signals.clone(),
            circuit: self.circuit.clone(),
            task_id: self.task_id.clone(),
            receipt: outcome.receipt.clone(),
            key_revoked: self.key_revoked,
            expires_at: self.expires_at.clone(),
        })
    }

    pub fn failure(&self) -> Error {
        let message = "the task was cancelled; a new one needs another idempotency key";
        let error = self.error.clone().unwrap_or_else(|| Error::new(Code::Cancelled, message));
        Error { task_id: Some(self.task_id.as_str().into()), ..error }
    }

    /// Logs the warnings about the task's key and inputs that are not `known`, and returns them.
    pub fn log_warnings(&self, known: &[String]) -> Vec<String> {
        let texts = self.warnings.iter().map(Detail::to_string);
        texts.filter(|text| !known.contains(text)).inspect(|text| log::warn!("{text}")).collect()
    }
}

/// Lets an accepted task go on, and returns its id.
fn detach((task, cleanup): (Task, Cleanup)) -> String {
    task.log_warnings(&[]);
    cleanup.dismiss();
    task.task_id
}

impl Client {
    /// Proves a circuit, such as `vote` or `vote@2`, from its inputs. Dropping the future cancels
    /// the task, if the runtime goes on.
    pub async fn full_prove(
        &self,
        circuit: &str,
        inputs: &Inputs,
        options: Options<'_>,
    ) -> Result<Completed> {
        let (task, cleanup) = self.send_inputs(circuit, inputs, options).await?;
        self.wait(task, cleanup, options.progress).await
    }

    /// Works like [`Client::full_prove`] with an uncompressed `.wtns`, which it sends in parts.
    pub async fn prove(
        &self,
        circuit: &str,
        witness: File<'_>,
        options: Options<'_>,
    ) -> Result<Completed> {
        let (task, cleanup) = self.send_witness(circuit, witness, options).await?;
        self.wait(task, cleanup, options.progress).await
    }

    /// Works like [`Client::full_prove`], but returns the task's id as soon as the network has
    /// stored it. [`Client::results`] has its outcome.
    pub async fn submit(
        &self,
        circuit: &str,
        inputs: &Inputs,
        options: Options<'_>,
    ) -> Result<String> {
        self.send_inputs(circuit, inputs, options).await.map(detach)
    }

    /// Works like [`Client::submit`] with a witness.
    pub async fn submit_witness(
        &self,
        circuit: &str,
        witness: File<'_>,
        options: Options<'_>,
    ) -> Result<String> {
        self.send_witness(circuit, witness, options).await.map(detach)
    }

    async fn send_inputs(
        &self,
        circuit: &str,
        inputs: &Inputs,
        options: Options<'_>,
    ) -> Result<(Task, Cleanup)> {
        let (key, timing) = (idempotency_key(options)?, uniform_if_asked(self.timing)?);
        let json = json_of(inputs.json()?)?;
        self.send(circuit, Secret::Inputs(&json), &key, timing, options).await
    }

    async fn send_witness(
        &self,
        circuit: &str,
        witness: File<'_>,
        options: Options<'_>,
    ) -> Result<(Task, Cleanup)> {
        let (key, timing) = (idempotency_key(options)?, uniform_if_asked(self.timing)?);
        uploads::until_used(|| async {
            let mut upload =
                Upload::begin(&self.gateway, "witness", Some(circuit), witness).await?;
            // A witness is secret, so after a failure it does not wait to expire.
            let cleanup = Cleanup::new(&self.gateway, &format!("/uploads/{}", upload.id()));
            let submitted = match upload.send(options.progress).await {
                Ok(()) => {
                    self.send(circuit, Secret::UploadId(upload.id()), &key, timing, options).await
                }
                Err(error) => Err(error),
            };
            match &submitted {
                Err(error) if error.reason != Some(Reason::UploadLost) => cleanup.run().await,
                _ => cleanup.dismiss(),
            }
            submitted
        })
        .await
    }

    async fn send(
        &self,
        circuit: &str,
        secret: Secret<'_>,
        key: &str,
        timing: Option<Timing>,
        options: Options<'_>,
    ) -> Result<(Task, Cleanup)> {
        let deadline_s = options.deadline.map(|time| time.as_secs_f64().ceil() as u64);
        let settings = [("priority", options.priority.map(u64::from)), ("deadline_s", deadline_s)];
        let options = settings
            .into_iter()
            .filter_map(|(name, value)| Some((name.into(), value?.into())))
            .collect();
        let reduce_inputs = matches!(secret, Secret::Inputs(_))
            && self.reduce_inputs.unwrap_or_else(switches::reduces_inputs);
        let body = serde_json::to_vec(&Submission {
            circuit_type: circuit,
            secret,
            options,
            labels: &self.labels,
            timing,
            reduce_inputs,
        })
        .map_err(|error| Error::new(Code::Internal, error.to_string()))?;

        // A request goes on if the future is dropped, because only its answer names the task to cancel.
        let caller = Arc::new(());
        let waiting = Arc::downgrade(&caller);
        let (gateway, identity) =
            (self.gateway.clone(), Identity { key: key.to_owned(), task_id: None });
        let submitting = tokio::spawn(async move {
            let url = gateway.url("/proof");
            let request = |http: &reqwest::Client| {
                http.post(&url).header(CONTENT_TYPE, "application/json").body(body.clone())
            };
            let task: Task =
                gateway.call_while(&identity, || waiting.strong_count() > 0, request).await?;
            let cleanup = Cleanup::new(&gateway, &format!("/proof/{}", task.task_id));
            Ok((task, cleanup))
        });
        submitting.await.map_err(|error| Error::new(Code::Internal, error.to_string()))?
    }

    async fn wait(
        &self,
        task: Task,
        cleanup: Cleanup,
        progress: Option<Progress<'_>>,
    ) -> Result<Completed> {
        let task_id = Some(task.task_id.as_str().into());
        let result = self.poll(task, progress).await;
        // After a failure of the gateway, a call with the same idempotency key can still get the proof.
        cleanup.dismiss();
        result.map_err(|error| Error { task_id, ..error })
    }

    async fn poll(&self, mut task: Task, progress: Option<Progress<'_>>) -> Result<Completed> {
        let known = task.log_warnings(&[]);
        let wait = if progress.is_some() { "500ms" } else { "30s" };
        let url = self.gateway.url(&format!("/proof/{}?wait={wait}", task.task_id));
        let progress = progress.unwrap_or(&|_, _| {});
        while matches!(task.status.as_str(), "pending" | "assigned" | "running") {
            progress(Stage::Proof, task.progress);
            let identity = Identity::random(Some(&task.task_id));
            task = self.gateway.call_while(&identity, || true, |http| http.get(&url)).await?;
        }
        task.log_warnings(&known);
        let completed = task.completed().ok_or_else(|| task.failure())?;
        if task.witness_time_varies {
            warn_of_varying_time(&task.circuit, task.witness_time_warning.as_deref());
        }
        progress(Stage::Proof, 1.0);
        Ok(completed)
    }
}

/// Returns the inputs as one JSON value in UTF-8, with their numbers as they are written.
fn json_of(content: &[u8]) -> Result<Box<RawValue>> {
    let utf16 = |unit: fn([u8; 2]) -> u16| {
        String::from_utf16_lossy(
            &content.as_chunks().0.iter().copied().map(unit).collect::<Vec<_>>(),
        )
    };
    let text = match content {
        [0xff, 0xfe, ..] => utf16(u16::from_le_bytes).into(),
        [0xfe, 0xff, ..] => utf16(u16::from_be_bytes).into(),
        _ => String::from_utf8_lossy(content),
    };
    serde_json::from_str(text.trim_start_matches('\u{feff}')).map_err(|error| {
        let message =
            format!("inputs: want plain JSON in UTF-8, but line {} is not valid", error.line());
        Error::invalid(Reason::WrongInput, Some("inputs"), message)
    })
}

fn idempotency_key(options: Options) -> Result<String> {
    let key = options.idempotency_key.map_or_else(|| Identity::random(None).key, str::to_owned);
    if (1..=255).contains(&key.len()) && key.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Ok(key);
    }
    Err(wrong_argument("an idempotency key has 1 to 255 visible ASCII characters"))
}
