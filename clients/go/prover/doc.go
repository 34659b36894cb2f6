// Package prover calculates witnesses, and makes and verifies proofs, for circom circuits in this
// process. Its errors are *zkp.Error.
//
// It needs cgo. A build without cgo compiles, and each call then fails with zkp.CodeUnsupported. A release
// of the module contains libzkp. Any other commit finds it with pkg-config, and so does the build tag systemlibzkp.
package prover
