// Package prover calculates witnesses, and makes and verifies proofs, for circom circuits in this
// process. It needs cgo, and finds libzkp with pkg-config. Its errors are *zkp.Error. A build without
// cgo compiles, and each call then fails with zkp.CodeUnsupported.
package prover
