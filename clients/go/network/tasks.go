package network

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/zkp-network/zkp-network/clients/go/internal/encode"
	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// Result is a proof from a network.
type Result struct {
	zkp.Result
	Circuit string `json:"circuit"` // The version that the proof is for, such as "vote@2".
	TaskID  string `json:"task_id"`
	Receipt string `json:"receipt,omitempty"` // What the worker has signed, if it signs receipts.
	// NamedSignals has the public signals by their names, if the circuit was registered with its .sym.
	NamedSignals map[string]string `json:"named_signals,omitempty"`
	// KeyRevoked says that the circuit's key was revoked. Do not rely on such a proof.
	KeyRevoked bool `json:"key_revoked,omitempty"`
	// ExpiresAt is when the network may delete the task and its proof. It is nil if it keeps them.
	ExpiresAt *time.Time `json:"expires_at,omitempty"`
}

// An Option changes one task.
type Option func(*submission)

// WithIdempotencyKey gives calls with the same key and arguments the same task, also after a crash.
func WithIdempotencyKey(key string) Option { return func(s *submission) { s.key = key } }

// WithPriority sets a priority from 0 to 9. The default is 5, and higher ones come first.
func WithPriority(priority int) Option {
	return func(s *submission) { s.Options["priority"] = priority }
}

// WithDeadline makes the network fail the task after this time, even if this process has ended.
func WithDeadline(after time.Duration) Option {
	return func(s *submission) { s.Options["deadline_s"] = int((after + time.Second - 1) / time.Second) }
}

// WithLabels adds texts to find the task by, up to 16. The network stores them unencrypted.
func WithLabels(labels map[string]string) Option {
	return func(s *submission) { maps.Copy(s.Labels, labels) }
}

// WithTiming overrides ZKP_TIMING. With zkp.TimingUniform, the network refuses the task unless its
// circuit has that timing, and the error has zkp.CodeUnsupported. Other timings ask for nothing.
func WithTiming(timing zkp.Timing) Option { return func(s *submission) { s.ownTiming = timing } }

// WithReduceInputs overrides ZKP_REDUCE_INPUTS. With true, an input with a magnitude of r or more is
// taken modulo r, as in snarkjs. By default it is refused, because it would become another number.
func WithReduceInputs(reduce bool) Option { return func(s *submission) { s.reducesInputs = reduce } }

// WithProgress reports the progress of the upload and of the task.
func WithProgress(progress zkp.Progress) Option { return func(s *submission) { s.progress = progress } }

type submission struct {
	Circuit       string            `json:"circuit_type"`
	Inputs        json.RawMessage   `json:"inputs,omitempty"`
	UploadID      string            `json:"upload_id,omitempty"`
	Options       map[string]int    `json:"options,omitempty"`
	Labels        map[string]string `json:"labels,omitempty"`
	Timing        zkp.Timing        `json:"timing,omitempty"`        // It is uniform or empty.
	ReduceInputs  bool              `json:"reduce_inputs,omitempty"` // Only a task with inputs has it.
	reducesInputs bool
	ownTiming     zkp.Timing
	key           string
	progress      zkp.Progress
}

type task struct {
	ID                 string `json:"task_id"`
	Status, Circuit    string
	Progress           float64
	Result             Result
	Error              *zkp.Error
	Warnings           []detail
	Labels             map[string]string
	KeyRevoked         bool       `json:"key_revoked"`
	WitnessTimeVaries  bool       `json:"witness_time_varies"`
	WitnessTimeWarning string     `json:"witness_time_warning"`
	ExpiresAt          *time.Time `json:"expires_at"`
}

func (t *task) result() *Result {
	t.Result.Circuit, t.Result.TaskID = t.Circuit, t.ID
	t.Result.KeyRevoked, t.Result.ExpiresAt = t.KeyRevoked, t.ExpiresAt
	return &t.Result
}

// logWarnings logs the warnings about the task's key and inputs, except for the known ones.
func (t *task) logWarnings(ctx context.Context, known ...detail) {
	for _, warning := range t.Warnings {
		if !slices.Contains(known, warning) {
			slog.WarnContext(ctx, warning.String())
		}
	}
}

func (t *task) failure() *zkp.Error {
	failure := cmp.Or(t.Error, &zkp.Error{Code: zkp.CodeCancelled, Message: "the task was cancelled; a new one needs another idempotency key"})
	failure.TaskID = t.ID
	return failure
}

// FullProve proves a circuit, such as "vote" or "vote@2", from its inputs, which are as for the
// package prover. If the context ends, it cancels the task.
func (c *Client) FullProve(ctx context.Context, circuit string, inputs any, options ...Option) (*Result, error) {
	s := newSubmission(circuit, options)
	t, err := c.submitInputs(ctx, s, inputs)
	if err != nil {
		return nil, err
	}
	return c.wait(ctx, t, s)
}

