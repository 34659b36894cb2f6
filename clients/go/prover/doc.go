// Package prover calculates witnesses, and makes and verifies proofs, for circom circuits in this
// process. It needs cgo, and finds libzkp with pkg-config. Its errors are *zkp.Error.
package prover
