// Package encode makes the values that the packages prover and network both need.
package encode

import (
	"context"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"reflect"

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
		return []byte(text), nil
	}
	// This comes first because it detects cycles. Its message could quote a secret.
	text, err := json.Marshal(inputs)
	if err != nil {
		return nil, wrongInput(fmt.Sprintf("inputs: encoding/json cannot encode them (%T)", err))
	}
	if place, problem := findPitfall(reflect.ValueOf(inputs)); problem != "" {
		return nil, wrongInput(fmt.Sprintf("inputs%s: %s", place, problem))
	}
	return text, nil
}

func wrongInput(message string) error {
	return &zkp.Error{Code: zkp.CodeInvalidArgument, Reason: zkp.ReasonWrongInput, Subject: "inputs", Message: message}
}

// findPitfall looks for a value whose JSON could be read as another number than the caller means.
func findPitfall(value reflect.Value) (place, problem string) {
	if !value.IsValid() || encodesItself(value) {
		return "", ""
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

func encodesItself(value reflect.Value) bool {
	return value.Type().Implements(reflect.TypeFor[json.Marshaler]()) ||
		value.Type().Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

// Cancellation returns the error of a call whose context is done.
func Cancellation(ctx context.Context) *zkp.Error {
	cause := context.Cause(ctx)
	return &zkp.Error{Code: zkp.CodeCancelled, Message: cause.Error(), Cause: errors.Join(ctx.Err(), cause)}
}
