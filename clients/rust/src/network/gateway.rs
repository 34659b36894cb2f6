//! Sends requests to the HTTP API, and repeats them after transient failures.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;
use std::{env, fmt, io, iter};

use reqwest::header::{AUTHORIZATION, HeaderMap, HeaderValue, RETRY_AFTER};
use reqwest::{ClientBuilder, RequestBuilder, Url, redirect};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::{Code, Error, Reason, Result};

const PAUSES_MS: [u64; 6] = [100, 300, 1000, 2000, 4000, 8000];
const IDEMPOTENCY_KEY: &str = "Idempotency-Key";
const MAX_PAUSE: Duration = Duration::from_secs(60);
const WANTED_URL: &str =
    "want a URL like https://HOST:PORT/PATH, or with http://, and without a user, ? or #";

/// How to reach the gateway of a network. The default is for `zkp dev`.
pub struct Config {
    /// The gateway's URL. The default is the variable `ZKP_URL`, or else `http://localhost:8080`.
    pub url: String,
    /// The API key. The default is the variable `ZKP_API_KEY`.
    pub api_key: Option<String>,
    /// Permits plain HTTP to another machine, if the connection is encrypted in another way.
    pub allow_http: bool,
    /// How often a request is repeated if it gets no answer, or if the gateway asks for that.
    pub retries: usize,
    /// Can supply certificates, a proxy or other time limits. Redirects are never followed.
    pub http: ClientBuilder,
}

impl Default for Config {
    fn default() -> Self {
        Self {
            url: env::var("ZKP_URL")
                .ok()
                .filter(|url| !url.is_empty())
                .unwrap_or("http://localhost:8080".into()),
            api_key: env::var("ZKP_API_KEY").ok(),
            allow_http: false,
            retries: PAUSES_MS.len(),
            http: ClientBuilder::new()
                .connect_timeout(Duration::from_secs(10))
                .timeout(Duration::from_secs(90)),
        }
    }
}

/// What is wrong with one part of a request.
#[derive(Deserialize)]
pub struct Detail {
    pointer: String,
    detail: String,
}

impl fmt::Display for Detail {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.pointer, self.detail)
    }
}

/// What an answer must repeat of its request, so that one which a proxy has mixed up is noticed.
pub struct Identity<'a> {
    /// A gateway repeats this idempotency key.
    pub key: String,
    pub task_id: Option<&'a str>,
}

impl<'a> Identity<'a> {
    pub fn random(task_id: Option<&'a str>) -> Self {
        Self { key: uuid::Uuid::new_v4().to_string(), task_id }
    }

    fn is_for_another(&self, headers: &HeaderMap, body: &[u8]) -> bool {
        #[derive(Deserialize)]
        struct About {
            task_id: String,
        }
        let is_about_another =
            |own| serde_json::from_slice(body).is_ok_and(|about: About| about.task_id != own);
        headers.get(IDEMPOTENCY_KEY).is_some_and(|key| *key != self.key)
            || self.task_id.is_some_and(is_about_another)
    }
}

pub struct Gateway {
    base: String,
    retries: usize,
    http: reqwest::Client,
}

impl Gateway {
    pub fn new(config: Config) -> Result<Self> {
        let url = Url::parse(&config.url)
            .ok()
            .filter(|url| matches!(url.scheme(), "http" | "https"))
            .filter(|url| !url.authority().contains('@') && !config.url.contains(['?', '#']))
            .ok_or_else(|| wrong_argument(WANTED_URL))?;
        let host = url.host_str().unwrap_or_default();
        let is_local = host
            .trim_matches(['[', ']'])
            .parse()
            .map_or(host == "localhost", |ip: IpAddr| ip.is_loopback());
        if url.scheme() == "http" && !is_local && !config.allow_http {
            return Err(wrong_argument(format!(
                "others could read the inputs on their way to {host}: use https://"
            )));
        }
        let mut headers = HeaderMap::new();
        if let Some(key) = config.api_key.as_deref().map(str::trim).filter(|key| !key.is_empty()) {
            let mut value = HeaderValue::try_from(format!("Bearer {key}"))
                .map_err(|_| wrong_argument("the API key has a character that no key has"))?;
            value.set_sensitive(true);
            headers.insert(AUTHORIZATION, value);
        }
        // A redirect could send the inputs to another server.
        let builder = config.http.default_headers(headers).redirect(redirect::Policy::none());
        let builder = with_tls(builder, url.scheme() == "https")?;
        let http = if is_local { builder.no_proxy() } else { builder }.build();
        Ok(Self {
            base: url.as_str().trim_end_matches('/').to_owned(),
            retries: config.retries,
            http: http.map_err(|cause| wrong_argument(with_causes(&cause)))?,
        })
    }

