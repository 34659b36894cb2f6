package zkp

// Error is a failure in this process or on a network. Its message contains no value of an input or
// a witness. Test for a code or a reason with errors.Is:
//
//	if errors.Is(err, zkp.ReasonUnsatisfied) { ... }
//
// Reasons and subjects are the same wherever a proof is made; docs/guides/errors.md lists them.
// Fields that are unknown are empty.
type Error struct {
	Code    Code
	Reason  Reason
	Subject string // The file or argument at fault, such as "zkey" or "inputs".
	Message string
	Status  int    // The HTTP status of a refused request.
	TaskID  string // The task, if a network has accepted it.
	Cause   error  // The underlying error, such as that of the context or of the connection.
}

func (e *Error) Error() string { return e.Message }

func (e *Error) Unwrap() error { return e.Cause }

// Is reports whether the target is the error's code or reason.
func (e *Error) Is(target error) bool { return target == e.Code || target == e.Reason }

// Code says what kind of failure an [Error] is. A network has further codes, such as
// "unauthenticated" and "deadline_exceeded".
type Code string

func (c Code) Error() string { return string(c) }

// The codes of libzkp, that of a network that does not answer, and that of a build without libzkp.
const (
	CodeInvalidArgument Code = "invalid_argument"
	CodeNotFound        Code = "not_found"
	CodeIOError         Code = "io_error"
	CodeUnsatisfied     Code = "unsatisfied"
	CodeInvalidProof    Code = "invalid_proof"
	CodeCancelled       Code = "cancelled"
	CodeLimitExceeded   Code = "limit_exceeded"
	CodeOutOfMemory     Code = "out_of_memory"
	CodeInternal        Code = "internal"
	CodeUnsafeKey       Code = "unsafe_key"
	CodeDevelopmentKey  Code = "development_key"
	CodeUnreachable     Code = "unreachable"
	CodeUnsupported     Code = "unsupported"
)

// Reason says what is wrong. Later versions may add reasons.
type Reason string

func (r Reason) Error() string { return string(r) }

// The reasons that proofs and verifications can have.
const (
	ReasonWrongInput       Reason = "wrong_input"
	ReasonUnsatisfied      Reason = "unsatisfied"
	ReasonProgramFailed    Reason = "program_failed"
	ReasonInvalidProof     Reason = "invalid_proof"
	ReasonMissingFile      Reason = "missing_file"
	ReasonIOError          Reason = "io_error"
	ReasonWrongFile        Reason = "wrong_file"
	ReasonDamagedFile      Reason = "damaged_file"
	ReasonMalformed        Reason = "malformed"
	ReasonMismatch         Reason = "mismatch"
	ReasonUnsupportedCurve Reason = "unsupported_curve"
	ReasonUnsafeKey        Reason = "unsafe_key"
	ReasonWrongArguments   Reason = "wrong_arguments"
	ReasonUploadLost       Reason = "upload_lost"
	ReasonOverQuota        Reason = "over_quota"
)
