// These options came with gnark 0.10, which go.mod does not require.

//go:build go1.23 && gnark_options

package zkpgnark

import (
	"crypto/sha256"
	"crypto/sha512"
	"hash"
	"hash/fnv"
	"testing"

	"github.com/consensys/gnark-crypto/ecc"
	"github.com/consensys/gnark/backend"
	"github.com/consensys/gnark/backend/groth16"
)

func TestTakesTheHashOfTheOptions(t *testing.T) {
	f := setUp(t, ecc.BN254, squares{commitments: 2})
	for _, newHash := range []func() hash.Hash{sha256.New, sha512.New, fnv.New128} {
		proof := must(Prove(f.system, f.pk, f.witness, backend.WithProverHashToFieldFunction(newHash())))
		if err := groth16.Verify(proof, f.vk, must(f.witness.Public()), backend.WithVerifierHashToFieldFunction(newHash())); err != nil {
			t.Error(err)
		}
		if f.verify(proof) == nil {
			t.Error("the proof is valid with the default hash")
		}
	}
}
