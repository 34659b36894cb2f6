//go:build !cgo || nolibzkp || !(systemlibzkp || (linux && !android && (amd64 || arm64)))

package zkpgnark

const hasLibrary = false

// library stands in for libzkp in builds that cannot link it.
type library[Fr, G1, G2 any] struct {
	curve string
}

func (library[Fr, G1, G2]) msmG1([]G1, []Fr) (sum G1, err error)   { return sum, ErrNoLibrary }
func (library[Fr, G1, G2]) msmG2([]G2, []Fr) (sum G2, err error)   { return sum, ErrNoLibrary }
func (library[Fr, G1, G2]) quotient(_, _ []Fr, _ Fr, _ []Fr) error { return ErrNoLibrary }
