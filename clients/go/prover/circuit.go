//go:build cgo && !nolibzkp && (systemlibzkp || (linux && !android && (amd64 || arm64)))

package prover

// #include <zkp.h>
//
// // For a void*, cgo checks the whole allocation around a slice, and panics if that has a pointer.
// static zkp_error* load_program(char* wasm, size_t size, zkp_program** program) {
//   return zkp_program_from_memory(wasm, size, NULL, program);
// }
// static zkp_error* load_key(char* zkey, size_t size, zkp_key** key) {
//   return zkp_key_from_memory(zkey, size, NULL, key);
// }
// static zkp_error* prove(zkp_key* key, char* wtns, size_t size, zkp_job* job, zkp_buffer** proof,
//                         zkp_buffer** signals) {
//   return zkp_prove(key, wtns, size, job, proof, signals);
// }
import "C"

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"strings"
	"sync"

	"github.com/zkp-network/zkp-network/clients/go/internal/encode"
	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// Circuit is a witness program and a proving key, loaded and checked once for many proofs. It is
// safe for concurrent use. Call Close to free its memory, which Go's collector does not see.
type Circuit struct {
	lock    sync.RWMutex // Calls share the lock, and Close takes it alone.
	program *C.zkp_program
	key     *C.zkp_key
}

// Open loads a .wasm and a .zkey, and the key's cache if it is prepared. wasmPath may be empty if
// all proofs are made from witnesses. If the key is unsafe, slog's default logger gets a warning.
func Open(wasmPath, zkeyPath string) (*Circuit, error) {
	if strings.Contains(wasmPath+zkeyPath, "\x00") {
		return nil, &zkp.Error{Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonWrongArguments, Message: "a path contains a zero byte"}
	}
	var program *C.zkp_program
	var key *C.zkp_key
	var failure *C.zkp_error
	if wasmPath != "" {
		path, _ := view([]byte(wasmPath + "\x00"))
		failure = C.zkp_program_open(path, nil, &program)
	}
	if failure == nil {
		path, _ := view([]byte(zkeyPath + "\x00"))
		failure = C.zkp_key_open(path, nil, &key)
	}
	return newCircuit(program, key, failure)
}

// Load works like Open with the contents of the files, which it copies. wasm may be nil.
func Load(wasm, zkey []byte) (*Circuit, error) {
	var program *C.zkp_program
	var key *C.zkp_key
	var failure *C.zkp_error
	if wasm != nil {
		data, size := view(wasm)
		failure = C.load_program(data, size, &program)
	}
	if failure == nil {
		data, size := view(zkey)
		failure = C.load_key(data, size, &key)
	}
	return newCircuit(program, key, failure)
}

func newCircuit(program *C.zkp_program, key *C.zkp_key, failure *C.zkp_error) (*Circuit, error) {
	if failure != nil {
		C.zkp_program_free(program)
		return nil, takeError(failure)
	}
	c := &Circuit{program: program, key: key}
	if err := c.CheckSafety(); errors.Is(err, zkp.CodeUnsafeKey) {
		slog.Warn(err.Error())
	}
	if err := takeError(C.zkp_key_check_cache(key)); err != nil && !errors.Is(err, zkp.CodeNotFound) {
		slog.Warn(err.Error())
	}
	return c, nil
}

// MakeUniform makes ZKP_TIMING=fastest have no effect on this circuit, and translates its witness
// program now, which the first uniform call would do otherwise. If the time of that program can
// still reveal its inputs, slog's default logger gets a warning.
func (c *Circuit) MakeUniform(ctx context.Context) error {
	return c.use(ctx, nil, func(job *C.zkp_job) error {
		C.zkp_key_make_uniform(c.key)
		if c.program == nil {
			return nil
		}
		failure := C.zkp_program_make_uniform(c.program, job)
		if C.zkp_error_code(failure) != C.ZKP_VARIABLE_TIME {
			return takeError(failure)
		}
		slog.WarnContext(ctx, takeError(failure).Error())
		return nil
	})
}

// Timing returns the timing of calls that choose none. It is empty after Close.
func (c *Circuit) Timing() zkp.Timing {
	c.lock.RLock()
	defer c.lock.RUnlock()
	return zkp.Timing(C.GoString(C.zkp_key_timing(c.key)))
}

