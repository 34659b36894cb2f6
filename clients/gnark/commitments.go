package zkpgnark

import (
	"hash"
	"math/big"
	"sync"

	"github.com/consensys/gnark/constraint"
	"github.com/consensys/gnark/constraint/solver"
	"github.com/consensys/gnark/frontend/cs"
)

// gnark extends Groth16 with Pedersen commitments to private wires, from which a circuit derives
// random challenges (Belling, Soleimanian, Bégassat 2022). Its verifier dictates the bytes that
// this file hashes.

const (
	scalarBytes   = 32
	foldingDomain = "G16-BSB22"
)

// commitmentHint answers the solver when it needs a challenge. The hint's inputs are the number of
// the commitment, the public values to hash, and the private values to commit to.
func (p *prover[Fr, P, G1, G2]) commitmentHint(commitments constraint.Groth16Commitments, hasher hash.Hash) solver.Option {
	var hashing sync.Mutex // The solver may run several hints at once.
	p.proof.commitments, p.committed = make([]G1, len(commitments)), make([][]Fr, len(commitments))

	hint := func(modulus *big.Int, inputs, outputs []*big.Int) (err error) {
		number := inputs[0].Int64()
		end := 1 + len(commitments[number].PublicAndCommitmentCommitted)
		public, private := inputs[1:end], inputs[end:]
		values, point := make([]Fr, len(private)), &p.proof.commitments[number]
		for i, value := range private {
			P(&values[i]).SetBigInt(value)
		}
		p.committed[number] = values
		if *point, err = p.library.msmG1(p.key.bases[number], values); err != nil {
			return err
		}

		hashing.Lock()
		defer hashing.Unlock()
		digest, err := p.challenge(hasher, constraint.SerializeCommitment(p.marshal(point), public, scalarBytes))
		outputs[0].Mod(new(big.Int).SetBytes(digest), modulus)
		return err
	}
	return solver.OverrideHint(solver.GetHintID(cs.Bsb22CommitmentComputePlaceholder), hint)
}

// challenge returns a big-endian number. Without a hasher, it hashes to the field as in RFC 9380.
func (p *prover[Fr, P, G1, G2]) challenge(hasher hash.Hash, message []byte) ([]byte, error) {
	if hasher == nil {
		elements, err := p.hash(message, []byte(constraint.CommitmentDst), 1)
		if err != nil {
			return nil, err
		}
		return P(&elements[0]).Marshal(), nil
	}
	defer hasher.Reset()
	_, err := hasher.Write(message)
	if hasher.Size() < scalarBytes {
		return hasher.Sum(nil)[:hasher.Size()], err
	}
	return hasher.Sum(nil)[:scalarBytes], err
}

// proveKnowledge proves knowledge of each commitment's values. It folds these proofs into one, with
// the powers of a hash of all challenges.
func (p *prover[Fr, P, G1, G2]) proveKnowledge(commitments constraint.Groth16Commitments, wires []Fr) error {
	var challenges []byte
	for _, commitment := range commitments {
		challenges = append(challenges, P(&wires[commitment.CommitmentIndex]).Marshal()...)
	}
	ratio, err := p.hash(challenges, []byte(foldingDomain), 1)
	if err != nil {
		return err
	}
	proofs, powers := make([]G1, len(commitments)), make([]Fr, len(commitments))
	var power Fr
	P(&power).SetOne()
	for i := range commitments {
		if proofs[i], err = p.library.msmG1(p.key.sigmaBases[i], p.committed[i]); err != nil {
			return err
		}
		powers[i] = power
		P(&power).Mul(&power, &ratio[0])
	}
	p.proof.knowledge, err = p.library.msmG1(proofs, powers)
	return err
}
