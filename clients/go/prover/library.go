//go:build cgo && !nolibzkp && (systemlibzkp || (linux && !android && (amd64 || arm64)))

// A release adds the static libraries of more systems, and changes the lines for the build: see packaging/go.

package prover

/*
#cgo pkg-config: zkp
#include <zkp.h>

void zkpGoProgress(void* context, zkp_stage stage, double fraction);
void zkpGoWarning(void* context, char* line, size_t size);
*/
import "C"

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"runtime"
	"runtime/cgo"
	"unsafe"

	"github.com/zkp-network/zkp-network/clients/go/internal/encode"
	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

var codes = map[C.zkp_code]zkp.Code{
	C.ZKP_INVALID_ARGUMENT: zkp.CodeInvalidArgument,
	C.ZKP_NOT_FOUND:        zkp.CodeNotFound,
	C.ZKP_IO_ERROR:         zkp.CodeIOError,
	C.ZKP_UNSATISFIED:      zkp.CodeUnsatisfied,
	C.ZKP_INVALID_PROOF:    zkp.CodeInvalidProof,
	C.ZKP_CANCELLED:        zkp.CodeCancelled,
	C.ZKP_LIMIT_EXCEEDED:   zkp.CodeLimitExceeded,
	C.ZKP_OUT_OF_MEMORY:    zkp.CodeOutOfMemory,
	C.ZKP_UNSAFE_KEY:       zkp.CodeUnsafeKey,
	C.ZKP_DEVELOPMENT_KEY:  zkp.CodeDevelopmentKey,
}

// takeError converts and frees the result of a function of libzkp.
func takeError(failure *C.zkp_error) error {
	if failure == nil {
		return nil
	}
	defer C.zkp_error_free(failure)
	code, isKnown := codes[C.zkp_error_code(failure)]
	if !isKnown {
		code = zkp.CodeInternal
	}
	return &zkp.Error{
		Code:    code,
		Reason:  zkp.Reason(C.GoString(C.zkp_error_reason(failure))),
		Subject: C.GoString(C.zkp_error_subject(failure)),
		Message: C.GoString(C.zkp_error_message(failure)),
	}
}

// takeBytes copies and frees a buffer.
func takeBytes(buffer *C.zkp_buffer) []byte {
	defer C.zkp_buffer_free(buffer)
	data := (*byte)(unsafe.Pointer(C.zkp_buffer_data(buffer)))
	return append([]byte(nil), unsafe.Slice(data, C.zkp_buffer_size(buffer))...)
}

// view returns the address and size of bytes for one call. libzkp takes no null for an empty file.
func view(content []byte) (*C.char, C.size_t) {
	if len(content) == 0 {
		return new(C.char), 0
	}
	return (*C.char)(unsafe.Pointer(&content[0])), C.size_t(len(content))
}

// An Option changes how one call runs.
type Option func(*job)

// WithThreads limits the threads of a call. The default is the number of cores.
func WithThreads(count int) Option {
	return func(j *job) { C.zkp_job_set_threads(j.handle, C.uint(min(max(count, 0), 1<<16))) }
}

// WithProgress reports the progress of a call.
func WithProgress(progress zkp.Progress) Option { return func(j *job) { j.progress = progress } }

// WithTiming sets the timing of a call, in place of [Circuit.Timing].
func WithTiming(timing zkp.Timing) Option {
	return func(j *job) {
		name, _ := view([]byte(timing + "\x00"))
		j.refusal = cmp.Or(j.refusal, takeError(C.zkp_job_set_timing(j.handle, name)))
	}
}

// WithReduceInputs overrides ZKP_REDUCE_INPUTS. With true, an input with a magnitude of r or more is
// taken modulo r, as in snarkjs. By default it is refused, because it would become another number.
func WithReduceInputs(reduce bool) Option {
	return func(j *job) {
		var flag C.int
		if reduce {
			flag = 1
		}
		C.zkp_job_set_reduce_inputs(j.handle, flag)
	}
}

type job struct {
	handle   *C.zkp_job
	ctx      context.Context
	progress zkp.Progress
	refusal  error    // This is the error of the first wrong option.
	warnings []string // They are logged after the call, because a logger may panic.
	panicked any      // A panic must not unwind through libzkp, so it is raised again after the call.
}

//export zkpGoProgress
func zkpGoProgress(reference unsafe.Pointer, stage C.zkp_stage, fraction C.double) {
	j := (*cgo.Handle)(reference).Value().(*job)
	if j.panicked != nil {
		return
	}
	defer func() {
		if j.panicked = recover(); j.panicked != nil || j.ctx.Err() != nil {
			C.zkp_job_cancel(j.handle)
		}
	}()
	if stage == C.ZKP_STAGE_WITNESS {
		j.progress(zkp.StageWitness, float64(fraction))
	} else {
		j.progress(zkp.StageProof, float64(fraction))
	}
}

//export zkpGoWarning
func zkpGoWarning(reference unsafe.Pointer, line *C.char, size C.size_t) {
	j := (*cgo.Handle)(reference).Value().(*job)
	j.warnings = append(j.warnings, C.GoStringN(line, C.int(size)))
}

// runJob runs the work with a job that has these options, and that the context cancels.
func runJob(ctx context.Context, options []Option, work func(*C.zkp_job) error) error {
	if ctx.Err() != nil {
		return encode.Cancellation(ctx)
	}
	var handle *C.zkp_job
	if err := takeError(C.zkp_job_new(&handle)); err != nil {
		return err
	}
	defer C.zkp_job_free(handle)
	j := &job{handle: handle, ctx: ctx}
	WithReduceInputs(encode.ReducesInputs())(j)
	for _, option := range options {
		option(j)
	}
	if j.refusal != nil {
		return j.refusal
	}
	reference := cgo.NewHandle(j)
	defer reference.Delete()
	var pinner runtime.Pinner
	pinner.Pin(&reference)
	defer pinner.Unpin()
	C.zkp_job_set_warning(handle, C.zkp_log_callback(C.zkpGoWarning), unsafe.Pointer(&reference))
	if j.progress != nil {
		C.zkp_job_set_progress(handle, C.zkp_progress_callback(C.zkpGoProgress), unsafe.Pointer(&reference))
	}

	cancelled := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		C.zkp_job_cancel(handle)
		close(cancelled)
	})
	defer func() {
		if !stop() {
			<-cancelled
		}
	}()
	err := work(handle)
	for _, warning := range j.warnings {
		slog.WarnContext(ctx, warning)
	}
	if j.panicked != nil {
		panic(j.panicked)
	}
	if errors.Is(err, zkp.CodeCancelled) {
		return encode.Cancellation(ctx)
	}
	return err
}