    pub fn url(&self, path: &str) -> String {
        format!("{}/api/v1{path}", self.base)
    }

    /// Each request may be repeated, because it has an idempotency key.
    pub async fn call<T: DeserializeOwned>(
        &self,
        request: impl Fn(&reqwest::Client) -> RequestBuilder,
    ) -> Result<T> {
        self.call_while(&Identity::random(None), || true, request).await
    }

    /// Never ends the retries.
    pub async fn call_through_outages<T: DeserializeOwned>(
        &self,
        request: impl Fn(&reqwest::Client) -> RequestBuilder,
    ) -> Result<T> {
        self.repeat(&Identity::random(None), true, || true, request).await
    }

    /// Begins no further attempt once `is_wanted` returns false.
    pub async fn call_while<T: DeserializeOwned>(
        &self,
        identity: &Identity<'_>,
        is_wanted: impl Fn() -> bool,
        request: impl Fn(&reqwest::Client) -> RequestBuilder,
    ) -> Result<T> {
        self.repeat(identity, false, is_wanted, request).await
    }

    async fn repeat<T: DeserializeOwned>(
        &self,
        identity: &Identity<'_>,
        outlasts_outages: bool,
        is_wanted: impl Fn() -> bool,
        request: impl Fn(&reqwest::Client) -> RequestBuilder,
    ) -> Result<T> {
        let mut attempt = 0;
        while is_wanted() {
            let mut pause = Duration::from_millis(PAUSES_MS[attempt.min(PAUSES_MS.len() - 1)]);
            let (error, is_passing) =
                match exchange(request(&self.http).header(IDEMPOTENCY_KEY, &identity.key)).await {
                    Err(cause) => {
                        let message =
                            format!("{} does not answer: {}", self.base, with_causes(&cause));
                        (Error::new(Code::Unreachable, message), !is_untrusted(&cause))
                    }
                    Ok((_, headers, body)) if identity.is_for_another(&headers, &body) => {
                        let message =
                            format!("{} has sent the answer to another request", self.base);
                        (Error::new(Code::Unreachable, message), true)
                    }
                    Ok((status, headers, body)) => {
                        if let (..300, Ok(answer)) = (status, serde_json::from_slice(&body)) {
                            return Ok(answer);
                        }
                        let seconds = headers
                            .get(RETRY_AFTER)
                            .and_then(|value| value.to_str().ok()?.parse().ok());
                        pause = Duration::from_secs(seconds.unwrap_or(0)).clamp(pause, MAX_PAUSE);
                        let error = Error { status: Some(status), ..self.error_of(status, &body) };
                        let is_passing = is_passing(status, &error);
                        (error, is_passing)
                    }
                };
            if outlasts_outages && is_passing {
                if attempt == self.retries {
                    log::warn!("still waiting for the network: {error}");
                }
            } else if attempt == self.retries || !is_passing {
                return Err(error);
            }
            tokio::time::sleep(pause).await;
            attempt += 1;
        }
        Err(Error::new(Code::Cancelled, "the call was cancelled"))
    }

