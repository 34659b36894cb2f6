// Package network proves circom circuits on a network. It needs neither cgo nor libzkp. Its errors
// are *zkp.Error, and its warnings go to slog's default logger.
package network

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/zkp-network/zkp-network/clients/go/internal/encode"
	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// The gateway checks all points of a key before it answers.
const registrationTimeout = time.Hour

const nameRule = "a name begins with a letter, and has only letters, digits, '_', '-' and '.'"

var (
	visibleText = regexp.MustCompile(`^[!-~]{1,255}$`)
	// A built-in circuit's sizes are a second part of the path, as in merkle_tree/3,2.
	circuitName = regexp.MustCompile(`^[A-Za-z][\w.@:-]*(/[\d,]+)?$`)
)

// Config says how to reach the gateway of a network. Its zero value is for `zkp dev`.
type Config struct {
	// URL is by default the variable ZKP_URL, or else http://localhost:8080.
	URL string
	// APIKey is by default the variable ZKP_API_KEY.
	APIKey string
	// AllowHTTP permits plain HTTP to another machine, if the connection is encrypted in another way.
	AllowHTTP bool
	// Retries says how often a request is repeated if it gets no answer, or if the gateway asks for
	// that. The default is 6, and a negative number means never.
	Retries int
	// HTTPClient can supply certificates or a proxy. The client copies it, and follows no redirects.
	HTTPClient *http.Client
	// AllowInsecureSetup lets tests register a key with which anyone can forge proofs. So does the
	// variable ZKP_ALLOW_INSECURE_SETUP=true.
	AllowInsecureSetup bool
}

// Client is a connection to a gateway. It is safe for concurrent use.
type Client struct {
	url, apiKey string
	retries     int
	http        http.Client

	allowsInsecureSetup bool
}

// NewClient checks the configuration, but sends nothing.
func NewClient(config Config) (*Client, error) {
	c := &Client{
		url:     strings.TrimRight(cmp.Or(config.URL, os.Getenv("ZKP_URL"), "http://localhost:8080"), "/ \r\n"),
		apiKey:  strings.TrimSpace(cmp.Or(config.APIKey, os.Getenv("ZKP_API_KEY"))),
		retries: cmp.Or(config.Retries, len(pauses)),
		http:    *cmp.Or(config.HTTPClient, http.DefaultClient),

		allowsInsecureSetup: config.AllowInsecureSetup,
	}
	// A redirect could send the inputs to another server.
	c.http.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	parts, err := url.Parse(c.url)
	if err != nil || (parts.Scheme != "http" && parts.Scheme != "https") || parts.Hostname() == "" || parts.User != nil ||
		strings.ContainsAny(c.url, "?#") || !isPort(parts.Port()) {
		return nil, wrongArgument("want a URL like https://HOST:PORT/PATH, or with http://, and without a user, ? or #")
	}
	address, _ := netip.ParseAddr(parts.Hostname())
	if parts.Scheme == "http" && !config.AllowHTTP && parts.Hostname() != "localhost" && !address.IsLoopback() {
		return nil, wrongArgument("others could read the inputs on their way to %s: use https://", parts.Hostname())
	}
	if strings.ContainsFunc(c.apiKey, func(r rune) bool { return r < '!' || r > '~' }) {
		return nil, wrongArgument("the API key has a character that no key has")
	}
	return c, nil
}

// Register registers a circuit, and returns its version, such as "vote@1". The same files get the
// same version again. They are sent in parts, from their beginnings. progress may be nil.
func (c *Client) Register(ctx context.Context, name string, wasm, zkey io.ReadSeeker, progress zkp.Progress) (string, error) {
	return c.RegisterWithTiming(ctx, name, wasm, zkey, "", progress)
}

// RegisterWithTiming works like Register, and sets the timing of all proofs of the version. If the
// timing is empty, ZKP_TIMING=uniform applies, and otherwise a new version is uniform.
func (c *Client) RegisterWithTiming(ctx context.Context, name string, wasm, zkey io.ReadSeeker, timing zkp.Timing,
	progress zkp.Progress,
) (string, error) {
	isUniform, err := asksForUniform(timing)
	if err != nil {
		return "", err
	}
	if isUniform {
		timing = zkp.TimingUniform
	}
	path, err := circuitPath(name)
	if err != nil {
		return "", err
	}
	if c.allowsInsecureSetup || encode.AllowsInsecureSetup() {
		path += "?allow_insecure_setup=true"
	}
	var answer struct {
		Circuit     string
		KeyWarnings []string `json:"key_warnings"`
		Warnings    []struct{ Detail string }
	}
	uploads := []*upload{{kind: "wasm", content: wasm}, {kind: "zkey", content: zkey}}
	err = c.withUploads(ctx, uploads, progress, func() error {
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		for _, u := range uploads {
			_ = form.WriteField(u.kind+"_upload", u.id) // A buffer does not fail.
		}
		if timing != "" {
			_ = form.WriteField("timing", string(timing))
		}
		_ = form.Close()
		return c.call(ctx, request{
			method: http.MethodPut, path: path, member: "circuit", timeout: registrationTimeout,
			contentType: form.FormDataContentType(), body: body.Bytes(),
		}, &answer)
	})
	for _, warning := range answer.KeyWarnings {
		slog.WarnContext(ctx, warning)
	}
	for _, warning := range answer.Warnings {
		slog.WarnContext(ctx, warning.Detail)
	}
	return answer.Circuit, err
}

// TimingOf returns the timing of a circuit's proofs. It is empty while a built-in circuit has no key.
func (c *Client) TimingOf(ctx context.Context, circuit string) (zkp.Timing, error) {
	var answer struct{ Timing zkp.Timing }
	path, err := circuitPath(circuit)
	if err == nil {
		err = c.call(ctx, request{method: http.MethodGet, path: path, member: "circuit"}, &answer)
	}
	return answer.Timing, err
}

// VerificationKey returns the verification key of a circuit, such as the one that a Result names.
func (c *Client) VerificationKey(ctx context.Context, circuit string) (key json.RawMessage, err error) {
	path, err := circuitPath(circuit)
	if err == nil {
		err = c.call(ctx, request{method: http.MethodGet, path: path + "/verification_key.json", member: "protocol"}, &key)
	}
	return key, err
}

func circuitPath(circuit string) (string, error) {
	if !circuitName.MatchString(circuit) {
		return "", wrongArgument("%q cannot be the name of a circuit: %s", circuit, nameRule)
	}
	return "/circuits/" + circuit, nil
}

func wrongArgument(format string, arguments ...any) error {
	return &zkp.Error{Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonWrongArguments, Message: fmt.Sprintf(format, arguments...)}
}

func isPort(digits string) bool {
	_, err := strconv.ParseUint("0"+digits, 10, 16)
	return err == nil
}
