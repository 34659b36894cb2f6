// Command benchmark measures groth16.Prove and zkpgnark.Prove in turn, including the solver. Each
// proof has a process of its own, and gnark verifies it.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/consensys/gnark-crypto/ecc"
	"github.com/consensys/gnark/backend/groth16"
	"github.com/consensys/gnark/frontend"
	"github.com/consensys/gnark/frontend/cs/r1cs"
	"github.com/consensys/gnark/logger"

	zkpgnark "github.com/zkp-network/zkp-network/clients/gnark"
)

var (
	circuitName = flag.String("circuit", "mimc", "mimc, sha256 or emulated")
	curveName   = flag.String("curve", "bn254", "bn254 or bls12_381")
	rounds      = flag.Int("rounds", 5, "the number of proofs of each prover")
	folder      = flag.String("keys", os.TempDir(), "the folder that keeps circuits and keys for later runs")
	proverName  = flag.String("prover", "", "gnark or zkp: makes one proof, and prints its seconds and peak MiB")
)

func main() {
	flag.Parse()
	logger.Disable()
	curve := must(ecc.IDFromString(*curveName))
	if circuits[*circuitName] == nil || *rounds < 1 {
		flag.Usage()
		os.Exit(2)
	}
	path := filepath.Join(*folder, fmt.Sprintf("gnark-%s-%s", *circuitName, curve))
	if *proverName != "" {
		proveOnce(curve, path)
		return
	}
	if _, err := os.Stat(path); err != nil {
		setUp(curve, path)
	}
	compare()
}

func setUp(curve ecc.ID, path string) {
	system := must(frontend.Compile(curve.ScalarField(), r1cs.NewBuilder, circuits[*circuitName]()))
	log.Printf("making a key for %d constraints", system.GetNbConstraints())
	pk, vk, err := groth16.Setup(system)
	check(err)
	file := must(os.CreateTemp(*folder, "gnark-"))
	must(system.WriteTo(file))
	must(vk.WriteTo(file))
	check(pk.WriteDump(file))
	check(file.Close())
	check(os.Rename(file.Name(), path))
	debug.FreeOSMemory()
}

func compare() {
	var seconds, mebibytes [2][]float64
	for range *rounds {
		for i, name := range []string{"gnark", "zkp"} {
			child := exec.Command(must(os.Executable()), append(os.Args[1:], "-prover", name)...)
			child.Stderr = os.Stderr
			var took, peak float64
			must(fmt.Sscan(string(must(child.Output())), &took, &peak))
			seconds[i], mebibytes[i] = append(seconds[i], took), append(mebibytes[i], peak)
		}
	}
	theirs, ours := median(seconds[0]), median(seconds[1])
	fmt.Printf("%s on %s: gnark %.2f s and %.0f MiB, zkp %.2f s and %.0f MiB, %.2f times as fast\n",
		*circuitName, *curveName, theirs, median(mebibytes[0]), ours, median(mebibytes[1]), theirs/ours)
}

func proveOnce(curve ecc.ID, path string) {
	system, pk, vk := groth16.NewCS(curve), groth16.NewProvingKey(curve), groth16.NewVerifyingKey(curve)
	var file io.Reader = bufio.NewReader(must(os.Open(path)))
	must(system.ReadFrom(file))
	must(vk.ReadFrom(file))
	check(pk.ReadDump(file))
	witness := must(frontend.NewWitness(circuits[*circuitName](), curve.ScalarField()))
	prove := groth16.Prove
	if *proverName == "zkp" {
		prove = zkpgnark.Prove
	}

	// The peak includes the circuit and the key, but not the garbage from loading them.
	debug.FreeOSMemory()
	check(os.WriteFile("/proc/self/clear_refs", []byte("5"), 0))
	start := time.Now()
	proof := must(prove(system, pk, witness))
	took := time.Since(start)
	_, status, _ := strings.Cut(string(must(os.ReadFile("/proc/self/status"))), "VmHWM:")
	var peakKiB float64
	must(fmt.Sscan(status, &peakKiB))

	check(groth16.Verify(proof, vk, must(witness.Public())))
	fmt.Println(took.Seconds(), peakKiB/1024)
}

func median(values []float64) float64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
