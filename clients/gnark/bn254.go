package zkpgnark

import (
	"github.com/consensys/gnark-crypto/ecc/bn254"
	"github.com/consensys/gnark-crypto/ecc/bn254/fr"
	"github.com/consensys/gnark-crypto/ecc/bn254/fr/fft"
	groth16 "github.com/consensys/gnark/backend/groth16/bn254"
	cs "github.com/consensys/gnark/constraint/bn254"
)

var bn254Library = library[fr.Element, bn254.G1Affine, bn254.G2Affine]{curve: "bn254"}

// BN254 implements gnark's groth16.Accelerator for BN254. It is safe for concurrent use.
type BN254 struct{}

// MultiExpG1 returns the sum of scalars[i] * bases[i].
func (BN254) MultiExpG1(bases []bn254.G1Affine, scalars []fr.Element) (bn254.G1Affine, error) {
	return bn254Library.msmG1(bases, scalars)
}

// MultiExpG2 returns the sum of scalars[i] * bases[i].
func (BN254) MultiExpG2(bases []bn254.G2Affine, scalars []fr.Element) (bn254.G2Affine, error) {
	return bn254Library.msmG2(bases, scalars)
}

// ComputeH returns the coefficients of (a b - c) / (X^n - 1), in the bit-reversed order of gnark's
// keys. It does not read c, whose values are the products of those of a and b.
func (BN254) ComputeH(a, b, _ []fr.Element, domain *fft.Domain) ([]fr.Element, error) {
	h := make([]fr.Element, domain.Cardinality)
	if err := bn254Library.quotient(a, b, domain.Generator, h); err != nil {
		return nil, err
	}
	return h, nil
}

func proveBN254(pk *groth16.ProvingKey, s statement) (*groth16.Proof, error) {
	p := prover[fr.Element, *fr.Element, bn254.G1Affine, bn254.G2Affine]{
		library: bn254Library,
		key: provingKey[fr.Element, bn254.G1Affine, bn254.G2Affine]{
			root: pk.Domain.Generator, size: int(pk.Domain.Cardinality),
			alpha: pk.G1.Alpha, beta1: pk.G1.Beta, delta1: pk.G1.Delta,
			beta2: pk.G2.Beta, delta2: pk.G2.Delta,
			a: pk.G1.A, b1: pk.G1.B, b2: pk.G2.B, k: pk.G1.K, z: pk.G1.Z,
			notInA: pk.InfinityA, notInB: pk.InfinityB,
		},
		marshal: (*bn254.G1Affine).Marshal,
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
