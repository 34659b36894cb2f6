// Package zkpgnark makes gnark's Groth16 proofs over BN254 and BLS12-381 with the arithmetic of
// libzkp. Circuits, keys, proofs and verifiers stay those of gnark.
//
// [Prove] replaces groth16.Prove. With a version of gnark that has the interface
// groth16.Accelerator, [Accelerate] speeds up groth16.Prove itself.
package zkpgnark

import (
	"errors"
	"fmt"
	"reflect"

	"github.com/consensys/gnark/backend"
	"github.com/consensys/gnark/backend/groth16"
	bls12381 "github.com/consensys/gnark/backend/groth16/bls12-381"
	bn254 "github.com/consensys/gnark/backend/groth16/bn254"
	"github.com/consensys/gnark/backend/witness"
	"github.com/consensys/gnark/constraint"
)

var (
	// ErrUnsupportedCurve means that the key is neither for BN254 nor for BLS12-381.
	ErrUnsupportedCurve = errors.New("zkpgnark: the key must be for BN254 or BLS12-381")
	// ErrNoHook means that this version of gnark takes no accelerators.
	ErrNoHook = errors.New("zkpgnark: this version of gnark takes no accelerator; call zkpgnark.Prove")
)

// Accelerate makes groth16.Prove use libzkp for this key. Call it before the key is shared between
// goroutines. It copies nothing, and does not change how the key is serialized.
func Accelerate(pk groth16.ProvingKey) error {
	switch pk.(type) {
	case *bn254.ProvingKey:
		return attach(pk, BN254{})
	case *bls12381.ProvingKey:
		return attach(pk, BLS12381{})
	}
	return ErrUnsupportedCurve
}

// attach calls pk.SetAccelerator by reflection, so that this package also compiles with the
// versions of gnark that lack the method and the type of its parameter.
func attach(pk, accelerator any) error {
	method, argument := reflect.ValueOf(pk).MethodByName("SetAccelerator"), reflect.ValueOf(accelerator)
	if !method.IsValid() {
		return ErrNoHook
	}
	if method.Type().NumIn() != 1 || !argument.Type().AssignableTo(method.Type().In(0)) {
		return fmt.Errorf("zkpgnark: this version of gnark has another Accelerator than %T", accelerator)
	}
	method.Call([]reflect.Value{argument})
	return nil
}

// Prove has the arguments and results of groth16.Prove. It does not change the key, and is safe for
// concurrent use.
func Prove(r1cs constraint.ConstraintSystem, pk groth16.ProvingKey, fullWitness witness.Witness,
	options ...backend.ProverOption,
) (groth16.Proof, error) {
	s := statement{r1cs, fullWitness, options}
	switch key := pk.(type) {
	case *bn254.ProvingKey:
		return proveWith(*key, s, proveBN254)
	case *bls12381.ProvingKey:
		return proveWith(*key, s, proveBLS12381)
	}
	return nil, ErrUnsupportedCurve
}

// proveWith prefers gnark's own prover, which follows the protocol of its version. The key is a
// shallow copy, so the caller's key gets no accelerator.
func proveWith[Key any, Pointer interface {
	*Key
	groth16.ProvingKey
}, Proof groth16.Proof](key Key, s statement, fallback func(Pointer, statement) (Proof, error),
) (groth16.Proof, error) {
	pk := Pointer(&key)
	if s.r1cs.Field().Cmp(pk.CurveID().ScalarField()) != 0 {
		return nil, fmt.Errorf("zkpgnark: the key is for %s, and the circuit is not", pk.CurveID())
	}
	if _, isR1CS := s.r1cs.GetCommitments().(constraint.Groth16Commitments); !isR1CS {
		return nil, errors.New("zkpgnark: Groth16 needs a circuit that r1cs.NewBuilder has compiled")
	}
	var proof groth16.Proof
	err := Accelerate(pk)
	if err == nil {
		proof, err = groth16.Prove(s.r1cs, pk, s.witness, s.options...)
	} else if errors.Is(err, ErrNoHook) {
		proof, err = fallback(pk, s)
	}
	if err != nil {
		return nil, err
	}
	return proof, nil
}
