//! Sends files in parts. The gateway knows an open upload by the file's SHA-256, so a repeated call
//! sends only what is missing.

use std::io::{self, Cursor, SeekFrom};
use std::path::Path;

use reqwest::header::CONTENT_TYPE;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::json;
use sha2::{Digest, Sha256};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncSeek, AsyncSeekExt};

use super::gateway::Gateway;
use crate::{Code, Error, Reason, Result, Stage};

/// Calls with the same file share an upload, and in each round only one of them gets it.
const ROUNDS: usize = 64;
const HASHED_AT_ONCE: u64 = 1 << 20;

/// A function that gets the finished fraction of a stage.
pub type Progress<'a> = &'a (dyn Fn(Stage, f64) + Sync);

/// A file to send.
#[derive(Clone, Copy)]
pub enum File<'a> {
    /// The path of a file, which is read in parts and so need not fit into memory.
    Path(&'a Path),
    /// The content of a file.
    Bytes(&'a [u8]),
}

impl<'a> File<'a> {
    /// This is short for `File::Path(Path::new(path))`.
    pub fn path(path: &'a (impl AsRef<Path> + ?Sized)) -> Self {
        Self::Path(path.as_ref())
    }

    fn unreadable(self, kind: &str, cause: io::Error) -> Error {
        let (code, reason) = match cause.kind() {
            io::ErrorKind::NotFound => (Code::NotFound, Reason::MissingFile),
            _ => (Code::IoError, Reason::IoError),
        };
        let subject = if kind == "witness" { "wtns" } else { kind };
        // A path with a quotation mark is probably JSON text, which may be private.
        let name = match self {
            Self::Path(path) if !path.to_string_lossy().contains('"') => path,
            _ => Path::new(subject),
        };
        Error {
            code,
            ..Error::invalid(reason, Some(subject), format!("{}: {cause}", name.display()))
        }
    }
}

trait Content: AsyncRead + AsyncSeek + Send + Unpin {}
impl<T: AsyncRead + AsyncSeek + Send + Unpin> Content for T {}

struct Reader<'a> {
    kind: &'a str,
    file: File<'a>,
    content: Box<dyn Content + 'a>,
}

impl<'a> Reader<'a> {
    async fn open(kind: &'a str, file: File<'a>) -> Result<Self> {
        let content: Box<dyn Content> = match file {
            File::Path(path) => Box::new(
                tokio::fs::File::open(path).await.map_err(|cause| file.unreadable(kind, cause))?,
            ),
            File::Bytes(bytes) => Box::new(Cursor::new(bytes)),
        };
        Ok(Self { kind, file, content })
    }

    async fn read(&mut self, offset: u64, limit: u64) -> Result<Vec<u8>> {
        let (mut bytes, unreadable) = (Vec::new(), |cause| self.file.unreadable(self.kind, cause));
        self.content.seek(SeekFrom::Start(offset)).await.map_err(unreadable)?;
        (&mut self.content).take(limit).read_to_end(&mut bytes).await.map_err(unreadable)?;
        Ok(bytes)
    }
}

#[derive(Deserialize)]
struct Open {
    upload_id: String,
    part_bytes: u64,
    missing_parts: Vec<u64>,
}

pub struct Upload<'a> {
    gateway: &'a Gateway,
    reader: Reader<'a>,
    open: Open,
}

impl<'a> Upload<'a> {
    /// Only a witness has a circuit.
    pub async fn begin(
        gateway: &'a Gateway,
        kind: &'a str,
        circuit: Option<&str>,
        file: File<'a>,
    ) -> Result<Self> {
        let (mut reader, mut digest, mut size) =
            (Reader::open(kind, file).await?, Sha256::new(), 0);
        while let block @ [_, ..] = reader.read(size, HASHED_AT_ONCE).await?.as_slice() {
            digest.update(block);
            size += block.len() as u64;
        }
        let sha256: String = digest.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
        let mut description = json!({"kind": kind, "size_bytes": size, "sha256": sha256});
        if let Some(circuit) = circuit {
            description["circuit_type"] = circuit.into();
        }
        let url = gateway.url("/uploads");
        let request = |http: &reqwest::Client| {
            http.post(&url).header(CONTENT_TYPE, "application/json").body(description.to_string())
        };
        Ok(Self { gateway, reader, open: gateway.call(request).await? })
    }

    pub fn id(&self) -> &str {
        &self.open.upload_id
    }

    pub async fn send(&mut self, progress: Option<Progress<'_>>) -> Result<()> {
        let Open { upload_id, part_bytes, missing_parts } = &self.open;
        for (sent, number) in (1..).zip(missing_parts) {
            let part = self.reader.read(number.saturating_mul(*part_bytes), *part_bytes).await?;
            let url = self.gateway.url(&format!("/uploads/{upload_id}/parts/{number}"));
            let request = |http: &reqwest::Client| {
                http.put(&url).header(CONTENT_TYPE, "application/octet-stream").body(part.clone())
            };
            self.gateway.call::<IgnoredAny>(request).await?;
            if let Some(progress) = progress {
                progress(Stage::Upload, f64::from(sent) / missing_parts.len() as f64);
            }
        }
        Ok(())
    }
}

/// Repeats `round`, which uploads files and uses them, while the gateway loses one of the uploads.
pub async fn until_used<T, Round: Future<Output = Result<T>>>(
    round: impl Fn() -> Round,
) -> Result<T> {
    for _ in 1..ROUNDS {
        match round().await {
            Err(error) if error.reason == Some(Reason::UploadLost) => {}
            result => return result,
        }
    }
    round().await
}
