use std::fmt;

use serde::{Deserialize, Serialize};

/// The result of this crate's functions.
pub type Result<T> = std::result::Result<T, Error>;

/// A failure in this process or on a network. Reasons and subjects are the same in both places;
/// docs/guides/errors.md lists them.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[non_exhaustive]
pub struct Error {
    /// What kind of failure it is.
    pub code: Code,
    /// What is wrong, if more is known than the code.
    pub reason: Option<Reason>,
    /// The file or argument at fault, such as `zkey` or `inputs`.
    pub subject: Option<Box<str>>,
    /// A text for people. It contains no value of an input or a witness.
    pub message: String,
    /// The HTTP status of a refused request.
    pub status: Option<u16>,
    /// The task, if a network has accepted it.
    pub task_id: Option<Box<str>>,
    /// With a wider pointer, clippy would call this type too large in every application.
    #[allow(clippy::box_collection)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) next_cursor: Option<Box<String>>,
}

/// What kind of failure an [`Error`] is.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Code {
    /// A file or an input is malformed, or belongs to another circuit.
    InvalidArgument,
    /// The file or the circuit does not exist.
    NotFound,
    /// A file cannot be read.
    IoError,
    /// The inputs or the witness do not satisfy the circuit.
    Unsatisfied,
    /// The proof is well-formed, but does not verify.
    InvalidProof,
    /// The job or the task was cancelled.
    Cancelled,
    /// A witness needs too much time or memory, or a file is too big.
    LimitExceeded,
    /// Memory or threads have run out.
    OutOfMemory,
    /// The witness program has trapped, or the library has a bug.
    Internal,
    /// Anyone can forge proofs, or proofs reveal private values.
    UnsafeKey,
    /// The key had no ceremony, so its creator can forge proofs.
    DevelopmentKey,
    /// The network has not answered, also after retries.
    Unreachable,
    /// Another code of a network, such as `unauthenticated` or `deadline_exceeded`.
    #[serde(untagged)]
    Other(Box<str>),
}

/// What is wrong. Each variant has the meaning of its name in docs/guides/errors.md.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Reason {
    WrongInput,
    Unsatisfied,
    ProgramFailed,
    InvalidProof,
    MissingFile,
    IoError,
    WrongFile,
    DamagedFile,
    Malformed,
    Mismatch,
    UnsupportedCurve,
    UnsafeKey,
    WrongArguments,
    UploadLost,
    OverQuota,
    #[serde(untagged)]
    Other(Box<str>),
}

impl Error {
    /// Returns where the stream of results can continue, if the tasks after a cursor were deleted,
    /// or the network's database went back to a backup. It skips no task that still exists.
    pub fn next_cursor(&self) -> Option<&str> {
        self.next_cursor.as_deref().map(String::as_str)
    }

    pub(crate) fn new(code: Code, message: impl Into<String>) -> Self {
        Self {
            code,
            reason: None,
            subject: None,
            message: message.into(),
            status: None,
            task_id: None,
            next_cursor: None,
        }
    }

    pub(crate) fn invalid(
        reason: Reason,
        subject: Option<&str>,
        message: impl Into<String>,
    ) -> Self {
        Self {
            reason: Some(reason),
            subject: subject.map(Box::from),
            ..Self::new(Code::InvalidArgument, message)
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
