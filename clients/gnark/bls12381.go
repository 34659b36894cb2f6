package zkpgnark

import (
	bls12381 "github.com/consensys/gnark-crypto/ecc/bls12-381"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fr"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fr/fft"
	groth16 "github.com/consensys/gnark/backend/groth16/bls12-381"
	cs "github.com/consensys/gnark/constraint/bls12-381"
)

var bls12381Library = library[fr.Element, bls12381.G1Affine, bls12381.G2Affine]{curve: "bls12-381"}

// BLS12381 implements gnark's groth16.Accelerator for BLS12-381. It is safe for concurrent use.
type BLS12381 struct{}

// MultiExpG1 returns the sum of scalars[i] * bases[i].
func (BLS12381) MultiExpG1(bases []bls12381.G1Affine, scalars []fr.Element) (bls12381.G1Affine, error) {
	return bls12381Library.msmG1(bases, scalars)
}

// MultiExpG2 returns the sum of scalars[i] * bases[i].
func (BLS12381) MultiExpG2(bases []bls12381.G2Affine, scalars []fr.Element) (bls12381.G2Affine, error) {
	return bls12381Library.msmG2(bases, scalars)
}

// ComputeH returns the coefficients of (a b - c) / (X^n - 1), in the bit-reversed order of gnark's
// keys. It does not read c, whose values are the products of those of a and b.
func (BLS12381) ComputeH(a, b, _ []fr.Element, domain *fft.Domain) ([]fr.Element, error) {
	h := make([]fr.Element, domain.Cardinality)
	if err := bls12381Library.quotient(a, b, domain.Generator, h); err != nil {
		return nil, err
	}
	return h, nil
}

func proveBLS12381(pk *groth16.ProvingKey, s statement) (*groth16.Proof, error) {
	p := prover[fr.Element, *fr.Element, bls12381.G1Affine, bls12381.G2Affine]{
		library: bls12381Library,
		key: provingKey[fr.Element, bls12381.G1Affine, bls12381.G2Affine]{
			root: pk.Domain.Generator, size: int(pk.Domain.Cardinality),
			alpha: pk.G1.Alpha, beta1: pk.G1.Beta, delta1: pk.G1.Delta,
			beta2: pk.G2.Beta, delta2: pk.G2.Delta,
			a: pk.G1.A, b1: pk.G1.B, b2: pk.G2.B, k: pk.G1.K, z: pk.G1.Z,
			notInA: pk.InfinityA, notInB: pk.InfinityB,
		},
		marshal: (*bls12381.G1Affine).Marshal,
		hash:    fr.Hash,
		solution: func(solved any) (wires, a, b []fr.Element) {
			solution := solved.(*cs.R1CSSolution)
			return solution.W, solution.A, solution.B
		},
	}
	for _, key := range pk.CommitmentKeys {
		p.key.addCommitment(key)
	}
	made, err := p.prove(s)
	if err != nil {
		return nil, err
	}
	return &groth16.Proof{
		Ar: made.a, Bs: made.b, Krs: made.c,
		Commitments: made.commitments, CommitmentPok: made.knowledge,
	}, nil
}
