pragma circom 2.0.0;
include "circomlib/circuits/mux1.circom";
include "circomlib/circuits/poseidon.circom";

// The root of a Merkle tree, from a leaf and its path. With --O1, the depths 20, 160 and 1280 need
// domains of 2^14, 2^17 and 2^20.
template Path(depth) {
    signal input leaf;
    signal input siblings[depth];
    signal input sides[depth];
    signal output root;
    component hash[depth];
    component mux[depth];
    signal node[depth + 1];
    node[0] <== leaf;
    for (var i = 0; i < depth; i++) {
        sides[i] * (1 - sides[i]) === 0;
        mux[i] = MultiMux1(2);
        mux[i].c <== [[node[i], siblings[i]], [siblings[i], node[i]]];
        mux[i].s <== sides[i];
        hash[i] = Poseidon(2);
        hash[i].inputs <== mux[i].out;
        node[i + 1] <== hash[i].out;
    }
    root <== node[depth];
}

component main = Path(20);