// Close waits for running calls, and frees the circuit. Later calls fail.
func (c *Circuit) Close() {
	c.lock.Lock()
	defer c.lock.Unlock()
	C.zkp_program_free(c.program)
	C.zkp_key_free(c.key)
	c.program, c.key = nil, nil
}

// FullProve calculates the witness and proves it. The proof is verified before it is returned.
//
// The inputs are the content of an input.json, as bytes or a string, or a value that encoding/json
// turns into one, such as a map with strings, integers, *big.Int and field elements.
func (c *Circuit) FullProve(ctx context.Context, inputs any, options ...Option) (*zkp.Result, error) {
	text, err := encode.Inputs(inputs)
	if err != nil {
		return nil, err
	}
	data, size := view(text)
	return c.proveWith(ctx, options, func(job *C.zkp_job, proof, signals **C.zkp_buffer) error {
		if err := c.requireProgram(); err != nil {
			return err
		}
		return takeError(C.zkp_full_prove(c.key, c.program, data, size, job, proof, signals))
	})
}

// Prove proves the content of a .wtns. The proof is verified before it is returned.
func (c *Circuit) Prove(ctx context.Context, witness []byte, options ...Option) (*zkp.Result, error) {
	data, size := view(witness)
	return c.proveWith(ctx, options, func(job *C.zkp_job, proof, signals **C.zkp_buffer) error {
		return takeError(C.prove(c.key, data, size, job, proof, signals))
	})
}

func (c *Circuit) proveWith(ctx context.Context, options []Option,
	prove func(job *C.zkp_job, proof, signals **C.zkp_buffer) error,
) (*zkp.Result, error) {
	var result zkp.Result
	err := c.use(ctx, options, func(job *C.zkp_job) error {
		var proof, signals *C.zkp_buffer
		if err := prove(job, &proof, &signals); err != nil {
			return err
		}
		result.Proof = takeBytes(proof)
		return json.Unmarshal(takeBytes(signals), &result.PublicSignals)
	})
	if err != nil {
		return nil, err
	}
	return &result, nil
}

// CalculateWitness returns the content of a .wtns, which is as secret as the inputs.
func (c *Circuit) CalculateWitness(ctx context.Context, inputs any, options ...Option) (witness []byte, err error) {
	text, err := encode.Inputs(inputs)
	if err != nil {
		return nil, err
	}
	data, size := view(text)
	err = c.use(ctx, options, func(job *C.zkp_job) error {
		if err := c.requireProgram(); err != nil {
			return err
		}
		var buffer *C.zkp_buffer
		failure := C.zkp_calculate_witness(c.program, data, size, job, &buffer)
		witness = takeBytes(buffer)
		return takeError(failure)
	})
	return witness, err
}

// VerificationKey returns the content of snarkjs' verification_key.json.
func (c *Circuit) VerificationKey() (key json.RawMessage, err error) {
	err = c.use(context.Background(), nil, func(*C.zkp_job) error {
		var buffer *C.zkp_buffer
		failure := C.zkp_key_export_verification_key(c.key, &buffer)
		key = takeBytes(buffer)
		return takeError(failure)
	})
	return key, err
}

// CheckSafety fails with zkp.CodeUnsafeKey or zkp.CodeDevelopmentKey if the key has a known flaw.
// It does not verify the key's ceremony.
func (c *Circuit) CheckSafety() error {
	return c.use(context.Background(), nil, func(*C.zkp_job) error { return takeError(C.zkp_key_check_safety(c.key)) })
}

func (c *Circuit) use(ctx context.Context, options []Option, work func(*C.zkp_job) error) error {
	c.lock.RLock()
	defer c.lock.RUnlock()
	if c.key == nil {
		return &zkp.Error{Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonWrongArguments, Message: "the circuit is closed"}
	}
	return runJob(ctx, options, work)
}

func (c *Circuit) requireProgram() error {
	if c.program != nil {
		return nil
	}
	return &zkp.Error{
		Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonMissingFile, Subject: "wasm",
		Message: "the circuit was loaded without its .wasm",
	}
}
