// Package encode makes the values that the packages prover and network both need.
package encode

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf16"

	"github.com/zkp-network/zkp-network/clients/go/zkp"
)

// Inputs returns the JSON of a circuit's inputs. Bytes and strings are JSON already.
func Inputs(inputs any) ([]byte, error) {
	switch text := inputs.(type) {
	case json.RawMessage:
		return text, nil
	case []byte:
		return text, nil
	case string:
		if !strings.HasPrefix(strings.TrimLeft(text, "\ufeff \t\r\n"), "{") {
			return nil, wrongInput("inputs: a string must be the text of a JSON object, and not a path")
		}
		return []byte(text), nil
	case io.Reader:
		return nil, wrongInput("inputs: want the content of the file, and not a reader")
	}
	// This comes first because it detects cycles. Its message could quote a secret.
	text, err := json.Marshal(inputs)
	if err != nil {
		return nil, wrongInput(fmt.Sprintf("inputs: encoding/json cannot encode them (%T)", err))
	}
	if text, err = withExactNumbers(inputs, text); err != nil {
		return nil, err
	}
	return stringOrNumber.ReplaceAllFunc(text, quoteIfLarge), nil
}

var stringOrNumber = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[-\d][-+.\deE]*`)

// quoteIfLarge avoids the warning that a large number without quotes may have been rounded.
func quoteIfLarge(token []byte) []byte {
	if len(token) > 15 && len(bytes.Trim(token, "0123456789")) == 0 {
		return fmt.Appendf(nil, `"%s"`, token)
	}
	return token
}

// Text returns JSON in UTF-8 without a byte order mark, so that a request can contain it.
func Text(content []byte) (json.RawMessage, error) {
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		if len(content) >= 2 && len(content)%2 == 0 && order.Uint16(content) == '\ufeff' {
			units := make([]uint16, len(content)/2)
			for i := range units {
				units[i] = order.Uint16(content[2*i:])
			}
			content = []byte(string(utf16.Decode(units)))
		}
	}
	content = bytes.TrimPrefix(content, []byte("\ufeff"))
	var text json.RawMessage
	if syntax, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(content, &text)); ok {
		line := 1 + bytes.Count(content[:syntax.Offset], []byte("\n"))
		return nil, wrongInput(fmt.Sprintf("inputs: want plain JSON in UTF-8, but line %d is not valid", line))
	}
	return text, nil
}

func wrongInput(message string) error {
	return &zkp.Error{Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonWrongInput, Subject: "inputs", Message: message}
}

// Cancellation returns the error of a call whose context is done.
func Cancellation(ctx context.Context) *zkp.Error {
	cause := context.Cause(ctx)
	return &zkp.Error{Code: zkp.CodeCancelled, Message: cause.Error(), Cause: errors.Join(ctx.Err(), cause)}
}
