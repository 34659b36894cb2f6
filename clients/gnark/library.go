//go:build cgo && !nolibzkp && (systemlibzkp || (linux && !android && (amd64 || arm64)))

// A release adds the static libraries of more systems, and changes the lines for the build: see packaging/go.

package zkpgnark

/*
#cgo pkg-config: zkp
#include <stdlib.h>
#include <zkp.h>

// For a void*, cgo checks the whole allocation around a slice, and panics if that has a pointer.
static zkp_error* msm(int group, const char* curve, char* points, char* scalars, size_t count,
                      zkp_job* job, void* sum) {
  return (group == 1 ? zkp_msm_g1 : zkp_msm_g2)(curve, points, scalars, count, job, sum);
}
static zkp_error* quotient(const char* curve, char* a, char* b, size_t count, void* root,
                           size_t size, zkp_job* job, char* h) {
  return zkp_quotient(curve, a, b, count, root, size, job, h);
}
*/
import "C"

import (
	"fmt"
	"runtime"
	"unsafe"
)

const hasLibrary = true

// library calls libzkp for one curve. gnark-crypto stores scalars and points as libzkp reads them,
// so slices are passed without a copy.
type library[Fr, G1, G2 any] struct {
	curve string
}

// gnark starts five MSMs at once. A large one keeps at least eight cores busy, so further ones wait
// for a slot, which saves memory and room in the caches.
var largeSlots = make(chan struct{}, (runtime.GOMAXPROCS(0)+7)/8)

const largeCount = 1 << 18

func (l library[Fr, G1, G2]) msmG1(points []G1, scalars []Fr) (G1, error) {
	return msm(l.curve, 1, points, scalars)
}

func (l library[Fr, G1, G2]) msmG2(points []G2, scalars []Fr) (G2, error) {
	return msm(l.curve, 2, points, scalars)
}

func msm[Fr, Point any](curveName string, group C.int, points []Point, scalars []Fr) (sum Point, err error) {
	if len(points) != len(scalars) {
		return sum, fmt.Errorf("zkpgnark: %d points have %d scalars", len(points), len(scalars))
	}
	if len(points) >= largeCount {
		largeSlots <- struct{}{}
		defer func() { <-largeSlots }()
	}
	err = call(curveName, func(curve *C.char, job *C.zkp_job) *C.zkp_error {
		count := C.size_t(len(points))
		return C.msm(group, curve, data(points), data(scalars), count, job, unsafe.Pointer(&sum))
	})
	return sum, err
}

// quotient writes to h, which has one element for each power of the root.
func (l library[Fr, G1, G2]) quotient(a, b []Fr, root Fr, h []Fr) error {
	if len(a) != len(b) {
		return fmt.Errorf("zkpgnark: a has %d values, and b has %d", len(a), len(b))
	}
	return call(l.curve, func(curve *C.char, job *C.zkp_job) *C.zkp_error {
		count, size := C.size_t(len(a)), C.size_t(len(h))
		return C.quotient(curve, data(a), data(b), count, unsafe.Pointer(&root), size, job, data(h))
	})
}

func data[T any](list []T) *C.char {
	if len(list) == 0 {
		return nil
	}
	return (*C.char)(unsafe.Pointer(&list[0]))
}

// call runs a function of libzkp on at most GOMAXPROCS threads, which is gnark's own limit.
func call(curve string, function func(*C.char, *C.zkp_job) *C.zkp_error) error {
	var job *C.zkp_job
	if err := toError(C.zkp_job_new(&job)); err != nil {
		return err
	}
	defer C.zkp_job_free(job)
	C.zkp_job_set_threads(job, C.uint(runtime.GOMAXPROCS(0)))
	name := C.CString(curve)
	defer C.free(unsafe.Pointer(name))
	return toError(function(name, job))
}

func toError(failure *C.zkp_error) error {
	if failure == nil {
		return nil
	}
	defer C.zkp_error_free(failure)
	return fmt.Errorf("zkpgnark: %s", C.GoString(C.zkp_error_message(failure)))
}
