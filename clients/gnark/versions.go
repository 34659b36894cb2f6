package zkpgnark

import (
	"fmt"
	"reflect"

	"github.com/consensys/gnark-crypto/ecc/bn254"
	"github.com/consensys/gnark-crypto/ecc/bn254/fr/pedersen"
	"github.com/consensys/gnark/constraint"
)

// This package compiles with each gnark from 0.9 on. It reaches what only some versions have by
// reflection, which also works for forks, whose version numbers say nothing.

// attach calls pk.SetAccelerator.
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

// field returns an exported field of a struct, and whether the struct has it with this type.
func field[T any](owner any, name string) (value T, exists bool) {
	if fields := reflect.Indirect(reflect.ValueOf(owner)); fields.Kind() == reflect.Struct {
		if found := fields.FieldByName(name); found.IsValid() && found.CanInterface() {
			value, exists = found.Interface().(T)
		}
	}
	return value, exists
}

// needsOldProtocol reports whether a circuit uses what gnark proved in another way before 0.11. That
// version has brought the open commitment keys and the folding that commitments.go relies on.
func needsOldProtocol(r1cs constraint.ConstraintSystem) bool {
	_, hasOpenKeys := field[[]bn254.G1Affine](pedersen.ProvingKey{}, "BasisExpSigma")
	if _, folds := reflect.TypeOf(&bn254.G1Affine{}).MethodByName("Fold"); folds && hasOpenKeys {
		return false
	}
	if gkr, exists := field[any](r1cs, "GkrInfo"); exists {
		if circuit, exists := field[any](gkr, "Circuit"); exists && reflect.ValueOf(circuit).Len() > 0 {
			return true
		}
	}
	return len(r1cs.GetCommitments().CommitmentIndexes()) > 0
}