// Prove works like FullProve with an uncompressed .wtns, which it sends in parts.
func (c *Client) Prove(ctx context.Context, circuit string, witness io.ReadSeeker, options ...Option) (*Result, error) {
	s := newSubmission(circuit, options)
	t, err := c.submitWitness(ctx, s, witness)
	if err != nil {
		return nil, err
	}
	return c.wait(ctx, t, s)
}

// Submit works like FullProve, but returns the task's id as soon as the network has stored it. The
// task then goes on, whatever happens to the context, and [Client.Results] has its outcome.
func (c *Client) Submit(ctx context.Context, circuit string, inputs any, options ...Option) (string, error) {
	t, err := c.submitInputs(ctx, newSubmission(circuit, options), inputs)
	return t.ID, err
}

// SubmitWitness works like Submit with a witness.
func (c *Client) SubmitWitness(ctx context.Context, circuit string, witness io.ReadSeeker, options ...Option) (string, error) {
	t, err := c.submitWitness(ctx, newSubmission(circuit, options), witness)
	return t.ID, err
}

func (c *Client) submitInputs(ctx context.Context, s *submission, inputs any) (t task, _ error) {
	if err := s.prepare(); err != nil {
		return t, err
	}
	text, err := encode.Inputs(inputs)
	if err != nil {
		return t, err
	}
	if s.Inputs, err = encode.Text(text); err != nil {
		return t, err
	}
	s.ReduceInputs = s.reducesInputs
	err = c.submit(ctx, s, &t)
	return t, err
}

func (c *Client) submitWitness(ctx context.Context, s *submission, witness io.ReadSeeker) (t task, _ error) {
	if err := s.prepare(); err != nil {
		return t, err
	}
	u := &upload{kind: "witness", circuit: s.Circuit, content: witness}
	defer func() {
		if u.id != "" && t.ID == "" { // A witness is secret, so it does not wait to expire.
			c.discard(ctx, "/uploads/"+u.id)
		}
	}()
	err := c.withUploads(ctx, []*upload{u}, s.progress, func() error {
		s.UploadID = u.id
		return c.submit(ctx, s, &t)
	})
	return t, err
}

func newSubmission(circuit string, options []Option) *submission {
	s := &submission{Circuit: circuit, Options: map[string]int{}, Labels: map[string]string{}, key: rand.Text()}
	s.reducesInputs = encode.ReducesInputs()
	for _, option := range options {
		option(s)
	}
	return s
}

// prepare checks the options, and chooses the timing to send.
func (s *submission) prepare() error {
	if !visibleText.MatchString(s.key) {
		return wrongArgument("an idempotency key has 1 to 255 visible ASCII characters")
	}
	for key, value := range s.Labels {
		if !utf8.ValidString(value) { // JSON would change it, and no query would find the task.
			return wrongArgument("the label %q is not valid UTF-8", key)
		}
	}
	isUniform, err := asksForUniform(s.ownTiming)
	if isUniform {
		s.Timing = zkp.TimingUniform
	}
	return err
}

func (c *Client) submit(ctx context.Context, s *submission, accepted *task) error {
	body, _ := json.Marshal(s) // Its inputs are valid JSON.
	err := c.call(ctx, request{method: http.MethodPost, path: "/proof", member: "task_id", body: body, idempotencyKey: s.key}, accepted)
	accepted.logWarnings(ctx)
	return err
}

func (c *Client) wait(ctx context.Context, t task, s *submission) (*Result, error) {
	path, query, progress := "/proof/"+t.ID, "?wait=500ms", s.progress
	if progress == nil {
		progress, query = func(zkp.Stage, float64) {}, "?wait=30s"
	}
	known := slices.Clone(t.Warnings)
	isAbandoned := true // This stays so if the context ends, or if the callback panics.
	defer func() {
		if isAbandoned {
			c.discard(ctx, path)
		}
	}()
	for t.Status == "pending" || t.Status == "assigned" || t.Status == "running" {
		progress(zkp.StageProof, t.Progress)
		if failure, ok := errors.AsType[*zkp.Error](c.call(ctx, request{method: http.MethodGet, path: path + query, member: "task_id", taskID: t.ID}, &t)); ok {
			// After a failure of the gateway, a call with the same idempotency key can still get the proof.
			isAbandoned = ctx.Err() != nil
			failure.TaskID = t.ID
			return nil, failure
		}
	}
	isAbandoned = false
	t.logWarnings(ctx, known...)
	if t.Status != "completed" {
		return nil, t.failure()
	}
	t.warnIfTimeVaries(ctx)
	progress(zkp.StageProof, 1)
	return t.result(), nil
}
