// Package zkpgnark makes gnark's Groth16 proofs over BN254 and BLS12-381 with the arithmetic of
// libzkp. Circuits, keys, proofs and verifiers stay those of gnark.
//
// [Prove] replaces groth16.Prove, and calls that where libzkp cannot help: [Prover] says why. With a
// version of gnark that has the interface groth16.Accelerator, [Accelerate] speeds
// up groth16.Prove itself.
package zkpgnark

import (
	"errors"
	"fmt"

	"github.com/consensys/gnark/backend"
	"github.com/consensys/gnark/backend/groth16"
	bls12381 "github.com/consensys/gnark/backend/groth16/bls12-381"
	bn254 "github.com/consensys/gnark/backend/groth16/bn254"
	"github.com/consensys/gnark/backend/witness"
	"github.com/consensys/gnark/constraint"
)

var (
	// ErrUnsupportedCurve means that the key is not gnark's plain key for BN254 or BLS12-381.
	ErrUnsupportedCurve = errors.New("zkpgnark: the key must be for BN254 or BLS12-381")
	// ErrNoLibrary means that the program was built without libzkp.
	ErrNoLibrary = errors.New("zkpgnark: libzkp needs cgo with a C compiler, a system that it supports, and no build tag nolibzkp")
	// ErrOldGnark means that the circuit uses an extension of Groth16 that gnark has changed since.
	ErrOldGnark = errors.New("zkpgnark: for commitments and GKR, libzkp needs gnark 0.11 or later")
	// ErrNoHook means that this version of gnark takes no accelerators.
	ErrNoHook = errors.New("zkpgnark: this version of gnark takes no accelerator; call zkpgnark.Prove")
)

// Accelerate makes groth16.Prove use libzkp for this key. Call it before the key is shared between
// goroutines. It copies nothing, and does not change how the key is serialized.
func Accelerate(pk groth16.ProvingKey) error {
	if !hasLibrary {
		return ErrNoLibrary
	}
	switch pk.(type) {
	case *bn254.ProvingKey:
		return attach(pk, BN254{})
	case *bls12381.ProvingKey:
		return attach(pk, BLS12381{})
	}
	return ErrUnsupportedCurve
}

// Prover says which prover [Prove] uses for this circuit and key: "libzkp", or "gnark" together with
// the reason, which is [ErrNoLibrary], [ErrUnsupportedCurve] or [ErrOldGnark].
func Prover(r1cs constraint.ConstraintSystem, pk groth16.ProvingKey) (name string, reason error) {
	_, isBN254 := pk.(*bn254.ProvingKey)
	_, isBLS12381 := pk.(*bls12381.ProvingKey)
	switch {
	case !hasLibrary:
		return "gnark", ErrNoLibrary
	case !isBN254 && !isBLS12381:
		return "gnark", ErrUnsupportedCurve
	case needsOldProtocol(r1cs):
		return "gnark", ErrOldGnark
	}
	return "libzkp", nil
}

// Prove has the arguments and results of groth16.Prove. It does not change the key, and is safe for
// concurrent use.
func Prove(r1cs constraint.ConstraintSystem, pk groth16.ProvingKey, fullWitness witness.Witness,
	options ...backend.ProverOption,
) (groth16.Proof, error) {
	if pk == nil {
		return nil, ErrUnsupportedCurve
	}
	if r1cs.Field().Cmp(pk.CurveID().ScalarField()) != 0 {
		return nil, fmt.Errorf("zkpgnark: the key is for %s, and the circuit is not", pk.CurveID())
	}
	if _, isR1CS := r1cs.GetCommitments().(constraint.Groth16Commitments); !isR1CS {
		return nil, errors.New("zkpgnark: Groth16 needs a circuit that r1cs.NewBuilder has compiled")
	}
	if _, reason := Prover(r1cs, pk); reason != nil {
		return groth16.Prove(r1cs, pk, fullWitness, options...)
	}
	s := statement{r1cs, fullWitness, options}
	if key, isBN254 := pk.(*bn254.ProvingKey); isBN254 {
		return proveWith(*key, s, proveBN254)
	}
	return proveWith(*pk.(*bls12381.ProvingKey), s, proveBLS12381)
}

// proveWith prefers gnark's own prover, which follows the protocol of its version. The key is a
// shallow copy, so the caller's key gets no accelerator.
func proveWith[Key any, Pointer interface {
	*Key
	groth16.ProvingKey
}, Proof groth16.Proof](key Key, s statement, withoutHook func(Pointer, statement) (Proof, error),
) (groth16.Proof, error) {
	pk := Pointer(&key)
	var proof groth16.Proof
	err := Accelerate(pk)
	if err == nil {
		proof, err = groth16.Prove(s.r1cs, pk, s.witness, s.options...)
	} else if errors.Is(err, ErrNoHook) {
		proof, err = withoutHook(pk, s)
	}
	if err != nil {
		return nil, err
	}
	return proof, nil
}
