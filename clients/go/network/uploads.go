package network

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"strings"

	"github.com/zkp-network/zkp-network/clients/go/internal/encode"
	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

const (
	// Calls with the same file share an upload, and in each round only one of them gets it.
	rounds       = 64
	copiedAtOnce = 1 << 20
)

// upload is a file that goes to the gateway in parts. The gateway knows an open upload by the
// file's SHA-256, so a repeated call sends only what is missing.
type upload struct {
	kind, circuit string // Only a witness has a circuit.
	content       io.ReadSeeker
	id            string
}

// withUploads sends the files, and then calls use, which needs their ids.
func (c *Client) withUploads(ctx context.Context, uploads []*upload, progress zkp.Progress, use func() error) error {
	attempt := func() error {
		for _, u := range uploads {
			if err := c.sendFile(ctx, u, progress); err != nil {
				return err
			}
		}
		return use()
	}
	for round := 1; ; round++ {
		if err := attempt(); round == rounds || !errors.Is(err, zkp.ReasonUploadLost) {
			return err
		}
	}
}

func (c *Client) sendFile(ctx context.Context, u *upload, progress zkp.Progress) error {
	if u.content == nil {
		return wrongArgument("the %s is nil", u.kind)
	}
	digest := sha256.New()
	size, err := u.copy(ctx, digest, 0, math.MaxInt64)
	if err != nil {
		return err
	}
	description := map[string]any{"kind": u.kind, "size_bytes": size, "sha256": hex.EncodeToString(digest.Sum(nil))}
	if u.kind == "witness" {
		description["circuit_type"] = u.circuit
	}
	body, _ := json.Marshal(description) // It has only texts and a number.
	var open struct {
		ID           string  `json:"upload_id"`
		PartBytes    int64   `json:"part_bytes"`
		MissingParts []int64 `json:"missing_parts"`
	}
	if err := c.call(ctx, request{method: http.MethodPost, path: "/uploads", member: "upload_id", body: body}, &open); err != nil {
		return err
	}
	u.id = open.ID

	for i, number := range open.MissingParts {
		var part bytes.Buffer
		if _, err := u.copy(ctx, &part, number*open.PartBytes, open.PartBytes); err != nil {
			return err
		}
		if err := c.call(ctx, request{
			method: http.MethodPut, path: fmt.Sprintf("/uploads/%s/parts/%d", u.id, number),
			contentType: "application/octet-stream", body: part.Bytes(), member: "upload_id",
		}, new(struct{})); err != nil {
			return err
		}
		if progress != nil {
			progress(zkp.StageUpload, float64(i+1)/float64(len(open.MissingParts)))
		}
	}
	return nil
}

// copy writes at most limit bytes of the file, from the offset on.
func (u *upload) copy(ctx context.Context, to io.Writer, offset, limit int64) (size int64, err error) {
	_, err = u.content.Seek(offset, io.SeekStart)
	for err == nil && size < limit {
		if ctx.Err() != nil {
			return 0, encode.Cancellation(ctx)
		}
		var copied int64
		copied, err = io.CopyN(to, u.content, min(limit-size, copiedAtOnce))
		size += copied
	}
	if err != nil && err != io.EOF {
		subject := strings.Replace(u.kind, "witness", "wtns", 1)
		return 0, &zkp.Error{Code: zkp.CodeIOError, Reason: zkp.ReasonIOError, Subject: subject, Message: subject + ": " + err.Error(), Cause: err}
	}
	return size, nil
}
