//go:build go1.23

package zkpgnark

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"

	"github.com/consensys/gnark-crypto/ecc"
	points "github.com/consensys/gnark-crypto/ecc/bn254"
	"github.com/consensys/gnark/backend/groth16"
	bn254 "github.com/consensys/gnark/backend/groth16/bn254"
	"github.com/consensys/gnark/backend/witness"
	"github.com/consensys/gnark/constraint"
	"github.com/consensys/gnark/frontend"
	"github.com/consensys/gnark/frontend/cs/r1cs"
	"github.com/consensys/gnark/frontend/cs/scs"
	"github.com/consensys/gnark/logger"
)

func init() { logger.Disable() }

// squares shows that X is a square root of Y, and adds constraints and commitments.
type squares struct {
	X                   frontend.Variable
	Y                   frontend.Variable `gnark:",public"`
	Unused              frontend.Variable
	length, commitments int
}

func (c *squares) Define(api frontend.API) error {
	api.AssertIsEqual(api.Mul(c.X, c.X), c.Y)
	value := c.X
	for range c.length {
		value = api.Mul(value, api.Add(value, c.Y))
	}
	for i := range c.commitments {
		committed := []frontend.Variable{value, c.X, c.Y}
		challenge, err := api.(frontend.Committer).Commit(committed[:1+i%3]...)
		if err != nil {
			return err
		}
		api.AssertIsDifferent(challenge, value)
		value = api.Mul(challenge, value)
	}
	return nil
}

