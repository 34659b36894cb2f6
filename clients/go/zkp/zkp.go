// Package zkp has the results and errors that the packages prover and network share.
package zkp

import "encoding/json"

// Result has the contents of snarkjs' proof.json and public.json.
type Result struct {
	Proof         json.RawMessage `json:"proof"`
	PublicSignals []string        `json:"public_signals"`
}

// Stage is a part of the work of a call.
type Stage string

// The stages, in their order. A network reports the witness as a part of the proof.
const (
	StageUpload  Stage = "upload"
	StageWitness Stage = "witness"
	StageProof   Stage = "proof"
)

// Progress gets the finished fraction of a stage, from 0 to 1. One call runs it on one goroutine at
// a time, and never after it has returned.
type Progress func(stage Stage, fraction float64)

// Timing says what the time of a proof may reveal about private inputs.
type Timing string

// With TimingUniform, which is the default, the work is the same for all inputs. With TimingFastest,
// a proof skips all work that its witness allows. TimingDefault means uniform work, and demands
// nothing of a network.
const (
	TimingDefault Timing = "default"
	TimingFastest Timing = "fastest"
	TimingUniform Timing = "uniform"
)
