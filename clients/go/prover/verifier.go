package prover

// #include <zkp.h>
import "C"

import (
	"encoding/json"
	"errors"
	"runtime"

	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// Verifier is a verification key, prepared for many proofs. It is safe for concurrent use, and
// Go's collector frees it.
type Verifier struct {
	handle *C.zkp_verifier
}

// NewVerifier takes the content of a verification_key.json. It fails with zkp.CodeUnsafeKey if
// anyone can forge proofs with the key.
func NewVerifier(key []byte) (*Verifier, error) {
	v, err := NewUnsafeVerifier(key)
	if err != nil {
		return nil, err
	}
	defer runtime.KeepAlive(v)
	if err := takeError(C.zkp_verifier_check_safety(v.handle)); errors.Is(err, zkp.CodeUnsafeKey) {
		return nil, err
	}
	return v, nil
}

// NewUnsafeVerifier also takes a key with which anyone can forge proofs. It is only for tests.
func NewUnsafeVerifier(key []byte) (*Verifier, error) {
	var handle *C.zkp_verifier
	data, size := view(key)
	if err := takeError(C.zkp_verifier_from_memory((*C.char)(data), size, &handle)); err != nil {
		return nil, err
	}
	v := &Verifier{handle}
	runtime.SetFinalizer(v, func(v *Verifier) { C.zkp_verifier_free(v.handle) })
	return v, nil
}

// Verify returns nil only if the proof is valid for these public signals. zkp.CodeInvalidProof and
// zkp.CodeInvalidArgument reject the proof. Any other error means that it has not been checked.
func (v *Verifier) Verify(proof json.RawMessage, publicSignals []string) error {
	defer runtime.KeepAlive(v)
	list, err := json.Marshal(append([]string{}, publicSignals...))
	if err != nil {
		return err
	}
	proofData, proofSize := view(proof)
	listData, listSize := view(list)
	return takeError(C.zkp_verify(v.handle, (*C.char)(proofData), proofSize, (*C.char)(listData), listSize))
}
