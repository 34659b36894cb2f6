// Command prove prints a proof, and on standard error its public signals.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"

	"github.com/zkp-network/zkp-network/clients/go/prover"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "prove:", err)
		os.Exit(1)
	}
}

func run(arguments []string) error {
	if len(arguments) != 3 {
		return errors.New("usage: prove INPUT WASM ZKEY")
	}
	inputs, err := os.ReadFile(arguments[0])
	if err != nil {
		return err
	}
	circuit, err := prover.Open(arguments[1], arguments[2])
	if err != nil {
		return err
	}
	defer circuit.Close()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	result, err := circuit.FullProve(ctx, inputs)
	if err != nil {
		return err
	}
	fmt.Println(string(result.Proof))
	fmt.Fprintf(os.Stderr, "public signals: %q\n", result.PublicSignals)
	return nil
}
