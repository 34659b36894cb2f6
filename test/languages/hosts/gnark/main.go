// This program has stored its keys before it gets the accelerator. It compiles its circuits at each
// start, so another version of gnark would make its proofs invalid.
package main

import (
	"bytes"
	"fmt"
	"os"

	"github.com/consensys/gnark-crypto/ecc"
	"github.com/consensys/gnark/backend/groth16"
	"github.com/consensys/gnark/frontend"
	"github.com/consensys/gnark/frontend/cs/r1cs"
	"github.com/consensys/gnark/logger"
	"github.com/consensys/gnark/std/rangecheck"
	// The import goes here.
)

type circuit struct {
	X, Y    frontend.Variable
	Z       frontend.Variable `gnark:",public"`
	commits bool
}

func (c *circuit) Define(api frontend.API) error {
	api.AssertIsEqual(api.Mul(api.Add(c.X, c.Y, 1), c.Y), c.Z)
	api.AssertIsLessOrEqual(c.X, 1000)
	if c.commits {
		rangecheck.New(api).Check(c.Y, 16)
	}
	return nil
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func prove(curve ecc.ID, commits bool) {
	system := must(frontend.Compile(curve.ScalarField(), r1cs.NewBuilder, &circuit{commits: commits}))
	name := fmt.Sprint(curve, "-", commits)
	if _, err := os.Stat(name); err != nil {
		var keys bytes.Buffer
		pk, vk, err := groth16.Setup(system)
		must(must(pk, err).WriteTo(&keys))
		must(vk.WriteTo(&keys))
		must(0, os.WriteFile(name, keys.Bytes(), 0o600))
	}
	keys, pk, vk := bytes.NewReader(must(os.ReadFile(name))), groth16.NewProvingKey(curve), groth16.NewVerifyingKey(curve)
	must(pk.ReadFrom(keys))
	must(vk.ReadFrom(keys))
	witness := must(frontend.NewWitness(&circuit{X: 3, Y: 5, Z: 45}, curve.ScalarField()))
	proof := must(groth16.Prove(system, pk, witness))
	must(0, groth16.Verify(proof, vk, must(witness.Public())))
	// The report goes here.
}

func main() {
	logger.Disable()
	for _, curve := range []ecc.ID{ecc.BN254, ecc.BLS12_381, ecc.BLS12_377} {
		prove(curve, false)
		prove(curve, true)
	}
}
