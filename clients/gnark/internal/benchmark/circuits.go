package main

import (
	"crypto/sha256"
	"math/big"

	"github.com/consensys/gnark-crypto/ecc/secp256k1"
	"github.com/consensys/gnark/frontend"
	"github.com/consensys/gnark/std/algebra/emulated/sw_emulated"
	"github.com/consensys/gnark/std/hash/mimc"
	"github.com/consensys/gnark/std/hash/sha2"
	"github.com/consensys/gnark/std/math/emulated"
	"github.com/consensys/gnark/std/math/uints"
)

// circuits has functions that return a circuit with its values. On BN254, each circuit has just
// under 2^20 constraints.
var circuits = map[string]func() frontend.Circuit{
	"mimc":     newMerklePath,
	"sha256":   newPreimage,
	"emulated": newMultiples,
}

// merklePath has values of the full width, and no commitments.
type merklePath struct {
	Leaf            frontend.Variable `gnark:",public"`
	Siblings, Sides [1570]frontend.Variable
}

func newMerklePath() frontend.Circuit {
	c := merklePath{Leaf: 7}
	for i := range c.Siblings {
		c.Siblings[i], c.Sides[i] = i, i%2
	}
	return &c
}

func (c *merklePath) Define(api frontend.API) error {
	hasher, err := mimc.NewMiMC(api)
	if err != nil {
		return err
	}
	node := c.Leaf
	for i, sibling := range c.Siblings {
		hasher.Reset()
		hasher.Write(api.Select(c.Sides[i], sibling, node), api.Select(c.Sides[i], node, sibling))
		node = hasher.Sum()
	}
	api.AssertIsDifferent(node, 0)
	return nil
}

// preimage uses lookup tables, and so a commitment.
type preimage struct {
	Message []uints.U8
	Digest  []uints.U8 `gnark:",public"`
}

func newPreimage() frontend.Circuit {
	message := make([]byte, 25*64-9)
	for i := range message {
		message[i] = byte(i * i)
	}
	digest := sha256.Sum256(message)
	return &preimage{uints.NewU8Array(message), uints.NewU8Array(digest[:])}
}

func (c *preimage) Define(api frontend.API) error {
	hasher, err := sha2.New(api)
	if err != nil {
		return err
	}
	hasher.Write(c.Message)
	for i, b := range hasher.Sum() {
		api.AssertIsEqual(b.Val, c.Digest[i].Val)
	}
	return nil
}

type (
	point  = sw_emulated.AffinePoint[emulated.Secp256k1Fp]
	scalar = emulated.Element[emulated.Secp256k1Fr]
)

// multiples multiplies points of secp256k1 in emulated fields, as the check of a signature does.
type multiples struct {
	Scalars []scalar
	Points  []point // Each point is the previous one times a scalar.
}

func newMultiples() frontend.Circuit {
	var c multiples
	_, p := secp256k1.Generators()
	for i := range 8 {
		c.Points = append(c.Points, point{
			X: emulated.ValueOf[emulated.Secp256k1Fp](p.X), Y: emulated.ValueOf[emulated.Secp256k1Fp](p.Y),
		})
		bytes := sha256.Sum256([]byte{byte(i)})
		factor := new(big.Int).SetBytes(bytes[1:])
		c.Scalars = append(c.Scalars, emulated.ValueOf[emulated.Secp256k1Fr](factor))
		p.ScalarMultiplication(&p, factor)
	}
	return &c
}

func (c *multiples) Define(api frontend.API) error {
	curve, err := sw_emulated.New[emulated.Secp256k1Fp, emulated.Secp256k1Fr](api, sw_emulated.GetSecp256k1Params())
	if err != nil {
		return err
	}
	for i := 1; i < len(c.Points); i++ {
		curve.AssertIsEqual(curve.ScalarMul(&c.Points[i-1], &c.Scalars[i-1]), &c.Points[i])
	}
	return nil
}
