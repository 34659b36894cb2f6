package network

import (
	"bytes"
	"context"
	"errors"
	"io"
	"testing"

	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// cancellingFile cancels a call when it is first read.
type cancellingFile struct {
	io.ReadSeeker
	cancel func()
}

func (f cancellingFile) Read(to []byte) (int, error) {
	f.cancel()
	return f.ReadSeeker.Read(to)
}

func TestCancellingEndsTheHashingOfAFile(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	content := bytes.NewReader(make([]byte, 4*copiedAtOnce))
	err := new(Client).sendFile(ctx, &upload{kind: "zkey", content: cancellingFile{content, cancel}}, nil)
	if !errors.Is(err, zkp.CodeCancelled) || content.Len() == 0 {
		t.Errorf("got %v, with %d bytes left", err, content.Len())
	}
}
