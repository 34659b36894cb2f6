package prover

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// test/languages has the cases that all languages share.

func openCount(t *testing.T) *Circuit {
	t.Helper()
	const files = "../../../src/bindings/c/testdata/count"
	circuit, err := Open(files+".wasm", files+".zkey")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(circuit.Close)
	return circuit
}

const endless = `{"n": -1, "index": 0}`

func TestADeadlineEndsACall(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Millisecond)
	defer cancel()
	_, err := openCount(t).FullProve(ctx, endless, WithThreads(1))
	if !errors.Is(err, context.DeadlineExceeded) || !errors.Is(err, zkp.CodeCancelled) || errors.Is(err, context.Canceled) {
		t.Error(err)
	}
}

func TestCloseWaitsForARunningCall(t *testing.T) {
	circuit, started, closed := openCount(t), make(chan struct{}, 1000), make(chan struct{})
	go func() {
		<-started
		circuit.Close()
		close(closed)
	}()
	inputs := `{"n": 100000, "index": 1}`
	report := WithProgress(func(zkp.Stage, float64) { started <- struct{}{} })
	if _, err := circuit.FullProve(context.Background(), inputs, report); err != nil {
		t.Error(err)
	}
	<-closed
	if _, err := circuit.FullProve(context.Background(), inputs); !errors.Is(err, zkp.ReasonWrongArguments) {
		t.Error(err)
	}
}