    fn error_of(&self, status: u16, body: &[u8]) -> Error {
        #[derive(Deserialize)]
        struct Problem {
            r#type: String,
            detail: String,
            reason: Option<Reason>,
            subject: Option<Box<str>>,
            #[serde(default)]
            errors: Vec<Detail>,
            next_cursor: Option<String>,
        }
        let known = serde_json::from_slice(body).ok().and_then(|problem: Problem| {
            let about_timing = problem.errors.iter().find(|each| each.pointer == "/timing");
            if let (409, Some(Detail { detail, .. })) = (status, about_timing) {
                let message = format!(r#"the timing "uniform" is not available: {detail}"#);
                return Some(Error::new(Code::Other("unsupported".into()), message));
            }
            let code =
                serde_json::from_value(problem.r#type.strip_prefix("urn:zkp:problem:")?.into())
                    .ok()?;
            let details = problem.errors.iter().filter(|each| each.to_string() != problem.detail);
            let message = details.fold(problem.detail.clone(), |text, each| {
                if each.detail == text { each.to_string() } else { format!("{text}\n{each}") }
            });
            Some(Error {
                next_cursor: problem.next_cursor.map(Box::new),
                reason: problem.reason,
                subject: problem.subject,
                ..Error::new(code, message)
            })
        });
        known.unwrap_or_else(|| {
            Error::new(
                Code::Unreachable,
                format!("{}: the answer with status {status} is not from a gateway", self.base),
            )
        })
    }
}

fn is_passing(status: u16, error: &Error) -> bool {
    match status {
        // Some proxies, such as Traefik, answer this while no gateway is ready.
        404 => error.code == Code::Unreachable,
        408 | 429 | 502..=504 => error.reason != Some(Reason::OverQuota),
        _ => false,
    }
}

async fn exchange(request: RequestBuilder) -> reqwest::Result<(u16, HeaderMap, Vec<u8>)> {
    let response = request.send().await?;
    Ok((response.status().as_u16(), response.headers().clone(), response.bytes().await?.into()))
}

#[cfg(not(feature = "network-no-provider"))]
fn with_tls(builder: ClientBuilder, is_https: bool) -> Result<ClientBuilder> {
    if is_https {
        return Err(wrong_argument(
            "https:// needs a provider of TLS: give zkp-network the feature network-aws-lc, or \
             network-no-provider if your application installs its own provider of rustls",
        ));
    }
    Ok(builder)
}

#[cfg(feature = "network-no-provider")]
fn with_tls(builder: ClientBuilder, is_https: bool) -> Result<ClientBuilder> {
    // reqwest would panic here. Installing a provider for the process is up to the application.
    if !cfg!(feature = "network-aws-lc") && rustls::crypto::CryptoProvider::get_default().is_none()
    {
        return Err(wrong_argument(
            "the feature network-no-provider needs a provider of rustls: first call, for example, \
             rustls::crypto::ring::default_provider().install_default()",
        ));
    }
    // With plain HTTP, the machine needs no certificates.
    Ok(if is_https { builder } else { builder.tls_certs_only([]) })
}

/// A refused certificate arrives inside I/O errors, whose `source` would skip it.
fn is_untrusted(error: &(dyn std::error::Error + 'static)) -> bool {
    #[cfg(feature = "network-no-provider")]
    if let Some(rustls::Error::InvalidCertificate(_)) = error.downcast_ref() {
        return true;
    }
    match error.downcast_ref::<io::Error>() {
        Some(error) => error.get_ref().is_some_and(|inner| is_untrusted(inner)),
        None => error.source().is_some_and(is_untrusted),
    }
}

fn with_causes(error: &dyn std::error::Error) -> String {
    iter::successors(Some(error), |error| error.source())
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join(": ")
}

pub fn wrong_argument(message: impl Into<String>) -> Error {
    Error::invalid(Reason::WrongArguments, None, message)
}

/// Deletes a task or an upload if it is dropped, so that dropping a future cancels its work.
pub struct Cleanup {
    gateway: Arc<Gateway>,
    url: Option<String>,
}

impl Cleanup {
    pub fn new(gateway: &Arc<Gateway>, path: &str) -> Self {
        Self { gateway: gateway.clone(), url: Some(gateway.url(path)) }
    }

    pub fn dismiss(mut self) {
        self.url = None;
    }

    /// Deletes now, so that the request is sent even if the runtime ends after this call.
    pub async fn run(mut self) {
        if let Some(request) = self.request() {
            _ = request.send().await;
        }
    }

    fn request(&mut self) -> Option<RequestBuilder> {
        let request = self.gateway.http.delete(self.url.take()?).timeout(Duration::from_secs(5));
        Some(request.header(IDEMPOTENCY_KEY, Identity::random(None).key))
    }
}

impl Drop for Cleanup {
    fn drop(&mut self) {
        if let (Some(request), Ok(runtime)) =
            (self.request(), tokio::runtime::Handle::try_current())
        {
            runtime.spawn(request.send());
        }
    }
}
