package network

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/zkp-network/zkp-network/clients/go/internal/encode"
	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

const (
	maxPause      = time.Minute
	answerTimeout = 90 * time.Second
	// A cancelled call waits this long to learn the id of its task, and as long to cancel the task.
	cleanupTimeout = 2 * time.Second
)

var pauses = []time.Duration{
	100 * time.Millisecond, 300 * time.Millisecond, time.Second, 2 * time.Second, 4 * time.Second, 8 * time.Second,
}

type request struct {
	method, path   string
	member         string // A gateway's answer has this member.
	contentType    string // The default is JSON.
	body           []byte
	idempotencyKey string        // The default is a random one.
	taskID         string        // If it is set, the answer must be about this task.
	timeout        time.Duration // The default is answerTimeout.
	// If it is set, the retries never end.
	outlastsOutages bool
}

// detail says what is wrong with one part of a request.
type detail struct{ Pointer, Detail string }

func (d detail) String() string { return d.Pointer + ": " + d.Detail }

// call sends a request, and repeats it after transient failures. Each request may be repeated,
// because it has an idempotency key.
func (c *Client) call(ctx context.Context, r request, answer any) error {
	r.idempotencyKey = cmp.Or(r.idempotencyKey, rand.Text())
	for attempt := 0; ctx.Err() == nil; attempt++ {
		retryAfter, err := c.send(ctx, r, answer)
		if err == nil {
			return nil
		}
		if ctx.Err() != nil {
			break
		}
		if r.outlastsOutages && isPassing(err) {
			if attempt == max(c.retries, 0) {
				slog.WarnContext(ctx, "still waiting for the network: "+err.Message)
			}
		} else if attempt >= c.retries || !isPassing(err) {
			return err
		}
		select {
		case <-ctx.Done():
		case <-time.After(min(max(pauses[min(attempt, len(pauses)-1)], retryAfter), maxPause)):
		}
	}
	return encode.Cancellation(ctx)
}

// isForAnother reports whether a proxy has mixed up two answers. A gateway repeats the
// Idempotency-Key of each request, and an answer about a task names that.
func (r request) isForAnother(response *http.Response, members map[string]json.RawMessage) bool {
	key, id := response.Header.Get("Idempotency-Key"), members["task_id"]
	return (key != "" && key != r.idempotencyKey) || (r.taskID != "" && id != nil && string(id) != strconv.Quote(r.taskID))
}

func isPassing(err *zkp.Error) bool {
	switch err.Status {
	case 0:
		_, untrusted := errors.AsType[*tls.CertificateVerificationError](err.Cause)
		return !untrusted
	case http.StatusNotFound: // Some proxies, such as Traefik, answer this while no gateway is ready.
		return err.Code == zkp.CodeUnreachable
	case http.StatusRequestTimeout, http.StatusTooManyRequests,
		http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout:
		return err.Reason != zkp.ReasonOverQuota
	}
	return false
}

// discard tries once to delete something that would otherwise run to its end or expire.
func (c *Client) discard(ctx context.Context, path string) {
	r := request{method: http.MethodDelete, path: path, idempotencyKey: rand.Text(), timeout: cleanupTimeout}
	_, _ = c.send(context.WithoutCancel(ctx), r, new(struct{}))
}

func (c *Client) send(ctx context.Context, r request, answer any) (retryAfter time.Duration, _ *zkp.Error) {
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), cmp.Or(r.timeout, answerTimeout))
	defer cancel()
	end := cancel
	if r.method == http.MethodPost { // Its answer names what a cancelled call must delete.
		end = func() { time.AfterFunc(cleanupTimeout, cancel) }
	}
	defer context.AfterFunc(ctx, end)()

	response, body, err := c.exchange(limited, r)
	if err != nil {
		return 0, &zkp.Error{Code: zkp.CodeUnreachable, Message: fmt.Sprintf("%s does not answer: %v", c.url, err), Cause: err}
	}
	var members map[string]json.RawMessage
	_ = json.Unmarshal(body, &members) // Anything but an object has no members.
	if r.isForAnother(response, members) {
		return 0, &zkp.Error{Code: zkp.CodeUnreachable, Message: c.url + " has sent the answer to another request"}
	}
	if response.StatusCode < 300 && members[r.member] != nil && json.Unmarshal(body, answer) == nil {
		return 0, nil
	}
	seconds, _ := strconv.ParseUint(response.Header.Get("Retry-After"), 10, 16)
	return time.Duration(seconds) * time.Second, c.errorOf(r, response.StatusCode, body)
}

func (c *Client) exchange(ctx context.Context, r request) (*http.Response, []byte, error) {
	outgoing, err := http.NewRequestWithContext(ctx, r.method, c.url+"/api/v1"+r.path, bytes.NewReader(r.body))
	if err != nil {
		return nil, nil, err
	}
	if r.body != nil {
		outgoing.Header.Set("Content-Type", cmp.Or(r.contentType, "application/json"))
	}
	outgoing.Header.Set("Idempotency-Key", r.idempotencyKey)
	if c.apiKey != "" {
		outgoing.Header.Set("Authorization", "Bearer "+c.apiKey)
	}
	response, err := c.http.Do(outgoing)
	if err != nil {
		return nil, nil, err
	}
	body, err := io.ReadAll(response.Body)
	return response, body, errors.Join(err, response.Body.Close())
}

func (c *Client) errorOf(r request, status int, body []byte) *zkp.Error {
	var problem struct {
		Type, Detail, Subject string
		Reason                zkp.Reason
		Errors                []detail
		NextCursor            string `json:"next_cursor"`
	}
	err := json.Unmarshal(body, &problem)
	code, isOurs := strings.CutPrefix(problem.Type, "urn:zkp:problem:")
	if err != nil || !isOurs {
		message := fmt.Sprintf("%s: the answer with status %d is not from a gateway", c.url, status)
		return &zkp.Error{Code: zkp.CodeUnreachable, Message: message, Status: status}
	}
	if refusal := timingRefusal(status, problem.Errors); refusal != nil && r.path == "/proof" {
		return refusal
	}
	message := problem.Detail
	for _, wrong := range problem.Errors {
		if wrong.Detail == message {
			message = wrong.String()
		} else if wrong.String() != problem.Detail {
			message += "\n" + wrong.String()
		}
	}
	refusal := &zkp.Error{Code: zkp.Code(code), Reason: problem.Reason, Subject: problem.Subject, Message: message, Status: status}
	if problem.NextCursor != "" {
		refusal.Cause = &LostCursorError{NextCursor: problem.NextCursor}
	}
	return refusal
}
