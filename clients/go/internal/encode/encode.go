// Package encode makes the values that the packages prover and network both need.
package encode

import (
	"bytes"
	"context"
	"encoding"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"reflect"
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
	if place, problem := findPitfall(reflect.ValueOf(inputs)); problem != "" {
		return nil, wrongInput(fmt.Sprintf("inputs%s: %s", place, problem))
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
	var syntax *json.SyntaxError
	if errors.As(json.Unmarshal(content, &text), &syntax) {
		line := 1 + bytes.Count(content[:syntax.Offset], []byte("\n"))
		return nil, wrongInput(fmt.Sprintf("inputs: want uncompressed JSON, but line %d is not valid", line))
	}
	return text, nil
}

func wrongInput(message string) error {
	return &zkp.Error{Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonWrongInput, Subject: "inputs", Message: message}
}

// findPitfall looks for a value whose JSON could be read as another number than the caller means.
func findPitfall(value reflect.Value) (place, problem string) {
	if !value.IsValid() || encodesItself(value.Type()) {
		return "", ""
	}
	if encodesItself(reflect.PointerTo(value.Type())) {
		if value.CanAddr() {
			return "", ""
		}
		return "", fmt.Sprintf("encoding/json needs a pointer to a %s", value.Type())
	}
	visit := func(name any, part reflect.Value) {
		if place, problem = findPitfall(part); problem != "" {
			place = fmt.Sprint("/", name, place)
		}
	}
	switch value.Kind() {
	case reflect.Float32, reflect.Float64:
		if math.Abs(value.Float()) >= 1<<53 || (value.Kind() == reflect.Float32 && math.Abs(value.Float()) >= 1<<24) {
			return "", "the float may have lost digits; use a string, a *big.Int or a json.Number"
		}
	case reflect.Interface, reflect.Pointer:
		return findPitfall(value.Elem())
	case reflect.Slice, reflect.Array:
		if value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8 {
			return "", "encoding/json writes a []byte in base64; use an array or a []int"
		}
		for i := 0; i < value.Len() && problem == ""; i++ {
			visit(i, value.Index(i))
		}
	case reflect.Map:
		for entry := value.MapRange(); problem == "" && entry.Next(); {
			visit(entry.Key(), entry.Value())
		}
	case reflect.Struct:
		for i := 0; i < value.NumField() && problem == ""; i++ {
			if field := value.Type().Field(i); (field.IsExported() || field.Anonymous) && field.Tag.Get("json") != "-" {
				visit(field.Name, value.Field(i))
			}
		}
	}
	return place, problem
}

func encodesItself(t reflect.Type) bool {
	return t.Implements(reflect.TypeFor[json.Marshaler]()) ||
		t.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

// Cancellation returns the error of a call whose context is done.
func Cancellation(ctx context.Context) *zkp.Error {
	cause := context.Cause(ctx)
	return &zkp.Error{Code: zkp.CodeCancelled, Message: cause.Error(), Cause: errors.Join(ctx.Err(), cause)}
}