type fixture struct {
	system  constraint.ConstraintSystem
	pk      groth16.ProvingKey
	vk      groth16.VerifyingKey
	witness witness.Witness
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func witnessOf(curve ecc.ID, x, y int) witness.Witness {
	return must(frontend.NewWitness(&squares{X: x, Y: y, Unused: 1}, curve.ScalarField()))
}

func setUp(t *testing.T, curve ecc.ID, circuit squares) fixture {
	t.Helper()
	system := must(frontend.Compile(curve.ScalarField(), r1cs.NewBuilder, &circuit, frontend.IgnoreUnconstrainedInputs()))
	pk, vk, err := groth16.Setup(system)
	if err != nil {
		t.Fatal(err)
	}
	return fixture{system, pk, vk, witnessOf(curve, 3, 9)}
}

func (f fixture) verify(proof groth16.Proof) error {
	return groth16.Verify(proof, f.vk, must(f.witness.Public()))
}

var curves = []ecc.ID{ecc.BN254, ecc.BLS12_381}

func TestGnarkAcceptsTheProofs(t *testing.T) {
	for _, curve := range curves {
		for _, circuit := range []squares{{}, {length: 62}, {length: 63}, {commitments: 1}, {length: 200, commitments: 4}} {
			t.Run(fmt.Sprint(curve, "/", circuit.length, "/", circuit.commitments), func(t *testing.T) {
				f := setUp(t, curve, circuit)
				proof := must(Prove(f.system, f.pk, f.witness))
				if err := f.verify(proof); err != nil {
					t.Error(err)
				}
				if groth16.Verify(proof, f.vk, must(witnessOf(curve, 4, 16).Public())) == nil {
					t.Error("the proof is valid for another statement")
				}
			})
		}
	}
}

func TestConcurrentProofsAreBlindedAndLeaveTheKey(t *testing.T) {
	f := setUp(t, ecc.BN254, squares{length: 100})
	var before, after bytes.Buffer
	must(f.pk.WriteTo(&before))
	proofs := make([]groth16.Proof, 6)
	var group sync.WaitGroup
	for i := range proofs {
		group.Add(1)
		go func() {
			defer group.Done()
			proofs[i] = must(Prove(f.system, f.pk, f.witness))
		}()
	}
	group.Wait()
	seen := map[any]bool{}
	for _, proof := range proofs {
		if err := f.verify(proof); err != nil {
			t.Error(err)
		}
		for _, name := range []string{"Ar", "Bs", "Krs"} {
			seen[reflect.ValueOf(proof).Elem().FieldByName(name).Interface()] = true
		}
	}
	if len(seen) != 3*len(proofs) {
		t.Errorf("%d proofs have %d different points", len(proofs), len(seen))
	}
	if must(f.pk.WriteTo(&after)); !bytes.Equal(before.Bytes(), after.Bytes()) {
		t.Error("the key has changed")
	}
}

// With this key, the point A is infinity before it is blinded.
func TestBlindsAPointAtInfinity(t *testing.T) {
	f := setUp(t, ecc.BN254, squares{length: 3})
	pk := f.pk.(*bn254.ProvingKey)
	pk.G1.Alpha = points.G1Affine{}
	clear(pk.G1.A)
	ours, theirs := must(Prove(f.system, pk, f.witness)).(*bn254.Proof), must(groth16.Prove(f.system, pk, f.witness)).(*bn254.Proof)
	if ours.Ar.IsInfinity() {
		t.Error("the proof shows that A was infinity")
	}
	// Both proofs give the verifier the same value of e(A, B) / e(C, delta).
	ours.Krs.Neg(&ours.Krs)
	theirs.Ar.Neg(&theirs.Ar)
	first := []points.G1Affine{ours.Ar, ours.Krs, theirs.Ar, theirs.Krs}
	if !must(points.PairingCheck(first, []points.G2Affine{ours.Bs, pk.G2.Delta, theirs.Bs, pk.G2.Delta})) {
		t.Error("the proof is not like that of gnark")
	}
}

func TestSaysWhichProverItUses(t *testing.T) {
	for curve, want := range map[ecc.ID]error{ecc.BN254: nil, ecc.BLS12_381: nil, ecc.BLS12_377: ErrUnsupportedCurve} {
		if !hasLibrary {
			want = ErrNoLibrary
		}
		f := setUp(t, curve, squares{length: 3})
		if name, reason := Prover(f.system, f.pk); reason != want || (name == "libzkp") != (want == nil) {
			t.Error(curve, name, reason)
		}
		if err := f.verify(must(Prove(f.system, f.pk, f.witness))); err != nil {
			t.Error(curve, err)
		}
	}
}

func TestRefusesWhatDoesNotFit(t *testing.T) {
	if !hasLibrary {
		t.Skip("gnark's own prover does not check its arguments")
	}
	f, other := setUp(t, ecc.BN254, squares{length: 3}), setUp(t, ecc.BN254, squares{length: 4})
	for name, wrong := range map[string]fixture{
		"unsatisfied":              {system: f.system, pk: f.pk, witness: witnessOf(ecc.BN254, 3, 10)},
		"key of another circuit":   {system: f.system, pk: other.pk, witness: f.witness},
		"circuit of another curve": {system: setUp(t, ecc.BLS12_381, squares{length: 3}).system, pk: f.pk, witness: f.witness},
		"circuit for PLONK": {
			system: must(frontend.Compile(ecc.BN254.ScalarField(), scs.NewBuilder, &squares{}, frontend.IgnoreUnconstrainedInputs())),
			pk:     f.pk, witness: f.witness,
		},
	} {
		if proof, err := Prove(wrong.system, wrong.pk, wrong.witness); err == nil || proof != nil {
			t.Errorf("%s: got %v and %v", name, proof, err)
		}
	}
	pk := groth16.NewProvingKey(ecc.BLS12_377)
	if _, err := Prove(f.system, pk, f.witness); err == nil {
		t.Error("the key has another curve than the circuit")
	}
	if err := Accelerate(pk); !errors.Is(err, ErrUnsupportedCurve) {
		t.Error(err)
	}
}

func TestAccelerate(t *testing.T) {
	for _, curve := range curves {
		f := setUp(t, curve, squares{length: 100, commitments: 2})
		if err := Accelerate(f.pk); errors.Is(err, ErrNoHook) || errors.Is(err, ErrNoLibrary) {
			t.Skip(err)
		} else if err != nil {
			t.Fatal(err)
		}
		if err := f.verify(must(groth16.Prove(f.system, f.pk, f.witness))); err != nil {
			t.Error(err)
		}
	}
}
