//go:build go1.23 && cgo && !nolibzkp && (systemlibzkp || (linux && !android && (amd64 || arm64)))

package zkpgnark

import (
	"errors"
	"math/big"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/consensys/gnark-crypto/ecc"
	bls12381 "github.com/consensys/gnark-crypto/ecc/bls12-381"
	blsfr "github.com/consensys/gnark-crypto/ecc/bls12-381/fr"
	blsfft "github.com/consensys/gnark-crypto/ecc/bls12-381/fr/fft"
	"github.com/consensys/gnark-crypto/ecc/bn254"
	"github.com/consensys/gnark-crypto/ecc/bn254/fr"
	"github.com/consensys/gnark-crypto/ecc/bn254/fr/fft"
)

// accelerator has the methods of gnark's groth16.Accelerator.
type accelerator[Fr, G1, G2, Domain any] interface {
	MultiExpG1([]G1, []Fr) (G1, error)
	MultiExpG2([]G2, []Fr) (G2, error)
	ComputeH(a, b, c []Fr, domain *Domain) ([]Fr, error)
}

type keyWithHook[Accelerator any] struct{ accelerator Accelerator }

func (k *keyWithHook[Accelerator]) SetAccelerator(a Accelerator) { k.accelerator = a }

func TestAttachesToAKeyWithTheHook(t *testing.T) {
	var bn keyWithHook[accelerator[fr.Element, bn254.G1Affine, bn254.G2Affine, fft.Domain]]
	var bls keyWithHook[accelerator[blsfr.Element, bls12381.G1Affine, bls12381.G2Affine, blsfft.Domain]]
	if err := errors.Join(attach(&bn, BN254{}), attach(&bls, BLS12381{})); err != nil || bn.accelerator == nil || bls.accelerator == nil {
		t.Error(err, bn, bls)
	}
	if err := attach(&bn, BLS12381{}); err == nil || errors.Is(err, ErrNoHook) {
		t.Error(err)
	}
	if err := attach(&struct{}{}, BN254{}); !errors.Is(err, ErrNoHook) {
		t.Error(err)
	}
}

// scalars returns seeded values, of which every third is -1, 0 or 1.
func scalars[Fr any, P element[Fr]](count int, seed byte) []Fr {
	random, values, bytes := rand.NewChaCha8([32]byte{seed}), make([]Fr, count), make([]byte, 40)
	for i := range values {
		must(random.Read(bytes))
		value := new(big.Int).SetBytes(bytes)
		if i%3 == 2 {
			value.SetInt64(int64(bytes[0]%3) - 1)
		}
		P(&values[i]).SetBigInt(value)
	}
	return values
}

func checkMultiExp[Fr any, P element[Fr], Point comparable](t *testing.T, generator Point,
	multiples func(*Point, []Fr) []Point, theirs func(*Point, []Point, []Fr, ecc.MultiExpConfig) (*Point, error),
	ours func([]Point, []Fr) (Point, error),
) {
	t.Helper()
	points, factors := multiples(&generator, scalars[Fr, P](700, 1)), scalars[Fr, P](700, 2)
	for _, count := range []int{0, 1, 63, 700} {
		want := must(theirs(new(Point), points[:count], factors[:count], ecc.MultiExpConfig{}))
		if got := must(ours(points[:count], factors[:count])); got != *want {
			t.Errorf("%T: the sums of %d terms differ", got, count)
		}
	}
	if _, err := ours(points, factors[1:]); err == nil {
		t.Error("a point has no scalar")
	}
}

func TestMultiExpAgreesWithGnark(t *testing.T) {
	_, _, g1, g2 := bn254.Generators()
	checkMultiExp(t, g1, bn254.BatchScalarMultiplicationG1, (*bn254.G1Affine).MultiExp, BN254{}.MultiExpG1)
	checkMultiExp(t, g2, bn254.BatchScalarMultiplicationG2, (*bn254.G2Affine).MultiExp, BN254{}.MultiExpG2)
	_, _, h1, h2 := bls12381.Generators()
	checkMultiExp(t, h1, bls12381.BatchScalarMultiplicationG1, (*bls12381.G1Affine).MultiExp, BLS12381{}.MultiExpG1)
	checkMultiExp(t, h2, bls12381.BatchScalarMultiplicationG2, (*bls12381.G2Affine).MultiExp, BLS12381{}.MultiExpG2)
}

func TestTakesSlicesOfAStructWithPointers(t *testing.T) {
	_, _, generator, _ := bn254.Generators()
	owner := &struct {
		other   *int
		points  [1]bn254.G1Affine
		scalars [1]fr.Element
	}{new(int), [1]bn254.G1Affine{generator}, [1]fr.Element{fr.One()}}
	if sum := must(BN254{}.MultiExpG1(owner.points[:], owner.scalars[:])); sum != generator {
		t.Error(sum, owner.other)
	}
}

// checkComputeH multiplies the polynomials on a domain of twice the size. The upper half of the
// product's coefficients is the quotient, and in bit-reversed order they have the odd indices.
func checkComputeH[Fr comparable, P element[Fr], Domain any](t *testing.T, domainOf func(int) *Domain,
	toCoefficients, toValues func(*Domain, []Fr), ours func(a, b, c []Fr, domain *Domain) ([]Fr, error),
) {
	t.Helper()
	for size, count := range map[int]int{1: 1, 2: 2, 8: 5, 128: 128, 8192: 5000} {
		a, b := scalars[Fr, P](count, 3), scalars[Fr, P](count, 4)
		got := must(ours(a, b, nil, domainOf(size)))
		extend := func(values []Fr) []Fr {
			values = append(values, make([]Fr, size-count)...)
			toCoefficients(domainOf(size), values)
			extended := make([]Fr, 2*size)
			for i, coefficient := range values {
				extended[2*i] = coefficient
			}
			toValues(domainOf(2*size), extended)
			return extended
		}
		product, want := extend(a), make([]Fr, size)
		for i, value := range extend(b) {
			P(&product[i]).Mul(&product[i], &value)
		}
		toCoefficients(domainOf(2*size), product)
		for i := range want {
			want[i] = product[2*i+1]
		}
		if !slices.Equal(got, want) {
			t.Errorf("%T: the quotients of size %d differ", got, size)
		}
	}
}

func TestComputeHAgreesWithGnark(t *testing.T) {
	checkComputeH(t, func(size int) *fft.Domain { return fft.NewDomain(uint64(size)) },
		func(d *fft.Domain, list []fr.Element) { d.FFTInverse(list, fft.DIF) },
		func(d *fft.Domain, list []fr.Element) { d.FFT(list, fft.DIT) }, BN254{}.ComputeH)
	checkComputeH(t, func(size int) *blsfft.Domain { return blsfft.NewDomain(uint64(size)) },
		func(d *blsfft.Domain, list []blsfr.Element) { d.FFTInverse(list, blsfft.DIF) },
		func(d *blsfft.Domain, list []blsfr.Element) { d.FFT(list, blsfft.DIT) }, BLS12381{}.ComputeH)
}
