package network

import (
	"cmp"
	"context"
	"log/slog"
	"net/http"
	"os"
	"sync"

	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// warnedCircuits has the versions of which warnIfTimeVaries has warned.
var warnedCircuits sync.Map

// asksForUniform reports whether a call's own timing, or else ZKP_TIMING, is named "uniform".
func asksForUniform(own zkp.Timing) (bool, error) {
	switch chosen := cmp.Or(own, zkp.Timing(os.Getenv("ZKP_TIMING"))); chosen {
	case zkp.TimingUniform:
		return true, nil
	case "", zkp.TimingDefault, zkp.TimingFastest:
		return false, nil
	default:
		return false, wrongArgument(`the timing or ZKP_TIMING is %q, expected "uniform" or "fastest"`, chosen)
	}
}

// timingRefusal returns the error for a task that was refused because of its timing, or else nil.
func timingRefusal(status int, details []detail) *zkp.Error {
	for _, wrong := range details {
		if status == http.StatusConflict && wrong.Pointer == "/timing" {
			message := `the timing "uniform" is not available: ` + wrong.Detail
			return &zkp.Error{Code: zkp.CodeUnsupported, Message: message, Status: status}
		}
	}
	return nil
}

// warnIfTimeVaries warns once for each version of a circuit.
func (t *task) warnIfTimeVaries(ctx context.Context) {
	if !t.WitnessTimeVaries {
		return
	}
	if _, hasWarned := warnedCircuits.LoadOrStore(t.Circuit, true); !hasWarned {
		slog.WarnContext(ctx, t.Circuit+": "+cmp.Or(t.WitnessTimeWarning, "the time of the witness program can reveal its inputs"))
	}
}
